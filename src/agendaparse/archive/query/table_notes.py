"""What to tell a user who reads a table that seems complete and is not."""

from __future__ import annotations

import warnings
from collections.abc import Iterator
from typing import Any

from agendaparse.archive.query.stored_files import has_agenda_applications, has_minute_links
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.errors import AgendaParseWarning
from agendaparse.tabular.table_names import NO_DECIDED_APPLICATIONS
from agendaparse.utils.advice import warn_caller


def warn_about_table(name: str, catalogue: Catalogue, *, stacklevel: int) -> None:
    """Give the note on a table, if it has one, as a warning. `stacklevel` counts from the caller."""
    if note := note_on_table(name, catalogue):
        warnings.warn(AgendaParseWarning(note), stacklevel=stacklevel + 1)


def note_on_table(name: str, catalogue: Catalogue) -> str | None:
    """Say what a table leaves out and how to get it, or return None."""
    if name == "applications" and not catalogue.rows(name) and catalogue.rows("agenda_applications"):
        return NO_DECIDED_APPLICATIONS
    if name == "agenda_applications" and (count := _older_agendas(catalogue)):
        return (
            f"`agenda_applications` leaves out the agendas that were stored before version 0.15: {count:,}. "
            "Run `agendaparse batch` on them again, with this archive as --out."
        )
    return None


def warn_about_older_minutes(catalogue: Catalogue) -> None:
    """Warn a caller who gets `warning_codes` if an empty value may hide a warning."""
    if count := _flagged_older_minutes(catalogue):
        warn_caller(
            f"`warning_codes` is empty for the flagged files that were stored before version 0.19: {count:,}. "
            "To fill it, run `agendaparse batch PAPERS --out ARCHIVE` again, with their files and this archive."
        )


def has_only_unlinked_warnings(catalogue: Catalogue) -> bool:
    """Whether an archive has flagged minutes, and no file that is new enough to give `warning_codes` a value."""
    if any(has_minute_links(row["version"]) for row in _parsed_files(catalogue)):
        return False
    return _flagged_older_minutes(catalogue) > 0


def _flagged_older_minutes(catalogue: Catalogue) -> int:
    key = ("files", "flagged older minutes")  # cached, because a caller may read a table in a loop
    if key not in catalogue.lookup_tables:
        flagged = (row for row in _parsed_files(catalogue) if row["needs_review"] is not False)
        older = {row["pack"] for row in flagged if not has_minute_links(row["version"])}
        catalogue.lookup_tables[key] = _count_with_rows(older, "minutes", catalogue)
    count: int = catalogue.lookup_tables[key]
    return count


def _older_agendas(catalogue: Catalogue) -> int:
    older = {row["pack"] for row in _parsed_files(catalogue) if not has_agenda_applications(row["version"])}
    return _count_with_rows(older, "agenda_items", catalogue)


def _parsed_files(catalogue: Catalogue) -> Iterator[dict[str, Any]]:
    parts = read_parts(catalogue, "files", ("pack", "status", "version", "needs_review"))
    return (row for part in parts for row in part.to_pylist() if row["status"] == "parsed")


def _count_with_rows(packs: set[str], table: str, catalogue: Catalogue) -> int:
    """How many of some packs have a row in a table."""
    if not packs:
        return 0
    return len(packs & {pack for part in read_parts(catalogue, table, ("pack",)) for pack in part["pack"].to_pylist()})
