"""Say who is in the papers and not on the list of councillors, and the other way round."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.archive.councillors.listing import Councillors, councillors_of
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import open_table
from agendaparse.grammar.names.keys import surname_of
from agendaparse.tabular.names import differ_by_a_letter
from agendaparse.tabular.people.clusters import COUNCILLOR_ROLES


def unmatched_councillors(catalogue: Catalogue) -> tuple[str, ...]:
    """Return sentences for each council that has a list; none if everybody is matched."""
    councillors = councillors_of(catalogue)
    if not councillors.listed.councils:
        return ()
    columns = ["council", "pack", "person_id", "name", "part", "meeting_date"]
    mentions = open_table(catalogue, "people").to_table(columns).group_by(columns).aggregate([]).to_pylist()
    by_list: dict[tuple[str, ...], list[Row]] = {}  # papers that name no council may share the list of one
    for _, rows in sorted(grouped(mentions, councillors.scope).items()):
        if names := tuple(one.name for one in councillors.of_council(rows[0]).values()):
            by_list.setdefault(names, []).extend(rows)
    if not by_list:
        return ("The list of councillors is for none of the councils in the archive.",)
    return tuple(line for rows in by_list.values() for line in _report(rows, councillors))


def _report(rows: Sequence[Row], councillors: Councillors) -> Iterator[str]:
    others = (row for row in rows if row["part"] in COUNCILLOR_ROLES and not councillors.of_person(row))
    people = grouped(others, lambda row: row["person_id"] or row["name"]).values()
    printed = {max(sorted(row["name"] for row in own), key=len) for own in people}
    dates = {row["meeting_date"] for row in rows}
    serving = {one.name for one in councillors.of_council(rows[0]).values() if any(map(one.may_serve, dates))}
    unseen = serving - {one.name for one in map(councillors.of_person, rows) if one}
    pairs = {f"{name} = {other}?" for name in printed for other in unseen if _have_like_surnames(name, other)}
    of = next((f" of {row['council']}" for row in rows if row["council"]), "")
    for start, names in (
        (f"In the papers{of}, but not matched with the list of councillors", printed),
        (f"On the list, but not matched in the papers{of}", unseen),
        ("Likely pairs, to add to the list's column `spellings` if they are right", pairs),
    ):
        if names:
            yield f"{start}: {'; '.join(sorted(sorted(names), key=surname_of))}"


def _have_like_surnames(name: str, other: str) -> bool:
    return surname_of(name) == surname_of(other) or differ_by_a_letter(surname_of(name), surname_of(other))
