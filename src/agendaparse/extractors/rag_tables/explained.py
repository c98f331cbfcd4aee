"""Whether anything says that a table's colours rate its rows. Studies also shade figures, places and groups."""

from collections.abc import Sequence

from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.evidence import is_verdict
from agendaparse.extractors.rag_tables.objections import names_rated_thing
from agendaparse.extractors.rag_tables.structure import RagStructure
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.status import has_words

_OF_RATINGS = regex.compile(
    r"\b(?:b?rag|amber|traffic[- ]lights?|rated|ratings?|on track|(?:against|met|missed) (?:\w+ )?targets?)\b", regex.I
)
_KIND_OF_TABLE = regex.compile(
    r"""\b (?: status | progress | performance | assurance | monitoring | quarter\ [1-4]   # "Progress in Quarter 2"
             | kpi | milestone | scorecard | dashboard | tracker | risk\ (?:register|log)  # "Harbour Scorecard"
             | (?:action|delivery|improvement)\ plan ) s? \b                               # "Harbour Action Plan"
    """,
    regex.IX,
)
_JUDGEMENT = regex.compile(
    r"\b(?:opinion|verdict|likelihood|severity|hazard|threat|control|mitigation|variance)s?\b|\?$", regex.I
)
_SCORE = regex.compile(r"\bscore$", regex.I)
_RISK = regex.compile(r"\brisks?\b", regex.I)
_TRACKING_ROLES = ("target", "tolerance", "lead", "due", "direction", "previous_status")


def colours_are_ratings(structure: RagStructure, titles: Sequence[str] = (), sentence: str = "") -> bool:
    """Whether a table, its titles or the sentence above it show that its colours rate its rows.

    The weaker the sign is, the more the colours themselves must look like ratings.
    """
    rated = structure.main_rating
    if structure.aspects or _states_ratings(rated) or _is_headed_as_status(rated):
        return True
    if _is_decoration(rated):
        return False
    if any(map(_goes_with_ratings, structure.columns)) or _scores_risks(structure):
        return True
    if _announces_ratings(titles, sentence):
        return True
    return _has_weak_sign(structure) and _looks_like_traffic_lights(rated)


def _states_ratings(column: RagColumn) -> bool:
    """Whether its cells have a status in words, or a verdict such as "Limited"."""
    is_worded = any(reading.source == "text" or reading.is_graded_in_words for reading in column.readings)
    return is_worded or column.mostly(is_verdict)


def _is_decoration(column: RagColumn) -> bool:
    """Whether one colour is behind all its words, as in a shaded column of names."""
    fills = {cell.fill for cell in column.cells}
    return len(fills) == 1 and None not in fills and not column.is_numeric and column.mostly(has_words)


def _scores_risks(structure: RagStructure) -> bool:
    """Whether the colours are behind the scores of risks. A register of the highest risks is all red."""
    is_score = _SCORE.search(structure.main_rating.header) is not None
    return is_score and any(_RISK.search(column.header) for column in structure.columns)


def _has_weak_sign(structure: RagStructure) -> bool:
    """Whether a table has something that other tables often have too: symbols, comments or a header like "Measure"."""
    rated = structure.main_rating
    has_symbols = any(reading.source == "icon" for reading in rated.readings)
    is_commented = not rated.texts and "commentary" in structure.fields  # a study's notes are on its figures
    return has_symbols or is_commented or any(map(names_rated_thing, structure.columns))


def _looks_like_traffic_lights(column: RagColumn) -> bool:
    """Whether most of its cells are red, amber or green, and not all of those are alike."""
    lights = [reading.status for reading in column.readings if reading.status in GRADES]
    return len(set(lights)) > 1 and 2 * len(lights) > len(column.readings)


def _is_headed_as_status(column: RagColumn) -> bool:
    """Whether a profile or its header makes it the status. A "score" in figures may be only a statistic."""
    is_statistic = column.is_numeric and _SCORE.search(column.header)
    return column.is_declared or (column_role(column.header) == "status" and not is_statistic)


def _goes_with_ratings(column: RagColumn) -> bool:
    """Whether a column tracks the rows, or its header names a judgement."""
    return column.role in _TRACKING_ROLES or bool(_JUDGEMENT.search(column.header))


def _announces_ratings(titles: Sequence[str], sentence: str) -> bool:
    """Whether the titles of a table and its paper, or the sentence above it, say that it rates its rows."""
    return any(map(_KIND_OF_TABLE.search, titles)) or any(map(_OF_RATINGS.search, (*titles, sentence)))
