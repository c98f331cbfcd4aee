"""Which columns rate their rows. The cells are the evidence, and a header only lowers how much of it is needed."""

from collections import Counter
from collections.abc import Collection, Sequence

from agendaparse.extractors.common.cell_colours import is_stripe
from agendaparse.extractors.rag_tables.cells import arrow_in, light_in
from agendaparse.extractors.rag_tables.columns import RagColumn, is_value
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.cell_numbers import has_only_numbers
from agendaparse.grammar.tables.colours import GRADES, is_pale, is_signal
from agendaparse.grammar.tables.columns import names_rag, names_status
from agendaparse.grammar.tables.stated import suggests_rating
from agendaparse.grammar.tables.status import COLOUR_WORDS, LETTERS, Status, rag_grade, read_direction, read_status
from agendaparse.grammar.tables.status_keys import defined_status
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import has_digits

_ASSESSMENT = regex.compile(
    r"""\b (?: risk | progress | performance | assessment | assurance  # "Level of assurance"
             | deliver\w+ | confidence | outcome | outlook             # "Deliverability"
           ) \b
    """,
    regex.IX,
)
_OTHER_GREEN = regex.compile(  # headers under which "Green" or "G" is a name
    r"""(?ix) \b(?: colour | party | group | ward | location | site | route | zone | bin | band | epc | team )\b
            | ^(?:\w+\ )? (?: theme | fund | type | decision )\b (?!\ progress|\ performance)  # Type of fund"""
)
_NEUTRAL_HEADER = regex.compile(r"(?i)^$|\b(?:position|view|state|stage|level|key|symbol|update|latest|now)\b")
_UNDER_WAY = regex.compile(r"(?i)in progress|under ?way|part(?:ial)?ly (?:implemented|completed?)")
_GOING_ON = regex.compile(rf"{_UNDER_WAY.pattern}|on-? ?going|started|delayed")
_VERDICT = regex.compile(
    r"""(?ix) \b(?: high | medium | low | major | moderate | minor | severe | significant           # of a risk
                  | substantial | reasonable | limited | assurance | compliant | full | part(?:ial|ly)\w*  # of an audit
                  | good | fair | poor | strong | weak | (?:in)?adequate | (?:un)?satisfactory | pass | fail
                  | yes | met | late | delay\w* | progress\w* | concerns? | problems? | issues | risk )\b"""
)

# Shares of the rows that must show a status.
MIN_COLOURED = 0.1  # in red, amber or green, where the colours are the evidence; the rest may be complete
HEADED_RAG = 0.15  # in a column headed "RAG"; the rest may be indicators without a target
HEADED = 0.4  # in another status column, in results, or in a column that has several of red, amber and green
UNHEADED = 0.8  # in any other column
WITHOUT_COLOURS = 0.25  # in a column of status or progress that another library read; the rest are unknown words

MIN_COMPLETE = 3  # rows, which outweigh one that is not understood
MIN_FOLLOWED = 3  # rows for each name in another column, for colours not to follow it by chance
MIN_SHADED = 4  # figures in one fill; fewer may agree by chance
SHADED_SHARE = 0.95  # of the figures in a shaded column have its fill; a long list has a few slips or highlights


def rated_columns(columns: Sequence[RagColumn], rows: int) -> list[RagColumn]:
    """The columns that rate their rows by colours or by words. Failing those, any with weaker evidence."""
    roles = {c.role for c in columns}
    scorecard = "target" in roles and any(c.is_result for c in columns)
    rated = [c for c in columns if _rates_rows(c, rows, roles, scorecard=scorecard)]
    if _are_whole_rows(rated, columns):
        return [c for c in rated if c.is_text][:1] or rated  # the name stands for its row
    if any(c.variety > 1 for c in rated):  # another period or aspect may happen to be all in one colour
        return [c for c in columns if c in rated or _is_rated_like(c, rated)]
    rated = rated or [c for c in columns if _has_only_grades(c, rows, roles) or _tracks_completion(c, rows, roles)]
    return rated or [c for c in columns if c.key.lacks_colours and _states_progress(c)]


