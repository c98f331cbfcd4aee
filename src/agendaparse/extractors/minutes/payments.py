"""The tables of a minute, including lists of payments that were typed as lines of text.

A heading or lead-in says what the amounts below it are. Under one about payments, consecutive lines with amounts are a
table, whatever separates their columns. Lines that adjoin a table found by layout, such as its total, are added to it.
Under a heading such as "Finance", which does not say, the rows themselves decide.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby, pairwise, takewhile
from typing import NamedTuple

from agendaparse.document import Block, Box, Role, RoleName, Table
from agendaparse.document.rows import TextCell, grid_cells, group_into_rows, printed_cells, with_positions
from agendaparse.document.texts import blocks_in
from agendaparse.extractors.common.printed_tables import TableText, read_printed
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.units import scales_in
from agendaparse.grammar.sentences import ends_clause, has_finite_verb, has_open_bracket
from agendaparse.grammar.tables.captions import TextLine, find_caption_lines
from agendaparse.grammar.tables.money_columns import (
    are_payment_headers,
    ends_with_purpose,
    heading_subject,
    names_payees,
    read_money,
    split_before_header,
    split_header,
)
from agendaparse.grammar.tables.payments import (
    MoneyEntry,
    Subject,
    are_payments,
    continues_other_sum,
    has_money,
    introduces_list,
    is_about_finance,
    is_balance_label,
    is_sum_of_last,
    is_total_label,
    may_head_payees,
    may_introduce_payments,
    may_mention_payments,
    read_entries,
    reference_to_list_above,
    says_how_paid,
    sentence_on_money,
    split_heading,
    split_off_total,
    subject_of,
    subject_under,
    with_purposes_last,
)
from agendaparse.layout.labels import split_label
from agendaparse.utils.grouping import group_consecutive, group_pairs, join_consecutive

MAX_HEADING_WORDS = 12
MIN_FULL_LINE_WORDS = 10  # of a line of running text that wraps
MAX_SENTENCE_LINES = 10
MAX_LINES_BEFORE_LIST = 3  # between a heading in the text and its first amount
MAX_LINES_BETWEEN_ROWS = 2  # without an amount: wrapped details, or the name of a group
MAX_BLOCKS_IN_ROW = 6  # of a table whose cells are separate blocks
MAX_BLOCKS_BETWEEN_ROWS = 12  # with the notes in the margins, at a page break
MAX_CELL_CHARS = 200  # in a table of amounts


class MinuteTable(NamedTuple):
    """A table in a minute.

    Attributes:
        text: Its title, headers and rows.
        blocks: The blocks that it was read from, with its caption.
    """

    text: TableText
    blocks: Sequence[Block]


class _Line(NamedTuple):
    """A printed line, with the lines that it wraps onto. Tabs separate its cells."""

    text: str
    blocks: Sequence[Block]
    starts_section: bool = False


def is_table_of_amounts(table: Table) -> bool:
    """Whether a table without borders holds data, and does not only position text: most rows have a cell of money."""
    rows = [texts for row in table.rows if (texts := [cell.text for cell in row if cell.text])]
    priced = sum(len(row) > 1 and any(map(_is_amount, row[1:])) for row in rows)
    return 2 * priced >= len(rows) > 1 and all(len(cell.text) <= MAX_CELL_CHARS for cell in table.cells)


def mark_payment_lines(blocks: Sequence[Block]) -> None:
    """Give a role to the blocks of lists of payments, so that none is taken for the heading of an item."""
    priced = [index for index, block in enumerate(blocks) if block.table is None and has_money(block.full_text)]
    for run in group_consecutive(priced, lambda run, index: index - run[-1] <= MAX_BLOCKS_BETWEEN_ROWS):
        near = blocks[max(run[0] - MAX_BLOCKS_BETWEEN_ROWS, 0) : run[-1] + MAX_BLOCKS_IN_ROW]
        if any(may_mention_payments(block.text) and subject_of(block.text) == "payments" for block in near):
            for block in _blocks_in_lists(_lines([block for block in near if block.table is None])):
                if block.role is None:
                    block.role = Role(RoleName.PARAGRAPH, "is in a list of payments")


def _blocks_in_lists(lines: Iterable[_Line]) -> Iterator[Block]:
    """Yield the blocks of the rows and column headers that follow a heading about payments."""
    heading: _Line | None = None
    rows: list[_Line] = []
    gap = 0
    for line in lines:
        if heading is not None and read_entries(line.text):
            block = line.blocks[0]
            is_row = block.number is None or any(map(_is_amount, line.text.split("\t")))
            # A numbered line may be the next item, unless the line before is a row that is numbered like it.
            like = [previous for previous in rows[-1:] if _list_style(previous.blocks[0]) == _list_style(block)]
            if is_row or like:
                listed_rows = [line] if is_row else [*like, line]
                for row in listed_rows:
                    yield from (row_block for row_block in row.blocks if row_block is not heading.blocks[0])
            rows = [line]
            gap = 0
        elif _is_header(line.text) or _leads_into_payments(line.text):
            heading = line
            rows = []
            gap = 0
            if _is_header(line.text):
                yield from line.blocks
        else:
            rows = []
            if " " in line.text:  # a single word may be a note in the margin
                gap += 1
            if gap > MAX_LINES_BETWEEN_ROWS or line.text.count(" ") >= MAX_HEADING_WORDS:
                heading = None


def _leads_into_payments(text: str) -> bool:
    sentence = sentence_on_money(text)
    leads_in = _is_short(sentence) or introduces_list(sentence) or may_introduce_payments(sentence)
    return leads_in and subject_of(sentence) == "payments"


def _list_style(block: Block) -> object:
    return block.number and block.number.shape, block.emphasis


def _is_short(text: str) -> bool:
    return text.count(" ") < MAX_HEADING_WORDS and not has_finite_verb(text)


def _is_header(text: str) -> bool:
    return "\t" in text and not has_money(text) and are_payment_headers(text.split("\t"))


def find_tables(title: str | None, heading: Sequence[Block], body: Sequence[Block]) -> list[MinuteTable]:
    """Find the tables of a minute, in printed order.

    Args:
        title: Its title.
        heading: The blocks of its heading.
        body: The blocks under the heading.
    """
    tables = _read_tables(title, heading, body)
    return _with_units(tables, body) if tables else []


def _with_units(tables: Sequence[MinuteTable], body: Sequence[Block]) -> list[MinuteTable]:
    """Add to the notes of each table the lines beside it that give its scale."""
    lines = [TextLine(block.text, block.emphasised) if block.table is None else None for block in body]
    units: dict[int, list[Block]] = {}
    for index, caption in find_caption_lines(lines).items():
        beside = (body[at] for at in (caption.title, *caption.notes) if at is not None)
        units[id(body[index])] = [block for block in beside if scales_in(block.text)]
    found = []
    for text, blocks in tables:
        added = [] if scales_in(text.title or "") else [line for block in blocks for line in units.get(id(block), ())]
        notes = (*text.notes, *(line.text for line in added))
        found.append(MinuteTable(text._replace(notes=notes), [*blocks, *added]))
    return found


def _read_tables(title: str | None, heading: Sequence[Block], body: Sequence[Block]) -> list[MinuteTable]:
    if not _may_list_payments(title or "", body):
        return [table for block in body if (table := _printed_table(block))]
    if body and heading and len(heading[0].lines) > 1 and not body[0].lines and body[0].sources == heading[0].sources:
        body = [heading[0], *body[1:]]  # text that runs on after the title has the lines of the heading
    reader = _Reader()
    reader.read_title(title or "", heading)
    runs = [list(run) for _, run in groupby(_lines_and_tables(body), _has_rows)]
    for run, below in pairwise([*runs, []]):
        reader.read_run(run, below)
    return reader.finish()


def _may_list_payments(title: str, body: Sequence[Block]) -> bool:
    """A quick test: a minute has an amount in its text, and either a table or a word about finance or paying."""
    texts = [title, *(block.full_text for block in body)]
    if not any(map(has_money, texts)):
        return False
    has_table = any(block.table is not None for block in body)
    return has_table or is_about_finance(title) or any(map(may_mention_payments, texts))


def _lines_and_tables(body: Sequence[Block]) -> Iterator[_Line | Block]:
    """Yield the lines of a minute's text, and the block of each table, in printed order."""
    for is_table, blocks in groupby(body, lambda block: block.table is not None):
        if is_table:
            yield from blocks
        else:
            for line in _lines(list(blocks)):
                yield from (line._replace(text=text) for text in split_before_header(line.text))


