"""Explain a table: what found it, each join or split, and which rows are its header."""

from collections.abc import Iterator, Sequence
from textwrap import shorten

from agendaparse.document import Cell, DocumentLayout, Step, Table
from agendaparse.document.source_lines import line_range, source_lines_of
from agendaparse.errors import UsageError
from agendaparse.extractors.rag_tables.rows import rag_header
from agendaparse.inspection.blocks.lines import LINE_WIDTH, labelled_line, spaced_words
from agendaparse.layout.tables.header_rows import header_of
from agendaparse.models.common import describe_lines
from agendaparse.pipeline.stages import run_stages
from agendaparse.utils.plurals import plural

BODY_ROWS = 2  # shown below the header
MAX_OTHERS = 7  # tables that also match


def explain_table(layout: DocumentLayout, page: int | None, query: str) -> str:
    """Describe the first table that has some words, and say where any others are.

    Args:
        layout: The document.
        page: A PDF page that the table is on, or None to search the whole document.
        query: Whole words from its cells, in their order.

    Raises:
        UsageError: No table has those words.
    """
    stages = run_stages(layout)
    tables = [item for paper in stages.labelled.papers for item in paper.items if isinstance(item, Table)]
    if reprint := stages.layout.source.reprint:
        tables = list(map(reprint.printed_table, tables))
    words = spaced_words(query)
    found = [table for table in tables if (page is None or page in table.pages) and words in spaced_words(table.text)]
    if not found:
        raise UsageError(
            f"No table has the words {query!r}{f' on PDF page {page}' if page else ''}.",
            remedy="Give whole words from one cell. `--block` finds text that was not read as a table.",
        )
    has_lines = layout.source.has_source_lines and not layout.paged and not reprint
    places = [_place(table, has_lines=has_lines, has_pages=layout.source.cited) for table in found[: MAX_OTHERS + 1]]
    details = [("table", places[0]), *_details(found[0], may_be_rag=bool(stages.pack.rag_tables))]
    details += [("also in", place) for place in places[1:]]
    return "\n".join(labelled_line(name, text) for name, text in details)


def _place(table: Table, *, has_lines: bool, has_pages: bool) -> str:
    size = f"{len(table.rows)} {plural('row', len(table.rows))} and {table.width} {plural('column', table.width)}"
    if has_lines and (lines := line_range(source_lines_of([table]))):
        return f"{size}, on {describe_lines(lines)}"
    first, last = table.pages[0], table.pages[-1]
    if first is None or not has_pages:
        return size
    return f"{size}, on PDF page {first}" if first == last else f"{size}, on PDF pages {first} to {last}"


def _details(table: Table, *, may_be_rag: bool) -> Iterator[tuple[str, str]]:
    yield from (("step", _describe(step)) for step in table.steps)
    header = header_of(table)
    yield from (("header", _describe(step)) for step in header.steps)
    for index, row in enumerate(table.rows[: header.rows + BODY_ROWS]):
        part = "body" if index >= header.rows else "header"
        yield f"row {index + 1}", f"{part}: {_text(row)}"
    yield from (("caption", caption) for caption in header.captions)
    yield "columns", " | ".join(header.columns) if any(header.columns) else "none"
    if may_be_rag and (rated := rag_header(table)).columns != header.columns:
        yield "as RAG", _describe(Step(rag_header, f"if it has statuses, its columns are {' | '.join(rated.columns)}"))


def _describe(step: Step) -> str:
    path = step.rule.__module__.removeprefix("agendaparse.").replace(".", "/")
    return f"{step.reason} ({step.rule.__qualname__} in {path}.py)"


def _text(row: Sequence[Cell]) -> str:
    return shorten(" | ".join(cell.text for cell in row), LINE_WIDTH - 20, placeholder=" …")
