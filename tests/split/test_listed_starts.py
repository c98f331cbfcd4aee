"""The starts that the labelled agenda adds.

In the tables, `*` is a paragraph in bold and `|` separates the cells of a table. A line that starts with `=` is a known
start, `@` a stamp of item 3, and `>` a start that must be found. `-` is a known start that must go.
"""

from dataclasses import replace

import pytest

from agendaparse.document import Block
from agendaparse.layout.labels import split_label
from agendaparse.split.assignment import Listing
from agendaparse.split.listed_starts import with_listed_starts
from agendaparse.split.starts import Start
from tests.split.build import document, page, table
from tests.split.committee import CLOSE, DECISION, END, MINUTES, SENTENCE, SIGNATURE, agenda, papers, read, report

TITLES = {
    "3": "Mooring Fees", "4": "Slipway Lease", "5.1": "30/00123/FUL - Tanners Barn", "5.2": "30/00456/FUL - Quay House",
    "6": "Finance", "7": "Ferry Timetable",
}  # fmt: skip
LISTING = Listing(titles=TITLES, promised=["3", "4", "5.1", "5.2", "6"], unnumbered=["Tide Tables"])
FRONT = ["*Agenda", "Tide Tables", *(f"{number}. {title}" for number, title in TITLES.items())]
ADVICE = "Recommendation: That it be approved."
MEETING = "*Harbour Committee - 9 July 2030"
AUTHOR = "Report of the Treasurer"
OPEN = ["=*Minutes", "Present: Cllr Ash", DECISION]
CLOSED = [*OPEN, CLOSE]
BEGUN = ["=*Mooring Fees", AUTHOR, SENTENCE]
ADVISED = [*BEGUN, ADVICE]
ENDED = [*BEGUN, "Background papers: None"]
DETAILS = ["Proposal: A porch", "Location: Tanners Barn"]
FORM = ["=30/00123/FUL", *DETAILS, "Ward: Quay"]
CITED = "Cabinet (5 March 2030, Minute 74)"
EXTRACT = "Extract from the minutes of the Cabinet"
TABLE = "North|8|£40"
LATER = ["=*Slipway Lease", AUTHOR, SENTENCE]


def item_of(line):
    if "|" in line:
        return table(*(row.split("|") for row in line.split(";")))
    label, text = split_label(line.lstrip("*"))
    is_bold = line.startswith("*")
    return Block("heading" if is_bold else "paragraph", text, label=label, bold=is_bold, capitals=text.isupper())


def starts_in(lines, source="title"):
    layout = document(replace(page(1), items=[item_of(line.lstrip("=>-@")) for line in lines]))
    known = [
        Start(1, "stamp", "3", index=at) if "@" in line[:2] else Start(1, source, index=at)
        for at, line in enumerate(lines)
        if line[0] in "=-@"
    ]
    return [start.index for start in with_listed_starts(layout, known, LISTING)]


