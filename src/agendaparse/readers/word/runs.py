"""Read the text of a paragraph as it prints: runs, tracked changes, links and fields."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.readers.icon_pixels import Outline
from agendaparse.readers.word.embedded import DIAGRAM, from_diagram
from agendaparse.readers.word.icons import Icon, icon_of, read_picture
from agendaparse.readers.word.markup import MC, R, W, attribute_of, child_value, children_of, is_on, parse_number
from agendaparse.readers.word.numbering import Numbering
from agendaparse.readers.word.package import Package
from agendaparse.readers.word.shapes import is_hidden, takes_room
from agendaparse.readers.word.styles import RunFormat, Styles
from agendaparse.readers.word.symbols import decode_symbol, is_symbol_font

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

TAB = "\t"
LINE = "\n"
PAGE = "\f"
ICON = "\ufffc"  # the placeholder for a drawing
MAX_FIELD_DEPTH = 40

_BOX = f"{W}txbxContent"
_NOTE_REFERENCES = {f"{W}footnoteReference": "footnote", f"{W}endnoteReference": "endnote"}
_NOTE_NUMBERS = (f"{W}footnoteRef", f"{W}endnoteRef")  # at the start of the note itself
_MATHS = "{http://schemas.openxmlformats.org/officeDocument/2006/math}"
_ADDRESS = re.compile(r'HYPERLINK\s+(?:\\\w\s+)*"([^"]+)"')
_OLE_OBJECT = "{urn:schemas-microsoft-com:office:office}OLEObject"
_DOCUMENT_PROGRAMS = ("Excel.Sheet", "Word.Document", "Acro", "PowerPoint", "Package")


class FormattedText(NamedTuple):
    """Text in one format. A tab, line break or page break is a span of its own."""

    text: str
    run_format: RunFormat
    struck: bool = False
    link: str | None = None
    icon: Icon | None = None
    note: int = 0  # the number of the note that it refers to, if any


@dataclass(slots=True)
class _Field:
    """An open field: its instruction, whether its result has started, and whether the result has text."""

    instruction: str = ""
    in_result: bool = False
    has_result: bool = False
    form: Element | None = None


@dataclass
class RunReader:
    """Reads paragraphs in order, because a field may start in one and end in another.

    Attributes:
        styles: The styles of the file.
        numbering: Its counters, which numbering fields use.
        package: The file.
        part: The name of the part that is being read.
        heading: The heading level of the paragraph that is being read.
        boxes: The text boxes found since the caller last cleared this list.
        drawings: Likewise the drawings, except for icons in the line.
        notes: The kind and id of each footnote and endnote reference so far.
        unseen_notes: The numbers of those whose reference nobody sees.
        note: The number of the note that is being read.
        deleted: Whether the text is inside a tracked deletion, such as a deleted table row.
    """

    styles: Styles
    numbering: Numbering
    package: Package
    part: str
    heading: int | None = None
    boxes: list[Element] = field(default_factory=list)
    drawings: list[Element] = field(default_factory=list)
    notes: list[tuple[str, str]] = field(default_factory=list)
    unseen_notes: set[int] = field(default_factory=set)
    note: int = 0
    deleted: bool = False
    _fields: list[_Field] = field(default_factory=list)
    _pictures: dict[str, tuple[int | None, Outline]] = field(default_factory=dict)

    def spans(self, paragraph: Element, style: str | None, bold: bool = False) -> list[FormattedText]:
        """Return the spans of a paragraph, including hidden text."""
        return list(self._read_children(paragraph, style, bold, self.deleted, None))

    def _read_children(
        self, element: Element, style: str | None, bold: bool, struck: bool, link: str | None
    ) -> Iterator[FormattedText]:
        for child in children_of(element):
            tag = child.tag
            if tag == f"{W}r":
                yield from self._run(child, style, bold, struck, link)
            elif tag in (f"{W}del", f"{W}moveFrom"):
                yield from self._read_children(child, style, bold, True, link)
            elif tag == f"{W}hyperlink":
                target = self._target(child.get(R + "id"))
                yield from self._read_children(child, style, bold, struck, target or link)
            elif tag == f"{W}fldSimple":
                result = list(self._read_children(child, style, bold, struck, link))
                number = self.numbering.count_field(attribute_of(child, "instr") or "", self.heading)
                yield from result or [FormattedText(number, self.styles.run_format(None, style, bold), struck, link)]
            elif tag in (f"{W}ins", f"{W}moveTo", f"{W}dir", f"{W}bdo"):
                yield from self._read_children(child, style, bold, struck, link)
            elif tag.startswith(_MATHS):
                text = "".join(child.itertext(f"{_MATHS}t"))
                if text:
                    yield FormattedText(text, self.styles.run_format(None, style, bold), struck, link)

    def _run(
        self, run: Element, style: str | None, bold: bool, struck: bool, link: str | None
    ) -> Iterator[FormattedText]:
        run_format = self.styles.run_format(run.find(f"{W}rPr"), style, bold)
        struck = struck or run_format.struck
        for child in children_of(run):
            tag = child.tag
            if tag == f"{W}fldChar":
                text = self._track_field(child)
                if text:
                    yield FormattedText(text, run_format, struck, link)
            elif tag == f"{W}instrText":
                if self._fields:
                    self._fields[-1].instruction += child.text or ""
            elif all(open_field.in_result for open_field in self._fields):
                if self._fields:
                    self._fields[-1].has_result = True
                    link = link or self._address()
                yield from self._read_content(child, tag, run_format, struck, link)

    def _read_content(
        self, child: Element, tag: str, run_format: RunFormat, struck: bool, link: str | None
    ) -> Iterator[FormattedText]:
        if tag in (f"{W}drawing", f"{W}pict", f"{W}object"):
            yield from self._read_drawing(child, run_format, struck)
            return
        if tag in _NOTE_REFERENCES:
            if not struck:  # a note goes with its words
                yield self._note_reference(child, run_format._replace(superscript=True), link)
            return
        if tag == f"{W}sym":
            text, run_format = _symbol(child, run_format)
        elif tag in _NOTE_NUMBERS:
            text = str(self.note) if self.note else ""
            run_format = run_format._replace(superscript=True)
        else:
            text = _text_of(child, tag, run_format)
        if text:
            yield FormattedText(text, run_format, struck, link)

    def _note_reference(self, element: Element, run_format: RunFormat, link: str | None) -> FormattedText:
        """Record a reference to a note, and return its number, which is empty if a custom symbol follows."""
        self.notes.append((_NOTE_REFERENCES[element.tag], attribute_of(element, "id") or ""))
        is_numbered = attribute_of(element, "customMarkFollows") in (None, "0", "false", "off")
        return FormattedText(str(len(self.notes)) if is_numbered else "", run_format, link=link, note=len(self.notes))

    def _read_drawing(self, drawing: Element, run_format: RunFormat, struck: bool) -> Iterator[FormattedText]:
        """Record the text boxes of a drawing, or yield it as an icon if it has none."""
        if is_hidden(drawing):
            self._leave_out(drawing)
            return
        boxes = [] if struck or run_format.hidden else [*self._text_boxes(drawing), *self._diagrams(drawing)]
        self._report_objects(drawing)
        self.boxes += boxes
        icon = None if boxes or struck else icon_of(drawing, self._picture)
        if not (struck or run_format.hidden or (icon and takes_room(drawing))):
            self.drawings.append(drawing)
        if icon is not None:
            yield FormattedText(ICON, run_format, icon=icon)

    def _text_boxes(self, element: Element) -> Iterator[Element]:
        """Yield the text boxes of a drawing, without nested ones and the fallback copies for old readers."""
        for child in element.iterchildren("*"):
            if child.tag == _BOX:
                yield child
            elif child.tag == f"{MC}AlternateContent":
                found = [box for choice in child.findall(f"{MC}Choice") for box in self._text_boxes(choice)]
                yield from found or [box for old in child.findall(f"{MC}Fallback") for box in self._text_boxes(old)]
            elif is_hidden(child):
                self._leave_out(child)
            else:
                yield from self._text_boxes(child)

    def _leave_out(self, shape: Element) -> None:
        self.package.budget.invisible += ("".join(line.itertext(f"{W}t")) for line in shape.iter(f"{W}p"))

    def _picture(self, relation: str | None) -> tuple[int | None, Outline]:
        if (name := self._target(relation)) not in self._pictures:
            self._pictures[name] = read_picture(self.package.content(name) or b"")
        return self._pictures[name]

    def _target(self, relation: str | None) -> str:
        return self.package.relations(self.part).get(relation or "", ("", ""))[1]

    def _diagrams(self, drawing: Element) -> Iterator[Element]:
        """The text of the SmartArt in a drawing, as text boxes."""
        for diagram in drawing.iter(f"{DIAGRAM}relIds"):
            data = self.package.part(self._target(diagram.get(R + "dm")))
            if data is None:
                self.package.budget.report("The text of a SmartArt diagram is missing from the file.")
            else:
                yield from_diagram(data)

    def _report_objects(self, drawing: Element) -> None:
        """Report embedded documents of other programs. Old files embed their logos in the same way."""
        for embedded in drawing.iter(_OLE_OBJECT):
            program = embedded.get("ProgID") or ""
            if program.startswith(_DOCUMENT_PROGRAMS):
                self.package.budget.report(f"An embedded object ({program[:40]}) was not read.")

    @cached_property
    def _unclosed(self) -> set[Element]:
        """The beginnings of fields that never end. Taken as open, they would hide all text after them."""
        root = self.package.part(self.part)
        opened: list[Element] = []
        if root is not None:
            for mark in root.iter(f"{W}fldChar"):
                if attribute_of(mark, "fldCharType") == "begin":
                    opened.append(mark)
                elif attribute_of(mark, "fldCharType") == "end" and opened:
                    opened.pop()
        return set(opened)

    def _track_field(self, mark: Element) -> str:
        """Track a field's start, separator or end. Return the text of a field that stores no result."""
        kind = attribute_of(mark, "fldCharType")
        if kind == "begin":
            if len(self._fields) < MAX_FIELD_DEPTH and mark not in self._unclosed:
                self._fields.append(_Field(form=mark.find(f"{W}ffData")))
        elif kind == "separate" and self._fields:
            self._fields[-1].in_result = True
        elif kind == "end" and self._fields:
            done = self._fields.pop()
            number = self.numbering.count_field(done.instruction, self.heading)
            if not done.has_result and all(outer.in_result for outer in self._fields):
                return number if done.form is None else _form_value(done.form)
        return ""

    def _address(self) -> str | None:
        found = (_ADDRESS.search(open_field.instruction) for open_field in reversed(self._fields))
        return next((match.group(1) for match in found if match), None)


