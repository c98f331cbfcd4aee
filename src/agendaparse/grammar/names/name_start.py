"""Where the name starts in a segment of a list, and the role or post that is printed before it."""

from __future__ import annotations

from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.job_titles import ARTICLE, clean_title, name_after_title
from agendaparse.grammar.names.person import ANY_NAME, TITLED_NAME, is_job_title, parse_role
from agendaparse.grammar.names.titles import CIVIC_STYLE
from agendaparse.grammar.names.words import JOB_WORDS

LEAD_WORDS: frozenset[str] = frozenset({"present", "from", "apologies", "absent", "attendance", "and", "also", "by"})
"""Words that may come before the first person of a list."""

_MAX_TITLE_WORDS = 8  # words of a job title before a name

_STYLE = regex.compile(CIVIC_STYLE)
_BODY_FIRST = regex.compile(r"(?:(?:and\s+)?from\s+)?(?:\p{Lu}{2,5}|\p{Lu}\p{Ll}{3,})")  # "ABC Cllrs Ash and Elm"


class NameStart(NamedTuple):
    """The match of a name in a segment, whether it has an office or honorific, and the role or post before it."""

    match: regex.Match[str] | None
    is_titled: bool
    role: str | None = None
    position: str | None = None


def find_name(part: str) -> NameStart:
    """Find a titled name, or else an untitled one after a role or post or at the start."""
    titled, role, position = _titled_name(part)
    if titled is not None:
        return NameStart(titled, True, role, position)
    if start := name_after_title(part):
        role = parse_role(part[:start])
        position = None if role else clean_title(part[:start].rstrip(" ("))
    return NameStart(ANY_NAME.match(part, start), False, role, position)


def _titled_name(part: str) -> tuple[regex.Match[str] | None, str | None, str | None]:
    """Find a name with an office or honorific, and any role or post printed before it."""
    bracket = part.find("(")
    titled = TITLED_NAME.search(part, 0, bracket if bracket > 0 else len(part))
    if titled is None and bracket > 0 and (parse_role(part[:bracket]) or is_job_title(part[:bracket])):
        titled = TITLED_NAME.search(part)
    if titled is None or titled.start() == 0:
        return titled, None, None
    before = part[: titled.start()].strip(" -–:(")
    last = before.split()[-1] if before.split() else ""
    if titled["office"] and _STYLE.fullmatch(before):  # "His Worship Mayor Ash"
        return titled, None, None
    role = parse_role(before)
    is_post = is_job_title(before) if not last.islower() else ARTICLE.match(before) is not None and last in JOB_WORDS
    if role is None and is_post and len(before.split()) < _MAX_TITLE_WORDS:
        return titled, None, clean_title(before)
    if role is None and not (last.islower() or last.lower() in LEAD_WORDS or not last or _BODY_FIRST.fullmatch(before)):
        return None, None, None
    return titled, role, None
