"""The rows under one label read as a grid: wrapped cells are joined, and each name gets the post printed beside it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import pairwise, takewhile
from statistics import mode

from agendaparse.document.rows import group_into_columns, in_one_column
from agendaparse.extractors.minutes.attendance.list_lines import is_staff_label, is_unknown_label
from agendaparse.extractors.minutes.attendance.spans import COLUMN_TOLERANCE, ListRow, ListSpan
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.break_rules import Start
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.boundaries import MIN_SORTED
from agendaparse.grammar.names.cells import (
    MAX_ACRONYM,
    continues,
    is_description,
    is_group_heading,
    is_initialled,
    is_name_cell,
    is_one_person,
    is_prose,
    is_titled,
    is_titled_as_chair,
    may_be_ward,
)
from agendaparse.grammar.names.columns import column_kind, column_kinds, is_column_header
from agendaparse.grammar.names.job_titles import name_after_title
from agendaparse.grammar.names.person import (
    TITLED_NAME,
    is_job_title,
    is_plural_office,
    name_shaped,
    parse_role,
    post_kind,
)
from agendaparse.grammar.names.surnames import has_form_of_name
from agendaparse.grammar.names.titles import ANY_TITLE, CLLR, COMMON_HONORIFIC, NOBLE_HONORIFIC
from agendaparse.grammar.paragraph_starts import deciding_rule
from agendaparse.utils.grouping import group_pairs

MIN_STYLED_HEADINGS = 3  # bold or upper-case lines among plain names from which they are headings of groups
DESCRIPTION_SHARE = 0.25  # share of cells that are no names from which a column after the names describes them
MIN_DESCRIBED = 3  # names with words after them, from which a block has a pattern
SORTED_SHARE = 0.7  # share of neighbours in alphabetical order from which a list is sorted
WORD_MARGIN = 4  # characters allowed for the space before a word and for the varying width of letters
_DITTOS = frozenset(('"', "“", "”", "''", "’’", ",,", "„", "-do-", "do.", "ditto"))
_POST_SEPARATOR = regex.compile(r",\s\p{Lu}\p{Ll}|\s[-–—]\s")
_AFTER_NAME = regex.compile(r"(?:,|\s[-–—])\s(?![^()]{0,200}+\))")
_BETWEEN_NAMES = regex.compile(r",\s")
_MORE_PEOPLE = regex.compile(rf"[;(]|\b{ANY_TITLE}\b|,$")
_BUSINESS_HEADER = regex.compile(  # of the table that holds the minutes themselves
    r"(?:(?:item|action|point|what|who|when|minute|subject|no\.)s?[\s/]*){2,}", regex.IGNORECASE
)
_TITLE_IN_PLACE = regex.compile(rf"{NOBLE_HONORIFIC} \S+")
_OFFICE_CELL = regex.compile(rf"(?:{CLLR}|{COMMON_HONORIFIC})\.?", regex.IGNORECASE)


@dataclass(slots=True)
class GridCell:
    """A name or other text with its wrapped lines joined.

    Attributes:
        span: The text, at the position of its first line.
        row: The row of its first line.
        last_row: The row of its last line.
        column: The index of its column.
        last_right: The right edge of its last line. That of `span` is the right edge of its longest line.
        posts: The cells that describe it, such as a job title or a ward.
        is_like_names: Whether only its place among names shows it to be one.
    """

    span: ListSpan
    row: int
    last_row: int
    column: int
    last_right: float
    posts: list[GridCell] = field(default_factory=list)
    is_like_names: bool = False

    def append(self, line: ListSpan, row: int) -> None:
        """Add the next line of the cell."""
        self.span = replace(self.span.joined(line), right=max(self.span.right, line.right))
        self.last_row = row
        self.last_right = line.right

    def had_room_for(self, line: ListSpan) -> bool:
        """Whether the first word of a line would have fitted on the cell's last line, so that the break was manual."""
        word = (len(line.text.partition(" ")[0]) + WORD_MARGIN) * (line.right - line.left) / len(line.text)
        return self.last_right + word < max(self.span.right, line.right)


@dataclass(slots=True)
class AttendanceGrid:
    """The cells of a section in reading order, and the headings of groups and columns that were left out."""

    cells: list[GridCell]
    headings: list[str]


