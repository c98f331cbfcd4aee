"""Find the printed numbers of a paper that count up together.

Numbers are skipped, misprinted or printed twice; they restart, have parts ("5a", "5.1") and take each council's own
form. A paper also holds several series, such as its items and the clauses under them. So each line has a weight, each
pair of lines has a weight for how well the second continues the first, and dynamic programming finds the best chain.
"""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import Label, roman_value
from agendaparse.grammar.values import parse_int

MOST_LEFT_OUT = 25  # numbers a series may leave out between two lines
MIN_PLAIN_NUMBERS = 3  # plain numbers ("1358") that make a series: one may be a year cut off its date
MOST_MISSING = 5  # a jump over more numbers is a new series and no gap
MIN_CERTAIN_LENGTH = 3  # lines that make a series, whatever follows them
FARTHEST = 80  # lines that may lie between two of a series
INDENT_TOLERANCE = 14.0  # points
# The weights of the link between two lines.
NEXT, SKIPPED, GAP, TWICE, BACK, BEGINS_AGAIN = 1.5, 0.1, -1.0, -0.5, -2.5, -4.0
FIRST = 1.01  # the greatest number that a series begins with
SURELY = 1.0  # the weight of a line that heads an item by its words
OTHER_FORM = -3.0
OWN_LIST = -3.0  # "9" after the "8" of a list, not of the item above the list

_FIGURES = regex.compile(r"\d+")
_STOPS = regex.compile(r"[^\p{L}#]+")
_PARTED = regex.compile(r"(?P<whole>\d{1,3})\.(?P<part>\d{1,2})|(?P<whole>[A-Z])/?(?P<part>\d{1,2})")
_LETTER_BEHIND = regex.compile(r"(?<=\d)\(?(?P<letter>[a-zA-Z])\)?$")  # "5a", "6(c)"


@dataclass(frozen=True, slots=True)
class Numbered:
    """A line that may belong to a series, by its number or by its style.

    Attributes:
        index: Its position.
        value: Its number; empty if it has none.
        pattern: The pattern of its number, with "#" for the digits; empty if it has none.
        count: The running part of its number, with a subdivision as a fraction.
        emphasis: Its kinds of emphasis.
        indent: Its left edge in points.
        size: Its type size in points.
        weight: The evidence for it, regardless of its neighbours.
        set_off: Whether its number is in the margin, or its first words are emphasised.
        part: The number of headings above it under which numbering may restart.
    """

    index: int
    value: str
    pattern: str
    count: float
    emphasis: frozenset[str]
    indent: float
    size: float
    weight: float
    set_off: bool = False
    part: int = 0

    @property
    def style(self) -> tuple[str, int, int]:
        """The pattern of its number, its left edge and its type size."""
        return self.pattern, round(self.indent / INDENT_TOLERANCE), round(self.size)


def pattern_and_count(label: Label) -> tuple[str, float]:
    """The pattern of a number and its running part; a final letter counts as a fraction."""
    if label.kind in ("letter", "roman"):  # "I." may be either: both ways of counting are tried
        return "letter", float(ord(label.value[0].lower()) - 96) if len(label.value) == 1 else 0.0
    value = label.value.removesuffix(".0") if label.kind == "decimal" else label.value
    if label.count is None and (parted := _PARTED.fullmatch(value)) is not None:  # "5.1", "A1"
        whole_part, part = parted["whole"], parse_int(parted["part"]) or 0
        if whole_part.isdecimal():
            return "#", (parse_int(whole_part) or 0) + part / 100
        return "A#", ord(whole_part) - 64 + part / 100
    form = _FIGURES.sub("#", value)
    if label.count is not None:  # of one series, misprinted stops and all
        return "#".join(_STOPS.split(form)), float(label.count)
    if "#" not in form:
        return form, 0.0
    count = float(parse_int(_FIGURES.findall(value)[-1]) or 0)
    lettered = _LETTER_BEHIND.search(value)
    if lettered is not None:
        form, count = _FIGURES.sub("#", value[: lettered.start()]), count + (ord(lettered["letter"].lower()) - 96) / 100
    return (f"({form}" if label.style == "(" else form), count


def without_subdivisions(lines: Sequence[Numbered]) -> list[Numbered]:
    """Remove the subdivisions of items, such as "6.1" after "6"."""
    found: list[Numbered] = []
    counts: set[str] = set()
    for line in lines:
        whole_number, _, part = line.value.partition(".")
        if part and whole_number in counts:
            continue
        if line.pattern == "#":
            counts.add(line.value)
        found.append(line)
    return found


