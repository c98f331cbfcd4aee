"""Join the paragraphs of a heading into statements, however the author broke it into lines."""

from collections.abc import Sequence
from dataclasses import dataclass

from agendaparse.document import Block
from agendaparse.extractors.common.front_lines import is_before_items
from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates, is_date_split
from agendaparse.grammar.line_breaks import Ending, ends_mid_phrase
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.grammar.meetings.minutes_words import NAME_ENDING
from agendaparse.grammar.meetings.names import body_in_heading, is_full_council
from agendaparse.grammar.meetings.parish_meetings import is_name_split
from agendaparse.grammar.meetings.venues import is_place, names_building
from agendaparse.grammar.sentences import ends_clause

_CONTINUATION = regex.compile(
    r"""
    (?:to\s+be\s+)? (?:at|by|commencing|convened|from|held|in|of|on|starting|via|which|within|gynhaliwyd)  # held in
    (?:\s|$) (?!attendance\b)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_UNFINISHED = regex.compile(  # "Minutes of the Harbours and Waterways" / "Policy Committee"
    rf"\b(?:minutes?|meeting|notes)\s+(?:of|for)\s(?!.*\b(?:{NAME_ENDING}|meeting)\b)[^.:]{{3,80}}$",
    regex.IGNORECASE,
)
_OPEN_PLACE = regex.compile(r"\b(?:at|in)(?: the)?(?: \p{Lu}\p{Ll}+){1,3}$")
_OPEN_NAME = regex.compile(rf"\b(?:at|by|of)\s+(?:the\s+)?\p{{Lu}}(?!.*\b{NAME_ENDING}\b)[^.:]{{3,80}}$")
_REST_OF_NAME = regex.compile(rf"(?:\p{{Lu}}\p{{L}}+\s+){{0,3}}{NAME_ENDING}\s+meeting\b")
_OF_COUNCIL = regex.compile(r"^minutes\s+of\s.{3,80}\scouncil$", regex.IGNORECASE)
MAX_OPEN_CHARS = 400  # a longer statement does not continue in the next paragraph


@dataclass(slots=True)
class FrontStatement:
    """Paragraphs that continue each other: "MINUTES of the meeting" / "held in the Hall" / "on 3 May".

    Attributes:
        text: Its words, a printed label first.
        lines: The lines it was read from.
        before_items: Whether it is before the items.
    """

    text: str
    lines: list[Block]
    before_items: bool


def statements_of(front: FrontMatter) -> list[FrontStatement]:
    """The statements around the items, in reading order."""
    if front.statements is None:
        front.statements = _statements(front)
    return front.statements


def _statements(front: FrontMatter) -> list[FrontStatement]:
    found: list[FrontStatement] = []
    last: Block | None = None
    for lines in front.blocks:
        block = lines[0].sources[0]
        before_items = is_before_items(lines[0])
        text = f"{block.label} {block.text}" if block.label else block.text
        if len(lines) > 1 and is_agenda_heading(lines[-1].text):  # set as the last line of the title
            text = text.removesuffix(lines[-1].text).rstrip()
            lines = lines[:-1]
        before = found[-1] if found else None
        if (
            before is not None
            and last is not None
            and before.before_items == before_items
            and _continues(before, last, text, lines)
        ):
            before.text = f"{before.text} {text}"
            before.lines = [*before.lines, *lines]
        else:
            found.append(FrontStatement(text, lines, before_items))
        last = block
    return found


def _continues(before: FrontStatement, last: Block, text: str, lines: Sequence[Block]) -> bool:
    """Whether a paragraph continues the statement before it."""
    if (
        before.lines[-1].position != lines[0].position
        or len(before.text) > MAX_OPEN_CHARS
        or ends_clause(last.text.rstrip())
    ):
        return False
    if ends_mid_phrase(last.text.rstrip(), Ending.MEETING) or _CONTINUATION.match(text) is not None:
        return True
    if _OPEN_NAME.search(last.text) is not None and _REST_OF_NAME.match(text) is not None:
        return True  # "Decisions taken at Transport" / "Policy Committee meeting on 3 May"
    if _OF_COUNCIL.search(before.text) is not None and _is_committee_meeting(text):
        return True  # "Minutes of Ashby Council" / "Harbour Committee Meeting"
    if _OPEN_PLACE.search(last.text) and _ends_place(last.text, text):
        return True
    if is_date_split(last.text, text) or is_name_split(last.text, text):
        return True
    return _UNFINISHED.search(last.text) is not None and not find_dates(last.text) and not find_dates(text)


def _ends_place(above: str, text: str) -> bool:
    """Whether a line has the last words of a building's name: "held at Ambry" / "Village Hall"."""
    return text.count(" ") <= 1 and names_building(text.rstrip(".")) and not is_place(above.rpartition(" ")[2])


def _is_committee_meeting(text: str) -> bool:
    body = body_in_heading(text)
    return body is not None and not is_full_council(body)
