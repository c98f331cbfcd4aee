"""Planning reports that only their shared form separates."""

import pytest

import agendaparse
from agendaparse.document import Block
from agendaparse.split.assignment import Listing
from agendaparse.split.repeated_forms import find_forms, with_form_starts
from agendaparse.split.starts import Start
from tests.extractors.reports.build import items
from tests.split.build import document, page

CASES = [("31/0412/FUL", "Fernlea, Pound Lane"), ("31/0500/FUL", "Hill Farm, Overton")]
ADVICE = "# Recommendation\nThat permission be granted.\n"
BODY = f"# Site Description\nThe plot is flat, and it has houses on two sides and a hedge along the road.\n{ADVICE}"
FORM = "Reg. No. {number}\n{site}\nErection of a porch\n"
AGENDA = "# Planning Committee\n9 July 2031 at 6.00 pm\n# AGENDA\n1. Apologies for absence\n"
LISTED = f"{AGENDA}2. {CASES[0][1]}\n3. {CASES[1][1]}\n"


def joined(report):
    return "".join(report.format(number=number, site=site) for number, site in CASES)


@pytest.mark.parametrize(
    "report",
    [
        FORM + BODY,
        FORM + BODY + "Jo Reed\n",
        "{site}\nErection of a porch.\n{number}\n" + BODY,
        "Site: Fernlea.\n{number}\nProposal: Stables\n" + BODY,
        "Ref: 1{number}\nRef: {number}\n{site}\nWard: Quay\n" + BODY,
        "| Report No | {number} |\n| Subject | Erection of a porch at {site} |\n" + BODY,
        FORM + BODY + "Reg. No. {number}\nWard: Quay\n{site}\n" + BODY,
        FORM + "# Site History\n1{number} Erection of a barn at {site}\n" + BODY,
        FORM + "Site History\n1{number} Erection of a barn at {site}\n" + BODY,
        FORM + "Site History\nNone.\nRecommendation: Approve\n",
        FORM + ADVICE + "# Site History\nNone.\n# Design\nIt is good.\n",
        "Reg. No. {number}\nProposal: Renewal of 29/0100/FUL\n{site}\n" + BODY,
        FORM + "# Site History\nSee below.\n| Year | Works |\nReg. No. 1{number}\n{site}\nWard: Quay\n" + BODY,
        "Ref: {number}\n{site}\nProposal: stables\n" + BODY,
        FORM + "It follows 1{number}.\n" + BODY,
    ],
)
@pytest.mark.parametrize("above", ["", "Welcome\n", "That is all.\n"])
def test_each_form_starts_at_the_first_line_that_all_share(report, above):
    first = len(items(above))
    forms = find_forms(items(above + joined(report)))
    assert [form.start for form in forms] == [first, first + len(items(report))]


@pytest.mark.parametrize(
    "text",
    [
        joined(FORM + ADVICE) + BODY + BODY,
        joined(FORM + "# Site Description\nIt is flat.\n"),
        joined(FORM + BODY + "RESOLVED that permission be granted.\n"),
        joined(FORM + "Appellant: Ms Roe\n" + BODY),
        joined("Reg. No. {number}\n{site}\n# Site History\nErection of a barn\n" + BODY),
        joined("1{number} - Location Plan\nMinor {number}\n{site}\nWard: Quay\n" + BODY)
        .replace("Minor", "Ref:", 1)
        .replace("Minor", "a)"),
    ],
    ids=["index", "no advice", "minutes", "appeals", "too few details", "plans above unlike forms"],
)
def test_other_runs_of_applications_are_not_reports(text):
    assert find_forms(items(text)) == []


@pytest.mark.parametrize(
    ("front", "report", "papers"),
    [
        (LISTED, FORM + BODY, 2),
        (f"{AGENDA}2. {CASES[0][0]}\n3. {CASES[1][0]}\n", FORM + BODY, 2),
        (LISTED, "Reg. No. {number}\n# {site}\nProposal: Porch\nApplicant: Ms Roe\nWard: Quay\n" + BODY, 2),
        (LISTED, "Application: {number}\nSite: {site}\nProposal: Porch\nApplicant: Ms Roe\n" + ADVICE, 2),
        (f"{AGENDA}2. Planning applications\n", FORM + BODY, 1),
        ("", FORM + BODY, 1),
    ],
)
def test_each_report_of_a_pack_has_its_own_application(front, report, papers):
    pack = agendaparse.parse((front + joined(report)).replace("\n", "\n\n").encode())
    assert [(case.reference, case.site) for found in pack.reports for case in found.applications] == CASES
    assert [section.kind for section in pack.sections].count("report") == papers


