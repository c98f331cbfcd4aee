"""Find the numbers without a stop that only their series shows to be labels.

Alone, "2 Members will recall" starts with a count. Between paragraphs 1 and 3, it starts with its number.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from agendaparse.document import Block, Item
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.values import parse_int
from agendaparse.layout.labels import split_label

_NUMBER = regex.compile(r"([0-9]{1,3}) (?=\S)")
_ONE_BEFORE_PLURAL = regex.compile(r"1 \p{Lu}\p{Ll}+s \p{Ll}")  # "1 Members will recall" cannot be a count


class _Entry(NamedTuple):
    """A block that starts with a number.

    Attributes:
        at: Its position among the items.
        text: Its text after the number.
        is_clear: Whether its own words make the number a label, as in "2 The pier".
        is_introduced: Whether it directly follows a colon, as a list of counts does.
    """

    at: int
    number: int
    text: str
    is_clear: bool
    is_introduced: bool

    @property
    def is_paragraph(self) -> bool:
        """Whether it is a numbered sentence, whatever number is before it."""
        return self.is_clear and ends_clause(self.text) and not self.is_introduced


def numbered_in_series(items: Sequence[Item]) -> set[int]:
    """The positions of the blocks that start with their number in a series, whether or not it is yet their label."""
    found: set[int] = set()
    for entries in _entries_by_style(items):
        for run in _runs(_without_counts(entries)):
            found.update(entry.at for entry in _series_in(run))
    return found


def _entries_by_style(items: Sequence[Item]) -> list[list[_Entry]]:
    """The blocks that start with a number, in a list for each kind of block and indent."""
    styles: dict[tuple[bool, bool, int], list[_Entry]] = defaultdict(list)
    for at, item in enumerate(items):
        if not isinstance(item, Block):
            continue
        text = item.text if item.bullet else item.full_text
        number = _NUMBER.match(text)
        if number is None or (value := parse_int(number[1])) is None:
            continue
        is_clear = split_label(text)[0] == number[1] or _ONE_BEFORE_PLURAL.match(text) is not None
        is_introduced = at > 0 and items[at - 1].text.endswith(":")
        entry = _Entry(at, value, text[number.end() :], is_clear, is_introduced)
        indent = round(item.left) if item.lines else item.level
        styles[item.kind == "heading", item.bullet, indent].append(entry)
    return list(styles.values())


def _without_counts(entries: Sequence[_Entry]) -> Iterator[_Entry]:
    """Leave out each number for which the series has no room, such as "5 Members" between paragraphs 4 and 5."""
    above = 0
    below = [entry.number for entry in reversed(entries) if entry.is_clear]  # the nearest is last
    for entry in entries:
        if entry.is_clear:
            below.pop()
        if below and above < below[-1] <= entry.number:
            continue
        if entry.is_clear:
            above = entry.number
        yield entry


def _runs(entries: Iterator[_Entry]) -> list[list[_Entry]]:
    """Group the numbers that count up. A run survives a stray number or a missing one, but not another run."""
    runs: list[list[_Entry]] = []
    by_last_number: dict[int, list[_Entry]] = {}
    for entry in entries:
        run = by_last_number.get(entry.number - 1)
        if run is None and entry.is_paragraph:
            run = by_last_number.get(entry.number - 2)
        if run is None:
            run = []
            runs.append(run)
        else:
            by_last_number.clear()
        run.append(entry)
        by_last_number[entry.number] = run
    return runs


def _series_in(run: Sequence[_Entry]) -> list[_Entry]:
    """All of a run from its first clear number to its last, and the entries at each end that are like those."""
    clear = [index for index, entry in enumerate(run) if entry.is_clear]
    if not clear:
        return []
    resumes_paragraphs = len(run) > 1 and not run[0].is_introduced and any(entry.is_paragraph for entry in run)
    if run[0].number != 1 and not resumes_paragraphs:
        return []
    first, last = clear[0], clear[-1]
    before = takewhile(lambda entry: _is_like(entry, run[first]), reversed(run[:first]))
    after = takewhile(lambda entry: _is_like(entry, run[last]) and not entry.is_introduced, run[last + 1 :])
    return [*before, *run[first : last + 1], *after]


def _is_like(entry: _Entry, clear: _Entry) -> bool:
    """Whether both are sentences or both are titles. "3 new lamps", "3 Against" and "3 May 2031" are neither."""
    if entry.text[0].islower() or " " not in entry.text or starts_with_date(f"{entry.number} {entry.text}"):
        return False
    return ends_clause(entry.text) == ends_clause(clear.text)
