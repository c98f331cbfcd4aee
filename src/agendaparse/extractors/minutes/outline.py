"""Group the labelled blocks of minutes into the preamble, the items and the closing words."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from agendaparse.document import Block, Item, Role, RoleName
from agendaparse.extractors.applications.drafts import ApplicationText
from agendaparse.extractors.minutes.attendance.extent import attendance_list_indexes
from agendaparse.extractors.minutes.attendance.roster import Roster
from agendaparse.extractors.minutes.block_roles import (
    assign_own_roles,
    assign_remaining_roles,
    business_role,
    starts_attendance,
)
from agendaparse.extractors.minutes.body.action_owners import attach_owners, is_owner_above, stray_margin_words
from agendaparse.extractors.minutes.body.actions import PrintedAction
from agendaparse.extractors.minutes.body.decisions import Decision
from agendaparse.extractors.minutes.body.paragraphs import ItemParagraph
from agendaparse.extractors.minutes.body.wrapped_lines import join_wrapped_lines, right_edge_of_prose
from agendaparse.extractors.minutes.debate.events import Question
from agendaparse.extractors.minutes.declarations import DeclaredInterest
from agendaparse.extractors.minutes.ending import closing_start, mark_signatures
from agendaparse.extractors.minutes.flatten.paper import flatten_minutes
from agendaparse.extractors.minutes.headings.business import is_business
from agendaparse.extractors.minutes.headings.choice import HeadingScores, mark_headings
from agendaparse.extractors.minutes.headings.lettered import is_whole_title
from agendaparse.extractors.minutes.headings.minute_numbers import number_items_from_text
from agendaparse.extractors.minutes.headings.titles import is_long_title, is_subtitle, may_be_all_title, split_heading
from agendaparse.extractors.minutes.line_breaks import margins_of, note_rows, split_lines
from agendaparse.extractors.minutes.title_block import MinutesHeading
from agendaparse.grammar.actions.task_sentences import gives_task
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative
from agendaparse.grammar.decisions.sentences import ItemContext
from agendaparse.grammar.meetings.minutes_words import item_reference
from agendaparse.grammar.numbers.heading_numbers import without_own_number
from agendaparse.grammar.numbers.time_slots import TIME_SLOT, are_times, start_with_times
from agendaparse.grammar.part_marks import is_note_of_tasks
from agendaparse.grammar.sentences import is_finished

MAX_PREAMBLE_BLOCKS = 100  # the attendance lists are among this many blocks at the start
MAX_PREAMBLE_CHARS = 300  # a longer paragraph is business, not part of the preamble
MIN_BUSINESS_BLOCKS = 3  # above the first heading; fewer may say who chaired and who arrived
MAX_CAPTION_CHARS = 160
MAX_CUT_SHARE = 1 / 3  # of the headings; if fewer seem to run on into text, the style is that they stand alone
MAX_BLOCKS_BEFORE_REFERENCE = 1  # blocks that may come between a heading and its "(Item 3)"


@dataclass(slots=True)
class OutlineItem:
    """One item of the minutes.

    Attributes:
        title: Its title; None if it has none.
        number: Its minute number.
        reference: The number of the agenda item that it names.
        group: The heading above it that covers several items, such as "Part 2".
        sources: The blocks of its heading.
        level: 0 for an item, 1 for a sub-item.
        body: The blocks under the heading.
        paragraphs, decisions, motions, declarations, applications, actions: What was found in `body`.
        context: What its sentences were judged against, to find the decisions without a cue.
        is_opening: Whether it is the business above the first heading, in minutes whose headings were found.
        failure: The exception that stopped the labelling of its body, or None.
    """

    title: str | None
    number: str | None = None
    reference: str | None = None
    group: str | None = None
    sources: list[Block] = field(default_factory=list)
    level: int = 0
    body: list[Block] = field(default_factory=list)
    paragraphs: list[ItemParagraph] = field(default_factory=list)
    decisions: list[Decision] = field(default_factory=list)
    motions: list[Question] = field(default_factory=list)
    declarations: list[DeclaredInterest] = field(default_factory=list)
    applications: list[ApplicationText] = field(default_factory=list)
    actions: list[PrintedAction] = field(default_factory=list)
    context: ItemContext = field(default_factory=ItemContext)
    is_opening: bool = False
    failure: Exception | None = None


@dataclass(slots=True)
class Outline:
    """The structure of one set of minutes.

    Attributes:
        preamble: The blocks before the first item.
        items: The items in printed order.
        closing: The blocks after the last item: closing time, next meeting, signature.
        groups: The headings that cover several items.
        meeting: The council, committee, date and venue.
        scores: The candidates for headings, with their probabilities.
        attendance: Who was present or absent.
        blocks: Every block with its role, in reading order.
    """

    preamble: list[Block]
    items: list[OutlineItem]
    closing: list[Block]
    groups: list[Block] = field(default_factory=list)
    meeting: MinutesHeading = field(default_factory=MinutesHeading)
    scores: HeadingScores = field(default_factory=HeadingScores)
    attendance: Roster = field(default_factory=Roster)
    blocks: Sequence[Block] = ()


def prepare_blocks(items: Sequence[Item]) -> list[Block]:
    """Flatten minutes, and assign the roles that do not depend on the headings."""
    blocks = flatten_minutes(items)
    note_rows(blocks[:MAX_PREAMBLE_BLOCKS])
    assign_own_roles(blocks, attendance_list_indexes(blocks[:MAX_PREAMBLE_BLOCKS]))
    return blocks


def find_outline(items: Sequence[Item]) -> Outline:
    """Give each block of minutes a role, and group the blocks into preamble, items and closing words.

    If no heading is found above most of the business, that is one item without number and title.
    """
    blocks = prepare_blocks(items)
    scores = mark_headings(blocks)
    assign_remaining_roles(blocks)
    number_items_from_text(blocks)
    outline = _group_blocks(blocks)
    outline.scores = scores
    outline.blocks = blocks
    _move_time_slots(outline.items)
    if not outline.items or _is_business_above(outline):
        _add_untitled_item(outline)
    else:
        _keep_ignored_business(outline)
    for item in outline.items:
        mark_signatures(item.body)
    if outline.items:
        _split_off_closing(outline)
    outline.preamble = split_lines(outline.preamble, margins_of(blocks))
    note_rows(outline.preamble)
    _move_owners_up(outline.items)
    right_edge = right_edge_of_prose(blocks)
    stray_words = stray_margin_words(blocks, outline.preamble)
    for heading in outline.items:
        heading.body = join_wrapped_lines(attach_owners(heading.body, stray_words), right_edge)
        _attach_captions(heading.body)
    return outline


def _move_owners_up(items: Sequence[OutlineItem]) -> None:
    """Give each name at the margin to the item beside it. A table row may hold several items, and then their owners."""
    for item, earlier in pairwise(reversed(items)):
        own: list[Block] = []
        for block in item.body:
            if item.sources and is_owner_above(block, item.sources[0]):
                earlier.body.append(block)
            else:
                own.append(block)
        item.body = own


def _group_blocks(blocks: Sequence[Block]) -> Outline:
    """Group the blocks by their roles."""
    outline = Outline([], [], [])
    group: str | None = None
    headings = iter(_split_headings(blocks))
    for block in blocks:
        last = outline.items[-1] if outline.items else None
        if block.has_role(RoleName.ITEM):
            if last is not None and last.group == group and _ends_group(outline.groups, last.sources[0], block):
                group = None
            outline.items.append(_start_item(block, *next(headings), group))
        elif block.has_role(RoleName.GROUP_NOTE):
            outline.groups.append(block)
        elif block.has_role(RoleName.GROUP_HEADING):
            group = block.text.strip(" :")
            outline.groups.append(block)
        elif (
            block.has_role(RoleName.ITEM_REFERENCE)
            and last is not None
            and last.reference is None
            and len(last.body) <= MAX_BLOCKS_BEFORE_REFERENCE
        ):
            last.reference = item_reference(block.text)
            last.sources.append(block)
        elif last is not None:
            last.body.append(block)
        else:
            outline.preamble.append(block)
    return outline


def _ends_group(groups: Sequence[Block], above: Block, heading: Block) -> bool:
    """Whether an unnumbered heading is set like that of the open group, whose items are plainer."""
    return bool(groups) and heading.number is None and heading.emphasis == groups[-1].emphasis > above.emphasis


def _split_headings(blocks: Sequence[Block]) -> list[tuple[str, str]]:
    """The title of each item and the text after it. Where headings stand alone, a colon or a verb ends no title."""
    positions = [index for index, block in enumerate(blocks) if block.has_role(RoleName.ITEM)]
    with_text_below = {index for index, end in pairwise([*positions, len(blocks)]) if end > index + 1}
    split = {
        index: split_heading(blocks[index], is_whole=index in with_text_below and is_whole_title(blocks[index]))
        for index in positions
    }
    cut = [index for index, (_, rest) in split.items() if rest]
    most_stand_alone = len(cut) < MAX_CUT_SHARE * len(split)
    whole = [
        index
        for index in cut
        if index in with_text_below and _is_all_title(blocks[index], *split[index], most_stand_alone=most_stand_alone)
    ]
    if most_stand_alone or whole == cut:
        split.update({index: (blocks[index].text, "") for index in whole})
    return list(split.values())


def _is_all_title(block: Block, title: str, rest: str, *, most_stand_alone: bool) -> bool:
    """Whether a heading that its words divide into `title` and `rest` is one title after all."""
    if not block.number or block.lead:
        return False
    if most_stand_alone and not block.text.endswith(":") and may_be_all_title(title, rest):
        return True
    return is_subtitle(title, rest) if title else is_long_title(rest)


def _start_item(block: Block, title: str, rest: str, group: str | None) -> OutlineItem:
    """The item that a heading starts; text that runs on after the title becomes the first block of its body."""
    number = block.number.value if block.number else None
    title = without_own_number(title, number)
    heading = OutlineItem(title or None, number, item_reference(block.text), group, [block], block.level)
    if rest:
        run_in = Block(text=rest, sources=block.sources, struck=block.struck, indent=block.indent)
        run_in.attach(RoleName.ACTION, *block.attached(RoleName.ACTION))
        run_in.role = business_role(run_in)
        heading.body.append(run_in)
    return heading


def _move_time_slots(items: Sequence[OutlineItem]) -> None:
    """In a timetable, move each item's time from its number or title to its first paragraph."""
    as_numbers = are_times([item.number or "" for item in items])
    if not (as_numbers or start_with_times([item.title or "" for item in items])):
        return
    for item in items:
        printed = f"{item.number} {item.title or ''}" if as_numbers else item.title or ""
        if (slot := TIME_SLOT.match(printed)) is not None:
            if as_numbers:
                item.number = None
            item.title = printed[slot.end() :] or None
            time = Block(text=slot.group().strip(" -–—:"), sources=item.sources[0].sources)
            item.body.insert(0, replace(time, role=Role(RoleName.PARAGRAPH, "is printed beside the title")))


