"""Find a record that the user added, in a result whose parser now reads it too.

The user typed it in their own words, so few of them may be the parser's. A reference, a number or a name identifies it,
or a wording that only leaves words out. A wrong match would overwrite another record, so any conflict rules one out.
"""

from collections import Counter
from collections.abc import Iterable
from typing import Any, Final

from agendaparse.corrections.find import (
    Found,
    Json,
    Steps,
    is_empty,
    is_in_place,
    is_provenance,
    overlap,
    path_of,
    share_lines,
    steps_of,
    value_at,
    words_of,
)
from agendaparse.corrections.papers import saved_where
from agendaparse.corrections.saved import Change
from agendaparse.grammar.names.person import same_person
from agendaparse.matching.titles import terms_of

MIN_WORDING_TERMS: Final = 2  # that identify a record without a number; "Planning" is in many titles

_HAVE_OWN_RULES: Final = ("resolutions", "declarations")
_NUMBERS: Final = ("reference", "ref", "number", "label")
_WORDINGS: Final = ("site", "proposal", "title", "heading", "text")
_TITLES: Final = ("title", "heading")
_NAMES: Final = (("person", "name"), ("name",))
_MAIN_WORDS: Final = (*_NAMES, ("title",), ("text",), ("reference",))  # as the review page saves them
_MOVERS: Final = (("proposer", "name"), ("seconder", "name"))
_LABELS: Final = terms_of("action that")  # which a user may copy with a text
_NEGATIONS: Final = frozenset({"no", "not"})


def unseen_records(known: list[Found], parent: Found | None, change: Change) -> list[Found]:
    """Leave out the records that the user saw when they added one to `parent`. Those are others, however alike.

    A record of another list may be the added one only if the parent now cites another place, as when it is divided.
    """
    if parent is None or not isinstance(change.read, list):
        return known
    own_list = (*parent.steps, *steps_of(change.path)[-1:])
    listed = Counter(main_words(record) for record in value_at(parent.record, own_list[-1:]) or ())
    gained = listed - Counter(map(str, change.read))
    has_moved = parent.where != saved_where(change)
    return [one for one in known if (main_words(one.record) in gained if one.steps[:-1] == own_list else has_moved)]


def main_words(record: Json) -> str:
    """The words by which a file of corrections lists a record that the user saw."""
    return next(filter(None, (value_at(record, path) for path in _MAIN_WORDS)), "")


def find_added_record(known: Iterable[Found], added: Found) -> Found | None:
    """The parsed record that an added one describes, if exactly one fits."""
    if added.steps[-2] in _HAVE_OWN_RULES:
        return None
    matches = [parsed for parsed in known if _is_same_record(parsed, added)]
    return matches[0] if len(matches) == 1 else None


def is_another_record(parsed: Found, added: Found) -> bool:
    """Whether some detail tells two records apart, however many words they share."""
    if not _is_in_reach(parsed, added):
        return True
    same_reference = _compare_numbers(parsed.record.get("reference"), added.record.get("reference"))
    if same_reference is not None:
        return not same_reference  # as those for planning and listed building consent differ
    if added.steps[-2] in _HAVE_OWN_RULES:
        return False
    if added.steps[-2] == "motions" and _is_another_motion(parsed, added):
        return True
    return _have_other_owners(parsed, added) or any(
        _contradict(parsed.record.get(name), added.record.get(name)) for name in _WORDINGS
    )


def _is_in_reach(parsed: Found, added: Found) -> bool:
    """Whether a parsed record is where an added one could now be found: in its list, or at the place that it cites.

    The same words recur from minute to minute, and the same names from vote to vote, even in one paragraph.
    """
    if _is_in_list(parsed, added):
        return True
    if added.steps[-2] == "people":
        return False
    return overlap(parsed.where, added.where) > 0 or share_lines(parsed.where, added.where) is True


def _is_another_motion(parsed: Found, added: Found) -> bool:
    """An amendment repeats the words of its motion, and a lost motion may be moved again."""
    if parsed.record.get("kind") != added.record.get("kind", "original"):
        return True
    outcomes = {found.record.get("outcome") for found in (parsed, added)} - {None}
    return len(outcomes) > 1 or any(_compare_people(parsed, added, path) is False for path in _MOVERS)


def _have_other_owners(parsed: Found, added: Found) -> bool:
    owners = [str(found.record.get("owner") or "") for found in (parsed, added)]
    shorter, longer = sorted(map(terms_of, owners), key=len)
    return not shorter <= longer and same_person(*owners) is None


def _contradict(parsed: Any, added: Any) -> bool:
    """Whether only one of two texts is negated, or each has a name or number that the other lacks."""
    if not (isinstance(parsed, str) and isinstance(added, str) and parsed and added):
        return False
    if _NEGATIONS.isdisjoint(words_of(parsed)) != _NEGATIONS.isdisjoint(words_of(added)):
        return True
    return bool(_particulars(parsed) - terms_of(added)) and bool(_particulars(added) - terms_of(parsed))