def _has_rows(part: _Line | Block) -> bool:
    return isinstance(part, Block) or bool(read_entries(part.text))


def _printed_table(block: Block) -> MinuteTable | None:
    """A table that layout found. Its title is the caption above it, or else its own title row."""
    text = read_printed(block.table) if block.table is not None else None
    captions = block.attached(RoleName.CAPTION)[:1]
    if text is None:
        return None
    return MinuteTable(text._replace(title=captions[0].text.rstrip(" :")) if captions else text, [*captions, block])


def _lines(blocks: Sequence[Block]) -> Iterator[_Line]:
    """The lines of some blocks as a reader sees them: blocks that are side by side share their lines."""
    for placed, group in groupby(blocks, lambda block: bool(block.lines) and not _is_prose(block)):
        if placed:
            yield from _lines_of_cells(_cells_of(list(group)))
        else:
            rows = group_consecutive(list(group), lambda _, block: block.position.follows_in_row)
            lines = (_line("\t".join(block.full_text for block in row), row, is_first=True) for row in rows)
            yield from join_consecutive(lines, lambda above, line: continues_other_sum([above.text], line.text), _join)


def _join(above: _Line, below: _Line) -> _Line:
    return above._replace(text=f"{above.text} {below.text}", blocks=[*above.blocks, *below.blocks])


