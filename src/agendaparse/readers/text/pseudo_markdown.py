"""Recognise "Markdown" that is only the lines of a PDF, with an occasional pipe table.

Its paragraphs end at line ends and not at empty lines, so a Markdown parser would make one paragraph of each page. It
is read as plain text instead.
"""

from itertools import groupby, pairwise

from agendaparse.grammar import lazy_regex as regex

MIN_MANUAL_BREAK_SHARE = 0.1  # of the lines end although the next word would have fitted
SHORT_LINE_SHARE = 0.7  # of the longest line: a word clearly fitted if the line would still be this short
MAX_PADDED_CHARS = 200  # of a column, so that one huge cell does not multiply the size of a table

_MARKDOWN_SYNTAX = regex.compile(
    r"""^\ {0,3}(?:\#{1,6}\ |```|~~~)                  # a heading or code fence
      | (?<!\*)\*\*[^*\s]                              # bold
      | \]\([^)\s]+\)                                  # a link
      | </?(?:table|b|i|p|br|sup|u|div|span)\b         # HTML
      | \t.*\t | ^[\s:]*-{3,}:?\s*\|                   # a table with tabs, or without outer bars
      | \\$                                            # a hard line break
    """,
    regex.MULTILINE | regex.IGNORECASE | regex.VERBOSE,
)
# One "#" may also mark a footnote, so it counts only on the first line.
_HEADING = regex.compile(r"(?m)(?:\A\s*#|^ *#{2,6}) (?P<words>[\p{Lu}\d](?: ?[^\s|])*+) *$")
_BOLD = regex.compile(r"(?<!\*)\*\*(?P<words>[^*\s][^*\n]*+)\*\*|</?b>")
_ROW = regex.compile(r"\|.*\|")
_RULE = regex.compile(r"\|(?: ?:?-+:? ?\|)+")
_BAR = regex.compile(r"(?<!\\)\|")


def is_pseudo_markdown(text: str) -> bool:
    """Whether a text has no Markdown but pipe tables, and ends its paragraphs without an empty line."""
    text = without_stray_bold(text)
    if _MARKDOWN_SYNTAX.search(text) is not None:
        return False
    lines = [line for line in text.split("\n") if _ROW.fullmatch(line) is None]
    pairs = [(above, below) for above, below in pairwise(lines) if above.strip() and below.strip()]
    width = max((len(above) for above, _ in pairs), default=0)
    broken = sum(len(above) + 1 + len(below.split()[0]) <= SHORT_LINE_SHARE * width for above, below in pairs)
    return broken > MIN_MANUAL_BREAK_SHARE * len(pairs)


def with_underlined_headings(text: str) -> str:
    """Write "## Title" as a heading of plain text. One such line does not make a text Markdown."""
    if "# " not in text:
        return text
    return _HEADING.sub(lambda found: f"\n{found['words']}\n{'=' * len(found['words'])}==", text)


def as_columns(text: str) -> str:
    """Replace the bars of pipe tables by spaces, so that the columns line up."""
    if "|" not in text:
        return text
    lines = (line.rstrip(" ") for line in text.split("\n"))
    unruled = (line for line in lines if _RULE.fullmatch(line) is None)
    written: list[str] = []
    for is_table, group in groupby(unruled, key=lambda line: _ROW.fullmatch(line) is not None):
        run = list(group)
        written += _aligned_rows([_BAR.split(line) for line in run]) if is_table else run
    return "\n".join(written)


def _aligned_rows(rows: list[list[str]]) -> list[str]:
    """Write the cells of a table in columns. A converter pads them, but somebody who types a table does not."""
    if len(set(map(len, rows))) == 1:
        widths = [min(max(map(len, column)), MAX_PADDED_CHARS) for column in zip(*rows, strict=True)]
        rows = [list(map(str.ljust, row, widths, strict=False)) for row in rows]
    return ["   ".join(row).replace("\\|", "|").rstrip() for row in rows]


def without_stray_bold(text: str) -> str:
    """Remove "**" and "<b>" if only one line has them. One such line does not make a text Markdown."""
    first = _BOLD.search(text) if "**" in text or "b>" in text else None
    if first is None or _BOLD.search(text[first.end() :].partition("\n")[2]):
        return text
    return _BOLD.sub(r"\g<words>", text)
