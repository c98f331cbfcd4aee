"""Text with the marks of a part gives a warning unless it gave that part's records."""

import pytest

from agendaparse import parse_text
from agendaparse.grammar.part_marks import find_marks
from agendaparse.models import Diagnostic, Section, SectionBlock
from agendaparse.pipeline.checks.completeness.parts import check_parts

PARTS = ("membership", "agenda", "minutes", "reports", "rag_tables")
MARKED = [
    ("membership", "Members: Cllr Ash, Cllr Elm"),
    ("membership", "Board members\nAnn Ash\nBo Elm"),
    ("membership", "Ann Ash (Chair), Bo Elm"),
    ("agenda", "AGENDA\n1. Tolls\n2. Lock gates"),
    ("agenda", "Item 1: Apologies\nItem 2: Tolls"),
    ("minutes", "Present: Councillors Ash, Elm and Oak"),
    ("minutes", "Minutes of 7 May 2030\nTolls\nResolved: that they rise."),
    ("reports", "Report of the Lock Keeper\nThe gates leak.\nRecommendation: Mend them."),
    ("reports", "Author: Ann Ash\nThe gates leak. It is recommended that they be mended."),
    ("reports", "Recommendation\nMend the gates.\nReport author: Ann Ash"),
    ("reports", "Sponsor: Ann Ash\nSuggested decision: Mend the gates."),
    ("reports", "Compiled by Ann Ash\nOfficers recommend new gates."),
    ("reports", "Director | Ann Ash\n2.1 Action required | Mend the gates"),
    ("minutes", "Trustees attending: Ann Ash, Bo Elm"),
    ("rag_tables", "[RED] Lock gates\n[AMBER] Towpath\n[GREEN] Swing bridge"),
    ("rag_tables", "L1 Gates Amber\nL2 Towpath Green\nL3 Bridge Red"),
    ("rag_tables", "Job Status Gates Red Towpath Green"),
]
UNMARKED = [
    "Chair: Cllr Ann Ash\nClerk: Mr Bo Elm",
    "Dear Councillors,\nPlease come to the Village Hall.\nAnn Ash",
    "Members:\nAll are welcome at Top Lock, Mill Lane",
    "1. The gates leak.\n2. The path floods.",
    "Status\nRed: work has stopped\nAmber: work is slow\nGreen: all is well",
    "[RED] Off track\n[AMBER] At risk\n[GREEN] On track",
    "Key to ratings\nRED\nStopped\nAMBER\nSlow\nGREEN\nFine",
    "Of nine locks, four are Green, three are Amber, and two are Red.",
    "Ann Ash, Green\nBo Elm, Green\nCy Oak, Green",
]


def lost(text, kind="other", **records):
    """The warnings for a pack that has this text, and only these records."""
    section = Section(kind=kind, blocks=[SectionBlock(kind="paragraph", text=line) for line in text.split("\n")])
    return list(check_parts(parse_text("Nothing").model_copy(update={"sections": (section,), **records})))


@pytest.mark.parametrize(("part", "text"), MARKED)
def test_the_warning_names_the_part_and_quotes_the_line(part, text):
    (warning,) = lost(text)
    assert (warning.code, warning.severity, warning.part) == ("part-unclaimed", "warning", part)
    assert f"“{text.splitlines()[0]}”" in warning.message


@pytest.mark.parametrize("text", UNMARKED)
def test_lookalikes_are_not_marks(text):
    assert [mark for part in PARTS for mark in find_marks(part, text.split("\n"))] == []


def test_a_minute_may_quote_a_report_that_it_decides():
    quote = "Report of: Lock Keeper\nRecommendation: Mend the gates."
    assert [warning.part for warning in lost(quote, "minutes")] == ["reports"]
    assert lost(f"{quote}\nThis was carried.", "minutes") == []


def test_a_second_table_is_not_hidden_by_the_first():
    first = "Action | Status\nGates | Red\nTowpath | Green\n"
    assert not parse_text(first).quality.needs_review
    pack = parse_text(f"{first}\nAction Status\nBridge Amber\nWeir Red\nSluice Green")
    assert [found.part for found in pack.diagnostics if found.code == "part-unclaimed"] == ["rag_tables"]


def test_a_code_implies_its_part():
    assert Diagnostic(code="vote-unclaimed", message="A vote.").part == "minutes"
    assert Diagnostic(code="no-text-layer", message="A scan.").part is None


@pytest.mark.parametrize(("line", "count"), [("Weir | Amber | late", 1), ("Key: Red, Amber, Green", 0)])
def test_a_row_that_is_left_under_its_table(line, count):
    pack = parse_text(f"Action | Status\nGates | Red\nTowpath | Green\n{line}")
    assert [found.code for found in pack.diagnostics].count("part-unclaimed") == count


def test_agenda_items_with_ratings_are_not_a_lost_table():
    pack = parse_text("Agenda\n1. Apologies\n2. Gates (Red)\n3. Weir (Amber)\n4. Towpath (Green)")
    assert list(check_parts(pack)) == []


@pytest.mark.parametrize(
    ("lines", "is_table"),
    [
        (["Projects", "Pier\tMay\tRed", "Lido\tJune\tAmber", "Weir\tJuly\tGreen"], True),
        (["Key", "A month late\t3\tRed", "A week late\t2\tAmber", "On time\t1\tGreen"], False),
        (["Ratings", "Red\tA month late", "Amber\tA week late", "Green\tOn time"], False),
    ],
)
def test_a_key_to_the_statuses_is_not_a_lost_table(lines, is_table):
    assert any(find_marks("rag_tables", lines)) == is_table


@pytest.mark.parametrize(
    ("lines", "count"),
    [
        (["Projects", "Pier\tRed", "Quay\tAmber", "Slipway\tGreen"], 1),
        (["Key", "Late\tRed", "Slipping\tAmber", "To plan\tGreen"], 0),
        (["Projects", "Red: A month late", "Amber: A week late", "Green: No delay"], 0),
    ],
)
def test_a_key_is_no_mark_of_a_rag_table(lines, count):
    assert len(list(find_marks("rag_tables", lines))) == count
