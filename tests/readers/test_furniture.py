"""Furniture is taken out of a text before it is read, and no word of the body goes with it."""

import pytest

from agendaparse import parse, parse_text
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.readers.furniture import separate_furniture
from agendaparse.readers.source import identify_text
from tests.support.limits import known_limit

HEAD = "Harbour Committee - 4 June 2030"
PARTS = {
    "TITLE": "HARBOUR COMMITTEE\n\nMinutes of the meeting held on 4 June 2030\n\nPresent: Cllrs Ash and Elm",
    "TEXT": "The boards at the far end of the pier were lifted in March.",
    "LONG": "The boards at the far end of the pier were lifted in March. " * 18,
    "CUT": "The Clerk said that the boards at the far end of the pier were",
    "HEAD": HEAD,
    "RIGHT": " " * 40,
    "FOOT": "Survey of the north pier      ",
}


def written(sketch):
    """The text of a sketch, in which " / " is an empty line and " + " is a line break."""
    for name, text in PARTS.items():
        sketch = sketch.replace(name, text)
    return sketch.replace(" / ", "\n\n").replace(" + ", "\n")


def on_pages(line, count=3):
    return " / ".join(f"TEXT / Page {page} / {line}" for page in range(1, count + 1)) + " / TEXT"


def taken(sketch, kind=None):
    return [found.text for found in separate_furniture(written(sketch)).furniture if kind in (None, found.kind)]


@pytest.mark.parametrize(
    "line",
    [
        "Page 7",
        "## Page 7",
        "**Page** **7**",
        "_Page 7_ ",
        "<mark>Page 7</mark>",
        "\tPage 7",
        "Page&nbsp;7",
    ],
)
def test_a_stamp_is_found_in_any_markup(line):
    assert taken(f"TEXT / {line} / TEXT") == ["Page 7"]


@pytest.mark.parametrize(
    ("sketch", "furniture"),
    [
        ("a part of + Page 4 + the pier", ["Page 4"]),
        ("a part of + Agenda Item 2 + Page 4 + the pier", ["Agenda Item 2", "Page 4"]),
        ("a part of / Agenda Item 2 / the pier", ["Agenda Item 2"]),
        ("a part of + ## Agenda Item 2 + the pier", ["Agenda Item 2"]),
        ("TEXT + Agenda Item 2 + TEXT", ["Agenda Item 2"]),
        ("Minute Annex / TEXT", ["Minute Annex"]),
        ("DRAFT + TEXT", ["DRAFT"]),
        ("TEXT + TEXT + TEXT + Page 4 + DRAFT + TEXT", ["Page 4", "DRAFT"]),
        ("Orle Council      Agenda Item 4", ["Agenda Item 4"]),
        ("Page 4      Orle Council", ["Page 4"]),
        ("Minutes 4 June 2030 Page 2 of 5", ["Page 2 of 5"]),
        ("Map / Page 1 / Plan / Page 2 / View / Page 3", ["Page 1", "Page 2", "Page 3"]),
        ("Page 1 / TEXT / Page 4 / TEXT / Page 9", ["Page 1", "Page 4", "Page 9"]),
        ("Page 1 / A\tB / Page 4 / C\tD / Page 9", ["Page 1", "Page 4", "Page 9"]),
        ("TEXT / 1/2 / TEXT / 2/2 / TEXT", ["1/2", "2/2"]),
        ("TEXT + --- + 2 / TEXT", ["2"]),
        ("TEXT + --- + 2 / Lamps", ["2"]),
        ("TEXT + --- + 2 / CUT / --- / 3 / Pond", ["2", "3"]),
        ("TEXT + --- + 2 / TEXT / --- / 3 / Pond", ["2", "3"]),
        ("5/2030 / 23/30 / Lamps / " + "TEXT / " * 20 + "6/2030", ["5/2030", "6/2030"]),
        ("TEXT + --- + 2 / 4. Lamps / --- / 3 / Pond", ["2", "3"]),
        ("TEXT / 2 / --- / Lamps", ["2"]),
        ("TEXT / <!-- page break --> / 2 / Lamps", ["2"]),
        ("Agenda Item 3      Page 4", ["Agenda Item 3", "Page 4"]),
        ("Minutes      Page 4 + Orle Council      Agenda Item 3", ["Page 4", "Agenda Item 3"]),
        ("Page 2 / Pier survey / Page 14", ["Page 2", "Page 14"]),
        ("Resolved: + Page 4 + TEXT", ["Page 4"]),
        ("Resolved: / Agenda Item 4 / TEXT", ["Agenda Item 4"]),
        ("Resolved: + Agenda Item 4 + TEXT + Agenda Item 4", ["Agenda Item 4"] * 2),
        ("TEXT / 2 / <!-- page break --> / TEXT", ["2"]),
        ("TITLE / 2 / lifted. / LONG / 3 / TITLE", ["2", "3"]),
        ("TITLE / 2 / 4. Lamps / LONG / 3 / TITLE", ["2", "3"]),
        ("TITLE / 2 / A\tB / LONG / 3 / TITLE", ["2", "3"]),
        ("TITLE / 2 / Orle / LONG / 3 / Orle / TITLE", ["2", "3"]),
        ("TITLE / RIGHT2 + Lamps / LONG / RIGHT3 + Kiosks / TITLE", ["2", "3"]),
        ("TITLE + RIGHT2 / Lamps / LONG + RIGHT3 / Kiosks / TITLE", ["2", "3"]),
        ("TITLE / RIGHT2031 / LONG / RIGHT2032 / LONG / RIGHT2033 / TITLE", ["2031", "2032", "2033"]),
        ("TEXT + RIGHTclerk@orle.example / " * 3, ["clerk@orle.example"] * 3),
        (
            "TITLE / CUT / FOOT2 + lifted. LONG / FOOT3 + LONG / FOOT4 + TITLE",
            [text for page in "234" for text in ("Survey of the north pier", page)],
        ),
        ("TITLE + 2 + Page 8 + LONG + 3 + Page 9 + TITLE", ["2", "Page 8", "3", "Page 9"]),
        known_limit(
            "TEXT / Pier survey Page 3 / TEXT / Pier survey Page 4 / TEXT",
            ["Page 3", "Page 4"],
            reason="A stamp that one space separates from a footer stays, unless others have lines of their own.",
        ),
    ],
)
def test_stamps_and_page_numbers_are_taken(sketch, furniture):
    assert taken(sketch) == furniture


