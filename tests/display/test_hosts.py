"""A view keeps its content wherever it is shown."""

import io

import pytest
from lxml import html
from rich.console import Console

from agendaparse import AgendaPack, Minutes, RagTable
from agendaparse.cli.answers import print_rows
from agendaparse.cli.summary import print_part
from agendaparse.display.view import DisplayPart, DisplayTable
from tests.display import debate

LONG_NAME = "Harbour_Committee_Minutes_2030-06-04_as_approved_and_signed.pdf"


def test_a_view_with_a_table_has_its_text_as_markdown_because_quarto_would_keep_only_the_table():
    item = {"resolutions": [{"text": "Let the ``` pier."}]}
    assert "text/markdown" not in Minutes(items=[item])._repr_mimebundle_()
    minutes = Minutes(items=[item | {"actions": [{"text": "Ask for prices."}]}])
    assert minutes._repr_mimebundle_()["text/markdown"] == f"````\n{minutes}\n````"


def test_no_class_has_a_name_that_marimo_styles():
    minutes = Minutes(items=[{"resolutions": [{"text": "Let it."}], "actions": [{"text": "Ask for prices. " * 9}]}])
    classes = html.fromstring(minutes._repr_html_()).xpath("//@class")
    assert {"outline", "prose"}.isdisjoint(" ".join(classes).split())


def test_text_has_no_symbol_of_ours_that_windows_cannot_encode():
    directions = ["improving", "stable", "worsening"]
    table = RagTable(rows=[{"title": "Berths let", "status": "red", "direction": way} for way in (*directions, None)])
    pack = AgendaPack(source={"sha256": "0" * 64}, rag_tables=[table])
    for result in (table, table.rows, pack, debate.pack(), debate.item(74)):
        assert str(result).encode("cp1252")
    assert all(direction in str(table) for direction in directions)
    assert html.fromstring(table._repr_html_()).xpath("//td[@title='improving']/text()") == ["▲"]


@pytest.mark.parametrize(
    "show",
    [
        lambda rows, console: print_rows(("file", "n"), rows, console),
        lambda rows, console: print_part(DisplayPart("", [DisplayTable(("file", "n"), rows)]), console),
    ],
)
def test_a_narrow_terminal_cuts_no_name(show):
    console = Console(file=io.StringIO(), width=40)
    show([(LONG_NAME, "")], console)
    assert LONG_NAME in "".join(console.file.getvalue().replace("│", "").split())