CASES = {
    "a plain extract after the close": [*CLOSED, f">{EXTRACT}", DECISION],
    "a sentence about an extract after the close": [*CLOSED, "An extract of the minutes is attached.", DECISION],
    "a referral after the close": [*CLOSED, ">From the Cabinet - 4 May 2030", "The Cabinet considered the fees."],
    "a meeting cited in open minutes": [*OPEN, "From the Cabinet - 4 May 2030", "The Cabinet considered the fees."],
    "a meeting cited in a report": [*BEGUN, CLOSE, "From the Cabinet - 4 May 2030", "The Cabinet considered the fees."],
    "the next meeting after the close": [*CLOSED, MEETING, SENTENCE],
    "a further minute after the close": [*CLOSED, "*Part Two", "The Cabinet considered the fees."],
    "a reference with details": [*ADVISED, ">30/00123/FUL", *DETAILS, ADVICE],
    "a reference in a form": [*ADVISED, ">Application No:|30/00123/FUL;Location|Tanners Barn;Proposal|A porch", ADVICE],
    "a wide form": [*ADVISED, ">30/00123/FUL|Ward: Quay|Proposal: A porch|Recommendation: Refuse"],
    "a table of several references": [*ADVISED, "30/00123/FUL|8;30/00456/FUL|9", *DETAILS, ADVICE],
    "a title in a table": [*ADVISED, "Slipway Lease|8", *DETAILS, ADVICE],
    "details above the reference": [*ADVISED, ">Applicant: Ann Ash", "30/00123/FUL", *DETAILS, SENTENCE, ADVICE],
    "a form above a known start": [*CLOSED, ">30/00123/FUL|8", "-Tanners Barn", ADVICE],
    "a table far above a known start": [*CLOSED, "30/00123/FUL|8", SENTENCE, "=Tanners Barn", ADVICE],
    "a background paper above its own report": [*ENDED, "Slipway Lease", *LATER],
    "a start inside a form": [*FORM, "-Date: 9 July 2030"],
    "a start after a form and text": [*FORM, SENTENCE, "=Date: 9 July 2030"],
    "another item after a form": [*FORM, "=Proposal: A barn", "Slipway Lease"],
    "an appendix after a form": [*FORM, "=*Appendix A: Plans"],
    "a heading after a form": [*FORM, "=*Quay Matters"],
    "a reference in place of a number": [*ADVISED, ">DC/30/0012/3 Ann Ash", *DETAILS, ADVICE],
    "a start after an unlisted form": ["=29/00999/FUL", *FORM[1:], "=Date: 9 July 2030"],
    "a start after other labels": [*BEGUN[:2], "=Date: 9 July 2030"],
    "a reference in a sentence": [*ADVISED, "See also 30/00123/FUL.", *DETAILS, ADVICE],
    "a reference without details": [*ADVISED, "30/00123/FUL", DETAILS[0], ADVICE],
    "a site's history": [*ADVISED, "30/00123/FUL", *FORM[1:], SENTENCE],
    "a site with details": [*BEGUN, ">Quay House", *DETAILS, ADVICE],
    "an index of references": [*ADVISED, "30/00456/FUL", ">30/00123/FUL", *DETAILS, ADVICE],
    "an index of items": [*ADVISED, "5.2 30/00456/FUL", ">5.1 30/00123/FUL", SENTENCE],
    "a start in the title block moves up": [*CLOSED, ">5.1 30/00123/FUL", "-Location: Tanners Barn", ADVICE],
    "a second mention": [*CLOSED, ">5.1 30/00123/FUL", ADVICE, ">5.2 30/00456/FUL", ADVICE, "5.1 30/00123/FUL", ADVICE],
    "a letterhead": [*CLOSED, ">*Harbour Committee", "*Late Letters", "5.1 30/00123/FUL", SENTENCE],
    "a meeting above the title": [*CLOSED, ">" + MEETING, "5.1 30/00123/FUL", SENTENCE],
    "no letterhead above a signature": [*CLOSED, MEETING, "Chairman", ">5.1 30/00123/FUL", SENTENCE],
    "a numbered sentence is text": ["=*Mooring Fees", "1. They rose.", ">Item 4 - Slipway Lease", SENTENCE],
    "notes on an item without papers": [*ADVISED, "Item 7 - Ferry Timetable", SENTENCE],
    "an extract for an item without papers": [*ADVISED, ">Item 7 - Ferry Timetable", CITED, DECISION],
    "a minute above the close": [*OPEN, "Item 4 - Slipway Lease", SENTENCE, CLOSE],
    "a minute above a decision": [*OPEN, "Item 4 - Slipway Lease", DECISION],
    "a report after unclosed minutes": [*OPEN, ">5.1 30/00123/FUL", *DETAILS, ADVICE],
    "an extract after unclosed minutes": [*OPEN, ">*Slipway Lease", CITED, DECISION],
    "a title in unclosed minutes": [*OPEN, "*Slipway Lease", SENTENCE],
    "a title after closed minutes": [*CLOSED, ">Slipway Lease", DECISION],
    "an unnumbered item": [*CLOSED, ">*Tide Tables", TABLE],
    "a cover sheet": [*ADVISED, ">Item 4 - Slipway Lease", DECISION, *LATER],
    "a subheading above that item's report": [*ADVISED, "*Slipway Lease", SENTENCE, *LATER],
    "a note far from that item's report": [*ADVISED, "Item 4 - Slipway Lease", SENTENCE, *CLOSED, *LATER],
    "a report after its extract": ["=Item 3 - Mooring Fees", CITED, DECISION, ">*Mooring Fees", MEETING, AUTHOR],
    "a title inside an extract": ["=Item 3 - Mooring Fees", CITED, SENTENCE, "*Mooring Fees", DECISION],
    "a repeated title block": [*BEGUN, "*Mooring Fees", MEETING, AUTHOR],
    "a title block": [*BEGUN, ">*Slipway Lease", MEETING, AUTHOR],
    "a title above another title block": [*BEGUN, "Ferry Timetable", ">*Slipway Lease", MEETING, AUTHOR],
    "a title above a known start": [*BEGUN, "Ferry Timetable", "=" + MEETING, AUTHOR],
    "a subheading with an officer": [*BEGUN, "*Slipway Lease", AUTHOR, ADVICE],
    "a subheading with a meeting": [*BEGUN, "*Finance", MEETING, ADVICE],
    "a report without an author": [*ENDED, ">*Finance", MEETING, ADVICE],
    "a dated background paper": [*ENDED, "*Finance", MEETING, SENTENCE],
    "a plan after the agenda": [">*Slipway Lease", TABLE],
    "a caption after the agenda": ["Slipway Lease", TABLE],
    "a note after the agenda": ["*Slipway Lease", SENTENCE],
    "a plain title after end matter": [*ENDED, ">Slipway Lease", SENTENCE],
    "a longer heading after end matter": [*ENDED, ">*New Slipway Lease", SENTENCE],
    "a background paper": [*ENDED, "Old Slipway Lease", SENTENCE],
    "a numbered background paper": [*ENDED, "2. Slipway Lease", SENTENCE],
    "a title without text": [*ENDED, "*Slipway Lease"],
    "a title in an unidentified report": ["=*Quay Matters", *ENDED[1:], "*Slipway Lease", SENTENCE],
    "a title after an appendix": [*BEGUN, "=*Appendix A", *ENDED[2:], ">*Slipway Lease", SENTENCE],
    "a title in the next, unidentified report": [*BEGUN, "=*Quay", *ENDED[1:], "*Slipway Lease", SENTENCE],
    "a short recommendation is text": ["=*Mooring Fees", "Recommendation: Agree", ">Item 4 - Slipway Lease", SENTENCE],
    "an extract after minutes without a close": [*OPEN, ">*" + EXTRACT, DECISION],
    "a table that mentions an extract": [*CLOSED, EXTRACT + "|8", DECISION],
    "a promised paper after a recommendation": [*ADVISED, ">*Slipway Lease", SENTENCE],
    "a plain line after a recommendation": [*ADVISED, "Slipway Lease", SENTENCE],
    "a subheading after a recommendation": [*ADVISED, "*Ferry Timetable", SENTENCE],
    "a title in capitals": [*ADVISED, "*Risks", "NONE", ">*FERRY TIMETABLE", SENTENCE],
    "one of several headings in capitals": [*ADVISED, "*RISKS", SENTENCE, "*FERRY TIMETABLE", SENTENCE],
    "a subheading between paragraphs": [
        *ADVISED,
        "1. It rose.",
        "2. It fell.",
        "*Slipway Lease",
        SENTENCE,
        "3. It ends.",
    ],
    "numbers that go on after the close": [*OPEN, "1. Fees", "2. Dues", CLOSE, ">*Slipway Lease", "3. It ends."],
    "the table of a later report": [*ADVISED, ">*SLIPWAY LEASE", TABLE, *LATER],
    "a table above the recommendation": [*BEGUN, "*SLIPWAY LEASE", TABLE, *LATER],
    "a table under a subheading": [*ADVISED, "*Slipway Lease", TABLE, *LATER],
    "a section in capitals": [*ADVISED, "*SLIPWAY LEASE", SENTENCE, *LATER],
    "an extract after minutes": [*CLOSED, ">*" + EXTRACT, DECISION],
    "an extract inside minutes": [*OPEN, "*" + EXTRACT, DECISION, CLOSE],
    "an extract after a report": [*ENDED, ">*" + EXTRACT, DECISION],
    "an extract on another item": [*BEGUN, ">*" + EXTRACT, "*74. Slipway Lease", DECISION],
    "an extract on the report's subject": [*BEGUN, "*" + EXTRACT, "*74. Mooring Fees", DECISION],
    "an extract in an unidentified report": ["=*Quay", *BEGUN[1:], "*" + EXTRACT, "*74. Slipway Lease", DECISION],
    "an extract inside a report": [*BEGUN, "*" + EXTRACT, DECISION],
    "an extract that is only listed": [*ENDED, "*" + EXTRACT, SENTENCE],
    "an extract that is only mentioned": [*OPEN, EXTRACT, DECISION],
    "a late stamp": [*BEGUN, "-@*Berths", SENTENCE],
    "a late stamp on an appendix": [*BEGUN, "@*Appendix A", SENTENCE],
    "the stamp of another item": [*LATER, "@*Berths", SENTENCE],
    "a stamp after an unidentified paper": [*CLOSED, "@*Berths", SENTENCE],
}