def _particulars(text: str) -> frozenset[str]:
    return terms_of(" ".join(word for word in text.split() if not word.islower()))


def _is_in_list(parsed: Found, added: Found) -> bool:
    return parsed.steps[:-1] == added.steps[:-1]


def _is_same_record(parsed: Found, added: Found) -> bool:
    if is_another_record(parsed, added):
        return False
    numbers = [_compare_numbers(parsed.record.get(name), added.record.get(name)) for name in _NUMBERS]
    has_same_reference = _compare_numbers(parsed.record.get("reference"), added.record.get("reference"))
    if has_same_reference and is_in_place(parsed, added):
        return True
    people = [_compare_people(parsed, added, path) for path in _NAMES]
    wordings = [_compare_wordings(parsed, added, name) for name in _WORDINGS]
    if False in (*numbers, *people, *wordings):
        return False
    if any(numbers) and _is_in_list(parsed, added):
        return True
    if not is_in_place(parsed, added) or any(_differ_in(parsed, added, name) for name in _TITLES):
        return False
    return _has_same_name(parsed, added) or _shares_terms(parsed, added)


def _differ_in(parsed: Found, added: Found, name: str) -> bool:
    """Whether two titles differ. "Calls answered" and "Calls answered in a minute" are usually two records."""
    titles = [_terms(found.record.get(name)) for found in (parsed, added)]
    return all(titles) and titles[0] != titles[1]


def _has_same_name(parsed: Found, added: Found) -> bool:
    """Whether two records are about one person. "Hale" beside "Ann Hale" may be her husband."""
    for path in _NAMES:
        ours, theirs = (value_at(found.record, path) for found in (parsed, added))
        if ours and theirs:
            return same_person(str(ours), str(theirs)) != "surname" or _terms(ours) == _terms(theirs)
    return False


def _shares_terms(parsed: Found, added: Found) -> bool:
    """Whether two records share enough terms, besides the name of an owner who may have several actions."""
    owner = _terms(parsed.record.get("owner"))
    shared = (_terms(parsed.record.get(name)) & _terms(added.record.get(name)) for name in _WORDINGS)
    return sum(len(terms - owner) for terms in shared) >= MIN_WORDING_TERMS


def _compare_numbers(parsed: Any, added: Any) -> bool | None:
    """Whether two numbers are equal, apart from case and punctuation; None if either is missing."""
    return list(words_of(parsed)) == list(words_of(added)) if parsed and added else None


def _compare_people(parsed: Found, added: Found, path: Steps) -> bool | None:
    """Whether two records may name one person; None if either names nobody."""
    names = [value_at(found.record, path) for found in (parsed, added)]
    if not all(names):
        return None
    evidence = same_person(*map(str, names))
    if evidence == "surname":  # a councillor and the clerk may share one
        return all(added.record.get(name) in (None, parsed.record.get(name)) for name in ("status", "role"))
    return evidence is not None


def _compare_wordings(parsed: Found, added: Found, name: str) -> bool | None:
    """Whether one record has all the terms of the other in a field; None if either leaves it empty.

    Only the user's `text` may be the shorter: "Clerk to get quotes" and "Clerk to get quotes for a bench" may differ.
    """
    ours, theirs = (_terms(found.record.get(name)) for found in (parsed, added))
    if not (parsed.record.get(name) and added.record.get(name)):
        return None
    if name == "text":
        return theirs <= _terms(" ".join(words_of(parsed.record))) | _LABELS
    return ours <= theirs or theirs <= ours


def _terms(text: Any) -> frozenset[str]:
    return terms_of(str(text or ""))


def for_found_record(change: Change, found: Found) -> list[Change]:
    """Rewrite the addition of a record that is now found, as a correction of each field that differs.

    A `text` that only leaves words out is no correction, because the parsed one may have a second action in it.
    """
    assert isinstance(change.value, dict)
    record = {name: value for name, value in found.record.items() if isinstance(value, str)}
    saved = {"action": "correct", "record": record, "where": found.where, "within": ()}
    typed = dict(change.value)
    if _terms(typed.get("text")) < _terms(found.record.get("text")):
        typed.pop("text", None)
    return [
        Change.model_validate(saved | {"path": path_of((*found.steps, name)), "value": value})
        for name, value in typed.items()
        if name in found.record and not (is_empty(value) or is_provenance(name) or _has(found.record[name], value))
    ]


def _has(parsed: Any, added: Any) -> bool:
    """Whether a parsed field has the words of an added one. A list may have more, and divide them differently."""
    if isinstance(added, list | dict):
        return set(words_of(added)) <= set(words_of(parsed))
    return list(words_of(added)) == list(words_of(parsed))
