"""The heading of a pack, the parts that follow it, and what each prints."""

import pytest

from agendaparse import AgendaPack, Report
from tests.display.pages import in_sight, page
from tests.models import example

CABINET = {"committee": "Cabinet", "council": "Elmbury"}
MEETING = CABINET | {"date": "2031-05-06", "time": "19:00"}
WHEN = "Tuesday 6 May 2031 · 19:00"
AGENDA = [{"title": "Pier"}]


def pack_of(**fields):
    return AgendaPack(source={"sha256": "0" * 64}, **fields)


def lines(result):
    return [" ".join(line.split()) for line in str(result).split("\n") if line]


def flagged(result):
    return [line.text for line in page(result).find_class("flagged")]


HEADINGS = {
    "nothing": ({}, ["A document", "No meeting was found."]),
    "meeting": ({"meeting": MEETING}, ["Elmbury", "Cabinet", WHEN]),
    "no body": ({"meeting": {"venue": "Old Hall"}}, ["Meeting", "Old Hall"]),
    "supplement": ({"meeting": MEETING | {"supplement": True}}, ["Elmbury", "Cabinet", f"{WHEN} · supplement"]),
    "one set of minutes": ({"minutes": [CABINET]}, ["Minutes · Elmbury", "Cabinet", "1 set of minutes"]),
    "two sets": (
        {"minutes": [CABINET | {"commenced": "19:00"}, {}]},
        ["Elmbury", "Cabinet", "19:00", "2 sets of minutes"],
    ),
    "one report": ({"reports": [{"title": "Pier"}]}, ["Report", "Pier", "1 report"]),
    "a report and a meeting": ({"meeting": MEETING, "reports": [{"title": "Pier"}]}, ["Elmbury", "Cabinet", WHEN]),
    "a report and an agenda": ({"agenda": AGENDA, "reports": [{"title": "Pier"}]}, ["A document"]),
}


@pytest.mark.parametrize(("fields", "start"), HEADINGS.values(), ids=HEADINGS)
def test_a_pack_is_headed_by_its_meeting_or_its_only_paper(fields, start):
    assert lines(pack_of(**fields))[: len(start)] == start


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, []),
        ({"not_held": "cancelled"}, [f"CANCELLED · {WHEN}"]),
        ({"not_held": "moved"}, [f"POSTPONED · {WHEN}"]),
        ({"not_held": "moved", "moved_to": "2031-06-03"}, [f"MOVED to 3 Jun 2031 from this date · {WHEN}"]),
    ],
)
def test_a_meeting_that_is_not_held_is_flagged(fields, expected):
    assert flagged(pack_of(meeting=MEETING | fields)) == expected


@pytest.mark.parametrize(
    ("quality", "line", "is_flagged"),
    [
        (None, "Quality not assessed", False),
        ({"needs_review": False}, "No warnings", False),
        ({"needs_review": True, "reasons": ["no-text"], "coverage": 0}, "Needs review: no-text · coverage 0%", True),
    ],
)
def test_the_heading_ends_with_the_quality(quality, line, is_flagged):
    pack = pack_of(quality=quality)
    assert (lines(pack)[-1], flagged(pack)) == (line, [line] * is_flagged)


@pytest.mark.parametrize(("parts", "named"), [(["heading"], "heading"), ([], "nothing")])
def test_the_heading_says_what_a_model_chose(parts, named):
    sections = [{"kind": "report"}, *[{"kind": "report", "model": {"name": "small", "parts": parts}}] * 2]
    assert f"Chosen by a language model (small): {named}" in lines(pack_of(sections=sections))


@pytest.mark.parametrize(
    ("fields", "end"),
    [
        ({}, ["Members (1)", "vice chair Ash"]),
        ({"party": "Independent"}, ["member role party", "Ash vice chair Independent"]),
        ({"ward": "Mill"}, ["member role ward", "Ash vice chair Mill"]),
    ],
)
def test_members_are_a_table_if_they_have_parties_or_wards(fields, end):
    assert lines(pack_of(membership=[{"person": {"name": "Ash"}, "role": "vice_chair"} | fields]))[-2:] == end


