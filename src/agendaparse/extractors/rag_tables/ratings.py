"""Which columns of a table hold RAG ratings.

A coloured column is a rating only if its header, the key or its values say so. Colours that distinguish departments,
mark a timetable or compare options are not ratings.
"""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Cell
from agendaparse.extractors.common.printed_tables import BodyRow
from agendaparse.extractors.rag_tables.cells import fill_status
from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.status import read_cell
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import is_pale
from agendaparse.grammar.tables.status import read_status

RANK = regex.compile(
    r"(?:very )?(?:high|medium|med|low|critical|significant|moderate|minor|major)(?: priority| risk)?|[HML\d]", regex.I
)
UNCONTROLLED = regex.compile(r"\b(?:inherent|gross|initial|original|raw|unmitigated|uncontrolled)\b", regex.I)
_RAG = regex.compile(r"\b(?:b?ragb?|r/a/g|traffic light)", regex.I)
_ASSESSMENT = regex.compile(
    r"\b(?:risk|progress|performance|assessment|assurance|deliver\w+|confidence|outcome|outlook)\b", regex.I
)

# Each pattern narrows several status columns down, in this order: True keeps the matches and False the others.
_PREFERENCES = tuple(
    (regex.compile(pattern, regex.IGNORECASE), keep)
    for pattern, keep in (
        (UNCONTROLLED.pattern + r"|\b(?:before|pre|without)[ -](?:controls?|mitigation)", False),
        (r"\b(?:likelihood|impact|probability|severity|priority|data quality)\b(?!.*\b(?:total|overall))", False),
        (r"\b(?:forecast|projected|predicted|expected|future|anticipated)\b", False),
        (r"\b(?:overall|total)\b", True),
        (_RAG.pattern, True),
        (r"\b(?:current|latest|now)\b", True),
    )
)

# Shares of the rows that must show a status.
HEADED_RAG = 0.15  # in a column headed "RAG"; the rest may be indicators without a target
HEADED = 0.4  # in another status column, or in results beside a target
UNHEADED = 0.8  # in any other column


def status_columns(columns: Sequence[RagColumn], rows: Sequence[BodyRow]) -> list[RagColumn]:
    """The status columns, one for each period; empty if the table is not a RAG table."""
    headed = _preferred([c for c in columns if c.role == "status" and _is_headed_rating(c, len(rows))])
    if headed and _is_key(columns, headed[0]):
        return []
    current = _with_coloured_results(headed, columns, len(rows)) or _unheaded_ratings(columns, rows)
    return [*current, *_previous_ratings(columns, len(rows))] if current else []


def _with_coloured_results(headed: list[RagColumn], columns: Sequence[RagColumn], rows: int) -> list[RagColumn]:
    """The headed status columns, and the coloured results of any later period."""
    if not all(c.period for c in headed):
        return headed
    periods = {c.period.key for c in headed if c.period}
    return [*headed, *(c for c in _coloured_results(columns, rows) if not headed or _is_after(c, periods))]


def _previous_ratings(columns: Sequence[RagColumn], rows: int) -> list[RagColumn]:
    """The columns headed "Previous RAG", or else those headed "Previous" that have only fills."""
    headed = [c for c in columns if c.role == "previous_status" and _is_headed_rating(c, rows)]
    return headed or [c for c in columns if c.role == "previous" and not c.texts and c.grades]


def _is_headed_rating(column: RagColumn, rows: int) -> bool:
    """Whether a column headed as a status grades its rows, or at least distinguishes complete ones from others."""
    share = HEADED_RAG if _RAG.search(column.header) else HEADED
    if len(column.readings) < share * rows:
        return False
    return bool(column.grades) or len({reading.status for reading in column.readings} - {None, "grey"}) > 1


def _preferred(columns: list[RagColumn]) -> list[RagColumn]:
    """Narrow several status columns down with `_PREFERENCES`. A preference that would leave none is skipped."""
    for pattern, keep in _PREFERENCES:
        chosen = [c for c in columns if (pattern.search(c.header) is not None) == keep]
        if chosen and keep:  # "Current RAG" does not displace the ratings of earlier periods
            undated = not any(one.period for one in chosen)
            chosen += [c for c in columns if c not in chosen and (c.is_earlier or (c.period and undated))]
        columns = chosen or columns
    if len(columns) > 1 and len({c.header for c in columns}) == 1 and not any(c.period for c in columns):
        return columns[-1:]  # "Score" before and after controls, under an upper header that was lost
    return columns


def _is_after(column: RagColumn, periods: set[tuple[int, int, bool]]) -> bool:
    return column.period is not None and column.period.key > max(periods)


def _is_key(columns: Sequence[RagColumn], status: RagColumn) -> bool:
    """Whether the table is the key itself: each status occurs once, before a definition and nothing else."""
    statuses = [reading.status for reading in status.readings]
    if len(statuses) < 3 or len({*statuses}) < len(statuses) or any(c.is_text for c in columns[: status.index]):
        return False
    return not any(c.role in ("lead", "due", "target", "actual") for c in columns)


def _coloured_results(columns: Sequence[RagColumn], rows: int) -> list[RagColumn]:
    """Columns of results or periods whose cells also show the status."""
    results = [c for c in columns if c.role in ("actual", "period") and c.grades]
    if any(_states_ratings(c) and len(c.readings) >= HEADED * rows for c in results):
        return [c for c in results if _states_ratings(c) or c.variety > 1]
    coloured = [c for c in results if not c.is_text and len(c.grades) >= HEADED * rows]
    return _coloured_against_target(coloured, columns) or _blank_ratings(coloured, columns, rows)


