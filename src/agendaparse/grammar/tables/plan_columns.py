"""The vocabulary of forward plans and work programmes: titles, column headers, dates and flags."""

import datetime
from collections.abc import Iterable
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTH, find_dates
from agendaparse.grammar.meetings.nouns import COMMITTEE
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.reports.label_words import REPORT_OF
from agendaparse.grammar.tables.columns import HEADER_SPACES, column_role, header_words, without_brackets
from agendaparse.grammar.tables.periods import quarter_of
from agendaparse.grammar.text import contains_any, fold
from agendaparse.grammar.vocabulary import cached

PlanRole = Literal["title", "date", "decision_taker", "lead_officer", "kind", "key", "exempt", "summary", "other"]
"""The role of a column of a register; "other" is a usual one that the model has no field for."""

_TITLE_PREFIX = r"(?:(?:agenda|work|report|review|planned|proposed|key|name of|what is the) )*"
_PATTERNS: tuple[tuple[PlanRole, tuple[str, ...]], ...] = (
    ("other", (
        r"\b(?:reasons?|grounds?|why)\b.*\b(?:key|urgen)",  # Reason for urgency
        r"\bpubli(?:sh|cation)|\bdeadline\b|\breports? due\b|\bdate added\b",  # Report deadline
        r"\b(?:date|when) (?:of )?(?:entry|entered|raised|requested|included|notice|notified|last)\b",  # Date of entry
        r"\b(?:first|last|previously) (?:included|entered|listed|considered|reviewed|reported|seen)\b",  # Last seen
        r"^originally due\b|^decision status$",  # Originally due
        rf"^lead (?:member|{CLLR})|\brequested by\b|\bother committees\b",  # Lead member
    )),
    ("title", (
        # Title and summary
        r"^(?:agenda )?(?:item|report|topic|title|subject)s?(?: title)? ?(?:and|&|/) ?(?!decision\b|date\b)\w",
    )),
    ("key", (
        r"\bkey\b.*\b(?:non|status|reason|y/n|yes)",  # Key or non-key
        r"\bkey decision$|^(?:is it )?key$|^kd$|^penderfyniad allweddol$",  # Key decision
    )),
    ("exempt", (
        r"\bexempt|\bprivate\b|\bconfidential\b|\bclosed\b|\brestrict(?:ed|ions?)\b",  # Open or exempt
        r"\bpart (?:i|1) or\b|\baccess$|^publicity$",  # Part 1 or 2
    )),
    ("decision_taker", (
        r"\bdecision[ -](?:makers?|takers?|making|body|by)\b|^gwneuthurwr",  # Decision maker
        r"\b(?:tak|mak)(?:es?|ing) the decision\b|\b(?:taken|made) by\b",  # To be taken by
        r"^who (?:will |is to )?(?:decide|take|make)",  # Who will decide
        r"^(?:(?:deciding |meeting/)?body|committee|cabinet/officer|meeting type)$",  # Committee
    )),
    ("kind", (
        r"\btype(?: of\b|$)|^kind$|^category$|^(?:nature|status) of\b|\bfor decision/information\b",  # Type of item
    )),
    ("date", (
        r"\b(?:date|month) (?:of|for|when|on which)\b|^date\b|\bdates?$|^dyddiad\b",  # Date of meeting
        r"\bwhen\b.*\bdecision\b|\bdecision (?:due|expected|period|to be taken on)\b",  # Decision due
        r"^(?:meeting|month|cycle|when|timescale)s?$|^(?:next )?due$",  # Month
        rf"^(?:{COMMITTEE.lower()}|scrutiny) meeting$",  # Panel meeting
    )),
    ("lead_officer", (
        r"\b(?:lead|responsible|accountable|originating|report(?:ing)?) (?:officer|author|director)",  # Lead officer
        r"^(?:(?:service )?director|author|lead|officer|owner|presenter|swyddog)\b(?! of\b)",  # Author
        rf"\bcontact\b|^{REPORT_OF}|^head of service$|^further information$",  # Report of
    )),
    ("title", (
        rf"^{_TITLE_PREFIX}(?:title|subject|matter|decision|item|topic|description of|policy/issue)s?\b",  # Agenda item
        rf"^{_TITLE_PREFIX}(?:teitl|eitem|pwnc|penderfyniad)s?\b",  # the same in Welsh
        rf"^{_TITLE_PREFIX}(?:issue|report|business|description)s?(?:$|/| name| for\b)",  # Issue for decision
        r"^agenda$|^(?!(?:lead|standing|portfolio|job) )\w+ (?:items?|topics?|title)$",  # Scrutiny topic
        r"^area (?:of|for) (?:scrutiny|review)$",  # Area for review
    )),
    ("summary", (
        r"\b(?:summary|synopsis|purpose|outcomes?|objectives?|scope|outline|crynodeb|pwrpas)\b",  # Purpose of report
        r"\bwhat (?:is|will|do)\b|\breasons? for\b|^additional information$|^(?:brief|details|role) ",  # Brief details
        r"^(?:what|aims?|details?|focus|comments|notes|reason|rationale|explanation|narrative)$",  # Notes
    )),
    ("other", (
        r"\b(?:wards?|divisions?|member|portfolio)\b|\bscrutiny$",  # Wards affected
        r"\b(?:consult\w*|documents?|background|implications|representations)\b",  # Consultees
        r"^(?:venue|time|invitees|attendees|witnesses|action|progress|format|call[ -]in|standing item|link to .*)$",
    )),
)  # fmt: skip
"""Patterns of headers and labels by role; the first role that has a match decides."""

