"""Which columns of a table hold its RAG status.

The cells are the evidence: a column that is red, amber or green row by row is rated under any header. Headers choose
between several rated columns, and `objections` has the reasons against the one that is chosen.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from itertools import combinations, pairwise

from agendaparse.extractors.common.printed_tables import BodyRow
from agendaparse.extractors.rag_tables.cells import arrow_in
from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.objections import Objection, is_heat_map, objection_to
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import GRADES, is_pale
from agendaparse.grammar.tables.columns import names_rag
from agendaparse.grammar.tables.status import read_direction, read_status
from agendaparse.grammar.text import folded_words
from agendaparse.grammar.values import parse_int

UNCONTROLLED = regex.compile(
    r"""(?ix)
      \b(?:inherent|gross|initial|original|raw|unmitigated|uncontrolled|untreated)\b    # Gross score
    | \b(?:before|pre|without|no)[ -](?:control|mitigat|treatment|action)               # Score before controls"""
)
_CONTROLLED = regex.compile(
    r"""(?ix)
      \b(?:residual|net|mitigated|controlled|revised)\b                                 # Net risk
    | \b(?:after|post|with)[ -](?:control|mitigat|treatment|action)                     # Score after controls"""
)
_FACTOR = regex.compile(
    r"""(?ix)
      \b(?:likelihood|impact|probability|severity|consequence|priority|data\ quality)\b # Impact score
    | (?:^|\ )[LIP]$                                                                    # Residual L"""
)
_PRODUCT = regex.compile(r"\b(?:total|overall|x)\b|×", regex.I)
_FUTURE = regex.compile(r"\b(?:forecast|projected|predicted|expected|future|anticipated|appetite)\b", regex.I)
_OVERALL = regex.compile(r"\boverall\b|\btotal(?:$| (?:risk|score|rating|rag))", regex.I)
_CURRENT = regex.compile(r"\b(?:current|latest|now|this)\b", regex.I)
_UNQUALIFIED = regex.compile(r"(?:b?rag ?)?(?:status|rating)|b?rag", regex.I)
_CONTROLS = regex.compile(r"\b(?:mitigat|control|counter ?measure)", regex.I)
_PROPOSED = regex.compile(r"\b(?:proposed|planned|further|additional) (?:mitigat|control|action)", regex.I)
_RATING = regex.compile(r"\b(?:status|statws|rating|score)\b", regex.I)
_ASSESSMENT = regex.compile(
    r"\b(?:risk|progress|performance|assessment|assurance|deliver\w+|confidence|outcome|outlook)\b", regex.I
)

# Shares of the rows that must show a status.
HEADED_RAG = 0.15  # in a column headed "RAG"; the rest may be indicators without a target
HEADED = 0.4  # in another status column, or in results
COLOURED = 0.5  # in any column that has several of red, amber and green
UNHEADED = 0.8  # in any other column

MIN_ASPECTS = 3  # rated columns; of two, one may be the status under a header that is not understood
SCORE_COLUMNS = 3  # under one header: likelihood, impact and their product


def status_columns(columns: Sequence[RagColumn], rows: Sequence[BodyRow]) -> list[RagColumn] | Objection:
    """The status columns, one for each period, or the reason why the table has none."""
    if declared := [c for c in columns if c.is_declared]:
        return [*declared, *_previous_ratings(declared, columns, len(rows))]
    rated = _rated_columns(columns, len(rows))
    if not rated:
        return Objection.NO_COLUMN
    if _are_whole_rows(rated, columns):
        rated = [c for c in rated if c.is_text][:1] or rated  # whole rows are coloured, so the name stands for them
    if is_heat_map(rated, columns):
        return Objection.HEAT_MAP
    chosen = (
        _one_rating(_preferred(rated, columns))
        or [c for c in rated if _UNQUALIFIED.fullmatch(c.header) and c.lights][-1:]
    )
    if not chosen:
        are_adjacent = any(right.index == left.index + 1 for left, right in pairwise(rated))
        return Objection.ASPECTS if len(rated) >= MIN_ASPECTS and are_adjacent else Objection.RIVAL_COLUMNS
    if _is_secondary(chosen[0]) and any(names_rag(c.header) and not _is_secondary(c) for c in columns):
        return Objection.NO_COLUMN  # the status itself is blank or could not be read
    return objection_to(chosen, columns, rows) or [*chosen, *_previous_ratings(chosen, columns, len(rows))]


