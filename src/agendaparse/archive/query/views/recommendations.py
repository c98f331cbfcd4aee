"""The view `recommendation_outcomes`: each clause that was recommended, with the meeting's verdict on it."""

from collections.abc import Iterator, Sequence
from typing import Final

from agendaparse.archive.query.rows import Readers, Row, by_id, grouped
from agendaparse.archive.query.stored_files import FILE_COLUMNS, PackFile, files_by_pack
from agendaparse.archive.query.views.clauses import clause_kinds
from agendaparse.archive.query.views.outcomes import Outcomes, is_body_of
from agendaparse.archive.query.views.reprints import Reprints, find_reprints, recommendations_in
from agendaparse.grammar.decisions.kinds import is_formula
from agendaparse.grammar.decisions.lead_ins import lead_ins_of
from agendaparse.grammar.reports.restatements import Printing, printed_again
from agendaparse.matching.verdicts.judge import judge
from agendaparse.matching.verdicts.planning import is_one_recommendation
from agendaparse.matching.verdicts.records import AskedClause, DecidedClause, MinutedItem, MinutedText

_CITED: Final = ("id", "item_id", "pack", "page", "page_file")


def recommendation_outcomes(tables: Readers) -> Iterator[Row]:
    """Yield each clause once, under the item that it was recommended to, and not where it is only background."""
    yield from judged_clauses(tables, tables["files"].rows(*FILE_COLUMNS, "appendix"), find_reprints(tables))


def judged_clauses(tables: Readers, files: Sequence[Row], reprints: Reprints) -> list[Row]:
    """Return the rows of the view for the tables of an archive or of one meeting, given the rows of their `files`.

    An item without a recommendation of its own has those of the archive's `reprints` that were written for it.
    A row with a verdict also has the words that were `dropped` and `added`. The first row of an item may have
    `added_clauses`: its columns that differ for each clause that an amendment added to the decision.
    """
    outcomes = Outcomes(tables)
    reports = by_id(tables["reports"], "title", "council", "committee", "meeting_date", "written_for", "report_date")
    minutes = _Minutes(tables, outcomes, files)
    rows = []
    recommendations = _without_background(recommendations_in(tables), reports, files)
    with_own = {row["item_id"] for row in recommendations}
    recommendations += [row for key in outcomes.items if key not in with_own for row in reprints.get(key, ())]
    recommendations = _printed_once(recommendations)
    paragraphs = {_start(row, row["text"]) for row in recommendations if not row["clauses"] and not row["lead_in"]}
    for row in recommendations:
        item = outcomes.items.get(row["item_id"])
        meeting = outcomes.minuted.get(row["meeting_key"])
        outcome = outcomes.of_item(item) if item else outcomes.without_item(meeting, "no_decision_found")
        whole = row | outcome | {"title": (item or reports[row["report"]])["title"], "recommendation": row["text"]}
        # Beside "That Cabinet lets the pier", the parts of "That Cabinet recommends:" are not outermost clauses.
        lead_in = row["lead_in"] or ""
        is_paragraph = _start(row, lead_in) in paragraphs and bool(lead_in) and not is_formula(lead_in)
        rows += _clause_rows(whole, is_paragraph=is_paragraph)
    items = (outcomes.items.get(row["item_id"]) for row in rows)
    keys = {item["id"]: item["taken_with"] or item["id"] for item in items if item}  # one minute may record several
    for key, own in grouped(rows, lambda row: keys.get(row["item_id"])).items():
        if key in outcomes.items:
            minutes.add_verdicts(own, outcomes.items[key])
    return rows


def _without_background(printed: Sequence[Row], reports: dict[str, Row], files: Sequence[Row]) -> list[Row]:
    """An appendix, or a report to another meeting, counts only if its item has no other, and never if both."""
    appendices = {row["pack"] for row in files if row["appendix"]}
    for_others = {key for key, report in reports.items() if _is_for_another_meeting(report)}
    rows = [row for row in printed if row["pack"] not in appendices or row["report"] not in for_others]
    main = {
        row["id"]: row["item_id"] for row in rows if row["pack"] not in appendices and row["report"] not in for_others
    }
    with_main = set(main.values()) - {None}
    return [row for row in rows if row["id"] in main or row["item_id"] not in with_main]


def _printed_once(rows: Sequence[Row]) -> list[Row]:
    """Each recommendation of an item once. Those on different applications are worded alike, and all count."""
    repeats: set[str] = set()
    subjects = grouped(rows, lambda row: (row["item_id"] or row["report"], *row["references"]))
    for own in subjects.values():
        if len(own) > 1:
            printings = [Printing(row["addressed_to"], _clause_texts(row) or [row["text"]]) for row in own]
            repeats.update(own[index]["id"] for index in printed_again(printings))
    return [row for row in rows if row["id"] not in repeats]


