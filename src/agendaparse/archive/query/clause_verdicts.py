"""The verdicts on the recommendations to one meeting, as records."""

from typing import NamedTuple

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.private_items import items_with_exempt_text
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.stored_files import FILE_COLUMNS
from agendaparse.archive.query.tables import Tables
from agendaparse.archive.query.views.recommendations import judged_clauses
from agendaparse.archive.query.views.reprints import Reprints, find_reprints
from agendaparse.models import ClauseVerdict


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


def judged_items(tables: Tables) -> list[JudgedItem]:
    """Judge the clauses in the tables of a meeting, in the order of its items. The view would judge every meeting's."""
    if not len(tables["minutes"]):
        return []
    reprints = _reprints(tables.whole)
    items = sorted(tables["items"].rows("id", "title", "position"), key=lambda item: item["position"] or 0)
    if not len(tables["recommendations"]) and not any(item["id"] in reprints for item in items):
        return []
    packs = {row["pack"] for name in ("all_minutes", "all_reports") for row in tables[name].rows("pack")}
    files = tables.whole["files"].filter(is_in("pack", packs))  # they are of no meeting
    rows = grouped(judged_clauses(tables, files.rows(*FILE_COLUMNS, "appendix"), reprints), "item_id")
    is_exempt = exempt_rows(tables.catalogue).has
    exempt = items_with_exempt_text(tables)
    exempt |= {key for key, own in rows.items() if any(is_exempt(row["id"]) for row in own)}  # for a reprint
    return [_judged(item, rows[item["id"]], item["id"] in exempt) for item in items if rows[item["id"]]]


def _reprints(whole: Tables) -> Reprints:
    """They are found once for a snapshot of an archive, so that a loop over its meetings takes linear time."""
    if (key := ("reprints",)) not in whole.catalogue.lookup_tables:
        whole.catalogue.lookup_tables[key] = find_reprints(whole)
    found: Reprints = whole.catalogue.lookup_tables[key]
    return found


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
