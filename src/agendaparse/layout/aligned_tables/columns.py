"""The columns of an aligned table: the valleys in a projection profile of its text."""

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import accumulate, groupby, pairwise
from math import ceil, floor, inf
from operator import attrgetter, itemgetter

from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.layout.aligned_tables.chunks import Chunk, ChunkRow
from agendaparse.layout.aligned_tables.tolerances import ALIGNED_CHARS, PUSHED_CHARS
from agendaparse.layout.tables.columns import Interval

HEADER_WEIGHT = 3  # body lines that a header counts for in the profile
VALLEY_DEPTH = 0.34  # the most text in a gap, as a share of that in the emptier column beside it
MIN_CROSSED_PEAK = 4  # lines in both columns beside a gap that some text crosses
MAX_MARKER = 5  # characters of a bullet or list letter

Weighted = tuple[Chunk, int]
"""A chunk, and the number of lines that it counts for."""


@dataclass(frozen=True, slots=True)
class TableColumns:
    """The columns of a table.

    Attributes:
        gaps: The gap between each pair of columns.
        starts: Where the text of each column usually starts.
    """

    gaps: tuple[Interval, ...]
    starts: tuple[float, ...]

    @property
    def count(self) -> int:
        """The number of columns."""
        return len(self.starts)

    def at(self, position: float) -> int:
        """The column at a position. A gap belongs to the column on its left."""
        return bisect_right(self.gaps, position, key=itemgetter(1))

    def below_header(self, header: Chunk) -> int:
        """The column under the middle of a header, which may be wider than the column's text."""
        return bisect_right(self.gaps, header.start + header.end, key=sum)

    def narrowed_by(self, header: Sequence[ChunkRow]) -> TableColumns:
        """These columns with the gaps that their headers leave."""
        ends = [-inf, *sorted(chunk.end for row in header for chunk in row.chunks)]
        starts = [*sorted(chunk.start for row in header for chunk in row.chunks), inf]
        gaps: list[Interval] = []
        for start, end in self.gaps:
            middle = (start + end) / 2
            left = max(start, ends[bisect_right(ends, middle) - 1])
            gaps.append((left, min(end, starts[bisect_left(starts, middle)])))
        return replace(self, gaps=tuple(gaps))

    def are_crossed_by(self, chunk: Chunk) -> bool:
        """Whether a chunk extends from one column well into the next."""
        column = self.at(chunk.start + 1)
        return column < len(self.gaps) and chunk.end > self.gaps[column][1] + 1

    def assign(self, row: ChunkRow) -> dict[int, list[Chunk]]:
        """The chunks of a row by column. Plain text that runs into the next column is split at a word."""
        if row.is_plain_text and len(row.chunks) == self.count and not is_list_marker(row.chunks[0].text):
            return {column: [chunk] for column, chunk in enumerate(row.chunks)}
        assigned: dict[int, list[Chunk]] = {}
        pending = row.chunks[::-1]
        while pending:
            chunk = pending.pop()
            column = self._next_column(chunk, assigned)
            if chunk.is_plain_text:
                has_neighbours = bool(assigned or pending)
                if parts := self.split(chunk, column, PUSHED_CHARS if has_neighbours else ALIGNED_CHARS):
                    chunk = parts[0]
                    pending.append(parts[1])
                elif has_neighbours:  # a full cell may have pushed it to the right
                    column = max(self.at(chunk.middle), column)
            assigned.setdefault(column, []).append(chunk)
        return assigned

    def _next_column(self, chunk: Chunk, assigned: dict[int, list[Chunk]]) -> int:
        """The column where a chunk starts, or the next one if that is near and this one is already used."""
        column = max(self.at(min(chunk.start + 1, chunk.end - 1)), next(reversed(assigned), 0))
        is_used = column in assigned and not is_list_marker(assigned[column][-1].text)
        if is_used and column + 1 < self.count and self.starts[column + 1] - chunk.start <= PUSHED_CHARS:
            return column + 1
        return column

    def split(self, chunk: Chunk, column: int, tolerance: int) -> tuple[Chunk, Chunk] | None:
        """Split a chunk between a column and the next, if a word starts near enough to the next; else None."""
        if column + 1 >= self.count or chunk.end <= self.gaps[column][1] + 1:
            return None
        edge = self.starts[column + 1] if chunk.is_plain_text else sum(self.gaps[column]) / 2
        near = [start for start in chunk.word_starts if abs(start - edge) <= tolerance]
        return chunk.split_at_position(min(near, key=lambda start: abs(start - edge))) if near else None

    def split_header(self, chunk: Chunk) -> list[Chunk]:
        """The headers of several columns that only single spaces separate."""
        column = bisect_right(self.gaps, chunk.start + 1, key=itemgetter(0))  # a header of numbers starts in the gap
        parts = self.split(chunk, column, PUSHED_CHARS)
        return [parts[0], *self.split_header(parts[1])] if parts is not None else [chunk]

    def are_centred(self, headers: Sequence[Chunk]) -> bool:
        """Whether several headers are each centred on a column. The outer columns have no known centre."""
        if len(headers) < 2:
            return False
        centres = [(left + right) / 2 for (_, left), (right, _) in pairwise(self.gaps)]
        inner = [chunk for chunk in headers if 0 < self.at(chunk.middle) < len(self.gaps)]
        return len(inner) > 1 and all(any(abs(chunk.middle - x) <= ALIGNED_CHARS for x in centres) for chunk in inner)


