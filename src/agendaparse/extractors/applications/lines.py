"""Paragraphs, forms and schedules flattened into one sequence of lines, each with the field that its label names."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from agendaparse.document import Block, Cell, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.comments import read_comment
from agendaparse.grammar.applications.labels import Field, field_of, split_labelled
from agendaparse.grammar.applications.references import SERIAL_DIGITS, find_references
from agendaparse.grammar.applications.subjects import (
    address_score,
    is_address,
    split_subject,
    starts_proposal,
    starts_site,
)
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.tables.money_columns import names_payees
from agendaparse.grammar.tables.payments import has_money
from agendaparse.grammar.text import POSTCODE, join_lines
from agendaparse.utils.grouping import join_consecutive

_BEFORE_REFERENCE = regex.compile(r"(?:\b(?:under|applications?|permission|no|number|ref\w*)\.?|:)$", regex.IGNORECASE)
_ITEM_LETTER = regex.compile(r"^\p{Ll} (?=[\p{Lu}\d])")  # "b Land at Mill Lane", without a stop or bracket
_LONG_SERIAL = regex.compile(r"\d{5}")  # "E/31412"; no minute has so high a number
_NEXT_ENTRY = regex.compile(
    r"""(?<= \p{L}{4}\. | \b(?i:received|note|only|required|were):   # the end of a sentence or a run-in heading
           | \b(?i:noted|consideration|decision):?
           | (?:[-–]\ |\ (?=\p{Lu}))(?i:(?:no\ )?(?:objections?|comments?)|object|support|approved|refused|granted)
        )[ ]
        (?<!\b(?i:of|to|under|previous(?:ly)?)\ (?:the\ |planning\ )?\w+\ )  # not "Revision of Approved 29/0412/F"
        (?:[\d.]{2,8}\ |•\ |(?:\(?\w{1,3}\)|[ivx]{1,4}\.)\ (?:\p{L}+\ \p{L}+\ [-–]\ )?)?  # "2.2", "(b) For comment -"
        (?=(?P<number>[A-Z\d]{1,10}/\S{3,30})(?:,\ (?!which)|\ \W{0,2}[\p{Lu}\d]))  # not "31/0412/F was refused" """,
    regex.VERBOSE,
)
_UNKNOWN_LABEL = regex.compile(r"\p{Lu}\p{Ll}+(?: \p{L}+){0,2}: ")
MIN_STACKED_LABELS = 3  # two in a row are more often an empty field and the next
MIN_SCHEDULE_COLUMNS = 3  # for the reference, the site and the proposal
MAX_ROW_LINES = 8  # from a column header to the text below it
MAX_REFERENCE_CELL_CHARS = 60
EDGE_TOLERANCE = 4.0  # points
MAX_STREET_CHARS = 25  # characters after a house number, which layout takes for the number of a paragraph


class FieldLine(NamedTuple):
    """A paragraph, a cell, or the part of one that follows a label.

    Attributes:
        text: Its words, without the label.
        field: The field that its label or column header names, or None.
        source: What to cite.
        emphasised: Whether it is styled as a heading, or starts a row of a table.
        decision: The index of the resolution that it belongs to, or None.
        continued: The sources of any later lines that were joined to it.
        heads_list: Whether it is a verdict that its position shows to be for the entries below it.
    """

    text: str
    field: Field | None
    source: Block | Cell
    emphasised: bool = False
    decision: int | None = None
    continued: tuple[Block | Cell, ...] = ()
    heads_list: bool = False


def block_lines(block: Block, text: str | None = None) -> Iterator[FieldLine]:
    """The lines of a paragraph, or of the table that a block represents."""
    if block.table is not None:
        yield from table_lines(block.table)
        return
    if text is None:
        text = block.full_text if _label_is_detail(block) else block.text
    text = _ITEM_LETTER.sub("", text) if block.emphasised else text
    entries = (entry for lines in _entries(block, text) for entry in _numbered_entries(lines))
    for field, value in (pair for entry in entries for pair in split_labelled(entry)):
        yield FieldLine(value, field, block, block.emphasised)


def _label_is_detail(block: Block) -> bool:
    """Whether what layout took for a paragraph's number is a reference, a house number or half of a postcode."""
    if not block.label:
        return False
    references = find_references(block.label) if "/" in block.label else []
    if any(
        reference.certain or reference.leading_digits > SERIAL_DIGITS or _LONG_SERIAL.search(reference.text)
        for reference in references
    ):
        return True
    return has_house_number(block) or POSTCODE.fullmatch(block.full_text) is not None


def has_house_number(block: Block) -> bool:
    """Whether the number before a block is part of an address or counts homes: "4 Mill Lane", but not "4 Land at"."""
    if not (block.label or "").isdecimal():
        return False
    if starts_proposal(block.full_text):
        return not starts_proposal(block.text)  # "4 Erection of flats" is the fourth item
    return address_score(block.text[:MAX_STREET_CHARS]) > 0 and not starts_site(block.text)


