"""Indicators printed as dashboard tiles or as labelled paragraphs. Each becomes a form, which `boxes` unfolds."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise, takewhile
from typing import NamedTuple

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.extractors.common.labelled_lines import split_at_labels
from agendaparse.extractors.rag_tables.boxes import CARD
from agendaparse.extractors.rag_tables.card_cues import MIN_CARDS
from agendaparse.extractors.rag_tables.cell_status import read_cell, read_named
from agendaparse.extractors.rag_tables.cells import light_in
from agendaparse.extractors.rag_tables.columns import MAX_VALUE_WORDS, is_value
from agendaparse.extractors.rag_tables.refs import split_refs
from agendaparse.extractors.rag_tables.rows import COMMENTARY
from agendaparse.extractors.rag_tables.stacks import Marks, stacks_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.card_labels import labels_rating
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import ColumnRole, column_role, is_known_header
from agendaparse.grammar.tables.periods import is_time
from agendaparse.grammar.tables.status import has_words, read_status
from agendaparse.grammar.values import has_digits

_LABEL = regex.compile(
    r"""(?x)(?<!\S)(?:
          (?P<name>(?:\p{Lu}|^\p{Ll})[\w/%-]{0,15}(?:\ [\w/%()]{1,15}){0,3}):   # Lead officer:
        | ^(?P<name>Target|Actual|Previous|Status|RAG(?:\ \w{6})?)\ [-–]\B      # RAG status - Red
        | ^(?P<name>Target|Actual|Previous)(?=\ [£<>]?\d[^:]{0,20}$)            # Target 90%
    )"""
)
_CURRENT_RESULT = regex.compile(r"(?:current |latest )?(?:performance|result|value)", regex.I)
_RATED_TITLE = regex.compile(r"\((?P<status>Red|Amber|Green|Blue|Grey)\)$")
_DESCRIPTION = regex.compile(r"description|detail|definition", regex.I)
MAX_TITLE_WORDS = 60
ACTUAL, STATUS = "Actual", "Status"


class _Field(NamedTuple):
    """A value with its label, which is empty for a title or running text."""

    label: str
    cell: Cell

    @property
    def role(self) -> ColumnRole | None:
        return column_role(self.label)


def with_cards(items: Sequence[Item], marks: Marks) -> Sequence[Item]:
    """The items with a form in the place of each card, if several cards have a rating."""
    stacks = stacks_of(items, marks)
    cards = [card for stack in stacks for card in _cards(_fields(stack))]
    cards = [(title, _with_status(title, fields)) for title, fields in cards]
    cards = [card for card in cards if any(one.role in ("status", "target") for one in card[1])]
    cards = [(title, fields) for title, fields in cards if not _follows_form(title, fields[0].cell, items)]
    are_distinct = 2 * len({title.text for title, _ in cards}) > len(cards)
    if not (are_distinct and _are_ratings([one.cell for card in cards for one in card[1] if one.role == "status"])):
        return items
    return _replaced(items, cards)


def _follows_form(title: Cell, first: Cell, items: Sequence[Item]) -> bool:
    """Whether a table is between a plain paragraph and a card's first field. The card's name is then in that table."""
    return not title.blocks[0].emphasised and any(isinstance(item, Table) for item in items[title.row + 1 : first.row])


def _replaced(items: Sequence[Item], cards: Sequence[tuple[Cell, list[_Field]]]) -> list[Item]:
    """The items without those that the cards are made of, and with each card's form where its title was."""
    cells = [cell for title, fields in cards for cell in (title, *(one.cell for one in fields))]
    used, lines = {cell.row for cell in cells}, {id(line) for title, _ in cards for line in title.blocks[0].lines}
    for n, item in enumerate(items):  # the later lines of a title, and a label above its value
        if isinstance(item, Block):
            is_label = n + 1 in used and _is_subheading(item.text.rstrip(":"))
            used.update([n] if is_label or lines.intersection(map(id, item.lines)) else ())
    placed: list[tuple[int, float, Item]] = [(n, 0, item) for n, item in enumerate(items) if n not in used]
    placed += [(title.row, title.box.top if title.box else 0, _form(title, fields)) for title, fields in cards]
    return [item for _, _, item in sorted(placed, key=lambda one: one[:2])]


def _are_ratings(cells: Sequence[Cell]) -> bool:
    """Whether several statuses have a colour, or differ. "Rating: Good" throughout may be an inspector's."""
    statuses = [one.status for cell in cells if (one := read_cell(cell)) and one.status]
    has_colour = any(light_in(cell) or cell.text.lower() in GRADES for cell in cells)
    return len(statuses) >= MIN_CARDS and not GRADES.isdisjoint(statuses) and (has_colour or len({*statuses}) > 1)