def _is_prose(block: Block) -> bool:
    """Whether a block is a long paragraph without amounts, whose lines do not matter."""
    return len(block.text) > MAX_CELL_CHARS and not has_money(block.text)


def _cells_of(blocks: Sequence[Block]) -> Iterator[TextCell]:
    """The text cells of some blocks. A block beside one amount is a cell of that amount's row, even if it wraps."""
    printed = [  # an amount without a pound sign may have been taken for the number of the block beside it
        (source, block) for block in blocks for source in (block.sources if has_money(block.label or "") else [block])
    ]
    amount_lines = (source.lines[0] for source, _ in printed if source.lines and _is_amount(source.full_text))
    amounts = group_pairs((line.page, line.box) for line in amount_lines)
    for source, block in printed:
        beside: list[Box] = []
        if len(source.lines) > 1 and len(source.pages) == 1 and len(source.text) <= MAX_CELL_CHARS:
            top, bottom = source.lines[0].box.top, source.lines[-1].box.bottom
            beside = [box for box in amounts[source.lines[0].page] if top < box.mid_y < bottom]
        if beside and max(box.top for box in beside) < min(box.mid_y for box in beside):
            box = source.lines[0].box
            yield TextCell(
                source.full_text, source.lines[0].page, Box(box.x0, beside[0].top, box.x1, beside[0].bottom), block
            )
        else:
            yield from (cell if source is block else replace(cell, block=block) for cell in printed_cells(source))


def _lines_of_cells(cells: Iterable[TextCell]) -> Iterator[_Line]:
    seen: set[int] = set()
    for rows in group_consecutive(group_into_rows(cells), _wraps):
        blocks = list({id(cell.block): cell.block for row in rows for cell in row}.values())
        text = " ".join("\t".join(cell.text for cell in row) for row in rows)
        yield _line(text, blocks, is_first=id(blocks[0]) not in seen)
        seen.update(map(id, blocks))


def _line(text: str, blocks: Sequence[Block], *, is_first: bool) -> _Line:
    """A line without its bullet or list number. A cheque number or an initial only looks like one, and stays."""
    block = blocks[0]
    label = block.label if is_first and block.label else ""
    if label and not (label.isdecimal() or label[0].isupper() or (has_money(label) and not has_money(block.text))):
        text = text.removeprefix(label).lstrip()
    return _Line(text, blocks, is_first and (block.emphasised or bool(block.lead) or block.number is not None))


