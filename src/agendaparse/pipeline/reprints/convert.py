"""Turn a reprint back into a source without pages, whose blocks cite the printed lines as their source lines."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import accumulate

from agendaparse.document import Block, Document, Furniture, Line, Notice, Page, SourceLine
from agendaparse.document.reprint import Reprint
from agendaparse.document.tags import Tag
from agendaparse.document.texts import blocks_in
from agendaparse.extractors.agenda.paragraphs import is_on_next_line
from agendaparse.grammar.furniture.stamps import read_stamp
from agendaparse.grammar.numbers.pages import item_stamp
from agendaparse.layout.furniture.stamps import DIGITS
from agendaparse.layout.lines import lines_of
from agendaparse.layout.stages import lay_out, page_layout, prepare_pages, without_position
from agendaparse.layout.tagged import tables_in
from agendaparse.layout.wording import Wording
from agendaparse.pipeline.reprints.detect import has_markup, is_typed, is_typed_under_headings
from agendaparse.pipeline.reprints.rejoin import joined_across_pages
from agendaparse.pipeline.reprints.unwrap import unwrap
from agendaparse.readers.alignment import set_source_lines
from agendaparse.readers.furniture import MAX_HEAD_COLUMNS
from agendaparse.readers.markdown.reader import read_markdown
from agendaparse.utils.grouping import group_by, group_consecutive

OWN_FURNITURE_SHARE = 0.9  # of the pages have the printer's own header or footer
MIN_BARRED_RUNS = 3  # that show a table with bars between its cells


def as_conversion(document: Document, wording: Wording) -> Document:
    """The blocks and tables of a reprint, without its pages."""
    pages = document.pages
    is_raw = _is_raw(pages)
    furniture = group_by(_take_own_furniture(pages), lambda own: own.page)
    empty_pages = {page.number: page_layout(page, [], furniture[page.number]) for page in pages}
    read, lines = _read_as_markdown(document) if is_raw else _read_blocks(document, wording)
    message = (
        f"This PDF appears to be printed from a text, so it was read as {'Markdown' if is_raw else 'converted text'}. "
        "Its own page breaks were not used to find its papers."
    )
    return replace(
        read,
        paged=False,
        measured=False,
        drawn=False,
        has_source_lines=True,
        tags=[],
        outline=[],
        notes=[*read.notes, Notice("read-as-text", message)],
        reprint=Reprint(empty_pages, {number: (line.page, line.box) for number, line in lines.items()}),
    )


def _is_raw(pages: Sequence[Page]) -> bool:
    """Whether the lines of the text were printed as they are, or with only their headings typeset."""
    if is_typed(pages):
        return has_markup(pages) or _has_bars(pages, 1)
    return _has_bars(pages, 2) and is_typed_under_headings(pages)  # "3 | Page" is no reason to lose the positions


def _has_bars(pages: Sequence[Page], count: int) -> bool:
    return sum(run.text.count(" | ") >= count for page in pages for run in page.runs) >= MIN_BARRED_RUNS


def _take_own_furniture(pages: Sequence[Page]) -> list[Furniture]:
    """Remove what the printer put at the same edge of nearly every page. All other furniture is the conversion's."""
    edges: list[Line] = []
    for page in pages:
        lines = lines_of(page.runs, page.number)
        edges += lines if len(lines) < 2 else [lines[0], lines[-1]]
    edges = list(filter(_may_be_own, edges))
    repeated = group_by(edges, lambda line: (round(line.box.bottom), DIGITS.sub("#", line.text)))
    needed = max(2, OWN_FURNITURE_SHARE * len(pages))
    own = [line for copies in repeated.values() if len(copies) >= needed for line in copies]
    taken = {id(run) for line in own for run in line.runs}
    for page in pages:
        page.runs = [run for run in page.runs if id(run) not in taken]
    return list(map(_as_furniture, own))


def _may_be_own(line: Line) -> bool:
    """Whether a printer may have added a line. It adds neither "Agenda Item 4" nor the header of a table."""
    return item_stamp(line.text) is None and len(line.segments) <= MAX_HEAD_COLUMNS


def _as_furniture(line: Line) -> Furniture:
    stamp = read_stamp(line.text)
    if stamp is None:
        return Furniture("artifact", line.text, line.page, line.box)
    return Furniture(stamp.kind, line.text, line.page, line.box, value=stamp.value)


def _read_as_markdown(document: Document) -> tuple[Document, dict[int, Line]]:
    """Give the text of the pages to the Markdown reader."""
    notes = prepare_pages(document)
    lines = [line for page in document.pages for line in lines_of(page.runs, page.number)]
    typed = list(unwrap(lines, document.pages[0].width))
    read = read_markdown("\n".join(line.text for line in typed))

    # The reader has counted the lines of the text, but a record should cite only the printed lines that it is on.
    firsts = list(accumulate((line.printed_lines or 1 for line in typed), initial=1))
    numbers = (first + at for first, line in zip(firsts, typed, strict=False) for at in range(line.printed_lines))
    numbered = dict(zip(numbers, lines, strict=True))
    for furniture in read.furniture or ():
        furniture.source_lines = tuple(line._replace(number=firsts[line.number - 1]) for line in furniture.source_lines)
    set_source_lines(read, "\n".join(numbered[at].text if at in numbered else "" for at in range(1, firsts[-1])))
    notes = [*document.notes, *notes]
    return replace(document, pages=read.pages, items=read.items, furniture=read.furniture, notes=notes), numbered


def _read_blocks(document: Document, wording: Wording) -> tuple[Document, dict[int, Line]]:
    """Lay out the pages as usual, but leave the furniture among the blocks, as it is in HTML."""
    # Only tables keep their tags. That of a paragraph would join its short lines: "4 June 2030 / 7.00 pm".
    tables = list(tables_in(Tag("Document", [*document.tags])))
    layout = lay_out(replace(document, furniture=[], tags=tables), wording)
    items = joined_across_pages(layout.pages, wording)
    lines = dict(_numbered(blocks_in(items)))
    for number, line in lines.items():
        next(line.runs).source_lines = (SourceLine(number, line.text),)
    notes = [*document.notes, *layout.notes]
    return replace(document, pages=[], items=list(map(without_position, items)), notes=notes), lines


def _numbered(blocks: Iterable[Block]) -> Iterator[tuple[int, Line]]:
    """Number the lines, and skip a number at each gap. The rules for text ask whether a block is on the next line."""
    number = 1
    for adjacent in group_consecutive(blocks, lambda above, block: is_on_next_line(above[-1], block)):
        lines = [line for block in adjacent for line in block.lines]
        yield from enumerate(lines, number)
        number += len(lines) + 1
