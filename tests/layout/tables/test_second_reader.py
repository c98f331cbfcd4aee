"""Reading tables again with camelot."""

from __future__ import annotations

import pytest

import agendaparse
from agendaparse import UsageError
from agendaparse.document import DocumentLayout, PageLayout
from agendaparse.document.source import Document
from agendaparse.layout import reread
from agendaparse.layout.tables.ruled import find_ruled_tables
from tests.conftest import FIXTURES
from tests.layout.tables.build import ROWS, Canvas, texts_of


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


def test_a_table_with_fills_is_not_replaced():
    document = layout_with_table(0x00FF00)
    before = document.pages[0].items[0]
    reread(document, lambda tables: iter([[["Ref"]]]))
    assert document.pages[0].items[0] is before
    assert "kept because it has colours" in document.notes[0].message


def test_camelot_reads_the_tables_of_a_pack():
    pytest.importorskip("camelot")
    path = FIXTURES / "packs" / "brackenshire-scrutiny" / "pack.pdf"
    usual, theirs = (agendaparse.parse(path, pages=range(9, 13), tables=reader) for reader in ("auto", "camelot"))
    assert [len(table.rows) for table in theirs.rag_tables] == [len(table.rows) for table in usual.rag_tables]
    with pytest.raises(UsageError, match="no table reader"):
        agendaparse.parse(path, tables="magic")
