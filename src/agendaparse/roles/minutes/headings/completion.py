"""Correct the best outline of minutes by where the business is.

A reading finds the items that share one series of numbers or one style. Whichever reading wins, a heading outside it
is an item if it has the form of the items and business of its own, and a list that has no business is not items.
"""

from __future__ import annotations

from bisect import bisect
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, pairwise
from operator import attrgetter

from agendaparse.document import Block
from agendaparse.grammar.debates.narrative import is_narrative, is_operative
from agendaparse.grammar.meetings.agenda_words import is_standing_title
from agendaparse.grammar.numbers.heading_numbers import step_between
from agendaparse.grammar.numbers.labels import Label
from agendaparse.roles.minutes.blocks import is_standalone_cue
from agendaparse.roles.minutes.headings.business import MIN_LABEL_REPEATS, Business
from agendaparse.roles.minutes.headings.subheadings import is_label_within_item
from agendaparse.roles.minutes.headings.titles import SENTENCE_WORD, emphasis_of, title_end
from agendaparse.roles.outlines import HeadingCandidate, Proposal, describe_heading
from agendaparse.roles.outlines.proposals import MIN_HEADINGS, starts_in_lower_case

MAX_TITLE_CHARS = 250

_by_index = attrgetter("index")


def propose_by_business(
    blocks: Sequence[Block], titles: Sequence[HeadingCandidate], business: Business
) -> Iterator[Proposal]:
    """Propose the numbered titles that have a motion or decision under them, whatever their style."""
    titles = [one for one in titles if one.index not in business.not_headings and not one.value.islower()]
    for form in dict.fromkeys(_form(blocks, one) for one in titles):
        alike = [one for one in titles if _form(blocks, one) == form]
        decided = business.under(map(_by_index, alike))
        runs = _runs(blocks, [one for one in alike if one.index in decided])
        if len(longest := max(runs, key=len, default=[])) >= MIN_HEADINGS:
            yield Proposal("numbered titles with business under them", tuple(longest))


def with_numbered_items(
    blocks: Sequence[Block],
    headings: Sequence[HeadingCandidate],
    titles: Sequence[HeadingCandidate],
    business: Business,
) -> list[HeadingCandidate]:
    """Remove the lists from a numbered outline, and add its other items and sub-items from `numbered_titles`."""
    if 2 * sum(one.number is not None for one in headings) <= len(headings):
        return list(headings)
    items = _without_lists(blocks, headings, business)
    taken = {one.index for one in items}
    titles = [one for one in titles if one.index not in taken]
    items = sorted([*items, *_out_of_order(blocks, items, titles, business)], key=_by_index)
    taken = {one.index for one in items}
    titles = [one for one in titles if one.index not in taken and one.index not in business.in_motions]
    decided = business.under([*taken, *map(_by_index, titles)])
    items = sorted([*items, *_restarted(blocks, items, titles, decided)], key=_by_index)
    taken = {one.index for one in items}
    parts = _sub_items(blocks, items, [one for one in titles if one.index not in taken], decided, business)
    return sorted([*items, *parts], key=_by_index)


def numbered_titles(blocks: Sequence[Block], business: Business) -> list[HeadingCandidate]:
    """Every block that is a number and a title, whatever its style."""
    found = [
        replace(describe_heading(blocks, index), number=block.number, title=block.text)
        for index, block in enumerate(blocks)
        if block.number is not None and block.role is None and _is_title(block)
        if index in business.in_motions or index not in business.not_headings
        if not (index and is_standalone_cue(blocks[index - 1]))  # the first clause of a decision
    ]
    repeats = Counter(one.title for one in found)
    return [one for one in found if repeats[one.title] < MIN_LABEL_REPEATS]


def _is_title(block: Block) -> bool:
    text = block.text
    if (
        not 0 < len(text) <= MAX_TITLE_CHARS
        or starts_in_lower_case(text)
        or text[-1] in ";,"
        or is_label_within_item(text)
    ):
        return False
    if block.emphasised:
        return title_end(block) == len(text) and not (text[-1] == "." and SENTENCE_WORD.search(text))
    return text[-1] not in ".:" and not (block.lead or SENTENCE_WORD.search(text) or is_operative(text))


