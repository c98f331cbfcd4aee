"""Our reader against pdfplumber's table finder and camelot's flavours.

`judged.json` holds rows and columns of every table on the pages we have, as a model counted them on their pictures;
`record.json` holds who was right where; `python -m tests.benchmark.tables --record` asks everyone for every page (three
to five minutes) and rewrites it. Here ours is asked again for every page, and the others for one page of each kind, so
that the record is corrected when they learn.
"""

from __future__ import annotations

import json

import pypdfium2
import pytest

from tests.benchmark.table_finders import find
from tests.benchmark.tables import JUDGED, RECORD, is_right, load_judged, located

JUDGED_PAGES = load_judged()
RIGHT: dict[str, dict[str, list[str]]] = json.loads(RECORD.read_text("utf-8"))


def sample() -> list[tuple[str, str]]:
    """One page of each kind, of the fixtures where they have it; and one on which pdfplumber sees what is not there."""
    chosen: dict[str, tuple[str, str]] = {}
    for name, pages in sorted(JUDGED_PAGES.items(), key=lambda pair: "-20" in pair[0]):
        for number, judged in pages.items():
            chosen.setdefault(judged["kind"], (name, number))
    return [*chosen.values(), ("bristol-report-wpl-2024-09-12/report.pdf", "1")]


def pdf(name: str):
    path = located(name)
    if path is None:
        pytest.skip(f"the shared packs do not stand beside the repository: no {name}")
    return path


def test_the_record_is_of_the_pages_that_were_judged():
    judged = {name: list(pages) for name, pages in JUDGED_PAGES.items() if pages}
    assert {name: list(pages) for name, pages in RIGHT.items()} == judged
    assert all(set(right) <= set(JUDGED) for pages in RIGHT.values() for right in pages.values())


@pytest.mark.parametrize("name", JUDGED_PAGES)
def test_our_results_match_the_record(name):
    path = pdf(name)
    for number in range(1, len(pypdfium2.PdfDocument(path)) + 1):
        judged = JUDGED_PAGES[name].get(str(number))
        finding = find("ours", path, number)
        right = is_right(finding, judged["tables"] if judged else [])
        assert right is ("ours" in RIGHT[name][str(number)] if judged else True), (number, finding.shapes)


@pytest.mark.parametrize(("name", "number"), sample())
def test_other_finders_match_the_record(name, number):
    path = pdf(name)
    tables = JUDGED_PAGES[name][number]["tables"] if number in JUDGED_PAGES[name] else []
    # pdfplumber takes words marked in colour for tables, stream every paragraph.
    recorded = RIGHT[name][number] if tables else ["ours", "lattice", "network"]
    assert [way for way in JUDGED if is_right(find(way, path, int(number)), tables)] == recorded


def test_none_of_the_others_is_right_where_ours_is_wrong():
    """If this fails, another library reads some kind of table better than we do."""
    better = [
        (name, number, right)
        for name, pages in RIGHT.items()
        for number, right in pages.items()
        if right and "ours" not in right
    ]
    assert better == []
    assert sum("ours" in right for pages in RIGHT.values() for right in pages.values()) >= 131
