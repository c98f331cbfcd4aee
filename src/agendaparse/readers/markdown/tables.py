"""Find and split the tables of Markdown, in every syntax that converters write.

Cells are separated by tabs or bars, or drawn with dashes as pandoc does. For each syntax, `*_end` returns the index of
the line after a table that starts at `at`, or `at` if none does. `*_rows` returns the cells, and whether the first row
is a header. Tables with tabs are found by `readers.tab_tables`.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.text_widths import printed_length
from agendaparse.utils.grouping import join_consecutive

Rows = list[list[str]]

FENCE = regex.compile(r"\s{0,3}(```+|~~~+)")
MAX_HEADER_WORDS = 14  # in a header cell
MAX_HEADER_LINES = 12  # above the dashes that mark the columns
MIN_MID_SENTENCE_SHARE = 0.1  # of the breaks in cells are inside a sentence, if they are the printed line ends

_PIPE = regex.compile(r"(?<!\\)\|")
_BORDERLESS_RULE = regex.compile(r"\s*:?-{3,}:?(?:\s*\|\s*:?-{3,}:?)+\s*")  # of a table without bars at its edges
_RULE_CELL = regex.compile(r"\s*:?-{2,}:?\s*|\s*")
_ALL_BOLD = regex.compile(r"(?:\*\*[^*]+\*\*\s*|</?\w{1,6}\s*/?>\s*)+")
# A value, which is never a header: an answer, a sum of money or a percentage.
_VALUE = regex.compile(r"yes|no|n/?a|[-–+(]?£.*|[-–+(]?\d[\d,]*\.\d+\)?|[-–+(]?\d[\d,.]*\s?%\)?", regex.IGNORECASE)

_BOX = regex.compile(r"\+(?:[-=:]++\+)+ *")
_RULE = regex.compile(r" *-{3,}+ *")
_COLUMNS = regex.compile(r" *-++(?: ++-++)+ *")
_WORD_FRAGMENT = regex.compile(  # a word too long for its column leaves a letter or two before the line that it fills
    r"(?:^|(?<=\s))(?!(?i:a|i|an|as|at|be|by|he|if|in|is|it|me|mr|dr|ms|my|no|of|on|or|so|to|up|us|we)$)\p{L}{1,2}$"
)

_BREAK = regex.compile(r"\s*<br\s*/?>\s*", regex.IGNORECASE)
_MARKUP = regex.compile(r"[*_~]{1,3}|</?\w{1,6}>")
_LOWER_CASE_WORD = regex.compile(r"\p{Ll}+(?:[ ,.]|$)")


def borderless_end(lines: Sequence[str], at: int) -> int:
    """The end of a pipe table without outer bars. Its rows may be wrapped, with empty lines between them."""
    if (at and lines[at - 1].strip()) or not _PIPE.search(lines[at]):
        return at  # such a table starts after an empty line
    end = at
    ruled = 0
    while end < len(lines):
        after = next((n for n in range(end, len(lines)) if not lines[n].strip()), len(lines))
        ruled += sum(map(bool, map(_BORDERLESS_RULE.fullmatch, lines[end:after])))
        if ruled > 1 or not any(map(_PIPE.search, lines[end:after])):
            break
        end = next((n for n in range(after, len(lines)) if lines[n].strip()), len(lines))
    return end if ruled and end > at else at


def pipes_end(lines: Sequence[str], at: int) -> int:
    """The end of a pipe table. A single line that merely starts with a bar is not one."""
    end = at
    while end < len(lines) and (line := lines[end].strip()):
        if not line.startswith("|") and (end == at or not line.endswith("|") or lines[end - 1].rstrip().endswith("|")):
            break
        if end > at and _starts_other_table(lines, end):
            break
        end += 1
    return end if end > at + 1 or (end > at and len(_PIPE.findall(lines[at])) > 1) else at


def _starts_other_table(lines: Sequence[str], at: int) -> bool:
    """Whether a row is a header with its rule, and has other columns than the row above."""
    if at + 1 == len(lines) or not _BORDERLESS_RULE.fullmatch(lines[at + 1].strip("| ")):
        return False
    above, header, rule = (len(_PIPE.findall(line)) for line in lines[at - 1 : at + 2])
    return above != header == rule


def drawn_end(lines: Sequence[str], at: int) -> int:
    """The end of a table that is drawn with dashes: boxes of "+" and "|", or columns under a rule."""
    if _BOX.fullmatch(lines[at]):
        end = at
        while end < len(lines) and lines[end][:1] in ("+", "|"):
            end += 1
        return end if end > at + 2 else at
    if not _RULE.fullmatch(lines[at]) or not any(map(_COLUMNS.fullmatch, lines[at + 1 : at + MAX_HEADER_LINES])):
        return at
    closing = lines[at].strip()
    return next((end + 1 for end in range(at + 2, len(lines)) if lines[end].strip() == closing), at)


def tab_rows(lines: Sequence[str]) -> tuple[Rows, bool]:
    """The rows of a table with tabs, which marks no header."""
    return _without_rules([line.split("\t") for line in lines]), False


def borderless_rows(lines: Sequence[str]) -> tuple[Rows, bool]:
    """The rows of a pipe table without outer bars. Each has as many bars as the rule, over one or more lines."""
    rule = next(filter(_BORDERLESS_RULE.fullmatch, lines))
    bar_count = len(_PIPE.findall(rule))
    joined: list[str] = []
    for line in filter(str.strip, lines):
        bars = len(_PIPE.findall(line))
        if (
            joined
            and rule not in (line, joined[-1])
            and (not bars or len(_PIPE.findall(joined[-1])) + bars <= bar_count)
        ):
            joined[-1] = f"{joined[-1].rstrip()}{'<br>' if joined[-1].endswith('  ') else ' '}{line}"
        else:
            joined.append(line)
    return _with_header_flag([_PIPE.split(line) for line in joined])


def typed_rows(lines: Sequence[str]) -> tuple[Rows, bool]:
    """The rows of a table with tabs that was recognised by its header."""
    rows, _ = tab_rows(lines)
    return rows, True


def pipe_rows(lines: Sequence[str]) -> tuple[Rows, bool]:
    """The rows of a pipe table, wherever its rules are."""
    joined = join_consecutive(
        map(str.strip, lines), lambda above, line: not (above.endswith("|") or line.startswith("|")), "{} {}".format
    )
    rows = [_PIPE.split(line.removeprefix("|").removesuffix("|")) for line in joined]
    if len(rows) > 1 and all(cell.strip(" :") == "-" for cell in rows[1]):  # in a later row, a dash means "none"
        rows[1] = [""] * len(rows[1])
    return _with_header_flag(rows)


def _with_header_flag(rows: Rows) -> tuple[Rows, bool]:
    """The rows without rules, and whether the first is a header. A header needs a rule and another row below it."""
    has_header = len(rows) > 2 and not _without_rules(rows[1:2]) and _is_header(rows[0])
    return _without_rules(rows), has_header


def _without_rules(rows: Rows) -> Rows:
    return [row for row in rows if not all(map(_RULE_CELL.fullmatch, row))]


def _is_header(row: Sequence[str]) -> bool:
    """Whether the first row is really a header; the syntax requires one even if the table had none.

    If it has bold text, all of it must be bold. Otherwise it must have no values or sentences.
    """
    cells = [cell.strip() for cell in row if cell.strip()]
    if len(cells) < 2:
        return False
    if any("**" in cell for cell in cells):
        return all(_ALL_BOLD.fullmatch(cell) for cell in cells)
    return not any(
        _VALUE.fullmatch(cell) or len(cell.split()) > MAX_HEADER_WORDS or cell.endswith(".") for cell in cells
    )


def drawn_rows(lines: Sequence[str]) -> tuple[Rows, bool]:
    """The rows of a table that is drawn with dashes. Cells keep their line breaks."""
    boxed = lines[0].startswith("+")
    columns = lines[0] if boxed else next(filter(_COLUMNS.fullmatch, lines))
    if boxed:
        edges = [n for n, character in enumerate(columns) if character == "+"]
    else:
        edges = [match.start() - 1 for match in regex.finditer(r"-+", columns)] + [max(map(len, lines))]
    rows: Rows = []
    row: list[str] = []
    for line in lines[1:]:
        if not (_BOX.fullmatch(line) if boxed else not line.strip() or _RULE.fullmatch(line) or line == columns):
            row.append(line)
        elif row:
            rows.append(
                [_join_cell_lines([text[a + 1 : b].strip(" |") for text in row], b - a - 3) for a, b in pairwise(edges)]
            )
            row = []
    return rows, not boxed or any("=" in line for line in lines if _BOX.fullmatch(line))


def _join_cell_lines(lines: Sequence[str], width: int) -> str:
    """Join the lines of a cell, restoring words that were cut because the column was too narrow."""
    text = lines[0]
    for above, line in pairwise(lines):
        cut = len(line) == width and line.isalpha() and line.islower() and _WORD_FRAGMENT.search(above)
        text += line if cut else f"\n{line}"
    return text.strip()


def breaks_are_line_ends(text: str) -> bool:
    """Whether each `<br>` in the pipe tables is a printed line end, and not the end of a paragraph."""
    cells = (cell for line in text.split("\n") if line.startswith("|") and "<br" in line for cell in _PIPE.split(line))
    breaks = [pair for cell in cells for pair in pairwise(_plain(part) for part in _BREAK.split(cell))]
    mid_sentence = sum(_LOWER_CASE_WORD.match(below) is not None and not ends_clause(above) for above, below in breaks)
    return mid_sentence > MIN_MID_SENTENCE_SHARE * len(breaks)


def mark_wrapped_lines(rows: Rows, wrapped: str) -> Rows:
    """Distinguish wrapped lines from manual breaks in such a table.

    Args:
        rows: Its cells.
        wrapped: What to write in place of a `<br>` before a word that would not have fitted on the line.
    """
    table = [[_BREAK.split(cell.strip()) for cell in row] for row in rows]
    width: dict[int, float] = defaultdict(float)
    for row in table:
        for column, lines in enumerate(row):
            width[column] = max(width[column], *(_length(line) for line in lines))
    return [["".join(_with_breaks(lines, width[n], wrapped)) for n, lines in enumerate(row)] for row in table]


def _with_breaks(lines: Sequence[str], width: float, wrapped: str) -> Iterator[str]:
    yield lines[0]
    for above, below in pairwise(lines):
        text = _plain(above)
        word = _plain(below).split(" ")[0]
        fits = _length(above) + printed_length(f" {word}") <= width
        if text.endswith("-") or (_LOWER_CASE_WORD.match(word) and not ends_clause(text)):
            fits = False  # the sentence continues, however short the line
        ends = "**" in above and "**" not in below  # the title of a cell, its text below
        yield "<br>" if fits or ends or not word else wrapped
        yield below


def _length(line: str) -> float:
    return printed_length(_plain(line).strip())


def _plain(line: str) -> str:
    return _MARKUP.sub("", line)
