"""Read the values in each row of a RAG table, and note each repair or conflict."""

from collections.abc import Iterator
from dataclasses import replace

from agendaparse.document import Cell
from agendaparse.extractors.common.cell_colours import icon_colour
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.printed_tables import BodyRow, PeriodCells
from agendaparse.extractors.rag_tables.aspects import aspect_columns
from agendaparse.extractors.rag_tables.cell_status import CellStatus, directions, read_cell
from agendaparse.extractors.rag_tables.cell_texts import separated_text, start_with_themes
from agendaparse.extractors.rag_tables.cells import arrow_in, fill_status, text_colour_status
from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.evidence import category_column, holds_names
from agendaparse.extractors.rag_tables.field_columns import Fields
from agendaparse.extractors.rag_tables.leads import LeadSeparator
from agendaparse.extractors.rag_tables.refs import repair_refs, split_refs
from agendaparse.extractors.rag_tables.roles import is_remark
from agendaparse.extractors.rag_tables.structure import RagStructure
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import GRADES, name_colour
from agendaparse.grammar.tables.columns import ColumnRole, column_role
from agendaparse.grammar.tables.indicator_values import is_axis, is_sentence, split_status, split_tolerance
from agendaparse.grammar.tables.status import Direction, Status, has_words, rag_grade, read_status
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import has_digits
from agendaparse.models.rag import RagPeriod, RagRow

_NAMES_TOLERANCE = regex.compile(r"floor|tolerance|threshold", regex.IGNORECASE)
_COLOUR_DIRECTIONS: dict[str | None, Direction] = {"green": "improving", "red": "worsening"}
_PERIOD_FIELDS: tuple[ColumnRole, ...] = ("actual", "target", "status")
_NAME_FIELDS: tuple[ColumnRole, ...] = ("lead", "partners")
_WORDED_FIELDS: tuple[ColumnRole, ...] = ("title", "commentary", *_NAME_FIELDS)
_NOT_A_DEADLINE = regex.compile(r"\b(?:start|from|review)\b", regex.IGNORECASE)
_NO_DATE = regex.compile(r"[-–—]*|n/?a|none|no change|unchanged", regex.IGNORECASE)
MIN_CONTRADICTIONS = 2  # rows whose words and colour disagree; one is a slip
MAX_STATUS_WORDS = 6  # of a printed status whose meaning is unknown

Values = dict[ColumnRole, str | None]
"""The text of each field of a row."""


def read_rows(structure: RagStructure, ctx: Context) -> tuple[RagRow, ...]:
    """Build each row that is not empty, with a diagnostic for what was repaired, conflicts or is uncertain."""
    values = _row_values(structure)
    refs = repair_refs([(texts.get("ref") or "", texts["group"]) for texts in values])
    reader = _RowReader(structure, ctx)
    rows = tuple(row for row in map(reader.read, structure.rows, values, refs, strict=False) if row is not None)
    _report_uncertain_columns(structure, ctx)
    if reader.conflicts >= MIN_CONTRADICTIONS:
        message = f"In {reader.conflicts} of {len(rows)} rows, the status contradicts the colour of its cell."
        ctx.add_diagnostic("status-column-conflict", message, structure.main_rating.cells)
    return rows


def _report_uncertain_columns(structure: RagStructure, ctx: Context) -> None:
    for role in structure.rivals:
        chosen, rival = (structure.columns[fields[role]] for fields in (structure.fields, structure.rivals))
        first, second = (repr(c.header) if c.header else str(c.index + 1) for c in (chosen, rival))
        reason = "its header is unknown" if rival is chosen else f"may be in column {second}"
        message = f"`{role}` was read from column {first}, but {reason}. Name the right header as `{role}`"
        ctx.add_diagnostic("rag-column-uncertain", f"{message} in a profile's `[rag_columns]`.", chosen.cells)
    if structure.status and (categories := category_column(structure.status, structure.columns)):
        message = (
            f"`status` was read from colours that only follow words such as {categories.texts[0]!r}, and no key "
            "explains them. Add the words to a profile's `[statuses]`, or the coloured column to its `[ignore]`."
        )
        ctx.add_diagnostic("rag-column-uncertain", message, categories.cells)


