"""Recognise a reprint by its markup, or by the furniture of other pages in its running text."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Document, Page
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.furniture.lines import FurnitureText
from agendaparse.grammar.furniture.stamps import read_stamp
from agendaparse.grammar.furniture.titles import is_issuer_and_date
from agendaparse.grammar.line_breaks import MIN_PROSE_SPACES
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.values import parse_int
from agendaparse.layout.lines import lines_of
from agendaparse.utils.grouping import group_by

EDGE_LINES = 2  # at the top and the foot of a page, where furniture belongs
LEFT_SHARE = 0.25  # of the page's width. An old stamp starts at the margin of the text, and a publisher's does not
FOOT_SHARE = 0.75  # of the page's height, above which even its last line is no footer
MARKUP_PAGES = 3  # the first pages, which are searched for Markdown
MIN_MARKED_RUNS = 5
MIN_STAMPED_PAGES = 3
MIN_PAGE_CHARS = 300  # more than the headers and footers of a blank page have
MAX_LOGO_SHARE = 0.05  # of a page's area

_STAMP_STARTS = ("Agenda Item", "Page ", "This page")
_MARKUP = regex.compile(
    r"""^\#{1,6}\ [\w*]                             # "## Agenda"
      | (?<!\*) \*\*\w [^*]*+ (?<!\s) \*\* (?!\*)   # "**Contact Officer**"
      | </b>
    """,
    regex.VERBOSE,
)
_REST_OF_SENTENCE = regex.compile(r"(?![ivx]+\b)\p{Ll}{2,}[.,]? ")  # "boats of the school", but not "ii. Fees"


class _Stamp(NamedTuple):
    page: int
    kind: str
    value: str | None
    is_in_body: bool
    cuts_sentence: bool


def is_reprint(document: Document) -> bool:
    """Whether a document is a PDF that was printed from a converter's text."""
    if document.media_type != "application/pdf" or not document.cited or document.text_layer != "native":
        return False
    pages = document.pages
    if _is_stamped_by_publisher(pages) or any(map(_has_picture, pages)):
        return False
    if is_typed(pages) and has_markup(pages):
        return True
    has_bare_numbers = _ends_in_bare_number(pages)
    found = (stamp for page in pages for stamp in _stamps_in_text(page, has_bare_numbers))
    stamps = group_by(found, lambda stamp: stamp.kind)
    if stamps["blank_notice"] or any(stamp.cuts_sentence for stamp in stamps["item_stamp"]):
        return True
    return any(_number_other_pages(stamps[kind], len(pages)) for kind in ("page_stamp", "page_number"))


def is_typed(pages: Sequence[Page]) -> bool:
    """Whether a program drew the lines of a text file: there are no rules, and one style between head and foot."""
    if any(page.shapes for page in pages):
        return False
    styles = ((run.style.size, run.style.bold) for page in pages for run in page.runs[EDGE_LINES:-EDGE_LINES])
    first = next(styles, None)
    return all(style == first for style in styles)


def is_typed_under_headings(pages: Sequence[Page]) -> bool:
    """Whether a program drew the lines of a text file in one style, except for whole lines in bold."""
    if any(page.shapes for page in pages):
        return False
    lines = (line for page in pages for line in lines_of(page.runs, page.number)[1:-1])
    return len({(run.style.size, run.style.bold) for line in lines if not line.bold for run in line.runs}) == 1


def has_markup(pages: Sequence[Page]) -> bool:
    """Whether the first pages show the signs of Markdown."""
    marked = [run for page in pages[:MARKUP_PAGES] for run in page.runs if _MARKUP.search(run.text)]
    return len(marked) >= MIN_MARKED_RUNS


def _is_stamped_by_publisher(pages: Sequence[Page]) -> bool:
    """Whether most pages end in a form XObject, which is how a publishing system adds its stamps."""
    return 2 * sum(run.in_xobject for page in pages for run in page.runs[-1:]) > len(pages)


def _has_picture(page: Page) -> bool:
    """Whether a page has more than a logo. A text has no pictures, so the warnings about them would be lost."""
    limit = MAX_LOGO_SHARE * page.width * page.height
    return any(image.box.width * image.box.height > limit for image in page.images)


def _ends_in_bare_number(pages: Sequence[Page]) -> bool:
    """Whether the text ends in a line such as "12". That numbers no item, so the like lines above may number pages."""
    if len(pages) < MIN_STAMPED_PAGES or not any(run.text.isdecimal() for run in pages[-1].runs[-EDGE_LINES:]):
        return False
    page = pages[-1]
    body = [line for line in lines_of(page.runs, page.number) if line.box.x0 < LEFT_SHARE * page.width]
    return bool(body) and body[-1].text.isdecimal()


def _stamps_in_text(page: Page, has_bare_numbers: bool) -> Iterator[_Stamp]:
    """The stamps that are whole lines at the left margin of a page with other text."""
    left = LEFT_SHARE * page.width
    if not has_bare_numbers and not any(run.text.startswith(_STAMP_STARTS) and run.box.x0 < left for run in page.runs):
        return
    lines = lines_of(page.runs, page.number)
    texts = [line.text for line in lines]
    if sum(map(len, texts)) < MIN_PAGE_CHARS:
        return
    for at, line in enumerate(lines):
        is_number = has_bare_numbers and line.text.isdecimal()
        stamp = FurnitureText("page_number", line.text) if is_number else read_stamp(line.text)
        if stamp and line.box.x0 < left:
            is_inner = EDGE_LINES <= at < len(lines) - EDGE_LINES
            is_above_foot = at >= EDGE_LINES and line.box.bottom < FOOT_SHARE * page.height
            cuts_sentence = is_inner and _cuts_sentence(texts, at)
            yield _Stamp(page.number, stamp.kind, stamp.value, is_inner or is_above_foot, cuts_sentence)


def _cuts_sentence(texts: Sequence[str], at: int) -> bool:
    """Whether a line is inside a sentence, perhaps with a running head: "except the / Agenda Item 1 / school boats"."""
    above, _, below, next_below = texts[at - 1 : at + 3]
    if ends_clause(above):
        return False
    rest = next_below if is_issuer_and_date(below) else below
    return _REST_OF_SENTENCE.match(rest) is not None and f"{above} {rest}".count(" ") >= MIN_PROSE_SPACES


def _number_other_pages(stamps: Sequence[_Stamp], page_count: int) -> bool:
    """Whether "Page 4", "Page 5" and so on are inside half of the pages.

    On fewer, they head the matters that arise from each page of earlier minutes.
    """
    pairs = (pair for pair in pairwise(stamps) if parse_int(pair[1].value) == (parse_int(pair[0].value) or 0) + 1)
    pages = {stamp.page for pair in pairs for stamp in pair if stamp.is_in_body}
    return len(pages) >= max(MIN_STAMPED_PAGES, page_count / 2)
