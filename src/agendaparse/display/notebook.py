"""Render a view as HTML for a notebook.

GitHub and untrusted notebooks remove styles. So the markup is such as a browser lays out by itself, and it has
separators and indents (class `unstyled`) that the style sheet hides.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import groupby

from lxml import html
from lxml.builder import ElementMaker
from lxml.html import HtmlElement

from agendaparse.display.console import escape_controls
from agendaparse.display.notebook_style import STYLE
from agendaparse.display.status import CELL_FILLS, COLOURS, DARK
from agendaparse.display.view import (
    Cell,
    ColouredCell,
    Content,
    DisplayPart,
    DisplayTable,
    Entry,
    Heading,
    Line,
    Outline,
    OutlineLine,
    StatusCell,
    SymbolCell,
    Tally,
    is_empty,
    margin_width,
    shortened,
    text_of,
)
from agendaparse.display.wide_tables import least_widths
from agendaparse.display.wording import counted

MAX_NARROW_COLUMNS = 3  # a table with prose and more columns is wide
MIN_SCROLLED_COLUMNS = 3  # a table with fewer always fits
MAX_REFERENCE_LETTERS = 3  # in a column of references: "12", "CS 1.1"
MIN_FOLDED_LINES = 2  # one line takes hardly more space than its fold
MIN_ROUTINE_ENTRIES = 3  # fewer take hardly more space than their fold
MAX_ROUTINE_TITLE_CHARS = 50  # in that fold's title
MAX_DEPTH = 4  # of an indent
MAX_GUTTER_CHARS = 14  # a longer margin is wrapped
MAX_UNWRAPPED_CHARS = 16  # shorter cells (dates, numbers, pages) are not wrapped
_CLASSES = "agendaparse tex2jax_ignore mathjax_ignore"  # the text between two dollar signs is not a formula
_NOT_IN_CONTENTS = {"class": "jp-toc-ignore"}  # keeps a heading out of the notebook's table of contents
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
    return str(html.tostring(to_element(view), encoding="unicode"))


def to_element(view: DisplayPart) -> HtmlElement:
    """The same as an element, for a page to hold."""
    return E.div({"class": _CLASSES}, E.style(STYLE), _part(view))


def _classes(*names: str | bool) -> dict[str, str]:
    given = [name for name in names if name and isinstance(name, str)]
    return {"class": " ".join(given)} if given else {}


def _unstyled(text: str) -> HtmlElement:
    """A separator or an indent that is needed only without the style sheet."""
    return E.span({"class": "unstyled"}, text)


def _faint(text: str) -> HtmlElement:
    return E.span({"class": "faint"}, text)


def _part(part: DisplayPart) -> HtmlElement:
    body = _body(part.body)
    if not part.shown_title:
        return E.div(*body)
    if part.is_section:
        note = [" ", _faint(f"({part.note})")] if part.note else []
        return E.div(E.h4(_NOT_IN_CONTENTS, part.title, *note), *body)
    note = [E.span({"class": "faint aside"}, _unstyled(" · "), part.note)] if part.note else []
    if part.is_folded:
        kind = _classes((part.is_screen_only or not part.is_on_paper) and "screen-only", part.is_flagged and "warnings")
        return E.details(kind, E.summary(part.title, *note), *body)
    return E.details({"open": "open"}, E.summary({"class": "strong"}, part.title, *note), *body)


def _body(body: Sequence[Content]) -> list[HtmlElement]:
    gutter = min(margin_width(body), MAX_GUTTER_CHARS)
    elements: list[HtmlElement] = []
    for is_routine, (*run,) in groupby(body, lambda content: isinstance(content, Entry) and content.style == "routine"):
        rendered = [element for content in run for element in _elements(content, gutter)]
        if is_routine and len(run) >= MIN_ROUTINE_ENTRIES:
            titles = _run_in_titles([entry for entry in run if isinstance(entry, Entry)])
            rendered = [E.details({"class": "routine"}, titles, *rendered)]
        elements += rendered
    return elements


def _run_in_titles(entries: Sequence[Entry]) -> HtmlElement:
    """The numbers and titles of some entries in one paragraph. Once they are unfolded, it only counts them."""
    titles = (f"{entry.margin}\u00a0{shortened(entry.title_line.text, MAX_ROUTINE_TITLE_CHARS)}" for entry in entries)
    run_in = E.span({"class": "titles"}, " · ".join(title.strip() for title in titles))
    return E.summary(run_in, E.span({"class": "count"}, _unstyled(" · "), counted(len(entries), "item")))


def _elements(content: Content, gutter: int = 0) -> Iterator[HtmlElement]:
    if is_empty(content):
        return
    match content:
        case DisplayPart():
            yield _part(content)
        case Line():
            yield _line("p", content)
        case Heading():
            yield _heading(content)
        case Outline():
            yield _outline(content)
        case Tally():
            yield _with_voters(content, "vote", _result(content))
        case Entry():
            yield _entry(content, gutter)
        case DisplayTable():
            table = content.trimmed()
            yield _labelled(table) if table.style == "labelled" else _scrolling(table)
            yield from _elements(table.note)


def _heading(heading: Heading) -> HtmlElement:
    facts = (Line(fact) if isinstance(fact, str) else fact for fact in heading.facts)
    element = E.div({"class": "heading"})
    if heading.context:
        element.append(E.div({"class": "faint"}, heading.context))
    element.append(E.h3(_NOT_IN_CONTENTS, heading.title))
    element.extend(_line("div", fact) for fact in facts if fact.text)
    return element


def _outline(outline: Outline) -> HtmlElement:
    cue: list[HtmlElement | str] = [E.b({"class": "cue"}, outline.label), " "] if outline.cue else []
    tag = "p" if outline.style == "paragraphs" else "div"
    lines = [
        _outline_line(tag, line, cue if outline.starts_after_cue and not index else ())
        for index, line in enumerate(outline.lines)
    ]
    shown = _lines_in_sight(outline)
    element = E("blockquote" if outline.style in ("decided", "proposed") else "div", _classes("printed", outline.style))
    if cue and not outline.starts_after_cue:
        element.append(E.div(*cue))
    element.extend(lines[:shown])
    if folded := lines[shown:]:
        element.append(E.details({"class": "rest"}, E.summary(counted(len(folded), "more line")), *folded))
    return element


def _lines_in_sight(outline: Outline) -> int:
    """How many lines come before the fold. The last of them is not left to introduce what is folded."""
    shown = len(outline.lines) if outline.shown is None else outline.shown
    if 0 < shown < len(outline.lines) and outline.lines[shown - 1].is_introduction:
        shown += 1
    return shown if len(outline.lines) - shown >= MIN_FOLDED_LINES else len(outline.lines)


def _outline_line(tag: str, line: OutlineLine, cue: Sequence[HtmlElement | str]) -> HtmlElement:
    depth = min(line.depth, MAX_DEPTH)
    pieces = list(cue)
    if depth:
        pieces.append(_unstyled("\u2003\u2003" * depth))
    if line.label:
        pieces += [E.span({"class": "clause-label"}, line.label), " "]
    pieces.append(E.i(line.text) if line.is_subheading else line.text)
    return E(tag, _classes(bool(line.label) and "clause", bool(depth) and f"depth{depth}"), *pieces)


def _result(tally: Tally) -> HtmlElement:
    """A result as a phrase and, if both sides were counted, a bar."""
    outcome = tally.outcome if tally.outcome in ("carried", "lost") else ""
    element = E.span({"class": "result"}, E.b(_classes("chip", outcome), tally.text))
    if tally.has_both_counts and any(tally.counts):
        sides = zip(("ayes", "noes", "abstentions"), tally.counts, strict=True)
        shares = (E.span({"class": side, "style": f"flex:{count}"}) for side, count in sides if count)
        element.append(E.span({"class": "bar", "aria-hidden": "true"}, *shares))
    if any(tally.names):
        element.append(E.span({"class": "faint opener"}, _unstyled(" · "), "Who voted"))
    return element


def _with_voters(tally: Tally, kind: str, *title: HtmlElement) -> HtmlElement:
    """A line with a result, which unfolds to the voters if they are named."""
    if not any(tally.names):
        return E.div({"class": kind}, *title)
    return E.details({"class": "voters"}, E.summary({"class": kind}, *title), _labelled(tally.voters))


def _entry(entry: Entry, gutter: int) -> HtmlElement:
    wording = _wording_above_voters(entry)
    content = [*_entry_title(entry, wording), *_body(entry.body[1:] if wording else entry.body)]
    style = "ruled" if entry.style == "routine" else entry.style
    anchor = {"id": entry.anchor} if entry.anchor else {}
    if not gutter:
        return E("blockquote" if style == "nested" else "div", _classes("entry", style) | anchor, *content)
    attributes = _classes("entry", "gutter", style) | anchor | {"style": f"--gutter:{gutter}ch"}
    return E.dl(attributes, E.dt(entry.margin or "\u00a0"), E.dd(*content))


def _wording_above_voters(entry: Entry) -> Line | None:
    """The first line of an entry whose title unfolds to voters. It joins the title, so that they come below both."""
    has_voters = isinstance(entry.note, Tally) and any(entry.note.names)
    first = entry.body[0] if entry.body else None
    return first if has_voters and isinstance(first, Line) and first.text else None


def _entry_title(entry: Entry, wording: Line | None) -> Iterator[HtmlElement]:
    line = entry.title_line
    title = E.span(_line("b" if line.style == "strong" else "span", line))
    if entry.detail:
        title.append(_faint(f" · {entry.detail}" if line.text else entry.detail))
    separator = _unstyled(" · " if line.text or entry.detail else "")
    if isinstance(entry.note, Tally):
        below = [E.br({"class": "unstyled"}), E.span({"class": "wording"}, _line("span", wording))] if wording else []
        yield _with_voters(entry.note, "entry-title", title, separator, _result(entry.note), *below)
    elif entry.full_text:
        length = E.span({"class": "opener"}, entry.full_text.title)
        aside = E.span({"class": "faint aside"}, length, *([E.span(" · "), entry.note] if entry.note else []))
        summary = E.summary({"class": "entry-title"}, title, separator, aside)
        yield E.details({"class": "full-text"}, summary, E.div(*_body(entry.full_text.body)))
    elif entry.note:
        yield E.div({"class": "entry-title"}, title, separator, E.span({"class": "faint aside"}, entry.note))
    elif line.text or entry.detail:
        yield E.div(title)


def _scrolling(table: DisplayTable) -> HtmlElement:
    """A table in a box that scrolls if it is too narrow. Paper cannot scroll, and fits the type to `--chars`."""
    is_prose = table.is_prose
    labels = _label_column(table)
    medium = table.only_on and f"{table.only_on}-only"
    attributes = _classes("scrolls", labels is not None and f"labels{labels + 1}", medium)
    attributes["style"] = f"--chars:{sum(least_widths(table))}"
    return E.div(attributes, E.div(_table(table, is_prose)))


def _label_column(table: DisplayTable) -> int | None:
    """The column that stays in sight: the first, or the second if that has words and the first only references."""
    if not (table.heading or table.style) or len(table.rows[0]) < MIN_SCROLLED_COLUMNS:
        return None
    first, second = (max(sum(map(str.isalpha, text_of(row[column]))) for row in table.rows) for column in (0, 1))
    return 1 if first <= MAX_REFERENCE_LETTERS < second else 0


def _table(table: DisplayTable, is_prose: Sequence[bool]) -> HtmlElement:
    is_wide = not table.style and any(is_prose) and len(is_prose) > MAX_NARROW_COLUMNS
    element = E.table(_classes("as-printed" if table.style == "printed" else table.style, is_wide and "wide"))
    if any(table.heading):
        names = (
            E.th(_classes(column in table.figures and "figure"), name) for column, name in enumerate(table.heading)
        )
        element.append(E.thead({"class": "names"}, E.tr(*names)))
    totals = set(table.totals)
    for index, row in enumerate(table.rows):
        if group := table.group_starting_at(index):
            element.append(E.tr({"class": "group"}, E.th(group, colspan=str(len(row)))))
        cells = list(map(_cell, row))
        for column, cell in enumerate(cells):
            if is_prose[column]:
                cell.set("class", "long-text")
            elif column in table.figures:
                cell.set("class", "figure")
            if is_wide and table.heading and table.heading[column] and not len(cell):
                cell.set("data-name", _escaped(table.heading[column]))
        element.append(E.tr(_classes(index in totals and "total"), *cells))
    return element


def _labelled(table: DisplayTable) -> HtmlElement:
    """Each pair has its own list, because JupyterLab's own rules would put a label beside one that wraps."""
    return E.div({"class": "facts"}, *(E.dl(_cell(label, "dt"), _cell(value, "dd")) for label, value in table.rows))


