"""Find the paragraphs that lie under a bar of redaction.

A shape is placed from the top of its paragraph. Our lines break only roughly where Word's do, so it is not known which
words it hides, and the whole paragraph counts as covered.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from agendaparse.document import Box, Tag
from agendaparse.readers.word.lines import PageStrip, moved_down
from agendaparse.readers.word.package import ResourceBudget
from agendaparse.runtime.deadline import checkpoint

MAX_COMPARISONS = 1_000_000  # of a shape with a run, in one file. A bar on a line needs about ten
MAX_HALF_LINE = 20.0  # points from the middle of a line to a shape that is still on it
SLACK = 0.15  # of a shape's height, at its top and bottom: the error in where our lines are


class _Words(NamedTuple):
    box: Box
    text: str
    tag: Tag


def covered_tags(strips: Iterable[PageStrip], budget: ResourceBudget) -> Iterator[Tag]:
    """The structure elements that have words under a cover."""
    for covers, words in _stretches(strips):
        words.sort(key=lambda one: one.box.mid_y)
        for box in covers:
            checkpoint()
            limits = box.top - MAX_HALF_LINE, box.bottom + MAX_HALF_LINE
            first, end = (bisect_left(words, limit, key=lambda one: one.box.mid_y) for limit in limits)
            budget.spend(end - first, MAX_COMPARISONS, "runs of text beside shapes")
            under = [one for one in words[first:end] if _hides(box, one)]
            core = box._replace(top=box.top + SLACK * box.height, bottom=box.bottom - SLACK * box.height)
            if any(_hides(core, one) for one in under):
                yield from (one.tag for one in under)


def _stretches(strips: Iterable[PageStrip]) -> Iterator[tuple[list[Box], list[_Words]]]:
    """The covers and words of each series of strips whose distances from each other are known."""
    covers: list[Box] = []
    words: list[_Words] = []
    y = 0.0
    has_ended = False
    for strip in strips:
        if strip.floats:
            continue
        if has_ended or strip.starts_anew:
            yield covers, words
            covers, words = [], []
        y += strip.space
        covers += (moved_down(cover, y) for cover in strip.covers)
        for run, tag in zip(strip.runs, strip.tags, strict=True):
            words.append(_Words(moved_down(run.box, y), run.text, tag))
        y += strip.height
        has_ended = strip.ends_page
    yield covers, words


def _hides(cover: Box, words: _Words) -> bool:
    """Whether a shape lies squarely on a run, and there on letters or digits rather than on a dotted line."""
    box = words.box
    x0, x1 = max(cover.x0, box.x0), min(cover.x1, box.x1)
    height = min(cover.bottom, box.bottom) - max(cover.top, box.top)
    if 2 * (x1 - x0) <= min(cover.width, box.width) or 2 * height <= min(cover.height, box.height):
        return False
    start, end = (round((x - box.x0) / box.width * len(words.text)) for x in (x0, x1))
    hidden = "".join(words.text[start:end].split())
    return 2 * sum(map(str.isalnum, hidden)) > len(hidden)
