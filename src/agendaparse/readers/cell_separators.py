"""Undo what editors and converters do to the separators between the cells of a text."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence

from agendaparse.readers.tab_tables import MIN_COLUMNS, is_header_line

MIN_REGULAR_SHARE = 0.9  # of a text's wide gaps are whole tabs; the others follow a cell that ends in a space

_PIPE_ROW_STARTS = ("| ", "|-", "|:")
_BAR = re.compile(r" ?(?<!\\)\| ?")
_GAP = re.compile(r"  +")
_BETWEEN_SENTENCES = re.compile(r"[a-z][.?!]\t[A-Z]")
_RULE = re.compile(r"[ |:+=-]+")
_LONE_BAR = re.compile(r"^ *+\| *+\n", re.MULTILINE)
_ONLY_BAR_AT_END = re.compile(r"^([^|\n]*+)\| *+$", re.MULTILINE)


def with_tabs_restored(text: str) -> str:
    """Put back the tabs of a text in which each became a bar, or a fixed number of spaces.

    An empty cell shows that the table was converted. One that was typed is left to the finders of typed tables.
    """
    if "\t" in text:
        return text
    lines = text.split("\n")
    for separator in filter(None, (_BAR if "|" in text else None, _spaces_for_tab(lines))):
        tabbed = [line if line.startswith(_PIPE_ROW_STARTS) else separator.sub("\t", line) for line in lines]
        headers = _tabs_in_headers(tabbed, lines)
        counts = set(headers.values())
        if any(_has_empty_cell(line) and line.count("\t") in counts for line in tabbed):
            rows = (tabbed[at] if _is_row(tabbed, at) else line for at, line in enumerate(lines))
            return "\n".join(_with_whole_last_cells(rows, headers))
    return text


def _spaces_for_tab(lines: Sequence[str]) -> re.Pattern[str] | None:
    """The spaces that stand for one tab. None if the gaps vary, as they do between aligned columns."""
    gaps = (_GAP.findall(line.strip()) for line in lines if "  " in line)
    widths = [len(gap) for row in gaps if len(row) >= MIN_COLUMNS - 1 for gap in row]
    if not widths:
        return None
    ((usual, _),) = Counter(widths).most_common(1)
    wide = [width for width in widths if width >= usual]
    is_regular = sum(width % usual == 0 for width in wide) >= MIN_REGULAR_SHARE * len(wide)
    return re.compile(" " * usual) if is_regular else None


def _tabs_in_headers(tabbed: Sequence[str], lines: Sequence[str]) -> dict[int, int]:
    """The number of tabs in each header, by line. One that is padded or underlined was drawn, not converted."""
    return {
        at: header.count("\t")
        for at, (header, below) in enumerate(zip(tabbed, lines[1:], strict=False))
        if header.count("\t") >= MIN_COLUMNS - 1
        and not (_has_empty_cell(header) or " \t" in header or _RULE.fullmatch(below.rstrip()))
        and is_header_line(header)
    }


def _has_empty_cell(line: str) -> bool:
    return line.startswith("\t") or "\t\t" in line


def _is_row(tabbed: Sequence[str], at: int) -> bool:
    """Whether a line is in a table, and is not a lone heading with a bar or a gap in it, or widely spaced prose."""
    if tabbed[at].count("\t") == len(_BETWEEN_SENTENCES.findall(tabbed[at])):
        return False
    neighbours = (*tabbed[at - 1 : at], *tabbed[at + 1 : at + 2])
    return _has_empty_cell(tabbed[at]) or tabbed[at].count("\t") >= MIN_COLUMNS or "\t" in "".join(neighbours)


def _with_whole_last_cells(lines: Iterable[str], headers: Mapping[int, int]) -> Iterator[str]:
    """Rejoin the sentences beyond a header's last column, between which a typist had left several spaces."""
    tabs = 0
    for at, line in enumerate(lines):
        tabs = headers.get(at, tabs)
        *cells, last = line.split("\t", tabs)
        yield "\t".join([*cells, last.replace(".\t", ".  ")]) if cells else line


def without_stray_bars(text: str) -> str:
    """Remove the bar after each cell, where a converter has put every cell on a line of its own."""
    if "|" not in text or not _LONE_BAR.search(text):
        return text
    return _ONLY_BAR_AT_END.sub(lambda line: line[1].rstrip(), _LONE_BAR.sub("", text))
