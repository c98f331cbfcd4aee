"""Which column supplies each field of a RAG row, once the status columns are known."""

from collections.abc import Sequence

from agendaparse.extractors.rag_tables.columns import RagColumn, latest
from agendaparse.extractors.rag_tables.roles import COLOURED_FIELDS, correct_roles, unnamed_figures
from agendaparse.extractors.rag_tables.status_choice import UNCONTROLLED
from agendaparse.extractors.rag_tables.target_spans import result_for_target, target_for
from agendaparse.extractors.rag_tables.title_columns import Choices, naming_columns
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import ColumnRole, column_role
from agendaparse.grammar.tables.status import has_words, read_arrow

_LONG_TERM = regex.compile(r"\b(?:long|annual|year|12 months)\b", regex.I)

WITH_DATA = 0.25  # cells with a result, as a share of the fullest period's, in a period that has been reported

Fields = dict[ColumnRole, int]
"""The index of the column that supplies each field."""


def assign_fields(columns: Sequence[RagColumn], ratings: Sequence[RagColumn], rows: int) -> tuple[Fields, Fields]:
    """Choose a column for each field, and name the runner-up where the choice is close.

    Args:
        columns: All columns. Their roles are corrected by their content.
        ratings: The status columns.
        rows: The number of rows.
    """
    fullest = max(len(c.grades) for c in ratings)
    status, previous = latest([c for c in ratings if len(c.grades) >= WITH_DATA * fullest or c.is_earlier])
    correct_roles(columns, ratings, status)
    fields = _indexes({"status": status, "previous_status": previous}) | _value_fields(columns, status)
    names, rivals = naming_columns(columns, status, rows)
    fields = {role: n for role, n in fields.items() if role == "status" or columns[n] not in names.values()}
    fields |= _indexes(names)
    others = [c for c in columns if c.role in COLOURED_FIELDS or (c not in ratings and c.index not in fields.values())]
    fields |= _other_fields([c for c in others if c not in names.values()])
    if "lead" not in fields and (team := _responsible_team(columns, names.get("title"))) is not None:
        fields["lead"] = team
    if "direction" not in fields and (arrows := _arrows_beside_values(columns, fields)) is not None:
        fields["direction"] = arrows
    close = _indexes(rivals | _rival_values(columns, fields, status))
    return fields, {role: n for role, n in close.items() if columns[fields[role]].declared_role != role}


def _responsible_team(columns: Sequence[RagColumn], title: RagColumn | None) -> int | None:
    """The column "Team" after the title, which says who does the work. Before the title, it only groups the rows."""
    later = columns[title.index + 1 :] if title else ()
    return next((c.index for c in later if c.header.lower() == "team" and c.is_text and not c.declared_role), None)


def _rival_values(columns: Sequence[RagColumn], fields: Fields, status: RagColumn) -> Choices:
    """The runner-up for the direction, result or status, where it fits almost as well as the chosen column."""
    unused = (c for c in columns if "direction" in fields and c.is_unknown and c.index not in fields.values())
    rivals: Choices = {"direction": next((c for c in unused if c.holds_arrows or c.role == "direction"), None)}
    if "actual" in fields:
        rivals["actual"] = _rival_result(columns, columns[fields["actual"]], status)
    if status.period or status.is_earlier or UNCONTROLLED.search(status.header):  # the other may be a later rating
        unnamed = (c for c in columns if c.role is None and c.variety > 1 and not c.agrees_with(status))
        rivals["status"] = next((c for c in unnamed if c.is_numeric == status.is_numeric and not c.is_cumulative), None)
    return rivals


def _rival_result(columns: Sequence[RagColumn], actual: RagColumn, status: RagColumn) -> RagColumn | None:
    """Other figures that may be the result; or the result itself if only its units identify it, as a forecast's do."""
    if actual is status or _same_period(actual, status):
        return None
    if actual.period or actual.is_cumulative or column_role(actual.header) != "actual":
        return next(iter(unnamed_figures(columns, actual)), actual if actual.is_unknown and not actual.lights else None)
    undated = (c for c in columns if c.role == "actual" and not (c.period or c.is_earlier or c.is_cumulative))
    return next((c for c in undated if c.header != actual.header and c.resembles(actual)), None)


def _value_fields(columns: Sequence[RagColumn], status: RagColumn) -> Fields:
    """The actual, previous, target and tolerance columns, for the period of the status."""
    actual, previous = _result_columns(columns, status)
    period = (actual.period if actual else None) or status.period
    target = target_for([c for c in columns if c.role == "target" and c.texts], actual, period)
    tolerance = target_for([c for c in columns if c.role == "tolerance" and c.texts], actual, period)
    if actual and actual is not status and target:
        total = result_for_target(target, actual, _reported_results(columns, status))
        # A rate's target holds for each quarter too, and "Q4 RAG" rates the quarter.
        rates_period = status.period is not None and status.period == actual.period
        if total is not actual and not (rates_period and target.mostly(lambda text: text.endswith("%"))):
            actual = total
            previous = None  # the quarter before cannot be compared with a total
    return _indexes({"actual": actual, "previous": previous, "target": target, "tolerance": tolerance})