def read_grid(rows: Sequence[ListRow], *, gives_organisations: bool = False) -> AttendanceGrid:
    """Read the rows of one section. `gives_organisations` says that the block puts organisations after names."""
    rows = list(takewhile(lambda row: not _BUSINESS_HEADER.fullmatch(row.text), rows))
    rows = _with_offices(_with_forenames(rows))
    top = rows[0].spans if rows else []
    rows, headings = _without_headings(rows)
    columns = _columns(rows)
    headers = [span for span in top if is_column_header(span.text)] if columns else []
    cells = _join_wrapped(rows, columns)
    _mark_odd_names(cells)
    described = _description_columns(cells, columns, headers)
    names = _in_reading_order(_attach_posts(cells, described))
    return AttendanceGrid(
        _with_posts_split_off(names) if gives_organisations or _gives_posts(names) else names, headings
    )


def _with_forenames(rows: Sequence[ListRow]) -> Sequence[ListRow]:
    """Make one column of those headed "First name" and "Surname"."""
    if not rows or len(rows[0].spans) < 2:
        return rows
    top = rows[0].spans
    headers = dict(zip(column_kinds([span.text for span in top]), top, strict=True))
    if "forename" not in headers or "name" not in headers:
        return rows
    found = [ListRow([span for span in top if span is not headers["forename"]], rows[0].spaced)]
    for row in rows[1:]:
        spans = list(row.spans)
        first = next(filter(headers["forename"].aligned_with, spans), None)
        last = next(filter(headers["name"].aligned_with, spans), None)
        if first is not None and last is not None and first is not last:
            spans[spans.index(last)] = replace(last, text=f"{first.text} {last.text}", mark=first.mark or last.mark)
            spans.remove(first)
        found.append(ListRow(spans, row.spaced))
    return found


def _with_offices(rows: Sequence[ListRow]) -> list[ListRow]:
    """Join an office that has a cell of its own, or a ditto mark that repeats one, to the name after it."""
    has_dittos = any(span.text in _DITTOS for row in rows for span in row.spans)
    office = ""
    found: list[ListRow] = []
    for row in rows:
        spans: list[ListSpan] = []
        for span in row.spans:
            if (
                spans
                and _OFFICE_CELL.fullmatch(spans[-1].text)
                and is_name_cell(span.text)
                and _can_precede_name(spans)
            ):
                spans[-1] = replace(spans[-1].joined(span), right=span.right, mark=spans[-1].mark or span.mark)
            elif span.text.startswith("(") and spans and len(row.spans) > 2 and span.text.endswith(")"):
                spans[-1] = spans[-1].joined(span)
            else:
                if spans and not is_name_cell(span.text):  # "Ann Ash-" before her post
                    spans[-1] = replace(spans[-1], text=spans[-1].text.rstrip(" -–"))
                spans.append(replace(span, text=office or "Councillor") if span.text in _DITTOS else span)
            titled = TITLED_NAME.match(spans[-1].text) if has_dittos else None
            office = titled["office"] if titled is not None and titled["office"] else office
        found.append(ListRow(spans, row.spaced))
    return found


def _can_precede_name(spans: Sequence[ListSpan]) -> bool:
    """Whether the last span can precede a name: after an untitled name, "Councillor" is that person's post."""
    return len(spans) == 1 or is_titled(spans[-2].text)


def _without_headings(rows: Sequence[ListRow]) -> tuple[list[ListRow], list[str]]:
    """Take out the headings of columns, wards and political groups."""
    group_headings = _group_headings(rows)
    found: list[ListRow] = []
    headings: list[str] = []
    for row in rows:
        kept: list[ListSpan] = []
        is_header = (len(row.spans) > 1 or row is rows[0]) and all(is_column_header(span.text) for span in row.spans)
        for span in row.spans:
            describes_name = bool(kept) and len(row.spans) == 2 and not span.bold  # "Ann Ash" | "Labour Group"
            is_heading = id(span) in group_headings or (span.bold and is_column_header(span.text))
            if is_header or (is_heading and not describes_name):
                headings.append(span.text)
            else:
                kept.append(span)
        if kept:
            found.append(ListRow(kept, row.spaced or len(kept) < len(row.spans)))
    return found, headings


def _group_headings(rows: Sequence[ListRow]) -> set[int]:
    """The ids of the spans that name a ward or a political group, by their words or by their style."""
    spans = [span for row in rows for span in row.spans]
    worded = [span for span in spans if is_group_heading(span.text)]
    wards = [span for span in spans if may_be_ward(span.text)]
    if sum(span.bold or span.text.count(" ") > 1 for span in wards) > 1:
        worded += wards
    styled = _styled_headings(spans)
    starts_row = any(row.spans[0] is span for row in rows for span in worded)
    return set(map(id, [*worded, *styled] if starts_row or len(styled) >= MIN_STYLED_HEADINGS else worded))


