"""Which column supplies each field of a RAG row, once the status columns are known."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.extractors.rag_tables.cells import arrow_in
from agendaparse.extractors.rag_tables.columns import RANK, REPEATING, RagColumn, latest
from agendaparse.extractors.rag_tables.ratings import UNCONTROLLED
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.tables.columns import ColumnRole
from agendaparse.grammar.tables.status import read_arrow, read_direction

_REF = regex.compile(
    r"""(?x)
      \(? (?:[\p{L}&]{1,8}[ .:/_-]{0,3}){0,3} \d+(?:[.:/_ -]\d+)* \s?\(?\p{L}{0,3}[.)]?    # ENV 01a, 2.1(b)
    | \(? \p{L} [.)]?                                                                   # (a)"""
)
_TARGET_SYNONYM = regex.compile(
    r"(?:\S+ ){0,2}(?:plan(?:ned)?|goal|aim|expected|expectation|standard|profiled?|ambition|sla)", regex.I
)
_NOT_A_RESULT = regex.compile(
    r"""(?ix)
      forecast | project | estimat | expect                   # "Projected outturn"
    | varian | shortfall | gap | remain | outstanding         # "Variance"
    | budget | cost | weight | risk | like                    # "Likelihood"
    | \b(?:red|amber|green)\b                                 # the part of an amount that has one status
    | date | start | year$ | \bnote | \bpage | \bno\b | \bref # "Base year", "Page no" """
)
MAX_REF_CHARS = 16
_LONG_TERM = regex.compile(r"\b(?:long|annual|year|12 months)\b", regex.I)
_WHOLE_YEAR = regex.compile(r"\b(?:annual|year[ -]end|full[ -]year|end of year|next|stretch)\b", regex.I)
_PART_SCORE = regex.compile(r"\b(?:likelihood|impact|probability|severity)\b", regex.I)

_COLOURED_FIELDS = ("ref", "title", "due", "commentary")
"""The fields whose cells may also show the status, by their colour."""

UNSUITABLE = 9  # the rank of a column that cannot be the title
WITH_DATA = 0.25  # cells with a result, as a share of the fullest period's, in a period that has been reported

Fields = dict[ColumnRole, int]
"""The index of the column that supplies each field."""


class PeriodColumns(NamedTuple):
    """The columns of one of several periods printed side by side."""

    label: str
    fields: Fields


def assign_fields(columns: Sequence[RagColumn], ratings: Sequence[RagColumn], rows: int) -> Fields:
    """Choose a column for each field.

    Args:
        columns: All columns. Their roles are corrected by their content.
        ratings: The status columns.
        rows: The number of rows.
    """
    fullest = max(len(c.grades) for c in ratings)
    status, previous = latest([c for c in ratings if len(c.grades) >= WITH_DATA * fullest or c.is_earlier])
    fields: Fields = {"status": status.index}
    if previous is not None:
        fields["previous_status"] = previous.index
    for column in columns:
        is_other_score = column.role == "status" and column not in ratings and column.lights and status.is_numeric
        column.role = "other" if is_other_score else _role_by_content(column, column in ratings)
    _infer_value_roles(columns)
    fields |= _value_fields(columns, status)
    others = [c for c in columns if c.role in _COLOURED_FIELDS or (c not in ratings and c.index not in fields.values())]
    names = _naming_fields(others, rows) or _fallback_title(columns, status)
    fields |= names | _other_fields([c for c in others if c.index not in names.values()])
    if "direction" not in fields and (arrows := _arrows_beside_values(columns, fields)) is not None:
        fields["direction"] = arrows
    return fields


def _role_by_content(column: RagColumn, is_rating: bool) -> ColumnRole | None:
    """The header's role, unless the cells contradict it."""
    if is_rating and not _is_coloured_field(column):
        is_result = column.is_result or "actual" in column.header.lower()  # "Actual and RAG"
        return "actual" if is_result and column.number_count else "status"
    if column.texts and all(read_direction(text) is not None for text in column.texts):
        return "direction"
    return _naming_role(column) if column.role in ("title", "group", "ref", None) else _value_role(column)


