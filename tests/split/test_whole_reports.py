"""A report is not lost or cut because of its title, its lists, its bookmarks or what it encloses."""

import pytest

import agendaparse
from agendaparse.split.starts import outline_starts
from tests.split.build import AGENDA, REPORT, document, page, split
from tests.split.inner_papers import parse

SENTENCE = "The wall was surveyed in the spring, and it needs repair."
ASKS = "# Recommendations\nCabinet is asked to approve the harbour budget."


def top(title="Harbour Budget", body="Cabinet", date="4 June 2030"):
    return f"Report to: {body}\nDate: {date}\nTitle: {title}\nReport of: Director of Place\nKey Decision: Yes"


def kinds(pack):
    return [(section.kind, section.first_page) for section in pack.sections]


def test_a_report_about_minutes_is_a_report():
    text = """**MINUTES OF THE FERRY BOARD: OFFICER RESPONSE**

**Harbour Committee - 4 June 2030**

Report of Director of Place

Status: For Decision

Key Decision: No

**Recommendation:** That the response be approved.

### Background

- 1 At its meeting on 3 April 2030 Cabinet decided as follows.

Resolved: That officers respond to the Board.
"""
    pack = agendaparse.parse_text(text)
    assert (len(pack.reports), len(pack.minutes)) == (1, 0)


def test_minutes_that_start_with_a_recommendation_stay_minutes():
    text = f"# Minutes of the Cabinet\n{top()}\nPresent: Cllrs Ash and Elm\n{ASKS}\nRESOLVED that it be done."
    assert [section.kind for section in agendaparse.parse_text(text.replace("\n", "\n\n")).sections] == ["minutes"]


def test_minutes_that_start_with_the_apologies_stay_minutes():
    head = "# Minutes of the Cabinet\nDate: 4 June 2030\nCommittee: Cabinet\nSubject: Harbour\nAuthor: Clerk"
    business = f"# 1. Apologies\nNone were received.\n# 2. Harbour\n{SENTENCE}\n{ASKS}\nRESOLVED that it be done."
    assert kinds(parse(f"{head}\n{business}\nThe meeting closed at 8pm.")) == [("minutes", 1)]


@pytest.mark.parametrize("title", ["Harbour Budget", "Forward Plan of Key Decisions"])
def test_a_report_with_a_dated_table_is_no_work_plan(title):
    rows = "\n".join(f"| Berth {n} lease | Cabinet | {n} July 2030 | Jo Fir |" for n in range(1, 25))
    plan = f"| Decision | Decision maker | Date of decision | Lead officer |\n| --- | --- | --- | --- |\n{rows}"
    background = "\n".join(["# Background", *[SENTENCE] * 90])
    text = f"{top(title)}\nLead Officer: Jo Fir\n{background}\n{ASKS}".replace("\n", "\n\n")
    assert [report.title for report in agendaparse.parse_text(f"{text}\n\n{plan}").reports] == [title]


@pytest.mark.parametrize(
    "second",
    [
        f"# Part One: The Case for Change\n{SENTENCE}\n{ASKS}",
        f"# Ferry Papers\nF1 Fares\nF2 Timetable\n# Summary\n{SENTENCE}\n{ASKS}",
        f"Appendix 3 - Map\n# Summary\n{SENTENCE}\n{ASKS}",
        f"# Appendix 3 - Map\n# 1. Summary\n{SENTENCE}\n{ASKS}",
    ],
)
def test_a_list_of_appendices_on_the_title_page_ends_nothing(second):
    first = f"{top()}\n# Appendices\nAppendix 1 - Savings\nAppendix 2 - Fees"
    assert kinds(parse(first, second)) == [("report", 1)]


@pytest.mark.parametrize(
    ("second", "expected"),
    [
        ("# Ferry Papers\nF1 Fares\nF2 Timetable", []),
        ("# Ferry Papers\nAppendix F1 - Fares\nAppendix F2 - Timetable", []),
        (f"# A Sound Wall\n{SENTENCE}", [("appendix", 2)]),
    ],
)
def test_a_list_of_appendices_goes_on_under_a_subheading(second, expected):
    first = f"{top()}\n{ASKS}\n# Appendices\n# Pier Papers\nP1 Savings\nP2 Fees"
    assert kinds(parse(first, second))[1:] == expected


