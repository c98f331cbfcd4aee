"""The key that a report prints for its tables: what its symbols, colours, words and arrows mean."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import chain, pairwise
from math import dist
from typing import NamedTuple

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.extractors.common.cell_colours import icon_colour
from agendaparse.extractors.common.printed_tables import visible_text
from agendaparse.extractors.rag_tables.cells import arrow_in, fill_name, symbol_in, text_colour_status
from agendaparse.extractors.rag_tables.sections import split_at_key
from agendaparse.grammar.tables.colours import GRADES, is_pale, name_colour, plain_name
from agendaparse.grammar.tables.status import ARROWS, COLOUR_WORDS, Arrow, Direction, Status, has_words, read_status
from agendaparse.grammar.tables.status_keys import (
    colour_entries,
    defined_direction,
    defined_status,
    letter_entries,
    symbol_entries,
)
from agendaparse.grammar.text import fold
from agendaparse.utils.grouping import group_pairs

_STAGES: tuple[Status, ...] = ("complete", "not_started", "missing")

MAX_ROWS = 12  # of a table that is a key
MAX_LABEL_WORDS = 4  # of a status that a key defines: "Under control"
MAX_LINE = 400  # characters of a paragraph that is a key


@dataclass(frozen=True)
class Key:
    """What a report's key defines. Anything that it defines in two ways is left out.

    Attributes:
        symbols: The status of each symbol, such as "★".
        colours: The status of each colour other than red, amber and green, such as blue for complete.
        labels: The status of each folded word or letter, such as "under control".
        arrows: The direction of travel of each arrow.
        shades: The status of each fill, where shades of one colour differ: dark green for complete.
        status_headers: The headers of the status columns of the paper's other RAG tables.
        tints: The status of pale grey and pale blue, which are otherwise only shading.
        defines_grades: Whether it says what at least two of red, amber and green mean.
        lacks_colours: Whether another library read the table, so that any colours are lost.
    """

    symbols: Mapping[str, Status] = field(default_factory=dict)
    colours: Mapping[str, Status] = field(default_factory=dict)
    labels: Mapping[str, Status] = field(default_factory=dict)
    arrows: Mapping[Arrow, Direction] = field(default_factory=dict)
    shades: Mapping[int, Status] = field(default_factory=dict)
    status_headers: frozenset[str] = frozenset()
    tints: Mapping[str, Status] = field(default_factory=dict)
    defines_grades: bool = False
    lacks_colours: bool = False

    def status_of_fill(self, cell: Cell) -> Status | None:
        """The status that it gives a cell's fill: that of the nearest shade of its colour, or of the colour's name."""
        if (fill := cell.fill) is None or not (self.shades or self.colours):
            return None
        if shades := [shade for shade in self.shades if plain_name(shade) == plain_name(fill)]:
            return self.shades[min(shades, key=lambda shade: dist(shade.to_bytes(3), fill.to_bytes(3)))]
        return self.colours.get(fill_name(cell) or "")


NO_KEY = Key()


class _KeyEntry(NamedTuple):
    """One entry of a key: a definition, and the symbol, colour, label or arrow that it defines."""

    definition: str
    symbol: str | None = None
    colour: str | None = None
    label: str | None = None
    arrow: Arrow | None = None
    fill: int | None = None


def read_key(items: Sequence[Item]) -> Key:
    """Collect the key entries printed in some paragraphs and small tables."""
    symbols: list[tuple[str, Status]] = []
    colours: list[tuple[str, Status]] = []
    labels: list[tuple[str, Status]] = []
    arrows: list[tuple[Arrow, Direction]] = []
    fills: list[tuple[int, Status]] = []
    tints: list[tuple[str, Status]] = []
    grades: set[Status] = set()
    for entry in chain(*map(_entries, items), _loose_entries(items)):
        if entry.arrow and (direction := defined_direction(entry.definition)):
            arrows.append((entry.arrow, direction))
            continue
        defined = defined_status(entry.definition)
        grade = COLOUR_WORDS.get(entry.colour or "")
        status = grade if grade in GRADES else defined
        if status is None:
            continue
        if entry.colour and status in GRADES:
            grades.add(status)
        if entry.symbol and defined:
            symbols.append((entry.symbol, status))
        if entry.colour and grade not in GRADES:
            colours.append((entry.colour, status))
            if entry.fill is None or is_pale(entry.fill):
                tints.append((entry.colour, status))
        if entry.fill is not None:  # a shade of green is green, unless it is a stage of progress
            fills.append((entry.fill, defined if defined in _STAGES else status))
        label = entry.label or (entry.definition if grade in GRADES else None)
        if label and _can_be_redefined(label) and (status in GRADES or len(label) == 1):
            labels.append((fold(label), status))
    return Key(
        _unambiguous(symbols),
        _unambiguous(colours),
        _unambiguous(labels),
        _unambiguous(arrows),
        _shades(fills),
        tints=_unambiguous(tints),
        defines_grades=len(grades) > 1,
    )


def _shades(fills: Iterable[tuple[int, Status]]) -> dict[int, Status]:
    """The status of each fill whose colour has several."""
    shades = _unambiguous(fills)
    plain = _unambiguous((plain_name(fill), status) for fill, status in shades.items())
    return {fill: status for fill, status in shades.items() if plain_name(fill) not in plain}


def _can_be_redefined(label: str) -> bool:
    """Whether a key may give a label its status. The name of a colour always means that colour."""
    usual = read_status(label)
    return len(label.split()) <= MAX_LABEL_WORDS and (usual is None or usual.strength != "colour")


def _unambiguous[K, V](pairs: Iterable[tuple[K, V]]) -> dict[K, V]:
    return {name: meanings[0] for name, meanings in group_pairs(pairs).items() if len(set(meanings)) == 1}


def _entries(item: Item) -> Iterator[_KeyEntry]:
    if isinstance(item, Block):
        yield from _line_entries(f"{item.label or ''} {item.text}".strip())
    elif len((last := split_at_key(item)[-1]).rows) <= MAX_ROWS:
        yield from _table_entries(last)


def _loose_entries(items: Sequence[Item]) -> Iterator[_KeyEntry]:
    """The entries of a key whose symbols are in other blocks than the words on their line."""
    blocks = [item for item in items if isinstance(item, Block) and len(item.lines) == 1]
    for number, block in enumerate(blocks):
        if block.text.isascii() or any(map(str.isalnum, block.text)):
            continue
        line = block.lines[0]
        near = (other.lines[0] for other in blocks[max(number - MAX_ROWS, 0) : number + MAX_ROWS])
        beside = [other for other in near if other.page == line.page and other.box.overlap_y(line.box) > 0]
        segments = sorted(
            (segment for other in beside for segment in other.segments), key=lambda segment: segment.box.x0
        )
        if segments and not has_words(segments[0].text):
            yield from _line_entries(" ".join(segment.text for segment in segments))


def _line_entries(text: str) -> Iterator[_KeyEntry]:
    if len(text) > MAX_LINE:
        return
    for symbol, definition in symbol_entries(text):
        yield _KeyEntry(definition, symbol=symbol, arrow=ARROWS.get(symbol))
    for colour, definition in colour_entries(text):
        yield _KeyEntry(definition, colour=colour)
    for letter, definition in letter_entries(text):
        yield _KeyEntry(definition, label=letter)


def _table_entries(table: Table) -> Iterator[_KeyEntry]:
    """Entries of a key table: each sample is beside its definition, above or below it, or in the same cell."""
    if any(cell.text[:1].isdecimal() and not has_words(cell.text) for cell in table.cells):
        return  # a table of numbers
    entries = [entry for sample, words in _adjacent_cells(table) if (entry := _pair_entry(sample, words)) is not None]
    if labels := key_strip(table):
        yield from labels
    elif _entries_fill_table(table, entries):
        yield from entries
    if table.width <= 2 or len(table.rows) <= 2:
        for block in (block for cell in table.cells for block in cell.blocks):
            yield from _entries(block)


def _adjacent_cells(table: Table) -> list[tuple[Cell, Cell]]:
    """Each possible sample with its definition. The sample comes first, unless the cells after it are blank."""
    pairs = [pair for row in table.rows for pair in pairwise(row)]
    if table.width == 2 and not any(row[-1].text for row in table.rows[1:] if row):
        pairs = [(sample, words) for words, sample in pairs]
    last_rows = table.rows[-2:]
    samples = last_rows[0]
    definitions = last_rows[-1]  # the same row if there is only one
    if not any(cell.text for cell in definitions):
        samples, definitions = definitions, samples
    if len(table.rows) <= 3 and len(samples) == len(definitions) > 2:
        pairs += zip(samples, definitions, strict=True)
    return pairs


def key_strip(table: Table) -> list[_KeyEntry]:
    """The entries of a key in one row or column whose words are each printed on their colour, after any heading."""
    texts = [cell for cell in table.cells if cell.text]
    cells = [cell for cell in texts if _sample_colour(cell, cell.text)]
    if len(cells) < max(len(texts) - 1, len(GRADES)) or len({cell.fill for cell in cells}) < len(cells):
        return []
    return [_KeyEntry(cell.text, colour=_sample_colour(cell, cell.text), fill=cell.fill) for cell in cells]


def _sample_colour(sample: Cell, definition: str) -> str | None:
    """The name of a sample's fill. Pale grey or blue counts only for a stage of progress, and so not in a heading."""
    if name := fill_name(sample):
        return name
    tint = name_colour(sample.fill)
    return tint if tint and defined_status(definition) not in (None, *GRADES) else None