def test_a_schedule_is_also_cut_at_a_form_that_lacks_the_labels_of_the_others():
    labelled = joined("Application No: {number}\nSite: {site}\nProposal: Porch\nApplicant: Ms Roe\n" + BODY)
    plain = "Application No: 31/0600/FUL\n9 Ash Road\nErection of a porch\n" + BODY
    pack = agendaparse.parse((labelled + plain).replace("\n", "\n\n").encode())
    assert [len(found.applications) for found in pack.reports] == [1, 1, 1]


@pytest.mark.parametrize(
    ("above", "starts", "titles", "places"),
    [
        ("Welcome", [], [site for _, site in CASES], [(2, 0), (3, 0)]),
        ("That is all.", [], [site for _, site in CASES], [(2, 1), (3, 0)]),
        ("Welcome", [], [number for number, _ in CASES], [(2, 0), (3, 0)]),
        ("Welcome", [], ["Applications"], [(2, 0)]),
        ("Welcome", [], [], []),
        ("Welcome", [Start(3, "title", index=1)], [], [(3, 0)]),
        ("Welcome", [Start(3, "outline")], ["Applications"], [(3, 0)]),
        ("Welcome", [Start(2, "title")], [], [(2, 0)]),
        ("Part A.", [Start(2, "title")], [site for _, site in CASES], [(2, 0), (3, 0)]),
    ],
)
def test_a_form_starts_a_paper_with_the_letterhead_of_its_page(above, starts, titles, places):
    first, second = ((FORM + BODY).format(number=number, site=site).replace("# ", "") for number, site in CASES)
    layout = document(page(1, "Agenda"), page(2, above, *first.splitlines()), page(3, *second.splitlines()))
    assert [start.place for start in with_form_starts(layout, starts, Listing(unnumbered=titles))] == places


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (Block(text="Erection of a porch"), Block(text="Removal of a wall")),
        (Block(text="Mill Lane", label="4"), Block(text="Hill Farm, Overton")),
        (Block(text="Site Fernlea.", lead="Site"), Block(text="Site Hill Farm, Overton.", lead="Site")),
    ],
)
def test_lines_above_the_number_are_alike_whatever_their_values(first, second):
    upper, lower = (items((FORM + BODY).format(number=number, site=site)) for number, site in CASES)
    assert [form.start for form in find_forms([first, *upper, second, *lower])] == [0, 1 + len(upper)]


def test_a_form_at_the_top_has_no_line_above():
    assert find_forms(items(joined("Ref: {number}\n{site}\nWard: Quay\n" + BODY) + "Ref: none"))[0].start == 0


def test_a_listed_form_below_another_paper_starts_its_own():
    lines = joined(FORM + BODY).replace("# ", "").splitlines()
    layout = document(page(1, "Agenda"), page(2, BODY.splitlines()[1], *lines))
    starts = with_form_starts(layout, [Start(2, "title")], Listing(unnumbered=[site for _, site in CASES]))
    assert [start.index for start in starts] == [0, 1, 8]


@pytest.mark.parametrize(
    ("attribute", "value", "places"), [("is_meeting_page", True, []), ("paged", False, [(2, 1), (3, 0)])]
)
def test_a_web_page_has_no_forms_and_a_text_no_letterheads(attribute, value, places):
    first, second = ((FORM + BODY).format(number=number, site=site).replace("# ", "") for number, site in CASES)
    layout = document(page(1, "Agenda"), page(2, "Welcome", *first.splitlines()), page(3, *second.splitlines()))
    setattr(layout.source, attribute, value)
    starts = with_form_starts(layout, [], Listing(unnumbered=[site for _, site in CASES]))
    assert [start.place for start in starts] == places
