"""What the end of one paper says of the next page: minutes closed, appendices listed, papers held back, sheets."""

from __future__ import annotations

from agendaparse.document import Block, PageLayout, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.paper_words import says
from agendaparse.grammar.names.words import CHAIR
from agendaparse.grammar.reports.appendices import APPENDIX, read_appendix
from agendaparse.grammar.reports.label_features import END_LABELS
from agendaparse.grammar.text import fold

LAST = 6  # blocks at the end of minutes among which they close
LEFT_OVER = 15  # most words of a signature left over on a page
BESIDES = 2  # paragraphs that may stand on a sheet beside its table
LEAST, MOST = 6, 112  # letters of the title of an appendix in a list
NOTICE_WORDS = 60  # most words of a sheet in place of a paper that is held back

_SIGNED_BY = regex.compile(rf"(?:{CHAIR}|signed)\b.{{0,30}}[.…_]{{4,}}", regex.IGNORECASE)
_SIGNED = regex.compile(rf"^(?:{CHAIR}|mayor|signed|dated?)\b|[.…_]{{4,}}", regex.IGNORECASE)
_BACKGROUND = regex.compile(r"(?:list of )?background (?:papers|documents)\b|report author\b", regex.IGNORECASE)
_HELD_BACK = regex.compile(
    r"\bdocument is restricted\b|^by virtue of paragraph|\bnot for publication\b"
    rf"|\bexempt (?:report|{APPENDIX}|paper)\b",
    regex.IGNORECASE,
)


def closes_minutes(page: PageLayout) -> bool:
    """Whether minutes close at the end of a page."""
    texts = [block.text for block in blocks_in(page.items)]
    return any(says(text, "closed") or _SIGNED_BY.match(text) for text in texts[-LAST:])


def ends_paper(page: PageLayout) -> bool:
    """Whether a page ends as minutes or a report do: the close of the meeting, background papers or a contact."""
    texts = [block.text for block in blocks_in(page.items)][-LAST:]
    return closes_minutes(page) or any(label.match(text) for text in texts for label in (*END_LABELS, _BACKGROUND))


def is_left_over(page: PageLayout) -> bool:
    """Whether there is no more on a page than the last words of the paper before it: a signature, no heading."""
    blocks = list(blocks_in(page.items))
    few = sum(len(block.text.split()) for block in blocks) <= LEFT_OVER
    return few and (
        any(_SIGNED.search(block.text) for block in blocks) or not any(block.kind == "heading" for block in blocks)
    )


def is_signature(page: PageLayout) -> bool:
    """Whether a page holds only the signature of the paper before it."""
    return is_left_over(page) and any(_SIGNED.search(block.text) for block in blocks_in(page.items))


def listed_appendices(page: PageLayout) -> set[str]:
    """Titles of the appendices that a page lists: "Appendix 1 - Corporate Risk Register"."""
    found = (read_appendix(block.full_text) for block in blocks_in(page.items))
    return {fold(one.title) for one in found if one is not None and LEAST < len(one.title) < MOST}


def is_sheet(page: PageLayout) -> bool:
    """Whether a page is a sheet of its own: a heading, a table, and next to nothing besides."""
    first = page.items[0] if page.items else None
    loose = [item for item in page.items if isinstance(item, Block) and item.kind != "heading"]
    headed = isinstance(first, Block) and first.kind == "heading" and first.label is None
    return headed and len(loose) <= BESIDES and any(isinstance(item, Table) for item in page.items)


def stands_for_a_paper(page: PageLayout) -> bool:
    """Whether a page says no more than that a paper is not published."""
    texts = [block.text for block in blocks_in(page.items)]
    few = sum(len(text.split()) for text in texts) <= NOTICE_WORDS
    return few and any(_HELD_BACK.search(text) for text in texts)
