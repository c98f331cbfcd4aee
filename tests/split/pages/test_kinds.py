"""The kind of a run of pages, from its first pages."""

import pytest

from agendaparse.grammar.meetings.paper_words import CUES, _phrases, cues_in, has_cue
from agendaparse.grammar.tables.plan_columns import names_plan
from agendaparse.split.pages.first_pages import is_appendix
from agendaparse.split.pages.kinds import kinds_of, likely_kinds
from tests.extractors.front_sheets import paper_of
from tests.split.build import AGENDA, MINUTES, REPORT, TEXT, page, starts_paper, table


@pytest.mark.parametrize(
    ("texts", "first", "title", "kind"),
    [
        pytest.param(AGENDA, True, None, "front_sheet", id="agenda"),
        pytest.param(
            ("Notice of meeting", "You are hereby summoned to a meeting", "A G E N D A", "1. Apologies"),
            True,
            None,
            "front_sheet",
            id="summons",
        ),
        pytest.param(
            (
                *("A meeting of the Housing Committee will be held in the Town Hall", "BUSINESS"),
                *("Sederunt and Apologies", "Minute of Meeting of 14 March", "Grants (Pages 3 - 5)"),
            ),
            True,
            None,
            "front_sheet",
            id="a notice of a meeting is not its minutes",
        ),
        pytest.param(
            (
                "Alder Planning Committee Minutes 10 October 2012",
                "Chairman: Councillor Ash",
                "RESOLVED: That it be noted.",
            ),
            True,
            None,
            "minutes",
            id="minutes with their date in the title",
        ),
        pytest.param(
            (
                *("Council Meeting", "Table of Contents", "No", "Item", "Decisions", "Apologies", "Minutes", "Finance"),
                "Minutes of the Meeting of Alder Borough Council held in the Town Hall on 3 March 2020",
                *("Present:", "Councillors Ash and Elm", "1. Apologies"),
            ),
            True,
            None,
            "minutes",
            id="minutes after their contents",
        ),
        pytest.param(
            ("Parks", "Report to: Parks Committee", "Date: 4 May 2032", "Report of: Head of Parks", "Recommendations"),
            True,
            None,
            "report",
            id="report with addressee and author",
        ),
        pytest.param(
            ("Rhaglen", "Aelodaeth", "1. Ymddiheuriadau", "2. Cofnodion (Tudalennau 1 - 4)"),
            True,
            None,
            "front_sheet",
            id="rhaglen",
        ),
        pytest.param(
            ("Cofnodion y cyfarfod a gynhaliwyd", "Presennol: Y Cynghorydd Huws", "Penderfynwyd derbyn y cofnodion."),
            False,
            None,
            "minutes",
            id="cofnodion",
        ),
        pytest.param(MINUTES, False, None, "minutes", id="minutes"),
        pytest.param(MINUTES, True, None, "minutes", id="standalone minutes"),
        pytest.param(
            ("PLANNING COMMITTEE", "At a meeting of the Planning Committee held on 4 May", "Present:", "It was agreed"),
            True,
            None,
            "minutes",
            id="minutes without the word",
        ),
        pytest.param(REPORT, False, None, "report", id="report"),
        pytest.param(REPORT, True, None, "report", id="standalone report"),
        pytest.param(
            ("From: Head of Parks", "To: Cabinet, 4 May 2032", "Subject: The green", "Classification: Unrestricted"),
            False,
            None,
            "report",
            id="report from and to",
        ),
        pytest.param(
            ("Work Programme 2032/33", "4 May 2032", "Budget monitoring"), False, None, "work_plan", id="work plan"
        ),
        pytest.param(("Budget monitoring", "4 May"), False, "Work Plan", "work_plan", id="work plan by its bookmark"),
        pytest.param(
            (*REPORT[:4], "The forward plan is attached", "Date: 4 May"), False, None, "report", id="report on a plan"
        ),
        pytest.param(
            ("Dear Member", "CABINET", "Enclosed is a supplementary agenda pack", "Yours sincerely"),
            True,
            None,
            "supplement_letter",
            id="covering letter",
        ),
        pytest.param(
            ("Dear Member", "Enclosed is a supplementary agenda pack", "Yours sincerely"),
            False,
            None,
            "other",
            id="a letter inside a pack",
        ),
        pytest.param(
            ("Notice of Motion", "Proposed by: Mr Broom", "Seconded by: Ms Hemlock"), False, None, "other", id="motion"
        ),
        pytest.param(
            ("Cabinet", "Date: Monday 3 June 2024 Time: 10.00 am Venue: The Hall", "PART I", "Apologies", "Budget"),
            *(True, None, "front_sheet"),
            id="agenda without its heading",
        ),
        pytest.param(
            (
                "Report of the Head of Parks to Cabinet, 4 May 2032",
                "The Green",
                "1. Purpose",
                "2. Recommendations",
                "3. Background",
                "4. Financial implications",
                "5. Background papers",
            ),
            *(False, None, "report"),
            id="report with numbered headings",
        ),
        pytest.param(
            ("The Green Strategy", "1. Purpose", "2. Background", "3. Financial implications", "4. Appendices", "Date"),
            *(False, None, "other"),
            id="a strategy with numbered headings is not a report",
        ),
        pytest.param(TEXT, False, None, "other", id="text"),
        pytest.param((), False, None, "other", id="nothing"),
    ],
)
def test_kind(texts: tuple[str, ...], first: bool, title: str | None, kind: str) -> None:
    assert kinds_of([page(1, *texts)], first=first, title=title)[0][0] == kind


