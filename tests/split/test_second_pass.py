"""Each rule of the second pass, beside the nearest text that it must leave alone."""

import pytest

import agendaparse
from agendaparse.grammar.paper_marks import Mark, marks_in
from tests.split.joining import markdown

TOP = ["# Orlemoor Town Council", "Parks Committee", "4 June 2035 at 7pm"]
ITEMS = ["1. Apologies", "2. Minutes", "3. Tree Plan", "4. Pitch Fees"]
FRONT = [*TOP, "## Agenda", *ITEMS]
PRESENT = "Present: Cllrs Ann Ash and Bo Elm"
RESOLVED = "Resolved: That the gates be painted."
MINUTES = ["## Minutes of the meeting held on 7 May 2035", PRESENT, "## 1. Gates", RESOLVED]
CLOSE = "The meeting closed at 9 pm."
TEXT = "The work is going well this year."
ASKED = "Members are asked to note the work."
RECOMMENDATION = "Recommendation: That it be done."
LABELS = ["Report to: Parks Committee", "Date: 4 June 2035", "Title: Tree Plan", "Report of: Town Clerk"]
FULL_REPORT = [TOP[0], *LABELS, "## Purpose", TEXT, "## Recommendation", "That it be done this year."]


def report(title, author="Author: Jo Fir"):
    return [f"## {title}", author, TEXT, RECOMMENDATION]


def parse(*papers):
    return agendaparse.parse(markdown(*papers))


def kinds(*papers):
    return [section.kind for section in parse(*papers).sections]


@pytest.mark.parametrize("before", [[FRONT], [FRONT, MINUTES], [FRONT, report("Tree Plan")]])
@pytest.mark.parametrize(
    "paper",
    [
        report("Pitch Fees", "Lead officer - Jo Fir"),
        report("Street Lights"),
        ["## Report: Pitch Fees", TEXT, RECOMMENDATION],
        ["## Pitch Fees", "Prepared by Jo Fir", TEXT],
    ],
)
def test_a_short_report_in_a_pack_is_found(before, paper):
    assert kinds(*before, paper)[len(before) :] == ["report"]


@pytest.mark.parametrize(("before", "kind"), [(MINUTES, "minutes"), (report("Tree Plan"), "report")])
def test_a_report_with_an_author_needs_no_agenda(before, kind):
    assert kinds(before, report("Pitch Fees")) == [kind, "report"]


@pytest.mark.parametrize(
    "lines",
    [
        ["## Reports", "Members are asked to read the papers before the meeting."],
        ["## Access to reports", "Contact officer: Jo Fir", "Visitors are asked to sign in."],
        ["## Part 2", "## Staffing report", "Report of the Clerk", ASKED],
        ["a) Budget report", RECOMMENDATION, "b) Audit report", RECOMMENDATION],
        ["## 6. Budget report", ASKED],
        ["Report of the Clerk", RECOMMENDATION],
    ],
)
def test_an_agenda_keeps_its_last_items_and_notes(lines):
    assert kinds(FRONT, lines) == ["front_sheet"]


@pytest.mark.parametrize(
    "lines",
    [
        ["## Clerk's report", TEXT, ASKED],
        ["## Police report", "Report from PC Yew", TEXT],
        ["## Tree Plan", "The Committee considered the plan.", RECOMMENDATION],
        ["## 2. Bins", "Noted.", "## 3. Tree Plan", TEXT, "RECOMMENDED that the plan be adopted."],
        ["## Item 2: Bins", "Lead: Jo Fir", TEXT, "Action required: Jo to write."],
        [*report("Tree Plan"), RESOLVED],
        [*report("Tree Plan"), CLOSE],
        [*report("Tree Plan"), "## 2. Bins", TEXT],
    ],
)
def test_minutes_keep_the_reports_that_they_record(lines):
    assert kinds(MINUTES, lines) == ["minutes"]
    assert kinds(FRONT, MINUTES, lines) == ["front_sheet", "minutes"]


@pytest.mark.parametrize("label", ["Present", "Members in attendance"])
def test_minutes_may_open_with_a_sentence_in_place_of_a_title(label):
    opening = ["7 May 2035 - At a meeting of the Committee held at the Hall.", f"{label}: Cllrs Ann Ash and Bo Elm"]
    assert kinds(FRONT, [*opening, "## 12. Gates", RESOLVED]) == ["front_sheet", "minutes"]


