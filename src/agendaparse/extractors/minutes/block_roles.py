"""Assign a role to each block of minutes.

First come the roles that a block's own words and position show: an attendance label, the owner of an action, the
closing words. Then the item headings, which are decided for the whole paper (`headings`), and last the body text.
"""

from collections.abc import Sequence, Set

from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.minutes.blocks import cues_in, is_standalone_cue
from agendaparse.extractors.minutes.headings.titles import SENTENCE_WORD
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.labels import ACTION_NUMBER
from agendaparse.grammar.attendance.declarations import has_formal_declaration
from agendaparse.grammar.attendance.labels import attendance_label, is_label
from agendaparse.grammar.debates.motion_lines import LinePart, is_split_before_seconder, parts_of
from agendaparse.grammar.debates.motions import mentions_move
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.debates.roll_calls import parse_side
from agendaparse.grammar.meetings.exempt import group_heading
from agendaparse.grammar.meetings.minutes_words import (
    CONCLUDED,
    GROUP_HEADING,
    ITEM_REFERENCE,
    MAY_CONCLUDE,
    SIGNATURE,
    has_standing_words,
    item_reference,
)
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.titles import PRESIDER
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.reports.nil_values import names_nobody

SUBJECT = Role(RoleName.ITEM, "the subject of a form")
DECIDED = Role(RoleName.DECISION, "the decision of a form")
DEFEAT_NOTE = Role(RoleName.VOTE, "says only which clauses of a decision did not pass")
SIGNING = Role(RoleName.CLOSING, "part of a signature, or the closing time above it")
MAX_HEADING_CHARS = 260  # of a heading, or of the words that close a meeting
RIGHT_MARGIN_START = 400.0  # points from the left edge: body text never starts this far right
PROVISIONAL_ROLES = (RoleName.PARAGRAPH, RoleName.CLAUSE)
MAX_OWNER_CHARS = 24

