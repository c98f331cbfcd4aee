"""Choose the item headings of minutes from competing readings: the rules of `headings`, or the paper's own styles."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence, Set
from dataclasses import fields, replace
from functools import partial
from itertools import pairwise
from operator import attrgetter

from agendaparse.document import Block, Role, RoleName
from agendaparse.grammar.meetings.agenda_words import is_standing_title
from agendaparse.grammar.meetings.minutes_words import STANDING_ITEMS
from agendaparse.roles.minutes.block_roles import starts_attendance
from agendaparse.roles.minutes.blocks import is_standalone_cue
from agendaparse.roles.minutes.headings.business import Business
from agendaparse.roles.minutes.headings.completion import (
    numbered_titles,
    propose_by_business,
    with_levels,
    with_numbered_items,
)
from agendaparse.roles.minutes.headings.meeting_pages import LISTED_ITEM
from agendaparse.roles.minutes.headings.subheadings import states_decision
from agendaparse.roles.minutes.headings.titles import SENTENCE_WORD, title_end
from agendaparse.roles.minutes.headings.unnumbered import needs_number, with_unnumbered_items, with_usual_ends
from agendaparse.roles.outlines import (
    HeadingCandidate,
    Headings,
    Proposal,
    choose_outline,
    describe_heading,
    propose_by_style,
)
from agendaparse.roles.outlines.examples import propose_by_example
from agendaparse.roles.outlines.objections import counts_up, objection_to
from agendaparse.roles.outlines.series import MIN_CERTAIN_LENGTH
from agendaparse.roles.readings import Choice, Reading

AssignRoles = Callable[[list[Block], Set[int]], None]

_values_of = attrgetter(*(one.name for one in fields(Block)))


def choose_reading(blocks: Sequence[Block], assign_roles: AssignRoles) -> tuple[list[Block], Choice[Headings]]:
    """Label the blocks of minutes according to the best outline.

    Args:
        blocks: The blocks in reading order; each reading works on its own copies.
        assign_roles: Gives every block a role, and finds the item headings unless some are marked already.

    Returns:
        The labelled blocks of the winning reading, and how it compares with the others.
    """
    business = Business(blocks)
    excluded = business.not_headings | business.numbered_paragraphs
    titles = numbered_titles(blocks, business)

    def label(copies: list[Block]) -> list[Block]:
        assign_roles(copies, excluded)
        return copies

    labelled = label([_copy(block) for block in blocks])
    by_rules = _proposal_of(labelled)
    is_listed = any(block.role is LISTED_ITEM for block in blocks)
    challengers = [] if is_listed else _challengers(blocks, labelled, titles, business)
    if not is_listed and (subjects := _proposal_of(blocks).headings):
        unmarked = [replace(block, role=None) if block.has_role(RoleName.ITEM) else _copy(block) for block in blocks]
        challengers = _around_forms(blocks, subjects, _proposal_of(label(unmarked)), challengers)
    elif not is_listed and _objection(blocks, business, Reading(by_rules.source, by_rules.headings, math.inf)):
        others = [_copy(block) for block in blocks]
        assign_roles(others, excluded | {one.index for one in by_rules.headings})
        if second := _proposal_of(others).headings:
            challengers.append(Proposal("rules without their first choice", second))

    def complete(headings: Headings) -> Headings:
        if is_listed:
            return with_levels(headings)
        numbered = with_numbered_items(blocks, with_usual_ends(blocks, labelled, headings, business), titles, business)
        return with_levels(with_unnumbered_items(blocks, labelled, numbered, business))

    choice = choose_outline(
        blocks,
        replace(by_rules, headings=tuple(with_usual_ends(blocks, labelled, by_rules.headings, business))),
        challengers,
        is_usual_title=STANDING_ITEMS.search,
        with_business=business.under,
        complete=complete,
        objection=partial(_objection, blocks, business),
    )
    headings = choice.best.value
    if [(one.index, one.number) for one in headings] != [(one.index, one.number) for one in by_rules.headings]:
        labelled = label(_with_headings(blocks, choice.best, labelled))
    for heading in headings:
        labelled[heading.index].level = heading.level
    return labelled, choice


def _objection(blocks: Sequence[Block], business: Business, reading: Reading[Headings]) -> str | None:
    """Why an outline is not the items of minutes; None if it may be."""
    headings = reading.value
    if headings and business.is_mostly_before(headings[0].index):
        has_text = 2 * sum(b.index > a.index + 1 for a, b in pairwise(headings)) >= len(headings)
        if not (counts_up(headings) and (has_text or any(is_standing_title(one.title) for one in headings))):
            return "most of the business is above its first heading"
    return objection_to(reading)


def _with_headings(blocks: Sequence[Block], reading: Reading[Headings], by_rules: Sequence[Block]) -> list[Block]:
    """Copies of the blocks in which those of a reading are the item headings."""
    copies = [_copy(block) for block in blocks]
    for heading in reading.value:
        labelled = by_rules[heading.index]
        if labelled.has_role(RoleName.ITEM) and labelled.number is heading.number:
            copies[heading.index] = labelled
        elif not copies[heading.index].has_role(RoleName.ITEM):
            _mark_heading(copies[heading.index], heading, f"belongs to the best outline ({reading.name})")
    return copies


def _copy(block: Block) -> Block:
    """A shallow copy; `copy.copy` is several times slower for a class with slots."""
    return Block(*_values_of(block))


def _around_forms(
    blocks: Sequence[Block], subjects: Sequence[HeadingCandidate], outside: Proposal, by_style: Iterable[Proposal]
) -> list[Proposal]:
    """Outlines that add other headings to the subjects of forms, because only some items may be set as forms."""
    numbered = subjects[0].number is not None
    proposals = []
    for proposal in (replace(outside, source="headings outside the forms"), *by_style):
        others = [one for one in proposal.headings if blocks[one.index].role is None and (one.number or not numbered)]
        proposals.append(replace(proposal, headings=tuple(sorted([*subjects, *others], key=lambda one: one.index))))
    return proposals


def _proposal_of(labelled: Sequence[Block]) -> Proposal:
    """The outline that the rules found."""
    headings = (
        replace(
            describe_heading(labelled, index, numbered=False),
            number=block.number,
            title=block.text[: title_end(block)] or block.text,
        )
        for index, block in enumerate(labelled)
        if block.has_role(RoleName.ITEM)
    )
    return Proposal("rules", tuple(headings))


def _challengers(
    blocks: Sequence[Block], labelled: Sequence[Block], titles: Sequence[HeadingCandidate], business: Business
) -> list[Proposal]:
    """The outlines that the business and the styles propose; `labelled` shows where the attendance is."""
    attendance = next((index for index in range(len(labelled)) if starts_attendance(labelled, index)), -1)
    excluded = business.not_headings | business.numbered_paragraphs
    by_business = list(propose_by_business(blocks, titles, business))
    is_numbered = any(len(one.headings) >= MIN_CERTAIN_LENGTH for one in by_business)

    def is_excluded(candidate: HeadingCandidate) -> bool:
        index = candidate.index
        if blocks[index].role is not None or index in excluded or states_decision(candidate.title):
            return True
        follows_cue = index > 0 and blocks[index - 1].table is None and is_standalone_cue(blocks[index - 1])
        if candidate.number is not None:
            return follows_cue and candidate.number.parts[-1] == 1  # the first clause of a decision
        lists_people = labelled[index].has_role(RoleName.ATTENDANCE_LABEL) and not _has_sentence(
            blocks[index : index + 2]
        )
        return is_numbered or index <= attendance or lists_people or needs_number(candidate.title)

    return [*by_business, *propose_by_style(blocks, is_excluded), *propose_by_example(blocks, is_excluded)]


def _has_sentence(blocks: Sequence[Block]) -> bool:
    return any(SENTENCE_WORD.search(block.text) for block in blocks)


def _mark_heading(block: Block, heading: HeadingCandidate, reason: str) -> None:
    """Make a block an item heading, with the number as its label and the rest as its text."""
    printed = block.full_text
    is_labelled = heading.number is not None and heading.number is block.number
    start = len(printed) - len(block.text) if is_labelled else heading.number.end if heading.number else 0
    lead_end = len(printed) - len(block.text) + len(block.lead)
    block.text, block.lead = printed[start:], printed[start:lead_end] if block.lead else ""
    block.kind = block.kind if block.lead else "heading"
    block.label = printed[:start].strip() or None
    block.number = heading.number
    block.set_role(Role(RoleName.ITEM, reason, RoleName.PARAGRAPH))
