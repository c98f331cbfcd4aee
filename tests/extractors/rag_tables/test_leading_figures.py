"""Titles, comments and statuses that start with a figure."""

import pytest

from tests.extractors.rag_tables.builders import read_one, table


def rows_under(header, texts, target=""):
    body = zip(["Mend the pier", "Fit lamps", "Paint buoys"], ["Green", "Amber", "Red"], texts, strict=False)
    rows = ([title, target, status, text] for title, status, text in body)
    return read_one(table(["Action", "Target", "Status", header], *rows)).rows


@pytest.mark.parametrize(
    ("header", "texts", "target"),
    [
        ("Quarter 2", ["14 are in use", "9 more soon."], ""),
        ("Quarter 2", ["14 are in use", "9 more soon."], "20"),
        ("Quarter 2", ["14 painted", "62% so far"], ""),
        ("Quarter 2", ["62% so far", "97%"], ""),
        ("Quarter 2", ["Done", "Held up by gales"], ""),
        ("Quarter 2", ["A quiet summer", "140 visitors"], ""),
        ("Quarter 2", ["On track", "40% complete", "On track"], ""),
        ("Comments", ["14 painted", "9 are late"], "20"),
    ],
)
def test_comments(header, texts, target):
    assert [(row.commentary, row.actual) for row in rows_under(header, texts, target)] == [(t, None) for t in texts]


@pytest.mark.parametrize(
    ("texts", "target"),
    [
        (["14 working days", "9 days."], ""),
        (["14 (not audited)", "9 estimated"], ""),
        (["62%", "Not yet counted"], ""),
        (["14 painted", "9 fitted"], "20"),
    ],
)
def test_results(texts, target):
    assert [row.actual for row in rows_under("Quarter 2", texts, target)] == texts


def test_a_sentence_among_results_is_a_comment():
    rows = rows_under("Quarter 2", ["14", "9", "3 were lost."], "20")
    assert [(row.actual, row.commentary) for row in rows] == [("14", None), ("9", None), (None, "3 were lost.")]


@pytest.mark.parametrize(
    ("header", "titles"),
    [
        ("Success Measures", ["40 berths", "Safer steps"]),
        ("Action", ["3 new lamps", "24/7 patrols"]),
        ("Outcome", ["40 berths filled", "6 buoys painted"]),
        ("Target", ["40 berths filled", "6 buoys painted"]),
    ],
)
def test_titles(header, titles):
    body = zip(["H1", "H2"], titles, ["Harbour Trust", "Police"], ["Green", "Red"], strict=True)
    rows = read_one(table(["Ref", header, "Lead Agency", "Status"], *body)).rows
    assert [(row.ref, row.title) for row in rows] == [("H1", titles[0]), ("H2", titles[1])]


@pytest.mark.parametrize("figures", [["10 days", "6 months"], ["12 (High)", "4 (Low)"]])
def test_a_figure_with_its_unit_or_level_is_no_title(figures):
    body = zip(figures, ["Pier repairs", "New lamps"], ["Green", "Red"], strict=True)
    assert read_one(table(["Measure", "", "Status"], *body)).rows[0].title == "Pier repairs"


@pytest.mark.parametrize(
    ("text", "status"),
    [
        ("40% complete", None),
        ("0% done", None),
        ("#R 10% complete", "red"),
        ("100% complete", "complete"),
        ("100.00% complete", "complete"),
        ("99.5% complete", None),
        (">90% complete", None),
        ("Complete (40%)", None),
        ("Completed - 40 %", None),
        ("Complete (100%)", "complete"),
        ("Complete - costs fell by 40%", "complete"),
        ("Complete (12)", "complete"),
        ("Amber (40%)", "amber"),
    ],
)
def test_progress_is_no_status(text, status):
    found = read_one(table(["Action", "Status"], ["Dredge", text], ["Paint", "Green"], ["Mend", "Amber"]))
    assert found.rows[0].status == status


def test_a_result_with_words_does_not_give_way_to_an_older_one():
    rows = (["Lamps fitted", "20", "34 to date", "Green"], ["Calls answered", "91%", "93%", "Amber"])
    found = read_one(table(["Indicator", "Quarter 1", "Quarter 2", "Status"], *rows))
    assert [row.actual for row in found.rows] == ["34 to date", "93%"]


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        (["96% collected", "12 days"], ["97% collected", "11 days"], ("12 days", "11 days")),
        (["Survey delayed", "12"], ["Survey under way", "11"], ("12", "11")),
        (["2 are in use", "3 were mended"], ["4 are in use", "5 mended"], (None, None)),
    ],
)
def test_figures_for_two_quarters_are_results(first, second, expected):
    body = zip(["Harbour dues", "Lamp repairs"], first, second, ["Green", "Red"], strict=True)
    row = read_one(table(["Action", "Q1", "Q2", "Status"], *body)).rows[1]
    assert (row.previous, row.actual) == expected


def test_the_figures_of_indicators_are_results():
    rows = (["Harbour dues", "97% collected", "Green"], ["Lamp repairs", "11 days", "Red"])
    found = read_one(table(["Indicator", "Q2", "Status"], *rows))
    assert [row.actual for row in found.rows] == ["97% collected", "11 days"]


@pytest.mark.parametrize(
    "notes",
    [
        ["Counted in May", "Awaiting the bank"],
        ["Counted in May", "Held up by gales", "The survey is late."],
        [
            "The count was put off because the launch was out of the water",
            "The bank has not yet sent the quarter's figures",
        ],
    ],
)
def test_notes_do_not_turn_bare_figures_into_comments(notes):
    texts = ["88%", *notes, "12 days"]
    rows = ([f"Berths let in {dock} Dock", text, "Green"] for dock, text in zip("VWXYZ", texts, strict=False))
    found = read_one(table(["Measure", "Quarter 3", "RAG"], *rows))
    expected = [("88%", None), *((None, note) for note in notes), ("12 days", None)]
    assert [(row.actual, row.commentary) for row in found.rows] == expected


def test_a_few_figures_among_many_remarks_are_comments():
    texts = ["88%", "12", *["Held up by gales", "The survey is late."] * 3]
    rows = ([f"Mend {dock} Dock", text, "Green"] for dock, text in zip("STUVWXYZ", texts, strict=True))
    assert [row.commentary for row in read_one(table(["Action", "Quarter 3", "RAG"], *rows)).rows] == texts


def test_words_beside_a_target_may_be_a_result():
    assert rows_under("Quarter 2", ["14", "9", "Silver award"], "20")[2].actual == "Silver award"
