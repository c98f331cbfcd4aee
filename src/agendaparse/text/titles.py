"""Match the title of a paper to an item of an agenda."""

from __future__ import annotations

from collections.abc import Iterable

from agendaparse.grammar.text import fold
from agendaparse.models import AgendaItem

MIN_PARTIAL_TITLE_CHARS = 13  # a shorter title could be part of another by chance


def find_item(agenda: Iterable[AgendaItem], title: str | None) -> AgendaItem | None:
    """Find the only numbered item whose title equals the given one, or else contains it or is contained in it."""
    wanted = fold(title or "")
    if not wanted:
        return None
    numbered = [(fold(item.title), item) for item in agenda if item.number]
    exact = [item for words, item in numbered if words == wanted]
    if exact:
        return exact[0] if len(exact) == 1 else None
    long = [(words, item) for words, item in numbered if min(len(words), len(wanted)) >= MIN_PARTIAL_TITLE_CHARS]
    partial = [item for words, item in long if words in wanted or wanted in words]
    return partial[0] if len(partial) == 1 else None
