"""Find work plans that were typed as lines of text, with a column or a row for each meeting.

    Harbour Work Plan                   Harbour Work Plan
    4 June 2031 | 9 July 2031           4 June 2031 | Mooring fees
    Mooring fees | Pier lease           9 July 2031 | Pier lease

Two columns seldom make a table, so such a plan needs both its name and its dates.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.furniture.stamps import read_stamp
from agendaparse.grammar.line_breaks import continues_title
from agendaparse.grammar.reports.labels import line_field
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.tables.plan_columns import plan_role
from agendaparse.grammar.tables.plan_dates import has_no_date, is_only_time, is_planned_time, is_unscheduled
from agendaparse.grammar.tables.status import has_words
from agendaparse.grammar.tables.typed_rows import GAP, Aligner, TypedRow, TypedTable, align_characters, filled_lines
from agendaparse.grammar.text import ascii_lower_case, contains_any
from agendaparse.limits import check_table_size

MAX_LINES_TO_DATES = 20  # from the name of a plan, or from the end of its last table
MAX_TITLE_WORDS = 12  # of an item that is alone on its line

_NAMES = ("work plan", "workplan", "work program", "forward plan", "forward program")
_BOLD = regex.compile(r"\*\*|</?b>")  # "**4 June**", "<b>4 June</b>"

_Splitter = Callable[[int], list[str]]
"""Gives the cells of the line at an index; none if they do not fit the columns."""


def mentions_plan(text: str) -> bool:
    """Whether a text has a usual name of a plan. It is quick enough to ask of every page."""
    return contains_any(ascii_lower_case(text), _NAMES)


def heads_meetings(cells: Sequence[str]) -> bool:
    """Whether each of several cells gives another meeting: "4 June 2031", "Autumn 2031", "To be confirmed"."""
    if len({*cells}) < 2 or not _is_date(cells[0]):
        return False
    return all(_is_date(cell) or is_unscheduled(cell) for cell in cells[1:])


def find_typed_plans(lines: Sequence[str], align: Aligner) -> Iterator[TypedTable]:
    """The tables of meetings that follow the name of a plan, in order."""
    candidates = range(0)
    for index, line in enumerate(lines):
        if index in candidates and (rows := _dated_columns(lines, index, align) or _dated_rows(lines, index)):
            end = max(map(max, rows)) + 1
            yield TypedTable(range(index, end), rows, has_header=True)
            candidates = range(end, end + MAX_LINES_TO_DATES)
        elif index >= candidates.start and mentions_plan(line):
            candidates = range(index + 1, index + MAX_LINES_TO_DATES)


def end_of_plan(lines: Sequence[str], start: int) -> int:
    """The index after the items under a line of dates, which may have lost their last tabs; `start` for other lines."""
    rows = _dated_columns(lines, start, partial(align_characters, lines))
    return max(map(max, rows)) + 1 if rows else start


def _dated_rows(lines: Sequence[str], start: int) -> list[TypedRow]:
    """The rows, from a line on, that have a date and then its items after a bar or a tab. The first may be a header."""
    rows: list[TypedRow] = []
    for index in range(start, len(lines)):
        if "|" not in lines[index] and "\t" not in lines[index]:
            break
        date, *items = _delimited_cells(lines, start, index)
        if len(items) > 1 or not (_is_date(date) or (has_no_date(date) if rows else plan_role(date) == "date")):
            return []
        rows.append({index: [date, "".join(items)]})
    titles = {title for row in rows for date, title in row.values() if _is_date(date) and _is_wording(title)}
    return rows if len(titles) > 1 else []


def _dated_columns(lines: Sequence[str], start: int, align: Aligner) -> list[TypedRow]:
    """The rows of a plan that has its dates in this line; empty for any other line."""
    first = lines[start].strip()
    is_spaced = "|" not in first and ("\t" not in first or "\t\t" in first)
    split = partial(_spaced_cells, lines, start, align) if is_spaced else partial(_delimited_cells, lines, start)
    header = split(start)
    if not heads_meetings(header):
        return []
    body = _body(lines, start, split)
    if not any(_is_wording(cell) for cells in body.values() for cell in cells):
        return []  # a calendar, or figures
    if is_spaced:
        is_for_layout = len(header) > 2 and _is_in_groups(lines, body)  # which can measure its wrapped lines
        return [] if is_for_layout else [{start: header}, *_with_titles_joined(body)]
    return [{start: header}, *({index: cells} for index, cells in body.items())]


def _delimited_cells(lines: Sequence[str], header: int, index: int) -> list[str]:
    """The cells between the bars of a line if its header has bars, or else between its tabs."""
    line = lines[index].rstrip().rstrip("| ")
    if lines[header].lstrip().startswith("|"):
        line = line.lstrip().removeprefix("|")
    return [cell.strip() for cell in line.split("|" if "|" in lines[header] else "\t")]


def _spaced_cells(lines: Sequence[str], header: int, align: Aligner, index: int) -> list[str]:
    """The cells between the gaps of a line. Unless there is one for each header, they go by their positions."""
    cells = GAP.split(lines[index].strip())
    return cells if len(cells) == len(GAP.split(lines[header].strip())) else align(header, index)


def _body(lines: Sequence[str], start: int, split: _Splitter) -> dict[int, list[str]]:
    """The cells of each line under a header; empty if a row does not fit, because its items could be any meeting's."""
    width = len(split(start))
    body: dict[int, list[str]] = {}
    undivided: list[int] = []  # the last lines, which are items of the first meeting unless other text follows them
    for index in filled_lines(lines, range(start + 1, len(lines))):
        line = lines[index]
        cells = split(index)
        fits = 0 < len(cells) <= width
        is_next_line = index - 1 in body or index - 1 == start
        if heads_meetings(cells) or line == "\f" or read_stamp(line.strip()):
            break
        if "|" in line or "\t" in line or any(cells[1:]) or GAP.search(line.strip()):
            if body and not is_next_line and not (fits and _may_be_row(cells, line)):
                break
            if not fits:
                return {}
            undivided = []
        elif not is_next_line or not fits:
            break
        elif _may_be_title(line.strip()):
            undivided.append(index)
        else:
            return dict(list(body.items())[: len(body) - len(undivided)])
        body[index] = cells + [""] * (width - len(cells))
        check_table_size(width * len(body))
    return body


