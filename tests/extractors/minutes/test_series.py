"""Minute numbers that only their series distinguishes from dates, amounts and references."""

from __future__ import annotations

import pytest

from tests.extractors.minutes.build import minutes_of, table

TITLES = ("Apologies for absence", "Declarations of interest", "Minutes of the last meeting", "Date of next meeting")


@pytest.mark.parametrize(
    "numbers",
    [
        ("24/25-117", "24/25-118", "24/25-119", "24/25-120"),
        ("P24/031", "P24/032", "P24/033", "P24/034"),
        ("C/25/014", "C/25/015", "C/25/016", "C/25/017"),
        ("2023.112", "2023.113", "2023.114", "2023.115"),
        ("CC.1", "CC.2", "CC.3", "CC.4"),
        ("LIC 14", "LIC 15", "LIC 16", "LIC 17"),
        ("70/34", "71/34", "72/34", "73/34"),
        ("2025/09", "2025/10", "2025/11", "2025/12"),
        ("14.3", "14.4", "14.5", "14.6"),
    ],
)
def test_numbers_count_up(numbers: tuple[str, ...]) -> None:
    lines = "\n".join(f"**{number} {title}**\nNone." for number, title in zip(numbers, TITLES, strict=True))
    minutes = minutes_of(f"**Ashby Parish Council**\n**PRESENT: Cllrs Ash and Elm**\n{lines}")
    assert [(item.number, item.title) for item in minutes.items] == list(zip(numbers, TITLES, strict=True))


def test_a_number_on_a_line_of_its_own() -> None:
    lines = "\n".join(f"**P24/03{n}**\n**{title}**\nNone." for n, title in enumerate(TITLES))
    minutes = minutes_of(f"**PRESENT: Cllrs Ash and Elm**\n{lines}")
    assert [item.number for item in minutes.items] == ["P24/030", "P24/031", "P24/032", "P24/033"]


def test_planning_references_are_not_a_series() -> None:
    lines = "\n".join(
        f"**{n} {title}**\nNone.\n**24/0{417 + 31 * n}/FUL 3 Mill Lane**" for n, title in enumerate(TITLES, 7)
    )
    minutes = minutes_of(f"**PRESENT: Cllrs Ash and Elm**\n{lines}")
    assert [item.number for item in minutes.items] == ["7", "8", "9", "10"]


@pytest.mark.parametrize("number", ["E25/6{}", "FC.1{}", "6{}"])
def test_a_ruled_table_numbered_in_house_style_holds_the_minutes(number: str) -> None:
    rows = [[number.format(n), f"**{title}**\nThis was noted.", "Clerk"] for n, title in enumerate(TITLES)]
    minutes = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(["Minute", "Item", "Action"], *rows))
    assert [(item.number, item.title) for item in minutes.items] == [
        (number.format(n), title) for n, title in enumerate(TITLES)
    ]
    assert [action.owner for item in minutes.items for action in item.actions] == ["Clerk"] * len(TITLES)


def test_a_ruled_table_of_references_that_do_not_count_up_stays_a_table() -> None:
    rows = [[f"P25/{n}", "12 Mill Lane, new porch and garage"] for n in (731, 204, 988, 415)]
    minutes = minutes_of(
        "**PRESENT: Cllrs Ash and Elm**\n**1 Planning**", table(["Ref", "Site"], *rows), "**2 Finance**"
    )
    assert [len(item.tables) for item in minutes.items] == [1, 0]


def test_numbers_that_look_like_dates_count_up() -> None:
    lines = "\n".join(f"**19.09.0{n} {title}**\nNone." for n, title in enumerate(TITLES, 1))
    minutes = minutes_of(f"**PRESENT: Cllrs Ash and Elm**\n{lines}")
    assert [(item.number, item.title) for item in minutes.items] == [
        (f"19.09.0{n}", title) for n, title in enumerate(TITLES, 1)
    ]


def test_a_plain_line_with_the_missing_number() -> None:
    minutes = minutes_of(
        "**PRESENT: Cllrs Ash and Elm**\n**21.07.8 Roads**\nNone.\n**21.07.9 Finance**\nBills were paid.\n"
        "21.07.10 Left out\n**21.07.11 Trees**\nNone.\n**21.07.12 Date of next meeting**\nIn May."
    )
    assert [item.number for item in minutes.items] == [f"21.07.{n}" for n in range(8, 13)]


def test_a_table_over_two_pages_with_lettered_numbers() -> None:
    first = table(
        ["Item", "", "Action"], ["1.", "The chair welcomed everyone.", ""], ["2 (a)", "Trees - two had fallen.", "TE"]
    )
    second = table(
        ["Item", "", "Action"], ["2 (b)", "Hedges - none was cut.", "TE\nAA"], ["3.", "No other business.", ""]
    )
    minutes = minutes_of("**PRESENT: Cllrs Ash and Elm**", first, second)
    assert [item.number for item in minutes.items] == ["1", "2(a)", "2(b)", "3"]
    assert [(item.title, [one.owner for one in item.actions]) for item in minutes.items[1:3]] == [
        ("Trees", ["TE"]),
        ("Hedges", ["TE, AA"]),
    ]