def _fields(stack: Sequence[Cell]) -> list[_Field]:
    """The fields of a stack. A label alone takes the next paragraph, and a figure alone is the result."""
    fields: list[_Field] = []
    for label, cell in _without_headings([list(split_paragraph(paragraph)) for paragraph in stack]):
        last = fields[-1] if fields else None
        if not label and last and last.label and not (last.cell.text or last.cell.drawings) and _can_be_value(cell):
            fields[-1] = _Field(last.label, cell)
        else:
            fields.append(_Field(_label_by_value(label, cell), cell))
    figures = [n for n, one in enumerate(fields) if one.label == ACTUAL]
    is_figure_first = all([one.role for one in fields[n + 1 : n + 3]] == [None, "target"] for n in figures)
    for n in figures:  # a tile may have its figure above its title
        if n + 1 < len(fields) and not fields[n + 1].label and _starts_tile(fields, n, is_figure_first=is_figure_first):
            fields[n : n + 2] = fields[n + 1], fields[n]
    return fields


def _without_headings(paragraphs: Sequence[list[_Field]]) -> Iterator[_Field]:
    """The fields of paragraphs. "Progress" is no label at the top of whole cards such as "Pier - Status: Red"."""
    first = next((n for n, fields in enumerate(paragraphs) if any(field.role == "status" for field in fields)), 0)
    for n, fields in enumerate(paragraphs):
        is_heading = n + 1 == first and not paragraphs[first][0].label and not any(field.cell.text for field in fields)
        if not is_heading:
            yield from fields


def _label_by_value(label: str, cell: Cell) -> str:
    """The label, unless the value shows what it is: a figure alone, or a status alone or as "Progress"."""
    if is_value(cell.text):
        is_numbered_heading = cell.blocks[0].label and cell.blocks[0].text[:1].isupper()
        is_other = is_numbered_heading or is_time(cell.text) or ", " in cell.text
        is_result = read_status(label) or _CURRENT_RESULT.fullmatch(label) or not (label or is_other)  # "Target met: 9"
        return ACTUAL if is_result else label
    is_open = label in ("", "Progress", "Performance")
    return STATUS if is_open and read_status(cell.text, leading=False) else label


def _can_be_value(cell: Cell) -> bool:
    return not cell.blocks[0].emphasised or is_value(cell.text) or read_named(cell, standalone=True) is not None


def _starts_tile(fields: Sequence[_Field], n: int, *, is_figure_first: bool) -> bool:
    """Whether a figure is larger than the text below and nearer to it; without positions, whether that is a title."""
    above, figure, below = (fields[at].cell for at in (n - 1, n, n + 1))
    if not (above.box and figure.box and below.box):
        return below.blocks[0].emphasised and is_figure_first
    is_nearer = -2 * figure.box.overlap_y(below.box) < -figure.box.overlap_y(above.box)
    return figure.blocks[0].size > below.blocks[0].size and (n == 0 or above.page != figure.page or is_nearer)


def split_paragraph(paragraph: Cell) -> Iterator[_Field]:
    """The labelled values of a paragraph, and any text before them."""
    title = paragraph.blocks[0]
    if _is_subheading(paragraph.text):
        yield _Field(paragraph.text, _part(paragraph, title, 0, 0))
        return
    if title.emphasised and ":" not in title.text and (rated := _RATED_TITLE.search(title.text)):
        yield _Field("", _part(paragraph, title, 0, rated.start()))
        yield _Field(STATUS, _part(paragraph, title, *rated.span("status")))
        return
    for block in split_at_labels(paragraph.blocks[0], _is_label):
        labels: list[regex.Match[str]] = []
        for match in _LABEL.finditer(block.text, overlapped=True):
            is_usual = is_known_header(match["name"]) or labels_rating(match["name"])
            is_clear = is_usual or not (match.start() or block.emphasised)
            if is_clear and _is_label(match["name"]) and match.start() > (labels[-1].end() + 1 if labels else -1):
                labels.append(match)
        starts = [*(match.start() for match in labels), len(block.text)]
        if not labels or starts[0]:
            yield _Field("", _part(paragraph, block, 0, starts[0]) if labels else replace(paragraph, blocks=[block]))
        for match, end in zip(labels, starts[1:], strict=True):
            yield _Field(match["name"], _part(paragraph, block, match.end(), end))