def _rates_rows(column: RagColumn, rows: int, roles: Collection[str | None], *, scorecard: bool) -> bool:
    is_shown = is_headed_rating(column, rows) or _is_coloured(column, rows, roles)
    return (is_shown or _is_worded(column, rows, scorecard=scorecard)) and not _is_shading(column, scorecard=scorecard)


def _is_shading(column: RagColumn, *, scorecard: bool) -> bool:
    """Whether a column's figures have one fill, and nothing else grades them. Bands across the table do not count."""
    if column.role in ("status", "previous_status") or any(grade.source != "colour" for grade in column.grades):
        return False
    fills = Counter(cell.fill for cell in column.cells if is_value(cell.text))
    if fills.total() < MIN_SHADED or not column.mostly(is_value):
        return False
    fill, count = fills.most_common(1)[0]
    if fill is None or count < SHADED_SHARE * fills.total():
        return False
    # Every result of a scorecard may be on target, and every risk in a list may be high.
    are_scores = column.holds_ratings and not any(unit in column.header for unit in "£%")
    if are_scores or (scorecard and column.is_result) or (column.role == "actual" and len(fills) > 1):
        return len(fills) == 1 and is_pale(fill)
    return True


def _are_whole_rows(rated: Sequence[RagColumn], columns: Sequence[RagColumn]) -> bool:
    """Whether every column has the same colours, and none states a rating."""
    if any(c.role == "status" or any(reading.raw for reading in c.grades) for c in rated):
        return False
    return all(c in rated and c.lights == rated[0].lights for c in columns if c.texts)


def is_headed_rating(column: RagColumn, rows: int) -> bool:
    """Whether a column headed as a status grades its rows, or at least distinguishes complete ones from others."""
    share = HEADED_RAG if names_rag(column.header) else HEADED
    if column.role not in ("status", "previous_status") or len(column.readings) < share * rows:
        return False
    return bool(column.grades) or len(set(column.statuses) - {None, "grey"}) > 1


def _is_coloured(column: RagColumn, rows: int, roles: Collection[str | None]) -> bool:
    """Whether a column is red, amber or green row by row. A single colour may only make the column stand out."""
    if len(column.lights) < MIN_COLOURED * rows or _shows_directions(column):
        return False
    if is_stripe(column.cells) and not (column.header and any(is_signal(cell.fill) for cell in column.cells)):
        return False
    if len({*column.lights}) > 1:
        return _count_shown(column) >= HEADED * rows
    if "target" in roles and column.is_result and column.is_numeric:
        return not _is_pale(column) and column.lights[0] != "amber" and len(column.lights) >= HEADED * rows
    return _count_shown(column) >= UNHEADED * rows and _is_rated_in_one_colour(column, rows, roles)


def _count_shown(column: RagColumn) -> int:
    """How many cells are red, amber or green, or have a status that is no grade, such as "Complete"."""
    others = (column.read(cell) for cell in column.cells if not (cell.text[-1:].isdecimal() or light_in(cell)))
    return len(column.lights) + sum(found is not None and found.status not in (None, *GRADES) for found in others)


def _is_pale(column: RagColumn) -> bool:
    return all(cell.fill is not None and is_pale(cell.fill) and not cell.drawings for cell in column.cells)


def _is_rated_in_one_colour(column: RagColumn, rows: int, roles: Collection[str | None]) -> bool:
    """Whether a column's only colour is a rating, as when every row says "Met" on green."""
    verdicts = [cell.text for cell in column.cells if light_in(cell)]
    is_one_verdict = column.is_text and len(verdicts) > 1 and len({*verdicts}) == 1
    if not (column.holds_ratings or is_one_verdict):
        return False
    is_supported = "title" in roles or (rows > 1 and not column.is_numeric)
    if is_supported and column.index > 0 and not _is_pale(column):
        return True
    return any(reading.raw for reading in column.grades)


