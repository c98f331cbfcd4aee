"""Group runs into lines by their baseline, and split each line into segments at wide gaps.

Tolerances are in ems (multiples of the font size) unless their name ends in `_PT`.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from itertools import pairwise
from operator import attrgetter
from statistics import median_low

from agendaparse.document import Box, Line, Run, Segment
from agendaparse.grammar.text import SOFT_HYPHENS, SUPERSCRIPT_DIGITS, normalise
from agendaparse.layout.labels import is_label
from agendaparse.utils.grouping import group_consecutive

SAME_BASELINE = 0.25  # a bold number and its text may differ by a point
ROWS_TRIED = 3  # a run can only share a baseline with the last few rows

SMALL_SHARE = 0.8  # a run below this share of its neighbour's size may be a superscript
SMALL_ORDINAL_SHARE = 0.96  # browsers set "st" and "th" only a little smaller than their line
MIN_RISE_PT = 0.5  # of a superscript above its line
MAX_RISE = 0.6  # in font sizes
MAX_SUPERSCRIPT_GAP = 0.4  # between a superscript and the word before it
MAX_FOOTNOTE_GAP = 0.8  # in font sizes, between a footnote's number and its first word
MAX_FOOTNOTE_OVERLAP_PT = 1.0

WORD_GAP = 0.17  # a wider gap between runs is a space
SUPERSCRIPT_WORD_GAP = 0.35
SPACE_WIDTH = 0.25
WIDE_GAP = 1.25  # a wider gap ends a segment: it is a tab or a column
MIN_EM_PT = 6.0  # gaps in smaller type are measured as if it had this size
TAB_GAP = 0.45  # a gap this wide ends a segment if another line has a tab stop there
TAB_GAP_SPACES = 1.5  # the same in word spaces, for a line that is drawn word by word
AT_TAB_STOP_PT = 1.0  # how far from a tab stop a run may start
EVEN_PT = 1.5  # how much equal gaps may differ
EVEN_SHARE = 0.4  # the same, as a share of the usual gap

_ORDINAL_SUFFIXES = frozenset(("st", "nd", "rd", "th"))
_SINGLE_WORD = re.compile(r"(?:\W )?\S+")  # with an optional bullet
_left_edge = attrgetter("box.x0")
_baseline_then_left_edge = attrgetter("baseline", "box.x0")

_CLOSING_MARKS = frozenset(mark + space for mark in ".,;:)" for space in ("", " "))


def lines_of(runs: Iterable[Run], page: int) -> list[Line]:
    """Group runs into lines, from the top of the page down.

    Args:
        runs: Runs of one page, in any order. Those rotated by 90 or 270 degrees are skipped.
        page: Their PDF page.
    """
    lines = []
    tab_stops: set[int] = set()
    for row in rows_of(runs):
        segments = [_segment(row)] if len(row) == 1 else segments_of(row)
        lines.append(Line(page, segments))
        if len(segments) > 1:
            tab_stops.update([round(segment.box.x0) for segment in segments[1:]])
    if tab_stops:
        for line in lines:
            line.segments = [part for segment in line.segments for part in _split_at_tab_stops(segment, tab_stops)]
        _join_justified_words(lines)
    return lines


def rows_of(runs: Iterable[Run]) -> list[list[Run]]:
    """Group horizontal runs by baseline. Superscripts and subscripts join the row that they belong to."""
    horizontal = [run for run in runs if run.rotation in (0, 180)]
    if len(horizontal) < 2:
        return [horizontal] if horizontal else []
    horizontal.sort(key=_baseline_then_left_edge)
    sizes = {run.style.size for run in horizontal}
    rows, small = _group_by_baseline(horizontal, max(sizes))
    if min(sizes) > SMALL_ORDINAL_SHARE * max(sizes):  # one size of type has no superscripts
        return rows
    rows, superscripts = _separate_superscript_rows(rows)
    for run in (*small, *superscripts):
        _add_to_nearest_row(run, rows)
    return rows


def _group_by_baseline(runs: Sequence[Run], largest_size: float) -> tuple[list[list[Run]], list[Run]]:
    """Return the rows of sorted runs, and the small runs that are just below the baseline of a row."""
    rows = [[runs[0]]]
    small: list[Run] = []
    for run in runs[1:]:
        first = rows[-1][0]
        drop = run.baseline - first.baseline
        if drop == 0 and run.rotation == first.rotation:
            rows[-1].append(run)
        elif drop > SAME_BASELINE * largest_size or (row := _row_for(run, rows)) is None:
            rows.append([run])
        elif run.baseline - row[0].baseline > MIN_RISE_PT and _is_smaller(run, row[0]):
            small.append(run)
        else:
            row.append(run)
    return rows, small


def _row_for(run: Run, rows: list[list[Run]]) -> list[Run] | None:
    """The row whose baseline a run shares. A row has the baseline of its first run."""
    for row in reversed(rows[-ROWS_TRIED:]):
        first = row[0]
        drop = run.baseline - first.baseline
        if drop > SAME_BASELINE * max(first.style.size, run.style.size) or first.rotation != run.rotation:
            continue
        if not (drop > MIN_RISE_PT and _is_smaller(first, run)):  # a superscript is not the start of this row
            return row
    return None


def _separate_superscript_rows(rows: list[list[Run]]) -> tuple[list[list[Run]], list[Run]]:
    """Return the rows of text, and the runs of rows that only hold the superscripts of the next row."""
    text_rows: list[list[Run]] = []
    superscripts: list[Run] = []
    for row, below in pairwise(rows):
        if _is_smaller(row[0], below[0]) and _are_superscripts_of(row, below):
            superscripts.extend(row)
        else:
            text_rows.append(row)
    return [*text_rows, rows[-1]], superscripts


def _are_superscripts_of(row: list[Run], below: list[Run]) -> bool:
    """Whether every run of `row` is small, and is just above and beside a run of the row below."""
    if not 0 < below[0].baseline - row[0].baseline < MAX_RISE * below[0].style.size:
        return False
    first = min(below, key=_left_edge)
    gap = first.box.x0 - row[0].box.x1
    is_footnote_number = len(row) == 1 and -MAX_FOOTNOTE_OVERLAP_PT < gap < MAX_FOOTNOTE_GAP * first.style.size

    def follows_a_word(run: Run) -> bool:
        return any(abs(run.box.x0 - word.box.x1) < MAX_SUPERSCRIPT_GAP * word.style.size for word in below)

    return all(_is_smaller(run, below[0]) and (is_footnote_number or follows_a_word(run)) for run in row)


def _is_smaller(run: Run, other: Run) -> bool:
    """Whether a run is small enough to be a superscript or subscript of another."""
    share = run.style.size / (other.style.size or 1.0)
    return share < SMALL_SHARE or (share < SMALL_ORDINAL_SHARE and run.text.strip().casefold() in _ORDINAL_SUFFIXES)


def _add_to_nearest_row(run: Run, rows: list[list[Run]]) -> None:
    nearest = min(rows, key=lambda row: abs(row[0].baseline - run.baseline))
    run.superscript = run.baseline < nearest[0].baseline - MIN_RISE_PT
    nearest.append(run)


def segments_of(runs: list[Run]) -> list[Segment]:
    """Sort the runs of one line from left to right, and split them at wide gaps."""
    runs.sort(key=_left_edge)
    starts = [
        index
        for index, (last, run) in enumerate(pairwise(runs), 1)
        if (gap := run.box.x0 - last.box.x1) > WIDE_GAP * MIN_EM_PT and gap > WIDE_GAP * run.style.size
    ]
    if starts and (space := _word_space(runs)):
        starts = [index for index in starts if runs[index].box.x0 - runs[index - 1].box.x1 > space + EVEN_PT]
    return _segments_from(runs, starts) if runs else []


def _split_at_tab_stops(segment: Segment, tab_stops: set[int]) -> list[Segment]:
    """Split a segment where a run starts at a tab stop: a full column leaves only a small gap before the next."""
    runs = segment.runs
    if len(runs) == 1:
        return [segment]
    gaps = [
        (index, run, gap)
        for index, (last, run) in enumerate(pairwise(runs), 1)
        if ((gap := run.box.x0 - last.box.x1) > TAB_GAP * run.style.size or run.starts_column)
        and not tab_stops.isdisjoint(round(run.box.x0 + shift) for shift in (0, -AT_TAB_STOP_PT, AT_TAB_STOP_PT))
    ]
    min_gap = TAB_GAP_SPACES * _word_space(runs) if gaps else 0.0
    starts = [index for index, run, gap in gaps if run.starts_column or gap > min_gap]
    return _segments_from(runs, starts) if starts else [segment]


def _word_space(runs: Sequence[Run]) -> float:
    """The usual gap in points in a line that is drawn word by word, or 0. Justification may have widened it."""
    if len(runs) < 3 or 4 * sum(" " in run.text.strip() for run in runs) > len(runs):
        return 0.0
    gaps = [run.box.x0 - last.box.x1 for last, run in pairwise(runs)]
    usual = median_low(gaps)
    even = sum(abs(gap - usual) <= max(EVEN_PT, EVEN_SHARE * usual) for gap in gaps)
    return usual if 2 * even > len(gaps) and usual <= WIDE_GAP * runs[0].style.size else 0.0


def _join_justified_words(lines: Sequence[Line]) -> None:
    """Join segments that are only words spread to the right margin, as happens before a manual line break."""
    margin = max(line.segments[-1].box.x1 for line in lines) - EVEN_PT
    full = [line for line in lines if len(line.segments) > 1 and line.segments[-1].box.x1 > margin]
    for line in full:  # names in a list with commas are not columns
        if len(line.segments) > 2 and all(segment.text.endswith(",") for segment in line.segments[:-1]):
            line.segments = [_segment(list(line.runs))]
    of_words = [line for line in full if all(_SINGLE_WORD.fullmatch(segment.text) for segment in line.segments)]
    starts = [_start_of_evenly_spaced(line.segments) for line in of_words]
    if all(start is None for start in starts):
        return
    for line, start in zip(of_words, starts, strict=True):
        if start is not None or len(line.segments) == 2:  # two words have one gap, so other lines are the evidence
            line.segments[start:] = [_unjustified(line.segments[start:])]


def _start_of_evenly_spaced(words: Sequence[Segment]) -> int | None:
    """The index from which words are evenly spaced: 0, 1 after a paragraph number, or None."""
    if _are_evenly_spaced(words):
        return 0
    return 1 if is_label(words[0].text) and _are_evenly_spaced(words[1:]) else None


def _are_evenly_spaced(words: Sequence[Segment]) -> bool:
    """Whether words of different widths have equal gaps. In columns, their starts are evenly spaced instead."""
    if 2 * sum(any(map(str.isalpha, word.text)) for word in words) <= len(words):
        return False
    gaps = [after.box.x0 - word.box.x1 for word, after in pairwise(words)]
    widths = [word.box.width for word in words[:-1]]
    return len(gaps) > 1 and max(gaps) - min(gaps) <= EVEN_PT and max(widths) - min(widths) > 2 * EVEN_PT


def _unjustified(words: Sequence[Segment]) -> Segment:
    """Join words into a segment as wide as they would be with normal spaces, so that the line counts as short."""
    width = sum(word.box.width + SPACE_WIDTH * word.runs[0].style.size for word in words)
    joined = _segment([run for word in words for run in word.runs])
    joined.box = joined.box._replace(x1=joined.box.x0 + width)
    return joined


def _segments_from(runs: list[Run], starts: Sequence[int]) -> list[Segment]:
    """Split runs into segments before each of these indices."""
    if not starts:
        return [_segment(runs[:])]
    return [_segment(runs[start:end]) for start, end in pairwise([0, *starts, len(runs)])]


def cut_segment(segment: Segment, starts_cell: Callable[[list[Run], Run], bool]) -> list[Segment]:
    """Split a segment where its words show a new cell. `starts_cell` gets the runs of the cell so far, and the next."""
    groups = group_consecutive(segment.runs, lambda before, run: not starts_cell(before, run))
    return [_segment(runs) for runs in groups] if len(groups) > 1 else [segment]


def _segment(runs: list[Run]) -> Segment:
    first = runs[0]
    if len(runs) == 1 and not first.struck and not first.superscript:
        return Segment(_normalise_line(first.text), first.box, runs)
    return Segment(text_of(runs), Box.around([run.box for run in runs]), runs)


def text_of(runs: Iterable[Run]) -> str:
    """The text of consecutive runs of one line, without struck-through words."""
    parts: list[str] = []
    last: Run | None = None
    for run in runs:
        if run.struck:
            is_in_word = " " not in run.text and (last is None or run.box.x0 - last.box.x1 <= WORD_GAP * run.style.size)
            parts.append("" if is_in_word else " ")  # "£1[2]5,000" stays one sum
            last = run
            continue
        if last is not None and last.struck and run.text.rstrip()[:2] in _CLOSING_MARKS:
            parts = ["".join(parts).rstrip()]
        elif last is not None:
            limit = SUPERSCRIPT_WORD_GAP if run.superscript else WORD_GAP
            gap = run.box.x0 - last.box.x1
            if gap > limit * last.style.size and gap > limit * run.style.size:
                parts.append(" ")
        parts.append(run.text.translate(SUPERSCRIPT_DIGITS) if run.superscript else run.text)
        last = run
    return _normalise_line("".join(parts))


def _normalise_line(text: str) -> str:
    """Normalise text, but keep a final soft hyphen, which shows that the word continues on the next line."""
    if text.isascii() and text.isprintable() and "  " not in text:  # nearly always
        return text.strip()
    return normalise(text) + "\u00ad" if text.rstrip()[-1:] in SOFT_HYPHENS else normalise(text)
