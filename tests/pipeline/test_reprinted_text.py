"""A converter's text gives the same facts when it is printed as a PDF, and they cite that PDF's pages."""

from functools import cache
from pathlib import Path

import pytest
from typer.testing import CliRunner

import agendaparse
from agendaparse.cli import app
from agendaparse.document import Box, Image, Tag
from agendaparse.document.reprint import as_printed
from agendaparse.inspection.review.pages import page_blocks
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.pipeline.reprints.detect import is_reprint
from agendaparse.readers import read
from tests.invariance.edits import differences, facts_of
from tests.pipeline.printing import drawn, raw, spaced, typeset
from tools.parsing import parse_document

TEXT = (Path(__file__).parents[2] / "fixtures/converted/pack.md").read_text("utf8")
PROSE = ["The warden has walked the whole length of the sea wall, and has found it to be sound."] * 3
CUT = ["The charge for a mooring will rise in April, except for the", "boats of the sailing school."]
BLANK = "This page is intentionally left blank"
HEADINGS = "# Harbour\n\n## Plans\n\n## Walls\n\n## Boats\n\n## Action Plan\n\n"
HEADER = "**Ref**\t**Action**\t**Lead**\t**Status**\n"

both_ways = pytest.mark.parametrize("way", [raw, typeset])


@cache
def printed(way):
    return way(TEXT)


@cache
def parsed(way):
    return agendaparse.parse(printed(way))


def page_with(words, way):
    return next(page.number for page in read(printed(way)).pages if any(words in run.text for run in page.runs))


@both_ways
def test_the_facts_are_those_of_the_text(way):
    assert differences(facts_of(agendaparse.parse_text(TEXT)), facts_of(parsed(way))) == []


@pytest.mark.parametrize("has_headings", [False, True])
def test_each_line_may_be_set_as_a_paragraph(has_headings):
    pack = agendaparse.parse(spaced(TEXT, has_headings=has_headings))
    assert differences(facts_of(parsed(raw)), facts_of(pack)) == []


@pytest.mark.parametrize(("way", "name"), [(raw, "Markdown"), (typeset, "converted text")])
def test_a_note_says_how_the_file_was_read(way, name):
    (note,) = [note for note in parsed(way).diagnostics if note.code == "read-as-text"]
    assert f"read as {name}" in note.message


@both_ways
def test_a_record_cites_its_page_and_box(way):
    (where,) = parsed(way).minutes[0].items[4].resolutions[0].where
    runs = read(printed(way)).pages[where.page - 1].runs
    cited = [run.text for run in runs if Box(*where.bbox).contains(run.box.mid_x, run.box.mid_y)]
    assert (cited, where.lines) == (["Resolved: That the grant be renewed for one year."], None)


@both_ways
def test_the_full_text_has_the_pages_of_the_pdf(way):
    sections = parsed(way).sections
    assert sections[-1].last_page == parsed(way).source.page_count
    (block,) = [block for section in sections for block in section.blocks if "groynes" in block.full_text]
    assert "Page" not in block.full_text
    pages = {row[0]: page for row, page in zip(block.table.rows, block.row_pages, strict=True)}
    assert [pages["SSAP 1.2"], pages["SSAP 2.2"]] == [page_with("SSAP 1.2", way), page_with("SSAP 2.2", way)]


def test_a_paragraph_knows_where_the_new_page_starts():
    pack = agendaparse.parse(drawn([*HEADINGS.split("\n"), CUT[0]], [CUT[1]]))
    block = pack.sections[-1].blocks[-1]
    assert (block.text, block.page_breaks) == (" ".join(CUT), ((len(CUT[0]) + 1, 2),))


@both_ways
def test_paragraphs_with_a_gap_are_not_on_consecutive_lines(way):
    text = HEADINGS + "\n\n".join([" ".join(PROSE), BLANK, *PROSE])
    above, below = lay_out_pack(read(way(text))).pages[-1].items[-2:]
    assert below.source_lines[0].number == above.source_lines[-1].number + 2


def test_the_label_is_the_old_page_unless_the_printer_numbers_its_own():
    assert parsed(raw).rag_tables[1].rows[0].where[0].label == "11"
    numbered = agendaparse.parse(raw(TEXT, numbered=True))
    where = numbered.rag_tables[1].rows[0].where[0]
    assert where.label == str(where.page)
    assert facts_of(numbered) == facts_of(parsed(raw))