def test_members_above_a_bare_list_of_items_are_a_front_sheet():
    top = ["Orlemoor City Council", "Cabinet", "4 June 2035", "Chair: Councillor Ash", "Members: Councillor Elm"]
    assert kinds([*top, *ITEMS], MINUTES) == ["front_sheet", "minutes"]


def test_the_head_of_a_later_page_starts_no_report():
    second_page = ["## Staff Report - Trees - page 2", TEXT, RECOMMENDATION]
    assert kinds(FRONT, report("Report: Tree Plan"), second_page) == ["front_sheet", "report"]


def test_a_spoken_report_is_a_minute_until_the_meeting_closes():
    spoken = report("Clerk's Report", "Presented by Jo Fir")
    assert kinds(MINUTES, spoken) == ["minutes"]
    assert kinds(MINUTES, [CLOSE], spoken) == ["minutes", "report"]


@pytest.mark.parametrize(
    "lines",
    [
        ["## Minutes", "1. Tree Plan", RESOLVED, "2. Pitch Fees", RESOLVED],
        ["## Tree Plan", "Lead: Jo Fir", RESOLVED, "## Pitch Fees", "Lead: Ed Yew", "Action required: Ed to write."],
    ],
)
def test_notes_that_list_their_agenda_are_one_paper(lines):
    head = ["# Parks Board", "7 May 2035", PRESENT, "## Agenda", "1. Tree Plan", "2. Pitch Fees"]
    assert kinds(head, lines) == ["minutes"]


@pytest.mark.parametrize(
    "lines",
    [
        ["Title: Payroll", "Owner: Jo Fir", TEXT, RECOMMENDATION],
        ["From: County Hall", "Subject: Bins", TEXT, RECOMMENDATION],
        report("Item 1: Payroll", "Lead: Jo Fir"),
        report("Police report", "From: PC Yew"),
        ["## Surveyor's report", TEXT, ASKED],
        ["## Supporting paper", "Survey of the oaks", "Report author: Jo Fir"],
        ["## Previous meeting", "It was agreed that a plan be drawn up."],
        ["## Extract from the minutes", RESOLVED],
    ],
)
def test_a_report_keeps_its_sections(lines):
    assert kinds(FULL_REPORT, lines) == ["report"]
    assert kinds(FRONT, FULL_REPORT, lines) == ["front_sheet", "report"]


def test_an_agenda_title_is_a_subheading_if_its_report_comes_later():
    pack = parse(FRONT, report("Tree Plan"), ["## Pitch fees", TEXT, ASKED], report("Pitch Fees"))
    assert [found.agenda_item for found in pack.reports] == ["3", "4"]


def test_the_contents_of_a_report_are_no_agenda():
    contents = ["# Finance Report", "## Contents", "1. Introduction and Headlines", "2. School Budgets"]
    assert len(kinds(contents, [TEXT, "## School Budgets", TEXT, ASKED])) == 1


@pytest.mark.parametrize("before", [[FRONT], [FRONT, report("Tree Plan")]])
@pytest.mark.parametrize(
    "lines", [[PRESENT, TEXT], ["Councillors Ash and Elm were present.", TEXT], ["## 1. Gates", RESOLVED]]
)
def test_minutes_need_a_heading_and_those_present_or_a_decision(before, lines):
    assert kinds(*before, ["## Minutes", *lines])[len(before) :] == ["minutes"]


def test_minutes_resume_after_the_notes_of_an_earlier_meeting():
    quoted = ["## Minutes of the Tree Panel held on 2 April 2035", PRESENT, TEXT]
    assert kinds(MINUTES, quoted, ["## 2. Bins", RESOLVED]) == ["minutes"]
    assert kinds(MINUTES, [CLOSE], quoted, ["## 2. Bins", RESOLVED]) == ["minutes", "minutes"]


def test_a_report_resumes_after_a_site_visit():
    start = [TOP[0], *LABELS, "## 1. Purpose", TEXT]
    visit = ["## Notes of the site meeting held on 2 May 2035", PRESENT, TEXT]
    assert kinds(FRONT, start, visit, ["## 2. Recommendation", "That it be done."]) == ["front_sheet", "report"]


