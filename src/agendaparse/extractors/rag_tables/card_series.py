"""Find cards by their repetition: a name and a rating alternate, however tables and pages divide them."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.extractors.rag_tables.boxes import CARD, Unfolded, as_row
from agendaparse.extractors.rag_tables.card_cues import MIN_CARDS
from agendaparse.extractors.rag_tables.cards import STATUS
from agendaparse.extractors.rag_tables.cell_status import directions, read_cell
from agendaparse.extractors.rag_tables.rows import COMMENTARY
from agendaparse.extractors.rag_tables.table_fields import BADGE, BANNER, Field, FormReader, is_graded, shows_grade
from agendaparse.extractors.rag_tables.text_fields import HEADING, STATED, TextReader, states_ratings
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.tables.card_labels import MAX_LABEL, RATING_WORDS, labels_rating, labels_status
from agendaparse.grammar.tables.columns import ADDED_HEADERS, ColumnRole, column_role
from agendaparse.grammar.tables.stated import suggests_rating
from agendaparse.grammar.tables.status import has_words, read_status
from agendaparse.grammar.text import lower_case_words
from agendaparse.runtime.deadline import checkpoint
from agendaparse.utils.grouping import group_by

_NAME = regex.compile(  # unlike "Description" or "Further actions"
    r"""(?ix) (?:(?:corporate|strategic|performance|name\ of)\ )?
              (?:project|programme|scheme|risk|action|indicator|measure|kpi|workstream|recommendation|saving)
            | (?!.*(?:officer|owner|manager|job)).*\b(?:name|title)"""
)
_RED_OR_AMBER = regex.compile(r"(?i)\b(?:red|amber)\b")
_LEVEL = regex.compile(r"(?i)(?:\w+ )?(?:level|tier|band|category) \w")  # of a scale: "Alert level 2"
DETAIL_ROLES = ("status", "lead", "due", "target", "actual", "commentary")
MAX_BANNER_CELLS = 6  # a wider row in one colour is the header of a list
ALIKE_SHARE = 0.65  # of the usual labels are on a card that has no grade
NAMED_SHARE = 0.6  # of the ratings must have a name of one kind


class Placed(NamedTuple):
    """A field, and the position in its paper of the block or table that has it."""

    item: int
    field: Field

    @property
    def position(self) -> tuple[int, int]:
        """Its item, and its row in that."""
        return self.item, self.field.source.row


class Card(NamedTuple):
    """One record.

    Attributes:
        name: The field that names it.
        rating: The field that has the series' label for a rating, or None.
        fields: All its fields, including those two.
        items: The position in the paper of each field's block or table.
        group: The last heading between earlier cards, or None.
    """

    name: Field
    rating: Field | None
    fields: list[Field]
    items: list[int]
    group: str | None = None

    @property
    def labels(self) -> set[str]:
        """The labels of its fields."""
        return {field.label for field in self.fields}


def find_card_series(items: Sequence[Item]) -> Iterator[list[Card]]:
    """Each series of cards in a paper. The cards of one series have the same label for their rating."""
    fields = _fields(items)
    labels = Counter(one.field.label.lower() for one in fields if _is_rating(one.field))
    for label in sorted(labels, key=lambda one: (one in (BADGE, STATED), -labels[one])):
        checkpoint()
        if cards := _cards(fields, label):
            yield cards
            used = {id(field.value) for card in cards for field in card.fields}
            fields = [one for one in fields if id(one.field.value) not in used]


def _fields(items: Sequence[Item]) -> list[Placed]:
    """The fields of a paper in printed order; empty if none can be a rating."""
    tables = {number: item for number, item in enumerate(items) if isinstance(item, Table)}
    forms = FormReader(tables.values())
    by_item = {number: list(_table_fields(table, forms)) for number, table in tables.items() if _has_grade(table)}
    if not any(_is_rating(field) for fields in by_item.values() for field in fields) and not states_ratings(items):
        return []
    by_item |= {number: list(_table_fields(table, forms)) for number, table in tables.items() if number not in by_item}
    text = TextReader()
    for number, (item, following) in enumerate(pairwise([*items, None])):
        if isinstance(item, Block):
            checkpoint()
            by_item[number] = text.fields(item, following if isinstance(following, Block) else None)
    return [Placed(number, field) for number in sorted(by_item) for field in by_item[number]]


def _has_grade(table: Table) -> bool:
    """Whether a table has a grade, and either a label for one or a grade in its banner."""
    banner = table.rows[0] if table.rows else []
    is_header = sum(bool(cell.text) for cell in banner) > MAX_BANNER_CELLS and len({cell.fill for cell in banner}) == 1
    if not is_header and any(is_graded(cell) or _RED_OR_AMBER.search(cell.text) for cell in banner):
        return True
    labels = " ".join([cell.text[:MAX_LABEL] for cell in table.cells]).lower()
    may_have_label = not RATING_WORDS.isdisjoint(lower_case_words(labels)) or "risk level" in labels
    return (may_have_label or bool(ADDED_HEADERS.added)) and any(map(shows_grade, table.cells))


def _table_fields(table: Table, forms: FormReader) -> Iterator[Field]:
    if table.method != CARD:
        yield from forms.fields(table)
        return
    (name,), *rows = table.rows
    yield Field(BANNER, name, name)
    yield from (Field(label.text, value, value) for label, value in rows)


def _is_rating(field: Field) -> bool:
    is_labelled = field.label in (BADGE, STATED) or labels_status(field.label)
    return is_labelled and shows_grade(field.value)


def _cards(fields: Sequence[Placed], label: str) -> list[Card]:
    """The cards whose rating has this label. Their names are the first kind of field that alternates with it."""
    by_label = group_by(fields, lambda one: one.field.label.lower())
    ratings = by_label.get(label, [])
    if not _are_ratings([one.field for one in ratings]):
        return []
    for kind in _kinds_of_name(list(by_label), label, len(ratings)):
        names = _names(by_label.get(kind, []), ratings)
        if names and len({name.position for name in names}) == len(names):  # not side by side
            starts = [bisect_left(fields, start, key=lambda one: one.position) for start in _starts(names)]
            spans = pairwise([*starts, len(fields)])
            cards = [_card(name, fields[start:end], label) for name, (start, end) in zip(names, spans, strict=True)]
            cards = _alike(_without_strays(_with_one_label(cards)))
            return cards if _colours_rate(cards, label) else []
    return []


def _colours_rate(cards: Sequence[Card], label: str) -> bool:
    """Whether the colours of some cards are ratings, and not names ("Route 1 (Red)"), shading or stripes."""
    if label == STATED:
        return any(suggests_rating(field.source.text) for card in cards for field in card.fields)
    readings = [one for card in cards if card.rating and (one := read_cell(card.rating.value))]
    if suggests_rating(label) or any(one.is_graded_in_words for one in readings):
        return True
    do_vary = len({one.status for one in readings}) > 1
    if label != BADGE:
        return do_vary or any(suggests_rating(name) for card in cards for name in (card.name.value.text, *card.labels))
    with_details = sum(any(column_role(name) in DETAIL_ROLES for name in card.labels) for card in cards)
    return do_vary and 2 * with_details > len(cards)


def _are_ratings(fields: Sequence[Field]) -> bool:
    """Whether most values are statuses. Without a label one must be red or amber, as "Green" is also a party."""
    readings = [one for field in fields if (one := read_cell(field.value))]
    if fields and fields[0].label in (BADGE, STATED):
        return len(readings) >= MIN_CARDS and any(one.status in ("red", "amber") for one in readings)
    return 2 * len(readings) > len(fields)


def _kinds_of_name(labels: Sequence[str], rating: str, count: int) -> list[str]:
    """The labels that the names of cards may have, best first. A card that is alone must label its name."""
    titles = [label for label in labels if column_role(label) == "title"]
    clear = list(filter(_NAME.fullmatch, titles))
    if count < MIN_CARDS:
        return [label for label in clear if label not in ("title", "report title", "recommendation")]
    return [*clear, BANNER, HEADING] if rating == STATED else [*clear, BANNER, HEADING, *titles]


def _names(candidates: Sequence[Placed], ratings: Sequence[Placed]) -> list[Placed]:
    """The name of each rating: the last since the rating before, or else the next in its table. Empty if too few."""
    counts = Counter(one.field.value.text for one in candidates)
    names = [one for one in candidates if counts[one.field.value.text] == 1 and _can_be_name(one.field)]
    if len(names) == len(ratings) and all(a.item == b.item for a, b in zip(names, ratings, strict=True)):
        return names
    ends = [bisect_right(names, rating.position, key=lambda one: one.position) for rating in ratings]
    if ends[0] == 0 and ends[-1] < len(names) == len(ratings):
        return []  # each name may belong to the rating before it
    chosen = [names[end - 1] for start, end in pairwise([0, *ends]) if end > start]
    are_parts_of_report = all(one.field.label == HEADING and heading_kind(one.field.value.text) for one in chosen)
    if are_parts_of_report or len(chosen) < NAMED_SHARE * len(ratings):
        return []
    is_labelled = chosen[0].field.label not in (BANNER, HEADING) and len(chosen) >= MIN_CARDS
    if is_labelled and len(chosen) >= NAMED_SHARE * len(names):  # a card may lack its rating
        return names[max(ends[0] - 1, 0) :]
    return chosen


def _can_be_name(field: Field) -> bool:
    text = field.value.text
    if not has_words(text) or read_status(text, leading=False) or labels_status(text) or _LEVEL.fullmatch(text):
        return False
    label, colon, _ = text.partition(": ")
    if colon and (column_role(label) in ("lead", "due") or label_field(label) not in (None, "other", "title")):
        return False  # "Portfolio holder: Councillor Ash"
    return field.label != HEADING or heading_kind(text) in (None, "topic", "implication")


def _starts(names: Sequence[Placed]) -> Iterator[tuple[int, int]]:
    """Where each card starts: with the table of its name or, in a shared table, as far above it as in the others."""
    offset = min(name.field.source.row for name in names)
    previous = (-1, 0)
    for name in names:
        row = name.field.source.row - offset
        yield max((name.item, row), (previous[0], previous[1] + 1))
        previous = name.position


def _card(name: Placed, span: Sequence[Placed], label: str) -> Card:
    """The card of a name. It ends before the next card, or at a second rating."""
    ratings = [one for one in span if one.field.label.lower() == label]
    end = next((one.item for one in ratings[1:] if one.item > max(name.item, ratings[0].item)), None)
    own = [one for one in span if end is None or one.item < end]
    return Card(
        name.field, ratings[0].field if ratings else None, [one.field for one in own], [one.item for one in own]
    )


def _with_one_label(cards: Sequence[Card]) -> list[Card]:
    """The cards with the first one's label for their rating, which another may word differently."""
    usual = {label for card in cards if card.rating for label in card.labels}
    label = next((card.rating.label for card in cards if card.rating), STATUS)
    relabelled = []
    for card in cards:
        found = (
            [card.rating] if card.rating else [one for one in card.fields if one.label not in usual and _is_rating(one)]
        )
        rating = found[0]._replace(label=label) if len(found) == 1 else None
        fields = [rating if rating and one is found[0] else one for one in card.fields]
        relabelled.append(card._replace(rating=rating, fields=fields))
    return relabelled