def _styled_headings(spans: Sequence[ListSpan]) -> list[ListSpan]:
    """The bold or upper-case spans of a list that is mostly plain, except for people."""
    plain = sum(not span.bold and not span.text.isupper() for span in spans)
    return list(filter(_is_styled_heading, spans)) if 2 * plain >= len(spans) else []


def _is_styled_heading(span: ListSpan) -> bool:
    is_emphasised = span.bold or (span.text.isupper() and len(span.text) > MAX_ACRONYM)
    if span.text.endswith(":") and is_staff_label(span.text):
        return False
    return is_emphasised and not (
        is_titled(span.text) or is_prose(span.text.replace("&", "")) or is_titled_as_chair(span.text)
    )


def _columns(rows: Sequence[ListRow]) -> list[ListSpan]:
    """One span of each column, left to right. Only rows of several spans define columns."""
    spans = (span for row in rows if len(row.spans) > 1 for span in row.spans)
    are_aligned = partial(in_one_column, tolerance=COLUMN_TOLERANCE)
    return [column[0] for column in group_into_columns(spans, lambda span: span.box, are_aligned)]


def _column_of(span: ListSpan, columns: Sequence[ListSpan], *, alone: bool) -> int:
    """The index of a span's column; -1 for a line outside the columns, such as one centred over them."""
    if alone and all(abs(span.left - column.left) >= COLUMN_TOLERANCE for column in columns):
        return -1
    aligned = [at for at, column in enumerate(columns) if span.aligned_with(column)]
    return min(aligned, key=lambda at: abs(columns[at].left - span.left), default=-1)


def _join_wrapped(rows: Sequence[ListRow], columns: Sequence[ListSpan]) -> list[GridCell]:
    """Join each span to the cell above it if it is the next line of that cell."""
    full_names = len(rows) > 2 and _uses_full_names(rows)
    cells: list[GridCell] = []
    above: list[GridCell] = []
    for index, row in enumerate(rows):
        current: list[GridCell] = []
        following = rows[index + 1 : index + 2]
        for span in row.spans:
            column = _column_of(span, columns, alone=len(row.spans) == 1)
            cell = _cell_above(above, column, first=not current, alone=len(row.spans) == 1)
            starts_entry = bool(current) and current[-1].row == index and is_name_cell(current[-1].span.text)
            if cell is not None and starts_entry and _is_post_beside(cell.span.text, current[-1].span.text):
                cell = None  # the post of a new name does not continue the post of the last
            if cell is not None and not row.spaced and _is_next_line(cell, span, following, full_names=full_names):
                cell.append(span, index)
            else:
                cell = GridCell(span, index, index, column, span.right)
                cells.append(cell)
            current.append(cell)
        above = current
    return cells


def _is_post_beside(text: str, name: str) -> bool:
    """Whether a cell holds a post or a ward: it is no name, or lacks the title that the names on its left have."""
    lacks_title = _has_own_title(name) and TITLED_NAME.match(text) is None and not _OFFICE_CELL.fullmatch(text)
    return "(" not in text and (lacks_title or not is_name_cell(text))


def _cell_above(above: Sequence[GridCell], column: int, *, first: bool, alone: bool) -> GridCell | None:
    """The cell of the row above that a span could continue. Running text continues at the start of the next row."""
    if above and ((alone and len(above) == 1) or (first and is_prose(above[-1].span.text) and len(above) == 1)):
        return above[-1]
    in_column = next((cell for cell in above if cell.column == column >= 0), None)
    if in_column is None and alone and above and is_prose(above[-1].span.text):
        return above[-1]
    return in_column


def _is_next_line(above: GridCell, below: ListSpan, following: Sequence[ListRow], *, full_names: bool) -> bool:
    if below.mark or (above.span.complete and not below.text.startswith("(")):
        return False
    if not continues(above.span.text, below.text, full_names=full_names, had_room=above.had_room_for(below)):
        return False
    later = [below.text, *(row.text for row in following)]
    return deciding_rule([above.span.text], later) is not Start.SENTENCE_AFTER_ATTENDEES


def _uses_full_names(rows: Sequence[ListRow]) -> bool:
    """Whether most names have several words, so that a single word is part of a wrapped name and not a surname."""
    names = [_without_office(row.spans[0].text) for row in rows if is_name_cell(row.spans[0].text)]
    return 2 * sum(" " in name for name in names) >= len(names) > 2


