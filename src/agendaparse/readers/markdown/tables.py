"""Tables of Markdown, in every way that converters write them: from the line they begin on to rows of cells.

Cells are parted by tabs, by bars, or by what is drawn with dashes, as pandoc does with the tables of Word documents.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text_widths import printed_length

Rows = list[list[str]]

FENCE = regex.compile(r"\s{0,3}(```+|~~~+)")
MAX_HEADER = 14  # words of a cell that is a heading
MAX_HEADING = 12  # lines of a heading over the rule of its columns
RUN_ON = 0.1  # share of breaks that stand inside a sentence, where lines are parted as they stood

_PIPE = regex.compile(r"(?<!\\)\|")
_OPEN_RULE = regex.compile(r"\s*:?-{3,}:?(?:\s*\|\s*:?-{3,}:?)+\s*")  # of a table without bars at its edges
_RULE_CELL = regex.compile(r"\s*:?-{2,}:?\s*|\s*")
_LABEL_CELL = regex.compile(r"\s*(?:[-*+•]|\(?(?:\d{1,4}(?:\.\d{1,3})*|[A-Za-z]|[ivx]{1,5})[.)]?)\s*")
_STRONG = regex.compile(r"(?:\*\*[^*]+\*\*\s*|</?\w{1,6}\s*/?>\s*)+")
# What stands beside a label and over no column: an answer, a sum of money, a share.
_VALUE = regex.compile(r"yes|no|n/?a|[-–+(]?£.*|[-–+(]?\d[\d,]*\.\d+\)?|[-–+(]?\d[\d,.]*\s?%\)?", regex.IGNORECASE)

_BOX = regex.compile(r"\+(?:[-=:]++\+)+ *")
_RULE = regex.compile(r" *-{3,}+ *")
_COLUMNS = regex.compile(r" *-++(?: ++-++)+ *")
_CUT = regex.compile(  # a word too long for its column leaves a letter or two before the line that it fills
    r"(?:^|(?<=\s))(?!(?i:a|i|an|as|at|be|by|he|if|in|is|it|me|mr|dr|ms|my|no|of|on|or|so|to|up|us|we)$)\p{L}{1,2}$"
)

_BREAK = regex.compile(r"\s*<br\s*/?>\s*", regex.IGNORECASE)
_MARKUP = regex.compile(r"[*_~]{1,3}|</?\w{1,6}>")
_STOPPED = regex.compile(r"[.:;?!]$")
_GOES_ON = regex.compile(r"\p{Ll}+(?:[ ,.]|$)")


def tabs_end(lines: Sequence[str], at: int) -> int:
    """The line after a table whose cells are parted by tabs; `at` where lines are only indented or numbered."""
    if at and "\t" in lines[at - 1]:
        return at  # asked of the first of them
    end = at
    while end < len(lines) and "\t" in lines[end] and lines[end].strip(" \r\n") and not FENCE.match(lines[end]):
        end += 1
    rows = [line.rstrip(" \r\n").split("\t") for line in lines[at:end]]
    width = max(map(len, rows), default=0)
    heads = [row[0].strip() for row in rows]
    tabbed = width > 2 or (
        width == 2 and len(rows) > 1 and any(head and _LABEL_CELL.fullmatch(head) is None for head in heads)
    )
    return end if tabbed else at


def open_end(lines: Sequence[str], at: int) -> int:
    """The line after a pipe table without bars at its edges; its rows may be wrapped, with white between them."""
    if (at and lines[at - 1].strip()) or not lines[at].strip():
        return at  # asked where a paragraph begins
    end, ruled = at, 0
    while end < len(lines):
        after = next((n for n in range(end, len(lines)) if not lines[n].strip()), len(lines))
        ruled += sum(map(bool, map(_OPEN_RULE.fullmatch, lines[end:after])))
        if ruled > 1 or not any(map(_PIPE.search, lines[end:after])):
            break
        end = next((n for n in range(after, len(lines)) if lines[n].strip()), len(lines))
    return end if ruled and end > at else at


def pipes_end(lines: Sequence[str], at: int) -> int:
    """The line after a pipe table; `at` where there is none, or only a line that begins with a bar."""
    end = at
    while end < len(lines) and (line := lines[end].strip()):
        if not line.startswith("|") and (end == at or not line.endswith("|") or lines[end - 1].rstrip().endswith("|")):
            break
        end += 1
    return end if end > at + 1 or (end > at and len(_PIPE.findall(lines[at])) > 1) else at


def drawn_end(lines: Sequence[str], at: int) -> int:
    """The line after a table drawn with dashes: boxes of "+" and "|", or columns under a rule; `at` for none."""
    if _BOX.fullmatch(lines[at]):
        end = at
        while end < len(lines) and lines[end][:1] in ("+", "|"):
            end += 1
        return end if end > at + 2 else at
    if not _RULE.fullmatch(lines[at]) or not any(map(_COLUMNS.fullmatch, lines[at + 1 : at + MAX_HEADING])):
        return at
    closing = lines[at].strip()
    return next((end + 1 for end in range(at + 2, len(lines)) if lines[end].strip() == closing), at)


def tab_rows(lines: Sequence[str]) -> tuple[Rows, bool]:
    """Rows parted by tabs, none of them a heading; the parts of a cell broken over two lines are put together."""
    rows = [line.rstrip(" \r\n").split("\t") for line in lines]
    width = max(map(len, rows))
    whole: Rows = []
    for row in rows:
        if whole and len(whole[-1]) < width and len(whole[-1]) + len(row) - 1 <= width:
            whole[-1] = [*whole[-1][:-1], f"{whole[-1][-1]} {row[0]}", *row[1:]]
        else:
            whole.append(row)
    return _unruled(whole), False


def open_rows(lines: Sequence[str]) -> tuple[Rows, bool]:
    """Rows of a table without bars at its edges: each has as many as the rule, in one or several of its lines."""
    rule = next(filter(_OPEN_RULE.fullmatch, lines))
    most = len(_PIPE.findall(rule))
    whole: list[str] = []
    for line in filter(str.strip, lines):
        bars = len(_PIPE.findall(line))
        if whole and rule not in (line, whole[-1]) and (not bars or len(_PIPE.findall(whole[-1])) + bars <= most):
            whole[-1] = f"{whole[-1].rstrip()}{'<br>' if whole[-1].endswith('  ') else ' '}{line}"
        else:
            whole.append(line)
    return _headed([_PIPE.split(line) for line in whole])


def pipe_rows(lines: Sequence[str]) -> tuple[Rows, bool]:
    """Rows parted by bars, wherever rules stand between them, and whether the first is a heading."""
    whole: list[str] = []
    for line in map(str.strip, lines):
        if whole and not line.startswith("|") and not whole[-1].endswith("|"):
            whole[-1] += f" {line}"
        else:
            whole.append(line)
    return _headed([_PIPE.split(line.removeprefix("|").removesuffix("|")) for line in whole])


def _headed(rows: Rows) -> tuple[Rows, bool]:
    return _unruled(rows), len(rows) > 2 and not _unruled(rows[1:2]) and _is_head(rows[0])  # one row heads nothing


def _unruled(rows: Rows) -> Rows:
    return [row for row in rows if not all(map(_RULE_CELL.fullmatch, row))]


def _is_head(row: Sequence[str]) -> bool:
    """Whether the first row is the heading that the syntax makes of it, and no row of a table that has none.

    Where strong words tell headings, it has nothing else; where nothing does, it says no more than headings say.
    """
    cells = [cell.strip() for cell in row if cell.strip()]
    if len(cells) < 2:
        return False
    if any("**" in cell for cell in cells):
        return all(_STRONG.fullmatch(cell) for cell in cells)
    return not any(_VALUE.fullmatch(cell) or len(cell.split()) > MAX_HEADER or cell.endswith(".") for cell in cells)


def drawn_rows(lines: Sequence[str]) -> tuple[Rows, bool]:
    """Rows of a table drawn with dashes, each cell in lines, and whether the first is a heading."""
    boxed = lines[0].startswith("+")
    columns = lines[0] if boxed else next(filter(_COLUMNS.fullmatch, lines))
    if boxed:
        edges = [n for n, sign in enumerate(columns) if sign == "+"]
    else:
        edges = [match.start() - 1 for match in regex.finditer(r"-+", columns)] + [max(map(len, lines))]
    rows: Rows = []
    row: list[str] = []
    for line in lines[1:]:
        if not (_BOX.fullmatch(line) if boxed else not line.strip() or _RULE.fullmatch(line) or line == columns):
            row.append(line)
        elif row:
            rows.append([_uncut([said[a + 1 : b].strip(" |") for said in row], b - a - 3) for a, b in pairwise(edges)])
            row = []
    return rows, not boxed or any("=" in line for line in lines if _BOX.fullmatch(line))


def _uncut(lines: Sequence[str], width: int) -> str:
    """The lines of a cell, with words put together that were cut because the column was narrower."""
    text = lines[0]
    for above, line in pairwise(lines):
        cut = len(line) == width and line.isalpha() and line.islower() and _CUT.search(above)
        text += line if cut else f"\n{line}"
    return text.strip()


def is_parted_by_line(text: str) -> bool:
    """Whether breaks in pipe tables stand where lines ended on the page, amid sentences, and not between paragraphs."""
    cells = (cell for line in text.split("\n") if line.startswith("|") and "<br" in line for cell in _PIPE.split(line))
    breaks = [pair for cell in cells for pair in pairwise(_plain(part) for part in _BREAK.split(cell))]
    inside = sum(_GOES_ON.match(below) is not None and not _STOPPED.search(above) for above, below in breaks)
    return inside > RUN_ON * len(breaks)


def whole_lines(rows: Rows, wrapped: str) -> Rows:
    """The rows of such a table with wrapped lines told from ended ones.

    Args:
        rows: Its cells.
        wrapped: What to write for the end of a wrapped line: one that the next word had not fitted on.
    """
    table = [[_BREAK.split(cell.strip()) for cell in row] for row in rows]
    width: dict[int, float] = defaultdict(float)
    for row in table:
        for column, lines in enumerate(row):
            width[column] = max(width[column], *(_length(line) for line in lines))
    return [["".join(_joined(lines, width[n], wrapped)) for n, lines in enumerate(row)] for row in table]


def _joined(lines: Sequence[str], width: float, wrapped: str) -> Iterator[str]:
    yield lines[0]
    for above, below in pairwise(lines):
        said, word = _plain(above), _plain(below).split(" ")[0]
        fits = _length(above) + printed_length(f" {word}") <= width
        if said.endswith("-") or (_GOES_ON.match(word) and not _STOPPED.search(said)):
            fits = False  # a sentence runs on, whatever the length
        ends = "**" in above and "**" not in below  # the title of a cell, its text below
        yield "<br>" if fits or ends or not word else wrapped
        yield below


def _length(line: str) -> float:
    return printed_length(_plain(line).strip())


def _plain(line: str) -> str:
    return _MARKUP.sub("", line)
