"""The words of a paragraph: runs, changes, links and fields as a reader of the printed page sees them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.readers.word.embedded import DIAGRAM, from_diagram
from agendaparse.readers.word.icons import Sign, sign_of
from agendaparse.readers.word.markup import MC, R, W, is_on, number, said, unwrapped, value
from agendaparse.readers.word.numbering import Numbers
from agendaparse.readers.word.package import Package
from agendaparse.readers.word.styles import Look, Styles
from agendaparse.readers.word.symbols import decode_symbol, is_symbol_font

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

TAB, LINE, PAGE = "\t", "\n", "\f"
SIGN = "\ufffc"  # stands for what is drawn
MAX_FIELD_DEPTH = 40

_BOX = f"{W}txbxContent"
_MATHS = "{http://schemas.openxmlformats.org/officeDocument/2006/math}"
_ADDRESS = re.compile(r'HYPERLINK\s+(?:\\\w\s+)*"([^"]+)"')
_OLE_OBJECT = "{urn:schemas-microsoft-com:office:office}OLEObject"
_DOCUMENT_PROGRAMS = ("Excel.Sheet", "Word.Document", "Acro", "PowerPoint", "Package")


class Piece(NamedTuple):
    """Words in one look; a tab, a line break or a page break stands alone."""

    text: str
    look: Look
    struck: bool = False
    link: str | None = None
    sign: Sign | None = None


@dataclass(slots=True)
class _Field:
    """A field that is open: its instruction, and whether its result has begun."""

    said: str = ""
    shown: bool = False
    filled: bool = False
    form: Element | None = None


@dataclass
class Words:
    """Reads paragraphs in order; a field may begin in one and end in another.

    Attributes:
        styles: The styles of the file.
        numbers: Its counters, which numbering fields use.
        package: The file.
        part: The name of the part that is being read.
        heading: The heading level of the paragraph that is being read.
        boxes: Text boxes met since they were last taken.
        notes: Marks of footnotes and endnotes met so far: the kind and id of each.
        note: Number of the note that is being read.
        deleted: Whether all that is being read was taken out, such as a row of a table.
        invisible: The number of words that were left out because they are white on white.
    """

    styles: Styles
    numbers: Numbers
    package: Package
    part: str
    heading: int | None = None
    boxes: list[Element] = field(default_factory=list)
    notes: list[tuple[str, str]] = field(default_factory=list)
    note: int = 0
    deleted: bool = False
    invisible: int = 0
    _fields: list[_Field] = field(default_factory=list)

    def of(self, paragraph: Element, style: str | None, heavy: bool = False) -> list[Piece]:
        """The pieces of a paragraph, hidden ones left out."""
        return [
            piece
            for piece in self._inside(paragraph, style, heavy, self.deleted, None)
            if piece.text and not piece.look.hidden
        ]

    def _inside(
        self, element: Element, style: str | None, heavy: bool, struck: bool, link: str | None
    ) -> Iterator[Piece]:
        for child in unwrapped(element):
            tag = child.tag
            if tag == f"{W}r":
                yield from self._run(child, style, heavy, struck, link)
            elif tag in (f"{W}del", f"{W}moveFrom"):
                yield from self._inside(child, style, heavy, True, link)
            elif tag == f"{W}hyperlink":
                target = self._target(child.get(R + "id"))
                yield from self._inside(child, style, heavy, struck, target or link)
            elif tag == f"{W}fldSimple":
                result = list(self._inside(child, style, heavy, struck, link))
                counted = self.numbers.of_field(value(child, "instr") or "", self.heading)
                yield from result or [Piece(counted, self.styles.look(None, style, heavy), struck, link)]
            elif tag in (f"{W}ins", f"{W}moveTo", f"{W}dir", f"{W}bdo"):
                yield from self._inside(child, style, heavy, struck, link)
            elif tag.startswith(_MATHS):
                text = "".join(child.itertext(f"{_MATHS}t"))
                if text:
                    yield Piece(text, self.styles.look(None, style, heavy), struck, link)

    def _run(self, run: Element, style: str | None, heavy: bool, struck: bool, link: str | None) -> Iterator[Piece]:
        look = self.styles.look(run.find(f"{W}rPr"), style, heavy)
        struck = struck or look.struck
        for child in unwrapped(run):
            tag = child.tag
            if tag == f"{W}fldChar":
                text = self._field_mark(child)
                if text:
                    yield Piece(text, look, struck, link)
            elif tag == f"{W}instrText":
                if self._fields:
                    self._fields[-1].said += child.text or ""
            elif all(one.shown for one in self._fields):
                if self._fields:
                    self._fields[-1].filled = True
                    link = link or self._address()
                yield from self._shown(child, tag, look, struck, link)

    def _shown(self, child: Element, tag: str, look: Look, struck: bool, link: str | None) -> Iterator[Piece]:
        text = None
        if tag in (f"{W}t", f"{W}delText"):
            text = _letters(child.text or "", look)
        elif tag in (f"{W}tab", f"{W}ptab"):
            text = TAB
        elif tag in (f"{W}br", f"{W}cr"):
            text = PAGE if value(child, "type") == "page" else LINE
        elif tag == f"{W}noBreakHyphen":
            text = "\u2011"
        elif tag == f"{W}ruby":
            text = "".join(base for part in child.iter(f"{W}rubyBase") for base in part.itertext(f"{W}t"))
        elif tag == f"{W}sym":
            text, look = _symbol(child, look)
        elif tag in (f"{W}footnoteReference", f"{W}endnoteReference"):
            self.notes.append((tag.removeprefix(W).removesuffix("Reference"), value(child, "id") or ""))
            if value(child, "customMarkFollows") in (None, "0", "false", "off"):
                text, look = str(len(self.notes)), look._replace(raised=True)
        elif tag in (f"{W}footnoteRef", f"{W}endnoteRef") and self.note:
            text, look = str(self.note), look._replace(raised=True)
        elif tag in (f"{W}drawing", f"{W}pict", f"{W}object"):
            boxes = [] if struck or look.hidden else [*_outermost(child), *self._diagrams(child)]
            self._report_objects(child)
            self.boxes += boxes
            if not boxes and not struck and (sign := sign_of(child)) is not None:
                yield Piece(SIGN, look, sign=sign)
        if text:
            yield Piece(text, look, struck, link)

    def _target(self, relation: str | None) -> str:
        return self.package.relations(self.part).get(relation or "", ("", ""))[1]

    def _diagrams(self, drawing: Element) -> Iterator[Element]:
        """The text of the SmartArt in a drawing, as text boxes."""
        for diagram in drawing.iter(f"{DIAGRAM}relIds"):
            data = self.package.part(self._target(diagram.get(R + "dm")))
            if data is None:
                self.package.tally.report("The text of a SmartArt diagram is missing from the file.")
            else:
                yield from_diagram(data)

    def _report_objects(self, drawing: Element) -> None:
        """Report embedded documents of other programs. Old files embed their logos in the same way."""
        for embedded in drawing.iter(_OLE_OBJECT):
            program = embedded.get("ProgID") or ""
            if program.startswith(_DOCUMENT_PROGRAMS):
                self.package.tally.report(f"An embedded object ({program[:40]}) was not read.")

    @cached_property
    def _unclosed(self) -> set[Element]:
        """The beginnings of fields that never end. Taken as open, they would hide all text after them."""
        root = self.package.part(self.part)
        opened: list[Element] = []
        for mark in () if root is None else root.iter(f"{W}fldChar"):
            if value(mark, "fldCharType") == "begin":
                opened.append(mark)
            elif value(mark, "fldCharType") == "end" and opened:
                opened.pop()
        return set(opened)

    def _field_mark(self, mark: Element) -> str:
        """Take in where a field begins, shows its result or ends; what a form's field says that has no result."""
        kind = value(mark, "fldCharType")
        if kind == "begin":
            if len(self._fields) < MAX_FIELD_DEPTH and mark not in self._unclosed:
                self._fields.append(_Field(form=mark.find(f"{W}ffData")))
        elif kind == "separate" and self._fields:
            self._fields[-1].shown = True
        elif kind == "end" and self._fields:
            done = self._fields.pop()
            counted = self.numbers.of_field(done.said, self.heading)
            if not done.filled and all(outer.shown for outer in self._fields):
                return counted if done.form is None else _chosen(done.form)
        return ""

    def _address(self) -> str | None:
        found = (_ADDRESS.search(one.said) for one in reversed(self._fields))
        return next((match.group(1) for match in found if match), None)