_KEYWORDS = tuple((role, regex.compile("|".join(patterns))) for role, patterns in _PATTERNS)
_DECISION_TAKER_WORDS = ("decision", "by", "who", "gwneuthurwr", "body", "committee", "cabinet", "meeting")

_PLAN = r"""
      work(?:ing)?[\ -]?(?:plan|programme|program) | blaenraglen | rhaglen\ waith       # Work Programme
    | forward\ (?:work\ )?(?:plan|programme) | (?:business|work)\ planner               # Forward Plan
    | plan\ of\ key\ decisions
    | ^(?:forthcoming|schedule\ of|notice\ of)\ .{0,40}\bkey\ decisions                 # Notice of Key Decisions
"""
_PLAN_NAMED = regex.compile(rf"\b(?:{_PLAN})\b", regex.IX)
_PLAN_TITLE = regex.compile(  # these may also head a minute or a part of a report
    rf"""\b(?: {_PLAN}
        | forward\ (?:agenda|look) | agenda\ plan(?:ner)? | meeting\ planner | cynllun\ gwaith      # Forward Look
        | schedule\ of\ (?:key\ )?decisions | forthcoming\ (?:key\ |executive\ )?decisions
        | notice\ of\ (?:key|forthcoming|intended|intention|executive)\b.{{0,30}}decisions?
        | key\ decisions?\ (?:notice|plan|schedule|document) | executive\ decision\ notice
        | programme\ of\ (?:work|business|meetings\ and\ business)                                  # Programme of Work
        | future\ (?:agenda\ items|meetings\ and\ items|work\ programme|business|items)             # Future Business
    )\b""",
    regex.IX,
)
_ADMINISTRATIVE = regex.compile(
    r"""^(?: audit\ trail | (?:document|version)\ (?:control|history) | version(?:\ (?:no|number))?
           | background\ (?:papers|documents) | held\ at | (?:list\ of\ )?appendices
           | (?:comments|advice)\ (?:sought|included) | date\ (?:final\ report\ )?sent\b.*
           | (?:name\ of\ )?consultee | post\ held | cleared\ by | sign(?:ed)?[\ -]off\b.*
           | (?:\w+\ )?(?:membership|distribution\ list)\b.* | (?:no|number)\ of\ copies
           | (?:committee|reserve|substitute|co-opted)\ members | political\ (?:party|group) | party | attendance
    )$""",
    regex.VERBOSE,
)
_ARRANGEMENT = regex.compile(
    r"""  \b(?:deadlines?|publi(?:sh|cation)\w*|d[ei]spatch\w*|pre-?\ ?meet\w*|reports?\ due)\b    # Report deadline
        | ^(?:venue|location|(?:start\ )?time)\b                                            # Venue""",
    regex.IX,
)
_MONTH = rf"(?i:{MONTH})\.?"
_DATE = rf"(?:\d{{1,2}}(?:st|nd|rd|th)?\s+{_MONTH}\s+(?:20)?\d\d|\d{{1,2}}[./-]\d{{1,2}}[./-](?:20)?\d\d)"
_AS_AT = regex.compile(
    rf"""\b(?<!\b(?:first|agenda|papers?|reports?)\ )(?:                                  # not "agenda published"
          (?:draft\ )?as\ (?:at|of|on) | correct\ (?:at|as\ at|as\ of)                  # as at 3 May 2031
        | (?:last\ |this\ )?(?:updated?|revised|reviewed|amended|published|issued|version|produced|prepared|dated)
          (?:\ on|\ at|\ as\ at)?                                                       # last updated on 3 May 2031
        | (?:update\ published|published\ date|date\ published|publication\ date|date\ of\ publication)(?:\ on)?
        | cyhoeddwyd
    )\s*:?\s*[-–]?\s*(?:\p{{L}}+day,?\s+)?(?P<date>{_DATE})(?P<end>\s*[\])]?\s*\.?$)?""",
    regex.IX,
)
_UNCERTAIN = regex.compile(
    r"""\b (?: not\ before | no\ earlier | between | from           # "Not before 3 May"
             | week\ (?:commencing|beginning) | w/c                 # "w/c 3 May"
             | provisional | tb[cda] | to\ be\ (?:fixed|confirmed)  # "3 May (tbc)"
             | before | by | after | on\ or\ after | or | onwards   # "By 3 May", "3 May onwards"
           ) \b""",
    regex.IX,
)
_WORD = regex.compile(r"\p{L}{2,}")
_SEASON = regex.compile(
    rf"""(?: early\  | mid\  | late\  | end\ of\  )?
         (?: {_MONTH} | spring | summer | autumn | winter | q[1-4] | quarter\ [1-4] )  # "Late spring 2026"
         (?: \s* (?:/|-|–|to|or|and) \s* {_MONTH} )?                                   # "May or June 2026"
         \s+ (?:20) \d\d (?: \s* [/–-] \s* (?:20)? \d\d )?                             # "Q3 2026/27"
         (?: \s* \( .{{2,40}} \) )?                                                    # "May 2026 (provisional)"
    """,
    regex.IX,
)
_ONLY_MONTH = regex.compile(rf"{_MONTH}(?:\s+'?(?:20)?\d\d)?", regex.IGNORECASE)
_KEY_FLAG = regex.compile(r"(?P<no>non[ -]?key|not (?:a )?key)(?: decision)?|key(?: decision)?", regex.IGNORECASE)
_ANSWER = regex.compile(r"(?P<yes>yes|y$|key|ydy|✓|✔|\d$|para)|non|not|no\b|n$|n/a", regex.IGNORECASE)
_BEFORE_REASON = regex.compile(r"(?<=exempt)(?: [-–(]|[:,])", regex.IGNORECASE)
_ACCESS_FLAG = regex.compile(
    r"""  (?:fully\ |wholly\ )?
          (?:exempt|private|closed|confidential|restricted|part\ (?:ii|2|b))\b.{0,30}       # Fully exempt 3
        | (?:open\ ?[/,]\ ?)?part(?:ly|ially)?[\ -](?:exempt|private|confidential)\b.{0,30}  # Part exempt
        | open\ with\ (?:an\ )?exempt\b.{0,30} | parts?\ [i1a]\ (?:and|&)\ (?:part\ )?(?:ii|2|b)  # Parts 1 and 2
        | (?P<open>open|public|non[\ -]?exempt|not\ exempt|unrestricted|part\ (?:i|1|a))\b.{0,12}   # Open""",
    regex.IX,
)


