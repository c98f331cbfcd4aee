"""Lays out a story (a body, cell, text box or note): its paragraphs and tables in order, each with its tag."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from agendaparse import limits
from agendaparse.document import Tag
from agendaparse.errors import TooLargeError
from agendaparse.readers.word.lines import Strip, set_paragraph
from agendaparse.readers.word.markup import W, is_on, number, said, unwrapped
from agendaparse.readers.word.numbering import Number
from agendaparse.readers.word.runs import LINE, Piece, Words
from agendaparse.readers.word.styles import Look, Said, add, paragraph_said
from agendaparse.readers.word.tables import WHITE, TableSetter, only_cell

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

ReadChunk = Callable[["Story", "Element", float, float, Tag], Iterable[Strip]]
"""Lays out the file that a `w:altChunk` embeds, between two margins and under a tag."""

MIN_FRAMED_PARAGRAPHS = 6  # a table of one cell with fewer is a banner or a box, not a border around the paper

_LOOKAHEAD = 20  # pieces after a line break in which its first word is looked for
_DELETED = (f"{W}del", f"{W}moveFrom")
_BACKGROUNDS = (f"{W}background", f"{W}pict", "{*}anchor")


class Story:
    """Lays out one part of a file."""

    def __init__(self, words: Words, read_chunk: ReadChunk) -> None:
        """Take the reader of the part's runs, and the function that reads embedded files."""
        self.words, self._read_chunk = words, read_chunk
        self._styles, self._numbers, self._tally = words.styles, words.numbers, words.package.tally
        self._after: tuple[float, str | None] = (0.0, None)
        self._depth = 0
        self._drop_cap = ""
        root = words.package.part(words.part)
        self._paragraphs = 0 if root is None else sum(1 for _ in root.iter(f"{W}p"))
        if self._paragraphs > limits.MAX_PARAGRAPHS:  # before any time is spent on them
            raise TooLargeError.beyond(self._tally.name, limits.MAX_PARAGRAPHS, "paragraphs")
        self._on_white = root is not None and words.part == words.package.main and not _has(root, *_BACKGROUNDS)

    def strips(
        self, elements: Iterable[Element], left: float, right: float, tag: Tag, heavy: bool = False
    ) -> Iterator[Strip]:
        """Lay out some elements, line by line and row by row.

        Args:
            elements: Paragraphs, tables and other block-level elements.
            left: Left margin.
            right: Right margin.
            tag: Gains a child in the structure tree for each.
            heavy: Whether their table's style makes them bold.

        Raises:
            TooLargeError: The file has too much text.
        """
        self._depth += 1
        table: Tag | None = None  # tables that touch are one in print
        for element in elements:
            if element.tag == f"{W}p":
                yield from self._paragraph(element, left, right, tag, heavy)
                boxes, self.words.boxes = self.words.boxes, []
                for box in boxes:
                    yield from self.strips(unwrapped(box), left, right, tag)
            elif element.tag == f"{W}tbl" and (content := self._content_without_grid(element)) is not None:
                yield from self.strips(content, left, right, tag, heavy)
            elif element.tag == f"{W}tbl":
                if table is None:
                    table = Tag("Table")
                    tag.children.append(table)
                yield from TableSetter(element, self._styles, left, right, table, self._cell).strips()
                self._after = 0.0, None
                continue
            elif element.tag in (f"{W}ins", f"{W}moveTo"):
                yield from self.strips(unwrapped(element), left, right, tag, heavy)
            elif element.tag == f"{W}altChunk":
                yield from self._read_chunk(self, element, left, right, tag)
            table = None
        self._depth -= 1

    def _content_without_grid(self, table: Element) -> Iterable[Element] | None:
        """The content of a table that only draws a border around the paper, or is nested too deeply; else None."""
        if self._depth > limits.MAX_TABLE_DEPTH:
            return _outermost_paragraphs(table)
        cell = only_cell(table)
        if cell is None:
            return None
        count = sum(1 for _ in cell.iter(f"{W}p"))
        is_frame = _has(cell, f"{W}tbl") or (count >= MIN_FRAMED_PARAGRAPHS and 2 * count > self._paragraphs)
        return unwrapped(cell) if is_frame else None

    def _cell(self, cell: Element, left: float, right: float, tag: Tag, heavy: bool, deleted: bool) -> Iterator[Strip]:
        before, self.words.deleted = self.words.deleted, self.words.deleted or deleted
        self._after = 0.0, None
        yield from self.strips(unwrapped(cell), left, right, tag, heavy)
        self.words.deleted = before

    def _paragraph(self, element: Element, left: float, right: float, tag: Tag, heavy: bool) -> Iterator[Strip]:
        properties = element.find(f"{W}pPr")
        style = said(properties, "pStyle") or self._styles.default
        place = self._numbers.place(properties, style)
        level = None if place is None else self._numbers.level(place)
        own = properties is not None and properties.find(f"{W}numPr") is not None
        setting = self._styles.paragraph(style, None if own or level is None else level.setting)
        if own and level is not None:
            add(setting, level.setting)
        add(setting, paragraph_said(properties))
        mark = self._styles.look(None if properties is None else properties.find(f"{W}rPr"), style, heavy)
        setting["size"] = mark.style.size
        heading = self.words.heading = self._heading(properties, style)
        pieces = self._visible_pieces(element, style, heavy)
        if said(properties, "framePr", "dropCap") in ("drop", "margin"):  # a paragraph of its own in the file
            self._drop_cap += "".join(piece.text for piece in pieces)
            return
        if self._drop_cap:
            first, *others = pieces or [Piece("", mark)]
            pieces, self._drop_cap = [first._replace(text=self._drop_cap + first.text), *others], ""
        counted = self._numbers.next(place) if place and self._takes_a_number(element, pieces, mark) else None
        if setting.get("page"):
            yield Strip(ends_page=True)
        tagged = self._tagged(pieces, counted, heading, tag, mark)
        space = self._space(setting, style)
        for strip in set_paragraph(tagged, setting, left, right):
            strip.space, space = space, 0.0
            yield strip
        self._after = setting.get("after", 0.0), style if setting.get("close") else None

    def _visible_pieces(self, paragraph: Element, style: str | None, heavy: bool) -> list[Piece]:
        """The pieces of a paragraph, counted against the limits, without white text on white paper."""
        pieces = self.words.of(paragraph, style, heavy)
        length = sum(len(piece.text) for piece in pieces)
        if length > limits.MAX_PARAGRAPH_CHARACTERS:
            raise TooLargeError.beyond(self._tally.name, limits.MAX_PARAGRAPH_CHARACTERS, "characters in one paragraph")
        self._tally.spend(1, limits.MAX_PARAGRAPHS, "paragraphs")
        self._tally.spend(length, limits.MAX_CHARACTERS, "characters")
        if self._on_white and self._depth == 1 and any(piece.look.style.colour == WHITE for piece in pieces):
            styles = [style, *(said(run, "rStyle") for run in paragraph.iter(f"{W}rPr"))]
            formats = [paragraph, *(one for name in styles for one in self._styles.chain(name))]
            if not any(_has(one, f"{W}shd", f"{W}highlight") for one in formats):
                self.words.invisible += sum(len(one.text.split()) for one in pieces if one.look.style.colour == WHITE)
                return [piece for piece in pieces if piece.look.style.colour != WHITE or piece.text.isspace()]
        return pieces

    def _takes_a_number(self, paragraph: Element, pieces: Sequence[Piece], mark: Look) -> bool:
        """Whether Word counts a paragraph of a list. It counts one that is struck through, but not a deleted one."""
        if not pieces:
            return not (mark.hidden or self.words.deleted or _has(paragraph, f"{W}sectPr", *_DELETED))
        return not (_is_struck(pieces) and (self.words.deleted or _has(paragraph, *_DELETED)))

    def _space(self, setting: Said, style: str | None) -> float:
        """White over a paragraph: its own or that of the one before, none between two of a style that stands close."""
        after, close = self._after
        if setting.get("close") and close == style:
            return 0.0
        space: float = max(after, setting.get("before", 0.0))
        return min(space, 100.0)

    def _heading(self, properties: Element | None, style: str | None) -> int | None:
        outline = number(said(properties, "outlineLvl"))
        if outline is not None:
            return outline + 1 if 0 <= outline < 9 else None
        return self._styles.level(style)

    def _tagged(
        self, pieces: list[Piece], counted: Number | None, heading: int | None, parent: Tag, mark: Look
    ) -> Iterator[tuple[Tag, Piece]]:
        """Each piece with its element: a heading's number is of it, a list's is the label of an item."""
        words = body = label = Tag("P" if heading is None else f"H{heading}")
        if counted is not None and heading is None:
            label, words = Tag("Lbl"), Tag("LBody")
            body = Tag("LI", [label, words])
            for _ in range(counted.depth + 1):
                body = Tag("L", [body])
        parent.children.append(body)
        if counted is not None:
            look = mark._replace(hidden=False, struck=False, underlined=False, raised=False)
            heavy = None if counted.level.look is None else counted.level.look.find(f"{W}b")
            if heavy is not None:
                look = look._replace(style=look.style._replace(bold=is_on(heavy)))
            yield label, Piece(counted.text, look, _is_struck(pieces))
            if counted.level.suffix:
                yield words, Piece(counted.level.suffix, look)
        for place, piece in enumerate(pieces):
            yield words, piece
            if piece.text == LINE and heading is None and _begins(pieces[place + 1 : place + 1 + _LOOKAHEAD]):
                words = Tag("P")
                parent.children.append(words)


def _has(element: Element, *tags: str) -> bool:
    return next(element.iterdescendants(*tags), None) is not None


def _is_struck(pieces: Sequence[Piece]) -> bool:
    return any(piece.struck for piece in pieces) and all(piece.struck or piece.text.isspace() for piece in pieces)


def _outermost_paragraphs(element: Element) -> Iterator[Element]:
    """The paragraphs and embedded files in an element, at any depth, but not those inside other paragraphs."""
    pending = list(unwrapped(element))[::-1]
    while pending:
        child = pending.pop()
        if child.tag in (f"{W}p", f"{W}altChunk"):
            yield child
        else:
            pending += list(unwrapped(child))[::-1]


def _begins(pieces: Iterable[Piece]) -> bool:
    """Whether what follows a line break is a line of its own, and not the rest of a sentence broken by hand."""
    text = next((text for piece in pieces if (text := piece.text.strip())), "")
    return bool(text) and not text[0].islower()
