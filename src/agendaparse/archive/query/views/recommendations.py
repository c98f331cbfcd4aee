"""The view `recommendation_outcomes`: each clause that was recommended, with the meeting's verdict on it."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final

from agendaparse.archive.query.rows import Readers, Row, by_id, grouped
from agendaparse.archive.query.stored_files import FILE_COLUMNS, PackFile, files_by_pack
from agendaparse.archive.query.views.outcomes import Outcomes, is_body_of
from agendaparse.matching.titles import term_list
from agendaparse.matching.verdicts.judge import verdicts_on
from agendaparse.matching.verdicts.planning import recommended_outcome
from agendaparse.matching.verdicts.records import AskedClause, MinutedItem, MinutedText

_CITED: Final = ("id", "item_id", "pack", "page", "page_file")


def recommendation_outcomes(tables: Readers) -> Iterator[Row]:
    """Yield each clause once, except those of background papers: appendices and reports to others."""
    yield from judged_clauses(tables, tables["files"].rows(*FILE_COLUMNS, "appendix"))


def judged_clauses(tables: Readers, files: Sequence[Row]) -> list[Row]:
    """Return the rows of the view for the tables of an archive or of one meeting, given the rows of their `files`."""
    outcomes = Outcomes(tables)
    reports = by_id(tables["reports"], "title", "council", "committee", "meeting_date", "written_for", "report_date")
    rows = []
    for row in _recommendations(tables, reports, files):
        item = outcomes.items.get(row["item_id"])
        meeting = outcomes.minuted.get(row["meeting_key"])
        outcome = outcomes.of_item(item) if item else outcomes.without_item(meeting, "no_decision_found")
        whole = row | outcome | {"title": (item or reports[row["report"]])["title"], "recommendation": row["text"]}
        rows += _clause_rows(whole)
    minutes = _Minutes(tables, outcomes, files)
    items = (outcomes.items.get(row["item_id"]) for row in rows)
    keys = {item["id"]: item["taken_with"] or item["id"] for item in items if item}  # one minute may record several
    for key, own in grouped(rows, lambda row: keys.get(row["item_id"])).items():
        if key in outcomes.items:
            minutes.add_verdicts(own, outcomes.items[key])
    return rows


def _recommendations(tables: Readers, reports: dict[str, Row], files: Sequence[Row]) -> list[Row]:
    appendices = {row["pack"] for row in files if row["appendix"]}
    reprints = {key for key, report in reports.items() if _is_reprint(report)}
    rows = tables["recommendations"].rows()
    rows = [row for row in rows if row["pack"] not in appendices or row["report"] not in reprints]
    main = {
        row["id"]: row["item_id"] for row in rows if row["pack"] not in appendices and row["report"] not in reprints
    }
    with_main = set(main.values()) - {None}
    rows = [row for row in rows if row["id"] in main or row["item_id"] not in with_main]
    counts = Counter(map(_subject, rows))
    same = grouped(rows, lambda row: (_subject(row), *(term_list(row["text"]) if counts[_subject(row)] > 1 else ())))
    return [row for row, *_ in same.values()]


def _subject(row: Row) -> object:
    return row["item_id"] or row["report"]


def _is_reprint(report: Row) -> bool:
    return report["report_date"] not in (None, report["meeting_date"]) or not is_body_of(report["written_for"], report)


def _clause_rows(row: Row) -> list[Row]:
    """A row for each clause. The conditions or reasons under "That permission be granted" are a part of that."""
    clauses = [clause for clause in row["clauses"] or () if clause["text"]]
    opening = row["text"].partition(clauses[0]["text"])[0] if clauses else ""
    whole = row | {"whole": row["id"], "opening": f"{row['lead_in'] or ''} {opening.rstrip().rpartition(' ')[0]}"}
    if not clauses or recommended_outcome(whole["opening"]):
        return [whole | {"clause": row["text"], "clause_label": None, "opening": row["lead_in"] or ""}]
    return [
        whole | {"id": f"{row['id']}/clauses/{index}", "clause": clause["text"], "clause_label": clause["label"]}
        for index, clause in enumerate(clauses)
    ]


class _Minutes:
    """What the minutes of an archive record under each item."""

    def __init__(self, tables: Readers, outcomes: Outcomes, files: Sequence[Row]) -> None:
        self._outcomes = outcomes
        self._files = files_by_pack(files, {})
        self._clauses = by_id(tables["resolutions"], "clauses")
        votes = {row["motion"]: row for row in tables["votes"].rows("motion", "ayes", "noes")}
        motions = tables["motions"].rows(*_CITED, "text", "kind", "outcome")
        self._motions = grouped((row | votes.get(row["id"], {}) for row in motions), "item_id")
        self._minutes = grouped(tables["minutes"].rows(*_CITED, "text"), "item_id")
        applications = tables["applications"].rows(
            *_CITED, "record", "record_table", "reference", "outcome", "outcome_raw"
        )
        self._decided = grouped((row for row in applications if row["record_table"] == "minutes"), "item_id")
        self._applied_for = grouped(applications, "record")

    def add_verdicts(self, rows: Sequence[Row], item: Row) -> None:
        """Fill in the verdicts on the clauses of an item."""
        key = item["id"]
        decisions = [row for row in self._outcomes.decisions_of(item) if row["text"]]
        motions, minutes, applications = self._motions[key], self._minutes[key], self._decided[key]
        if item["not_held"] or not (decisions or minutes):
            return
        minuted = MinutedItem(
            title=item["title"] or "",
            names=f"{item['council'] or ''} {item['committee'] or ''}",
            decisions=[
                MinutedText(row["id"], row["text"], row["kind"], None, self._clauses_of(row)) for row in decisions
            ],
            motions=[MinutedText(row["id"], row["text"] or "", row["kind"], row["outcome"]) for row in motions],
            minutes=[MinutedText(row["id"], row["text"] or "") for row in minutes],
            applications=[
                MinutedText(row["id"], row["outcome_raw"] or "", row["reference"], row["outcome"])
                for row in applications
            ],
            is_deferred=bool(item["deferred"]),
        )
        sources = {row["id"]: row for row in (*decisions, *motions, *minutes, *applications)}
        for row, verdict in zip(rows, verdicts_on(list(map(self._asked, rows)), minuted), strict=True):
            if verdict and verdict.evidence:
                source = sources[verdict.source]
                file = self._files.get(source["pack"], PackFile()).name_for(source)
                row.update(
                    verdict=verdict.name, evidence=verdict.evidence, decision_file=file, decision_page=source["page"]
                )
                row.update(ayes=source.get("ayes"), noes=source.get("noes"))

    def _clauses_of(self, decision: Row) -> tuple[str, ...]:
        clauses = self._clauses.get(decision["resolution"], {}).get("clauses") or ()
        return tuple(clause["text"] for clause in clauses if clause["text"])

    def _asked(self, row: Row) -> AskedClause:
        references = [application["reference"] for application in self._applied_for[row["report"]]]
        is_onward = not is_body_of(row["addressed_to"], row)
        reference = references[0] if len(references) == 1 else None
        return AskedClause(
            row["clause"], row["clause_label"], row["opening"].strip(), row["whole"], is_onward, reference
        )
