"""Choose between the two readings of a paper: as tables with a row for each record, and as a series of cards."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from agendaparse.document import Block, Cell, Item, PageLayout, Table
from agendaparse.extractors.common.printed_tables import BodyRow
from agendaparse.extractors.rag_tables.boxes import join_boxes
from agendaparse.extractors.rag_tables.card_series import DETAIL_ROLES, Card, find_card_series, unfold_card
from agendaparse.extractors.rag_tables.cards import with_cards
from agendaparse.extractors.rag_tables.legend import Key
from agendaparse.extractors.rag_tables.status_counts import Totals
from agendaparse.extractors.rag_tables.structure import box_structure
from agendaparse.extractors.rag_tables.table_fields import BANNER, is_graded
from agendaparse.extractors.rag_tables.tables import NEAREST_HEADINGS, FoundRagTable, find_tables, is_heading
from agendaparse.extractors.rag_tables.text_fields import HEADING, STATED
from agendaparse.extractors.rag_tables.wide_sheets import with_sheets_joined
from agendaparse.grammar.tables.card_labels import labels_rating
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.stated import stated_status
from agendaparse.grammar.text import folded_words

Found = FoundRagTable | Totals

REPEATED_SHARE = 0.5  # of the words in the names that prose rates are in other rows, if it repeats them
MISREAD_SHARE = 0.2  # of the rows are named by labels, if the lines of cards were taken for records


def read_paper(items: Sequence[Item], key: Key, pages: Sequence[PageLayout] = ()) -> list[Found]:
    """The RAG tables and the printed totals among a paper's blocks and tables, in order."""
    items = with_cards(with_sheets_joined(items), {page.number: page.marks for page in pages})
    found = find_tables(items, key)
    for cards in find_card_series(items):
        cells = _identities(field.source for card in cards for field in card.fields)
        rivals = [one for one in found if isinstance(one, FoundRagTable) and cells & _cells_in(one.structure.rows)]
        if _are_misread(cards, rivals, items) and (table := _card_table(cards, items, key)) is not None:
            replaced = {*map(id, rivals)}
            found = _inserted(table, [one for one in found if id(one) not in replaced], items[cards[0].items[0] :])
    return found


def _identities(cells: Iterable[Cell]) -> set[int]:
    """What cells share with their copies in other rows and columns."""
    return {id(cell.blocks[0] if cell.blocks else cell.blocks) for cell in cells}


def _cells_in(rows: Iterable[BodyRow]) -> set[int]:
    return _identities(cell for row in rows for cell in row.own)


def _are_misread(cards: Sequence[Card], tables: Sequence[FoundRagTable], items: Sequence[Item]) -> bool:
    """Whether tables take the cards' labels for names, or lack some of their values and have no other records."""
    labels = {label for card in cards for label in card.labels}
    titles = [title for table in tables for title in _titles(table)]
    labelled = sum(title.rstrip(": ") in labels or labels_rating(title) or is_known_header(title) for title in titles)
    if labelled > MISREAD_SHARE * len(titles):
        return True
    rows = [row for table in tables for row in table.structure.rows]
    cells = _identities(field.source for card in cards for field in card.fields)
    if len(rows) > len(cards) and any(cells.isdisjoint(_identities(row.own)) for row in rows):
        return False
    names = {card.name.value.text for card in cards if card.name.label not in (BANNER, HEADING)}
    if not names.issubset(cell.text for row in rows for cell in row.cells.values()):
        return True
    values = _identities(cell for card in cards for cell in _main_cells(card, items))
    return not values <= _cells_in(rows)


def _main_cells(card: Card, items: Sequence[Item]) -> Iterator[Cell]:
    """The cells of a card that any reading must have: its rating, and the known values in its tables."""
    for field, number in zip(card.fields, card.items, strict=True):
        is_known = field is card.name or is_graded(field.value) or column_role(field.label) in DETAIL_ROLES
        if field is card.rating or (is_known and isinstance(items[number], Table)):
            yield field.source


def _card_table(cards: Sequence[Card], items: Sequence[Item], key: Key) -> FoundRagTable | None:
    """The cards as one table, whose status is chosen and tested like that of any other."""
    above = reversed(items[: cards[0].items[0]])
    headings = [item for item in above if isinstance(item, Block) and is_heading(item)]
    header, rows = join_boxes([unfold_card(card) for card in cards])
    first_group = headings.pop(0).text if headings and cards[-1].group else None
    for card, row in zip(cards, rows, strict=True):
        row.group = card.group or first_group
    structure = box_structure(header, rows, key)
    if structure is None:
        return None
    parts = [items[number] for number in dict.fromkeys(number for card in cards for number in card.items)]
    is_prose = any(card.rating and card.rating.label == STATED for card in cards)
    return FoundRagTable(structure, headings[:NEAREST_HEADINGS], parts, is_prose=is_prose)


def _inserted(table: FoundRagTable, found: Sequence[Found], later: Sequence[Item]) -> list[Found]:
    """The tables with one more, before the first that is among the `later` items."""
    cells = _identities(cell for item in later if isinstance(item, Table) for cell in item.cells)
    for number, one in enumerate(found):
        if isinstance(one, FoundRagTable) and cells & _cells_in(one.structure.rows[:1]):
            return [*found[:number], table, *found[number:]]
    return [*found, table]


def without_repeats(by_paper: Sequence[list[Found]]) -> Sequence[list[Found]]:
    """The tables in the papers of one agenda item, without prose that only discusses the rows of the others."""
    tables = [one for found in by_paper for one in found if isinstance(one, FoundRagTable)]
    prose = [table for table in tables if table.is_prose]
    if len(prose) in (0, len(tables)):
        return by_paper
    words = {word for table in tables if not table.is_prose for text in _texts(table) for word in folded_words(text)}
    repeats = set()
    for table in prose:
        named = [word for title in _titles(table) for word in folded_words(title)]
        is_commentary = all(any(stated_status(cell.text) for cell in row.own) for row in table.structure.rows)
        if is_commentary or sum(word in words for word in named) >= REPEATED_SHARE * len(named):
            repeats.add(id(table))
    return [[one for one in found if id(one) not in repeats] for found in by_paper]


def _titles(table: FoundRagTable) -> list[str]:
    return [row.text(table.structure.fields["title"]) for row in table.structure.rows]


def _texts(table: FoundRagTable) -> Iterator[str]:
    """The texts that name a table, its groups and its rows."""
    yield from (heading.text for heading in table.headings[:1])
    for row in table.structure.rows:
        yield row.group or ""
        yield from (row.text(table.structure.fields.get(role)) for role in ("ref", "group", "title"))