def _wraps(lines: Sequence[Sequence[TextCell]], below: Sequence[TextCell]) -> bool:
    """Whether a printed line continues those above it."""
    above = lines[-1]
    before = above[-1].text
    if any(_is_amount(cell.text) for cell in below[1:]):  # the details of a row may start above its amount
        is_cut = has_open_bracket(before) or before.endswith(",")
        return is_cut and not any(has_money(cell.text) for cell in above) and not introduces_list(before)
    if continues_other_sum([line[-1].text for line in lines[-MAX_SENTENCE_LINES:]], below[0].text):
        return True
    if above[-1].block is not below[0].block or (len(below) > 1 and not has_finite_verb(before)):
        return False
    return _continues_text(before, below[0].text)


def _continues_text(before: str, after: str) -> bool:
    """Whether two lines of a block are one text, as "Repair of the" and "gate £40.00" are, and not two rows."""
    if has_open_bracket(before) or (after[0] == "(" and not split_label(after)[0]):
        return True
    entries = read_entries(before) if has_money(after) else []
    is_full = before.count(" ") >= MIN_FULL_LINE_WORDS and not ends_clause(before)
    if len(entries) > 1 or (entries and is_full and "), " in "".join(entries[0].after)):  # a list that is run in
        return True
    if has_money(after) and (introduces_list(before) or (entries and not entries[0].after)):
        return False
    return (is_full and not entries) or after[0].islower() or ends_mid_phrase(before)


def _is_amount(text: str) -> bool:
    return has_money(text) and read_amount(text) is not None


@dataclass(slots=True)
class _List:
    """A list of payments that is being read.

    Attributes:
        title: Its heading.
        header: The cells of the line above its first row.
        is_announced: Whether the heading certainly introduces it, so that one row is enough.
        table: The part that layout found as a table, or None.
        rows: Its lines, and the rows of `table`.
        blocks: The blocks that it was read from.
    """

    title: str | None
    header: Sequence[str] = ()
    is_announced: bool = False
    table: TableText | None = None
    rows: list[MoneyEntry | tuple[str, ...]] = field(default_factory=list)
    blocks: list[Block] = field(default_factory=list)


