"""Actions in minutes: what is to be done, by whom and by when, behind "Action:" or in a column of their own."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.reports.nil_values import says_nothing

FEW = 4  # words of those who are to act

ACTION_BY: regex.Pattern[str] = regex.compile(
    r"(?:no\s+action(?:\s+required)?\.?$|actions?\s+(?:by|for|owner)\s*[:–-]\s*(?P<owner>[^.;:]{2,120}?)\.?$)",
    regex.IGNORECASE,
)
"""A line that says who acts on what is decided above, or that nobody does: "ACTION BY: A Dickey, Chief Executive"."""
_ACTION = regex.compile(
    r"(?:actions?|gweithredu)(?:\s+(?:point|by|for|required|no\.?\s*\d+))?(?:\s*\((?P<owner>[^)]{2,40})\))?\s*(?:[:;]|\s[-–—])\s*(?P<text>.+)",
    regex.IGNORECASE | regex.DOTALL,
)
_NEXT_ACTION = regex.compile(r"(?<=[.;)\d])\s+(?=(?:ACTION|Action)\b[^:]{0,40}:)")
_INLINE = regex.compile(r"(?:^|[.;\s(\[])(?:ACTION|Action)(?:\s+(?:by|for))?\s*:\s*(?P<text>[^()\[\]]+)")
_ENTRY = regex.compile(
    r"(?P<text>\p{Lu}[^:\n]{4,300}?):\s*(?P<owner>(?:\p{Lu}[\p{L}'’.-]*|and|/|&)(?:\s+(?:\p{Lu}[\p{L}'’.-]*|and|/|&|of|the))*)"
    r"(?:,\s*(?P<due>[^:,\n]*?\d{4}|(?:by|before|after|at|in|next|asap|immediately|end)\b[^:\n]*?))?(?=\s*$|\s*\n|\s+\p{Lu}[^:\n]{4,300}?:)"
)
_DOES = regex.compile(r"\bto\s+\p{Ll}")  # "ACTION BY: Clerk to write to the club"
_NAMED = regex.compile(r"\p{Lu}[\p{L}'’.-]*(?:(?:\s|\s?[,/&+]\s?)(?:and|of|the|\p{Lu}[\p{L}'’.-]*))*\s*\.?")
_STATUS = regex.compile(  # stands in the column of actions and names nobody
    r"on[\s-]*going|(?:to\s+)?noted?|complet(?:ed?|ion)|done|closed|open|pending|in\s+progress", regex.IGNORECASE
)
_DUE = regex.compile(
    r"\b(?:by|before|due:?)\s+(?P<due>(?:the\s+)?(?:end\s+of\s+)?(?:\d{1,2}(?:st|nd|rd|th)?\s+)?\p{Lu}\p{Ll}+(?:\s+\d{4})?|next\s+meeting)\s*\.?$"
)
_OWNER = regex.compile(
    rf"(?P<owner>(?:{ANY_TITLE}|The|Parish|Town)?\.?\s*[\p{{Lu}}/&][\p{{L}}'’./&-]*"
    r"(?:\s+(?:(?:and|of|for)\s+(?:the\s+)?)?[\p{Lu}/&][\p{L}'’./&-]*){0,5})\s*(?:to\b|[-–—:])\s*"
)
_BRACKETED = regex.compile(  # "... to be invited (PB & CW)"
    r"\s*[(\[](?:(?:owner|lead|by)\s*:\s*)?(?P<owner>\p{Lu}{2,4}(?:\s*(?:[/,&+]|and)\s*\p{Lu}{2,4})*)[)\]]\.?$"
)


class ActionText(NamedTuple):
    """What is to be done, who does it and by when; `printed` are the words that say so."""

    text: str
    owner: str | None
    due: str | None
    printed: str


def owner_below(text: str) -> str | None:
    """Who is to do what was decided above a line that says no more: "ACTION BY: Chief Executive"."""
    said = ACTION_BY.match(text)
    return said["owner"] if said is not None and said["owner"] and not _DOES.search(said["owner"]) else None


def actions_in(text: str, above: str) -> Iterator[ActionText]:
    """The actions that a paragraph is, or tells behind its sentences; an owner alone has to do what is `above`."""
    if text[:2].lower() in ("ac", "gw") and _ACTION.fullmatch(text) is not None:
        for match in filter(None, map(_ACTION.fullmatch, _NEXT_ACTION.split(text))):
            yield _action(match["text"].strip(), match["owner"], above)
    elif "ction:" in text or "CTION:" in text:
        end = 0
        for match in _INLINE.finditer(text):
            yield _action(match["text"].strip(), None, text[end : match.start() + 1].strip(" (["))
            end = match.end()


def column_actions(said: str) -> list[ActionText] | None:
    """The whole actions in a cell of their column ("Write to the club: Clerk"); None where it only names who acts."""
    if entries := list(_ENTRY.finditer(said)):
        return [
            ActionText(
                one["text"].strip(), one["owner"].strip(), one["due"].strip(" .") if one["due"] else None, one[0]
            )
            for one in entries
        ]
    if says_nothing(said):
        return []
    return [_action(entry, None, "") for entry in said.split("\n")] if len(said.split()) > FEW else None


def column_owners(said: str) -> str | None:
    """Who acts, by a cell of the column of actions; None where it says how far the matter is."""
    return (
        ", ".join(line for line in dict.fromkeys(said.split("\n")) if not _STATUS.fullmatch(line.strip(" ."))) or None
    )


def _action(text: str, owner: str | None, told: str) -> ActionText:
    """An action; where nothing but names stands behind "Action:", what is to be done was told before it."""
    if owner is None and (behind := _BRACKETED.search(text)):
        text, owner = text[: behind.start()], behind["owner"]
    due = _DUE.search(text)
    if owner is None and (named := _OWNER.match(text)):
        owner = named["owner"].strip()
    elif owner is None and _NAMED.fullmatch(text) and len(text.split()) <= FEW:
        owner, text = text.strip(" ."), told or text
    return ActionText(text, owner, due["due"] if due else None, text)
