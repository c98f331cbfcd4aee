"""Ordinary scorecards keep their rows, whatever their headers say and however their colours are ordered."""

import pytest

import agendaparse
from agendaparse.grammar.tables.row_figures import is_lower_better
from agendaparse.grammar.tables.status import read_status
from tests.extractors.rag_tables.builders import paragraph, read_tables, table
from tests.extractors.rag_tables.printed_records import RECORDS, printed

NAMES = [
    "Dredge the harbour",
    "Relight the pier",
    "Rebuild the slipway",
    "Paint the light",
    "Pave the quay",
    "Let huts",
]


def grades(*items):
    return "".join((row.status or "-")[0] for found in read_tables(*items)[0] for row in found.rows)


@pytest.mark.parametrize(
    ("header", "cells", "expected"),
    [
        ("Performance against target", "On track,Off track,On track", "grg"),
        ("Delivery to timescale", "Green,Green,Green", "ggg"),
        ("Status update", "Green,Green,Green", "ggg"),
        ("Completion", "Red,Amber,,Green", "ra-g"),
        ("Opinion", "G,R,A,G", "grag"),
        ("R.A.G.", "G,G", "gg"),
        ("Level of assurance", "Red,Amber Red,Amber Green,Green", "raag"),
        ("RAG status & trend", "On schedule,Behind schedule", "gr"),
        ("Update / RAG", "G,G", "gg"),
        ("Status", "Significantly off track,Did not meet target,Target not being met", "rrr"),
        ("Status", "Within agreed tolerance,Approaching target,Met or exceeded,Completed late", "aagc"),
        ("Outlook", "Green,Green", "gg"),
        ("Colour", "Red,Amber", "ra"),
        ("Project location", "Green,Green", ""),
        ("Risk band", "A,G,A", ""),
        ("Bin", "Red,Green,Yellow", ""),
        ("Lamp", "Amber,Amber,Amber", ""),
        ("Last year's target", "Red,Amber,Green", ""),
        ("Target date", "Overdue,Overdue,May", ""),
        ("Completion", "Red,Amber,,,,", ""),
    ],
)
def test_the_terms_of_rag_outweigh_an_unusual_header(header, cells, expected):
    assert grades(table(["Job", header], *zip(NAMES, cells.split(","), strict=False))) == expected


def test_one_grade_beside_targets_is_a_status_under_any_header():
    assert grades(table(["Job", "Target", "View"], *([name, "90%", "Green"] for name in NAMES[:2]))) == "gg"


def test_a_period_may_be_above_the_headers():
    header = "!*Indicator ; *Q2 2031/32 ; < ; <\n!^ ; *Value ; *Target ; *Status\n"
    assert grades(*printed(header + "{title}, as a share of all those counted ; 8{n}% ; 90% ; {word}")) == "grag"


@pytest.mark.parametrize(("corner", "cells"), [("Place", ["Director", "Service"]), ("", ["55", "55"])])
def test_a_row_of_the_body_does_not_replace_an_unusual_header(corner, cells):
    rows = [[name, *cells, word] for name, word in zip(NAMES, ["Off track", "On track", "Achieved"], strict=False)]
    assert grades(table(["Savings scheme", corner, "Fund", "Assessment"], *rows)) == "rgg"


def test_a_bold_row_of_usual_headers_replaces_the_titles_above_it():
    top = [["Harbour", "Seafront", "Draft"], ["", "", ""], ["**Action**", "**Lead**", "**RAG**"]]
    (found,), _ = read_tables(table(*top, *([title, lead, status] for title, status, lead in RECORDS)))
    assert found.columns == ("Action", "Lead", "RAG")


@pytest.mark.parametrize(("header", "expected"), [("Description", "gagagr"), ("Definition", "")])
def test_pairs_of_ratings_in_order_are_criteria_only_if_they_are_defined(header, expected):
    areas = ["Assets", "Assets", "Contracts", "Contracts", "Training", "Training"]
    rows = zip(areas, NAMES, ["Green", "Amber", "Green", "Amber", "Green", "Red"], strict=True)
    assert grades(table(["Area", header, "RAG"], *rows)) == expected


@pytest.mark.parametrize(
    ("status", "count", "is_table"), [("Green", 3, True), ("G", 3, False), ("Late", 3, False), ("Green", 2, False)]
)
def test_rated_rows_without_their_header_are_not_lost_silently(status, count, is_table):
    pack = agendaparse.parse_text(
        "".join(f"HP 1.{n}\t{NAMES[n]}\t{status}\tThe work has begun.\n" for n in range(count))
    )
    assert any(block.table for block in pack.sections[0].blocks) == is_table
    assert ("table-unclaimed" in pack.quality.reasons) == is_table