class _Reader:
    """A state machine over the lines and tables of a minute."""

    def __init__(self) -> None:
        self._tables: list[MinuteTable] = []
        self._title = ""
        self._subject: Subject | None = None  # of the amounts that come next
        self._heading = ""  # the words that gave the subject
        self._heading_blocks: Sequence[Block] = ()
        self._in_title = False  # whether they are the title, which holds for the whole minute
        self._is_announced = False  # whether they are a heading or a lead-in, and not a remark
        self._has_rows = False  # whether a list has been read under them
        self._gap: list[_Line] = []  # the lines since the heading or the last row
        self._list: _List | None = None
        self._row_style: object = None  # of the number of the last row
        self._payee_style: object = None  # of the number of its first line, if its amount was on another
        self._purpose_last = False  # whether the header has the purpose after the amounts
        self._paid: list[float] = []

    def read_title(self, title: str, blocks: Sequence[Block]) -> None:
        self._title = title
        heading, rest = split_heading(title, in_list=False)
        self._set_subject(heading or title, blocks)
        self._in_title = self._subject == "payments"
        if heading:
            self.read_line(_Line(rest, blocks))

    def read_run(self, run: Sequence[_Line | Block], below: Sequence[_Line | Block]) -> None:
        """Read consecutive rows and tables, or the text between them. `below` is the next such run."""
        for line in below[:MAX_LINES_BETWEEN_ROWS]:
            if isinstance(line, _Line) and not read_entries(line.text):
                self._suggest_heading(line)
        self._judge_rows([part for part in run if isinstance(part, _Line)])
        for part in run:
            if isinstance(part, Block):
                self.read_table(part)
            else:
                self.read_line(part)

    def _suggest_heading(self, below: _Line) -> None:
        """Use words from below a list as its heading, if it has none."""
        if self._subject is None and (words := reference_to_list_above(below.text)):
            self._set_subject(words, below.blocks)

    def _judge_rows(self, lines: Sequence[_Line]) -> None:
        """Start a list if no heading says what some lines are, and they have the form of payments."""
        if self._subject in (None, "balances") and lines and read_entries(lines[0].text):
            rows = takewhile(lambda line: not split_heading(line.text, in_list=True)[0], lines)
            self._judge([entry for line in rows for entry in read_entries(line.text)])

    def _judge(self, entries: Sequence[MoneyEntry], *captions: str) -> None:
        above = [self._heading, *(line.text for line in self._gap[-MAX_LINES_BETWEEN_ROWS:])]
        if are_payments(entries, [self._title, *above, *captions]):
            gap = self._gap[-1:]  # it may be the header
            self._set_subject("Payments")
            self._gap = gap

    def read_line(self, line: _Line) -> None:
        heading, text = split_heading(line.text, in_list=self._subject == "payments")
        if heading:
            self._set_subject(heading, line.blocks)
        header, rest = split_header(text)
        if header and (self._subject == "payments" or names_payees([header]) or subject_of(header) == "payments"):
            self._read_header(line._replace(text=header))
            heading = header
            text = rest
        elif self._subject is None and has_money(text) and says_how_paid(text) and read_entries(text):
            self._subject = "payments"
            self._heading = ""
            self._is_announced = False
        elif self._subject == "other" and subject_of(self._heading) == "payments" and says_how_paid(text):
            self._subject = "payments"  # although its heading is under "Budget"
        entries = read_entries(text) if self._subject == "payments" else []
        entries = with_purposes_last(entries) if self._purpose_last else entries
        if entries and self._follows_total(entries[0]):
            self._set_subject("")
        elif entries and not (subject_of(text) and text.endswith(":")):
            self._read_rows(entries, line.blocks)
        elif not heading:
            self._read_text(line)

    def _read_rows(self, entries: Sequence[MoneyEntry], blocks: Sequence[Block]) -> None:
        """Add the entries of a line to the list. If the list ends among them, the rest are balances."""
        rows = _until_end_of_list(entries)
        if rows:
            self._add(rows, blocks)
            self._row_style = _list_style(blocks[0]) if blocks else None
        if len(rows) < len(entries) and self._has_rows:
            self._set_subject("Balances")

    def _follows_total(self, entry: MoneyEntry) -> bool:
        """Whether an entry that is no total comes straight after the total of the list, and so is not part of it."""
        last = self._list.rows[-1] if self._list and self._list.rows and not self._gap else ()
        labels = last.before if isinstance(last, MoneyEntry) else last
        return _is_payment(entry) and _is_final_total(labels)

    def _read_text(self, line: _Line) -> None:
        """Read a line that is not a row: it may start a list, interrupt it or end it."""
        text = line.text
        is_short = _is_short(text)
        sentence = sentence_on_money(text)
        if _is_header(text):
            self._read_header(line)
        elif sentence and self._is_heading(line, sentence, is_short=is_short):
            self._set_subject(text, line.blocks)
        else:
            if line.starts_section and _list_style(line.blocks[0]) == self._payee_style:
                line = line._replace(starts_section=False)
            self._gap.append(line)
            if not is_short or line.starts_section or len(self._gap) > MAX_LINES_BETWEEN_ROWS:
                self._close()
            starts_other_list = introduces_list(text) and not is_short and self._has_rows
            is_like_row = line.starts_section and has_money(text) and _list_style(line.blocks[0]) == self._row_style
            is_far = len(self._gap) > MAX_LINES_BEFORE_LIST
            leaves_heading = line.starts_section and not is_like_row if self._has_rows else is_far
            if starts_other_list or (leaves_heading and not self._in_title):
                self._set_subject("")

    @property
    def _yields_to_payees(self) -> bool:
        """Whether a header with a column of payees changes the subject to payments."""
        is_open = self._subject != "payments" and subject_of(self._heading) and may_head_payees(self._heading)
        return self._subject in (None, "balances") or bool(is_open)

    def _read_header(self, line: _Line) -> None:
        if self._yields_to_payees:
            self._set_subject("Payments")
            self._heading = ""
        self._purpose_last = ends_with_purpose(line.text)
        self._gap = [line]
        self._close()

    def _is_heading(self, line: _Line, sentence: str, *, is_short: bool) -> bool:
        """Whether a line that mentions money is about the amounts below it, and not a remark or part of a row."""
        if introduces_list(sentence) or line.text.endswith(":"):
            return True
        if subject_of(sentence) != "payments":
            return is_short or not (has_money(sentence) or self._in_title)
        if self._subject == "payments":
            return is_short and line.starts_section
        return (is_short and not has_money(sentence)) or (
            line.text.endswith(sentence) and may_introduce_payments(sentence)
        )

    def _set_subject(self, heading: str, blocks: Sequence[Block] = ()) -> None:
        self._close()
        self._heading_blocks = blocks
        self._subject = subject_under(heading, self._title, self._heading if self._is_announced else None)
        self._heading = sentence_on_money(heading).rstrip(" :;-–").replace("\t", " ")
        self._is_announced = introduces_list(heading) or _is_short(self._heading)
        self._in_title &= self._subject == "payments"
        self._has_rows = False
        self._gap = []
        self._purpose_last = False

    def _add(self, entries: Sequence[MoneyEntry], blocks: Sequence[Block]) -> None:
        gap = [line for line in self._gap[-MAX_LINES_BETWEEN_ROWS:] if any(map(str.isalpha, line.text))]
        first, *others = entries
        self._payee_style = None
        if self._lacks_payee(first, gap):
            payee = [line for line in gap if not has_finite_verb(line.text)]
            gap = []
            if payee:
                words = [word for line in payee for word in line.text.split()]
                first = first._replace(before=(" ".join(words),))
                blocks = [*(block for line in payee for block in line.blocks), *blocks]
                self._payee_style = _list_style(blocks[0]) if blocks[0].number else None
        self._extend_list([first, *others], blocks, gap)

    def _lacks_payee(self, entry: MoneyEntry, gap: Sequence[_Line]) -> bool:
        """Whether an amount is on a line of its own, and its words are in the lines above. A total needs none."""
        if entry.before or entry.after:
            return False
        return not is_sum_of_last(entry.pounds, self._paid) or (bool(gap) and is_total_label(gap[-1].text))

    def _extend_list(self, entries: Sequence[MoneyEntry], blocks: Sequence[Block], gap: Sequence[_Line]) -> None:
        """Add rows. The lines above them are the header of a new list, or rows without an amount in an open one."""
        if self._list is None:
            is_announced = self._in_title or self._has_rows or self._is_announced
            self._list = _List(self._heading or None, gap[-1].text.split("\t") if gap else (), is_announced)
        else:
            self._list.rows += [MoneyEntry(tuple(line.text.split("\t"))) for line in gap]
        self._list.rows += entries
        self._list.blocks += blocks
        self._paid += [entry.pounds for entry in entries if _is_payment(entry)]
        self._has_rows = True
        self._gap = []

    def read_table(self, block: Block) -> None:
        printed = _printed_table(block)
        if printed is None or block.table is None:
            return
        text = self._read_table_subject(printed, is_priced=has_money(block.text))
        if self._subject == "payments" and _needs_reading_by_line(block.table, text):
            for line in _lines_of_table(block.table):
                self.read_line(line._replace(blocks=[block]))
            if self._list is not None and any(listed is block for listed in self._list.blocks):
                return
        self._add_table(text, printed.blocks)

    def _read_table_subject(self, printed: MinuteTable, *, is_priced: bool) -> TableText:
        """Take the subject from a table's rows, title or headers. If they give none, add the heading to its title."""
        text = printed.text
        is_unmarked = self._subject in (None, "balances") and not names_payees(text.columns)
        if is_unmarked and is_about_finance(f"{self._title} {text.title}") and is_priced:
            self._judge(_entries_if_paid(text), text.title or "", " ".join(text.columns))
        if subject_of(text.title):
            if sentence_on_money(text.title or "").rstrip(" :;-–") != self._heading:
                self._set_subject(text.title or "", printed.blocks)
        elif names_payees(text.columns) and self._yields_to_payees:
            self._subject = "payments"
            self._heading = ""
        elif self._heading and is_priced and not (self._in_title and text.title):
            text = text._replace(title=" – ".join(filter(None, (self._heading, text.title))))
        return text

    def _add_table(self, text: TableText, blocks: Sequence[Block]) -> None:
        """Add a table to the list of lines just above it, or start a list with it."""
        if self._list is None or self._list.table is not None or self._gap or text.columns:
            self._close()
            self._list = _List(text.title)
        self._list.table = text
        self._list.rows += text.rows
        self._list.blocks += blocks
        money = list(read_money(text.columns, text.rows, (text.title, *text.notes), (self._heading,)))
        self._paid += [cell.amount.number for row in money for cell in row if cell.payment and cell.amount]
        for row in text.rows:
            if subject := heading_subject(row):
                self._subject = subject
                self._heading = row[0]
        self._has_rows = True
        self._gap = []
        if not any(cell.payment for row in money for cell in row):
            self._close()

    def _close(self) -> None:
        found = self._list
        self._list = None
        if found is not None and (text := _fitted(found, found.table) if found.table else _laid_out(found)):
            heading = self._heading_blocks if self._heading and self._heading in (text.title or "") else ()
            blocks = {id(block): block for block in (*found.blocks, *heading)}  # the rows are cited first
            self._tables.append(MinuteTable(text, list(blocks.values())))

    def finish(self) -> list[MinuteTable]:
        self._close()
        return self._tables


