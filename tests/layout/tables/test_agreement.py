"""Tables whose tags disagree with the page."""

import random

import pytest

from agendaparse.document import Block, Document, Table, Tag
from agendaparse.layout.stages import lay_out
from agendaparse.layout.tables.stitch import stitch
from tests.layout.tables.build import BOLD, XS, YS, Canvas, Tagger, texts_of

SERVICES = ["Harbour", "Ferries", "Parks and gardens", "Libraries", "Street lights", "Markets", "Housing advice"]
RULES = {
    "all": lambda xs: xs,
    "around the figures": lambda xs: xs[1:],
    "none between the last two": lambda xs: [*xs[:-2], xs[-1]],
    "none after the labels": lambda xs: [xs[0], *xs[2:]],
}
INTRODUCTION = "The forecast for each service is shown in the table below, in thousands of pounds."


def cell(*leaves):
    return Tag("TD", [Tag("P", list(leaves))])


def table(rows):
    return Tag("Table", [Tag("TR", row) for row in rows])


def right_tags(leaves):
    return [table([cell(leaf) for leaf in row] for row in leaves)]


def one_paragraph(leaves):
    return [Tag("P", [leaf for row in leaves for leaf in row])]


def figure(leaves):
    return [Tag("P", [Tag("Figure", [leaf for row in leaves for leaf in row])])]


def paragraph_for_each_row(leaves):
    return [Tag("P", list(row)) for row in leaves]


def paragraph_for_each_cell(leaves):
    return [Tag("P", [leaf]) for row in leaves for leaf in row]


def last_row_in_another_paragraph(leaves):
    return [*one_paragraph(leaves[:-1]), *one_paragraph(leaves[-1:])]


def in_a_frame(leaves):
    return [table([[cell(), cell()], [Tag("TD", right_tags(leaves), colspan=2)]])]


def beside_a_number(leaves):
    return [table([[cell(), Tag("TD", right_tags(leaves))]])]


def two_figures_in_a_cell(leaves):
    return [table([*map(cell, row[:-2]), cell(*row[-2:])] for row in leaves)]


def label_and_figure_in_a_cell(leaves):
    return [table([cell(*row[:2]), *map(cell, row[2:])] for row in leaves)]


def two_rows_in_one(leaves):
    rows = [[cell(leaf) for leaf in row] for row in leaves]
    return [table([rows[0], rows[1] + rows[2], *rows[3:]])]


def two_rows_in_each_cell(leaves):
    rows = [[cell(leaf) for leaf in row] for row in leaves]
    return [table([rows[0], [*map(cell, leaves[1], leaves[2], strict=True)], *rows[3:]])]


def labels_as_paragraphs(leaves):
    return [*(Tag("P", [row[0]]) for row in leaves), *labels_without_tags(leaves)]


def labels_as_another_table(leaves):
    return [*right_tags([row[:1] for row in leaves]), *labels_without_tags(leaves)]


def labels_without_tags(leaves):
    return right_tags([row[1:] for row in leaves])


def labels_of_the_next_row(leaves):
    labels = [row[0] for row in leaves]
    shifted = [labels[0], *labels[2:], labels[1]]
    return right_tags([[label, *row[1:]] for label, row in zip(shifted, leaves, strict=True)])


WRONG_TAGS = [
    one_paragraph, figure, paragraph_for_each_row, in_a_frame, beside_a_number, two_figures_in_a_cell,
    label_and_figure_in_a_cell, two_rows_in_one, labels_as_paragraphs, labels_as_another_table, labels_without_tags,
    labels_of_the_next_row, last_row_in_another_paragraph,
]  # fmt: skip


def items_of(canvas, tags):
    roots = [Tag("Document", tags)] if tags else []
    document = Document("test.pdf", "0" * 64, "application/pdf", pages=[canvas.page], tags=roots)
    return stitch(lay_out(document).pages[0].items)


def read(seed, tag, rules):
    """The rows that are printed, and the items that are read. `rules` picks the vertical lines that are drawn."""
    draw = random.Random(seed)
    years = [f"20{year}/{year + 1}" for year in range(31, 31 + draw.randint(2, 4))]
    labels = draw.sample(SERVICES, draw.randint(3, 7))
    forms = ["{:,}", "({:,})", "{:,}.5"]
    rows = [["Service", *years]]
    rows += [[label, *(draw.choice(forms).format(draw.randint(10, 9999)) for _ in years)] for label in labels]
    xs = [60, *range(200, 201 + 80 * len(years), 80)]
    ys = range(200, 201 + 18 * len(rows), 18)
    canvas = Canvas() if rules is None else Canvas().grid(RULES[rules](xs), ys)
    tagger = Tagger(canvas)
    introduction = Tag("P", [tagger.write(INTRODUCTION, 60, 160, 1)])
    leaves = [
        [
            tagger.write(text, xs[column + 1] - 5 - 5 * len(text) if column else 65, y + 13)
            for column, text in enumerate(row)
        ]
        for row, y in zip(rows, ys, strict=False)
    ]
    return rows, items_of(canvas, [introduction, *tag(leaves)] if tag else [])


def texts(items):
    return [texts_of(item) if isinstance(item, Table) else item.text for item in items]


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize(
    ("tag", "rules"),
    [
        *((tag, rules) for tag in WRONG_TAGS for rules in (*RULES, None)),
        (paragraph_for_each_cell, "all"),
        (two_rows_in_each_cell, "all"),
    ],
)
def test_wrong_tags_give_the_same_cells_as_none(tag, rules, seed):
    rows, items = read(seed, tag, rules)
    assert texts(items) == texts(read(seed, None, rules)[1]) == [INTRODUCTION, rows]


