"""Minute numbers that are only recognisable as a series: "LC.11" after "LC.10", "24/25-118" after "24/25-117".

Each council has its own form. In all of them one integer counts up while the others stay the same.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, RoleName
from agendaparse.document.clauses import may_be_subheading
from agendaparse.extractors.common.outlines.candidates import HeadingCandidate
from agendaparse.extractors.common.outlines.series import (
    MIN_PLAIN_NUMBERS,
    RunningSeries,
    continuity,
    find_series,
    ranges_in_series,
    running_series,
)
from agendaparse.extractors.common.outlines.styles import BlockStyle, style_of
from agendaparse.extractors.minutes.blocks import unlabel_title
from agendaparse.extractors.minutes.headings.business import is_outcome, names_movers, serial_numbers
from agendaparse.extractors.minutes.headings.subheadings import states_decision
from agendaparse.extractors.minutes.series import subheadings_of_decisions
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.grammar.numbers.labels import Label, integers_in, parse_label
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.values import parse_int

MAX_YEAR_DIGITS = 4  # a number up to this length may be a year or a count, so it needs punctuation after it
MAX_RUN_IN = 20  # missing numbers that are looked for in one gap
MIN_CONSECUTIVE = 0.8  # share of the numbers under titles that must follow the one before

_MISPRINTED = regex.compile(  # "01.18..05"
    r"(?P<value>[\p{Lu}\d][\p{L}\d]*(?:[./,\- ()]+\d+)+)[.:)]?(?:\s+(?=\p{Lu})|$)"
)
_WITH_YEAR = regex.compile(r"[0-9]{1,4}/[0-9]{1,4}(?![\d/])")
_BEFORE_YEAR = regex.compile(r"(?P<number>[0-9]{1,3})\s(?=20\d\d(?:\s?[-–/]\s?\d{2,4})?\s\p{Lu})")  # "3 2029-30 Fees"
_REFERS = regex.compile(r"(?r)\b(?:\p{Ll}+|(?i:minute|item|see|(?:min|ref|no)\.?))$")  # "see minute", "agreed under"
_TITLE_START = regex.compile(r"""[\p{Lu}\d“"'‘(]|$""")


def split_at_missing_numbers(blocks: Sequence[Block]) -> list[Block]:
    """Start a block where a number that its neighbours skip is run into a paragraph: "It was noted. 57/31 Finance".

    Only blocks without geometry are split, because on a page such a number starts a line.
    """
    found = list(blocks)
    numbered = [
        (index, match[0])
        for index, block in enumerate(blocks)
        if not block.lines and (match := _WITH_YEAR.match(block.label or block.text))
    ]
    for (start, first), (end, last) in reversed(list(pairwise(numbered))):
        for number in reversed(_numbers_between(first, last)):
            for index in range(start, end):
                if parts := _split_at(found[index], number):
                    found[index : index + 1] = parts
                    break
    return found


def _numbers_between(first: str, last: str) -> list[str]:
    """The numbers that two of one series skip: "57/31" between "56/31" and "58/31"."""
    a, b = first.split("/")
    c, d = last.split("/")
    if b == d:
        return [f"{count:0{len(a)}}/{b}" for count in range(int(a) + 1, int(c))[:MAX_RUN_IN]]
    return [f"{a}/{count:0{len(b)}}" for count in range(int(b) + 1, int(d))[:MAX_RUN_IN]] if a == c else []


def _split_at(block: Block, number: str) -> list[Block]:
    """The two parts of a block that has a number before a title; empty if it has none, or only refers to it."""
    before, _, after = block.text.partition(f" {number} ")
    if block.table is not None or not (after and _TITLE_START.match(after)) or _REFERS.match(before):
        return []
    return [replace(block, text=before), replace(block, text=f"{number} {after}", label=None, number=None, lead="")]


