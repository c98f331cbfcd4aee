"""Tables that rate each row in several columns: a dashboard reports on projects, and a matrix compares options."""

from collections.abc import Sequence

from agendaparse.extractors.rag_tables.cells import fill_status, light_in
from agendaparse.extractors.rag_tables.columns import RANK, RagColumn
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.card_labels import GENERAL_ASPECTS, aspect_named, labels_status
from agendaparse.grammar.tables.colours import is_pale
from agendaparse.grammar.tables.columns import names_subject
from agendaparse.grammar.tables.status import rag_grade, read_answer, read_status
from agendaparse.grammar.text import folded_words

_PROJECTS = regex.compile(r"\b(?:project|programme|scheme|work ?stream|contract|initiative|prosiect)s?\b", regex.I)
_INDICATORS = regex.compile(r"\b(?:indicator|k?pi|measure)s?\b", regex.I)
RISK = regex.compile(r"\b(?:risk|hazard|threat)", regex.I)
_OF_REGISTER = regex.compile(r"\b(?:likelihood|probability|inherent|residual|risk score)\b", regex.I)
# "DCA" is a delivery confidence assessment.
_SUMS_UP = regex.compile(r"\b(?:overall|combined|summary|current|latest|this|now|project health|dca)\b", regex.I)
_SUBJECTS = frozenset(
    """actions activities change controls data deadline deliverability deliverable deliverables impact kpi kpis
    management measures metrics objective objectives operational outcome output outputs partner partners partnership
    plan strategy support targets tasks team timeframe""".split()
)
"""The usual words of headers that can also name an aspect. Others say who rates a row or when: "Revised RAG"."""

_OPTION = r"option|alternative|scenario|bid(?:der)?|tender(?:er)?"
_NAME = r"(?: name| address| description| ref\w*| no\.?)?"
_OPTIONS = regex.compile(rf"\b(?:{_OPTION})s?{_NAME}$", regex.I)  # "Option description"
_SITES = regex.compile(rf"\b(?:site|route)s?{_NAME}$", regex.I)
_ONE_OPTION = regex.compile(rf"(?i:{_OPTION}|site) (?:\d|\p{{Lu}}\b)|(?i:do (?:nothing|minimum))")  # "Option B"
_COUNT = regex.compile(r"\d\d?")
_EFFECT = regex.compile(r"[-–+?0/ ]{1,7}")  # the scale of an appraisal: "++", "0", "+/-", "?"

MIN_SUBJECTS = 4  # scored columns of a matrix; one fewer if no header has a role, and two if it compares options

_CRITERIA = frozenset("benefit benefits cost costs quality risk risks".split())
"""The aspects by which sites are also chosen. Time and budget show that work on them has begun."""


def dashboard_aspects(columns: Sequence[RagColumn], rated: Sequence[RagColumn]) -> list[RagColumn]:
    """The columns that rate aspects of delivery, such as cost and time, if there are several.

    Args:
        columns: All columns.
        rated: Those that rate their rows by their own evidence. An aspect may also be green throughout.
    """
    named = [c for c in columns if aspect_named(c.header) and not c.declared_role and _is_graded(c, rated)]
    names = {aspect_named(c.header) for c in named}
    of_projects = lists_projects(columns)
    if not _report_progress(named, of_projects=of_projects):
        return []
    if lists_risks(columns) or _is_scorecard(columns, rated):
        return []
    others = [c for c in columns if c not in named and _may_be_aspect(c, columns) and _is_graded(c, rated)]
    if of_projects:
        is_dashboard = len(names) + len(others) > 1 and len(others) <= len(names) + 1
    else:
        is_dashboard = len(names) > 1 and len(others) <= len(names)
    return [c for c in columns if c in named or c in others] if is_dashboard else []


def _is_scorecard(columns: Sequence[RagColumn], rated: Sequence[RagColumn]) -> bool:
    """Whether the rows are indicators whose results are rated."""
    return lists_indicators(columns) and any(c.is_result and c.is_numeric for c in rated)


def _is_graded(column: RagColumn, rated: Sequence[RagColumn]) -> bool:
    """Whether a column has grades. One tint is shading, unless a rated column uses it too."""
    if column in rated:
        return True
    if column.is_numeric or not (column.grades and column.holds_ratings):
        return False
    if any(grade.source != "colour" for grade in column.grades):
        return True
    used = {cell.fill for other in rated for cell in other.cells}
    return any(cell.fill is None or cell.fill in used or not is_pale(cell.fill) for cell in column.cells)


def _report_progress(named: Sequence[RagColumn], *, of_projects: bool) -> bool:
    """Whether the grades under some aspects are not scores, estimates ("High", "££") or the colours of whole rows."""
    specific = [c for c in named if aspect_named(c.header) not in GENERAL_ASPECTS]
    if not specific or all(c.is_numeric or _holds_effects(c) for c in named):
        return False
    if any(map(_shows_only_statuses, specific)):
        return True
    if any(c.mostly(RANK.fullmatch) and not RISK.search(c.header) for c in specific):
        return False
    if any(map(_shows_only_statuses, named)):
        return True
    return of_projects and not all(c.agrees_with(named[0]) for c in named)


def _shows_only_statuses(column: RagColumn) -> bool:
    """Whether most cells have a status in words, a symbol or no text."""
    others = [t for t in column.texts if len(t) > 1 and not (read_status(t) or read_answer(t, column.header))]
    return 2 * len(others) <= len(column.cells)