def _rated_columns(columns: Sequence[RagColumn], rows: int) -> list[RagColumn]:
    """The columns that rate their rows by colours or by words. Failing those, one that calls every row complete."""
    roles = {c.role for c in columns}
    scorecard = "target" in roles and any(c.is_result for c in columns)
    rated = [
        c
        for c in columns
        if _is_headed_rating(c, rows) or _is_coloured(c, rows, roles) or _is_worded(c, rows, scorecard=scorecard)
    ]
    if any(c.variety > 1 for c in rated):  # another period or aspect may happen to be all in one colour
        return [c for c in columns if c in rated or _is_rated_like(c, rated)]
    return rated or [c for c in columns if _is_all_complete(c, rows)]


def _are_whole_rows(rated: Sequence[RagColumn], columns: Sequence[RagColumn]) -> bool:
    """Whether every column has the same colours, and none states a rating."""
    if any(c.role == "status" or any(reading.raw for reading in c.grades) for c in rated):
        return False
    return all(c in rated and c.lights == rated[0].lights for c in columns if c.texts)


def _is_headed_rating(column: RagColumn, rows: int) -> bool:
    """Whether a column headed as a status grades its rows, or at least distinguishes complete ones from others."""
    share = HEADED_RAG if names_rag(column.header) else HEADED
    if column.role not in ("status", "previous_status") or len(column.readings) < share * rows:
        return False
    return bool(column.grades) or len({reading.status for reading in column.readings} - {None, "grey"}) > 1


def _is_coloured(column: RagColumn, rows: int, roles: Collection[str | None]) -> bool:
    """Whether a column is red, amber or green row by row. A single colour may only make the column stand out."""
    if not column.lights or _shows_directions(column):
        return False
    shown = len(column.lights) + sum(one.status not in (None, *GRADES) for one in column.readings)
    if len({*column.lights}) > 1:
        return shown >= (HEADED if column.is_result else COLOURED) * rows
    is_strong = not all(cell.fill is not None and is_pale(cell.fill) and not cell.drawings for cell in column.cells)
    if "target" in roles and column.is_result and column.is_numeric:
        return is_strong and column.lights[0] != "amber" and len(column.lights) >= HEADED * rows
    is_one_verdict = column.is_text and len({*column.texts}) == 1 < len(column.texts)
    if shown < UNHEADED * rows or not (column.holds_ratings or is_one_verdict):
        return False
    is_supported = "title" in roles or (rows > 1 and not column.is_numeric)
    return (is_strong and column.index > 0 and is_supported) or any(reading.raw for reading in column.grades)


def _shows_directions(column: RagColumn) -> bool:
    """Whether its cells are directions of travel, and their colours only repeat them."""
    shown = {(arrow_in(c) or read_direction(c.text), one.status) for c in column.cells if (one := column.read(c))}
    directions = {direction for direction, _ in shown}
    return (
        None not in directions
        and not column.is_numeric
        and (column.role == "direction" or len(shown) == len(directions))
    )