def _without_strays(cards: Sequence[Card]) -> list[Card]:
    """The cards without what follows them: a heading that is printed once, and tables that few cards have."""
    headings = Counter(field.value.text for card in cards for field in card.fields if field.label == HEADING)
    labels = Counter(label for card in cards for label in card.labels - {BANNER})
    trimmed = []
    group = None
    for card in cards:
        main = [n for n, one in enumerate(card.fields) if one is card.name or one is card.rating]
        later = enumerate(card.fields[main[-1] + 1 :], main[-1] + 1)
        ends = [n for n, one in later if one.label == HEADING and headings[one.value.text] == 1]
        own = range(ends[0] if ends else len(card.fields))
        usual = {card.items[n] for n in own if n in main or 2 * labels[card.fields[n].label] >= len(cards)}
        kept = [n for n in own if card.items[n] in usual]
        trimmed.append(
            Card(card.name, card.rating, [card.fields[n] for n in kept], [card.items[n] for n in kept], group)
        )
        if ends and ends[-1] == len(card.fields) - 1:
            group = card.fields[-1].value.text
    return trimmed


def _alike(cards: Sequence[Card]) -> list[Card]:
    """The cards that have a grade, or most of the usual labels. A title block with "Status: Open" has neither."""
    counts = Counter(label for card in cards for label in card.labels)
    usual = {label for label, count in counts.items() if 2 * count > len(cards)}
    return [
        card
        for card in cards
        if (card.rating and _is_rating(card.rating)) or len(usual & card.labels) >= ALIKE_SHARE * len(usual)
    ]


def unfold_card(card: Card) -> Unfolded:
    """A card as a row, with a column for each label. Only ratings keep their colours."""
    values: dict[str, Cell] = {}
    comment = COMMENTARY  # the label that text without one continues
    for field in card.fields:
        label = STATUS if field.label in (BADGE, STATED) and field is card.rating else field.label
        if field is card.name or label in (BANNER, HEADING, BADGE, STATED):
            continue
        if column_role(label) == "commentary":
            label = comment = comment if label == COMMENTARY else label
        if label not in values:
            is_marked = labels_rating(label) or is_graded(field.value) or column_role(label) in ("status", "direction")
            values[label] = field.value if is_marked else _plain(field.value)
        elif label == comment:
            values[label] = replace(values[label], blocks=values[label].blocks + field.value.blocks)
    unnamed: dict[ColumnRole, Cell] = {"title": _plain(card.name.value)}
    if card.rating and card.rating.value.text and directions(card.rating.value):
        unnamed["direction"] = card.rating.value
    return as_row([[field.source for field in card.fields]], unnamed, values)


def _plain(cell: Cell) -> Cell:
    return replace(cell, fill=None, drawings=())
