"""Detect underlined and struck-through text from the horizontal rules of a page.

Tolerances are in ems (multiples of the font size) unless their name ends in `_PT`.
"""

from bisect import bisect_left, bisect_right
from dataclasses import replace
from itertools import pairwise
from operator import attrgetter

from agendaparse.document import Box, Page, Run, Shape

MAX_THICKNESS_PT = 2.0
MIN_LENGTH_PT = 2.0
SAME_HEIGHT_PT = 0.3  # two rules look like one if their heights differ by no more than this
MAX_BREAK_PT = 1.5  # and the gap between them is no wider than this
# Height of a rule above the baseline: an underline is between the first two, a strike-through between the last two.
LOWEST_UNDERLINE = -0.28
HIGHEST_UNDERLINE = 0.13
HIGHEST_STRIKE = 0.5
MIN_OVERLAP = 0.5  # a rule touches a run if they overlap by this many font sizes
MIN_OVERLAP_SHARE = 0.6  # or by this share of a short run
MAX_OVERHANG = 0.6  # of a rule beyond its words
MIN_COVERED_SHARE = 0.8
SAME_BASELINE_PT = 1.5

_baseline = attrgetter("baseline")


def decorate(page: Page) -> None:
    """Set `struck` and `underlined` on the runs of a page.

    Only a rule that is no longer than its words counts, because the borders of tables run past them. A run that is
    partly struck through is split, so that its other words are kept.
    """
    rules = _horizontal_rules(page.shapes)
    if not rules:
        return
    heights = [box.mid_y for box in rules]
    level_runs = sorted([run for run in page.runs if run.rotation == 0], key=_baseline)
    for run in level_runs:
        size = run.style.size
        low = bisect_left(heights, run.baseline - HIGHEST_STRIKE * size)
        if low < len(heights) and heights[low] <= (lowest := run.baseline - LOWEST_UNDERLINE * size):
            page.runs += _decorate_run(run, rules[low : bisect_right(heights, lowest)], level_runs)


def _horizontal_rules(shapes: list[Shape]) -> list[Box]:
    """The thin rules from top to bottom. Those that continue each other are joined: Word draws one for each word."""
    boxes = [shape.box for shape in shapes if shape.kind == "rule"]
    thin = [((box.top + box.bottom) / 2, box) for box in boxes if box.bottom - box.top <= MAX_THICKNESS_PT]
    rounded = {height: round(height, 1) for height in {height for height, _ in thin}}
    firsts: list[Box] = []
    ends: list[float] = []
    first_height = 0.0
    for height, box in sorted(thin, key=lambda rule: (rounded[rule[0]], rule[1].x0)):
        if (
            firsts
            and firsts[-1].x0 <= box.x0 <= ends[-1] + MAX_BREAK_PT
            and abs(height - first_height) <= SAME_HEIGHT_PT
        ):
            ends[-1] = max(ends[-1], box.x1)
        else:
            firsts.append(box)
            ends.append(box.x1)
            first_height = height
    extents = zip(firsts, ends, strict=True)
    joined = [Box(x0, top, x1, bottom) for (x0, top, _, bottom), x1 in extents if x1 - x0 > MIN_LENGTH_PT]
    return sorted(joined, key=lambda box: box.top + box.bottom)


def _decorate_run(run: Run, rules: list[Box], level_runs: list[Run]) -> list[Run]:
    """Apply the rules at the height of a run. Return the runs that are split from it."""
    size = run.style.size
    width = run.box.width
    if width <= 0:
        return []
    min_overlap = min(MIN_OVERLAP * size, MIN_OVERLAP_SHARE * width)
    touching = [
        box for box in rules if box.overlap_x(run.box) >= min_overlap and _ends_with_words(box, run, level_runs)
    ]
    strikes = [box for box in touching if run.baseline - box.mid_y > HIGHEST_UNDERLINE * size]
    underlines = [box for box in touching if box not in strikes]
    run.underlined = run.underlined or _covers(underlines, run)
    if _covers(strikes, run):
        run.struck = True
    elif strikes:
        return _split_at_strikes(run, strikes)
    return []


def _covers(rules: list[Box], run: Run) -> bool:
    return bool(rules) and sum(box.overlap_x(run.box) for box in rules) >= MIN_COVERED_SHARE * run.box.width


def _ends_with_words(rule: Box, run: Run, level_runs: list[Run]) -> bool:
    """Whether a rule starts and ends with the words on the line of a run."""
    slack = MAX_OVERHANG * run.style.size
    if rule.x0 >= run.box.x0 - slack and rule.x1 <= run.box.x1 + slack:
        return True
    low = bisect_left(level_runs, run.baseline - SAME_BASELINE_PT, key=_baseline)
    high = bisect_right(level_runs, run.baseline + SAME_BASELINE_PT, key=_baseline)
    touched = [other.box for other in level_runs[low:high] if other.box.overlap_x(rule) > 0]
    words = Box.around(touched)
    covered = sum(box.overlap_x(rule) for box in touched)
    return rule.x0 >= words.x0 - slack and rule.x1 <= words.x1 + slack and covered >= MIN_COVERED_SHARE * rule.width


def _split_at_strikes(run: Run, rules: list[Box]) -> list[Run]:
    """Split a run at the word boundaries nearest to the ends of each rule. It keeps the first part; return the rest."""
    box = run.box
    text = run.text
    character_width = box.width / max(len(text), 1)
    struck = [False] * len(text)
    for rule in rules:
        start = _nearest_word_boundary(text, (rule.x0 - box.x0) / character_width)
        end = _nearest_word_boundary(text, (rule.x1 - box.x0) / character_width)
        struck[start:end] = [True] * (end - start)
    boundaries = [0, *(i for i in range(1, len(text)) if struck[i] != struck[i - 1]), len(text)]
    first, *others = [
        replace(
            run,
            text=text[start:end],
            box=box._replace(x0=box.x0 + start * character_width, x1=box.x0 + end * character_width),
            struck=struck[start],
        )
        for start, end in pairwise(boundaries)
    ]
    run.text = first.text
    run.box = first.box
    run.struck = first.struck
    return others


def _nearest_word_boundary(text: str, position: float) -> int:
    boundaries = [0, *(i for i in range(1, len(text)) if text[i - 1].isspace() != text[i].isspace()), len(text)]
    return min(boundaries, key=lambda boundary: abs(boundary - position))
