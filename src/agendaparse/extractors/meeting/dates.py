"""Find the date and time of the meeting, and the date on which its agenda was published."""

import datetime as dt
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain

from agendaparse.document import Block
from agendaparse.extractors.common.front_lines import is_before_items
from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.extractors.meeting.statements import FrontStatement, statements_of
from agendaparse.extractors.meeting.years import with_inferred_year
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import LEAP_YEAR, DateText, TimeText, find_dates
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.meetings.minutes_words import NAME_ENDING
from agendaparse.grammar.meetings.times import find_meeting_times, is_preliminary
from agendaparse.grammar.names.parse import parse_standalone_name
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.reports.meeting_lines import is_date_line
from agendaparse.grammar.sentences import last_sentence

MEETING_WORDS = regex.compile(
    r"""
    \b(?:meeting(?!\s+rooms?\b)|meet|met|summons|summoned|held|attend|convened|assembly|notice
        |[cg]yfarfod|[cg]ynhelir|[cg]ynhaliwyd|gynnal)\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
"""Words of a sentence that announces a meeting."""

PUBLISHED = regex.compile(
    rf"""
      \b(?: des?patch(?:ed)? | dis?patch(?:ed)? | publish(?:ed)? | publication | issued? | dated | posted
          | agenda\s+date
          | date\s+of\s+(?:publication|des?patch|dispatch|issue|(?:this\s+)?(?:agenda|notice|summons))   # Date of issue
      )\b (?:\s+(?:date|on|this|the|agenda))* \s*{LABEL_MARK}?\s* (?:on|this|the)? \s*$                    # Dated this
    | \bdyddiad\s+(?:cyhoeddi|anfon)\s*:?\s*$
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
"""Words before the date an agenda was sent out."""

_OTHER_DATE = regex.compile(
    r"""
    \b(?: amended | revised | updated | since | from | act | regulations | effect            # with effect from
        | by | before | after | until | deadline | (?:no\s+)?later\s+than | noon\s+on        # questions by noon on
        | minutes\s+of | (?:meeting|held)\s+on\s+the | last\s+meeting | previous | next\s+meeting
    )\b [^.]{0,40}$
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NEXT = regex.compile(r"\bdates?\s+of\s+(?:the\s+|our\s+)?next\b", regex.IGNORECASE)  # but "The next meeting is on"
_REPLACED = regex.compile(
    r"""
    \b(?: (?:postponed|adjourned|rearranged|rescheduled|deferred|moved|reconvened) \s+ from
        | (?:originally|previously) \s+ (?:scheduled|planned|arranged) \s+ for
        | instead \s+ of
    ) \s+ (?:the\s+)? (?:\p{L}+day,?\s+)? $
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_PREDICATE = regex.compile(r",?\s+(?:was|were|had|having)\b")  # "The minutes of 8 May were taken as read"
_NAMES_BODY = regex.compile(rf"\b(?:{NAME_ENDING}|agenda)\b", regex.IGNORECASE)
_TITLED = regex.compile(
    r"""
    \s* (?:(?:draft|public|open|unconfirmed|approved|the)\s+){0,2} (?:minutes?|notes|decisions|agenda) \s+
    (?:ex\p{L}+\s+)? (?:of|for|from|(?:taken|made)\s+(?:at|by)) \s         # Minutes of the Events Committee 3 June 2031
    (?!.*\b(?:last|previous|will)\b)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_TITLE_IN_PACK = regex.compile(  # before the date of minutes: "Previous Minutes - ", "Appendix A: Minutes of "
    r"(?i)(?:\w+\s\w{1,2}\s?[:–-]\s)?(?:(?:previous|last)\s(?:meeting\s)?)?minutes(?:\sof)?[\s:,(–-]+"
)
_END_TIME = regex.compile(
    r"""\b (?: end(?:s|ing)? | finish\w* | close[sd]? | conclude\w* | until | till     # "The meeting closed at"
             | no \s+ later | register | by | before                                  # "Send your questions by"
           ) \b [^.]{0,25} $""",
    regex.IX,
)
_TIME_LABEL = regex.compile(
    rf"""
    (?:meeting\s+time|time\s+of\s+(?:the\s+)?meeting|start(?:ing)?\s+time|start|time|commencing|commences|amser)
    \s*{LABEL_MARK}*\s*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ONLY_TIME = regex.compile(
    r"(?:(?:commencing|starting|beginning|to\s+commence)\s+)?(?:at|am|@|from)?\s*", regex.IGNORECASE
)
_ONLY_MEETING = regex.compile(  # in lower case, it is the end of a sentence: "closed the" / "meeting at 7.30 pm"
    r"\W*(?=\p{Lu})(?i:(?:(?:the|main|formal|council|committee)\s){0,2}meeting(?:\sat)?)\W*"
)
_DATED = regex.compile(r"(?:signed|dated?|this|day|on|of|the|\s)+", regex.IGNORECASE)
_PUNCTUATION = regex.compile(r"\s*(?:[,;:()]|\s[-–—])\s*")
_HELD = regex.compile(r"(?:\w+\s){0,5}meeting\sof\s[^.]{3,120}\sheld\b", regex.IGNORECASE)
_LEAD_TIME = regex.compile(r"\b(?:held|meets?|start\s*time|commenc\w+|begin\w*|starts?|starting)\b", regex.IGNORECASE)

# The evidence that a date is the meeting's.
OF_MEETING = 5.0  # in a sentence about a meeting
IN_HEADING = 3.0
ON_SHORT_LINE = 2.5
IN_RUNNING_HEAD = 1.0
IN_MERGED_TEXT = 0.5  # with a time and about a meeting, at the start of a very long paragraph

# These are added to the weights above.
WITH_TIME = 2.0
IN_TITLE = 0.5
IN_PROSE = -3.0

NEAR_CHARS = 40  # from a date to a word that it belongs with
TIME_AFTER_CHARS = 60
TIME_SEARCH_BEFORE_CHARS = 160  # around the date, in its statement
TIME_SEARCH_AFTER_CHARS = 110
MAX_LABEL_CHARS = 40
MAX_HEADING_EXTRA_CHARS = 70
MAX_HEADING_WORDS = 25
MAX_SENTENCE_CHARS = 200
MAX_STATEMENT_CHARS = 1500
MAX_MERGED_HEADING_CHARS = 500  # at the start of a longer statement
MAX_EXTRA_CHARS = 8  # beside a date that still counts as alone on its line
MAX_NOTICE_DAYS = 120  # days between an agenda's date and its meeting


@dataclass(slots=True)
class MeetingDate:
    """A candidate for the date of the meeting, with its evidence.

    Attributes:
        date: The date as found.
        line: The line it begins on.
        text: The statement it was found in.
        lines: The lines of that statement.
        weight: Evidence that it is the date of the meeting.
    """

    date: DateText
    line: Block
    text: str
    lines: list[Block]
    weight: float


def find_meeting_dates(front: FrontMatter, properties: Mapping[str, str]) -> list[MeetingDate]:
    """Every date before the items that may be the meeting's, the likeliest first.

    A date without a year is used only if no full date is tied to a meeting, since a letter has its own date.
    """
    found = _weighted_dates(front)
    if found and found[0].weight >= OF_MEETING:
        return found
    if timed := [mention for mention in _of_running_heads(front) if _is_followed_by_time(mention)]:
        return [replace(timed[0], weight=OF_MEETING)]  # the heading is repeated above the list of items
    for mention in _weighted_dates(front, default_year=LEAP_YEAR):
        if mention.date.year_from != "default" or (found and mention.weight < OF_MEETING):
            continue
        date = with_inferred_year(mention.date, front, properties)
        if date is not None:
            return [replace(mention, date=date)]
    return found or list(_of_running_heads(front))


def announced(mentions: list[MeetingDate]) -> MeetingDate | None:
    """The date that a notice announces. Of dates on their own it is the latest, since a letter predates its meeting."""
    if not mentions or mentions[0].weight >= OF_MEETING:
        return mentions[0] if mentions else None
    return max(
        (mention for mention in mentions if mention.weight == mentions[0].weight), key=lambda mention: mention.date.date
    )


def _of_running_heads(front: FrontMatter) -> Iterator[MeetingDate]:
    """The dates in the running head."""
    for line in front.head_lines:
        for date in find_dates(line.text):
            yield MeetingDate(date, line, line.text, [line], IN_RUNNING_HEAD)


def _is_followed_by_time(mention: MeetingDate) -> bool:
    """Whether a date in words has a time after it. A browser's print stamp has both, but in digits."""
    return any(map(str.isalpha, mention.date.raw)) and any(_times_after(mention))


def _weighted_dates(front: FrontMatter, default_year: int | None = None) -> list[MeetingDate]:
    found: list[MeetingDate] = []
    statements = statements_of(front)
    for index, statement in enumerate(statements):
        if not statement.before_items and not front.letter:
            continue
        is_merged = len(statement.text) > MAX_STATEMENT_CHARS  # a whole paper in one paragraph starts with its heading
        text = statement.text[:MAX_MERGED_HEADING_CHARS] if is_merged else statement.text
        for date in find_dates(text, default_year=default_year):
            line = _line_with(statement.lines, date)
            is_heading = _is_meeting_heading(date, statements, index)
            weight = OF_MEETING + WITH_TIME if is_heading else _weight(date, text, line)
            if is_merged and not (_TITLED.match(text) and weight > OF_MEETING and not find_dates(text[: date.start])):
                weight = IN_MERGED_TEXT if weight >= OF_MEETING + WITH_TIME else 0.0
            if index == 0 and _TITLE_IN_PACK.fullmatch(text[: date.start]):
                weight = weight or IN_HEADING
            if weight > 0:
                found.append(MeetingDate(date, line, text, statement.lines, weight))
    return sorted(found, key=lambda mention: -mention.weight)


def _line_with(lines: list[Block], date: DateText) -> Block:
    words = date.raw.split()
    parts = (date.raw, " ".join(words[-2:]), words[0])
    return next((line for part in parts for line in lines if part in line.text), lines[0])


def _is_meeting_heading(date: DateText, statements: Sequence[FrontStatement], index: int) -> bool:
    """Whether a statement is only a date in words, with a time on its line or the next, and no other caption above.

    The date of a letter has no time, so this is as good evidence as a sentence that calls the meeting.
    """
    text = statements[index].text
    if len(text) > MAX_HEADING_EXTRA_CHARS or not any(map(str.isalpha, date.raw)) or not is_date_line(text):
        return False
    above = statements[index - 1].text if index else ""
    if above and not above.endswith(".") and not _NAMES_BODY.search(above):  # "Site visits", "Deadline for questions"
        return False
    below = statements[index + 1].lines[0].text if index + 1 < len(statements) else ""
    return bool(find_meeting_times(text)) or _is_start_time(below)


def _is_start_time(text: str) -> bool:
    """Whether a line is a time and nothing else, apart from a label or a word such as "at"."""
    times = find_meeting_times(text) if len(text) < NEAR_CHARS else []
    rest = text.replace(times[0].raw, "").strip(" .,") if times else None
    return rest is not None and bool(_ONLY_TIME.fullmatch(rest) or _TIME_LABEL.fullmatch(rest))


def _weight(date: DateText, text: str, line: Block) -> float:
    """The evidence that a date in a statement is the meeting's; 0 or less if it is not.

    A date of publication, of the next meeting or from which the meeting was moved has none. A date in a title or in a
    sentence about a meeting has `OF_MEETING`; only elsewhere do words such as "by" or "from" rule it out. Any other
    date is weighed by its position. A time soon after the date adds to the weight, and long prose reduces it.
    """
    before, after = text[: date.start], text[date.end :]
    sentence = last_sentence(before)
    if PUBLISHED.search(before) or _NEXT.search(sentence) or _REPLACED.search(sentence):
        return 0.0
    titled = _TITLED.match(sentence) is not None
    of_meeting = MEETING_WORDS.search(sentence) is not None
    if titled and _PREDICATE.match(after):
        return 0.0
    if not (of_meeting or titled) and _OTHER_DATE.search(sentence):
        return 0.0
    if titled:
        weight = OF_MEETING + IN_TITLE
    elif of_meeting or MEETING_WORDS.search(after[:NEAR_CHARS]):
        weight = OF_MEETING
    else:
        weight = _weight_by_position(date, text, line)
    if weight and find_meeting_times(after[:TIME_AFTER_CHARS]):
        weight += WITH_TIME
    if not of_meeting and len(text.split()) > MAX_HEADING_WORDS:
        weight += IN_PROSE
    return weight


def _weight_by_position(date: DateText, text: str, line: Block) -> float:
    """The weight of a date that no word ties to a meeting."""
    before = text[: date.start].strip()
    if len(text) - len(date.raw) < MAX_HEADING_EXTRA_CHARS or (not before and find_meeting_times(text[date.end :])):
        return OF_MEETING if is_committee(before.rstrip(" -–—,:")) else IN_HEADING
    return ON_SHORT_LINE if len(line.text) - len(date.raw) < NEAR_CHARS else 0.0


def time_of(
    front: FrontMatter, mentions: list[MeetingDate], chosen: MeetingDate | None
) -> tuple[TimeText, Block] | None:
    """The start time of the meeting, and its line."""
    same_date = [mention for mention in mentions if chosen is not None and mention.date.date == chosen.date.date]
    preliminary = None  # if no other time is printed, the briefing or visit is the meeting
    for time, line in chain(_times_with_date(same_date), _labelled_times(front), _other_times(front, same_date)):
        if not is_preliminary(time, line.text):
            return time, line
        preliminary = preliminary or (time, line)
    return preliminary


def _times_with_date(mentions: list[MeetingDate]) -> Iterator[tuple[TimeText, Block]]:
    for mention in mentions:
        for time in chain(_times_after(mention), _times_before(mention)):
            yield time, next((line for line in mention.lines if time.raw in line.text), mention.line)


def _labelled_times(front: FrontMatter) -> Iterator[tuple[TimeText, Block]]:
    for line in front.before_items:
        label = _TIME_LABEL.match(line.text)
        if label is None:
            continue
        for text, value in front.values_of(line, label.end()):
            yield from ((time, value) for time in find_meeting_times(text) or find_meeting_times(f"at {text}"))


def _other_times(front: FrontMatter, mentions: list[MeetingDate]) -> Iterator[tuple[TimeText, Block]]:
    """Times under the date ("Village Hall at 7.30 pm"), alone on a line, or with a word such as "commencing"."""
    under_date = [below for mention in mentions if (below := front.below(mention.line)) is not None]
    for index, line in enumerate((*under_date, *front.before_items)):
        times = sorted(find_meeting_times(line.text), key=lambda time: is_preliminary(time, line.text))
        if not times or _END_TIME.search(line.text[: times[0].start]):
            continue
        rest = line.text.replace(times[0].raw, "").strip(" .,")
        is_start = _ONLY_TIME.fullmatch(rest) or (len(rest) < MAX_SENTENCE_CHARS and _LEAD_TIME.search(rest))
        if is_start or _ONLY_MEETING.fullmatch(rest) or (index < len(under_date) and len(rest) < TIME_AFTER_CHARS):
            yield times[0], line
    for statement in statements_of(front):  # a sentence that wraps, under the date
        if statement.before_items and _HELD.match(statement.text) and not find_dates(statement.text):
            times = find_meeting_times(statement.text)[:1]
            yield from (
                (time, statement.lines[-1]) for time in times if not _END_TIME.search(statement.text[: time.start])
            )


def _times_after(mention: MeetingDate) -> Iterator[TimeText]:
    year = 4 if mention.text[: mention.date.end][-4:].isdecimal() else 0  # "5 May 2031 19.00"
    rest = mention.text[mention.date.end - year : mention.date.end + TIME_SEARCH_AFTER_CHARS]
    for time in find_meeting_times(rest):
        if not _END_TIME.search(rest[: time.start]):
            yield time


def _times_before(mention: MeetingDate) -> Iterator[TimeText]:
    sentence = last_sentence(mention.text[max(0, mention.date.start - TIME_SEARCH_BEFORE_CHARS) : mention.date.start])
    for time in reversed(find_meeting_times(sentence)):
        if not _END_TIME.search(sentence[: time.start]):
            yield time


def published_on(front: FrontMatter, meeting: dt.date | None) -> tuple[DateText, Block] | None:
    """The date on which the agenda was published, and its line."""
    for line in front.lines:
        for date in find_dates(line.text):
            before = line.text[: date.start]
            if PUBLISHED.search(before):
                return date, line
    for line in front.lines:
        if (
            len(line.text) < MAX_LABEL_CHARS
            and PUBLISHED.search(line.text.rstrip(" :") + " ")
            and not find_dates(line.text)
        ):
            for text, value in front.values_of(line, len(line.text)):
                if dates := find_dates(text):
                    return dates[0], value
    return _unlabelled_date(front, meeting)


def _unlabelled_date(front: FrontMatter, meeting: dt.date | None) -> tuple[DateText, Block] | None:
    """A date on its own line that is not the meeting's: by the signature, or else above the address."""
    for line in (*front.after_items, *front.before_items):
        dates = find_dates(line.text)
        if len(dates) != 1 or dates[0].date == meeting or line.sources[0].label is not None:
            continue
        rest = line.text.replace(dates[0].raw, " ").strip(" .,:-–")
        if len(rest) > MAX_EXTRA_CHARS if is_before_items(line) else not _is_signature(rest):
            continue
        if MEETING_WORDS.search(rest) or _OTHER_DATE.search(rest):
            continue
        if find_meeting_times(rest) or dates[0].year_from != "printed":
            continue
        if meeting is None or front.letter or 0 < (meeting - dates[0].date).days <= MAX_NOTICE_DAYS:
            return dates[0], line
    return None


def _is_signature(text: str) -> bool:
    """Whether the words beside a date only name the signatory: "P Fern, Parish Clerk"."""
    parts = filter(None, _PUNCTUATION.split(text))
    return all(_DATED.fullmatch(part) or parse_standalone_name(part) or is_job_title(part) for part in parts)
