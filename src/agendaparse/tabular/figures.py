"""List the sums of money in the full text of a pack. Nothing is stored, so results of any version have them."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import NamedTuple

from agendaparse.errors import UsageError
from agendaparse.exporters.full_text.passages import Passage, evidence_of_rows, passages_of
from agendaparse.grammar.numbers.sum_clauses import names_other_time, sentences_with_sums, sums_with_clauses
from agendaparse.grammar.numbers.sums import may_have_sum
from agendaparse.grammar.numbers.years import find_periods, year_of
from agendaparse.grammar.sentences import last_sentence
from agendaparse.grammar.tables.cell_labels import SEPARATOR, RowLabel, label_rows
from agendaparse.grammar.tables.money_columns import read_money
from agendaparse.models import AgendaPack, Figure, SectionBlock, Table, Where
from agendaparse.models.citation import Citation
from agendaparse.models.common import line_span
from agendaparse.models.navigation import parsed_file
from agendaparse.runtime.collector import collector_paused
from agendaparse.tabular.meeting_context import context_of_heading, context_of_pack

MAX_SENTENCE_CHARS = 2000  # a longer text is a list without full stops, and each sum is labelled by its own clause
MAX_BLOCKS_BESIDE = 3  # on each side of a sum, on its line

_WORD = re.compile(r"[^\W\d_]{3}")  # unlike the "m" or "bn" of a sum


class PrintedSum(NamedTuple):
    """A sum in a block. `words` are those of its label that are about no other sum."""

    pounds: float | None
    text: str
    label: str
    year: str | None
    where: tuple[Where, ...]
    words: str
    is_in_table: bool = False


class BlockSums(NamedTuple):
    """The sums of a paragraph or a table.

    Attributes:
        passage: The passage that it is in.
        title: Its caption or heading.
        context: All the words above it that say what it is about, such as the title of its paper.
        exempt: Whether it is exempt.
        from_picture: Whether OCR read it from a pasted picture.
        sums: Its sums, in order.
    """

    passage: Passage
    title: str | None
    context: str
    exempt: bool
    from_picture: bool
    sums: list[PrintedSum]


def checked_year(year: str | None) -> str | None:
    """Return a caller's financial year as "2026/27", or raise `UsageError`."""
    if year is None:
        return None
    if written := year_of(find_periods(year)):
        return written
    raise UsageError(f"{year[:40]!r} is not a financial year.", remedy='Give both its years, as in year="2026/27".')


def sums_by_block(pack: AgendaPack, is_wanted: Callable[[str], bool] | None = None) -> Iterator[BlockSums]:
    """Yield the blocks that have sums, in printed order. `is_wanted` skips some by their text and its context."""
    captioned = {
        id(block): table
        for section in pack.sections
        for block, table in zip((block for block in section.blocks if block.table), section.tables, strict=True)
    }
    for passage in passages_of(pack):
        yield from _in_passage(passage, captioned, is_wanted)


def _in_passage(
    passage: Passage, captioned: Mapping[int, Table], is_wanted: Callable[[str], bool] | None
) -> Iterator[BlockSums]:
    private_texts = {block.full_text for block in passage.blocks if block.exempt}
    above = ""
    for index, (block, headings) in enumerate(passage.with_headings()):
        table = captioned.get(id(block), block.table)
        lead_in = last_sentence(above) if table else ""
        above = block.text
        if not table and not may_have_sum(block.text):
            continue
        exempt = block.exempt or passage.section.exempt
        title = (table and table.title) or next(reversed(headings), None)
        if title in private_texts and not exempt:
            title = None
        corner = table.columns[:1] if table else ()
        titles = (passage.item_title or passage.section.title, *headings[-1:], title, lead_in, *corner)
        context = "\n".join(dict.fromkeys(filter(None, titles)))
        beside = "" if table or _has_words(block) else _words_on_line(passage.blocks, index)
        if is_wanted and not is_wanted(f"{context}\n{beside}\n{block.full_text}"):
            continue
        if sums := list(_in_table(block, table, (lead_in, passage.item_title)) if table else _in_prose(block, beside)):
            yield BlockSums(passage, title, context, exempt, bool(table and table.from_picture), sums)


@collector_paused()
def figures_of(pack: AgendaPack) -> list[Figure]:
    """Return every figure of a pack, in printed order."""
    maker = FigureMaker(pack)
    return [maker.figure(block, printed) for block in sums_by_block(pack) for printed in block.sums]