def _start(row: Row, text: str) -> tuple[str, ...]:
    """The report of a recommendation and its first two words, if it starts like a paragraph: "That Cabinet"."""
    words = text.split()[:2]
    return (row["report"], *words) if words[:1] == ["That"] else (row["id"],)


def _clause_texts(row: Row) -> list[str]:
    return [clause["text"] for clause in row["clauses"] or () if clause["text"]]


def _is_for_another_meeting(report: Row) -> bool:
    return report["report_date"] not in (None, report["meeting_date"]) or not is_body_of(report["written_for"], report)


def _clause_rows(row: Row, *, is_paragraph: bool) -> list[Row]:
    """A row for each clause. The conditions or reasons under "That permission be granted" are a part of that."""
    clauses = [clause for clause in row["clauses"] or () if clause["text"]]
    lead_in = row["lead_in"] or ""
    openings = lead_ins_of(f"{lead_in} {row['text']}", _clause_texts(row))
    whole = row | {"whole": row["id"]}
    if not clauses or is_paragraph or is_one_recommendation(openings[0], is_on_application=bool(row["references"])):
        return [whole | {"clause": row["text"], "clause_label": None, "opening": lead_in}]
    return [
        whole
        | {
            "id": f"{row['id']}/clauses/{index}",
            "clause": clause["text"],
            "clause_label": clause["label"],
            "opening": opening,
        }
        for index, (clause, opening) in enumerate(zip(clauses, openings, strict=True))
    ]


class _Minutes:
    """What the minutes of an archive record under each item."""

    def __init__(self, tables: Readers, outcomes: Outcomes, files: Sequence[Row]) -> None:
        self._outcomes = outcomes
        self._files = files_by_pack(files, {})
        self._resolutions = by_id(tables["resolutions"], "clauses", "clause_kinds")
        votes = {row["motion"]: row for row in tables["votes"].rows("motion", "ayes", "noes")}
        motions = tables["motions"].rows(*_CITED, "text", "kind", "outcome")
        self._motions = grouped((row | votes.get(row["id"], {}) for row in motions), "item_id")
        self._minutes = grouped(tables["minutes"].rows(*_CITED, "text"), "item_id")
        applications = tables["applications"].rows(*_CITED, "record_table", "reference", "outcome", "outcome_raw")
        self._decided = grouped((row for row in applications if row["record_table"] == "minutes"), "item_id")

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
            decisions=list(map(self._decision, decisions)),
            motions=[MinutedText(row["id"], row["text"] or "", row["kind"], row["outcome"]) for row in motions],
            minutes=[MinutedText(row["id"], row["text"] or "") for row in minutes],
            applications=[
                MinutedText(row["id"], row["outcome_raw"] or "", row["reference"], row["outcome"])
                for row in applications
            ],
            is_deferred=bool(item["deferred"]),
        )
        sources = {row["id"]: row for row in (*decisions, *motions, *minutes, *applications)}
        judgement = judge(list(map(self._asked, rows)), minuted)
        for row, verdict in zip(rows, judgement.verdicts, strict=True):
            if verdict and verdict.evidence:
                row.update(self._citation(sources[verdict.source]), verdict=verdict.name, evidence=verdict.evidence)
                row.update(dropped=verdict.dropped, added=verdict.added)
        no_verdict = {"verdict": None, "evidence": None, "dropped": (), "added": ()}
        rows[0]["added_clauses"] = [
            self._citation(sources[source]) | no_verdict | {"clause_label": clause.label, "clause": clause.text}
            for clause, source in judgement.added
        ]

    def _citation(self, source: Row) -> Row:
        return {
            "decision_file": self._files.get(source["pack"], PackFile()).name_for(source),
            "decision_page": source["page"],
            "ayes": source.get("ayes"),
            "noes": source.get("noes"),
        }

    def _decision(self, row: Row) -> MinutedText:
        resolution = self._resolutions.get(row["resolution"], {})
        kinds = clause_kinds(row, resolution)
        printed = zip(resolution.get("clauses") or (), kinds, strict=True)
        clauses = [DecidedClause(clause["label"], clause["text"], kind) for clause, kind in printed if clause["text"]]
        return MinutedText(row["id"], row["text"], row["kind"], None, clauses, has_cue=row["basis"] == "cue")

    def _asked(self, row: Row) -> AskedClause:
        references = row["references"]
        is_onward = not is_body_of(row["addressed_to"], row)
        reference = references[0] if len(references) == 1 else None
        return AskedClause(row["clause"], row["clause_label"], row["opening"], row["whole"], is_onward, reference)
