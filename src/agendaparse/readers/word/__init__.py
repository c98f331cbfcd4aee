"""Word files (.docx), laid out on pages of our own with the structure that the author gave them.

The XML is read directly, because no library reports everything that Word prints (list numbers, fields, text boxes).
The result is what a tagged PDF of the file would give, so layout handles both in the same way.
"""

from __future__ import annotations

from collections.abc import Iterator
from io import BytesIO
from itertools import chain, islice
from typing import TYPE_CHECKING

from agendaparse import limits
from agendaparse.document import Box, Document, Furniture, FurnitureKind, Notice, Tag
from agendaparse.errors import DamagedError, TooLargeError
from agendaparse.grammar.text import normalise
from agendaparse.readers.source import HEAD_SIZE, Source, decode, decode_page, identify
from agendaparse.readers.word.embedded import from_items, paragraph
from agendaparse.readers.word.lines import Strip
from agendaparse.readers.word.markup import R, W, unwrapped, value
from agendaparse.readers.word.numbering import Numbers
from agendaparse.readers.word.package import Package, Tally
from agendaparse.readers.word.pages import Sheets
from agendaparse.readers.word.runs import Words
from agendaparse.readers.word.sections import Section, sections_of
from agendaparse.readers.word.story import Story
from agendaparse.readers.word.styles import Styles

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"

MAX_PROBLEMS = 20  # diagnostics about one file
CHUNK_COST = 50  # paragraphs that an embedded file counts as, so that empty ones are limited too

_CORE = {"title": "Title", "creator": "Author", "subject": "Subject", "keywords": "Keywords"}


def read_word(source: Source) -> Document:
    """Read a Word file.

    Args:
        source: What to read.

    Returns:
        Its text on as many pages as its author ended, each as long as it needs to be; none of them is cited.

    Raises:
        DamagedError: Its text cannot be read.
        TooLargeError: It exceeds one of the limits.
    """
    document = Document(source.name, source.sha256, MEDIA_TYPE, cited=False)
    tally = Tally(source.called)
    with source.stream() as stream:
        _Reader(Package(stream, tally)).read(document)
    document.notes += [Notice("content-not-read", problem) for problem in islice(tally.problems, MAX_PROBLEMS)]
    return document