def _cell(value: Cell, tag: str = "td") -> HtmlElement:
    if isinstance(value, StatusCell):
        style = f"background: {COLOURS[value.status]}; color: {'white' if value.status in DARK else 'black'}"
        return E(tag, E.span({"class": "status", "style": style}, value.text))
    if isinstance(value, ColouredCell):
        fill = CELL_FILLS.get(value.colour)
        return E(tag, {"title": value.colour, "style": f"background: {fill}; color: black" if fill else ""}, value.text)
    if isinstance(value, SymbolCell):
        return E(tag, {"title": value.text}, value.symbol)
    if isinstance(value, Line):
        return E(tag, _line("div", value))
    if isinstance(value, list):
        lines = (Line(line) if isinstance(line, str) else line for line in value)
        return E(tag, *(_line("div", line) for line in lines if line.text))
    if tag == "td" and value and len(value) <= MAX_UNWRAPPED_CHARS:
        return E(tag, {"class": "short"}, value)
    return E(tag, value or "")


def _line(tag: str, line: Line) -> HtmlElement:
    pieces = [E.mark(text) if is_highlighted else text for text, is_highlighted in line.pieces] or [line.text]
    if line.link and line.link.startswith(("http://", "https://", "#")):
        pieces = [E.a({"href": line.link}, *pieces)]
    if line.style == "code":
        return E(tag, E.code(*pieces))
    return E(tag, _classes(tag != "b" and line.style), *pieces)