def _is_coloured_field(column: RagColumn) -> bool:
    """Whether the texts of a status column are references, names, dates or comments, and not words for ratings."""
    if column.role not in _COLOURED_FIELDS or column.is_declared:
        return False
    return column.role == "ref" or (
        not column.holds_ratings
        and len({*column.texts}) > column.variety
        and (column.role != "commentary" or column.is_prose)
    )


def _value_role(column: RagColumn) -> ColumnRole | None:
    """Correct the role of a column that is headed as a period, a result, a status or a direction."""
    if column.role in ("period", "actual"):  # "Quarter 2" heads numbers or commentary
        is_comment = column.is_prose or (column.role == "period" and _holds_comments(column))
        return "commentary" if is_comment else "actual" if column.number_count else "other"
    if column.role == "status" and column.number_count:  # "Score"
        return "other" if UNCONTROLLED.search(column.header) or _PART_SCORE.search(column.header) else "actual"
    if column.role == "direction" and column.is_numeric and not any(map(arrow_in, column.cells)):
        return "previous" if column.period else "other"  # the number beside the arrow, under "DoT against Q1"
    return column.role


def _holds_comments(column: RagColumn) -> bool:
    """Whether a column has remarks, however short, as opposed to results, ratings or one placeholder: "Not due"."""
    if not column.is_text or column.holds_ratings:
        return False
    return len({text for text in column.texts if text[:1].isalpha()}) > column.number_count


def _naming_role(column: RagColumn) -> ColumnRole | None:
    """Correct the role of a column that may hold references, groups or titles."""
    if column.role == "group" and all(map(RANK.fullmatch, column.texts)):
        return "other"  # "Priority": "High"
    if column.role != "ref":
        return "ref" if column.index < 3 and _holds_references(column) else column.role  # "KPI": "CS1"
    has_digits = any(map(str.isdecimal, "".join(column.texts)))
    return (
        "title" if column.is_text and not _holds_references(column) and (column.is_prose or not has_digits) else "ref"
    )


def _infer_value_roles(columns: Sequence[RagColumn]) -> None:
    """Supply the missing one of result and target.

    Beside a result, numbers under "Plan" or "Goal" are its target. Beside a target, the only other column of numbers is
    the result, unless its header says that it is something else.
    """
    roles = {column.role for column in columns}
    numeric = [column for column in columns if column.is_numeric and column.header]
    if "actual" in roles and "target" not in roles:
        for column in numeric:
            column.role = "target" if _TARGET_SYNONYM.fullmatch(column.header) else column.role
    elif "target" in roles and "actual" not in roles:
        unknown = [c for c in numeric if c.role in (None, "commentary", "title") and c.index > 1]
        if len(unknown) == 1 and not (unknown[0].is_earlier or _NOT_A_RESULT.search(unknown[0].header)):
            unknown[0].role = "actual"


def _holds_references(column: RagColumn) -> bool:
    texts = column.texts
    if not texts or not all(len(text) <= MAX_REF_CHARS and _REF.fullmatch(text) for text in texts):
        return False
    if (
        column.index > 0
        and all(map(str.isdecimal, texts))
        and texts != sorted({*texts}, key=lambda text: text.zfill(4))
    ):
        return False  # counts, under a header such as "Recommendations"
    worded = any(regex.search(r"\p{Ll}{4}", text) for text in texts)  # "Phase 1" may be a name
    return column.index == 0 or (column.role == "title" and not worded)


def _value_fields(columns: Sequence[RagColumn], status: RagColumn) -> Fields:
    """The actual, previous, target and tolerance columns, for the period of the status."""
    actual, previous = _result_columns(columns, status)
    chosen: dict[ColumnRole, RagColumn | None] = {"actual": actual, "previous": previous}
    period = (actual.period if actual else None) or status.period
    for role in ("target", "tolerance"):
        candidates = (c for c in columns if c.role == role and c.texts)
        chosen[role] = min(candidates, key=lambda c: _target_rank(c, period and period.key), default=None)
    return _indexes(chosen)