def _row_values(structure: RagStructure) -> list[Values]:
    """The text of each field of each row, with groups filled down and references split from titles."""
    rows: list[Values] = []
    group: str | None = None
    worded = {role: column for role in _WORDED_FIELDS if (column := structure.column(role))}
    themed = {role for role, column in worded.items() if start_with_themes(column.cells)}
    leads = LeadSeparator([column.cells for role, column in worded.items() if role in _NAME_FIELDS])
    results = structure.column("actual")
    may_hold_comments = results is not None and column_role(results.header) == "period" and "commentary" not in worded
    for row in structure.rows:
        values: Values = {role: row.text(column) or None for role, column in structure.fields.items()}
        for role, column in worded.items():
            if values[role]:
                cell = row.cells[column.index]
                text = separated_text(cell, has_themes=role in themed)
                values[role] = leads.separate(text, cell) if role in _NAME_FIELDS else text
        if may_hold_comments and _is_comment(values["actual"] or "", values):
            values |= {"commentary": values["actual"], "actual": None}
        values["due"] = _due(row, structure)
        values["title"] = _full_title(values["title"], row, structure)
        group = values.get("group") or group
        rows.append(values | {"group": row.group or group})
    if "ref" not in structure.fields:
        numbered = split_refs([(values["title"] or "", values["group"]) for values in rows])
        for values, (ref, title) in zip(rows, numbered, strict=False):
            values |= {"ref": ref, "title": title or None}
    return rows


def _is_comment(result: str, values: Values) -> bool:
    """Whether a cell among the results of a period is a comment. Beside a target, "Silver award" may be a result."""
    if is_sentence(result):
        return True
    return is_remark(result) and not (values.get("target") or read_status(result))


def _due(row: BodyRow, structure: RagStructure) -> str | None:
    """A row's last deadline, which is the original one unless it was revised. "Red" in that column is not one."""
    last = structure.fields.get("due")
    if last is None:
        return None
    dated = (column for column in structure.columns[: last + 1] if column.role == "due" or column.index == last)
    deadlines = [column.index for column in dated if not _NOT_A_DEADLINE.search(column.header)]
    texts = [row.text(index) for index in reversed(deadlines or [last])]
    due = next((text for text in texts if not _NO_DATE.fullmatch(text)), texts[0])
    return due if due and (has_digits(due) or not rag_grade(due)) else None


def _full_title(title: str | None, row: BodyRow, structure: RagStructure) -> str | None:
    """A row's title, with its subdivision if the header spans another column: "Appeals decided", then "Major"."""
    column = structure.fields["title"]
    names = structure.header.columns
    is_divided = bool(names[column]) and names[column + 1 : column + 2] == (names[column],)
    subdivision = row.text(column + 1) if is_divided and column + 1 not in structure.fields.values() else ""
    return " ".join(dict.fromkeys(filter(None, (title, subdivision)))) or None