def _entries(block: Block, text: str) -> Iterator[str]:
    """Split a paragraph before each printed line that starts another application: a list without gaps."""
    for above, line in pairwise(block.lines if "/" in text else ()):
        first = line.text.partition(" ")[0]
        found = find_references(first) if "/" in first else []
        starts_with_reference = bool(found) and found[0].certain and found[0].start == 0
        if not starts_with_reference or ends_mid_phrase(above.text) or _BEFORE_REFERENCE.search(above.text):
            continue
        before, reference, after = text.partition(f" {first}")
        if reference and not after.lstrip()[:1].islower():
            yield before
            text = reference.lstrip() + after
    yield text


def _numbered_entries(text: str) -> Iterator[str]:
    """Split a paragraph where a sentence heads another application: "No objection. 2.2 31/0412/F Porch"."""
    start = 0
    if "/" in text:
        for match in _NEXT_ENTRY.finditer(text):
            if any(reference.certain for reference in find_references(match["number"])):
                yield text[start : match.start()]
                start = match.end()
    lead_in, _, last = text[start:].rpartition(": ")
    if "the following" in lead_in.lower() and " " not in last and find_references(last):
        yield f"{lead_in}:"  # layout joined the first reference to the introduction of its list
        yield last
    else:
        yield text[start:]


def table_lines(table: Table) -> Iterator[FieldLine]:
    """The lines of a schedule with a row for each application, or of a form with a label beside each value."""
    if table.rows and names_payees([cell.text for cell in table.rows[0]]):
        return
    rows = list(_rows_with_columns(table))
    inferred = {} if any(columns for _, columns in rows) else _columns_by_content([cells for cells, _ in rows])
    for cells, columns in rows:
        first = max(filter(_reference_in, cells), key=_has_certain_reference, default=None)
        if first is not None and not _has_certain_reference(first) and columns.get(first.column) != "reference":
            if not columns and _has_amount(cells):
                continue  # a cheque or an invoice
            if first.column in columns:  # its header names something else, such as a grid reference
                first = None
        if first is not None and (columns or not any(field_of(cell.text) for cell in cells)):
            yield FieldLine(_reference_in(first) or "", "reference", first, emphasised=True)
            cells.remove(first)
            columns = columns or _plain_columns(cells, inferred)
        for cell in cells:
            yield from _cell_lines(cell, columns, has_reference=first is not None)


def _has_amount(cells: Sequence[Cell]) -> bool:
    return any(read_amount(cell.text) and has_money(cell.text) for cell in cells)


def _cell_lines(cell: Cell, columns: dict[int, Field], *, has_reference: bool) -> Iterator[FieldLine]:
    """The lines of one cell, given the fields of the columns and whether its row has a reference."""
    if columns.get(cell.column) == "proposal" and "site" not in columns.values():
        yield from _proposal_and_site(cell)
    elif cell.column in columns:
        yield FieldLine(cell.text, columns[cell.column], cell)
    elif has_reference and len(cell.blocks) > 1 and not any(map(_ends_line, cell.blocks[:-1])):
        yield FieldLine(cell.text, None, cell, cell.bold)  # one description, typed with line breaks
    else:
        yield from (line for block in cell.blocks for line in block_lines(block))


def _rows_with_columns(table: Table) -> Iterator[tuple[list[Cell], dict[int, Field]]]:
    """The filled cells of each row of values, with the fields that a header or a row of labels above gives them."""
    header = schedule_columns(table)
    columns = header
    for row in table.rows[1:] if header else table.rows:
        cells = [cell for cell in row if cell.text]
        labels = {cell.column: field for cell in cells if (field := field_of(cell.text))}
        if len(labels) == len(cells) > 1:  # "Applicant | Agent"
            columns = labels
            continue
        if columns != header and any(field for cell in cells for field, _ in split_labelled(cell.text)):
            columns = {}  # the form goes on with labels beside their values
        yield cells, columns


def _columns_by_content(rows: Sequence[Sequence[Cell]]) -> dict[int, Field]:
    """The columns of sites and of proposals in a schedule without a header; empty unless both are clear."""
    wide = (row for row in rows if len(row) >= MIN_SCHEDULE_COLUMNS)
    numbered = [row for row in wide if any(_reference_in(cell) and _has_certain_reference(cell) for cell in row)]
    sites: Counter[int] = Counter()
    proposals: Counter[int] = Counter()
    for cell in (cell for row in numbered for cell in row if not _reference_in(cell)):
        if any(field for field, _ in split_labelled(cell.text)):
            return {}  # a form
        site, proposal = split_subject(cell.text)
        if proposal is None and is_address(site or ""):
            sites[cell.column] += 1
        elif proposal and not address_score(site or ""):
            proposals[cell.column] += 1
    if len(sites) != 1 or len(proposals) != 1 or sites.keys() == proposals.keys() or 2 * sites.total() < len(numbered):
        return {}
    return {next(iter(sites)): "site", next(iter(proposals)): "proposal"}


def _plain_columns(cells: Sequence[Cell], columns: dict[int, Field]) -> dict[int, Field]:
    """The columns, unless a row has more than a value in one of them: a clerk may type a comment below it."""
    plain = {cell.column for cell in cells if len(cell.blocks) == 1 and read_comment(cell.text) is None}
    return columns if plain.issuperset(columns) else {}


