"""Find the page stamps that share a line with other words, in a text whose gaps were closed: "Version 2 Page 16".

Only its number distinguishes such a stamp from a reference, so it must be one that the series of lone stamps lacks.
"""

from collections.abc import Iterator, Sequence, Set
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import needs_next_word
from agendaparse.grammar.numbers.pages import is_missing_stamp, page_stamp
from agendaparse.grammar.values import parse_int
from agendaparse.utils.grouping import group_pairs

_STAMP_AT_EDGE = regex.compile(
    r"""(?<!\b[Ss]ee\ ) \b Page\ (?P<number>\d{1,4}) \ *+ $     # "Version 2 Page 16"
      | ^ \ *+ Page\ (?P<number>\d{1,4}) \ (?!of\b)             # "Page 16 Version 2", but not "Page 16 of the plan"
    """,
    regex.VERBOSE,
)


class _StampedLine(NamedTuple):
    """A line that may have a stamp. `words` are its other words, which meet the stamp at the offset `cut`."""

    row: int
    number: int
    words: str = ""
    cut: int = 0


def run_in_stamps(rows: Sequence[str]) -> dict[int, list[tuple[int, int]]]:
    """Return the spans of the two parts of each such line, by its index."""
    lines = list(_stamped_lines(rows))
    lone = {line.number for line in lines if not line.words}
    if not lone:
        return {}
    lines = [line for line in lines if not (line.words and line.number in lone)]
    footers = _footers(lines, lone)
    spans = {}
    for at, line in enumerate(lines):
        around = [other.number for other in lines[at - 1 : at + 2]]
        fills_gap = around == [line.number - 1, line.number, line.number + 1] and line.number > min(lone)
        if line.words and (line.words in footers or fills_gap):
            spans[line.row] = [(0, line.cut), (line.cut, len(rows[line.row]))]
    return spans


def _stamped_lines(rows: Sequence[str]) -> Iterator[_StampedLine]:
    """The lines that are a stamp, or start or end with the words of one. Layout judges the cells of a table."""
    for row, line in enumerate(rows):
        if "Page " not in line or line.count("|") > 1 or "\t" in line:
            continue
        if number := parse_int(page_stamp(line.strip("#*_- "))):
            yield _StampedLine(row, number)
        elif match := _STAMP_AT_EDGE.search(line):
            before, after = line[: match.start()].strip(), line[match.end() :].strip()
            if not (needs_next_word(before) or before.endswith("|") or after.startswith("|")):  # "shown on Page 16"
                yield _StampedLine(row, int(match["number"]), before or after, match.start() or match.end())


def _footers(lines: Sequence[_StampedLine], lone: Set[int]) -> set[str]:
    """The words that recur with rising numbers, of which one is next to that of a lone stamp."""
    footers = set()
    for words, numbers in group_pairs((line.words, line.number) for line in lines).items():
        is_series = len(numbers) > 1 and numbers == sorted(set(numbers))
        if is_series and any(is_missing_stamp(number, lone) for number in numbers):
            footers.add(words)
    return footers
