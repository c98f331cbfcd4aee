"""Grouping lines into blocks, and their reading order."""

import pytest

from agendaparse.document import Block, Run
from agendaparse.layout.blocks import blocks_of
from tests.layout.build import BODY, lines, run, wrapped

FULL = "a line that runs up to the right margin"  # 39 letters, 234 points


def texts(*runs: Run) -> list[str]:
    """Blocks in reading order, label first."""
    return [f"{b.label} {b.text}".strip() if b.label else b.text for b in blocks_of(runs, 1)]


def only_block(*runs: Run) -> Block:
    """The block that the runs form. Fails if there are several."""
    (block,) = blocks_of(runs, 1)
    return block


class TestJoining:
    """What joins lines into one paragraph, and what separates them."""

    def test_a_wrapped_paragraph(self) -> None:
        assert texts(*wrapped(BODY)) == [BODY]

    @pytest.mark.parametrize(
        ("runs", "count"),
        [
            pytest.param(lines(FULL, "goes on here"), 1, id="full line"),
            pytest.param(lines(FULL, "goes on here", leading=26), 2, id="space between"),
            pytest.param(lines(FULL, "short", "goes on here"), 2, id="the author broke the line"),
            pytest.param([run(FULL), *lines("in a measure of ", "its own", x=90, y=200)], 2, id="wrapped at a space"),
            pytest.param(
                [run(FULL), *lines("Grants for young", "people", x=90, y=200)], 2, id="continues in lower case"
            ),
            pytest.param([run(FULL), *lines("Home Farm", "Mill Lane", x=90, y=200)], 3, id="names on separate lines"),
            pytest.param(lines(f"{FULL} ", "ends here, or nearly so", "RESOLVED: That"), 2, id="no space at its end"),
            pytest.param([*lines(FULL, "on to the margin but stops just short", "Next")], 1, id="ends near the margin"),
            pytest.param([*lines(FULL, bold=True), *lines("goes on here", y=114)], 2, id="weight changes"),
            pytest.param([*lines(FULL), run("GOES ON", y=114, size=16)], 2, id="size changes"),
            pytest.param([*lines(FULL), run("goes on here", x=300, y=114)], 2, id="elsewhere"),
            pytest.param([run(FULL, x=100), run("goes on at the margin, as far as this", y=114)], 1, id="indented"),
            pytest.param(
                [run("1."), run(FULL, x=100), run("goes on left of it", x=90, y=114)], 1, id="tab past the indent"
            ),
            pytest.param(
                [run("6."), run(FULL, x=100), run("MSCPs and more", x=105, y=114)], 1, id="spaces short of the indent"
            ),
            pytest.param([run("•"), run(FULL, x=100), run("goes on at the margin", y=114)], 1, id="only a tab"),
            pytest.param(lines(f"1. {FULL}", f"2. {FULL}"), 2, id="numbers"),
            pytest.param(lines(f"• {FULL}", f"• {FULL}"), 2, id="bullets"),
            pytest.param(lines(FULL, "2019. It goes on"), 1, id="a year is not a label"),
            pytest.param(lines(FULL, "agreed with a vote by Cllr. D. ", "Jones"), 1, id="a name without its surname"),
        ],
    )
    def test_lines(self, runs: list[Run], count: int) -> None:
        assert len(blocks_of(runs, 1)) == count

    def test_underlining_ends_with_a_heading(self) -> None:
        heading = run(FULL, underlined=True)
        assert len(blocks_of([heading, *lines("goes on here", y=114)], 1)) == 2

    def test_a_bold_word_at_the_end_of_a_line_does_not_split_a_paragraph(self) -> None:
        vote = [run("The motion received two votes and the "), run("amendment", x=300, bold=True)]
        assert len(texts(*vote, *lines("received three votes.", y=114))) == 1

    def test_a_bold_lead_does_not_split_a_paragraph(self) -> None:
        lead_in = [run("Resolved:", bold=True), run("That the minutes be approved", x=132)]
        assert texts(*lead_in, run("and signed by the Chair.", y=114)) == [
            "Resolved: That the minutes be approved and signed by the Chair."
        ]

    def test_a_second_paragraph_of_a_value_ends_where_the_next_label_begins(self) -> None:
        labels = [run("From:", bold=True), run("To:", y=132, bold=True)]
        values = [run(text, x=200, y=y) for text, y in (("Mrs Ashdale,", 100), (f"{FULL} ab", 114), ("Cabinet", 132))]
        assert texts(*labels, *values) == ["From:", "Mrs Ashdale,", f"{FULL} ab", "To:", "Cabinet"]

    def test_a_note_under_the_line_of_its_item_does_not_run_into_the_next(self) -> None:
        items = lines("9 Playground", "10 Trees by the canal", "", "11 Drainage", bold=True)
        notes = [run("to receive update", x=x, y=y) for x, y in ((252, 100), (256, 128), (255, 142))]
        assert texts(*[item for item in items if item.text], *notes).count("to receive update") == 3

    def test_rows_of_labels_are_further_apart_than_lines(self) -> None:
        labels = [run(text, y=100 + 18 * at, bold=True) for at, text in enumerate(("REPORT TITLE ", "REPORT NUMBER "))]
        values = [run(text, x=180, y=100 + 18 * at) for at, text in enumerate(("Closing of Rural Schools", "ECS/22"))]
        assert texts(*labels, *values, *wrapped(BODY, y=200))[:4:2] == ["REPORT TITLE", "REPORT NUMBER"]

    def test_names_in_two_columns_beside_their_label(self) -> None:
        names = (("Cllr Ash", "Cllr B Elm"), ("Cllr Oakham", "Cllr C Fir"), ("Cllr Reed", "Cllr D Yew"))
        rows = [
            run(text, x=x, y=100 + 14 * at)
            for at, row in enumerate(names)
            for x, text in zip((150, 350), row, strict=True)
        ]
        wide = run(FULL, x=150, y=200)
        assert texts(run("PRESENT:", x=72), *rows, wide) == ["PRESENT:", *(name for row in names for name in row), FULL]

    def test_a_numbered_heading_in_a_column_left_of_its_text(self) -> None:
        heading = [
            run(text, y=100 + 14 * at, bold=True)
            for at, text in enumerate(("12 Apologies and", "Declarations of", "Interests"))
        ]
        beside = [run(text, x=200, y=100 + 14 * at) for at, text in enumerate((f"{FULL} a", "goes on here."))]
        assert texts(*heading, *beside, run(FULL, y=200)) == [
            "12 Apologies and Declarations of Interests",
            f"{FULL} a goes on here.",
            FULL,
        ]

    def test_centred_lines(self) -> None:
        runs = [run("MINUTES OF THE MEETING OF THE PARISH COUNCIL", x=166), run("HELD IN MAY", x=265, y=114)]
        assert texts(*runs) == ["MINUTES OF THE MEETING OF THE PARISH COUNCIL HELD IN MAY"]

    def test_hanging_indents(self) -> None:
        runs = [run(f"a) {FULL}", x=72), run("goes on here", x=90, y=114)]
        assert texts(*runs) == [f"a) {FULL} goes on here"]

    @pytest.mark.parametrize(
        ("first", "second", "joined"),
        [
            ("a statu-", "tory duty", "a statutory duty"),
            ("a commit\u00ad", "tee of the whole", "a committee of the whole"),
            ("the Plan 2019-", "20", "the Plan 2019-20"),
            ("self-", "financing", "self-financing"),
            ("(Pages", "461 - 610)", "(Pages 461 - 610)"),
            ("Cllr Achterberg (Labour) -", "Chair", "Cllr Achterberg (Labour) - Chair"),
            ("clerk@parish.", "example.uk", "clerk@parish.example.uk"),
        ],
    )
    def test_words_split_at_a_line_end(self, first: str, second: str, joined: str) -> None:
        """The lines are joined even though the next word would have fitted on the first."""
        above = lines("Another paragraph, as wide as the column is")
        assert texts(*above, *lines(first, second, y=130))[1:] == [joined]

    def test_double_spaced_lines_are_one_paragraph(self) -> None:
        words = (
            "The clerk told of a letter from",
            "the school that asks for a safer",
            "crossing at the mill and of one",
            "from the hall about its roof.",
        )
        spaced = [run for at, text in enumerate(words) for run in lines(text, y=100 + 24 * at)]
        assert texts(*spaced) == [" ".join(words)]

    def test_a_number_in_a_sentence_is_not_a_label(self) -> None:
        assert texts(*lines("Cllr Inch declared an interest in item", "19.03.5 as a member of the club.")) == [
            "Cllr Inch declared an interest in item 19.03.5 as a member of the club."
        ]

    @pytest.mark.parametrize(
        ("above", "below", "count"),
        [
            ("The clerk wrote about the tall hedge at", "14 Orchard Way and had no reply.", 1),
            ("A street lamp is out of order outside", "7a Mill Lane.", 1),
            ("2 The clerk wrote about the old hedge at", "14 Orchard Way and had no reply.", 1),
            ("2 Matters that the clerk has to report on", "3 Village Hall", 2),
            ("The council will mend the fence; and", "3 Paint the gate.", 2),
            ("The clerk had nothing further to report", "5 Village Hall", 2),
        ],
    )
    def test_a_house_number_is_not_a_label(self, above: str, below: str, count: int) -> None:
        assert len(texts(*lines(above, below))) == count