@pytest.mark.parametrize("rules", [*RULES, None])
def test_right_tags_are_used(rules):
    rows, (_, found) = read(0, right_tags, rules)
    assert (found.method, texts_of(found)) == ("tagged", rows)


FEES = [["Berth", "Day", "Week"], ["Inner", "12.50", "60.00"], ["Outer", "10.50", "48.00"]]


def test_a_rule_inside_one_cell_does_not_divide_its_row():
    canvas = Canvas().grid()
    canvas.horizontal_rule(146, XS[0], XS[1])
    tagger = Tagger(canvas)
    tag = tagger.table(FEES)
    tag.children[1].children[0].children.append(Tag("P", [tagger.write("basin", 55, 157)]))
    assert items_of(canvas, [tag])[0].method == "tagged"


def test_text_beside_a_table_with_labels_is_not_a_column():
    canvas = Canvas().grid([x + 120 for x in XS])
    tagger = Tagger(canvas)
    note = Tag("P", [tagger.write("Fees rise in April", 20, y + 15) for y in YS[:3]])
    first, second = items_of(canvas, [note, tagger.table(FEES, [x + 120 for x in XS])])
    assert (first.tag, second.method) == ("P", "tagged")


def test_paragraphs_in_the_boxes_of_a_form_keep_their_tags():
    canvas = Canvas().grid()
    tagger = Tagger(canvas)
    fields = [["Meeting", "Cabinet"], ["Wards", "All"]]
    tags = [
        Tag("P", [tagger.write(text, XS[n] + 5, YS[row] + 15)]) for row in (0, 1) for n, text in enumerate(fields[row])
    ]
    assert all(isinstance(item, Block) for item in items_of(canvas, tags))


def test_the_title_block_of_a_frame_stays_a_table_and_its_text_does_not():
    tagger = Tagger(canvas := Canvas())
    frame = tagger.table([["Meeting", "Cabinet"], ["Wards", "All"]])
    inner = tagger.table(FEES, ys=[300, 320, 340])
    frame.children += [Tag("TR", [tagger.cell("Summary", 55, 200)]), Tag("TR", [Tag("TD", [inner])])]
    assert texts(items_of(canvas, [frame])) == [[["Meeting", "Cabinet"], ["Wards", "All"]], "Summary", FEES]


@pytest.mark.parametrize(
    ("first", "second", "is_bold", "is_header"),
    [
        (["Appendix 1", "Rules"], ["Appendix 2a", "Fees"], False, False),
        (["App A1", "Rules"], ["App B", "Fees"], False, False),
        (["Precept", "£4,100"], ["Grants", "£900"], False, False),
        (["Option 1", "Option 2"], ["Option 3", "Fees"], True, True),
        (["Appendix", "Title"], ["Appendix 1", "Fees"], False, True),
        (["Year", "2031"], ["Grants", "900"], False, True),
    ],
)
def test_a_first_row_is_no_header_if_it_looks_like_the_next(first, second, is_bold, is_header):
    tagger = Tagger(canvas := Canvas().grid(XS[:3], YS[:3]))
    tag = tagger.table([first, second])
    for header, run in zip(tag.children[0].children, canvas.page.runs, strict=False):
        header.role = "TH"
        run.style = BOLD if is_bold else run.style
    assert [found.header for found in items_of(canvas, [tag])[0].rows[0]] == [is_header] * 2


@pytest.mark.parametrize("is_ruled", [True, False])
def test_one_paragraph_over_cells_of_words_is_a_table_only_if_they_are_ruled(is_ruled):
    canvas = Canvas()
    for row, column in [(0, 0), (1, 1), (2, 0), (0, 2)]:
        canvas.area(XS[column], YS[row], XS[column + 1], YS[row + 1], 0xFFFF00)
    tagger = Tagger(canvas.grid() if is_ruled else canvas)
    (item,) = items_of(canvas, [Tag("P", tagger.table([["Ash", "Elm", "Oak"]] * 3).leaves())])
    assert isinstance(item, Table) == is_ruled


def test_the_text_of_a_tagged_chart_is_no_table():
    tagger = Tagger(canvas := Canvas())
    canvas.frame(80, 90, 400, 240)
    leaves = []
    for n, (label, value) in enumerate([("Tolls", 120), ("Fuel", 340), ("Rents", 220), ("Fees", 410)]):
        canvas.area(150, 105 + 30 * n, 150 + 0.5 * value, 125 + 30 * n, 0x808080)
        leaves += [tagger.write(label, 90, 118 + 30 * n), tagger.write(str(value), 160, 118 + 30 * n)]
    assert all(isinstance(item, Block) for item in items_of(canvas, [Tag("P", leaves)]))


def test_a_grid_of_fills_with_few_of_its_columns_keeps_the_header_above_it():
    canvas = Canvas()
    rows = [["Service", "Budget", "Forecast", "Outturn"], *([name, "1,200", "1,300", "1,250"] for name in SERVICES[:4])]
    for n, row in enumerate(rows):
        for text, right in zip(row, [None, 280, 360, 440], strict=True):
            canvas.write(right - 5 * len(text) if right else 65, 200 + 18 * n, text)
    canvas.area(370, 206, 450, 278, 0xEEDDFF)
    for y in range(206, 279, 18):
        canvas.horizontal_rule(y, 60, 450)
    canvas.area(60, 206, 370, 278, 0xEEEEEE)
    assert texts(items_of(canvas, [])) == [rows]
