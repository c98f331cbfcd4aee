"""Read the text of a meeting page that was copied from a browser.

A browser writes each paragraph on one line, with an empty line after it. The points of a list are on consecutive lines
without their bullets, and the cells of a table are separated by tabs.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from agendaparse.document import Block, Item
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.text import normalise
from agendaparse.readers.meeting_page.template import PART_LABEL, may_be_meeting_page, parse_number
from agendaparse.readers.printed_lines import has_printed_lines
from agendaparse.readers.tab_tables import find_headed_tab_tables
from agendaparse.readers.text.items import text_block, text_table


def read_pasted_page(text: str) -> list[Item]:
    """The blocks and tables of a pasted meeting page, in the order of the text; empty for any other text."""
    lines = text.split("\n")
    if "\f" in text or not may_be_meeting_page(filter(None, map(str.strip, lines))):
        return []
    if has_printed_lines("\n\n".join(lines)):  # the text of a PDF, whose paragraphs layout must find first
        return []
    from agendaparse.readers.meeting_page.copies import read_copied_page  # few texts need it

    items = list(_items(lines))
    return items if read_copied_page(items) else []


def _items(lines: Sequence[str]) -> Iterator[Item]:
    end = 0
    for table in find_headed_tab_tables(lines):
        if len(table.rows[0]) > 2:  # two columns may be those of the page itself: "No.", "Item"
            yield from _blocks(lines[end : table.lines.start])
            yield text_table(table.rows)
            end = table.lines.stop
    yield from _blocks(lines[end:])


def _blocks(lines: Sequence[str]) -> Iterator[Block]:
    """A block for each line. Consecutive lines under a lead-in such as "That the Committee:" are a list."""
    above = ""
    for has_text, group in groupby(lines, lambda line: bool(line.strip())):
        if not has_text:
            continue
        texts = [text for line in group for cell in _cells(line) if (text := normalise(cell))]
        is_list = len(texts) > 1 and above.endswith(":") and not PART_LABEL.fullmatch(above)
        for text in texts:
            # The browser puts no empty line between a list and the label or number after it.
            is_list = is_list and not (PART_LABEL.match(text) or parse_number(text) or parse_label(text))
            block = text_block(text)
            yield replace(block, kind="list_item", level=1) if is_list else block
            above = text


def _cells(line: str) -> list[str]:
    """A line, or its number and title if a tab separates them."""
    first, _, rest = line.partition("\t")
    return [first, rest] if parse_number(first.strip()) else [line]
