"""Cut runs where a strike-through starts or ends, and put in the words that an editor inserted.

Only the reader knows where each character is. Layout then finds which of the pieces are struck through.
Tolerances are in ems (multiples of the font size).
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise, zip_longest
from operator import attrgetter
from typing import NamedTuple

from agendaparse.document import Box, Page, Run
from agendaparse.readers.invisible import has_hue, is_black
from agendaparse.readers.pdf.gaps import Part
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.textpage import TextPage, clean

STRIKE_HEIGHTS = (0.13, 0.5)  # above the baseline
MAX_MISS = 0.08  # between the end of a rule and a character inside a word; a line drawn by hand is less exact
CARET_REACH = 0.5  # from a caret to its line, and to the struck words that it replaces
MAX_AFFIX_CHARS = 2  # a longer insertion beside a space is a word of its own


class Insertion(NamedTuple):
    """The words of a caret annotation, and the box of its symbol."""

    text: str
    box: Box


def apply_edits(
    page: Page, insertions: Sequence[Insertion], parts: Sequence[Part], characters: TextPage, to_page: Matrix
) -> None:
    """Cut and complete the runs of a page. `parts` are those that were merged into its runs, in the same order."""
    rules = [shape.box for shape in page.shapes if shape.kind == "rule" and not _is_grey(shape.stroke)]
    rules = sorted([box for box in rules if box.x1 - box.x0 > box.bottom - box.top], key=attrgetter("mid_y"))
    if not rules and not insertions:
        return
    heights = [rule.mid_y for rule in rules]
    carets = _carets_by_run(insertions, page.runs + page.invisible)  # a caret goes with the words beside it
    lowest, highest = STRIKE_HEIGHTS
    places: dict[int, int] = {}
    runs: list[Run] = []
    for run, following in zip_longest(page.runs, page.runs[1:]):
        low = bisect_left(heights, run.baseline - highest * run.style.size)
        level = rules[low : bisect_left(heights, run.baseline - lowest * run.style.size, low)]
        ends = [x for rule in level for x in (rule.x0, rule.x1) if run.box.x0 < x < run.box.x1]
        if run.rotation or run.askew or not (ends or id(run) in carets):
            runs.append(run)
            continue
        places = places or {id(part[0]): place for place, part in enumerate(parts)}
        own = parts[places[id(run)] : places.get(id(following))]
        edges = _edges(run, list(_letter_boxes(own, characters, to_page)))
        runs += _pieces(run, edges, level, carets.get(id(run), [])) if edges else [run]
    page.runs = runs


def _is_grey(colour: int | None) -> bool:
    """Whether a line has the colour of a map's, whose ends under a label are no marks of an editor."""
    return colour is not None and not is_black(colour) and not has_hue(colour)


def _carets_by_run(insertions: Sequence[Insertion], runs: Sequence[Run]) -> dict[int, list[Insertion]]:
    """The insertions by the `id` of the nearest run on their line."""
    found: dict[int, list[Insertion]] = {}
    for insertion in insertions:
        box = insertion.box
        line = [run for run in runs if abs(run.baseline - box.mid_y) <= CARET_REACH * run.style.size]
        if line:
            found.setdefault(id(max(line, key=lambda run: run.box.overlap_x(box))), []).append(insertion)
    return found


def _letter_boxes(parts: Sequence[Part], characters: TextPage, to_page: Matrix) -> Iterator[Box]:
    for _, raw, start in parts:
        for offset, letter in enumerate(raw):
            if clean(letter).strip() and (rect := characters.advance_box(start + offset)):
                yield box_of(to_page, rect)


def _edges(run: Run, letters: Sequence[Box]) -> dict[int, float]:
    """The x of each place in a run's text that is beside a letter; empty if the letters do not match the text."""
    offsets = [offset for offset, letter in enumerate(run.text) if not letter.isspace()]
    placed = list(zip(offsets, letters, strict=True)) if len(offsets) == len(letters) else []
    return {offset + 1: box.x1 for offset, box in placed} | {offset: box.x0 for offset, box in placed}


def _pieces(run: Run, edges: dict[int, float], rules: Sequence[Box], carets: Sequence[Insertion]) -> Iterator[Run]:
    """The parts of a run between its cuts. Inserted words are a run without width."""
    text = run.text
    size = run.style.size
    ends = [x for rule in rules for x in (rule.x0, rule.x1)]
    cuts = {_offset_at(x, run, edges) for x in ends}
    inserted: dict[int, str] = {}
    for words, box in carets:
        replaced = [x for x in ends if abs(x - box.mid_x) <= CARET_REACH * size]
        at = _offset_at(replaced[0] if replaced else box.mid_x, run, edges)
        is_word = not replaced and len(words) > MAX_AFFIX_CHARS and not _is_in_word(text, at)
        before = " " if is_word and text[at - 1 : at].strip() else ""
        inserted[at] = before + words + (" " if is_word and text[at : at + 1].isalnum() else "")
    first, last = min(edges), max(edges)
    for start, end in pairwise(sorted({first, last, *cuts, *inserted})):
        words = text[0 if start == first else start : None if end == last else end]
        x0 = run.box.x0 if start == first else edges[start]
        x1 = run.box.x1 if end == last else edges[end]
        if start in inserted:
            yield replace(run, text=inserted[start], box=run.box._replace(x0=x0, x1=x0))
        yield replace(run, text=words, box=run.box._replace(x0=x0, x1=max(x0, x1)))
        run = replace(run, typed_spaces=0, starts_column=False)
    if last in inserted:
        yield replace(run, text=inserted[last], box=run.box._replace(x0=run.box.x1))


def _offset_at(x: float, run: Run, edges: dict[int, float]) -> int:
    """The place in a run's text that a mark at `x` means: the nearest edge of a word, unless it is exactly in one."""
    misses = {offset: abs(edge - x) for offset, edge in edges.items()}
    exact = MAX_MISS * run.style.size
    likely = [offset for offset, miss in misses.items() if miss <= exact or not _is_in_word(run.text, offset)]
    return min(likely, key=misses.__getitem__)


def _is_in_word(text: str, offset: int) -> bool:
    return 0 < offset < len(text) and text[offset - 1 : offset + 1].isalnum()
