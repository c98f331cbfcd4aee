"""Numbers of minutes that only their series shows: "LC.11" after "LC.10", "24/25-118" after "24/25-117".

Each council writes them its own way; what they share is that one figure counts up and the others stay.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.minute_numbers import MINUTE_NUMBER
from agendaparse.grammar.numbering import Label, follows, parse_label
from agendaparse.roles.minutes.passages import unlabel_title
from agendaparse.roles.minutes.subheadings import states_decision
from agendaparse.roles.outlines import (
    Candidate,
    HeadingNumber,
    TextStyle,
    best_sequence,
    continuity,
    parse_heading_number,
    style_of,
)
from agendaparse.roles.series import FEWEST_ALONE, Running, figures_of, running_series

MIN_CONSECUTIVE = 0.8  # share of the numbers under titles that must follow the one before

_NUMBER = regex.compile(  # "Item 4 – Trees", "19.09.01 Trees", "2/19 Trees", "1999. Trees"
    r"(?:[#*†]|(?P<word>(?i:(?:agenda\s+)?item|minute|min|no)\b\.?\s*(?i:(?:no|number)\.?\s*)?))?"
    rf"(?P<value>{MINUTE_NUMBER}|\d{{1,5}}(?:\(\d{{1,2}}\))?(?:[./\-]\d{{1,4}}){{0,4}})"
    r"(?P<stop>[.:)]|\s*[-–—](?=\s))?(?:\s+(?=[\p{Lu}\d“\"'‘(])|(?=\p{Lu}\p{L}{2})|$)"
)
_MISPRINTED = regex.compile(  # "01.18..05"
    r"(?P<value>[\p{Lu}\d][\p{L}\d]*(?:[./,\- ()]+\d+)+)[.:)]?(?:\s+(?=\p{Lu})|$)"
)
_ALONE = regex.compile(  # "*231" is marked for a note: "*denotes a matter with power to act"
    rf"(?P<value>{MINUTE_NUMBER}|\d{{4,5}})[.:]?|[*†#]\s?(?P<value>\d{{1,4}})[.:]?|(?P<value>\d{{1,4}})\s?[*†#]"
)


def number_by_series(passages: Sequence[Block]) -> None:
    """Give passages the numbers that only their series shows."""
    _letter_like_initials(passages)
    printed = [_printed_number(passage) for passage in passages]
    found: set[str] = set()
    for apart in (True, False):
        values = {at: value for at, (value, so) in enumerate(printed) if value is not None and so == apart}
        for series in running_series(values):
            if not apart and (series.form in found or not series.is_even):
                continue
            if series.form == "#.#" and all((n := passages[at].number) and n.kind == "decimal" for at in series.counts):
                continue  # "5.1" counts the parts of an item
            found.add(series.form)
            for at, passage in enumerate(passages):
                counted = _count_like(passage, printed[at][0], series)
                if counted is not None and (at in series.counts or apart or passage.set_apart):
                    _give(passage, *counted)


def number_titles(passages: Sequence[Block]) -> None:
    """Give titles the numbers of the paragraphs under them, as many Scottish councils print them.

    The titles must share a style and the numbers must count up one by one.
    """
    by_style: dict[TextStyle, list[Candidate]] = defaultdict(list)
    for index, (title, below) in enumerate(pairwise(passages)):
        if not title.set_apart or title.table is not None or below.table is not None or title.seat.hanging:
            continue
        number = parse_heading_number(below.whole)
        if number is None or (title.label or "0")[-1] in ".):" or states_decision(title.text):
            continue
        if not _is_subdivision(below) and (not below.set_apart or states_decision(below.text)):
            by_style[style_of(title)].append(Candidate(index, number, title.text, style_of(title), title.indent))
    for sequence in map(best_sequence, by_style.values()):
        steps = [continuity(before.number, after.number) for before, after in pairwise(sequence)]
        if (
            len(sequence) >= FEWEST_ALONE
            and steps.count(1) >= MIN_CONSECUTIVE * len(steps)
            and _are_unnumbered(sequence, passages)
        ):
            for one in sequence:
                _move_number_up(passages[one.index], passages[one.index + 1], one.number)


def _is_subdivision(passage: Block) -> bool:
    return passage.number is not None and passage.number.kind not in ("number", "reference")


def _are_unnumbered(titles: Sequence[Candidate], passages: Sequence[Block]) -> bool:
    """Whether most of some titles have no number of their own; "14 Orchard Way" only seems to have one."""
    return 2 * sum(passages[one.index].label is None for one in titles) > len(titles)


def _move_number_up(title: Block, paragraph: Block, number: HeadingNumber | None) -> None:
    if paragraph.number is None and number is not None:
        end = 0 if paragraph.label else number.end
        _take_off(paragraph, number.value, end, "reference", number.parts[-1] if len(number.parts) == 1 else None)
    unlabel_title(title)
    title.label, title.number, paragraph.label, paragraph.number = paragraph.label, paragraph.number, None, None


def _letter_like_initials(passages: Sequence[Block]) -> None:
    """Read "E. Finance" after "D. Pond" as a lettered heading: alone it is a name."""
    last: Label | None = None
    for passage in passages:
        if passage.number is not None and passage.number.kind in ("letter", "roman") and passage.set_apart:
            last = passage.number
        elif last is not None and passage.label is None and passage.set_apart and passage.table is None:
            label = parse_label(passage.text, last)
            if label is not None and label.kind == last.kind and follows(last, label):
                _take_off(passage, label.value, label.end, label.kind)
                last = label


def _count_like(passage: Block, value: str | None, series: Running) -> tuple[str, int] | None:
    """The number of a passage and its running figure; the others are as usual, or misprinted in a line set apart."""
    figures = figures_of(value or "")
    other = passage.set_apart and len(figures) - 1 != len(series.others) > 1
    misprinted = _MISPRINTED.match(passage.whole) if other else None
    if misprinted is not None:  # "01.18..05"
        value, figures = misprinted["value"], figures_of(misprinted["value"])
    if value is None or len(figures) - 1 != len(series.others):
        return None
    count = figures.pop(series.place)
    return (value, count) if tuple(figures) == series.others or passage.set_apart else None


def _printed_number(passage: Block) -> tuple[str | None, bool]:
    """What may be the number of a minute at the head of a passage, and whether its look speaks for it."""
    if passage.table is not None:
        return None, False
    label = None if passage.bullet else passage.label
    if passage.number is not None:
        return (passage.number.value if passage.number.kind in ("reference", "decimal") else None), True
    alone = _ALONE.fullmatch(label or passage.text)
    if alone is not None or label is not None:  # a cell of its own: "C 10/034"
        return (alone["value"] if alone else None), True
    apart = passage.set_apart or bool(passage.lead) or passage.seat.hanging
    match = _NUMBER.match(passage.text)
    if match is None:
        return None, apart
    stopped = match["word"] or match["stop"] or match.end() == len(passage.text)
    short = match["value"].isdecimal() and len(match["value"]) < 5
    return (match["value"] if stopped or not short else None), apart


def _give(passage: Block, value: str, count: int) -> None:
    if passage.bullet:
        passage.label = None
    if passage.number is not None and passage.number.value != value:  # "03.18" of "03.18 03"
        passage.text, passage.label, passage.number = passage.whole, None, None
    if passage.number is not None:
        passage.number = replace(passage.number, count=count)
    else:
        matches = (form.match(passage.text) for form in (_NUMBER, _MISPRINTED, _ALONE) if passage.label is None)
        end = next((match.end() for match in matches if match is not None and match["value"] == value), 0)
        _take_off(passage, value, end, "reference", count)


def _take_off(passage: Block, value: str, end: int, kind: str, count: int | None = None) -> None:
    """Take a number off the head of a text."""
    passage.label, passage.number = value, Label(kind, value, value, end, 0, count=count)
    passage.text, passage.lead = passage.text[end:], passage.lead[end:]
