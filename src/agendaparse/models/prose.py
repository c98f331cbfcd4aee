"""The plain text of a record, put together from its fields."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import filterfalse
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from agendaparse.models.minutes import MinuteItem
    from agendaparse.models.report import Implication, Part, Report

OPENING_CHARS = 40  # with its heading, these identify an implication. Further on, the labels of its lists may differ
NAMING_CHARS = 60  # of a title by which a message names a minute
REASON_WORDS = ("reason", "rationale", "justification")


def with_number(number: str | None, text: str | None) -> str:
    """A heading or a paragraph after its printed number, if it has one: "2.1 The pier leaks"."""
    return " ".join(filter(None, (number, text)))


def minute_name(item: MinuteItem) -> str:
    """How a message refers to a minute: "minute 12", or by the start of its title if it has no number or only "a"."""
    if item.number and (any(map(str.isdecimal, item.number)) or not item.title):
        return f"minute {item.number}"
    if not item.title:
        return "a minute without a title"
    title = item.title if len(item.title) <= NAMING_CHARS else f"{item.title[:NAMING_CHARS]}…"
    return f"the minute “{title}”"


def report_passages(report: Report) -> Iterator[str]:
    """Yield the prose of a report. A summary, reason or implication that is also in its body comes once, there."""
    report = without_repeats(report)
    if report.executive_summary:
        yield f"Summary\n{report.executive_summary}"
    for recommendation in report.recommendations:
        heading = f"Recommendation to {recommendation.to}" if recommendation.to else "Recommendation"
        yield f"{heading}\n{recommendation.full_text}"
    if report.reason_for_recommendation:
        yield f"Reason\n{report.reason_for_recommendation}"
    if report.decision:
        yield f"Decision\n{report.decision}"
    yield from filter(None, _body_passages(report))
    for implication in report.implications:
        yield f"{implication.kind}\n{implication.text}"


def without_repeats(report: Report) -> Report:
    """A copy of a report without the summary, reason, decision and implications that its body has too.

    Both the heading and the words must be there. "Finance Summary" is not the summary, and "None." may be anywhere.
    """
    body = _letters("".join(_body_passages(report)))
    headings = [_letters(part.heading) for part in report.content if part.heading]

    def unless_in_body(text: str | None, *heading_words: str) -> str | None:
        has_heading = any(word in heading for heading in headings for word in heading_words)
        return None if text and has_heading and _letters(text) in body else text

    def is_in_body(implication: Implication) -> bool:
        heading = _letters(implication.kind)
        return heading in headings and heading + _letters(implication.text[:OPENING_CHARS]) in body

    fields = {
        "executive_summary": unless_in_body(report.executive_summary, "summary"),
        "reason_for_recommendation": unless_in_body(report.reason_for_recommendation, *REASON_WORDS),
        "decision": unless_in_body(report.decision, "decision"),
        "implications": tuple(filterfalse(is_in_body, report.implications)),
    }
    return report.model_copy(update=fields)


def _body_passages(report: Report) -> Iterator[str]:
    for part in report.content:
        yield from _part_passages(part)


def _part_passages(part: Part) -> Iterator[str]:
    yield with_number(part.number, part.heading)
    for paragraph in part.paragraphs:
        lines = [with_number(paragraph.number, paragraph.text), *(f"• {bullet}" for bullet in paragraph.bullets)]
        yield "\n".join(filter(None, lines))


def _letters(text: str) -> str:
    """Only the letters of a text, because a field lacks the paragraph numbers that the body has."""
    return "".join(filter(str.isalpha, text.casefold()))