class TestLabels:
    """Labels that hang left of their text."""

    @pytest.mark.parametrize("label", ["1.", "12", "3.1", "(a)", "iv.", "•", "-", "F/12/26"])
    def test_a_label_in_the_margin(self, label: str) -> None:
        block = only_block(run(label, x=72), *wrapped(BODY, x=120))
        assert (block.kind, block.label, block.text) == ("list_item", label, BODY)
        assert block.indent == 120

    def test_a_label_in_the_line(self) -> None:
        block = only_block(run("1. "), run("Apologies for Absence", x=87))
        assert (block.label, block.text, block.indent) == ("1.", "Apologies for Absence", 87)

    def test_a_label_in_the_run(self) -> None:
        block = only_block(run("1. To receive apologies from those who are not here"), run("and so on", x=90, y=114))
        assert (block.label, block.indent) == ("1.", 90)

    def test_a_number_far_from_the_text_is_not_a_label(self) -> None:
        assert texts(run("4"), run("Far away", x=260)) == ["4", "Far away"]

    def test_nested_lists(self) -> None:
        runs = [
            *[run("1."), run("Members discussed:", x=90)],
            *[run("a.", x=108, y=114), run("the costs", x=126, y=114)],
            *[run("i.", x=144, y=128), run("of paper", x=162, y=128)],
            *[run("b.", x=108, y=142), run("the time", x=126, y=142)],
        ]
        found = blocks_of(runs, 1)
        assert [(b.label, b.text, b.indent) for b in found] == [
            ("1.", "Members discussed:", 90),
            ("a.", "the costs", 126),
            ("i.", "of paper", 162),
            ("b.", "the time", 126),
        ]