@pytest.mark.parametrize("case", CASES)
def test_a_line_that_names_an_item_starts_a_paper_only_in_its_context(case):
    lines = [*FRONT, *CASES[case]]
    assert starts_in(lines) == [at for at, line in enumerate(lines) if line[0] in "=>@"]


def starts_on_pages(*pages, known=(2,), listing=LISTING):
    """The starts in printed pages. A paper is known to start at the top of some."""
    layout = document(*(replace(page(at), items=list(map(item_of, lines))) for at, lines in enumerate(pages, 1)))
    starts = with_listed_starts(layout, [Start(number, "title") for number in known], listing)
    return [(*start.place, start.item) for start in starts]


def test_a_title_block_does_not_cross_a_page_break():
    assert starts_on_pages(FRONT, [SENTENCE, MEETING], ["Item 4 - Slipway Lease", SENTENCE])[1] == (3, 0, "4")
    assert len(starts_on_pages(FRONT, [SENTENCE, "Item 4 - Slipway Lease"], ["*Quay"], known=(2, 3))) == 3
    assert len(starts_on_pages(FRONT, ["30/00123/FUL", *FORM[1:]], ["Date: 9 July 2030"], known=(2, 3))) == 2


@pytest.mark.parametrize(("title", "item"), [("Item 4 - Slipway Lease", "4"), ("Slipway Lease", None)])
def test_a_known_start_gets_its_item_from_a_number_with_a_title(title, item):
    assert starts_on_pages(FRONT, [MEETING, title, SENTENCE]) == [(2, 0, item)]


