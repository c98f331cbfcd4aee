"""Citations are true: the text under each `where` box is the record's text, and no word of a page is lost."""

import unicodedata
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pypdfium2
import pytest
import regex
from pydantic import BaseModel

import agendaparse
from agendaparse.document import Block, Item, Table
from agendaparse.models import Where
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tests.support.corpus import all_pdfs, name_of, parsed

pytestmark = pytest.mark.extended

WORD = regex.compile(r"[^\W_]+")
MARGIN_PT = 2.0  # points around a box
# Fields that hold the document's own words; ISO dates, kinds and other normalised values are not re-read.
VERBATIM = frozenset(
    "name raw title description reference exemption venue text interest who heading label question answer "
    "explanation commentary status_raw due lead partners target actual previous telephone author applicant".split()
)
# Fields that a record inherits from a heading above it. They must occur somewhere in the document.
INHERITED = frozenset({"group"})
# Diagnostics for a value that does not come from the text under its box.
NOT_FROM_PAGE_TEXT = frozenset({"alternative-text-used", "meeting-from-properties", "council-from-text"})


class Pages:
    """The text of a PDF, read again by PDFium."""

    def __init__(self, path: Path) -> None:
        self._document = pypdfium2.PdfDocument(path)
        self._text_pages = [page.get_textpage() for page in self._document]

    def close(self) -> None:
        self._document.close()

    def text(self) -> str:
        return " ".join(text_page.get_text_range() for text_page in self._text_pages)

    def under(self, where: Where) -> str:
        assert where.page is not None
        assert where.bbox is not None
        text_page = self._text_pages[where.page - 1]
        x0, top, x1, bottom = where.bbox
        box = _user_space(text_page.page, x0 - MARGIN_PT, top - MARGIN_PT, x1 + MARGIN_PT, bottom + MARGIN_PT)
        return str(text_page.get_text_bounded(*box))


def _user_space(page: pypdfium2.PdfPage, x0: float, top: float, x1: float, bottom: float) -> tuple[float, ...]:
    """Convert a box to the page's own coordinates (left, bottom, right, top)."""
    left, low, right, high = page.get_bbox()
    return {
        0: (left + x0, high - bottom, left + x1, high - top),
        90: (left + top, low + x0, left + bottom, low + x1),
        180: (right - x1, low + top, right - x0, low + bottom),
        270: (right - bottom, high - x1, right - top, high - x0),
    }[page.get_rotation()]


def records(value: object) -> Iterator[BaseModel]:
    """Yield every cited record inside a value."""
    if isinstance(value, BaseModel):
        if getattr(value, "where", ()):
            yield value
        for name, child in value.__dict__.items():
            if name not in ("where", "diagnostics", "sections"):
                yield from records(child)
    elif isinstance(value, tuple):
        for child in value:
            yield from records(child)


def by_initials(record: BaseModel) -> bool:
    """Whether the cited text names a person only by initials."""
    raw = getattr(record, "raw", None)
    return isinstance(raw, str) and raw.replace(".", "").isupper() and len(raw.replace(".", "")) < 5 and " " not in raw


def alphanumeric(text: str) -> str:
    """Letters and digits only: line breaks, hyphens, spacing and superscripts do not matter."""
    return "".join(WORD.findall(unicodedata.normalize("NFKC", text).casefold()))


