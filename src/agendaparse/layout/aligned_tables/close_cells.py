"""The cells of a line of figures where its gaps mislead: close columns, dot leaders, and signs that stand apart."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Segment
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.cell_numbers import is_figure, is_numeric
from agendaparse.layout.aligned_tables.chunks import Chunk, ChunkRow
from agendaparse.layout.tables.columns import MINUS_SIGNS, Interval, are_amounts, is_whole_amount, merge_intervals

MIN_LINES = 3  # in which a name starts at the same place after an amount

_LEADERS = regex.compile(r"(?<![. …]) ?(?:(?:\. ?){4,}+|(?:… ?){2,}+[. ]*+)")
_AMOUNT_AND_NAME = regex.compile(r"(\S+) (?=\p{Lu})")  # "11,200 Ashby"


def with_cells_apart(rows: Sequence[ChunkRow]) -> list[ChunkRow]:
    """The lines of a page, with a chunk for each amount and without the dots that lead to one."""
    rows = [_with_chunks(row, _amounts_apart(_without_leaders(row.chunks))) for row in rows]
    edges = Counter(round(parts[1].start) for row in rows for chunk in row.chunks if (parts := _amount_and_name(chunk)))
    if edges.total() < MIN_LINES:
        return rows
    return [_with_chunks(row, _names_apart(row, edges)) if row.numbers else row for row in rows]


def with_signs_attached(
    body: Sequence[ChunkRow], numbers: Sequence[Interval], header: Sequence[ChunkRow]
) -> list[ChunkRow]:
    """Join each figure with a minus or "Cr" at the left of its cell. A dash in a column of its own means nil."""
    pairs = (pair for row in body for pair in pairwise(row.chunks))
    nils = (dash.extent for dash, after in pairs if dash.text in MINUS_SIGNS and not _is_unsigned(after))
    columns = merge_intervals([*numbers, *nils])
    return [_signed(row, columns, header) for row in body]


def _signed(row: ChunkRow, numbers: Sequence[Interval], header: Sequence[ChunkRow]) -> ChunkRow:
    chunks = row.chunks[:2]
    for chunk in row.chunks[2:]:
        before, sign = chunks[-2:]
        is_minus = sign.text in MINUS_SIGNS and not _may_be_nil(sign, before, chunk, numbers, header)
        if (is_minus or sign.text == "Cr") and _is_unsigned(chunk):
            text = f"-{chunk.text}" if is_minus else f"Cr {chunk.text}"
            segment = Segment(text, chunk.segment.box, [*sign.segment.runs, *chunk.segment.runs])
            chunks[-1] = replace(chunk, segment=segment)
        else:
            chunks.append(chunk)
    return _with_chunks(row, chunks)


def _is_unsigned(chunk: Chunk) -> bool:
    return is_figure(chunk.text) and not chunk.text.startswith((*MINUS_SIGNS, "("))


def _may_be_nil(
    dash: Chunk, before: Chunk, figure: Chunk, numbers: Sequence[Interval], header: Sequence[ChunkRow]
) -> bool:
    """Whether a dash may belong to a column that its row does not otherwise fill, or is under a header of its own."""
    if any(before.end < start <= dash.end for start, _ in numbers):
        return True
    names = (name for row in header for name in row.chunks if name.start > before.end)
    return any(name.end < figure.start for name in names)


def _with_chunks(row: ChunkRow, chunks: Iterable[Chunk]) -> ChunkRow:
    return replace(row, chunks=list(chunks))


def _without_leaders(chunks: Sequence[Chunk]) -> Sequence[Chunk]:
    """The chunks of a line without its dot leaders, unless they lead to one plain number, as in a list of contents."""
    if not any(_LEADERS.search(chunk.text) for chunk in chunks):
        return chunks
    parts = [part for chunk in chunks for part in _around_leaders(chunk)]
    figures = [word for part in parts[1:] for word in part.text.split() if is_numeric(word)]
    is_row = len(figures) > 1 or any("," in figure or "£" in figure for figure in figures)
    return parts if is_row else chunks


def _around_leaders(chunk: Chunk) -> list[Chunk]:
    match = _LEADERS.search(chunk.text)
    if match is None:
        return [chunk]
    spans = ((0, match.start()), (match.end(), len(chunk.text)))
    return [chunk.part(start, end) for start, end in spans if start < end]


def _amounts_apart(chunks: Iterable[Chunk]) -> Iterator[Chunk]:
    for chunk in chunks:
        if not chunk.is_plain_text and are_amounts(chunk.text):  # plain text may have lost its alignment
            yield from chunk.words()
        else:
            yield chunk


def _amount_and_name(chunk: Chunk) -> tuple[Chunk, Chunk] | None:
    """The parts of a chunk that may be a figure aligned on the right, and the next column's words on the left."""
    match = _AMOUNT_AND_NAME.match(chunk.text) if not chunk.text[0].isalpha() and not chunk.is_plain_text else None
    if match is None or not is_whole_amount(match[1]):
        return None
    return chunk.part(*match.span(1)), chunk.part(match.end(), len(chunk.text))


def _names_apart(row: ChunkRow, edges: Counter[int]) -> Iterator[Chunk]:
    """Split an amount from the name after it, if other lines have a name after an amount at the same place."""
    for chunk in row.chunks:
        parts = _amount_and_name(chunk)
        if parts and sum(edges[round(parts[1].start) + step] for step in (-1, 0, 1)) >= MIN_LINES:
            yield from parts
        else:
            yield chunk