@pytest.mark.parametrize(
    ("texts", "title", "expected"),
    [
        (("Appendix A", "Flood map"), None, True),
        (("Annexe 2", "Costs"), None, True),
        (("Atodiad 1",), None, True),
        (("Schedule 2", "Fees"), None, True),
        (("Schedule of Payments",), None, False),
        (TEXT, "Appendix B - Costs", True),
        (TEXT, "4 - Annex 1", True),
        (TEXT, "Costs", False),
        (TEXT, None, False),
        (("Appendices: Appendix A is attached",), None, False),
        (("Appendix A - Map", "Appendix B - Costs", "Appendix C - Risks"), None, False),  # a list of them
    ],
)
def test_appendix(texts: tuple[str, ...], title: str | None, expected: bool) -> None:
    assert is_appendix([page(1, *texts)], title) is expected


def test_an_appendix_by_its_running_head() -> None:
    assert is_appendix([page(1, *TEXT, running_head="Appendix 1")], None)


def test_a_running_head_after_the_title_page_of_its_appendix_starts_no_paper() -> None:
    titled = page(2, "The Strategy", heading="Appendix A")
    headed = page(3, *TEXT, running_head="Appendix A - The Strategy")
    assert starts_paper(titled, page(1, *TEXT))
    assert not starts_paper(headed, titled)
    assert starts_paper(page(4, *TEXT, running_head="Appendix B - Costs"), headed)


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Work Plan", True),
        ("Committee Work Programme 2032/33", True),
        ("Forward Plan of Key Decisions", True),
        ("Local Plan", False),
        ("Plan of the site", False),
    ],
)
def test_work_plan_titles(title: str, expected: bool) -> None:
    assert names_plan(title) is expected


class TestPaperStarts:
    """Pages that look like the first of a document."""

    @pytest.mark.parametrize(
        ("texts", "expected"),
        [
            (REPORT, True),
            (MINUTES, True),
            (("Appendix A", "Map"), True),
            (TEXT, False),
        ],
    )
    def test_by_its_first_blocks(self, texts: tuple[str, ...], expected: bool) -> None:
        assert starts_paper(page(2, *texts), page(1, *TEXT)) is expected

    def test_a_page_whose_number_continues_starts_no_paper(self) -> None:
        assert not starts_paper(page(2, *REPORT, own=2), page(1, *TEXT, own=1))
        assert starts_paper(page(2, *REPORT, own=1), page(1, *TEXT, own=4))
        assert starts_paper(page(3, *MINUTES, own=3), page(2, *MINUTES, own=2))  # of the next meeting that evening

    def test_a_continued_running_head_starts_no_appendix(self) -> None:
        before = page(1, *TEXT, running_head="Appendix 1")
        assert not starts_paper(page(2, *TEXT, running_head="Appendix 1"), before)
        assert starts_paper(page(2, *TEXT, running_head="Appendix 2"), before)


