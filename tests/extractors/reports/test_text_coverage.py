"""All text of a report is in its record, and twice only where the data model says so."""

from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest
import regex

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.reports.label import label_report
from agendaparse.extractors.reports.records.build import build_report
from agendaparse.models.report import Report
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.split import Paper
from tests.split.build import front_paper, split

_WORD = regex.compile(r"[^\W_]+")
# Headings and lead-ins are not stored, because the name of their field replaces them.
MAX_MISSING_SHARE = 0.06  # share of a report's words
CASES = [
    "kent-report-24-00109/report.pdf", "kent-finance-2024-25/finance-monitoring.pdf",
    "bristol-report-wpl-2024-09-12/report.pdf", "gloucester-report-finance-team-2026-03-11/report.pdf",
    "sevenoaks-2019-12-10/pack.pdf",
]  # fmt: skip
# Fields whose text the data model also has in `content`, in `header` or in another field.
REPEATED_FIELDS = {
    "title", "author", "status", "classification", "committee", "reference", "agenda_item", "wards", "purpose",
    "reason_for_recommendation", "implications", "executive_summary", "contact_officers", "portfolio_holders",
    "also_considered_by", "appendices", "background_papers",
}  # fmt: skip


def _reports(path: Path) -> Iterator[tuple[Paper, Report]]:
    layout = lay_out_pack(read(path))
    front_paper(layout)
    papers = split(layout, {}).papers
    for paper in papers:
        if paper.kind == "report":
            yield paper, build_report(label_report(paper.items), paper, [], Context())


def _texts(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        for key, child in value.items():
            if key not in ("where", "raw", "clauses"):
                yield from _texts(child)
    elif isinstance(value, list | tuple):
        for child in value:
            yield from _texts(child)


def _count(texts: Iterator[str]) -> Counter[str]:
    return Counter(word for text in texts for word in _WORD.findall(text.casefold()))


@pytest.mark.parametrize("case", CASES)
def test_no_words_are_lost_or_duplicated(shared_packs: Path, case: str) -> None:
    for paper, report in _reports(shared_packs / case):
        printed = _count(f"{block.label or ''} {block.text}" for block in paper.blocks)
        record = report.model_dump(mode="json")
        header = dict(record.pop("header"))
        stored = _count(_texts(record)) + _count(iter([*header, *header.values()]))
        missing = sum((printed - stored).values())
        assert missing <= MAX_MISSING_SHARE * sum(printed.values()) + 35, printed - stored
        for entry in record["tables"]:
            entry["title"] = None  # the heading above it, which is in the content too
        once = _count(_texts({key: value for key, value in record.items() if key not in REPEATED_FIELDS}))
        once.subtract(printed)
        duplicated = {word: n for word, n in once.items() if n > 0 and word not in ("yes", "no", "none")}
        assert sum(duplicated.values()) <= 12, duplicated
