"""Lays out a story (a body, cell, text box or note): its paragraphs and tables in order, each with its tag."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from agendaparse import limits
from agendaparse.document import Box, Tag
from agendaparse.errors import TooLargeError
from agendaparse.readers.invisible import MAX_SPECK_PT, UNKNOWN, blends_in
from agendaparse.readers.word.backgrounds import Backgrounds
from agendaparse.readers.word.covers import covered_tags
from agendaparse.readers.word.drawings import cover_of
from agendaparse.readers.word.lines import PageStrip, moved_down, set_paragraph, top_of
from agendaparse.readers.word.markup import W, child_value, children_of, is_on, parse_number
from agendaparse.readers.word.numbering import ParagraphLabel
from agendaparse.readers.word.runs import LINE, FormattedText, RunReader
from agendaparse.readers.word.shapes import floating
from agendaparse.readers.word.styles import Formatting, RunFormat, merge_formatting, paragraph_formatting
from agendaparse.readers.word.tables import TableOutline, TableSetter, only_cell, outline_of
from agendaparse.runtime.deadline import checkpoint

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

ReadChunk = Callable[["Story", "Element", float, float, Tag], Iterable[PageStrip]]
"""Lays out the file that a `w:altChunk` embeds, between two margins and under a tag."""

MIN_FRAMED_PARAGRAPHS = 6  # a table of one cell with fewer is a banner or a box, not a border around the paper
TABLE_GAP_PT = 12.0  # between different tables that touch, so that their borders do not make one grid

_LOOKAHEAD = 20  # spans after a line break in which its first word is looked for
_DELETED = (f"{W}del", f"{W}moveFrom")
_BLOCKS = (f"{W}p", f"{W}tbl", f"{W}sdt", f"{W}altChunk")


class Story:
    """Lays out one part of a file."""

    def __init__(self, runs: RunReader, read_chunk: ReadChunk, backgrounds: Backgrounds) -> None:
        """Take the reader of the part's runs, the function that reads embedded files, and the file's backgrounds."""
        self.runs = runs
        self._read_chunk = read_chunk
        self._backgrounds = backgrounds
        self._styles = runs.styles
        self._numbering = runs.numbering
        self._budget = runs.package.budget
        self._previous_spacing: tuple[float, str | None] = (0.0, None)
        self._depth = 0
        self._drop_cap = ""
        self._unfinished: list[FormattedText] = []  # of paragraphs whose marks are deleted
        self._floating: set[int] = set()  # the `id` of each structure element in a text box or frame
        self._notes: dict[int, list[int]] = {}  # those that each structure element refers to, by its `id`
        root = runs.package.part(runs.part)
        self._paragraphs = 0 if root is None else sum(1 for _ in root.iter(f"{W}p"))
        if self._paragraphs > limits.MAX_PARAGRAPHS:  # before any time is spent on them
            raise TooLargeError.beyond(self._budget.name, limits.MAX_PARAGRAPHS, "paragraphs")

    def strips(self, elements: Iterable[Element], left: float, right: float, tag: Tag) -> Iterator[PageStrip]:
        """Lay out some elements, line by line and row by row, without the paragraphs that a bar covers.

        Args:
            elements: Paragraphs, tables and other block-level elements.
            left: Left margin.
            right: Right margin.
            tag: The structure element that gains a child for each.

        Raises:
            TooLargeError: The file has too much text.
        """
        strips = list(self._strips(elements, left, right, tag))
        if any(strip.covers for strip in strips):
            covered = set(map(id, covered_tags(strips, self._budget))) - self._floating
            self._budget.invisible += [text for strip in strips for text in strip.remove(covered)]
            self.runs.unseen_notes.update(note for one in covered for note in self._notes.get(one, ()))
        yield from strips

    def _strips(
        self, elements: Iterable[Element], left: float, right: float, tag: Tag, bold: bool = False
    ) -> Iterator[PageStrip]:
        """Lay out some elements, which are `bold` if their table's style says so."""
        self._depth += 1
        table: Tag | None = None  # adjacent tables print as one
        above: TableOutline | None = None  # of the first of them that has columns
        for element in elements:
            if element.tag == f"{W}p":
                lines = self._paragraph(element, left, right, tag, bold)
                yield from lines if element.find(f"{W}pPr/{W}framePr") is None else self._float(lines)
                boxes, self.runs.boxes = self.runs.boxes, []
                for box in boxes:
                    yield from self._float(self._strips(children_of(box), left, right, tag))
            elif element.tag == f"{W}tbl" and (content := self._content_without_grid(element)) is not None:
                yield from self._strips(content, left, right, tag, bold)
            elif element.tag == f"{W}tbl":
                outline = outline_of(element)
                if above and outline and not outline.continues(above):
                    yield PageStrip(height=TABLE_GAP_PT)
                    table = above = None
                above = above or outline
                if table is None:
                    table = Tag("Table")
                    tag.children.append(table)
                yield from TableSetter(element, self._styles, left, right, table, self._cell).strips()
                self._previous_spacing = 0.0, None
                continue
            elif element.tag in (f"{W}ins", f"{W}moveTo"):
                yield from self._strips(children_of(element), left, right, tag, bold)
            elif element.tag == f"{W}altChunk":
                yield from self._read_chunk(self, element, left, right, tag)
            table = above = None
        self._depth -= 1

    def _float(self, strips: Iterable[PageStrip]) -> Iterator[PageStrip]:
        """Mark the strips of a text box or frame, which neither cover nor are covered where we put them."""
        for strip in strips:
            strip.floats, strip.covers = True, []
            self._floating.update(map(id, strip.tags))
            yield strip

    def _content_without_grid(self, table: Element) -> Iterable[Element] | None:
        """The content of a table that only draws a border around the paper, or is nested too deeply; else None."""
        if self._depth > limits.MAX_TABLE_DEPTH:
            return _outermost_paragraphs(table)
        cell = only_cell(table)
        if cell is None:
            return None
        count = sum(1 for _ in cell.iter(f"{W}p"))
        is_frame = _has(cell, f"{W}tbl") or (count >= MIN_FRAMED_PARAGRAPHS and 2 * count > self._paragraphs)
        return children_of(cell) if is_frame else None

    def _cell(
        self, cell: Element, left: float, right: float, tag: Tag, bold: bool, deleted: bool
    ) -> Iterator[PageStrip]:
        before, self.runs.deleted = self.runs.deleted, self.runs.deleted or deleted
        self._previous_spacing = 0.0, None
        yield from self._strips(children_of(cell), left, right, tag, bold)
        self.runs.deleted = before

    def _paragraph(self, element: Element, left: float, right: float, tag: Tag, bold: bool) -> Iterator[PageStrip]:
        checkpoint()
        properties = element.find(f"{W}pPr")
        style = child_value(properties, "pStyle") or self._styles.default
        list_level = self._numbering.list_level(properties, style)
        level = None if list_level is None else self._numbering.level(list_level)
        own = properties is not None and properties.find(f"{W}numPr") is not None
        formatting = self._styles.paragraph(style, None if own or level is None else level.formatting)
        if own and level is not None:
            merge_formatting(formatting, level.formatting)
        merge_formatting(formatting, paragraph_formatting(properties))
        mark_format = self._styles.run_format(None if properties is None else properties.find(f"{W}rPr"), style, bold)
        formatting["size"] = mark_format.style.size
        heading = self.runs.heading = self._heading(properties, style)
        spans = self._unfinished + self._visible(self._spans(element, style, bold), element, formatting.get("backdrop"))
        self._unfinished = spans if _runs_on(element, spans) else []
        if self._unfinished:
            return
        if child_value(properties, "framePr", "dropCap") in ("drop", "margin"):  # a paragraph of its own in the file
            self._drop_cap += "".join(span.text for span in spans)
            return
        if self._drop_cap:
            first, *others = spans or [FormattedText("", mark_format)]
            spans = [first._replace(text=self._drop_cap + first.text), *others]
            self._drop_cap = ""
        list_label = (
            self._numbering.next(list_level)
            if list_level and self._takes_a_number(element, spans, mark_format)
            else None
        )
        if formatting.get("page_break"):
            yield PageStrip(ends_page=True)
        space = self._space(formatting, style)
        anchors = self._anchors(element, left, right, top_of(formatting, space))
        if anchors.covers or anchors.starts_anew:
            yield anchors
            spans = _without_bars(spans, anchors.covers)
        tagged = self._tagged(spans, list_label, heading, tag, mark_format)
        for strip in set_paragraph(tagged, formatting, left, right):
            strip.space, space = space, 0.0
            yield strip
        self._previous_spacing = formatting.get("after", 0.0), style if formatting.get("contextual_spacing") else None

    def _anchors(self, paragraph: Element, left: float, right: float, top: float) -> PageStrip:
        """An empty strip with the covers of a paragraph that starts `top` below it. They may lie on its picture."""
        drawings, self.runs.drawings = self.runs.drawings, []
        shapes = [shape for shape in map(floating, drawings) if shape is not None]
        if len(shapes) < len(drawings):  # one takes room
            return PageStrip(starts_anew=True)
        found = (cover_of(shape, left, right, self._styles.theme_colours) for shape in shapes)
        covers = [moved_down(cover, top) for cover in found if cover is not None]
        return PageStrip(covers=covers, starts_anew=_has(paragraph, f"{W}lastRenderedPageBreak"))

    def _spans(self, paragraph: Element, style: str | None, bold: bool) -> list[FormattedText]:
        """The spans of a paragraph, counted against the limits."""
        spans = self.runs.spans(paragraph, style, bold)
        length = sum(len(span.text) for span in spans)
        if length > limits.MAX_PARAGRAPH_CHARACTERS:
            raise TooLargeError.beyond(
                self._budget.name, limits.MAX_PARAGRAPH_CHARACTERS, "characters in one paragraph"
            )
        self._budget.spend(1, limits.MAX_PARAGRAPHS, "paragraphs")
        self._budget.spend(length, limits.MAX_CHARACTERS, "characters")
        return spans

    def _visible(self, spans: list[FormattedText], paragraph: Element, fill: int | None) -> list[FormattedText]:
        """Drop hidden text, and put a space for text that is tiny or blends in. `fill` is the paragraph's."""
        if fill is None:
            is_coloured = any(span.run_format.ink != UNKNOWN for span in spans)
            fill = self._backgrounds.behind(paragraph) if is_coloured else UNKNOWN
        visible = []
        covered_links = set()  # an address may spell out the words
        for span in spans:
            look = span.run_format
            backdrop = fill if look.backdrop is None else look.backdrop
            is_unreadable = look.style.size <= MAX_SPECK_PT or blends_in(span.text, look.ink, backdrop)
            if look.hidden or (is_unreadable and not span.icon and not span.text.isspace()):
                self._budget.invisible.append(span.text)
                self.runs.unseen_notes.add(span.note)
                if not look.hidden:
                    visible.append(span._replace(text=" "))
                    covered_links.add(span.link)
            elif span.text:
                visible.append(span)
        return [span._replace(link=None) if span.link in covered_links else span for span in visible]

    def _takes_a_number(self, paragraph: Element, spans: Sequence[FormattedText], mark_format: RunFormat) -> bool:
        """Whether Word counts a paragraph of a list. It counts one that is struck through, but not a deleted one."""
        if not spans:
            return not (mark_format.hidden or self.runs.deleted or _has(paragraph, f"{W}sectPr", *_DELETED))
        return not (_is_struck(spans) and (self.runs.deleted or _has(paragraph, *_DELETED)))

    def _space(self, formatting: Formatting, style: str | None) -> float:
        """The space above a paragraph: the larger of its own and the last one's, or 0 with contextual spacing."""
        after, close = self._previous_spacing
        if formatting.get("contextual_spacing") and close == style:
            return 0.0
        space: float = max(after, formatting.get("before", 0.0))
        return min(space, 100.0)

    def _heading(self, properties: Element | None, style: str | None) -> int | None:
        outline = parse_number(child_value(properties, "outlineLvl"))
        if outline is not None:
            return outline + 1 if 0 <= outline < 9 else None
        return self._styles.level(style)

    def _tagged(
        self,
        spans: list[FormattedText],
        list_label: ParagraphLabel | None,
        heading: int | None,
        parent: Tag,
        mark_format: RunFormat,
    ) -> Iterator[tuple[Tag, FormattedText]]:
        """Pair each span with its structure element. A list number is a label; a heading's number is text."""
        text = body = label = Tag("P" if heading is None else f"H{heading}")
        if list_label is not None and heading is None:
            label = Tag("Lbl")
            text = Tag("LBody")
            body = Tag("LI", [label, text])
            for _ in range(list_label.depth + 1):
                body = Tag("L", [body])
        parent.children.append(body)
        if list_label is not None:
            run_format = mark_format._replace(hidden=False, struck=False, underlined=False, superscript=False)
            bold = None if list_label.level.run_format is None else list_label.level.run_format.find(f"{W}b")
            if bold is not None:
                run_format = run_format._replace(style=run_format.style._replace(bold=is_on(bold)))
            yield label, FormattedText(list_label.text, run_format, _is_struck(spans))
            if list_label.level.suffix:
                yield text, FormattedText(list_label.level.suffix, run_format)
        for index, span in enumerate(spans):
            yield text, span
            if span.note:
                self._notes.setdefault(id(text), []).append(span.note)
            if span.text == LINE and heading is None and _may_open_sentence(spans[index + 1 : index + 1 + _LOOKAHEAD]):
                text = Tag("P")
                parent.children.append(text)