def _is_business_above(outline: Outline) -> bool:
    """Whether most motions and decisions are above the first heading, so that other headings were missed."""
    above = sum(block.has_role(RoleName.DECISION, RoleName.MOTION) for block in outline.preamble)
    below = sum(block.has_role(RoleName.DECISION, RoleName.MOTION) for item in outline.items for block in item.body)
    return above >= MIN_BUSINESS_BLOCKS and above > below


def _add_untitled_item(outline: Outline) -> None:
    """Make the business that has no heading above it one untitled item."""
    business = (
        index
        for index, block in enumerate(outline.preamble)
        if (block.label and not block.has_role(RoleName.ATTENDANCE))
        or block.has_role(RoleName.DECISION, RoleName.MOTION, RoleName.DECLARATION)
        or (len(block.text) > MAX_PREAMBLE_CHARS and block.role is None)
    )
    start = next(business, len(outline.preamble))
    lists = (RoleName.ATTENDANCE_LABEL, RoleName.ATTENDANCE)
    after = max((at + 1 for at, block in enumerate(outline.preamble[:start]) if block.has_role(*lists)), default=start)
    narrative = [at for at, block in enumerate(outline.preamble[after:], after) if is_narrative(block.text)]
    start = min(start, narrative[0]) if len(narrative) >= MIN_BUSINESS_BLOCKS else start
    has_no_business = not outline.items and start == len(outline.preamble)
    if has_no_business and is_note_of_tasks([block.text for block in outline.preamble]):
        tasks = (
            at for at, block in enumerate(outline.preamble) if not block.has_role(*lists) and gives_task(block.text)
        )
        start = next(tasks, start)
    if outline.preamble[start:]:
        outline.items.insert(0, OutlineItem(None, body=outline.preamble[start:]))
        del outline.preamble[start:]


