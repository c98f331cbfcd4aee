"""What each line of minutes is: told once, for the extractor to group and cite.

First what a line's own words and its place tell: a label of the attendance, who has to act, the words that close the
meeting. Then which of the others head an item, which only the whole paper decides (`headings`), and which head several.
"""

from __future__ import annotations

from collections.abc import Sequence, Set

from agendaparse.document import Block, Role
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance_words import attendance_label
from agendaparse.grammar.declarations import tells_interest
from agendaparse.grammar.minutes_words import (
    CONCLUDED,
    GROUP_HEADING,
    ITEM_REFERENCE,
    SIGNATURE,
    STANDING_ITEMS,
    item_reference,
)
from agendaparse.grammar.motions import tells_move
from agendaparse.grammar.nothing import says_nobody
from agendaparse.grammar.people import opens_with_person
from agendaparse.grammar.results import find_results
from agendaparse.grammar.roll_calls import parse_side
from agendaparse.roles.minutes.headings import mark_headings
from agendaparse.roles.minutes.passages import ACTION, LABEL, NAMES, VALUE, cues_in, only_decides
from agendaparse.roles.minutes.titles import SENTENCE_WORD

ITEM_HEADING = "item heading"
SUBJECT = Role(ITEM_HEADING, "the subject of a form")
DECIDED = Role("decision", "the decision of a form")
LONGEST = 260  # letters of a heading, and of the words that close a meeting
MARGIN = 400.0  # points from the left edge: no text of minutes begins so far right
PLAIN = ("paragraph", "clause")
LONGEST_OWNER = 24  # letters

OWNER: regex.Pattern[str] = regex.compile(
    r"(?:(?i:action)\s*:?\s+)?"
    r"(?P<owner>\p{Lu}[\p{L}.'’-]*(?:(?:\s*[/,&+]\s*|\s+and\s+|\s+)\p{Lu}[\p{L}.'’-]*){0,3})"
)
"""Who has to act, at the right margin: "GD", "RB/IL", "Action Jim"."""
_TITLE = regex.compile(
    r"(?!.*\b(?:previous|last)\b)(?!.*\b(?:approv|confirm|adopt|sign|accept|agree|receiv)(?:e|al|ing|ed|ation|ance)?\b)"
    r"(?:(?:[\p{L}'’-]+\s+){1,6}(?:council|committee|panel|board)\s+)?"  # "Hazelmoor Council Minutes of the Meeting"
    r"(?:draft\s+)?(?:minutes|notes|record)\s+of\s+(?:the\s+|an?\s+)?(?:[\p{L}'’-]+\s+){0,8}(?:meeting|committee|council|panel|board)\b(?!.*\b(?:held\s+on|previous|last)\b)",
    regex.IGNORECASE,
)
ACTION_LINE: regex.Pattern[str] = regex.compile(r"actions?\s*:\s*\S", regex.IGNORECASE)
_FIGURES = regex.compile(r"\d+")


def tell_roles(lines: Sequence[Block], listed: Set[int] = frozenset()) -> None:
    """Say of the lines of minutes what they are, running text aside.

    Args:
        lines: The paragraphs in reading order.
        listed: Those that stand in the lists of who attended.
    """
    formed = any(line.is_a(ITEM_HEADING) for line in lines)
    first = 0  # the line behind the first label of the attendance
    known: set[int] = set()
    for at, line in enumerate(lines):
        if line.role is not None:  # in a form
            continue
        role = _own_role(lines, at, labelled=first > 0)
        if role is None and at in listed:
            role = Role(NAMES, "stands in a list of names")
        if role is not None:
            line.take(role)
        if not first and line.is_a(LABEL):
            first = at + 1
        if at and line.is_a("item reference") and _may_head(lines[at - 1]):
            known.add(at - 1)
    named = [at for at, line in enumerate(lines) if _names_item(line)]
    if len(named) == 1 and not any(line.number and line.set_apart for at, line in enumerate(lines) if at not in named):
        known.update(named)
    if not formed:
        mark_headings(lines, first, known)
    for at in known:
        if lines[at].role is None and not formed:
            lines[at].take(Role("item heading", "names an item of the agenda"))
    heads = [at for at, line in enumerate(lines) if line.is_a("item heading")]
    for at, line in enumerate(lines):
        if line.role is not None and line.role.name not in PLAIN:
            continue
        if line.role is None and _gathers(lines, at, started=bool(heads) and heads[0] < at):
            line.take(Role("group heading", "stands over the headings of items"))
        elif at and lines[at - 1].is_a("group heading") and line.text[:1] + line.text[-1:] == "()":
            line.take(Role("group note", "stands under the heading of a group"))
        else:
            line.take(business_role(line))