def _is_worded(column: RagColumn, rows: int, *, scorecard: bool) -> bool:
    """Whether words or symbols rate the rows without a status header. "On track" needs less support than "Green"."""
    if column.is_result:
        is_stated = column.variety > 1 and (scorecard or all(one.source != "colour" for one in column.grades))
        return len(column.readings) >= HEADED * rows and (is_stated or any(one.named for one in column.grades))
    may_be_rated = column.role in (None, "commentary", "group") or (column.role == "title" and column.index > 0)
    if not may_be_rated or not _states_statuses(column, UNHEADED * rows) or not column.grades:
        return False
    assessed = scorecard or _ASSESSMENT.search(column.header) is not None
    phrases = all(reading.named and not _names_colour(reading.raw) for reading in column.grades)
    if column.variety == 1:
        return phrases and assessed
    return (phrases or assessed or column.variety < len(column.grades)) and not _shows_directions(column)


def _states_statuses(column: RagColumn, count: float) -> bool:
    """Whether so many cells show a status by words or a symbol. A single letter is too weak."""
    possible = len(column.cells)  # the cells that show a status or have not been read yet
    for cell in column.cells:
        one = column.read(cell)
        possible -= not (one and (one.named or one.source == "icon"))
        if possible < count:  # most columns fail within a few cells
            return False
    return True


def _names_colour(text: str | None) -> bool:
    word = read_status(text or "", leading=False)
    return word is not None and word.strength == "colour"


def _is_rated_like(column: RagColumn, rated: Sequence[RagColumn]) -> bool:
    """Whether a column of the same kind as the rated ones has grades, in their fills or in strong ones."""
    alike = [other for other in rated if other.is_result == column.is_result]
    if not alike or not (
        column.grades if column.is_result else 2 * len(column.lights) > len(alike[0].grades) and not column.texts
    ):
        return False
    fills = {cell.fill for other in alike for cell in other.cells}
    return any(
        c.fill is None or c.fill in fills or not is_pale(c.fill) for c in column.cells
    ) and not _shows_directions(column)


def _is_all_complete(column: RagColumn, rows: int) -> bool:
    if column.role != "status" and not _ASSESSMENT.search(column.header):
        return False
    return sum(reading.status == "complete" and not reading.rest for reading in column.readings) == rows


def _is_secondary(column: RagColumn) -> bool:
    """Whether a column's header calls it an earlier rating, a target, a trend or a factor of a score."""
    if column.role in ("previous", "previous_status", "direction", "tolerance"):
        return True
    is_target = column.role == "target" and not (column.holds_ratings and "target" in folded_words(column.header)[1:])
    return is_target or (_FACTOR.search(column.header) is not None and not _PRODUCT.search(column.header))


def _preferred(rated: list[RagColumn], columns: Sequence[RagColumn]) -> list[RagColumn]:
    """Narrow rated columns down to the overall rating that stands now. A test that would leave none is skipped."""
    has_target = any(c.role == "target" for c in columns)

    def is_current(column: RagColumn) -> bool:
        return _CURRENT.search(column.header) is not None and (
            column.role is not None or column.is_numeric or not _is_among_aspects(column, rated)
        )

    def follows(header: regex.Pattern[str], column: RagColumn) -> bool:
        return any(header.search(c.header) for c in columns[rated[0].index : column.index] if c not in rated)

    exclusions: tuple[Callable[[RagColumn], object], ...] = (
        lambda c: any(_is_product(score, columns) and 0 < score.index - c.index < SCORE_COLUMNS for score in rated),
        _is_secondary,
        lambda c: UNCONTROLLED.search(c.header),
        lambda c: follows(_PROPOSED, c) and c.role == rated[0].role and not is_current(c),
        lambda c: c.role != "status" and c.is_text and not c.holds_ratings and (c.is_prose or c.role == "title"),
        lambda c: _FUTURE.search(c.header) and (c.role != "status" or sum(o.role == "status" for o in rated) > 1),
    )
    preferences: tuple[Callable[[RagColumn], object], ...] = (
        lambda c: _OVERALL.search(c.header) and not (c.is_result and c.is_numeric),
        lambda c: names_rag(c.header),
        lambda c: _CONTROLLED.search(c.header) and c.holds_ratings and not any(map(is_current, rated)),
        lambda c: c.role == "status" and c.grades and (_RATING.search(c.header) or not _is_among_aspects(c, rated)),
        is_current,
        lambda c: has_target and c.is_result,
        lambda c: c.role == "status" and not c.lights,
        lambda c: c.lights,
        lambda c: follows(_CONTROLS, c),
    )
    for is_excluded in exclusions:
        rated = [c for c in rated if not is_excluded(c)] or rated
    chosen = rated
    for is_preferred in preferences:
        chosen = [c for c in chosen if is_preferred(c)] or chosen
    return [c for c in rated if c in chosen or _is_other_period(c, chosen)]


