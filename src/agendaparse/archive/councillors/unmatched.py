"""Say who is in the papers and not on the list of councillors, and the other way round."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from agendaparse.archive.councillors.listing import councillors_of
from agendaparse.archive.councillors.matching import Councillor
from agendaparse.archive.people import COUNCILLOR_ROLES, surname_of
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import open_table
from agendaparse.tabular.names import differ_by_a_letter


def unmatched_councillors(catalogue: Catalogue) -> tuple[str, ...]:
    """Return sentences for each council that has a list; none if everybody is matched."""
    councillors = councillors_of(catalogue)
    if not councillors.listed.councils:
        return ()
    columns = ["council", "pack", "person_id", "name", "part", "meeting_date"]
    mentions = open_table(catalogue, "people").to_table(columns).group_by(columns).aggregate([]).to_pylist()
    councils = grouped(filter(councillors.of_council, mentions), councillors.scope)
    if not councils:
        return ("The list of councillors is for none of the councils in the archive.",)
    return tuple(
        line for _, rows in sorted(councils.items()) for line in _report(rows, councillors.of_council(rows[0]))
    )


def _report(rows: Sequence[Row], listed: Mapping[str, Councillor]) -> Iterator[str]:
    others = (row for row in rows if row["person_id"] not in listed and row["part"] in COUNCILLOR_ROLES)
    people = grouped(others, lambda row: row["person_id"] or row["name"]).values()
    printed = {max(sorted(row["name"] for row in own), key=len) for own in people}
    seen, dates = ({row[column] for row in rows} for column in ("person_id", "meeting_date"))
    unseen = {one.name for one in listed.values() if one.id not in seen and any(map(one.may_serve, dates))}
    pairs = {f"{name} = {other}?" for name in printed for other in unseen if _have_like_surnames(name, other)}
    of = f" of {rows[0]['council']}" if rows[0]["council"] else ""
    for start, names in (
        (f"In the papers{of}, but not matched with the list of councillors", printed),
        (f"On the list, but not matched in the papers{of}", unseen),
        ("Likely pairs, to add to the list's column `spellings` if they are right", pairs),
    ):
        if names:
            yield f"{start}: {'; '.join(sorted(sorted(names), key=surname_of))}"


def _have_like_surnames(name: str, other: str) -> bool:
    return surname_of(name) == surname_of(other) or differ_by_a_letter(surname_of(name), surname_of(other))