def _result_columns(columns: Sequence[RagColumn], status: RagColumn) -> tuple[RagColumn | None, RagColumn | None]:
    """The column with the result that the status is for, and the column with the previous result."""
    results = _reported_results(columns, status)
    actual, before = _result_for_status(results, status)
    headed = min((c for c in columns if c.role == "previous" and c.texts), key=lambda c: c.is_year_ago, default=None)
    if headed is not None and not (headed.period or headed.is_year_ago):
        return actual, headed  # "Previous"
    span = sorted(c.index for c in (actual, before) if c)
    if actual and any(span[0] < c.index < span[-1] for c in unnamed_figures(columns, actual)):
        before = None  # the figures between them may be more recent
    return actual, before or headed or next((c for c in results if c.is_earlier), None)


def _reported_results(columns: Sequence[RagColumn], status: RagColumn) -> list[RagColumn]:
    """The columns of results, without the nearly empty ones of periods that have not ended."""
    results = [c for c in columns if c.role == "actual"]
    fullest = max((c.number_count for c in results), default=0)
    return [c for c in results if c.number_count >= WITH_DATA * fullest or c is status]


def _result_for_status(results: Sequence[RagColumn], status: RagColumn) -> tuple[RagColumn | None, RagColumn | None]:
    """The result of the status's period, or else the latest; and the one before it."""
    if declared := [c for c in results if c.declared_role == "actual"]:
        actual = latest(declared)[0]
        return actual, latest([c for c in results if c.index <= actual.index])[1]
    current = [c for c in results if not c.is_earlier]
    if not current:
        return None, None
    actual, before = latest(results)
    matching = [status] if status in current else [c for c in current if _same_period(c, status)]
    if matching and actual not in matching:
        return matching[0], latest([c for c in results if c.index <= matching[0].index])[1]
    return actual, before


def _same_period(column: RagColumn, other: RagColumn) -> bool:
    return column.period is not None and other.period is not None and column.period.key == other.period.key


def _indexes(columns: Choices) -> Fields:
    return {role: column.index for role, column in columns.items() if column is not None}


def _other_fields(columns: Sequence[RagColumn]) -> Fields:
    """The direction, due date, lead, partners and commentary columns."""
    chosen: Choices = {}
    for role in ("due", "lead", "partners"):
        if found := [c for c in columns if c.role == role and c.texts]:
            chosen[role] = found[-1 if role == "due" else 0]  # "Original date", "Revised date"
    return _indexes(chosen | {"direction": _direction_column(columns), "commentary": _commentary_column(columns)})


def _direction_column(columns: Sequence[RagColumn]) -> RagColumn | None:
    """The latest direction of travel; the short-term one if there are two."""
    found = [c for c in columns if c.role == "direction" and c.cells]
    short_term = [c for c in found if not _LONG_TERM.search(c.header)]
    return latest(short_term or found)[0] if found else None


def _commentary_column(columns: Sequence[RagColumn]) -> RagColumn | None:
    """The commentary of the latest period, or else the longest."""
    texts = [
        c for c in columns if c.is_text or (c.role == "commentary" and (c.period or c.mostly(has_words)) and c.texts)
    ]
    remarks = [c for c in texts if c.role == "commentary"] or [c for c in texts if c.role is None and _has_sentences(c)]
    if dated := [c for c in remarks if c.period]:
        return latest(dated)[0]
    return max(remarks, key=lambda c: (not c.is_earlier, sum(map(len, c.texts))), default=None)


def _has_sentences(column: RagColumn) -> bool:
    return column.is_prose or column.mostly(lambda text: " " in text and text.endswith("."))


def _arrows_beside_values(columns: Sequence[RagColumn], fields: Fields) -> int | None:
    """The column with typed arrows that have no header of their own: "Green ▲", "93% ↑", or a column of arrows."""
    for column in columns:
        arrows = [text for text in column.texts if read_arrow(text) and text not in column.key.symbols]
        if column.index in (fields["status"], fields.get("actual")):
            pointing = {read_arrow(text) for text in arrows}
            other_shapes = any(len(text) == 1 and not text.isalnum() for text in {*column.texts} - {*arrows, "-"})
            if pointing and not other_shapes:  # among stars and discs, a triangle is a status
                return column.index
        elif column.index not in fields.values() and not column.header and 2 * len(arrows) > len(column.cells):
            return column.index
    return None


def period_columns(columns: Sequence[RagColumn], ratings: Sequence[RagColumn]) -> list[tuple[str, Fields]]:
    """The label and columns of each period with a result or a status; empty unless there are several."""
    periods: dict[object, tuple[str, Fields]] = {}
    for column in columns:
        roles: list[ColumnRole] = ["status"] if column in ratings else []
        if column.role in ("actual", "previous", "target"):
            roles.append("target" if column.role == "target" else "actual")
        if column.period is not None and roles:
            _, fields = periods.setdefault(column.period.key, (column.period.label, {}))
            for role in roles:
                fields.setdefault(role, column.index)
    reported = [(label, fields) for label, fields in periods.values() if fields.keys() & {"actual", "status"}]
    return reported if len(reported) > 1 else []
