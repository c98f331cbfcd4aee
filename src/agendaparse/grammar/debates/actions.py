"""Actions in minutes: what is to be done, by whom and by when, after "Action:" or in a column of their own."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.label_ends import COLON, LABEL_END
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.reports.nil_values import is_nil_value

MAX_OWNER_WORDS = 4

ACTION_NUMBER = r"(?:\s+(?:[Nn][Oo]\.?\s*)?\d[\d./]{0,8})?"
"""A pattern for the number that the label of an action may have: "Action 1:", "Action no. 4.2:"."""

_OWNER_LINE = regex.compile(  # "ACTION BY: A Ash, Chief Executive", "No action required"
    rf"(?:no\s+action(?:\s+required)?\.?$|actions?\s+(?:by|for|owner)\s*(?:{LABEL_END}|[–-])\s*(?P<owner>[^.;:]{{2,120}}?)\.?$)",
    regex.IGNORECASE,
)
_ACTION = regex.compile(  # "Action point (Clerk): write to the club"
    rf"""
    (?:actions?|gweithredu) (?:\s+(?:point|by|for|required))? {ACTION_NUMBER} (?:\s*\((?P<owner>[^)]{{2,40}})\))?
    \s*(?>{LABEL_END}|;|\s[-–—])\s* (?P<text>.+)""",
    regex.IGNORECASE | regex.DOTALL | regex.VERBOSE,
)
_PROGRESS = regex.compile(  # on an action of an earlier meeting
    r"""
    action \s \d[\d./]{0,8} \W{1,3}
    (?: (?:completed?|closed|done|ongoing|outstanding|in\sprogress) \s? (?:[.,;–-]|$)     # Action 4 - completed.
      | (?:this|it) \s (?:was|is|has|had) \b (?!\s(?:to|agreed|resolved)\b) )             # Action 5: This was done.
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NEXT_ACTION = regex.compile(r"(?<=[.;)\d])\s+(?=(?:ACTION|Action)\b[^:]{0,40}:)")
_INLINE_ACTION = regex.compile(
    rf"""
    (?:^|[.;\s(\[])
    (?! (?<=\w\s) Action\s\d )                      # not "progress on Action 3:" or "Climate Action 2030:"
    (?:ACTION|Action) (?:\s+(?:by|for))? {ACTION_NUMBER} \s*{COLON}\s* (?P<text>[^()\[\]]+)""",
    regex.VERBOSE,
)
_COLUMN_ENTRY = regex.compile(
    r"""
    (?P<text>\p{Lu}[^:\n]{4,300}?):\s*                                                          # Write to the club:
    (?P<owner>(?:\p{Lu}[\p{L}'’.-]*|and|/|&)(?:\s+(?:\p{Lu}[\p{L}'’.-]*|and|/|&|of|the))*)      # Town Clerk
    (?:,\s*(?P<due> [^:,\n]*?\d{4}
                  | (?:by|before|after|at|in|next|asap|immediately|end)\b[^:\n]*? ))?           # , by June
    (?=\s*$|\s*\n|\s+\p{Lu}[^:\n]{4,300}?:)""",
    regex.VERBOSE,
)
_INFINITIVE = regex.compile(r"\bto\s+\p{Ll}")  # "ACTION BY: Clerk to write to the club"
_NAMES_ONLY = regex.compile(r"\p{Lu}[\p{L}'’.-]*+(?:(?:\s|\s?[,/&+]\s?)(?:and|of|the|\p{Lu}[\p{L}'’.-]*+))*+\s*\.?")
_STATUS = regex.compile(  # in the action column, but not an owner
    r"on[\s-]*going|(?:to\s+)?noted?|complet(?:ed?|ion)|done|closed|open|pending|in\s+progress", regex.IGNORECASE
)
_DUE = regex.compile(
    r"""
    \b(?:by|before|due:?)\s+
    (?P<due> (?:the\s+)?(?:end\s+of\s+)?(?:\d{1,2}(?:st|nd|rd|th)?\s+)?\p{Lu}\p{Ll}+(?:\s+\d{4})?   # the end of May
           | next\s+meeting )
    \s*\.?$""",
    regex.VERBOSE,
)
_OWNER_FIRST = regex.compile(  # "Head of Parks to ...", "Cllr Ash - ..."
    rf"(?P<owner>(?:{ANY_TITLE}|The|Parish|Town)?\.?\s*[\p{{Lu}}/&][\p{{L}}'’./&-]*"
    r"(?:\s+(?:(?:and|of|for)\s+(?:the\s+)?)?[\p{Lu}/&][\p{L}'’./&-]*){0,5})\s*(?:to\b|[-–—:])\s*"
)
_OWNER_LAST = regex.compile(  # "... to be invited (PB & CW)"
    r"\s*[(\[](?:(?:owner|lead|by)\s*:\s*)?(?P<owner>\p{Lu}{2,4}(?:\s*(?:[/,&+]|and)\s*\p{Lu}{2,4})*)[)\]]\.?$"
)