def _without_office(text: str) -> str:
    titled = TITLED_NAME.match(text)
    return titled["name"] if titled is not None else text.partition(" (")[0]


def _mark_odd_names(cells: Sequence[GridCell]) -> None:
    """Mark the cells that are printed like the names around them, but whose surname is a word: "Tom Northern".

    A cell that is alone in its row may be a heading, such as the name of a ward.
    """
    names = [cell for cell in cells if is_name_cell(cell.span.text)]
    rows = {cell.row for cell in names}
    lengths = group_pairs((cell.column, len(cell.span.text.split())) for cell in names)
    usual_length = {column: mode(own) for column, own in lengths.items()}
    for cell in cells:
        text = cell.span.text
        if cell.row in rows and len(text.split()) == usual_length.get(cell.column) and not is_name_cell(text):
            cell.is_like_names = has_form_of_name(text)


def _description_columns(
    cells: Sequence[GridCell], columns: Sequence[ListSpan], headers: Sequence[ListSpan]
) -> set[int]:
    """The columns that hold posts, organisations or wards rather than names."""
    texts = [[cell.span.text for cell in cells if cell.column == at] for at in range(len(columns))]
    titled = [_is_titled_column(cells, at) for at in range(len(columns))]
    described: set[int] = set()
    for at, column in enumerate(texts):
        if titled[at] or not column or 2 * sum(map(is_initialled, column)) > len(column):
            continue
        headed = any(header.aligned_with(columns[at]) and column_kind(header.text) != "name" for header in headers)
        if any(before not in described and texts[before] for before in range(at)):
            beside_titles = any(titled[before] and len(texts[before]) > 1 for before in range(at))
            describes = headed or beside_titles or _describes_names_before(column)
        else:
            describes = headed or _describes_names_after(column, texts)
        if describes:
            described.add(at)
    return described


def _is_titled_column(cells: Sequence[GridCell], column: int) -> bool:
    """Whether most of a column is titled names. A line with nothing beside it may be a note, and does not count."""
    shared_rows = {cell.row for cell in cells if cell.column != column}
    texts = [cell.span.text for cell in cells if cell.column == column and cell.row in shared_rows]
    return 2 * sum(map(_has_own_title, texts)) > len(texts)


def _has_own_title(text: str) -> bool:
    """Whether a name has a title that is not also that of the names after it, as "Cllrs" is."""
    titled = TITLED_NAME.match(text)
    return is_titled(text) and not (titled and is_plural_office((titled["office"] or "").rstrip(".")))


def _describes_names_before(column: Sequence[str]) -> bool:
    """Whether a column right of the names repeats its cells, or has enough cells that are no names."""
    repeats = len(set(column)) < len(column) and any(" " in text for text in column)
    enough = min(0.5, max(DESCRIPTION_SHARE, 2 / len(column)))  # one odd cell among names is not enough
    return repeats or sum(map(is_description, column)) / len(column) >= enough


def _describes_names_after(column: Sequence[str], columns: Sequence[Sequence[str]]) -> bool:
    """Whether a first column is mostly no names, or is untitled beside one column of titled names."""
    if 2 * sum(map(is_description, column)) > len(column):
        return True
    untitled = not any(is_titled(text) or "(" in text for text in column)
    return untitled and len(columns) == 2 and all(map(is_titled, columns[1]))


def _attach_posts(cells: Sequence[GridCell], described: set[int]) -> Iterator[GridCell]:
    """Give each description to the name before it in its row, or else to the name after it."""
    names: list[GridCell] = []
    pending: list[GridCell] = []  # descriptions at the start of a row
    for cell in cells:
        if pending and pending[0].row != cell.row:
            _continue_post(names, pending)
            pending = []
        text = cell.span.text
        beside = bool(names) and names[-1].last_row >= cell.row and names[-1].column < cell.column
        is_other_text = beside and not cell.is_like_names and is_description(text) and not is_prose(text)
        describes = is_other_text or (beside and _is_linked(names[-1], cell))
        is_alike = beside and _has_own_post(text) and _has_own_post(names[-1].span.text)
        if _is_standalone(cell, described) or is_alike or not (cell.column in described or describes):
            cell.posts = pending
            pending = []
            names.append(cell)
        elif beside:
            names[-1].posts.append(cell)
        else:
            pending.append(cell)
    _continue_post(names, pending)
    yield from names


