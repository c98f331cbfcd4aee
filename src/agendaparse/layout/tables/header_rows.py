"""Decide which rows of a table are its captions and its column headers.

`_count_header_rows` lists the rules in their order, and `inspect --table` prints those that applied.
"""

from collections.abc import Sequence
from itertools import groupby
from string import ascii_lowercase

from agendaparse.document import Cell, Step, Table, TableHeader
from agendaparse.document.rows import filled_cells
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.units import names_unit, unit_of
from agendaparse.grammar.tables.cell_numbers import is_numeric_data
from agendaparse.grammar.tables.colours import GRADES, name_colour
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.money_columns import is_row_of_units, names_money
from agendaparse.grammar.tables.payments import has_money
from agendaparse.grammar.tables.periods import is_period
from agendaparse.grammar.tables.status import COLOUR_WORDS
from agendaparse.grammar.values import has_digits
from agendaparse.layout.tables.stacked_rows import is_stack
from agendaparse.utils.grouping import group_by

_FINANCIAL_YEAR = regex.compile(r"20\d\d ?[-/–] ?(?:20)?\d\d")
_NINTHS = regex.compile(r"\d\d?/9")  # the ratio of a council tax band to band D, but in a first row a date
_DATE = regex.compile(r"\d{1,2}/\d{1,2}/\d{2,4}")
_DOTTED_DATE = regex.compile(r"\d\d?\.\d\d?\.(?:20)?\d\d")  # which otherwise passes for a figure
# The space before the last letters of a word that wrapped: "Referenc e", "Amou nt", but not "Paid to" or "Hire a hall".
_BREAK_IN_WORD = regex.compile(r"(?<=\p{L}{4}) (?=(?:[b-hj-z]|[bcdfghjklmnpqrstvwxz]{2})(?:\s|$))")
_NO_FIGURE = regex.compile(r"(?i)[-–—]|n/?a|nil|none|tb[acd]|free(?: of charge)?|no (?:charge|fee|cost)")
_AMOUNT = regex.compile(r"[-(]?(?:\d{1,3}(?:,\d{3})+(?:\.\d+)?|(?:0|\d{3,9})\.\d+)\)?")  # unlike "1.2" or "31.03"
_GROUP_LABEL = regex.compile(
    r"(?:\p{L}{1,12} ?){0,2}\d\d?(?:\.\d\d?)?[.:)]?|(?:\p{L}{1,12} )?\p{Lu}[.:)]?"
)  # "2", "Aim B"
_COLUMN_NUMBER = regex.compile(r"[(\[]?(\d\d?|[A-Za-z])[)\]]?(?: £.{0,5}| ?=.*)?")  # "(2)", "b £000", "(3) = (1) + (2)"
MAX_HEADER_ROWS = 4  # that are repeated on later pages, or that start a second table
MAX_MARKED_ROWS = 3  # that tags or emphasis alone make a header
MAX_ROWS_TO_UNITS = 7  # in a header that ends with a row of units
MAX_TITLE_ROWS = 12  # above the header of a spreadsheet
MIN_HEADERS = 3  # texts in a row that names columns, unlike a title or a field with its label
MIN_CAPTION_COLUMNS = 4
MAX_GROUP_WORDS = 25  # of the heading of a group of rows
MAX_HEADER_WORDS = 5  # of a header that is not one of the usual ones
SAMPLE_ROWS = 12  # that show which columns hold figures
NUMERIC_SHARE = 0.4  # of the cells in a table of numbers

Row = Sequence[Cell]
Rows = Sequence[Row]


def header_of(table: Table) -> TableHeader:
    """The captions and column headers of a table. They are decided when they are first needed, and stored on it."""
    if table.header is None:
        table.header = _find_header(table.rows, table.width)
    return table.header


