"""Walk an HTML tree and collect its headings, paragraphs, lists and tables in reading order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import Block, BlockKind, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.tables.typed import find_typed_tables
from agendaparse.readers.html import elements
from agendaparse.readers.html.attendance import attendance_kind, read_attendance
from agendaparse.readers.html.inline import LineBreak, TextSpan, cleaned, make_block, text_of
from agendaparse.readers.html.item_table import read_item_table
from agendaparse.readers.html.lists import Lists, printed_label
from agendaparse.readers.html.pagers import has_pager
from agendaparse.readers.html.styles import HtmlStyle, style_within
from agendaparse.readers.html.tables import (
    cells_in_order,
    continues_table,
    is_layout,
    make_table,
    read_icon,
    take_inner_tables,
)
from agendaparse.readers.meeting_page.papers import MeetingPage
from agendaparse.readers.numerals import BULLET
from agendaparse.runtime.deadline import checkpoint
from agendaparse.utils.grouping import group_consecutive

if TYPE_CHECKING:
    from lxml.html import HtmlElement

# The classes that the Markdown reader gives a `<br>` that is not the author's line break.
WRAPPED: LineBreak = "wrapped"
PARAGRAPH_END: LineBreak = "paragraph"
MAX_HEADING_WORDS = 32  # a longer "heading" is a paragraph that a converter mistook

_LINE_BREAKS: dict[str | None, LineBreak] = {WRAPPED: WRAPPED, PARAGRAPH_END: PARAGRAPH_END}
_FURNITURE_COMMENT = regex.compile(r"^\s*Page(?:Header|Footer|Number)\s*=\s*\"(.*)\"\s*$", regex.I | regex.S)
_SPACE = regex.compile(r"[ \t\r\n]+")


class HtmlFlow:
    """Walks a tree once and collects its items.

    Attributes:
        items: The blocks and tables. Blocks with the tag "Artifact" are furniture by the source's own account (site
            navigation, page headers); those with the tag "Figure" are the alternative texts of pictures.
        page: The page that the walk is on; None if the source marks no page breaks.
        meeting: The item and attendance tables that were found, if it is a meeting page.
        paged_tables: The heading, or "", of each table that shows only one page of its rows.
    """

    def __init__(self, root: HtmlElement, *, is_cell: bool = False, is_paper: bool = False) -> None:
        """Walk a whole page, or one cell of a table. `is_paper` says that it is known not to be a meeting page."""
        self.items: list[Item] = []
        self.page: int | None = 1 if not is_cell and any(map(elements.has_page_break, root.iter())) else None
        self.meeting = MeetingPage()
        self.paged_tables: list[str] = []
        self._is_cell = is_cell
        self._may_be_meeting = not (is_cell or is_paper)
        self._spans: list[TextSpan] = []  # of the open paragraph
        self._lists = Lists("" if is_cell else root.xpath("string(/*//meta[@name='generator']/@content)"))
        self._label: str | None = None  # of the next block
        self._in_furniture = False
        if is_cell:
            self._children(root, style_within(root, HtmlStyle(bold=root.tag == "th")))
        else:
            self._walk(root, HtmlStyle())
        self._end_paragraph()

    def _walk(self, element: HtmlElement, style: HtmlStyle) -> None:
        if not isinstance(element.tag, str):
            self._comment(element)
        elif element.tag == "svg" and self._spans and not self._is_cell:  # an icon rates its text, as shading does
            self._spans.append(TextSpan(" ", replace(style, fill=read_icon(element).fill)))
        elif not elements.is_skipped(element):
            breaks_before = elements.breaks_page_before(element)
            if breaks_before:
                self._next_page()
            self._element(element, style)
            if not breaks_before and elements.marks_page_break(element):
                self._next_page()

    def _element(self, element: HtmlElement, style: HtmlStyle) -> None:
        read_block = self._BLOCK_READERS.get(element.tag)
        if read_block is not None:
            self._end_paragraph()
            read_block(self, element, style)
            self._end_paragraph()
        elif element.tag == "br":
            self._spans.append(TextSpan("", style, _LINE_BREAKS.get(element.get("class"), "manual")))
        elif element.tag == "img":
            if not self._in_furniture:
                self._add_text((element.get("alt") or "").strip(), style, "Figure")
        elif self._label is not None and not self._spans and (label := printed_label(element)) is not None:
            self._label = label
        else:
            self._children(element, style_within(element, style))

    def _children(self, element: HtmlElement, style: HtmlStyle) -> None:
        add = self._preformatted if element.tag == "pre" else self._text
        if element.text:
            add(element.text, style)
        for child in element:
            self._walk(child, style)
            if child.tail:
                add(child.tail, style)

    def _preformatted(self, text: str, style: HtmlStyle) -> None:
        """Add lines as wrapped text. Each row of a typed table is a paragraph with bars, because spaces are lost."""
        for number, page in enumerate(text.split("\f")):
            if number:
                self._next_page()
            lines = page.splitlines()
            end = 0
            for table in find_typed_tables(lines):
                self._spans.extend(TextSpan(line, style, WRAPPED) for line in lines[end : table.lines.start])
                self._end_paragraph()
                for row in table.texts:
                    self._add_text(" | ".join(row if table.has_header else filter(None, row)), style, "P")
                end = table.lines.stop
            self._spans.extend(TextSpan(line, style, WRAPPED) for line in lines[end:])

    def _text(self, text: str, style: HtmlStyle) -> None:
        for index, part in enumerate(text.split("\f")):
            if index:
                self._next_page()
            words = _SPACE.sub(" ", part)
            if words.strip() or (words and self._spans):
                self._spans.append(TextSpan(words, style))

    def _comment(self, element: HtmlElement) -> None:
        if elements.marks_page_break(element):
            self._next_page()
        elif isinstance(element.text, str) and (furniture := _FURNITURE_COMMENT.match(element.text)):
            self._end_paragraph()
            self._add_text(furniture[1], HtmlStyle(), "Artifact")

    def _next_page(self) -> None:
        self._end_paragraph()
        self.page = (self.page or 1) + 1

    def _container(self, element: HtmlElement, style: HtmlStyle) -> None:
        outer = self._in_furniture
        self._in_furniture = outer or elements.is_site_furniture(element)
        self._children(element, style_within(element, style))
        self._end_paragraph()
        self._in_furniture = outer

    def _heading(self, element: HtmlElement, style: HtmlStyle) -> None:
        self._children(element, style_within(element, style))
        lines = [line for lines, _ in _paragraphs(cleaned(self._spans)) for line in lines if line]
        self._spans = []
        is_heading = sum(len(text_of(line).split()) for line in lines) <= MAX_HEADING_WORDS
        # A date starts a new part: the date and venue under the name of a meeting.
        for part in group_consecutive(lines, lambda _, line: not starts_with_date(text_of(line))) or [[]]:
            self._add_block(part, elements.HEADING_LEVELS[element.tag] if is_heading else 0)

    def _list(self, element: HtmlElement, style: HtmlStyle) -> None:
        self._lists.enter(element)
        self._children(element, style)
        self._end_paragraph()
        self._lists.leave()

    def _list_item(self, element: HtmlElement, style: HtmlStyle) -> None:
        self._label = element.get("data-label") or self._lists.next_label(element)
        self._children(element, style_within(element, style))
        self._end_paragraph()
        if self._label not in (None, BULLET):  # an item that is only a number: "2029." at the start of a line
            self._append(make_block([], label=self._label, tag="LI", page=self.page))
        self._label = None

    def _table(self, element: HtmlElement, style: HtmlStyle) -> None:
        if not (self._is_cell or self._in_furniture) and element.find(".//table") is None and has_pager(element):
            self.paged_tables.append(self._heading_above())
        if self._may_be_meeting and (self._item_table(element) or self._attendance_table(element)):
            return
        if is_layout(element):
            for cell in cells_in_order(element):
                self._children(cell, style)
                self._end_paragraph()
            return
        inner_tables = take_inner_tables(element)
        table = make_table(element, _cell_blocks, self.page)
        for caption in element.iterchildren("caption"):
            self._children(caption, style)
            self._end_paragraph()
        last = self.items[-1] if self.items else None
        if table is not None and isinstance(last, Table) and continues_table(element, last, table):
            below = (replace(cell, row=cell.row + len(last.rows)) for cell in table.cells)
            self.items[-1] = replace(last, cells=[*last.cells, *below])
        elif not self._in_furniture:
            self._append(table)
        for inner in inner_tables:
            self._table(inner, style)

    def _item_table(self, element: HtmlElement) -> bool:
        """Read the table if it lists the items of a meeting, and return whether it does."""
        rows = read_item_table(element, _cell_items)
        if rows:
            self.items.extend(self.meeting.add_items(rows, len(self.items)))
        return bool(rows)

    def _attendance_table(self, element: HtmlElement) -> bool:
        """Read the table if it lists who attended, and return whether it does."""
        last = self.items[-1] if self.items else None
        heading = self._heading_above()
        if isinstance(last, Block) and heading and (last.label or heading[0].isdecimal()):
            return False  # an item of minutes, such as "1. Apologies"
        attendees = read_attendance(element, heading)
        if attendees is None:
            return False
        if attendance_kind(heading) is not None:
            self.items.pop()
        if not self.meeting.attendees:
            self.meeting.attendance_at = len(self.items)
        self.meeting.attendees.extend(attendees)
        return True

    def _heading_above(self) -> str:
        last = self.items[-1] if self.items else None
        return last.text if isinstance(last, Block) and last.kind == "heading" else ""

    def _end_paragraph(self) -> None:
        """Make blocks of the collected spans. An author's line breaks separate blocks; a converter's do not."""
        spans, self._spans = self._spans, []
        if any(span.text.strip() for span in spans):
            count = len(self.items)
            for lines, after_line_break in _paragraphs(cleaned(spans)):
                self._add_block(lines, 0, after_line_break=after_line_break and len(self.items) > count)

    def _add_block(
        self, lines: Sequence[Sequence[TextSpan]], heading_level: int, *, after_line_break: bool = False
    ) -> None:
        label, self._label = self._label, None
        kind: BlockKind = "heading" if heading_level else "paragraph"
        level = heading_level or (self._lists.depth if label is not None else 0)
        if self._in_furniture:
            tag = "Artifact"
        elif heading_level:
            tag = "H"
        elif label is not None:
            tag = "LI"
        else:
            tag = "P"
        self._append(
            make_block(
                lines, kind=kind, level=level, label=label, tag=tag, page=self.page, after_line_break=after_line_break
            )
        )

    def _add_text(self, text: str, style: HtmlStyle, tag: str) -> None:
        self._append(make_block([[TextSpan(text, style)]], tag=tag, page=self.page))

    def _append(self, item: Item | None) -> None:
        checkpoint()
        if item is not None:
            self.items.append(item)

    _BLOCK_READERS = (
        dict.fromkeys((*elements.BLOCK_TAGS, "hr"), _container)
        | dict.fromkeys(elements.HEADING_LEVELS, _heading)
        | dict.fromkeys(("ul", "ol", "menu"), _list)
        | {"li": _list_item, "table": _table}
    )


def _cell_items(element: HtmlElement) -> list[Item]:
    """The blocks of a cell and the tables in it."""
    return HtmlFlow(element, is_cell=True).items


def _cell_blocks(element: HtmlElement) -> list[Block]:
    """The blocks of a cell, including those of tables in it. An icon's alternative text counts only if it is alone."""
    blocks = list(blocks_in(_cell_items(element)))
    return [block for block in blocks if block.tag != "Figure"] or blocks


def _paragraphs(spans: Sequence[TextSpan]) -> Iterator[tuple[list[list[TextSpan]], bool]]:
    """The lines of each paragraph, and whether only a manual line break precedes it."""
    lines: list[list[TextSpan]] = [[]]
    after_line_break = False
    for span in spans:
        if span.text:
            lines[-1].append(span)
        if span.line_break == WRAPPED:
            lines.append([])
        elif span.line_break:
            yield lines, after_line_break
            lines = [[]]
            after_line_break = span.line_break != PARAGRAPH_END
    yield lines, after_line_break