def _pair_entry(sample: Cell, words: Cell) -> _KeyEntry | None:
    """The entry that two adjacent cells make, if the first is a sample and the second has words."""
    if not has_words(words.text) or len(sample.text.split()) > MAX_LABEL_WORDS:
        return None
    colour = icon_colour(sample) or fill_name(sample) or text_colour_status(sample)
    if colour is None and sample.fill != words.fill:
        colour = _sample_colour(sample, words.text)
    if fold(sample.text) in COLOUR_WORDS:
        return _KeyEntry(words.text, colour=fold(sample.text)) if fold(words.text) not in COLOUR_WORDS else None
    symbol = symbol_in(sample)
    arrow = arrow_in(sample)
    if symbol or not sample.text:
        return (
            _KeyEntry(words.text, symbol, colour, arrow=arrow, fill=sample.fill) if symbol or colour or arrow else None
        )
    if colour and sample.fill != words.fill:
        known = read_status(sample.text, leading=False)
        keeps_meaning = known is not None and known.status in _STAGES
        if keeps_meaning:
            return _KeyEntry(sample.text, colour=colour, fill=sample.fill)
        return _KeyEntry(words.text, colour=colour, label=sample.text, fill=sample.fill)
    return _KeyEntry(words.text, label=sample.text) if len(sample.text) == 1 and sample.text.isupper() else None


def _entries_fill_table(table: Table, entries: Sequence[_KeyEntry]) -> bool:
    """Whether the entries make up most of a table and define statuses; a RAG table has other columns besides."""
    if len({entry[1:] if entry.colour else entry[1:-1] for entry in entries}) < len(entries):
        return False  # a key defines each sample once
    defined = [entry for entry in entries if defined_status(entry.definition) or defined_direction(entry.definition)]
    # Names on one colour are a shaded column, so other words count once for each colour.
    colours = {entry.colour for entry in entries if entry.label and entry.colour and entry not in defined}
    filled = sum(bool(visible_text(cell)) for row in table.rows[1:] for cell in row)
    return len(defined) + len(colours) >= 2 and 3 * len(entries) >= filled
