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
from agendaparse.grammar.reports.markings import marks_margin
from agendaparse.grammar.text import normalise
from agendaparse.readers.invisible import report_invisible
from agendaparse.readers.source import HEAD_SIZE, Source, decode, decode_page, identify
from agendaparse.readers.word.backgrounds import Backgrounds
from agendaparse.readers.word.embedded import from_items, paragraph
from agendaparse.readers.word.lines import PageStrip
from agendaparse.readers.word.markup import VML, R, W, attribute_of, children_of
from agendaparse.readers.word.numbering import Numbering
from agendaparse.readers.word.package import Package, ResourceBudget
from agendaparse.readers.word.pages import PageBuilder
from agendaparse.readers.word.pictures import pictured_tables
from agendaparse.readers.word.runs import RunReader
from agendaparse.readers.word.sections import PageSection, sections_of
from agendaparse.readers.word.shapes import VML_SHAPES, is_hidden
from agendaparse.readers.word.story import Story
from agendaparse.readers.word.styles import Styles

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"

MAX_PROBLEMS = 20  # the most diagnostics about one file
CHUNK_COST = 50  # paragraphs that an embedded file counts as, so that empty ones are limited too

_CORE = {"title": "Title", "creator": "Author", "subject": "Subject", "keywords": "Keywords"}


def read_word(source: Source) -> Document:
    """Read a Word file.

    Args:
        source: What to read.

    Returns:
        The document, with a page for each manual page break. Pages grow to fit their text and are never cited.

    Raises:
        DamagedError: Its text cannot be read.
        TooLargeError: It exceeds one of the limits.
    """
    document = Document(source.name, source.sha256, MEDIA_TYPE, cited=False)
    budget = ResourceBudget(source.called)
    with source.stream() as stream:
        package = Package(stream, budget)
        _WordReader(package).read(document)
        document.notes += islice(pictured_tables(package), MAX_PROBLEMS)
    document.notes += [Notice("content-not-read", problem) for problem in islice(budget.problems, MAX_PROBLEMS)]
    report_invisible(document, budget.invisible, (run.text for page in document.pages for run in page.runs))
    return document


