"""Our table finder, compared with pdfplumber's and with camelot's flavours.

`judged.json` has the model-labelled size of every table on the available pages, and `record.json` lists the finders
that are correct on each page. `python -m tools.benchmark.tables --record` runs every finder on every page and rewrites
the record. These tests run ours on every page and the others on a sample, so that a stale record is noticed.
"""

import json

import pytest

from agendaparse.readers import read
from tools.benchmark.table_finders import Finding, find, top_to_bottom, untagged_tables
from tools.benchmark.tables import JUDGED, RECORD, is_right, load_judged, located
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

JUDGED_PAGES = load_judged()
CORRECT_FINDERS: dict[str, dict[str, list[str]]] = json.loads(RECORD.read_text("utf-8"))


def sample() -> list[tuple[str, str]]:
    """One page of each kind, from the fixtures if possible, and one on which pdfplumber finds a false table."""
    chosen: dict[str, tuple[str, str]] = {}
    for name, pages in sorted(JUDGED_PAGES.items(), key=lambda pair: "-20" in pair[0]):
        for number, judged in pages.items():
            chosen.setdefault(judged["kind"], (name, number))
    return [*chosen.values(), ("bristol-report-wpl-2024-09-12/report.pdf", "1")]


def case(name: str, *more: str):
    is_fixture = (FIXTURES / "packs" / name).parent.is_dir()
    return pytest.param(name, *more, marks=() if is_fixture else pytest.mark.real_papers)


def pdf(name: str):
    path = located(name)
    if path is None:
        pytest.skip(f"{name} is not among the real papers")
    return path


def test_the_record_covers_the_labelled_pages():
    judged = {name: list(pages) for name, pages in JUDGED_PAGES.items() if pages}
    assert {name: list(pages) for name, pages in CORRECT_FINDERS.items()} == judged
    assert all(set(right) <= set(JUDGED) for pages in CORRECT_FINDERS.values() for right in pages.values())


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("name", [case(name) for name in JUDGED_PAGES])
def test_our_results_match_the_record(name):
    document = read(pdf(name), ocr=False)
    for number in range(1, document.page_count + 1):
        judged = JUDGED_PAGES[name].get(str(number))
        finding = Finding(top_to_bottom(untagged_tables(document, number)), seconds=0)
        right = is_right(finding, judged["tables"] if judged else [])
        assert right is ("ours" in CORRECT_FINDERS[name][str(number)] if judged else True), (number, finding.shapes)


@pytest.mark.sample(every=5)
@pytest.mark.parametrize(("name", "number"), [case(*page) for page in sample()])
def test_other_finders_match_the_record(name, number):
    path = pdf(name)
    tables = JUDGED_PAGES[name][number]["tables"] if number in JUDGED_PAGES[name] else []
    # pdfplumber mistakes highlighted words for tables, and camelot's stream mistakes paragraphs for them.
    recorded = CORRECT_FINDERS[name][number] if tables else ["ours", "lattice", "network"]
    assert [finder for finder in JUDGED if is_right(find(finder, path, int(number)), tables)] == recorded


def test_no_other_finder_is_correct_where_ours_is_wrong():
    """If this fails, another library reads some kind of table better than we do."""
    better = [
        (name, number, right)
        for name, pages in CORRECT_FINDERS.items()
        for number, right in pages.items()
        if right and "ours" not in right
    ]
    assert better == []
    assert sum("ours" in right for pages in CORRECT_FINDERS.values() for right in pages.values()) >= 131
