"""The attendance block as rows of spans, taken from the printed lines or from table cells.

Layout joins lines into paragraphs and may join a column of names or labels wrongly. The rows here ignore paragraphs.
"""

from collections.abc import Container, Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from agendaparse.document import Block, Box, Table
from agendaparse.document.position import STANDALONE
from agendaparse.document.rows import (
    TextCell,
    grid_cells,
    group_into_rows,
    in_one_column,
    printed_blocks,
    printed_cells,
    with_positions,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.person import name_shaped
from agendaparse.grammar.running_text import runs_on

COLUMN_TOLERANCE = 14.0  # points by which the left edges of one column may differ
PARAGRAPH_GAP = 0.7  # line heights of gap above a row that starts a new paragraph
JUSTIFIED_TOLERANCE = 1.5  # points by which the word gaps of a justified line may differ
DASH_WIDTH = 10.0  # points taken by a dash and the space after it
_SEPARATOR_AT_END = regex.compile(r"(?:[,;&]|\band)$")
_INITIAL = regex.compile(r"\p{Lu}\.")
_SURNAME_IN_LIST = regex.compile(r"\p{Lu}[\p{L}'’-]+(?:,|\s[-–(]|\s(?:and|together|with)\s)")
_ROW_NUMBER = regex.compile(r"^\d{1,2}[.)]\s*(?=\p{Lu})")  # "1.Ann Ash"
_FILLER = regex.compile(
    r"""(?x) [-–—_•·▪●○§()\[\]{}|.…\uf000-\uf8ff ]+     # rules, bullets and braces
    | \(? \d{1,2} [.)]?                                # row numbers
    | \(? (?i:vacan(?:t|cy)) \)?"""
)


@dataclass(frozen=True, slots=True)
class ListSpan:
    """Text that a reader sees as one unit of a row.

    Attributes:
        text: Its words.
        left: Its left edge in points.
        right: Its right edge in points.
        sources: The blocks it was printed in.
        bold: Whether all of it is bold or underlined.
        complete: Whether it is a whole paragraph, so that no later span continues it.
        mark: The attendance mark printed in a cell beside it ("P", "✓"), if any.
        describes: Whether a dash or the pattern of the list links it to the span on its left.
    """

    text: str
    left: float
    right: float
    sources: tuple[Block, ...]
    bold: bool = False
    complete: bool = False
    mark: str = ""
    describes: bool = False

    @property
    def box(self) -> Box:
        """Its horizontal extent, as a box without height."""
        return Box(self.left, 0.0, self.right, 0.0)

    def aligned_with(self, other: ListSpan) -> bool:
        """Whether two spans are in one column, flush left or centred."""
        return in_one_column(self.box, other.box, COLUMN_TOLERANCE)

    def joined(self, other: ListSpan, separator: str = " ") -> ListSpan:
        """This span with the text of another appended; it keeps its own position."""
        hyphenated = self.text.endswith("-") and self.text[-2:-1].isalpha() and separator == " "
        sources = self.sources + tuple(
            source for source in other.sources if all(source is not own for own in self.sources)
        )
        return replace(self, text=f"{self.text}{'' if hyphenated else separator}{other.text}", sources=sources)


@dataclass(slots=True)
class ListRow:
    """Spans at one height, left to right. `spaced` says that a paragraph gap is above them."""

    spans: list[ListSpan]
    spaced: bool = False

    @property
    def text(self) -> str:
        """The words of the row."""
        return " ".join(span.text for span in self.spans)


def printed_rows(blocks: Sequence[Block]) -> list[ListRow]:
    """The rows as they are printed, without paragraph numbers; none if the source has no geometry."""
    numbers = {block.label for block in blocks if _is_numbered(block)}
    cells = (cell for source in printed_blocks(blocks) for cell in _without_number(printed_cells(source), numbers))
    rows: list[ListRow] = []
    above: TextCell | None = None
    for row in group_into_rows(cells):
        first = row[0]
        gap = first.box.top - above.box.bottom if above is not None and above.page == first.page else 0.0
        spans = _without_fillers(_join_justified_words([_printed_span(cell) for cell in row]))
        if rows and _is_rest_of_row(rows[-1].spans, spans):
            rows[-1].spans = [replace(rows[-1].spans[0].joined(spans[0]), right=spans[0].right)]
        else:
            rows.append(ListRow(spans, spaced=gap > PARAGRAPH_GAP * first.box.height))
        above = first
    return [row for row in rows if row.spans]


def _is_rest_of_row(above: Sequence[ListSpan], below: Sequence[ListSpan]) -> bool:
    """Whether two rows are lines of one paragraph, and a list or sentence runs from one into the other."""
    if len(above) != 1 or len(below) != 1 or above[0].sources[0] is not below[0].sources[0]:
        return False
    if above[0].sources[0].is_plain_text:
        return False  # typed text is unwrapped already, and that of a PDF library may interleave columns
    return runs_on([above[0].text], [below[0].text])


def _without_number(cells: list[TextCell], numbers: Container[str | None]) -> list[TextCell]:
    """The cells of a block without the paragraph number that the first starts with."""
    number, _, rest = cells[0].text.partition(" ") if cells else ("", "", "")
    if number not in numbers:
        return cells
    return [replace(cells[0], text=rest), *cells[1:]] if rest else cells[1:]


def _printed_span(cell: TextCell) -> ListSpan:
    bold = cell.block.underlined or all(run.style.bold for run in cell.runs if run.text.strip(" :-–"))
    return ListSpan(cell.text, cell.box.x0, cell.box.x1, (cell.block,), bold)


def cell_rows(blocks: Sequence[Block], tables: Iterable[Table]) -> list[ListRow]:
    """The rows by table structure: the first paragraphs of a table row's cells, then the second ones, and so on.

    Args:
        blocks: The attendance block.
        tables: The tables of the paper. Blocks outside them get a row each.
    """
    positions = {id(block): position for block, position in with_positions(tables)}
    placed = [(block, positions.get(id(block), STANDALONE)) for block in printed_blocks(blocks) if block.text]
    rows: list[ListRow] = []
    last = STANDALONE
    for cells in group_into_rows(grid_cells(placed)):
        position = positions.get(id(cells[0].block), STANDALONE)
        # A converter makes any first row the header, so its bold means nothing.
        is_header = position.table is not None and all(cell.header for cell in position.table.rows[position.row])
        rows.append(ListRow([_paragraph_span(cell, plain=is_header) for cell in cells], not position.shares_row(last)))
        last = position
    for above, row in pairwise(rows):
        if row.text == ":":  # in a paragraph of its own
            above.spans.append(row.spans.pop())
    return [ListRow(spans, row.spaced) for row in rows if (spans := _without_fillers(row.spans))]


def _is_numbered(block: Block) -> bool:
    """Whether a block has a paragraph number. A capital letter may be an initial or an attendance mark."""
    number = block.numeral
    return number is not None and not (number.isalpha() and (number.isupper() or number == block.label))


def with_initial(block: Block) -> str:
    """The text of a block, after any initial that layout took for the letter of a list: "L. Wyn Onnen"."""
    is_initial = _INITIAL.fullmatch(block.label or "") is not None and not starts_with_person(block.text)
    is_name = is_initial and (name_shaped(block.text.partition(",")[0]) or _SURNAME_IN_LIST.match(block.text))
    return f"{block.label} {block.text}" if is_initial and is_name else block.text


def _paragraph_span(cell: TextCell, *, plain: bool) -> ListSpan:
    """A paragraph as one span, with a star or tick that layout took for its bullet."""
    block = cell.block
    text = f"{block.label} {block.text}" if block.label in ("*", "✓", "✔", "√", "†", "‡") else with_initial(block)
    bold = (block.bold or block.underlined) and not plain
    return ListSpan(text, cell.box.x0, cell.box.x1, (block,), bold, complete=True)


def _join_justified_words(spans: list[ListSpan]) -> list[ListSpan]:
    """Join the words of a justified line of a list, whose equal gaps are wide enough to look like columns."""
    start = next((at for at, span in enumerate(spans) if not span.text.endswith(":")), 0)
    words = spans[start:]
    gaps = [after.left - before.right for before, after in pairwise(words)]
    if len(gaps) < 2 or max(gaps) - min(gaps) > JUSTIFIED_TOLERANCE:
        return spans
    if not any(_SEPARATOR_AT_END.search(word.text) for word in words):
        return spans
    line = words[0]
    for word in words[1:]:
        line = line.joined(word)
    return [*spans[:start], replace(line, right=words[-1].right)]


def _without_fillers(spans: Sequence[ListSpan]) -> list[ListSpan]:
    """Drop fillers, and give a colon in a column of its own to the label before it."""
    found: list[ListSpan] = []
    dashes = [span.text[:1] in "-–—" for span in spans]
    for at, span in enumerate(spans):
        if span.text.startswith(":") and found:
            found[-1] = replace(found[-1], text=f"{found[-1].text}:")
            if rest := span.text.lstrip(":- "):
                found.append(replace(span, text=rest))
        elif not _FILLER.fullmatch(span.text):
            text = span.text if "(" in span.text else span.text.removesuffix(" )")  # part of a brace over several rows
            text = _ROW_NUMBER.sub("", text).lstrip("-–—•· ")
            span = span if text == span.text else replace(span, text=text)
            is_linked = at > 0 and not dashes[0] and (dashes[at] or spans[at - 1].text in ("-", "–", "—"))
            if is_linked and found and not found[-1].text.endswith(":"):
                span = replace(span, left=span.left + DASH_WIDTH if dashes[at] else span.left, describes=True)
            found.append(span)
    return found
