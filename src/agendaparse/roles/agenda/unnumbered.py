"""Agendas whose items carry no numbers: told by standing titles, page ranges and the look they share."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from agendaparse.document import Block
from agendaparse.grammar.agenda_words import is_bracketed, is_last_title, is_note, is_standing_title
from agendaparse.grammar.placed import name_in_place
from agendaparse.roles.agenda.entries import is_paged

ENOUGH = 3  # titles that show an agenda
LONGEST = 24  # words of a title
SHORT = 12  # words of one that is told by nothing but its place in a list


def unnumbered_titles(entries: Sequence[Block], start: int, names_part: Callable[[Block], bool]) -> Sequence[int]:
    """Where the titles of an agenda without numbers stand; nowhere where too few are sure, or none is a standing one.

    Args:
        entries: The entries of the agenda pages.
        start: The first entry under the agenda's heading.
        names_part: Whether an entry is the heading of a part.
    """
    sure = [at for at, entry in enumerate(entries[start:], start) if _is_sure(entry)]
    if len(sure) < ENOUGH or not any(is_standing_title(entries[at].text) for at in sure):
        return ()
    return sorted({*sure, *_listed(entries, sure, names_part)})


def _listed(entries: Sequence[Block], sure: Sequence[int], names_part: Callable[[Block], bool]) -> list[int]:
    """All titles that are set as the sure ones are; what stands between those set apart from the text is notes.

    Titles set as plain text are a list only where nothing stands between them.
    """
    first = entries[sure[0]]
    alike = [at for at in range(sure[0], len(entries)) if _stands_as(entries[at], first)]
    alike = [at for at in alike if at <= sure[-1] or not is_note(entries[at].text)]
    if alike and alike[-1] > sure[-1] and _is_name(entries[alike[-1]].text):
        alike.pop()  # who signed; between titles "PLAYGROUND REPAIRS" is one, and no name
    if not first.set_apart:
        alike = [at for place, at in enumerate(alike, sure[0]) if at == place]
        return alike if alike and alike[-1] >= sure[-1] else []
    return [at for at in alike if not names_part(entries[at])] if 2 * len(set(alike) & set(sure)) > len(sure) else []


def _is_name(text: str) -> bool:
    named = name_in_place(text.partition(",")[0]) is not None
    return named and not (is_standing_title(text) or is_last_title(text))


def _stands_as(entry: Block, first: Block) -> bool:
    """Whether an entry is short, no sentence, and set as the first title is."""
    text = entry.text
    if not _titled(entry) or len(text.split()) > SHORT or text.endswith((".", ":", ";")) or text.startswith("To "):
        return False
    if entry.seat.table is not None or abs(entry.left - first.left) > 2 or bool(entry.label) != bool(first.label):
        return False
    return (entry.bold, entry.capitals) == (first.bold, first.capitals)


def _is_sure(entry: Block) -> bool:
    return _titled(entry) and (is_standing_title(entry.text) or is_paged(entry))


def _titled(entry: Block) -> bool:
    text = entry.text
    if not text or not text[0].isalnum() or len(text.split()) > LONGEST or is_bracketed(text) or entry.seat.aside:
        return False
    return entry.label is None or not any(map(str.isalnum, entry.label))