def _text_of(element: Element, tag: str, run_format: RunFormat) -> str:
    """The text, tab or break that a child of a run prints; empty if it prints nothing."""
    if tag in (f"{W}t", f"{W}delText"):
        return _printed_text(element.text or "", run_format)
    if tag in (f"{W}tab", f"{W}ptab"):
        return TAB
    if tag in (f"{W}br", f"{W}cr"):
        return PAGE if attribute_of(element, "type") == "page" else LINE
    if tag == f"{W}ruby":
        return "".join(base for part in element.iter(f"{W}rubyBase") for base in part.itertext(f"{W}t"))
    return "\u2011" if tag == f"{W}noBreakHyphen" else ""


def _printed_text(text: str, run_format: RunFormat) -> str:
    """Return text as it prints: in capitals if so formatted, and decoded if the font is a symbol font."""
    text = text.replace("\t", " ").replace("\n", " ").replace("\r", " ").replace("\xad", "")
    if is_symbol_font(run_format.style.font):
        return "".join(decode_symbol(ord(letter), run_format.style.font) for letter in text)
    return text.upper() if run_format.capitals else text


def _symbol(element: Element, run_format: RunFormat) -> tuple[str, RunFormat]:
    """Decode a `w:sym` character, which is given by its font and code."""
    font = attribute_of(element, "font") or run_format.style.font
    try:
        code = abs(int(attribute_of(element, "char") or "", 16))
    except ValueError:
        return "", run_format
    run_format = run_format._replace(style=run_format.style._replace(font=font))
    if is_symbol_font(font):
        return decode_symbol(code, font), run_format
    private = 0xF020 <= code <= 0xF0FF
    return chr(code & 0xFF if private else min(code, 0xFFFF)), run_format


def _form_value(form: Element) -> str:
    """Return the value of a form field: a ticked or empty box, or the choice from a list."""
    box = form.find(f"{W}checkBox")
    if box is not None:
        checked = box.find(f"{W}checked")
        return "☒" if is_on(box.find(f"{W}default") if checked is None else checked) else "☐"
    choices = form.find(f"{W}ddList")
    if choices is None:
        return ""
    entries = [attribute_of(entry) or "" for entry in choices.findall(f"{W}listEntry")]
    index = parse_number(child_value(choices, "result")) or parse_number(child_value(choices, "default")) or 0
    return entries[index] if 0 <= index < len(entries) else ""
