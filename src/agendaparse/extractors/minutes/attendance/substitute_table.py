"""Two columns of absent members and their substitutes, headed like "Ordinary Member" and "Reserve Member"."""

from collections.abc import Sequence

from agendaparse.document import Block, Table
from agendaparse.document.texts import sources_of
from agendaparse.extractors.minutes.attendance.roster import Attendee, Roster
from agendaparse.extractors.minutes.attendance.spans import ListRow, ListSpan, cell_rows, printed_rows
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.cells import is_name_cell
from agendaparse.grammar.names.entries import read_entry
from agendaparse.grammar.names.titles import ANY_CLLR

_SUBSTITUTE_HEADER = regex.compile(
    rf"""
    (?: (?:reserve|substitute|alternate) s? (?: \s+ (?: members? | {ANY_CLLR} ) )?  # "Reserve Member"
      | substituted \s+ by | temporary \s+ appointment                              # "Substituted by:"
    ) :?
    """,
    regex.IX,
)


def read_substitute_table(
    body: Sequence[Block], tables: Sequence[Table], roster: Roster, *, apologised: bool
) -> list[Block]:
    """Add the people in a table of substitutes to a roster.

    Args:
        body: The blocks of an item.
        tables: The tables that they may come from.
        roster: Receives the people.
        apologised: Whether the item records apologies, so that the members who were replaced sent theirs.

    Returns:
        The blocks that are not part of the table.
    """
    if not any(block.table is not None or _SUBSTITUTE_HEADER.search(block.text) for block in body):
        return list(body)
    rows = printed_rows(body) or cell_rows(body, tables)
    start = next((at for at, row in enumerate(rows) if _substitute_header(row) is not None), None)
    if start is None or (header := _substitute_header(rows[start])) is None:
        return list(body)
    read = [rows[start], *(row for row in rows[start + 1 :] if _read_row(row, header, roster, apologised=apologised))]
    used = {id(source) for row in read for span in row.spans for source in span.sources}
    rest = [block for block in body if block.table is None and used.isdisjoint(map(id, sources_of([block])))]
    return rest if len(read) > 1 else list(body)


def _substitute_header(row: ListRow) -> ListSpan | None:
    """The heading of the substitutes' column, if a row has that and another heading."""
    if len(row.spans) != 2 or any(is_name_cell(span.text) for span in row.spans):
        return None
    return next((span for span in row.spans if _SUBSTITUTE_HEADER.fullmatch(span.text)), None)


def _read_row(row: ListRow, header: ListSpan, roster: Roster, *, apologised: bool) -> bool:
    """Read a member and any substitute beside them. Return whether the row had a member."""
    names = [span for span in row.spans if is_name_cell(span.text)] if len(row.spans) <= 2 else []
    absent = [person for span in names if not span.aligned_with(header) for person in read_entry(span.text)]
    substitutes = [person for span in names if span.aligned_with(header) for person in read_entry(span.text)]
    sources = [source for span in row.spans for source in span.sources]
    if apologised:
        for person in absent:
            roster.add(Attendee(person, "apologies", sources=sources))
    for substitute, replaced in zip(substitutes, absent, strict=False):
        roster.add_substitute(substitute, replaced, sources)
    return bool(absent)