def test_a_note_about_a_page_cites_that_page():
    document = read(printed(raw))
    document.pages[2].problem = "Part of it is damaged."
    (note,) = [note for note in parse_document(document).diagnostics if note.code == "page-incomplete"]
    assert [where.page for where in note.where] == [3]


@both_ways
def test_pages_can_be_selected(way):
    pack = agendaparse.parse(printed(way), pages="3-5")
    assert {where.page for section in pack.sections for where in section.where} == {3, 4, 5}


@pytest.mark.extended
def test_the_agenda_alone_is_the_same():
    long = raw(TEXT + "\n\n".join(PROSE * 120))
    assert agendaparse.parse(long, parts=["agenda"]).agenda == parsed(raw).agenda
    assert [item.title for item in agendaparse.extract_agenda(long)] == [item.title for item in parsed(raw).agenda]


@pytest.mark.extended
@pytest.mark.parametrize("options", [["--text"], ["--roles", "--text"], ["--block", "twelve stiles"]])
def test_inspect_shows_a_page_of_the_pdf(options):
    arguments = ["inspect", "-", "--page", str(page_with("twelve stiles", raw)), *options]
    shown = CliRunner().invoke(app, arguments, input=printed(raw)).stdout
    assert "twelve stiles" in shown
    assert "front sheet" not in shown


@both_ways
def test_the_review_page_has_the_boxes_of_each_page(way):
    pages = page_blocks(as_printed(lay_out_pack(read(printed(way)))), parsed(way))
    blocks = pages[page_with("grant be renewed", way) - 1]["blocks"]
    assert [state for box, text, state in blocks if box and "grant be renewed" in text] == ["claimed"]


def numbered_pages(pattern, count=3):
    return [[*PROSE, pattern.format(2 * n + 1), *PROSE, pattern.format(2 * n + 2)] for n in range(count)]


REPRINTS = {
    "markup": [HEADINGS.split("\n")],
    "a blank page among text": [[*PROSE, BLANK, *PROSE]],
    "a stamp in a sentence": [[*PROSE, CUT[0], "Agenda Item 4", CUT[1], *PROSE]],
    "with a running head": [[*PROSE, CUT[0], "Agenda Item 4", "Harbour Committee - 7 May 2030", CUT[1], *PROSE]],
    "page stamps": numbered_pages("Page {}"),
    "counted pages": numbered_pages("Page {} of 6"),
    "bare numbers": numbered_pages("{}"),
    "stamps that end short pages": [[*PROSE * (n + 1), f"Page {n}"] for n in (1, 2, 3)],
}
OTHERS = {
    "a few stars": [["**Please note**", *PROSE]],
    "a blank page": [PROSE, [BLANK]],
    "the heading of an item": [[*PROSE, "Agenda Item 4", "to receive the accounts of the harbour", *PROSE]],
    "a stamp at the top": [[*PROSE, CUT[0]], ["Agenda Item 4", CUT[1], *PROSE, *PROSE]],
    "matters arising": [*numbered_pages("Page {}"), *[PROSE] * 4],
    "references to pages": numbered_pages("Page {}0"),
    "the numbers of items": [*numbered_pages("{}"), PROSE],
    "footers": [[*PROSE * 20, f"Page {n}"] for n in (1, 2, 3)],
}


@pytest.mark.parametrize("name", REPRINTS | OTHERS)
def test_which_pdf_is_a_reprint(name):
    assert is_reprint(read(drawn(*(REPRINTS | OTHERS)[name]))) == (name in REPRINTS)


def test_a_pdf_with_a_picture_or_the_stamps_of_a_publisher_is_no_reprint():
    pictured, stamped = (read(drawn([*PROSE, BLANK, *PROSE])) for _ in range(2))
    pictured.pages[0].images.append(Image(Box(50, 300, 500, 600), None))
    stamped.pages[0].runs[-1].in_xobject = True
    assert not is_reprint(pictured)
    assert not is_reprint(stamped)


LONG = "Dredge the channel between the north quay and the outer buoy before the spring tides"
TABLES = {
    "tabs": f"{HEADER}H1\t{LONG}\tClerk\tGreen\nH2\tPaint\tWarden\tRed",
    "pipes": f"| Ref | Action | Status |\n|---|---|---|\n| H1 | {LONG} | Green |\n| H2 | Paint | Red |",
    "a long first cell": f"Action\tLead\tStatus\n{LONG[:47]}\tClerk\tGreen\n{LONG}\tWarden\tRed",
    "aligned columns": f"Ref   {'Action':45}Status\nH1    {'Dredge':45}Green\nH2    {'Paint':45}Red",
}


