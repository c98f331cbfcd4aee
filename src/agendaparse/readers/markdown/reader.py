"""Read Markdown by rendering it as HTML.

markdown-it parses the syntax. This module handles what converters write and the standard does not allow: tables with
tabs, pipe tables without a header or with rules in the middle, cells broken over two lines, and HTML tables that
contain empty lines.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from html import escape

from markdown_it import MarkdownIt
from markdown_it.renderer import RendererHTML
from markdown_it.token import Token
from markdown_it.utils import EnvType, OptionsDict

from agendaparse.document import Document
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import is_wrapped_number
from agendaparse.grammar.tables.links import with_table_links_apart
from agendaparse.grammar.tables.typed import find_typed_tables
from agendaparse.limits import check_table_size
from agendaparse.readers.alignment import set_source_lines
from agendaparse.readers.bar_tables import find_bar_tables
from agendaparse.readers.cell_separators import with_tabs_restored
from agendaparse.readers.furniture import separate_furniture
from agendaparse.readers.html.flow import PARAGRAPH_END, WRAPPED
from agendaparse.readers.html.reader import read_html
from agendaparse.readers.markdown.emphasis import tag_emphasis, with_explicit_emphasis
from agendaparse.readers.markdown.inner_lists import with_inner_lists
from agendaparse.readers.markdown.tables import (
    FENCE,
    borderless_end,
    borderless_rows,
    breaks_are_line_ends,
    drawn_end,
    drawn_rows,
    mark_wrapped_lines,
    pipe_rows,
    pipes_end,
    tab_rows,
    typed_rows,
)
from agendaparse.readers.markdown.tex import without_tex
from agendaparse.readers.numerals import BULLET
from agendaparse.readers.part_headings import with_parts_apart
from agendaparse.readers.printed_lines import has_printed_lines, printed_paragraphs, with_empty_lines
from agendaparse.readers.tab_tables import TabTable, find_tab_tables
from agendaparse.readers.text.member_tables import find_lists_side_by_side
from agendaparse.readers.text.pseudo_markdown import is_pseudo_markdown
from agendaparse.readers.text.reader import read_text
from agendaparse.runtime.deadline import checkpoint

# A parser ends an HTML table at an empty line.
_HTML_TABLE = regex.compile(r"<table\b(?:(?!<table\b).)*?</table\s*>", regex.IGNORECASE | regex.DOTALL)
_FRONT_MATTER = regex.compile(r"\A---[ \t]*\n(?P<lines>(?:[\w-]+[ \t]*:.*\n)+)---[ \t]*\n")
_PROPERTY = regex.compile(r"(?m)^([\w-]+)[ \t]*:[ \t]*(.*?)[ \t]*$")
_PICTURE_WORDS = regex.compile(
    r"""<!--\ Start\ of\ picture\ text\ -->
        (?P<words> (?: (?!<!--) . )*+ )     # "<!-- Start of picture text -->Town Hall<!-- End of picture text -->"
        <!--\ End\ of\ picture\ text\ -->
    """,
    regex.DOTALL | regex.VERBOSE,
)
MAX_PICTURE_WORDS = 30  # with more, the converter mistook a page for a picture
_CHECKBOX = regex.compile(r"""<input\b(?=[^<>]{0,60}\btype=["']?(?:checkbox|radio))[^<>]{0,100}>""")
_PICTURE_PLACEHOLDER = regex.compile(
    r"""^(?: [(\[] (?i:image|picture) \ omitted [)\]]   # "[Image omitted]", "(picture omitted)"
           | \** ==>\ picture\ \[ [\d x]+ \]            # "**==> picture [120 x 48] intentionally omitted <==**"
             \ intentionally\ omitted\ <== \**
        ) \ * $""",
    regex.MULTILINE | regex.VERBOSE,
)
# The end of a sentence directly above a rule, which Markdown would make a heading.
_RULE_UNDER_TEXT = regex.compile(r"(?m)^(?:\p{Ll}.*|.*[.,;)][* ]{0,4})\n(?=---+ *$)")
_BREAK = regex.compile(r"<br\s*/?>", regex.IGNORECASE)
_LONE_NUMBER = regex.compile(r" *+\d{1,9}\. *")
# Word processors put a no-break space after the marker of a heading or list item; Markdown does not count it.
_MARKER = regex.compile(r"^( {0,3}(?:#{1,6}|[-*+]|\d{1,9}[.)]))(?! )[^\S\n\t]+", regex.MULTILINE)
# Some converters put a bullet before a numbered heading: "- **3. Budget**".
_FALSE_BULLET = regex.compile(r"^ {0,3}[-*+] +(?=\*\*\(?\d{1,3}(?:\.\d{1,3})*[.)]?\s)", regex.MULTILINE)
_PAGE_BREAK = "<!-- page break -->"
_WRAP = f'<br class="{WRAPPED}">'
_TABLE_ENDS = {"borderless": borderless_end, "pipes": pipes_end, "drawn": drawn_end}
_TABLE_ROWS = {
    "borderless": borderless_rows,
    "tabs": tab_rows,
    "typed": typed_rows,
    "pipes": pipe_rows,
    "drawn": drawn_rows,
}


def read_markdown(text: str) -> Document:
    """Read Markdown.

    Args:
        text: The text of the file.

    Returns:
        A document without name and hash. Its `items` are the blocks and tables, unless the text is plain apart from its
        tables: then it has `pages`, like plain text.
    """
    text = _MARKER.sub(r"\1 ", text.replace("\r\n", "\n").replace("\r", "\n"))
    text = with_tabs_restored(text)
    if is_pseudo_markdown(text):
        return replace(read_text(text), media_type="text/markdown")
    body, numbered_body, furniture = separate_furniture(text)
    document = replace(read_html(to_html(body)), media_type="text/markdown", furniture=furniture)
    set_source_lines(document, numbered_body)
    return document


def to_html(text: str) -> str:
    """Render Markdown as HTML in which list items keep their printed labels and wrapped lines are marked."""
    head = ""
    front = _FRONT_MATTER.match(text)
    if front is not None:
        properties = {name.lower(): value.strip("\"' ") for name, value in _PROPERTY.findall(front["lines"])}
        head = f"<title>{escape(properties.get('title', ''))}</title>"
        head += f'<meta name="author" content="{escape(properties.get("author", ""))}">'
        text = text[front.end() :]
    text = _RULE_UNDER_TEXT.sub(r"\g<0>\n", _PICTURE_PLACEHOLDER.sub("", text))
    text = with_table_links_apart(text)
    if has_printed_lines(text):
        text = "\n\n".join(map(_rejoined, printed_paragraphs(text)))
    text = _FALSE_BULLET.sub("", _PICTURE_WORDS.sub(_picture, text))
    text = _CHECKBOX.sub(
        lambda box: "☒" if "checked" in box.group() else "☐", with_explicit_emphasis(without_tex(text))
    )
    text = _HTML_TABLE.sub(lambda match: f"\n\n{' '.join(match.group().split())}\n\n", text)
    text = text.rstrip("\f\n").replace("\f", f"\n\n{_PAGE_BREAK}\n\n")  # the parser would drop it between blocks
    by_line = breaks_are_line_ends(text)
    return head + "".join(_rendered(kind, chunk, by_line) for kind, chunk in _chunks(text.split("\n")))


def _rejoined(paragraph: Sequence[str]) -> str:
    """A printed paragraph on one line, with its line ends marked."""
    return _WRAP.join(line if "\n" in line else tag_emphasis(line) for line in paragraph)


def _picture(match: regex.Match[str]) -> str:
    """The text that a converter read from a picture; as its alternative text if there is little."""
    words = " ".join(match["words"].replace("<br>", " ").split())
    return f'<img alt="{escape(words)}">' if len(words.split()) <= MAX_PICTURE_WORDS else match["words"]


def _rendered(kind: str, lines: Sequence[str], by_line: bool) -> str:
    """Render one chunk as HTML. A cell of a table that is drawn with dashes may have several blocks."""
    checkpoint()
    if kind == "":
        return str(_parser().render(with_parts_apart("\n".join(with_inner_lists(with_empty_lines(lines))))))
    rows, headed = _TABLE_ROWS[kind](lines)
    if kind == "pipes" and by_line:
        rows = mark_wrapped_lines(rows, _WRAP)
    render = _parser().render if kind == "drawn" else _parser().renderInline
    width = max(map(len, rows), default=0)
    check_table_size(width * len(rows))
    html = ""
    for index, row in enumerate(rows):
        tag = "th" if headed and not index else "td"
        cells = (f"<{tag}>{render(cell.strip())}</{tag}>" for cell in [*row, *[""] * (width - len(row))])
        html += f"<tr>{''.join(cells)}</tr>"
    html = _BREAK.sub(f'<br class="{PARAGRAPH_END}">', html)  # a row has no other way to separate paragraphs
    return f"<table>{html}</table>\n"


@cache
def _parser() -> MarkdownIt:
    # Indented code is what converters make of indented paragraphs.
    parser = _Parser("commonmark", {"html": True}, renderer_cls=_Renderer)
    parser.enable(["table", "strikethrough"]).disable(["code"])
    return parser


class _Parser(MarkdownIt):
    def normalizeLinkText(self, link: str) -> str:
        """Leave an address as it is printed."""
        return link


class _Renderer(RendererHTML):
    """Keeps what standard HTML would lose: the printed label of a list item, and where lines were wrapped."""

    def softbreak(self, tokens: Sequence[Token], idx: int, options: OptionsDict, env: EnvType) -> str:
        return _WRAP

    def list_item_open(self, tokens: Sequence[Token], idx: int, options: OptionsDict, env: EnvType) -> str:
        token = tokens[idx]
        label = f"{token.info}{token.markup}" if token.info else BULLET
        return f'<li data-label="{label}">'


def _unmarked_tables(lines: Sequence[str]) -> tuple[dict[int, tuple[str, TabTable]], set[int]]:
    """The tables that Markdown would read as prose, by their first line, and the lines that must start a paragraph.

    Each table follows its kind. The lines are the entries of a rated list and the line after it. Layout makes a table
    of them, as in any other format.
    """
    tables = {table.lines.start: ("tabs", table) for table in find_tab_tables(lines)}
    for span, rows in find_lists_side_by_side(lines):
        tables.setdefault(span.start, ("tabs", TabTable(span, rows)))
    listed: set[int] = set()
    for typed in find_typed_tables(lines):
        if typed.has_header:
            rows = [row if len(row) > 1 else [f"<b>{row[0].lstrip('# ')}</b>"] for row in typed.texts]
            tables.setdefault(typed.lines.start, ("typed", TabTable(typed.lines, rows)))
        else:
            listed.update(map(min, typed.rows), [typed.lines.stop])
    taken = listed.union(*(table.lines for _, table in tables.values()))
    for barred in find_bar_tables(lines):
        if taken.isdisjoint(barred.lines):
            tables[barred.lines.start] = ("typed" if barred.has_header else "tabs", TabTable(barred.lines, barred.rows))
    return tables, listed


def _chunks(lines: Sequence[str]) -> Iterator[tuple[str, list[str]]]:
    """Split the text into tables, each with its kind, and the prose between them, whose kind is ""."""
    plain: list[str] = []
    at = 0
    fence = ""
    tabbed, listed = _unmarked_tables(lines)
    while at < len(lines):
        line = lines[at]
        opened = FENCE.match(line)
        if opened and (not fence or opened.group(1).startswith(fence)):
            fence = "" if fence else opened.group(1)[:3]
            at += 1  # the content of a fence is ordinary text: converters fence whole pages
            continue
        kind, end = next(((kind, end) for kind, ends in _TABLE_ENDS.items() if (end := ends(lines, at)) > at), ("", at))
        rows = list(lines[at:end])
        if len(rows) < 2 and at in tabbed:  # a header with an empty corner starts with a bar
            kind, table = tabbed[at]
            end = table.lines.stop
            rows = list(map("\t".join, table.rows))
        if kind:
            if plain:
                yield "", plain
                plain = []
            yield kind, rows
            at = end
            continue
        if plain and _LONE_NUMBER.fullmatch(line) and is_wrapped_number(plain[-1], line.strip()):
            line = line.replace(".", "\\.")  # not an empty item of a list
        if at in listed:
            plain.append("")
        plain.append(line if line.startswith("\t") else line.replace("\t", "    "))
        at += 1
    if plain:
        yield "", plain
