# ruff: noqa: E501  (one example per line)
"""Items without a number among numbered ones, and headings that are not items."""

import pytest

import agendaparse
from agendaparse.models import Minutes
from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import ITEMS, TITLES, TOWN_COUNCIL

PREAMBLE = (
    "Minutes of the meeting of Alder Parish Council held on 5 March 2018\nPRESENT: Councillors Ash, Beech and Elm\n"
)
PRESENT = "**Present**\nCouncillors Ann Ash and Ben Elm\n"
TEXT = "The report was introduced by the officer and discussed."


def headings_of(*parts):
    return [(item.number, item.title) for item in minutes_of(PRESENT, *parts).items]


def items_of(text):
    return minutes_of(PREAMBLE + text).items


def numbers_and_titles(minutes: Minutes) -> list[tuple[str | None, str | None]]:
    return [(item.number, item.title) for item in minutes.items]


MINUTES = """# Minutes of the Cabinet held on 4 May 2031

**Present:** Councillors Ann Ash (Chair) and Ben Birch

{preamble}

## 90 Minutes

RESOLVED that the minutes be signed.

## 91 Lamps

RESOLVED that the lamps be lit.
"""


def test_unnumbered_other_business_is_an_item_but_the_next_meeting_is_not() -> None:
    lines = [f"**{n}. {title}**\n{text}" for n, (title, text) in enumerate(list(ITEMS.items())[:5], 1)]
    lines += ["**A.O.C.B**", "A lamp was out.", "**NEXT MEETING: Tuesday, 5 June 2018**", "All are welcome."]
    assert [item.title for item in minutes_of(PREAMBLE + "\n".join(lines)).items] == [*list(ITEMS)[:5], "A.O.C.B"]


def test_bold_names_above_the_first_number_are_not_items() -> None:
    lines = "\n".join(f"**{n} {title}**\nNone." for n, title in enumerate(TITLES, 1))
    minutes = minutes_of(f"**PRESENT:**\n**Ann Ash (AA) CHAIR**\n**Ben Elm (BE) CLERK**\n{lines}")
    assert [item.title for item in minutes.items] == list(TITLES)


def test_unnumbered_titles_above_a_series_that_starts_late_are_items() -> None:
    titles = ("Interests", "Staff reports", "Committee reports")
    above = "\n".join(f"**{title}**\nNothing new was reported by anybody." for title in titles)
    below = "\n".join(f"**2031-{n} {title}**\nThis was agreed." for n, title in enumerate(("Hall", "Pond", "Lamp"), 77))
    minutes = minutes_of(f"**PRESENT: Cllrs Ash and Elm**\n{above}\n{below}")
    assert [item.title for item in minutes.items] == [*titles, "Hall", "Pond", "Lamp"]


def test_unnumbered_business_before_numbers_continued_from_other_meetings() -> None:
    text = "Present: Cllr Ann Ash\n**Committee Reports:**\nCllr Ann Ash: Mill Board.\n"
    text += "\n".join(f"**2031-{at}. Roads**\nIt was repaired." for at in range(116, 120))
    assert [item.title for item in minutes_of(text).items] == ["Committee Reports", *["Roads"] * 4]


def test_the_heading_above_all_items_is_not_an_item() -> None:
    text = "Present: Cllr Ann Ash\n**MINUTES**\n" + "\n".join(
        f"**{n}. {title}**\nNone." for n, title in enumerate(TITLES, 1)
    )
    assert [item.title for item in minutes_of(text).items] == [*TITLES]


@pytest.mark.parametrize(
    ("unnumbered", "is_item"),
    [
        ("EXCLUSION OF THE PRESS AND PUBLIC", True),
        ("MAYOR'S ANNOUNCEMENTS", True),
        ("Exclusion of the press and public", False),  # not set like the items
        ("DECLARATIONS OF INTEREST", False),  # item 1 deals with them
        ("PROPOSAL", False),
    ],
)
def test_an_unnumbered_procedural_item_among_numbered_ones(unnumbered, is_item):
    titles = ["1. DECLARATIONS OF INTEREST", "2. LIBRARY HOURS", unnumbered, "3. SALE OF LAND"]
    found = headings_of("\n".join(f"**{title}**\n{TEXT}" for title in titles))
    assert [number for number, _ in found] == (["1", "2", None, "3"] if is_item else ["1", "2", "3"])


