"""Find the council and the committees that a profile names in the heading of a paper."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.vocabulary import WordList, active, phrase_pattern

if TYPE_CHECKING:
    from agendaparse.extractors.meeting.lines import FrontMatter

COMMITTEES: WordList[str] = WordList("committees")
"""The names and aliases of committees, each with the name that it stands for."""

_BEFORE_NAME = regex.compile(
    r"""
    (?: ^ | [:–—|-] | \bcouncil                                                       # "Ashby Council - Cabinet"
      | \b(?:minutes|meeting|notes|agenda|record|proceedings) (?:\s+(?:of|for))?      # "Minutes of the Cabinet"
    ) \s* (?:the\s+)? $
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_AFTER_NAME = regex.compile(  # not "Cabinet Room" or "Cabinet Member for Parks"
    r"\s*(?:$|[.,:(–—|\d-]|(?:meeting|minutes|agenda|notes|held|on|at|in|will|which|\w+day)\b)", regex.IGNORECASE
)


def find_known_council(front: FrontMatter) -> tuple[str, Block] | None:
    """Return the profile's council as the heading prints it, with its line; None if it is not printed there."""
    council = active().council
    if council is None:
        return None
    pattern = phrase_pattern([council])
    return next(((name.group(), line) for line in front.before_items if (name := pattern.search(line.text))), None)


def find_known_committee(front: FrontMatter, found: str | None) -> tuple[str, Block] | None:
    """Return the profile's committee that the heading names, with its line, if it should replace the name `found`.

    A name that was found is kept if the profile lists it, or if it is longer, as that of a sub-committee is.
    """
    if not COMMITTEES.added or (found is not None and COMMITTEES.get(found)):
        return None
    known = next(_named_committees(front), None)
    return None if known is None or known[0].casefold() in (found or "").casefold() else known


def _named_committees(front: FrontMatter) -> Iterator[tuple[str, Block]]:
    for line in front.before_items:
        for name in COMMITTEES.find_added(line.text):
            if _BEFORE_NAME.search(line.text[: name.start()]) and _AFTER_NAME.match(line.text, name.end()):
                yield name.group(), line
