"""Tables and labels in papers that were typed as plain text or Markdown."""

import pytest

from agendaparse import parse_text
from tests.support.limits import known_limit


@pytest.mark.parametrize(
    ("heading", "column", "value"), [("Members", "Status", "Present"), ("Present", "Role", "Member")]
)
def test_a_table_of_attendees_stays_in_its_minutes(heading, column, value):
    table = f"## {heading}\n\n|Name|{column}|\n|---|---|\n|Cllr Ann Ash|{value}|\n|Cllr Bo Elm|{value}|"
    text = f"# Minutes of the Canal Committee held on 7 May 2030\n\n{table}\n\n## 1. Tolls\n\nRESOLVED that they rise."
    (minutes,) = parse_text(text).minutes
    assert len(minutes.attendance) == 2


def test_a_table_of_officers_gives_no_minutes():
    assert not parse_text("# Canal works\n\n## Contact officers\n\n|Name|Role|\n|---|---|\n|Ann Ash|Clerk|").minutes


def test_a_bold_label_starts_a_paragraph():
    (section,) = parse_text("**Members:** Ann Ash,\nBo Elm\n**Substitutes:** Cy Oak").sections
    assert [block.text for block in section.blocks] == ["Members: Ann Ash, Bo Elm", "Substitutes: Cy Oak"]


@pytest.mark.parametrize(("first", "is_table"), [("Payee | Details | Amount", True), ("Home | News | Visit", False)])
def test_lines_with_bars_are_a_table_under_a_usual_header(first, is_table):
    (section,) = parse_text(f"{first}\nAsh Ltd | Rope | £40").sections
    assert any(block.table for block in section.blocks) is is_table


@pytest.mark.parametrize("header", ["Project | On track", "Project | Status", "Item | Result"])
def test_two_columns_with_ticks_are_a_table(header):
    (table,) = parse_text(f"{header}\nMend the pier | ✓\nDredge the dock | ✗").rag_tables
    assert [row.status for row in table.rows] == ["green", "red"]


@pytest.mark.parametrize("text", ["Rope | ✓\nPaint | ✗", "Item | Result\nRope | Bought"])
def test_two_columns_need_both_a_header_and_ticks(text):
    assert not any(block.table for block in parse_text(text).sections[0].blocks)


def test_colours_that_may_be_names_give_a_warning_with_a_remedy():
    pack = parse_text("Item | Colour\nPier | Red\nHall | Green\nPark | Green")
    (warning,) = (one for one in pack.diagnostics if one.code == "table-unclaimed")
    assert 'status = ["Colour"]' in warning.message


def test_bold_labels_after_a_lead_in_stay_in_its_paragraph():
    (section,) = parse_text("**Resolved:** to approve:\n**Phase 1:** gates\n**Phase 2:** weir").sections
    assert len(section.blocks) == 1


@pytest.mark.parametrize(("menu", "status"), [("<ol><li>Home<li>Meetings</ol>", "Present"), ("", "In attendance")])
def test_a_page_of_attendance_is_not_a_paper(menu, status):
    rows = f"<tr><th>Attendee<th>Attendance<tr><td>Cllr Ann Ash<td>{status}<tr><td>Cllr Bo Elm<td>Apologies"
    (minutes,) = parse_text(f"<html>{menu}<h1>Cabinet - 7 May 2030</h1><table>{rows}</table>").minutes
    assert [entry.person.name for entry in minutes.attendance] == ["Ann Ash", "Bo Elm"]


def test_the_header_of_a_table_of_attendees_is_nobody():
    table = "|Attendee|Role|Attendance|\n|-|-|-|\n|Cllr Ann Ash|Chair|Present|\n|Cllr Bo Elm|Member|Apologies|"
    text = f"# Minutes of the Canal Committee held on 7 May 2030\n\n{table}\n\n## 1. Tolls\n\nRESOLVED that they rise."
    attendance = [(entry.person.name, entry.status) for entry in parse_text(text).minutes[0].attendance]
    assert attendance == [("Ann Ash", "present"), ("Bo Elm", "apologies")]


def test_resolutions_in_a_table_within_a_minute():
    (minutes,) = parse_text(
        "Minutes of the Canal Committee held on 7 May 2030\n\n1. Apologies\nNone.\n\n2. Grants\n"
        "Applicant | Amount | Decision\nRowers | £40 | RESOLVED to pay half\n"
        "Sailors | £20 | Resolved to the club's satisfaction\n"
        "Anglers | £60 | Late. Resolved: to refuse it.\nDivers | £10 | Resolved - see above\nLetters will follow."
    ).minutes
    assert [found.text for found in minutes.items[1].resolutions] == ["to pay half", "to refuse it."]
    assert minutes.items[1].tables


def test_a_lone_markdown_heading():
    (report,) = parse_text("## Canal Works\nAuthor: Ann Ash\nRecommendation: Mend the gates.").reports
    assert report.title == "Canal Works"


def test_a_log_of_earlier_decisions_has_no_resolutions():
    (minutes,) = parse_text(
        "Minutes of the Canal Committee held on 7 May 2030\n\n1. Apologies\nNone.\n\n2. Log\n"
        "Meeting | Decision | Progress\nMarch | Resolved to dredge | Done\nApril | Resolved to mend it | Started"
    ).minutes
    assert minutes.items[1].tables
    assert not minutes.items[1].resolutions


def test_the_decisions_of_this_meeting_are_not_a_log():
    (minutes,) = parse_text(
        "Minutes of the Canal Committee held on 7 May 2030\n\n1. Apologies\nNone.\n\n2. Grants\n"
        "Applicant | Amount | Decision of meeting\nRowers | £40 | RESOLVED to pay half\nDivers | £9 | RESOLVED to pay"
    ).minutes
    assert [found.text for found in minutes.items[1].resolutions] == ["to pay half", "to pay"]


@pytest.mark.parametrize(
    "text",
    [
        "Parks\t250\tMay\nPier\t400\tJune\nQuay\t90\tJuly",
        "Service | Cost\nParks | 250\nPier | 400",
        known_limit(
            "Ref Action Lead Status\nH1 Dredge the dock Clerk Red\nH2 Mend the pier Warden Green",
            reason="Columns that only one space separates stay paragraphs.",
        ),
    ],
)
def test_a_typed_table_is_found(text):
    assert any(block.table for block in parse_text(text).sections[0].blocks)