def find_columns(
    rows: Sequence[ChunkRow], header: Sequence[ChunkRow] = (), known: Sequence[Interval] = ()
) -> TableColumns:
    """The columns of some rows. A gap is empty in nearly all of them.

    Args:
        rows: The lines of the body.
        header: The lines of the header. A header makes a column even if nothing is below it.
        known: Columns of numbers that were found already and must not be split.
    """
    chunks: list[Weighted] = []
    if header:
        body = find_columns(rows, (), known)
        single = (chunk for row in header for chunk in row.chunks if not spanned_headers(chunk, header))
        chunks = [(part, HEADER_WEIGHT) for chunk in single for part in body.split_header(chunk)]
    profile = [0] * (ceil(max((*(row.end for row in (*header, *rows)), *(end for _, end in known)), default=0)) + 1)
    for row in rows:
        chunks.append((row.chunks[0], 1))
        for left, chunk in pairwise(row.chunks):
            if _is_marker_of(left, chunk, among_numbers=bool(known)) and not _has_own_header(left, chunk, header):
                _add(profile, range(ceil(left.end), floor(chunk.start)), 1)  # the space after a bullet is no gap
            else:
                chunks.append((chunk, 1))
    starts = Counter(round(chunk.start) for row in (*header, *rows) for chunk in row.chunks[1:])
    for chunk, weight in chunks:
        _add(profile, _occupied(chunk, starts), weight)
    for column in known:
        _add(profile, _positions(column), 2 * len(rows))
    gaps = tuple(_gaps(profile))
    return TableColumns(gaps, _usual_starts(TableColumns(gaps, ()), chunks))


def _add(profile: list[int], positions: Sequence[int], weight: int) -> None:
    for position in positions:
        profile[position] += weight


def _is_marker_of(left: Chunk, chunk: Chunk, *, among_numbers: bool) -> bool:
    """Whether a chunk is a list item with its marker on its left. Among numbers, a dash means nil."""
    if chunk.start - left.end > PUSHED_CHARS or (among_numbers and left.is_numeric):
        return False
    return is_list_marker(left.text)


def _has_own_header(symbol: Chunk, text: Chunk, header: Sequence[ChunkRow]) -> bool:
    """Whether a symbol is under a header that does not reach the text beside it, as "●" under "Status" is."""
    return any(chunk.overlaps(symbol) and chunk.end < text.start for row in header for chunk in row.chunks)


def _occupied(chunk: Chunk, starts: Counter[int]) -> Sequence[int]:
    """The positions that a chunk fills, without any space before a word that starts where other chunks do."""
    if not chunk.is_plain_text:
        return _positions(chunk.extent)
    offsets = range(-ALIGNED_CHARS, ALIGNED_CHARS + 1)
    is_list_item = is_list_marker(chunk.text.partition(" ")[0])
    words = chunk.word_starts[1:] if is_list_item else chunk.word_starts  # the space after a bullet is no gap
    own_start = round(chunk.start)  # the other chunks there are in its column, as for the initial of "J Cox"
    spaces = {
        word - 1 for word in map(round, words) if sum(starts[word + n] for n in offsets if word + n != own_start) > 1
    }
    return [position for position in _positions(chunk.extent) if position not in spaces]


def _positions(extent: Interval) -> range:
    """The whole character positions in an extent; at least one, because a printed dash is narrower."""
    start, end = extent
    middle = int((start + end) / 2)
    return range(min(ceil(start), middle), max(floor(end), middle + 1))


