"""Recognise a number or label that is alone on its line, and join it to a text that is directly below it."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import is_cross_reference, needs_next_word
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.reports.labels import label_field

NUMBER = regex.compile(r"\(?(?:\d{1,3}(?:\.\d{1,3}){0,3}|\p{L}|[ivx]{1,5})[.)]?|[•▪●◦o]")
FIELD_LABEL = regex.compile(r"\p{Lu}[^:.]{1,40}:")
MIN_LONE_LABELS = 2  # in a text that lost its layout

_TAKES_NUMBER = regex.compile(r"\b(?:item|number of|the public)\b|\b(?:for|favour|against|abst\w+):", regex.IGNORECASE)


def is_lone_label(line: str) -> bool:
    """Whether a line is only a number, a bullet or the label of a field."""
    return NUMBER.fullmatch(line) is not None or FIELD_LABEL.fullmatch(line) is not None


def is_number_of(label: str, line: str) -> bool:
    """Whether a line is the number of an item or a count, under its label: "Against:", then "2"."""
    return line.isdecimal() and FIELD_LABEL.fullmatch(label) is not None and _TAKES_NUMBER.search(label) is not None


def with_labels_joined(text: str) -> str:
    """A text with each lone number before the line below it. PyMuPDF starts a new line at the gap between them."""
    lines = text.replace("\f", "\f\n").split("\n")
    texts = ["", *(line.strip(" \xa0") for line in lines), ""]
    counts = _rows_of_counts(texts[1:-1])
    lone = {
        row: texts[row + 1]
        for row in range(len(lines))
        if row + 1 in counts or (row not in counts and _labels_next_line(*texts[row : row + 3]))
    }
    if len(lone) < MIN_LONE_LABELS:
        return text
    bare = {int(label) for label in lone.values() if label.isdecimal()}
    joined = set()
    for row, label in lone.items():
        if not label.isdecimal() or bare & {int(label) - 1, int(label) + 1}:  # otherwise it may be a quantity
            lines[row + 1] = f"{label} {lines[row + 1].lstrip()}"
            joined.add(row)
    return "\n".join(line for row, line in enumerate(lines) if row not in joined).replace("\f\n", "\f")


def _rows_of_counts(lines: Sequence[str]) -> set[int]:
    """The rows whose number belongs to the label above, unless that is an item's title: "3", "Ask the public:"."""
    rows: set[int] = set()
    for row, (label, line) in enumerate(pairwise(lines), 1):
        if is_number_of(label, line) and (row < 2 or row - 2 in rows or not NUMBER.fullmatch(lines[row - 2])):
            rows.add(row)
    return rows


def _labels_next_line(above: str, line: str, below: str) -> bool:
    if not below or "\f" in below or not is_lone_label(line) or NUMBER.fullmatch(below) or NUMBER.fullmatch(above):
        return False
    if line.isdecimal() and above.endswith("\f"):  # the number of the page
        return False
    if line.endswith(":"):
        return label_field(line[:-1]) == "title" and ":" not in below
    if parse_label(f"{line}  {below}") is None or (line.isdecimal() and parse_label(below)):
        return False
    return not (is_cross_reference(above, "") or (needs_next_word(above) and not above.endswith((" and", " or"))))
