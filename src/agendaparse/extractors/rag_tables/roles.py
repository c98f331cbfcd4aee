"""The role of each column of a RAG table. A header suggests one, and the cells confirm, replace or supply it."""

from collections.abc import Sequence
from itertools import dropwhile
from math import inf

from agendaparse.extractors.rag_tables.cells import arrow_in
from agendaparse.extractors.rag_tables.columns import RANK, RagColumn, is_value
from agendaparse.extractors.rag_tables.compound import header_parts
from agendaparse.extractors.rag_tables.status_choice import UNCONTROLLED
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import ColumnRole, column_role, names_indicators
from agendaparse.grammar.tables.indicator_values import is_quantity, is_sentence, states_progress
from agendaparse.grammar.tables.periods import is_time
from agendaparse.grammar.tables.rated_lists import REFERENCE
from agendaparse.grammar.tables.status import GRADE_NAME, has_words, read_direction, read_status
from agendaparse.grammar.values import has_digits

_TARGET_SYNONYM = regex.compile(
    r"""(?:\S+\ ){0,2}
        (?: plan(?:ned)? | goal | aim | expected | expectation  # "Planned", "Year end goal"
          | standard | profiled? | ambition | sla )             # "Service standard"
    """,
    regex.IX,
)
_NOT_A_RESULT = regex.compile(
    rf"""(?ix)
      forecast | project | estimat | expect | anticip         # "Projected outturn"
    | varian | shortfall | gap | remain | outstanding         # "Variance"
    | budget | cost | weight | risk | like | impact           # "Likelihood"
    | average | national | england | scotland | wales         # a comparator
    | \b(?:{GRADE_NAME})\b                                    # the part of an amount that has one status
    | start | \bbase | \bnote | \bpage | \bref                # "Starting point", "Page no" """
)
_PART_SCORE = regex.compile(r"\b(?:likelihood|impact|probability|severity)\b", regex.I)
_RATE = regex.compile(r"%|\d\.\d")  # as opposed to a score
_NO_RESULT = regex.compile(r"(?i)^not? |\b(?:data|annual(?:ly)?|indicator|measure)\b")  # "Not due", "Awaiting data"
_BARE_DATE = regex.compile(r"(?:date|dyddiad)\W*", regex.I)

MIN_BARE_FIGURES = 2  # cells in a column of results that also has notes
BARE_FIGURES = 1 / 3  # the same, as a share of its texts

COLOURED_FIELDS = ("ref", "title", "due", "commentary")
"""The fields whose cells may also show the status, by their colour."""


def correct_roles(columns: Sequence[RagColumn], ratings: Sequence[RagColumn], status: RagColumn) -> None:
    """Set each column's role from its own cells, and then those of result and target from each other's."""
    has_figures = _reports_results(columns)
    for column in columns:
        is_commentary = column.role == "period" and _holds_statements(column, has_figures=has_figures)
        if column in ratings and not _is_coloured_field(column):
            is_result = column.is_result or "actual" in column.header.lower()  # "Actual and RAG"
            column.role = "actual" if is_result and column.number_count else "status"
            if is_commentary and column.role == "actual" and column is not status:  # "On track", "40% complete"
                column.role = column.declared_role or "commentary"
        elif column.role == "status" and column.lights and status.is_numeric:
            column.role = "other"  # another score
        elif is_commentary:
            column.role = column.declared_role or "commentary"
        elif column.texts or column.holds_arrows:
            column.role = column.declared_role or _role_by_content(column)
    _pair_result_and_target(columns, status)


def _is_coloured_field(column: RagColumn) -> bool:
    """Whether the texts of a status column are references, names, dates or comments, and not words for ratings."""
    if column.role not in COLOURED_FIELDS or column.is_declared:
        return False
    has_own_texts = not column.holds_ratings and len({*column.texts}) > column.variety
    return column.role == "ref" or (has_own_texts and (column.role != "commentary" or column.is_prose))


