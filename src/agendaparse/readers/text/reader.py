"""Plain text: set on a grid of characters, so that columns, tables and furniture are found as on a drawn page.

Form feeds part pages, as `pdftotext` writes them. The grid is only a way to read: it is never cited.
"""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Box, Document, Page, Run, Style
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import ZERO_WIDTH
from agendaparse.grammar.text_widths import GRID_FONT, printed_length
from agendaparse.readers.text.headings import heading_rows, right_margin
from agendaparse.readers.text.pseudo_markdown import as_columns
from agendaparse.readers.text.side_labels import is_flow, with_columns

WIDTH, HEIGHT, SIZE = 6.0, 12.0, 10.0  # points of a character and of its type
TAB = 8
MARGIN = 1  # lines over and under the text of a page
WIDE = 3  # spaces that part columns; two may stand between words of a justified line

# On a grid each character has a column, so what takes no room must not have one.
_UNSEEN = dict.fromkeys(map(ord, ZERO_WIDTH)) | {
    code: " " for code in (*range(32), *range(127, 160)) if chr(code) not in "\t\n\f"
}
_STYLE = Style(GRID_FONT, SIZE, False, False, 0)
_BOLD = Style(GRID_FONT, SIZE, True, False, 0)
_SPACES = regex.compile(r"(?<=\S) {2,}(?=\S)")
_GAP = regex.compile(rf" {{{WIDE},}}")
_PAGES = regex.compile(r"(?<=\S) (?=\(Pages?\s[\d\s–-]+\)?$)")  # a full title leaves one space to its pages
_RULE = regex.compile(r"\s*([-=_*~─═])\1{2,}\s*")


def read_text(text: str) -> Document:
    """Read plain text.

    Args:
        text: The text of the file.

    Returns:
        A document whose pages hold the words on a grid, without name and hash; `paged` is False where no form feed
        stands.
    """
    text = as_columns(text.replace("\r\n", "\n").replace("\r", "\n").translate(_UNSEEN))
    if is_flow(text):
        text = with_columns(_SPACES.sub(" ", text))
    sheets = text.split("\f")
    while len(sheets) > 1 and not sheets[-1].strip():
        sheets.pop()
    document = Document("", "", "text/plain", paged="\f" in text, measured=False, drawn=False)
    pages = list(map(_lines, sheets))
    if not any(line for lines in pages for line in lines):
        return document
    width = max(len(line) for lines in pages for line in lines) * WIDTH + 2 * WIDTH
    document.pages = [_page(number, lines, heading_rows(lines), width) for number, lines in enumerate(pages, 1)]
    document.page_count = len(sheets) if document.paged else 0
    return document


def _lines(sheet: str) -> list[str]:
    """The lines of a page, with white before the pages that stand beside a title."""
    lines = (line.expandtabs(TAB).rstrip() for line in sheet.rstrip().lstrip("\n").split("\n"))
    return [_PAGES.sub(" " * WIDE, line) for line in lines]


def _page(number: int, lines: Sequence[str], headings: set[int], width: float) -> Page:
    page = Page(number, width, (len(lines) + 2 * MARGIN) * HEIGHT)
    margin = right_margin(lines)
    for row, line in enumerate(lines):
        if not line or _RULE.fullmatch(line):
            continue
        below = lines[row + 1] if row + 1 < len(lines) else ""
        style = _BOLD if row in headings or _underlines(below, line) else _STYLE
        start = 0
        for end, begin in [*(gap.span() for gap in _GAP.finditer(line)), (len(line), len(line))]:
            if line[start:end].strip():
                room = begin - start - WIDE if begin < len(line) else margin - start
                page.runs.append(_run(line[start:end], row, start, style, room))
            start = begin
    return page


def _run(text: str, row: int, column: int, style: Style, room: float) -> Run:
    """A run as long as its letters are in print, so far as there is room before the next: line ends tell of wraps."""
    words = text.lstrip()
    column += len(text) - len(words) + 1
    length = max(min(printed_length(words), room - len(text) + len(words)), 1)
    x0, top = column * WIDTH, (row + MARGIN) * HEIGHT
    return Run(words, Box(x0, top + 1, x0 + length * WIDTH, top + HEIGHT - 1), top + 0.75 * HEIGHT, style)


def _underlines(below: str, line: str) -> bool:
    """Whether the line below is a rule as long as the words, which sets a heading apart."""
    rule, words = below.strip(), line.strip()
    return bool(rule) and _RULE.fullmatch(below) is not None and abs(len(rule) - len(words)) <= 2
