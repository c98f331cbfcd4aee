"""Choose the item headings of minutes from competing readings: the rules of `headings`, or the paper's own styles."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import fields, replace
from operator import attrgetter

from agendaparse.document import Block, Role, RoleName
from agendaparse.grammar.attendance.labels import attendance_label
from agendaparse.grammar.debates.decisions import opening_cue
from agendaparse.grammar.meetings.minutes_words import GROUP_HEADING, ITEM_REFERENCE, STANDING_ITEMS
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.numbers.labels import Label
from agendaparse.roles.minutes.block_roles import ACTION_LINE, is_closing
from agendaparse.roles.minutes.blocks import is_standalone_cue
from agendaparse.roles.minutes.headings.meeting_pages import LISTED_ITEM
from agendaparse.roles.minutes.headings.subheadings import blocks_within_items, labels_decision, states_decision
from agendaparse.roles.minutes.headings.titles import SENTENCE_WORD, title_end
from agendaparse.roles.minutes.headings.unnumbered import find_unnumbered_items
from agendaparse.roles.outlines import (
    HeadingCandidate,
    HeadingNumber,
    Headings,
    Proposal,
    choose_outline,
    describe_heading,
    parse_heading_number,
    propose_by_style,
)
from agendaparse.roles.outlines.examples import propose_by_example
from agendaparse.roles.readings import Choice

AssignRoles = Callable[[list[Block]], None]

_values_of = attrgetter(*(one.name for one in fields(Block)))


def choose_reading(blocks: Sequence[Block], assign_roles: AssignRoles) -> tuple[list[Block], Choice[Headings]]:
    """Label the blocks of minutes according to the best outline.

    Args:
        blocks: The blocks in reading order; each reading works on its own copies.
        assign_roles: Gives every block a role, and finds the item headings unless some are marked already.

    Returns:
        The labelled blocks of the winning reading, and how it compares with the others.
    """
    by_rules = _labelled(blocks, (), assign_roles)
    if any(block.role is LISTED_ITEM for block in blocks):
        return by_rules, choose_outline(blocks, _proposal_of(by_rules), [], is_usual_title=STANDING_ITEMS.search)
    challengers = _challengers(blocks, by_rules)
    if subjects := _proposal_of(blocks).headings:
        challengers = _around_forms(blocks, subjects, challengers, assign_roles)
    choice = choose_outline(blocks, _proposal_of(by_rules), challengers, is_usual_title=STANDING_ITEMS.search)
    best = Proposal(choice.best.name, choice.best.value)
    unnumbered = find_unnumbered_items(blocks, best.headings, _after_attendance(by_rules, best))
    if not choice.default_won:
        return _labelled(blocks, [best, unnumbered], assign_roles), choice
    for heading in unnumbered.headings:
        _mark_heading(by_rules[heading.index], heading, unnumbered.source)
    return by_rules, choice


def _after_attendance(labelled: Sequence[Block], outline: Proposal) -> int:
    """The index after the last attendance label above the first item; 0 if there is none."""
    first = outline.headings[0].index if outline.headings else 0
    return max((index + 1 for index in range(first) if labelled[index].has_role(RoleName.ATTENDANCE_LABEL)), default=0)


def _copy(block: Block) -> Block:
    """A shallow copy; `copy.copy` is several times slower for a class with slots."""
    return Block(*_values_of(block))


def _labelled(blocks: Sequence[Block], outlines: Iterable[Proposal], assign_roles: AssignRoles) -> list[Block]:
    """Label copies of the blocks, with the headings of some outlines as the item headings."""
    copies = [_copy(block) for block in blocks]
    for outline in outlines:
        for heading in outline.headings:
            if not copies[heading.index].has_role(RoleName.ITEM):
                _mark_heading(copies[heading.index], heading, outline.source)
    assign_roles(copies)
    return copies


def _around_forms(
    blocks: Sequence[Block],
    subjects: Sequence[HeadingCandidate],
    by_style: Iterable[Proposal],
    assign_roles: AssignRoles,
) -> list[Proposal]:
    """Outlines that add other headings to the subjects of forms, because only some items may be set as forms."""
    unmarked = [replace(block, role=None) if block.has_role(RoleName.ITEM) else _copy(block) for block in blocks]
    assign_roles(unmarked)
    numbered = subjects[0].number is not None
    proposals = []
    for proposal in (replace(_proposal_of(unmarked), source="headings outside the forms"), *by_style):
        others = [one for one in proposal.headings if blocks[one.index].role is None and (one.number or not numbered)]
        proposals.append(replace(proposal, headings=tuple(sorted([*subjects, *others], key=lambda one: one.index))))
    return proposals


def _proposal_of(labelled: Sequence[Block]) -> Proposal:
    """The outline that the rules found."""
    headings = (
        replace(
            describe_heading(labelled, index, numbered=False),
            number=parse_heading_number(f"{block.number.value}.") if block.number else None,
            title=block.text[: title_end(block)] or block.text,
        )
        for index, block in enumerate(labelled)
        if block.has_role(RoleName.ITEM)
    )
    return Proposal("rules", tuple(headings))


def _challengers(blocks: Sequence[Block], labelled: Sequence[Block]) -> list[Proposal]:
    """The outlines that the styles propose; `labelled` shows where the title block and the attendance are."""
    attendance = next((index for index, block in enumerate(labelled) if block.has_role(RoleName.ATTENDANCE_LABEL)), -1)
    within_items = blocks_within_items(blocks)

    def is_excluded(candidate: HeadingCandidate) -> bool:
        index = candidate.index
        if blocks[index].role is not None or index in within_items or states_decision(candidate.title):
            return True
        follows_cue = index > 0 and blocks[index - 1].table is None and is_standalone_cue(blocks[index - 1])
        if candidate.number is not None:
            return follows_cue and candidate.number.parts[-1] == 1  # the first clause of a decision
        lists_people = labelled[index].has_role(RoleName.ATTENDANCE_LABEL) and not _has_sentence(
            blocks[index : index + 2]
        )
        return index <= attendance or lists_people or _needs_number(candidate.title)

    return [*propose_by_style(blocks, is_excluded), *propose_by_example(blocks, is_excluded)]


def _has_sentence(blocks: Sequence[Block]) -> bool:
    return any(SENTENCE_WORD.search(block.text) for block in blocks)


def _needs_number(title: str) -> bool:
    """Whether emphasised text is something other than an item's title, unless it has an item's number."""
    return (
        (title[-1] in ".;," and not title.lower().startswith("to "))  # "To approve the minutes."
        or opening_cue(title, emphasised=True) is not None
        or labels_decision(title)
        or is_closing(title)
        or ACTION_LINE.match(title) is not None
        or starts_with_person(title)
        or GROUP_HEADING.match(title) is not None
        or ITEM_REFERENCE.fullmatch(title) is not None
        or (attendance_label(title) is not None and not STANDING_ITEMS.match(title))
    )


def _mark_heading(block: Block, heading: HeadingCandidate, source: str) -> None:
    """Make a block an item heading, with the number as its label and the rest as its text."""
    printed = block.full_text
    start = heading.number.end if heading.number else 0
    lead_end = len(printed) - len(block.text) + len(block.lead)
    block.text, block.lead = printed[start:], printed[start:lead_end] if block.lead else ""
    block.kind = block.kind if block.lead else "heading"
    block.label = printed[:start].strip() or None
    block.number = _as_label(heading.number, block.label or "") if heading.number else None
    block.set_role(Role(RoleName.ITEM, f"one of the {source}", RoleName.PARAGRAPH))


def _as_label(number: HeadingNumber, printed: str) -> Label:
    return Label("number" if number.value.isdecimal() else "reference", number.value, printed, number.end, 0)