def _role_by_content(column: RagColumn) -> ColumnRole | None:
    """The header's role, unless the cells contradict it."""
    if _holds_directions(column):
        return "direction"
    parts = [column_role(part) for part in header_parts(column.header)]  # of cells that could not be split
    if (parts[:1] == ["title"] or parts[:2] == ["ref", "title"]) and column.is_text:
        return "title"
    if {"lead", "due"} <= {*parts}:
        if column.holds_times:
            return "due"
        return "other" if column.mostly(has_digits) else "lead"
    if column.header.lower() == "required by" and not (column.holds_times or any(map(has_digits, column.texts))):
        return "other"  # who asked for it
    if column.role == "due":
        is_other = _BARE_DATE.fullmatch(column.header) or column.mostly(lambda text: text.endswith("%"))
        if is_other:
            return "other"
        return "lead" if column.header.lower() == "by" and column.holds_people else "due"
    if column.role in ("lead", "actual", "period", "previous", "status") and column.holds_times:
        return "other"
    return _value_role(column)


def _holds_directions(column: RagColumn) -> bool:
    """Whether a column has directions of travel. Under an unknown header, arrows may only show which way is good."""
    if column.is_numeric:
        return False
    if column.holds_arrows:
        return column.role in ("direction", "previous", "previous_status", "period", "actual")
    if column.is_prose:
        return False
    are_named = column.mostly(lambda text: read_direction(text.removeprefix("Not "), of_risk=True))
    return are_named and any(map(read_direction, column.texts))


def _value_role(column: RagColumn) -> ColumnRole | None:
    """Correct the role of a column that is headed as a period, a result, a status or a direction."""
    if column.role == "actual" and column.index == 0 and not column.is_numeric and column.mostly(REFERENCE.fullmatch):
        return "other"  # codes under a header such as "Performance" that spans the table
    if column.role in ("period", "actual"):  # "Quarter 2" heads numbers or commentary
        may_be_comment = column.role == "period" or not column.number_count  # "Latest position"
        is_comment = column.is_prose or (may_be_comment and _holds_comments(column))
        if is_comment and not _has_bare_figures(column):
            return "commentary"
        return "actual" if column.number_count else "other"
    if column.role == "status" and column.number_count:  # "Score"
        return "other" if UNCONTROLLED.search(column.header) or _PART_SCORE.search(column.header) else "actual"
    if column.role == "direction" and column.is_numeric and not any(map(arrow_in, column.cells)):
        return "previous" if column.period else "other"  # the number beside the arrow, under "DoT against Q1"
    return column.role


def _reports_results(columns: Sequence[RagColumn]) -> bool:
    """Whether a table measures something. It has plain figures, or any figures for two periods or for indicators."""
    if any(map(_holds_plain_figures, columns)):
        return True
    periods = sum(column.role == "period" and any(map(_is_result, column.texts)) for column in columns)
    return periods > 1 or (periods == 1 and any(names_indicators(column.header) for column in columns))


def _is_result(text: str) -> bool:
    """Whether a cell is a figure with at most a few words: "97% collected", but not "40 are in place"."""
    return is_value(text) and not is_sentence(text)


def _holds_plain_figures(column: RagColumn) -> bool:
    """Whether a column has numeric targets, or the results of a period, to compare other periods with."""
    if column.role not in ("target", "period") or not column.is_numeric or column.holds_times or column.is_text:
        return False
    return column.role == "target" or not _holds_statements(column, has_figures=False)


def _holds_statements(column: RagColumn, *, has_figures: bool) -> bool:
    """Whether a period's column is commentary although its cells may start with figures: "40 are in place".

    Beside other figures, it must be mostly sentences. Elsewhere "34 trained" is a comment too, and half are enough.
    """
    if _has_bare_figures(column):
        return False
    if has_figures:
        return column.mostly(is_sentence)
    statements = [text for text in column.texts if is_sentence(text) or states_progress(text) or is_remark(text)]
    figures = column.number_count - sum(map(is_value, statements))
    return len(statements) >= max(figures, 1) and not column.holds_times and not _holds_directions(column)


