"""The verdicts on the recommendations to one meeting, as records."""

from collections.abc import Sequence
from functools import partial
from itertools import count
from typing import Final, NamedTuple

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.private_items import items_with_exempt_text
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.stored_files import FILE_COLUMNS
from agendaparse.archive.query.tables import Tables, once
from agendaparse.archive.query.views.recommendations import judged_clauses
from agendaparse.archive.query.views.reprints import Reprints, find_reprints
from agendaparse.models import ClauseVerdict
from agendaparse.utils.grouping import group_pairs

COST_OF_JUDGING_ALONE: Final = 30  # times a meeting's share of judging them all, because it scans each table


class JudgedItem(NamedTuple):
    """An item with recommended clauses. `added` has those that an amendment added to it."""

    item_id: str
    title: str | None
    verdicts: list[ClauseVerdict]
    added: list[ClauseVerdict]

    @property
    def has_verdict(self) -> bool:
        """Whether the minutes show what became of any of its clauses."""
        return any(clause.verdict for clause in self.verdicts)


def judged_items(tables: Tables) -> Sequence[JudgedItem]:
    """Judge the clauses in the tables of a meeting, in the order of its items.

    A meeting is judged alone, so that a large archive answers quickly. Once that has cost about as much as judging all
    its meetings together, as in a loop over them, the rest are judged together.
    """
    catalogue, whole = tables.catalogue, tables.whole
    calls = once(catalogue, "meetings judged", count)
    meetings = once(catalogue, "number of meetings", lambda: len(whole["meetings"]))
    if next(calls) > meetings // COST_OF_JUDGING_ALONE:
        by_meeting = once(catalogue, "judged items", partial(_by_meeting, whole))
        if tables.meeting_key or None not in by_meeting:  # only their filters tell those without a key apart
            return by_meeting.get(tables.meeting_key, [])
    return [item for items in _by_meeting(tables).values() for item in items]


def _by_meeting(tables: Tables) -> dict[str | None, list[JudgedItem]]:
    """The judged items of the meetings that have minutes, by `meeting_key`."""
    minuted = {row["meeting_key"] for row in tables["minutes"].rows("meeting_key")}
    if not minuted:
        return {}
    reprints = reprints_in(tables)
    items = tables["items"].rows("id", "title", "position", "meeting_key")
    if not len(tables["recommendations"]) and not any(item["id"] in reprints for item in items):
        return {}
    packs = {row["pack"] for name in ("all_minutes", "all_reports") for row in tables[name].rows("pack")}
    files = tables.whole["files"].filter(is_in("pack", packs))  # they are of no meeting
    rows = grouped(judged_clauses(tables, files.rows(*FILE_COLUMNS, "appendix"), reprints), "item_id")
    is_exempt = exempt_rows(tables.catalogue).has
    exempt = items_with_exempt_text(tables)
    exempt |= {key for key, own in rows.items() if any(is_exempt(row["id"]) for row in own)}  # for a reprint
    items.sort(key=lambda item: item["position"] or 0)
    judged = (item for item in items if rows[item["id"]] and item["meeting_key"] in minuted)
    return group_pairs((item["meeting_key"], _judged(item, rows[item["id"]], item["id"] in exempt)) for item in judged)


def reprints_in(tables: Tables) -> Reprints:
    """Return those of the whole archive. They are found once, so that a loop over its meetings takes linear time."""
    return once(tables.catalogue, "reprints", partial(find_reprints, tables.whole))


def _judged(item: Row, rows: list[Row], is_exempt: bool) -> JudgedItem:
    added = [_record(row | clause, is_exempt) for row in rows for clause in row.get("added_clauses", ())]
    return JudgedItem(item["id"], item["title"], [_record(row, is_exempt) for row in rows], added)


def _record(row: Row, is_exempt: bool) -> ClauseVerdict:
    verdict = row.get("verdict")
    dropped, added = row.get("dropped", ()), row.get("added", ())
    shown = {name: row.get(name) for name in ("evidence", "decision_file", "decision_page", "ayes", "noes")}
    return ClauseVerdict(
        row["clause_label"],
        row["clause"],
        verdict,
        **shown,
        dropped=dropped,
        added=added,
        exempt=is_exempt,
        title=row["title"],
    )