class _Reader:
    """Reads one open file, which is embedded in `depth` others."""

    def __init__(self, package: Package, depth: int = 0) -> None:
        self._package, self._depth = package, depth
        self._styles = Styles(self._first("styles"), self._first("theme"))
        self._numbers = Numbers(self._first("numbering"), self._styles)
        self._sheets = Sheets()
        self._margin_lines: dict[str | None, list[str]] = {}

    def read(self, document: Document) -> None:
        """Fill a document."""
        body = self._package.body().find(f"{W}body")
        elements = list(unwrapped(body)) if body is not None else []
        relations = self._package.relations(self._package.main)
        sections = sections_of(body, relations) if body is not None else [Section()]
        story = self._story(self._package.main)
        whole, sheets = Tag("Document"), self._sheets
        begins: list[int] = []
        for section, part in _parted(elements, sections):
            sheets.begin(section)
            begins.append(len(sheets.pages))
            sheets.place(story.strips(part, section.left, section.right, whole))
        sheets.place(self._notes(story.words, sections[-1], whole))
        ends = [*begins[1:], len(sheets.pages) + 1]
        alone = self._put_letterhead(sections[0], whole)
        furniture = [
            piece
            for section, first, end in zip(sections, begins, ends, strict=False)
            for piece in self._margins(section, range(first, end))
            if not (alone and piece.kind == "running_head")
        ]
        document.pages = sheets.pages
        if not any(page.runs for page in sheets.pages):
            document.notes.append(Notice("no-text-layer", "The file has no text, and pictures in it are not read."))
            document.text_layer = "none"
        if story.words.invisible:
            message = f"{story.words.invisible} words in white on white paper were left out."
            document.notes.append(Notice("invisible-text-removed", message))
        document.tags = [whole]
        document.furniture = furniture
        document.language = self._styles.language
        document.properties = self._properties()

    def _first(self, kind: str) -> Element | None:
        named = self._package.related(self._package.main, kind)
        return self._package.part(named[0]) if named else None

    def _story(self, part: str) -> Story:
        return Story(Words(self._styles, self._numbers, self._package, part), self._chunk)

    def _chunk(self, story: Story, chunk: Element, left: float, right: float, tag: Tag) -> Iterator[Strip]:
        """Lay out an embedded file (`w:altChunk`), which Word merges into the text when it opens the document."""
        tally = self._package.tally
        _, name = self._package.relations(story.words.part).get(chunk.get(R + "id") or "", ("", ""))
        data = self._package.content(name) or b""
        tally.spend(CHUNK_COST, limits.MAX_PARAGRAPHS, "paragraphs")
        kind = identify(data[:HEAD_SIZE])
        if kind == "application/zip" and self._depth >= limits.MAX_EMBEDDING_DEPTH:
            tally.report(f"Word files are embedded more than {limits.MAX_EMBEDDING_DEPTH} deep; those were not read.")
        elif kind == "application/zip":
            yield from self._embedded_document(data, name, Section(left=left, right=right), tag)
        elif kind == "text/html":
            from agendaparse.readers.html.reader import read_html  # slow to load and seldom needed

            page = read_html(decode_page(data, tally.name) or "")
            if page.pages:
                tally.report(f"The embedded page {name} has no paragraphs and was not read.")
            yield from story.strips(from_items(page.items), left, right, tag)
        elif kind.startswith("text/"):
            yield from story.strips(map(paragraph, (decode(data) or "").splitlines()), left, right, tag)
        else:
            tally.report(f"The embedded file {name} ({kind}) was not read.")

    def _embedded_document(self, data: bytes, name: str, section: Section, tag: Tag) -> Iterator[Strip]:
        """Lay out the body and the notes of an embedded Word file, which has its own styles and lists."""
        try:
            package = Package(BytesIO(data), self._package.tally)
            body = package.body().iterfind(f"{W}body")
        except TooLargeError:
            raise
        except DamagedError:
            self._package.tally.report(f"The embedded file {name} is damaged and was not read.")
            return
        reader = _Reader(package, self._depth + 1)
        story = reader._story(package.main)
        yield from story.strips(chain.from_iterable(map(unwrapped, body)), section.left, section.right, tag)
        yield from reader._notes(story.words, section, tag)

    def _notes(self, words: Words, section: Section, whole: Tag) -> Iterator[Strip]:
        """Footnotes and endnotes, in the order in which they are referred to."""
        found: dict[str, tuple[dict[str, Element], Story]] = {}
        for place, (kind, name) in enumerate(words.notes, 1):
            if kind not in found:
                part = next(iter(self._package.related(self._package.main, f"{kind}s")), "")
                root = self._package.part(part)
                notes = {} if root is None else {value(note, "id") or "": note for note in root.iter(f"{W}{kind}")}
                found[kind] = notes, self._story(part)
            notes, story = found[kind]
            if name in notes:
                story.words.note = place
                yield from story.strips(unwrapped(notes.pop(name)), section.left, section.right, whole)

    def _margins(self, section: Section, pages: range) -> Iterator[Furniture]:
        """The headers and footers of the pages of a section."""
        kinds: tuple[tuple[FurnitureKind, dict[str, str]], ...] = (
            ("running_head", section.heads),
            ("running_foot", section.feet),
        )
        box = Box(section.left, 0.0, section.right, 0.0)
        for kind, parts in kinds:
            lines = self._lines_of_margin(parts.get("default"), section)
            self._package.tally.spend(len(lines) * len(pages), limits.MAX_PARAGRAPHS, "lines of headers and footers")
            yield from (Furniture(kind, text, page, box) for text in lines for page in pages)

    def _lines_of_margin(self, part: str | None, section: Section) -> list[str]:
        """The text of a header or footer, laid out once however many sections share it."""
        if part not in self._margin_lines:
            strips = self._margin(part, section, Tag("Document"))
            lines = [text for strip in strips if (text := normalise(" ".join(run.text for run in strip.runs)))]
            if len(lines) > limits.MAX_HEADER_LINES:
                self._package.tally.report(f"Only the first {limits.MAX_HEADER_LINES} lines of {part} were read.")
            self._margin_lines[part] = lines[: limits.MAX_HEADER_LINES]
        return self._margin_lines[part]

    def _margin(self, part: str | None, section: Section, tag: Tag) -> Iterator[Strip]:
        root = self._package.part(part) if part else None
        if part and root is not None:
            yield from self._story(part).strips(unwrapped(root), section.left, section.right, tag)

    def _put_letterhead(self, section: Section, whole: Tag) -> bool:
        """Take the head of the first page for text where no other page has it; whether all heads are that now."""
        alone = self._sheets.is_one
        part = section.heads.get("first") or (section.heads.get("default") if alone else None)
        head = Tag("Div")
        strips = list(self._margin(part, section, head))
        whole.children.insert(0, head)
        self._sheets.place_over(strips)
        return alone

    def _properties(self) -> dict[str, str]:
        """What the file says of itself, in the words of PDFs."""
        found = {}
        for kind, names in (("core-properties", _CORE), ("extended-properties", {"Application": "Producer"})):
            for part in self._package.related("", kind):
                root = self._package.part(part)
                for element in () if root is None else root:
                    name = names.get(str(element.tag).rpartition("}")[2])
                    text = normalise(element.text or "")
                    if name and text:
                        found[name] = text
        return found


def _parted(elements: list[Element], sections: list[Section]) -> Iterator[tuple[Section, list[Element]]]:
    """The elements of each section: the paragraph that names one is its last."""
    at, part = 0, []
    for element in elements:
        part.append(element)
        if element.find(f"{W}pPr/{W}sectPr") is not None and at < len(sections) - 1:
            yield sections[at], part
            at, part = at + 1, []
    yield sections[at], part
