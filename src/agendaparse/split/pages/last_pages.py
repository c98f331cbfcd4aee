"""Recognise the end of a paper, and the short pages that may follow it."""

from agendaparse.document import Block, PageLayout, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.closing_words import closes_meeting
from agendaparse.grammar.names.titles import CHAIR
from agendaparse.grammar.reports.appendices import APPENDIX, read_appendix
from agendaparse.grammar.reports.label_features import opening_label
from agendaparse.grammar.reports.label_words import CLOSING_FIELDS
from agendaparse.grammar.text import fold
from agendaparse.split.pages.page_cache import cached_on_page

CLOSING_BLOCKS = 6  # at the foot of a page, among which a paper ends
MAX_OVERFLOW_WORDS = 15  # of a signature that ran over to a page of its own
MAX_TABLE_PAGE_PARAGRAPHS = 2  # beside the table of a one-page schedule
MAX_PLACEHOLDER_WORDS = 60
APPENDIX_TITLE_CHARS = range(7, 112)

_SIGNATURE_LINE = regex.compile(rf"(?:{CHAIR}|signed)\b.{{0,30}}[.…_]{{4,}}", regex.IGNORECASE)
_SIGNATURE_WORD = regex.compile(rf"^(?:{CHAIR}|mayor|signed|dated?)\b|[.…_]{{4,}}", regex.IGNORECASE)
_WITHHELD = regex.compile(
    rf"""
      \b document\ is\ restricted \b             # "This document is restricted"
    | ^ by\ virtue\ of\ paragraph                # "By virtue of paragraph 3"
    | \b not\ for\ publication \b
    | \b exempt\ (?:report|{APPENDIX}|paper) \b  # "Exempt Appendix B"
    """,
    regex.IX,
)


@cached_on_page
def _page_texts(page: PageLayout) -> list[str]:
    return [block.text for block in blocks_in(page.items)]


def _has_at_most(page: PageLayout, words: int) -> bool:
    texts = _page_texts(page)
    return sum(len(text.split()) for text in texts[: words + 1]) <= words


def closes_minutes(page: PageLayout) -> bool:
    """Whether minutes end at the foot of a page."""
    return any(closes_meeting(text) or _SIGNATURE_LINE.match(text) for text in _page_texts(page)[-CLOSING_BLOCKS:])


def ends_paper(page: PageLayout) -> bool:
    """Whether a page ends as minutes or a report do: with the close of the meeting, a closing label or the author."""
    labels = map(opening_label, _page_texts(page)[-CLOSING_BLOCKS:])
    return closes_minutes(page) or any(label in CLOSING_FIELDS or label == "report_author" for label in labels)


def is_overflow(page: PageLayout) -> bool:
    """Whether a page holds only the last words of the previous paper: a signature, or a few words without a heading."""
    if not _has_at_most(page, MAX_OVERFLOW_WORDS):
        return False
    return is_signature(page) or not any(block.kind == "heading" for block in blocks_in(page.items))


def is_signature(page: PageLayout) -> bool:
    """Whether a page holds only the signature of the previous paper."""
    return _has_at_most(page, MAX_OVERFLOW_WORDS) and any(map(_SIGNATURE_WORD.search, _page_texts(page)))


def listed_appendices(page: PageLayout) -> set[str]:
    """The folded titles of the appendices that a page lists: "Appendix 1 - Corporate Risk Register"."""
    found = (read_appendix(block.full_text) for block in blocks_in(page.items))
    return {
        fold(appendix.title)
        for appendix in found
        if appendix is not None and len(appendix.title) in APPENDIX_TITLE_CHARS
    }


def is_table_page(page: PageLayout) -> bool:
    """Whether a page is a one-page schedule: a heading, a table, and little else."""
    first = page.items[0] if page.items else None
    if not (isinstance(first, Block) and first.kind == "heading" and first.label is None):
        return False
    paragraphs = sum(isinstance(item, Block) and item.kind != "heading" for item in page.items)
    return paragraphs <= MAX_TABLE_PAGE_PARAGRAPHS and any(isinstance(item, Table) for item in page.items)


def is_placeholder(page: PageLayout) -> bool:
    """Whether a page only says that a paper is not published."""
    return _has_at_most(page, MAX_PLACEHOLDER_WORDS) and any(map(_WITHHELD.search, _page_texts(page)))
