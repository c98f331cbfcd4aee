"""From an agenda item to its papers, and from a report to its appendices."""

import pytest

import agendaparse
from agendaparse import models as m
from tests.exporters.full_text.papers import AGENDA, APPENDIX, REPORT


def section(kind, item, first, last):
    return m.Section(kind=kind, agenda_item=item, first_page=first, last_page=last)


def at(page):
    return (m.Where(page=page),)


PACK = m.AgendaPack(
    source=m.Source(sha256="0" * 64),
    agenda=(
        m.AgendaItem(number="7", title="Finance"),
        m.AgendaItem(number="a", title="Budget", level=1),
        m.AgendaItem(number="8", title="Work Plan"),
    ),
    sections=(
        section("front_sheet", None, 1, 1),
        section("report", "7", 2, 3),
        section("appendix", "7", 4, 4),
        section("report", "7", 5, 5),
        section("appendix", "7", 6, 6),
        section("report", "7a", 7, 7),
        section("work_plan", "8", 8, 8),
    ),
    reports=tuple(m.Report(agenda_item=item, where=at(page)) for item, page in (("7", 2), ("7", 5), ("7a", 7))),
    rag_tables=(m.RagTable(agenda_item="7", where=at(4)),),
    work_plans=(m.WorkPlan(where=at(8)),),
)


def test_an_item_is_found_by_an_integer_or_a_full_number():
    assert PACK.item(7) is PACK.item("7.") is PACK.agenda[0]
    assert PACK.item("7(a)") is PACK.agenda[1]
    assert PACK.item(9) is None


def test_the_papers_of_an_item_include_those_of_its_sub_items():
    papers = PACK.papers_for(7)
    assert (papers.reports, papers.rag_tables, papers.work_plans) == (PACK.reports, PACK.rag_tables, ())
    assert papers.pages == (2, 3, 4, 5, 6, 7)
    assert [one.first_page for one in papers.appendices] == [4, 6]
    assert PACK.papers_for(PACK.agenda[1]).pages == (7,)
    assert PACK.papers_for("8").work_plans == PACK.work_plans


def test_an_unknown_item_is_an_error_that_lists_the_items():
    with pytest.raises(KeyError, match="7, 7a, 8"):
        PACK.papers_for(9)


def test_each_report_has_the_appendices_that_follow_it():
    assert [[one.first_page for one in PACK.appendices_of(report)] for report in PACK.reports] == [[4], [6], []]
    assert PACK.section_of(PACK.rag_tables[0]) is PACK.sections[2]


@pytest.mark.parametrize("files", [(AGENDA, REPORT, APPENDIX), (APPENDIX, REPORT, AGENDA)])
def test_separate_files_are_linked_when_they_are_merged(files):
    pack = agendaparse.parse([text.encode() for text in files], form="markdown")
    papers = pack.papers_for(3)
    (appendix,) = papers.appendices
    report = next(one for one in papers.reports if one.recommendations)
    assert pack.appendices_of(report) == (appendix,)
    assert "The wall is cracked." in papers.to_markdown()
    assert [one.metadata["item_number"] for one in pack.chunks() if "buttresses" in one.text] == ["3"]


def test_a_sub_item_does_not_get_the_papers_of_the_next():
    pack = m.AgendaPack(
        source=m.Source(sha256="0" * 64),
        agenda=(
            m.AgendaItem(number="7", title="Finance"),
            m.AgendaItem(number="a", title="Budget", level=1),
            m.AgendaItem(number="b", title="Fees", level=1),
        ),
        reports=(m.Report(agenda_item="7a", title="Budget"), m.Report(agenda_item="7b", title="Fees")),
    )
    assert [paper.title for paper in pack.papers_for("7a").reports] == ["Budget"]


def sections_of_reports(sections, reports):
    """The index of the section that each report is from."""
    pack = m.AgendaPack(source=m.Source(sha256="0" * 64), sections=sections, reports=reports)
    return [section and pack.sections.index(section) for section in map(pack.section_of, pack.reports)]


def report_section(text="", pages=(None, None), **fields):
    blocks = [{"kind": "paragraph", "text": text}]
    return {"kind": "report", "first_page": pages[0], "last_page": pages[1], "blocks": blocks} | fields


SHARED = {
    "one ends on the page where the next starts": (
        [report_section(pages=(1, 2)), report_section(pages=(2, 3))],
        [{"where": at(1)}, {"where": at(2)}],
        [0, 1],
    ),
    "two start on one page": (
        [report_section(pages=(1, 1)), report_section(pages=(1, 2))],
        [{"title": "Pier", "where": at(1)}, {"title": "Quay", "where": at(1)}],
        [0, 1],
    ),
    "none starts on the page": (
        [report_section(pages=(1, 2), kind="appendix"), report_section(pages=(1, 3))],
        [{"where": at(2)}],
        [1],
    ),
    "no section has the page": ([report_section(pages=(1, 1))], [{"where": at(2)}], [None]),
    "by order": ([report_section("Quay"), report_section("Pier")], [{"title": "Pier"}, {"title": "Quay"}], [0, 1]),
    "by item": ([report_section(agenda_item="4"), report_section(agenda_item="5")], [{"agenda_item": "5"}], [1]),
    "by title": ([report_section("Quay"), report_section("Pier")], [{"title": "Pier", "agenda_item": "5"}], [1]),
    "by nothing": ([report_section("Quay"), report_section("Pier")], [{}], [None]),
}


@pytest.mark.parametrize(("sections", "reports", "expected"), SHARED.values(), ids=SHARED)
def test_a_report_without_a_box_is_found_among_the_sections_of_its_page(sections, reports, expected):
    assert sections_of_reports(sections, reports) == expected


@pytest.mark.parametrize(("top", "expected"), [(100, 0), (400, 1), (500, 1)])
def test_a_report_with_a_box_is_in_the_last_section_that_starts_above_it(top, expected):
    def box(top):
        return [{"page": 1, "bbox": (72, top, 500, top + 12)}]

    blocks = [[{"kind": "heading", "text": "Report", "where": box(start)}] for start in (90, 400)]
    sections = [report_section(pages=(1, 1), blocks=own) for own in blocks]
    assert sections_of_reports(sections, [{"where": box(top)}]) == [expected]


def test_a_work_plan_without_a_page_is_from_the_section_of_its_kind():
    pack = PACK.model_copy(update={"work_plans": (m.WorkPlan(),)})
    assert pack.section_of(pack.work_plans[0]).kind == "work_plan"
