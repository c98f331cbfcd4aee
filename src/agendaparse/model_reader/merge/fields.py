"""Merge the two readings of one record, field by field.

The model decides only the fields that it is asked about. If it agrees with the rules on those, the rules' record is
kept whole, with its citations. A field that is added to a record is therefore safe without any change here.
"""

from __future__ import annotations

from typing import Any, Final, NamedTuple, TypeVar

from agendaparse import models
from agendaparse.model_reader.text import words_of

R = TypeVar("R", bound=models.Record)


class _Asked(NamedTuple):
    """The fields of a record that an answer gives.

    Attributes:
        decided: Those that the model decides even by leaving them empty: a motion may have no seconder.
        optional: Those that the rules fill if the model does not.
        derived: Those that are read from the sentences that the model points at, and fill only what the rules lack.
    """

    decided: tuple[str, ...]
    optional: tuple[str, ...] = ()
    derived: tuple[str, ...] = ()


_ASKED: Final[dict[type[models.Record], _Asked]] = {
    models.Action: _Asked(("text", "owner")),
    models.AgendaItem: _Asked(("number", "title", "level"), ("pages",)),
    models.Application: _Asked(("outcome",), ("reference", "site", "proposal")),
    models.Attendance: _Asked(("person", "status", "role"), ("position", "substituting_for")),
    models.Contact: _Asked(("name",), ("role", "telephone", "email")),
    models.Declaration: _Asked(("person",), ("interest",), derived=("kind", "items", "withdrew")),
    models.Member: _Asked(("person", "role")),
    models.MinuteItem: _Asked(("number", "title", "level")),
    models.Motion: _Asked(("kind", "text", "proposer", "seconder", "outcome", "vote")),
    models.Person: _Asked(("name",)),
    models.Recommendation: _Asked(("text",)),
    models.Vote: _Asked(("ayes", "noes", "abstentions", "unanimous")),
    models.VoteSide: _Asked(("count", "people")),
}

_DEPENDS_ON: Final = {
    "clauses": "text",
    "office": "name",
    "outcome_raw": "outcome",
    "post_nominals": "name",
    "raw": "name",
}
"""Fields in which the rules' value is false if the model changes another field."""


def merged_record(answered: R, rules: R) -> R:
    """Return the rules' record, with the values on which the model differs."""
    asked = _ASKED[type(answered)]
    given = [*asked.decided, *(name for name in asked.optional if getattr(answered, name))]
    given += [name for name in asked.derived if getattr(rules, name) in (None, ())]
    values = {name: _merged_value(getattr(answered, name), getattr(rules, name)) for name in given}
    changed = {name for name in given if values[name] != getattr(rules, name)}
    if not changed:
        return rules
    for name, value in rules:
        if name not in (*given, "where") and value not in (None, ()) and _DEPENDS_ON.get(name) not in changed:
            values[name] = value
    return answered.model_copy(update=values)


def _merged_value(answered: Any, rules: Any) -> Any:
    """The model's value, or the rules' if it says the same. Case and punctuation are conventions of the rules."""
    if not answered or not rules:
        return answered
    if isinstance(answered, str):
        return rules if words_of(answered) == words_of(rules) else answered
    if isinstance(answered, tuple):  # of voters
        by_name = {tuple(words_of(person.name)): person for person in rules}
        return tuple(by_name.get(tuple(words_of(person.name)), person) for person in answered)
    return merged_record(answered, rules) if type(answered) in _ASKED else answered
