"""Markdown that a converter made of a pack: read as HTML, once its tables are whole enough to be parsed.

markdown-it parses the syntax. What is done here is what converters get wrong: tables as lines with tabs, pipe tables
without a heading row or with rules in the middle, cells broken over two lines, HTML tables with blank lines in them.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from html import escape

from markdown_it import MarkdownIt
from markdown_it.renderer import RendererHTML
from markdown_it.token import Token
from markdown_it.utils import EnvType, OptionsDict

from agendaparse.document import Document
from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.flow import PARAGRAPH_END, WRAPPED
from agendaparse.readers.html.reader import read_html
from agendaparse.readers.html.tables import check_table_size
from agendaparse.readers.markdown.tables import (
    FENCE,
    drawn_end,
    drawn_rows,
    is_parted_by_line,
    open_end,
    open_rows,
    pipe_rows,
    pipes_end,
    tab_rows,
    tabs_end,
    whole_lines,
)
from agendaparse.readers.numerals import BULLET
from agendaparse.readers.text.pseudo_markdown import is_bare
from agendaparse.readers.text.reader import read_text

# A parser ends an HTML table at an empty line.
_HTML_TABLE = regex.compile(r"<table\b(?:(?!<table\b).)*?</table\s*>", regex.IGNORECASE | regex.DOTALL)
_PAGE_MARK = regex.compile(r"^\s*\{(\d{1,5})\}-{8,}\s*$")  # one converter's page rule
_FRONT_MATTER = regex.compile(r"\A---[ \t]*\n(?P<lines>(?:[\w-]+[ \t]*:.*\n)+)---[ \t]*\n")
_PROPERTY = regex.compile(r"(?m)^([\w-]+)[ \t]*:[ \t]*(.*?)[ \t]*$")
_PICTURE_WORDS = regex.compile(
    r"<!-- Start of picture text -->(?P<words>(?:(?!<!--).)*+)<!-- End of picture text -->", regex.DOTALL
)
MAX_PICTURE = 30  # words that a picture holds; more are a page that a converter took for one
_BREAK = regex.compile(r"<br\s*/?>", regex.IGNORECASE)
_PAGE_NUMBER = regex.compile(r"\s*[-+]\s*\d{1,4}\s*[-+]\s*")
# Word processors put a space that does not break behind the mark of a heading or list; to Markdown it is a letter.
_MARKER = regex.compile(r"^( {0,3}(?:#{1,6}|[-*+]|\d{1,9}[.)]))(?! )[^\S\n\t]+", regex.MULTILINE)
# A number is all the label that a heading has; some converters make an item of a list of it.
_FALSE_BULLET = regex.compile(r"^ {0,3}[-*+] +(?=\*\*\(?\d{1,3}(?:\.\d{1,3})*[.)]?\s)", regex.MULTILINE)
_WRAP = f'<br class="{WRAPPED}">'
_ENDS = {"open": open_end, "tabs": tabs_end, "pipes": pipes_end, "drawn": drawn_end}
_ROWS = {"open": open_rows, "tabs": tab_rows, "pipes": pipe_rows, "drawn": drawn_rows}


def read_markdown(text: str) -> Document:
    """Read Markdown.

    Args:
        text: The text of the file.

    Returns:
        A document whose `items` are its blocks and tables, without name and hash; one with pages on a grid where the
        text is plain but for its tables.
    """
    text = _MARKER.sub(r"\1 ", text.replace("\r\n", "\n").replace("\r", "\n"))
    document = read_text(text) if is_bare(text) else read_html(to_html(text))
    document.media_type = "text/markdown"
    return document


def to_html(text: str) -> str:
    """The text as HTML: list items keep their printed label, line ends inside a paragraph are marked."""
    head = ""
    front = _FRONT_MATTER.match(text)
    if front is not None:
        said = {name.lower(): value.strip("\"' ") for name, value in _PROPERTY.findall(front["lines"])}
        head = f"<title>{escape(said.get('title', ''))}</title>"
        head += f'<meta name="author" content="{escape(said.get("author", ""))}">'
        text = text[front.end() :]
    text = _FALSE_BULLET.sub("", _PICTURE_WORDS.sub(_picture, text))
    text = _HTML_TABLE.sub(lambda match: f"\n\n{' '.join(match.group().split())}\n\n", text)
    by_line = is_parted_by_line(text)
    return head + "".join(_rendered(kind, chunk, by_line) for kind, chunk in _chunks(text.split("\n")))


def _picture(match: regex.Match[str]) -> str:
    """The words that a converter read off a picture: as its alternative text where they are few."""
    words = " ".join(match["words"].replace("<br>", " ").split())
    return f'<img alt="{escape(words)}">' if len(words.split()) <= MAX_PICTURE else match["words"]


def _rendered(kind: str, lines: Sequence[str], by_line: bool) -> str:
    """A part of the text as HTML; a cell of a table drawn with dashes may hold several blocks."""
    if kind == "":
        return str(_parser().render("\n".join(lines)))
    rows, headed = _ROWS[kind](lines)
    if kind == "pipes" and by_line:
        rows = whole_lines(rows, _WRAP)
    render = _parser().render if kind == "drawn" else _parser().renderInline
    width = max(map(len, rows), default=0)
    check_table_size(width * len(rows))
    html = ""
    for place, row in enumerate(rows):
        tag = "th" if headed and not place else "td"
        cells = (f"<{tag}>{render(cell.strip())}</{tag}>" for cell in [*row, *[""] * (width - len(row))])
        html += f"<tr>{''.join(cells)}</tr>"
    html = _BREAK.sub(f'<br class="{PARAGRAPH_END}">', html)  # a row has no other way to part paragraphs
    return f"<table>{html}</table>\n"


@cache
def _parser() -> MarkdownIt:
    # Indented code is what converters make of indented paragraphs.
    parser = _Parser("commonmark", {"html": True}, renderer_cls=_Renderer)
    parser.enable(["table", "strikethrough"]).disable(["code"])
    return parser


class _Parser(MarkdownIt):
    def normalizeLinkText(self, link: str) -> str:
        """An address as it is printed."""
        return link


class _Renderer(RendererHTML):
    """HTML that keeps what Markdown says and HTML does not: the printed label of a list item, wrapped lines."""

    def softbreak(self, tokens: Sequence[Token], idx: int, options: OptionsDict, env: EnvType) -> str:
        return _WRAP

    def list_item_open(self, tokens: Sequence[Token], idx: int, options: OptionsDict, env: EnvType) -> str:
        token = tokens[idx]
        label = f"{token.info}{token.markup}" if token.info else BULLET
        return f'<li data-label="{label}">'


def _chunks(lines: Sequence[str]) -> Iterator[tuple[str, list[str]]]:
    """The text cut into what is parsed apart: tables of each kind, and the rest."""
    plain: list[str] = []
    at = 0
    fence = ""
    while at < len(lines):
        line = lines[at]
        opened = FENCE.match(line)
        if opened and (not fence or opened.group(1).startswith(fence)):
            fence = "" if fence else opened.group(1)[:3]
            at += 1  # what stands in a fence is text like any other: converters fence whole pages
            continue
        kind, end = next(((kind, end) for kind, ends in _ENDS.items() if (end := ends(lines, at)) > at), ("", at))
        if kind:
            if plain:
                yield "", plain
                plain = []
            yield kind, list(lines[at:end])
            at = end
            continue
        mark = _PAGE_MARK.match(line)
        if _PAGE_NUMBER.fullmatch(line):
            plain += ["", f"\\{line.strip()}", ""]  # "- 2 -" is no list
        elif mark:
            plain += ["", "<!-- page break -->" if mark.group(1) != "0" else "", ""]
        else:
            plain.append(line.replace("\t", "    ") if line.lstrip("\t") == line else line)
        at += 1
    if plain:
        yield "", plain
