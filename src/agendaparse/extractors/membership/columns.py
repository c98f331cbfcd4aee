"""Read a table of members by the headings of its columns.

The cells under "Ward", "Party" or "Role" are taken out of their rows and attached to the name beside them, so that
their words need not be known and cannot be taken for people.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from agendaparse.document.rows import TextCell, are_level, group_into_rows, in_one_column, is_next_row
from agendaparse.extractors.membership.rows import MAX_WRAP_STEP, SAME_EDGE
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.membership import read_list_label
from agendaparse.grammar.names.columns import ColumnKind, column_kinds
from agendaparse.grammar.names.members import is_certain_member, is_role_or_party, members_in
from agendaparse.grammar.names.person import is_clerk, is_job_title, name_shaped
from agendaparse.grammar.text import join_lines
from agendaparse.utils.grouping import group_consecutive

_SURNAME_FIRST = regex.compile(
    r"""(?P<surname> \p{Lu} [\p{L}'’-]+ ) ,\ (?P<given> \p{Lu}\p{Ll}+ (?: \ \p{Lu}\p{Ll}+ )? )   # "Ash, Mary Jo"
        (?= $ | \ \( )                                                                          # "Elm, Tom (Chair)"
    """,
    regex.VERBOSE,
)
_NO_VALUE = regex.compile(r"(?i)^(?:n/a|none)$|\s*\(\d+\)$")  # and the number of seats in "Labour (3)"

Row = list[TextCell]


@dataclass(frozen=True, slots=True)
class MemberCell(TextCell):
    """A cell of names, with the party, the ward and the post that are printed beside it."""

    party: str | None = None
    ward: str | None = None
    post: str | None = None


class _Column(NamedTuple):
    """A heading and what it announces, or None if it is unknown."""

    heading: TextCell
    kind: ColumnKind | None

    @property
    def describes(self) -> bool:
        return self.kind not in (None, "name")


def apply_headings(rows: Sequence[Row]) -> Iterator[Row]:
    """Yield the rows, with those under a header row reduced to their names."""
    at = 0
    while at < len(rows):
        yield rows[at]
        columns = _columns_of(rows[at])
        at += 1
        start = at
        while columns and at < len(rows) and _is_in_table(rows[at], columns):
            at += 1
        if columns:
            yield from _read_table(rows[start:at], columns)


def heads_councillors(row: Row) -> bool:
    """Whether a header row shows by itself that members follow: "Name | Ward"."""
    return any(column.kind in ("ward", "party") for column in _columns_of(row))


def is_header_row(row: Row) -> bool:
    """Whether a row heads a column of names and another that describes them."""
    return bool(_columns_of(row))


def _columns_of(row: Row) -> list[_Column]:
    kinds = column_kinds([cell.text for cell in row]) if len(row) > 1 else []
    if all(kind in (None, "name") for kind in kinds):
        return []
    columns = [_Column(cell, kind or _kind_of_label(cell.text)) for cell, kind in zip(row, kinds, strict=True)]
    return columns if any(column.kind == "name" for column in columns) else []


def _kind_of_label(heading: str) -> ColumnKind | None:
    """A label such as "Councillors" or "Substitutes" heads names."""
    label = read_list_label(heading)
    return "name" if label and not label.rest and not label.party else None


def _column_at(cell: TextCell, columns: Sequence[_Column]) -> _Column | None:
    position = cell.block.position
    if position.table is not None and position.table is columns[0].heading.block.position.table:
        return next((column for column in columns if column.heading.block.position.column == position.column), None)
    aligned = (column for column in columns if in_one_column(cell.box, column.heading.box, SAME_EDGE))
    overlapping = (column for column in columns if cell.box.overlap_x(column.heading.box) > 0)
    return next(aligned, None) or next(overlapping, None)


def _descriptions(row: Row, columns: Sequence[_Column]) -> Row:
    return [cell for cell in row if (column := _column_at(cell, columns)) and column.describes]


def _is_in_table(row: Row, columns: Sequence[_Column]) -> bool:
    """Whether the headings still apply. Other text ends them, and so does a councillor in the column of wards."""
    descriptions = _descriptions(row, columns)
    if is_header_row(row) or any(is_certain_member(cell.text) for cell in descriptions):
        return False
    if columns[0].heading.block.position.table is not None:
        return row[0].block.position.table is not None
    return bool(descriptions or read_list_label(row[0].text) or members_in(row[0].text, trusted=True))


def _read_table(rows: Sequence[Row], columns: Sequence[_Column]) -> Iterator[Row]:
    for entry in group_consecutive(rows, lambda above, row: _is_same_entry(above[-1], row, columns)):
        cells = [cell for row in entry for cell in row]
        descriptions = _descriptions(cells, columns)
        others = [cell for cell in cells if cell not in descriptions]
        if others:
            yield from group_into_rows(_described(cell, cells, columns) for cell in others)
        elif len(cells) == 1 and not members_in(cells[0].text, trusted=True):  # "Substitutes", across the columns
            yield cells


def _is_same_entry(above: Row, row: Row, columns: Sequence[_Column]) -> bool:
    """Whether a printed row holds more lines of the cells above it."""
    position = row[0].block.position
    if position.table is not None:
        return position.shares_row(above[0].block.position)
    label = read_list_label(row[0].text)
    if label is not None and label.role is not None:
        return False
    return _descriptions(row, columns) == row and is_next_row(above[0], row[0], MAX_WRAP_STEP)


def _described(cell: TextCell, entry: Row, columns: Sequence[_Column]) -> TextCell:
    """A cell of names with its forename, ward and party, and its role after a tab."""
    own = _column_at(cell, columns)
    if own is None or own.kind != "name":
        return cell
    has_several_names = sum(_column_at(other, columns) is own for other in entry) > 1
    beside = [other for other in entry if not has_several_names or are_level(cell, other)]
    texts = [_with_surname_last(cell.text, own)]
    values: dict[ColumnKind | None, str | None] = {}
    post = None
    for column in _columns_about(own, columns):
        value = join_lines([other.text for other in beside if _column_at(other, columns) is column])
        if column.kind in ("party", "ward"):
            values[column.kind] = _NO_VALUE.sub("", value) or None
        elif column.kind == "forename":
            texts[0] = f"{value} {cell.text}".lstrip()
        elif column.describes and (is_role_or_party(value) or is_clerk(value)):
            texts.append(value)
        elif column.describes and is_job_title(value):
            post = post or value
    text = "\t".join(texts)
    party, ward = values.get("party"), values.get("ward")
    return MemberCell(text, cell.page, cell.box, cell.block, party=party, ward=ward, post=post)


def _with_surname_last(text: str, column: _Column) -> str:
    """Turn "Elm, Bo" into "Bo Elm". Under a plural heading such as "Members", it may be two people."""
    match = _SURNAME_FIRST.match(text)
    if match is None or column.heading.text.lower().endswith(("s", "(s)")):
        return text
    name = f"{match['given']} {match['surname']}"
    return name + text[match.end() :] if name_shaped(name, is_expected=True) else text


def _columns_about(names: _Column, columns: Sequence[_Column]) -> Sequence[_Column]:
    """The columns that belong with one column of names: half of "Name | Ward | Name | Ward"."""
    if sum(column.kind == "name" for column in columns) == 1:
        return columns

    def continues(group: Sequence[_Column], column: _Column) -> bool:
        return column.kind is None or all(column.kind != other.kind for other in group)

    return next(group for group in group_consecutive(columns, continues) if names in group)
