"""Statuses as words, letters and symbols, and directions of travel."""

import pytest

from agendaparse.grammar.tables.status import read_arrow, read_direction, read_status


@pytest.mark.parametrize(
    ("text", "status", "strength"),
    [
        ("Green", "green", "colour"),
        ("AMBER", "amber", "colour"),
        ("Yellow", "amber", "colour"),
        ("red.", "red", "colour"),
        ("G", "green", "letter"),
        ("a", "amber", "letter"),
        ("Gwyrdd", "green", "colour"),
        ("Coch", "red", "colour"),
        ("On target", "green", "word"),
        ("ON TRACK", "green", "word"),
        ("Behind schedule", "red", "word"),
        ("Some slippage", "amber", "word"),
        ("Complete", "complete", "word"),
        ("Completed", "complete", "word"),
        ("Not started", "not_started", "word"),
        ("Missing information", "missing", "word"),
        ("No data", "missing", "word"),
        ("RAG: Green", "green", "colour"),
        ("Status: Amber", "amber", "colour"),
        ("Amber/Green", "amber", "colour"),
        ("Green (on target)", "green", "colour"),
        ("Green RAG", "green", "colour"),
        ("Complete - Green", "green", "colour"),
    ],
)
def test_status_alone(text: str, status: str, strength: str) -> None:
    found = read_status(text)
    assert found is not None
    assert (found.status, found.strength) == (status, strength)


@pytest.mark.parametrize("text", ["In progress", "N/A", "Ongoing", "Planned"])
def test_neutral_words_have_no_status(text: str) -> None:
    found = read_status(text)
    assert found is not None
    assert found.status is None


@pytest.mark.parametrize(
    "text",
    [
        "",
        "Green spaces",
        "Redbridge",
        "The Red Lion",
        "Green belt land review",
        "Agreed",
        "Amber Valley Borough Council",
        "Red Cross",
        "Green Party",
        "GA",
        "1",
        "95%",
        "The measure was on target",
        "Greenwich",
        "Amber or green",
        "Great progress is being made",
    ],
)
def test_no_status(text: str) -> None:
    assert read_status(text) is None


@pytest.mark.parametrize(
    ("text", "status", "rest"),
    [
        ("Green - on track to open in May", "green", "on track to open in May"),
        ("Amber: one of the two wardens is hired", "amber", "one of the two wardens is hired"),
        ("Completed. The bridge was opened by the Mayor", "complete", "The bridge was opened by the Mayor"),
        ("RED The supplier withdrew in June", "red", "The supplier withdrew in June"),
    ],
)
def test_status_before_other_words(text: str, status: str, rest: str) -> None:
    found = read_status(text)
    assert found is not None
    assert (found.status, found.rest) == (status, rest)
    assert read_status(text, leading=False) is None


def test_status_keeps_printed_words() -> None:
    found = read_status("ON TARGET ")
    assert found is not None
    assert found.raw == "ON TARGET"


@pytest.mark.parametrize(
    ("status", "texts"),
    [
        ("green", "On or above target|Target has been met|Exceeding target|Achieved|Ahead of schedule|Ar darged"),
        ("amber", "Slightly behind schedule|Partly met|Within 5% of target|At risk of slippage|Minor concerns"),
        ("red", "Well below target|Not on track|Target not met|Missed|Behind|Serious concerns|Wedi methu"),
        ("complete", "Action completed|Fully implemented|Complete and closed|Delivered|Cwblhawyd"),
        ("not_started", "Yet to commence|Not yet begun|Awaiting start|To be started|Heb ddechrau"),
        ("missing", "No update received|Data not yet available|Awaiting information|Not reported|Dim data"),
        (None, "Ongoing|Partially implemented|Not due|On hold|Data only|Under way"),
    ],
)
def test_synonyms_of_each_status(status: str | None, texts: str) -> None:
    for text in texts.split("|"):
        found = read_status(text)
        assert found is not None, text
        assert found.status == status, text


@pytest.mark.parametrize(
    ("text", "direction"),
    [
        ("Improving", "improving"),
        ("No change", "stable"),
        ("Deteriorating", "worsening"),
        ("Static", "stable"),
        ("Gwella", "improving"),
        ("Up", None),
        ("Improvement plan agreed", None),
        ("", None),
    ],
)
def test_direction_words(text: str, direction: str | None) -> None:
    assert read_direction(text) == direction


@pytest.mark.parametrize(
    ("text", "font", "arrow"),
    [
        ("↑", "", "up"),
        ("▼", "", "down"),
        ("►", "", "level"),
        ("◄►", "", "level"),
        ("=", "", "level"),
        ("↗", "", "up"),
        ("\uf0ea", "Wingdings", "down"),
        ("p", "Wingdings3", "up"),
        ("q", "Wingdings-3", "down"),
        ("p", "Arial", None),
        ("é", "Wingdings-Regular", "up"),
        ("5", "Webdings", "up"),
        ("↑ 3%", "", "up"),
        ("↑↓", "", None),
        ("-", "", None),
    ],
)
def test_arrows(text: str, font: str, arrow: str | None) -> None:
    assert read_arrow(text, font) == arrow


def test_a_status_word_outranks_a_neutral_word() -> None:
    found = read_status("Not implemented - overdue")
    assert found is not None
    assert (found.status, found.strength) == ("red", "word")
    arrow = read_status("Green ▲")
    assert arrow is not None
    assert (arrow.status, arrow.raw) == ("green", "Green")
