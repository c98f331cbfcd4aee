"""Plans in other layouts: a column or a heading for each meeting, a grid of ticks, or a line for each item."""

from collections.abc import Container, Sequence
from dataclasses import replace
from itertools import zip_longest

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.extractors.common.printed_tables import cells_by_column, visible_text
from agendaparse.extractors.work_plans.rows import PlanRow, is_placeholder, item_titles, listed_titles, split_list
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.sentences import ends_clause, has_finite_verb
from agendaparse.grammar.statements import is_statement
from agendaparse.grammar.tables.columns import is_tick
from agendaparse.grammar.tables.plan_columns import (
    is_administrative,
    is_plan_title,
    is_season,
    names_arrangement,
    plan_role,
)
from agendaparse.grammar.tables.plan_dates import (
    has_no_date,
    is_only_date,
    is_only_time,
    is_planned_date,
    is_planned_time,
    is_unscheduled,
    printed_date,
)
from agendaparse.grammar.tables.status import has_words

_NOTE = regex.compile(r"\b(?:is|are|was|were|will|must|may|should|has|have)\b|[.:]$")  # a sentence beside a list
_DATED_LINES = (
    regex.compile(r"(?P<date>[^:–—]{5,40}?)(?::| [-–—]) (?P<title>\p{L}.+)"),  # 15 July: Damp; Rents
    regex.compile(r"(?P<title>.+?) (?:\((?P<date>[^()]{5,40})\)|[-–—] (?P<date>[^–—]{5,40}))"),  # Damp (15 July)
)
_KIND_OF_ITEM = regex.compile(r"report|update|briefing|review|draft|final|decision|presentation|verbal", regex.I)
MIN_DATED_LINES = 2
MIN_SHADED = 3  # cells of one colour that make a shaded column, such as that of a past meeting
MAX_NOTE_WORDS = 2  # of a note in place of a tick: "Update", "Final report"
MAX_ITEM_WORDS = 30  # of an item listed in a report; a longer paragraph ends the list


def rows_under_columns(table: Table) -> list[PlanRow]:
    """The items in a column for each meeting; empty if no dates head the columns."""
    rows: list[PlanRow] = []
    dates: dict[int, Cell] = {}
    for own in table.rows:
        if dates and _is_about_arrangements(own, dates):
            continue
        if headers := _date_headers(own, table.width):
            dates = {cell.column: cell for cell in headers}
            rows.extend(PlanRow({"date": cell}) for cell in headers)
        elif len(own) > 1 or table.width == 1:  # a row across the table is a heading
            for cell in (cell for cell in own if cell.column in dates):
                date = dates[cell.column].text
                rows.extend(PlanRow({"title": title}, group=date) for title in listed_titles(cell))
    return rows if any("title" in row.cells or is_planned_date(row.date) for row in rows) else []


def _is_about_arrangements(row: Sequence[Cell], dates: Container[int]) -> bool:
    """Whether a row under the dates gives the deadline, time or venue of each meeting."""
    filled = [cell for cell in row if cell.text]
    is_labelled = bool(filled) and filled[0].column not in dates and names_arrangement(filled[0].text)
    return is_labelled or all(is_only_time(cell.text) for cell in filled)


def _date_headers(row: Sequence[Cell], width: int) -> list[Cell]:
    """The cells of a row that head a meeting's column, if all but one of its texts do; else empty."""
    filled = [cell for cell in row if cell.text]
    dated = [cell for cell in filled if is_planned_time(cell.text) or _heads_unscheduled(cell, filled)]
    return dated if len(dated) >= len(filled) - 1 and (len(dated) > 1 or width == 1) else []


def _heads_unscheduled(cell: Cell, row: Sequence[Cell]) -> bool:
    """Whether a cell heads the items that have no meeting, or a meeting that has no date yet: "Date TBC"."""
    if len(row) <= 2 or not is_unscheduled(cell.text):
        return False
    is_among_dates = has_no_date(cell.text) and any(is_planned_time(other.text) for other in row)
    return cell is row[-1] or is_among_dates


def ticked_rows(table: Table) -> list[PlanRow]:
    """The items of a grid with a row for each item, a column for each meeting and a tick or fill where they meet."""
    for top, header in enumerate(table.rows[:3] if table.width > 2 else ()):
        dates = {cell.column: cell for cell in header if is_planned_time(cell.text)}
        if len(dates) > 1 and all(cell.colspan == 1 for cell in dates.values()):
            return _ticked_items(header, dates, cells_by_column(table)[top + 1 :])
    return []