def _find_header(rows: Rows, width: int) -> TableHeader:
    count, steps = _count_header_rows(rows)
    titles = _count_title_rows(rows)
    if titles and (below := _find_header(rows[titles:], width)).rows and titles + below.rows >= count:
        texts = [cell.text for row in rows[:titles] for cell in row if cell.text]
        step = Step(_count_title_rows, f"the rows down to row {titles} are titles, so rows are now counted below them")
        return TableHeader((*texts, *below.captions), below.columns, titles + below.rows, (step, *below.steps))
    captions: list[str] = []
    for row in rows[:count]:
        filled = filled_cells(row)
        if len(filled) != 1 or not _is_caption(filled[0], rows, is_last=len(captions) == count - 1):
            break
        captions.append(filled[0].text)
    levels: list[list[str]] = [[] for _ in range(width)]
    for cell in (cell for row in rows[len(captions) : count] for cell in row):
        for texts in levels[cell.column : cell.column + cell.colspan]:
            texts.append(cell.text)
    return TableHeader(tuple(captions), tuple(map(_column_name, levels)), count, tuple(steps))


def _count_title_rows(rows: Rows) -> int:
    """How many rows are above the first that can head figures, as the titles in a spreadsheet's gridlines are."""
    sizes: list[int] = []  # the number of texts in each
    for row in rows[: MAX_TITLE_ROWS + 1]:
        size = len(filled_cells(row))
        if size >= MIN_HEADERS:
            break
        if has_numeric_data(row) or _has_one_status(row):
            return 0
        sizes.append(size)
    count = len(sizes)
    if not 0 < count <= MAX_TITLE_ROWS:
        return 0
    figures = next(filter(has_numeric_data, rows[count + 1 : count + MAX_ROWS_TO_UNITS]), None)
    if figures is None:
        return 0
    if sizes[0] > 1 and sizes[-1]:  # a header or the first field of a form, unless a blank row sets it apart
        return 0
    return count - 1 if _is_upper_line(rows[count - 1], rows[count], figures) else count


def _is_upper_line(row: Row, header: Row, figures: Row) -> bool:
    """Whether the row above a header is part of it, given the first row of figures. A title starts above words."""
    filled = filled_cells(row)
    if not filled:
        return False
    if not header[0].text or any(cell.rowspan > 1 for cell in filled):
        return True
    if filled[0].column > 1 and not _spans_table(row):
        return True
    if filled[0].column == 0:  # it may head the labels, beside the header of a group of columns
        filled = [cell for cell in filled if cell.colspan > 1 and cell.bold == header[0].bold]
    with_words = {0, *(cell.column for cell in figures if cell.text and not is_numeric_data(cell.text))}
    return any(cell.column not in with_words for cell in filled)


def _is_caption(cell: Cell, rows: Rows, *, is_last: bool) -> bool:
    """Whether the only text of a header row spans the table, or its first columns above the other headers."""
    is_tab = cell.column == 0 and cell.rowspan == 1 and cell.colspan >= MIN_CAPTION_COLUMNS and not is_last
    spanned = range(cell.column, cell.column + cell.colspan)
    outside = (other for row in rows for other in row if other.column not in spanned)
    return is_tab or (cell.colspan > 1 and not any(other.text for other in outside))  # an empty column is a margin


def _count_header_rows(rows: Rows) -> tuple[int, list[Step]]:
    """How many rows at the top are captions or name the columns, and the rules that said so."""
    count = 0
    while not (objection := _why_unmarked(rows, count)):
        count += 1
    steps = [Step(_why_unmarked, f"row {number} {_mark_of(row)}") for number, row in enumerate(rows[:count], 1)]
    steps.append(Step(_why_unmarked, f"row {count + 1} is not marked as a header, because {objection}"))
    for rule, reason in (
        (_to_usual_names, "has usual names of columns"),
        (_to_units, "is a row of units above all figures"),
        (_to_first_figures, "is the last above the figures"),
        (_with_column_numbers, "only numbers the columns"),
        (_with_lower_levels, "has more names above the figures"),
        (_without_group_heading, "is the last above the heading of the first group"),
    ):
        if (revised := rule(rows, count)) != count:
            count = revised
            steps.append(Step(rule, f"row {count} {reason}" if count else "row 1 is the heading of the first group"))
    return count, steps


def _mark_of(row: Row) -> str:
    is_tagged = all(cell.header for cell in filled_cells(row))
    return "was already marked as a header when the table was found" if is_tagged else "has emphasis, years or units"


