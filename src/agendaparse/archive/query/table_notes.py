"""What to tell a user who reads a table that seems complete and is not."""

from __future__ import annotations

import warnings

from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.errors import AgendaParseWarning
from agendaparse.tabular.table_names import NO_DECIDED_APPLICATIONS


def warn_about_table(name: str, catalogue: Catalogue, *, stacklevel: int) -> None:
    """Give the note on a table, if it has one, as a warning. `stacklevel` counts from the caller."""
    if note := note_on_table(name, catalogue):
        warnings.warn(AgendaParseWarning(note), stacklevel=stacklevel + 1)


def note_on_table(name: str, catalogue: Catalogue) -> str | None:
    """Say what a table leaves out and how to get it, or return None."""
    if name == "applications" and not catalogue.rows(name) and catalogue.rows("agenda_applications"):
        return NO_DECIDED_APPLICATIONS
    return None
