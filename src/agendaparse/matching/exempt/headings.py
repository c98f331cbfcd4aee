"""Find the marks and the headings inside a paper, such as those of an annex that was not split from its report."""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby, islice
from typing import Final

from agendaparse.grammar.privacy.appendices import marks_only_appendices, mentions_appendix
from agendaparse.grammar.privacy.marks import is_about_privacy, marks_part_of_paper
from agendaparse.grammar.reports.appendices import (
    lists_appendices,
    name_after_title,
    read_appendix,
    with_label_in_digits,
)
from agendaparse.grammar.reports.labels import is_release_status
from agendaparse.grammar.reports.markings import TITLE_BLOCKS, TOP_BLOCKS, is_marking, read_markings
from agendaparse.grammar.reports.nil_values import is_nil_value, names_nobody
from agendaparse.models import SectionBlock

MAX_MARK_WORDS: Final = 6  # of a line that goes with a mark: "of the Local Government Act 1972"
MAX_HEADING_WORDS: Final = 16  # a longer first line of a page is a sentence


def lines_of(blocks: Sequence[SectionBlock]) -> list[str]:
    """The first lines of each block. A row of a table reads as a label and its value."""
    return [line for block in blocks for line in block.full_text.replace(" | ", ": ").splitlines()[:TITLE_BLOCKS]]


def page_of(block: SectionBlock) -> int | None:
    """The page on which a block starts."""
    return block.where[0].page if block.where else None


def has_marked_part(blocks: Sequence[SectionBlock]) -> bool:
    """Whether a later page starts with a mark, or a heading with a mark has private text under it."""
    pages = (list(islice(own, TOP_BLOCKS + 1)) for _, own in groupby(blocks, page_of))
    if any(_is_marked_page(lines_of(top)) for top in islice(pages, 1, None)):
        return True
    headings = (index for index, block in enumerate(blocks) if block.kind == "heading" and _is_own_mark(block.text))
    return any(_heads_text(blocks, index) and not _heads_notice(blocks, index) for index in headings)


def inner_headings(blocks: Sequence[SectionBlock], is_wanted: Callable[[str], bool]) -> Iterator[str]:
    """The wanted headings and first lines of pages that have text under them."""
    for index, block in enumerate(blocks):
        if (
            (block.kind == "heading" or _starts_page(blocks, index))
            and is_wanted(block.text)
            and _heads_text(blocks, index)
        ):
            yield block.text


def names_after_titles(blocks: Sequence[SectionBlock]) -> Iterator[str]:
    """The names of the appendices in a paper that are headed like "Bids received - Appendix 2".

    A report also refers to its appendices in this way, in a numbered heading, in brackets or in a sentence.
    """
    for index, block in enumerate(blocks):
        if block.label or len(block.text.split()) > MAX_HEADING_WORDS:
            continue
        is_heading = _starts_page(blocks, index) or (block.kind == "heading" and not block.text.endswith(")"))
        if is_heading and (name := name_after_title(block.text)) and _heads_text(blocks, index):
            yield name


def _starts_page(blocks: Sequence[SectionBlock], index: int) -> bool:
    """Whether a block is the first that starts on a later page."""
    return index > 0 and page_of(blocks[index]) != page_of(blocks[index - 1])


def _heads_text(blocks: Sequence[SectionBlock], index: int) -> bool:
    """Whether a line has text under it, and is not an entry in a list of appendices or a question on a form."""
    if index + 1 == len(blocks) or _is_no(blocks[index + 1].text):
        return False
    if not mentions_appendix(blocks[index].text):
        return True
    if _are_entries(blocks[index].text, blocks[index + 1].text):
        return False
    return index == 0 or _starts_page(blocks, index) or not _leads_list(blocks[index - 1])


def _are_entries(*lines: str) -> bool:
    """Whether some lines all start, or all end, with the name of an appendix."""
    return all(map(read_appendix, map(with_label_in_digits, lines))) or all(map(name_after_title, lines))


def _is_no(text: str) -> bool:
    return len(text.split()) == 1 and names_nobody(text)


def _leads_list(block: SectionBlock) -> bool:
    is_entry = block.kind == "heading" and read_appendix(block.text) is not None
    return is_entry or lists_appendices(block.text) or (block.text.endswith(":") and mentions_appendix(block.text))


def _is_own_mark(text: str) -> bool:
    return marks_part_of_paper(text) and not marks_only_appendices(text)


def _is_marked_page(top: Sequence[str]) -> bool:
    """A page that has only a mark and its ground stands for a paper that is not printed."""
    lines = [line for line in top if not marks_only_appendices(line)]
    if not any(islice(read_markings(lines), TOP_BLOCKS)):
        return False
    unmarked = (line for line, mark in zip(lines, read_markings(lines), strict=True) if not mark)
    return len(lines) > TOP_BLOCKS or any(len(line.split()) > MAX_MARK_WORDS for line in unmarked)


def _heads_notice(blocks: Sequence[SectionBlock], index: int) -> bool:
    """Whether the text under a heading only says what is exempt, as in a form or in the rules on access."""
    below = (block for block in blocks[index + 1 : index + TITLE_BLOCKS] if not is_marking(block.text))
    first = next((block for block in below if block.kind != "heading" or lists_appendices(block.text)), None)
    if first is None:
        return True
    text = first.text
    is_empty = first.table is None and (
        is_nil_value(text) or (names_nobody(text) and len(text.split()) < MAX_MARK_WORDS)
    )
    return is_empty or is_release_status(text) or mentions_appendix(text) or is_about_privacy(text)
