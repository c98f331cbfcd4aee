"""The words of a table of actions: its headers, its caption and the status of a row."""

from __future__ import annotations

from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.action_owners import OPEN_STATUS

MAX_HEADER_CHARS = 40

ColumnKind = Literal["task", "owner", "due", "status", "other_table"]
"""What a column holds. `other_table` is a column that only a table of payments or a rated plan has."""

_ACTIONS = r"""
    (?:(?:agreed|new|further|follow[\s-]up)\s)? actions?
    (?:\s(?:points?|items?|required|needed|agreed|arising|to\sbe\staken))?"""
_ACTION_BY = r"actions?\s(?:by|for|owner)(?:\swhom?)? | by\swhom? | owners? | responsib\w+"
_AND = r"\s?(?:and|&|/|,)\s?"
_DECISIONS = r"(?:decisions?|resolutions?|outcomes?)"
_DUE = r"(?:by\s)?when | due(?:\s(?:date|by))? | date\sdue | deadline | timescales? | (?:target|completion)\sdate"
_HEADER = regex.compile(
    rf"""
      (?P<task> {_ACTIONS} | tasks? | what | (?:details|description)\sof\sactions? )
    | (?P<owner> {_ACTION_BY} | who | by | lead(?:\s(?:officer|member|person))? | assigned\sto
               | (?:person|officer|member)\sresponsible | responsible\s\w+ )
    | (?P<due> {_DUE} )
    | (?P<status> (?:status|updates?|progress|outcome|completed?)\b.* )
    | (?P<other_table> .*(?:£|\b(?:amount|cost|total|rag)\b).* )""",
    regex.IX,
)
_COLUMN_BESIDE_MINUTES = regex.compile(
    rf"""
      (?: {_ACTIONS} | {_ACTION_BY} | gweithredu ) (?: {_AND} (?:who|owner|date|{_DUE}) )?    # Action / Who
    | (?P<mixed> {_DECISIONS}{_AND}{_ACTIONS} | {_ACTIONS}{_AND}{_DECISIONS} )               # Decisions and Actions
    """,
    regex.IX,
)
_EARLIER_ACTIONS = regex.compile(
    r"""
      \b(?:from|of|at)\s(?:the\s)?(?:last|previous|prior)\s(?:meeting|minutes|month)   # Actions from the last meeting
    | \b(?:review\sof|update\son|progress\son|previous)\s(?:the\s)?actions?\b          # Review of actions
    """,
    regex.IX,
)
_CARRIED_FORWARD = regex.compile(r"(?i)\b(?:brought|carried)\sforward\b|\boutstanding\b")
_STARTS_OPEN = regex.compile(rf"(?:{OPEN_STATUS}|new|not\s(?:yet|started|done)|no\supdate|agenda\sitem)\b", regex.IX)
_STARTS_CLOSED = regex.compile(r"(?i)(?:action\s)?(?:completed?|done|closed|actioned|red|amber|green)\b")


def column_kind(header: str) -> ColumnKind | None:
    """Classify a header of a table that may list actions."""
    match = _HEADER.fullmatch(_plain(header)) if len(header) <= MAX_HEADER_CHARS else None
    return match.lastgroup if match else None  # type: ignore[return-value]


def heads_actions(header: str) -> bool:
    """Whether a header is that of a column of actions beside the minutes: "Action by:", "Decisions and Actions"."""
    return _COLUMN_BESIDE_MINUTES.fullmatch(_plain(header)) is not None


def heads_decisions_too(header: str) -> bool:
    """Whether a header is like "Decisions and Actions"."""
    match = _COLUMN_BESIDE_MINUTES.fullmatch(_plain(header))
    return match is not None and match["mixed"] is not None


def reviews_earlier_actions(title: str) -> bool:
    """Whether a title is about what an earlier meeting assigned, and does not say that it is still to be done."""
    return _EARLIER_ACTIONS.search(title) is not None and _CARRIED_FORWARD.search(title) is None


def is_still_open(status: str) -> bool:
    """Whether the status of an action says that it is still to be done: "Ongoing - no reply yet"."""
    return _STARTS_OPEN.match(status) is not None


def is_closed(status: str) -> bool:
    """Whether the status of an action says that it is done, or rates it as in a plan: "Done 4 June", "Red"."""
    return _STARTS_CLOSED.match(status) is not None


def _plain(header: str) -> str:
    return " ".join(header.split()).strip(" :?.")