@cached(maxsize=1024)
def plan_role(header: str) -> PlanRole | None:
    """The role of a column or label of a register, or None."""
    if not header or len(header) > 90:
        return None
    words = header_words(header)
    if words.count(" / ") == 1:  # "Eitem / Item"
        return next(filter(None, map(plan_role, words.split(" / "))), None)
    unbracketed = without_brackets(words) or words
    found = (
        next((role for role, pattern in _KEYWORDS if pattern.search(unbracketed)), None)
        if len(unbracketed.split()) <= 12
        else None
    )
    return found or ("other" if column_role(unbracketed) in ("ref", "group", "status") else None)


def is_decision_taker_header(header: str) -> bool:
    """Whether a header's role is "decision_taker". Most headers are ruled out without a pattern."""
    return contains_any(header.lower(), _DECISION_TAKER_WORDS) and plan_role(header) == "decision_taker"


def is_administrative(labels: Iterable[str]) -> bool:
    """Whether headings or headers belong to an audit trail, a list of papers or a membership list.

    "Background papers" alone does not count among headers, because forward plans have such a column too.
    """
    heading, *headers = (HEADER_SPACES.sub(" ", fold(label)).strip() if len(label) <= 60 else "" for label in labels)
    headers = [text for n, text in enumerate(headers) if n == 0 or not text.startswith(("background", "appendices"))]
    return any(_ADMINISTRATIVE.match(text) for text in (heading, *headers))


