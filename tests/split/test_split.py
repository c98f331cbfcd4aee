"""The split: papers, the sources of their starts, and disagreements between those."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agendaparse import parse
from agendaparse.document import Block, PageLayout
from agendaparse.split import Paper
from agendaparse.split.paging import infer_printed_pages
from agendaparse.split.sources import second_paper
from agendaparse.split.starts import Start
from tests.split.build import (
    AGENDA,
    MINUTES,
    REPORT,
    TEXT,
    block,
    document,
    front_paper,
    page,
    split,
    starts_paper,
    table,
)

Ranges = dict[str, tuple[int, int]]


def summary(papers: list[Paper]) -> list[tuple[str, str | None, int, int]]:
    """The kind, agenda item and PDF pages of each paper."""
    return [(p.kind, p.agenda_item, p.first_page, p.last_page) for p in papers]


def pack() -> list[PageLayout]:
    """Covering pages, minutes under item 1, a report with an appendix under item 5, a blank verso after each paper."""
    return [
        page(1, *AGENDA),
        page(2),
        page(3, *MINUTES, stamp=1, item="1"),
        page(4, notice=True),
        page(5, *REPORT, stamp=3, item="5", heading="Flood Relief"),
        page(6, *TEXT, stamp=4, item="5"),
        page(7, "Appendix A", stamp=5, item="5"),
        page(8, notice=True),
    ]


RANGES: Ranges = {"1": (1, 2), "5": (3, 6)}
OUTLINE = [("Agenda", 0, 1), ("1 Minutes", 0, 3), ("5 Flood Relief", 0, 5), ("Appendix A", 1, 7)]
ALL_PAPERS = [
    ("front_sheet", None, 1, 2),
    ("minutes", "1", 3, 3),
    ("blank", None, 4, 4),
    ("report", "5", 5, 6),
    ("appendix", "5", 7, 7),
    ("blank", None, 8, 8),
]


class TestSourcesOfStarts:
    """Each of the four sources alone, and all together."""

    def test_all_sources_together(self) -> None:
        result = split(document(*pack(), outline=OUTLINE), RANGES)
        assert summary(result.papers) == ALL_PAPERS
        assert result.notes == []
        report, appendix = result.papers[3], result.papers[4]
        assert (report.title, report.bookmarked) == ("Flood Relief", True)
        assert appendix.parent is report

    def test_outline_alone(self) -> None:
        pages = pack()
        for one in pages:
            one.printed_number = one.stamped_item = None
        assert summary(split(document(*pages, outline=OUTLINE), {}).papers) == ALL_PAPERS

    def test_stamps_alone(self) -> None:
        """Stamps separate items. The papers of one item are separated by their title blocks."""
        assert summary(split(document(*pack()), {}).papers) == ALL_PAPERS

    def test_ranges_alone(self) -> None:
        pages = pack()
        for one in pages:
            one.stamped_item = None
        assert summary(split(document(*pages), RANGES).papers) == ALL_PAPERS

    def test_title_blocks_alone(self) -> None:
        pages = [page(1, *MINUTES), page(2, *TEXT), page(3, *REPORT), page(4, *TEXT)]
        assert [(p.kind, p.first_page, p.last_page) for p in split(document(*pages), {}).papers] == [
            ("minutes", 1, 2),
            ("report", 3, 4),
        ]

    def test_bookmarks_of_headings_start_no_paper(self) -> None:
        """Other publishers bookmark the headings of an attachment."""
        outline = [("1. Introduction", 0, 1), ("2. Background", 0, 2), ("3. Costs", 0, 3)]
        pages = [page(1, *REPORT), page(2, *TEXT), page(3, *TEXT)]
        assert len(split(document(*pages, outline=outline), {}).papers) == 1

    @pytest.mark.parametrize(
        "outline",
        [
            [("00 Agenda 14 October", 0, 1), ("01 Minutes", 0, 3), ("05 Flood Relief", 0, 5), ("05a Appendix A", 0, 7)],
            [("Minutes of 1 July", 0, 3), ("Flood Relief", 0, 5)],
        ],
        ids=["file names", "titles of items"],
    )
    def test_bookmarks_of_concatenated_files(self, outline: list[tuple[str, int, int]]) -> None:
        pages = pack()
        for one in pages:
            one.printed_number = one.stamped_item = None
        titles = {"1": "Minutes of 1 July", "5": "Flood Relief"}
        assert summary(split(document(*pages, outline=outline), {}, titles).papers) == ALL_PAPERS

    def test_papers_headed_with_item_or_title(self) -> None:
        pages = [
            page(1, *AGENDA),
            page(2, "Planning Committee", "Agenda Item No:", "4", "Something decided here"),
            page(3, *TEXT),
            page(4, "Letting of the Old Mill", "A page of figures."),
        ]
        result = split(document(*pages), {}, {"4": "Other business", "5": "Letting of the Old Mill"})
        found = [(p.agenda_item, p.first_page, p.last_page) for p in result.papers]
        assert found == [(None, 1, 1), ("4", 2, 3), ("5", 4, 4)]

    def test_a_page_of_the_agenda_that_names_an_item_starts_no_paper(self) -> None:
        front = page(1, "Harbour Committee", "Agenda", "1. Apologies for absence", "2. Minutes", "3. Harbour Byelaws")
        continued = page(2, "Harbour Byelaws", "4. Flood Relief")
        for line in continued.items:
            line.pages = (2,)
        assert [p.first_page for p in split(document(front, continued, page(3, *REPORT)), {}).papers] == [1, 3]
        paper = page(2, "Harbour Byelaws", "Urgent matters")
        assert [p.first_page for p in split(document(front, paper, page(3, *REPORT)), {}).papers] == [1, 2, 3]

    def test_a_paper_of_an_item_needs_two_features_of_a_report(self) -> None:
        texts = ("Item 4", "Letting of the Mill", "Report of the Steward", "Recommendation: that it be let")
        result = split(document(page(1, *AGENDA), page(2, *texts), page(3, *TEXT), page(4, "Item 5", texts[1])), {})
        assert summary(result.papers)[1:] == [("report", "4", 2, 3), ("other", "5", 4, 4)]

    def test_a_heading_that_repeats_its_own_item_starts_no_paper(self) -> None:
        result = split(
            document(page(1, *AGENDA), page(2, "Item 4", "Letting of the Mill"), page(3, "Item 4", *TEXT)), {}
        )
        assert summary(result.papers)[1:] == [("other", "4", 2, 3)]

    def test_page_numbers_that_start_after_the_front_sheet_are_printed_pages(self) -> None:
        minutes = (
            "Drains Committee",
            "4 June 2031",
            "Members present: Cllr Ash and Cllr Birch",
            "Resolved: to note it.",
        )
        pages = [page(1, *AGENDA), page(2, *minutes, own=1), page(3, *REPORT, own=2), page(4, *TEXT, own=3)]
        pages = infer_printed_pages(document(*pages)).pages
        assert [one.printed_number for one in pages] == [None, "1", "2", "3"]
        assert [p.first_page for p in split(document(*pages), {}).papers] == [1, 2, 3]

    def test_papers_start_after_closed_minutes_a_listed_appendix_and_a_placeholder(self) -> None:
        """None of these pages has a title block; the agenda and the previous page show where they start."""
        titles = {"3": "Minutes of the last meeting", "5": "Letting of the Old Mill"}
        pages = [
            page(1, *AGENDA),
            page(2, *MINUTES, "The meeting closed at 9.05 pm."),
            page(3, "Chair ............"),
            page(4, *REPORT, "Letting of the Old Mill", "Appendix 1 - Plan of the mill and its yard"),
            page(5, "Plan of the mill and its yard", "Drawn to a scale of 1:100."),
            page(6, "Document is Restricted", "By virtue of paragraph(s) 3 of Part 1 of Schedule 12A."),
        ]
        assert summary(split(document(*pages), {}, titles).papers)[1:] == [
            ("minutes", "3", 2, 3),
            ("report", "5", 4, 4),
            ("appendix", "5", 5, 5),
            ("other", None, 6, 6),
        ]

    @pytest.mark.parametrize(
        ("heading", "item"),
        [("Report on 30/00418/OUT", "5b"), ("List of Payments - October", "6"), ("Grant Applications 2031", "7")],
    )
    def test_papers_are_assigned_by_their_title_or_reference(self, heading: str, item: str) -> None:
        titles = {"5b": "30/00418/OUT - Priory Farm", "6": "Payments", "7": "Grant Applications"}
        pages = [page(1, *AGENDA), page(2, "A list.", heading="Appendix A"), page(3, notice=True)]
        pages.append(page(4, *TEXT, heading=heading))
        assert split(document(*pages), {}, titles).papers[-1].agenda_item == item

    def test_each_one_page_schedule_is_a_paper(self) -> None:
        """After the minutes come three pages, each with a heading and a table."""
        titles = {"3": "Minutes of the last meeting", "5": "Planning", "6": "Finance"}
        pages = [page(1, *AGENDA), page(2, *MINUTES, "The meeting closed at 9.05 pm.")]
        for number, heading in enumerate(("Planning Applications", "Schedule of Payments", "Bank Reconciliation"), 3):
            pages.append(page(number, heading=heading))
            pages[-1].items.append(table(("Ref", "Sum"), ("1", "£2")))
        found = split(document(*pages), {}, titles).papers[2:]
        assert [(p.kind, p.agenda_item, p.title) for p in found] == [
            ("other", "5", "Planning Applications"),
            ("other", None, "Schedule of Payments"),
            ("other", None, "Bank Reconciliation"),
        ]

    def test_a_pack_outline_without_an_agenda_entry(self) -> None:
        outline = [("5 Flood Relief", 0, 1), ("6 Work Plan", 0, 2)]
        result = split(document(page(1, *REPORT), page(2, *TEXT), outline=outline, title="(Public Pack) Cabinet"), {})
        assert [p.agenda_item for p in result.papers] == ["5", "6"]

    @pytest.mark.parametrize("target", [None, 99])
    def test_bookmarks_without_a_valid_page_are_ignored(self, target: int | None) -> None:
        outline = [("Agenda", 0, 1), ("5 Flood Relief", 0, target)]
        assert summary(split(document(page(1, *AGENDA), page(2, *TEXT), outline=outline), {}).papers) == [
            ("front_sheet", None, 1, 2)
        ]


class TestStandalonePapers:
    """A file may hold just one paper of a pack."""

    @pytest.mark.parametrize(
        ("texts", "kind"), [(AGENDA, "front_sheet"), (MINUTES, "minutes"), (REPORT, "report"), (TEXT, "other")]
    )
    def test_one_paper(self, texts: tuple[str, ...], kind: str) -> None:
        assert summary(split(document(page(1, *texts), page(2, *TEXT)), {}).papers) == [(kind, None, 1, 2)]

    def test_page_ranges_of_a_standalone_front_sheet_are_not_checked(self) -> None:
        result = split(document(page(1, *AGENDA), page(2, *TEXT)), {"1": (1, 14), "3": (15, 30)})
        assert summary(result.papers) == [("front_sheet", None, 1, 2)]
        assert result.notes == []

    def test_empty_pages_belong_to_their_document(self) -> None:
        assert summary(split(document(page(1, *AGENDA), page(2), page(3, *TEXT)), {}).papers) == [
            ("front_sheet", None, 1, 3)
        ]

    def test_a_page_with_a_blank_notice_is_a_separate_section(self) -> None:
        result = split(document(page(1, *TEXT), page(2, notice=True), page(3, *TEXT)), {})
        assert [p.kind for p in result.papers] == ["other", "blank", "other"]

    def test_an_empty_page_alone(self) -> None:
        assert summary(split(document(page(1)), {}).papers) == [("other", None, 1, 1)]

    def test_a_source_without_pages(self) -> None:
        (paper,) = split(document(page(1, *MINUTES, heading="Minutes")), {}).papers
        assert (paper.kind, paper.title) == ("minutes", "Minutes")


def test_a_supplement() -> None:
    letter = ("Dear Member", "Enclosed is a supplementary agenda pack", "Yours sincerely")
    pages = [page(1, *letter), page(2, *REPORT, stamp=151, item="9"), page(3, *TEXT, stamp=152, item="9")]
    outline = [("Agenda", 0, 1), ("9 Budget", 0, 2)]
    assert summary(split(document(*pages, outline=outline), {}).papers) == [
        ("supplement_letter", None, 1, 1),
        ("report", "9", 2, 3),
    ]


class TestReconciling:
    """The agenda's page ranges are compared with the pages on which each item's papers were found."""

    @pytest.mark.parametrize(
        ("ranges", "expected"),
        [
            pytest.param({"1": (1, 2), "5": (3, 6)}, [], id="agree"),
            pytest.param({"1": (1, 2), "5": (3, 5)}, [], id="the blank verso may be left out"),
            pytest.param({"1": (1, 1), "5": (3, 3)}, [], id="only start pages are printed"),
            pytest.param({"1": (1, 2), "5": (3, 9)}, ["ends before printed page 9"], id="beyond the document"),
            pytest.param({"1": (1, 2), "5": (4, 6)}, ["its papers are on printed pages 3 to"], id="begins later"),
            pytest.param({"1": (1, 2)}, ["Item 5 has papers here"], id="an item without pages"),
            pytest.param({"1": (1, 2), "4": (3, 6)}, ["for item 4", "Item 5 has papers"], id="another item"),
        ],
    )
    def test_notes(self, ranges: Ranges, expected: list[str]) -> None:
        result = split(document(*pack()), ranges)
        messages = [note.message for note in result.notes]
        assert all(note.code in ("page-range-mismatch", "paper-missing") and note.where for note in result.notes)
        assert len(messages) >= len(expected)
        assert all(any(part in message for message in messages) for part in expected)
        assert bool(messages) == bool(expected)

    def test_lettered_item_numbers_match_with_or_without_brackets(self) -> None:
        pages = [page(1, *AGENDA), page(2, *REPORT, stamp=1, item="5(b)"), page(3, *TEXT, stamp=2, item="5(b)")]
        assert split(document(*pages), {"5b": (1, 2)}).notes == []

    def test_an_item_is_reported_once(self) -> None:
        pages = [page(n, *TEXT, stamp=n, item="5" if n % 2 else "6") for n in range(1, 9)]
        messages = [note.message for note in split(document(*pages), {"6": (2, 8)}).notes]
        assert sum(message.startswith("Item 5 ") for message in messages) == 1

    def test_without_stamps_no_range_is_checked(self) -> None:
        assert split(document(page(1, *AGENDA)), {"5": (200, 100)}).notes == []


def test_front_paper() -> None:
    front = front_paper(document(*pack(), outline=OUTLINE))
    assert front is not None
    assert (front.kind, front.first_page, front.last_page) == ("front_sheet", 1, 2)
    assert front_paper(document(page(1, *MINUTES))) is None
    assert front_paper(document(page(1))) is None


def test_a_pack_may_start_with_a_blank_page() -> None:
    layout = document(page(1), page(2, *AGENDA), page(3, *MINUTES), outline=[("Agenda", 0, 2), ("2 Minutes", 0, 3)])
    front = front_paper(layout)
    assert front is not None
    assert front.last_page == 2
    assert [paper.kind for paper in split(layout, {}).papers][1:] == ["front_sheet", "minutes"]


def test_no_page_at_all() -> None:
    assert split(document(), {}).papers == []
    assert front_paper(document()) is None


ITEMS = st.none() | st.sampled_from(["1", "2", "5a", "12"])
OUTLINES = st.lists(
    st.tuples(
        st.sampled_from(["Agenda", "1 Minutes", "Appendix A", ""]), st.integers(0, 3), st.none() | st.integers(-1, 12)
    ),
    max_size=6,
)
NUMBERS = st.integers(-3, 50)
ANY_RANGES = st.dictionaries(st.sampled_from(["1", "2", "5a", "7"]), st.tuples(NUMBERS, NUMBERS), max_size=4)


@st.composite
def pages(draw: st.DrawFn) -> list[PageLayout]:
    count = draw(st.integers(1, 8))
    built = []
    for number in range(1, count + 1):
        texts = draw(st.sampled_from([(), TEXT, AGENDA, MINUTES, REPORT, ("Appendix A",), ("Dear Member",)]))
        built.append(
            page(
                number,
                *texts,
                stamp=draw(st.none() | st.integers(-5, 40)),
                item=draw(ITEMS),
                notice=not texts and draw(st.booleans()),
                own=draw(st.none() | st.integers(0, 5)),
            )
        )
    return built


@pytest.mark.release
@given(pages(), OUTLINES, ANY_RANGES)
@settings(max_examples=300)
def test_every_page_is_in_exactly_one_paper(
    built: list[PageLayout], outline: list[tuple[str, int, int | None]], ranges: Ranges
) -> None:
    layout = document(*built, outline=outline)
    front_paper(layout)
    result = split(layout, ranges)
    assert [p.number for paper in result.papers for p in paper.pages] == [p.number for p in built]
    assert all(paper.pages for paper in result.papers)
    assert all(paper.parent is None or paper.parent in result.papers for paper in result.papers)


class TestFalseStarts:
    """Pages inside a paper that resemble the first of another."""

    def test_numbered_bookmarks_that_share_pages_are_headings_even_with_a_stamp(self) -> None:
        outline = [("1. Purpose", 0, 1), ("2. Options", 0, 1), ("3. Costs", 0, 2), ("4. Risks", 0, 2)]
        assert len(split(document(page(1, *REPORT, item="7"), page(2, *TEXT), outline=outline), {}).papers) == 1

    def test_an_audit_trail_ends_its_report(self) -> None:
        trail = (
            "AUDIT TRAIL",
            "Report Author",
            "Ann Vale",
            "Dated",
            "Date final report sent",
            "Key Decision?",
            "Status",
        )
        assert summary(split(document(page(1, *REPORT), page(2, *trail)), {}).papers) == [("report", None, 1, 2)]

    def test_an_application_in_minutes_is_not_a_report(self) -> None:
        case = ("Application No: 31/00418/FUL", "Applicant: Ann Vale", "Proposal: A porch", "Location: 3 Mill Lane")
        assert summary(split(document(page(1, *MINUTES), page(2, *case)), {}).papers) == [("minutes", None, 1, 2)]

    def test_an_appendix_may_repeat_its_label_on_every_page(self) -> None:
        pages = [page(1, *REPORT), *(page(n, f"Appendix {label}", f"Table {n}") for n, label in enumerate("AAB", 2))]
        assert [p.first_page for p in split(document(*pages), {}).papers] == [1, 2, 4]


def test_a_distribution_list_belongs_to_no_item() -> None:
    pages = [*pack(), page(9, "Councillor Ash 1", heading="Distribution list")]
    papers = split(document(*pages, outline=[*OUTLINE, ("Open distribution list", 0, 9)]), RANGES).papers
    assert summary(papers)[-1] == ("other", None, 9, 9)


def test_the_cover_report_of_a_work_programme_is_a_report() -> None:
    cover = ("Committee: Parks", "Date: 4 May 2032", "Subject: Work Programme", "Report of: Scrutiny", "Recommendation")
    pages = [page(1, *AGENDA), page(2, *cover, stamp=1, item="6")]
    papers = split(document(*pages, outline=[("Agenda", 0, 1), ("6 Forward Work Programme", 0, 2)]), {}).papers
    assert papers[1].kind == "report"


def test_minutes_bound_into_the_front_sheets_file_are_a_paper() -> None:
    pages = [page(1, *AGENDA), page(2, *MINUTES), page(3, *REPORT, stamp=1, item="5")]
    papers = split(document(*pages, outline=[("Agenda", 0, 1), ("5 Flood Relief", 0, 3)]), {}).papers
    assert [paper.kind for paper in papers] == ["front_sheet", "minutes", "report"]


def test_a_heading_without_a_title_block_needs_a_break_in_the_page_numbers() -> None:
    heading = ("4 June 2031", "Minutes of a meeting of the Drains Committee")
    for own, starts in ((1, [1, 2]), (None, [1])):
        pages = [page(1, *REPORT), page(2, *heading[1:], heading=heading[0], own=own)]
        assert [p.first_page for p in split(document(*pages), {}).papers] == starts


PROSE = "The swings in three parks are near the end of their life. " * 3


@pytest.mark.parametrize(
    ("before", "first", "starts"),
    [
        ("The cost is met from reserves.", "Appendix 1. Action plan", True),
        ("Appendix 1 - Map", "Appendix 2 - Action plan", False),
        ("The cost is met from reserves.", "Appendix 1 sets out the cost of each scheme.", False),
    ],
)
def test_appendix_in_the_file_of_its_report(before: str, first: str, starts: bool) -> None:
    pages = [page(1, *AGENDA), page(2, *REPORT, before, item="5"), page(3, first, *TEXT)]
    papers = split(document(*pages, outline=[("Agenda", 0, 1), ("5 Flood Relief", 0, 2)]), {}).papers
    wanted = [("report", "5", 2, 2), ("appendix", "5", 3, 3)] if starts else [("report", "5", 2, 3)]
    assert summary(papers[1:]) == wanted


def test_briefing_addressed_to_the_meeting_is_the_report_of_its_item() -> None:
    briefing = page(2, "Housing Scrutiny Commission", "4 May 2031", PROSE, item="5", heading="Briefing: Play areas")
    layout = document(page(1, *AGENDA), briefing, outline=[("Agenda", 0, 1), ("5 Play areas", 0, 2)])
    assert summary(split(layout, {}).papers)[1] == ("report", "5", 2, 2)


def test_summons_with_long_questions_is_a_front_sheet() -> None:
    first = page(1, "To: each Member", "You are requested to attend a meeting on 4 May 2031.", "A G E N D A")
    for number in range(1, 9):
        first.items += [Block("heading", "Report on a question from a councillor", f"{number}."), block(PROSE * 4)]
    assert summary(split(document(first), {}).papers) == [("front_sheet", None, 1, 1)]


def test_advice_on_declaring_interests_is_not_a_report() -> None:
    advice = ("Declaring interests: questions to ask", *TEXT)
    pages = [page(1, *AGENDA), page(2, *advice, stamp=1, item="2")]
    papers = split(document(*pages, outline=[("Agenda", 0, 1), ("2 Interests", 0, 2)]), {}).papers
    assert papers[1].kind == "other"


def kinds_and_starts(*pages: PageLayout) -> list[tuple[str, int]]:
    return [(paper.kind, paper.first_page) for paper in split(document(*pages), {}).papers]


def test_a_pack_that_numbers_its_pages_straight_through_is_split_at_title_blocks() -> None:
    texts = (AGENDA, REPORT, TEXT, ("Pier Lease", *REPORT[1:]), MINUTES)
    pages = [page(number, *one, own=number) for number, one in enumerate(texts, 1)]
    assert kinds_and_starts(*pages) == [("front_sheet", 1), ("report", 2), ("report", 4), ("minutes", 5)]


def test_empty_pages_that_pad_papers_are_blank_and_a_divider_is_no_report() -> None:
    divider = page(5, "Verbal", heading="Chair's Report", item="3")
    pages = [page(1, *AGENDA), page(2), page(3, *REPORT, item="2"), page(4), divider]
    assert kinds_and_starts(*pages) == [("front_sheet", 1), ("blank", 2), ("report", 3), ("blank", 4), ("other", 5)]


def first_pages(*pages: PageLayout, titles: dict[str, str] | None = None) -> list[int]:
    return [paper.first_page for paper in split(document(*pages), {}, titles).papers]


@pytest.mark.parametrize(
    ("texts", "is_start"),
    [
        (("From:", "Ann Ash", "To:", "Cabinet", "Subject:", "Our draft budget", "We set out £5 of our income."), True),
        (("Ministry of Piers", "4 May 2031", "Dear Councillor Ash", "I enclose the order."), True),
        (("Town Hall", "4 May 2031", "Dear Councillor Ash", "You are summoned to attend."), False),
        (("Amendment Form", "Proposer: Ann Ash"), True),
        (("Notice of Motion", "Proposer: Ann Ash"), False),
        (("Dear Councillor Ash, the petition began, and it asked for the pier to be repaired before May.",), False),
    ],
)
def test_starts_in_a_pack_without_marks(texts: tuple[str, ...], is_start: bool) -> None:
    assert first_pages(page(1, *REPORT, PROSE, PROSE), page(2, *texts)) == ([1, 2] if is_start else [1])


@pytest.mark.parametrize(("size", "expected"), [((960, 540), [1, 2]), ((1191, 842), [1])])
def test_a_title_on_a_slide_starts_a_paper_and_one_on_a3_does_not(size: tuple[int, int], expected: list[int]) -> None:
    second = page(2, *TEXT, heading="Piers of the Future")
    second.width, second.height = size
    assert first_pages(page(1, *REPORT, PROSE, PROSE), second) == expected


def test_pages_are_compared_across_an_empty_page() -> None:
    assert first_pages(page(1, *REPORT, PROSE, PROSE, own=4), page(2), page(3, *TEXT, own=1)) == [1, 3]
    assert first_pages(page(1, *REPORT, own=1), page(2), page(3, *TEXT, heading="4 May 2031", own=2)) == [1]
    assert first_pages(page(1, *REPORT, own=7), page(2), page(3, "Pier Lease", *REPORT[1:], own=8)) == [1, 3]


@pytest.mark.parametrize(("pages", "expected"), [((1,), [1, 3]), ((1, 2), [1])])
def test_a_page_that_a_table_runs_over_is_not_empty(pages: tuple[int, ...], expected: list[int]) -> None:
    first = page(1, *REPORT, PROSE, PROSE, running_head="Flood Relief")
    first.items[-1].pages = pages
    assert first_pages(first, page(2), page(3, "4 May 2031", heading="Pier Lease")) == expected


@pytest.mark.parametrize(("number", "expected"), [("1.1", [1, 2]), ("1.10", [1])])
def test_only_a_higher_paragraph_number_continues_a_report(number: str, expected: list[int]) -> None:
    first, second = page(1, *REPORT), page(2, "Pier Lease", *REPORT[1:])
    first.items.append(Block("paragraph", TEXT[0], "1.9"))
    second.items.append(Block("paragraph", TEXT[0], number))
    assert first_pages(first, second) == expected


def test_an_items_title_under_running_text_starts_nothing() -> None:
    pages = [page(1, *AGENDA), page(2, *REPORT), page(3, PROSE, "Harbour charges", *TEXT)]
    assert first_pages(*pages, titles={"5": "Flood Relief", "6": "Harbour charges"}) == [1, 2]


def test_a_reports_own_bookmark_starts_no_paper() -> None:
    pages = [page(1, *AGENDA), page(2, *REPORT, item="5"), page(3, *TEXT)]
    outline = [("Agenda", 0, 1), ("5 Flood Relief", 0, 2), ("9. Background Papers", 1, 3)]
    assert [paper.first_page for paper in split(document(*pages, outline=outline), {}).papers] == [1, 2]


@pytest.mark.parametrize(
    ("bookmark", "texts", "is_minutes"),
    [
        ("1 Minutes", ("Present: Cllr. Comfrey", "Recommendations", "Background", "Financial implications"), True),
        (
            "1 Flood Relief",
            ("Present: Cllr. Comfrey", "Recommendations", "Background", "Financial implications"),
            False,
        ),
        ("1 Minutes of the Pier Committee", REPORT, False),
    ],
)
def test_a_bookmark_that_names_minutes_outranks_the_classifier(bookmark, texts, is_minutes) -> None:
    layout = document(page(1, *AGENDA), page(2, *texts), outline=[("Agenda", 0, 1), (bookmark, 0, 2)])
    assert (split(layout, {}).papers[1].kind == "minutes") == is_minutes


def test_the_paper_that_is_bookmarked_as_the_agenda_of_a_pack_is_its_front_sheet() -> None:
    layout = document(page(1, *REPORT), page(2, *REPORT), outline=[("Agenda", 0, 1), ("1 Flood Relief", 0, 2)])
    assert [paper.kind for paper in split(layout, {}).papers] == ["front_sheet", "report"]


def test_a_page_break_under_the_heading_of_a_list_of_appendices_starts_no_paper() -> None:
    pages = page(1, *REPORT, "Appendices"), page(2, "Ann Ash", heading="Appendix A - Map")
    assert summary(split(document(*pages), {}).papers) == [("report", None, 1, 2)]


@pytest.mark.parametrize("entry", ["Appendix A - Map", "**Appendix A - Map**"])
def test_a_late_stamp_does_not_cut_off_the_list_of_appendices(entry: str) -> None:
    lines = (
        *REPORT,
        "## Background",
        *TEXT,
        "## Agenda Item 5",
        "## Appendices",
        entry,
        "**Ann Ash**",
        "Head of Parks",
    )
    assert parse("\n\n".join(lines).encode()).reports[0].appendices == ("Appendix A - Map",)


def test_a_title_within_the_agenda_does_not_hide_the_second_paper():
    layout = document(
        page(1, "Agenda", "1. Apologies"),
        page(2, "Planning Committee", "2. Minutes", "3. Mooring fees."),
        page(3, "Agenda Item 3", "Fees rise in May."),
    )
    assert second_paper(layout, [Start(2, "title")], agenda_end=2) == (3, 0)


def test_a_supplementary_agenda_starts_a_paper():
    cover = page(2, "Supplementary Agenda", "Harbour Committee", "9 July 2030")
    assert starts_paper(cover, page(1, "Fees rise in May."))