def test_the_parts_of_a_pack_are_in_order_and_only_its_agenda_is_open():
    parts = page(example.pack()).findall("details")
    assert [(part.find("summary").text, "open" in part.attrib) for part in parts] == [
        ("Members (1)", False),
        ("Agenda", True),
        ("Applications in the minutes (1)", False),
        ("Draft minutes · Finance Committee · 4 Mar 2031 · 1 item", False),
        ("Full text of the reports", False),
        ("RAG table: Action plan · Quarter 2", False),
        ("Work plan · as at 1 Mar 2031", False),
        ("Sections (1)", False),
        ("Diagnostics (agendaparse explain CODE)", False),
    ]


def test_the_papers_of_an_item_are_folded_below_what_they_ask():
    papers = example.pack().papers_for(7)
    assert [line for line in lines(papers) if line][1:3] == ["Item 7 · Budget", "To set it."]
    assert papers.reports[0].recommendations[0].clauses[0].text in in_sight(papers)
    assert ("The law asks for it." in in_sight(papers), "Plant trees" in in_sight(papers)) == (False, True)  # it is red
    assert "The law asks for it." in page(papers).text_content()


@pytest.mark.parametrize(
    ("fields", "is_empty"),
    [
        ({}, True),
        ({"sections": [{"kind": "appendix", "agenda_item": "1"}]}, False),
        ({"reports": [{"agenda_item": "1"}]}, False),
    ],
)
def test_an_item_says_if_it_has_no_papers(fields, is_empty):
    papers = pack_of(agenda=[{"number": "1", "title": "Pier"}], **fields).papers_for(1)
    assert ("No papers were found for this item." in lines(papers)) == is_empty


def test_a_work_plan_has_the_printed_date_of_a_decision_that_has_no_other():
    register = [{"title": "Fees", "date": "2031-06-03", "date_raw": "3rd"}, {"title": "Audit", "date_raw": "Autumn"}]
    (plan,) = pack_of(work_plans=[{"register": register}]).work_plans
    assert lines(plan) == ["Work plan", "date decision", "3 Jun 2031 Fees", "Autumn Audit"]


REPORTS = {
    "particulars": (
        {"title": "Pier", "committee": "Cabinet", "agenda_item": "4", "key_decision": True, "wards": "Mill"},
        ["Report to Cabinet", "Pier", "Item 4 · Key decision · Wards: Mill"],
    ),
    "purpose alone": ({"purpose": "To agree."}, ["Report", "To agree."]),
    "summary and purpose": (
        {"executive_summary": "It leaks.", "purpose": "To agree."},
        ["Report", "It leaks.", "Purpose", "To agree."],
    ),
    "decision and reason": (
        {"decision": "Mend it.", "reason_for_recommendation": "It leaks."},
        ["Report", "[Decision] Mend it.", "[Reason] It leaks."],
    ),
    "paragraphs without a heading": (
        {"content": [{"paragraphs": [{"text": "", "bullets": ["oars"]}]}]},
        ["Report", "Contents", "Opening paragraphs", "• oars"],
    ),
}


@pytest.mark.parametrize(("fields", "expected"), REPORTS.values(), ids=REPORTS)
def test_a_report_prints_what_it_has(fields, expected):
    assert lines(Report(**fields)) == expected


@pytest.mark.parametrize(
    ("first", "level", "is_in_sight"), [("Options", 2, False), ("Options", 1, True), (None, 2, True)]
)
def test_only_a_subheading_is_folded_under_the_heading_before_it(first, level, is_in_sight):
    report = Report(content=[{"heading": first}, {"heading": "Repair", "level": level}])
    assert ("Repair" in in_sight(report)) == is_in_sight
