"""Whether anything says that a table's colours rate its rows. Studies also shade figures, places and groups."""

from __future__ import annotations

from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.evidence import is_verdict
from agendaparse.extractors.rag_tables.objections import names_rated_thing
from agendaparse.extractors.rag_tables.structure import RagStructure
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import column_role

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
_TRACKING_ROLES = ("target", "tolerance", "lead", "due", "direction", "previous_status")


def explains_its_colours(structure: RagStructure) -> bool:
    """Whether a table states its ratings, heads them as such, or tracks its rows with targets, owners or comments."""
    rated = structure.main_rating
    if structure.aspects or _states_ratings(rated) or _is_headed_as_status(rated):
        return True
    is_commented = not rated.texts and "commentary" in structure.fields  # a study's notes are on its figures
    return is_commented or any(map(_goes_with_ratings, structure.columns))


def _states_ratings(column: RagColumn) -> bool:
    """Whether its cells have a status as a word or a symbol, or a verdict such as "Limited"."""
    return any(reading.raw or reading.source != "colour" for reading in column.readings) or column.mostly(is_verdict)


def _is_headed_as_status(column: RagColumn) -> bool:
    """Whether a profile or its header makes it the status. A "score" in figures may be only a statistic."""
    is_statistic = column.is_numeric and _SCORE.search(column.header)
    return column.is_declared or (column_role(column.header) == "status" and not is_statistic)


def _goes_with_ratings(column: RagColumn) -> bool:
    """Whether a column tracks the rows, or its header names a judgement or something that reports rate."""
    return column.role in _TRACKING_ROLES or names_rated_thing(column) or bool(_JUDGEMENT.search(column.header))


def announces_ratings(titles: list[str], sentence: str) -> bool:
    """Whether the titles of a table and its paper, or the sentence above it, say that it rates its rows."""
    return any(map(_KIND_OF_TABLE.search, titles)) or any(map(_OF_RATINGS.search, (*titles, sentence)))
