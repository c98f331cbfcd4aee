"""Headings of plain text, which has no weight of type: told by how they stand among the lines.

A heading is a short line without a stop, with white or the end of a sentence above it and words that begin anew below
it. What is found is set bold, as it was printed, so that layout treats it as on a page.
"""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.numbers.labels import Label, parse_label
from agendaparse.grammar.numbers.pages import bare_page_number, item_stamp, page_stamp
from agendaparse.grammar.reports.headings import read_heading
from agendaparse.grammar.text import JOINING_WORDS
from agendaparse.grammar.text_widths import printed_length

STAMP = 24  # characters of a stamp or page number, at most
MAX_WORDS = 12
MAX_BLANKS = 2  # empty lines between a heading and what stands under it
MAX_LINES = 4  # of the title of a minute
LONGEST = 0.95  # share of the lines that the margin holds
MIN_WORDS = 5  # words of a line of prose

_PIECES = regex.compile(r" {3,}")
_STOPPED = regex.compile(rf"[.,;:?!…\-–—/&]$|\b(?:{JOINING_WORDS}|is|was|were)$")
_CLOSED = regex.compile(r"[.:;?!…][\"'”’)\]]*$")
_ITEM_NOTE = regex.compile(r"\((?:Agenda\s+)?Items?\s+[\w. ]+\)", regex.IGNORECASE)
_NO_TITLE = regex.compile(
    r"[^@]*@\S+|https?:|www\."
    r"|(?:Page\s*\|?\s*)?\d+(?:\s+of\s+\d+)?$"
    r"|.*\b\d{1,2}(?:st|nd|rd|th)?\s+(?:of\s+)?\p{Lu}\p{L}+,?\s+\d{4}$|.*\d{1,2}[.:]\d\d\s*[ap]\.?m"
    rf"|(?:{ANY_TITLE}|Sir|Dame|Lord|Lady|Prof|The\s+Mayor)\b"
    r"|There\s+(?:is|are|was|were)\b|\(.*\)$|.*\.{4}|.*;|.*: |.*\bCllrs?\b",
    regex.IGNORECASE,
)


def heading_rows(lines: Sequence[str]) -> set[int]:
    """The lines of a page that are headings.

    Args:
        lines: Lines of one page, trailing space removed.
    """
    filled = [row for row, line in enumerate(lines) if line.strip() and not _is_stamp(line.strip())]
    margin = right_margin(lines)
    found: set[int] = set()
    for above, row, below in zip([None, *filled], filled, filled[1:], strict=False):
        label, words = _read(lines[row])
        if not _may_head(label, words) or below - row > MAX_BLANKS + 1:
            continue
        known = read_heading(words.removesuffix(".")) is not None
        parted = above is None or row - above > 1 or above in found
        ended = above is not None and _CLOSED.search(lines[above]) is not None
        if not parted and not (ended and (known or label is not None)):
            continue
        under, following = _read(lines[below])
        columns = _PIECES.search(following) is not None
        wraps = _reach(lines[row]) + printed_length(f" {following.split(' ', 1)[0]}") >= margin
        if under is None and not columns and (following[:1].islower() or wraps):
            continue
        if label is not None and under is not None:
            inside = under.value.startswith(f"{label.value.removesuffix('.0')}.") or label.value.endswith(".0")
            heads = inside or (under.kind != label.kind and label.kind != "decimal")
        else:
            heads = label is not None or under is not None or known or columns or len(following.split()) >= MIN_WORDS
        if heads:
            found.add(row)
    for row in filled:
        if _ITEM_NOTE.fullmatch(lines[row].strip()):
            found.update(_stanza_over(lines, row))
    return found


def _stanza_over(lines: Sequence[str], row: int) -> range:
    """The lines of a title of minutes that stand over its "(Item 3)", up to the white above; none where it is long."""
    top = next((at + 1 for at in range(row - 1, -1, -1) if not lines[at]), 0)
    titled = row - top <= MAX_LINES and not any(_STOPPED.search(line) for line in lines[top:row])
    return range(top if titled else row, row)


def right_margin(lines: Sequence[str]) -> float:
    """How far right the lines of a page reach in print, in letters of mean width; a few may lie beyond."""
    ends = sorted(_reach(line) for line in lines if line)
    return ends[round(LONGEST * (len(ends) - 1))] if ends else 0.0


def _reach(line: str) -> float:
    words = line.strip()
    return len(line) - len(line.lstrip()) + printed_length(words)


def _is_stamp(text: str) -> bool:
    return len(text) < STAMP and (page_stamp(text) or item_stamp(text) or bare_page_number(text)) is not None


def _read(line: str) -> tuple[Label | None, str]:
    """The label that a line opens with, and the words behind it."""
    stripped = line.strip()
    label = parse_label(stripped[:40])
    return label, stripped[label.end :].lstrip() if label is not None else stripped


def _may_head(label: Label | None, words: str) -> bool:
    if not words[:1].isupper() or len(words.split()) > MAX_WORDS or _PIECES.search(words):
        return False
    if label is not None and (label.kind not in ("number", "decimal", "reference", "letter") or label.style == "("):
        return False
    if words.endswith(".") and read_heading(words[:-1]) is not None:  # someone put a full stop behind it
        return True
    if label is not None:
        words = words.removesuffix(":")
    return not _STOPPED.search(words) and _NO_TITLE.match(words) is None