def find_series(lines: Sequence[Numbered], *, sparse: bool = False) -> tuple[list[Numbered], float]:
    """The chain of lines with the greatest total of line and link weights, and that total.

    Args:
        lines: The lines in reading order.
        sparse: Whether any number may be left out, as in a supplement.
    """
    best: list[float] = []
    before: list[int] = []
    last: dict[tuple[tuple[str, int, int], float], int] = {}  # where each number was set so
    looks = [line.style for line in lines]
    for i, line in enumerate(lines):
        top, link = 0.0, -1
        listed = last.get((looks[i], line.count - 1), -1) if line.pattern else -1
        last[looks[i], line.count] = i
        for j in range(i - 1, max(0, i - FARTHEST) - 1, -1):
            if best[j] + NEXT < top:  # no link is worth more
                continue
            value = (
                best[j]
                + _link_weight(lines[j], line, sparse)
                + (OWN_LIST if j < listed and looks[j] != looks[i] else 0.0)
            )
            if value > top or value == top > 0:  # of equal ones the first
                top, link = value, j
        best.append(top + line.weight)
        before.append(link)
    if not best:
        return [], 0.0
    at = max(range(len(best)), key=best.__getitem__)
    score, chain = best[at], []
    while at >= 0:
        chain.append(lines[at])
        at = before[at]
    return chain[::-1], score


def with_gaps_filled(chain: list[Numbered], lines: Sequence[Numbered]) -> list[Numbered]:
    """Add the lines that have a missing number of a series, and misprinted ones set like their neighbours."""
    found: list[Numbered] = []
    for a, b in pairwise([None, *chain, None]):
        sample = a or b
        if sample is None or not sample.pattern:
            continue
        start, end = a.index if a else -1, b.index if b else math.inf
        found += _missing(a, b, [line for line in lines if start < line.index < end and line.pattern == sample.pattern])
        if b is not None:
            found.append(b)
    return _with_displaced(found, lines) or chain


def _with_displaced(series: list[Numbered], lines: Sequence[Numbered]) -> list[Numbered]:
    """Add items that were taken out of order: "3, 7, 4, 5, 6, 8"."""
    counts = {line.count for line in series}
    if not counts:
        return series
    missing = set(range(max(1, int(min(counts)) - MOST_MISSING), int(max(counts)))) - counts
    looks = {(line.style, line.emphasis) for line in series if line.emphasis}
    displaced = {
        line.count: line
        for line in lines
        if line.count in missing and line.index < series[-1].index and (line.style, line.emphasis) in looks
    }
    return sorted([*series, *displaced.values()], key=lambda line: line.index)


def with_misprinted(series: Sequence[Numbered], lines: Sequence[Numbered]) -> list[Numbered]:
    """Add each single line between two of a series that is emphasised like both: "11, 10, 12"."""
    found = list(series[:1])
    for a, b in pairwise(series):
        both = a.emphasis & b.emphasis
        alike = [
            one
            for one in lines
            if a.index < one.index < b.index and one.style in (a.style, b.style) and one.emphasis >= both
        ]
        alone = both and len(alike) == 1 and alike[0].count > FIRST and alike[0].weight > SURELY  # 1 begins a list
        found += [*alike, b] if alone else [b]
    return found


def _missing(a: Numbered | None, b: Numbered | None, between: Sequence[Numbered]) -> list[Numbered]:
    found: list[Numbered] = []
    if a is None:
        for line in reversed(between if b is not None else ()):
            first = found[0] if found else b
            if (
                first is not None
                and line.count == first.count - 1
                and (line.emphasis or line.set_off or _alike(line, first))
            ):
                found.insert(0, line)
        return found
    last = a
    above: set[tuple[tuple[str, int, int], float]] = set()
    for line in between:
        own_list = (line.style, line.count - 1) in above
        same = a.indent > 0 and (line.style, line.emphasis) == (a.style, a.emphasis)
        if own_list and not (_alike(line, last) and (line.emphasis or not a.emphasis)):
            above.add((line.style, line.count))
            continue  # "9" after the "8" of a list in the last item
        # A number printed twice heads two items.
        twice = 0.5 if (same and not own_list) or (line.set_off and a.set_off) else 0.0
        follows = last.count < line.count + twice < int(last.count) + 2
        only = b is not None and last.count + 1 == line.count == b.count - 1 and not own_list  # the one that lacks
        alike = (
            line.emphasis or line.set_off or not a.emphasis or line.pattern.count("#") > 2 or only or _alike(line, a)
        )
        if alike and follows and (b is None or line.count < b.count + twice):
            found.append(line)
            last = line
        else:
            above.add((line.style, line.count))
    if b is not None and not found and b.count - a.count > 1:  # "55, 6, 57"
        found = [
            t
            for t in between
            if t.emphasis == a.emphasis == b.emphasis and abs(t.indent - a.indent) <= INDENT_TOLERANCE
        ][:1]
    return found


def _alike(a: Numbered, b: Numbered) -> bool:
    """Whether two numbers have the same left edge and type size."""
    return abs(a.indent - b.indent) <= INDENT_TOLERANCE and abs(a.size - b.size) <= 1


