"""Reasons why a table with red, amber and green cells does not rate its rows."""

from collections.abc import Iterator, Sequence
from enum import Enum
from itertools import accumulate

from agendaparse.extractors.common.printed_tables import BodyRow
from agendaparse.extractors.rag_tables.cells import fill_name, symbol_in
from agendaparse.extractors.rag_tables.columns import RANK, REPEATING, RagColumn, names_level
from agendaparse.extractors.rag_tables.evidence import (
    UNHEADED,
    category_column,
    holds_names,
    is_verdict,
    names_assessment,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.names.words import PARTIES
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.stated import suggests_rating
from agendaparse.grammar.tables.status import COLOUR_WORDS, CROSSES, TICKS, read_status
from agendaparse.grammar.tables.status_keys import colour_entries, defined_status
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import has_digits
from agendaparse.utils.grouping import group_pairs

_SEVERITY: dict[str | None, int] = {"green": 0, "amber": 1, "red": 2}
_DEFINES = regex.compile(
    r"""\b (?: (?:definition|meaning|descriptor)s? | means  # "Definition", "What it means"
             | (?<!success\ ) criteri\w+                    # "Rating criteria", but not "Success criteria"
             | legend ) \b
      | ^ key $                                             # "Key", but not "Key actions"
    """,
    regex.IX,
)
_SCALE = regex.compile(r"(?i)(?:risk |assurance )?(?:category|level|priority|band|grade|opinion)")
_DESCRIBES = regex.compile(r"description|detail|option", regex.I)
_SUBJECT = regex.compile(
    r"""\b (?:risk|project|scheme|workstream|indicator|milestone|measure|kpi) s?  # "Capital schemes"
        (?: \ name | \ title | \ description )? $                                 # "Risk title"
    """,
    regex.IX,
)
_AIM = regex.compile(r"\b(?:task|objective|goal|priority|recommendation|service)s?$", regex.I)
_RESPONSE = regex.compile(
    r"""\b(?: escalat | monitor | interven | immediate | urgent | tolera | accept | attention | continue | none\b
            | actions?\b | risks?\b | (?:report|refer)\ to\b | under\ review | (?:week|month|quarter|annual)ly )""",
    regex.IX,
)
_NO_RESPONSE = regex.compile(
    r"""^ (?: no\ (?:further\ )? action | none\b | carry\ on | do\ nothing )  # "No further action"
      | \b as\ (?:usual|normal|planned)                                       # "Continue as planned"
    """,
    regex.IX,
)
_TIME_ALLOWED = regex.compile(r"\b(?:within|now|soon|when|(?:day|week|month|year)s?)\b", regex.I)  # "Fix in 7 days"
_MEMBER = regex.compile(rf"(?:{CLLR}|member|candidate)s?\b\.?(?:$| (?-i:\p{{Lu}}))", regex.I)
STAGE_OF_RISK = regex.compile(
    r"(?:inherent|gross|initial|current|residual|net|target)(?: risk| score| rating)*", regex.I
)
_BOUND = regex.compile(r"(?:[<>≤≥]|under|over|above|below|within|between|up to|(?:less|more) than) ?£?\d", regex.I)
_RANGE = regex.compile(r"\b\d{1,3}%? ?(?:[-–]|to) ?\d{1,3}%?(?:\)|$)")  # "High (15-25)"
_INITIALS = regex.compile(r"[A-Z]{3,4}(?: ?/ ?[A-Z]{0,4})*")  # "ENV", "ENV / CORP"
_WINGDINGS_TICKS = "üþûýPO"  # the letters that print as ticks and crosses in Wingdings and Wingdings 2

MIN_KEY_ROWS = 3
MAX_KEY_ROWS = 7
MIN_CRITERIA = 3  # subjects; one fewer if they look like criteria, and if one has all three ratings
CRITERIA_SHARE = 0.75  # of the rows; a page break may cut the rows of a subject
MAX_CODE = 3  # capitals that stand for a department
MIN_HEAT_COLUMNS = 3
MIN_PALETTE = 5  # colours without a header, one for each row, as in the legend of a chart
MAX_SHADES = 10  # of ratings; a colour scale has more
MAX_BLANK_PERIODS = 4  # with gaps; a timetable has more

_Band = tuple[int, int | None]  # the severity and the fill of a rating


class Objection(Enum):
    """Why a table gives no RAG rows. Each value completes a sentence of the diagnostic."""

    KEY = "it is a key to the ratings"
    CRITERIA = "it lists the criteria for each rating"
    TOTALS = "it counts ratings"
    HEAT_MAP = "it is a heat map"
    TIMETABLE = "it is a timetable"
    CHART = "it is a chart, a diagram or a map"
    MATRIX = "it scores its rows against several subjects, and none is an overall rating"
    CATEGORIES = "its colours tell categories apart"
    ASPECTS = "several columns are coloured, and none is an overall rating"
    CHECKLIST = "nothing says that its ticks are ratings"
    UNEXPLAINED = "nothing says that its colours are ratings"
    HIGHLIGHTS = "its colours only highlight some cells"
    RIVAL_COLUMNS = "more than one column may be the status"
    COLOURED_NAMES = "the colours of its names may be ratings or categories"
    NO_COLUMN = "no column has a current rating in enough rows"
    NO_TITLE = "no column names what is rated"

    @property
    def is_about_ratings(self) -> bool:
        """Whether the table defines or counts ratings, so that a header such as "RAG" is to be expected."""
        return self in (Objection.KEY, Objection.CRITERIA, Objection.TOTALS, Objection.HEAT_MAP)

    @property
    def is_certain(self) -> bool:
        """Whether it says what the table is. Otherwise the table may be a RAG table that could not be read."""
        return self not in (Objection.RIVAL_COLUMNS, Objection.COLOURED_NAMES, Objection.NO_COLUMN, Objection.NO_TITLE)


def objection_to(
    chosen: Sequence[RagColumn], columns: Sequence[RagColumn], rows: Sequence[BodyRow]
) -> Objection | None:
    """The reason why the chosen columns are not the status of their rows, or None."""
    status = chosen[0]
    others = [c for c in columns if c not in chosen]
    if sorted(map(fold, (status.header, *status.texts))) == sorted(GRADES):  # its first entry is tagged as a header
        return Objection.KEY
    if all(_is_key(c, others) for c in chosen) and not _reports_on_subjects(status, others):
        return Objection.KEY
    if _lists_criteria(status, others, rows):
        return Objection.CRITERIA
    if any(c.texts and all(map(STAGE_OF_RISK.fullmatch, c.texts)) for c in others[:1]):
        return Objection.NO_TITLE
    if is_checklist(status, others):
        return Objection.CHECKLIST
    if _is_headed_as_names(status, others):
        return Objection.CATEGORIES
    if _names_colours_of_things(chosen, others):
        return Objection.COLOURED_NAMES
    grades = (grade for c in chosen for grade in c.grades)
    if status.role == "status" or any(grade.is_graded_in_words and grade.raw != "Green" for grade in grades):
        return None
    if _is_timetable(chosen, columns, len(rows)):
        return Objection.TIMETABLE
    return _objection_to_colours(status, others, columns, rows)


def _objection_to_colours(
    status: RagColumn, others: Sequence[RagColumn], columns: Sequence[RagColumn], rows: Sequence[BodyRow]
) -> Objection | None:
    """Why colours that no header or word calls a status may only tell categories apart."""
    if _is_margin(status, len(rows)) and any(c.header for c in others):
        return Objection.HIGHLIGHTS
    is_palette = _has_other_colours(status, others) or _follows_groups(status, others, rows)
    if is_palette or _holds_group_codes(status) or _is_about_members(status, columns):
        return Objection.CATEGORIES
    if objection := _coloured_names(status, others):
        return objection
    if _are_scattered_fills(status, others, sum(not _is_band(row, len(columns)) for row in rows)):
        return Objection.NO_COLUMN
    return Objection.COLOURED_NAMES if status.variety < len(GRADES) and category_column(status, columns) else None


def _is_band(row: BodyRow, width: int) -> bool:
    """Whether a row is a heading or a gap across most of its table, and so has no place for a rating."""
    return any(2 * cell.colspan > width for cell in row.cells.values())


def _are_scattered_fills(status: RagColumn, others: Sequence[RagColumn], rows: int) -> bool:
    """Whether a grid without headers has fills and names in only some rows, as the boxes of a diagram give."""
    if status.header or any(c.role or (c.is_text and len(c.texts) == rows) for c in others):
        return False
    are_fills = all(reading.source == "colour" and not reading.raw for reading in status.readings)
    return are_fills and len(status.readings) < UNHEADED * rows


def _is_margin(column: RagColumn, rows: int) -> bool:
    """Whether a column without a header has one shade from top to bottom, and holds notes."""
    has_notes = bool(column.texts) and all(reading.source == "colour" for reading in column.readings)
    return has_notes and not column.header and column.variety == 1 and len(column.cells) == rows


def is_heat_map(rated: Sequence[RagColumn], columns: Sequence[RagColumn]) -> bool:
    """Whether rated columns are a colour scale, or a matrix that goes from green in one corner to red in the other."""
    if len(rated) < MIN_HEAT_COLUMNS or any(c.role in ("target", "lead", "due", "commentary") for c in columns):
        return False
    if len({cell.fill for c in rated for cell in c.cells}) > MAX_SHADES:
        return not any(c.role == "status" for c in rated)
    grid = [[reading.status for reading in c.grades] for c in rated]
    if any(c.period for c in rated) or any(c.role == "title" for c in columns) or len(grid[0]) < MIN_HEAT_COLUMNS:
        return False
    return len({*map(tuple, grid)}) >= MIN_HEAT_COLUMNS and all(map(_is_ordered, (*grid, *zip(*grid, strict=False))))


def _is_ordered(statuses: Sequence[str | None]) -> bool:
    """Whether grades run from green to red, or from red to green."""
    steps = [_SEVERITY[status] for status in statuses if status in _SEVERITY]
    return sorted(steps) in (steps, steps[::-1])


def _tracks_progress(status: RagColumn, others: Sequence[RagColumn]) -> bool:
    """Whether a table has columns that no key has. A key to levels of risk may say how soon to act."""
    roles = {c.role for c in others}
    is_ranked = bool(status.texts) and all(map(RANK.fullmatch, status.texts))
    return not roles.isdisjoint(("lead", "target", "actual")) or ("due" in roles and not is_ranked)


def _is_about_ratings(status: RagColumn, others: Sequence[RagColumn]) -> bool:
    """Whether ratings come before their definitions, and nothing is measured. A key may say who acts, and how soon."""
    if any(c.is_result and c.is_numeric for c in others):
        return False
    if any(c.is_text and c.index < status.index and not _holds_levels(c) for c in others):
        return False
    return _SCALE.fullmatch(status.header) is not None or _defines_scale(status, others)


def _is_key(status: RagColumn, others: Sequence[RagColumn]) -> bool:
    """Whether each rating occurs once, beside its definition or its count."""
    statuses = status.statuses
    samples = _samples(status)
    if not 1 < len(samples) == len(statuses) <= MAX_KEY_ROWS:
        return False
    texts = [c for c in others if c.is_text]
    if _ranks_tasks(status, texts) and not _defines_scale(status, others):
        return False
    if not texts or _holds_levels(texts[0]):
        return _is_ordered(statuses) or len({*statuses}) == len(statuses) or not status.texts
    if len(statuses) < MIN_KEY_ROWS and any(c.header for c in texts):
        return False
    if texts[0].index < status.index:
        return _is_ordered(statuses) and _defines_scale(status, others)
    has_comments = "commentary" in {c.role for c in texts[1:]}
    are_judgements = texts[0].mostly(lambda text: suggests_rating(text) or is_verdict(text))
    may_be_names = (has_comments or texts[0].role in ("group", "ref")) and not are_judgements
    if (may_be_names or _are_tasks(texts[0])) and not _defines_scale(status, others):
        return _is_ordered(statuses) and not _is_plan(status, texts[0], has_comments=has_comments)
    return _is_ordered(statuses) or len({sample[1:] for sample in samples}) == len(statuses)


def _ranks_tasks(status: RagColumn, texts: Sequence[RagColumn]) -> bool:
    """Whether levels are the priorities of real tasks, which have their own status: "High | Fix the roof | Red"."""
    if not texts or not texts[0].mostly(RANK.fullmatch) or status.role != "status":
        return False
    tasks = filter(_are_tasks, texts[1:])
    return any(not _are_responses(column) and not column.mostly(_TIME_ALLOWED.search) for column in tasks)


def _samples(status: RagColumn) -> set[tuple[str, int | None, str | None]]:
    return {(cell.text, cell.fill, reading.status) for cell in status.cells if (reading := status.read(cell))}


def _are_tasks(column: RagColumn) -> bool:
    return column.role == "title" and not _DESCRIBES.search(column.header)


def _is_plan(status: RagColumn, actions: RagColumn, *, has_comments: bool) -> bool:
    """Whether ratings are beside real tasks."""
    if not is_known_header(actions.header) or _are_responses(actions):
        return False
    names_colours = status.mostly(lambda text: fold(text) in GRADES)  # unlike "High"
    return names_colours or has_comments


def _are_responses(actions: RagColumn) -> bool:
    """Whether a column says what ratings mean or call for: "Major delay", "No action needed"."""
    definitions = [text for text in actions.texts if _RESPONSE.search(text) or is_verdict(text)]
    return len(definitions) > 1 or any(map(_NO_RESPONSE.search, actions.texts))


def _reports_on_subjects(status: RagColumn, others: Sequence[RagColumn]) -> bool:
    """Whether the rows track progress, or are named as risks, projects or the like, or by codes."""
    if _tracks_progress(status, others) and not _is_about_ratings(status, others):
        return True
    if any(c.role == "ref" and c.texts and not c.is_numeric and c.mostly(has_digits) for c in others):
        return True
    if texts := [c for c in others if c.is_text]:
        return any(_SUBJECT.search(c.header) and not _holds_levels(c) for c in texts)
    return any(c.role is None and not c.is_numeric and c.texts for c in others)


def _defines_scale(status: RagColumn, others: Sequence[RagColumn]) -> bool:
    """Whether ratings are numbered from 1, have ranges of scores, or are beside a column of definitions."""
    count = len(status.readings)
    texts = [c for c in others if c.is_text]
    is_scale = sorted(status.texts) == [str(n + 1) for n in range(count)]
    has_ranges = any(2 * sum(bool(_RANGE.search(text)) for text in c.texts) > count for c in (status, *others))
    if len(texts) > 1 and texts[0].index < status.index:
        texts = texts[1:]  # "Criterion | RAG | Comment" assesses the criteria
    return has_ranges or is_scale or any(_DEFINES.search(c.header) for c in texts)


def _holds_levels(column: RagColumn) -> bool:
    """Whether a column's texts name or define ratings: "High", "On track", "Within 5% of target"."""
    are_named = column.mostly(lambda text: names_level(text) or _BOUND.match(text))
    return are_named or GRADES.issubset(map(defined_status, column.texts))


def has_band_columns(rated: Sequence[RagColumn], columns: Sequence[RagColumn]) -> bool:
    """Whether the only ratings are a red, an amber and a green column, which say what earns each."""
    bands = [c for c in columns if len({*c.lights}) == 1 < len({*c.texts}) and c.role != "period"]
    return len(bands) >= len(GRADES) and {c.lights[0] for c in bands} == GRADES and all(c in bands for c in rated)


def is_one_scale(status: RagColumn, columns: Sequence[RagColumn]) -> bool:
    """Whether a table has only red, amber and green in order, beside words that no header calls measures."""
    is_bare = all(c.role in (None, "status") or _DESCRIBES.fullmatch(c.header) for c in columns)
    return is_bare and len(status.statuses) == status.variety == len(GRADES) and _is_ordered(status.statuses)


def _lists_criteria(status: RagColumn, others: Sequence[RagColumn], rows: Sequence[BodyRow]) -> bool:
    """Whether each subject lists the ratings that it could get, in one cell or in a row for each."""
    if status.is_prose and status.mostly(lambda text: GRADES.issubset(colour for colour, _ in colour_entries(text))):
        return True
    distinct = [c for c in others if len({*c.texts}) > REPEATING * len(rows)]
    has_tasks = any(map(_are_tasks, distinct))
    if status.variety < 2 or _has_outcomes(others, distinct) or (has_tasks and _tracks_progress(status, others)):
        return False
    is_defined = any(map(_defines_bands, (status, *others)))
    is_named = any(_SUBJECT.search(c.header) for c in distinct) or (has_tasks and not is_defined)
    groupings = _subjects(status, [c for c in others if c not in distinct], rows, in_threes=is_defined and not is_named)
    return any(_are_bands(grouping, is_defined=is_defined, is_named=is_named) for grouping in groupings)


def _defines_bands(column: RagColumn) -> bool:
    return column.role != "target" and bool(_DEFINES.search(column.header) or column.mostly(_BOUND.match))


def _has_outcomes(others: Sequence[RagColumn], distinct: Sequence[RagColumn]) -> bool:
    """Whether rows have owners, dates or measured results, which bands do not."""
    if any(c.role in ("lead", "due") for c in others):
        return True
    has_results = any(c.is_result and c.is_numeric and not c.mostly(_BOUND.match) for c in distinct)
    return has_results or any(c.holds_times for c in others)


def _subjects(
    status: RagColumn, grouping: Sequence[RagColumn], rows: Sequence[BodyRow], *, in_threes: bool
) -> Iterator[list[list[_Band]]]:
    """Each way to group the ratings: by a column, by the group headings, or in threes if merged cells were lost."""
    graded = [row for row in rows if status.status_in(row) in GRADES]
    bands = [(_SEVERITY[status.status_in(row)], row.cells[status.index].fill) for row in graded]
    groupings = [[row.text(c.index) for row in graded] for c in grouping]
    groupings.append([row.group or "" for row in graded])
    if in_threes and len(graded) >= MIN_CRITERIA * len(GRADES):
        groupings.append([str(n // len(GRADES)) for n in range(len(graded))])
    for names in filter(any, groupings):
        filled_down: Iterator[str] = accumulate(names, lambda above, name: name or above)
        yield list(group_pairs(zip(filled_down, bands, strict=True)).values())


def _are_bands(subjects: Sequence[Sequence[_Band]], *, is_defined: bool, is_named: bool) -> bool:
    """Whether most subjects have each shade once and in order. Rows that are named as measures need more evidence."""
    scales = [[severity for severity, _ in rows] for rows in subjects if 1 < len(rows) == len({*rows})]
    full = [scale for scale in scales if len({*scale}) == len(GRADES)]
    if is_named or len(full) < MIN_CRITERIA:
        full = [scale for scale in full if sorted(scale) in (scale, scale[::-1])]
    evidence = len(full) if is_named else len(subjects) + min(len(full), 1)
    if is_defined:
        evidence += 1
    if evidence < MIN_CRITERIA or not (full or is_defined):  # pairs of ratings are often in order by chance
        return False
    counts = (
        sum(len(scale) for scale in scales if scale in full or scale == sorted(scale, reverse=down))
        for down in (False, True)
    )
    return max(counts) >= CRITERIA_SHARE * sum(map(len, subjects))


def _is_timetable(chosen: Sequence[RagColumn], columns: Sequence[RagColumn], rows: int) -> bool:
    """Whether filled periods are a Gantt chart: they name stages, have gaps, or have one colour in each row."""
    periods = [c for c in columns if c.role == "period"]
    if len(periods) < 2 or chosen[0] not in periods or any(c.is_numeric for c in chosen):
        return False
    if any(reading.source != "colour" for c in chosen for reading in c.grades):
        return False
    has_gaps = any(0 < len(c.cells) < (rows if len(periods) > MAX_BLANK_PERIODS else rows - 1) for c in periods)
    names_stages = not all(c.holds_ratings or c.is_prose or c.mostly(is_verdict) for c in chosen)
    return has_gaps or names_stages or (len(chosen) > 1 and _are_bars(chosen))


def _are_bars(periods: Sequence[RagColumn]) -> bool:
    """Whether each row has one fill and no text. With all three grades, they are ratings that have not changed."""
    fills = {(cell.row, cell.fill) for c in periods for cell in c.cells}
    return len(fills) == len(dict(fills)) and not periods[0].texts and periods[0].variety < len(GRADES)


def _has_other_colours(status: RagColumn, others: Sequence[RagColumn]) -> bool:
    """Whether red, amber and green are only part of a palette. One more colour may mean "complete"."""
    unexplained = (cell for cell in status.cells if not ((reading := status.read(cell)) and reading.raw))
    extra = {*map(fill_name, unexplained)} - {None, "grey", *GRADES, *status.key.colours}
    colours = {cell.drawings[0].fill if cell.drawings else cell.fill for cell in status.cells}
    is_palette = bool(extra) or (not status.header and len(colours) >= MIN_PALETTE)
    is_one_each = len(colours) == len(status.cells)
    return len(extra) > 1 or (is_palette and is_one_each and not any(c.role == "title" for c in others))


def is_checklist(status: RagColumn, others: Sequence[RagColumn]) -> bool:
    """Whether the marks are ticks and crosses that no header, key, target or owner makes into ratings."""
    marks = {symbol_in(cell) for cell in status.cells if status.read(cell)}
    if not marks <= {*TICKS, *CROSSES, *_WINGDINGS_TICKS} or not marks.isdisjoint(status.key.symbols):
        return False
    if status.role == "status" or status.is_result or status.period or read_status(status.header.rstrip("?")):
        return False
    if any(c.role in ("target", "lead", "due") for c in others):
        return False
    return not any(map(names_rated_thing, (status, *others)))


def names_rated_thing(column: RagColumn) -> bool:
    """Whether a header names something that reports rate: "Progress", "Milestone", "Objective"."""
    return names_assessment(column.header) or bool(_SUBJECT.search(column.header) or _AIM.search(column.header))


def _is_headed_as_names(status: RagColumn, others: Sequence[RagColumn]) -> bool:
    """Whether colours are named under a header such as "Bin colour" or "Zone", and none is amber."""
    if status.role == "status" or not holds_names(status) or not status.mostly(lambda text: fold(text) in COLOUR_WORDS):
        return False
    if fold(status.header) == "colour" and any(map(names_rated_thing, others)):  # "Project | Colour"
        return False
    is_scorecard = any(c.role == "target" for c in others)
    return not (is_scorecard or names_assessment(status.header) or "amber" in map(fold, status.texts))


def _names_colours_of_things(chosen: Sequence[RagColumn], others: Sequence[RagColumn]) -> bool:
    """Whether cells say "Blue" but never "Amber", as of bins or routes, and no header or key suggests a rating."""
    status = chosen[0]
    if status.role is not None or status.key.colours or _tracks_progress(status, others):
        return False
    names = {fold(text) for c in chosen for text in c.texts}
    return "blue" in names and "amber" not in names and not any(c.role == "title" for c in others)


def _is_about_members(status: RagColumn, columns: Sequence[RagColumn]) -> bool:
    """Whether the rows are councillors or parties, so that colours show politics, votes or attendance."""
    if status.role == "commentary":  # "Progress" with each member's pledges
        return False
    names = next((c for c in columns if c.is_text), status)
    if _MEMBER.fullmatch(names.header) or names.mostly(_MEMBER.match):
        return True
    return any(len({*map(fold, c.texts)}.intersection(PARTIES)) > 1 for c in columns if not c.is_prose)


def _follows_groups(status: RagColumn, others: Sequence[RagColumn], rows: Sequence[BodyRow]) -> bool:
    """Whether fills only repeat a grouping column or the group headings: one colour for each department."""
    if (status.texts and status.holds_ratings and status.role != "ref") or any(cell.drawings for cell in status.cells):
        return False
    fills = [row.cells[status.index].fill if status.index in row.cells else None for row in rows]
    groupings = [[row.text(c.index) for row in rows] for c in others if c.role == "group" and not c.holds_ratings]
    headings = [row.group or "" for row in rows]
    if not all(RANK.fullmatch(text.removesuffix("s")) or read_status(text) for text in headings):  # "High risks"
        groupings.append(headings)
    return any(
        1 < len({*names}) == len({*fills}) == len({*zip(names, fills, strict=True)}) < len(rows) for names in groupings
    )


def _is_code(text: str) -> bool:
    """Whether a text is initials such as a department's, and not a rating: "ENV", but not "LOW" or "YES"."""
    is_rating = names_level(text) or text == "YES"
    return len(text) == MAX_CODE and text.isalpha() and text.isupper() and not is_rating


def _holds_group_codes(column: RagColumn) -> bool:
    """Whether the colours are on initials under a header such as "Directorate" or "Service code"."""
    if column_role(column.header.partition(" ")[0]) != "group" or names_assessment(column.header):
        return False
    return column.mostly(lambda text: _INITIALS.fullmatch(text) and not (is_verdict(text) or names_level(text)))


def _coloured_names(status: RagColumn, others: Sequence[RagColumn]) -> Objection | None:
    """The objection to a column in which each name has its colour. A verdict ("Limited") follows what it judges."""
    names = {*status.texts}
    are_names = (status.is_text and not status.holds_ratings) or (len(names) > 1 and all(map(_is_code, names)))
    if not are_names or not _has_fill_for_each_text(status):
        return None
    if status.role == "group" and "outcome" not in fold(status.header):
        return Objection.CATEGORIES
    is_first = not any(c.is_text and not c.repeats and c.index < status.index for c in others)
    if not is_first and not all(name.isupper() and len(name) <= MAX_CODE for name in names):
        return None
    has_codes = status.mostly(str.isupper) or all(map(_is_code, names))
    return Objection.CATEGORIES if has_codes and not GRADES.issubset(status.lights) else Objection.COLOURED_NAMES


def _has_fill_for_each_text(column: RagColumn) -> bool:
    pairs = {(cell.text, cell.fill) for cell in column.cells if cell.text}
    return len(pairs) == len(dict(pairs)) and (column.repeats or len(pairs) == len({fill for _, fill in pairs}))