def _coloured_against_target(coloured: Sequence[RagColumn], columns: Sequence[RagColumn]) -> list[RagColumn]:
    """Coloured numbers are ratings beside a target, unless the colour only makes a column stand out."""
    if any(c.role == "target" for c in columns) and any(c.variety > 1 or _is_strong_green(c) for c in coloured):
        return [c for c in coloured if c.variety > 1 or not all(map(_is_shaded, c.cells))]
    return []


def _blank_ratings(coloured: Sequence[RagColumn], columns: Sequence[RagColumn], rows: int) -> list[RagColumn]:
    """Periods whose cells have only a fill, unless they are a timetable."""
    blank = [c for c in coloured if not c.texts and len(c.grades) >= UNHEADED * rows]
    return blank if any(c.variety > 1 for c in blank) and not _is_timetable(columns, blank) else []


def _states_ratings(column: RagColumn) -> bool:
    """Whether words, letters or icons state the ratings. An attendance list's "A" alone is not amber."""
    if any(reading.named for reading in column.grades):
        return True
    return column.variety > 1 and all(reading.source != "colour" for reading in column.grades)


def _is_shaded(cell: Cell) -> bool:
    return cell.fill is not None and is_pale(cell.fill)


def _is_strong_green(column: RagColumn) -> bool:
    """Whether every result is green, as opposed to a column tinted to stand out."""
    return column.grades[0].status == "green" and not any(map(_is_shaded, column.cells))


def _is_timetable(columns: Sequence[RagColumn], filled: Sequence[RagColumn]) -> bool:
    """Whether filled period columns are a Gantt chart: many periods, or each row in a single colour."""
    colours: dict[int, set[int | None]] = {}
    for cell in (cell for column in filled for cell in column.cells):
        colours.setdefault(cell.row, set()).add(cell.fill)
    periods = sum(c.role == "period" for c in columns)
    return periods > 4 or (len(filled) > 1 and all(len(row) == 1 for row in colours.values()))


def _unheaded_ratings(columns: Sequence[RagColumn], rows: Sequence[BodyRow]) -> list[RagColumn]:
    """The one column whose values are ratings although its header does not say so; several compare options."""
    roles = {c.role for c in columns}
    scorecard = "target" in roles and not roles.isdisjoint(("actual", "period"))
    candidates = [
        c for c in columns if _shows_statuses(c, UNHEADED * len(rows)) and _may_hold_ratings(c, scorecard=scorecard)
    ]
    if len(candidates) != 1:
        return []
    (column,) = candidates
    if not column.grades or _is_key(columns, column) or _follows_a_category(column, columns, rows):
        return []
    return candidates if _is_rating(column, scorecard=scorecard, is_last=column is columns[-1]) else []


def _is_rating(column: RagColumn, *, scorecard: bool, is_last: bool) -> bool:
    """Weigh a column's values against its context. Phrases such as "On track" need less support than colours."""
    assessed = scorecard or _ASSESSMENT.search(column.header) is not None
    if not _has_rating_values(column, assessed=assessed):
        return False
    phrases = all(reading.named and not _names_colour(reading.raw) for reading in column.grades)
    if column.variety == 1:
        return phrases and assessed
    is_stated = all(reading.source != "colour" for reading in column.grades)
    repeats = column.variety < len(column.grades)
    return phrases or scorecard or repeats or (assessed and is_stated) or (is_last and not column.texts)


def _may_hold_ratings(column: RagColumn, *, scorecard: bool) -> bool:
    """Whether a column's header allows it to hold ratings. In a scorecard, even a coloured reference may."""
    if column.role == "title":
        return not column.is_prose and column.index > 0
    if column.role == "group":  # "Outcome": "Above target"
        return any(reading.named for reading in column.grades)
    return column.role in (None, "commentary") or (column.role == "ref" and scorecard and column.variety > 1)


def _shows_statuses(column: RagColumn, count: float) -> bool:
    """Whether so many cells show a status by a fill, an icon or words. A single letter or red text is too weak."""
    cells = column.cells
    if len(cells) < count or not any(c.fill is not None or c.drawings or not c.text[:1].isdecimal() for c in cells):
        return False
    mostly_filled = 2 * sum(fill_status(cell) is not None for cell in cells) > len(cells)
    possible = len(cells)  # the cells that show a status or have not been read yet
    for cell in cells:  # most columns fail within a few cells
        one = read_cell(cell, column.key, header=column.header)
        shows_status = one and (one.named or (one.status and (one.source == "icon" or mostly_filled)))
        if not shows_status:
            possible -= 1
        if possible < count:
            return False
    return True


def _names_colour(text: str | None) -> bool:
    word = read_status(text or "", leading=False)
    return word is not None and word.strength == "colour"


def _has_rating_values(column: RagColumn, *, assessed: bool) -> bool:
    """Whether its cells are blank or hold statuses. Under "Risk" or "Progress" any short coloured text will do."""
    if assessed and column.role != "title":
        return True
    unexplained = len(column.texts) - sum(r.raw is not None or r.source == "icon" for r in column.readings)
    if assessed:
        unexplained -= sum(RANK.fullmatch(text) is not None for text in column.texts)
    return 2 * unexplained <= len(column.texts) or all(len(text) == 1 and not text.isalnum() for text in column.texts)


def _follows_a_category(column: RagColumn, columns: Sequence[RagColumn], rows: Sequence[BodyRow]) -> bool:
    """Whether blank fills only repeat a grouping column or the group headings: one colour for each department."""
    if column.texts or any(cell.drawings for cell in column.cells):
        return False
    fills = [row.cells[column.index].fill if column.index in row.cells else None for row in rows]
    groupings = [[row.text(c.index) for row in rows] for c in columns if c.role == "group"]
    groupings.append([row.group or "" for row in rows])
    return any(
        1 < len({*names}) == len({*fills}) == len({*zip(names, fills, strict=True)}) < len(rows) for names in groupings
    )
