"""Read the further meetings that a report goes to, which its title block may list in the committee's own cell."""

import datetime as dt
from collections.abc import Iterator, Sequence
from itertools import accumulate

from agendaparse.document.texts import sources_of
from agendaparse.extractors.reports.sections import LabelledValue
from agendaparse.extractors.reports.structure import MeetingText
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee, may_name_body
from agendaparse.grammar.meetings.names import is_generic_body
from agendaparse.grammar.reports.meeting_lines import EDGE_PUNCTUATION, EMPTY_VALUES, bodies_with_dates
from agendaparse.grammar.reports.title_lines import read_decision_maker
from agendaparse.grammar.text import fold


def further_meetings(labels: Sequence[LabelledValue], committee: str | None) -> Iterator[MeetingText]:
    """The meetings under a label such as "Also considered by", and those that are listed below the report's own."""
    for entry in labels:
        if entry.kind == "also_considered_by":
            texts = (text for text in entry.texts if fold(text).strip(EDGE_PUNCTUATION) not in EMPTY_VALUES)
            for text in texts:
                for body, date in bodies_with_dates(text):
                    yield MeetingText(body, date, text, sources_of(entry.blocks))
        elif entry.kind == "committee":
            for body, date in listed_meetings(entry, labels)[1:]:
                if body != committee:
                    yield MeetingText(body, date, body, sources_of(entry.blocks))


def listed_meetings(entry: LabelledValue, labels: Sequence[LabelledValue]) -> list[tuple[str, dt.date | None]]:
    """The meetings in a committee's value that names a body for each of several dates; otherwise none.

    The dates follow their bodies, or are in the same order under a label of their own.
    """
    if len(dated := bodies_with_dates(entry.value)) > 1:
        return dated if all(is_committee(body) for body, _ in dated) else []
    under_labels = (find_dates(other.value) for other in labels if _labels_dates(other))
    dates = [found.date for found in max(under_labels, key=len, default=())]
    bodies = _bodies_in_lines(entry) if len(dates) > 1 else []
    if len(bodies) < 2:
        return []
    if len(dates) == len(bodies):
        return list(zip(bodies, dates, strict=True))
    return [(body, None) for body in bodies]


def _labels_dates(entry: LabelledValue) -> bool:
    """Whether a label may give the dates of meetings. "Dated" does so only if it has several."""
    return entry.kind == "date" or fold(entry.label) == "dated"


def _bodies_in_lines(entry: LabelledValue) -> list[str]:
    """Split a value at each line that starts another body's name: "Audit Committee" above "Council"."""
    words = entry.value.split()
    later_lines = reversed(entry.printed_lines[1:])  # the first may start with the label
    line_starts = sorted(len(words) - count for count in accumulate(len(line.split()) for line in later_lines))
    bodies = []
    start = 0
    for end in (index for index in line_starts if 0 < index < len(words)):
        body = read_decision_maker(" ".join(words[start:end]))
        starts_name = may_name_body(" ".join(words[end:])) and not is_generic_body(words[end])
        if body is not None and is_committee(body) and starts_name:
            bodies.append(body)
            start = end
    return [*bodies, *filter(None, [read_decision_maker(" ".join(words[start:]))])]
