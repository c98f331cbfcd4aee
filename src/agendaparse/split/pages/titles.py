"""Find the heading that names a paper."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice, takewhile

from agendaparse.document import Block, PageLayout, Table
from agendaparse.document.rows import filled_cells
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee, is_council_name
from agendaparse.grammar.numbers.item_numbers import named_item
from agendaparse.grammar.reports.appendices import read_appendix
from agendaparse.grammar.reports.labels import read_label, starts_with_report_of
from agendaparse.grammar.text import fold
from agendaparse.models.section import SectionKind

DISPLAY_SIZE_PT = 14.0  # larger than any body text
MAX_TITLE_WORDS = 16  # of a title that is not a heading
MAX_DATE_LINE_CHARS = 90
TITLE_BLOCKS, REPORT_TITLE_BLOCKS = 8, 14  # leading blocks that may hold the title; a report has labels before it
NO_LEVEL = 9  # ranks below every heading level

_TITLE_BLOCK_FIELDS = ("wards", "key_decision", "classification", "date", "author", "committee")


def main_heading(pages: Sequence[PageLayout], kind: SectionKind | None = None, *, ranked: bool = True) -> str | None:
    """The highest-ranking heading among the first blocks of a paper's first page with text.

    The council's name, a report's labels and the headings after the attendance of minutes are not titles.

    Args:
        pages: The paper's pages in order.
        kind: Its kind, if known.
        ranked: Whether heading levels are reliable. If not, the first heading is taken.
    """
    page = next((page for page in pages if page.items), None)
    if page is None:
        return None
    blocks = list(islice(blocks_in(page.items), REPORT_TITLE_BLOCKS if kind == "report" else TITLE_BLOCKS))
    if kind == "minutes":
        blocks = list(takewhile(lambda block: not starts_present_list(block.text), blocks))
    headings = [block for block in blocks if block.kind == "heading" and len(block.text) > 3]
    if kind == "front_sheet":
        headings = [block for block in headings if _without_date(block.text) != ""] or headings
    elif kind is not None:
        headings = [block for block in headings if _may_be_title(block.text)]
    if not headings:
        return _plain_title(page, blocks) if kind is not None else None

    def rank(block: Block) -> tuple[bool, int]:
        return starts_with_report_of(block.text), (block.level or NO_LEVEL) if ranked else 0

    return min(headings, key=rank).text


def _plain_title(page: PageLayout, blocks: Sequence[Block]) -> str | None:
    """A title that is not a heading: the name of an appendix, the first row of a form, or text in a layout table."""
    first = page.items[0]
    names = [one.text for one in page.furniture if one.kind == "running_head"]
    names += [first.text] if isinstance(first, Block) and first.word_count <= MAX_TITLE_WORDS else []
    appendix = next(filter(read_appendix, names), None)
    if appendix is not None or not isinstance(first, Table):
        return appendix
    if first.ruled:
        cells = filled_cells(first.rows[0])
        text = cells[0].text if len(cells) == 1 and cells[0].colspan == first.width > 1 else ""
        return text if 0 < text.count(" ") < MAX_TITLE_WORDS and _may_be_title(text) else None
    emphasised = (one for one in blocks if one.style and (one.bold or one.style.size >= DISPLAY_SIZE_PT))
    titles = [block for block in emphasised if block.word_count <= MAX_TITLE_WORDS and _may_be_title(block.text)]
    return max(titles, key=lambda block: block.size).text if titles else None


def _may_be_title(text: str) -> bool:
    """Whether a heading is more than a label, the council's name, or the meeting and its date."""
    if is_council_name(text) or text.endswith(":") or named_item(text) is not None:
        return False
    label = read_label(text)
    if label is not None and label.marked and label.value and label.field in _TITLE_BLOCK_FIELDS:
        return False
    rest = _without_date(text)
    return rest is None or not (fold(rest) in ("", "council", "cabinet", "executive") or is_committee(rest))


def _without_date(text: str) -> str | None:
    """The rest of a heading that has exactly one date; None for any other heading."""
    dates = find_dates(text) if len(text) < MAX_DATE_LINE_CHARS else []
    if len(dates) != 1:
        return None
    return f"{text[: dates[0].start]}{text[dates[0].end :]}".strip(" -–—,:|").title()
