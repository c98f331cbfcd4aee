"""Who signed the summons or the letter."""

from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.names.parse import PersonText, parse_people, parse_standalone_name
from agendaparse.grammar.names.person import is_job_title, parse_role
from agendaparse.grammar.names.words import PROPER_OFFICER
from agendaparse.grammar.reports.contact_labels import BEFORE_NAME, is_contact_line
from agendaparse.grammar.reports.contacts import find_telephones

_SIGNED = regex.compile(
    r"""^ (?: signed (?:\s+ by)?                                # "Signed:", "Signed by"
            | by \s+ order (?: \s+ of \s+ the \s+ council )?    # "By order of the Council"
            | llofnodwyd
          ) \s* [:.…_\-]* \s*""",
    regex.IX,
)
_CLOSES = regex.compile(r"yours\s+(?:sincerely|faithfully|truly)\b", regex.IGNORECASE)
_PROPER = regex.compile(
    rf"\b(?:{PROPER_OFFICER}|chief\s+officer|solicitor|secretary|prif\s+weithredwr|clerc|swyddog)\b", regex.IGNORECASE
)
_DOTS = regex.compile(r"[.…_]{3,}")

MAX_LINE_CHARS = 110  # of a line that holds a name and a job title
MAX_JOB_TITLE_CHARS = 90
CONTEXT_CHARS = 12  # of the line above, enough for "Enquiries to"


class SummonsSignature(NamedTuple):
    """Who signed, and the lines that say so."""

    name: str
    role: str | None
    lines: list[Block]


def signatures_of(front: FrontMatter) -> list[SummonsSignature]:
    """The signatures after the items, at the end of a letter, or under a summons before the items."""
    after = [signature for line in front.after_items if (signature := _signature(front, line)) is not None]
    if after or front.letter:
        return after
    return [
        signature for line in front.before_items if (signature := _signature(front, line, summons=True)) is not None
    ]


def _signature(front: FrontMatter, line: Block, *, summons: bool = False) -> SummonsSignature | None:
    """The signature that starts on a line. Without "Signed" or "Yours sincerely" it needs a job title."""
    previous = front.before(line)
    above = previous.text if previous else ""
    prefix = _SIGNED.match(line.text)
    is_signed = prefix is not None or _CLOSES.match(above) is not None
    text = _without_dates(_DOTS.sub(" ", line.text[prefix.end() :] if prefix else line.text).strip(" .,:"))
    if (len(text) > MAX_LINE_CHARS and not prefix) or (is_contact_line(text) and not is_signed):
        return None
    person = None if BEFORE_NAME.search(f"{above[-CONTEXT_CHARS:]} {text}") else _signatory(text, whole_line=not prefix)
    if person is None:
        return None
    lines = [line]
    role = _job_title_in(person.position or text.removeprefix(person.name))
    if role is None and (below := front.below(line)) is not None and (role := _job_title_in(below.text)):
        lines.append(below)
    may_sign = role is not None and (not summons or _PROPER.search(role) is not None)
    return SummonsSignature(person.name, role, lines) if is_signed or may_sign else None


def _without_dates(text: str) -> str:
    for date in reversed(find_dates(text)):
        text = text[: date.start].rstrip(" ,-–").removesuffix(" on") + text[date.end :]
    return text


def _signatory(text: str, *, whole_line: bool) -> PersonText | None:
    """The person that a text starts with, unless it is a councillor."""
    person = next(iter(parse_people(text, listed=True)), None)
    if person is None or person.office or (whole_line and len(person.raw) < len(text)):
        return None
    return person if parse_standalone_name(person.name) else None


def _job_title_in(text: str) -> str | None:
    """The job title in a line; the first if it is bilingual."""
    words = text.strip(" .,:–-").partition(" / ")[0].strip()
    words = words.strip("()") if words[:1] == "(" else words
    office, _, place = words.rpartition(", ")
    words = office if is_place(place) and is_job_title(office) else words
    if not (is_job_title(words) or parse_role(words) == "chair") or len(words) > MAX_JOB_TITLE_CHARS:
        return None
    return None if parse_people(words) or find_telephones(words) or find_dates(words) else words