def _has_bare_figures(column: RagColumn) -> bool:
    """Whether several cells of a period are only a figure, so that the others are notes: "88%", "Counted in May"."""
    if column.role != "period":
        return False
    count = sum(is_quantity(text) and not is_time(text) for text in column.texts)
    return count >= max(MIN_BARE_FIGURES, BARE_FIGURES * len(column.texts))


def is_remark(text: str) -> bool:
    """Whether a few words say more than a colour, or than that there is no result: "Delayed by high water", "Done"."""
    if is_value(text) or _NO_RESULT.search(text):
        return False
    if status := read_status(text, leading=False):
        return status.strength == "word" and status.status != "grey"
    return " " in text and has_words(text) and not RANK.fullmatch(text)


def _holds_comments(column: RagColumn) -> bool:
    """Whether a column has remarks, however short, as opposed to results, ratings or one placeholder: "Not due"."""
    if not column.is_text or column.holds_ratings:
        return False
    return len({text for text in column.texts if text[:1].isalpha()}) > column.number_count


def _pair_result_and_target(columns: Sequence[RagColumn], status: RagColumn) -> None:
    """Find a result or a target that no header names, and drop results that are in other units than the target."""
    targets = _targets(columns, status)
    results = [c for c in columns if c.role == "actual"]
    results += _unnamed_result([c for c in _figures(columns) if c not in targets], results, targets, status)
    has_match = any(c.resembles(target) for c in results if not c.is_earlier for target in targets)
    for column in results:
        is_certain = column is status or column.period or column.declared_role or not column.is_numeric
        column.role = "actual" if is_certain or not has_match or _has_units_of(column, targets) else "other"
    if results:
        for column in targets:
            column.role = "target"


def _targets(columns: Sequence[RagColumn], status: RagColumn) -> list[RagColumn]:
    """The columns that are headed as targets, or else the figures under a header such as "Plan"."""
    headed = [c for c in columns if c.role == "target" and c.texts]
    return headed or [c for c in _figures(columns) if c is not status and _TARGET_SYNONYM.fullmatch(c.header)]


def _unnamed_result(
    figures: Sequence[RagColumn], results: Sequence[RagColumn], targets: Sequence[RagColumn], status: RagColumn
) -> list[RagColumn]:
    """The figures that carry the colour or, unless a headed result has the target's units, the last ones like it."""
    is_measure = any(map(status.resembles, targets)) if targets else status.mostly(_RATE.search)
    if is_measure and status in figures and _is_unnamed(status, column_role(status.header)):
        is_headed = any(c.texts == status.texts or (not c.period and _has_units_of(c, targets)) for c in results)
        return [] if is_headed else [status]
    if any(_has_units_of(c, targets) for c in results if not c.is_earlier):
        return []
    unnamed = [c for c in figures if _is_unnamed(c, c.role) and _has_units_of(c, targets)]
    return [c for c in unnamed if any(map(c.resembles, targets)) or (len(figures) == 1 and c.role != "ref")][-1:]


def _has_units_of(column: RagColumn, targets: Sequence[RagColumn]) -> bool:
    return any(column.resembles(target, ratio=inf) for target in targets)


def _figures(columns: Sequence[RagColumn]) -> list[RagColumn]:
    """The columns of numbers that are not years. Those before the first words only number the rows."""
    return [c for c in dropwhile(lambda c: not c.is_text, columns) if c.is_numeric and not c.holds_times]


def _is_unnamed(column: RagColumn, role: ColumnRole | None) -> bool:
    """Whether the header of a column of figures, which has this role, leaves open what they are."""
    if column.role == "commentary" and column.period:  # its cells have shown that they are comments
        return False
    is_open = role in (None, "commentary", "title", "group", "ref")
    is_earlier = column.is_earlier or UNCONTROLLED.search(column.header)
    return is_open and not (is_earlier or column.declared_role or _NOT_A_RESULT.search(column.header))


def unnamed_figures(columns: Sequence[RagColumn], like: RagColumn) -> list[RagColumn]:
    """The columns of unexplained figures that have the units and size of another's."""
    return [c for c in _figures(columns) if _is_unnamed(c, c.role) and c.resembles(like)]