@pytest.mark.parametrize(
    "sketch",
    [
        "It is shown on + page 4 + of the plan.",
        "She had an interest in + Agenda Item 4 + as a tenant.",
        "Agenda Item: 4 / Item 5",
        "Agenda Item 1 / TEXT / Agenda Item 2 / TEXT / Agenda Item 3",
        "TITLE + DRAFT + BUDGET",
        "Fees + Page 1 + Lamps + Page 4 + Kiosks + Page 9",
        "4. Budget      Page 12",
        "Lamps lit      3 of 12",
        "Lamp policy      DRAFT",
        "Fees\tClerk      Page 12",
        "30/41 / Lamps / LONG / 30/42 / Kiosks",
        "Budget + 30/31 + and + 31/32 + too",
        "TITLE / 2 / Lamps / LONG / 3 / Kiosks / TITLE",
        "TITLE / 2 + Lamps / LONG / 3 + Kiosks / TITLE",
        "TITLE + RIGHT2 + Lamps / LONG + RIGHT3 + Kiosks / TITLE",
        "TITLE /             2 + Lamps / LONG /             3 + Kiosks / TITLE",
        "TITLE / CUT / FOOT2 + lifted. LONG / FOOT3 + TITLE",
        "TITLE / CUT / FOOT2 + lifted. LONG / FOOT3 + LONG / FOOT3 + TITLE",
        "TITLE / CUT / FOOT2 + Lamps. LONG / FOOT3 + LONG / FOOT4 + TITLE",
        "TITLE / CUT + FOOT2 + lifted. LONG / FOOT3 + LONG / FOOT4 + TITLE",
        "TITLE / TEXT / FOOT2 + lifted. LONG / FOOT3 + LONG / FOOT4 + TITLE",
        "TITLE / Lamps / FOOT2 + lifted. LONG / FOOT3 + LONG / FOOT4 + TITLE",
        "TEXT / RIGHTAnn Ash + RIGHTclerk@orle.example / " * 3,
        "TITLE / RIGHT2 / RIGHTLamps / LONG / RIGHT3 / RIGHTKiosks / TITLE",
        "TITLE / Plots RIGHT9 +      RIGHT10 / LONG / Sheds RIGHT8 +      RIGHT11 / TITLE",
        "TITLE / RIGHT2031 / LONG / RIGHT2032 / TITLE",
        "We need / 2 / lamps / 3 / kiosks",
        "TEXT + --- + 2 + Lamps",
        "TITLE / TEXT / Harbour Committee - 9 July 2030 / TEXT",
        "TITLE / TEXT / Planning Committee - 4 June 2030 / TEXT",
        "TITLE / TEXT / Meeting held on 4 June 2030 / TEXT",
        "TITLE / TEXT / Harbour Committee: 4 June 2030 / TEXT",
        "TITLE / TEXT / HEAD / Report of the Clerk",
        "TITLE / TEXT / Report of the Clerk / TEXT / Background papers / HEAD",
        "- Lamps / HEAD / - Kiosks",
        "CUT + HEAD + lifted.",
        "TEXT / HEAD / lifted.",
        "Pier / **HEAD** / lifted.",
        "Pier\tCUT / HEAD / lifted.",
        "CUT / HEAD / a) lifted.",
        "CUT / Lot HB12 / lifted. / Lot HB12",
        "CUT / lot HB12 / lifted. / CUT / lot HB12 / lifted.",
        "TEXT / Ann Ash, Room 4 / --- / " * 3,
        "Contact Officer: Ann Ash / clerk@orle.example / " * 3,
        "Ann Ash + clerk@orle.example + " * 3,
        "Faults can be reported at: / www.orle.example / " * 3,
        "Agenda Item 3      Pier + TEXT",
        "Cllr Ash      Agenda Item 5 + Cllr Elm      Agenda Item 6",
        "Page 2      Replace Ash with Elm. / Page 3      Delete the last line.",
        "2. Minutes + Page 3 / 3. Budget + Page 9",
        "5/2030 / Lamps / 6/2030",
        "Lamps / 6/2030",
        "5/2030 / " + "TEXT / " * 20 + "6/2030 / See minute 5/2030",
        "Status: + DRAFT + TEXT",
        "Votes in favour: + 5 of 7",
        "TITLE / --- / 1 / Pier / TEXT / --- / 2 / Pond",
        "12/30 / a) Pier / TEXT / 13/30 / a) Pond",
        "".join(f"{letter}) Porch / No objection / " for letter in "abcde"),
        "TITLE / CUT / Planning Committee - 2 May 2030 / lifted.",
    ],
)
def test_text_that_resembles_furniture_is_kept(sketch):
    assert taken(sketch) == []


