"""Read the questions and answers of the equality form in a report."""

from collections.abc import Sequence
from itertools import dropwhile

from agendaparse.document import Block, Cell, Table
from agendaparse.extractors.reports.structure import EqualityRow
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import parse_label

_QUESTION = regex.compile(r"(?:question|equality\s+question|consideration|issue)s?\b.{0,40}", regex.IGNORECASE)
_ANSWER = regex.compile(r"(?:answer|yes\s*/\s*no|response|y\s*/\s*n)\b.{0,20}", regex.IGNORECASE)
_EXPLANATION = regex.compile(
    r"(?:explanation|evidence|comments?|details?|reasons?|justification)\b.{0,60}", regex.IGNORECASE
)
_Columns = tuple[range, range, range]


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
        continued = columns if item.width == width else None
        columns = _equality_columns(item) or continued
        width = item.width
        if columns is not None:
            for cells in item.rows if continued else dropwhile(_is_caption, item.rows):
                _add_row(cells, columns, found)
    return found


def _is_caption(cells: Sequence[Cell]) -> bool:
    """Whether a row above the header has text in only one cell: "Effects on protected groups: | | "."""
    return sum(bool(cell.text) for cell in cells) < 2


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
    question, answer, explanation = (_text_in(cells, span) for span in columns)
    if _QUESTION.fullmatch(question) and _ANSWER.fullmatch(answer):  # the header
        return
    if (label := parse_label(question)) is not None:
        question = question[label.end :] or question
    is_answered = bool(answer or explanation)
    if question:
        is_banner = not is_answered and any(cell.colspan > len(columns[0]) for cell in cells)
        if not is_banner:
            found.append(EqualityRow(question, answer or None, explanation or None, cells))
    elif found and is_answered:  # the second half of a row that a page break cut
        last = found[-1]
        joined = " ".join(filter(None, (last.explanation, explanation))) or None
        found[-1] = EqualityRow(last.question, last.answer or answer or None, joined, [*last.sources, *cells])


def _text_in(cells: Sequence[Cell], columns: range) -> str:
    return " ".join(cell.text for cell in cells if cell.column in columns and cell.text)
