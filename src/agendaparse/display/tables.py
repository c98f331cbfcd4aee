"""HTML tables for notebooks: left-aligned, padded and without empty columns."""

from __future__ import annotations

import re
from collections.abc import Sequence

from lxml import html
from lxml.builder import ElementMaker
from lxml.html import HtmlElement

from agendaparse.display.console import escape_controls
from agendaparse.display.parts import Cell, ColouredCell, StatusCell
from agendaparse.display.status import CELL_FILLS, COLOURS, DARK

# Notebooks right-align table cells with rules that only `!important` overrides.
STYLE = """
div.agendaparse table { border-collapse: collapse; table-layout: auto; margin: .3em 0 .8em; font-size: 13px; }
div.agendaparse tr { border-bottom: 1px solid rgba(128, 128, 128, .25); }
div.agendaparse th, div.agendaparse td { text-align: left !important; vertical-align: top; line-height: 1.4;
  padding: .25em 1em .25em .4em; white-space: normal; max-width: 46em; }
div.agendaparse .short { white-space: nowrap; }
div.agendaparse th, div.agendaparse .faint { opacity: .65; font-weight: normal; }
div.agendaparse .flagged { border-left: 4px solid #f2a900; padding-left: .6em; }
div.agendaparse h4 { margin: .4em 0; }
div.agendaparse summary { cursor: pointer; font-weight: bold; margin: .3em 0; }
div.agendaparse details > *:not(summary) { margin-left: 1em; }
div.agendaparse .status { padding: 0 .5em; margin-right: .3em; border-radius: .3em; white-space: nowrap; }
"""
MAX_UNWRAPPED_CHARS = 24  # shorter cells (dates, numbers, pages) are not wrapped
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


def markup(element: HtmlElement) -> str:
    """Serialise an element together with the style sheet."""
    return str(html.tostring(E.div({"class": "agendaparse"}, E.style(STYLE), element), encoding="unicode"))


def table(heading: Sequence[str], rows: Sequence[Sequence[Cell | HtmlElement]]) -> HtmlElement:
    """Build a table, leaving out empty columns."""
    kept = [
        index
        for index, column in enumerate(zip(*rows, strict=True))
        if any(one not in (None, "", []) for one in column)
    ]
    found = E.table()
    if heading:
        found.append(E.tr(*(E.th(heading[index]) for index in kept)))
    found.extend(E.tr(*(_cell(row[index]) for index in kept)) for row in rows)
    return found


def _cell(value: Cell | HtmlElement) -> HtmlElement:
    if isinstance(value, StatusCell):
        style = f"background: {COLOURS[value.status]}; color: {'white' if value.status in DARK else 'black'}"
        return E.td(E.span({"class": "status", "style": style}, value.text))
    if isinstance(value, ColouredCell):
        fill = CELL_FILLS.get(value.colour)
        return E.td({"title": value.colour, "style": f"background: {fill}; color: black" if fill else ""}, value.text)
    if isinstance(value, list):
        return E.td(*(E.div(text) for text in value))
    if isinstance(value, str) and len(value) <= MAX_UNWRAPPED_CHARS:
        return E.td({"class": "short"}, value)
    return E.td("" if value is None else value)


def collapsible(title: str, *body: HtmlElement, opened: bool = False) -> HtmlElement:
    """Build a collapsible section."""
    return E.details(E.summary(title), *body, **({"open": "open"} if opened else {}))