def number_by_series(blocks: Sequence[Block]) -> None:
    """Make the numbers that form a series the labels of their blocks."""
    _number_titles_with_years(blocks)
    printed = [_printed_number(block) for block in blocks]
    found: set[str] = set()
    for emphasised in (True, False):
        values = {
            index: number.value
            for index, (number, is_prominent) in enumerate(printed)
            if number is not None and is_prominent == emphasised
        }
        for series in running_series(values):
            if not emphasised and (series.pattern in found or not series.is_even):
                continue
            if _numbers_subdivisions(series, blocks):
                continue
            found.add(series.pattern)
            for index, block in enumerate(blocks):
                counted = _counted(block, printed[index][0], series)
                if counted is not None and (index in series.counts or emphasised or block.emphasised):
                    _set_number(block, counted)
    for index, number in ranges_in_series(blocks).items():
        _set_number(blocks[index], number)


def _number_titles_with_years(blocks: Sequence[Block]) -> None:
    """Label "3 2029-30 Outturn" if a title above has the label 2. By itself, the line may be a row of figures."""
    titles: dict[int, Block] = {}
    for block in blocks:
        match = _BEFORE_YEAR.match(block.text) if block.label is None and block.table is None else None
        number = parse_int(match["number"]) if match else None
        above = titles.get(number - 1) if number else None
        if match and above and number not in titles and may_be_subheading(block):
            block.label = match["number"]
            block.number = parse_label(match["number"])
            block.text = block.text[match.end() :]
            block.lead = block.lead[match.end() :]
            if block.is_plain_text:
                block.kind = above.kind
                block.level = above.level
        if block.number is not None and (block.label or "").isdecimal() and block.text and may_be_subheading(block):
            titles[block.number.parts[0]] = block


def _numbers_subdivisions(series: RunningSeries, blocks: Sequence[Block]) -> bool:
    """Whether a series such as "5.1", "5.2" counts the parts of one item."""
    numbers = (blocks[index].number for index in series.counts)
    return series.pattern == "#.#" and all(number and number.kind == "decimal" for number in numbers)


def number_titles(blocks: Sequence[Block]) -> None:
    """Give titles the numbers of the paragraphs under them, as many Scottish councils print them.

    The titles must share a style. This is done before the headings are chosen, so that the numbers count as evidence.
    """
    by_style: dict[BlockStyle, list[HeadingCandidate]] = defaultdict(list)
    serials = serial_numbers(blocks)
    for index, (title, below) in enumerate(pairwise(blocks)):
        if not _may_take_number(title) or below.table is not None:
            continue
        number = parse_number(below.full_text)
        if number is None or states_decision(title.text):
            continue
        if index + 1 in serials or is_outcome(title):
            continue
        if index and blocks[index - 1].is_left_of(title):  # it ends a row of a table
            continue
        if not _is_subdivision(below) and (not below.emphasised or states_decision(below.text)):
            by_style[style_of(title)].append(HeadingCandidate(index, number, title.text, style_of(title), title.indent))
    long_enough = [titles for titles in by_style.values() if len(titles) >= MIN_PLAIN_NUMBERS]
    subheadings = subheadings_of_decisions(blocks) if long_enough else set()
    for titles in long_enough:
        sequence, _ = find_series([title for title in titles if title.index not in subheadings], ascending=True)
        if len(sequence) >= MIN_PLAIN_NUMBERS and _are_unnumbered(sequence, blocks):
            _move_numbers_up(
                [(blocks[heading.index], blocks[heading.index + 1], heading.number) for heading in sequence]
            )


def _may_take_number(title: Block) -> bool:
    """Whether a block is emphasised, and has no number of its own in the margin or with a stop."""
    has_number = title.position.hanging or (title.label or "").endswith((".", ")", ":"))
    return title.emphasised and title.table is None and not has_number