def _form(blocks: Sequence[Block], one: HeadingCandidate) -> tuple[str, bool] | None:
    """The shape of a heading's number, and whether a word such as "Item" is printed before it."""
    if one.number is None:
        return None
    return one.number.shape, blocks[one.index].full_text[:1].isalpha()


def _runs(blocks: Sequence[Block], headings: Sequence[HeadingCandidate]) -> list[list[HeadingCandidate]]:
    """Group numbered headings into runs that count up. A run resumes after another that is nested in it."""
    runs: list[list[HeadingCandidate]] = []
    for one in headings:
        alike = [run for run in reversed(runs) if _form(blocks, run[-1]) == _form(blocks, one)]
        steps = [_step(run[-1], one) for run in alike]
        if 1 in steps:
            alike[steps.index(1)].append(one)
        elif alike and not (one.number and one.number.parts == (1,)):
            max(alike, key=lambda run: run[-1].index).append(one)
        else:
            runs.append([one])
    return runs


def _step(before: HeadingCandidate, after: HeadingCandidate) -> int | None:
    return step_between(before.number, after.number) if before.number and after.number else None


def _without_lists(
    blocks: Sequence[Block], headings: Sequence[HeadingCandidate], business: Business
) -> list[HeadingCandidate]:
    """Drop each further run of numbers that has no business, if it is inside an item or is a list after the last."""
    runs = _runs(blocks, [one for one in headings if one.number is not None])
    decided = business.under(map(_by_index, headings))
    typical = decided | {one.index for one in headings if is_standing_title(one.title)}
    main = max(runs, key=lambda run: (sum(one.index in typical for one in run), len(run)))
    mostly_decided = 2 * sum(one.index in decided for one in main) >= len(main)
    dropped: set[int] = set()
    for run in runs:
        is_inside = main[0].index < run[0].index and run[-1].index < main[-1].index
        is_list = run is not main and len(run) > 1 and not any(one.index in decided for one in run[:-1])
        is_after = (
            run[0].index > main[-1].index
            and run[0].ordinal == 1
            and (mostly_decided or not _has_narrative(blocks, run))
        )
        if is_list and (is_inside or is_after):
            dropped.update(map(_by_index, run))
    return [one for one in headings if one.index not in dropped]


def _has_narrative(blocks: Sequence[Block], run: Sequence[HeadingCandidate]) -> bool:
    """Whether what happened is minuted under several of some headings, as it is not in the rows of a table."""
    sections = (blocks[one.index : following.index] for one, following in pairwise(run))
    return sum(any(is_narrative(block.text) for block in section) for section in sections) >= len(run) // 3


def _out_of_order(
    blocks: Sequence[Block], items: Sequence[HeadingCandidate], titles: Sequence[HeadingCandidate], business: Business
) -> Iterator[HeadingCandidate]:
    """The titles with a number that the items skip, if they are in the gap or have business of their own."""
    numbered = [one for one in items if one.number is not None]
    forms = {_form(blocks, one) for one in numbered}
    numbers = [one.number.parts for one in numbered if one.number is not None]
    lowest, highest = min(numbers), max(numbers)
    missing = [
        one
        for one in titles
        if one.number is not None and _form(blocks, one) in forms and len(one.number.parts) == len(lowest)
        if lowest < one.number.parts < highest and one.number.parts not in numbers
    ]
    decided = business.under(map(_by_index, [*items, *missing]))
    repeats = Counter(one.number.parts for one in missing if one.number is not None)
    for one in missing:
        position = bisect(numbered, one.index, key=_by_index)
        before, after = numbered[position - 1], numbered[position % len(numbered)]
        is_in_gap = _step(before, one) == 1 == _step(one, after) and one.style == before.style
        is_only = one.number is not None and repeats[one.number.parts] == 1
        if is_in_gap or (position and is_only and one.index in decided and one.index not in business.in_motions):
            yield one