def rag_rows(pack):
    return [[(row.group, row.title, row.status) for row in table.rows] for table in pack.rag_tables]


@pytest.mark.parametrize("name", TABLES)
def test_the_wrapped_rows_of_a_printed_table_are_restored(name):
    text = HEADINGS + TABLES[name]
    (expected,) = rag_rows(agendaparse.parse_text(text))
    assert rag_rows(agendaparse.parse(raw(text, width=64))) == [expected]


@pytest.mark.parametrize("cut", ["tides\tClerk", "H5"])
def test_a_new_page_may_start_in_a_spaced_row_or_after_it(cut):
    rows = "".join(f"H{n}\tPaint\tWarden\tRed\n" for n in (1, 2, 3))
    text = f"{HEADINGS}{HEADER}{rows}H4\t{LONG[19:]}\tClerk\tGreen\nH5\tWeed\tClerk\tAmber"
    assert rag_rows(agendaparse.parse(spaced(text.replace(cut, f"\n\f\n{cut}")))) == rag_rows(
        agendaparse.parse_text(text)
    )


def test_a_spaced_paragraph_continues_on_a_new_page_unless_its_words_start_one():
    apologies = "Apologies for absence were received from Cllrs. Ash and Elm"
    table = HEADER + "H1\tPaint\tWarden\tRed\n"
    text = HEADINGS + table + "\n".join([CUT[0], "\f", CUT[1], apologies, "\f", "Cllr. Oak was also present."])
    texts = [item.text for item in lay_out_pack(read(spaced(text))).pages[-1].items[-3:]]
    assert texts == [" ".join(CUT), apologies, "Cllr. Oak was also present."]


def test_bold_type_is_no_markup_if_every_line_has_it():
    layout = lay_out_pack(read(raw(HEADINGS + PROSE[0], font="Courier-Bold")))
    assert not layout.pages[-1].items[-1].bold


def test_a_bar_in_a_footer_does_not_make_a_typeset_text_raw():
    text = "\n".join([*PROSE, BLANK, "# Walls", *PROSE, *(f"{n} | Page" for n in (1, 2, 3))])
    notes = agendaparse.parse(spaced(text, has_headings=True)).diagnostics
    assert any("read as converted text" in note.message for note in notes)


def test_the_heading_of_a_group_may_be_cut_by_a_new_page():
    rows = "H1\tDredge\tClerk\tGreen\nH2\tPaint\tWarden\tRed"
    parts = [
        *PROSE,
        *PROSE,
        BLANK,
        "# Action Plan",
        f"{HEADER}**Quays and Sea**\t\t\t",
        "\f",
        f"**Walls**\t\t\t\n{rows}",
    ]
    (table,) = agendaparse.parse(typeset("\n\n".join(parts))).rag_tables
    assert {row.group for row in table.rows} == {"Quays and Sea Walls"}


@pytest.mark.parametrize(
    ("top", "is_own"),
    [("pack.md", True), ("Agenda Item 4", False), ("Ref      Action      Lead      Status", False)],
)
def test_a_line_at_the_top_of_every_page_may_be_the_printers(top, is_own):
    layout = lay_out_pack(read(drawn([top, *PROSE, BLANK, *PROSE], [top, *CUT])))
    assert bool(layout.source.reprint.pages[2].furniture) == is_own


def test_the_end_of_a_row_does_not_join_a_header_at_the_foot_of_a_page():
    first = f"{HEADER}H1\tDredge\tClerk\tGreen\nH2\tPaint the railings along\tWarden\tRed"
    rest = "\tthe north quay\t\t\nH3\tWeed\tClerk\tAmber"
    parts = [*PROSE, *PROSE, BLANK, "# Action Plan", first, HEADER.strip(), "\f", rest]
    (table,) = agendaparse.parse(typeset("\n\n".join(parts))).rag_tables
    assert table.rows[1].title == "Paint the railings along the north quay"


def test_the_short_lines_of_a_tagged_paragraph_stay_apart():
    lines = ["Councillor Ash, in the Chair.", "Councillor Elm, Vice Chair."]
    document = read(drawn([*lines, "", *PROSE, BLANK, *PROSE]))
    for run in document.pages[0].runs[:2]:
        run.mcid = 0
    document.tags = [Tag("P", [(1, 0)])]
    assert [block.text for block in lay_out_pack(document).pages[0].items[:2]] == lines
