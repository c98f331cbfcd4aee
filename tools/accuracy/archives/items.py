"""Minute items, against the longest run of numbers that count up at the starts of printed lines."""

import re
from collections import Counter
from itertools import pairwise
from typing import NamedTuple

from tools.accuracy.archives.text import letters

NUMBER = re.compile(
    r"""(?P<indent>\s*)
    (?P<number>(?:[A-Z]{1,3}[ ./]?)? \d{1,4} (?:[./]\d{1,4}){0,2})  # 7, 7.1, FC/24/101
    (?:[.):]\s*|\s+|$) (?=[A-Z“‘(]|[a-z]\W|$)""",
    re.X,
)
ANY_NUMBER = re.compile(r"\s*[A-Z]{0,3}[ ./]?(\d[\d./]*)")
FIRST_TITLE = re.compile(
    r"(?i)\W*(?:[a-z’']+,? (?:& )?){0,5}(?:apolog|minutes|declar|welcome|present\b|introduction|election)"
)
MIN_SERIES_ITEMS = 5
MAX_FIRST_LINE = 80
TITLE_LETTERS = 10  # enough to identify a line


class NumberedLine(NamedTuple):
    number: tuple[int, ...]
    position: int  # among the paper's lines
    indent: int
    title: str


def digits(number):
    """The parts of a number: "FC/24/101" gives (24, 101), and "7.0" gives (7,)."""
    return tuple(int(part) for part in re.findall(r"\d+", re.sub(r"\.0$", "", number or "")))


def step(first, second):
    """How far the second number is after the first, if they differ in at most one part; otherwise None."""
    if len(first) != len(second):
        return None
    changes = [after - before for before, after in zip(first, second, strict=True) if before != after]
    return sum(changes) if len(changes) <= 1 else None


def numbered_lines(lines):
    return [
        NumberedLine(digits(match["number"]), position, len(match["indent"]), line[match.end() :])
        for position, line in enumerate(lines)
        if (match := NUMBER.match(line))
    ]


def is_in_inner_list(line, item, inner):
    """Whether a line starts or continues a list inside an item. If it could be the next item, its indent decides."""
    gap = step(item.number, line.number)
    if line.number == (1,) or (len(line.number) == 1 and (gap or 0) < -1):
        return True
    if not inner or inner[-1].position < item.position or step(inner[-1].number, line.number) not in (1, 2, 3, 4):
        return False
    return gap != 1 or abs(line.indent - inner[-1].indent) <= abs(line.indent - item.indent)


def series_from(first, following):
    series = [first]
    inner = []
    for line in following:
        if is_in_inner_list(line, series[-1], inner):
            inner.append(line)
        elif step(series[-1].number, line.number) in (1, 2):
            series.append(line)
    return series, inner


def printed_series(lines):
    """The lines that head items, and those of the numbered lists inside items.

    The series is the longest that starts near the top with a usual first item and spans a quarter of the paper.
    """
    numbered = numbered_lines(lines)
    printed = {line.number for line in numbered}
    paragraphs = {number for number in printed if len(number) == 3 and number[:2] in printed}
    candidates = [line for line in numbered if line.title and line.number not in paragraphs]
    readings = []
    for index, first in enumerate(candidates):
        if first.position <= MAX_FIRST_LINE and FIRST_TITLE.match(first.title):
            series, inner = series_from(first, candidates[index + 1 :])
            if len(series) >= MIN_SERIES_ITEMS and series[-1].position - first.position > len(lines) / 4:
                readings.append((series, inner))
    return max(readings, key=lambda reading: len(reading[0]), default=([], []))


def first_text(item):
    return item.title or (item.paragraphs[0].text if item.paragraphs else "")


def items(paper):
    """Each number of the printed series is an item, whose first words are printed at that number."""
    numbered = numbered_lines(paper.lines)
    for heading in paper.series:
        titles = [first_text(item) for item in paper.items if digits(item.number) == heading.number]
        positions = [line.position for line in numbered if line.number == heading.number]
        printed = [letters(" ".join(paper.lines[position : position + 3])) for position in positions]
        is_right = any(letters(title)[:6] in text for title in titles for text in printed)
        fault = f"titled {titles[0][:30]!r}" if titles else "no item"
        yield "items", is_right, f"{fault}: {paper.lines[heading.position].strip()[:110]}"


def is_from_inner_list(item, paper):
    number = digits(item.number)
    if any(line.number == number for line in paper.series[1:]):
        return False
    length = len(str(number[0])) + TITLE_LETTERS
    starts = [letters(paper.lines[line.position])[:length] for line in paper.inner_lists if line.number == number]
    return letters(item.number) + letters(item.title)[:TITLE_LETTERS] in starts


def has_usual_pattern(number, previous, series):
    """Whether a number has as many parts as the others, or has only lost their prefix: "24/7" and then "8"."""
    usual = series[0] if series else previous
    return len(number) == len(usual) or number in ((previous[-1],), (previous[-1] + 1,))


def number_fault(previous_item, item, paper, printed):
    """Why an item cannot follow another, or None. `printed` counts the numbers at the starts of lines."""
    previous, number = digits(previous_item.number), digits(item.number)
    gap = step(previous, number)
    if gap == 1:
        return None
    if is_from_inner_list(item, paper):
        return "from a list inside an item"
    if gap == 0:
        return None if printed[number] > 1 and previous_item.title != item.title else "repeat"
    if number[0] == previous[0] + 1 and len(number) != len(previous):  # "6" and then "7.1"
        return None
    series = [line.number for line in paper.series]
    if gap and any(step(previous, skipped) in range(1, gap) for skipped in series or printed):
        return "gap"
    return None if printed[number] and has_usual_pattern(number, previous, series) else "not of the series"


def numbers(paper):
    """Each numbered top-level item counts up from the one before, unless the gap or repeat is the clerk's own."""
    printed = Counter(digits(match[1]) for line in paper.lines if (match := ANY_NUMBER.match(line)))
    for minutes in paper.minutes:
        for pair in pairwise(item for item in minutes.items if item.level == 0 and digits(item.number)):
            fault = number_fault(*pair, paper, printed)
            titles = [f"{item.number} {(item.title or '')[:40]!r}" for item in pair]
            yield "numbers", not fault, f"{fault}: {' then '.join(titles)}"
