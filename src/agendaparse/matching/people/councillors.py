"""The councillors on the user's list, and which of them a mention may be. `resolve_people` chooses among those."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar.names.person import name_parts, post_kind
from agendaparse.grammar.names.spellings import names_agree
from agendaparse.grammar.names.words import OFFICE_KINDS, PRINCIPAL_COUNCILS
from agendaparse.grammar.text import folded_words
from agendaparse.matching.people.mentions import Mention
from agendaparse.matching.people.posts import has_outside_post, is_staff, is_visitor


class Term(NamedTuple):
    """A row of a list: a councillor's party and ward from one day to another. Either end may be open."""

    name: str
    party: str | None
    ward: str | None
    start: dt.date | None
    end: dt.date | None
    spellings: tuple[str, ...]

    def covers(self, date: dt.date | None) -> bool:
        """Whether a day is in the term. An unknown day is only in a term without dates."""
        return (self.start or date) <= date <= (self.end or date) if date else not (self.start or self.end)


class Councillor(NamedTuple):
    """The rows of one name in one council, with their `person_id`."""

    id: str
    name: str
    terms: tuple[Term, ...]

    def may_serve(self, date: dt.date | None) -> bool:
        """Whether they were a councillor on a day, or the day is unknown."""
        return date is None or any(term.covers(date) for term in self.terms)


def seat_of(councillor: Councillor | None, date: dt.date | None) -> dict[str, str | None]:
    """The `party` and `ward` on a day. Terms that contradict each other give none."""
    current = [term for term in councillor.terms if term.covers(date)] if councillor else []
    stated = {"party": {term.party for term in current}, "ward": {term.ward for term in current}}
    return {column: values.pop() if len(values) == 1 else None for column, values in stated.items()}


def stated_name(mention: Mention, listed: Sequence[Councillor]) -> str | None:
    """The name of the only councillor of that day who has a mention's name among their other spellings."""
    spellings = ((one, form) for one in listed for term in one.terms for form in term.spellings)
    same = [one for one, form in spellings if folded_words(form) == folded_words(mention.name)]
    found = {one.name for one in same if one.may_serve(mention.date)}
    return found.pop() if len(found) == 1 else None


def candidates_for(mention: Mention, name: str, listed: Sequence[Councillor], is_full: bool) -> tuple[Councillor, ...]:
    """The councillors of that day whose names fit. A full name is theirs before and after their term too."""
    fitting = [one for one in listed if _fits(name, one) and not _is_outsider(mention, is_full)]
    serving = [one for one in fitting if one.may_serve(mention.date)]
    return tuple([one for one in serving if is_full and one.name == name] or serving or (fitting if is_full else ()))


def _is_outsider(mention: Mention, is_full: bool) -> bool:
    """Whether somebody is an officer or, unless named in full, has a job or is a councillor of another tier."""
    entry = {column: getattr(mention, column) for column in ("name", "office", "position", "council", "committee")}
    entry |= {"status": mention.part, "post_nominals": ()}
    if is_full:
        return is_staff(entry)
    if not mention.office:
        return has_outside_post(entry) or is_visitor(entry) or post_kind(mention.position or "") in ("paid", "external")
    kinds = set(folded_words(mention.office)).intersection(OFFICE_KINDS) - {"ward"}
    own = set(folded_words(mention.council or "")).intersection(OFFICE_KINDS) or PRINCIPAL_COUNCILS
    return has_outside_post(entry) or (bool(kinds and mention.council) and kinds.isdisjoint(own))


def _fits(name: str, councillor: Councillor) -> bool:
    """Whether a name agrees with one of a councillor's. "Mr J Ash" is not the Jo Ash who is also "Ms J Ash"."""
    forms = [councillor.name, *(form for term in councillor.terms for form in term.spellings)]
    genders = {name_parts(form)[0] for form in (name, *forms)} - {""}
    return name in forms or (any(names_agree(name, form) for form in forms) and len(genders) < 2)
