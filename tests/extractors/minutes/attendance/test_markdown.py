# ruff: noqa: E501  (one printed form a row)
"""Attendance in Markdown from converters, which run lines and columns together."""

import pytest

import agendaparse
from tests.extractors.minutes.attendance.build import expected, summary

HEAD = "## Hazelmoor District Council\n\nMinutes of the meeting of the Cabinet held on 3 March 2031\n\n"
PRESENT = "Present: Councillors Ash, Elm and Fir\n"
ITEMS = "\n\n## 1. Minutes\n\nResolved: That the minutes be signed.\n\n## 2. Parks\n\nResolved: That the gates be painted.\n"
THREE = "present: Ash / Elm / Fir"


def parse(block):
    return agendaparse.parse((HEAD + block.replace("\n", "\n\n") + ITEMS).encode(), form="markdown")


@pytest.mark.parametrize(
    ("block", "people"),
    [
        ("Present:\nCouncillor A. Ash - Chair Councillor B. Elm - Deputy Mayor", "present: A. Ash* / B. Elm"),
        ("Present:\nCouncillor A. Ash - Mayor Councillor B. Elm - Vice Chair", "present: A. Ash / B. Elm+"),
        ("Present:\nAnn Ash – Chair Bo Elm – Vice Chair Cy Fir – Member", "present: Ann Ash* / Bo Elm+ / Cy Fir"),
        ("Present:\nChair Ann Ash\nVice Chairs Bo Elm and Cy Fir\nDi Oak Eve Yew\nHal Box Ida Moss", "present: Ann Ash* / Bo Elm+ / Cy Fir+ / Di Oak / Eve Yew / Hal Box / Ida Moss"),
        ("Present:\nAnn Ash Bo Elm Cy Fir Di Oak", "present: Ann Ash / Bo Elm / Cy Fir / Di Oak"),
        ("Present:\nAnn Ash\nBo Wyn Elm\nCy Fir\nDi Mair Lloyd Oak", "present: Ann Ash / Bo Wyn Elm / Cy Fir / Di Mair Lloyd Oak"),
        ("Present:\nCouncillor Ann Ash (Chair) Councillor Bo Elm Councillor Cy Fir Councillor Di Oak", "present: Ann Ash* / Bo Elm / Cy Fir / Di Oak"),
        ("Present: Councillor Ann Ash (Chair) Councillor Bo Elm Officers: Ida Moss, Solicitor", "present: Ann Ash* / Bo Elm | officer: Ida Moss"),
        ("PRESENT: Councillor Ann Ash (Chair) Councillor Bo Elm OTHER MEMBERS PRESENT: Councillor Di Oak OFFICER SUPPORT: Ida Moss, Solicitor", "present: Ann Ash* / Bo Elm | also_present: Di Oak | officer: Ida Moss"),
        (PRESENT + "Officers: Ida Moss – Chief Operating Officer Hal Box – Director of Governance Eve Yew – Solicitor", THREE + " | officer: Ida Moss / Hal Box / Eve Yew"),
        (PRESENT + "Officers: Ida Moss, Head of Parks Mr H Box, Senior Solicitor Eve Yew, Licensing Officer", THREE + " | officer: Ida Moss / Mr H Box / Eve Yew"),
        (PRESENT + "Officers:\nIda Moss (Head of Parks) Hal Box (Solicitor) Eve Yew (Licensing Officer)", THREE + " | officer: Ida Moss / Hal Box / Eve Yew"),
        (PRESENT + "Also present:\nCouncillor D. Oak, Executive Member for Healthy Hazelmoor Ida Moss, Chief Executive, Alder Care Trust", THREE + " | also_present: D. Oak / Ida Moss"),
        (PRESENT + "Also present:\nCouncillor D. Oak, Cabinet Member for Clean Air, Deputy Leader", THREE + " | also_present: D. Oak"),
        (PRESENT + "Officers:\nI. Moss (Solicitor), H. Box (Director)\n## FILMING AND SEATING ORDER\nThe Chair spoke.", THREE + " | officer: I. Moss / H. Box"),
        ("Membership:\n\\* Cllr Ann Ash (Chairman)\n\\* Cllr Bo Elm\n\\* Cllr Cy Fir  Cllr Di Oak\n\\* Denotes attendance", "present: Ann Ash* / Bo Elm / Cy Fir | absent: Di Oak"),
        ("Membership:\n\\* Cllr Ann Ash (Chairman) Cllr Di Oak \\* Cllr Bo Elm \\* Cllr Cy Fir\n\\* Denotes attendance", "present: Ann Ash* / Bo Elm / Cy Fir | absent: Di Oak"),
        ("Present: Ann Ash (in the Chair) Bo Elm Cy Fir", "present: Ann Ash* / Bo Elm / Cy Fir"),
        (PRESENT + "OFFICER Ida Moss, Senior Lawyer SUPPORT: Hal Box, Head of Culture Eve Yew, Governance Team", THREE + " | officer: Ida Moss / Hal Box / Eve Yew"),
        (PRESENT + "OTHER Councillor Di Oak MEMBERS Councillor Eve Yew PRESENT:", THREE + " | also_present: Di Oak / Eve Yew"),
        (PRESENT + "Apologies: Mr Di Oak- Yew, Mr Hal Box", THREE + " | apologies: Mr Di Oak-Yew / Mr Hal Box"),
        ("Members:\nAnn Ash (Chairman) Deputy Bo Elm (Deputy Chairman) Cy Fir Alderman Di Oak Eve Yew", "present: Ann Ash* / Bo Elm+ / Cy Fir / Di Oak / Eve Yew"),
        (PRESENT + "Officers:\nIda Moss - Town Clerk's Department Hal Box - Finance Department Eve Yew - Legal Services", THREE + " | officer: Ida Moss / Hal Box / Eve Yew"),
        ("PRESENT:\nOFFICER SUPPORT:\nCouncillor Ann Ash (Chair) Councillor Bo Elm\nIda Moss (Solicitor)", "present: Ann Ash* / Bo Elm | officer: Ida Moss"),
        ("Present:\nMrs A Ash (Chair)\nB Elm Miss C Fir", "present: Mrs A Ash* / B Elm / Miss C Fir"),
        ("Present:\nCllr Ann Ash – Alder Holt Cllr Bo Elm\nCllr Cy Fir", "present: Ann Ash / Bo Elm / Cy Fir"),
        (PRESENT + "Other Members in\nAttendance: Councillor Di Oak", THREE + " | also_present: Di Oak"),
        (PRESENT + "Officers in\nIda Moss, Solicitor\nAttendance\nHal Box, Planner", THREE + " | officer: Ida Moss / Hal Box"),
        (PRESENT + "Officers:\nC. Sloe, Director of Place\nL. Wyn Onnen, Head of Law", THREE + " | officer: C. Sloe / L. Wyn Onnen"),
    ],
)  # fmt: skip
def test_people_are_separated_when_lines_are_run_together(block, people):
    assert summary(parse(block).minutes[0]) == expected(people)


