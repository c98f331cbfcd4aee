"""Plain text without its layout: what stood side by side on the page stands one under the other.

Many programs write the words of a PDF in their order and nothing of their places. A number or label then stands alone,
with white under it, and what stood beside it follows. It is put beside it again, so that such a text is read like one
that kept its columns.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise

from agendaparse.grammar import lazy_regex as regex

COLUMNS = 0.1  # share of the lines with words in columns, from which on a text kept its layout
LEAST = 2  # labels that stand alone in such a text
APART = 3  # spaces between a label and what it labels
BESIDE = 7  # characters from a number to the words beside it
LONG = 40  # characters of a line of prose

_GRID = regex.compile(r"^ {3,}\S|\S {3,}\S")
_NUMBER = regex.compile(r"\(?(?:\d{1,3}(?:\.\d{1,3}){0,3}|\p{L}|[ivx]{1,5})[.)]?|[•▪●◦o]")
_LABEL = regex.compile(r"\p{Lu}[^:.]{1,40}:")
_GAP = regex.compile(r"(?<=^\(?[\p{L}\d.]{1,8}[.)]?) {3,}")
_OPEN = regex.compile(r"[\p{L}\d,]$")


def is_flow(text: str) -> bool:
    """Whether the lines of a text were never set in columns."""
    lines = [line for line in text.split("\n") if line.strip()]
    return sum(_GRID.search(line) is not None for line in lines) < COLUMNS * len(lines)


def with_columns(text: str) -> str:
    """The text with its numbers and labels beside what they label; unchanged where it kept its columns."""
    sheets = [sheet.split("\n") for sheet in text.split("\f")]
    alone = sum(_is_label(a.strip()) and not b.strip() for lines in sheets for a, b in pairwise(lines[:-2]))
    indented = sum(line.startswith("  ") for lines in sheets for line in lines)
    if alone < LEAST or indented >= alone:
        return text
    return "\f".join("\n".join(_page([_GAP.sub("  ", line) for line in lines])) for lines in sheets)


def _is_label(line: str) -> bool:
    return _NUMBER.fullmatch(line) is not None or _LABEL.fullmatch(line) is not None


def _is_numbered(line: str) -> bool:
    """Whether a line has its own number, and is not what a number above it stood beside."""
    head = line.partition(" ")[0]
    return not head.isalpha() and _NUMBER.fullmatch(head) is not None


def _page(lines: list[str]) -> list[str]:
    """The lines of a page, labels beside their words: of several numbers in a row each has the next words below."""
    width = max((len(line) for line in lines if _LABEL.fullmatch(line)), default=0) + APART
    found: list[str] = []
    waiting: list[str] = []
    beside = 0
    for stanza in _stanzas(lines):
        line = stanza[0]
        if len(stanza) == 1 and _is_label(line) and not (line.isdecimal() and not found):  # the page's own number
            if waiting and (line.endswith(":") or waiting[-1].endswith(":")):
                found.extend(("", *waiting, "", line))  # whose words follow is not told
                waiting = []
            else:
                waiting.append(line)
            continue
        if waiting and not _is_numbered(line):
            label = waiting.pop(0)
            beside = width if label.endswith(":") else BESIDE
            found.extend(("", label.ljust(beside) + line, *(" " * beside + words for words in stanza[1:])))
        elif found and line[0].islower() and len(found[-1]) > LONG and _OPEN.search(found[-1]):  # white in a sentence
            found.extend(" " * beside + words for words in stanza)
        else:
            beside = 0
            found.extend(("", *stanza))
    return [*found, *waiting]


def _stanzas(lines: Sequence[str]) -> Iterator[list[str]]:
    """Lines between white; a label that ends them is apart."""
    for said, stanza in groupby(lines, lambda line: bool(line.strip())):
        if said:
            *words, last = [line.rstrip() for line in stanza]
            if words and _is_label(last.strip()):
                yield words
                yield [last]
            else:
                yield [*words, last]
