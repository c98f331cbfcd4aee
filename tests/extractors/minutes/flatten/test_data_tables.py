"""A table of data stays a table, however short the rest of the minutes is."""

import pytest

from tests.extractors.minutes.build import minutes_of, table

PRESENT = "**PRESENT: Cllrs Ash and Elm**"
NUMBERED = "**1. Apologies**\nThere were none.\n**2. Harbour**"
UNNUMBERED = "**Apologies**\nThere were none.\n**Harbour**"
SUBJECTS = ["Dredging of the channel", "Lamps on the quay", "Chains of the moorings", "Steps to the beach"]
NUMBERS = ["1", "2", "3", "4"]
BUSINESS = ["Apologies", "Minutes", "Finance", "Slipway"]


def headerless(*columns, ruled=True):
    found = table(*map(list, zip(*columns, strict=True)), ruled=ruled)
    for cell in found.cells:
        cell.header = False
    return found


def titles_and_tables(*parts):
    return [(item.title, len(item.tables)) for item in minutes_of(PRESENT, *parts).items]


DATA = {
    "dates": (["03/05/2031", "09/05/2031", "17/05/2031", "28/05/2031"], SUBJECTS),
    "one date": (["03.05.31"] * 4, SUBJECTS),
    "case references": (["WB/41207", "WB/30118/002", "WB/41355/001", "WB/41390"], SUBJECTS),
    "references with types": (["31/0412/FUL", "31/0413/LBC", "31/0414/HOU", "31/0415/TPO"], SUBJECTS),
    "numbered applications": (NUMBERS, ["31/0412/FUL", "31/0413/LBC", "31/0414/HOU", "31/0415/TPO"], SUBJECTS),
    "cheques": (["701", "702", "703", "704"], SUBJECTS, ["£80.00", "£12.50", "£300.00", "£45.10"]),
    "usual words": (NUMBERS, ["Clerk's pay", "Clerk's travel", "Accounts", "Audit report"], ["£80.00"] * 4),
    "statuses": (["H1", "H2", "H3", "H4"], SUBJECTS, ["Green", "Red", "Amber", "Green"]),
}


@pytest.mark.parametrize("columns", DATA.values(), ids=DATA)
def test_the_cells_show_that_a_table_holds_data(columns):
    assert titles_and_tables(UNNUMBERED, headerless(*columns)) == [("Apologies", 0), ("Harbour", 1)]


def test_a_table_of_statuses_needs_no_borders():
    found = titles_and_tables(NUMBERED, headerless(*DATA["statuses"], ruled=False))
    assert found == [("Apologies", 0), ("Harbour", 1)]


@pytest.mark.parametrize("numbers", [NUMBERS, ["H1", "H2", "H3", "H4"], ["17", "18", "19", "20"]])
def test_a_table_with_a_series_of_its_own_is_within_its_minute(numbers):
    assert titles_and_tables(NUMBERED, headerless(numbers, SUBJECTS)) == [("Apologies", 0), ("Harbour", 1)]


def test_a_table_within_the_first_minute():
    found = titles_and_tables("**7. Harbour**", headerless(NUMBERS, SUBJECTS), "**8. Finance**\nNoted.")
    assert found == [("Harbour", 1), ("Finance", 0)]


@pytest.mark.parametrize(
    ("above", "numbers", "titles"),
    [
        (NUMBERED, ["3", "4", "5", "6"], SUBJECTS),
        (NUMBERED, ["4", "5", "7", "8"], SUBJECTS),
        ("10 Quay Walk", NUMBERS, SUBJECTS),
        ("In attendance:\n1. Cy Oak (Clerk)\n2. Di Fir (Warden)", NUMBERS, SUBJECTS),
        ("", ["1", "7", "2", "6"], SUBJECTS),
        ("Agenda\n1. Apologies\n2. Minutes\n3. Finance\n4. Slipway", NUMBERS, BUSINESS),
    ],
    ids=["continues", "skips numbers", "below an address", "below a list", "out of order", "below its agenda"],
)
def test_a_table_of_minutes_below_other_numbers(above, numbers, titles):
    texts = [f"**{title}**\nThis was discussed at some length." for title in titles]
    found = titles_and_tables(above, headerless(numbers, texts))
    assert found[-len(titles) :] == [(title, 0) for title in titles]


@pytest.mark.parametrize(
    ("above", "titles", "is_minutes"),
    [("", BUSINESS, True), ("", SUBJECTS, False), ("**1. Work**", BUSINESS, False)],
)
def test_plain_numbers_that_the_text_continues(above, titles, is_minutes):
    opening = headerless(NUMBERS, [f"**{title}**\nNoted." for title in titles])
    rest = "\n".join(f"**{number}. Pier**\n" + "The deck is worn in many places. " * 9 for number in (5, 6))
    assert ((titles[0], 0) in titles_and_tables(above, opening, rest)) == is_minutes


def test_minutes_with_a_column_of_costs():
    titles = ["Apologies", "Minutes", "Finance", "Slipway", "Pier", "Lamps"]
    texts = [f"**{title}**\nThis was discussed." for title in titles]
    costs = ["", "", "£40.00", "£80.00", "£12.50", "£9.00"]
    found = titles_and_tables(headerless(list("123456"), texts, costs))
    assert found == [(title, 0) for title in titles]


@pytest.mark.parametrize("above", ["**1. Apologies**\n**2. Harbour**", "1. Apologies\nThere were none.\n2. Harbour"])
def test_titles_are_emphasised_or_have_text_between_them(above):
    assert titles_and_tables(above, headerless(NUMBERS, SUBJECTS)) == [("Apologies", 0), ("Harbour", 1)]


COSTS = DATA["cheques"][-1]
DECIDED = [f"**{title}**\nRESOLVED that the work be ordered." for title in SUBJECTS]


@pytest.mark.parametrize("values", [COSTS, DATA["statuses"][-1]], ids=["costs", "statuses"])
@pytest.mark.parametrize("ruled", [True, False], ids=["ruled", "borderless"])
def test_rows_with_a_title_and_a_resolution_are_minutes(values, ruled):
    found = titles_and_tables("The Chair welcomed everyone.", headerless(NUMBERS, DECIDED, values, ruled=ruled))
    assert found == [(title, 0) for title in SUBJECTS]


def test_such_minutes_may_continue_in_a_table_without_resolutions():
    later = headerless(["5", "6"], ["**Staffing**\nNoted.", "**Lease**\nNoted."], COSTS[:2])
    found = titles_and_tables(headerless(NUMBERS, DECIDED, COSTS), "The public left the room.", later)
    assert found == [(title, 0) for title in (*SUBJECTS, "Staffing", "Lease")]


@pytest.mark.parametrize(
    ("above", "texts"),
    [
        ("**7. Harbour**", DECIDED),
        (UNNUMBERED, [text.replace("*", "") for text in DECIDED]),
        (UNNUMBERED, [f"**{title}**\nResolved - part replaced" for title in SUBJECTS]),
        (UNNUMBERED, [DECIDED[0], *SUBJECTS[1:]]),
    ],
    ids=["below a numbered title", "no titles", "a status", "one resolution"],
)
def test_a_table_of_costs_within_a_minute_may_say_resolved(above, texts):
    assert titles_and_tables(above, headerless(NUMBERS, texts, COSTS))[-1] == ("Harbour", 1)
