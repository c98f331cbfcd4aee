"""File the records of an archive's meeting under its items, as a pack files its own."""

import datetime as dt
from collections import defaultdict
from collections.abc import Mapping, Sequence

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.citations import citation
from agendaparse.archive.query.clause_verdicts import JudgedItem, reprints_in
from agendaparse.archive.query.decisions import is_business
from agendaparse.archive.query.meeting_records import StoredRecords
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.tables import TableReader, cited_files
from agendaparse.matching.attachments import PlacedReport, as_appendix
from agendaparse.matching.meeting_papers import FiledRecords, ListedItem, MeetingPapers
from agendaparse.matching.section_warnings import cited_sections
from agendaparse.models import EarlierDecision, Section
from agendaparse.models.navigation import SectionIndex


def meeting_papers(
    records: StoredRecords, agenda: TableReader, date: dt.date | None, judged: Sequence[JudgedItem]
) -> MeetingPapers:
    """Collect the papers of a meeting, whose current agenda has the rows `agenda`."""
    filed = _filed(records)
    for item_id, reports in _reprinted_reports(records).items():
        filed[item_id].reports = filed[item_id].reports or reports
    for item_id, decisions in _earlier_decisions(records, date).items():
        filed[item_id].earlier += decisions
    for item in judged:
        filed[item.item_id].verdicts += item.verdicts if item.has_verdict else []
        filed[item.item_id].added_clauses += item.added
    listed = [ListedItem(records.load(row), row["item_id"]) for row in records.in_order(agenda)]
    first_entries = {entry.key or id(entry): entry for entry in reversed(listed)}  # a supplement repeats its items
    return MeetingPapers([entry for entry in listed if first_entries[entry.key or id(entry)] is entry], filed, date)


def _filed(records: StoredRecords) -> dict[str | None, FiledRecords]:
    """The records of a meeting by their `item_id`, in the order of its items."""
    tables = records.tables
    section_rows = records.in_order(tables["sections"])
    report_rows = records.in_order(tables["reports"])
    packs = {row["pack"]: records.pack(row["pack"]) for row in (*section_rows, *report_rows)}
    indexes = {key: SectionIndex(pack) for key, pack in packs.items()}
    files = tables.whole["files"].filter(is_in("pack", packs)).rows("pack", "appendix")
    appendices = {row["pack"] for row in files if row["appendix"]}

    filed: dict[str | None, FiledRecords] = defaultdict(FiledRecords)
    sections = {}  # by the identity of the stored section: as it is filed, and where
    for row in section_rows:
        stored = records.load(row)
        section = as_appendix(stored) if row["pack"] in appendices else stored
        filed[row["item_id"]].sections.append(section)
        sections[id(stored)] = section, filed[row["item_id"]]

    def section_of(row: Row) -> Section | None:
        index = indexes.get(row["pack"])
        return sections.get(id(index.section_of(records.load(row)) if index else None), (None, None))[0]

    for row in report_rows:
        filed[row["item_id"]].reports.append(PlacedReport(records.load(row), section_of(row)))
    for row in records.in_order(tables["rag_rows"], "rag_table"):
        filed[row["item_id"]].rag_tables.append(records.load(row))
    for key, pack in packs.items():
        for name in ("minutes", "work_plans"):
            for record in getattr(pack, name):
                if found := sections.get(id(indexes[key].section_of(record))):
                    getattr(found[1], name).append(record)
        for warning, cited in cited_sections(pack):
            if found := sections.get(id(cited)):
                found[1].warnings.append(warning)
    for row in records.in_order(tables["minutes"]):
        if row["item_id"]:
            filed[row["item_id"]].minuted.append(records.load_minute(row))
    return filed


def _reprinted_reports(records: StoredRecords) -> dict[str, list[PlacedReport]]:
    """The reports that were written for each item, and are among the papers of a later meeting."""
    reprints = reprints_in(records.tables)
    found = {}
    for item in records.tables["items"].where(reports=0).rows("id") if reprints else ():
        packs = {row["report"]: row["pack"] for row in reprints.get(item["id"], ())}
        if packs:
            found[item["id"]] = [PlacedReport(records.load({"id": key, "pack": packs[key]}), None) for key in packs]
    return found


def _earlier_decisions(records: StoredRecords, date: dt.date | None) -> Mapping[str, list[EarlierDecision]]:
    """For each item, the decisions of the latest earlier meeting on its matter, whichever body that was."""
    tables = records.tables
    matters = {row["id"]: row["matter_id"] for row in tables["items"].rows("id", "matter_id") if row["matter_id"]}
    if not matters or date is None:
        return {}
    on_matters = tables.whole["decisions"].filter(is_in("matter_id", set(matters.values())))
    rows = [
        row for row in on_matters.filter(pc.field("meeting_date") < date).rows() if row["text"] and is_business(row)
    ]
    latest = {matter: _of_latest_item(own) for matter, own in grouped(rows, "matter_id").items()}
    files = cited_files(tables.catalogue, {row["pack"] for row in rows})

    def decision(row: Row) -> EarlierDecision:
        body, source = row["decided_by"] or row["committee"], str(citation(row, files))
        return EarlierDecision(body, row["meeting_date"], row["text"], source, row["exempt"])

    return {item_id: list(map(decision, latest[matter])) for item_id, matter in matters.items() if matter in latest}


def _of_latest_item(decisions: Sequence[Row]) -> list[Row]:
    last = max(decisions, key=lambda row: row["meeting_date"])
    return [row for row in decisions if all(row[name] == last[name] for name in ("meeting_date", "item_id"))]
