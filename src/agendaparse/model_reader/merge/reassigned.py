"""Remove from a record of the rules the values to which an answer gives another role.

The rules read Ash as the mover and Elm as the seconder. The answer has Elm as the mover, and is silent on the seconder.
Elm must not then be both. Likewise, a result that the answer gives to the amendment must not stay on the motion.
"""

from collections.abc import Collection, Iterator, Sequence
from typing import Any, Final, NamedTuple

from agendaparse import models
from agendaparse.grammar.names.person import same_person
from agendaparse.model_reader.text import words_of
from agendaparse.models.overlap import may_overlap

MIN_SHARE_OF_WORDS = 0.75  # of a text of the rules, which the answer has in another field

_RIVAL_FIELDS: Final = {
    "proposer": "mover",
    "seconder": "mover",
    "count": "count",
    "people": "voter",
    "reference": "application",
    "site": "application",
    "proposal": "application",
    "number": "heading",
    "title": "heading",
}
"""The fields of a group cannot have the same words. Others can: a mover also votes."""
_OTHER_FIELDS: Final = ("text", "outcome", "unanimous", "role")
_RESULT: Final = ("outcome", "vote")


class Fact(NamedTuple):
    """A single value of a record, its evidence, and the path to it, such as `("vote", "ayes", "count")`."""

    path: tuple[str, ...]
    value: object
    where: Sequence[models.Where]

    @property
    def group(self) -> str:
        """The name of the fields that compete for its words."""
        return _RIVAL_FIELDS.get(self.path[-1], self.path[-1])


def is_same_person(person: models.Person | None, other: models.Person | None) -> bool:
    """Whether two names fit one person, or are the same printed office."""
    if person is None or other is None:
        return False
    return same_person(person.name, other.name) is not None or is_printed_alike(person, other)


def is_printed_alike(person: models.Person, other: models.Person) -> bool:
    """Whether two people are read from the same words. The rules may have put a name to "the Mayor"."""
    words, others = ([word for word in words_of(each.raw or each.name) if word != "the"] for each in (person, other))
    return words == others


def new_facts(answered: models.Record, rules: models.Record | None) -> list[Fact]:
    """The values that an answer states, and that the rules' record of the same thing, if any, does not have."""
    known = list(_facts(rules)) if rules else []
    stated = (fact for fact in _facts(answered) if fact.path[0] in answered.model_fields_set)
    new = (fact for fact in stated if not _is_among(fact, known))
    return [fact._replace(where=_last_line(fact.where)) if fact.group == "outcome" else fact for fact in new]


def without_reassigned[R: models.Record](rules: R, answered: R, elsewhere: Sequence[Fact] = ()) -> R:
    """Return the rules' record without the values that the answer puts in another field, or in another record.

    Args:
        rules: The rules' record.
        answered: The model's record of the same thing.
        elsewhere: The `new_facts` of the model's other records, if these cannot share a value with this one.
    """
    stated = list(_facts(answered))
    unconfirmed = [fact for fact in _facts(rules) if not _is_among(fact, stated)]
    if not unconfirmed:
        return rules
    new = new_facts(answered, rules)
    gone = [fact for fact in unconfirmed if any(_is_in_other_field(fact, other) for other in new)]
    moved = [fact for fact in unconfirmed if any(_is_in_other_record(fact, other) for other in elsewhere)]
    if any(fact.path[0] in _RESULT for fact in moved):  # a vote and its outcome go together
        moved += [fact for fact in unconfirmed if fact.path[0] in _RESULT]
    return _without(rules, [*gone, *moved]) if gone or moved else rules


def _facts(record: models.Record, path: tuple[str, ...] = ()) -> Iterator[Fact]:
    for name, value in record:
        if isinstance(value, models.Vote | models.VoteSide):
            yield from _facts(value, (*path, name))
        elif (name in _RIVAL_FIELDS or name in _OTHER_FIELDS) and value is not None and value is not False:
            for single in value if isinstance(value, tuple) else [value]:
                yield Fact((*path, name), single, getattr(single, "where", record.where))


def _is_among(fact: Fact, others: Sequence[Fact]) -> bool:
    return any(fact.path == other.path and _is_same(fact.value, other.value) for other in others)


def _is_same(value: object, other: object) -> bool:
    if isinstance(value, models.Person) and isinstance(other, models.Person):
        return is_same_person(value, other)
    if isinstance(value, str) and isinstance(other, str):
        return words_of(value) == words_of(other)
    return value == other


def _is_within(value: object, other: object) -> bool:
    """Whether a value is another or, if it is a text, is mostly a part of it."""
    if not (isinstance(value, str) and isinstance(other, str)):
        return _is_same(value, other)
    words = set(words_of(value))
    return len(words.intersection(words_of(other))) >= MIN_SHARE_OF_WORDS * len(words)


def _is_in_other_field(fact: Fact, new: Fact) -> bool:
    return fact.group == new.group and fact.path != new.path and _is_within(fact.value, new.value)


def _is_in_other_record(fact: Fact, new: Fact) -> bool:
    """Rivals in one vote have the same abstentions, and each has the other's ayes as its noes. So only ayes count."""
    if fact.group != new.group or not may_overlap(fact.where, new.where):
        return False
    if fact.group in ("count", "voter") and not fact.path[1] == new.path[1] == "ayes":
        return False
    return _is_within(fact.value, new.value) if fact.group == "text" else _is_same(fact.value, new.value)


def _without[R: models.Record](record: R, gone: Collection[Fact], path: tuple[str, ...] = ()) -> R:
    changes: dict[str, Any] = {}
    for name, value in record:
        values = [fact.value for fact in gone if fact.path == (*path, name)]
        if isinstance(value, models.Vote | models.VoteSide):
            changes[name] = _without(value, gone, (*path, name))
        elif values and isinstance(value, tuple):
            changes[name] = tuple(single for single in value if single not in values)
        elif values:
            changes[name] = type(record).model_fields[name].default
    return record.model_copy(update=changes)


def _last_line(evidence: Sequence[models.Where]) -> tuple[models.Where, ...]:
    """A citation of only the end of some evidence."""
    if not evidence:
        return ()
    last = evidence[-1]
    lines = last.lines and (last.lines[1], last.lines[1])
    bbox = last.bbox and (last.bbox[0], last.bbox[3] - 1, last.bbox[2], last.bbox[3])
    return (last.model_copy(update={"lines": lines, "bbox": bbox}),)
