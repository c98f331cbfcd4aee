"""Explain why tables with red, amber and green cells gave no RAG rows."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from agendaparse.document import Table
from agendaparse.extractors.rag_tables.cells import light_in
from agendaparse.extractors.rag_tables.charts import may_be_diagram
from agendaparse.extractors.rag_tables.columns import is_value
from agendaparse.extractors.rag_tables.explained import colours_are_ratings
from agendaparse.extractors.rag_tables.legend import NO_KEY, key_strip, read_key
from agendaparse.extractors.rag_tables.objections import Objection, is_one_scale
from agendaparse.extractors.rag_tables.status_choice import MIN_ASPECTS
from agendaparse.extractors.rag_tables.status_counts import read_totals
from agendaparse.extractors.rag_tables.structure import structure_or_objection
from agendaparse.utils.grouping import group_by

MIN_MATRIX_COLUMNS = 2 * MIN_ASPECTS  # coloured columns, of which a short table may have many in one colour
DOUBTFUL_SHARE = 0.25  # of the rows, coloured in one column that may be a status after all


def with_reasons(tables: Sequence[Table]) -> Iterator[tuple[Table, Objection]]:
    """Each of a paper's tables with its reason. Names that are categories in one table are so in the later ones."""
    categories: set[tuple[str, int | None]] = set()
    for table in tables:
        names = {(cell.text, cell.fill) for cell in table.cells if cell.text and light_in(cell)}
        reason = Objection.CATEGORIES if len({fill for _, fill in names & categories}) > 1 else reason_for(table)
        if reason is Objection.CATEGORIES:
            categories |= names
        yield table, reason


def matrices_and_charts(tables: Iterable[Table]) -> dict[Table, Objection]:
    """Those of some tables that are plainly a matrix or a chart, whatever their words and colours."""
    found = {table: structure_or_objection(table, NO_KEY) for table in tables}
    return {table: reason for table, reason in found.items() if reason is Objection.MATRIX or reason is Objection.CHART}


def has_columns_of_figures(table: Table) -> bool:
    """Whether several columns are mostly figures, as in a budget. A matrix or a chart may have one."""
    columns = group_by((cell for cell in table.cells if cell.text and cell.row), lambda cell: cell.column)
    return sum(2 * sum(is_value(cell.text) for cell in cells) > len(cells) for cells in columns.values()) > 1


def reason_for(table: Table) -> Objection:
    """The reason why a table with red, amber and green cells is not a RAG table."""
    if read_totals(table):
        return Objection.TOTALS
    found = structure_or_objection(table, NO_KEY)
    if not isinstance(found, Objection):
        if is_one_scale(found.main_rating, found.columns):
            return Objection.CRITERIA
        found = Objection.NO_COLUMN if colours_are_ratings(found) else Objection.UNEXPLAINED
    if found.is_certain:
        return found
    if key_strip(table) or read_key([table]) != NO_KEY:
        return Objection.KEY
    if found is Objection.NO_COLUMN:
        found = _reason_by_colours(table)
    if found in (Objection.NO_COLUMN, Objection.NO_TITLE) and may_be_diagram(table):
        return Objection.CHART
    return found


def _reason_by_colours(table: Table) -> Objection:
    """Judge a table that has no rated column by how its colours are spread."""
    lights = [(cell.column, light) for cell in table.cells if cell.colspan == 1 and (light := light_in(cell))]
    counts, varieties = (Counter(column for column, _ in pairs) for pairs in (lights, {*lights}))
    is_matrix = sum(count > 1 for count in counts.values()) >= MIN_MATRIX_COLUMNS
    if is_matrix or sum(variety > 1 for variety in varieties.values()) >= MIN_ASPECTS:
        return Objection.ASPECTS
    fullest = max((counts[column] for column in counts if varieties[column] > 1), default=0)
    return Objection.NO_COLUMN if fullest >= DOUBTFUL_SHARE * len(table.rows) else Objection.HIGHLIGHTS
