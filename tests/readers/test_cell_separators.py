"""Tables whose tabs were replaced, and cells that end in a stray bar."""

import pytest

import agendaparse
from agendaparse.readers.cell_separators import with_tabs_restored, without_stray_bars

TABBED = """## Harbour Plan

Ref\tAction\tLead\tStatus\tProgress
H1\tDredge the channel\tWorks\t<b>Red</b>\tNo bids came.  We will ask again.
\tPaint the light\t\tAmber\t

4 June 2030\t2 July 2030
Fees\tBudget
"""


@pytest.mark.parametrize("separator", [" | ", "|", "  ", "   ", "    ", " " * 8])
def test_tabs_are_restored_in_every_table(separator):
    assert with_tabs_restored(TABBED.replace("\t", separator)) == TABBED


@pytest.mark.parametrize("separator", [" | ", "    "])
def test_a_table_with_tags_and_without_tabs_gives_its_rows(separator):
    (found,) = agendaparse.parse_text(TABBED.replace("\t", separator)).rag_tables
    assert [(row.lead, row.status) for row in found.rows] == [("Works", "red"), (None, "amber")]


@pytest.mark.parametrize(
    "text",
    [
        "Ref    Action         Lead     Status\nH1     Dredge it               Red\n",
        "Ref | Action | Status\nH1 | Dredge | Red\n",
        "Ref | Action | Status\n--- | --- | ---\nH1 |  | Red\n",
        "| Ref | Action | Status |\n| H1 |  | Red |\n",
    ],
)
def test_aligned_typed_and_drawn_tables_are_left_alone(text):
    assert with_tabs_restored(text) == text


def test_a_bar_in_a_lone_line_stays():
    line = "Harbour Board | 4 June 2030\n\n"
    assert with_tabs_restored(line + TABBED.replace("\t", " | ")) == line + TABBED


def test_stray_bars_are_removed_but_not_those_of_a_table():
    assert without_stray_bars("Venue: |\nGuildhall\n|\n| a | b |\n") == "Venue:\nGuildhall\n| a | b |\n"


def test_two_spaces_between_sentences_stay():
    prose = "\nIt was noted.  All agreed.  It ended.\nThe pier is shut.  Work starts soon.\n"
    assert with_tabs_restored(TABBED.replace("\t", "  ") + prose) == TABBED + prose
