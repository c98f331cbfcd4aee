"""What a report says of its consequences: implications under headings or in a table, and the equality form."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Block, Cell, Table
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.report_headings import (
    is_implication_kind,
    names_topic,
    tidy_heading,
)
from agendaparse.models.report import EqualityAnswer, Implication
from agendaparse.roles.report.anatomy import Section
from agendaparse.roles.report.grids import LONG_LINE, lists_implications
from agendaparse.roles.report.lists import is_set_as_head
from agendaparse.roles.report.paragraphs import text_of
from agendaparse.roles.report.pieces import is_numbered, rows_of, run_in_topic

_QUESTION = regex.compile(r"(?:question|equality\s+question|consideration|issue)s?\b.{0,40}", regex.IGNORECASE)
_ANSWER = regex.compile(r"(?:answer|yes\s*/\s*no|response|y\s*/\s*n)\b.{0,20}", regex.IGNORECASE)
_EXPLANATION = regex.compile(
    r"(?:explanation|evidence|comments?|details?|reasons?|justification)\b.{0,60}", regex.IGNORECASE
)
_Columns = tuple[range, range, range]
_HEADER = regex.compile(r"(?:implications?|details?|comments?|consideration)s?", regex.IGNORECASE)
_SIGNED_OFF = regex.compile(
    r"sign(?:ed)?[\s-]*off(?:\s+by)?|approved\s+by|cleared\s+by|officer(?:\s+consulted)?", regex.IGNORECASE
)
_TOPIC_BEFORE = regex.compile(r"(?P<topic>\p{Lu}[^.:]{1,60}?)\s*(?::|\s[-–—]\s)\s*(?P<text>\S.*)", regex.DOTALL)
_RELEVANT = regex.compile(r"y(?:es)?|no?", regex.IGNORECASE)  # in a column of its own, before the details
_LABEL = regex.compile(r"\(?(?:[a-z]|\d{1,2}|[ivx]{1,4})[.)]\s*")


def implications_of(sections: Sequence[Section], ctx: Context) -> tuple[Implication, ...]:
    """Every implication of the report, in printed order."""
    made: list[Implication] = []
    for index, section in enumerate(sections):
        several = _from_tables(section, ctx)
        if section.kind in ("implications", "implication"):
            several.extend(_from_paragraphs(section, ctx))
        made.extend(several)
        if several or not is_implication(section, sections, index):
            continue
        said = [piece for one in (section, *deeper(sections, index)) for piece in (one.heading, *one.pieces) if piece]
        text = text_of(said[1:] if section.heading else said)
        text = text or " ".join(item.text for item in section.items if isinstance(item, Table))
        made.append(Implication(kind=tidy_heading(section.words or ""), text=text, where=ctx.where(sources_of(said))))
    return tuple(made)


def is_implication(section: Section, sections: Sequence[Section], index: int) -> bool:
    """Whether a section is an implication: by its own words, or because it stands under a heading that gathers them."""
    if section.words is None or (not section.items and not deeper(sections, index)):
        return False
    if not section.pieces and any(isinstance(item, Table) and lists_implications(item) for item in section.items):
        return False  # its table names each of them
    before, after = (
        0 <= i < len(sections) and sections[i].kind in ("implication", "topic") and sections[i].level == section.level
        for i in (index - 1, index + 1)
    )
    if section.kind == "topic":  # a bare one, "Risk management", stands beside implications
        return section.grouped or before or after
    if section.kind == "body" and not section.run_in and not section.grouped:
        # "Commercial and Procurement" behind one is such a topic; other words with one among them stand between two
        return before and names_topic(section.words) and (after or is_implication_kind(section.words))
    return section.kind == "implication" or (section.kind == "body" and not section.run_in)


def deeper(sections: Sequence[Section], index: int) -> list[Section]:
    """The sections that stand under this one by their level, up to one that is an implication itself."""
    own, following = sections[index], sections[index + 1 :]
    under = list(takewhile(lambda one: one.level > own.level and one.kind == "body" and not one.run_in, following))
    counted = any(is_numbered(piece) for piece in own.pieces)
    while under and counted and not any(is_numbered(piece) for piece in under[-1].pieces):
        under.pop()  # what ends the report counts no paragraphs
    return under


def _from_paragraphs(section: Section, ctx: Context) -> list[Implication]:
    """Paragraphs that open with the kind of implication, or have it left of them: "8.1 Financial: none"."""
    found: list[tuple[str, list[str], list[Block]]] = []
    known = 0
    for row in rows_of(section.pieces):
        first, rest = row[0], " ".join(piece.whole for piece in row[1:])
        framed = first.seat.grid is not None and first.words <= LONG_LINE
        split = (first.text, rest) if rest or framed else run_in_topic(first)
        other = _TOPIC_BEFORE.match(first.text) if section.kind == "implications" and is_numbered(first) else None
        if split is not None and is_implication_kind(split[0]) and (rest or framed or is_numbered(first)):
            known += 1
        elif other is not None:  # among others that are known: "3.4 Gaelic - none"
            split = (other["topic"], other["text"])
        elif found and framed and first.text[-1:] == "?":  # asked of the kind above it, and answered
            found[-1][1].append(f"{first.text} {rest}".strip())
            found[-1][2].extend(row)
            continue
        elif split is None or not (
            first.text[-1:] == ":" if rest else section.kind == "implications" and is_numbered(first)
        ):
            continue
        found.append((tidy_heading(split[0]), [split[1]] if split[1] else [], row))
    made = [
        Implication(kind=kind, text=" ".join(texts), where=ctx.where(sources_of(pieces)))
        for kind, texts, pieces in found
        if texts
    ]
    return made if known > 1 or (known and section.kind == "implications") else []


def _from_tables(section: Section, ctx: Context) -> list[Implication]:
    made: list[Implication] = []
    for item in section.items:
        if not isinstance(item, Table) or not lists_implications(item):
            continue
        signed = {cell.column for cells in item.rows[:2] for cell in cells if _SIGNED_OFF.fullmatch(cell.text)}
        for cells in item.rows:
            full = [cell for cell in cells if cell.text and cell.column not in signed]
            if len(full) < 2 or full[0].column != 0 or any(_HEADER.fullmatch(cell.text) for cell in full[1:]):
                continue
            if not is_set_as_head(full):
                said = [cell.text for cell in full[1:] if not _RELEVANT.fullmatch(cell.text)]
                text = " ".join(said) or full[1].text
                made.append(Implication(kind=tidy_heading(full[0].text), text=text, where=ctx.where(full)))
    return made


def is_equality_form(table: Table) -> bool:
    """Whether a table asks the questions of the equality duty and answers them."""
    return _columns(table) is not None


def equality_of(items: Sequence[Block | Table], ctx: Context) -> tuple[EqualityAnswer, ...]:
    """The answers of the equality form; a form that goes on over a page end is one."""
    made: list[EqualityAnswer] = []
    columns: _Columns | None = None
    width = 0
    for item in items:
        if not isinstance(item, Table):
            columns = None
            continue
        found = _columns(item)
        if found is not None:
            columns, width = found, item.width
        elif columns is None or item.width != width:
            columns = None
            continue
        for cells in item.rows:
            _answer(cells, columns, made, ctx)
    return tuple(made)


def _columns(table: Table) -> _Columns | None:
    """The columns of question, answer and explanation, from the header row."""
    for cells in table.rows[:3]:
        question, answer, explanation = (
            next((range(c.column, c.column + c.colspan) for c in cells if form.fullmatch(c.text)), range(0))
            for form in (_QUESTION, _ANSWER, _EXPLANATION)
        )
        if question and answer:
            return question, answer, explanation
    return None


def _answer(cells: Sequence[Cell], columns: _Columns, made: list[EqualityAnswer], ctx: Context) -> None:
    question, answer, explanation = (_text(cells, column) for column in columns)
    if question and _QUESTION.fullmatch(question) and answer and _ANSWER.fullmatch(answer):
        return
    text = _LABEL.sub("", question, count=1) if question else ""
    if not text:
        if made and (answer or explanation):  # the second half of a row that the page end cut
            last = made[-1]
            joined = " ".join(t for t in (last.explanation, explanation) if t) or None
            where = tuple(dict.fromkeys((*last.where, *ctx.where(list(cells)))))
            made[-1] = last.model_copy(update={"answer": last.answer or answer, "explanation": joined, "where": where})
        return
    if answer is None and explanation is None and any(cell.colspan > len(columns[0]) for cell in cells):
        return
    made.append(EqualityAnswer(question=text, answer=answer, explanation=explanation, where=ctx.where(list(cells))))


def _text(cells: Sequence[Cell], columns: range) -> str | None:
    """The words of a row in some columns, letters of list items kept apart."""
    texts = [cell.text for cell in cells if cell.column in columns and cell.text]
    return " ".join(texts) or None
