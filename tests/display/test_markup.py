"""The elements that a notebook is given for each kind of content, which lay it out even without the style sheet."""

import pytest
from lxml import html

from agendaparse.display.notebook import to_html
from agendaparse.display.view import (
    DisplayPart,
    DisplayTable,
    Entry,
    Heading,
    Line,
    Outline,
    OutlineLine,
    SymbolCell,
    Tally,
    labelled,
)

TEXT = [OutlineLine("It leaks."), OutlineLine("It is old.")]
CLAUSES = [OutlineLine("Works", is_subheading=True), OutlineLine("Mend it.", "(a)"), OutlineLine("Soon.", depth=9)]
PROSE = "The pier has leaked ever since the storm last May."
WIDE = DisplayTable(("ref", "", "lead", "note"), [("H1", "p. 2", "Clerk", PROSE)])

# Some content, a path in its HTML, and the texts that are found there.
CASES = {
    "paragraphs": (Outline(TEXT, style="paragraphs"), "div/p", ["It leaks.", "It is old."]),
    "decision": (Outline(TEXT, "Agreed", style="decided"), "blockquote/div", ["[Agreed] It leaks.", "It is old."]),
    "cue above clauses": (Outline(CLAUSES[1:2], "Agreed"), "div/div", ["[Agreed] ", "(a) Mend it."]),
    "subheading": (Outline(CLAUSES), ".//i", ["Works"]),
    "clause": (Outline(CLAUSES), ".//*[@class='clause']", ["(a) Mend it."]),
    "deepest indent": (Outline(CLAUSES), ".//*[@class='depth4']", ["\u2003" * 8 + "Soon."]),
    "one line is not folded": (Outline(TEXT, shown=1), ".//summary", []),
    "two lines are folded": (Outline(TEXT, shown=0), ".//summary", ["2 more lines"]),
    "highlight": (Line("the pier", pieces=[("the ", False), ("pier", True)]), "p/mark", ["pier"]),
    "link": (Line("Pack", link="https://example.org/a.pdf"), "p/a[@href='https://example.org/a.pdf']", ["Pack"]),
    "link to a file": (Line("Pack", link="papers/a.pdf"), ".//a", []),
    "code": (Line("pack.agenda", "code"), "p/code", ["pack.agenda"]),
    "style": (Line("p. 2", "faint"), "p[@class='faint']", ["p. 2"]),
    "heading": (Heading("Cabinet", "Pier", ["May", "", Line("Hall")]), "div/*", ["Cabinet", "Pier", "May", "Hall"]),
    "heading alone": (Heading("", "Pier"), "div/*", ["Pier"]),
    "section": (DisplayPart("Costs", [], is_section=True, note="2 sums"), ".//h4", ["Costs (2 sums)"]),
    "section without a note": (DisplayPart("Costs", [], is_section=True), ".//h4", ["Costs"]),
    "open part": (DisplayPart("Costs", [], note="p. 2"), "details[@open]/summary", ["Costs · p. 2"]),
    "folded part": (DisplayPart("Costs", [], is_folded=True), "details[not(@open)]/summary", ["Costs"]),
    "entry": (Entry("Pier", detail="Clerk", note="p. 2"), "div/div", ["Pier · Clerk · p. 2"]),
    "entry with only a detail": (Entry("", detail="Clerk"), "div/div", ["Clerk"]),
    "entry with only a note": (Entry("", note="p. 2"), "div/div", ["p. 2"]),
    "entry with only a body": (Entry("", [Line("It leaks.")]), "div/*", ["It leaks."]),
    "bold title": (Entry("Pier"), ".//b[not(@class)]", ["Pier"]),
    "plain title": (Entry(Line("Pier")), ".//b", []),
    "nested entry": (Entry("Amendment", style="nested"), "blockquote", ["Amendment"]),
    "margin": (Entry("Pier", margin="17"), "dl[@style='--gutter:2ch']/*", ["17", "Pier"]),
    "outcome": (Tally("lost"), ".//b[@class='chip lost']", ["Lost"]),
    "other outcome": (Tally("withdrawn"), ".//b[@class='chip']", ["Withdrawn"]),
    "no bar without votes": (Tally("lost", 0, 0), ".//*[@class='bar']", []),
    "no share without votes": (Tally("carried", 9, 0), ".//*[@class='noes']", []),
    "voters": (Tally("lost", names=[[], ["Oak"], []]), "details/summary", ["Lost · Who voted"]),
    "no voters": (Tally("lost"), "div", ["Lost"]),
    "table without names": (DisplayTable((), [("Pier",)]), ".//thead", []),
    "group": (DisplayTable((), [("Pier", "£40")], groups=["Port"]), ".//th[@colspan='2']", ["Port"]),
    "symbol": (DisplayTable((), [(SymbolCell("↑", "improving"),)]), ".//td[@title='improving']", ["↑"]),
    "lines of a cell": (DisplayTable((), [(["Pier", "", "Quay"],)]), ".//td/div", ["Pier", "Quay"]),
    "short cells": (WIDE, ".//td[@class='short']", ["H1", "p. 2", "Clerk"]),
    "labelled values may wrap": (labelled([("Author", "The Clerk")]), ".//dl/*[not(@class)]", ["Author", "The Clerk"]),
    "prose": (WIDE, ".//table[@class='wide']//td[@class='long-text']", [PROSE]),
    "named cells": (WIDE, ".//td[@data-name]", ["H1", "Clerk", PROSE]),
    "few columns": (DisplayTable(("ref", "lead", "note"), [("H1", "Clerk", PROSE)]), ".//td[@data-name]", []),
    "no prose": (WIDE._replace(rows=[("H1", "p. 2", "Clerk", "Done.")]), ".//table[@class='wide']", []),
}


@pytest.mark.parametrize(("content", "path", "texts"), CASES.values(), ids=CASES)
def test_content_has_its_own_elements(content, path, texts):
    view = html.fromstring(to_html(DisplayPart("", [content])))[1]
    assert [element.text_content() for element in view.xpath(path)] == texts