def _is_payment(entry: MoneyEntry) -> bool:
    return bool(entry.amounts and (entry.before or entry.after)) and not any(map(is_total_label, entry.before))


def _is_final_total(labels: Sequence[str]) -> bool:
    return any(is_total_label(label) and "sub" not in label.casefold() for label in labels)


def _until_end_of_list(entries: Sequence[MoneyEntry]) -> list[MoneyEntry]:
    """The entries of a line before any balance, and up to the total of those before it."""
    rows: list[MoneyEntry] = []
    for entry in takewhile(lambda entry: not any(map(is_balance_label, entry.before)), entries):
        rows.append(entry)
        if _is_final_total(entry.before) and is_sum_of_last(entry.pounds, [row.pounds for row in rows[:-1]]):
            break
    return rows


def _entries_if_paid(table: TableText) -> list[MoneyEntry]:
    """The rows that would be payments if a table were a list of them, which those in a column of receipts would not."""
    money = read_money(table.columns, table.rows, ("Payments",))
    rows = [row for row, cells in zip(table.rows, money, strict=True) if any(cell.payment for cell in cells)]
    return [entry for row in rows for entry in read_entries("\t".join(filter(None, row)))]


def _needs_reading_by_line(table: Table, text: TableText) -> bool:
    """Whether the rows of a table are not its payments: a cell has several amounts, or no cell has only an amount."""
    for cell in table.cells:
        lines = [
            line_text for block in cell.blocks for line_text in [line.text for line in block.lines] or [block.text]
        ]
        if sum(map(_is_amount, lines)) > 1:
            return True
    has_amounts = any(read_amount(cell) and (has_money(cell) or text.columns) for row in text.rows for cell in row)
    return not has_amounts and 2 * sum(any(map(has_money, row)) for row in text.rows) >= len(text.rows)