ENCLOSURES = {
    "the report that another body had": f"{top('The Harbour Budget', 'Audit Committee', '2 May 2030')}\n{ASKS}",
    "an assessment": f"# Equality Analysis\nTitle: Fees\nAuthor: Bo Elm\nDate: 2 May 2030\n# Summary\n{SENTENCE}",
    "a statement": "# Section 25 Report of the Chief Finance Officer\n# 1. Introduction\n"
    "This report gives my opinion of the estimates.\n# 2. Recommendation\nCouncil is asked to have regard to it.",
    "an assessment that recommends": "# Equality Impact Assessment\nTitle: Fees\nLead officer: Bo Elm\n"
    f"Date: 2 May 2030\n# Summary\n{SENTENCE}\n# Recommendations\nThe change should go ahead.",
    "a study": f"Subject: State of the Pier\nPrepared by: Quay Surveys Ltd\nDate: 2 May 2030\n# Summary\n{SENTENCE}\n"
    "# Recommendations\nThe piles should be replaced.",
}


@pytest.mark.parametrize("enclosure", ENCLOSURES.values(), ids=ENCLOSURES)
def test_what_a_lone_report_encloses_is_no_report(enclosure):
    first = f"{top()}\n{ASKS}\n# Appendices\nAppendix 1 - Earlier papers\nAppendix 2 - Evidence"
    assert kinds(parse(first, enclosure)) == [("report", 1), ("appendix", 2)]


@pytest.mark.parametrize(
    ("later", "kind"),
    [
        (f"Subject: Lights\nFrom: Head of Parks\nTo: All staff\nWards: Quay\n# Summary\n{SENTENCE}", "appendix"),
        (f"To: Audit Committee\nSubject: Lamp Posts\nFrom: Town Clerk\nMeeting date: 2 July 2030\n{ASKS}", "report"),
    ],
)
def test_behind_the_listed_appendices_only_a_report_to_a_committee_is_one(later, kind):
    first = f"{top()}\n{ASKS}\n# Appendices\nAppendix 1 - Evidence"
    assert kinds(parse(first, f"# Appendix 1\n{SENTENCE}", later))[-1] == (kind, 3)


@pytest.mark.parametrize("date", ["4 June 2030", "2 May 2030"])
def test_a_report_on_another_subject_stays_a_report(date):
    first = f"{top()}\n{ASKS}\n# Appendices\nAppendix 1 - Savings"
    assert kinds(parse(first, f"{top('Lamp Posts', date=date)}\n{ASKS}")) == [("report", 1), ("report", 2)]


@pytest.mark.parametrize(
    ("bookmark", "texts", "is_file"),
    [
        ("2. The Survey", (SENTENCE, "2. The Survey"), False),
        ("The Survey", (SENTENCE, "The Survey"), False),
        ("The Survey", ("and so the wall was seen again at low water.", "The Survey"), False),
        ("Financial Implications", ("Financial Implications", SENTENCE), False),
        ("9. Background Documents", (SENTENCE,), False),
        ("The Survey", ("The Survey", SENTENCE), True),
        ("2. The Survey", (SENTENCE,), True),
        ("Executive Summary", ("Appendix A", "Executive Summary", SENTENCE), True),
        ("Flood Relief", (SENTENCE, *REPORT), True),
    ],
)
def test_the_bookmark_of_a_heading_starts_no_paper(bookmark, texts, is_file):
    pages = [page(1, *AGENDA), page(2, *REPORT, stamp=1, item="1"), page(3, *texts, stamp=2)]
    outline = [("Agenda", 0, 1), ("1 Flood Relief", 0, 2), (bookmark, 1, 3)]
    papers = split(document(*pages, outline=outline), {"1": (1, 2)}).papers
    assert (3 in [paper.first_page for paper in papers]) == is_file


@pytest.mark.parametrize(("last", "expected"), [((SENTENCE, "Costs"), []), (("Costs", SENTENCE), [3, 4])])
def test_a_title_between_a_report_and_one_of_its_headings_is_a_heading(last, expected):
    pages = [page(1, *AGENDA), page(2, *REPORT, item="1"), page(3, "The Survey", SENTENCE), page(4, *last)]
    outline = [("Agenda", 0, 1), ("1 Flood Relief", 0, 2), ("The Survey", 1, 3), ("Costs", 1, 4)]
    assert [paper.first_page for paper in split(document(*pages, outline=outline), {}).papers[2:]] == expected


@pytest.mark.parametrize(("pages", "needs_review"), [(1, False), (3, True)])
def test_several_pages_without_a_record_need_review(pages, needs_review):
    pack = parse(*(f"The swifts came back {'very ' * n}early this year." for n in range(pages)))
    assert pack.quality.needs_review == needs_review


def test_an_addendum_to_a_report_is_a_report():
    pack = parse(f"# Addendum to Harbour Report 2030-31\n{SENTENCE}")
    assert [report.title for report in pack.reports] == ["Addendum to Harbour Report 2030-31"]


@pytest.mark.parametrize(
    ("first", "kind"), [("1. This report sets out the harbour budget for the year.", "report"), (SENTENCE, "other")]
)
def test_prose_without_a_title_page_is_a_report_if_it_says_so(first, kind):
    paragraphs = [f"{number}. {SENTENCE} {SENTENCE} {SENTENCE}" for number in range(2, 6)]
    text = "\n".join([first, *paragraphs, "# Financial Implications", f"6. {SENTENCE}"])
    assert kinds(parse(text)) == [(kind, 1)]