def _restarted(
    blocks: Sequence[Block], items: Sequence[HeadingCandidate], titles: Sequence[HeadingCandidate], decided: set[int]
) -> Iterator[HeadingCandidate]:
    """The other items of minutes that count from 1 again, as they may under the heading of each committee."""
    forms = {_form(blocks, one) for one in items}
    numbered = [one for one in items if one.number is not None]
    alike = [one for one in titles if one.number and len(one.number.parts) == 1 and _form(blocks, one) in forms]
    for position, between in groupby(alike, key=lambda one: bisect(numbered, one.index, key=_by_index)):
        before, after = numbered[max(0, position - 1) : position], numbered[position : position + 1]
        if any(_step(a, b) == 1 for a, b in zip(before, after, strict=False)):
            continue  # a list within an item
        for run in _runs(blocks, list(between)):
            is_linked = any(_step(a, b) == 1 for a, b in pairwise([*before, *run, *after]))
            is_first_part = any(run[0].index == one.index + 1 for one in before)
            if is_linked and not is_first_part and all(one.index in decided for one in run):
                yield from run


def _sub_items(
    blocks: Sequence[Block],
    items: Sequence[HeadingCandidate],
    titles: Sequence[HeadingCandidate],
    decided: set[int],
    business: Business,
) -> Iterator[HeadingCandidate]:
    """The titles under each item that extend its number, or that are counted afresh."""
    for item, end in zip(items, [*map(_by_index, items[1:]), len(blocks)], strict=True):
        under = titles[bisect(titles, item.index, key=_by_index) : bisect(titles, end, key=_by_index)]
        parts = [
            *{
                one.number.parts: one for one in under[::-1] if one.number and _is_part_of(one.number, item.number)
            }.values()
        ]
        siblings = sum(_is_part_of(block.number, item.number) for block in blocks[item.index : end])
        if 2 * sum(one.index in decided for one in parts) > siblings:
            yield from parts
        elif parts:
            yield from (one for one in parts if _is_emphasised_like(blocks, one, item, business))
        elif under and under[0].number is not None and under[0].number.parts == (1,):
            run = _runs(blocks, [one for one in under if _form(blocks, one) == _form(blocks, under[0])])[0]
            if _are_sub_items(blocks, item, run, decided):
                yield from (replace(one, level=1) for one in run)


def _are_sub_items(
    blocks: Sequence[Block], item: HeadingCandidate, run: Sequence[HeadingCandidate], decided: set[int]
) -> bool:
    """Whether titles that count from "1" or "a" under an item are business of their own, rather than subheadings."""
    if not all(blocks[one.index].emphasised for one in run):
        return False
    if _form(blocks, run[0]) != _form(blocks, item):
        return item.index not in decided and len(run) > 1 and all(one.index in decided for one in run)
    below = (block for one in run for block in blocks[one.index + 1 : one.index + 2])
    return run[0].index == item.index + 1 and not any(block.emphasised for block in below)


def _is_emphasised_like(
    blocks: Sequence[Block], part: HeadingCandidate, item: HeadingCandidate, business: Business
) -> bool:
    block = blocks[part.index]
    if not block.emphasised or part.index in business.numbered_paragraphs:
        return False
    return bool(emphasis_of(blocks[item.index]) & emphasis_of(block)) or emphasis_of(blocks[item.index]) <= {"capitals"}


def _is_part_of(number: Label | None, parent: Label | None) -> bool:
    return (
        number is not None
        and parent is not None
        and number.is_under(parent)
        and number.value.startswith(parent.value.removesuffix(".0"))
    )


def with_levels(headings: Sequence[HeadingCandidate]) -> tuple[HeadingCandidate, ...]:
    """Mark as sub-items the headings whose number extends that of the item above them."""
    found: list[HeadingCandidate] = []
    parent: Label | None = None
    for one in headings:
        found.append(replace(one, level=1) if _is_part_of(one.number, parent) else one)
        parent = parent if found[-1].level or one.number is None else one.number
    return tuple(found)