def _has(element: Element, *tags: str) -> bool:
    return next(element.iterdescendants(*tags), None) is not None


def _without_bars(spans: list[FormattedText], covers: Sequence[Box]) -> list[FormattedText]:
    """Drop the icons that are bars over a paragraph with words. In the line they would push those words aside."""
    if not any(span.text.strip() for span in spans if not span.icon):
        return spans
    bars = {_sides(box.width, box.height) for box in covers}
    return [span for span in spans if not span.icon or _sides(span.icon.width, span.icon.height) not in bars]


def _sides(width: float, height: float) -> frozenset[int]:
    """The size of a rectangle, whichever way up it is."""
    return frozenset((round(width), round(height)))


def _runs_on(paragraph: Element, spans: Sequence[FormattedText]) -> bool:
    """Whether a tracked change has joined what is left of a paragraph to the next, by deleting its mark."""
    mark = paragraph.find(f"{W}pPr/{W}rPr")
    if mark is None or not _has(mark, *_DELETED) or _has(paragraph, f"{W}sectPr") or _is_struck(spans):
        return False
    following = next(paragraph.itersiblings(*_BLOCKS), None)
    return following is not None and following.tag == f"{W}p"


def _is_struck(spans: Sequence[FormattedText]) -> bool:
    return any(span.struck for span in spans) and all(span.struck or span.text.isspace() for span in spans)


def _outermost_paragraphs(element: Element) -> Iterator[Element]:
    """The paragraphs and embedded files in an element, at any depth, but not those inside other paragraphs."""
    pending = list(children_of(element))[::-1]
    while pending:
        child = pending.pop()
        if child.tag in (f"{W}p", f"{W}altChunk"):
            yield child
        else:
            pending += list(children_of(child))[::-1]


def _may_open_sentence(spans: Iterable[FormattedText]) -> bool:
    """Whether the text after a line break starts a new paragraph, rather than continuing a sentence."""
    text = next((text for span in spans if (text := span.text.strip())), "")
    return bool(text) and not text[0].islower()
