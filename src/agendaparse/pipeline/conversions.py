"""Split the committee, date and venue of a meeting, which converters to Markdown, HTML or plain text run together."""

from dataclasses import replace

from agendaparse.document import Item, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates, find_times
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.titles import CLLR

MAX_WORDS = 40  # in the heading of a paper
MAX_TIME_GAP_CHARS = 5  # between a date and its time: ", at "

_BEFORE_CAPITAL = regex.compile(r"\s+(?=\p{Lu})")
_COUNCILLORS = regex.compile(rf"(?<= ){CLLR}\b.*")
_BEFORE_LABEL = regex.compile(r"(?<=[\p{L}\d]) (?=\p{Lu}\p{Ll}+(?: (?:for|by|on|of|date))?: )")  # " Despatched: "


def split_merged_lines(item: Item) -> list[Item]:
    """The printed lines of a block that announces a meeting and is not a sentence; any other item unchanged."""
    if isinstance(item, Table) or item.label is not None or item.struck or item.heads_meeting_row:
        return [item]
    text = item.text
    if text.endswith(".") or len(text.split()) > MAX_WORDS:
        return [item]
    lines = _committee_and_members(text) or _around_date(text)
    return [replace(item, text=line.strip(), lead="", bold_spans=()) for line in lines if line] or [item]


def _committee_and_members(text: str) -> list[str]:
    members = _COUNCILLORS.search(text)
    return [text[: members.start()], members.group()] if members and is_committee(text[: members.start()]) else []


def _around_date(text: str) -> list[str]:
    """The committee, the date with its time, the venue and any labels; empty unless the text has that form."""
    dates = find_dates(text)
    if not dates:
        return []
    start, end = dates[0].start, dates[0].end
    end = next((time.end for time in find_times(text) if 0 <= time.start - end <= MAX_TIME_GAP_CHARS), end)
    before, after = text[:start].rstrip(), _BEFORE_CAPITAL.match(text, end)
    if after is None or ":" in before or (before and not before.split()[-1][0].isupper()):  # "Date:", "held on", a dash
        return []
    return [before, text[start:end], *_BEFORE_LABEL.split(text[after.end() :])]