class _WordReader:
    """Reads one open file, which is embedded in `depth` others."""

    def __init__(self, package: Package, depth: int = 0) -> None:
        self._package = package
        self._depth = depth
        self._styles = Styles(self._related_part("styles"), self._related_part("theme"))
        self._numbering = Numbering(self._related_part("numbering"), self._styles)
        self._backgrounds = Backgrounds(package, self._styles)
        self._pages = PageBuilder()
        self._header_cache: dict[str | None, list[str]] = {}
        self._watermark_cache: dict[str | None, list[str]] = {}

    def read(self, document: Document) -> None:
        """Fill a document with the pages, tags, headers and properties of the file."""
        body = self._package.body().find(f"{W}body")
        elements = list(children_of(body)) if body is not None else []
        relations = self._package.relations(self._package.main)
        sections = sections_of(body, relations) if body is not None else [PageSection()]
        story = self._story(self._package.main)
        root_tag = Tag("Document")
        builder = self._pages
        first_pages: list[int] = []
        for section, part in _by_section(elements, sections):
            builder.begin(section)
            first_pages.append(len(builder.pages))
            builder.append(story.strips(part, section.left, section.right, root_tag))
        builder.append(self._notes(story.runs, sections[-1], root_tag))
        ends = [*first_pages[1:], len(builder.pages) + 1]
        single_page = self._add_letterhead(sections[0], root_tag)
        furniture = [
            line
            for section, first, end in zip(sections, first_pages, ends, strict=False)
            for line in self._headers_and_footers(section, range(first, end), sections[0].headers.get("first"))
            if not (single_page and line.kind == "running_head")
        ]
        document.pages = builder.pages
        if not any(page.runs for page in builder.pages):
            document.notes.append(Notice("no-text-layer", "The file has no text, and pictures in it are not read."))
            document.text_layer = "none"
        document.tags = [root_tag]
        document.furniture = furniture
        document.language = self._styles.language
        document.properties = self._properties()

    def _related_part(self, kind: str) -> Element | None:
        names = self._package.related(self._package.main, kind)
        return self._package.part(names[0]) if names else None

    def _story(self, part: str) -> Story:
        return Story(RunReader(self._styles, self._numbering, self._package, part), self._chunk, self._backgrounds)

    def _chunk(self, story: Story, chunk: Element, left: float, right: float, tag: Tag) -> Iterator[PageStrip]:
        """Lay out an embedded file (`w:altChunk`), which Word merges into the text when it opens the document."""
        budget = self._package.budget
        _, name = self._package.relations(story.runs.part).get(chunk.get(R + "id") or "", ("", ""))
        data = self._package.content(name) or b""
        budget.spend(CHUNK_COST, limits.MAX_PARAGRAPHS, "paragraphs")
        kind = identify(data[:HEAD_SIZE])
        if kind == "application/zip" and self._depth >= limits.MAX_EMBEDDING_DEPTH:
            budget.report(f"Word files are embedded more than {limits.MAX_EMBEDDING_DEPTH} deep; those were not read.")
        elif kind == "application/zip":
            yield from self._embedded_document(data, name, PageSection(left=left, right=right), tag)
        elif kind == "text/html":
            from agendaparse.readers.html.reader import read_html  # slow to load and seldom needed

            page = read_html(decode_page(data, budget.name) or "")
            budget.invisible += ["word" for note in page.notes if note.code == "invisible-text-removed"]  # at least one
            if page.pages:
                budget.report(f"The embedded page {name} has no paragraphs and was not read.")
            yield from story.strips(from_items(page.items), left, right, tag)
        elif kind.startswith("text/"):
            yield from story.strips(map(paragraph, (decode(data) or "").splitlines()), left, right, tag)
        else:
            budget.report(f"The embedded file {name} ({kind}) was not read.")

    def _embedded_document(self, data: bytes, name: str, section: PageSection, tag: Tag) -> Iterator[PageStrip]:
        """Lay out the body and the notes of an embedded Word file, which has its own styles and lists."""
        try:
            package = Package(BytesIO(data), self._package.budget)
            body = package.body().iterfind(f"{W}body")
        except TooLargeError:
            raise
        except DamagedError:
            self._package.budget.report(f"The embedded file {name} is damaged and was not read.")
            return
        reader = _WordReader(package, self._depth + 1)
        story = reader._story(package.main)
        yield from story.strips(chain.from_iterable(map(children_of, body)), section.left, section.right, tag)
        yield from reader._notes(story.runs, section, tag)

    def _notes(self, runs: RunReader, section: PageSection, root_tag: Tag) -> Iterator[PageStrip]:
        """Lay out footnotes and endnotes, in the order of their references."""
        found: dict[str, tuple[dict[str, Element], Story]] = {}
        for number, (kind, name) in enumerate(runs.notes, 1):
            if kind not in found:
                part = next(iter(self._package.related(self._package.main, f"{kind}s")), "")
                root = self._package.part(part)
                notes = (
                    {} if root is None else {attribute_of(note, "id") or "": note for note in root.iter(f"{W}{kind}")}
                )
                found[kind] = notes, self._story(part)
            notes, story = found[kind]
            if name in notes and number not in runs.unseen_notes:
                story.runs.note = number
                yield from story.strips(children_of(notes.pop(name)), section.left, section.right, root_tag)

    def _headers_and_footers(self, section: PageSection, pages: range, letterhead: str | None) -> Iterator[Furniture]:
        """The headers, footers and watermarks of the pages of a section. The part `letterhead` is read as text."""
        kinds: tuple[tuple[FurnitureKind, dict[str, str]], ...] = (
            ("running_head", section.headers),
            ("running_foot", section.footers),
        )
        box = Box(section.left, 0.0, section.right, 0.0)
        for kind, parts in kinds:
            lines = [(kind, text) for text in self._header_lines(parts.get("default"), section)]
            first = parts.get("first")
            if first != letterhead:  # other words would be misplaced, because our pages are not Word's
                lines += [(kind, text) for text in self._header_lines(first, section) if marks_margin(text)]
            lines += [("watermark", text) for text in self._watermarks(parts.get("default")) or self._watermarks(first)]
            self._package.budget.spend(len(lines) * len(pages), limits.MAX_PARAGRAPHS, "lines of headers and footers")
            yield from (Furniture(own_kind, text, page, box) for own_kind, text in lines for page in pages)

    def _watermarks(self, part: str | None) -> list[str]:
        """The watermarks in a header, found once. Word stores their text in an attribute of a shape."""
        if part not in self._watermark_cache:
            root = self._package.part(part) if part else None
            paths = () if root is None else islice(root.iter(f"{VML}textpath"), limits.MAX_HEADER_LINES)
            shown = (path for path in paths if not any(map(is_hidden, path.iterancestors(*VML_SHAPES))))
            self._watermark_cache[part] = [text for path in shown if (text := normalise(path.get("string") or ""))]
        return self._watermark_cache[part]

    def _header_lines(self, part: str | None, section: PageSection) -> list[str]:
        """The text of a header or footer, laid out once however many sections share it."""
        if part not in self._header_cache:
            strips = self._header_strips(part, section, Tag("Document"))
            lines = [text for strip in strips if (text := normalise(" ".join(run.text for run in strip.runs)))]
            if len(lines) > limits.MAX_HEADER_LINES:
                self._package.budget.report(f"Only the first {limits.MAX_HEADER_LINES} lines of {part} were read.")
            self._header_cache[part] = lines[: limits.MAX_HEADER_LINES]
        return self._header_cache[part]

    def _header_strips(self, part: str | None, section: PageSection, tag: Tag) -> Iterator[PageStrip]:
        root = self._package.part(part) if part else None
        if part and root is not None:
            yield from self._story(part).strips(children_of(root), section.left, section.right, tag)

    def _add_letterhead(self, section: PageSection, root_tag: Tag) -> bool:
        """Add a header that only the first page has to its text. Return whether the file has only that page."""
        single_page = self._pages.fits_one_page
        part = section.headers.get("first") or (section.headers.get("default") if single_page else None)
        head = Tag("Div")
        strips = list(self._header_strips(part, section, head))
        root_tag.children.insert(0, head)
        self._pages.prepend(strips)
        return single_page

    def _properties(self) -> dict[str, str]:
        """The file's metadata, under the keys that PDFs use."""
        found = {}
        for kind, names in (("core-properties", _CORE), ("extended-properties", {"Application": "Producer"})):
            for part in self._package.related("", kind):
                root = self._package.part(part)
                if root is None:
                    continue
                for element in root:
                    name = names.get(str(element.tag).rpartition("}")[2])
                    text = normalise(element.text or "")
                    if name and text:
                        found[name] = text
        return found


def _by_section(elements: list[Element], sections: list[PageSection]) -> Iterator[tuple[PageSection, list[Element]]]:
    """Group elements by section. A paragraph with section properties is the last of its section."""
    index = 0
    part = []
    for element in elements:
        part.append(element)
        if element.find(f"{W}pPr/{W}sectPr") is not None and index < len(sections) - 1:
            yield sections[index], part
            index += 1
            part = []
    yield sections[index], part
