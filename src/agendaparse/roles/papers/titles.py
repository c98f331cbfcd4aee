"""The heading that names a paper."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice, takewhile

from agendaparse.document import Block, PageLayout, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.attendance.labels import tells_present
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee, is_council_name
from agendaparse.grammar.numbers.item_numbers import named_item
from agendaparse.grammar.reports.appendices import read_appendix
from agendaparse.grammar.reports.label_features import REPORT_OF
from agendaparse.grammar.reports.label_words import Field
from agendaparse.grammar.reports.labels import read_label
from agendaparse.grammar.text import fold
from agendaparse.models.section import SectionKind

DISPLAY = 14.0  # points: type that no body is set in
TITLE_WORDS = 16  # words of a form's title, at most
UPPER, LABELLED_HEAD = 8, 14  # blocks among which a paper's heading stands, and behind the labels of a report

_OF_TITLE_BLOCK: frozenset[Field] = frozenset(
    ("wards", "key_decision", "classification", "date", "author", "committee")
)


def main_heading(pages: Sequence[PageLayout], kind: SectionKind | None = None, *, ranked: bool = True) -> str | None:
    """The heading that names a paper: the largest among the first blocks of its first page with text.

    A council's own name or a label over a report names no paper; behind those present, minutes name their items.

    Args:
        pages: Its pages in order.
        kind: What it is, where known.
        ranked: Whether the levels of headings mean something; the first heading is taken if not.
    """
    page = next((page for page in pages if page.items), None)
    if page is None:
        return None
    blocks = list(islice(blocks_in(page.items), LABELLED_HEAD if kind == "report" else UPPER))
    if kind == "minutes":
        blocks = list(takewhile(lambda block: not tells_present(block.text), blocks))
    headings = [block for block in blocks if block.kind == "heading" and len(block.text) > 3]
    if kind == "front_sheet":
        headings = [block for block in headings if _beside_day(block.text) != ""] or headings
    elif kind is not None:
        headings = [block for block in headings if not _names_no_paper(block.text)]
    if not headings:
        return _unmarked(page, blocks) if kind is not None else None

    def place(block: Block) -> tuple[bool, int]:
        return REPORT_OF.match(block.text) is not None, (block.level or 9) if ranked else 0

    return min(headings, key=place).text


def _unmarked(page: PageLayout, blocks: Sequence[Block]) -> str | None:
    """A title that is no heading: it runs over an appendix, heads a form, or stands in a table made for layout."""
    over = next((f.text for f in page.furniture if f.kind == "running_head" and read_appendix(f.text)), None)
    first = page.items[0]
    if over is not None or not isinstance(first, Table):
        return over
    if first.ruled:
        across = [cell for cell in first.rows[0] if cell.text]
        text = across[0].text if len(across) == 1 and across[0].colspan == first.width > 1 else ""
        return text if 0 < text.count(" ") < TITLE_WORDS and not _names_no_paper(text) else None
    apart = [
        (block.style.size, block.text)
        for block in blocks
        if block.style and (block.bold or block.style.size >= DISPLAY)
    ]
    apart = [(size, text) for size, text in apart if text.count(" ") < TITLE_WORDS and not _names_no_paper(text)]
    return max(apart, key=lambda pair: round(pair[0]))[1] if apart else None


def _names_no_paper(text: str) -> bool:
    """Whether a heading is a label, the council's name, or only the meeting and its day."""
    if is_council_name(text) or text.endswith(":") or named_item(text) is not None:
        return True
    label = read_label(text)
    if label is not None and label.marked and label.value and label.field in _OF_TITLE_BLOCK:
        return True
    rest = _beside_day(text)
    return rest is not None and (fold(rest) in ("", "council", "cabinet", "executive") or is_committee(rest))


def _beside_day(text: str) -> str | None:
    """What a heading says besides the one day it names; None where it names none."""
    days = find_dates(text) if len(text) < 90 else []
    if len(days) != 1:
        return None
    return f"{text[: days[0].start]}{text[days[0].end :]}".strip(" -–—,:|").title()