@pytest.mark.parametrize("text", ["Slight delay", "Slightly delayed", "Target partly met", "Amber triangle", "A/G"])
def test_qualified_wordings_are_amber(text):
    assert read_status(text).status == "amber"


@pytest.mark.parametrize(
    ("target", "cells", "expected"),
    [
        ("5", {"Polarity": "Low"}, True),
        ("5", {"Priority": "Low"}, None),
        ("0.5", {"Threshold": "0.8"}, True),
        ("0", {"Threshold": "0.8"}, None),
    ],
)
def test_only_a_polarity_or_the_threshold_of_a_positive_target_says_which_way_is_better(target, cells, expected):
    assert is_lower_better(target, cells.get("Threshold"), cells) is expected


@pytest.mark.parametrize(
    ("header", "colours", "count"), [("", "G R B A g", 0), ("Outlook", "G R B A g", 5), ("", "G R B A", 4)]
)
def test_many_unnamed_colours_that_never_repeat_only_tell_the_rows_apart(header, colours, count):
    rows = ([name, "£200", f"@disc:{colour}"] for name, colour in zip(NAMES, colours.split(), strict=False))
    assert len(grades(table(["Directorate", "Gap", header], *rows))) == count


@pytest.mark.parametrize(
    ("headers", "cells", "expected"),
    [
        ("Action,Lead,Position", "Ann Ash,Green", "ggg"),
        ("Project,View,Comment", "G,Bids are in.", "ggg"),
        ("Measure,Target,Actual,Colour", "9,12,Green", "ggg"),
        ("Project,Class,Comment", "A,Bids are in.", ""),
        ("Project,Colour,Comment", "Green,Bids are in.", ""),
        ("Proposal,Group,Update", "Green,Bids are in.", ""),
        ("Job,Paint,Notes", "Green,Bids are in.", ""),
        ("Project,Paint", "Green", ""),
        ("Title,Submitted by,Lead", "Green,Ann Ash", ""),
        ("Action,Theme,Lead", "Green,Ann Ash", ""),
        ("Action,Fund,Lead", "G,Ann Ash", ""),
        ("Action,Theme,Target", "Green,500", ""),
        ("Action,Fund,Target", "G,£500", ""),
        ("Reserve,Type,Target", "G,£500", ""),
        ("Action,Lead,Target", "Green,5", ""),
        ("Action,On plan?,Lead", "G,Ann Ash", "ggg"),
        ("Action,Outlook,Lead", "G,Ann Ash", "ggg"),
        ("Action,Q2,Lead", "G,Ann Ash", "ggg"),
        ("Action,So far,Lead", "On track,Ann Ash", "ggg"),
        ("Job,View,Notes", "Green,Bids are in.", ""),
        ("Project,View", "Green", ""),
    ],
)
def test_green_throughout_is_a_status_only_in_a_table_that_tracks_progress(headers, cells, expected):
    assert grades(table(headers.split(","), *([name, *cells.split(",")] for name in NAMES[:3]))) == expected


@pytest.mark.parametrize("statuses", [("Red", "Amber", "Green"), ("#R", "#A", "#G")])
@pytest.mark.parametrize(("texts", "expected"), [(NAMES, "rag"), (["Big problems", "A few concerns", "All well"], "")])
def test_three_ordered_rows_with_comments_are_a_key_only_if_they_describe_ratings(statuses, texts, expected):
    rows = zip(statuses, texts, ["Ask the board.", "Ask the sponsor.", "Tell the team."], strict=False)
    assert grades(table(["Status", "Description", "Comment"], *rows)) == expected


@pytest.mark.parametrize(
    ("first", "expected"), [(["Our promise", "Our progress"], "grag"), (["Mow it", "Soon"], "-grag")]
)
def test_a_plain_row_above_named_colours_is_the_header_if_it_has_a_usual_one(first, expected):
    assert grades(table(first, *(record[:2] for record in RECORDS), header=False)) == expected


@pytest.mark.parametrize(("header", "expected"), [("Progress", "grag"), ("Vote", ""), ("Audit and Risk", "")])
def test_colours_beside_councillors_rate_only_under_a_header_that_suggests_it(header, expected):
    assert grades(*printed(f"!*Councillor ; *Pledge ; *{header}\n{{lead}} ; {{title}} ; {{fill}}")) == expected