def _shows_directions(column: RagColumn) -> bool:
    """Whether its cells are directions of travel, and their colours only repeat them."""
    first = next(filter(column.read, column.cells), None)
    if first is None or not (arrow_in(first) or read_direction(first.text)):
        return False
    shown = {
        (arrow_in(c) or read_direction(c.text), reading.status) for c in column.cells if (reading := column.read(c))
    }
    directions = {direction for direction, _ in shown}
    have_own_colours = len(shown) == len(directions)
    return None not in directions and not column.is_numeric and (column.role == "direction" or have_own_colours)


def _is_worded(column: RagColumn, rows: int, *, scorecard: bool) -> bool:
    """Whether words or symbols rate the rows without a status header. "On track" needs less support than "Green"."""
    if column.is_result:
        return _are_rated_results(column, rows, scorecard=scorecard)
    may_be_rated = column.role in (None, "commentary", "group") or (column.role == "title" and column.index > 0)
    if not may_be_rated or not _states_statuses(column, UNHEADED * rows) or not column.grades:
        return False
    assessed = scorecard or _ASSESSMENT.search(column.header) is not None
    phrases = all(
        reading.is_graded_in_words and fold(reading.raw or "") not in COLOUR_WORDS for reading in column.grades
    )
    if column.variety == 1:
        return phrases and assessed
    assessed = assessed or (column.role == "commentary" and column.variety == len(GRADES))  # "Position"
    return (phrases or assessed or column.variety < len(column.grades)) and not _shows_directions(column)


def _are_rated_results(column: RagColumn, rows: int, *, scorecard: bool) -> bool:
    """Whether results have a word or symbol for their status: "94% (Amber)"."""
    if not scorecard and all(has_only_numbers(cell.text) and not cell.drawings for cell in column.cells):
        return False  # a budget, whose thousands of cells need not be read
    if len(column.readings) < HEADED * rows:
        return False
    is_stated = column.variety > 1 and (scorecard or all(grade.source != "colour" for grade in column.grades))
    return is_stated or any(grade.is_graded_in_words for grade in column.grades)


def _states_statuses(column: RagColumn, count: float) -> bool:
    """Whether so many cells show a status by words or a symbol. A single letter is too weak."""
    first_cells = column.cells[: int(len(column.cells) - count) + 1]  # most columns fail within these
    readings = column.readings if any(map(column.read, first_cells)) else []
    return sum(reading.named or reading.source == "icon" for reading in readings) >= count


def _is_rated_like(column: RagColumn, rated: Sequence[RagColumn]) -> bool:
    """Whether a column of the same kind as the rated ones has grades, in their fills or in strong ones."""
    alike = [other for other in rated if other.is_result == column.is_result]
    if not alike or not (column.grades if column.is_result else column.lights and not column.texts):
        return False
    if _shows_directions(column) or not (column.is_result or 2 * len(column.lights) > len(alike[0].grades)):
        return False
    fills = {cell.fill for other in alike for cell in other.cells}
    return any(cell.fill is None or cell.fill in fills or not is_pale(cell.fill) for cell in column.cells)


def _has_only_grades(column: RagColumn, rows: int, roles: Collection[str | None]) -> bool:
    """Whether the terms of RAG outweigh a header that suggests nothing, or something else: "Delivery to timescale"."""
    if column.is_earlier or column.is_prose or not column.mostly(rag_grade) or len(column.grades) < HEADED * rows:
        return False
    if holds_names(column) and not any(map(suggests_rating, column.texts)):
        return {"target", "actual"}.issubset(roles)
    is_tracker = "target" in roles or _may_rate_tasks(column, roles)
    if column.mostly(lambda text: text.lower() in LETTERS):  # "A" is also a band or a priority
        return column.variety == len(GRADES) or (is_tracker and "G" in column.texts)
    are_terms = column.variety > 1 and any(map(suggests_rating, column.texts))
    return is_tracker or (column.index > 0 and (names_assessment(column.header) or are_terms))


