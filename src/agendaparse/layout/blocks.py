"""Group lines into blocks where there are no structure tags: by distance, alignment, style and labels."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import zip_longest

from agendaparse.document import Block, Line, Run, Segment
from agendaparse.grammar.names.parse import opens_with_person
from agendaparse.grammar.numbers.labels import DASH_BULLETS
from agendaparse.grammar.text import join_lines
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.breaks import JOINS, had_room
from agendaparse.layout.labels import is_label, is_range, is_reference_number, split_label
from agendaparse.layout.lines import lines_of
from agendaparse.layout.margins import ALIGNED, Reach, ends_with_space, size_of
from agendaparse.layout.plain_text import grid_had_room, is_on_grid

ON_GRID = 6.0  # points by which left edges may differ in plain text: one character
COLUMN_GAP = 12.0  # points between a column of labels and the values beside it
LABEL_WORDS = 4  # words of a row's label, at most
LABEL_REACH = 130.0  # points from a label to the text it opens
HANGING = 24.0  # points the lines below the first may be further in
TITLE_TYPE = 1.2  # times the size of the body's type
_LABELLED = re.compile(r"[A-Z][\w'’/]*(?: [\w'’/()&]+){0,3}:(?: |$)")
_BROKEN_OFF = re.compile(r"[^\W_][-\u00ad\u2010\u2011]$|[^:]\s[-\u2013\u2014]$")  # but not "as follows: -"


@dataclass(slots=True)
class _Draft:
    """A paragraph under construction.

    Attributes:
        head: The paragraph to the left of its first line, or of the paragraph above it, such as the label of a row.
        neighbour: The nearest paragraph to the left of its first line.
        beside: The left edge of whatever is to the right of its first line.
    """

    segments: list[Segment]
    label: Segment | None
    left: float
    baseline: float
    size: float
    head: _Draft | None = None
    neighbour: _Draft | None = None
    beside: float | None = None
    pitch: float | None = None

    @property
    def top(self) -> float:
        return self.segments[0].runs[0].baseline

    @property
    def bold(self) -> bool:
        return self.segments[0].runs[0].style.bold


def blocks_of(runs: Iterable[Run], page: int) -> list[Block]:
    """The blocks that the upright runs of one page or cell make, in reading order."""
    return blocks_from_lines(lines_of(runs, page), page)


def blocks_from_lines(lines: Sequence[Line], page: int, column: Sequence[Line] = ()) -> list[Block]:
    """Group lines into paragraphs, from top to bottom and from left to right.

    Args:
        lines: The lines, from the top down.
        page: The page they are on.
        column: Other lines between the same margins, which show where the right margin is.
    """
    if len(lines) == 1 and len(lines[0].segments) == 1 and lines[0].segments[0].text:  # most cells of tables
        return [make_block(lines)]
    drafts: list[_Draft] = []
    open_drafts: list[_Draft] = []
    reach = Reach([*lines, *column] if column else lines)
    for line in lines:
        begun: list[_Draft] = []  # on this line
        pieces = list(_labelled(line.segments, open_drafts, reach))
        for (segment, label), (after, its_label) in zip_longest(pieces, pieces[1:], fillvalue=(None, None)):
            if segment is None:
                continue
            following = its_label or after
            beside = following.box.x0 if following else None
            draft = None if label else _continued(segment, beside, open_drafts, reach, begun)
            if draft is None:
                draft = _start(segment, label, beside, begun, open_drafts)
                drafts.append(draft)
                begun.append(draft)
            else:
                _add(draft, segment)
        open_drafts.extend(begun)
        bottom = line.segments[0].runs[0].baseline
        open_drafts = [d for d in open_drafts if bottom - d.baseline <= max(2 * d.size + 4, reach.leading * d.size)]
    return [_finish(draft, page) for draft in _in_reading_order(drafts)]


def _labelled(
    segments: list[Segment], drafts: Sequence[_Draft], reach: Reach
) -> Iterable[tuple[Segment, Segment | None]]:
    """The segments of a line, each with the label segment to its left."""
    pending: Segment | None = None
    for segment in segments:
        if not segment.text and not any(run.struck for run in segment.runs):
            continue
        if pending is not None:
            if segment.box.x0 - pending.box.x1 <= LABEL_REACH:
                yield segment, pending
                pending = None
                continue
            yield pending, None
            pending = None
        if is_label(segment.text) and not any(_in_pitch(segment, d, reach) and _completes(segment, d) for d in drafts):
            pending = segment
        else:
            yield segment, None
    if pending is not None:
        yield pending, None


def _add(draft: _Draft, segment: Segment) -> None:
    baseline = _baseline(segment)
    draft.pitch = baseline - draft.baseline
    draft.baseline = baseline
    if len(draft.segments) == 1 and draft.label is not None:
        draft.left = min(draft.left, segment.box.x0)
    if len(draft.segments) == 1 and draft.label is None:
        draft.left = segment.box.x0 if _inline_label(draft) else min(draft.left, segment.box.x0)
    draft.segments.append(segment)


def _start(
    segment: Segment, label: Segment | None, beside: float | None, begun: Sequence[_Draft], drafts: Sequence[_Draft]
) -> _Draft:
    head: _Draft | None
    if begun:
        head = begun[0]
    else:  # a later paragraph of a row's value shares the label of the first
        above = (d for d in reversed(drafts) if abs(d.left - segment.box.x0) <= 2 * ALIGNED)
        head = next((draft.head for draft in above), None)
    neighbour = begun[-1] if begun else None
    return _Draft([segment], label, segment.box.x0, _baseline(segment), size_of(segment), head, neighbour, beside)


def _finish(draft: _Draft, page: int) -> Block:
    lines = [Line(page, [segment]) for segment in draft.segments]
    if draft.label is not None:
        lines[0] = Line(page, [draft.label, draft.segments[0]])
        return make_block(lines, label=draft.label.text)
    return make_block(lines)


def _continued(
    segment: Segment, beside: float | None, drafts: Sequence[_Draft], reach: Reach, begun: Sequence[_Draft]
) -> _Draft | None:
    """The open paragraph that a segment continues; `beside` is the left edge of whatever is to its right."""
    best: _Draft | None = None
    for draft in drafts:
        if not _in_pitch(segment, draft, reach) or (best is not None and draft.baseline <= best.baseline):
            continue
        if _completes(segment, draft) or (
            _joins(segment, beside, draft, reach) and not _next_row(segment, draft, begun)
        ):
            best = draft
    return best


def _in_pitch(segment: Segment, draft: _Draft, reach: Reach) -> bool:
    step = _baseline(segment) - draft.baseline
    limit = min(reach.leading * draft.size, draft.pitch + 2.5 if draft.pitch else 1e9)
    return 0.5 * draft.size < step <= limit


def _completes(segment: Segment, draft: _Draft) -> bool:
    """Whether the paragraph broke off in the middle of a word, a range or a bracket that this segment completes."""
    last = draft.segments[-1]
    if not segment.text or abs(segment.box.x0 - draft.left) > ALIGNED:
        return False
    if _BROKEN_OFF.search(last.text) or _is_address_cut(last.text, segment.text):
        return last.runs[-1].style.bold == segment.runs[0].style.bold
    bracket = last.text.rfind("(")
    return bracket >= 0 and ")" not in last.text[bracket:] and ")" in segment.text


def _is_address_cut(above: str, below: str) -> bool:
    """Whether an e-mail or web address runs on from one line to the next."""
    word = above.rpartition(" ")[2]
    if "@" not in word and "://" not in word and not word.startswith("www."):
        return False
    return len(join_lines((above, below))) == len(above) + len(below)


def _next_row(segment: Segment, draft: _Draft, begun: Sequence[_Draft]) -> bool:
    """Whether a segment starts a new row of labels and values, because another label is to its left."""
    head = draft.head
    if head is None or draft.segments[-1].text.endswith(","):
        return False
    if _is_numbered(head):  # beside items: another number begins a row
        return any(_is_numbered(other) and abs(other.left - head.left) <= ALIGNED for other in begun)
    if not segment.text:  # all of it is struck through
        return False
    if head.segments[-1].text.endswith(":") and any(other.segments[-1].text.endswith(":") for other in begun):
        return True  # labels may end at one edge
    if segment.text[0].islower() or segment.text[0] in "(&":
        return False
    beside = draft.neighbour if opens_with_person(segment.text) else None  # names in two columns beside their label
    if beside is not None and beside is not head and any(abs(other.left - beside.left) <= ALIGNED for other in begun):
        return True
    return any(abs(other.left - head.left) <= ALIGNED and other.bold == head.bold for other in begun)


def _joins(segment: Segment, beside: float | None, draft: _Draft, reach: Reach) -> bool:
    last = draft.segments[-1]
    size = size_of(segment)
    if abs(size - draft.size) > 0.6:
        return False
    if segment.box.overlap_x(last.box) <= 0 and segment.box.overlap_x(draft.segments[0].box) <= 0:
        return False
    if _changes_weight(last, segment) or not _aligned(segment, draft, reach):
        return False
    if draft.beside is not None and last.text.endswith(":"):  # a label with its value beside it
        return False
    if _is_margin_number(draft) and segment.box.x1 > (draft.beside or 0.0):  # the text beside it wraps under it
        return False
    label, rest = split_label(segment.text)
    if label is not None and not _mid_sentence(label, rest, draft):
        return False
    if is_on_grid(segment) and _opens_row(segment.text, beside, draft):
        return False
    if draft.beside is not None and _is_side_heading(draft, segment):
        return not _had_room(last, segment, draft.beside - COLUMN_GAP)
    # A space at the line's end is left by a line that was too long: display type is then measured by its own kind.
    wrapped = ends_with_space(last)
    limit = reach.right(draft.left, round(size) if wrapped else None) or last.box.x1
    if beside is not None and _is_row_label(draft) and abs(beside - (draft.beside or 0)) <= ALIGNED:
        if _baseline(segment) - draft.baseline > reach.usual * size:  # rows are further apart than lines
            return False
        limit = max(limit, beside - COLUMN_GAP)  # their column reaches to the values
    elif beside is None and draft.beside is not None and _is_row_label(draft) and segment.box.x1 < draft.beside:
        column = draft.beside - COLUMN_GAP
        limit = column if segment.text.endswith(":") else max(limit, column)  # "Start / Time:" is one label
    alone = draft.head is None and beside is None and draft.beside is None
    even = abs(segment.box.x0 - last.box.x0) <= ALIGNED
    # Lines at an edge where none ever runs on, or headings, say nothing about a column's width.
    no_column = alone and even and round(segment.box.x0 / ALIGNED) not in reach.running
    if not is_on_grid(segment):
        if (beside is None or draft.beside is None) and _runs_on(last, segment, reach):
            return True
        centred = alone and not even and abs(segment.box.mid_x - last.box.mid_x) <= ALIGNED
        if centred and not _had_room(last, segment, last.box.x0 + reach.page - reach.left):  # it grows both ways
            return True
        if reach.ended_by_author(last) or (no_column and reach.stops_short(last)):
            return False
        return not _had_room(last, segment, limit)
    bold = segment.runs[0].style.bold
    if no_column or bold:  # titles are set in larger type, and as long as the page is wide
        limit = reach.page / (TITLE_TYPE if bold else 1)
    return not grid_had_room(last, segment, limit)


def _opens_row(text: str, beside: float | None, draft: _Draft) -> bool:
    """Whether a line of plain text starts a new row of labels and values; there rows are as close as lines."""
    if not text[0].isupper():
        return False
    aligned = beside is not None and draft.beside is not None and abs(beside - draft.beside) <= ALIGNED
    return aligned or _LABELLED.match(text) is not None


def _is_row_label(draft: _Draft) -> bool:
    """Whether the paragraph may be the label of a row: a few words with something beside them, not an item."""
    return draft.beside is not None and draft.label is None and draft.segments[-1].text.count(" ") < LABEL_WORDS


def _is_margin_number(draft: _Draft) -> bool:
    """Whether the paragraph is only a number such as "CAB12" or "99/23", with text beside it."""
    alone = draft.beside is not None and draft.label is None and len(draft.segments) == 1
    return alone and is_reference_number(draft.segments[0].text)


def _is_side_heading(draft: _Draft, segment: Segment) -> bool:
    """Whether a line continues a bold numbered heading in a column to the left of the text."""
    if draft.beside is None or segment.box.x1 > draft.beside or not segment.runs[0].style.bold or not draft.bold:
        return False
    return _is_numbered(draft)


def _mid_sentence(label: str, rest: str, draft: _Draft) -> bool:
    """Whether what looks like a label is in a sentence: "in item / 19.03.5 as a member", "aged 18 / – 25, who"."""
    before = draft.segments[-1].text[-1:]
    if label in DASH_BULLETS and rest[:1].isdecimal():
        opener = draft.label or draft.segments[0]  # of another point of the list
        return opener.text[0] not in DASH_BULLETS and is_range(draft.segments[-1].text, rest)
    if label in DASH_BULLETS:  # beside a number the words of an item go on: "Minute of 13 March / – submitted for"
        numbered = draft.label is not None and draft.label.text[0].isdecimal()
        summed = rest[:1] == "£" and before.isalnum() and draft.label is None and ends_with_space(draft.segments[-1])
        return summed or (numbered and rest[:1].islower() and before.isalnum())
    if not label[0].isdecimal() or not rest[:1].islower() or _is_numbered(draft):
        return False
    return before.isalnum()


def _aligned(segment: Segment, draft: _Draft, reach: Reach) -> bool:
    shift = segment.box.x0 - draft.left
    if abs(shift) <= (ON_GRID if is_on_grid(segment) else ALIGNED):
        return True
    single = len(draft.segments) == 1
    if single and -45 <= shift < 0 and not _is_numbered(draft):  # first line indented
        return True
    if single and 0 < shift <= 60 and _inline_label(draft):  # hanging indent after a label
        return True
    if single and draft.label is not None and 0 < shift <= draft.size:  # spaces after a label stop short of the indent
        return True
    if single and draft.label is not None and shift < 0:  # the tab after a label may reach past the indent
        inside = segment.box.x0 - draft.label.box.x0
        return inside > ALIGNED or (inside >= -ALIGNED and _runs_on(draft.segments[0], segment, reach))
    last = draft.segments[-1]
    if single and 0 < shift <= HANGING and not is_on_grid(segment) and _runs_on(last, segment, reach):
        return True
    centred = abs(segment.box.mid_x - last.box.mid_x) <= 5
    right = abs(segment.box.x1 - last.box.x1) <= 1.5
    return centred or (right and shift < 60 and draft.label is None)


def _is_numbered(draft: _Draft) -> bool:
    return draft.label is not None or _inline_label(draft)


def _inline_label(draft: _Draft) -> bool:
    return split_label(draft.segments[0].text)[0] is not None


def _changes_weight(last: Segment, segment: Segment) -> bool:
    """Whether weight or underlining changes exactly at the line break, which is how headings end."""
    a, b = last.runs[-1], segment.runs[0]
    if a.style.bold != b.style.bold:
        if segment.text[:1].islower() and last.runs[0].style.bold == b.style.bold:
            return False  # a bold word ends a line of the sentence: "... and the **amendment**" / "received"
        if b.style.bold and last.text.endswith(","):
            return False  # the sentence continues with a name in bold
        return all(r.style.bold == a.style.bold for r in last.runs) or all(
            r.style.bold == b.style.bold for r in segment.runs
        )
    if a.underlined != b.underlined and not (a.link or b.link):
        return all(r.underlined == a.underlined for r in last.runs)
    return False


def _runs_on(last: Segment, segment: Segment, reach: Reach) -> bool:
    """Whether a line continues a sentence that the line before leaves unfinished."""
    if reach.stops_short(last):
        return False
    if JOINS.search(last.text):
        return True
    return segment.text[:1].islower() and last.text[-1:] not in ".:;?!" and "@" not in segment.text.split(" ", 1)[0]


def _had_room(last: Segment, segment: Segment, limit: float) -> bool:
    """Whether the first word of `segment` would have fitted on the line before, so that the break is manual.

    Authors do not start a line with "&", so such a break was made by the software.
    """
    if segment.text.startswith("&"):
        return False
    return had_room(last, segment, limit - 1)


def _baseline(segment: Segment) -> float:
    runs = segment.runs
    return runs[0].baseline if len(runs) == 1 else max(runs, key=lambda r: r.style.size).baseline


def _first_x(draft: _Draft) -> float:
    return draft.segments[0].box.x0


def _in_reading_order(drafts: list[_Draft]) -> list[_Draft]:
    """Sort from top to bottom, and drafts that start on one line from left to right."""
    drafts.sort(key=lambda d: d.top)
    ordered: list[_Draft] = []
    row: list[_Draft] = []
    for draft in drafts:
        if row and draft.top - row[0].top > 0.4 * row[0].size:
            ordered.extend(sorted(row, key=_first_x))
            row = []
        row.append(draft)
    ordered.extend(sorted(row, key=_first_x))
    return ordered
