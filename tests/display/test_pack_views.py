"""The tables that display the parts of a pack, and their terminal output."""

import datetime
import io

import pytest
from rich.console import Console

from agendaparse.cli.summary import print_part
from agendaparse.display.pack_views import part_of
from agendaparse.display.view import DisplayPart, StatusCell
from agendaparse.models import AgendaPack, MinuteItem, Minutes, RagTable, Report, WorkPlan, WorkPlanEntry
from agendaparse.models.common import Model
from tests.display.rag_tables import TABLES
from tests.extractors.minutes.build import minutes_of

pytestmark = pytest.mark.extended

MINUTES = """
# HAZELMOOR DISTRICT COUNCIL
# PARKS COMMITTEE
Minutes of the meeting held on 3 March 2031 commencing at 7.00 pm in the Moot Hall, Hazelmoor
Present: Cllr. Ash (Chairman), Cllr. Elm (Vice-Chairman), Cllrs. Dr. Oak and Yew
Apologies for absence were received from Cllr. Fir.
**14. Declarations of interest**
Cllr. Yew declared that he was a member of the boat club.
**16. The boat**
Cllr. Ash moved and Cllr. Elm seconded that a boat be bought. The motion was carried by 3 votes to 1.
Resolved: That it be recommended to Cabinet that
a) a boat be bought; and
b) two oars be found.
ACTION: Clerk to ask for prices.
THE MEETING WAS CONCLUDED AT 9.26 PM
"""


def part(record: Model) -> DisplayPart:
    found = part_of(record)
    assert found is not None
    return found


def printed(record: Model, *, colour: bool = False) -> str:
    out = io.StringIO()
    console = Console(file=out, width=110, force_terminal=colour, color_system="truecolor" if colour else None)
    print_part(part(record).folded(), console)
    return out.getvalue()


def test_the_end_of_a_meeting_is_not_shown_as_its_start() -> None:
    without_start = MINUTES.replace(" commencing at 7.00 pm", "")
    assert "\nMonday 3 March 2031 · ended at 21:26 · Moot" in str(minutes_of(without_start))
    assert "\nMonday 3 March 2031 · Moot" in str(minutes_of(without_start.replace(" AT 9.26 PM", "")))


def test_minutes_show_attendance_and_decisions() -> None:
    assert str(minutes_of(MINUTES)).split("\n") == [
        "Minutes · HAZELMOOR DISTRICT COUNCIL",
        "PARKS COMMITTEE",
        "Monday 3 March 2031 · 19:00–21:26 · Moot Hall, Hazelmoor",
        "2 items · 1 decision · 1 vote",
        "",
        "Attendance: 4 present, 1 apology",
        "Present    Cllr. Ash (Chair), Cllr. Elm (Vice-Chair), Cllr. Dr. Oak, Cllr. Yew",
        "Apologies  Cllr. Fir",
        "",
        "14  Declarations of interest · 12 words",
        "    Interest · Cllr. Yew",
        "      he was a member of the boat club",
        "16  The boat · 46 words",
        "    Motion · Cllr. Ash, seconded by Cllr. Elm · Carried 3–1",
        "      that a boat be bought.",
        "    [RECOMMENDED to Cabinet] That it be recommended to Cabinet that",
        "      a) a boat be bought; and",
        "      b) two oars be found.",
        "    Action · Clerk",
        "      Clerk to ask for prices.",
        "Actions (1)",
    ]


def test_a_decision_without_a_cue_is_shown_once_and_not_as_resolved() -> None:
    item = MinuteItem(
        declarations=[{"who": "Ash", "kind": "personal", "items": ["4", "5"], "withdrew": False}],
        motions=[{"text": "to buy a boat", "outcome": "carried"}, {"text": "to sell it", "outcome": "lost"}],
        resolutions=[
            {"text": "to buy a boat", "basis": "motion", "motion_index": 0},
            {"text": "The report was noted.", "basis": "narrative", "kind": "noted"},
        ],
    )
    assert str(Minutes(items=(item,))).partition("No title was read\n")[2].split("\n") == [
        "  Interest · Ash · personal · items 4, 5 · stayed",
        "  Motion · Carried",
        "  [Decided] to buy a boat",
        "  Motion · Lost",
        "    to sell it",
        "  [Noted] The report was noted.",
    ]


def test_a_rag_table_is_summarised_in_words_and_colours() -> None:
    counts, rows = part(TABLES[1]).body
    texts = [cell.text for cell in counts.rows[0] if isinstance(cell, StatusCell)]
    assert texts == ["1 red", "4 amber", "12 green", "2 complete", "1 not started", "1 missing", "1 no grade"]
    assert len(rows.rows) == 22
    assert "2 amber" in printed(TABLES[0])
    assert "Action number 1" not in printed(TABLES[0])  # details are shown only in a notebook
    assert "\x1b[" in printed(TABLES[0], colour=True)


def test_work_plans() -> None:
    summer = WorkPlanEntry(date=datetime.date(2030, 6, 4), items=("Budget", "Parks"))
    autumn = WorkPlanEntry(date_raw="Autumn 2030")
    text = printed(WorkPlan(title="Work Plan", as_at=datetime.date(2030, 5, 1), entries=(summer, autumn)))
    assert "Work Plan · as at 1 May 2030" in text
    assert text.index("4 Jun 2030") < text.index("Budget") < text.index("Autumn 2030")


def test_a_summary_lists_all_red_rows_before_the_first_amber_ones() -> None:
    rows = [{"title": "Paint", "status": "amber"}] * 23 + [{"title": "Dredge", "status": "red"}] * 120
    text = printed(RagTable(rows=[*rows, {"title": "Sweep", "status": "green"}]))
    assert [text.count(word) for word in ("Dredge", "Paint", "Sweep", "3 more amber")] == [120, 20, 0, 1]
    assert text.rindex("Dredge") < text.index("Paint")


def test_a_report_starts_with_its_summary_and_recommendations() -> None:
    report = Report(author="Clerk", executive_summary="It leaks.", recommendations=[{"to": "Cabinet", "text": "Mend."}])
    opening = "Report Clerk It leaks. [Recommendation to Cabinet] Mend."
    assert " ".join(str(report).split()) == opening
    assert " ".join(printed(report).split()) == f"{opening} No financial implications were read."  # a pack's summary


def test_notes_share_one_line_and_warnings_keep_their_message() -> None:
    notes = [{"code": "ref-repaired", "message": "A reference was repaired."}] * 2
    warning = {"code": "nobody-present", "message": "Nobody came."}
    pack = AgendaPack(source={"sha256": "0" * 64}, diagnostics=[*notes, warning])
    assert str(pack).endswith("Nobody came.\nNotes that need no action: ref-repaired (2)")
    assert "A reference was repaired." in pack._repr_html_()