def _why_unmarked(rows: Rows, index: int) -> str | None:
    """Why a row is not tagged as a header, a row of years or units, or emphasised words; None if it is."""
    if index >= min(MAX_MARKED_ROWS, len(rows) - 1):
        return "it is too far down, or is the last"
    filled = filled_cells(rows[index])
    if not filled:
        return "it is blank"
    if sum(_AMOUNT.fullmatch(cell.text) is not None for cell in filled) > 1:
        return "it has amounts"  # the first row of each page may be tagged as a header, whatever it holds
    if all(cell.header for cell in filled) or _names_years_or_units(filled):
        return None
    figures = [cell for cell in filled if is_numeric_data(cell.text)]
    is_entry = index > 0 and filled[0].column == 0  # it has a label, under other headers
    if figures and (is_entry or not _are_rates_above_sums(figures, rows[index + 1 :])):
        return "it has a figure"
    if not _is_emphasised(filled, rows):
        return "it is no bolder or more shaded than the rows below"
    if index and (_is_shaded_like_the_body(filled, rows, index) or _starts_group(filled, rows[:index])):
        return "it is shaded like the body, or starts a group"
    return None


def _are_rates_above_sums(figures: Row, body: Rows) -> bool:
    """Whether figures are percentages that head columns of other figures, as the options for a rise do: "1.99%"."""
    columns = {cell.column for cell in figures}
    if not all(cell.text.endswith("%") for cell in figures) or not columns <= figure_columns(body):
        return False
    return not any("%" in cell.text for row in body[:SAMPLE_ROWS] for cell in row if cell.column in columns)


def _first_with_columns(rows: Rows) -> int:
    """The index of the first row with several texts; 0 if it is not near the top."""
    return next((index for index, row in enumerate(rows[:MAX_MARKED_ROWS]) if len(filled_cells(row)) > 1), 0)


def _to_usual_names(rows: Rows, count: int) -> int:
    first = _first_with_columns(rows)
    is_header = count <= first < len(rows) - 1 and (_names_columns(rows[first]) or _heads_money(rows[first:]))
    return first + 1 if is_header else count


def _to_units(rows: Rows, count: int) -> int:
    """Extend a header down to a row of units ("£000") that is above all figures."""
    for number, row in enumerate(rows[: min(MAX_ROWS_TO_UNITS, len(rows) - 1)], 1):
        if has_numeric_data(row):
            break
        label = next((cell.text for cell in row if cell.column == 0), "")
        is_group = number > 1 and bool(label) and not names_unit(label)  # "Income | £ | £"
        if not is_group and is_row_of_units(["", *(cell.text for cell in row if cell.column)]):
            return max(count, number)
    return count


def _to_first_figures(rows: Rows, count: int) -> int:
    """Extend a header down to the first figures, in a table with many of them."""
    above = _count_rows_above_numbers(rows)
    if above <= count:
        return count
    texts = [cell.text for row in rows[above:] for cell in row if cell.text]
    return above if sum(map(is_numeric_data, texts)) >= NUMERIC_SHARE * len(texts) else count


def _with_lower_levels(rows: Rows, count: int) -> int:
    while _continues_header(rows, count):
        count += 1
    return count


def _without_group_heading(rows: Rows, count: int) -> int:
    """Leave the heading of the first group to the body, unless it is a caption above the column headers."""
    if count == 1 and _is_only_heading(rows):
        return count
    first = _first_with_columns(rows)
    while count and _heads_group(rows[count - 1]) and not (_spans_table(rows[count - 1]) and first >= count):
        count -= 1
    return count - 1 if count > first + 1 and is_labelled_heading_row(rows[count - 1]) else count


def _with_column_numbers(rows: Rows, count: int) -> int:
    """Extend a header by a row that only counts the columns: "(1) (2) (3)", "a b c"."""
    if not 0 < count < len(rows) - 1:
        return count
    matches = [_COLUMN_NUMBER.fullmatch(cell.text) for cell in rows[count] if cell.text]
    marks = [match[1].lower() for match in matches if match]
    series = [str(number) for number in range(1, len(marks) + 1)], list(ascii_lowercase[: len(marks)])
    return count + 1 if len(marks) == len(matches) >= MIN_HEADERS and marks in series else count