def _is_product(column: RagColumn, columns: Sequence[RagColumn]) -> bool:
    """Whether a column's numbers are those of the two before it multiplied, as a risk's score is."""
    if column.index < SCORE_COLUMNS - 1 or not column.is_numeric:
        return False
    numbers = (map(parse_int, c.texts) for c in columns[column.index - 2 : column.index + 1])
    return 2 * sum(bool(a and b and a * b == score) for a, b, score in zip(*numbers, strict=False)) > len(column.texts)


def _is_among_aspects(column: RagColumn, rated: Sequence[RagColumn]) -> bool:
    """Whether a header such as "Health" or "Deliverability" is just one of several subjects."""
    return sum(c is not column and c.role != "status" and not c.is_result for c in rated) >= MIN_ASPECTS - 1


def _is_other_period(column: RagColumn, chosen: Sequence[RagColumn]) -> bool:
    """Whether a column gives the chosen rating for another period: "Q1 RAG" beside "Current RAG", or a later result."""
    periods = [c.period.key for c in chosen if c.period]
    is_alike = column.role == "status" or not column.is_numeric or chosen[0].role != "status"
    if is_alike and (column.is_earlier or (column.period and not periods)):
        return True
    return len(periods) == len(chosen) and column.is_result and bool(column.period and column.period.key > max(periods))


def _one_rating(columns: list[RagColumn]) -> list[RagColumn]:
    """The columns if they are one rating, perhaps for several periods; empty if they rate different things."""
    current = [c for c in columns if not c.is_earlier]
    if len(current) < 2 or all(c.is_result for c in current):
        return columns
    headed = all(c.role == "status" for c in current)
    if len({(c.header, c.period) for c in current}) == 1 and current[0].header:
        # A score follows its factors, and the score after controls follows the one before.
        return current[-1:] if headed or len(current) <= SCORE_COLUMNS else []
    if all(one.agrees_with(current[0]) and not one.period for one in current) and current[0].variety > 1:
        return columns if headed else [min(current, key=lambda c: (not c.holds_ratings, c.role is not None))]
    return [] if any(_rate_different_things(*pair) for pair in combinations(current, 2)) else columns


def _rate_different_things(one: RagColumn, other: RagColumn) -> bool:
    """Whether two columns are aspects ("Time RAG", "Cost RAG"), and not periods or two forms of one rating."""
    if one.period != other.period:
        return not all(c.period or c.role == "status" or c.is_result or _CURRENT.search(c.header) for c in (one, other))
    if one.role != "status" or other.role != "status":
        return True
    words, others = {*folded_words(one.header)}, {*folded_words(other.header)}
    is_parallel = bool(words & others and words - others and others - words)
    return is_parallel and one.is_numeric == other.is_numeric and not (one.is_cumulative or other.is_cumulative)


def _previous_ratings(chosen: Sequence[RagColumn], columns: Sequence[RagColumn], rows: int) -> list[RagColumn]:
    """The other columns headed "Previous RAG", or else those headed "Previous" that have only fills."""
    others = [c for c in columns if c not in chosen]
    headed = [c for c in others if c.role == "previous_status" and _is_headed_rating(c, rows)]
    return headed or [c for c in others if c.role == "previous" and not c.texts and c.grades]
