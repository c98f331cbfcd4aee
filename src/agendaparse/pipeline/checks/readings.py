"""Evidence from the labelling stage that another reading of a paper may be the right one."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from typing import TYPE_CHECKING

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.outlines.candidates import HeadingCandidate
from agendaparse.extractors.common.outlines.objections import MIN_JUDGED_HEADINGS
from agendaparse.extractors.common.outlines.series import NEXT_NUMBER, continuity
from agendaparse.grammar.listed import IGNORED_PEOPLE
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.models import Diagnostic, Evidence
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.split import Paper
from agendaparse.utils.readings import Choice, Reading

if TYPE_CHECKING:
    from agendaparse.extractors.minutes.outline import Outline, OutlineItem
    from agendaparse.extractors.reports.title_block.readings import ReportHead

NARROW_MARGIN = 0.5  # a lead in outline score; ten numbered bold headings score about 7
WEAK_SCORE = 0.8  # most outlines that score less are wrong or incomplete
WEAK_UNNUMBERED_SCORE = 1.5  # the same limit for an outline without numbers
MIN_CONFIDENCE = 0.9  # in the headings of minutes; chosen on bodies that were left out of training
MIN_CITED_ERROR = 0.2  # the probability that the decision on a heading is wrong, from which it is cited
MIN_UNHEADED_PARAGRAPHS = 4  # fewer may be the whole of a meeting with one item
HEADINGS_SHOWN = 4
NAMES_SHOWN = 6


def check_minute_headings(outline: Outline, paper: Paper, ctx: Context) -> list[Diagnostic]:
    """Report `items-unreadable` for business without headings, and `outline-uncertain` for a low confidence.

    Uncertainty about sub-items and at most one item is only `info`, because most of the result then holds either way.
    """
    candidates = outline.scores.candidates
    confidence = outline.scores.confidence
    found = sum(candidate.chosen for candidate in candidates)
    unheaded = sum(
        len(item.paragraphs)
        for item in outline.items
        if not (item.sources or item.is_opening) and id(item.body[0]) not in outline.scores.ignored
    )
    if unheaded >= (1 if found else MIN_UNHEADED_PARAGRAPHS):
        message = "No headings were found for most of the business of the minutes, so it is returned as one item."
        return [Diagnostic(code="items-unreadable", message=message, where=ctx.cite_page(paper.first_page))]
    if not found or confidence >= MIN_CONFIDENCE:
        return _check_numbering(outline.items, ctx)
    worst_first = sorted(candidates, key=lambda candidate: -candidate.error_probability)
    cited = [candidate for candidate in worst_first if candidate.error_probability >= MIN_CITED_ERROR]
    uncertain = cited or worst_first[:1]
    main = sum(candidate.block.number is None or not candidate.block.number.depth for candidate in uncertain)
    shown = uncertain[:HEADINGS_SHOWN]
    named = (
        f"{quoted(candidate.block.full_text)} ({'read as an item' if candidate.chosen else 'not read as an item'})"
        for candidate in shown
    )
    return [
        Diagnostic(
            code="outline-uncertain",
            severity="info" if main <= 1 < found else "warning",
            message=f"Some items of the minutes may be missed or false. Least certain: {', '.join(named)}.",
            where=tuple(dict.fromkeys(where for candidate in shown for where in ctx.where(candidate.block.sources))),
            counts={"items": found, "uncertain": len(uncertain)},
        )
    ]


def _check_numbering(items: Sequence[OutlineItem], ctx: Context) -> list[Diagnostic]:
    """Report `outline-uncertain` if most items stand between two consecutive numbers, as subheadings would."""
    numbers = [(index, parse_number(item.number)) for index, item in enumerate(items) if item.number]
    skipped: list[OutlineItem] = []
    for (start, before), (end, after) in pairwise(numbers):
        if continuity(before, after) == NEXT_NUMBER:
            skipped += items[start + 1 : end]
    if 2 * len(skipped) <= len(items):
        return []
    return [
        Diagnostic(
            code="outline-uncertain",
            message=f"{len(skipped)} unnumbered items may be subheadings, because the minute numbers skip them.",
            where=ctx.where(skipped[0].sources),
            counts={"items": len(items), "uncertain": len(skipped)},
        )
    ]


def check_outline(choice: Choice[Sequence[HeadingCandidate]] | None, paper: Paper, ctx: Context) -> list[Diagnostic]:
    """Report `items-unreadable` if no agenda was plausible, and `outline-uncertain` for a weak or narrow win.

    One item more or fewer is only `info`, because most of the result then holds either way.
    """
    if choice is None or not choice.best.value:
        return []
    kind = paper.kind.replace("_", " ")
    best = choice.best
    where = ctx.cite_page(paper.first_page)
    used = len(best.value)
    if best.objection:
        message = f"No items are returned for the {kind}. The best outline was rejected because {best.objection}."
        return [Diagnostic(code="items-unreadable", message=message, where=where)]
    if _is_weak(best):
        message = f"Little shows that the headings found in the {kind} are those of its items."
        return [Diagnostic(code="outline-uncertain", message=message, where=where, counts={"items": used})]
    if choice.runner_up is None or choice.margin is None or choice.margin >= NARROW_MARGIN:
        return []
    other = len(choice.runner_up.value)
    return [
        Diagnostic(
            code="outline-uncertain",
            severity="info" if abs(used - other) == 1 else "warning",
            message=f"{used} items were found in the {kind}, but another outline with {other} is about as likely.",
            where=where,
            counts={"items": used, "alternative": other},
        )
    ]


def _is_weak(outline: Reading[Sequence[HeadingCandidate]]) -> bool:
    """Whether an outline scores too little. The few numbered items of a supplement cannot score more."""
    if outline.score >= WEAK_UNNUMBERED_SCORE:
        return False
    if not any(heading.number for heading in outline.value):
        return True
    return outline.score < WEAK_SCORE and len(outline.value) >= MIN_JUDGED_HEADINGS


def check_title_block(choice: Choice[ReportHead], paper: Paper, ctx: Context) -> list[Diagnostic]:
    """Report `title-block-uncertain` if a reading with other values scored higher.

    A tie is no warning, because the borders and tags behind the reading that was used then decide.
    """
    where = ctx.cite_page(paper.first_page)
    if choice.runner_up is None or choice.margin is None or choice.margin >= 0:
        return []
    values = zip(("title", "committee", "date"), choice.best.value.values, choice.runner_up.value.values, strict=True)
    rivals = [f"{field} “{other}”" for field, used, other in values if other and other != used]
    message = f"Another reading of the report's title block is about as likely, with the {' and '.join(rivals)}."
    return [Diagnostic(code="title-block-uncertain", message=message, where=where)] if rivals else []


def check_attendance(outline: Outline, paper: Paper, ctx: Context) -> list[Diagnostic]:
    """Report names in the attendance lists that belong to no attendee, and lists and statuses that are uncertain."""
    roster = outline.attendance
    listed = tuple(f" {attendee.person.name}" for attendee in roster.entries if " " in attendee.person.name)
    unaccounted = [name for name in roster.unaccounted if name not in roster.rejected and not name.endswith(listed)]
    unaccounted = [name for name in unaccounted if name not in IGNORED_PEOPLE]
    findings = (
        ("attendance-unaccounted", "These words in the attendance list belong to no attendee", "words", unaccounted),
        ("attendance-uncertain", "A list does not appear to be of people and was left out", "words", roster.rejected),
        ("attendance-uncertain", "Another status is about as likely for", "people", roster.disputed),
    )
    return [
        Diagnostic(
            code=code,
            message=f"{finding}: {', '.join(names[:NAMES_SHOWN])}{' …' if len(names) > NAMES_SHOWN else ''}",
            where=_cite_names(names[:NAMES_SHOWN], paper, ctx),
            counts={unit: len(names)},
        )
        for code, finding, unit, names in findings
        if names
    ]


def _cite_names(names: Sequence[str], paper: Paper, ctx: Context) -> Evidence:
    """Cite the first block that prints each name, or else the paper's first page."""
    blocks = (next((block for block in paper.blocks if name in block.text), None) for name in names)
    cited = (where for block in blocks if block is not None for where in ctx.where([block]))
    return tuple(dict.fromkeys(cited)) or ctx.cite_page(paper.first_page)