def _ticked_items(header: Sequence[Cell], dates: dict[int, Cell], body: Sequence[dict[int, Cell]]) -> list[PlanRow]:
    named = [cell.column for cell in header if cell.column < min(dates) and plan_role(cell.text) == "title"]
    title = _title_column(named, range(min(dates)), body)
    if title is None:
        return []
    body = [row for row in body if title in row and row[title].text and row[title].colspan == 1]
    if not _is_grid_of_ticks([row[n] for row in body for n in dates if n in row], titled=title in named):
        return []
    items = [
        PlanRow({"title": item}, group=date.text)
        for column, date in dates.items()
        for item in _ticked_titles([(row[title], row[column]) for row in body if column in row])
    ]
    return [*(PlanRow({"date": cell}) for cell in dates.values()), *items] if len(items) > 1 else []


def _title_column(named: Sequence[int], columns: range, body: Sequence[dict[int, Cell]]) -> int | None:
    """The first column with words, preferring one that is headed as a title."""
    wordy = [n for n in columns if sum(has_words(row[n].text) for row in body if n in row) > 1]
    return next((n for n in (*named, *wordy) if n in wordy), next(iter(named), None))


def _ticked_titles(pairs: Sequence[tuple[Cell, Cell]]) -> list[Cell]:
    """Of each title with its cell in one meeting's column, the titles whose cell has a tick, an icon or a fill."""
    shaded = len(pairs) >= MIN_SHADED and len({cell.fill for _, cell in pairs}) == 1
    return [
        title
        for title, cell in pairs
        if visible_text(cell) or cell.drawings or (cell.fill not in (None, title.fill) and not shaded)
    ]


def _is_grid_of_ticks(cells: Sequence[Cell], *, titled: bool) -> bool:
    """Whether any words in a grid are a few notes in place of ticks, as opposed to the items themselves."""
    notes = [
        text
        for cell in cells
        if (text := visible_text(cell)) and not is_tick(text) and not _KIND_OF_ITEM.fullmatch(text)
    ]
    used = sum(bool(visible_text(cell)) or cell.fill is not None for cell in cells)
    are_short = all(len(text.split()) <= MAX_NOTE_WORDS for text in notes)
    return not notes or (titled and are_short and 2 * len(notes) <= used and used > MIN_SHADED)


def rows_under_headings(items: Sequence[Item], *, in_report: bool = False) -> list[PlanRow]:
    """The items listed under a heading for each meeting.

    Args:
        items: The paper's blocks and tables.
        in_report: Whether the lists are part of a report. There must be several, and running text ends each.
    """
    meetings: list[tuple[Block, list[Block]]] = []
    listing = False
    blocks = [item for item in items if isinstance(item, Block)]
    is_dated_prose = _is_dated_prose(blocks)
    for block, below in zip_longest(blocks, blocks[1:]):
        is_month = not is_dated_prose and _is_season_over_items(block, below, follows_meeting=bool(meetings))
        if is_month or _heads_meeting(block, below):
            if meetings and _are_on_one_line(meetings[-1][0], block):
                return []  # columns that layout made no table of: the order of their blocks does not show their dates
            meetings.append((block, []))
            listing = True
        elif listing and _ends_list(block, meetings[-1][0], in_report=in_report):
            listing = False
        elif listing and has_words(block.text):
            meetings[-1][1].append(block)
    if in_report:
        meetings = _several_lists(meetings)
    return [row for date, listed in meetings for row in _meeting_rows(date, listed)]


def _several_lists(meetings: Sequence[tuple[Block, list[Block]]]) -> list[tuple[Block, list[Block]]]:
    """The meetings whose items have bullets or numbers; empty unless there are two or more."""
    lists = [(date, listed) for date, listed in meetings if listed and listed[0].kind == "list_item"]
    return lists if len(lists) > 1 else []


def _heads_meeting(block: Block, below: Block | None) -> bool:
    """Whether a block gives a meeting's date: in emphasis, above a list, or with nothing else on its line."""
    if block.kind == "heading" or block.bold or block.underlined:
        return is_planned_time(block.text) and not _names_plan_period(block.text)
    if not is_planned_date(block.text):
        return False
    if below is not None and below.kind == "list_item":
        return block.kind != "list_item" or below.level > block.level or below.label != block.label
    return is_only_date(block.text)


