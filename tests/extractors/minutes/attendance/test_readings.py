# ruff: noqa: E501  (one printed form a row)
"""Competing readings of attendance in converted text, and what happens when none is plausible."""

import pytest

import agendaparse
from tests.extractors.minutes.attendance.build import expected, summary

HEAD = "## Hazelmoor District Council\n\nMinutes of the meeting of the Parks Committee held on 3 March 2031\n\n"
ITEMS = "\n\n## 2. Minutes\n\nResolved: That the minutes be signed.\n\n## 3. Parks\n\nResolved: That the gates be painted.\n"
PRESENT = "Present: Mayor Ash (Chair), Crs Elm and Fir\n"
THREE = "present: Ash* / Elm / Fir"


def parse(block):
    """Parse minutes in which each line of a block, other than a table's, is a paragraph."""
    text = block.replace("\n", "\n\n").replace("|\n\n|", "|\n|")
    return agendaparse.parse((HEAD + text + ITEMS).encode(), form="markdown")


def warnings(pack):
    return [one.code for one in pack.diagnostics if one.code.startswith("attendance")]


@pytest.mark.parametrize(
    ("block", "people"),
    [
        # Labels that wrap or are stacked
        (PRESENT + "OTHER\nMEMBERS\nPRESENT:\nCouncillors Oak and Yew", THREE + " | also_present: Oak / Yew"),
        ("| | |\n|-|-|\n|PRESENT:|Cllr Ash|\n| |Cllr Elm|\n|OTHER|Cllr Oak|\n|MEMBERS|Cllr Yew|\n|PRESENT:|Cllr Box|", "present: Ash / Elm | also_present: Oak / Yew / Box"),
        ("PRESENT:\nIN ATTENDANCE:\nCr Ash (Chair), Cr Elm, Cr Fir\nTom Reed (Solicitor), Ida Moss (Clerk)", THREE + " | officer: Tom Reed / Ida Moss"),
        ("Present: Mayor Ash (Chair), Crs Elm and Fir In Attendance\nKit Lowe", THREE + " | also_present: Kit Lowe"),
        # The post first
        (PRESENT + "In attendance: Chief Executive (Mr T Reed)\nGroup Manager:\nAsset Management (Mrs I Moss) (Item 8)", THREE + " | officer: Mr T Reed / Mrs I Moss"),
        (PRESENT + "Also present: CE, Alder Bay Airport Limited (Mr K Lowe)", THREE + " | also_present: Mr K Lowe"),
        (PRESENT + "Staff: Chief Executive - Mr T Reed Director City Planning - Ms I Moss", THREE + " | officer: Mr T Reed / Ms I Moss"),
        (PRESENT + "Staff: City Attorney Tom Reed, Director of Finance I. Moss", THREE + " | officer: Tom Reed / I. Moss"),
        ("Present:\n|Role|Name|\n|-|-|\n|Chair|Ann Ash|\n|Treasurer|Bo Elm|\n|Hazel Moor|Di Oak|", "present: Ann Ash* / Bo Elm / Di Oak"),
        # An organisation beside the name
        ("Attendees:\nAnn Ash\nHazel Moor\nBo Elm\nAlder Health Trust\nCy Fir\nBirch City Council", "present: Ann Ash / Bo Elm / Cy Fir"),
        ("Present:\nAnn Ash, Birch City Council\nBo Elm, Hazel Moor\nCy Fir, Department for Transport\nApologies:\nHal Box, Larch Spruce", "present: Ann Ash / Bo Elm / Cy Fir | apologies: Hal Box"),
        ("Attendance\n|Name|Organisation|Present|\n|-|-|-|\n|Ann Ash|Hazel Moor|Yes|\n|Bo Elm|Birch Rowan|Yes|\n|Cy Fir|Alder Trust|No|", "present: Ann Ash / Bo Elm | absent: Cy Fir"),
        ("Present:\nAnn Ash (AA) | Chair\nBo Elm (BE) | Hazel Moor", "present: Ann Ash* / Bo Elm"),
        # Wording
        ("## 1. Roll Call\nCouncil Members Ash, Elm and Fir were present. Council Member Box was absent.", "present: Ash / Elm / Fir | absent: Box"),
        (PRESENT + "Regrets: Cr Box\nLeave of absence: Cr Yew\nAbsent without apologies: Cr Oak", THREE + " | apologies: Box / Yew | absent: Oak"),
        (PRESENT + "Administration Present: T. Reed, City Manager\nSecretariat: Ida Moss\nInvited: Kit Lowe", THREE + " | officer: T. Reed / Ida Moss | also_present: Kit Lowe"),
        ("Present: 3 - Ann Ash, Bo Elm and Cy Fir\nExcused: 1 - Hal Box", "present: Ann Ash / Bo Elm / Cy Fir | apologies: Hal Box"),
        ("Members Present: Ashby, Elmer, Firth\nMembers Absent: Boxall", "present: Ashby / Elmer / Firth | absent: Boxall"),
        ("Panel: Ann Ash (Chair), Bo Elm (Hazel Moor), Cy Fir", "present: Ann Ash* / Bo Elm / Cy Fir"),
        ("Directors present: Ann Ash (Chair), Bo Elm", "present: Ann Ash* / Bo Elm"),
        ("Present: Cr Robert (Bob) Elm, CR Ash, J. Ireland", "present: Robert Elm / CR Ash / J. Ireland"),
        ("Mayor Ash called the meeting to order with the following members present: Bo Elm and Cy Fir.", "present: Ash* / Bo Elm / Cy Fir"),
        ("Present: Chairperson A Ash, Members B Elm and C Fir, Cr H Box (leave of absence)", "present: A Ash* / B Elm / C Fir | apologies: H Box"),
        # Apologies that are accepted by a motion
        (PRESENT + "## 1. Apologies\nMoved: Cr Elm\nSeconded: Cr Fir\nThat the apology from Cr Box be accepted.", THREE + " | apologies: Box"),
        (PRESENT + "## 1. Apologies\nCr Elm/Cr Fir\nThat the apology from Cr Box be accepted.", THREE + " | apologies: Box"),
        (PRESENT + "## 1. Apologies\nThat leave of absence be granted to Cr Elm for April.", THREE),
    ],
)  # fmt: skip
def test_attendance(block, people):
    pack = parse(block)
    assert summary(pack.minutes[0]) == expected(people)
    assert not warnings(pack)


def test_words_that_are_no_list_of_people_are_left_out_with_a_warning():
    pack = parse(PRESENT + "Apologies:\nPonds\nof note 1\nFootpaths\nand stiles 2\nHazel Museums\nfor all 4")
    assert summary(pack.minutes[0]) == expected(THREE)
    assert "attendance-uncertain" in warnings(pack)
    assert "Hazel Museums" in pack.sections[0].text


@pytest.mark.parametrize(
    "lines",
    [
        "Hazel Museums Trust Half Year Report",
        "Alder Point - Coastal Works 5\nHazel Moor - Parking Charges 6",
        "See the list above\nBusiness arising\nReview of the actions\nBo Elm\nCy Fir",
    ],
)
def test_headings_send_no_apologies(lines):
    pack = parse(PRESENT + "## 1. Apologies\n" + lines)
    assert summary(pack.minutes[0]) == expected(THREE)