def _is_standalone(cell: GridCell, described: set[int]) -> bool:
    """Whether a cell is a person or a label wherever it is. In a column of wards, "Lady Moor" is one of them."""
    text = cell.span.text
    if is_titled(text):
        return cell.column not in described or _TITLE_IN_PLACE.fullmatch(text) is None
    return name_after_title(text) > 0 or (text.endswith(":") and is_unknown_label(text))


def _has_own_post(text: str) -> bool:
    """Whether a cell is a whole entry: "Ann Ash - Clerk"."""
    name, *post = _AFTER_NAME.split(text, maxsplit=1)
    return any(map(post_kind, post)) and (is_titled(name) or name_shaped(name))


def _is_linked(name: GridCell, cell: GridCell) -> bool:
    """Whether a cell is linked to a full name. After other text ("Leader - Ann Ash") the cell is the name."""
    text = name.span.text
    return cell.span.describes and (is_titled(text) or (" " in text and is_one_person(text)))


def _continue_post(names: list[GridCell], orphans: Sequence[GridCell]) -> None:
    """Descriptions in a row without a name continue the post above them, or else are lines of their own."""
    for cell in orphans:
        posts = names[-1].posts if names else []
        above = next((post for post in posts if post.column == cell.column and post.last_row + 1 == cell.row), None)
        if above is None:
            names.append(cell)
        else:
            above.append(cell.span, cell.last_row)


def gives_organisations(rows: Sequence[ListRow]) -> bool:
    """Whether many lines of a block have the form "Ann Ash, Hazelmoor Trust"."""
    after_names = [parts[1] for row in rows if (parts := _name_and_rest(row.spans[-1].text)) is not None]
    not_posts = [text for text in after_names if not is_job_title(text.title() if text.islower() else text)]
    known = sum(is_description(text) and not parse_role(text) for text in not_posts)
    return len(after_names) >= MIN_DESCRIBED and known >= DESCRIPTION_SHARE * len(after_names)


def _gives_posts(cells: Sequence[GridCell]) -> bool:
    """Whether most lines of a list have the form "Name, Post"."""
    texts = [cell.span.text for cell in cells]
    with_posts = sum(1 for text in texts if _POST_SEPARATOR.search(text) and is_one_person(text))
    if with_posts:
        with_posts += sum(map(_has_post_and_organisation, texts))
    return 2 * with_posts >= len(cells) and with_posts > 1


def _with_posts_split_off(cells: list[GridCell]) -> list[GridCell]:
    """Read what follows each name as its post or organisation, even if that looks like a name."""
    for cell in cells:
        if is_prose(cell.span.text) and (parts := _name_and_rest(cell.span.text)) is not None:
            cell.posts.insert(0, replace(cell, span=replace(cell.span, text=parts[1]), posts=[]))
            cell.span = replace(cell.span, text=parts[0])
    return cells


def _name_and_rest(text: str) -> tuple[str, str] | None:
    """Split a line after the full name that it starts with, unless the rest is clearly more people."""
    name, *rest = _AFTER_NAME.split(text, maxsplit=1)
    if not rest or " " not in name or _MORE_PEOPLE.search(rest[0]) or is_titled(rest[0]) or not is_one_person(name):
        return None
    return None if sum(map(name_shaped, _BETWEEN_NAMES.split(rest[0]))) > 1 else (name, rest[0])


def _has_post_and_organisation(text: str) -> bool:
    """Whether a line has the form "Ann Ash, Audit Manager, Hazel Moor", and its last part was taken for a person."""
    parts = text.split(", ")
    return len(parts) == 3 and is_job_title(parts[1]) and not is_one_person(text) and not is_titled(parts[2])


def _in_reading_order(cells: Iterator[GridCell]) -> list[GridCell]:
    """Cells down the columns if that puts the surnames in alphabetical order, and otherwise row by row."""
    by_row = list(cells)
    inside = [at for at, cell in enumerate(by_row) if cell.column >= 0 and is_one_person(cell.span.text)]
    if len(inside) < MIN_SORTED:
        return by_row
    block = by_row[inside[0] : inside[-1] + 1]
    by_column = sorted(block, key=lambda cell: cell.column)
    if _sorted_pairs(by_column) > max(_sorted_pairs(block), SORTED_SHARE * (len(block) - 1)):
        by_row[inside[0] : inside[-1] + 1] = by_column
    return by_row


def _sorted_pairs(cells: Sequence[GridCell]) -> int:
    """How many neighbours are in alphabetical order of surname."""
    return sum(a <= b for a, b in pairwise(surname(cell.span.text.partition("(")[0]) for cell in cells))