def test_names_in_the_header_row_of_a_table():
    table = "Councillors:\n\n| Box | Elm | Fir |\n|---|---|---|\n| Moss | Oak | Yew |"
    pack = agendaparse.parse((HEAD + table + ITEMS).encode(), form="markdown")
    assert summary(pack.minutes[0]) == expected("present: Box / Elm / Fir / Moss / Oak / Yew")


@pytest.mark.crashes
def test_a_defect_in_the_attendance_loses_nothing_else(monkeypatch):
    monkeypatch.setattr("agendaparse.extractors.minutes.attendance.label.apply_elections", lambda *_: 1 / 0)
    pack = parse(PRESENT)
    assert pack.minutes[0].attendance == ()
    assert [item.title for item in pack.minutes[0].items] == ["Minutes", "Parks"]
    [failure] = [one for one in pack.diagnostics if one.code == "extractor-failed"]
    assert "ZeroDivisionError" in failure.message


@pytest.mark.parametrize("header", ["Member | Substitute", "Apology from | Temporary appointment"])
def test_apologies_and_substitutes_in_a_table(header):
    table = f"| {header} |\n|---|---|\n| Councillor Oak | Councillor Box |\n| Councillor Yew | None |"
    text = f"{HEAD}{PRESENT}\n## 1. Apologies for Absence\n\n{table}\n\n## 2. Parks\n\nResolved: That the gates be painted."
    [minutes] = agendaparse.parse(text.encode(), form="markdown").minutes
    assert [item.number for item in minutes.items] == ["1", "2"]
    assert summary(minutes) == expected(f"{THREE} / Box>Oak | apologies: Oak / Yew")
