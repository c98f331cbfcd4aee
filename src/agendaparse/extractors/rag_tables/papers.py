"""Read a paper: first its cards, and then its other tables, which have a row for each record."""

from collections.abc import Iterator, Sequence

from agendaparse.document import Item, PageLayout
from agendaparse.extractors.rag_tables.cards.as_tables import card_tables
from agendaparse.extractors.rag_tables.cards.fields import Kind
from agendaparse.extractors.rag_tables.cards.grouping import card_series
from agendaparse.extractors.rag_tables.cards.paper_fields import paper_fields
from agendaparse.extractors.rag_tables.legend import Key
from agendaparse.extractors.rag_tables.tables import Found, FoundRagTable, find_tables
from agendaparse.extractors.rag_tables.wide_sheets import with_sheets_joined
from agendaparse.grammar.tables.stated import stated_status
from agendaparse.grammar.text import folded_words

REPEATED_SHARE = 0.5  # of the words in the names that prose rates are in other rows, if it repeats them


def read_paper(items: Sequence[Item], key: Key, pages: Sequence[PageLayout]) -> list[Found]:
    """The RAG tables and the printed totals among a paper's blocks and tables, in order."""
    items = with_sheets_joined(items)
    found: list[tuple[int, Found]] = []  # with the index of its first item
    in_cards: set[int] = set()
    for series in card_series(paper_fields(items, {page.number: page.marks for page in pages})):
        for table, cards in card_tables(series, items, key):
            found.append((cards[0].name.item, table))
            # A banner alone may be above a list, whose rows are still to be read.
            in_cards.update(
                field.item for card in cards for field in card.fields if field.label not in (Kind.BANNER, Kind.BADGE)
            )
    found += find_tables(items, key, in_cards)
    return [table for _, table in sorted(found, key=lambda pair: pair[0])]


def without_repeats(by_paper: Sequence[list[Found]]) -> Sequence[list[Found]]:
    """The tables in the papers of one agenda item, without prose that only discusses the rows of the others."""
    tables = [table for found in by_paper for table in found if isinstance(table, FoundRagTable)]
    prose = [table for table in tables if table.is_prose]
    if len(prose) in (0, len(tables)):
        return by_paper
    words = {word for table in tables if not table.is_prose for text in _texts(table) for word in folded_words(text)}
    repeats = {id(table) for table in prose if _discusses(table, words)}
    return [[table for table in found if id(table) not in repeats] for found in by_paper]


def _discusses(prose: FoundRagTable, words: set[str]) -> bool:
    """Whether rated prose has only sentences, or names its subjects in the `words` of other rows."""
    rows = prose.structure.rows
    if all(any(stated_status(cell.text) for cell in row.own) for row in rows):
        return True
    named = [word for row in rows for word in folded_words(row.text(prose.structure.fields["title"]))]
    return sum(word in words for word in named) >= REPEATED_SHARE * len(named)


def _texts(table: FoundRagTable) -> Iterator[str]:
    """The texts that name a table, its groups and its rows."""
    yield from (heading.text for heading in table.headings[:1])
    for row in table.structure.rows:
        yield row.group or ""
        yield from (row.text(table.structure.fields.get(role)) for role in ("ref", "group", "title"))
