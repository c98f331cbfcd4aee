"""Tables, rows and paragraphs that continue across a page break."""

from dataclasses import replace

import pytest

from agendaparse.document import Block, Box, Cell, Table
from agendaparse.layout.blocks import blocks_of
from agendaparse.layout.page_breaks import continues_paragraph
from agendaparse.layout.tables.cut_rows import join_cells
from agendaparse.layout.tables.header_rows import header_of
from agendaparse.layout.tables.ruled import find_ruled_tables
from agendaparse.layout.tables.stitch import stitch
from agendaparse.split.paper import TABLE_WORDING
from tests.extractors.minutes.build import block
from tests.layout.tables.build import BOLD, ROWS, XS, Canvas, texts_of

HEADER = [["Ref", "Action", "Lead", "Status", "Comment"]]
EDGES = [50.0, 100.0, 250.0, 330.0, 400.0, 560.0]


def part(page: int, rows, xs=XS, shade: bool = False) -> Table:
    ys = [50.0 + 40 * i for i in range(len(rows) + 1)]
    canvas = Canvas(page)
    if shade:
        canvas.area(xs[0], ys[0], xs[-1], ys[1], 0xBFBFBF)
    canvas.grid(xs, ys).fill(rows, xs, ys)
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    return found.table


def paragraph(page: int, words: str, y: float = 40, style=None, x: float = 50) -> Block:
    canvas = Canvas(page)
    canvas.write(x, y, words) if style is None else canvas.write(x, y, words, style)
    return blocks_of(canvas.page.runs, page)[0]


def test_joins_parts_and_drops_the_repeated_header():
    stitched = stitch(
        [part(1, ROWS), part(2, [ROWS[0], ["1.3", "Bins emptied", "Amber"]]), part(3, [["1.4", "Trees", "Red"]])]
    )
    assert [texts_of(table) for table in stitched] == [
        [*ROWS, ["1.3", "Bins emptied", "Amber"], ["1.4", "Trees", "Red"]]
    ]
    assert stitched[0].pages == (1, 2, 3)
    assert [row[0].page for row in stitched[0].rows] == [1, 1, 1, 2, 3]


def test_does_not_modify_its_input():
    first, second = part(1, ROWS), part(2, [["1.3", "Bins", "Amber"]])
    stitch([first, second])
    assert len(first.rows) == 3
    assert second.cells[0].row == 0


def test_different_columns_start_a_new_table():
    assert len(stitch([part(1, ROWS), part(2, ROWS[1:], [50.0, 200.0, 350.0, 450.0])])) == 2


def test_columns_may_shift_under_the_same_header():
    stitched = stitch([part(1, ROWS), part(2, [ROWS[0], ["1.3", "Bins", "Amber"]], [50.0, 140.0, 310.0, 450.0])])
    assert [len(table.rows) for table in stitched] == [4]


def test_a_binding_gutter_may_shift_alternate_pages():
    next_page = part(2, [["1.3", "Bins", "Amber"]], [x + 36 for x in XS])
    assert [len(table.rows) for table in stitch([part(1, ROWS), next_page])] == [len(ROWS) + 1]


def test_tables_on_one_page_are_not_joined():
    assert len(stitch([part(1, ROWS), part(1, [["1.3", "Bins", "Amber"]])])) == 2


def test_text_between_two_tables_keeps_them_separate():
    assert len(stitch([part(1, ROWS), paragraph(2, "Part B"), part(2, ROWS)])) == 3


def test_a_repeated_caption_is_dropped():
    items = [
        paragraph(1, "All figures in £m"),
        part(1, ROWS),
        paragraph(2, "All figures in £m"),
        part(2, [ROWS[0], ["1.3", "Bins", "Amber"]]),
    ]
    stitched = stitch(items)
    assert len(stitched) == 2
    assert len(stitched[1].rows) == 4


def test_copies_of_one_form_are_not_joined():
    form = [["Name:", "", ""], ["Directorate:", "", ""], ["Proposer:", "", ""], ["Amount:", "", ""]]
    one = [[label, "one", "x"] for label, *_ in form]
    two = [[label, "two", "y"] for label, *_ in form]
    assert len(stitch([part(1, one), part(2, two)])) == 2