@pytest.mark.sample(every=7)
@pytest.mark.parametrize("path", all_pdfs(), ids=name_of)
def test_cited_text_is_under_its_box(path: Path) -> None:
    pack = parsed(path)
    excused = {where for d in pack.diagnostics if d.code in NOT_FROM_PAGE_TEXT for where in d.where}
    pages, wrong, seen = Pages(path), [], 0
    everything = alphanumeric(pages.text())
    try:
        for record in records(pack):
            where = [w for w in record.where if w.bbox is not None and w not in excused]  # type: ignore[attr-defined]
            if not where:
                continue
            printed = alphanumeric(" ".join(pages.under(w) for w in where))
            for name, value in record.__dict__.items():
                if name in INHERITED and isinstance(value, str) and alphanumeric(value) not in everything:
                    wrong.append(f"{type(record).__name__}.{name} {value[:60]!r} is not in the document")
                if name in VERBATIM and isinstance(value, str):
                    # A table without a caption has the title of a heading, which it does not cite.
                    is_table_title = name == "title" and isinstance(record, agendaparse.Table)
                    expected_in = everything if is_table_title else printed
                    seen += 1
                    if name == "name" and by_initials(record):  # the attendance list gives the full name
                        if alphanumeric(value) not in everything:
                            wrong.append(f"{type(record).__name__}.{name} {value[:60]!r} is not in the document")
                        value = record.raw
                    missing = [
                        w for w in WORD.findall(unicodedata.normalize("NFKC", value).casefold()) if w not in expected_in
                    ]
                    if len(missing) > 0.1 * len(WORD.findall(value)):
                        wrong.append(
                            f"{type(record).__name__}.{name} {value[:60]!r}: {missing[:6]} not under {where[:2]}"
                        )
    finally:
        pages.close()
    assert not wrong, f"{len(wrong)} of {seen} values are not under their boxes:\n" + "\n".join(wrong[:20])


@pytest.mark.sample(every=7)
@pytest.mark.parametrize("path", all_pdfs(), ids=name_of)
def test_every_record_is_cited(path: Path) -> None:
    pack = parsed(path)
    assert pack.source.page_count
    for part in (pack.agenda, pack.membership, pack.minutes, pack.reports, pack.rag_tables, pack.work_plans):
        for record in part:
            assert record.where, f"{record!r} has no citation"


@pytest.mark.sample(every=7)
@pytest.mark.parametrize("path", all_pdfs(), ids=name_of)
def test_every_page_is_in_one_section(path: Path) -> None:
    pack = parsed(path)
    pages = [p for s in pack.sections for p in range(s.first_page or 0, (s.last_page or 0) + 1)]
    assert pages == list(range(1, (pack.source.page_count or 0) + 1))


@pytest.mark.sample(every=7)
@pytest.mark.parametrize("path", all_pdfs(), ids=name_of)
def test_no_word_of_a_page_is_lost(path: Path) -> None:
    """Each word PDFium reads on a page is in a block, a table cell, the furniture or the struck-through texts."""
    layout = lay_out_pack(read(path))
    kept: Counter[str] = Counter()
    for page in layout.pages:
        for item in page.items:
            for text in _texts(item):
                kept.update(alphanumeric(text))
        for furniture in page.furniture:
            kept.update(alphanumeric(furniture.text))
    printed: Counter[str] = Counter()
    document = pypdfium2.PdfDocument(path)
    for page in document:
        printed.update(alphanumeric(page.get_textpage().get_text_range()))
    document.close()
    # Letters are counted, not words: layout joins words broken at line ends, PDFium does not.
    lost = printed - kept
    assert lost.total() <= 0.001 * printed.total(), f"lost letters: {lost.most_common(12)} of {printed.total()}"


def _texts(item: Item) -> Iterator[str]:
    if isinstance(item, Table):
        for row in item.rows:
            for cell in row:
                for block in cell.blocks:
                    yield from _texts(block)
    elif isinstance(item, Block):
        yield item.label or ""
        yield item.text
        yield from item.struck


def test_parsing_twice_gives_the_same_answer() -> None:
    path = all_pdfs()[0]
    assert agendaparse.parse(path).to_json() == agendaparse.parse(path).to_json()


@pytest.mark.sample(every=7)
@pytest.mark.parametrize("path", all_pdfs(), ids=name_of)
def test_no_extractor_fails(path: Path) -> None:
    assert [one.message for one in parsed(path).diagnostics if one.code == "extractor-failed"] == []
