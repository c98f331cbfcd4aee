"""The words of a table of actions: its headers, its caption and the status of a row."""

from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.owners import OPEN_STATUS
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.text import lower_case_words

MAX_HEADER_CHARS = 40

ColumnKind = Literal["task", "owner", "due", "status", "other_table"]
"""What a column holds. `other_table` is a column that only a table of payments or risks, or a rated plan, has."""

_ACTIONS = r"""
    (?:(?:agreed|new|key|further|follow[\s-]up)\s)? action(?:s|\(s\))?
    (?:\s(?:points?|items?|required|needed|agreed|arising|to\stake|to\sbe\staken))?"""
_ACTION_BY = r"actions?\s(?:by|for|owner)(?:\swhom?)? | by\swhom? | owner(?:s|\(s\))? | responsib\w+"
_AND = r"\s?(?:and|&|/|,)\s?"
_DUE = r"(?:by\s)?when | due(?:\s(?:date|by))? | date\sdue | deadline | timescales? | (?:target|completion)\sdate"
_PERSON = rf"(?:person|officer|member|{ANY_CLLR})"
_HEADER = regex.compile(
    rf"""
      (?P<task> (?:{_ACTIONS}|tasks?) (?:\s(?:details|description)|{_AND}(?:{_DUE}))? | what | to\sdo
              | (?:details|description)\sof\sactions? )
    | (?P<owner> {_ACTION_BY} | who(?:\sby|{_AND}when)? | by | (?:assigned|allocated)\sto
               | lead(?:\s{_PERSON})? | {_PERSON}\sresponsible | responsible\s\w+ )
    | (?P<due> {_DUE} )
    | (?P<status> (?:status|updates?|progress|outcome|completed?)\b.* )
    | (?P<other_table> .*(?:£|\b(?:amount|cost|total|rag|risks?|hazards?)\b).* )""",
    regex.IX,
)
_ONLY_ACTIONS = regex.compile(  # "Action by", "Action / Who"
    rf"(?: {_ACTIONS} | {_ACTION_BY} | gweithredu ) (?: {_AND} (?:who|owner|date|{_DUE}) )?", regex.IX
)
_ACTION_WORDS = frozenset(("action", "actions"))
_OTHER_CONTENTS = frozenset(
    """comment comments decision decisions details discussion notes outcome outcomes recommendations resolution
    resolutions status summary taken update updates""".split()
)
_HEADER_WORDS = _ACTION_WORDS.union(
    _OTHER_CONTENTS,
    """agreed and any arising be by date dates deadline deadlines due follow for further item items key list log needed
    new next or owner owners plan point points required responsibility responsible s steps timescale timescales to up
    when who whom with""".split(),
)
_EARLIER_ACTIONS = regex.compile(
    r"""
      \b(?:from|of|at)\s(?:the\s)?(?:last|previous|prior)\s(?:meeting|minutes|month)   # Actions from the last meeting
    | \b(?:review\sof|update\son|progress\son|previous)\s(?:the\s)?actions?\b          # Review of actions
    """,
    regex.IX,
)
_SUMMARY_HEADING = regex.compile(
    r"""
      (?:summary|list) \s of \s (?:\w+\s)? action(?:s|\spoints)   # "Summary of outstanding actions"
    | actions? \s (?:(?:points?|list)\s)? (?:summary|list|log)     # "Action List Summary", "Action log"
    | actions \s for \s follow[\s-]up (?:\s\w+){0,4}               # "Actions for follow-up at next meeting"
    """,
    regex.IX,
)
_CARRIED_FORWARD = regex.compile(r"(?i)\b(?:brought|carried)\sforward\b|\boutstanding\b")
_STARTS_OPEN = regex.compile(rf"(?:still\s)?(?:{OPEN_STATUS})\b", regex.IX)
_CLOSED = regex.compile(
    rf"""
      ^(?:action\s)? (?:completed?|done|{regex.any_of(GRADES)}) \b  # Done 4 June
    | \b(?:action\sclosed|actioned)\b | [.–-]\s(?:completed?|done|closed)\W*$  # In hand. Action closed
    """,
    regex.IX,
)
_REPORTS_DEED = regex.compile(  # "Emailed 4 June", "Letter sent", "Bin has been fixed"
    r"(?:\p{L}++\s){0,2}? (?:(?:has|have)\sbeen\s)? (?:\p{L}{3,}ed|sent|paid) \b", regex.IX
)
_STILL_TO_COME = regex.compile(
    rf"\b(?:{OPEN_STATUS} | await\w* | to\sbe | will | not? | deferred | delayed | postponed | started )\b", regex.IX
)


def column_kind(header: str) -> ColumnKind | None:
    """Classify a header of a table that may list actions."""
    match = _HEADER.fullmatch(_plain(header)) if len(header) <= MAX_HEADER_CHARS else None
    return match.lastgroup if match else None  # type: ignore[return-value]


def heads_actions(header: str) -> bool:
    """Whether a header is that of a column which holds only actions: "Action by:", "Actions agreed"."""
    return _ONLY_ACTIONS.fullmatch(_plain(header)) is not None


def names_actions(header: str) -> bool:
    """Whether a header names actions, perhaps among other things: "Decisions and Actions", but not "No action"."""
    words = set(lower_case_words(header)) if len(header) <= MAX_HEADER_CHARS else set()
    return words <= _HEADER_WORDS and not words.isdisjoint(_ACTION_WORDS)


def names_other_contents(header: str) -> bool:
    """Whether a column of actions is for other text too: "Decisions and Actions", "Notes / Actions"."""
    return not (heads_actions(header) or _OTHER_CONTENTS.isdisjoint(lower_case_words(header)))


def reviews_earlier_actions(title: str) -> bool:
    """Whether a title is about what an earlier meeting assigned, and does not say that it is still to be done."""
    return _EARLIER_ACTIONS.search(title) is not None and _CARRIED_FORWARD.search(title) is None


def heads_summary_of_actions(text: str) -> bool:
    """Whether a line is the heading of the actions of a whole meeting. A bare "Actions" may be for one minute."""
    return _SUMMARY_HEADING.fullmatch(text.strip(" :")) is not None


def is_about_actions(title: str) -> bool:
    """Whether the title of an item shows that a list of actions is its own business: "Review of actions"."""
    words = set(lower_case_words(title))
    return "arising" in words or not words.isdisjoint(_ACTION_WORDS)


def is_still_open(status: str) -> bool:
    """Whether the status of an action says that it is still to be done: "Ongoing - no reply yet"."""
    return _STARTS_OPEN.match(status) is not None


def is_closed(status: str) -> bool:
    """Whether the status of an action says that it is done, or rates it as in a plan: "Letter sent", "Red"."""
    if _CLOSED.search(status) is not None:
        return True
    return _REPORTS_DEED.match(status) is not None and _STILL_TO_COME.search(status) is None


def _plain(header: str) -> str:
    return " ".join(header.split()).strip(" :?.")