def holds_names(column: RagColumn) -> bool:
    """Whether a column's header shows that "Green" in it is a person, a place or the colour of a thing."""
    return column.role in ("lead", "partners") or _OTHER_GREEN.search(column.header) is not None


def _may_rate_tasks(column: RagColumn, roles: Collection[str | None]) -> bool:
    """Whether a column may be the progress in a list of tasks. "Green" under "Theme" is not, nor "G" under "Fund"."""
    if "title" not in roles or {"lead", "due", "commentary"}.isdisjoint(roles):
        return False
    if column.period or _NEUTRAL_HEADER.search(column.header) or names_assessment(column.header):
        return True
    return any(map(suggests_rating, column.texts))


def names_assessment(header: str) -> bool:
    """Whether a header has a word that goes with ratings, such as "Progress" or "Risk"."""
    return suggests_rating(header) or _ASSESSMENT.search(header) is not None


def _tracks_completion(column: RagColumn, rows: int, roles: Collection[str | None]) -> bool:
    """Whether all rows are complete, or some are and others report their progress. "Open" or "Closed" is only a log."""
    if column.role != "status" and not _ASSESSMENT.search(column.header):
        return False
    complete = sum(reading.status == "complete" and not reading.rest for reading in column.readings)
    is_tracker = column.role == "status" and "commentary" in roles and any(map(_UNDER_WAY.fullmatch, column.texts))
    if complete == rows or _is_complete_as_far_as_read(column, complete, rows):
        return True
    return is_tracker and complete > 0 and len(column.readings) >= HEADED * rows


def _states_progress(column: RagColumn) -> bool:
    """Whether a column of status or progress has words such as "Completed".

    "Pending" alone may be an application, and "Outstanding" an invoice.
    """
    if not names_status(column.header):
        return False
    stated = [reading for reading in column.readings if reading.named]
    is_progress = any(reading.status or _GOING_ON.fullmatch(reading.raw or "") for reading in stated)
    return is_progress and len(stated) >= WITHOUT_COLOURS * len(column.texts)


def _is_complete_as_far_as_read(column: RagColumn, complete: int, rows: int) -> bool:
    """Whether all rows are complete but one, which is blank or misspelt. That costs its status, and not the table."""
    understood = sum(reading.named for reading in column.readings)
    return complete >= MIN_COMPLETE and complete == understood == rows - 1


def category_column(status: RagColumn, columns: Sequence[RagColumn]) -> RagColumn | None:
    """The column of words that grade nothing, if the colours only follow them: green "Statutory", amber "Optional"."""
    is_stated = status.is_declared or names_rag(status.header) or any(grade.source == "text" for grade in status.grades)
    if is_stated or status.variety < 2:
        return None
    colours = {cell.row: light for cell in status.cells if (light := light_in(cell))}
    is_headed = status.role == "status" or _ASSESSMENT.search(status.header) is not None
    has_scores = status.holds_ratings and bool(status.texts)
    has_results = status.is_result and any(c.role == "target" for c in columns)
    candidates = [status] if is_headed or has_scores or has_results else columns
    return next((column for column in candidates if _names_categories(column, status, colours)), None)


def _names_categories(column: RagColumn, status: RagColumn, colours: dict[int, Status]) -> bool:
    """Whether a column's words recur, each always with the same of the rows' `colours`, and judge nothing."""
    pairs = [(cell.text, colours[cell.row]) for cell in column.cells if cell.text and cell.row in colours]
    names = {name for name, _ in pairs}
    recur = len(pairs) > len(names) if column is status else len(pairs) >= MIN_FOLLOWED * len(names)
    if not (recur and len(names) == len({*pairs}) >= status.variety and column.is_text) or column.mostly(has_digits):
        return False
    return not any(is_verdict(name) or fold(name) in status.key.labels for name in names)


def is_verdict(text: str) -> bool:
    """Whether words judge something, as "Limited assurance" does and "Statutory" does not."""
    word = read_status(text)
    return bool((word and word.status) or defined_status(text) or read_direction(text) or _VERDICT.search(text))
