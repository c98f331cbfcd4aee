"""Choose the status among a table's rated columns.

`evidence` finds those columns, their headers choose between them here, and `objections` has the reasons against.
"""

from collections.abc import Callable, Iterable, Sequence
from itertools import combinations, pairwise, starmap
from typing import NamedTuple

from agendaparse.extractors.common.printed_tables import BodyRow
from agendaparse.extractors.rag_tables.columns import RANK, RagColumn, in_sequence, latest
from agendaparse.extractors.rag_tables.dashboards import (
    RISK,
    compares_options,
    dashboard_aspects,
    lists_indicators,
    lists_projects,
    lists_risks,
    matrix_columns,
    sums_up,
)
from agendaparse.extractors.rag_tables.evidence import is_headed_rating, rated_columns
from agendaparse.extractors.rag_tables.objections import (
    Objection,
    has_band_columns,
    is_checklist,
    is_heat_map,
    objection_to,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.listed import IGNORED_COLUMNS
from agendaparse.grammar.tables.card_labels import GENERAL_ASPECTS, aspect_named, labels_status
from agendaparse.grammar.tables.columns import names_rag
from agendaparse.grammar.tables.status import rag_grade
from agendaparse.grammar.text import folded_words
from agendaparse.grammar.values import parse_int
from agendaparse.limits import MAX_RATED_COLUMNS

UNCONTROLLED = regex.compile(
    r"""(?ix)
      \b(?:inherent|gross|initial|original|raw|unmitigated|uncontrolled|untreated)\b    # Gross score
    | \b(?:before|pre|without|no)[ -](?:control|mitigat|treatment|action)               # Score before controls
    | ^before\b"""
)
_CONTROLLED = regex.compile(
    r"""(?ix)
      \b(?:residual|net|mitigated|controlled|revised)\b                                 # Net risk
    | \b(?:after|post|with)[ -](?:control|mitigat|treatment|action)                     # Score after controls
    | ^after\b"""
)
_FACTOR = regex.compile(
    r"""(?ix)
      \b(?:likelihood|impact|probability|severity|consequence|priority|data\ quality)\b # Impact score
    | (?:^|\ )[LIP]$                                                                    # Residual L"""
)
_PRIORITY = regex.compile(r"\b(?:priority|importance|urgency)\b", regex.I)
_NO_ASPECT = regex.compile(rf"{_PRIORITY.pattern}|\bdata quality\b", regex.I)
_PRODUCT = regex.compile(r"\b(?:total|overall|x)\b|×", regex.I)
_FUTURE = regex.compile(r"\b(?:forecast|projected|predicted|expected|future|anticipated|appetite)\b", regex.I)
_OVERALL = regex.compile(r"\boverall\b|\btotal(?:$| (?:risk|score|rating|rag))", regex.I)
_CURRENT = regex.compile(r"\b(?:current|latest|now|this)\b", regex.I)
_UNQUALIFIED = regex.compile(r"(?:b?rag ?)?(?:status|rating)|b?rag", regex.I)
_CONTROLS = regex.compile(r"\b(?:mitigat|control|counter ?measure)", regex.I)
_PROPOSED = regex.compile(r"\b(?:proposed|planned|further|additional) (?:mitigat|control|action)", regex.I)
_RATING = regex.compile(r"\b(?:status|statws|rating|score)\b", regex.I)

MIN_ASPECTS = 3  # rated columns; of two, one may be the status under a header that is not understood
SCORE_COLUMNS = 3  # under one header: likelihood, impact and their product


class Dashboard(NamedTuple):
    """The rated columns of a table that has no overall status."""

    aspects: list[RagColumn]


def status_columns(columns: Sequence[RagColumn], rows: Sequence[BodyRow]) -> list[RagColumn] | Dashboard | Objection:
    """The status columns, one for each period; or the aspects of a dashboard; or the reason why a table has neither."""
    if declared := [c for c in columns if c.is_declared]:
        return [*declared, *_previous_ratings(declared, columns, len(rows))]
    allowed = [c for c in columns if c.header not in IGNORED_COLUMNS]
    rated = _with_residual_ratings(rated_columns(allowed, len(rows)), allowed)
    rated = _without_priorities(rated, allowed, len(rows))
    if aspects := dashboard_aspects([c for c in allowed if not _NO_ASPECT.search(c.header)], rated):
        rated = _overall_ratings(aspects, rated, allowed)
        if all(map(_is_secondary, rated)):
            return _dashboard(aspects, allowed)
    if is_heat_map(rated, columns):
        return Objection.HEAT_MAP
    if len(rated) > MAX_RATED_COLUMNS:  # the choice compares them in pairs
        return Objection.RIVAL_COLUMNS
    if rated and has_band_columns(rated, columns):
        return Objection.CRITERIA
    chosen = _one_rating(_preferred(rated, columns)) or list(filter(_is_unqualified, rated))[-1:]
    if not aspects and _is_matrix(chosen, allowed):
        may_have_status = lists_projects(columns) or lists_indicators(columns) or lists_risks(columns)
        return Objection.RIVAL_COLUMNS if may_have_status else Objection.MATRIX
    if not chosen:
        return _why_none_is_chosen(rated, columns)
    if _is_secondary(chosen[0]) and any(names_rag(c.header) and not _is_secondary(c) for c in allowed):
        return Objection.NO_COLUMN  # the status itself is blank or could not be read
    return objection_to(chosen, columns, rows) or [*chosen, *_previous_ratings(chosen, allowed, len(rows))]


def _why_none_is_chosen(rated: Sequence[RagColumn], columns: Sequence[RagColumn]) -> Objection:
    """The objection to a table without a status. One of projects may be a dashboard with unknown headers."""
    if not rated:
        return Objection.NO_COLUMN
    are_adjacent = any(right.index == left.index + 1 for left, right in pairwise(rated))
    if len(rated) >= MIN_ASPECTS and are_adjacent and not lists_projects(columns):
        return Objection.ASPECTS
    return Objection.RIVAL_COLUMNS


def _overall_ratings(
    aspects: Sequence[RagColumn], rated: Sequence[RagColumn], columns: Sequence[RagColumn]
) -> list[RagColumn]:
    """The graded columns of a dashboard that may sum up its aspects."""
    graded = (c for c in columns if c in rated or c in aspects or (sums_up(c) and c.grades))
    return [c for c in graded if _is_overall(c, aspects)]


def _is_overall(column: RagColumn, aspects: Sequence[RagColumn]) -> bool:
    """Whether a rated column may sum up some aspects. "Delivery RAG" does so beside "Cost", but not "Cost RAG"."""
    aspect = aspect_named(column.header)
    if sums_up(column) or (aspect is None and _OVERALL.search(column.header)):
        return True
    if column not in aspects:
        if column.role == "commentary":
            return column.shows_colours
        return not column.header or column.role in ("status", "previous_status", "previous", "period", "title", "ref")
    return aspect in GENERAL_ASPECTS - {"risk", "risks"} and [c for c in aspects if c.role == "status"] == [column]


def _dashboard(aspects: Sequence[RagColumn], columns: Sequence[RagColumn]) -> Dashboard | Objection:
    """The present ratings among some aspects, unless they compare options or tick off features."""
    if compares_options(columns, aspects):
        return Objection.MATRIX
    if is_checklist(aspects[0], columns):
        return Objection.CHECKLIST
    current = [c for c in aspects if not c.is_earlier]
    if not current:
        return Objection.NO_COLUMN
    period = latest(current)[0].period
    return Dashboard([c for c in current if c.period in (None, period)])


def _is_matrix(chosen: Sequence[RagColumn], columns: Sequence[RagColumn]) -> bool:
    """Whether many subjects are scored, and the chosen column is only one of them."""
    if any(_is_headed_as_status(c) or _is_product(c, columns) for c in chosen):
        return False
    if len(chosen) > 1 and in_sequence(chosen):
        return False
    if lists_indicators(columns) and any(c.is_result or _OVERALL.search(c.header) for c in chosen):
        return False
    return bool(matrix_columns(list(filter(_may_be_subject, columns)), columns))


def _may_be_subject(column: RagColumn) -> bool:
    """Whether a column is neither a status, nor a result, nor a step towards the score of a risk."""
    if _is_headed_as_status(column) or column.is_result:
        return False
    return not (_is_secondary(column) or UNCONTROLLED.search(column.header))


def _is_headed_as_status(column: RagColumn) -> bool:
    """Whether a header names a rating or its period. "Health" may be a subject, and "Overall" may head statistics."""
    header = column.header
    if column.period or column.is_earlier or names_rag(header) or _RATING.search(header):
        return True
    if "assurance" in folded_words(header):  # an auditor's opinion
        return True
    if any(grade.is_graded_in_words and " " in (grade.raw or "") for grade in column.grades):  # "On track"
        return True
    if column.role == "commentary" and column.grades and column.shows_colours:  # "Update"
        return True
    is_named = labels_status(header) or _OVERALL.search(header) or aspect_named(header) == "progress"
    return bool(is_named) and (column.holds_ratings or not column.is_numeric)


def _is_unqualified(column: RagColumn) -> bool:
    """Whether a coloured column names no aspect: "RAG" beside "Cost RAG"."""
    return bool(_UNQUALIFIED.fullmatch(column.header) and column.lights)


def _with_residual_ratings(rated: list[RagColumn], columns: Sequence[RagColumn]) -> list[RagColumn]:
    """Beside a rating under "Inherent", the grades under "Residual" are one too, however little they show alone."""
    if not any(UNCONTROLLED.search(c.header) for c in rated):
        return rated
    residual = [c for c in columns if _CONTROLLED.search(c.header) and c.mostly(rag_grade)]
    return [c for c in columns if c in rated or c in residual]


def _without_priorities(rated: list[RagColumn], columns: Sequence[RagColumn], rows: int) -> list[RagColumn]:
    """Put a status in plain words in the place of a coloured priority."""
    priorities = _priorities(rated, columns)
    if not priorities:
        return rated
    worded = [c for c in columns if c not in priorities and _has_status_words(c, rows)]
    if not worded:
        return rated
    others = [c for c in rated if c not in priorities]
    return others or [c for c in worded if any(c.statuses)]


def _priorities(rated: Sequence[RagColumn], columns: Sequence[RagColumn]) -> list[RagColumn]:
    """The rated columns that are headed "Priority", or say "High" or "Low" of something other than a risk."""
    of_risks = any(RISK.search(c.header) and not c.holds_ratings for c in columns)
    levels = [c for c in rated if not of_risks and c.is_text and c.mostly(RANK.fullmatch) and not names_rag(c.header)]
    return [c for c in rated if c in levels or _PRIORITY.search(c.header)]


def _has_status_words(column: RagColumn, rows: int) -> bool:
    """Whether most rows have a short status such as "On track" in this column."""
    if column.role not in ("status", "commentary") or column.is_prose:
        return False
    return 2 * sum(reading.named for reading in column.readings) > rows


def _is_secondary(column: RagColumn) -> bool:
    """Whether a column's header calls it an earlier rating, a target, a trend or a factor of a score."""
    if column.role in ("previous", "previous_status", "direction", "tolerance"):
        return True
    is_target = column.role == "target" and not (column.holds_ratings and "target" in folded_words(column.header)[1:])
    return is_target or (_FACTOR.search(column.header) is not None and not _PRODUCT.search(column.header))


def _preferred(rated: list[RagColumn], columns: Sequence[RagColumn]) -> list[RagColumn]:
    """Narrow rated columns down to the overall rating that stands now, and its other periods."""
    rated = _without_supporting_columns(rated, columns)
    current = [c for c in rated if _is_current(c, rated)]
    has_target = any(c.role == "target" for c in columns)
    preferences: tuple[Callable[[RagColumn], object], ...] = (
        lambda c: _OVERALL.search(c.header) and not (c.is_result and c.is_numeric),  # a total of results is a sum
        lambda c: names_rag(c.header),
        lambda c: _CONTROLLED.search(c.header) and c.holds_ratings and not current,
        lambda c: c.role == "status" and c.grades and (_RATING.search(c.header) or not _is_among_aspects(c, rated)),
        lambda c: c in current,
        lambda c: has_target and c.is_result,
        lambda c: c.role == "status" and not c.lights,  # "Complete" and "Not started", beside other colours
        lambda c: c.lights,
        lambda c: _follows(_CONTROLS, c, rated, columns),
    )
    chosen = rated
    for is_preferred in preferences:
        chosen = [c for c in chosen if is_preferred(c)] or chosen
    return [c for c in rated if c in chosen or _is_other_period(c, chosen)]


def _without_supporting_columns(rated: list[RagColumn], columns: Sequence[RagColumn]) -> list[RagColumn]:
    """Leave out the columns that lead up to the rating or look beyond it. A step that would leave none is skipped."""

    def without(excluded: Iterable[RagColumn]) -> list[RagColumn]:
        return sorted({*rated} - {*excluded}, key=lambda c: c.index) or rated

    factors = (f for c in rated if _is_product(c, columns) for f in columns[c.index - 2 : c.index])
    rated = without(factors)
    rated = without(filter(_is_secondary, rated))
    rated = without(c for c in rated if UNCONTROLLED.search(c.header))
    rated = without(c for c in rated if _is_hoped_for(c, rated, columns))
    rated = without(filter(_is_coloured_text, rated))
    rated = without(_thresholds(rated))
    if any({"progress"} < {*folded_words(c.header)} for c in rated):
        # Beside "Progress RAG", "Outcome RAG" is the hope of success. "Progress" alone may be a comment.
        rated = without(c for c in rated if "outcome" in folded_words(c.header))
    headed = [c for c in rated if c.role == "status" or (_RATING.search(c.header) and _CURRENT.search(c.header))]
    return without(c for c in rated if _FUTURE.search(c.header) and headed != [c])


def _is_hoped_for(column: RagColumn, rated: Sequence[RagColumn], columns: Sequence[RagColumn]) -> bool:
    """Whether a column repeats the first rating after one such as "Further actions"."""
    if column.role != rated[0].role:
        return False
    return _follows(_PROPOSED, column, rated, columns) and not _is_current(column, rated)


def _is_coloured_text(column: RagColumn) -> bool:
    """Whether a rated column holds titles or comments."""
    is_wording = column.role == "title" or (column.role != "status" and column.is_prose)
    return is_wording and column.is_text and not column.holds_ratings


def _thresholds(rated: Sequence[RagColumn]) -> list[RagColumn]:
    """The columns of limits, each in a colour of its own: "90%" on green beside "80%" on red."""
    limits = [c for c in rated if c.role in (None, "other") and c.is_numeric and len({*c.lights}) == 1]
    return limits if len({c.lights[0] for c in limits}) > 1 else []


def _is_current(column: RagColumn, rated: Sequence[RagColumn]) -> bool:
    """Whether a column is headed as the present rating. "Current site" among other sites is an option."""
    is_option = column.role is None and not column.is_numeric and _is_among_aspects(column, rated)
    return _CURRENT.search(column.header) is not None and not is_option


def _follows(
    header: regex.Pattern[str], column: RagColumn, rated: Sequence[RagColumn], columns: Sequence[RagColumn]
) -> bool:
    """Whether an unrated column with such a header is between the first rated column and this one."""
    return any(header.search(c.header) and c not in rated for c in columns[rated[0].index : column.index])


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
    if column.role == "status" and column.period and column.period.key not in periods:
        return True
    return len(periods) == len(chosen) and column.is_result and bool(column.period and column.period.key > max(periods))


def _one_rating(columns: list[RagColumn]) -> list[RagColumn]:
    """The columns if they are one rating, perhaps for several periods; empty if they rate different things."""
    current = [c for c in columns if not c.is_earlier]
    if in_sequence(current):
        return columns
    if len(current) < 2 or all(c.is_result for c in current):
        subjects = {c.header for c in current if not (c.period or c.is_cumulative)}  # "East result", "West result"
        return columns if len(subjects) < MIN_ASPECTS else []
    headed = all(c.role == "status" for c in current)
    if len({(c.header, c.period) for c in current}) == 1 and current[0].header:
        # A score follows its factors, and the score after controls follows the one before.
        return current[-1:] if headed or len(current) <= SCORE_COLUMNS else []
    if _repeat_one_rating(current):
        return columns if headed else [min(current, key=lambda c: (not c.holds_ratings, c.role is not None))]
    return [] if any(starmap(_rate_different_things, combinations(current, 2))) else columns


def _repeat_one_rating(columns: Sequence[RagColumn]) -> bool:
    """Whether columns agree in every row, as a score and its colour do. Two that are all green may do so by chance."""
    first = columns[0]
    may_be_chance = first.variety == 1 and len({c.is_numeric for c in columns}) == 1
    return not may_be_chance and all(c.agrees_with(first) and not c.period for c in columns)


def _rate_different_things(column: RagColumn, other: RagColumn) -> bool:
    """Whether two columns are aspects ("Time RAG", "Cost RAG"), and not periods or two forms of one rating."""
    if column.period != other.period:
        return not all(
            c.period or c.role == "status" or c.is_result or _CURRENT.search(c.header) for c in (column, other)
        )
    if column.role != "status" or other.role != "status":
        return True
    words = {*folded_words(column.header)}
    others = {*folded_words(other.header)}
    is_parallel = bool(words & others and words - others and others - words)
    return is_parallel and column.is_numeric == other.is_numeric and not (column.is_cumulative or other.is_cumulative)


def _previous_ratings(chosen: Sequence[RagColumn], columns: Sequence[RagColumn], rows: int) -> list[RagColumn]:
    """The other columns headed "Previous RAG", or else those headed "Previous" that have only fills."""
    others = [c for c in columns if c not in chosen and c.role in ("previous", "previous_status")]
    others = [c for c in others if chosen[0].holds_arrows or not c.holds_arrows]
    headed = [c for c in others if c.role == "previous_status" and is_headed_rating(c, rows)]
    return headed or [c for c in others if c.role == "previous" and not c.texts and c.grades]