def _result_columns(columns: Sequence[RagColumn], status: RagColumn) -> tuple[RagColumn | None, RagColumn | None]:
    """The column with the result that the status is for, and the column with the previous result."""
    results = _reported_results(columns, status)
    actual, before = _result_for_status(results, status)
    headed = min((c for c in columns if c.role == "previous" and c.texts), key=lambda c: c.is_year_ago, default=None)
    if headed is not None and not (headed.period or headed.is_year_ago):
        return actual, headed  # "Previous"
    return actual, before or headed or next((c for c in results if c.is_earlier), None)


def _reported_results(columns: Sequence[RagColumn], status: RagColumn) -> list[RagColumn]:
    """The columns of results, without the nearly empty ones of periods that have not ended."""
    results = [c for c in columns if c.role == "actual"]
    fullest = max((c.number_count for c in results), default=0)
    return [c for c in results if c.number_count >= WITH_DATA * fullest or c is status]


def _result_for_status(results: Sequence[RagColumn], status: RagColumn) -> tuple[RagColumn | None, RagColumn | None]:
    """The result of the status's period, or else the latest; and the one before it."""
    current = [c for c in results if not c.is_earlier]
    if not current:
        return None, None
    actual, before = latest(results)
    matching = [status] if status in current else [c for c in current if _same_period(c, status)]
    if matching and actual not in matching:
        return matching[0], latest([c for c in results if c.index <= matching[0].index])[1]
    return actual, before


def _same_period(one: RagColumn, other: RagColumn) -> bool:
    return one.period is not None and other.period is not None and one.period.key == other.period.key


def _target_rank(target: RagColumn, period: tuple[int, int, bool] | None) -> tuple[int, int]:
    """Sort key of target columns, best first: that of the same period, an undated one, then that of the year."""
    if target.is_earlier:
        return 4, 0
    if target.period is None:
        return (2 if _WHOLE_YEAR.search(target.header) else 1), 0
    year, month, whole_year = target.period.key
    if period is not None and (month, whole_year) == period[1:] and (year == period[0] or not (year and period[0])):
        return 0, 0
    if period is None or not period[0]:
        return (2, -year) if whole_year else (1 if period is None else 3, -target.index)
    months_ahead = 12 * (year - period[0]) + month - period[1]
    return (2 if whole_year and 0 <= months_ahead < 12 else 3), abs(months_ahead)


def _naming_fields(columns: Sequence[RagColumn], rows: int) -> Fields:
    """The title, reference and group columns."""
    texts = [c for c in columns if c.is_text and c.role != "ref"]
    refs = [c for c in columns if c.role == "ref" and c.texts]
    title = _title_column(texts, rows) or next((c for c in refs if c.is_text), None)  # "Phase 1"
    if title is None:
        return {}
    ref = max((c for c in refs if c is not title), key=lambda c: len({*c.texts}), default=None)
    return _indexes({"title": title, "ref": ref, "group": _group_column(texts, title, rows)})


def _fallback_title(columns: Sequence[RagColumn], status: RagColumn) -> Fields:
    """Where no header suggests a title, the first column of words, which may be the coloured one."""
    if not status.lights and not status.is_declared:
        return {}
    names = [c for c in columns if c.is_text and not c.holds_ratings and c.role != "direction"]
    names += [c for c in columns if c.role == "ref" and c.texts and not c.is_numeric]  # "H1"
    if status.is_declared:
        names = [c for c in (*names, *columns) if c.texts and c is not status]
    return {"title": names[0].index} if names else {}