def test_an_item_before_the_first_number():
    found = items_of(
        "**Public Questions:**\nMr Frost asked about the hedge.\n**52. Apologies**\nNone.\n**53. Trees**\nNone.\n"
    )
    assert [(item.number, item.title) for item in found] == [
        (None, "Public Questions"),
        ("52", "Apologies"),
        ("53", "Trees"),
    ]


def test_wards_above_names_are_not_items():
    minutes = minutes_of(TOWN_COUNCIL, "PRESENT:\nThe Lord Mayor (Councillor M Iqbal) in the Chair\n**WARD**\n**Abbey**\nClive Fox\n**77 Announcements**\n",
                         "None were made.\n**78 Minutes**\nThey were approved.")  # fmt: skip
    assert numbers_and_titles(minutes) == [("77", "Announcements"), ("78", "Minutes")]


@pytest.mark.parametrize(
    ("preamble", "others"),
    [
        ("## Executive Directors Present:\n\nCai Cole, Chief Executive", [("Cai Cole", "officer")]),
        ("## Bailies\n\nCai Cole", [("Cai Cole", "present")]),
        ("## Call-in\n\nUnless it was stated otherwise, every decision is subject to call-in.", []),
    ],
)
def test_a_heading_above_the_first_item_is_not_an_item(preamble, others):
    (minutes,) = agendaparse.parse(MINUTES.format(preamble=preamble).encode(), form="markdown").minutes
    assert [item.title for item in minutes.items] == ["Minutes", "Lamps"]
    assert [(one.person.name, one.status) for one in minutes.attendance[2:]] == others


SUBJECTS = ["Ferry Fares", "Slipway Repairs", "Beach Huts", "Mooring Rents"]


@pytest.mark.parametrize("caption", ["**QC{}/30 Resolution**", "**30/{} RESOLVED**", "**QC{} Decision**"])
def test_a_cue_with_a_serial_number_is_not_an_item(caption):
    parts = [
        f"**{at}. {title}**\n{TEXT}\n{caption.format(at + 20)}\nThat the plan be adopted."
        for at, title in enumerate(SUBJECTS, 1)
    ]
    items = minutes_of(PRESENT, *parts).items
    assert [(item.title, len(item.resolutions)) for item in items] == [(title, 1) for title in SUBJECTS]


@pytest.mark.parametrize(
    "title", ["EXCLUSION OF THE PRESS AND PUBLIC", "EXCLUSION OF PUBLIC AND PRESS", "MOTION TO EXCLUDE THE PUBLIC"]
)
@pytest.mark.parametrize("case", [str.upper, str.title])
def test_an_unnumbered_exclusion_ends_the_resolution_above_it(title, case):
    title = case(title)
    parts = [
        f"**{at}. {case(one)}**\n**RESOLVED:**\n1. That it be done.\n2. That it be paid for."
        for at, one in enumerate(SUBJECTS, 1)
    ]
    items = minutes_of(PRESENT, *parts[:3], f"**{title}**\nThat visitors withdraw for the last item.", parts[3]).items
    assert (items[2].resolutions[-1].text[-9:], items[3].title) == ("paid for.", title)


def test_plain_headings_under_a_bold_one_are_the_items_of_its_group():
    motions = [f"{title}\nMoved by Councillor Ash\nThat the plan be adopted.\nCarried" for title in SUBJECTS]
    items = minutes_of(
        PRESENT, f"**Minutes**\n{TEXT}\n**Harbour Reports**", *motions, f"**Other Business**\n{TEXT}"
    ).items
    grouped = [(title, "Harbour Reports") for title in SUBJECTS]
    assert [(item.title, item.group) for item in items] == [("Minutes", None), *grouped, ("Other Business", None)]


def test_a_closing_list_of_attendees_need_not_be_under_an_item_heading():
    parts = [f"**{at}. {title.upper()}**\n{TEXT}" for at, title in enumerate(SUBJECTS, 1)]
    found = minutes_of(*parts, "# Around the table\n- Ann Ash (Chair)\n- Ben Elm\n- Cy Fir\n- Di Yew\n- Ed Oak")
    assert (len(found.items), len(found.attendance)) == (4, 5)