def _lines_of_table(table: Table) -> Iterator[_Line]:
    cells = [cell for block in blocks_in([table]) for cell in printed_cells(block)]
    return _lines_of_cells(cells or [cell for cell in grid_cells(with_positions([table])) if cell.text])


def _laid_out(found: _List) -> TableText | None:
    """Set lines in columns: the words before the amounts, the amounts aligned on the one paid, and the words after."""
    entries = [row for row in found.rows if isinstance(row, MoneyEntry)]
    payments = [entry for entry in entries if _is_payment(entry)]
    is_certain = found.is_announced and any("£" in amount for entry in entries for amount in entry.amounts)
    if len(payments) < (1 if is_certain else 2):
        return None
    before = _count_columns([entry.before for entry in payments], [entry.before for entry in entries])
    after = _count_columns([entry.after for entry in payments], [entry.after for entry in entries])
    paid = max(entry.paid for entry in entries)
    amounts = paid + max(len(entry.amounts) - entry.paid for entry in entries)
    rows = tuple(
        _spread(entry.before, before)
        + _spread(("",) * (paid - entry.paid) + entry.amounts, amounts)
        + _spread(entry.after, after)
        for entry in entries
    )
    has_header = len(found.header) == len(rows[0]) and not any(map(has_money, found.header))
    title = found.title or (None if has_header else "Payments")
    return TableText(title, (), tuple(found.header) if has_header else (), rows)


