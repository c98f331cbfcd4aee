"""Keep the `header` of a report, which has its title block by label, in agreement with the corrected fields."""

import datetime as dt
import re
from collections.abc import Mapping
from typing import Any, Final

from agendaparse.corrections.full_text.misreadings import is_printed
from agendaparse.grammar.dates import find_dates, parse_date
from agendaparse.grammar.reports.labels import field_of_label

_PLAIN_ANSWER: Final = re.compile(r"(?:yes|no)\b(?!\W*(?:yes|no)\b)", re.IGNORECASE)  # not the choice "Yes / No"


def corrected_entries(header: Mapping[str, str], name: str, read: Any, value: Any) -> dict[str, str]:
    """The new text of each entry that a corrected field was read from, by its label.

    There are none if the header has the new value: the parser then chose the wrong entry, or too much of it.
    """
    if name == "key_decision" and isinstance(value, bool):
        return _with_answer(header, "Yes" if value else "No")
    if not (read and value and isinstance(read, str) and isinstance(value, str)):
        return {}
    if name == "date":
        return _with_date(header, parse_date(read), parse_date(value))
    sources = [label for label, text in header.items() if read in text]
    labels = [label for label in sources if field_of_label(label) == name]
    labels = labels or [label for label in sources if header[label] == read][:1]
    labels = labels or [label for label in sources if len(sources) == 1 and field_of_label(label) == "other"]
    if value in header.values() or any(is_printed(value, [header[label]]) for label in labels):
        return {}
    return {label: header[label].replace(read, value, 1) for label in labels}


def plain_answer(text: str) -> str | None:
    """The "Yes" or "No" that an entry starts with."""
    match = _PLAIN_ANSWER.match(text)
    return match[0] if match else None


def _with_answer(header: Mapping[str, str], answer: str) -> dict[str, str]:
    """A reason or a number after the answer stays."""
    entries = {}
    for label, text in header.items():
        printed = plain_answer(text)
        if field_of_label(label) == "key_decision" and (printed or "").casefold() != answer.casefold():
            entries[label] = answer + text.removeprefix(printed) if printed else answer
    answered = {label: text for label, text in entries.items() if plain_answer(header[label])}
    return dict(list((answered or entries).items())[:1])  # another may have the decision's number, or the reason


def _with_date(header: Mapping[str, str], read: dt.date | None, value: dt.date | None) -> dict[str, str]:
    dates = [(label, found) for label, text in header.items() for found in find_dates(text)]
    sources = [(label, found) for label, found in dates if found.date == read]
    if value is None or not sources or any(found.date == value for _, found in dates):
        return {}
    label, found = next((source for source in sources if field_of_label(source[0]) == "date"), sources[0])
    text = header[label]
    return {label: f"{text[: found.start]}{value.day} {value:%B %Y}{text[found.end :]}"}
