"""Lines that a converter ran together: the body, date and place of a meeting, labels with their values."""

from __future__ import annotations

from dataclasses import replace

from agendaparse.document import Item, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates, find_times
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.titles import CLLR

MAX_WORDS = 40  # of lines that stand over a paper

_OPENS = regex.compile(r"\s+(?=\p{Lu})")
_COUNCILLORS = regex.compile(rf"(?<= ){CLLR}\b.*")
_LABEL = regex.compile(r"(?<=[\p{L}\d]) (?=\p{Lu}\p{Ll}+(?: (?:for|by|on|of|date))?: )")


def parted_lines(item: Item) -> list[Item]:
    """The lines that a block was made of, where it tells of a meeting and is no sentence; any other item alone.

    The name of a body, its members, the date and time, and the place each stand on a line of their own, and so does a
    label that follows them ("Despatched:").
    """
    if isinstance(item, Table) or item.label is not None or item.struck or item.text.endswith("."):
        return [item]
    text = item.text
    if len(text.split()) > MAX_WORDS:
        return [item]
    people = _COUNCILLORS.search(text)
    if people is not None and is_committee(text[: people.start()]):
        return [
            replace(item, text=part, lead="", bold_spans=()) for part in (text[: people.start() - 1], people.group())
        ]
    dates = find_dates(text)
    if not dates:
        return [item]
    date = dates[0]
    end = date.end
    times = [time for time in find_times(text) if 0 <= time.start - end < 6]
    if times:
        end = times[0].end
    behind = _OPENS.match(text, end)
    over = text[: date.start].rstrip()
    if behind is None or ":" in over or (over and not over.split()[-1][0].isupper()):  # "Date:", "held on", a dash
        return [item]
    cuts = [over, text[date.start : end], *_LABEL.split(text[behind.end() :])]
    return [replace(item, text=part.strip(), lead="", bold_spans=()) for part in cuts if part]