def _is_subheading(text: str) -> bool:
    """Whether a paragraph is a label without a colon: "Progress"."""
    if ":" in text or has_digits(text) or not is_known_header(text):
        return False
    return column_role(text) not in ("title", "group") and not read_status(text)


def _is_label(text: str) -> bool:
    """Whether the words before a colon name a field. "Action 3" is the start of a title."""
    role = column_role(text)
    if role is None:
        return labels_rating(text)
    return role not in ("title", "group") or (is_known_header(text) and not has_digits(text))


def _part(paragraph: Cell, block: Block, start: int, end: int) -> Cell:
    """Part of a paragraph, in the style of its own words."""
    text = block.text[start:end].strip().rstrip(" |;,–-")
    part = block.excerpt(text if text.count(" ") >= MAX_VALUE_WORDS else text.rstrip("."))
    runs = (run for line in block.lines for run in line.runs if run.text.strip() == part.text)
    style = next((run.style for run in runs), None)
    fill = style.fill if style and style.fill else paragraph.fill
    return replace(paragraph, blocks=[replace(part, style=style or part.style)], fill=fill)


def _cards(fields: Sequence[_Field]) -> Iterator[tuple[Cell, list[_Field]]]:
    """Each title with its fields."""
    headings = [n for n, one in enumerate(fields) if n == 0 or (not one.label and one.cell.blocks[0].emphasised)]
    for section in (fields[start:end] for start, end in pairwise([*headings, len(fields)])):
        for card in (section[start:end] for start, end in pairwise([*_starts(section), len(section)])):
            title = next((one for one in card if one.role == "title"), None) if card[0].label else card[0]
            if title and has_words(title.cell.text) and title.cell.text.count(" ") < MAX_TITLE_WORDS:
                yield title.cell, [one for one in card if one is not title]


def _starts(section: Sequence[_Field]) -> list[int]:
    """Where cards start under one heading: at the heading if there is one card, else where the first label recurs."""
    counts = Counter(one.label for one in section if one.label)
    is_several = any(counts[one.label] > 1 for one in section if one.role in ("status", "target"))
    min_count = 2 if is_several else 1
    first = next((field for field in section if counts[field.label] >= min_count), None)
    starts = [n for n, one in enumerate(section) if first and one.label == first.label]
    if not is_several:
        return starts[:1] if first and first.role == "title" and not _DESCRIPTION.search(first.label) else [0]
    return starts if first and first.role in ("title", "ref") else [_title_before(section, n) for n in starts]


def _title_before(section: Sequence[_Field], start: int) -> int:
    """The title among the unlabelled paragraphs before a field: the last that is numbered or is not a sentence."""
    before = list(takewhile(lambda n: not section[n].label, range(start - 1, -1, -1)))
    texts = ((n, section[n].cell.text) for n in before if not section[n].cell.blocks[0].emphasised)
    titles = (n for n, text in texts if not text.endswith(".") or split_refs([(text, None)]))
    return next(titles, before[0] if before else start)


def _with_status(title: Cell, fields: list[_Field]) -> list[_Field]:
    """The fields of a tile that has a target but no labelled status, with the colour of its result or title as one."""
    roles = {one.role for one in fields}
    results = [one.cell for one in fields if one.role in ("actual", "period")]
    for cell in (results[-1], replace(title, blocks=[])) if results and "target" in roles else ():
        if "status" not in roles and (shown := read_cell(cell)) and shown.status in GRADES:
            return [*fields, _Field(STATUS, cell)]
    return fields


def _form(title: Cell, fields: Sequence[_Field]) -> Table:
    """A card as a table: its title, and then a row for each label. Only statuses and trends keep their colours."""
    values: dict[str, Cell] = {}
    for label, cell in fields:
        if label or not cell.blocks[0].numeral:  # a numbered paragraph is the report's own
            name = label or next((one for one in values if column_role(one) == "commentary"), COMMENTARY)
            if name not in values:
                is_marked = column_role(name) in ("status", "previous_status", "direction")
                values[name] = cell if is_marked else replace(cell, fill=None, drawings=())
            elif not label and cell.page == values[name].page:
                values[name] = replace(values[name], blocks=values[name].blocks + cell.blocks)
    cells = [replace(title, row=0, column=0, colspan=2, fill=None, drawings=())]
    for row, (label, cell) in enumerate(values.items(), 1):
        cells += Cell(row, 0, [Block(text=label)]), replace(cell, row=row, column=1)
    return Table(cells, CARD, False, title.blocks[0].pages)
