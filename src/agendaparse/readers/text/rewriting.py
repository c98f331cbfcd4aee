"""Apply the repairs that replace a few consecutive lines of a text."""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

WINDOW_LINES = 80  # that a repair sees: enough for two lists of members


class Rewrite(NamedTuple):
    """The number of lines that are `replaced`, and the `lines` that take their place."""

    replaced: int
    lines: list[str]


Repair = Callable[[Sequence[str]], Rewrite | None]
"""Takes a line with text and those below it, all stripped. Returns None unless its fault starts at that line."""


def rewritten(page: str, repairs: Sequence[Repair]) -> str:
    """The text of a page after some repairs. At each line, the first that applies is used."""
    lines = page.split("\n")
    stripped = [line.strip() for line in lines]
    result: list[str] = []
    at = 0
    while at < len(lines):
        rewrite = _first_rewrite(stripped[at : at + WINDOW_LINES], repairs) if stripped[at] else None
        if rewrite is None:
            result.append(lines[at])
            at += 1
        else:
            result += rewrite.lines
            at += rewrite.replaced
    return "\n".join(result)


def _first_rewrite(lines: Sequence[str], repairs: Sequence[Repair]) -> Rewrite | None:
    for repair in repairs:
        if rewrite := repair(lines):
            return rewrite
    return None


class LineGroup(NamedTuple):
    """The `lines` between two empty ones, and the index of the first."""

    start: int
    lines: list[str]

    @property
    def end(self) -> int:
        """The index after the last line."""
        return self.start + len(self.lines)


def groups_from(lines: Sequence[str], start: int) -> Iterator[LineGroup]:
    """The groups of some stripped lines, from an index on."""
    for has_text, run in groupby(lines[start:], bool):
        group = LineGroup(start, list(run))
        start = group.end
        if has_text:
            yield group