class ActionText(NamedTuple):
    """What is to be done, by whom and by when. `printed` is the text that it was read from."""

    text: str
    owner: str | None
    due: str | None
    printed: str


def owner_below(text: str) -> str | None:
    """Return the owner in a line that only says who acts on the paragraph above: "ACTION BY: Chief Executive"."""
    match = _OWNER_LINE.match(text)
    return match["owner"] if match is not None and match["owner"] and not _INFINITIVE.search(match["owner"]) else None


def actions_in(text: str, above: str) -> Iterator[ActionText]:
    """Yield the actions in a paragraph. One that only names its owner refers to the text before it, or to `above`."""
    if text[:2].lower() in ("ac", "gw") and _ACTION.fullmatch(text) is not None:
        for match in filter(None, map(_ACTION.fullmatch, _NEXT_ACTION.split(text))):
            if not _PROGRESS.match(match.group()):
                yield _action(match["text"].strip(), match["owner"], above)
    elif "Action" in text or "ACTION" in text:
        end = 0
        for match in _INLINE_ACTION.finditer(text):
            yield _action(match["text"].strip(), None, text[end : match.start() + 1].strip(" (["))
            end = match.end()


def column_actions(text: str) -> list[ActionText] | None:
    """Read a cell of the action column ("Write to the club: Clerk"); None if it only names the owners."""
    if entries := list(_COLUMN_ENTRY.finditer(text)):
        return [
            ActionText(
                one["text"].strip(), one["owner"].strip(), one["due"].strip(" .") if one["due"] else None, one[0]
            )
            for one in entries
        ]
    if is_nil_value(text):
        return []
    lines = text.split("\n")
    if len(text.split()) <= MAX_OWNER_WORDS or all(map(is_owner, lines)):
        return None
    return [_action(line, None, "") for line in lines]


def is_owner(text: str) -> bool:
    """Whether a text only names people or posts: "Clerk", "Ann Ash/BE"."""
    return len(text.split()) <= MAX_OWNER_WORDS and _NAMES_ONLY.fullmatch(text) is not None


def column_owners(text: str) -> str | None:
    """Return the owners in a cell of the action column; None if it only gives a status such as "Ongoing"."""
    owners = (line for line in dict.fromkeys(text.split("\n")) if not _STATUS.fullmatch(line.strip(" .")))
    return ", ".join(owners) or None


def _action(text: str, owner: str | None, preceding: str) -> ActionText:
    """Parse the text after "Action:". If it is only names, the task is the `preceding` text."""
    if owner is None and (bracket := _OWNER_LAST.search(text)):
        text, owner = text[: bracket.start()], bracket["owner"]
    due = _DUE.search(text)
    if owner is None and (subject := _OWNER_FIRST.match(text)):
        owner = subject["owner"].strip()
    elif owner is None and is_owner(text):
        owner, text = text.strip(" ."), preceding or text
    return ActionText(text, owner, due["due"] if due else None, text)
