"""Cut the text of a pack into chunks for search and retrieval."""

import sys
import uuid
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby, takewhile
from typing import NamedTuple

from agendaparse.errors import UsageError
from agendaparse.exporters.full_text.passages import Passage, evidence_of_rows, passages_of
from agendaparse.grammar.label_ends import ends_with_colon
from agendaparse.grammar.sentences import sentences
from agendaparse.models import AgendaPack, SectionBlock, TextChunk, Where
from agendaparse.models.chunk import MAX_CHARS
from agendaparse.models.common import line_columns
from agendaparse.models.navigation import file_of

MIN_FILL = 0.25  # share of `max_chars` from which a heading or a sentence starts a new chunk
MAX_HEADER = 0.5  # share of `max_chars` that a table's header may take and still be repeated
_ID_NAMESPACE = uuid.uuid5(uuid.NAMESPACE_URL, "agendaparse:chunk")


class _Span(NamedTuple):
    """Text that is not divided further: a block, part of a long block, or some rows of a table."""

    text: str
    where: Sequence[Where]
    headings: tuple[str, ...]
    is_heading: bool
    is_exempt: bool

    @property
    def introduces(self) -> bool:
        """Whether it belongs with the text after it: a heading, or "RESOLVED that:"."""
        return self.is_heading or ends_with_colon(self.text)


def chunks_of(
    pack: AgendaPack, max_chars: float = MAX_CHARS, passages: Iterable[Passage] | None = None
) -> list[TextChunk]:
    """Cut a pack into chunks; see `AgendaPack.chunks`.

    Args:
        pack: The pack.
        max_chars: Length of the longest chunk.
        passages: The passages to cut, if not all those of the pack.
    """
    if not max_chars >= 1:
        raise UsageError(f"max_chars must be positive, not {max_chars}.", remedy=f"The default is {MAX_CHARS}.")
    limit = int(min(max_chars, sys.maxsize))
    chunks = []
    seen: Counter[str] = Counter()
    for passage in passages_of(pack) if passages is None else passages:
        runs = groupby(_spans(passage, limit), lambda span: span.is_exempt)  # a minute may be closed part-way
        for spans in (spans for _, run in runs for spans in _group_spans(run, limit)):
            text = "\n\n".join(span.text for span in spans)
            metadata = _metadata(pack, passage, spans)
            key = f"{pack.source.sha256}\n{passage.section_index}\n{metadata['first_page']}\n{text}"
            seen[key] += 1
            name = f"{seen[key]}\n{key}"
            chunks.append(TextChunk(text, {"id": str(uuid.uuid5(_ID_NAMESPACE, name)), **metadata}))
    return chunks


def _spans(passage: Passage, max_chars: int) -> Iterator[_Span]:
    for block, headings in passage.with_headings():
        if block.table is not None:
            yield from (
                _Span(text, where, headings, False, block.exempt) for text, where in _table_parts(block, max_chars)
            )
        else:
            parts = _split(block.full_text, max_chars)
            yield from (_Span(text, block.where, headings, block.kind == "heading", block.exempt) for text in parts)
        for note in _split(block.correction_note or "", max_chars):
            yield _Span(note, block.where, headings, False, block.exempt)


def _split(text: str, limit: int) -> Iterator[str]:
    """Divide a text into parts of at most `limit` characters, after a sentence if possible, else after a word."""
    start = 0
    breaks = [offset for offset, _ in sentences(text)] if len(text) > limit else []
    while len(text) - start > limit:
        window = text[start : start + limit + 1]
        length = breaks[bisect_right(breaks, start + limit + 1) - 1] - start
        if length < max(MIN_FILL * limit, 1):
            length = window.rfind("; ", limit // 2) + 1 or window.rfind(" ") + 1 or limit
        if part := window[:length].strip():
            yield part
        start += length
    if rest := text[start:].strip():
        yield rest


def _table_parts(block: SectionBlock, limit: int) -> Iterator[tuple[str, Sequence[Where]]]:
    """Divide a table between its rows, and start each part with the header row."""
    table = block.table
    assert table is not None
    header = " | ".join(table.columns)
    repeated = [header] if header and table.rows and len(header) < MAX_HEADER * limit else []
    for text in (table.title, table.notes, None if repeated else header):
        yield from ((part, block.where[:1]) for part in _split(text or "", limit))
    available = limit - (len(header) + 1 if repeated else 0)
    lines: list[str] = []
    length = first_row = last_row = 0
    for row, cells in enumerate(table.rows):
        for line in _split(" | ".join(cells), available):
            if lines and length + len(line) > available:
                yield "\n".join([*repeated, *lines]), evidence_of_rows(block, first_row, last_row + 1)
                lines = []
                length = 0
                first_row = row
            lines.append(line)
            length += len(line) + 1
            last_row = row
    if lines:
        yield "\n".join([*repeated, *lines]), evidence_of_rows(block, first_row, last_row + 1)


def _group_spans(spans: Iterable[_Span], max_chars: int) -> Iterator[list[_Span]]:
    """Fill chunks with spans. A heading or an introduction is kept with the text after it whenever both fit."""
    group: list[_Span] = []
    length = 0
    for span in spans:
        new_topic = span.is_heading and group and not group[-1].is_heading and length >= MIN_FILL * max_chars
        if group and (new_topic or length + len(span.text) > max_chars):
            carried = list(takewhile(lambda earlier: earlier.introduces, reversed(group)))[::-1]
            if len(carried) == len(group) or _length(carried) + len(span.text) > max_chars:
                carried = []
            yield group[: len(group) - len(carried)]
            group = carried
            length = _length(carried)
        group.append(span)
        length += _length([span])
    if group:
        yield group


def _length(spans: Sequence[_Span]) -> int:
    """Total length of the spans, with the empty line after each."""
    return sum(len(span.text) + 2 for span in spans)


def _metadata(pack: AgendaPack, passage: Passage, spans: Sequence[_Span]) -> dict[str, str | int | None]:
    places = [place for span in spans for place in span.where]
    pages = [place.page for place in places if place.page is not None]
    return {
        "council": passage.council,
        "committee": passage.committee,
        "date": passage.date.isoformat() if passage.date else None,
        "item_number": passage.item_number,
        "item_title": passage.item_title,
        "section_kind": passage.section.kind,
        "section_title": passage.section.title,
        "heading_path": " > ".join(_common_headings(spans)) or None,
        "first_page": min(pages, default=None),
        "last_page": max(pages, default=None),
        "printed_page": min(places, key=lambda place: place.page or 0).label if places else None,
        "file": file_of(passage.section) or pack.source.name,
        "sha256": pack.source.sha256,
        **line_columns(places),
        "exempt": spans[0].is_exempt,
    }


def _common_headings(spans: Sequence[_Span]) -> list[str]:
    """The headings that all the body text of a chunk is under."""
    paths = [span.headings for span in spans if not span.is_heading] or [spans[0].headings]
    return [level[0] for level in takewhile(lambda level: len(set(level)) == 1, zip(*paths, strict=False))]