def test_a_sheet_with_the_same_payees_each_month_is_not_a_form():
    month = [[payee, "Fee", "£31.50"] for payee in ("Reed Fencing", "Quay Print", "Sedge Mowing")]
    first = part(1, [["Payee", "Purpose", "Amount"], *month * 3])
    assert len(stitch([first, part(2, month * 3)])) == 1
    assert len(stitch([first, part(2, [["Payee", "Purpose", "Budget"], *month * 3], shade=True)])) == 2


def test_a_header_with_different_merged_cells_is_still_a_repeat():
    first = part(1, [["", "", "Quarter 2"], ["Ref", "Action", "July to Sept"], ["1", "a", "b"]])
    second = part(2, [["Ref", "Action", "Quarter 2"], ["2", "c", "d"]])
    merged = [replace(cell, rowspan=2) if cell.row == 0 and cell.column < 2 else cell for cell in second.cells]
    split = [replace(c, row=c.row + 1) if c.row > 0 else c for c in merged]
    extra = replace(second.cells[2], row=1, blocks=first.cells[5].blocks)
    second = replace(second, cells=sorted([*split, extra], key=lambda c: (c.row, c.column)))
    (stitched,) = stitch([first, second])
    assert [row[0].text for row in stitched.rows] == ["", "Ref", "1", "2"]


def test_a_repeated_header_may_have_lost_its_first_line():
    first = part(1, [["Key Service", "Revenue\nBudget", "Detail"], ["Older People", "97.5", "A pressure"]])
    second = part(2, [["Key Service", "Budget", "Detail"], ["Public Health", "1.0", "None"]])
    (stitched,) = stitch([first, second])
    assert [row[0].text for row in stitched.rows] == ["Key Service", "Older People", "Public Health"]


def test_a_shaded_first_row_is_the_header():
    rows = [["Pier", "Lamps", "Oak"], ["Quay", "Steps", "Elm"], ["Dock", "Gates", "Ash"]]
    assert header_of(part(1, rows, shade=True)).rows == 1
    assert header_of(part(1, rows)).rows == 0


def stitched_rag_table(rows) -> Table:
    first = part(
        1,
        [
            *HEADER,
            ["1.1", "Do this", "Police", "Green", "Done."],
            ["1.2", "Do that", "Council", "Green", "We began and"],
        ],
        EDGES,
    )
    (stitched,) = stitch([first, part(2, rows, EDGES)], TABLE_WORDING)
    return stitched


def count_joined_rows(rows) -> int:
    """The number of rows that `stitch` joins to the row before."""
    table = stitched_rag_table(rows)
    return 3 + len(rows) - len(table.rows)


def test_joins_a_row_cut_by_a_page_break():
    table = stitched_rag_table([["", "and more", "", "", "went on."], ["1.3", "Third", "All", "Red", "Late."]])
    rows = texts_of(table)
    assert rows[2] == ["1.2", "Do that and more", "Council", "Green", "We began and went on."]
    assert rows[3][0] == "1.3"


def test_keeps_a_new_row_that_only_lacks_its_number():
    assert count_joined_rows([["", "Another measure", "Police", "Amber", "New."]]) == 0


@pytest.mark.parametrize(
    ("row", "joined"),
    [
        (["", "Buoys", "", "Off track", "none came."], 0),
        (["", "and more", "", "", "completed"], 1),
        (["", "and more", "", "since May", "went on."], 1),
    ],
)
def test_a_row_with_a_status_under_another_is_not_joined(row, joined):
    assert count_joined_rows([row]) == joined


@pytest.mark.parametrize(
    ("has_groups", "row", "count"),
    [
        (True, ["Town", "", ""], 7),
        (True, ["season", "", ""], 6),
        (True, ["Fair", "", "too"], 6),
        (False, ["Fair", "", ""], 5),
    ],
)
def test_a_plain_group_heading_may_start_a_page(has_groups, row, count):
    def source_table(page, rows):
        cells = [
            Cell(number, column, [Block(text=text)] if text else [], page=page)
            for number, texts in enumerate(rows)
            for column, text in enumerate([*texts, texts[1]])
        ]
        return Table(cells, "source", pages=(page,))

    groups = [["Harbour", "", ""]] if has_groups else []
    actions = [[f"Mend berth {number} before the summer", "Clerk", "Begun"] for number in range(5)]
    (table,) = stitch([source_table(1, [*groups, *actions]), source_table(2, [row])])
    assert len(table.rows) == count


