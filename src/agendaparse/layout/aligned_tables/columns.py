"""Words of a page as rows of pieces, and the columns in which they stand."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import pairwise
from math import ceil, floor
from statistics import fmean

from agendaparse.document import Box, Line, Run, Segment
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.text_widths import printed_length
from agendaparse.layout.lines import text_of
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tables.columns import is_figure

WIDTH, HEIGHT = 6.0, 12.0  # points of a letter and of a line of plain text, as its reader sets them
LETTER = 0.45  # type sizes that a printed letter is wide, on the mean
LEADING = 1.2  # type sizes from one printed line to the next
LEVEL = 0.58  # lines that words of one row may be set lower than others
HEADING = 3  # lines that a piece of the heading counts for
DEPTH = 0.34  # of the lower of two neighbouring columns: what crosses the white between them may be this much
REACH = 7  # letters that a full cell may push its neighbour aside
ASIDE = 2  # letters that words may stand beside their column
MARK = 5  # letters of a bullet or the letter of a list, at most
BESIDE = 0.35  # type sizes: less white than this between words and a figure is a space

_PIECE = regex.compile(r"\S+(?: \S+)*")
_WORD = regex.compile(r"(?<= )\S")
_LABEL = regex.compile(r"\(?(?:\d{1,4}|[a-zA-Z]{1,3})(?:\.\d+)*[.)]?|[•●▪–-]")
_HEAD = regex.compile(r"(?:19|20)\d\d(?:\s*[-/–]\s*(?:20)?\d\d)?|[£$€]\s*[’']?000s?")  # years and units head columns
_BROKEN = regex.compile(r"(?<=\d) (?=[.,]\d)")  # kerned so far apart that it reads as a space
_CURRENCY = frozenset("£$€")
_WHOLE = regex.compile(  # what no white cuts
    r"\d{1,2}(?:st|nd|rd|th)?\s\p{L}{3,9},?\s(?:19|20)\d\d|\p{L}{3,9}\s(?:19|20)\d\d|(?<![\w.+-])[\w.+-]++@[\w.-]+"
)


@dataclass(frozen=True, slots=True)
class Piece:
    """Words of one line without wide white between them, from one letter of the line to another."""

    start: float
    end: float
    segment: Segment

    @property
    def text(self) -> str:
        """Its words."""
        return self.segment.text

    @property
    def figure(self) -> bool:
        """Whether it is a number or a sum."""
        return is_figure(self.text)

    @property
    def typed(self) -> bool:
        """Whether it is plain text, in which one space may part two columns."""
        return is_on_grid(self.segment)

    @property
    def words(self) -> list[float]:
        """Where its words begin but for the first, those within a date or an address left out."""
        step = (self.end - self.start) / len(self.text)
        whole = [match.span() for match in _WHOLE.finditer(self.text)]
        found = (match.start() for match in _WORD.finditer(self.text))
        return [self.start + at * step for at in found if not any(low < at < high for low, high in whole)]

    def moved(self, top: float) -> Segment:
        """Its words at another height."""
        run, box = self.segment.runs[0], self.segment.box
        box = box._replace(top=top, bottom=top + box.height)
        return Segment(self.text, box, [replace(run, box=box, baseline=box.bottom)])

    def cut(self, at: float) -> tuple[Piece, Piece]:
        """The parts before and behind the word that begins at a letter of the line."""
        return self.parted(round((at - self.start) * len(self.text) / (self.end - self.start)))

    def parted(self, index: int) -> tuple[Piece, Piece]:
        """The parts before and behind the word that begins at one of its characters."""
        at = self.start + index * (self.end - self.start) / len(self.text)
        left, right = self.text[:index].rstrip(), self.text[index:]
        box = self.segment.box
        middle = box.x0 + box.width * index / len(self.text)
        run = self.segment.runs[0]
        return (
            Piece(self.start, at - 1, _segment(run, left, box._replace(x1=middle))),
            Piece(at, self.end, _segment(run, right, box._replace(x0=middle))),
        )


def _segment(run: Run, text: str, box: Box) -> Segment:
    return Segment(text, box, [replace(run, text=text, box=box)])


@dataclass(frozen=True)
class Row:
    """One line: how many lines it stands below the top of the page, its pieces and the runs these are made of."""

    y: float
    pieces: list[Piece]
    line: Line

    @property
    def start(self) -> float:
        """Where the first piece begins."""
        return self.pieces[0].start

    @property
    def end(self) -> float:
        """Where the last piece ends."""
        return self.pieces[-1].end

    @cached_property
    def figures(self) -> list[Piece]:
        """Those of its pieces that may be figures of a table: no number of an item or a list, no years over columns."""
        found = [p for i, p in enumerate(self.pieces) if p.figure and not (i == 0 and _LABEL.fullmatch(p.text))]
        return [] if all(_HEAD.fullmatch(piece.text) for piece in found) else found

    def holds(self, other: Row) -> bool:
        """Whether a line set a little lower stands beside this one."""
        apart = all(p.end < q.start or q.end < p.start for p in self.pieces for q in other.pieces)
        return other.y - self.y < LEVEL and apart

    def with_beside(self, other: Row) -> Row:
        """Both as one row."""
        pieces = sorted((*self.pieces, *other.pieces), key=lambda piece: piece.start)
        return Row(self.y, pieces, Line(self.line.page, [piece.segment for piece in pieces]))


def rows_of(lines: Sequence[Line]) -> list[Row]:
    """The lines of a page, from the top down, as rows of pieces."""
    if not lines:
        return []
    if is_on_grid(lines[0].segments[0]):
        return [Row(round(line.box.top / HEIGHT), pieces, line) for line in lines if (pieces := list(_typed(line)))]
    size = fmean(run.style.size for line in lines for run in line.runs)
    rows: list[Row] = []
    for line in lines:
        held = _with_currency(_printed(line, LETTER * size))
        if held:
            row = Row(line.segments[0].runs[0].baseline / (LEADING * size), held, line)
            rows.append(rows.pop().with_beside(row) if rows and rows[-1].holds(row) else row)
    return rows


def _printed(line: Line, letter: float) -> Iterator[Piece]:
    """The pieces of a line of print: words and figures are apart that stand closer than other columns do."""
    for segment in line.segments:
        runs = segment.runs
        cuts = [i for i, (last, run) in enumerate(pairwise(runs), 1) if _are_two_cells(last, run)]
        for low, high in pairwise([0, *cuts, len(runs)]):
            text = _BROKEN.sub("", text_of(runs[low:high]) if cuts else segment.text)
            if text:
                box = Box.around(run.box for run in runs[low:high]) if cuts else segment.box
                yield Piece(box.x0 / letter, box.x1 / letter, Segment(text, box, runs[low:high]))


def _are_two_cells(left: Run, right: Run) -> bool:
    apart = right.box.x0 - left.box.x1 > BESIDE * right.style.size or right.text.strip() in _CURRENCY
    return apart and (is_figure(left.text) or is_figure(right.text))


def _with_currency(pieces: Iterable[Piece]) -> list[Piece]:
    """The pieces of a line, each sum with its sign, which may stand left in its column or behind the words before."""
    joined: list[Piece] = []
    for piece in pieces:
        if joined and piece.figure and joined[-1].text[-1] in _CURRENCY:
            sign = joined.pop()
            if len(sign.text) > 1:
                words, sign = sign.parted(len(sign.text) - 1)
                joined.append(words)
            runs, box = [*sign.segment.runs, *piece.segment.runs], Box.around((sign.segment.box, piece.segment.box))
            piece = Piece(sign.start, piece.end, Segment(f"{sign.text} {piece.text}", box, runs))
        joined.append(piece)
    return joined


def _typed(line: Line) -> Iterator[Piece]:
    """The pieces of a line of plain text, as long as their words are in print."""
    for run in line.runs:
        for match in _PIECE.finditer(run.text):
            text, x0 = match.group(), run.box.x0 + match.start() * WIDTH
            box = Box(x0, run.box.top, x0 + printed_length(text) * WIDTH, run.box.bottom)
            yield Piece(x0 / WIDTH, x0 / WIDTH + len(text), _segment(run, text, box))


@dataclass(frozen=True, slots=True)
class Columns:
    """Columns of a table: the white between two, from letter to letter, and where the words of each mostly begin."""

    white: tuple[tuple[float, float], ...]
    starts: tuple[float, ...]

    @property
    def count(self) -> int:
        """How many there are."""
        return len(self.starts)

    def at(self, letter: float) -> int:
        """The column in which a letter stands."""
        return sum(end <= letter for _, end in self.white)

    def under(self, head: Piece) -> int:
        """The column that words stand over, which may be wider than what is in it."""
        return sum(start + end <= head.start + head.end for start, end in self.white)

    def below(self, heading: Sequence[Row]) -> Columns:
        """These columns, with the white that the heads leave: they are wider than the figures under them."""
        heads = [piece for row in heading for piece in row.pieces]
        white: list[tuple[float, float]] = []
        for start, end in self.white:
            middle = (start + end) / 2
            begin = max([start, *(head.end for head in heads if head.end <= middle)])
            white.append((begin, min([end, *(head.start for head in heads if head.start >= middle)])))
        return replace(self, white=tuple(white))

    def crossed(self, piece: Piece) -> bool:
        """Whether a piece lies well over the white between two."""
        return any(piece.start < end - 1 and piece.end > end + 1 for _, end in self.white)

    def place(self, row: Row) -> dict[int, list[Piece]]:
        """The pieces of a row by their columns; one that reaches into the next column is cut where its words begin."""
        if row.pieces[0].typed and len(row.pieces) == self.count and not is_mark(row.pieces[0].text):
            return {column: [piece] for column, piece in enumerate(row.pieces)}
        placed: dict[int, list[Piece]] = {}
        pieces = row.pieces[::-1]
        while pieces:
            piece = pieces.pop()
            column = max(self.at(min(piece.start + 1, piece.end - 1)), *placed, 0)
            if column in placed and column + 1 < self.count and not is_mark(placed[column][-1].text):
                column += self.starts[column + 1] - piece.start <= REACH  # white parts it from what stands there
            several = bool(placed or pieces)
            parts = self.cut(piece, column, REACH if several else ASIDE) if piece.typed else None
            if parts is not None:
                piece, rest = parts
                pieces.append(rest)
            elif several and piece.typed:  # pushed aside by a full cell before it
                column = max(self.at((piece.start + piece.end) / 2), column)
            placed.setdefault(column, []).append(piece)
        return placed

    def cut(self, piece: Piece, column: int, reach: int) -> tuple[Piece, Piece] | None:
        """The parts of a piece in a column and in the next, where a word begins near enough to the latter."""
        if column + 1 >= self.count or piece.end <= self.white[column][1] + 1:
            return None
        start = self.starts[column + 1] if piece.typed else sum(self.white[column]) / 2  # figures end at one edge
        near = [word for word in piece.words if abs(word - start) <= reach]
        return piece.cut(min(near, key=lambda word: abs(word - start))) if near else None


def find_columns(
    rows: Sequence[Row], heading: Sequence[Row] = (), known: Sequence[tuple[float, float]] = ()
) -> Columns:
    """The columns that the pieces of these rows stand in.

    Between them is white in nearly all rows; a few pieces may lie across. A piece of the heading makes a column though
    nothing stands under it. Columns that are known already, from one letter of the lines to another, stay whole.
    """
    counted: list[tuple[Piece, int]] = []
    begun = Counter(round(piece.start) for row in (*heading, *rows) for piece in row.pieces[1:])
    profile = [0] * (ceil(max((*(row.end for row in (*heading, *rows)), *(end for _, end in known)), default=0)) + 1)
    if heading:
        body = find_columns(rows, (), known)
        over = [piece for row in heading for piece in row.pieces if not spanned(piece, heading)]
        counted = [(part, HEADING) for piece in over for part in parted(piece, body)]
    for row in rows:
        for last, piece in zip([None, *row.pieces], row.pieces, strict=False):
            bullet = last is not None and is_mark(last.text) and not (known and last.figure)  # a dash may be a figure
            if last is not None and bullet and piece.start - last.end <= REACH:
                for letter in range(ceil(last.end), floor(piece.start)):  # it and its words are one
                    profile[letter] += 1
            else:
                counted.append((piece, 1))
    for piece, weight in counted:
        words = piece.words if piece.typed else []
        near = (sum(begun[round(word) + aside] for aside in range(-ASIDE, ASIDE + 1)) for word in words)
        cut = {round(word) - 1 for word, count in zip(words, near, strict=True) if count > 1}
        for letter in _letters(piece.start, piece.end):
            profile[letter] += weight * (letter not in cut)
    for start, end in known:
        for letter in _letters(start, end):
            profile[letter] += 2 * len(rows)
    white = tuple(_valleys(profile, 0, len(profile)))
    found = Columns(white, ())
    starts: list[Counter[float]] = [Counter() for _ in range(len(white) + 1)]
    for piece, weight in counted:
        if not found.crossed(piece):
            starts[found.at((piece.start + piece.end) / 2)][round(piece.start)] += HEADING if weight == 1 else 1
    return Columns(white, tuple(held.most_common(1)[0][0] if held else 0 for held in starts))


def parted(piece: Piece, columns: Columns) -> list[Piece]:
    """The words over several columns that one space parts, each by itself."""
    column = sum(start <= piece.start + 1 for start, _ in columns.white)  # words begin in the white over figures
    parts = columns.cut(piece, column, REACH) if columns.count else None
    return [parts[0], *parted(parts[1], columns)] if parts is not None else [piece]


def name_each(parts: Sequence[Piece], columns: Columns) -> bool:
    """Whether parts of words that were written in one go stand in the middle of a column each."""
    middles = [(end + start) / 2 for (_, end), (start, _) in pairwise(columns.white)]  # of all but the outer ones
    inner = [part for part in parts if 0 < columns.at((part.start + part.end) / 2) < len(columns.white)]
    return len(inner) > 1 and all(
        min(abs((part.start + part.end) / 2 - middle) for middle in middles) <= ASIDE for part in inner
    )


def spanned(piece: Piece, heading: Sequence[Row]) -> list[Piece]:
    """Pieces of another line of a heading that stand side by side over or under this one; none where fewer than two."""
    for row in heading:
        beside = [other for other in row.pieces if other.start < piece.end and piece.start < other.end]
        if piece not in row.pieces and len(beside) > 1:
            return beside
    return []


def is_mark(text: str) -> bool:
    """Whether words are a bullet, or the letter of a list."""
    label = parse_label(f"{text} X") if len(text) <= MARK else None
    return label is not None and label.kind in ("bullet", "letter", "roman")


def _letters(start: float, end: float) -> range:
    """The letters of a line that words take, at least one: so narrow is a dash in print."""
    middle = int((start + end) / 2)
    return range(min(ceil(start), middle), max(floor(end), middle + 1))


def _valleys(profile: Sequence[int], low: int, high: int) -> Iterator[tuple[int, int]]:
    """Where the profile is deep between two heights, from letter to letter."""
    best: tuple[float, int, int] | None = None
    for at in range(low + 1, high - 1):
        sides = min(max(profile[low:at]), max(profile[at + 1 : high]))
        if sides > 1 and profile[at] <= DEPTH * sides and (not profile[at] or sides > 3):
            best = min(best or (1.0, 0, 0), (profile[at] / sides, -sides, at))
    if best is None:
        return
    begin = end = best[2]
    while begin > low and profile[begin - 1] <= profile[best[2]]:
        begin -= 1
    while end < high - 1 and profile[end + 1] <= profile[best[2]]:
        end += 1
    yield from _valleys(profile, low, begin)
    yield begin, end + 1
    yield from _valleys(profile, end + 1, high)
