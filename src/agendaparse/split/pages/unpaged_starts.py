"""Find where papers start in a source without pages, by testing every block for the start of a title block."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile

from agendaparse.document import Block, Item, PageLayout, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.names.words import CHAIR
from agendaparse.grammar.reports.appendices import heads_appendix, lists_appendices
from agendaparse.grammar.reports.headings import read_heading
from agendaparse.grammar.reports.label_features import REPORT_OF, title_label
from agendaparse.grammar.reports.nil_values import NOTHING
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.tables.plan_columns import names_plan
from agendaparse.split.pages.first_pages import heads_minutes

LABEL_ITEMS = 9  # within which the labels of a title block are printed
MIN_LABELS = 3
MAX_TITLE_ITEMS = 4  # above the labels
ATTENDANCE_ITEMS = 14  # from the heading of minutes to the list of those present
LIST_DISTANCE = 3  # items within which two appendix headings are entries of a list
MAX_LETTERHEAD_LINES = 8
MAX_LINE_WORDS = 16  # of a line that names the committee and the date
MAX_HEADING_WORDS = 32
MAX_OPENING_SENTENCE_WORDS = 60

_CLOSING_LINE = regex.compile(rf"^(?:{CHAIR}|signed|dated?|the meeting|{NOTHING})\b", regex.IGNORECASE)


def find_paper_starts(items: Sequence[Item]) -> Iterator[int]:
    """The indices at which a paper starts, in order."""
    previous_end = 0
    for index in range(len(items)):
        if index >= previous_end and _starts_paper(items, index):
            start = _title_start(items, index, previous_end)
            if previous_end or not _is_letterhead(items[:start]):
                yield start
            previous_end = _title_block_end(items, index)


def is_title_block_only(pages: Sequence[PageLayout]) -> bool:
    """Whether pages hold only the first lines of a title block, such as a committee and a date, without any title."""
    items = [item for page in pages for item in page.items]
    titles = (text for text in _block_texts(items) if title_label(text) is None and line_kind(text) == "subject")
    return _is_letterhead(items) and not any(titles)


def _is_letterhead(items: Sequence[Item]) -> bool:
    """Whether the items above the first title block belong to it: a few short lines and no section heading."""
    if len(items) > MAX_LETTERHEAD_LINES or len(lines := list(_block_texts(items))) > MAX_LETTERHEAD_LINES:
        return False
    return all(len(line.split()) <= MAX_LINE_WORDS and read_heading(line) is None for line in lines)


def _title_block_end(items: Sequence[Item], start: int) -> int:
    """The index after the last label of a title block, or that of the attendance under a heading of minutes."""
    last, is_minutes = start, heads_minutes(_first_text(items[start]))
    for index in range(start + 1, len(items)):
        if index - last > LABEL_ITEMS:
            break
        if is_minutes and any(map(starts_present_list, _block_texts([items[index]]))):
            return index
        if _is_label(items[index]):
            last = index
    return last + 1


def _starts_paper(items: Sequence[Item], index: int) -> bool:
    """Whether an item starts the labels of a report, or is the heading of minutes, an appendix or a work plan."""
    item = items[index]
    if _starts_labels(items, index):
        return True
    if not isinstance(item, Block) or item.label is not None:
        return False
    if 1 < item.word_count < MAX_OPENING_SENTENCE_WORDS and heads_minutes(item.text):
        return any(map(starts_present_list, _block_texts(items[index + 1 : index + ATTENDANCE_ITEMS])))
    if not _is_emphasised(item):
        return False
    if heads_appendix(item.text):
        if lists_appendices(item.text) or (index > 0 and lists_appendices(_first_text(items[index - 1]))):
            return False
        around = (*items[max(0, index - LIST_DISTANCE) : index], *items[index + 1 : index + 1 + LIST_DISTANCE])
        has_text = any(" " in other.text for other in items[index + 1 : index + 1 + LABEL_ITEMS])
        return has_text and not any(heads_appendix(_first_text(other).lstrip("• ")) for other in around)
    return names_plan(item.text) and any(isinstance(other, Table) for other in items[index + 1 : index + 3])


def _starts_labels(items: Sequence[Item], index: int) -> bool:
    if not _is_label(items[index]) or (index > 0 and _is_label(items[index - 1])):
        return False
    unnumbered = takewhile(lambda item: not _is_numbered_item(item), items[index : index + LABEL_ITEMS])
    return len(set(map(title_label, _block_texts(unnumbered))) - {None}) >= MIN_LABELS


def _is_numbered_item(item: Item) -> bool:
    return isinstance(item, Block) and item.numeral is not None and item.word_count > 2 and not _is_label(item)


def _is_label(item: Item) -> bool:
    return title_label(_first_text(item)) is not None


def _title_start(items: Sequence[Item], below: int, limit: int) -> int:
    """The index of the first of the emphasised lines above an item, after the end of the previous paper.

    A plain line that names the committee or the date may be among them.
    """
    first = below
    has_title_above = REPORT_OF.match(_first_text(items[below])) is not None  # even if that title looks like a name
    for index in range(below - 1, max(limit, below - MAX_TITLE_ITEMS) - 1, -1):
        item = items[index]
        if not isinstance(item, Block) or item.label is not None:
            break
        if _is_signature(items, index) and not (has_title_above and index == below - 1):
            break
        if _is_emphasised(item):
            first = index
        elif item.word_count > MAX_LINE_WORDS or not (find_dates(item.text) or is_committee(item.text)):
            break
    return first


def _is_signature(items: Sequence[Item], index: int) -> bool:
    """Whether a line closes a paper: who signed it, or the job title under that name."""
    text = _first_text(items[index])
    if _CLOSING_LINE.match(text) or is_person_name(text):
        return True
    return index > 0 and is_job_title(text) and is_person_name(_first_text(items[index - 1]))


def _is_emphasised(block: Block) -> bool:
    return (block.kind == "heading" or block.bold or block.capitals) and block.word_count <= MAX_HEADING_WORDS


def _first_text(item: Item) -> str:
    return next(_block_texts([item]), "")


def _block_texts(items: Iterable[Item]) -> Iterator[str]:
    return (f"{block.label} {block.text}" if block.label else block.text for block in blocks_in(list(items)))