@pytest.mark.parametrize(
    ("sketch", "count"),
    [
        ("TITLE / TEXT / HEAD / Chamber of Trade", 1),
        ("TITLE / TEXT + HEAD + TEXT", 1),
        ("TITLE / TEXT / ### HEAD / ### 4. Lamps", 1),
        ("TITLE / TEXT / HEAD / The meeting closed at 8 pm / Lamps / Report of the Clerk", 1),
        ("TITLE / TEXT / HEAD / Page 2 / Lamps / Report of the Clerk", 1),
        ("CUT / HEAD / lifted.", 1),
        ("- (a) TEXT / HEAD / - (b) TEXT", 1),
        ("(a) to let it; and / Version 2 / (b) to light it. / " * 2, 2),
        ("TITLE / CUT / Page 2 / Harbour Committee - 2 May 2030 / lifted.", 1),
        ("CUT / HEAD / lifted. / TEXT / HEAD / Report of the meeting on 2 May 2030", 2),
        ("CUT / HEAD / lifted. / TEXT / HEAD / Report of the meeting", 1),
        ("CUT / HEAD / lifted. / TEXT / HEAD / Subject: Budget to 2 May 2030", 1),
        ("CUT + Page 2 + HEAD + lifted", 1),
        ("Page 2 / HEAD / TEXT", 1),
        ("Page 2 / HEAD / Lamps", 0),
        ("Page 2 / HEAD / Subject: Lamps.", 0),
        ("HEAD / TEXT / CUT / HEAD / lifted. / HEAD / TEXT", 2),
        ("Page 1 / HEAD / Minutes of the meeting in the hall. / Present: Cllr Ash / Page 2 / HEAD / TEXT", 1),
        (on_pages("Pier survey"), 3),
        (on_pages("Pier survey", 2), 0),
        (on_pages("Version 2", 2), 2),
        (on_pages("Orle Town Council", 2), 2),
        (on_pages("# HEAD / # Lamp", 2), 2),
        (on_pages("# Pier survey / # Lamp"), 3),
        (on_pages("4 June 2030"), 3),
        (on_pages("Pier survey") + " / Pier survey", 0),
        (on_pages("Ref Action Lead Status"), 2),
        ("TEXT / Survey, page 1 / \f / TEXT / TEXT / Survey, page 2 / \f / TEXT", 2),
        ("Page 1 / Appendix 1 / TEXT / Page 2 / Appendix 2 / TEXT", 0),
        ("Page 1 / Lot HB12 / TEXT / Page 2 / TEXT / Page 3 / TEXT / Page 4 / Lot HB12", 0),
        known_limit(
            "TITLE / TEXT / HEAD / Report on Tolls / Cllr Ash spoke.",
            1,
            reason="A running head stays above a line that may start a paper.",
        ),
    ],
)
def test_running_heads_need_evidence(sketch, count):
    assert len(taken(sketch, "running_head")) == count