@pytest.mark.parametrize("last", ["Equality Impact Assessment", "Risk Assessment", "Legal Advice", "Executive Summary"])
def test_a_file_that_is_named_like_a_heading_keeps_itself_and_those_before_it(last):
    pages = [page(1, *AGENDA), page(2, *REPORT, item="1"), page(3, "The Survey", SENTENCE), page(4, last, SENTENCE)]
    outline = [("Agenda", 0, 1), ("1 Flood Relief", 0, 2), ("The Survey", 1, 3), (last, 1, 4)]
    assert [paper.first_page for paper in split(document(*pages, outline=outline), {}).papers[2:]] == [3, 4]


def test_a_letterhead_above_the_title_of_a_file_is_no_text():
    pages = [page(1, *AGENDA), page(2, *REPORT, item="1"), page(3, "Quay Surveys Ltd.", "The Survey", SENTENCE)]
    outline = [("Agenda", 0, 1), ("1 Flood Relief", 0, 2), ("The Survey", 1, 3)]
    assert split(document(*pages, outline=outline), {}).papers[-1].first_page == 3


@pytest.mark.parametrize(
    ("first", "bookmark", "texts", "is_paper"),
    [
        (REPORT, "2. The Survey", (SENTENCE, "2. The Survey"), False),
        (REPORT, "The Survey", (SENTENCE, "The Survey"), False),
        (REPORT, "The Survey", ("The Survey", SENTENCE), True),
        (REPORT, "The Survey", (SENTENCE,), True),
        (REPORT, "Lamp Posts", (SENTENCE, "Lamp Posts"), True),
        (REPORT, "2. New Lamp Posts", (SENTENCE, "2. New Lamp Posts"), True),
        (REPORT, "Appendix A", (SENTENCE, "Appendix A"), True),
        ((SENTENCE,), "The Survey", (SENTENCE, "The Survey"), True),
    ],
)
def test_a_bookmark_of_the_top_level_may_be_a_heading_of_a_report(first, bookmark, texts, is_paper):
    outline = [("Agenda", 0, 1), ("1 Flood Relief", 0, 2), (bookmark, 0, 3)]
    layout = document(page(1, *AGENDA), page(2, *first), page(3, *texts), outline=outline)
    starts = outline_starts(layout, {"1": "Flood Relief", "2": "Lamp Posts"})
    assert (3 in [start.page for start in starts]) == is_paper


@pytest.mark.parametrize(("first", "pages"), [("1. Purpose of Report", []), ("1. Flood Relief", [1, 2, 3])])
def test_the_numbered_bookmarks_of_a_stamped_report_are_no_items(first, pages):
    outline = [(first, 0, 1), ("2. The Survey", 0, 2), ("3. Costs", 0, 3)]
    layout = document(page(1, *REPORT, item="1"), page(2, "2. The Survey"), page(3, "3. Costs"), outline=outline)
    assert [start.page for start in outline_starts(layout)] == pages


@pytest.mark.parametrize(
    ("sentence", "second", "count"),
    [
        (f"# Summary\n{SENTENCE}", f"# A Word from the Leader\n{SENTENCE}\n{ASKS}", 1),
        ("This is a key decision because it affects two wards.", f"# The Harbour\n{SENTENCE}\n{ASKS}", 1),
        (f"# Summary\n{SENTENCE}", f"# A Sound Wall\n{SENTENCE}", 2),
        (ASKS, f"# A Sound Wall\n{SENTENCE}\n# Costs\n{SENTENCE}\n# Recommendations\nReplace the piles.", 2),
    ],
)
def test_a_title_page_with_a_sentence_goes_on_to_its_recommendations(sentence, second, count):
    first = f"{top()}\n{sentence}\n# Appendices\nAppendix 1 - Savings\nAppendix 2 - Fees"
    assert len(parse(first, second).sections) == count


@pytest.mark.parametrize(("title", "count"), [("Harbour Dredging Contract", 1), ("Ferry Fares Review", 2)])
def test_a_timetable_above_the_repeated_title_starts_no_paper(title, count):
    text = f"""Harbours Committee

4 June 2030

Harbour Dredging Contract

Report of: Director of Place

Wards affected: All

Recommendations

1. That the contract be awarded to the lowest tenderer.

2. That the cost be met from the reserve.

Timetable

Meeting    Date

Harbours Committee    4 June 2030

Council    17 July 2030

{title}

1. INTRODUCTION AND BACKGROUND

1.1 {SENTENCE}"""
    assert len(agendaparse.parse_text(text).sections) == count
