"""Whether a table inside a cell of another is data of its own, as one among the findings of an assessment is."""

from collections.abc import Iterable, Sequence

from agendaparse.grammar.decisions.cues import find_cues
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.tables.cell_numbers import has_only_numbers
from agendaparse.grammar.values import has_digits

MIN_ROWS_OF_FIGURES = 2
MAX_MINUTE_TITLE_WORDS = 20  # with its number


def is_table_in_form(label: str, answer: str, rows: Iterable[Sequence[str]]) -> bool:
    """Whether an inner table has figures, and is in the answer to a form's label.

    One in a minute, a decision or a recommendation is part of its words, and stays there.

    Args:
        label: The text of the cells before the one that the table is in.
        answer: The text of that cell.
        rows: The texts of the inner table's cells.
    """
    if _may_start_minute(label) or heading_kind(label) == "recommendations":
        return False
    with_figures = sum(any(has_digits(text) and has_only_numbers(text) for text in row[1:]) for row in rows)
    return with_figures >= MIN_ROWS_OF_FIGURES and not (find_cues(label) or find_cues(answer))


def _may_start_minute(label: str) -> bool:
    """Whether a label is empty, or is a number with at most a title. A form may number its questions too."""
    words = label.split()
    is_numbered = not label[:1].isalpha() or has_digits(words[0])
    return is_numbered and len(words) <= MAX_MINUTE_TITLE_WORDS and "?" not in label
