"""Where the title of an item ends."""

from dataclasses import replace

import pytest

from agendaparse.document import Block, Box, Line, Segment
from agendaparse.extractors.minutes.blocks import working_copy
from agendaparse.extractors.minutes.headings.titles import title_end
from agendaparse.extractors.minutes.label import label_minutes
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.blocks import blocks_of
from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import THREE_PRESENT, TWO_ITEMS
from tests.layout.build import lines, run
from tests.support.limits import known_limit

PREAMBLE = (
    "Minutes of the meeting of Alder Parish Council held on 5 March 2018\nPRESENT: Councillors Ash, Beech and Elm\n"
)
PLAIN_TITLES = ["Apologies for absence", "Village pond", "Trees in the lane", "Finance", "Next meeting"]
TWO_LINES = ("The pond had been cleaned by many people and", "no more had to be done.")


def test_a_bold_cue_is_not_part_of_the_title_before_it():
    ends = [
        title_end(Block(text="Finance: RESOLVED that the bill be paid.", lead=lead))
        for lead in ("Finance: RESOLVED", "Finance:", "Finance: RESOLVED that")
    ]
    assert ends == [7, 8, 7]


@pytest.mark.parametrize("lead", ["Moorings;", "Moorings:", "Moorings (north quay)"])
def test_a_bold_title_that_ends_in_punctuation_may_have_lower_case_text_after_it(lead):
    assert title_end(Block(text=f"{lead} two berths still free", lead=lead)) == len(lead)


def test_an_upper_case_title_may_start_a_sentence() -> None:
    text = "APOLOGIES FOR ABSENCE were received.\nTHE MINUTES of the last one were signed.\nFINANCE. A bill was £5.00"
    assert [item.title for item in minutes_of(PREAMBLE + text).items] == [
        "APOLOGIES FOR ABSENCE",
        "THE MINUTES",
        "FINANCE",
    ]


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("Budget Monitoring - Second Quarter 2031/32", "Budget Monitoring - Second Quarter 2031/32"),
        ("Harbour Plan - Phase 2", "Harbour Plan - Phase 2"),
        ("Budget Update - Councillor Ann Ash", "Budget Update"),
        ("Grass Cutting, It was agreed to ask for a price.", "Grass Cutting"),
        (
            "To invite Councillors to declare an interest. None was declared.",
            "To invite Councillors to declare an interest",
        ),
        ("Reports from outside bodies:- Mill Trust – no report.", "Reports from outside bodies"),
        known_limit(
            "Mill Pond Water levels were low.",
            "Mill Pond",
            reason="A plain title that runs into its text without punctuation is missed, or may include the start of "
            "that text.",
        ),
    ],
)
def test_a_plain_title_ends_before_its_text(line: str, title: str) -> None:
    items = minutes_of(f"{PREAMBLE}1. Apologies. None.\n2. {line}\n3. Finance. The bill was paid.").items
    assert items[1].title == title


def test_the_lead_is_the_bold_words_whatever_spaces_their_runs_hold():
    words = ["3. Minutes of 6", "th ", " May: ", " It was resolved to sign them."]
    runs = [run(word, x=72 + 60 * at, bold=at < 3) for at, word in enumerate(words)]
    block = make_block([Line(1, [Segment(" ".join(w.strip() for w in words), Box(0, 0, 1, 1), runs)])])
    assert block.lead == "Minutes of 6 th May:"


def test_a_bold_name_below_a_title_is_not_part_of_it():
    def line(*parts: tuple[str, float, bool]) -> Line:
        runs = [run(text, bold=bold) for text, _, bold in parts]
        return Line(
            1, [Segment("".join(text for text, _, _ in parts), Box(0, 0, sum(w for _, w, _ in parts), 1), runs)]
        )

    title = line(("Report of the councillor", 150, True))
    block = make_block([title, line(("ZN ", 20, True), ("spoke of the plan, which is open for comments.", 240, False))])
    assert block.lead == "Report of the councillor"