def _letters(text: str, look: Look) -> str:
    """Letters as they are printed: capitals where the look asks for them, signs where the font has no letters."""
    text = text.replace("\t", " ").replace("\n", " ").replace("\r", " ").replace("\xad", "")
    if is_symbol_font(look.style.font):
        return "".join(decode_symbol(ord(letter), look.style.font) for letter in text)
    return text.upper() if look.capitals else text


def _symbol(element: Element, look: Look) -> tuple[str, Look]:
    """A sign chosen from a font: the letter for it, or its private place where the font has no letters."""
    font = value(element, "font") or look.style.font
    try:
        code = abs(int(value(element, "char") or "", 16))
    except ValueError:
        return "", look
    look = look._replace(style=look.style._replace(font=font))
    if is_symbol_font(font):
        return decode_symbol(code, font), look
    private = 0xF020 <= code <= 0xF0FF
    return chr(code & 0xFF if private else min(code, 0xFFFF)), look


def _outermost(element: Element) -> Iterator[Element]:
    """The text boxes of a drawing, those inside others and the second copies for old readers left out."""
    for child in element:
        if child.tag == _BOX:
            yield child
        elif child.tag == f"{MC}AlternateContent":
            found = [box for choice in child.findall(f"{MC}Choice") for box in _outermost(choice)]
            yield from found or [box for other in child.findall(f"{MC}Fallback") for box in _outermost(other)]
        elif isinstance(child.tag, str):
            yield from _outermost(child)


def _chosen(form: Element) -> str:
    """What a field of a form says that keeps its value apart from the text: a box ticked or not, a choice of a list."""
    box = form.find(f"{W}checkBox")
    if box is not None:
        checked = box.find(f"{W}checked")
        return "☒" if is_on(box.find(f"{W}default") if checked is None else checked) else "☐"
    choices = form.find(f"{W}ddList")
    if choices is None:
        return ""
    entries = [value(entry) or "" for entry in choices.findall(f"{W}listEntry")]
    at = number(said(choices, "result")) or number(said(choices, "default")) or 0
    return entries[at] if 0 <= at < len(entries) else ""
