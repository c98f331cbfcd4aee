"""Find the implications of a report, under headings or in a table, and the answers of its equality form."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import takewhile

from agendaparse.document import Block, Cell, Table
from agendaparse.document.texts import sources_of
from agendaparse.extractors.reports.flow_blocks import is_numbered, rows_of, run_in_topic
from agendaparse.extractors.reports.grids import MIN_PROSE_WORDS, lists_implications
from agendaparse.extractors.reports.list_tables import is_styled_as_header
from agendaparse.extractors.reports.paragraphs import running_text_of
from agendaparse.extractors.reports.sections import ReportSection
from agendaparse.extractors.reports.structure import EqualityRow, LabelledText
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.headings import is_implication_kind, names_topic, tidy_heading
from agendaparse.grammar.reports.title_lines import line_kind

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


def find_implications(sections: Sequence[ReportSection]) -> list[LabelledText]:
    """Return every implication in printed order, labelled with its heading."""
    found: list[LabelledText] = []
    for index, section in enumerate(sections):
        listed = _from_tables(section)
        if section.kind in ("implications", "implication"):
            listed.extend(_from_paragraphs(section))
        found.extend(listed)
        if listed or not is_implication(sections, index):
            continue
        own = (section, *_subsections(sections, index))
        blocks = [block for one in own for block in (one.heading, *one.blocks) if block]
        text = running_text_of(blocks[1:] if section.heading else blocks)
        text = text or " ".join(item.text for item in section.items if isinstance(item, Table))
        found.append(LabelledText(tidy_heading(section.title or ""), text, sources_of(blocks)))
    return found


def is_implication(sections: Sequence[ReportSection], index: int) -> bool:
    """Whether a section is one implication, by its own heading or by the headings around it."""
    section = sections[index]
    if section.title is None or (not section.items and not _subsections(sections, index)):
        return False
    if not section.blocks and any(isinstance(item, Table) and lists_implications(item) for item in section.items):
        return False  # each row of its table is one
    before, after = (_is_sibling_implication(sections, i, section.level) for i in (index - 1, index + 1))
    if section.kind == "topic":  # "Risk management" is one only among others
        return section.grouped or before or after
    if section.kind != "body" or section.run_in:
        return section.kind == "implication"
    if section.grouped:
        return not _is_part_of_parent(section)
    return before and names_topic(section.title) and (after or is_implication_kind(section.title))


def _is_part_of_parent(section: ReportSection) -> bool:
    """Whether a subsection only divides one implication: "Capital" under "Financial"."""
    if section.kind != "body" or section.run_in or section.parent is None:
        return False
    if not section.grouped:
        return True
    # Each heading directly under the group is an implication, and so is each officer's advice, however it is styled.
    return section.parent.grouped and line_kind(section.title or "") != "post"


def _is_sibling_implication(sections: Sequence[ReportSection], index: int, level: int) -> bool:
    exists = 0 <= index < len(sections)
    return exists and sections[index].kind in ("implication", "topic") and sections[index].level == level


def _subsections(sections: Sequence[ReportSection], index: int) -> list[ReportSection]:
    """The sections at a lower level under one, up to the first that is an implication itself."""
    own, following = sections[index], sections[index + 1 :]
    under = list(takewhile(lambda section: section.level > own.level and _is_part_of_parent(section), following))
    numbered = any(map(is_numbered, own.blocks))
    while under and numbered and not any(map(is_numbered, under[-1].blocks)):
        under.pop()  # unnumbered text after numbered paragraphs is the end matter of the report
    return under


@dataclass
class _ImplicationDraft:
    """The kind of one implication, with the texts and blocks collected for it so far."""

    kind: str
    texts: list[str]
    blocks: list[Block]


def _from_paragraphs(section: ReportSection) -> list[LabelledText]:
    """Paragraphs that start with the kind of implication, or have it to their left: "8.1 Financial: none".

    At least two must name a usual kind, or one with more than a yes or no if the heading announces implications.
    """
    drafts: list[_ImplicationDraft] = []
    usual_kinds = 0
    in_list = section.kind == "implications"
    for row in rows_of(section.blocks):
        if row[0].field_label is not None:  # a field of a form, which stays in the body
            continue
        first, beside = row[0], " ".join(block.full_text for block in row[1:])
        in_cell = first.position.grid is not None and first.word_count <= MIN_PROSE_WORDS
        split = (first.text, beside) if beside or in_cell else run_in_topic(first)
        listed = in_list and is_numbered(first)
        if (
            split is not None
            and is_implication_kind(split[0])
            and (beside or in_cell or is_numbered(first) or (in_list and first.bullet))
        ):
            usual_kinds += 1
        elif listed and (other := _TOPIC_BEFORE.match(first.text)):  # an unusual kind: "3.4 Gaelic - none"
            split = (other["topic"], other["text"])
        elif drafts and in_cell and first.text.endswith("?"):  # a question about the kind above, with its answer
            drafts[-1].texts.append(f"{first.text} {beside}".strip())
            drafts[-1].blocks.extend(row)
            continue
        elif split is None or not (first.text.endswith(":") if beside else listed):
            continue
        drafts.append(_ImplicationDraft(tidy_heading(split[0]), [split[1]] if split[1] else [], row))
    is_explained = any(not _RELEVANT.fullmatch(text) for one in drafts for text in one.texts)
    if usual_kinds < (1 if in_list and is_explained else 2):
        return []
    return [LabelledText(one.kind, " ".join(one.texts), sources_of(one.blocks)) for one in drafts if one.texts]


def _from_tables(section: ReportSection) -> list[LabelledText]:
    tables = (item for item in section.items if isinstance(item, Table) and lists_implications(item))
    return [implication for table in tables for implication in _table_rows(table)]


def _table_rows(table: Table) -> list[LabelledText]:
    """One implication for each row, without the columns that say whether it is relevant and who signed it off."""
    sign_off = {cell.column for cells in table.rows[:2] for cell in cells if _SIGNED_OFF.fullmatch(cell.text)}
    found: list[LabelledText] = []
    for row in table.rows:
        cells = [cell for cell in row if cell.text and cell.column not in sign_off]
        if len(cells) < 2 or cells[0].column != 0 or is_styled_as_header(cells):
            continue
        if not any(_HEADER.fullmatch(cell.text) for cell in cells[1:]):
            text = " ".join(cell.text for cell in cells[1:] if not _RELEVANT.fullmatch(cell.text))
            found.append(LabelledText(tidy_heading(cells[0].text), text or cells[1].text, cells))
    return found


def is_equality_form(table: Table) -> bool:
    """Whether a table asks and answers the questions of the equality duty."""
    return _equality_columns(table) is not None


def equality_rows(items: Sequence[Block | Table]) -> list[EqualityRow]:
    """Return the answers of the equality form, which may continue in a table without a header on the next page."""
    found: list[EqualityRow] = []
    columns: _Columns | None = None
    width = 0
    for item in items:
        if not isinstance(item, Table):
            columns = None
            continue
        columns = _equality_columns(item) or (columns if item.width == width else None)
        width = item.width
        if columns is not None:
            for cells in item.rows:
                _add_row(cells, columns, found)
    return found


def _equality_columns(table: Table) -> _Columns | None:
    """The columns of question, answer and explanation, from the header row."""
    for cells in table.rows[:3]:
        question, answer, explanation = (
            next((range(c.column, c.column + c.colspan) for c in cells if pattern.fullmatch(c.text)), range(0))
            for pattern in (_QUESTION, _ANSWER, _EXPLANATION)
        )
        if question and answer:
            return question, answer, explanation
    return None


def _add_row(cells: Sequence[Cell], columns: _Columns, found: list[EqualityRow]) -> None:
    question, answer, explanation = (
        " ".join(cell.text for cell in cells if cell.column in span and cell.text) or None for span in columns
    )
    if question and _QUESTION.fullmatch(question) and answer and _ANSWER.fullmatch(answer):
        return
    text = _LABEL.sub("", question, count=1) if question else ""
    answered = answer is not None or explanation is not None
    if text and (answered or all(cell.colspan <= len(columns[0]) for cell in cells)):
        found.append(EqualityRow(text, answer, explanation, cells))
    elif not text and found and answered:  # the second half of a row that a page break cut
        last = found[-1]
        joined = " ".join(filter(None, (last.explanation, explanation))) or None
        found[-1] = EqualityRow(last.question, last.answer or answer, joined, [*last.sources, *cells])