class FigureMaker:
    """Gives the sums of a pack their meeting and citation."""

    def __init__(self, pack: AgendaPack) -> None:
        """Determine the pack's council."""
        self._pack = pack
        self._council = context_of_pack(pack).council
        self._citations: dict[tuple[Where, ...], Citation] = {}

    def figure(self, block: BlockSums, printed: PrintedSum) -> Figure:
        """Return the figure for one sum of a block."""
        passage = block.passage
        council = passage.council or (None if passage.section.in_later_pack else self._council)
        meeting = context_of_heading(council, passage.committee, passage.date)
        return Figure(
            printed.pounds, printed.text, printed.label, printed.year, block.title, meeting.council, meeting.committee,
            meeting.date, block.exempt, block.from_picture, self._citation(printed.where), printed.where,
        )  # fmt: skip

    def _citation(self, where: tuple[Where, ...]) -> Citation:
        if where not in self._citations:
            first = where[0] if where else Where()
            file = parsed_file(self._pack, first.file) if first.file else self._pack.source
            place = first.page, first.label, first.bbox
            self._citations[where] = Citation(file.sha256, first.file or file.name, *place, file.url, line_span(where))
        return self._citations[where]


def _in_prose(block: SectionBlock, beside: str) -> Iterator[PrintedSum]:
    """The sums of a paragraph. If it has no words of its own, those `beside` it are their label."""
    start = len(block.full_text) - len(block.text)
    for offset, printed in sums_in_text(block.text, block.where):
        where = _page_at(block, start + offset) or block.where
        yield printed._replace(label=beside or printed.label, words=beside or printed.words, where=where)


def _has_words(block: SectionBlock) -> bool:
    return _WORD.search(block.text) is not None


def _words_on_line(blocks: Sequence[SectionBlock], index: int) -> str:
    """The words on the line of a sum, as in a list of payments that was not read as a table; none if it has two."""
    own = blocks[index]
    near = (*blocks[max(index - MAX_BLOCKS_BESIDE, 0) : index], *blocks[index + 1 : index + 1 + MAX_BLOCKS_BESIDE])
    level = [block for block in near if _are_level(own, block)]
    if any(may_have_sum(block.text) for block in level):
        return ""
    return SEPARATOR.join(block.text for block in level if _has_words(block) and (own.exempt or not block.exempt))


def _are_level(block: SectionBlock, other: SectionBlock) -> bool:
    """Whether two blocks start and end at about the same heights of a page, unlike those of two columns."""
    if not block.where or not other.where:
        return False
    own, place = block.where[0], other.where[0]
    if own.bbox is None or place.bbox is None or own.page != place.page:
        return False
    _, top, _, bottom = own.bbox
    _, other_top, _, other_bottom = place.bbox
    return max(abs(top - other_top), abs(bottom - other_bottom)) < (bottom - top) / 2


def sums_in_text(text: str, where: tuple[Where, ...] = ()) -> Iterator[tuple[int, PrintedSum]]:
    """Yield each sum of some sentences, with its offset."""
    for start, sentence in sentences_with_sums(text):
        for found, words, year in sums_with_clauses(sentence):
            label = sentence if len(sentence) <= MAX_SENTENCE_CHARS else words
            yield (
                start + found.start,
                PrintedSum(found.pounds, sentence[found.start : found.end], label, year, where, words),
            )


def _page_at(block: SectionBlock, offset: int) -> tuple[Where, ...]:
    """The evidence for an offset in a block's full text; empty unless the block is known to run over pages."""
    if not block.page_breaks or not block.where:
        return ()
    page = next((page for start, page in reversed(block.page_breaks) if start <= offset), block.where[0].page)
    return tuple(where for where in block.where if where.page == page) or (Where(page=page, file=block.where[0].file),)


def _in_table(block: SectionBlock, table: Table, context: Sequence[str | None]) -> Iterator[PrintedSum]:
    """The sums of a table. `table` is that of the block, with the caption and notes from the blocks beside it."""
    assert block.table is not None
    for text in filter(None, (block.table.title, block.table.notes, *dict.fromkeys(table.columns))):
        yield from (printed for _, printed in sums_in_text(text, block.where[:1]))
    money = read_money(table.columns, table.rows, (table.title, table.notes), context)
    full_text = block.full_text
    offset = 0
    for index, (row, cells, names) in enumerate(
        zip(table.rows, money, label_rows(table.columns, table.rows), strict=True)
    ):
        where = evidence_of_rows(block, index, index + 1)
        for column, (text, cell) in enumerate(zip(row, cells, strict=True)):
            offset = max(offset, full_text.find(text, offset))
            if cell.amount and cell.is_money:
                label = names.label(column)
                yield PrintedSum(cell.amount.pounds, text, label, names.year(column), where, label, is_in_table=True)
            else:
                for start, printed in sums_in_text(text, where):  # a row with sentences may run on to the next page
                    yield _in_cell(printed, names, column)._replace(where=_page_at(block, offset + start) or where)
            offset += len(text)


def _in_cell(printed: PrintedSum, names: RowLabel, column: int) -> PrintedSum:
    """Add its row and column to a sum among words, such as "£40 a day"."""
    outer = [part for part in (names.words, names.header(column)) if part and printed.label not in part]
    has_own_time = find_periods(printed.label) or names_other_time(printed.label)
    is_in_name = printed.label in names.words
    return printed._replace(
        label=SEPARATOR.join((*outer, printed.label)),
        words=SEPARATOR.join((*outer, printed.words)),
        year=printed.year if has_own_time or is_in_name else names.year(column),
        is_in_table=True,
    )