@pytest.mark.parametrize(
    "line",
    [
        "300411", "Paint £40", "Tel 01632 960123", "Ann Ash Ext. 4411", "It was RESOLVED", "On track", "2. Background",
        "The report was noted.", "A grant was paid to", "Ref\tAction\tLead", "| Ref | Action |",
    ],
)  # fmt: skip
def test_body_text_may_start_page_after_page(line):
    assert taken(on_pages(line), "running_head") == []


@pytest.mark.parametrize(
    ("sketch", "body"),
    [
        ("CUT + Page 2 + lifted.", "CUT + lifted."),
        ("CUT / Page 2 / lifted.", "CUT / lifted."),
        ("A\tB + Page 2 + C\tD", "A\tB\n\n\nC\tD"),
        ("CUT + Page 2 + ---", "CUT\n\n\n---"),
        ("TEXT + Agenda Item 2 + CUT + Agenda Item 2 + lifted.", "TEXT\n\n\nCUT + lifted."),
    ],
)
def test_prose_closes_up_but_tables_and_papers_stay_apart(sketch, body):
    assert separate_furniture(written(sketch)).body == written(body)


def test_furniture_keeps_its_page_and_line():
    text = written("# Pier / Page 8 / \fAgenda Item 4 / **Pond** / Page 9")
    (*_, page) = lay_out_pack(read(text.encode(), pages=range(2, 3))).pages
    assert [(found.text, found.source_lines[0].number) for found in page.furniture] == [
        ("Agenda Item 4", 5),
        ("Page 9", 9),
    ]


def test_html_has_the_same_furniture():
    html = "<p>" + written("TITLE / CUT / Page 2 / HEAD / lifted.").replace("\n\n", "<p>")
    assert "were lifted." in parse(html.encode()).sections[0].text


@pytest.mark.parametrize(
    "page_end", [" / Page 29 / ", " + Page 29 + Agenda Item 7 + ", " + Page 29 + \tand its steps\t\t + "]
)
def test_a_table_continues_after_a_stamp(page_end):
    header = "Ref\tAction\tLead\tStatus"
    first = f"{header} in May + 1.1\tMend the pier\tClerk\tRed + 1.2\tLight the quay\tClerk\tGreen"
    second = f"{header} + \t\t\tin May + 1.3\tClear the pond\tClerk\tAmber"
    (table,) = parse_text(written(f"Action Plan / {first}{page_end}{second}")).rag_tables
    assert [(row.ref, row.status) for row in table.rows] == [("1.1", "red"), ("1.2", "green"), ("1.3", "amber")]


@pytest.mark.parametrize(("cell", "text"), [("1.2 Page 27", "1.2"), ("Pond Page 27", "Pond"), ("Page 27", "")])
def test_a_single_stamp_leaves_the_first_cell_of_its_row(cell, text):
    (page,) = lay_out_pack(read(f"Ref\tAction\tLead\n1.1\tMend\tClerk\n{cell}\tFill\tClerk".encode())).pages
    assert page.items[0].rows[2][0].text == text


def last_column(header, *cells):
    rows = [f"Ref\tAction\t{header}", *(f"1.{number}\tMend\t{cell}" for number, cell in enumerate(cells, 1))]
    (page,) = lay_out_pack(read("\n".join(rows).encode())).pages
    return [row[-1].text for row in page.items[0].rows]


@pytest.mark.parametrize("cell", ["Clerk Page 27", "Page 27 Clerk", written("TEXT TEXT Page 27")])
def test_a_single_stamp_leaves_any_column(cell):
    assert last_column("Update", "Begun", cell)[-1] == cell.replace("Page 27", "").strip()


