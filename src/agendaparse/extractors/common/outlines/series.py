"""Find the printed numbers of a paper that count up together.

Numbers are skipped, misprinted or printed twice; they restart, have parts ("5a", "5.1") and take each council's own
form. A paper also holds several series, such as its items and the clauses under them. So each line has a weight, each
pair of lines has a weight for how well the second continues the first, and dynamic programming finds the best chain.
"""

import math
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from agendaparse.document import Block
from agendaparse.extractors.common.outlines.candidates import EDGE_TOLERANCE, HeadingCandidate
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number, parse_range, step_between
from agendaparse.grammar.numbers.labels import Label, integers_in

MAX_STEP = 25  # by which a number may exceed the one before it in a series
MAX_SMALL_STEP = 3  # a step up to this size only suggests a lost heading
MIN_PLAIN_NUMBERS = 3  # numbers such as "1358" that make a series; a single one may be the year of a date
MAX_MISSING = 5  # a jump over more numbers starts a new series
MIN_CERTAIN_LENGTH = 3  # lines that make a series, whatever follows them
MIN_EVEN_SHARE = 0.8  # of the steps of an even series that are 1
LOOK_BACK = 80  # candidates that may lie between two lines of a series
RANGE_WINDOW = 200  # blocks on each side of "22-24" in which items 21 and 25 are looked for
SIZE_TOLERANCE = 1.0  # points
MAX_FIRST_COUNT = 1.01  # a series starts with "1" or "1a"
STRONG_EVIDENCE = 1.0  # a line with a greater weight is a heading by its wording or style

# The weights of the link between two lines.
NEXT = 1.5
SKIPPED = 0.1
GAP = -1.0
REPEATED = -0.5
BACKWARDS = -2.5
RESTARTED = -4.0
OTHER_SHAPE = -3.0
OWN_LIST = -3.0  # "9" continues the "8" of a list, rather than item 8 above the list
ONE_UNEMPHASISED = -0.7
OTHER_STYLE = -0.5  # for each of emphasis, indent and size

# The continuity of a number with the one before it, by which a whole outline is scored.
NEXT_NUMBER = 1.0
SMALL_GAP = 0.5
LARGE_GAP = 0.1
REPEATED_NUMBER = -0.25  # a common misprint
UNRELATED_NUMBER = -1.5
EARLIER_NUMBER = -2.0

_DIGITS = regex.compile(r"\d+")


def continuity(before: Label | None, after: Label | None) -> float:
    """How well one number continues another, from 1 for the next number to -2 for a series that goes back."""
    step = step_between(before, after) if before is not None and after is not None else None
    if step is None or step > MAX_STEP:
        return UNRELATED_NUMBER
    if step <= 0:
        return EARLIER_NUMBER if step else REPEATED_NUMBER
    if step == 1:
        return NEXT_NUMBER
    return SMALL_GAP if step <= MAX_SMALL_STEP else LARGE_GAP


def is_next_heading(before: HeadingCandidate, after: HeadingCandidate) -> bool:
    """Whether one heading has the number that directly follows another's."""
    return continuity(before.number, after.number) == NEXT_NUMBER


def find_series(
    lines: Sequence[HeadingCandidate], *, sparse: bool = False, ascending: bool = False
) -> tuple[list[HeadingCandidate], float]:
    """Find the chain of lines with the greatest total of line and link weights, and return it with that total.

    Args:
        lines: The lines in reading order.
        sparse: Whether any number may be skipped, as in a supplement.
        ascending: Whether every number must be higher than the one before.
    """
    totals: list[float] = []
    links: list[int] = []
    styles = [line.column for line in lines]
    latest: dict[tuple[tuple[str, int, int], float], int] = {}  # the last position of each number in each style
    for position, line in enumerate(lines):
        best = 0.0
        link = -1
        own_predecessor = latest.get((styles[position], line.ordinal - 1), -1) if line.shape else -1
        latest[styles[position], line.ordinal] = position
        for earlier in range(position - 1, max(0, position - LOOK_BACK) - 1, -1):
            if totals[earlier] + NEXT < best:  # no link is worth more
                continue
            total = totals[earlier] + _link_weight(lines[earlier], line, sparse=sparse, ascending=ascending)
            if earlier < own_predecessor and styles[earlier] != styles[position]:
                total += OWN_LIST
            if total > best or total == best > 0:  # a tie goes to the earliest
                best = total
                link = earlier
        totals.append(best + line.weight)
        links.append(link)
    position = max(range(len(totals)), key=totals.__getitem__, default=-1)
    chain = []
    while position >= 0:
        chain.append(lines[position])
        position = links[position]
    return chain[::-1], max(totals, default=0.0)