class _RowReader:
    """Reads the rows of one table."""

    def __init__(self, structure: RagStructure, ctx: Context) -> None:
        self._ctx = ctx
        self._structure = structure
        self._fields = structure.fields
        self.conflicts = 0  # rows whose words and colour disagree
        self._key = structure.columns[0].key
        self._names = _column_names(structure)
        self._aspects = aspect_columns(structure)
        headers = (structure.header.columns[self._fields["title"]], structure.main_rating.header)
        self._of_risk = any(regex.search(r"\b(?:risks?|residual)\b", fold(header)) for header in headers)
        trend = structure.column("direction")
        self._is_headed_direction = trend is not None and column_role(trend.header) == "direction"
        self._coloured_arrows = self._arrow_colours_show_direction()

    def read(self, row: BodyRow, values: Values, ref: str | None) -> RagRow | None:
        """The values of a row; None for an empty row."""
        name = ref or (values["title"] or "a row")[:60]
        reading = raw = None
        if column := self._structure.status:
            reading = self._status(column, row, values, name)
            raw = (reading.raw if reading else None) or _unknown_status(values["status"], self._fields)
        status = reading.status if reading else None
        ratings = self._ratings(row, status)
        is_rated = bool(ratings if self._structure.aspects else status)
        if ref is None and values["title"] is None and _is_blank(row, has_status=is_rated):
            return None
        printed_ref = values.get("ref")
        self._note_repaired_ref(row, ref, printed_ref)
        target, tolerance = self._target(row, self._fields.get("target"))
        history = tuple(self._history(row))
        before = history[-2] if row.history and len(history) > 1 else None  # in the row above the latest
        return RagRow(
            ref=ref,
            ref_raw=printed_ref,
            group=values["group"],
            title=values["title"],
            status=status,
            status_raw=raw,
            status_source=reading.source if reading else "text" if raw else None,
            previous_status=self._previous_status(row, reading, before),
            direction=self._direction(row, name),
            due=values.get("due"),
            lead=values.get("lead"),
            partners=values.get("partners"),
            target=target,
            tolerance=values.get("tolerance") or tolerance,
            actual=_result_text(values.get("actual")),
            previous=_result_text(values.get("previous")) or (before.actual if before else None),
            history=history,
            commentary=values.get("commentary", reading.rest if reading else None) or None,
            cells={name: row.text(index) for index, name in self._names.items()},
            ratings=ratings,
            where=self._ctx.where(row.own),
        )

    def _ratings(self, row: BodyRow, status: Status | None) -> dict[str, Status]:
        """The ratings of a row by their headers, in printed order; empty if it has none besides its status."""
        found = {column.index: rating for column in self._aspects if (rating := column.status_in(row))}
        if found and status:
            found[self._fields["status"]] = status
        headers = self._structure.header.columns
        return {self._names[index] if headers[index] else "Status": found[index] for index in sorted(found)}

    def _note_repaired_ref(self, row: BodyRow, ref: str | None, printed: str | None) -> None:
        if ref != (printed and printed.rstrip(".")):
            message = f"The reference {printed or ''!r} was changed to {ref!r} to fit the sequence."
            cell = row.cells.get(self._fields.get("ref", -1))
            # An empty cell of a text file has no line to cite.
            self._ctx.add_diagnostic("ref-repaired", message, cell if cell and (cell.text or cell.box) else row.own)

    def _previous_status(self, row: BodyRow, reading: CellStatus | None, before: RagPeriod | None) -> Status | None:
        """The status in the column for the last period, in the status cell ("Green, was Amber"), or `before`."""
        status = self._past_status(row, self._fields.get("previous_status"), self._fields.get("previous"))
        return status or (reading.previous if reading else None) or (before.status if before else None)

    def _status(self, status: RagColumn, row: BodyRow, values: Values, name: str) -> CellStatus | None:
        """Read the row's status. One found in another column is removed from that column's value."""
        reading = status.read(row.cells.get(status.index))
        if reading is None and values["status"] is None and (found := self._misplaced_status(row)) is not None:
            column, reading = found
            message = f"{name}: the status {reading.raw!r} is printed in the column {self._names[column]!r}"
            message += ", and the status column is empty."
            self._ctx.add_diagnostic("status-from-wrong-column", message, row.cells[column])
            if not split_status(row.text(column))[1]:
                values |= {role: reading.rest or None for role, index in self._fields.items() if index == column}
        elif reading is not None and reading.status is None:
            reading = self._with_tint(reading, status, row)
        elif reading is not None and reading.conflicts:
            self.conflicts += 1
            message = f"{name}: the status is {reading.raw or reading.status!r}, but {' and '.join(reading.conflicts)}."
            self._ctx.add_diagnostic("status-conflict", message, row.cells[self._fields["status"]])
        return reading

    def _with_tint(self, reading: CellStatus, column: RagColumn, row: BodyRow) -> CellStatus:
        """Among coloured ratings, pale grey or blue on the status cell alone is a rating too: a grey "Ongoing"."""
        fill = row.cells[column.index].fill
        colour = name_colour(fill)
        if colour is None or sum(cell.fill == fill for cell in row.cells.values()) > 1:
            return reading
        if not any(fill_status(cell) in GRADES for cell in column.cells):
            return reading
        return replace(reading, status=self._key.colours.get(colour, colour), source="colour")

    def _misplaced_status(self, row: BodyRow) -> tuple[int, CellStatus] | None:
        """The status that exactly one other column states, alone or on a line above its text."""
        skipped = {self._fields.get(role) for role in ("status", "previous_status", "previous", "title", "ref")}
        skipped |= {c.index for c in self._structure.columns if c.role in ("status", "target") or holds_names(c)}
        skipped |= {index for _, fields in self._structure.periods for index in fields.values()}
        readings = ((n, read_cell(cell, standalone=True)) for n, cell in row.cells.items() if n not in skipped)
        found = [(n, reading) for n, reading in readings if reading and reading.named and reading.status in GRADES]
        return found[0] if len(found) == 1 else None

    def _past_status(self, row: BodyRow, status: int | None, result: int | None) -> Status | None:
        """The status of another period: from its status column, else from its result ("89% (Amber)", or a fill)."""
        columns = self._structure.columns
        if status is not None:
            return columns[status].status_in(row)
        if result is None or (reading := columns[result].read(row.cells.get(result))) is None:
            return None
        is_rating = reading.raw is not None or columns[result].variety > 1
        return reading.status if is_rating and reading.status in GRADES else None

    def _target(self, row: BodyRow, column: int | None) -> tuple[str | None, str | None]:
        if column is None or not row.text(column):
            return None, None
        headed = _NAMES_TOLERANCE.search(self._structure.header.columns[column]) is not None
        return split_tolerance(row.text(column), headed=headed)

    def _history(self, row: BodyRow) -> Iterator[RagPeriod]:
        """The values of each reported period, whether the periods are printed as rows or as columns."""
        in_rows = [self._period_in_row(period) for period in row.history]
        for label, fields, printed in in_rows or [(*period, row) for period in self._structure.periods]:
            actual = _result_text(printed.text(fields.get("actual")))
            status = self._past_status(printed, fields.get("status"), fields.get("actual"))
            if actual is not None or status is not None:
                target = self._target(printed, fields.get("target"))[0]
                where = self._ctx.where([printed.cells[n] for n in fields.values() if n in printed.cells])
                yield RagPeriod(period=label, actual=actual, target=target, status=status, where=where)

    def _period_in_row(self, period: PeriodCells) -> tuple[str, Fields, BodyRow]:
        """The label, columns and cells of a period that is a row. Without a status, its result may be coloured."""
        names = self._structure.header.columns
        cells = {n: period.cells[name] for n, name in enumerate(names) if name and name in period.cells}
        fields = {role: self._fields[role] for role in _PERIOD_FIELDS if self._fields.get(role) in cells}
        if "actual" in fields:
            fields.setdefault("status", fields["actual"])
        return period.label, fields, BodyRow(cells, [], None)

    def _direction(self, row: BodyRow, name: str) -> Direction | None:
        cell = row.cells.get(self._fields.get("direction", -1))
        if cell is None or ((word := read_status(cell.text)) is not None and word.previous):  # "Amber → Green"
            return None
        if cell.text.lower() in _COLOUR_DIRECTIONS and self._is_headed_direction and not arrow_in(cell):
            return _COLOUR_DIRECTIONS[cell.text.lower()]
        found = directions(cell, self._key, of_risk=self._of_risk)
        if self._coloured_arrows and "the words" not in found and (colour := _arrow_colour(cell)):
            return _COLOUR_DIRECTIONS[colour]
        if len({*found.values()}) > 1:
            sources = ", ".join(f"{direction} by {source}" for source, direction in found.items())
            self._ctx.add_diagnostic(
                "direction-conflict", f"{name}: the directions of travel conflict: {sources}.", cell
            )
        return next(iter(found.values()), None)

    def _arrow_colours_show_direction(self) -> bool:
        """Whether green arrows mean better and red ones worse, whichever way they point.

        They do not if all arrows have one colour, or if each has the colour of its row's status.
        """
        column = self._fields.get("direction")
        if column is None or column in (self._fields.get("status"), self._fields.get("actual")):
            return False
        rows = [row for row in self._structure.rows if column in row.cells and _arrow_colour(row.cells[column])]
        colours = [_arrow_colour(row.cells[column]) for row in rows]
        statuses = [self._structure.main_rating.status_in(row) for row in rows]
        return len({*colours}) > 1 and colours != statuses


