"""A value of a title block looks like its field, and one text has one role."""

import pytest

import agendaparse
from tests.readers.pdf.build import pdf_of, text

FORM = "*Report to:|Cabinet\n*Subject:|Pier Lease Review\n"
CASE = "*Reference:|*Site:\n31/00182/FUL|Land at Mill Lane\n"
BODY = "\n*2. Recommendation\n2.1 That the pier be let.\n*3. Background\n3.1 The pier is old."


def parse(head):
    """Parse a page on which "|" starts the second column and "*" sets a cell in bold."""
    cells = (
        text(cell.lstrip("*"), 50 + 250 * column, 760 - 25 * row, "/B 10 Tf" if cell[0] == "*" else "")
        for row, line in enumerate((head.strip() + BODY).splitlines())
        for column, cell in enumerate(line.split("|"))
    )
    return agendaparse.parse(pdf_of("".join(cells)))


@pytest.mark.parametrize(
    ("head", "expected"),
    [
        (FORM + "*Ward:|Quay - Councillor Ann Ash", {"wards": "Quay"}),
        (FORM + "*Ward:|Canon Hill (North)", {"wards": "Canon Hill (North)"}),
        (FORM + "*Agenda item:|7\n*Report no:|7", {"agenda_item": "7", "reference": None}),
        (
            FORM + " |REPORT OF CABINET MEMBER FOR PORTS",
            {"title": "Pier Lease Review", "author": "CABINET MEMBER FOR PORTS"},
        ),
        (FORM + "*Local member:|Cllr Ann Ash (Quay)", {"wards": "Quay"}),
        (FORM + "*Wards affected:|Yes\n*Name of ward:|Quay", {"wards": "Quay"}),
        (FORM + "*Ref:|To follow\n*Report no:|AB/CD", {"reference": "AB/CD"}),
        (FORM + "*From:|Cabinet\n*Author:|Ann Ash", {"author": "Ann Ash"}),
        (FORM + "*Outcome :-|It is to be let.", {"title": "Pier Lease Review"}),
        ("*Item:|Paper B\n" + FORM, {"title": "Pier Lease Review"}),
        (CASE + "*Ward:|*Objections:\n07 Quay|Nine letters", {"wards": "07 Quay"}),
        (CASE + "*Lodged:\n2 May 2031", {"title": "Land at Mill Lane", "date": None}),
        (CASE + "*Date received\n2 May 2031", {"title": "Land at Mill Lane", "date": None}),
        ("*DOCUMENT D\n*CABINET\n*4 MAY 2031\n*1. PIER LEASES\n1.0 A list is attached.", {"title": "PIER LEASES"}),
        (
            "*Cabinet Member for Ports|*Ref No. P04(31)\n*Pier Lease Review|*Key Decision: Yes",
            {"committee": "Cabinet Member for Ports", "reference": "P04(31)", "author": None},
        ),
    ],
)
def test_the_first_plausible_candidate_wins(head, expected):
    pack = parse(head)
    assert {field: getattr(pack.reports[0], field) for field in expected} == expected
    assert "value-rejected" not in [one.code for one in pack.diagnostics]


@pytest.mark.parametrize(
    ("line", "field"),
    [
        ("*Ward:|*Site Area:", "wards"),
        ("*Ward:|Cabinet", "wards"),
        ("Ref: 12/31 Stage reached: Final", "reference"),
        ("*Agenda item:|Ambry Council", "agenda_item"),
        ("*Report of:|4 May 2031", "author"),
    ],
)
def test_a_field_without_a_plausible_candidate_is_empty_and_reported(line, field):
    pack = parse(FORM + line)
    assert getattr(pack.reports[0], field) is None
    assert [field in one.message for one in pack.diagnostics if one.code == "value-rejected"] == [True]
