"""The plain text of a record, put together from its fields."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from agendaparse.models.report import Part, Report

OPENING_CHARS = 40  # with its heading, these identify an implication. Further on, the labels of its lists may differ


def with_number(number: str | None, text: str | None) -> str:
    """A heading or a paragraph after its printed number, if it has one: "2.1 The pier leaks"."""
    return " ".join(filter(None, (number, text)))


def report_passages(report: Report) -> Iterator[str]:
    """Yield the prose of a report. A summary, reason or implication that is also in its body comes once, there."""
    body = [passage for part in report.content for passage in _part_passages(part) if passage]
    printed = _letters("".join(body))

    def unless_in_body(*texts: str | None) -> Iterator[str]:
        return (text for text in texts if text and _letters(text) not in printed)

    yield from unless_in_body(report.executive_summary)
    yield from (recommendation.full_text for recommendation in report.recommendations)
    yield from unless_in_body(report.reason_for_recommendation, report.decision)
    yield from body
    for implication in report.implications:
        opening = implication.kind + implication.text[:OPENING_CHARS]
        if _letters(opening) not in printed:
            yield f"{implication.kind}\n{implication.text}"


def _part_passages(part: Part) -> Iterator[str]:
    yield with_number(part.number, part.heading)
    for paragraph in part.paragraphs:
        lines = [with_number(paragraph.number, paragraph.text), *(f"• {bullet}" for bullet in paragraph.bullets)]
        yield "\n".join(filter(None, lines))


def _letters(text: str) -> str:
    """Only the letters of a text, because a field lacks the paragraph numbers that the body has."""
    return "".join(filter(str.isalpha, text))