def _keep_ignored_business(outline: Outline) -> None:
    """Make an untitled item of the text under an ignored first heading, unless that is above the attendance."""
    ignored = outline.scores.ignored
    preamble = outline.preamble if ignored else []
    attendance = next((at for at in range(len(preamble)) if starts_attendance(preamble, at)), 0)
    start = next((at for at in range(attendance, len(preamble)) if id(preamble[at]) in ignored), len(preamble))
    if any(is_business(block) or is_finished(block.text) or block.table for block in preamble[start:]):
        outline.items.insert(0, OutlineItem(None, body=preamble[start:]))
        del preamble[start:]


def _split_off_closing(outline: Outline) -> None:
    """Move the closing time, next meeting and signature from the last item to `outline.closing`."""
    last = outline.items[-1]
    start = closing_start(last.title or "", last.body)
    outline.closing = last.body[start:]
    del last.body[start:]


def _attach_captions(body: Sequence[Block]) -> None:
    """Use the heading, or the line ending in a colon, above each table as its caption."""
    for above, block in pairwise(body):
        short = above.table is None and len(above.text) < MAX_CAPTION_CHARS and not above.bullet
        if block.table is not None and short and (above.emphasised or above.text.rstrip().endswith(":")):
            block.attach(RoleName.CAPTION, above)
            if above.has_role(RoleName.PARAGRAPH):
                above.role = Role(RoleName.CAPTION, "above a table", RoleName.PARAGRAPH)