def _link_weight(a: Numbered, b: Numbered, sparse: bool) -> float:
    """How well one line continues another."""
    weight = 0.0
    if a.pattern != b.pattern:
        weight += OTHER_FORM
    elif a.pattern:
        step = int(b.count) - int(a.count)
        if b.count > a.count and step <= 1:  # "2, 3", "2, 2a", "2b, 3"
            weight += NEXT
        elif 1 < step <= MOST_LEFT_OUT:
            weight += NEXT if sparse else SKIPPED if step <= 3 else GAP
        elif b.part > a.part and b.count <= FIRST and (a.style, a.emphasis) == (b.style, b.emphasis):
            weight += 0.0  # under the heading of another part
        elif b.part > a.part and b.count <= FIRST and b.weight > SURELY:
            return -NEXT  # of another meeting: two lines before it are worth it, a stray figure is not
        elif a.count == b.count:
            weight += TWICE
        elif not a.emphasis & b.emphasis:
            return -math.inf  # another list
        else:
            weight += BACK if b.count > 2 else BEGINS_AGAIN
    if bool(a.emphasis) != bool(b.emphasis):
        weight -= 0.7
    elif a.emphasis and not a.emphasis & b.emphasis:
        weight -= 0.5
    if (
        abs(a.indent - b.indent) > INDENT_TOLERANCE and a.count.is_integer() and b.count.is_integer()
    ):  # parts stand deeper
        weight -= 0.5
    if abs(a.size - b.size) > 1:
        weight -= 0.5
    return weight


@dataclass(frozen=True, slots=True)
class RunningSeries:
    """Numbers with several integers, one of which counts up while the others stay: "24/25-117", "24/25-118".

    Attributes:
        pattern: Their pattern, with "#" for the digits.
        counter: The index of the integer that counts up.
        others: The integers that stay the same.
        counts: The running integer of each number in the series, by the number's position in the text.
    """

    pattern: str
    counter: int
    others: tuple[int, ...]
    counts: dict[int, int]

    @property
    def is_even(self) -> bool:
        """Whether hardly any number is skipped, which makes them a series whatever text follows them."""
        steps = [b - a for a, b in pairwise(self.counts.values())]
        return len(steps) >= MIN_PLAIN_NUMBERS and steps.count(1) >= 0.8 * len(steps)


def integers_in(value: str) -> list[int]:
    """The integers in a number."""
    return [parse_int(figure) or 0 for figure in _FIGURES.findall(value)]


def running_series(values: Mapping[int, str]) -> list[RunningSeries]:
    """The series among some numbers, given by position: at most one for each pattern."""
    ways: dict[str, dict[tuple[int, tuple[int, ...]], list[Numbered]]] = defaultdict(lambda: defaultdict(list))
    for at, value in values.items():
        figures = integers_in(value)
        for place, count in enumerate(figures):
            others = (*figures[:place], *figures[place + 1 :])
            line = Numbered(at, value, "#", count, frozenset(), 0.0, 0.0, weight=0.1)
            ways[_FIGURES.sub("#", value)][place, others].append(line)
    found: list[RunningSeries] = []
    for form, lines in ways.items():
        (place, others), (chain, score) = max(
            ((way, find_series(same)) for way, same in lines.items()), key=lambda way: way[1][1]
        )
        if score >= NEXT and len(chain) >= (MIN_PLAIN_NUMBERS if form == "#" else 2):
            found.append(RunningSeries(form, place, others, {line.index: int(line.count) for line in chain}))
    return found


def running_integers(values: Mapping[int, str]) -> dict[int, int]:
    """The running integer of each number that belongs to a series."""
    return {at: count for series in running_series(values) for at, count in series.counts.items()}


def missing_between(a: Numbered, b: Numbered) -> list[str]:
    """The numbers skipped between two neighbours of a series; none if it continues or restarts."""
    skipped = range(int(a.count) + 1, int(b.count)) if a.pattern == b.pattern and "#" in a.pattern else range(0)
    figure = str(int(b.count)).rjust(len(_FIGURES.findall(b.value)[-1]), "0") if skipped else ""
    head, found, tail = b.value.rpartition(figure) if figure else ("", "", "")
    return [f"{head}{n:0{len(figure)}}{tail}" for n in skipped] if found and len(skipped) <= MOST_MISSING else []


def end_of(series: Sequence[Numbered], lines: Sequence[Numbered]) -> int:
    """Where a series ends: after its last line, or where another list starts that it would run into."""
    for place, (one, following) in enumerate(pairwise(series), 1):
        listed = [line for line in lines if one.index < line.index < following.index]
        between = [line for line in listed if (line.style, line.emphasis) == (following.style, following.emphasis)]
        if place >= MIN_CERTAIN_LENGTH and {one.count, one.count - 1} <= {line.count for line in between}:
            return next(line.index for line in between if line.count <= one.count)
    return series[-1].index + 1


def letter_and_roman_readings(letters: Sequence[Numbered]) -> list[list[Numbered]]:
    """Lettered lines read as letters and as Roman numerals, because "I." may be either."""
    found: list[Numbered] = []
    for line in letters:
        put_in = line.value[-1:] in ("A", "B") and len(line.value) > 1  # "IIA", behind "II"
        if value := roman_value(line.value[:-1] if put_in else line.value):
            found.append(replace(line, count=value + (ord(line.value[-1]) - 64) / 100 if put_in else float(value)))
    return [list(letters), found]