@pytest.mark.parametrize(
    "cells",
    [
        ["Update", "Begun", "Page 4 of the plan"],
        ["Update", "Begun", "Local Plan, Page 4"],
        ["Update", "Begun", "Shown on Page 4"],
        ["Update", "Begun", written("TEXT CUT Page 4")],
        ["Source", "", "Page 4"],
        ["Update", "Begun", "Page 4"],
        ["Update", "Page 4", "Page 6"],
    ],
)
def test_a_reference_to_a_page_stays_in_its_cell(cells):
    assert last_column(*cells) == cells


def test_a_single_stamp_leaves_a_cell_that_may_be_empty():
    assert last_column("Update", "Begun", "", "Page 27")[-1] == ""


def text_with_cells(before, cells, after):
    rows = " + ".join(f"1.{number}\tMend\t{cell}" for number, cell in enumerate(cells, 1))
    sketch = f"TEXT / {before} / Ref\tAction\tUpdate + {rows} + 2.1\tDig\tBegun / TEXT / {after}"
    return " ".join(section.text for section in parse_text(written(sketch)).sections)


@pytest.mark.parametrize(
    ("before", "pages", "after"),
    [
        ("Page 26", [27], "Page 28"),
        ("Page 26", [27, 28, 29], "Page 30"),
        ("Page 26", [27], ""),
        ("", [27], "Page 28"),
        known_limit(
            "", [27], "", reason="A stamp stays in the sentence of a cell unless its number continues those around it."
        ),
    ],
)
def test_a_stamp_that_fits_the_series_leaves_the_middle_of_a_sentence(before, pages, after):
    text = text_with_cells(before, [f"We lifted the Page {page} boards." for page in pages], after)
    assert text.count("We lifted the boards.") == len(pages)


@pytest.mark.parametrize(
    ("before", "cell", "after"),
    [
        ("", "The Page 27 map is new.", ""),
        ("Page 26", "The Page 27 map is new.", "Page 27"),
        ("Page 25", "The Page 27 map is new.", "Page 26"),
        ("Page 28", "The Page 27 map is new.", "Page 29"),
        ("Page 20", "The Page 27 map is new.", "Page 30"),
        ("Page 26", "The map on Page 27 is new.", "Page 28"),
        ("Page 26", "We redrew Page 27 of the plan.", "Page 28"),
    ],
)
def test_a_reference_stays_in_the_middle_of_a_sentence(before, cell, after):
    assert cell in text_with_cells(before, [cell], after)


@pytest.mark.parametrize(
    ("sketch", "furniture"),
    [
        ("Errors are on: / - Page 2 + - Page 3", []),
        ("Page 1 / TEXT / - Page 2 + - Page 5 / TEXT / Page 2", ["Page 1", "Page 2"]),
        ("**Page 6** / TEXT / - Page 7", ["Page 6", "Page 7"]),
        ("- Page 7 / TEXT / Page 8", ["Page 7", "Page 8"]),
    ],
)
def test_a_bullet_is_a_stamp_only_if_the_series_lacks_it(sketch, furniture):
    assert taken(sketch) == furniture


@pytest.mark.parametrize(
    ("sketch", "furniture"),
    [
        ("Work   Lead    Detail + Pier   Clerk   Page 4", []),
        ("Work   Lead + Pier   Clerk   Page 4", ["Page 4"]),
        ("Pier   Clerk   Page 4", ["Page 4"]),
        ("Signed    Date + Minutes   Page 4", ["Page 4"]),
        ("Orle   Board   Public + Pier   Clerk   Agenda Item 4", ["Agenda Item 4"]),
    ],
)
def test_a_page_in_a_column_of_an_aligned_table_is_left_to_its_cell(sketch, furniture):
    assert taken(sketch) == furniture


@pytest.mark.parametrize("more", ["", "Agenda Item 5 / TEXT", "a) Lamps", "1. That it be let."])
def test_an_agenda_item_may_head_a_minute_that_has_no_other_number(more):
    assert taken(f"TITLE / Agenda Item 3 / Pier / TEXT / {more}") == []


