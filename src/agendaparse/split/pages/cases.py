"""Recognise the top of a report on an application: its number and its details."""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.applications.labels import CASE_DETAILS, CASE_NUMBER, DECIDED_CASE
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.split.pages.page_cache import cached_on_page

CASE_BLOCKS = 20  # leading blocks that may hold the details of an application
MIN_DETAILS = 3  # besides its number


@cached_on_page
def case_of(page: PageLayout) -> str | None:
    """The number of the application whose report starts at the top of a page, or None."""
    return case_number(opening_texts(page)[:CASE_BLOCKS])


def case_number(texts: Sequence[str]) -> str | None:
    """The number of the application whose details these texts are; None if there is none or it has been decided."""
    return if_described(labelled_number(texts), texts)


def labelled_number(texts: Sequence[str]) -> str | None:
    """The first application number that is beside its label or directly after it."""
    labelled = ((text, following) for text, following in pairwise([*texts, ""]) if CASE_NUMBER.match(text))
    numbers = (find_reference(text) or find_reference(following) for text, following in labelled)
    return next(filter(None, numbers), None)


def if_described(number: str | None, texts: Sequence[str]) -> str | None:
    """The number of an application, if the texts have enough of its details and no decision on it."""
    if number is None or any(map(DECIDED_CASE.match, texts)):
        return None
    details = sum(any(map(label.match, texts)) for label in CASE_DETAILS)
    return number if details >= MIN_DETAILS else None
