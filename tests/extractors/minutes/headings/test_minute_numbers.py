# ruff: noqa: E501  (one example per line)
"""Minute numbers that only their series distinguishes from dates, amounts and references."""

import pytest

from agendaparse.models import Minutes
from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import FOUR_MEMBERS, ITEMS, TITLE_BLOCK, TITLES, TOWN_COUNCIL

PREAMBLE = (
    "Minutes of the meeting of Alder Parish Council held on 5 March 2018\nPRESENT: Councillors Ash, Beech and Elm\n"
)
PRESENT = "**Present**\nCouncillors Ann Ash and Ben Elm\n"
TEXT = "The report was introduced by the officer and discussed."
CABINET_TITLES = ["Apologies for Absence", "Declarations of Interest", "Library Hours", "Parking Charges"]


def headings_of(*parts):
    return [(item.number, item.title) for item in minutes_of(PRESENT, *parts).items]


def numbers_and_titles(minutes: Minutes) -> list[tuple[str | None, str | None]]:
    return [(item.number, item.title) for item in minutes.items]


def test_prefixed_numbers_beside_the_first_paragraphs_number_the_titles() -> None:
    lines = [f"**{title.upper()}**\nFC{n}/14 {text}" for n, (title, text) in enumerate(ITEMS.items(), 39)]
    found = minutes_of(PREAMBLE + "\n".join(lines)).items
    assert [item.number for item in found] == [f"FC{n}/14" for n in range(39, 45)]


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
def test_each_pattern_of_number_is_found(numbers: tuple[str, ...]) -> None:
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


def test_numbers_that_look_like_dates_count_up() -> None:
    lines = "\n".join(f"**19.09.0{n} {title}**\nNone." for n, title in enumerate(TITLES, 1))
    minutes = minutes_of(f"**PRESENT: Cllrs Ash and Elm**\n{lines}")
    assert [(item.number, item.title) for item in minutes.items] == [
        (f"19.09.0{n}", title) for n, title in enumerate(TITLES, 1)
    ]


def test_a_plain_line_with_a_skipped_number_is_an_item() -> None:
    minutes = minutes_of(
        "**PRESENT: Cllrs Ash and Elm**\n**21.07.8 Roads**\nNone.\n**21.07.9 Finance**\nBills were paid.\n"
        "21.07.10 Left out\n**21.07.11 Trees**\nNone.\n**21.07.12 Date of next meeting**\nIn May."
    )
    assert [item.number for item in minutes.items] == [f"21.07.{n}" for n in range(8, 13)]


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


def test_numbers_on_the_first_paragraph_under_each_title():
    text = "\n".join(
        f"**{title.upper()}**\n{number}. {TEXT}\n**The Committee resolved:-**\n1. to note it."
        for number, title in enumerate(CABINET_TITLES, 1)
    )
    assert headings_of(text) == [(str(number), title.upper()) for number, title in enumerate(CABINET_TITLES, 1)]


@pytest.mark.parametrize(
    ("first", "second", "numbers"),
    [
        (f"(Agenda No. 1)\nC/41 {TEXT}", f"(Agenda No. 2)\nC/42 {TEXT}", ["C/41", "C/42"]),
        (f"141 {TEXT}", f"{TEXT}\n142 RESOLVED that it be noted.", ["141", "142"]),
        (f"{TEXT}\n1. RESOLVED that it be signed.", f"{TEXT}\n2. RESOLVED that it be noted.", [None, None]),
        (f"1. {TEXT}\n2. {TEXT}", f"1. {TEXT}\n2. {TEXT}", [None, None]),
    ],
)
def test_minute_numbers_printed_further_down_the_item(first, second, numbers):
    assert [number for number, _ in headings_of(f"**MINUTES**\n{first}\n**BUDGET**\n{second}")] == numbers


def test_four_digit_numbers_under_the_titles_number_the_items():
    minutes = minutes_of(
        TITLE_BLOCK
        + "Present: Cllrs Ash and Elm\n__RECORDING__\n8401 The Chair spoke.\n__APOLOGIES__\n8402 There were none.\n__MINUTES__\n**8403 RESOLVED:-**\nThat they be signed."
    )
    assert [(one.number, one.title, len(one.resolutions)) for one in minutes.items] == [
        ("8401", "RECORDING", 0),
        ("8402", "APOLOGIES", 0),
        ("8403", "MINUTES", 1),
    ]


def test_numbers_with_a_footnote_mark() -> None:
    decision = "Present: Cllr Ash\n*231\n**Minutes**\nSigned.\n*232\n**Petitions**\nNone.\n**233. Roads**\nNone.\n*234\n**Mill**\nShut."
    assert [item.number for item in minutes_of(decision).items] == ["231", "232", "233", "234"]


@pytest.mark.parametrize("numbers", [("Cou/286/07-08", "Cou/287/07-08", "Cou/288/07-08"), ("1358", "1359", "1360")])
def test_long_numbers_on_lines_of_their_own(numbers):
    titles = ("Apologies for Absence", "Minutes of the Last Meeting", "Clerk's Report")
    lines = "".join(f"{n}\n**{t}**\nThe words below it.\n" for n, t in zip(numbers, titles, strict=True))
    assert numbers_and_titles(minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, lines)) == list(zip(numbers, titles, strict=True))


def test_years_on_their_own_lines_are_not_minute_numbers():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**Apologies**\nNone.\n**Finance**\nThe accounts of\n2017\nand of\n2018\n",
                         "were noted.\n**Highways**\nNothing was reported.")  # fmt: skip
    assert numbers_and_titles(minutes) == [(None, "Apologies"), (None, "Finance"), (None, "Highways")]


def test_paragraph_numbers_become_the_numbers_of_their_headings():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**MINUTE**\n1. The Council had before it the minute.\n**BUDGET**\n2. The Council had before it a "
                         "report.\nResolved: to approve it.\n**HARBOUR**\n3. Nothing was reported.")  # fmt: skip
    assert numbers_and_titles(minutes) == [("1", "MINUTE"), ("2", "BUDGET"), ("3", "HARBOUR")]
    assert minutes.items[0].paragraphs[0].label is None


@pytest.mark.parametrize("form", ["{}/31", "31/{}"])
@pytest.mark.parametrize(("words", "counts"), [("It was noted.", [55, 56, 57, 58, 59, 60]), ("See minute", [55, 56, 58, 59, 60])])  # fmt: skip
def test_a_missing_number_inside_a_paragraph_starts_an_item_unless_it_is_a_reference(form, words, counts):
    a, b, c, d, e, f = map(form.format, range(55, 61))
    lines = [f"{a} Apologies", "None.", f"{b} Minutes", f"They were signed. {words} {c} Finance", TEXT, f"{d} Roads", TEXT, f"{e} Pier", TEXT, f"{f} Next Meeting", TEXT]  # fmt: skip
    assert [number for number, _ in headings_of(*lines)] == [form.format(count) for count in counts]
