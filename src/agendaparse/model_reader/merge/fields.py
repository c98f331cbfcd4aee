"""Merge the two readings of one record, field by field.

There is one rule for every field: it keeps the rules' value, unless the answer denies it, gives another value, or gives
its words another role. If nothing changes, the rules' record is kept whole, with its citations. A field that is added
to a record is therefore safe without any change here.
"""

from collections.abc import Sequence
from typing import Any, Final

from agendaparse import models
from agendaparse.model_reader.merge.reassigned import Fact, is_printed_alike, without_reassigned
from agendaparse.model_reader.text import words_of
from agendaparse.models.common import by_page

_ASKED: Final[dict[type[models.Record], tuple[str, ...]]] = {
    models.Action: ("text", "owner"),
    models.AgendaItem: ("number", "title", "level", "pages"),
    models.Application: ("reference", "site", "proposal", "outcome", "outcome_raw"),
    models.Attendance: ("person", "status", "role", "position", "substituting_for"),
    models.Consideration: ("body", "date"),
    models.Contact: ("name", "role", "telephone", "email"),
    models.Declaration: ("person", "who", "interest", "kind", "items", "withdrew"),
    models.Member: ("person", "role"),
    models.MinuteItem: ("number", "title", "level"),
    models.Motion: ("kind", "text", "proposer", "seconder", "outcome", "vote"),
    models.Person: ("name",),
    models.Recommendation: ("text",),
    models.Vote: ("ayes", "noes", "abstentions", "unanimous"),
    models.VoteSide: ("count", "people"),
}
"""The fields that an answer can state. Those that it did state are in the `model_fields_set` of its record."""

_DEPENDS_ON: Final = {
    "clauses": "text",
    "office": "name",
    "outcome_raw": "outcome",
    "post_nominals": "name",
    "raw": "name",
    "who": "person",
}
"""Fields in which the rules' value is false if the model changes another field."""

_EMPTY: Final = (None, ())


def merged_record[R: models.Record](answered: R, rules: R, elsewhere: Sequence[Fact] = ()) -> R:
    """Return the rules' record, with the values on which the model differs.

    `elsewhere` has the values that the answer gives to other records, and that this one cannot share.
    """
    return _merged(answered, without_reassigned(rules, answered, elsewhere))


def _merged[R: models.Record](answered: R, rules: R) -> R:
    asked = set(_ASKED[type(answered)])
    stated = asked & answered.model_fields_set
    if _has_fuller_result(rules, answered):
        stated.discard("outcome_raw")
    values = {name: _merged_value(getattr(answered, name), getattr(rules, name)) for name in stated}
    changed = {name for name in stated if _differs(values[name], getattr(rules, name))}
    kept = {
        name: value
        for name, value in rules
        if name not in (*stated, "where") and value not in _EMPTY and _DEPENDS_ON.get(name) not in changed
    }
    inferred = [name for name in asked - stated - kept.keys() if getattr(answered, name) not in _EMPTY]
    if not changed and not inferred:
        return rules
    merged = answered.model_copy(update=values | kept)
    has_rules_value = any(getattr(merged, name) != getattr(answered, name) for name in asked & kept.keys())
    return merged.model_copy(update={"where": by_page(answered.where, rules.where)}) if has_rules_value else merged


def _differs(value: object, other: object) -> bool:
    """Whether two values differ. Equal people are still two mentions if they are printed differently."""
    if isinstance(value, models.Person) and isinstance(other, models.Person):
        return vars(value) != vars(other)
    return value != other


def _has_fuller_result[R: models.Record](rules: R, answered: R) -> bool:
    """Whether the rules read the words that an answer gives as a comment, and more, or read a decision instead."""
    if not (isinstance(rules, models.Application) and isinstance(answered, models.Application)):
        return False
    if not (answered.outcome_raw and rules.outcome_raw):
        return False
    return rules.outcome is not None or set(words_of(answered.outcome_raw)) <= set(words_of(rules.outcome_raw))


def _merged_value(answered: Any, rules: Any) -> Any:
    """The model's value, or the rules' if it says the same. Case and punctuation are conventions of the rules."""
    if isinstance(answered, models.VoteSide):  # which is false if its count is nil
        return _merged(answered, rules)
    if not answered or not rules:
        return answered
    if isinstance(answered, str):
        return rules if words_of(answered) == words_of(rules) else answered
    if isinstance(answered, models.Person) and is_printed_alike(answered, rules):
        return rules
    if isinstance(answered, tuple) and isinstance(answered[0], models.Person):
        return tuple(rules_voter(voter, rules) for voter in answered)
    return _merged(answered, rules) if type(answered) in _ASKED else answered


def rules_voter(voter: models.Person, rules: Sequence[models.Person]) -> models.Person:
    """The rules' record of a voter, if they have the same name or read the same words."""
    name = words_of(voter.name)
    return next((other for other in rules if words_of(other.name) == name or is_printed_alike(voter, other)), voter)