@pytest.mark.parametrize(
    ("header", "cells", "expected"),
    [
        ("Progress on decision", "G,A,R", "gar"),
        ("Cttee", "G,G,A", ""),
        ("Budget", "G,G,R", ""),
        ("Who", "A,G,R", ""),
        ("Decision", "A,R,G", ""),
        ("Decision taken", "A,R,G", ""),
        ("Theme progress", "A,R,G", "arg"),
        ("Fund performance", "A,R,G", "arg"),
        ("Rating", "A,A,G", "aag"),
        ("Rating", "A,A,AA-", ""),
        ("Rating", "A,A+,A", ""),
        ("Rating", "G,A-,R", "gar"),
    ],
)
def test_initials_are_statuses_unless_they_stand_for_something_else(header, cells, expected):
    rows = ([name, "May 2031", letter] for name, letter in zip(NAMES, cells.split(","), strict=False))
    assert grades(table(["Action", "Due", header], *rows)) == expected


@pytest.mark.parametrize("colours", [("Red", "Amber", "Green"), ("Amber", "Green", "Red")])
@pytest.mark.parametrize("headers", ["Service", "Item", "Description,Notes"])
@pytest.mark.parametrize(
    ("texts", "is_key"),
    [
        (["Housing", "Waste collection", "Leisure"], False),
        (["Poor", "Fair", "Good"], True),
        (["The target will slip", "The target could slip", "The target stands"], True),
    ],
)
def test_three_rows_that_start_with_their_colours_are_a_key_if_they_speak_of_ratings(colours, headers, texts, is_key):
    names = ["RAG", *headers.split(",")]
    rows = ([colour, text, "Tell the board."][: len(names)] for colour, text in zip(colours, texts, strict=True))
    assert grades(table(names, *rows)) == ("" if is_key else "".join(colour[0].lower() for colour in colours))


@pytest.mark.parametrize(
    ("audits", "header", "texts", "title"),
    [
        ("Fees,Fees,Fuel,Fuel,Rents,Pay,Tax", "Recommendation", "0123456", "Check the list of step 0"),
        ("Fees,Fees,Fuel,Loans,Rents,Pay,Tax", "Recommendation", "0123456", "Fees"),
        ("Fees,Fees,Fuel,Fuel,Rents,Pay,Tax", "Recommendation", "0011234", "Fees"),
        ("Fees,Fees,Fuel,Fuel,Rents,Pay,Tax", "Comment", "0123456", "Fees"),
        (",".join(f"Cut the cost of {name}" for name in "AABBCDE"), "Description", "0123456", "Cut the cost of A"),
    ],
)
def test_a_short_name_that_several_rows_share_gives_way_to_their_own_titles(audits, header, texts, title):
    rows = zip(audits.split(","), [f"Check the list of step {n}" for n in texts], "RAGGGAR", strict=True)
    (found,), _ = read_tables(table(["Audit title", header, "RAG"], *rows))
    assert found.rows[0].title == title


def test_a_table_in_plain_text_goes_on_after_a_note():
    text = """\
Ref   Measure           Target   Actual   RAG
H1    Berths let        90%      94%      G
H2    Lamps replaced    40       30       R

More electricians have been taken on to clear the oldest jobs, and they will start at the end of the pier.

H3    Calls answered    95%      93%      A
H4    Huts painted      20       22       G
H5    Fees collected    99%      98%      A
"""
    (found,) = agendaparse.extract_rag_tables(text=text)
    assert [row.status for row in found.rows] == ["green", "red", "amber", "green", "amber"]


@pytest.mark.parametrize(("above", "period"), [("Housing Plan", None), ("Housing Plan\n\nThis covers H1.", "H1")])
def test_a_reference_is_not_the_period_reported_on(above, period):
    text = f"{above}\n\nRef | Action | RAG\nH1 | Renew the lifts | Red\nH2 | Survey the doors | Green"
    assert agendaparse.extract_rag_tables(text=text)[0].period == period


def test_a_table_that_a_line_introduces_is_not_the_rest_of_the_one_above():
    above = table(["Action", "Lead", "Status"], *([title, lead, status] for title, status, lead in RECORDS))
    below = table(["Finance", "Jo Elm", "Complete"], ["Legal", "Al Fir", "Complete"], header=False)
    assert grades(above, paragraph("This report has been cleared by:"), below) == "grag"
