"""Interpret the stored rows of one council. This is slow, and most rows of a national list are never needed."""

import datetime as dt
from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Final

from agendaparse.archive.councillors.days import read_days
from agendaparse.archive.councillors.elections import Cells
from agendaparse.archive.councillors.reading import NO_VALUE
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.registers import read_registered_name
from agendaparse.grammar.text import fold, folded_words
from agendaparse.matching.people.councillors import Term

_BETWEEN_SPELLINGS: Final = regex.compile(r"[;|]|,(?=\s*\S+\s+\S)")  # not the comma of "Ash, A"


def terms_of(rows: Iterable[Cells]) -> list[Term]:
    """A term for each row, with one spelling of each party: the commonest that is in mixed case, if any is."""
    terms = list(map(_term, rows))
    counts = Counter(term.party for term in terms if term.party)
    ranked = sorted(counts, key=lambda party: (not party.islower(), not party.isupper(), counts[party], party))
    best = {fold(party): party for party in ranked}
    return [term._replace(party=term.party and best[fold(term.party)]) for term in terms]


def in_succession(terms: Sequence[Term]) -> tuple[Term, ...]:
    """One councillor's terms, each ended by any that starts later. If that has no exact day, they overlap."""
    ended = []
    for term in terms:
        starts = [other.latest_start for other in terms if other.latest_start and _starts_later(other, term)]
        end = min(starts) - dt.timedelta(days=1) if starts else None
        ended.append(term._replace(end=end, earliest_end=end) if end and end < (term.end or dt.date.max) else term)
    return tuple(ended)


def _starts_later(term: Term, other: Term) -> bool:
    return (term.start or dt.date.min) > (other.start or dt.date.min)


def _term(row: Cells) -> Term:
    cells = {field: " ".join(cell.split()) for field, cell in row.items() if cell.lower() not in NO_VALUE}
    name, *known_as = read_registered_name(_whole_name(cells))
    stated = (text.strip(" []'\"") for text in _BETWEEN_SPELLINGS.split(cells.get("spellings", "")))  # or a list
    spellings = [*known_as, *(spelling for text in stated if text for spelling in read_registered_name(text))]
    start, latest_start = read_days(cells.get("from", "")) or (None, None)
    earliest_end, end = read_days(cells.get("to", "")) or (None, None)
    return Term(name, cells.get("party"), cells.get("ward"), start, end, tuple(spellings), latest_start, earliest_end)


def _whole_name(cells: Cells) -> str:
    """Beside a column of surnames, the column "Name" may have the whole name or only the given names."""
    name, surname = cells.get("name", ""), cells.get("surname", "")
    if name and set(folded_words(surname)) <= set(folded_words(name)):
        return name
    return f"{cells.get('given') or name} {surname}".strip()