def _may_be_aspect(column: RagColumn, columns: Sequence[RagColumn]) -> bool:
    """Whether a column rates one subject, and not the whole row or a period: "Design", "Outputs", "Legal RAG"."""
    if not column.header or column.period or column.declared_role or sums_up(column):
        return False
    if column.role == "status":
        return _rates_subject(column.header, columns) and not labels_status(column.header)
    if column.is_unknown:
        return column.holds_ratings
    is_field = column.role in ("direction", "previous", "previous_status", "commentary", "lead", "ref")
    return not is_field and not column.is_numeric and _shows_only_statuses(column)


def _rates_subject(header: str, columns: Sequence[RagColumn]) -> bool:
    """Whether a rating's header has a subject: "Deliverables RAG". In a list of deliverables, that rates the row."""
    listed = {word for c in columns if c.role == "title" and not c.holds_ratings for word in folded_words(c.header)}
    return names_subject(header) or any(word in _SUBJECTS and word not in listed for word in folded_words(header))


def sums_up(column: RagColumn) -> bool:
    """Whether a column is headed as the rating of the whole row: "Combined RAG", but not "Current cost"."""
    return _SUMS_UP.search(column.header) is not None and not aspect_named(column.header) and column.shows_colours


def lists_projects(columns: Sequence[RagColumn]) -> bool:
    """Whether the rows are headed as projects or the like."""
    return any(_PROJECTS.search(c.header) and not c.holds_ratings for c in columns)


def lists_risks(columns: Sequence[RagColumn]) -> bool:
    """Whether the rows are risks, so that cost and time are kinds of impact."""
    names = next((c for c in columns if c.role == "title" and not c.holds_ratings), None)
    if names and names.index < 2 and RISK.search(names.header):
        return True
    return not lists_projects(columns) and any(_OF_REGISTER.search(c.header) for c in columns)


def lists_indicators(columns: Sequence[RagColumn]) -> bool:
    """Whether the rows are headed as performance indicators."""
    return any(_INDICATORS.search(c.header) and not c.holds_ratings for c in columns)


def compares_options(columns: Sequence[RagColumn], scored: Sequence[RagColumn]) -> bool:
    """Whether the rows or the columns are options or sites, and nobody is delivering them."""
    if _tracks_delivery(columns):
        return False
    if sum(bool(_ONE_OPTION.match(c.header)) for c in columns) > 1:
        return True
    for column in columns[:2]:
        are_sites = _SITES.search(column.header) and not (_rate_works(scored) or _are_two_unknowns(scored))
        if are_sites or _OPTIONS.search(column.header) or column.mostly(_ONE_OPTION.match):
            return not any(_PROJECTS.fullmatch(c.header) for c in columns if c is not column)
    return False


def _rate_works(scored: Sequence[RagColumn]) -> bool:
    """Whether most columns are aspects of delivery, as for the sites of a capital programme."""
    names = [name for c in scored if (name := aspect_named(c.header))]
    return 2 * len(names) > len(scored) and not _CRITERIA.issuperset(names)


def _are_two_unknowns(scored: Sequence[RagColumn]) -> bool:
    """Whether too little is scored to show a choice of sites. "Condition" and "Insured" rate those of an estate."""
    return len(scored) == 2 and all(c.is_unknown and not aspect_named(c.header) for c in scored)


def _tracks_delivery(columns: Sequence[RagColumn]) -> bool:
    return any(c.role in ("target", "lead", "due") and not c.grades and not _holds_effects(c) for c in columns)


def matrix_columns(candidates: Sequence[RagColumn], columns: Sequence[RagColumn]) -> list[RagColumn]:
    """Those of some columns that score the rows against many subjects, however few colours each has; else empty."""
    names = next((c for c in columns if c.is_text and not c.repeats and not c.holds_ratings), None)
    bands = {(cell.row, cell.fill) for cell in names.cells if cell.fill is not None} if names else set()
    scored = [c for c in candidates if c is not names and _is_scored(c, bands)]
    if len(scored) < 2 or _tracks_delivery(columns):
        return []
    is_appraisal = sum(map(_holds_effects, scored)) > 1
    are_alike = len({c.holds_ratings for c in scored}) == 1  # unlike a rating and its coloured comment
    are_subjects = all(c.is_unknown and c.holds_ratings for c in scored)
    are_many = len(scored) >= (MIN_SUBJECTS - 1 if are_subjects else MIN_SUBJECTS)
    return scored if are_many or is_appraisal or (are_alike and compares_options(columns, scored)) else []


def _is_scored(column: RagColumn, bands: set[tuple[int, int]]) -> bool:
    """Whether a column has grades or colours of its own. `bands` has the number and fill of each coloured row."""
    if _holds_shaded_counts(column):
        return False
    own = (cell for cell in column.cells if (cell.row, cell.fill) not in bands and cell.colspan == 1)
    if any(light_in(cell) or fill_status(cell) == "blue" for cell in own):
        return True
    return column.mostly(rag_grade) or _holds_effects(column)


def _holds_shaded_counts(column: RagColumn) -> bool:
    """Whether different small numbers share one fill, as the numbers of urgent findings in some audits do."""
    has_one_fill = len({cell.fill for cell in column.cells}) == 1
    return has_one_fill and len({*column.texts}) > 1 and column.mostly(_COUNT.fullmatch)


def _holds_effects(column: RagColumn) -> bool:
    """Whether a column has the signs of an appraisal. Dashes or zeros alone may only be blanks."""
    return column.mostly(_EFFECT.fullmatch) and any("+" in text for text in column.texts)
