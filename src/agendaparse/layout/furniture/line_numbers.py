"""Remove line numbers from the margin of drafts and legal documents.

Agenda items and table rows are numbered in the margin too, so a column of numbers is not enough. Line numbers count
every line of the page, and they count lines that cannot be items: the second line of a sentence, or a line that has
a number of its own. Numbers that are printed on every fifth line only are evidence in themselves.
"""

from bisect import bisect_left
from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Box, Line, Notice, Page, Run
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_int
from agendaparse.layout.lines import lines_of, rows_of
from agendaparse.layout.tolerances import LINE_NUMBER_BASELINE_PT, LINE_NUMBER_MARGIN_SHARE
from agendaparse.utils.plurals import plural

MIN_NUMBERS = 3
MIN_LINES = 8  # on the page that gives the evidence
STEPS = (1, 5, 10)
MIN_WRAPPED_WORDS = 8  # a shorter line was not wrapped

_OWN_NUMBER = regex.compile(r"\d{1,4}(?:\.\d+)*\.\s+\p{Lu}")  # "41. Allotment rents"


class _Numbering(NamedTuple):
    """A column of numbers that counts the lines of a page."""

    page: Page
    numbers: list[Run]
    lines: list[Line]
    step: int


def remove_line_numbers(pages: Sequence[Page]) -> list[Notice]:
    """Take line numbers out of the runs of the pages, and return a note if there were any."""
    numberings = [numbering for page in pages if (numbering := _numbering(page))]
    proven = {n.page.number for n in numberings if _counts_lines_not_items(n)}
    removed: list[_Numbering] = []
    for numbering in numberings:
        # A draft's later pages need no evidence of their own, but an agenda in the same pack does.
        follows = bool(removed) and removed[-1].page.number == numbering.page.number - 1
        if numbering.page.number in proven or (follows and _is_same_column(removed[-1], numbering)):
            numbers = set(map(id, numbering.numbers))
            numbering.page.runs = [run for run in numbering.page.runs if id(run) not in numbers]
            removed.append(numbering)
    if not removed:
        return []
    first = removed[0]
    message = f"Line numbers were left out of {len(removed)} PDF {plural('page', len(removed))}."
    return [Notice("line-numbers-removed", message, first.page.number, Box.around(run.box for run in first.numbers))]


def _numbering(page: Page) -> _Numbering | None:
    digits = [run for run in page.runs if len(run.text) <= 5 and run.text.strip().isdecimal() and not run.rotation]
    if len(digits) < MIN_NUMBERS or not _has_series(digits):
        return None
    high = LINE_NUMBER_MARGIN_SHARE * page.height
    low = (1 - LINE_NUMBER_MARGIN_SHARE) * page.height
    words = [run for run in page.runs if not run.text.strip().isdecimal() and not run.rotation]
    body = [run.box for run in words if high < run.baseline < low]
    for numbers in _in_margins(digits, body):
        step = _even_step(numbers)
        if step is None:
            continue
        top = min(high, numbers[0].box.top)
        bottom = max(low, numbers[-1].box.bottom)
        text = [run for run in words if top < run.baseline < bottom]
        if _counts_every_line(numbers, rows_of(text), step):
            return _Numbering(page, numbers, lines_of(text, page.number), step)
    return None


def _in_margins(digits: Sequence[Run], body: Sequence[Box]) -> list[list[Run]]:
    """The numbers to the left of all the text and those to its right, each from top to bottom."""
    if not body:
        return []
    left = min(box.x0 for box in body)
    right = max(box.x1 for box in body)
    numbers = sorted(digits, key=lambda run: run.baseline)
    return [[run for run in numbers if run.box.x1 < left], [run for run in numbers if run.box.x0 > right]]


def _even_step(numbers: Sequence[Run]) -> int | None:
    """The step of a column that counts as line numbers do: 5 for "5, 10, 15". None for any other column."""
    if len(numbers) < MIN_NUMBERS:
        return None
    values = [parse_int(run.text.strip()) or 0 for run in numbers]
    step, *others = {below - above for above, below in pairwise(values)}
    return step if step in STEPS and not others else None


def _has_series(digits: Sequence[Run]) -> bool:
    """Whether any three of the numbers are equal steps apart: a cheap test that most pages fail."""
    values = {parse_int(run.text.strip()) or 0 for run in digits}
    return any(value + step in values and value + 2 * step in values for value in values for step in STEPS)


def _counts_every_line(numbers: Sequence[Run], lines: Sequence[Sequence[Run]], step: int) -> bool:
    """Whether no stretch of the page has more lines than its numbers allow for. Empty lines are counted as well."""
    baselines = [min(line, key=lambda run: run.box.x0).baseline for line in lines]
    counted = [bisect_left(baselines, number.baseline + LINE_NUMBER_BASELINE_PT) for number in numbers]
    between = [after - before for before, after in pairwise([0, *counted])]
    full = step == 1 or step in between[1:]
    return full and max(between) <= step and len(lines) - counted[-1] < step


def _counts_lines_not_items(numbering: _Numbering) -> bool:
    if len(numbering.lines) < MIN_LINES:
        return False
    if numbering.step > 1:
        return (parse_int(numbering.numbers[0].text.strip()) or 0) % numbering.step == 0
    texts = [" ".join(segment.text for segment in line.segments) for line in numbering.lines]
    wrapped = sum(
        len(line.segments) == 1
        and len(above.split()) >= MIN_WRAPPED_WORDS
        and above[-1].isalpha()
        and below[:1].islower()
        for line, (above, below) in zip(numbering.lines, pairwise(texts), strict=False)
    )
    own_numbers = sum(_OWN_NUMBER.match(text) is not None for text in texts)
    return wrapped + own_numbers >= 2 and 2 * own_numbers <= len(texts)


def _is_same_column(numbering: _Numbering, other: _Numbering) -> bool:
    return numbering.step == other.step and numbering.numbers[-1].box.overlap_x(other.numbers[-1].box) > 0
