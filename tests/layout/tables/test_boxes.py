"""Boxes, forms' cells, charts and diagrams: the table in them is a table, and the rest is not."""

import pytest

import agendaparse
from agendaparse.document import Block, Box, Shape, Table, Tag
from agendaparse.layout.charts import plot_areas
from agendaparse.layout.stages import lay_out
from agendaparse.pipeline.layout import MEETING_WORDING
from tests.layout.build import document
from tests.layout.tables.build import Canvas, Tagger, texts_of

FEES = [["Berth", "Day", "Week"], ["Inner", "12.50", "60.00"], ["Outer", "10.50", "48.00"]]
XS = [50, 200, 350, 545]
PROSE = "The fees of the harbour were last raised in the spring, and its income has fallen since then."
WRAPPED = [PROSE.replace(".", " in"), "each of the three quarters."]


def laid_out(canvas, *tags):
    source = document(canvas.page)
    source.tags = [Tag("Document", list(tags))]
    return lay_out(source, MEETING_WORDING).pages[0].items


def outline(items):
    return [item.text if isinstance(item, Block) else texts_of(item) for item in items]


def paragraph(tagger, text, x, y):
    return Tag("P", [tagger.write(text, x, y)])


def pasted(tagger, rows, xs, top):
    cells = ((text, x + 5, top + 15 + 20 * at) for at, row in enumerate(rows) for text, x in zip(row, xs, strict=False))
    return Tag("Figure", [tagger.write(*cell) for cell in cells])


def boxed(text):
    """A box with a line of text above a table, and another below."""
    tagger = Tagger(canvas := Canvas().grid(XS, [120, 140, 160, 180]).grid([50, 545], [100, 120]))
    canvas.grid([50, 545], [180, 200])
    above, below = (paragraph(tagger, text, 51, y) for y in (115, 195))
    return laid_out(canvas, above, pasted(tagger, FEES, XS, 120), below)


def test_the_prose_in_a_box_is_not_part_of_its_table():
    assert outline(boxed(PROSE)) == [PROSE, FEES, PROSE]


def test_a_title_across_a_table_stays_in_it():
    assert outline(boxed("Fees of the harbour.")) == [[["Fees of the harbour."], *FEES, ["Fees of the harbour."]]]


def untagged_box(lines_above, rows):
    """A box with some lines of text above a table, and two below."""
    canvas = Canvas().grid([50, 545], [80, 120]).grid(XS, [120, 140, 160, 180]).grid([50, 545], [180, 220])
    for top, lines in ((95, lines_above), (195, WRAPPED)):
        for number, line in enumerate(lines):
            canvas.write(51, top + 12 * number, line)
    for number, row in enumerate(rows):
        for x, text in zip(XS, row, strict=False):
            canvas.write(x + 5, 135 + 20 * number, text)
    return lay_out(document(canvas.page), MEETING_WORDING).pages[0].items


def test_the_prose_in_a_box_without_tags_is_not_part_of_its_table():
    assert outline(untagged_box(WRAPPED, FEES)) == [" ".join(WRAPPED), FEES, " ".join(WRAPPED)]


@pytest.mark.parametrize(
    ("lines_above", "rows"),
    [
        ([PROSE], FEES),
        (WRAPPED, [FEES[1], *FEES[1:]]),
        (WRAPPED, [["Dinghy", "Free", "Free"], *FEES[1:]]),
        (WRAPPED, [FEES[0], *[["Inner", "Yes", "No"]] * 2]),
    ],
    ids=["a title of one line", "a note above figures", "a note above a row of words", "a form without figures"],
)
def test_a_note_across_a_table_without_tags_stays_in_it(lines_above, rows):
    assert [type(item) for item in untagged_box(lines_above, rows)] == [Table]


def test_a_cell_keeps_its_tagged_paragraphs_when_the_page_gives_the_grid():
    tagger = Tagger(canvas := Canvas().grid([50, 200, 545], [100, 140, 160]))
    lines = [paragraph(tagger, text, 205, y) for text, y in (("Quarley District Council", 113), ("and Cabinet", 125))]
    cut = Tag("TD", [Tag("P", [tagger.write("Call in:", 55, 155), tagger.write("No", 205, 155)])])
    rows = [Tag("TR", [tagger.cell("To:", 55, 113), Tag("TD", lines)]), Tag("TR", [Tag("TD"), cut])]
    (table,) = laid_out(canvas, Tag("Table", rows))
    assert [[block.text for block in cell.blocks] for cell in table.cells] == [
        ["To:"], ["Quarley District Council", "and Cabinet"], ["Call in:"], ["No"],
    ]  # fmt: skip