@pytest.mark.parametrize(
    "sketch",
    [
        "Agenda Item 3 / TEXT",
        "Agenda Item 1 / TEXT / Agenda Item 2 / TEXT",
        "TITLE / Agenda Item 3",
        "TITLE / Minute Annex / TEXT",
        "TITLE / Agenda Item 3 / TEXT / Agenda Item 3 / TEXT",
        "TITLE / Agenda Item 3 / TEXT / 12. Pier / TEXT",
        "TITLE / The meeting closed at 9.00 pm / Agenda Item 3 / TEXT",
        "TITLE / CUT / Agenda Item 3 / lifted.",
        "TITLE / TEXT / Agenda Item 3 / HEAD / TEXT",
        "TITLE / TEXT / Agenda Item 3 / Pier / Report of the Clerk",
    ],
)
def test_an_agenda_item_that_heads_no_minute_is_a_stamp(sketch):
    assert taken(sketch, "item_stamp")


def test_a_series_of_stamps_may_resemble_references():
    assert last_column("Update", "Begun", "Oak, Page 4", "Page 5 of it") == ["Update", "Begun", "Oak,", "of it"]


@pytest.mark.parametrize("title", ["**HARBOUR COMMITTEE**", "<b>HARBOUR COMMITTEE</b>", "**HARBOUR** **COMMITTEE**"])
def test_one_bold_line_selects_no_other_reader(title):
    text = written("TITLE / 1. Pier / Resolved: That it be let.").replace("HARBOUR COMMITTEE", title)
    assert identify_text(text) == "text/plain"
    assert parse_text(text).minutes[0].committee == "Harbour Committee"


@pytest.mark.parametrize(
    ("sketch", "kind"),
    [
        ("**Pier** / **Pond**", "markdown"),
        ("# Pier / **Pond**", "markdown"),
        ("# Pier / Pond", "plain"),
        ("# Pier / **Pond**" + " / LONG" * 4, "plain"),
        ("# Pier / It is *let*.", "markdown"),
        ("*Pier* / *Pond*", "plain"),
        ("**Pier** / [Plan](plan.pdf)", "markdown"),
        ("<b>Pier</b> / 1<sup>st</sup>", "plain"),
        ("<b>Pier</b><br>Pond", "html"),
        ("<p><b>Pier</b>", "html"),
        known_limit("# Pier / TEXT", "markdown", reason="A text is read as Markdown only if it has two signs of it."),
    ],
)
def test_the_other_markup_of_a_text_selects_its_reader(sketch, kind):
    assert identify_text(written(sketch)) == f"text/{kind}"


def test_two_appendices_in_html_may_start_their_pages_with_the_same_heading():
    html = (
        b"<html><p>The pier is shut.<p>Page 1<h1>Appendix 1</h1><h2>Fees</h2><p>Fees rise."
        b"<p>Page 2<h1>Appendix 1</h1><h2>Berths</h2><p>Ten are let.<p>Page 3"
    )
    texts = [item.text for page in lay_out_pack(read(html)).pages for item in page.items]
    assert texts.count("Appendix 1") == 2


def test_a_bilingual_blank_notice_with_a_slash_is_furniture():
    notice = "Mae'r dudalen hon yn wag yn fwriadol / This page is intentionally left blank"
    layout = lay_out_pack(read(f"The pier is shut.\n\n{notice}\n\nFees\n\nFees rise.".encode()))
    assert [item.text for page in layout.pages for item in page.items] == ["The pier is shut.", "Fees", "Fees rise."]


def test_numbers_at_the_tops_of_short_pages_are_page_numbers_below_a_numbered_footer():
    titles = ["Moorings", "Harbour Fees", "The Pier", "Lamps"]
    pages = []
    for number, title in enumerate(titles, 412):
        text = [f"The Clerk read report {letter} on {title.lower()}." for letter in "ABCDEF"]
        pages += [str(number), f"# {title}", *text, f"Page {number} - July - 2031"]
    pages.insert(1, PARTS["TITLE"])
    pack = parse_text("\n\n".join(pages))
    headings = [(block.label, block.text) for block in pack.sections[0].blocks if block.kind == "heading"]
    assert headings[-4:] == [(None, title) for title in titles]


@pytest.mark.parametrize(
    "end",
    [
        "TEXT",
        known_limit(
            "Page 1 / TEXT / Page 2",
            reason='A heading that is only "Agenda Item 3" is taken for a stamp if the text has page stamps.',
        ),
    ],
)
def test_the_heading_of_a_minute_is_no_stamp(end):
    assert taken(f"TITLE / Agenda Item 3 / Pier / TEXT / {end}", "item_stamp") == []
