"""The outline of minutes: the items with what stands under them, the block before the first, the closing words."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import pairwise

from agendaparse.document import Block, Item, Role
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.labels import label_field
from agendaparse.grammar.minutes_words import ITEM_REFERENCE, NEXT_MEETING, PAGE_REFERENCE, item_reference
from agendaparse.roles.applications import ApplicationText
from agendaparse.roles.minutes.attendance import Roster
from agendaparse.roles.minutes.attendance.extent import listed_in
from agendaparse.roles.minutes.broken_lines import margins_of, note_rows, split_lines
from agendaparse.roles.minutes.debate import Question
from agendaparse.roles.minutes.decisions import Decision
from agendaparse.roles.minutes.declarations import DeclaredInterest
from agendaparse.roles.minutes.lines import business_role, tell_roles
from agendaparse.roles.minutes.meeting import MinutesHeading
from agendaparse.roles.minutes.owners import take_owners
from agendaparse.roles.minutes.paragraphs import Paragraph
from agendaparse.roles.minutes.passages import ACTION, CAPTION
from agendaparse.roles.minutes.reading import read_passages
from agendaparse.roles.minutes.readings import choose_reading
from agendaparse.roles.minutes.titles import look_of
from agendaparse.roles.outlines import Choice

ATTENDANCE = 100  # passages among which the lists of those present stand
LONGEST_STORY = 300  # letters of a paragraph that is business, whatever stands around it
LONGEST_CAPTION = 160  # letters
MARGIN = 1  # passages of an item that the reference beside its heading may stand behind
ENDING = 14  # passages of the last item that may be the closing words


@dataclass(slots=True)
class Heading:
    """An item's heading and the passages under it."""

    title: str | None
    number: str | None = None
    reference: str | None = None
    group: str | None = None
    sources: list[Block] = field(default_factory=list)
    body: list[Block] = field(default_factory=list)
    paragraphs: list[Paragraph] = field(default_factory=list)
    decisions: list[Decision] = field(default_factory=list)
    motions: list[Question] = field(default_factory=list)
    declarations: list[DeclaredInterest] = field(default_factory=list)
    applications: list[ApplicationText] = field(default_factory=list)


@dataclass(slots=True)
class Outline:
    """Minutes cut into the block before the first item, the items, and the closing words."""

    preamble: list[Block]
    items: list[Heading]
    closing: list[Block]
    groups: list[Block] = field(default_factory=list)
    meeting: MinutesHeading = field(default_factory=MinutesHeading)
    choice: Choice | None = None  # the outline that was used, the runner-up and the margin between them
    attendance: Roster = field(default_factory=Roster)


def find_outline(items: Sequence[Item]) -> Outline:
    """Say what each line of minutes is, and cut them into preamble, items and closing words."""
    lines, choice = choose_reading(read_passages(items), _assign_roles)
    outline = _grouped(lines)
    outline.choice = choice
    if not outline.items:
        _without_headings(outline)
    if outline.items:
        _take_closing(outline)
    outline.preamble = split_lines(outline.preamble, margins_of(lines))
    note_rows(outline.preamble)
    for heading in outline.items:
        heading.body = take_owners(heading.body)
        _caption_tables(heading.body)
    return outline


def _assign_roles(lines: list[Block]) -> None:
    note_rows(lines[:ATTENDANCE])
    tell_roles(lines, listed_in(lines[:ATTENDANCE]))


def _grouped(lines: Sequence[Block]) -> Outline:
    """Put each line where its role says."""
    outline = Outline([], [], [])
    group: str | None = None
    for line in lines:
        last = outline.items[-1] if outline.items else None
        if line.is_a("item heading"):
            outline.items.append(_headed(line, group))
        elif line.is_a("group note"):
            outline.groups.append(line)
        elif line.is_a("group heading"):
            group = line.text.strip(" :")
            outline.groups.append(line)
        elif line.is_a("item reference") and last is not None and last.reference is None and len(last.body) <= MARGIN:
            last.reference = item_reference(line.text)
            last.sources.append(line)
        else:
            (last.body if last is not None else outline.preamble).append(line)
    return outline


def _headed(line: Block, group: str | None) -> Heading:
    """The item that a line heads; what runs in behind its title is the first of its body."""
    end = look_of(line).end
    title = PAGE_REFERENCE.sub("", ITEM_REFERENCE.sub("", line.text[:end]).rstrip())
    title = title.strip(" :–—-" if line.set_apart else " :.…–—-")
    rest = PAGE_REFERENCE.sub("", line.text[end:]).lstrip(" :.…–—-" if end else " ").rstrip(" :–—-")
    label, _, subject = title.partition(":")
    if label_field(label) == "title" and (subject.strip() or rest):  # "Subject: Library Opening Hours"
        title, rest = (subject.strip(), rest) if subject.strip() else (rest, "")
    heading = Heading(
        title or None, line.number.value if line.number else None, item_reference(line.text), group, [line]
    )
    if rest:
        said = Block(text=rest, sources=line.sources, struck=line.struck, indent=line.indent)
        said.hang(ACTION, *line.hung(ACTION))
        said.role = business_role(said)
        heading.body.append(said)
    return heading


def _without_headings(outline: Outline) -> None:
    """Minutes without any heading: all that follows the attendance is one item without title."""
    told = (
        at
        for at, line in enumerate(outline.preamble)
        if line.label or line.is_a("decision") or (len(line.text) > LONGEST_STORY and line.role is None)
    )
    start = next(told, len(outline.preamble))
    if outline.preamble[start:]:
        outline.items.append(Heading(None, body=outline.preamble[start:]))
        del outline.preamble[start:]


def _take_closing(outline: Outline) -> None:
    """Take the words after the last item's business: closing time, next meeting, signature."""
    body = outline.items[-1].body
    start = len(body)
    for at in range(len(body) - 1, max(-1, len(body) - ENDING), -1):
        line = body[at]
        closes = line.is_a("closing")
        if line.table is not None or (line.bullet and not closes):
            break
        if closes or (NEXT_MEETING.search(line.text) and len(line.text) < 240 and find_dates(line.text)):
            start = at
        elif len(line.text) > 60 or line.label:
            break
    outline.closing = body[start:]
    del body[start:]


def _caption_tables(body: Sequence[Block]) -> None:
    """Give each table the heading, or the line with a colon, that stands above it."""
    for above, line in pairwise(body):
        short = above.table is None and len(above.text) < LONGEST_CAPTION and not above.bullet
        if line.table is not None and short and (above.set_apart or above.text.rstrip().endswith(":")):
            line.hang(CAPTION, above)
            if above.is_a("paragraph"):
                above.take(Role(CAPTION, "stands over a table", "paragraph"))