def test_a_row_with_only_a_fill_ends_the_row_before():
    assert count_joined_rows([["", "", "", "", ""], ["1.3", "Third", "All", "Red", "Late."]]) == 1


def test_a_mostly_empty_row_is_joined_even_after_a_full_stop():
    assert count_joined_rows([["", "", "", "", "The service will start in May."]]) == 1


def test_only_the_first_row_of_a_page_can_be_cut():
    first = part(1, [*HEADER, ["1.1", "Do this", "Police", "Green", "Done and"], ["", "more", "", "", "more"]], EDGES)
    assert texts_of(stitch([first])[0]) == texts_of(first)


def test_joins_a_sentence_across_a_page_break():
    first, second = (
        paragraph(1, "The changes to the ferry timetable will make the most difference to its", 800),
        paragraph(2, "users."),
    )
    (stitched,) = stitch([first, second])
    assert stitched.text == "The changes to the ferry timetable will make the most difference to its users."
    assert stitched.pages == (1, 2)


def test_only_an_unfinished_paragraph_continues_on_the_next_page():
    unfinished = paragraph(1, "An open end and", 800)
    assert not continues_paragraph(paragraph(1, "It ended.", 800), paragraph(2, "Then more."))
    assert not continues_paragraph(paragraph(1, "It ended.", 800), paragraph(2, "then more."))
    assert not continues_paragraph(unfinished, paragraph(2, "(a) an item"))
    assert not continues_paragraph(unfinished, paragraph(1, "on the same page"))
    assert not continues_paragraph(replace(unfinished, kind="heading"), paragraph(2, "then more."))
    assert not continues_paragraph(paragraph(1, "Introduction", 800, BOLD), paragraph(2, "The Council met."))
    assert continues_paragraph(unfinished, paragraph(2, "Orwick District Council"))


@pytest.mark.parametrize(
    ("cells", "below", "count"),
    [
        (["Ann Ash", "Voted for"], "Ben Elm", 3),
        (["For"], "Ben Elm", 2),
        (["For"], "many years", 1),
        (["Moved by"], "Ben Elm", 1),
        (["AS"], "Ben Elm", 2),
        (["The Clerk is to order signs.", "AS"], "Ben Elm", 3),
        (["The"], "Harbour Plan says so.", 1),
        (["It is", "set out in"], "Appendix 2.", 2),
        (["It is late.", "For"], "Orwick it is not.", 2),
        (["Reason", "It was asked for by"], "Ben Elm", 2),
    ],
)
def test_a_cell_or_a_caption_at_the_foot_of_a_page_is_no_open_sentence(cells, below, count):
    row = [paragraph(1, text, 800, x=50 + 150 * column) for column, text in enumerate(cells)]
    assert len(stitch([*row, paragraph(2, below)])) == count


@pytest.mark.parametrize(
    ("above", "page", "step", "has_bullet"),
    [
        ("1. That fees follow the 2031", 2, 0, False),
        ("1. That fees follow the 2031", 1, 0, True),
        ("1. That fees follow the 2031", 2, 30, True),
        ("1. That fees follow these:", 2, 0, True),
        ("Fees follow these.", 2, 0, True),
    ],
)
def test_the_rest_of_a_list_item_has_no_bullet(above, page, step, has_bullet):
    first = paragraph(1, above, 760)
    rest = replace(paragraph(page, "Harbour Index.", x=first.indent + step), kind="list_item", tag="LI")
    assert stitch([first, rest])[-1].bullet is has_bullet


def test_a_paragraph_continues_after_the_footnotes_of_its_page():
    first, rest = paragraph(1, "That the hall be let to the", 760), paragraph(2, "scouts for ten years.")
    note = paragraph(1, "1 See the lease of 2021", 800, first.style._replace(size=first.style.size - 3))
    assert [block.text for block in stitch([first, note, rest])] == [f"{first.text} {rest.text}", note.text]