def test_a_tagged_table_follows_the_form_that_it_is_in():
    tagger = Tagger(canvas := Canvas().grid([40, 140, 560], [80, 190, 210]))
    xs, ys = [150, 280, 410, 540], [110, 130, 150, 170]
    canvas.grid(xs, ys)
    findings = Tag("TD", [paragraph(tagger, "Fees have risen.", 145, 95), tagger.table(FEES, xs, ys)])
    rows = [[tagger.cell("Age", 45, 95), findings], [tagger.cell("Faith", 45, 205), tagger.cell("None.", 145, 205)]]
    found = laid_out(canvas, Tag("Table", [Tag("TR", row) for row in rows]))
    assert outline(found) == [[["Age", "Fees have risen."], ["Faith", "None."]], FEES]


@pytest.mark.parametrize(
    ("label", "text", "rows", "count"),
    [
        ("Age", "Fees have risen.", FEES, 2),
        ("Age", "Fees have risen.", [["Lead", "Ann Ash"], ["Team", "Harbour"]], 1),
        ("31/12", "Fees have risen.", FEES, 1),
        ("FC12 Fees", "Fees have risen.", FEES, 1),
        ("Fees", "RESOLVED that these fees be set:", FEES, 1),
        ("Resolved:", "That these fees be set:", FEES, 1),
        ("Decision sought", "To set these fees:", FEES, 1),
        ("9. Have the fees changed?", "Yes.", FEES, 2),
        (f"H2</td><td>Review the fees of every berth.</td><td>{PROSE}", "Done.", FEES, 2),
        ("12</td><td>Fees", "Fees have risen.", FEES, 1),
    ],
    ids=[
        "figures in a form", "fields", "a minute's number", "a minute's code", "a decision", "a cue", "a request",
        "a numbered question", "a numbered action", "a minute's title",
    ],
)  # fmt: skip
def test_a_table_in_a_cell_of_a_web_page(label, text, rows, count):
    inner = "".join(f"<tr><td>{'</td><td>'.join(row)}</td></tr>" for row in rows)
    page = f"""<!DOCTYPE html><h1>Harbour</h1><table><tr><th>Group</th><th>Findings</th></tr>
        <tr><td>{label}</td><td><p>{text}</p><table>{inner}</table></td></tr>
        <tr><td>Faith</td><td>None.</td></tr></table>"""
    blocks = agendaparse.parse(page.encode()).sections[0].blocks
    assert sum(block.table is not None for block in blocks) == count


@pytest.mark.parametrize(
    ("side", "fills", "is_table"),
    [(60, (0xFF0000, 0x0000FF), False), (12, (0xFF0000, 0x0000FF), True), (60, (0xC0C0C0, 0xC0C0C0), True)],
    ids=["a pie", "icons", "a watermark"],
)
@pytest.mark.parametrize("is_ruled", [True, False])
def test_the_labels_of_a_pie_chart_are_no_table(side, fills, is_table, is_ruled):
    tagger = Tagger(canvas := Canvas())
    rows = [*FEES, ["Quay", "11.50", "52.00"]]
    if is_ruled:
        canvas.grid(XS, [100, 120, 140, 160, 180])
    for left, fill in zip((245, 245 + side), fills, strict=True):
        canvas.page.shapes.append(Shape("drawing", Box(left, 102, left + side, 102 + side), fill=fill))
    found = laid_out(canvas, pasted(tagger, rows, XS, 100))
    assert any(isinstance(item, Table) for item in found) is is_table


def test_the_boxes_of_a_diagram_are_no_table():
    tagger = Tagger(canvas := Canvas())
    leaves = []
    for row, names in enumerate([["Director", "Deputy"], ["Harbour", "Ferries"], ["Berths", "Fares"]]):
        top = 100 + 60 * row
        for left, name in zip((100, 300), names, strict=True):
            canvas.grid([left, left + 120], [top, top + 30])
            leaves.append(tagger.write(name, left + 10, top + 18))
            if row:
                canvas.vertical_rule(left + 60, top - 30, top)
        canvas.horizontal_rule(top + 15, 220, 300)
    assert not any(isinstance(item, Table) for item in laid_out(canvas, Tag("Figure", leaves)))


@pytest.mark.parametrize(
    ("scale", "lengths", "count"),
    [
        ("(20) - 20 40", (90, 40, 70), 1),
        ("-20 0 20 40", (-30, -50, 70), 1),
        ("(20) - 20 90", (90, 40, 70), 0),
        ("10 20 30 40", (90, 40, 70), 0),
        ("(20) - 20 40", (90, 90, 90), 0),
    ],
)
def test_a_sideways_scale_may_start_below_zero(scale, lengths, count):
    canvas = Canvas()
    for at, tick in enumerate(scale.split()):
        canvas.write(160 + 80 * at - 2.5 * len(tick), 300, tick)
    for at, length in enumerate(lengths):
        canvas.area(min(240, 240 + length), 200 + 30 * at, max(240, 240 + length), 214 + 30 * at, 0x88CC88)
    assert len(plot_areas(canvas.page)) == count
