"""Reading tables again with camelot."""

import pytest

import agendaparse
from agendaparse import UsageError
from agendaparse.document import Block, Box, Cell, DocumentLayout, Furniture, PageLayout, Table
from agendaparse.document.source import Document
from agendaparse.layout.tables.ruled import find_ruled_tables
from agendaparse.layout.tables.second_reader import reread
from tests.layout.tables.build import ROWS, Canvas, texts_of
from tools.folders import FIXTURES


def layout_with_table(colour=None):
    canvas = Canvas()
    if colour is not None:
        canvas.area(300, 130, 450, 160, colour)
    (found,) = find_ruled_tables(canvas.grid().fill().page, canvas.page.runs)
    return DocumentLayout(Document("test.pdf", "0" * 64, "application/pdf"), [PageLayout(1, 595, 842, [found.table])])


def test_an_identical_result_changes_nothing():
    document = layout_with_table()
    before = document.pages[0].items[0]
    reread(document, lambda tables: iter([ROWS]))
    assert document.pages[0].items[0] is before
    assert document.notes == []


def test_different_cells_are_used_and_reported():
    document = layout_with_table()
    theirs = [["Ref Measure", "Status"], ["1.1 Homes built", "Green"]]
    reread(document, lambda tables: iter([theirs]))
    assert texts_of(document.pages[0].items[0]) == theirs
    (note,) = document.notes
    assert (note.code, note.page) == ("table-uncertain", 1)
    assert "2 rows and 2 columns where agendaparse has 3 and 3" in note.message


def test_a_table_with_fills_is_not_read_again():
    document = layout_with_table(0x00FF00)
    before = document.pages[0].items[0]
    reread(document, lambda tables: (pytest.fail("it was read") for _ in tables))
    assert document.pages[0].items[0] is before
    assert document.notes == []


def cells_of(text):
    return [row.split("|") for row in text.split("/")]


def reread_as(ours, theirs, *, ruled=True, stamp_top=50):
    """The table and the messages after camelot has read `theirs` on a stamped page. A slash ends a row."""
    cells = [Cell(r, c, [Block(text=text)]) for r, row in enumerate(cells_of(ours)) for c, text in enumerate(row)]
    stamp = Furniture("page_stamp", "Page 31", 1, Box(5, stamp_top, 15, stamp_top + 40), 90)
    page = PageLayout(1, 595, 842, [Table(cells, "tagged", ruled, (1,), Box(0, 0, 500, 200))], [stamp])
    document = DocumentLayout(Document("test.pdf", "0" * 64, "application/pdf"), [page])
    reread(document, lambda tables: (cells_of(theirs) for _ in tables))
    return texts_of(page.items[0]), [note.message for note in document.notes]


@pytest.mark.parametrize(
    ("ours", "theirs", "ruled"),
    [
        ("HP 6.5|Pier", "HP Page 31 6.5|Pier", True),
        ("H1|Pier", "H1|Pier/P a g e 3 1|", True),
        ("H1|See Page 31", "H1 Page 31|See Page 31", True),
        ("H1|Maintenance of the office", "|H1|• Mainten- ance of the ofﬁce", True),
        ("H1|Pier Quay", "H1|(cid:127) Pier \uf0b7 Quay", True),
        ("Paid to|Net cost/Ash and Sons|40", "Paid|Net/to|cost/Ash and|40/Sons|", False),
        ("1. Apologies", ".|Apologies", False),
    ],
)
def test_stamps_bullets_and_wrapped_lines_are_no_difference(ours, theirs, ruled):
    assert reread_as(ours, theirs, ruled=ruled) == (cells_of(ours), [])


@pytest.mark.parametrize(
    ("ours", "theirs", "ruled", "message"),
    [
        ("To|Sum/Ash|40", "To|Sum/Ash|-40", True, "row 2, column 2, camelot reads “-40” where agendaparse has “40”"),
        ("Payee|Sum", "Payee|Sum/Ash|40", True, "row 2, column 1, camelot reads “Ash” where agendaparse has nothing"),
        ("Payee|Sum/Ash Elm|40 50", "Payee|Sum/Ash|40/Elm|50", False, "row 2, column 1, camelot reads “Ash” where"),
        ("Payee|Sum/Ash Elm|40", "Payee|Sum/Ash|40/Elm|", True, "row 2, column 1, camelot reads “Ash” where"),
        ("long " * 30 + "pier", "long " * 30 + "quay", True, "long quay” where agendaparse has “…long"),
    ],
)
def test_the_first_cell_that_differs_is_named(ours, theirs, ruled, message):
    rows, [found] = reread_as(ours, theirs, ruled=ruled)
    assert rows == cells_of(theirs)
    assert message in found


@pytest.mark.parametrize(("stamp_top", "cell"), [(50, "H1"), (800, "H1 Page 31")])
def test_only_a_stamp_over_the_table_is_removed_from_camelots_cells(stamp_top, cell):
    rows, _ = reread_as("H1|Pier", "H1 Page 31|Quay", stamp_top=stamp_top)
    assert rows == [[cell, "Quay"]]


def test_camelot_reads_the_tables_of_a_pack():
    pytest.importorskip("camelot")
    path = FIXTURES / "packs" / "brackenshire-scrutiny" / "pack.pdf"
    usual, theirs = (agendaparse.parse(path, pages="9-12,15", tables=reader) for reader in ("auto", "camelot"))
    assert [len(table.rows) for table in theirs.rag_tables] == [len(table.rows) for table in usual.rag_tables]
    assert theirs.diagnostics == usual.diagnostics
    with pytest.raises(UsageError, match="'auto' or 'camelot'"):
        agendaparse.parse(path, tables="magic")
