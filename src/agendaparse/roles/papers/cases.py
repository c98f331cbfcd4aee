"""The head of a report on an application: its number, and the facts of the case."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.reports.case_labels import CASE_NUMBER, CASE_OVER, FACTS_OF_A_CASE

HEAD = 20  # blocks at the head of a page among which the facts of a case stand
FACTS = 3  # facts besides the number that make the head of a case


def case_of(page: PageLayout) -> str | None:
    """Give the number of the application whose report begins at the head of a page; None where none does."""
    return case_number(opening_texts(page)[:HEAD])


def case_number(texts: Sequence[str]) -> str | None:
    """The number of the application whose facts some texts tell; None where they tell of none, or of one decided."""
    number = next(
        (
            found
            for text, following in pairwise([*texts, ""])
            if CASE_NUMBER.match(text) and (found := find_reference(text) or find_reference(following))
        ),
        None,
    )
    if number is None or any(CASE_OVER.match(text) for text in texts):
        return None
    told = sum(any(pattern.match(text) for text in texts) for pattern in FACTS_OF_A_CASE)
    return number if told >= FACTS else None
