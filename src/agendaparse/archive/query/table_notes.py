"""What to tell a user who reads a table that seems complete and is not."""

from __future__ import annotations

import warnings

from agendaparse.archive.query.stored_files import has_agenda_applications, has_minute_links
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.errors import AgendaParseWarning
from agendaparse.utils.advice import warn_caller


def warn_about_table(name: str, catalogue: Catalogue, *, stacklevel: int) -> None:
    """Give the note on a table, if it has one, as a warning. `stacklevel` counts from the caller."""
    if note := note_on_table(name, catalogue):
        warnings.warn(AgendaParseWarning(note), stacklevel=stacklevel + 1)


def note_on_table(name: str, catalogue: Catalogue) -> str | None:
    """Say what a table leaves out and how to get it, or return None."""
    if name == "applications" and not catalogue.rows(name) and catalogue.rows("agenda_applications"):
        return (
            "`applications` is empty, because it covers only minutes and reports. "
            "The applications that an agenda lists are in the table `agenda_applications`."
        )
    if name == "agenda_applications" and (count := _older_agendas(catalogue)):
        return (
            f"`agenda_applications` leaves out the agendas that were stored before version 0.15: {count:,}. "
            "Run `agendaparse batch` on them again, with this archive as --out."
        )
    return None


def warn_about_older_minutes(catalogue: Catalogue) -> None:
    """Warn if an empty `warning_codes` may hide a warning, because flagged minutes were stored without their links."""
    columns = ("pack", "status", "version", "needs_review")
    files = (row for part in read_parts(catalogue, "files", columns) for row in part.to_pylist())
    flagged = (row for row in files if row["status"] == "parsed" and row["needs_review"] is not False)
    older = {row["pack"] for row in flagged if not has_minute_links(row["version"])}
    if count := _count_with_rows(older, "minutes", catalogue):
        warn_caller(
            f"`warning_codes` is empty for the flagged files that were stored before version 0.19: {count:,}. "
            "Run `agendaparse batch` on them again, with this archive as --out."
        )


def _older_agendas(catalogue: Catalogue) -> int:
    files = (row for part in read_parts(catalogue, "files", ("pack", "status", "version")) for row in part.to_pylist())
    older = {row["pack"] for row in files if row["status"] == "parsed" and not has_agenda_applications(row["version"])}
    return _count_with_rows(older, "agenda_items", catalogue)


def _count_with_rows(packs: set[str], table: str, catalogue: Catalogue) -> int:
    """How many of some packs have a row in a table."""
    if not packs:
        return 0
    return len(packs & {pack for part in read_parts(catalogue, table, ("pack",)) for pack in part["pack"].to_pylist()})