@pytest.mark.parametrize("misprint", ["03.18..03", "03.18,03", "03.18 03", "01.18.03", "3.8.3"])
def test_a_misprinted_number_keeps_its_item(misprint: str) -> None:
    numbers = ["03.18.01", "03.18.02", misprint, "03.18.04"]
    lines = "\n".join(f"**{number} {title}**\nNone." for number, title in zip(numbers, TITLES, strict=True))
    minutes = minutes_of(f"**PRESENT: Cllrs Ash and Elm**\n{lines}")
    assert [(item.number, item.title) for item in minutes.items] == list(zip(numbers, TITLES, strict=True))


def test_a_number_without_a_gap_before_its_title() -> None:
    lines = "\n".join(f"**{n}/31{title}**\nNone." for n, title in enumerate(TITLES, 42))
    minutes = minutes_of(f"**PRESENT: Cllrs Ash and Elm**\n{lines}")
    assert [item.title for item in minutes.items] == list(TITLES)


def test_bold_names_above_the_first_number_are_not_items() -> None:
    lines = "\n".join(f"**{n} {title}**\nNone." for n, title in enumerate(TITLES, 1))
    minutes = minutes_of(f"**PRESENT:**\n**Ann Ash (AA) CHAIR**\n**Ben Elm (BE) CLERK**\n{lines}")
    assert [item.title for item in minutes.items] == list(TITLES)


@pytest.mark.parametrize(
    "people",
    [
        "**PRESENT: Cllrs Ash and Elm**\n**CLERK: Gil Fir**",
        "**Officers:**\n**Director: Gil Fir**\n**Head of Housing: Ida Yew**",
    ],
)
def test_a_title_of_one_word_below_those_present_heads_an_item(people: str) -> None:
    minutes = minutes_of(f"{people}\n**1. DUES**\nThese were told.\n**2. ROADS**\nNone.")
    assert [item.title for item in minutes.items] == ["DUES", "ROADS"]


def test_an_action_column_that_names_nobody() -> None:
    rows = [[f"{n}.", f"**{title}**\nThis was told.", said] for n, (title, said) in enumerate(ACTIONS.items(), 1)]
    minutes = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(["Item", "", "Action"], *rows))
    assert [[action.owner for action in item.actions] for item in minutes.items] == [["Clerk"], [None], [], ["AA"]]


ACTIONS = {"Pond": "Clerk", "Trees": "On-going", "Roads": "None", "Finance": "AA"}


def test_titles_above_numbers_that_begin_late_head_items_too() -> None:
    titles = ("Interests", "Staff reports", "Committee reports")
    above = "\n".join(f"**{title}**\nNothing new was told by anybody." for title in titles)
    below = "\n".join(f"**2031-{n} {title}**\nThis was agreed." for n, title in enumerate(("Hall", "Pond", "Lamp"), 77))
    minutes = minutes_of(f"**PRESENT: Cllrs Ash and Elm**\n{above}\n{below}")
    assert [item.title for item in minutes.items] == [*titles, "Hall", "Pond", "Lamp"]


def test_unnumbered_business_before_numbers_continued_from_other_meetings() -> None:
    told = "Present: Cllr Ann Ash\n**Committee Reports:**\nCllr Ann Ash: Mill Board.\n"
    told += "\n".join(f"**2031-{at}. Roads**\nIt was mended." for at in range(116, 120))
    assert [item.title for item in minutes_of(told).items] == ["Committee Reports", *["Roads"] * 4]


def test_the_heading_above_all_items_is_not_an_item() -> None:
    told = "Present: Cllr Ann Ash\n**MINUTES**\n" + "\n".join(
        f"**{n}. {title}**\nNone." for n, title in enumerate(TITLES, 1)
    )
    assert [item.title for item in minutes_of(told).items] == [*TITLES]


def test_wrapped_numbers_and_subdivisions_styled_like_items() -> None:
    minutes = minutes_of(
        "P\n41/00 MINUTES\nAgreed.\nP\n42/00 TREES\nNone.\nP\n43/00 ROADS\nNone.\nP\n44/00 PONDS\nNone."
    )
    assert [item.number for item in minutes.items] == ["P 41/00", "P 42/00", "P 43/00", "P 44/00"]
    minutes = minutes_of(
        "**1. APOLOGIES**\nNone.\n**2. APPLICATIONS**\n**2.1 A store at Mill Road**\nRESOLVED to refuse it.\n"
        "**2.2 A dwelling at Low Ford**\nRESOLVED to grant it.\n**3. OTHER BUSINESS**\nNone."
    )
    assert [item.number for item in minutes.items] == ["1", "2", "2.1", "2.2", "3"]


def test_a_sheet_for_each_decision() -> None:
    sheet = (
        "Decision Taken By: CABINET\nDate: 12 March 2019\n**Subject: {}**\nCabinet resolved that {}.\n"
        "**Reasons:**\nCosts."
    )
    minutes = minutes_of(
        "# MILLTON BOROUGH COUNCIL\n**RECORD OF DECISIONS**\n"
        + sheet.format("Library Hours", "the hours be approved")
        + "\n"
        + sheet.format("Village Halls", "the grants be paid")
    )
    assert (minutes.committee, str(minutes.date)) == ("CABINET", "2019-03-12")
    assert [item.title for item in minutes.items] == ["Library Hours", "Village Halls"]
    assert [item.resolutions[0].text for item in minutes.items] == [
        "that the hours be approved.",
        "that the grants be paid.",
    ]
