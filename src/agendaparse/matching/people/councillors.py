"""The councillors on the user's list, and which of them a mention may be. `cluster_mentions` chooses among those."""

import datetime as dt
from collections.abc import Sequence
from typing import Final, NamedTuple

from agendaparse.grammar.names.person import name_parts, post_kind
from agendaparse.grammar.names.spellings import genders_differ, names_agree
from agendaparse.grammar.names.words import OFFICE_KINDS, PRINCIPAL_COUNCILS
from agendaparse.grammar.text import folded_words
from agendaparse.matching.people.mentions import Mention
from agendaparse.matching.people.posts import Listing

TERM: Final = dt.timedelta(days=4 * 366)
"""A term of office. After a longer gap, a name without a given name may belong to someone else."""

_NOT_IN_WARD: Final = frozenset({"ward", "division", "and", "the", "for", "member"})


class Term(NamedTuple):
    """A row of a list: a councillor's party and ward from one day to another. Either end may be open.

    If the list gives only a month or a year, `start` and `end` include all of it, and the other two dates none.
    """

    name: str
    party: str | None
    ward: str | None
    start: dt.date | None
    end: dt.date | None
    spellings: tuple[str, ...]
    latest_start: dt.date | None = None
    earliest_end: dt.date | None = None

    def covers(self, date: dt.date | None) -> bool:
        """Whether a day is in the term. An unknown day is only in a term without dates."""
        if date is None:
            return not (self.start or self.end)
        return (self.start or date) <= date <= (self.end or date)


class Councillor(NamedTuple):
    """The rows of one name in one council, with their `person_id`."""

    id: str
    name: str
    terms: tuple[Term, ...]

    @property
    def other_spellings(self) -> list[str]:
        """The other names that the list gives them."""
        return [spelling for term in self.terms for spelling in term.spellings]

    @property
    def has_start(self) -> bool:
        """Whether the list says when they became a councillor."""
        return all(term.start for term in self.terms)

    def may_serve(self, date: dt.date | None) -> bool:
        """Whether they were a councillor on a day, or the day is unknown."""
        return date is None or any(term.covers(date) for term in self.terms)

    def fits(self, name: str) -> bool:
        """Whether a name agrees with one of theirs. "Mr J Ash" is not the Jo Ash who is also "Ms J Ash"."""
        spellings = [self.name, *self.other_spellings]
        genders = {name_parts(spelling)[0] for spelling in (name, *spellings)} - {""}
        return name in spellings or (any(names_agree(name, spelling) for spelling in spellings) and len(genders) < 2)

    def is_ruled_out_by_title(self, name: str) -> bool:
        """Whether a title goes with none of their first names, as "Mr A Ash" does not with Ann Ash.

        This only prevents a match. A first name is too weak a sign to choose between two councillors.
        """
        return all(genders_differ(name, spelling) for spelling in (self.name, *self.other_spellings))


def seat_of(councillor: Councillor | None, date: dt.date | None) -> dict[str, str | None]:
    """The `party` and `ward` on a day. Terms that contradict each other give none."""
    current = [term for term in councillor.terms if term.covers(date)] if councillor else []
    stated = {"party": {term.party for term in current}, "ward": {term.ward for term in current}}
    return {column: values.pop() if len(values) == 1 else None for column, values in stated.items()}


class ListedNamesakes:
    """The councillors of one surname, and how far back in the papers each can be followed."""

    def __init__(self, councillors: Sequence[Councillor], mentions: Sequence[Mention], latest: dt.date | None) -> None:
        """Take all mentions of the surname, and the last day on which the council's papers name anybody."""
        self._councillors = councillors
        self._runs = {
            councillor.id: _last_run(councillor, mentions, latest)
            for councillor in councillors
            if latest and not councillor.has_start
        }

    def stated_name(self, mention: Mention) -> str | None:
        """The name of the only councillor of that day who has a mention's name among their other spellings."""
        found = {
            councillor.name
            for councillor in self._councillors
            if folded_words(mention.name) in map(folded_words, councillor.other_spellings)
            and councillor.may_serve(mention.date)
            and self._reaches(councillor, mention.date, is_full=False)
        }
        return found.pop() if len(found) == 1 else None

    def candidates(self, mention: Mention, name: str, *, is_full: bool) -> tuple[Councillor, ...]:
        """The councillors of that day whose names fit. A full name is theirs before and after their term too."""
        fitting = [
            councillor
            for councillor in self._councillors
            if councillor.fits(name) and self._reaches(councillor, mention.date, is_full=is_full)
        ]
        listing = Listing(
            mention.name, mention.part, mention.office, mention.position, mention.council, mention.committee
        )
        if not fitting or (listing.is_staff if is_full else is_outsider(listing)):
            return ()
        serving = [councillor for councillor in fitting if councillor.may_serve(mention.date)]
        if len(serving) > 1:
            serving = [councillor for councillor in serving if _has_ward_of(mention, councillor)] or serving
        if len(serving) == 1 and serving[0].is_ruled_out_by_title(name):
            return ()
        if not is_full:
            return tuple(serving)
        return tuple([councillor for councillor in serving if councillor.name == name] or serving or fitting)

    def _reaches(self, councillor: Councillor, date: dt.date | None, *, is_full: bool) -> bool:
        """Whether a row without a start reaches back to a day. A full name does if its bearer is still seen."""
        if date is None or councillor.id not in self._runs:
            return True
        first = self._runs[councillor.id]
        return first is not None and (is_full or date >= first)


def _last_run(councillor: Councillor, mentions: Sequence[Mention], latest: dt.date) -> dt.date | None:
    """The day since which a name that fits has been printed in every term of office; None if not in the last term."""
    last_day = min(latest, max(term.end or latest for term in councillor.terms))
    first = None
    for date in sorted({item.date for item in mentions if item.date and councillor.fits(item.name)}, reverse=True):
        if min(first or last_day, last_day) - date > TERM:
            break
        first = date
    return first


def _has_ward_of(mention: Mention, councillor: Councillor) -> bool:
    """Whether the words after a name, as in "J Ash (Quay Ward)", are a councillor's ward on that day."""
    ward = set(folded_words(seat_of(councillor, mention.date)["ward"] or "")) - _NOT_IN_WARD
    note = (mention.raw or "").rpartition(mention.name.split()[-1] + " ")[2]
    return bool(ward) and ward == set(folded_words(note.partition(")")[0])) - _NOT_IN_WARD


def is_outsider(listing: Listing) -> bool:
    """Whether somebody is listed with a job, or as a councillor of another tier."""
    if listing.has_outside_post:
        return True
    if not listing.office:
        return listing.is_visitor or post_kind(listing.position or "") in ("paid", "external")
    return listing.council is not None and _is_of_other_tier(listing.office, listing.council)


def _is_of_other_tier(office: str, council: str) -> bool:
    """Whether an office, such as "Parish Councillor", names another kind of council."""
    kinds = set(folded_words(office)).intersection(OFFICE_KINDS) - {"ward"}
    own = set(folded_words(council)).intersection(OFFICE_KINDS) or PRINCIPAL_COUNCILS
    return bool(kinds) and kinds.isdisjoint(own)