class TestSideBySide:
    """Texts that share a line but not a sentence."""

    def test_a_contact_block_beside_the_date(self) -> None:
        runs = [
            *lines("Tuesday, 14 October 2031", "Committee Room 1", "Despatched: 06.10.31"),
            *lines("Contact: Imogen Tarrow", "Tel: 01632 960114", x=376),
            *wrapped(BODY, y=200, width=440),
        ]
        assert texts(*runs)[:-1] == [
            "Tuesday, 14 October 2031",
            "Contact: Imogen Tarrow",
            "Committee Room 1",
            "Tel: 01632 960114",
            "Despatched: 06.10.31",
        ]

    def test_labels_and_values(self) -> None:
        """Values are not joined, although their lines are as long as the longest in the column."""
        runs = [
            *lines("Report of", "Status", "Key Decision"),
            *lines("Head of Neighbourhoods", "For Information Only", "No", x=190),
        ]
        assert texts(*runs) == [
            *("Report of", "Head of Neighbourhoods"),
            *("Status", "For Information Only"),
            *("Key Decision", "No"),
        ]

    def test_labels_with_a_colon_are_not_joined(self) -> None:
        runs = [
            *lines("Members present:", "Apologies:", bold=True),
            *lines("Cllr Brack (Chair)", "Cllr Wick", x=190),
        ]
        assert texts(*runs) == ["Members present:", "Cllr Brack (Chair)", "Apologies:", "Cllr Wick"]

    def test_a_two_line_label_beside_a_one_line_value(self) -> None:
        value = lines("A Brack, J Wick and R Tarrow", "6.30 pm - 9.05 pm", x=142, leading=28)
        runs = [*lines("In", "Attendance:"), *lines("Start/End", "Time:", y=128), *value, run(FULL, y=200)]
        assert texts(*runs)[:-1] == ["In Attendance:", value[0].text, "Start/End Time:", value[1].text]

    def test_names_in_a_narrow_column_are_not_joined(self) -> None:
        names = lines("Ann Brack (AB)", "Joe Wick (JW)", "Ida Tarrow (IT)")
        assert len(texts(*names, run("Apologies were received from two.", x=300))) == 4

    def test_a_value_of_two_lines(self) -> None:
        value = lines("Head of Neighbourhoods,", "Parks and Play", x=190)
        runs = [run("Report of"), *value, run("Status", y=128)]
        assert texts(*runs) == ["Report of", "Head of Neighbourhoods, Parks and Play", "Status"]

    def test_an_agenda_with_a_column_of_pages(self) -> None:
        runs = [
            run("4."),
            *lines("Community Safety Plan: Half-", "Year Monitoring", x=100),
            *lines("(Pages", "5 - 12)", x=330),
            *lines("Saffron Iveson", "Tel: 01632 960382", x=410),
            *[run("5.", y=140), run("Work Plan", x=100, y=140), run("(Pages 13 - 14)", x=330, y=140)],
        ]
        assert texts(*runs) == [
            "4. Community Safety Plan: Half-Year Monitoring",
            "(Pages 5 - 12)",
            "Saffron Iveson Tel: 01632 960382",
            "5. Work Plan",
            "(Pages 13 - 14)",
        ]

    def test_large_type_is_measured_by_its_own_lines(self) -> None:
        title = [run("Communities & ", size=24, bold=True), run("Environment Scrutiny ", y=128, size=24, bold=True)]
        title.append(run("Committee", y=156, size=24, bold=True))
        assert texts(*title, *wrapped(BODY, y=200, width=420))[0] == "Communities & Environment Scrutiny Committee"