def with_gaps_filled(chain: list[HeadingCandidate], lines: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """Add the lines that have a missing number of a series, and misprinted ones styled like their neighbours."""
    found: list[HeadingCandidate] = []
    for before, after in pairwise([None, *chain, None]):
        neighbour = before or after
        if neighbour is None or not neighbour.shape:
            continue
        start = before.index if before else -1
        end = after.index if after else math.inf
        between = [line for line in lines if start < line.index < end and line.shape == neighbour.shape]
        found += _missing_after(before, after, between) if before else _missing_before(neighbour, between)
        if after:
            found.append(after)
    return _with_displaced(found, lines) or chain


def _with_displaced(series: list[HeadingCandidate], lines: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """Add items that were taken out of order: "3, 7, 4, 5, 6, 8"."""
    counts = {line.ordinal for line in series}
    if not counts:
        return series
    missing = set(range(max(1, int(min(counts)) - MAX_MISSING), int(max(counts)))) - counts
    styles = {(line.column, line.emphasis) for line in series if line.emphasis}
    displaced = {
        line.ordinal: line
        for line in lines
        if line.ordinal in missing and line.index < series[-1].index and (line.column, line.emphasis) in styles
    }
    return sorted([*series, *displaced.values()], key=lambda line: line.index)


def _missing_before(first: HeadingCandidate, above: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """The lines that count up to the first line of a series."""
    found = [first]
    for line in reversed(above):
        if line.ordinal == found[0].ordinal - 1 and (line.emphasis or line.set_off or _is_aligned(line, found[0])):
            found.insert(0, line)
    return found[:-1]


def _missing_after(
    before: HeadingCandidate, after: HeadingCandidate | None, between: Sequence[HeadingCandidate]
) -> list[HeadingCandidate]:
    """The lines that continue a series from one of its lines, up to the next if there is one."""
    found: list[HeadingCandidate] = []
    last = before
    passed_over: set[tuple[tuple[str, int, int], float]] = set()
    for line in between:
        in_own_list = (line.column, line.ordinal - 1) in passed_over  # "9" after the "8" of a list within the item
        same_style = _is_aligned(line, last) and bool(line.emphasis or not before.emphasis)
        if (same_style or not in_own_list) and _fills_gap(line, before, last, after, in_own_list=in_own_list):
            found.append(last := line)
        else:
            passed_over.add((line.column, line.ordinal))
    if after is not None and not found and after.ordinal - before.ordinal > 1:  # a misprint: "55, 6, 57"
        alike = (line for line in between if line.emphasis == before.emphasis == after.emphasis)
        return [line for line in alike if abs(line.left - before.left) <= EDGE_TOLERANCE][:1]
    return found


def _fills_gap(
    line: HeadingCandidate,
    model: HeadingCandidate,
    last: HeadingCandidate,
    after: HeadingCandidate | None,
    *,
    in_own_list: bool,
) -> bool:
    """Whether a line that the best chain left out belongs between two lines of the series.

    Its number must follow that of `last` and precede that of `after`. A line styled like `model` may also repeat either
    number. It must then be the only number missing, stand out, or be aligned with `model`, unless `model` is plain.

    Args:
        line: The candidate.
        model: The line of the chain before the gap.
        last: The last line accepted, which is `model` or one that was added after it.
        after: The line of the chain after the gap; None at the end of the series.
        in_own_list: Whether the candidate continues a list inside an item.
    """
    same_style = model.left > 0 and (line.column, line.emphasis) == (model.column, model.emphasis)
    may_repeat = (same_style and not in_own_list) or (line.set_off and model.set_off)
    slack = 0.5 if may_repeat else 0.0  # lets an equal number pass the strict comparisons
    follows_last = last.ordinal < line.ordinal + slack < int(last.ordinal) + 2
    precedes_next = after is None or line.ordinal - slack < after.ordinal
    if not (follows_last and precedes_next):
        return False
    is_only_gap = after is not None and last.ordinal + 1 == line.ordinal == after.ordinal - 1 and not in_own_list
    is_prominent = bool(line.emphasis) or line.set_off or line.shape.count("#") > 1
    return is_only_gap or is_prominent or not model.emphasis or _is_aligned(line, model)


def _is_aligned(a: HeadingCandidate, b: HeadingCandidate) -> bool:
    """Whether two numbers have the same left edge and type size."""
    return abs(a.left - b.left) <= EDGE_TOLERANCE and abs(a.style.size - b.style.size) <= SIZE_TOLERANCE


def _link_weight(a: HeadingCandidate, b: HeadingCandidate, *, sparse: bool, ascending: bool) -> float:
    """How well one line continues another."""
    if a.number is None and b.number is None:
        return _style_weight(a, b)
    step = step_between(a.number, b.number) if a.number and b.number else None
    if step is not None and 0 < step <= MAX_STEP:
        if sparse or step == 1:
            step_weight = NEXT
        elif step <= MAX_SMALL_STEP:
            step_weight = SKIPPED
        else:
            step_weight = GAP
        return step_weight + _style_weight(a, b)
    if ascending:
        return -math.inf
    return OTHER_SHAPE + _style_weight(a, b) if a.shape != b.shape else _weight_out_of_order(a, b)


def _weight_out_of_order(a: HeadingCandidate, b: HeadingCandidate) -> float:
    """The weight of a link to a number that restarts, repeats, goes back or jumps far ahead."""
    starts_part = b.part > a.part and b.ordinal <= MAX_FIRST_COUNT
    if starts_part and (a.column, a.emphasis) == (b.column, b.emphasis):
        return _style_weight(a, b)
    if starts_part and b.weight > STRONG_EVIDENCE:
        return -NEXT  # the agenda of another meeting: worth joining to two lines, but not to one stray number
    if a.ordinal == b.ordinal:
        return REPEATED + _style_weight(a, b)
    if not a.emphasis & b.emphasis:
        return -math.inf  # another list
    return (BACKWARDS if b.ordinal > 2 else RESTARTED) + _style_weight(a, b)


def _style_weight(a: HeadingCandidate, b: HeadingCandidate) -> float:
    """The penalty for differences in emphasis, indent and size. Subdivisions may be indented."""
    weight = 0.0
    if a.style != b.style:
        first, second = a.emphasis, b.emphasis
        if bool(first) != bool(second):
            weight += ONE_UNEMPHASISED
        elif first and not first & second:
            weight += OTHER_STYLE
    if abs(a.left - b.left) > EDGE_TOLERANCE and a.ordinal.is_integer() and b.ordinal.is_integer():
        weight += OTHER_STYLE
    return weight + (OTHER_STYLE if abs(a.style.size - b.style.size) > SIZE_TOLERANCE else 0.0)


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
        return len(steps) >= MIN_PLAIN_NUMBERS and steps.count(1) >= MIN_EVEN_SHARE * len(steps)


def running_series(values: Mapping[int, str]) -> list[RunningSeries]:
    """The series among some numbers, given by position: at most one for each pattern."""
    readings: dict[str, dict[tuple[int, tuple[int, ...]], list[HeadingCandidate]]] = defaultdict(
        lambda: defaultdict(list)
    )
    for index, value in values.items():
        integers = integers_in(value)
        for counter, count in enumerate(integers):  # any of the integers may be the one that counts
            others = (*integers[:counter], *integers[counter + 1 :])
            line = HeadingCandidate(index, Label("number", str(count), value, 0, 0))
            readings[_DIGITS.sub("#", value)][counter, others].append(line)
    found: list[RunningSeries] = []
    for pattern, groups in readings.items():
        chains = {key: find_series(lines) for key, lines in groups.items()}
        (counter, others), (chain, score) = max(chains.items(), key=lambda entry: entry[1][1])
        if score >= NEXT and len(chain) >= (MIN_PLAIN_NUMBERS if pattern == "#" else 2):
            found.append(RunningSeries(pattern, counter, others, {line.index: int(line.ordinal) for line in chain}))
    return found


def running_integers(values: Mapping[int, str]) -> dict[int, int]:
    """The running integer of each number that belongs to a series."""
    return {index: count for series in running_series(values) for index, count in series.counts.items()}


def missing_between(a: HeadingCandidate, b: HeadingCandidate) -> list[str]:
    """The numbers skipped between two neighbours of a series; none if it continues or restarts."""
    if a.number is None or a.shape != b.shape or "#" not in a.shape:
        return []
    skipped = range(int(a.ordinal) + a.number.span, int(b.ordinal))
    digits = str(int(b.ordinal)).rjust(len(_DIGITS.findall(b.value)[-1]), "0") if skipped else ""
    prefix, found, suffix = b.value.rpartition(digits) if digits else ("", "", "")
    return [f"{prefix}{n:0{len(digits)}}{suffix}" for n in skipped] if found and len(skipped) <= MAX_MISSING else []


def end_of(series: Sequence[HeadingCandidate], lines: Sequence[HeadingCandidate]) -> int:
    """Where a series ends: after its last line, or where another list starts that it would run into."""
    for length, (current, following) in enumerate(pairwise(series), 1):
        listed = [line for line in lines if current.index < line.index < following.index]
        between = [line for line in listed if (line.column, line.emphasis) == (following.column, following.emphasis)]
        ordinals = {line.ordinal for line in between}
        if length >= MIN_CERTAIN_LENGTH and {current.ordinal, current.ordinal - 1} <= ordinals:
            return next(line.index for line in between if line.ordinal <= current.ordinal)
    return series[-1].index + 1


def cover_numbers(lines: Sequence[HeadingCandidate], opening: int) -> list[HeadingCandidate]:
    """The numbered lines of a cover, such as an address or a list of priorities.

    They are above the position at which the meeting opens, and the numbers from there on do not continue them.
    """
    above = [line for line in lines if line.index < opening]
    below = lines[len(above) :]
    alike = [line for line in below if above and (line.shape, line.emphasis) == (above[-1].shape, above[-1].emphasis)]
    following = [*below[:1], *alike[:1]]
    end = opening
    for line in reversed(above):
        if any(continuity(line.number, later.number) >= SMALL_GAP for later in following):
            following = [line]
            end = line.index
    return [line for line in above if line.index < end]


def ranges_in_series(blocks: Sequence[Block]) -> dict[int, Label]:
    """The numbers such as "22-24" that fill a gap among the numbers of blocks with the same emphasis, by position."""
    found: dict[int, Label] = {}
    for index, block in enumerate(blocks):
        if block.table is not None or (number := parse_range(block.full_text)) is None:
            continue
        steps = {
            step_between(other, number) if at < index else step_between(number, other)
            for at, neighbour in enumerate(
                blocks[max(0, index - RANGE_WINDOW) : index + RANGE_WINDOW], max(0, index - RANGE_WINDOW)
            )
            if at != index and neighbour.label and neighbour.emphasised == block.emphasised
            if (other := parse_lone_number(neighbour.label)) is not None
        }
        if 1 in steps and 0 not in steps:  # with an item 22 of its own, "22-24 Mill Lane" is an address
            found[index] = number
    return found


def letter_and_roman_readings(letters: Sequence[HeadingCandidate]) -> list[list[HeadingCandidate]]:
    """Lettered lines read as letters and as Roman numerals, because "I." may be either."""
    readings = (
        [replace(line, number=replace(line.number, kind=kind)) for line in letters if line.number]
        for kind in ("letter", "roman")
    )
    return [[line for line in reading if line.ordinal > 0] for reading in readings]