def test_unruled_tagged_tables_of_text_are_not_joined():
    first = replace(part(1, ROWS), method="tagged", ruled=False)
    second = replace(part(2, [["1.3", "Bins", "Amber"]]), method="tagged", ruled=False)
    assert len(stitch([first, second])) == 2


@pytest.mark.parametrize(("texts", "count"), [(["Parks", "1,200", "900"], 1), (["4", "Parks", "Noted"], 2)])
def test_unruled_tagged_tables_are_joined_only_if_they_hold_numbers(texts, count):
    def part(page):
        boxes = [Box(x, 50, x + 90, 70) for x in (50, 150, 250)]
        cells = [Cell(0, n, [Block(text=text * page)], page=page, box=boxes[n]) for n, text in enumerate(texts)]
        return Table(cells, "tagged", False, (page,), Box.around(boxes))

    assert len(stitch([part(1), part(2)])) == count


@pytest.mark.parametrize(("ruled_above", "ruled_below"), [(True, True), (True, False), (False, True)])
def test_tagged_tables_of_text_are_joined_if_either_part_is_ruled(ruled_above, ruled_below):
    last_row = ["1.3", "Bins", "Amber"]
    first = replace(part(1, ROWS), method="tagged", ruled=ruled_above)
    second = replace(part(2, [last_row]), method="tagged", ruled=ruled_below)
    assert [texts_of(table) for table in stitch([first, second])] == [[*ROWS, last_row]]


def test_tables_with_the_same_header_and_different_captions_are_not_joined():
    second = part(2, [ROWS[0], ["2.1", "Bins", "Amber"]])
    items = [paragraph(1, "Housing"), part(1, ROWS), paragraph(2, "Waste"), second]
    assert [item.text for item in stitch(items)] == [item.text for item in items]


def test_one_value_repeated_in_the_first_column_does_not_make_a_form():
    rows = [["Parks", "Trees planted", "Green"], ["Parks", "Paths mended", "Red"]]
    assert [texts_of(table) for table in stitch([part(1, rows[:1]), part(2, rows[1:])])] == [rows]


def spanning_table(page, *rows):
    """A table without geometry. A first cell spans the columns that its row lacks."""
    cells = []
    for number, (first, *others) in enumerate(rows):
        span = 5 - len(others)
        cells.append(Cell(number, 0, [Block(text=first)], colspan=span, page=page))
        cells += [Cell(number, column, [Block(text=text)], page=page) for column, text in enumerate(others, span)]
    return Table(cells, "source", pages=(page,))


@pytest.mark.parametrize(
    ("row", "count"),
    [
        (["Lamps lit", "Monthly"], 5),
        (["Lamps lit", "", "", "", "Green"], 5),
        (["", "", "", "", "completed"], 4),
        (["in May", "", "", "", "Monthly"], 4),
    ],
)
def test_the_title_of_a_box_is_not_joined_to_the_figures_above(row, count):
    figures = ["19%", "12%", "15%", "17%", "The survey of the berths was"]
    first = spanning_table(1, figures, ["Berths let", "Red"], figures, figures)
    (table,) = stitch([first, spanning_table(2, row)], TABLE_WORDING)
    assert len(table.rows) == count


def test_a_status_that_spans_both_halves_of_a_cut_row_does_not_keep_them_apart():
    texts = [
        ["Ref", "Action", "Lead", "Status"],
        ["1", "Let huts", "Clerk", "Green"],
        ["2", "Mend the", "Clerk", "Red"],
    ]
    cells = [Cell(r, c, [Block(text=text)], page=1) for r, row in enumerate(texts) for c, text in enumerate(row)]
    cells[-1].rowspan = 2
    cells += [Cell(3, 0, page=2), Cell(3, 1, [Block(text="pier")], page=2), Cell(3, 2, page=2)]
    (table,) = stitch([Table(cells, "source", pages=(1, 2))], TABLE_WORDING)
    assert [cell.text for cell in table.rows[-1]] == ["2", "Mend the pier", "Clerk", "Red"]