def test_styles_of_a_block() -> None:
    block = only_block(run("AGENDA 2032", bold=True, italic=True, underlined=True))
    assert (block.bold, block.italic, block.underlined, block.capitals) == (True, True, True, True)
    assert only_block(run("Agenda", bold=True), run("plain words after", x=112)).bold is False
    assert only_block(run("An EU and UN matter")).capitals is False


def test_struck_words_are_kept_separately_from_the_text() -> None:
    block = only_block(run("That "), run("£840", x=102, struck=True), run("£910 be spent", x=132))
    assert (block.text, block.struck) == ("That £910 be spent", ("£840",))


def test_a_paragraph_that_is_struck_out_keeps_its_words_as_evidence() -> None:
    block = only_block(
        *[run(text, y=100 + 14 * i, struck=True) for i, text in enumerate(("(2) Endorse the", "decision"))]
    )
    assert (block.text, block.label, block.struck) == ("", None, ("(2) Endorse the decision",))


def test_links_of_a_block() -> None:
    words = run("the survey", x=102)
    words.link = "https://example.org"
    assert only_block(run("See "), words).links == ("https://example.org",)


def test_a_line_that_starts_with_an_ampersand_continues() -> None:
    runs = lines("6. Monitoring", "& Enforcement Review for the first quarter of the year", "and what is to follow it")
    assert [block.text for block in blocks_of(runs, 1)] == [
        "Monitoring & Enforcement Review for the first quarter of the year and what is to follow it"
    ]