def _has_certain_reference(cell: Cell) -> bool:
    return any(number.certain for number in find_references(cell.text))


def _ends_line(block: Block) -> bool:
    """Whether a paragraph in a cell is complete: a sentence, a labelled value, or an address."""
    return block.text.endswith(".") or ":" in block.text or address_score(block.text) > 0


def _proposal_and_site(cell: Cell) -> Iterator[FieldLine]:
    """Split a cell in which the site starts on a line of its own below the proposal."""
    texts = [text for block in cell.blocks for text in [line.text for line in block.lines] or [block.full_text]]
    start = next((index for index, text in enumerate(texts) if index and starts_site(text)), None)
    if start is None:
        yield FieldLine(cell.text, "proposal", cell)
    else:
        yield FieldLine(join_lines(texts[:start]), "proposal", cell)
        yield FieldLine(join_lines(texts[start:]), "site", cell)


def is_schedule(table: Table) -> bool:
    """Whether a table lists applications, by its header or by what its columns hold."""
    return bool(schedule_columns(table) or _columns_by_content(table.rows))


def schedule_columns(table: Table) -> dict[int, Field]:
    """The field of each column of a schedule of applications; empty for any other table."""
    header = [cell for cell in table.rows[0] if cell.text] if len(table.rows) > 1 else []
    columns = {cell.column: field for cell in header if (field := field_of(cell.text)) is not None}
    is_header = len(columns) > 1 and 2 * len(columns) > len(header) and not any(map(_reference_in, header))
    return columns if is_header and {"site", "proposal", "reference"} & {*columns.values()} else {}


def _reference_in(cell: Cell) -> str | None:
    """The text of a cell that holds only references; one that a narrow column wrapped is joined."""
    if len(cell.text) > MAX_REFERENCE_CELL_CHARS:
        return None
    for text in (cell.text, cell.text.replace(" ", "")):
        found = find_references(text)
        other_chars = len(text) - sum(reference.end - reference.start for reference in found)
        if found and other_chars <= len(" and ") * (len(found) - 1):
            return text
    return None


def with_values(lines: Iterable[FieldLine]) -> list[FieldLine]:
    """Join each label that is alone on its line to the line after it."""
    joined = join_consecutive(
        _without_stacked_labels(_under_column_headers(list(lines))),
        lambda label, line: label.field and not label.text and line.field is None,
        lambda label, line: line._replace(field=label.field),
    )
    return list(_with_unknown_labels([line for line in joined if line.text]))


def _with_unknown_labels(lines: Sequence[FieldLine]) -> Iterator[FieldLine]:
    """Read "Scheme: Erection of a porch" as a proposal if it is next to a labelled site, so "Scheme" is no house."""
    for index, line in enumerate(lines):
        beside = {other.field for other in lines[max(index - 1, 0) : index + 2]}
        is_in_form = line.field is None and "site" in beside and "proposal" not in beside
        label = _UNKNOWN_LABEL.match(line.text) if is_in_form else None
        if label and not (starts_proposal(line.text) or address_score(label[0])):
            value = line.text[label.end() :]
            yield line._replace(text=value, field="proposal") if starts_proposal(value) else line
        else:
            yield line


def _without_stacked_labels(lines: list[FieldLine]) -> Iterator[FieldLine]:
    """Leave out a column of labels that a converter put above all their values. The next line is not the last's."""
    for is_label, group in groupby(lines, key=lambda line: not line.text):
        run = list(group)
        if not is_label or len(run) < MIN_STACKED_LABELS:
            yield from run


def _under_column_headers(lines: list[FieldLine]) -> list[FieldLine]:
    """Give the field of a label in a row of headers to the text below it, where no table was recognised."""
    for index, (label, beside) in enumerate(pairwise(lines)):
        header = label.source
        neighbour = beside.source
        if not label.field or label.text or not (isinstance(header, Block) and isinstance(neighbour, Block)):
            continue
        if header.emphasised and header.emphasis == neighbour.emphasis and header.is_left_of(neighbour):
            following = enumerate(lines[index + 1 : index + MAX_ROW_LINES], index + 1)
            below = next((position for position, line in following if _is_aligned(line, header)), None)
            if below is not None and lines[below].field is None:
                lines[index], lines[below] = label._replace(field=None), lines[below]._replace(field=label.field)
    return lines


def _is_aligned(line: FieldLine, header: Block) -> bool:
    return isinstance(line.source, Block) and abs(line.source.left - header.left) <= EDGE_TOLERANCE


def text_of(lines: Sequence[FieldLine]) -> str:
    """The lines as running text, in which each ends a sentence unless the next one continues it."""
    parts = [line.text for line in lines[:1]]
    for above, line in pairwise(lines):
        continues = line.text[0].islower() or above.text.lower().endswith((*".;:,", "that", " be"))
        parts += [" " if continues else ". ", line.text]
    return "".join(parts).strip()
