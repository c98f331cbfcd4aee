"""Every section keeps its text."""

import pytest

import agendaparse
from agendaparse.document import Block, Cell, PageLayout, Table
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.section_text import build_blocks, joins_among
from agendaparse.split import Paper

LONG = "The gutters of the pavilion were cleared in the spring. " * 4


def blocks_of(*items, kind="other"):
    return build_blocks(Paper(kind, None, None, [PageLayout(1, 595, 842)], list(items)), Context())


def cell(row, column, *texts, **options):
    return Cell(row, column, [Block(text=text, pages=(1,)) for text in texts], page=1, **options)


@pytest.mark.parametrize(
    ("form", "source"),
    [
        ("markdown", "# Otters\n\nThey swim at dusk.\n\n- Count them\n"),
        ("html", "<html><body><h1>Otters</h1><p>They swim at dusk.</p><ul><li>Count them</li></ul></body></html>"),
        ("text", "OTTERS\n\nThey swim at dusk.\n\n- Count them\n"),
    ],
)
def test_a_file_in_which_nothing_is_recognised_keeps_its_text(form, source):
    (section,) = agendaparse.parse(source.encode(), form=form).sections
    assert [block.text.casefold() for block in section.blocks] == ["otters", "they swim at dusk.", "count them"]
    assert section.blocks[-1].kind == "list_item"
    assert "They swim at dusk.\n\n" in section.text


def test_a_number_in_a_block_of_its_own_joins_its_text():
    (block,) = blocks_of(Block("list_item", "", "4.1", pages=(1,)), Block(text="It rained.", pages=(1,)))
    assert (block.kind, block.label, block.text, block.where[0].page) == ("list_item", "4.1", "It rained.", 1)


@pytest.mark.parametrize(
    ("joined", "expected"),
    [("Harbour Fees", [("212.", "Harbour Fees")]), ("Harbour", [(None, "212."), (None, "Harbour Fees")])],
)
def test_blocks_that_labelling_joined_are_one_unless_text_would_be_lost(joined, expected):
    printed = [Block(text="212.", pages=(1,)), Block(text="Harbour Fees", pages=(1,))]
    joins = joins_among([Block(text=joined, label="212.", sources=tuple(printed))])
    blocks = build_blocks(Paper("minutes", None, None, [PageLayout(1, 595, 842)], printed), Context(), joins)
    assert [(block.label, block.text) for block in blocks] == expected


def test_a_box_around_text_is_not_a_table():
    box = Table([cell(0, 0, "Notice"), cell(1, 0, "The hall is shut.")], "ruled")
    assert [(block.kind, block.text) for block in blocks_of(box)] == [
        ("paragraph", "Notice"),
        ("paragraph", "The hall is shut."),
    ]


def test_prose_under_a_header_row_is_text_in_minutes_and_a_table_elsewhere():
    header = [cell(0, 0, "Item", header=True), cell(0, 1, "Discussion", header=True)]
    grid = Table([*header, cell(1, 0, "Pavilion"), cell(1, 1, LONG, LONG)], "ruled")
    assert {block.kind for block in blocks_of(grid, kind="minutes")} == {"paragraph"}
    assert [block.kind for block in blocks_of(grid, kind="appendix")] == ["table"]


def test_a_cell_that_spans_rows_is_kept_once():
    cells = [cell(0, 0, "Parks", rowspan=2), cell(0, 1, "12"), cell(1, 1, "14")]
    (block,) = blocks_of(Table(cells, "ruled"))
    assert block.table.rows == (("Parks", "12"), ("", "14"))


@pytest.mark.parametrize(
    ("notes", "kind"),
    [
        (("£200", "£350"), "table"),
        (("£200", "Clerk"), "paragraph"),
        ((f"£2 {LONG[:50]}",) * 2, "paragraph"),
        (("Pay £200",) * 2, "paragraph"),
    ],
)
def test_prose_beside_a_column_of_sums_is_a_table_in_minutes(notes, kind):
    cells = [cell(0, 0, "Project", header=True), cell(0, 1, "Amount", header=True)]
    for row, note in enumerate(notes, 1):
        cells += [cell(row, 0, LONG, LONG), cell(row, 1, note)]
    assert {block.kind for block in blocks_of(Table(cells, "ruled"), kind="minutes")} == {kind}


def test_rows_of_payments_do_not_make_minutes_a_table():
    cells = [
        cell(0, 0, "Item", header=True),
        cell(0, 1, "Action", header=True),
        cell(1, 0, LONG, LONG),
        cell(1, 1, "Clerk"),
    ]
    cells += [cell(2, 0, LONG, LONG), cell(2, 1, "Chair")]
    for row in range(3, 8):
        cells += [cell(row, 0, "Paint"), cell(row, 1, "£20")]
    assert {block.kind for block in blocks_of(Table(cells, "ruled"), kind="minutes")} == {"paragraph"}


@pytest.mark.parametrize(
    ("kind", "labels", "order"),
    [
        ("report", ("(a)", "(b)"), ["Oars", "Sails", "See the lease", "It rained."]),
        ("report", ("2.1", "2.2"), ["Oars", "See the lease", "Sails", "It rained."]),
        ("minutes", ("1.", "2."), ["Oars", "See the lease", "Sails", "It rained."]),
        ("front_sheet", ("1.", "2."), ["Oars", "See the lease", "Sails", "It rained."]),
    ],
)
def test_a_footnote_follows_a_list_that_goes_on_overleaf(kind, labels, order):
    blocks = blocks_of(
        Block("list_item", "Oars", labels[0], pages=(1,)),
        Block("list_item", "See the lease", "1", pages=(1,), in_footnote=True),
        Block("list_item", "Sails", labels[1], pages=(2,)),
        Block(text="It rained.", pages=(2,)),
        kind=kind,
    )
    assert [block.text for block in blocks] == order
