# ruff: noqa: E501  (one printed form a row)
"""Exemptions and group headings."""

import pytest

from agendaparse.grammar.meetings.exempt import find_exemption, group_heading


@pytest.mark.parametrize(
    ("text", "ground"),
    [
        ("exempt under Schedule 12A paragraph 3", "Schedule 12A paragraph 3"),
        ("by paragraphs 1 and 2 of Part 1 of Schedule 12A of the Local Government Act 1972.", "paragraphs 1 and 2 of Part 1 of Schedule 12A of the Local Government Act 1972"),
        ("Paragraph 14 of Schedule 12A", "Paragraph 14 of Schedule 12A"),
        ("Information :- England, Part 1 of Schedule 12A of the local Government Act 1972", "Part 1 of Schedule 12A of the local Government Act 1972"),
        ("(Paragraph 3, Schedule 12A)", "Paragraph 3, Schedule 12A"),
        ("under paragraph(s) 6, 9 of Part 1 of Schedule 7A of the Local Government (Scotland) Act 1973.", "paragraph(s) 6, 9 of Part 1 of Schedule 7A of the Local Government (Scotland) Act 1973"),
        ("in Schedule 7(A) to the Local Government (Scotland) Act 1973", "Schedule 7(A) to the Local Government (Scotland) Act 1973"),
        ("under Part 1 of Schedule 6.", "Part 1 of Schedule 6"),
        ("in Schedule 6 of the Local Government Act (Northern Ireland) 2014", "Schedule 6 of the Local Government Act (Northern Ireland) 2014"),
        ("Restricted, as it has details that are listed in Part 1 of Schedule 6", "Part 1 of Schedule 6"),
        ("under Schedule 12A to discuss contract terms", "Schedule 12A"),
        ("under Schedule 12A of the Access to Information Act", "Schedule 12A"),
        ("under Schedule 12A to the 1972 Act", "Schedule 12A"),
        ("under Schedule 12A of the aforementioned Act", "Schedule 12A"),
        ("Information on a person - Part 1 of Schedule 6", "Part 1 of Schedule 6"),
        ("as defined in Part 1 of Schedule 6 to the Local Government (N.I.) Act", "Part 1 of Schedule 6"),
        ("under Schedule 12 A of the Act", "Schedule 12 A"),
        ("ym Mharagraff 12 ac 13 Rhan 4 o Atodlen 12A", "Mharagraff 12 ac 13 Rhan 4 o Atodlen 12A"),
        ("under s.1(2) of the Public Bodies (Admission to Meetings) Act 1960", "s.1(2) of the Public Bodies (Admission to Meetings) Act 1960"),
        ("Pay (Public Bodies (Admission to Meetings) Act 1960)", "Public Bodies (Admission to Meetings) Act 1960"),
    ],
)  # fmt: skip
def test_grounds(text: str, ground: str) -> None:
    found = find_exemption(text)
    assert found is not None
    assert found.text == ground
    assert found.printed in text


@pytest.mark.parametrize(
    "text", ["Exempt", "Part exempt", "NOT FOR PUBLICATION", "Contract award (Exempt)", "Part II", "Confidential"]
)
def test_marks(text: str) -> None:
    found = find_exemption(text)
    assert found is not None
    assert not found.text
    assert found.printed in text


@pytest.mark.parametrize(
    "text",
    ["there were no exempt items", "Exemption Policy for street trading", "Minutes", "Appendix E – Exempt Information NO",
     "Schedule 12 of the Act", "tax exempt organisations", "", "Schedule 7A", "Paragraph 2 of Schedule 6",
     "Part 1 of Schedule 6 of the Licensing Act", "Part 1 of Schedule 7A of the VAT Act",
     "under paragraph 8 of Schedule 12 and Standing Order 5", "Schedule 12 as amended", "Schedule 12A to the Highways Act 1980",
     "To vary Part 1 of Schedule 6.", "Part 1 of Schedule 6 (Affordable Housing) in the section 106 agreement",
     "By virtue of Part 1 of Schedule 6 to the Local Government Finance Act 1988", "Schedule 12A of the lease",
     "Schedule 6 of the Local Government (Scotland) Act 1973",
     "Public Questions (Public Bodies (Admission to Meetings) Act 1960)"],
)  # fmt: skip
def test_not_exempt(text: str) -> None:
    assert find_exemption(text) is None


@pytest.mark.parametrize(
    ("text", "want"),
    [
        ("UNRESTRICTED ITEMS", ("UNRESTRICTED ITEMS", False)),
        ("EXEMPT ITEMS", ("EXEMPT ITEMS", True)),
        ("RESTRICTED ITEMS", ("RESTRICTED ITEMS", True)),
        ("PART I", ("PART I", False)),
        ("PART A \u2013 Items open to the public", ("PART A \u2013 Items open to the public", False)),
        ("Part B \u2013 Exempt", ("Part B \u2013 Exempt", True)),
        ("Items open to the public", ("Items open to the public", False)),
        ("Key decisions", ("Key decisions", False)),
        ("EXEMPT ITEMS (For these items the meeting is expected NOT to be open)", ("EXEMPT ITEMS", True)),
        ("EXEMPT INFORMATION", ("EXEMPT INFORMATION", True)),
        ("Items in Committee", ("Items in Committee", True)),
        ("Items restricted under Part 1 of Schedule 6", ("Items restricted", True)),
        ("Matters dealt with in Committee", None),
        ("Part of the budget", None),
        ("Minutes of the meeting", None),
        ("Exemption Policy", None),
        ("", None),
    ],
)
def test_group_heading(text: str, want: tuple[str, bool] | None) -> None:
    assert group_heading(text) == want


@pytest.mark.parametrize(
    ("text", "exempt"),
    [
        ("Part B – Items for information", False),
        ("Part 2 - Exempt", True),
        ("PART II", True),
        ("Section Two", True),
        ("Section One", False),
        ("PART B - NOT OPEN TO THE PUBLIC", True),
        ("Part C – Items to be taken with the press and public excluded", True),
    ],
)
def test_whether_a_part_is_exempt(text: str, exempt: bool) -> None:
    found = group_heading(text)
    assert found is not None
    assert found[1] is exempt