def _title_column(texts: Sequence[RagColumn], rows: int) -> RagColumn | None:
    title = min(texts, key=lambda c: _title_rank(c, rows), default=None)
    if title is not None and _describes(title, texts[0], texts) and not _repeats(texts[0], rows):
        title = texts[0]
    return title if title is not None and _title_rank(title, rows)[0] < UNSUITABLE else None


def _group_column(texts: Sequence[RagColumn], title: RagColumn, rows: int) -> RagColumn | None:
    """A column that is headed as a group, or else one before the title whose values repeat."""
    headed = (c for c in texts if c.role == "group" and c is not title)
    repeating = (c for c in texts if c.index < title.index and c.role in ("title", None) and _repeats(c, rows))
    return next(headed, None) or next(repeating, None)


def _indexes(columns: dict[ColumnRole, RagColumn | None]) -> Fields:
    return {role: column.index for role, column in columns.items() if column is not None}


def _describes(column: RagColumn, first: RagColumn, texts: Sequence[RagColumn]) -> bool:
    """Whether a column headed "Risks" or "Actions" only says more about what the first text column names.

    It does if it comes well after that column, or if its cells are lists.
    """
    if first is column or first.index > 1 or first.role not in (None, "group"):
        return False
    listed = sum(sum(block.kind == "list_item" for block in cell.blocks) > 1 for cell in column.cells)
    between = [c for c in texts if first.index < c.index < column.index and c.role != "group"]
    return 2 * listed > len(column.cells) or len(between) > 1


def _title_rank(column: RagColumn, rows: int) -> tuple[int, int]:
    """Sort key of text columns, best title first: one that names the measure, action or risk, and does not repeat."""
    repeats = _repeats(column, rows)
    if column.role == "title":
        if all(map(RANK.fullmatch, column.texts)):
            return UNSUITABLE, 0
        return (4 if repeats else 0), column.index
    if column.role is None:
        if all(is_person_name(text) for text in column.texts[:3]) and column.index > 1:
            return 6, column.index
        return (7 if repeats else 1 if column.index < 2 else 3), column.index
    if column.role == "group":
        return (8 if repeats else 2), -column.index if column.index < 3 else column.index
    if column.role == "commentary" and column.index < 2:  # "Saving narrative"
        return 5, column.index
    return UNSUITABLE, 0


def _repeats(column: RagColumn, rows: int) -> bool:
    """Whether a column groups the rows: its values recur, or are printed only on the first row of each group."""
    return len({*column.texts}) <= REPEATING * rows


def _other_fields(columns: Sequence[RagColumn]) -> Fields:
    """The direction, due date, lead, partners and commentary columns."""
    chosen: dict[ColumnRole, RagColumn | None] = {}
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
    texts = [c for c in columns if c.is_text]
    remarks = [c for c in texts if c.role == "commentary"] or [c for c in texts if c.role is None and _has_sentences(c)]
    if dated := [c for c in remarks if c.period]:
        return latest(dated)[0]
    return max(remarks, key=lambda c: (not c.is_earlier, sum(map(len, c.texts))), default=None)


def _has_sentences(column: RagColumn) -> bool:
    return column.is_prose or 2 * sum(" " in text and text.endswith(".") for text in column.texts) > len(column.texts)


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


def period_columns(columns: Sequence[RagColumn], ratings: Sequence[RagColumn]) -> list[PeriodColumns]:
    """The periods that have a result or a status, in printed order; empty unless there are several."""
    periods: dict[object, PeriodColumns] = {}
    for column in columns:
        roles: list[ColumnRole] = ["status"] if column in ratings else []
        if column.role in ("actual", "previous", "target"):
            roles.append("target" if column.role == "target" else "actual")
        if column.period is not None and roles:
            period = periods.setdefault(column.period.key, PeriodColumns(column.period.label, {}))
            for role in roles:
                period.fields.setdefault(role, column.index)
    reported = [period for period in periods.values() if period.fields.keys() & {"actual", "status"}]
    return reported if len(reported) > 1 else []