def number_items_from_text(blocks: Sequence[Block]) -> None:
    """Give unnumbered items the numbers that are printed further down, beside their text or their resolution.

    Nearly every item must have such a number, so the headings must already be chosen. If only resolutions or motions
    have numbers, they number those.
    """
    starts = [index for index, block in enumerate(blocks) if block.has_role(RoleName.ITEM)]
    if any(blocks[index].number is not None for index in starts):
        return
    found = [
        (blocks[start], *first)
        for start, end in pairwise([*starts, len(blocks)])
        if (first := _first_numbered(blocks[start + 1 : end])) is not None
    ]
    only_decisions = all(states_decision(paragraph.text) or names_movers(paragraph) for _, paragraph, _ in found)
    if len(found) >= MIN_CONSECUTIVE * len(starts) and not only_decisions:
        _move_numbers_up(found)


def _first_numbered(body: Sequence[Block]) -> tuple[Block, Label] | None:
    """The first block whose label may be a minute number, with that number."""
    labelled = (block for block in body if block.label and not block.bullet and not _is_subdivision(block))
    return next(((block, number) for block in labelled if (number := parse_number(block.full_text))), None)


def _is_subdivision(block: Block) -> bool:
    return block.number is not None and block.number.kind not in ("number", "reference")


def _are_unnumbered(titles: Sequence[HeadingCandidate], blocks: Sequence[Block]) -> bool:
    """Whether most of some titles have no number of their own; "14 Orchard Way" only seems to have one."""
    return 2 * sum(blocks[title.index].label is None for title in titles) > len(titles)


def _move_numbers_up(found: Sequence[tuple[Block, Block, Label | None]]) -> None:
    """Give each title the number of its paragraph, if the numbers count up one by one."""
    steps = [continuity(before, after) for before, after in pairwise(number for _, _, number in found)]
    if not steps or steps.count(1) < MIN_CONSECUTIVE * len(steps):
        return
    for title, paragraph, number in found:
        if paragraph.number is None and number is not None:
            _set_number(paragraph, number)
        unlabel_title(title)
        title.label = paragraph.label
        title.number = paragraph.number
        paragraph.label = None
        paragraph.number = None


def _counted(block: Block, number: Label | None, series: RunningSeries) -> Label | None:
    """A block's number with its running integer, if it belongs to a series; an emphasised one may be misprinted."""
    integers = integers_in(number.value) if number else []
    other = block.emphasised and len(integers) - 1 != len(series.others) > 1
    misprinted = _MISPRINTED.match(block.full_text) if other else None
    if misprinted is not None:  # "01.18..05"
        number = Label("reference", misprinted["value"], misprinted["value"], misprinted.end(), 0)
        integers = integers_in(number.value)
    if number is None or len(integers) - 1 != len(series.others):
        return None
    count = integers.pop(series.counter)
    return replace(number, count=count) if tuple(integers) == series.others or block.emphasised else None


def _printed_number(block: Block) -> tuple[Label | None, bool]:
    """The possible minute number at the start of a block, and whether the block's style is evidence for it."""
    if block.table is not None:
        return None, False
    if block.number is not None:
        return (block.number if block.number.kind in ("reference", "decimal") else None), True
    number = parse_number(block.full_text)
    is_alone = number is not None and number.end == len(block.full_text)
    if number is None or "#" not in number.shape or not _TITLE_START.match(block.full_text, number.end):
        return None, False
    is_count = number.raw.rstrip(",").isdecimal() and len(number.value) <= MAX_YEAR_DIGITS and not is_alone
    if is_count or (number.value[-1].isupper() and find_reference(number.value)):  # "31/00520/TCA" is an application
        return None, False
    return number, is_alone or block.emphasised or bool(block.lead) or block.position.hanging


def _set_number(block: Block, number: Label) -> None:
    """Make a number that a block starts with its label."""
    if block.number is None or block.number.value != number.value:  # the label may be only "03.18" of "03.18 03"
        start = len(block.full_text) - len(block.text)
        block.text = block.full_text[number.end :]
        block.lead = block.lead[max(0, number.end - start) :]
        block.label = number.value
        number = replace(number, kind="reference", raw=number.value, depth=0)
    block.number = number