def test_a_plain_title_ends_at_a_manual_line_break() -> None:
    printed = [
        ("11. Remembrance", 90),
        ("The clerk will write to all clubs and ask who lays", 250),
        ("the wreaths.", 60),
    ]
    lines = [
        Line(1, [Segment(text, Box(72, 14 * at, 72 + width, 14 * at + 10), [run(text)])])
        for at, (text, width) in enumerate(printed)
    ]
    block = working_copy(
        replace(make_block(lines), label="11.", text="Remembrance " + " ".join(t for t, _ in printed[1:]))
    )
    assert block.text[: title_end(block)] == "Remembrance"


def test_a_title_on_the_first_line_of_its_paragraph() -> None:
    blocks: list[Block] = []
    for at, title in enumerate(PLAIN_TITLES):
        runs = lines(f"{at + 1}. {title}", *TWO_LINES, y=100 + 60 * at)
        blocks += blocks_of(runs, 1)
    found = label_minutes(blocks).items
    assert [(item.number, item.title) for item in found] == [(str(n), title) for n, title in enumerate(PLAIN_TITLES, 1)]


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("**2. Mill Pond – The Clerk reported that it was full.**", "Mill Pond"),
        ("**2. Motion – Buses are vital**", "Motion – Buses are vital"),
        ("2. Payments: Mill Trust £16. Mrs Yew was paid too.", "Payments"),
        ("2. PLANNING i. The barn was refused.", "PLANNING"),
        ("2. County Council - Grant for the Hall:", "County Council - Grant for the Hall"),
        ("2. To note what has been spent", "To note what has been spent"),
        (
            "2. To Approve the Accounts of the Hall for the Year to the End of March There were no questions.",
            "To Approve the Accounts of the Hall for the Year to the End of March",
        ),
    ],
)
def test_a_title_ends_where_its_text_starts_even_if_it_is_a_sentence(line: str, title: str) -> None:
    mark = "**" if line.startswith("**") else ""
    items = minutes_of(
        PREAMBLE, f"{mark}1. Apologies{mark}\nNone.\n{line}\nNoted.\n{mark}3. Finance{mark}\nNone."
    ).items
    assert [item.title for item in items] == ["Apologies", title, "Finance"]


@pytest.mark.parametrize("mark", ["**", ""])
def test_sub_items_may_be_titled_with_addresses(mark: str) -> None:
    sites = {"6.1": "ORCHARD HOUSE", "6.2": "10 MILL ROAD", "6.3": "27A GULL LANE"}
    parts = (f"{mark}{number} {site}{mark}\nRESOLVED that it be granted." for number, site in sites.items())
    items = minutes_of(PREAMBLE, "**5. MINUTES**\nSigned.\n**6. APPLICATIONS**", *parts, "**7. TREES**\nNone.").items
    assert [(item.number, item.title, len(item.resolutions)) for item in items if item.level] == [
        (number, site, 1) for number, site in sites.items()
    ]


@pytest.mark.parametrize("heading", ["**{n}. {title}**", "**{title}**"])
def test_a_motion_in_bold_is_not_a_heading(heading: str) -> None:
    motion = "Cllr Ash moved, seconded by Cllr Elm:\n**This Council opposes the closure of the ford**\nCARRIED"
    lines = [f"{heading.format(n=n, title=title)}\nThe Clerk reported." for n, title in enumerate(PLAIN_TITLES, 1)]
    assert [item.title for item in minutes_of(PREAMBLE, *lines[:2], motion, *lines[2:]).items] == PLAIN_TITLES


HEARING = (
    "Application for a new premises licence under the Licensing Act 2003 for the former lifeboat station "
    "and its yard at the north end of Quay Road, Elmbury"
)


@pytest.mark.parametrize(
    ("heading", "title"),
    [
        ("Petition - Lamps on the pier", "Petition - Lamps on the pier"),
        ("Petitions - see below", "Petitions"),
        (HEARING, HEARING),
        (f"{HEARING}.", None),
        (f"{HEARING} was heard", None),
        (" and ".join([HEARING] * 3), None),
    ],
)
def test_a_plain_heading_above_its_text_is_all_title_unless_it_is_a_sentence(heading, title):
    lines = [f"3. {heading}", "Resolved: That it be granted.", "4. Work Plan", "The plan was noted."]
    assert minutes_of(THREE_PRESENT, TWO_ITEMS, *lines).items[2].title == title
