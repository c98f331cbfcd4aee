"""Say who is in the papers and not on the list of councillors, and the other way round."""

import datetime as dt
from collections.abc import Collection, Iterator, Sequence
from itertools import product
from typing import Final

from agendaparse.archive.identities import KnownPeople, known_people
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.similar_names import MIN_MISPRINT_LETTERS
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import open_table
from agendaparse.grammar.names.keys import surname_of
from agendaparse.grammar.names.parse import is_job_title
from agendaparse.grammar.names.spellings import given_names_may_agree, may_be_short_form
from agendaparse.grammar.text import folded_words
from agendaparse.matching.names import differ_by_a_letter
from agendaparse.matching.people.clusters import COUNCILLOR_ROLES
from agendaparse.matching.people.councillors import is_outsider
from agendaparse.matching.people.posts import Listing

MAX_NAMES: Final = 20  # in one sentence
MIN_SHARE_TITLED: Final = 3 / 4  # of the mentions of those on the list, if a title shows who is a councillor
MAX_ABSENCE: Final = dt.timedelta(days=183)  # after which a councillor loses their seat

_COLUMNS: Final = ["council", "committee", "pack", "person_id", "name", "office", "position", "part", "meeting_date"]
_VOTING: Final = frozenset({"proposer", "seconder", "aye", "no", "abstention"})


def unmatched_councillors(catalogue: Catalogue) -> tuple[str, ...]:
    """Return sentences for each council that has a list; none if everybody is matched."""
    known = known_people(catalogue)
    if not known.listed.councils:
        return ()
    mentions = open_table(catalogue, "people").to_table(_COLUMNS).group_by(_COLUMNS).aggregate([]).to_pylist()
    by_list: dict[tuple[str, ...], list[Row]] = {}  # papers that name no council may share the list of one
    for _, rows in sorted(grouped(mentions, known.scope).items()):
        if names := tuple(person.name for person in known.councillors(rows[0]).values()):
            by_list.setdefault(names, []).extend(rows)
    if not by_list:
        return ("The list of councillors is for none of the councils in the archive.",)
    return tuple(line for rows in by_list.values() for line in _report(rows, known))


def _report(rows: Sequence[Row], known: KnownPeople) -> Iterator[str]:
    printed = _unlisted_councillors(rows, known)
    dates = {row["meeting_date"] for row in rows}
    serving = {person.name for person in known.councillors(rows[0]).values() if any(map(person.may_serve, dates))}
    unseen = serving - {person.name for person in map(known.councillor, rows) if person}
    pairs = {f"{name} = {listed}?" for name, listed in product(printed, serving) if _is_likely(name, listed, unseen)}
    of = next((f" of {row['council']}" for row in rows if row["council"]), "")
    if printed:
        yield f"In the papers{of}, but not matched with the list of councillors: {_shortened(printed)}"
    if unseen:
        yield f"On the list, but not matched in the papers{of}: {_shortened(unseen)}"
    if pairs:
        yield f"Likely pairs, to add to the list's column `spellings` if they are right: {'; '.join(_sorted(pairs))}"


def _unlisted_councillors(rows: Sequence[Row], known: KnownPeople) -> set[str]:
    """The longest spelling of each person who appears as a councillor and is not matched."""
    is_matched = grouped(rows, lambda row: known.councillor(row) is not None)
    listed = [row for row in is_matched[True] if row["part"] in COUNCILLOR_ROLES - _VOTING]
    uses_titles = bool(listed) and sum(bool(row["office"]) for row in listed) >= MIN_SHARE_TITLED * len(listed)
    people = grouped(is_matched[False], lambda row: row["person_id"] or row["name"]).values()
    sittings = {row["meeting_date"] for row in listed if _is_at_council(row) and row["part"] == "present"} - {None}
    return {
        max(sorted(row["name"] for row in own), key=len)
        for own in people
        if _is_councillor(own, sittings, uses_titles=uses_titles)
    }


def _is_councillor(mentions: Sequence[Row], sittings: Collection[dt.date], *, uses_titles: bool) -> bool:
    """Whether somebody votes, or is listed as the council's members are and never with a job or another council.

    `sittings` are the days on which the whole council met.
    """
    if is_job_title(mentions[0]["name"]):  # "the Leader"
        return False
    if any(row["part"] in _VOTING for row in mentions):
        return True
    listings = [Listing.of(row | {"status": row["part"]}) for row in mentions]
    if any(is_outsider(listing) or listing.status == "contact" for listing in listings):
        return False
    needs_title = uses_titles or _is_only_on_committees(mentions, sittings)
    return any(listing.status in COUNCILLOR_ROLES and (listing.office or not needs_title) for listing in listings)


def _is_only_on_committees(mentions: Sequence[Row], sittings: Collection[dt.date]) -> bool:
    """Whether the whole council met in somebody's time and never names them, as with a co-opted member."""
    dates = {row["meeting_date"] for row in mentions} - {None}
    is_near = any(abs(date - sitting) <= MAX_ABSENCE for date, sitting in product(dates, sittings))
    return is_near and not any(map(_is_at_council, mentions))


def _is_at_council(row: Row) -> bool:
    return bool(row["council"]) and row["committee"] == row["council"]


def _is_likely(name: str, listed: str, unseen: set[str]) -> bool:
    """Whether nothing in two names contradicts that they are one. One who is matched already needs a slip."""
    if surname_of(name) == surname_of(listed):
        return may_be_short_form(name, listed) or (listed in unseen and given_names_may_agree(name, listed))
    is_slip = differ_by_a_letter(surname_of(name), surname_of(listed))
    if listed not in unseen:
        return is_slip and len(surname_of(listed)) >= MIN_MISPRINT_LETTERS and given_names_may_agree(name, listed)
    shares_part = not _surname_parts(name).isdisjoint(_surname_parts(listed))
    return (is_slip or shares_part) and given_names_may_agree(name, listed)


def _surname_parts(name: str) -> set[str]:
    return set(folded_words(name.split()[-1]))


def _shortened(names: set[str]) -> str:
    more = f" and {len(names) - MAX_NAMES:,} more" if len(names) > MAX_NAMES else ""
    return "; ".join(_sorted(names)[:MAX_NAMES]) + more


def _sorted(names: set[str]) -> list[str]:
    return sorted(sorted(names), key=surname_of)