def _continues_header(rows: Rows, index: int) -> bool:
    """Whether the row after a header has words above the figures, and no label: "£m above budget".

    It may have a label if the row above only names groups of columns.
    """
    if index >= min(MAX_ROWS_TO_UNITS, len(rows) - 1) or has_numeric_data(rows[index]) or _has_one_status(rows[index]):
        return False
    names = [cell for cell in rows[index] if cell.text and cell.column]
    if not names or any(_NO_FIGURE.fullmatch(cell.text) for cell in names):
        return False
    if any(cell.text for cell in rows[index] if not cell.column):
        above = filled_cells(rows[index - 1]) if index else []
        if len(names) < 2 or not above or not all(cell.column and cell.colspan > 1 for cell in above):
            return False
    figures = figure_columns(rows[index + 1 :])
    return 2 * sum(not figures.isdisjoint(range(c.column, c.column + c.colspan)) for c in names) > len(names)


def figure_columns(body: Rows) -> set[int]:
    """The columns after the first in which most texts at the top of a table's body are figures."""
    cells = group_by((cell for row in body[:SAMPLE_ROWS] for cell in row if cell.text), lambda cell: cell.column)
    return {
        column
        for column, texts in cells.items()
        if column and 2 * sum(is_numeric_data(cell.text) for cell in texts) > len(texts)
    }


def _is_only_heading(rows: Rows) -> bool:
    """Whether a table of figures has one text in its first row and no other such row, so that it heads no group."""
    return is_heading_row(rows[0]) and bool(figure_columns(rows[1:])) and not any(map(is_heading_row, rows[1:]))


def _starts_group(row: Row, above: Rows) -> bool:
    """Whether a plain row follows the heading of a group, which is below the column headers."""
    has_headers = any(len(filled_cells(other)) > 1 for other in above)
    return has_headers and _heads_group(above[-1]) and not any(cell.bold for cell in row)


def is_heading_row(row: Row) -> bool:
    """Whether a row is the heading of the rows below it: a single text that is bold or spans the table."""
    filled = filled_cells(row)
    if len(filled) != 1 or len(filled[0].text.split()) > MAX_GROUP_WORDS or names_unit(filled[0].text):
        return False
    return _spans_table(row) or (filled[0].bold and not is_period(filled[0].text))


def _heads_group(row: Row) -> bool:
    """Whether the last row of a header is the heading of the first group, and not the unit of some columns."""
    return is_heading_row(row) and not any(cell.column and unit_of(cell.text) for cell in row)


def is_labelled_heading_row(row: Row) -> bool:
    """Whether a row has only a label in its first column and an emphasised heading beside it: "B | Safer streets"."""
    if len(row) < 2 or row[0].column or any(cell.text for cell in row[2:]):
        return False
    label, heading = row[:2]
    is_emphasised = heading.bold or (heading.fill is not None and heading.fill == label.fill)
    return is_emphasised and _GROUP_LABEL.fullmatch(label.text) is not None and is_heading_row(row[1:])


def _spans_table(row: Row) -> bool:
    """Whether one text takes most of the row's columns."""
    return 2 * max(cell.colspan for cell in row if cell.text) > max(2, sum(cell.colspan for cell in row))


def _names_years_or_units(row: Row) -> bool:
    """Whether a row has only years or units, to the right of an empty first cell: "2031/32", "31.3.32", "£m"."""
    texts = [cell.text for cell in row]
    return (
        len(row) > 1
        and row[0].column > 0
        and all(_FINANCIAL_YEAR.fullmatch(text) or _DOTTED_DATE.fullmatch(text) or names_unit(text) for text in texts)
    )


def _count_rows_above_numbers(rows: Rows) -> int:
    """How many rows of words are above the first row of numbers; 0 if that row is not near the top."""
    for count, row in enumerate(rows[: MAX_MARKED_ROWS + 2]):
        filled = filled_cells(row)
        dated = count > 0 and bool(row) and _DATE.fullmatch(row[0].text) is not None  # a payment without its amount
        has_ratios = count > 0 and len(filled) > 2 and all(_NINTHS.fullmatch(cell.text) for cell in filled[1:3])
        if dated or has_ratios or has_numeric_data(filled):
            return count
        if count and _starts_body(filled, rows[count - 1]) and _is_above_figures(rows, count):
            return count
        is_lone_label = len(filled) == 1 and filled[0].colspan == 1
        if not filled or is_lone_label:  # a blank row, or the heading of the first rows
            is_below_header = count > 0 and len(filled_cells(rows[count - 1])) >= MIN_HEADERS
            return count if is_below_header and _is_above_figures(rows[: count + MAX_MARKED_ROWS + 1], count) else 0
        if count and _has_one_status(row):
            return 0
    return 0


