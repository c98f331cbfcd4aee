"""The headings, notes and lists that are printed around the items of an agenda."""

import pytest

import agendaparse
from agendaparse.document import Block
from agendaparse.extractors.agenda.numbers import number_candidates
from agendaparse.grammar.meetings.withdrawals import is_withdrawal_note, is_withdrawn_title
from tests.readers.pdf.build import pdf_of

HEADING = "Ambry District Council\n\nCabinet\n\n6 May 2031 at 7.00 pm\n\nAGENDA\n\n"


def test_headings_in_one_style_are_groups():
    lines = ["Resources", "1. Rents", "2. Loans", "Seafront", "3. Pier", "4. Huts"]
    agenda = agendaparse.parse_text(HEADING + "\n\n".join(f"**{line}**" for line in lines)).agenda
    assert [item.group for item in agenda] == ["Resources", "Resources", "Seafront", "Seafront"]


@pytest.mark.parametrize(("line", "is_joined"), [("Annual Action Plan", True), ("Ambry District Council", False)])
def test_the_line_below_the_last_title(line, is_joined):
    text = f"{HEADING}1. Apologies\n2. Minutes\n3. Seafront Lighting and Coastal Footpath Safety\n{line}\n"
    assert agendaparse.parse_text(text).agenda[2].title.endswith(line) == is_joined


def test_two_skipped_numbers_are_the_councils_slip():
    pack = agendaparse.parse_text(f"{HEADING}1. Apologies\n\n2. Minutes\n\n3. Pier\n\n6. Fees\n\n7. Lamps")
    assert [found.severity for found in pack.diagnostics if found.code == "agenda-number-gap"] == ["info"]


def test_the_item_that_excludes_the_public_keeps_its_ground():
    ground = "The next report is exempt under paragraph 3 of Schedule 12A."
    lines = ["1. Apologies", "2. Minutes", "3. Exclusion of the Press and Public", ground, "4. Lease"]
    item = agendaparse.parse_text(HEADING + "\n\n".join(lines)).agenda[2]
    assert (item.exempt, item.description) == (False, ground)


def test_a_heading_above_the_first_item_gives_the_kind_of_meeting():
    lines = ["Annual General Meeting", "1. Rents", "2. Loans", "Seafront", "3. Pier", "4. Huts"]
    assert agendaparse.parse_text(HEADING + "\n\n".join(f"**{line}**" for line in lines)).meeting.kind == "annual"


def test_expected_attendees_are_no_minutes():
    text = f"{HEADING}1. Apologies\n2. Minutes\n3. Pier\n\nAttendees\n\n- Dr Ann Ash\n- Mr Bo Elm\n- Ms Cy Oak"
    assert "part-unclaimed" not in agendaparse.parse_text(text).quality.reasons


def test_only_the_rows_of_a_saved_page_are_numbered_items():
    entries = [Block(label="1.", text="Questions", tag="Item"), Block(label="2.", text="Deadline", bold=True)]
    assert [candidate.index for candidate in number_candidates(entries, 0, ())] == [0]


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Pier Lease (item withdrawn)", True),
        ("Withdrawn: Pier Lease", True),
        ("PIER LEASE WITHDRAWN", True),
        ("Pier Lease – withdrawn at the request of the tenant", True),
        ("WITHDRAWN BUS ROUTES", False),
        ("Appeals Lodged or Withdrawn", False),
        ("Pier Lease (withdrawn from the last meeting)", False),
    ],
)
def test_a_withdrawn_title(title, expected):
    assert is_withdrawn_title(title) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Please note that this report has now been withdrawn.", True),
        ("(Withdrawn from this agenda)", True),
        ("To note that the night bus has been withdrawn.", False),
        ("The report was withdrawn from the meeting on 2 April.", False),
    ],
)
def test_a_note_of_withdrawal(text, expected):
    assert is_withdrawal_note(text) == expected


def test_a_withdrawn_case_does_not_withdraw_its_item():
    text = f"{HEADING}1. Apologies\n\n2. Planning\n\n31/00007/FUL Weir Road.\n\nWithdrawn by the owner.\n\n3. Pier"
    assert [item.withdrawn for item in agendaparse.parse_text(text).agenda] == [False] * 3


@pytest.mark.parametrize(
    ("line", "is_item"),
    [("Apologies for Absence", True), ("Declarations of Interest", False), ("Apologies to the Clerk by noon", False)],
)
def test_unnumbered_apologies_under_the_numbers_are_an_item(line, is_item):
    lines = [(62, row, text) for row, text in enumerate([*HEADING.strip().split("\n\n"), line])]
    for number, title in enumerate(["Minutes", "Rents", "Loans"], 1):
        lines += [(62, 4 + number, f"{number}."), (90, 4 + number, title)]
    content = "".join(f"BT /F1 10 Tf {left} {700 - 30 * row} Td ({text}) Tj ET " for left, row, text in lines)
    assert agendaparse.parse(pdf_of(content), ocr=False).agenda[0].title == (line if is_item else "Minutes")


def test_an_item_that_is_always_open_has_no_exemption():
    lines = ["1. Apologies", "2. Date of next meeting (Exempt paragraph 3)", "3. Lease"]
    item = agendaparse.parse_text(HEADING + "\n\n".join(lines)).agenda[1]
    assert (item.exempt, item.exemption) == (False, None)


def test_a_closed_part_without_a_numbered_item_is_a_group():
    lines = [
        "PART A - OPEN BUSINESS", "1. APOLOGIES", "To receive any apologies.", "2. THE ANCHOR, FERRY QUAY",
        "PART B - CLOSED BUSINESS", "EXCLUSION OF PRESS AND PUBLIC",
        "This motion should be moved if the committee wishes to exclude the press and public.",
        "ANY OTHER CLOSED BUSINESS",
    ]  # fmt: skip
    last = agendaparse.parse_text(HEADING + "\n\n".join(lines)).agenda[-1]
    assert (last.group, last.exempt) == ("PART B - CLOSED BUSINESS", True)
