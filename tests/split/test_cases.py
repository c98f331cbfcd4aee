"""Applications reported one after the other in one schedule."""

import pytest

from agendaparse.split.cases import cases_in
from agendaparse.split.pages.cases import case_of
from agendaparse.split.paper import Paper
from tests.extractors.reports.build import table
from tests.split.build import AGENDA, TEXT, document, page, split

FIRST = ("ITEM 1", "Application No: 31/0005/FUL", "Site: 12 Station Road", "Proposal: Two dwellings", "Ward: Moor")
SECOND = ("ITEM 2", "Application No: 31/0007/OUT", "Site: Mill Lane", "Proposal: 40 dwellings", "Ward: Quay")


@pytest.mark.parametrize(
    ("texts", "case"),
    [
        (FIRST, "31/0005/FUL"),
        (("Site The Forge", "Application ref:", "31/0111/HH", "Description: Porch", "Officer: Jo"), "31/0111/HH"),
        (("Reference: 31/0009/LBC", "Location", "The Forge", "Applicant", "Mr Hay", "Ward"), "31/0009/LBC"),
        (FIRST[:3], None),
        (("Application No: 31/0005/FUL was refused in 2030", *TEXT), None),
        (("Reference: the local plan", *FIRST[2:]), None),
        ((*FIRST, "Appeal decision: Dismissed"), None),
        ((*FIRST, "Decision: Approved"), None),
        ((*FIRST, "Decision", "Approved"), None),
        ((*FIRST, "Decision level: Committee"), "31/0005/FUL"),
    ],
)  # fmt: skip
def test_case(texts: tuple[str, ...], case: str | None) -> None:
    assert case_of(page(1, *texts)) == case


def test_each_application_is_a_report_although_the_page_numbers_continue() -> None:
    schedule = page(1, "Schedule of applications", *TEXT, own=1)
    pages = [schedule, page(2, *FIRST, own=2), page(3, *TEXT, own=3), page(4, *SECOND, own=4), page(5, *SECOND, own=5)]
    result = split(document(*pages), {})
    assert [(paper.kind, paper.first_page) for paper in result.papers] == [("other", 1), ("report", 2), ("report", 4)]


def test_applications_are_assigned_by_their_reference_not_their_position() -> None:
    titles = {"1": "Apologies for absence", "4a": "31/0005/FUL – Station Road", "4b": "31/0007/OUT – Mill Lane"}
    result = split(document(page(1, *AGENDA), page(2, *FIRST), page(3, *SECOND)), {}, titles)
    assert [paper.agenda_item for paper in result.papers] == [None, "4a", "4b"]
    named = [page(1, *AGENDA), page(2, "Agenda Item No: 6", *FIRST[1:]), page(3, "Agenda Item No: 7", *SECOND[1:])]
    result = split(document(*named), {}, {"6": "Land at Station Road", "7": "Land at Mill Lane"})
    assert [paper.agenda_item for paper in result.papers] == [None, "6", "7"]


def test_an_application_may_begin_in_the_middle_of_a_page() -> None:
    run = page(1, "Schedule of applications", *FIRST, *TEXT, "Case officer: Jo Reed", *SECOND, *TEXT)
    parts = cases_in(Paper("report", None, "5", [run], run.items))
    assert [part.items[0].text for part in parts] == ["Schedule of applications", "ITEM 2"]
    assert cases_in(parts[1]) == [parts[1]]


@pytest.mark.parametrize(
    ("texts", "starts"),
    [
        (("31/0005/FUL", *FIRST[2:], "31/0007/OUT", *SECOND[2:]), ["31/0005/FUL", "31/0007/OUT"]),
        ((*FIRST, "29/0001/FUL Porch", *SECOND), ["ITEM 1", "ITEM 2"]),
        (("Location: Moor", *FIRST[1:], *TEXT, "Location: Quay", *SECOND[1:]), ["Location: Moor", "Location: Quay"]),
        ((*FIRST, *TEXT, *FIRST), ["ITEM 1"]),
        ((*FIRST, "29/0001/FUL Porch", *TEXT), ["ITEM 1"]),
    ],
)
def test_a_number_starts_a_report_only_above_its_details(texts, starts) -> None:
    run = page(1, *texts)
    assert [part.items[0].text for part in cases_in(Paper("report", None, "5", [run], run.items))] == starts


@pytest.mark.parametrize(
    ("listed", "parts"), [(["31/0005/FUL", "31/0007/OUT"], 2), (["31/0005/FUL"], 1), (["29/0001/F", "29/0002/F"], 1)]
)
def test_a_cover_with_an_index_is_a_report_of_its_own(listed, parts) -> None:
    run = page(1, *FIRST)
    index = table(*([number, "Mill Lane"] for number in listed))
    assert len(cases_in(Paper("report", None, "5", [run], [index, *run.items]))) == parts


def test_each_table_of_details_starts_a_report() -> None:
    forms = [table(*(text.split(": ") for text in details[::-1])) for details in (FIRST[1:], SECOND[1:])]
    assert len(cases_in(Paper("report", None, "5", [page(1)], forms))) == 2