def _is_blank(row: BodyRow, *, has_status: bool) -> bool:
    """Whether a row without a name is no measure. It may only keep the fill of the one above."""
    return not has_status or not any(cell.text or cell.drawings for cell in row.cells.values())


def _arrow_colour(cell: Cell) -> str | None:
    """Red or green, if an arrow in that colour points up or down."""
    colour = icon_colour(cell) or text_colour_status(cell) or fill_status(cell)
    return colour if colour in _COLOUR_DIRECTIONS and arrow_in(cell) in ("up", "down") else None


def _column_names(structure: RagStructure) -> dict[int, str]:
    """A unique name for each column that has a header or any text."""
    names: dict[int, str] = {}
    for index, header in enumerate(structure.header.columns):
        if header or any(row.text(index) for row in structure.rows):
            name = header or f"column {index + 1}"
            names[index] = f"{name} (column {index + 1})" if name in names.values() else name
    return names


def _result_text(text: str | None) -> str | None:
    """A result without the status or arrow printed beside it; None for a chart."""
    return split_status(text)[0] if text and not is_axis(text) else None


def _unknown_status(text: str | None, fields: dict[ColumnRole, int]) -> str | None:
    """The text of a status cell whose meaning is unknown; None for a symbol, a result or commentary."""
    is_shared = any(n == fields["status"] for role, n in fields.items() if role not in ("status", "direction"))
    if not text or is_shared:
        return None
    return text if (has_words(text) or text.isupper()) and len(text.split()) <= MAX_STATUS_WORDS else None