def _is_above_figures(rows: Rows, index: int) -> bool:
    """Whether figures follow a row before any row of units does, which would end a header."""
    for row in rows[index:]:
        if has_numeric_data(row):
            return True
        if is_row_of_units([cell.text for cell in row]):
            return False
    return False


def _starts_body(row: Row, above: Row) -> bool:
    """Whether a row without figures is data: it has "Free" or "n/a", or a plain label below a complete header."""
    if len(row) < 2:
        return False
    if row[0].column > 0:
        return all(_NO_FIGURE.fullmatch(cell.text) for cell in row)
    values = row[1:]
    is_plain = _is_complete_header(above) and not any(cell.bold or cell.header for cell in values)
    if not is_plain and not any(_NO_FIGURE.fullmatch(cell.text) for cell in values):
        return False
    return not any(names_unit(cell.text) or is_period(cell.text) for cell in values)


def _is_complete_header(row: Row) -> bool:
    """Whether a row is bold, or is marked as a header and has a different name for each column."""
    if len(row) < 2 or any(cell.colspan > 1 for cell in row[1:]):
        return False
    if all(cell.bold for cell in row[1:]):
        return True
    return all(cell.header for cell in row[1:]) and len({cell.text for cell in row if cell.text}) == len(row)


def _has_one_status(row: Row) -> bool:
    """Whether a row names one colour or has one traffic light, as a row of a RAG table does. A header has several."""
    named = [cell for cell in row if cell.text.lower() in COLOUR_WORDS]
    lights = [cell for cell in row if not cell.text and cell.fill != row[0].fill and name_colour(cell.fill) in GRADES]
    return len(named or lights) == 1


def has_numeric_data(row: Row) -> bool:
    """Whether any cell of a row is a figure, or has one on each line."""
    return any(has_digits(cell.text) and (is_numeric_data(cell.text) or is_stack(cell)) for cell in row)


def _is_emphasised(row: Row, rows: Rows) -> bool:
    """Whether a row's texts are bold or shaded while most rows further down are not."""
    bold = all(cell.bold for cell in row)
    if not bold and any(cell.fill is None for cell in row):
        return False
    others = list(map(filled_cells, rows[MAX_MARKED_ROWS:] or rows[-1:]))
    alike = sum(all(cell.bold if bold else cell.fill == row[0].fill for cell in other) for other in others if other)
    return 2 * alike <= max(len(others), 1)


def _is_shaded_like_the_body(row: Row, rows: Rows, index: int) -> bool:
    """Whether a plain row under column headers has another fill, which is a traffic light or recurs as a band."""
    first = row[0]
    above = filled_cells(rows[index - 1])
    if len(above) < 2 or first.fill == above[0].fill or all(cell.bold for cell in row):
        return False
    if any(cell.colspan > 1 for cell in above):
        return False
    later = (other for other in rows[index + 1 :] if len(other) >= len(row))
    return name_colour(first.fill) in GRADES or any(other[0].fill == first.fill for other in later)


def _names_columns(row: Row) -> bool:
    """Whether most texts of a row are usual headers, or some are and all have a role."""
    filled = [cell.text for cell in row if cell.text]
    known = sum(map(is_known_header, filled))
    all_recognised = known > 0 and all(
        len(text.split()) <= MAX_HEADER_WORDS and column_role(text) is not None for text in filled
    )
    return len(filled) > 2 and (2 * known > len(filled) or all_recognised)


def _heads_money(rows: Rows) -> bool:
    """Whether the first row has no numbers, and a usual header of money above an amount in the next rows."""
    if any(has_digits(cell.text) for cell in rows[0]):
        return False
    below = {cell.column for row in rows[1 : MAX_MARKED_ROWS + 1] for cell in row if has_money(cell.text)}
    return any(cell.column in below and names_money(cell.text) for cell in rows[0][1:])


def _column_name(texts: Sequence[str]) -> str:
    """Join the levels of a column's header, without repeats, and rejoin words that the column's width broke."""
    return _BREAK_IN_WORD.sub("", " ".join(text for text, _ in groupby(filter(None, texts))))
