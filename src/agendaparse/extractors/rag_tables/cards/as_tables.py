"""Make RAG tables of cards, with a row for each card and a column for each label."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain, groupby

from agendaparse.document import Block, Cell, Item, Table, TableHeader
from agendaparse.extractors.common.printed_tables import BodyRow, has_content
from agendaparse.extractors.rag_tables.cards.fields import STATUS, Field, Kind, is_only_grade, rated_aspects
from agendaparse.extractors.rag_tables.cards.grouping import DETAIL_ROLES, Card
from agendaparse.extractors.rag_tables.cell_status import directions
from agendaparse.extractors.rag_tables.legend import Key
from agendaparse.extractors.rag_tables.rows import COMMENTARY, HeadedRows
from agendaparse.extractors.rag_tables.structure import RagStructure, structure_of_rows
from agendaparse.extractors.rag_tables.tables import NEAREST_HEADINGS, FoundRagTable, is_heading, is_stray
from agendaparse.grammar.tables.card_labels import labels_rating
from agendaparse.grammar.tables.columns import ColumnRole, column_role

UNNAMED: tuple[ColumnRole, ...] = ("title", "status", "direction")
"""The roles of the first columns, which a card may print without labels. The labelled values follow."""


def card_tables(cards: Sequence[Card], items: Sequence[Item], key: Key) -> Iterator[tuple[FoundRagTable, list[Card]]]:
    """The tables of one series, each with its cards.

    Small cards are the rows of a scorecard, so each heading starts a table. Between longer ones, it names a group.
    """
    are_compact = all(card.is_compact for card in cards if card.rating)
    placed = zip(cards, _headings_above(cards, items), strict=True)
    for _, run in groupby(placed, lambda pair: [id(block) for block in pair[1][:1] if are_compact]):
        section, above = zip(*run, strict=True)
        headings = above[0]
        header, rows = _as_rows(section)
        if section[-1].group and not are_compact:
            first_group = headings.pop(0).text if headings else None
            for card, row in zip(section, rows, strict=True):
                row.group = card.group or first_group
        structure = structure_of_rows(header, rows, key, UNNAMED)
        if not isinstance(structure, RagStructure):
            continue
        if column_role(header.columns[structure.fields["title"]]) not in DETAIL_ROLES:  # an owner names no card
            parts = [items[number] for number in sorted({field.item for card in section for field in card.fields})]
            is_prose = any(card.rating and card.rating.label == Kind.STATED for card in section)
            yield FoundRagTable(structure, headings, parts, is_prose=is_prose), list(section)


def _headings_above(cards: Sequence[Card], items: Sequence[Item]) -> Iterator[list[Block]]:
    """The headings above each card, nearest first, without those in earlier cards."""
    headings: list[Block] = []
    start = 0
    for card in cards:
        own = [field.item for field in card.fields]
        for item in items[start : min(own)]:
            if isinstance(item, Block) and is_heading(item) and not is_stray(item, headings):
                headings.insert(0, item)
            elif isinstance(item, Table) and item.given:  # its title is its own
                headings = []
        yield headings[:NEAREST_HEADINGS]
        start = max(start, max(own) + 1)


def _as_rows(cards: Sequence[Card]) -> HeadedRows:
    """A row for each card, with a column for every label that any of them has."""
    columns: dict[str, int] = {}
    rows = []
    for number, card in enumerate(cards):
        cells = {UNNAMED.index(role): cell for role, cell in _unlabelled_values(card)}
        for label, cell in _labelled_values(card).items():
            cells[columns.setdefault(label, len(UNNAMED) + len(columns))] = cell
        cells = {column: replace(cell, row=number) for column, cell in cells.items()}
        rows.append(BodyRow(cells, _printed_cells(card), None, card.rating.history if card.rating else ()))
    return TableHeader((), ("",) * len(UNNAMED) + tuple(columns), 0), rows


def _unlabelled_values(card: Card) -> Iterator[tuple[ColumnRole, Cell]]:
    if not _header(card.name, card):
        yield "title", _plain(card.name.value)
    for field in card.fields:
        is_status = field is card.rating and field.label != Kind.IN_LINES and bool(field.value.text)
        if field.label == Kind.BOXED:
            if "status" not in map(column_role, card.labels):
                yield "status", field.value
        elif field.label == Kind.TREND or (is_status and directions(field.value)):  # "Amber" beside an arrow
            yield "direction", field.value


def _labelled_values(card: Card) -> dict[str, Cell]:
    """The first value under each label. Text without a label continues the last commentary."""
    values: dict[str, Cell] = {}
    comment = COMMENTARY
    for field in card.fields:
        label = comment if field.label in (Kind.TEXT, COMMENTARY) else _header(field, card)
        if column_role(label) == "commentary":
            comment = label
        if label and label not in values:
            values[label] = field.value if field is card.rating or _may_rate(field) else _plain(field.value)
        elif label == comment:
            values[label] = replace(values[label], blocks=values[label].blocks + field.value.blocks)
    return values


def _header(field: Field, card: Card) -> str:
    """The header of a field's column; empty if it has none, or if the field only repeats a labelled status."""
    if field is card.name and field.form is None:
        return ""
    if not isinstance(field.label, Kind):
        return field.label
    if field is not card.rating or field.label == Kind.BOXED or not has_content(field.value):
        return ""
    if any(aspect.value is field.value for aspect in rated_aspects(card.fields)):
        return ""
    return "" if field.label == Kind.IN_LINES and "status" in map(column_role, card.labels) else STATUS


def _may_rate(field: Field) -> bool:
    """Whether the colour of a value may be a rating. All the lines of a tile have the tile's."""
    if field.role in ("status", "previous_status", "direction"):
        return True
    return field.form is not None and (labels_rating(field.label) or is_only_grade(field.value))


def _printed_cells(card: Card) -> list[Cell]:
    """A card's paragraphs, and the rows of each table from its first field to its last, with their labels."""
    cells: list[Cell] = []
    for form, fields in groupby(card.fields, lambda field: field.form):
        sources = [field.source for field in fields]
        if form and card.rating and card.rating.history:
            return list(form.cells)
        cells += chain.from_iterable(form.rows[sources[0].row : sources[-1].row + 1]) if form else sources
    return cells


def _plain(cell: Cell) -> Cell:
    return replace(cell, fill=None, drawings=())