def _is_season_over_items(block: Block, below: Block | None, *, follows_meeting: bool) -> bool:
    """Whether a line such as "June 2031" heads items. If the first is above a sentence, it dates a paper or event."""
    if not (is_season(block.text) and is_planned_date(block.text)):
        return False
    if below is None or is_placeholder(below.text):
        return True
    is_sentence = has_finite_verb(below.text) and (ends_clause(below.text) or is_statement(below.text))
    return below.kind != "list_item" and (follows_meeting or not is_sentence)


def _is_dated_prose(blocks: Sequence[Block]) -> bool:
    """Whether a paper has one line with a date, and more sentences than titles below it. The date is then its own."""
    dates = [index for index, block in enumerate(blocks) if is_planned_date(block.text)]
    if len(dates) != 1:
        return False
    texts = [block.text for block in blocks[dates[0] + 1 :]]
    others = [text for text in texts if not _NOTE.search(text)]
    titles = [text for text in others if not is_person_name(text)]
    return len(texts) - len(others) > len(titles)


def _names_plan_period(text: str) -> bool:
    """Whether a heading is the plan's title with the dates that it covers, and not the date of one meeting."""
    return is_plan_title(text) and printed_date(text) is None


def dated_lines(items: Sequence[Item]) -> list[PlanRow]:
    """The items of a plan that is mostly lines with a date and a title each; empty for any other."""
    blocks = [item for item in items if isinstance(item, Block) and not item.emphasised]
    matches = [(block, match) for block in blocks if (match := _dated_line(block)) is not None]
    if len(matches) < MIN_DATED_LINES or 2 * len(matches) <= len(blocks):
        return []
    return [row for block, match in matches for row in _line_rows(block, match["date"], match["title"])]


def _line_rows(block: Block, date: str, titles: str) -> list[PlanRow]:
    if is_placeholder(titles):
        return [PlanRow({"date": Cell(0, 0, [block.excerpt(date)])})]
    return [PlanRow({"title": title}, group=date) for title in split_list(Cell(0, 0, [block.excerpt(titles)]))]


def _dated_line(block: Block) -> regex.Match[str] | None:
    matches = (pattern.fullmatch(block.text) for pattern in _DATED_LINES if block.word_count <= MAX_ITEM_WORDS)
    return next((match for match in matches if match and is_planned_time(match["date"])), None)


def _ends_list(block: Block, date: Block, *, in_report: bool) -> bool:
    """Whether a block follows a meeting's list. A heading that is less prominent than the date is an item."""
    if block.emphasised and not block.label and (is_unscheduled(block.text) or is_administrative([block.text])):
        return True
    if block.emphasised and date.emphasised and (date.numeral or "").isdecimal() and (block.numeral or "").isdecimal():
        return True  # the next numbered section
    if block.kind == "heading" and not block.label:
        return in_report or not 0 < date.level < block.level
    return in_report and (block.word_count > MAX_ITEM_WORDS or "." in (block.numeral or ""))


def _meeting_rows(date: Block, listed: Sequence[Block]) -> list[PlanRow]:
    titles: list[Cell] = []
    officers: dict[int, Cell] = {}
    has_list = any(block.kind == "list_item" for block in listed)
    is_row = bool(listed) and _are_on_one_line(date, listed[0])
    for block in listed:
        is_outside = has_list or (is_row and block.left < (date.left + listed[0].left) / 2)
        if is_outside and block.kind == "paragraph" and not block.emphasised and _NOTE.search(block.text):
            continue
        if titles and _beside(titles[-1].blocks[0], block):
            officers[id(titles[-1])] = Cell(0, 0, [block])
        else:
            titles.append(Cell(0, 0, [replace(block, label=None)]))
    if is_row and not officers:
        titles = [part for title in titles for part in split_list(title)]
    rows = [PlanRow({"date": Cell(0, 0, [date])})]
    for title in item_titles(titles):
        rows.append(PlanRow({"title": title}, group=date.text))
        if id(title) in officers:
            rows[-1].cells["lead_officer"] = officers[id(title)]
    return rows


def _are_on_one_line(left: Block, right: Block) -> bool:
    """Whether two blocks are side by side on a page, or in a text that has no positions."""
    if left.source_lines and right.source_lines:
        return left.source_lines[0].number == right.source_lines[0].number
    return _beside(left, right)


def _beside(left: Block, right: Block) -> bool:
    """Whether a block starts on the same line as another, to its right."""
    if not left.lines or not right.lines or left.lines[0].page != right.lines[0].page:
        return False
    left_box, right_box = left.lines[0].box, right.lines[0].box
    return right_box.x0 > left_box.x1 and abs(right_box.top - left_box.top) < left_box.height / 2
