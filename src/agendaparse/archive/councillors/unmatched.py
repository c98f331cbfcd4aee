"""Say who is in the papers and not on the list of councillors, and the other way round."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import product

from agendaparse.archive.identities import KnownPeople, known_people
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import open_table
from agendaparse.grammar.names.keys import surname_of
from agendaparse.matching.names import may_be_spelling_of
from agendaparse.matching.people.clusters import COUNCILLOR_ROLES


def unmatched_councillors(catalogue: Catalogue) -> tuple[str, ...]:
    """Return sentences for each council that has a list; none if everybody is matched."""
    known = known_people(catalogue)
    if not known.listed.councils:
        return ()
    columns = ["council", "pack", "person_id", "name", "part", "meeting_date"]
    mentions = open_table(catalogue, "people").to_table(columns).group_by(columns).aggregate([]).to_pylist()
    by_list: dict[tuple[str, ...], list[Row]] = {}  # papers that name no council may share the list of one
    for _, rows in sorted(grouped(mentions, known.scope).items()):
        if names := tuple(one.name for one in known.councillors(rows[0]).values()):
            by_list.setdefault(names, []).extend(rows)
    if not by_list:
        return ("The list of councillors is for none of the councils in the archive.",)
    return tuple(line for rows in by_list.values() for line in _report(rows, known))


def _report(rows: Sequence[Row], known: KnownPeople) -> Iterator[str]:
    others = (row for row in rows if row["part"] in COUNCILLOR_ROLES and not known.councillor(row))
    people = grouped(others, lambda row: row["person_id"] or row["name"]).values()
    printed = {max(sorted(row["name"] for row in own), key=len) for own in people}
    dates = {row["meeting_date"] for row in rows}
    serving = {one.name for one in known.councillors(rows[0]).values() if any(map(one.may_serve, dates))}
    unseen = serving - {one.name for one in map(known.councillor, rows) if one}
    pairs = {" = ".join(pair) + "?" for pair in product(printed, unseen) if may_be_spelling_of(*map(surname_of, pair))}
    of = next((f" of {row['council']}" for row in rows if row["council"]), "")
    for start, names in (
        (f"In the papers{of}, but not matched with the list of councillors", printed),
        (f"On the list, but not matched in the papers{of}", unseen),
        ("Likely pairs, to add to the list's column `spellings` if they are right", pairs),
    ):
        if names:
            yield f"{start}: {'; '.join(sorted(sorted(names), key=surname_of))}"