def test_the_address_of_its_sender_marks_an_email():
    email = ["From: Ed Yew ed@example.org", "To: Town Clerk", "Date: 2 May 2035", "Subject: Pitch Fees", TEXT]
    assert "report" not in kinds(FRONT, FULL_REPORT, ["## Appendix 1", TEXT], email)[2:]


@pytest.mark.parametrize("verb", ["asked", "invited", "recommended", "requested"])
def test_a_request_to_the_members_marks_a_recommendation(verb):
    assert Mark.RECOMMENDATION in marks_in(f"Cabinet is {verb} to agree the work.")


def test_emails_in_an_appendix_are_no_reports():
    email = ["From: Ed Yew", "Sent: 2 May 2035", "To: Town Clerk", "Subject: Pitch Fees", TEXT, "I recommend a rise."]
    assert len(parse(FRONT, FULL_REPORT, ["## Appendix 1", TEXT], email, email).reports) == 1


@pytest.mark.parametrize(
    "members",
    [
        ["## Committee Members", "Cllr Cy Oak (Chair)", "Cllr Di Box"],
        ["Committee members: Cllr Cy Oak, Cllr Di Box"],
        ["To: Cllr Cy Oak (Chair), Cllr Di Box"],
    ],
)
def test_members_under_the_last_item_stay_on_the_front_sheet(members):
    assert [member.person.name for member in parse(FRONT, members, MINUTES).membership] == ["Cy Oak", "Di Box"]


def test_the_heading_of_the_items_starts_no_paper():
    head = ["# Agenda for Parks Committee on 4 June 2035", "## Members", "- Cllr Ann Ash (Chair)", "- Cllr Bo Elm"]
    table = "|No.|Item|\n|---|---|\n|1.|Apologies|\n|2.|Tree Plan|\n|3.|Pitch Fees|"
    assert len(parse(head, ["## Items", table], report("Tree Plan"), MINUTES).agenda) == 3


@pytest.mark.parametrize(("heading", "papers"), [("Action list", 1), ("Actions from the meeting on 7 May 2035", 2)])
def test_lone_minutes_keep_a_list_of_actions_unless_it_names_its_meeting(heading, papers):
    assert len(kinds(MINUTES, [CLOSE, f"## {heading}", "Jo Fir will order the paint."])) == papers


def test_a_recommendation_may_end_a_paragraph():
    paper = ["## Tree Plan", f"{TEXT} It is recommended that the plan be adopted."]
    assert kinds(FRONT, MINUTES, paper) == ["front_sheet", "minutes", "report"]


def test_an_agenda_without_numbers_ends_at_the_heading_of_its_minutes():
    front = [*TOP, "## Agenda", "Apologies", "Minutes", "Tree Plan", "Any other business"]
    assert kinds(front, ["Minutes", "Date: 7 May 2035", "1. Gates", RESOLVED]) == ["front_sheet", "minutes"]


@pytest.mark.parametrize(("author", "reports"), [("Lead officer: Jo Fir", 1), ("Report of: Treasurer", 2)])
def test_a_subheading_above_the_recommendation_may_repeat_an_agenda_title(author, reports):
    assert kinds(FRONT, FULL_REPORT[:-2], report("Pitch Fees", author)).count("report") == reports


@pytest.mark.parametrize(("last", "kind"), [("Noted.", "front_sheet"), (RESOLVED, "minutes")])
def test_the_word_noted_alone_does_not_make_minutes_of_an_agenda(last, kind):
    pack = agendaparse.parse_text(f"Agenda\n1. Apologies\nNoted.\n2. Minutes\n3. Tree Plan\n{last}")
    assert [section.kind for section in pack.sections] == [kind]


@pytest.mark.parametrize("contact", ["Contact: Jo Fir", "Email: jo@example.org"])
def test_a_signature_that_repeats_an_agenda_title_stays_above_the_next_letterhead(contact):
    signed = [*report("Tree Plan"), "Tree Plan Manager", contact]
    following = [TOP[0], "Report of: Town Clerk", "Title: Pitch Fees", TEXT, RECOMMENDATION]
    _, first, second = parse(FRONT, signed, following).sections
    assert first.text.endswith(contact)
    assert second.text.startswith("Orlemoor Town Council")
