"""Render a view as HTML for a notebook."""

from __future__ import annotations

import re
from collections.abc import Iterator

from lxml import html
from lxml.builder import ElementMaker
from lxml.html import HtmlElement

from agendaparse.display.console import escape_controls
from agendaparse.display.status import CELL_FILLS, COLOURS, DARK
from agendaparse.display.view import Cell, ColouredCell, Content, DisplayPart, DisplayTable, Line, StatusCell

# Notebooks right-align table cells with rules that only `!important` overrides.
# In a narrow pane, the cells of a wide table flow onto several lines, each after the name of its column.
STYLE = """
div.agendaparse { container-type: inline-size; width: 100%; overflow-x: auto; }
div.agendaparse table { border-collapse: collapse; table-layout: auto; margin: .3em 0 .8em; font-size: 13px; }
div.agendaparse tr { border-bottom: 1px solid rgba(128, 128, 128, .25); }
div.agendaparse th, div.agendaparse td { text-align: left !important; vertical-align: top; line-height: 1.4;
  padding: .25em 1em .25em .4em; white-space: normal; max-width: 46em; }
div.agendaparse .short { white-space: nowrap; }
div.agendaparse th, div.agendaparse .faint { opacity: .65; font-weight: normal; }
div.agendaparse .flagged { border-left: 4px solid #f2a900; padding-left: .6em; }
div.agendaparse .strong, div.agendaparse .group th { font-weight: bold; opacity: 1; }
div.agendaparse p { margin: .3em 0; white-space: pre-wrap; }
div.agendaparse .prose { min-width: 14em; overflow-wrap: anywhere; }
div.agendaparse summary { cursor: pointer; font-weight: bold; margin: .3em 0; }
div.agendaparse details > *:not(summary) { margin-left: 1em; }
div.agendaparse .status { padding: 0 .5em; margin-right: .3em; border-radius: .3em; white-space: nowrap; }
@container (max-width: 640px) {
  div.agendaparse .wide tr { display: flex; flex-wrap: wrap; }
  div.agendaparse .wide .names, div.agendaparse .wide td:empty { display: none; }
  div.agendaparse .wide .prose { order: 1; flex-basis: 100%; }
  div.agendaparse .wide td[data-name]::before { content: attr(data-name) ": "; opacity: .65; }
}
"""
MAX_NARROW_COLUMNS = 3  # a table with prose and more columns is wide
MAX_UNWRAPPED_CHARS = 16  # shorter cells (dates, numbers, pages) are not wrapped
_CLASSES = "agendaparse tex2jax_ignore mathjax_ignore"  # the text between two dollar signs is not a formula
_NOT_IN_XML = re.compile("[\ud800-\udfff\ufffe\uffff]")


def _escaped(text: str) -> str:
    return _NOT_IN_XML.sub("\ufffd", escape_controls(text))


def _add_text(element: HtmlElement, text: str) -> None:
    if len(element):
        element[-1].tail = (element[-1].tail or "") + _escaped(text)
    else:
        element.text = (element.text or "") + _escaped(text)


def _add_attributes(element: HtmlElement, attributes: dict[str, str]) -> None:
    element.attrib.update({name: _escaped(value) for name, value in attributes.items()})


E = ElementMaker(typemap={str: _add_text, dict: _add_attributes}, makeelement=html.html_parser.makeelement)
"""Builds elements as `lxml.html.builder.E` does, but escapes the control characters that lxml refuses."""


def to_html(view: DisplayPart) -> str:
    """Render a view together with the style sheet. All its text is escaped."""
    return str(html.tostring(E.div({"class": _CLASSES}, E.style(STYLE), _part(view)), encoding="unicode"))


def _part(part: DisplayPart) -> HtmlElement:
    body = [element for content in part.body for element in _elements(content)]
    if not part.title:
        return E.div(*body)
    return E.details({} if part.is_folded else {"open": "open"}, E.summary(part.title), *body)


def _elements(content: Content) -> Iterator[HtmlElement]:
    if isinstance(content, DisplayPart):
        yield _part(content)
    elif isinstance(content, Line) and content.text:
        yield _line("p", content)
    elif isinstance(content, DisplayTable) and content.rows:
        table = content.trimmed()
        yield _table(table)
        yield from _elements(table.note)


def _table(table: DisplayTable) -> HtmlElement:
    is_prose = table.is_prose
    is_wide = any(is_prose) and len(is_prose) > MAX_NARROW_COLUMNS
    element = E.table({"class": "wide"} if is_wide else {})
    if any(table.heading):
        element.append(E.thead({"class": "names"}, E.tr(*map(E.th, table.heading))))
    for index, row in enumerate(table.rows):
        if group := table.group_starting_at(index):
            element.append(E.tr({"class": "group"}, E.th(group, colspan=str(len(row)))))
        cells = list(map(_cell, row))
        for column, cell in enumerate(cells):
            if is_prose[column]:
                cell.set("class", "prose")
            if is_wide and table.heading and table.heading[column] and not len(cell):
                cell.set("data-name", _escaped(table.heading[column]))
        element.append(E.tr(*cells))
    return element


def _cell(value: Cell) -> HtmlElement:
    if isinstance(value, StatusCell):
        style = f"background: {COLOURS[value.status]}; color: {'white' if value.status in DARK else 'black'}"
        return E.td(E.span({"class": "status", "style": style}, value.text))
    if isinstance(value, ColouredCell):
        fill = CELL_FILLS.get(value.colour)
        return E.td({"title": value.colour, "style": f"background: {fill}; color: black" if fill else ""}, value.text)
    if isinstance(value, Line):
        return E.td(_line("div", value))
    if isinstance(value, list):
        lines = (Line(line) if isinstance(line, str) else line for line in value)
        return E.td(*(_line("div", line) for line in lines if line.text))
    if value and len(value) <= MAX_UNWRAPPED_CHARS:
        return E.td({"class": "short"}, value)
    return E.td(value or "")


def _line(tag: str, line: Line) -> HtmlElement:
    pieces = [E.mark(text) if is_highlighted else text for text, is_highlighted in line.pieces] or [line.text]
    if line.link and line.link.startswith(("http://", "https://")):
        pieces = [E.a({"href": line.link}, *pieces)]
    return E(tag, {"class": line.style} if line.style else {}, *pieces)