def _may_be_row(cells: Sequence[str], line: str) -> bool:
    """Whether cells after an empty line are more items, unlike "2.1  Background" or "Report of  Ann Ash"."""
    if line_field(cells[0]) or (len(cells) == 1 and cells[0] == line.strip(" ")):
        return False
    return all(_may_be_title(cell) for cell in cells if cell)


def _may_be_title(text: str) -> bool:
    """Whether a text is a few words, and is no sentence, heading, note or field such as "Contact: Ann Ash"."""
    label, colon, _ = text.partition(": ")
    if (colon and label[-1:].isalpha()) or ends_clause(text) or is_unscheduled(text):
        return False
    return text[0] not in "#*" and has_words(text) and text.count(" ") < MAX_TITLE_WORDS


def _is_in_groups(lines: Sequence[str], body: dict[int, list[str]]) -> bool:
    """Whether empty lines divide a spaced table, or more of it follows, as in the text of a PDF."""
    if len({below - above for above, below in pairwise(body)}) > 1:
        return True
    following = next(filled_lines(lines, range(max(body) + 1, len(lines))), None)
    return following is not None and GAP.search(lines[following].strip()) is not None


def _with_titles_joined(body: dict[int, list[str]]) -> list[TypedRow]:
    """The rows of a spaced table, with the rest of each wrapped title moved to the row in which it starts."""
    rows: dict[int, TypedRow] = {}
    starts: dict[int, int] = {}  # the first line of each column's last title
    for index, cells in body.items():
        empty = [""] * len(cells)
        for column, (above, text) in enumerate(zip(body.get(index - 1, empty), cells, strict=True)):
            if not (above and continues_title(above, text)):
                starts[column] = index
            if text:
                rows.setdefault(starts[column], {}).setdefault(index, empty.copy())[column] = text
    return list(rows.values())


def _is_wording(cell: str) -> bool:
    return has_words(cell) and not (_is_date(cell) or is_only_time(cell))


def _is_date(cell: str) -> bool:
    return is_planned_time(_BOLD.sub("", cell))
