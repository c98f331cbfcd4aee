"""Where papers begin in a source without pages: the witness of title blocks, asked at every block."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import takewhile

from agendaparse.document import Block, Item, PageLayout, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import tells_present
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.names.words import CHAIR
from agendaparse.grammar.reports.appendices import heads_appendix
from agendaparse.grammar.reports.headings import read_heading
from agendaparse.grammar.reports.label_features import REPORT_OF, title_label
from agendaparse.grammar.reports.nil_values import NOTHING
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.tables.plan_columns import names_plan
from agendaparse.roles.papers.first_pages import heads_minutes

REACH = 9  # blocks of a title block in which its labels stand
MIN_LABELS = 3
MAX_TITLE = 4  # blocks of a title over the labels
PRESENT_WITHIN = 14  # blocks from the heading of minutes to those present
LISTED = 3  # items within which two headings of appendices are entries of a list
HEAD_LINES = 8  # lines of a head over its title block
MAX_HEADING = 32  # words
MAX_CARRIER = 16  # words of the line that names committee and date

_SIGNED = regex.compile(rf"^(?:{CHAIR}|signed|dated?|the meeting|{NOTHING})\b", regex.IGNORECASE)


def openings_in(items: Sequence[Item]) -> Iterator[int]:
    """Places where a paper opens, in order."""
    floor = 0
    for at in range(len(items)):
        if at >= floor and _opens(items, at):
            place = _title_over(items, at, floor)
            if floor or not _is_own_head(items[:place]):
                yield place
            floor = _head_end(items, at)


def is_title_block_only(pages: Sequence[PageLayout]) -> bool:
    """Whether pages hold only the first lines of a title block, such as a committee and a date, without any title."""
    items = [item for page in pages for item in page.items]
    return _is_own_head(items) and all(
        title_label(text) is not None or line_kind(text) != "subject" for text in _texts(items)
    )


def _is_own_head(items: Sequence[Item]) -> bool:
    """Whether all that stands over the first title block are lines of the same head: the body, the day, the item."""
    lines = list(_texts(items))
    return len(lines) <= HEAD_LINES and all(
        len(line.split()) <= MAX_CARRIER and read_heading(line) is None for line in lines
    )


def _head_end(items: Sequence[Item], at: int) -> int:
    """Where a title block ends that begins at a place: behind its last label, or where those present are told."""
    last, minutes = at, heads_minutes(_text(items[at]))
    for place in range(at + 1, len(items)):
        if place - last > REACH:
            break
        if minutes and any(map(tells_present, _texts([items[place]]))):
            return place
        if _is_label(items[place]):
            last = place
    return last + 1


def _is_numbered_item(item: Item) -> bool:
    return isinstance(item, Block) and item.numeral is not None and item.word_count > 2 and not _is_label(item)


def _is_label(item: Item) -> bool:
    return title_label(_text(item)) is not None


def _opens(items: Sequence[Item], at: int) -> bool:
    """Whether a paper's own words begin here: minutes, the labels of a report, an appendix or work plan."""
    item = items[at]
    text = _text(item)
    if _is_label(item) and (at == 0 or not _is_label(items[at - 1])):
        unnumbered = takewhile(lambda one: not _is_numbered_item(one), items[at : at + REACH])
        labels = [label for text in _texts(list(unnumbered)) if (label := title_label(text)) is not None]
        if len(set(labels)) >= MIN_LABELS:
            return True
    if not isinstance(item, Block):
        return False
    if item.label is None and 1 < len(text.split()) < 60 and heads_minutes(text):
        return any(map(tells_present, _texts(items[at + 1 : at + PRESENT_WITHIN])))
    if item.label is not None or not _stands_out(item):
        return False
    if heads_appendix(text):
        around = (*items[max(0, at - LISTED) : at], *items[at + 1 : at + 1 + LISTED])
        return at + 1 < len(items) and not any(heads_appendix(_text(other).lstrip("• ")) for other in around)
    return names_plan(text) and any(isinstance(item, Table) for item in items[at + 1 : at + 3])


def _title_over(items: Sequence[Item], at: int, floor: int) -> int:
    """The first block of the title that stands over a place: lines set apart, down from what closes the paper before.

    The line that names committee and date may be set as text between them.
    """
    first = at
    titled = REPORT_OF.match(_text(items[at])) is not None  # then the line above is the title, and no name
    for place in range(at - 1, max(floor, at - MAX_TITLE) - 1, -1):
        item = items[place]
        if not isinstance(item, Block) or item.label is not None:
            break
        if _closes(items, place) and not (titled and place == at - 1):
            break
        if _stands_out(item):
            first = place
        elif len(item.text.split()) > MAX_CARRIER or not (find_dates(item.text) or is_committee(item.text)):
            break
    return first


def _closes(items: Sequence[Item], at: int) -> bool:
    """Whether a line set apart is a signature: who signed, or the office under the name."""
    text = _text(items[at])
    if _SIGNED.match(text) or is_person_name(text):
        return True
    return at > 0 and is_job_title(text) and is_person_name(_text(items[at - 1]))


def _stands_out(block: Block) -> bool:
    heavy = block.kind == "heading" or block.bold or block.capitals
    return heavy and len(block.text.split()) <= MAX_HEADING


def _text(item: Item) -> str:
    return next(_texts([item]), "")


def _texts(items: Sequence[Item]) -> Iterator[str]:
    for block in blocks_in(list(items)):
        yield f"{block.label} {block.text}" if block.label else block.text