def test_a_dash_at_the_start_of_a_wrapped_line_is_not_a_bullet() -> None:
    full = "Minute of the Finance and Resources Committee of 13 March 2025"
    runs = [run("4.1", x=72), run(full, x=112), run("\u2013 submitted for approval", x=112, y=114)]
    (only,) = blocks_of(runs, 1)
    assert (only.label, only.text) == ("4.1", f"{full} \u2013 submitted for approval")


def test_bullets_before_numbers_are_not_a_range() -> None:
    first, second = "- 25 homes at the north site, as was agreed by the Council in 2024", "- 30 homes at the south site"
    assert [block.text for block in blocks_of(lines(first, second), 1)] == [first[2:], second[2:]]


def test_a_full_centred_title_wraps_without_a_trailing_space() -> None:
    title = [
        run("MINUTE OF THE MEETING OF THE HARBOURS", x=83),
        run("COMMITTEE HELD IN THE TOWN HALL, ORMEBY", y=114, x=74),
    ]
    below = lines(f"{FULL} too ", "and goes on ", "and on. ", y=200)
    assert texts(*title, *below)[0] == " ".join(line.text for line in title)


def test_names_in_three_columns_are_not_joined() -> None:
    rows = [
        run(text, x=x, y=100 + 14 * at)
        for at, row in enumerate((("A Smith", "B Jones", "C Brown"), ("D Black", "E Green", "F White")))
        for x, text in zip((72, 200, 330), row, strict=True)
    ]
    assert sorted(texts(*rows)) == ["A Smith", "B Jones", "C Brown", "D Black", "E Green", "F White"]


def test_a_list_after_a_colon_and_dash_keeps_its_first_number():
    runs = [run("That the Committee: -", y=100), run("1.", y=114), run("Approves the plan.", x=110, y=114)]
    assert [(block.label, block.text) for block in blocks_of(runs, 1)] == [
        (None, "That the Committee: -"),
        ("1.", "Approves the plan."),
    ]


def test_a_sentence_continues_in_bold_after_a_comma():
    runs = [run("At the meeting held on 4 May 2031, ", y=100), run("Decision 12 was then called in.", y=114, bold=True)]
    assert len(blocks_of(runs, 1)) == 1


PROSE = "the clerk was asked to write to the county about the state of"


@pytest.mark.parametrize(
    ("runs", "expected"),
    [
        pytest.param(
            [run("AGREED:"), run(PROSE, x=150), run("the path beside the school and its gate.", y=114)],
            [f"AGREED: {PROSE} the path beside the school and its gate."],
            id="prose wraps under its tab",
        ),
        pytest.param(
            [run("Portfolio"), run(PROSE, x=150), run("holder", y=114)],
            ["Portfolio holder", PROSE],
            id="a label wraps beside its value",
        ),
        pytest.param(
            [run(f"{PROSE} "), *lines(PROSE[:54] + " ", "the path.", x=106, y=114)],
            [f"{PROSE} {PROSE[:54].strip()} the path."],
            id="three lines of a hanging indent",
        ),
        pytest.param(
            [run("OFFICER"), run("Ada Brook, Clerk", x=190, y=105), run("SUPPORT:", y=113)],
            ["OFFICER SUPPORT:", "Ada Brook, Clerk"],
            id="a label in capitals wraps",
        ),
        pytest.param(
            [run(f"6. {FULL}", bold=True), run("RESOLVED", y=114, bold=True), run(": that it be noted.", x=120, y=114)],
            [f"6. {FULL}", "RESOLVED: that it be noted."],
            id="a bold cue under a long bold title",
        ),
    ],
)
def test_tabs_indents_and_labels(runs: list[Run], expected: list[str]) -> None:
    assert texts(*runs) == expected


def test_a_minute_number_wraps_after_a_slash() -> None:
    number = [run("CAB/", bold=True), run("12/31", y=114)]
    assert texts(*number, run("Allotments", x=150, bold=True))[0] == "CAB/12/31"