def names_arrangement(label: str) -> bool:
    """Whether the label of a row introduces each meeting's deadline, time or venue, and not its business."""
    return _ARRANGEMENT.search(label) is not None


def names_plan(text: str) -> bool:
    """Whether a text has a name that only a work programme or forward plan has."""
    return _PLAN_NAMED.search(text) is not None


def is_plan_title(text: str) -> bool:
    """Whether a short text names a work programme or forward plan."""
    return len(text) <= 140 and _PLAN_TITLE.search(text) is not None


def find_as_at(text: str) -> datetime.date | None:
    """The date on which a plan says it was drawn up, updated or published, or None."""
    match = _AS_AT.search(text)
    if match is None:
        return None
    dates = find_dates(match["date"])
    return dates[0].date if dates else None


def strip_as_at(title: str) -> str:
    """A title without its as-at note: "Work Plan 2031/32 (as at 21.11.2031)" is "Work Plan 2031/32"."""
    note = _AS_AT.search(title)
    return (title[: note.start()] if note is not None and note["end"] is not None else title).strip(" -–—:,;([")


def single_date(text: str) -> datetime.date | None:
    """The single date in a text ("Tuesday 5 March 2025, 7pm"); None for ranges and provisional dates."""
    if not text or len(text) > 120:
        return None
    dates = find_dates(text)
    distinct = {found.date for found in dates}
    if len(distinct) != 1 or _UNCERTAIN.search(text[: dates[0].start] + text[dates[0].end :]):
        return None
    return dates[0].date


def is_meeting_date(text: str) -> bool:
    """Whether a text is no more than a date, month or season for a meeting."""
    if not text or len(text) > 60:
        return False
    dates = find_dates(text)
    if dates:
        rest = text[: dates[0].start] + text[dates[-1].end :]
        return len(_WORD.findall(rest)) <= 4
    return is_season(text)


def is_season(text: str) -> bool:
    """Whether a text is only a part of a year: "Autumn 2031", "June 2031"."""
    return _SEASON.fullmatch(text.strip()) is not None


def is_month(text: str) -> bool:
    """Whether a text is the name of a month or quarter ("Sept", "June 31", "Q1"), as over columns of a programme."""
    return _ONLY_MONTH.fullmatch(text.strip()) is not None or quarter_of(text) is not None


def read_key_decision(text: str, *, flag: bool = False) -> bool | None:
    """Whether a cell says key ("Yes", "Key") or not ("No", "Non-key").

    Args:
        text: The cell or line.
        flag: Whether it is a line among others, which must then be only the flag.
    """
    words = text.strip(" .:-–()[]")
    match = _KEY_FLAG.fullmatch(words)
    if match is not None:
        return match["no"] is None
    return None if flag else _answer(words)


def _answer(words: str) -> bool | None:
    """Whether a cell answers yes or gives the ground for it; None if it says neither yes nor no."""
    match = _ANSWER.match(words)
    return match["yes"] is not None if match is not None else None


def read_access(text: str, *, flag: bool = False) -> tuple[bool, bool | None]:
    """Whether a text says who may read or hear an item, and whether it is taken in private.

    Args:
        text: The cell or line.
        flag: Whether it is a line among others, which must then be only the flag.

    Returns:
        Whether it says so; True for exempt, wholly or in part, and False for open.
    """
    words = text.strip(" .:-–()[]")
    match = _ACCESS_FLAG.fullmatch(words)
    if match is None and not flag:  # "Fully exempt - Information relating to any individual"
        match = _ACCESS_FLAG.fullmatch(_BEFORE_REASON.split(words, 1)[0])
    if match is not None:
        return True, match["open"] is None
    answer = None if flag else _answer(words)
    return answer is not None, answer
