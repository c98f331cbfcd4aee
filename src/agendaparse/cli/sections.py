"""The output of `agendaparse sections`."""

from collections.abc import Iterable
from io import StringIO
from typing import Final

from pydantic_core import to_json

from agendaparse.display.console import escape_controls, render_text
from agendaparse.models import AgendaPack
from agendaparse.tabular.cells import write_rows

_COLUMNS: Final = ("file", "first_page", "last_page", "kind", "agenda_item", "title")


def sections_text(pack: AgendaPack, form: str, *, terminal: bool) -> str:
    """Format the sections of a pack.

    Args:
        pack: The parsed pack.
        form: "table", "json", "jsonl" (one section per line, with its file) or "csv" (without a header line).
        terminal: Whether the text goes to a terminal.
    """
    if form == "table":
        from agendaparse.cli.summary import print_part
        from agendaparse.display.record_tables import sections_table
        from agendaparse.display.view import DisplayPart

        part = DisplayPart(f"Sections of {pack.source.name or 'the document'}", [sections_table(pack.sections)])
        return render_text(lambda console: print_part(part, console), terminal=terminal)
    listed = [section.model_dump(mode="json", exclude={"blocks"}) for section in pack.sections]
    if form == "json":
        text = to_json(listed, indent=2).decode() + "\n"
    elif form == "jsonl":
        lines = ({"file": pack.source.name, **section} for section in listed)
        text = "".join(to_json(line).decode() + "\n" for line in lines)
    else:
        text = _csv([pack.source.name, *(getattr(section, name) for name in _COLUMNS[1:])] for section in pack.sections)
    return escape_controls(text) if terminal else text


def _csv(rows: Iterable[Iterable[object]]) -> str:
    buffer = StringIO(newline="")
    write_rows(buffer, rows)
    return buffer.getvalue()


HEADER: Final = _csv([_COLUMNS])
"""The header line of the "csv" format."""