def _names_item(line: Block) -> bool:
    """Whether a line is the title of "Item 5", which an extract of minutes may hold alone."""
    worded = line.number is not None and line.number.kind == "number" and line.number.raw[:1].isalpha()
    return worded and bool(line.text) and line.table is None and not SENTENCE_WORD.search(line.text)


def _own_role(lines: Sequence[Block], at: int, *, labelled: bool) -> Role | None:
    """What a line is by its own words, whatever the headings are; None for what may head an item, and running text."""
    line = lines[at]
    if line.table is not None:
        return Role("table")
    if line.number is not None:  # below a formula alone ("It was APPROVED:") it is the decision's
        above = lines[at - 1] if at and lines[at - 1].table is None else None
        if above is not None and only_decides(above):
            return Role("clause", "a number under a decision")
        declares = line.number.raw[:1].isalpha() and opens_with_person(line.text)  # "Item 6 - Councillor Ash"
        return Role("paragraph", "names an item and a person") if declares else None
    if item_reference(line.text) is not None and not ITEM_REFERENCE.sub("", line.text).strip(" ."):
        return Role("item reference")
    at_margin = line.label is None and not line.centred and line.indent > MARGIN and len(line.text) <= LONGEST_OWNER
    if at_margin and OWNER.fullmatch(line.text):
        return Role(ACTION, "a name at the right margin")
    if line.seat.aside:
        return Role(VALUE, "stands beside its label")
    if is_closing(line.text):
        return Role("closing")
    label = attendance_label(line.text)
    if label is not None and not (
        labelled and label[0] in ("apologies", "substitutes") and _is_told(lines, at, label[1])
    ):
        return Role(LABEL, "tells who attended")
    if ACTION_LINE.match(line.text):
        return Role(ACTION)
    if not labelled and _TITLE.match(line.text):
        return Role("title")
    title = line.text if line.set_apart else line.lead  # "COUNCILLORS' REPORTS: none"
    if len(line.text) <= LONGEST and opens_with_person(line.text) and not STANDING_ITEMS.search(title):
        return Role("paragraph", "opens with a person")
    return None


def business_role(line: Block) -> Role:
    """What running text tells: a decision, who moved something, how they voted, an interest, or nothing of these."""
    moves = tells_move(line.text)
    votes = "vote" in line.text.lower() or bool(find_results(line.text)) or parse_side(line.text) is not None
    if cues_in(line):
        return Role("decision", "has words that open a decision", "motion" if moves else None)
    if moves:
        return Role("motion", "tells who moved or seconded", "vote" if votes else None)
    if votes:
        return Role("vote", "tells votes, or what came of them")
    if tells_interest(line.text):
        return Role("declaration", "somebody declares an interest")
    return Role("paragraph", "running text")


def is_closing(text: str) -> bool:
    """Say whether a line tells the end of the meeting, or is there to sign on."""
    return len(text) < LONGEST and (
        (_FIGURES.search(text) is not None and CONCLUDED.search(text) is not None)  # the first is the quicker
        or SIGNATURE.fullmatch(text.strip()) is not None
    )


def _is_told(lines: Sequence[Block], at: int, end: int) -> bool:
    """Whether "Apologies for Absence", below those present, stands over a sentence: then it heads an item."""
    line = lines[at]
    if end < len(line.text):
        return SENTENCE_WORD.search(line.text, end) is not None
    if line.kind == "heading" and line.seat.hanging:  # as all items of the table are headed
        return True
    below = lines[at + 1] if at + 1 < len(lines) else None
    if below is None or below.set_apart or below.text[:1].islower():  # "Apologies: | were sent by"
        return False
    told = SENTENCE_WORD.search(below.text) is not None or says_nobody(below.text)
    return item_reference(below.text) is not None or told


def _may_head(line: Block) -> bool:
    return line.table is None and 0 < len(line.text) < LONGEST and line.text[-1] not in ".;" and not line.bullet


def _gathers(lines: Sequence[Block], at: int, *, started: bool) -> bool:
    """Whether a line heads the items below it."""
    line = lines[at]
    if line.label is not None or len(line.text) > LONGEST or not (line.set_apart or line.lead[:5].isupper()):
        return False
    over = any(below.is_a("item heading") for below in lines[at + 1 : at + 2])
    if GROUP_HEADING.match(line.text.strip(" :")):
        return over or (not only_decides(line) and (not started or line.capitals or line.kind == "heading"))
    return over and started and line.capitals and line.centred
