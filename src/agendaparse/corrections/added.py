"""Find a record that the user added, in a result whose parser now reads it too.

The user typed it in their own words, so few of them may be the parser's. A reference, a number or a name identifies it,
or a wording that only leaves words out. A wrong match would overwrite another record, so any conflict rules one out.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Final

from agendaparse.corrections.find import Found, Steps, is_empty, is_nearby, is_provenance, path_of, value_at, words_of
from agendaparse.corrections.saved import Change
from agendaparse.grammar.names.person import same_person
from agendaparse.matching.titles import terms_of

MIN_WORDING_TERMS: Final = 2  # that identify a record without a number; "Planning" is in many titles

_HAVE_OWN_RULES: Final = ("resolutions", "declarations")
_NUMBERS: Final = ("reference", "ref", "number", "label")
_WORDINGS: Final = ("site", "proposal", "title", "heading", "text")
_PEOPLE: Final = (("person", "name"), ("name",), ("proposer", "name"), ("seconder", "name"))
_NEGATIONS: Final = frozenset({"no", "not"})


def find_added_record(known: Iterable[Found], added: Found) -> Found | None:
    """The parsed record that an added one describes, if exactly one fits."""
    if added.steps[-2] in _HAVE_OWN_RULES:
        return None
    matches = [parsed for parsed in known if _is_same_record(parsed, added)]
    in_list = [parsed for parsed in matches if parsed.steps[:-1] == added.steps[:-1]]
    matches = in_list or matches
    return matches[0] if len(matches) == 1 else None


def has_other_reference(parsed: Found, added: Found) -> bool:
    """Whether two applications have different references, as those for planning and listed building consent do."""
    return _compare_numbers(parsed.record.get("reference"), added.record.get("reference")) is False


def _is_same_record(parsed: Found, added: Found) -> bool:
    is_in_list = parsed.steps[:-1] == added.steps[:-1]
    if _compare_numbers(parsed.record.get("reference"), added.record.get("reference")):
        return is_in_list or is_nearby(parsed, added)
    numbers = [_compare_numbers(parsed.record.get(name), added.record.get(name)) for name in _NUMBERS]
    people = [_compare_people(parsed, added, path) for path in _PEOPLE]
    wordings = [_compare_wordings(parsed.record.get(name), added.record.get(name)) for name in _WORDINGS]
    owners = _compare_wordings(parsed.record.get("owner"), added.record.get("owner"))
    if False in (*numbers, *people, *wordings, owners):
        return False
    if any(numbers) and is_in_list:
        return True
    if not is_nearby(parsed, added):
        return False
    if "motions" in added.steps:  # an amendment repeats the words of its motion, and a member may move several
        return parsed.record.get("kind") == added.record.get("kind", "original") and _shares_terms(parsed, added)
    return any(people) or _shares_terms(parsed, added)


def _shares_terms(parsed: Found, added: Found) -> bool:
    shared = (_terms(parsed.record.get(name)) & _terms(added.record.get(name)) for name in _WORDINGS)
    return sum(map(len, shared)) >= MIN_WORDING_TERMS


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


def _compare_wordings(parsed: Any, added: Any) -> bool | None:
    """Whether one text has all the terms of the other, and both or neither are negated; None if either is missing."""
    if not (parsed and added):
        return None
    shorter, longer = sorted((_terms(parsed), _terms(added)), key=len)
    return shorter <= longer and _NEGATIONS.isdisjoint(words_of(parsed)) == _NEGATIONS.isdisjoint(words_of(added))


def _terms(text: Any) -> frozenset[str]:
    return terms_of(str(text or ""))


def for_found_record(change: Change, found: Found) -> list[Change]:
    """Rewrite the addition of a record that is now found, as a correction of each field that differs."""
    assert isinstance(change.value, dict)
    record = {name: value for name, value in found.record.items() if isinstance(value, str)}
    saved = {"action": "correct", "record": record, "where": found.where, "within": ()}
    return [
        Change.model_validate(saved | {"path": path_of((*found.steps, name)), "value": value})
        for name, value in change.value.items()
        if name in found.record and not (is_empty(value) or is_provenance(name) or _has(found.record[name], value))
    ]


def _has(parsed: Any, added: Any) -> bool:
    """Whether a parsed field has the words of an added one. A list may have more, and divide them differently."""
    if isinstance(added, list | dict):
        return set(words_of(added)) <= set(words_of(parsed))
    return list(words_of(added)) == list(words_of(parsed))