OWNER: regex.Pattern[str] = regex.compile(
    r"(?:(?i:action)\s*:?\s+)?"
    r"(?P<owner>\p{Lu}[\p{L}.'’-]*(?:(?:\s*[/,&+]\s*|\s+and\s+|\s+)\p{Lu}[\p{L}.'’-]*){0,3})"
    r"(?:\s?/)?"  # another owner is on the next line
)
"""The owner of an action, at the right margin: "GD", "RB/IL", "Action Ned"."""
_TITLE = regex.compile(
    rf"""
    (?!.*\b(?:previous|last)\b)                                         # not "Minutes of the last meeting"
    (?!.*\b(?:approv|confirm|adopt|sign|accept|agree|receiv)(?:e|al|ing|ed|ation|ance)?\b)
    (?:(?:[\p{{L}}'’-]+\s+){{1,6}}{MEETING_NOUN}\s+)?                   # Hazelmoor Council
    (?:draft\s+)?(?:minutes|notes|record)\s+of\s+(?:the\s+|an?\s+)?     # Minutes of the
    (?:[\p{{L}}'’-]+\s+){{0,8}}(?:meeting|{MEETING_NOUN})\b             # Annual Meeting
    (?!.*\b(?:held\s+on|previous|last)\b)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
MAX_TITLE_BLOCKS = 6  # above a table of attendees
ACTION_LINE: regex.Pattern[str] = regex.compile(rf"actions?{ACTION_NUMBER}\s*:\s*\S", regex.IGNORECASE)
_SIGNER = regex.compile(rf"(?:\w+\s){{0,2}}(?:{PRESIDER})\.?", regex.IGNORECASE)  # "CHAIRMAN", "Lord Mayor"
_DIGITS = regex.compile(r"\d+")


def assign_own_roles(blocks: Sequence[Block], listed: Set[int]) -> None:
    """Assign the roles that do not depend on the headings; `listed` are the positions of the attendance lists."""
    labelled = False
    for index, block in enumerate(blocks):
        if block.role is not None:
            continue
        role = _own_role(blocks, index, labelled=labelled)
        if role is None and index in listed:
            role = Role(RoleName.ATTENDANCE, "in a list of names")
        if role is not None:
            block.role = role
        labelled = labelled or starts_attendance(blocks, index)


def starts_attendance(blocks: Sequence[Block], index: int) -> bool:
    """Whether a block is an attendance label, or a table under the title block that has one in its first row."""
    table = blocks[index].table
    if table is None or index > MAX_TITLE_BLOCKS:
        return blocks[index].has_role(RoleName.ATTENDANCE_LABEL)
    return any(is_label(cell.text) for row in table.rows[:1] for cell in row)


def assign_remaining_roles(blocks: Sequence[Block]) -> None:
    """Assign the roles of group headings and of body text."""
    first_heading = next((index for index, block in enumerate(blocks) if block.has_role(RoleName.ITEM)), len(blocks))
    for index, block in enumerate(blocks):
        if _divides_business(blocks, index):
            block.role = Role(RoleName.GROUP_HEADING, "names a part of the meeting", RoleName.ITEM)
        if block.role is not None and block.role.name not in PROVISIONAL_ROLES:
            continue
        if block.role is None and _is_group_heading(blocks, index, started=first_heading < index):
            block.role = Role(RoleName.GROUP_HEADING, "above the headings of items")
        elif index and blocks[index - 1].has_role(RoleName.GROUP_HEADING) and block.text[:1] + block.text[-1:] == "()":
            block.role = Role(RoleName.GROUP_NOTE, "under the heading of a group")
        else:
            block.role = business_role(block)


def _own_role(blocks: Sequence[Block], index: int, *, labelled: bool) -> Role | None:
    """The role that a block has whatever the headings are; None for possible headings and body text."""
    block = blocks[index]
    if block.table is not None:
        return Role(RoleName.TABLE)
    if block.number is not None:
        return _numbered_role(block, block.number, blocks[index - 1] if index else None)
    if (role := _role_in_motion(blocks, index) or _role_from_position(block)) is not None:
        if _is_signature(blocks, index):
            return Role(RoleName.CLOSING, "the chair's signature", role.name)
        return role
    if is_closing(block.text):
        return Role(RoleName.CLOSING)
    if _is_attendance_label(blocks, index, labelled=labelled):
        return Role(RoleName.ATTENDANCE_LABEL, "introduces a list of attendees")
    if ACTION_LINE.match(block.text):
        return Role(RoleName.ACTION)
    if not labelled and _TITLE.match(block.text):
        return Role(RoleName.TITLE)
    title = block.text if block.emphasised else block.lead  # "COUNCILLORS' REPORTS: none"
    if len(block.text) <= MAX_HEADING_CHARS and starts_with_person(block.text) and not has_standing_words(title):
        return Role(RoleName.PARAGRAPH, "starts with a person's name")
    return None


def _numbered_role(block: Block, number: Label, above: Block | None) -> Role | None:
    """The role of a numbered block that cannot be a heading; None if it can."""
    if above is not None and above.table is None and is_standalone_cue(above):
        return Role(RoleName.CLAUSE, "a numbered block under a decision cue")
    declares = number.raw[:1].isalpha() and starts_with_person(block.text)  # "Item 6 - Councillor Ash"
    return Role(RoleName.PARAGRAPH, "names an item and a person") if declares else None


def _role_in_motion(blocks: Sequence[Block], index: int) -> Role | None:
    """The role of a line of a motion that is set out as a block, however it is styled and wherever it is."""
    text = blocks[index].text
    parts = parts_of(text)
    if parts == {LinePart.OUTCOME} and not cues_in(blocks[index]):
        return Role(RoleName.VOTE, "an outcome on a line of its own")
    below = blocks[index + 1].text if index + 1 < len(blocks) else ""
    if parts and parts <= {LinePart.CAPTION, LinePart.SERIAL}:
        parts = parts_of(below)
    is_motion = LinePart.MOVER in parts or (index > 0 and is_split_before_seconder(blocks[index - 1].text, text))
    return Role(RoleName.MOTION, "names the movers, or is their caption") if is_motion else None


def _role_from_position(block: Block) -> Role | None:
    """The role of a block that only refers to an agenda item, is at the right margin or is beside a label."""
    if item_reference(block.text) is not None and not ITEM_REFERENCE.sub("", block.text).strip(" ."):
        return Role(RoleName.ITEM_REFERENCE)
    at_margin = (
        block.label is None
        and not block.centred
        and block.indent > RIGHT_MARGIN_START
        and len(block.text) <= MAX_OWNER_CHARS
    )
    if at_margin and OWNER.fullmatch(block.text) and not block.text.lower().startswith(("annex", "appendix")):
        return Role(RoleName.ACTION, "a name at the right margin")
    return Role(RoleName.VALUE, "beside its label") if block.position.follows_in_row else None


def _is_signature(blocks: Sequence[Block], index: int) -> bool:
    """Whether "Chair" at the right margin signs the minutes, and does not own an action in the paragraph beside it."""
    block = blocks[index]
    above = blocks[index - 1]
    if not _SIGNER.fullmatch(block.text):
        return False
    if CONCLUDED.search(above.text):
        return True
    if not all(is_closing(below.text) for below in blocks[index + 1 :]):
        return False
    # A column of owners is read after all the text beside it, so the last block need not be the lowest.
    earlier = (line for other in blocks[:index] for line in other.lines)
    return not any(
        line.page == name.page and line.box.bottom > name.box.top for line in earlier for name in block.lines
    )


def _is_attendance_label(blocks: Sequence[Block], index: int, *, labelled: bool) -> bool:
    """Whether a block starts a list of attendees. After the first list, "Apologies" may head an item instead."""
    label = attendance_label(blocks[index].text)
    if label is None:
        return False
    return not (labelled and label[0] in ("apologies", "substitutes") and _introduces_sentence(blocks, index, label[1]))


def business_role(block: Block) -> Role:
    """Classify body text as a decision, a motion, a vote, a declaration of interest or a plain paragraph."""
    moves = mentions_move(block.text)
    if cues_in(block):
        return Role(RoleName.DECISION, "has a decision cue", RoleName.MOTION if moves else None)
    votes = "vote" in block.text.lower() or bool(find_results(block.text)) or parse_side(block.text) is not None
    if moves:
        return Role(RoleName.MOTION, "says who moved or seconded", RoleName.VOTE if votes else None)
    if votes:
        return Role(RoleName.VOTE, "reports a vote or its outcome")
    if has_formal_declaration(block.text):
        return Role(RoleName.DECLARATION, "somebody declares an interest")
    return Role(RoleName.PARAGRAPH, "running text")


def is_closing(text: str) -> bool:
    """Whether a text reports the end of the meeting, or is a line to sign on."""
    if len(text) >= MAX_HEADING_CHARS:
        return False
    may_give_time = _DIGITS.search(text) is not None and MAY_CONCLUDE.search(text.lower()) is not None
    return (may_give_time and CONCLUDED.search(text) is not None) or SIGNATURE.fullmatch(text.strip()) is not None


def _introduces_sentence(blocks: Sequence[Block], index: int, end: int) -> bool:
    """Whether a label such as "Apologies for Absence" is followed by a sentence, which makes it an item heading."""
    block = blocks[index]
    if end < len(block.text):
        return SENTENCE_WORD.search(block.text, end) is not None
    if block.kind == "heading" and block.position.hanging:  # as all items of the table are headed
        return True
    below = blocks[index + 1] if index + 1 < len(blocks) else None
    if below is None or below.emphasised or below.text[:1].islower():  # "Apologies: | were sent by"
        return False
    is_sentence = SENTENCE_WORD.search(below.text) is not None or names_nobody(below.text)
    return item_reference(below.text) is not None or is_sentence


def _divides_business(blocks: Sequence[Block], index: int) -> bool:
    """Whether what was taken for an item is a heading such as "Private Business", directly above a numbered item."""
    block = blocks[index]
    below = blocks[index + 1 : index + 2]
    if not block.has_role(RoleName.ITEM) or block.number is not None or group_heading(block.text) is None:
        return False
    return any(next_block.has_role(RoleName.ITEM) and next_block.number is not None for next_block in below)


def _is_group_heading(blocks: Sequence[Block], index: int, *, started: bool) -> bool:
    """Whether a block is the heading of a group of items."""
    block = blocks[index]
    if (
        block.label is not None
        or len(block.text) > MAX_HEADING_CHARS
        or not (block.emphasised or block.lead[:5].isupper())
    ):
        return False
    is_above_item = any(below.has_role(RoleName.ITEM) for below in blocks[index + 1 : index + 2])
    if GROUP_HEADING.match(block.text.strip(" :")):
        return is_above_item or (
            not is_standalone_cue(block) and (not started or block.capitals or block.kind == "heading")
        )
    return is_above_item and started and block.capitals and block.centred
