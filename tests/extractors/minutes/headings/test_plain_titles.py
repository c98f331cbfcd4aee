"""Where plain headings stand alone above their text, the whole line is the title."""

import pytest

from agendaparse import parse_text

HEAD = "# Pier Committee\n\n## Minutes of the meeting held on 7 May 2030\n\nPresent: Cllrs. Ash (Chairman) and Elm\n\n"
ITEM = "{}. {}\n\nThe officer presented the report.\n\n**Resolved:** That the plan be approved.\n\n"
OTHERS = ["Harbour Dues", "Market Stalls", "Portfolio Report: Parks and Beaches", "Trees", "Racks", "Huts", "Lamps"]


def titles_of(headings):
    text = HEAD + "".join(ITEM.format(*item) for item in enumerate(headings, 13))
    return [item.title for item in parse_text(text).minutes[0].items]


@pytest.mark.parametrize(
    "title",
    [
        pytest.param("Land to be Offered for Sale", id="an infinitive"),
        pytest.param("Grants the Mayor has made", id="a finite verb"),
        pytest.param("Harbour Budget 2031/32 - 2034/35", id="a dash"),
        pytest.param("Land of special interest near the quay: a new survey", id="a label's word in a long title"),
    ],
)
def test_a_title_is_whole_whatever_its_words(title):
    headings = [*OTHERS[:4], title, *OTHERS[4:]]
    assert titles_of(headings) == headings


@pytest.mark.parametrize(
    ("title", "rest"),
    [
        pytest.param("Date of next meeting", "4 June 2030", id="a value"),
        pytest.param("Petitions", "None", id="nothing"),
        pytest.param("Slipway", "Cllr Elm to report", id="a person"),
        pytest.param("Slipway", "It is shut.", id="a sentence"),
        pytest.param("Slipway", "It is shut. No date yet", id="two sentences"),
        pytest.param("Slipway", "The Clerk reported a leak", id="narrative"),
        pytest.param("Slipway", "RESOLVED to shut it", id="a decision"),
        pytest.param("Slipway", "noted", id="an outcome"),
        pytest.param("Slipway", "the ramp is still shut", id="a sentence without a stop"),
    ],
)
def test_a_heading_that_runs_on_costs_no_other_title(title, rest):
    assert titles_of([*OTHERS, f"{title}: {rest}"]) == [*OTHERS, title]


def test_where_headings_run_on_a_colon_ends_each_title():
    assert titles_of(["Slipway: It is shut.", "Lamps: two to be mended", "Huts"]) == ["Slipway", "Lamps", "Huts"]


def test_a_long_sentence_without_a_stop_is_no_title():
    sentence = (
        "Boat owners are free to use the north slipway at any state of the tide, with or without a trailer, "
        "until the end of the summer season"
    )
    assert titles_of([*OTHERS, sentence]) == [*OTHERS, None]


def test_a_lead_in_is_no_title():
    assert titles_of([*OTHERS, "The ramps in need of repair are these:"]) == [*OTHERS, None]