@pytest.mark.parametrize(
    ("texts", "starts"),
    [
        (("Streets Committee", "4 November 2031", "Winter gritting", "1. Purpose of report", "To agree."), True),
        (("Streets Team 4 November 2031", "Gritting", "Report of the Head of Streets", "Recommendation"), True),
        (("Staff report - 4 November 2031 - page 3", "Recommendation", "That the routes be agreed."), False),
        (("The routes were agreed on 4 November 2031.", "Summary", "The Committee met."), False),
    ],
)
def test_a_report_may_start_without_labels(texts: tuple[str, ...], starts: bool) -> None:
    assert starts_paper(page(2, *texts), page(1, *TEXT)) is starts


def test_a_repeated_title_block_starts_no_paper() -> None:
    head = ("Streets Committee", "Date: 4 May 2031", "Subject: Gritting", "Report of: Head of Streets", "Ward: All")
    assert starts_paper(page(2, *head, "Purpose of Report"), page(1, "Summary"))
    assert not starts_paper(page(2, *head, "Purpose of Report"), page(1, *head, "Summary"))


@pytest.mark.parametrize(("last", "starts"), [("7.1", False), ("2.1", True)])
def test_a_page_whose_paragraph_numbers_continue_starts_no_paper(last: str, starts: bool) -> None:
    before, after = page(1, "The roads are salted."), page(2, "Decision", *REPORT)
    before.items[0].label, after.items[0].label = last, "8.0"  # type: ignore[union-attr]
    assert starts_paper(after, before) is starts


def test_a_plan_with_a_form_for_each_decision_is_one_paper() -> None:
    labels = ("Title", "Decision maker", "Date of decision", "Key decision", "Lead officer")
    first, second = (page(number) for number in (1, 2))
    for one in (first, second):
        one.items = [table(*((label, f"{label} {one.number}") for label in labels))]
    assert starts_paper(second, page(1, *TEXT))
    assert not starts_paper(second, first)


@pytest.mark.parametrize(
    ("head", "kind"),
    [
        (("Committee: Parks Committee", "Date of meeting: 4 May 2032"), "minutes"),
        (("Decision taken by: Head of Parks", "Date of decision: 4 May 2032"), "report"),
    ],
)
def test_decisions_of_a_body_are_minutes_and_those_of_one_person_a_report(head: tuple[str, ...], kind: str) -> None:
    decided = ("Item 6: Trees", "Decision: That a tree be planted.", "Reason: Shade is wanted.")
    assert list(likely_kinds([page(1, "Alder Borough Council", "Decision Notice", *head, *decided)], first=True)) == [
        kind
    ]


def test_the_column_headers_of_an_agenda_are_not_a_title_block() -> None:
    texts = ("Item No.", "Title", "Page No.", "6. Budget", "7. Work Programme", "Date: 4 May 2031")
    assert not starts_paper(page(2, *texts), page(1, *AGENDA))


OPENING = "1. Call to Order\n2. Roll Call\n3. Approval of Minutes\n"
BUSINESS = (
    "4. Pier\nFrom: Ann Ash\nRecommendation: Approve the contract.\nFinancial Implications: None\nContact: Bob Elm\n"
)


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("City Council Meeting Agenda\nMay 6, 2031\n" + OPENING + 6 * BUSINESS, "front_sheet"),
        ("Harbour Group\n6 May 2031\nAttendees: Ann Ash\nMinutes: Cy Oak\nAgenda\n" + OPENING, "front_sheet"),
        (
            "Harbour Group\n6 May 2031\nAttendees: Ann Ash\nAgenda\n1. Welcome\nAnn welcomed everyone.\n"
            "2. Minutes\nThey were approved.",
            "minutes",
        ),
    ],
)
def test_an_agenda_is_known_by_its_title_and_its_usual_items(text: str, kind: str) -> None:
    assert next(iter(likely_kinds(paper_of(text).pages, first=True))) == kind


def test_every_phrase_of_a_cue_passes_the_test_for_its_keywords() -> None:
    for cue, phrases in CUES.items():
        for phrase in _phrases(phrases):
            text = " ".join(word.replace("#", "7").replace("'", "’") for word in phrase if word not in "^$").upper()
            assert has_cue(text, cue) == (cue in cues_in(text)), text
