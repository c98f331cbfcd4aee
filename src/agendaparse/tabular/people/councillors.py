"""The councillors on the user's list, and which of them a mention may be. `resolve_people` chooses among those."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar.names.spellings import names_agree
from agendaparse.grammar.names.words import GENDERED
from agendaparse.grammar.text import folded_words
from agendaparse.tabular.people.mentions import Mention
from agendaparse.tabular.people.posts import has_outside_post, is_staff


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
    """The rows of one name in one council, with their `person_id` and all their other spellings."""

    id: str
    name: str
    spellings: tuple[str, ...]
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
    serving = (one for one in listed if one.spellings and one.may_serve(mention.date))
    found = [one.name for one in serving if folded_words(mention.name) in map(folded_words, one.spellings)]
    return found[0] if len(found) == 1 else None


def candidates_for(mention: Mention, name: str, listed: Sequence[Councillor], is_full: bool) -> tuple[Councillor, ...]:
    """The councillors of that day whose names fit. A full name is theirs before and after their term too."""
    entry = {column: getattr(mention, column) for column in ("name", "office", "position", "council", "committee")}
    if (is_staff if is_full else has_outside_post)(entry | {"status": mention.part, "post_nominals": ()}):
        return ()
    fitting = [one for one in listed if _fits(name, (one.name, *one.spellings))]
    serving = [one for one in fitting if one.may_serve(mention.date)]
    return tuple([one for one in serving if is_full and one.name == name] or serving or (fitting if is_full else ()))


def _fits(name: str, forms: Sequence[str]) -> bool:
    """Whether a name agrees with one of a councillor's. "Mr J Ash" is not the Jo Ash who is also "Ms J Ash"."""
    genders = {GENDERED[word] for form in (name, *forms) for word in folded_words(form)[:1] if word in GENDERED}
    return name in forms or (any(names_agree(name, form) for form in forms) and len(genders) < 2)
