"""Whether a table inside a cell of another is data of its own, as one among the findings of an assessment is."""

from collections.abc import Iterable, Sequence

from agendaparse.grammar.decisions.cues import find_cues
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.tables.columns import FIGURE
from agendaparse.grammar.values import has_digits

MIN_ROWS_OF_FIGURES = 2


def is_table_in_form(label: str, answer: str, rows: Iterable[Sequence[str]]) -> bool:
    """Whether an inner table has figures, and is in the answer to a form's label.

    One in a minute, a decision or a recommendation is part of its words, and stays there.

    Args:
        label: The first cell of the outer row.
        answer: The text of the cell that the table is in.
        rows: The texts of the inner table's cells.
    """
    if not label[:1].isalpha() or has_digits(label.split()[0]) or heading_kind(label) == "recommendations":
        return False
    with_figures = sum(any(has_digits(text) and FIGURE.fullmatch(text) for text in row[1:]) for row in rows)
    return with_figures >= MIN_ROWS_OF_FIGURES and not (find_cues(label) or find_cues(answer))