def test_the_items_of_an_agenda_after_a_cover_are_no_papers():
    items = [SENTENCE, "Item 4 - Slipway Lease", SENTENCE, "6. Finance"]
    assert len(starts_on_pages([MEETING], items, listing=replace(LISTING, list_end=2))) == 1


def test_a_web_page_of_a_meeting_is_not_searched():
    layout = document(replace(page(1), items=list(map(item_of, [*FRONT, "*Slipway Lease", TABLE]))))
    layout.source.is_meeting_page = True
    assert not with_listed_starts(layout, [], LISTING)


def test_the_last_item_of_the_agenda_is_no_paper():
    assert starts_in([*FRONT[:-1], "*Ferry Timetable", TABLE]) == []


@pytest.mark.parametrize("source", ["outline", "notice"])
def test_bookmarked_papers_and_those_of_another_meeting_are_not_searched(source):
    assert starts_in([*FRONT, *CLOSED, "*Slipway Lease", SENTENCE], source) == [len(FRONT)]


@pytest.mark.parametrize(("minutes", "pages"), [(MINUTES, True), ("", True), ("", False)])
def test_each_planning_report_has_its_own_item_and_application(minutes, pages):
    front = agenda("3. Applications", "3.1 30/00123/FUL - Tanners Barn", "3.2 30/00456/FUL - Quay House", pages=pages)
    text = "{} Expires 4 June 2030\nProposal: A porch.\nLocation: {}\nRECOMMENDATION: That permission be {}.\n"
    first = text.format("3.1 30/00123/FUL", "Tanners Barn", "granted")
    pack = read(front, minutes, first, END, SIGNATURE, text.format("3.2 30/00456/FUL", "Quay House", "refused"))
    found = [(paper.agenda_item, case.site, case.outcome) for paper in pack.reports for case in paper.applications]
    assert found == [("3.1", "Tanners Barn", "granted"), ("3.2", "Quay House", "refused")]


def test_a_listed_report_starts_after_an_email():
    email = f"**Appendix A**\n**From:** A resident\n**Sent:** 4 June 2030\n**Subject:** Fees\nDear Sirs\n{SENTENCE}"
    front = agenda("3. Mooring Fees", "4. Slipway Lease")
    assert papers(front, report("MOORING FEES"), email, report("SLIPWAY LEASE")) == "report 3, appendix 3, report 4"


def test_a_workplan_is_the_work_plan():
    plan = "**Harbour Work Plan**\n|14 July 2030|10 November 2030|\r|-|-|\r|Fees|Dredging|"
    assert papers(agenda("3. Workplan"), MINUTES, plan) == "minutes 2, work_plan 3"


@pytest.mark.parametrize(("title", "item"), [("Plan", None), ("Work Plan", 3), ("Ferry", 3)])
def test_one_routine_word_does_not_put_a_report_beside_the_work_plan(title, item):
    plan = "**Ferry Work Plan**\n|14 July 2030|10 November 2030|\r|-|-|\r|Fees|Dredging|"
    found = papers(agenda("3. Ferry Workplan"), MINUTES, plan, report(title))
    assert found == f"minutes 2, work_plan 3, report {item}"


def test_one_routine_word_may_name_the_only_paper_of_an_item():
    assert papers(agenda("3. Ferry Plan", "4. Lamps"), MINUTES, report("Plan")) == "minutes 2, report 3"


def test_a_summons_to_the_council_of_this_borough_names_the_body():
    summons = "You are summoned to a Meeting of the Council of this Borough which will be held on 9 July 2030 at 7 pm."
    assert read(summons, "## Agenda", "1. Apologies", "2. Minutes").meeting.committee == "Council"