@pytest.mark.parametrize(
    ("text", "kind", "page", "count"),
    [
        ("Ref Measure Q1 Q2 Status", "heading", 2, 1),
        ("Ref Measure Q1 Q2 Status", "heading", 1, 2),
        ("Ref Measure Q1 Q2 Status", "paragraph", 2, 2),
        ("Harbour", "heading", 2, 2),
        ("1 Berths 4 5 Red", "heading", 2, 2),
    ],
)
def test_a_header_that_is_repeated_without_its_table_is_no_heading(text, kind, page, count):
    table = spanning_table(1, ["Harbour"], ["Ref", "Measure", "Q1", "Q2", "Status"], ["1", "Berths", "4", "5", "Red"])
    table = replace(table, cells=[replace(cell, header=cell.row < 2) for cell in table.cells])
    assert len(stitch([table, Block(text=text, kind=kind, pages=(page,))])) == count


SENTENCE = "That the deck of the pier be renewed."


def form_row(number: int, page: int, label: str, *paragraphs: str) -> list[Cell]:
    blocks = [block(text) for text in paragraphs]
    return [Cell(number, 0, [block(label)] if label else [], page=page), Cell(number, 1, blocks, page=page)]


@pytest.mark.parametrize(
    ("first_label", "above", "below", "is_joined"),
    [
        ("Subject", [SENTENCE], ["The reserve will pay for it."], True),
        ("Subject", ["Agreed:", "(a) Renew it."], ["(b) Paint it."], True),
        ("", ["Agreed:", "(a) Renew it."], ["(b) Paint it."], True),
        ("Subject", ["(a) Renew it."], ["(b) Paint it."], False),  # each clause has a row
        ("Subject", ["Agreed:", "(a) Renew it."], ["(a) Paint it."], False),
        ("Subject", [SENTENCE], ["Other Matters"], False),
        ("", [SENTENCE], ["The reserve will pay for it."], False),  # other rows lack a first cell too
    ],
)
def test_a_cell_that_a_page_cuts_after_a_full_stop(first_label, above, below, is_joined):
    rows = [(1, "Ward", "Quay"), (1, first_label, "Pier"), (1, "Officer", "Clerk"), (1, "Decision", *above)]
    cells = [cell for number, row in enumerate([*rows, (2, "", *below)]) for cell in form_row(number, *row)]
    (found,) = stitch([Table(cells, "ruled", True, (1, 2))])
    assert (len(found.rows) == len(rows)) == is_joined


def test_sentences_in_several_columns_are_a_row_of_their_own():
    rows = [["Ref", "Decision", "Reason"], ["1", SENTENCE, SENTENCE], ["", SENTENCE, SENTENCE]]
    cells = [
        Cell(number, column, [block(text)] if text else [], page=max(number, 1))
        for number, row in enumerate(rows)
        for column, text in enumerate(row)
    ]
    (found,) = stitch([Table(cells, "ruled", True, (1, 2))])
    assert texts_of(found) == rows


def test_a_centred_title_on_the_next_page_does_not_continue_a_cell():
    texts = ["Policy", "Roads", "Mend fewer potholes in the side roads", "40.0"]
    cells = [Cell(row, column, [block(text)], page=1) for row in range(3) for column, text in enumerate(texts)]
    cells += [Cell(3, 0, [], page=2), Cell(3, 1, [], page=2), Cell(3, 2, [block("SAVINGS")], colspan=2, page=2)]
    (found,) = stitch([Table(cells, "ruled", True, (1, 2))])
    assert texts_of(found)[2] == texts


@pytest.mark.parametrize(("upper", "lower", "fill"), [(None, 0xFF0000, 0xFF0000), (0x00B050, 0xFF0000, 0x00B050)])
def test_a_cut_cell_has_the_fill_of_its_lower_half_if_the_upper_has_none(upper, lower, fill):
    assert join_cells(Cell(1, 2, fill=upper), Cell(2, 2, fill=lower)).fill == fill


def test_a_footnote_between_two_parts_follows_their_table():
    note = Block(text="² Before tax.", pages=(1,))
    table, last = stitch([part(1, ROWS), note, part(2, [["1.4", "Trees", "Red"]])])
    assert (table.pages, last) == ((1, 2), note)