def _usual_starts(columns: TableColumns, chunks: Sequence[Weighted]) -> tuple[float, ...]:
    """The commonest start of the chunks in each column. Here the body counts for more than the header."""
    starts: list[Counter[float]] = [Counter() for _ in range(len(columns.gaps) + 1)]
    for chunk, weight in chunks:
        if not columns.are_crossed_by(chunk):
            starts[columns.at(chunk.middle)][round(chunk.start)] += HEADER_WEIGHT if weight == 1 else 1
    return tuple(counts.most_common(1)[0][0] if counts else 0 for counts in starts)


def _gaps(profile: Sequence[int]) -> Iterator[tuple[int, int]]:
    """All valleys of a profile. The empty ones are found in one pass, so that a wide table takes linear time."""
    low = position = 0
    empty: tuple[int, int] | None = None  # the first empty stretch since a peak
    has_peak = False
    for is_filled, group in groupby(profile, bool):
        heights = list(group)
        if max(heights) > 1:
            if empty:
                yield from _valleys(profile, low, empty[0])
                yield empty
                low = empty[1]
            empty = None
            has_peak = True
        elif has_peak and not is_filled and empty is None:
            empty = position, position + len(heights)
        position += len(heights)
    yield from _valleys(profile, low, len(profile))


def _valleys(profile: Sequence[int], low: int, high: int) -> Iterator[tuple[int, int]]:
    """The valleys of a profile between two positions: the deepest, then recursively those on each side."""
    deepest = _deepest(profile, low, high)
    if deepest is None:
        return
    start = end = deepest
    while start > low and profile[start - 1] <= profile[deepest]:
        start -= 1
    while end < high - 1 and profile[end + 1] <= profile[deepest]:
        end += 1
    yield from _valleys(profile, low, start)
    yield start, end + 1
    yield from _valleys(profile, end + 1, high)


def _deepest(profile: Sequence[int], low: int, high: int) -> int | None:
    """The position that is lowest relative to the peaks on both sides, if any is low enough to be a gap."""
    heights = profile[low:high]
    left_peaks = list(accumulate(heights, max))
    right_peaks = list(accumulate(reversed(heights), max))[::-1]
    candidates = []
    for n in range(1, len(heights) - 1):
        peak = min(left_peaks[n - 1], right_peaks[n + 1])
        if peak > 1 and heights[n] <= VALLEY_DEPTH * peak and (not heights[n] or peak >= MIN_CROSSED_PEAK):
            candidates.append((heights[n] / peak, -peak, low + n))
    return min(candidates)[2] if candidates else None


def spanned_headers(chunk: Chunk, header: Sequence[ChunkRow]) -> list[Chunk]:
    """The two or more chunks on another header line that a chunk spans; empty if there are fewer."""
    for row in header:
        first = bisect_right(row.chunks, chunk.start, key=attrgetter("end"))
        spanned = row.chunks[first : bisect_left(row.chunks, chunk.end, key=attrgetter("start"))]
        if len(spanned) > 1 and chunk not in row.chunks:
            return spanned
    return []


def repeated_groups(row: ChunkRow, below: ChunkRow) -> dict[int, Sequence[Chunk]]:
    """The headers that recur under several chunks of a row, by the chunk's index: "Budget", "Spent" under each year.

    Other headers may come before and after these groups. Empty unless each group is under exactly one chunk.
    """
    found: dict[int, Sequence[Chunk]] = {}
    for group in _repeats(below.chunks):
        above = [n for n, chunk in enumerate(row.chunks) if group[0].start <= chunk.middle <= group[-1].end]
        if len(above) != 1:
            return {}
        found[above[0]] = group
    are_different = len({row.chunks[n].text for n in found}) > 1  # unlike "Revised" above each "budget"
    return found if are_different else {}


def _repeats(chunks: Sequence[Chunk]) -> Iterator[Sequence[Chunk]]:
    """The chunks from the first text that recurs up to its recurrence, and each copy of them that directly follows."""
    names = [chunk.text for chunk in chunks]
    counts = Counter(names)
    start = next((n for n, name in enumerate(names) if counts[name] > 1), None)
    if start is None:
        return
    group = names[start : names.index(names[start], start + 1)]
    while len(group) > 1 and names[start : start + len(group)] == group:  # a row of units shows no groups
        yield chunks[start : start + len(group)]
        start += len(group)


def is_list_marker(text: str) -> bool:
    """Whether a text is a bullet or the letter of a list item."""
    label = parse_label(f"{text} X") if len(text) <= MAX_MARKER else None
    return label is not None and label.kind in ("bullet", "letter", "roman")