def _count_columns(of_payments: Sequence[Sequence[str]], of_all: Sequence[Sequence[str]]) -> int:
    """The columns for the words on one side of the amounts: the fewest that a payment has, or one for other rows."""
    return min((len(cells) for cells in of_payments if cells), default=1 if any(of_all) else 0)


def _fitted(found: _List, table: TableText) -> TableText:
    """Fit lines into the columns of a table, and likewise those of its own rows whose amount is out of place."""
    money = read_money(table.columns, table.rows, (table.title, *table.notes), (found.title,))
    paid = next((column for row in money for column, cell in enumerate(row) if cell.payment), None)
    if paid is None:
        return table
    width = len(table.rows[0])
    of_words = [column for column in _columns_of_words(table) if column != paid]
    # Without headers, one amount in each row is one column, however far the words before it have pushed it.
    is_ragged = not table.columns and all(sum(map(_is_amount, row)) < 2 for row in table.rows)
    rows: list[tuple[str, ...]] = []
    for row in found.rows:
        if isinstance(row, MoneyEntry):
            rows.append(_fitted_row(row, width, paid, of_words))
        else:
            entries = _misplaced_entries(row, paid, range(width) if is_ragged else of_words)
            rows += [_fitted_row(entry, width, paid, of_words) for entry in entries] or [row]
    return _with_rows(table, rows)


def _columns_of_words(table: TableText) -> Iterator[int]:
    """Yield the columns in which at least half the filled cells are not numbers."""
    for column, cells in enumerate(zip(*table.rows, strict=True)):
        filled = list(filter(None, cells))
        if filled and 2 * sum(read_amount(cell) is None for cell in filled) >= len(filled):
            yield column


def _misplaced_entries(row: Sequence[str], paid: int, other_columns: Iterable[int]) -> Sequence[MoneyEntry]:
    """Read a row as a line, if its amount shares its cell with words or is in one of some other columns."""
    if read_amount(row[paid]):
        return []
    if has_money(row[paid]) or any(_is_amount(row[column]) for column in other_columns):
        entries = read_entries("\t".join(filter(None, row)))
        return [part for entry in entries for part in split_off_total(entry)]
    return []


def _with_rows(table: TableText, rows: Sequence[tuple[str, ...]]) -> TableText:
    """A table with other rows. Those that it already had keep their colours."""
    known = dict(zip(table.rows, table.colours, strict=False))
    colours = tuple(known.get(row, (None,) * len(row)) for row in rows) if known else ()
    return table._replace(rows=tuple(rows), colours=colours)


def _fitted_row(entry: MoneyEntry, width: int, paid: int, of_words: Sequence[int]) -> tuple[str, ...]:
    """The cells of an entry in a table, given its column of amounts paid and its columns of words."""
    cells = [""] * width
    texts = [*entry.before, *entry.after]
    others = [amount for at, amount in enumerate(entry.amounts) if at != entry.paid]
    free = [column for column in range(width) if column != paid and column not in of_words]
    columns = of_words or free
    if others and len(others) <= len(free) and of_words:
        for column, amount in zip(free[-len(others) :], others, strict=True):
            cells[column] = amount
    else:
        texts += others
    for column, text in zip(columns, _spread(texts, len(columns)), strict=True):
        cells[column] = text
    cells[paid] = entry.amounts[entry.paid] if entry.amounts else ""
    return tuple(cells)


def _spread(cells: Sequence[str], count: int) -> tuple[str, ...]:
    """Exactly `count` cells: those too many are joined to the last, and those missing are empty."""
    joined = (*cells[: count - 1], " ".join(cells[count - 1 :])) if count else ()
    return (*joined, *[""] * (count - len(joined)))
