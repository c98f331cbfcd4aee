"""The methods of a pack that may need the optional `archive` dependencies. This module can be imported without them."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from agendaparse.archive.open import archive_needed
from agendaparse.display.figure_views import FoundFigures
from agendaparse.errors import UsageError
from agendaparse.figures.arguments import check_unit, checked_year, phrases_for
from agendaparse.figures.records import figures_of
from agendaparse.models import AgendaPack
from agendaparse.models.figure import FigureUnit
from agendaparse.tabular.list_frames import LISTED_TABLES
from agendaparse.tabular.table_names import TABLE_OF_FIELD

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.archive.query.search.hits import SearchResults
    from agendaparse.archive.query.tables import TableReader


def linked_frame(pack: AgendaPack, name: str, *, brief: bool) -> pd.DataFrame:
    """The frame of a table that has ids or links, which an archive of only this pack gives."""
    table = TABLE_OF_FIELD.get(name, name)
    with archive_needed(_what_needs_archive(table)):
        from agendaparse.archive.query.frames import table_frame

        reader = _tables_of(pack)[table]
    return table_frame(reader, brief=brief)


def _what_needs_archive(table: str) -> str:
    """The start of the error for a missing library, with the call that works without it if there is one."""
    if table in LISTED_TABLES:
        return f"to_frame({table!r}) and the frames of lists need only pandas, but the ids that brief=False adds"
    linked = f"Tables that link records, such as {table!r},"
    if table == "decisions":
        return f"For the decisions in minutes, to_frame('resolutions') needs only pandas. {linked}"
    return linked


def _tables_of(pack: AgendaPack) -> dict[str, TableReader]:
    """The tables of an archive that has only this pack. They are built once and kept on the pack, which is frozen."""
    from agendaparse.archive.export.rowsets import linked_tables

    tables: dict[str, TableReader] | None = getattr(pack, "_tables", None)
    if tables is None:
        tables = linked_tables([pack.model_copy()])  # a shallow copy, so that the tables do not keep the pack alive
        object.__setattr__(pack, "_tables", tables)
    return tables


def search(pack: AgendaPack, words: str, kind: str | None, limit: float | None) -> SearchResults:
    """See `AgendaPack.search`."""
    with archive_needed("Searches"):
        from agendaparse.archive.query.search.in_pack import search_pack
    return search_pack(pack, words, kind, limit)


def figures(pack: AgendaPack, words: str | None, year: str | None, unit: FigureUnit) -> FoundFigures:
    """See `AgendaPack.figures`."""
    year = checked_year(year)
    check_unit(unit)
    if pack.parts is not None and "sections" not in pack.parts:
        raise UsageError(
            "The pack has no figures, because it was parsed without its full text.",
            remedy='Parse it without `parts`, or add "sections" to them.',
        )
    if words is None:
        found = [figure for figure in figures_of(pack, unit) if year in (None, figure.year)]
    else:
        with archive_needed("Searches"):
            from agendaparse.archive.query.search.figure_ranking import FigureQuery
            from agendaparse.archive.query.search.pack_figures import find_in_pack
        found = find_in_pack(pack, FigureQuery(search(pack, words, None, 1).query, year, unit))
    return FoundFigures(found, words, phrases_for(year, unit))


def export(
    pack: AgendaPack, path: str | os.PathLike[str], to: str | None, *, bom: bool, tables: str | Sequence[str] | None
) -> list[Path]:
    """See `AgendaPack.export`."""
    with archive_needed():
        from agendaparse.archive.export.formats import exporter_for
        from agendaparse.archive.export.rowsets import PackRows
    write = exporter_for(path, to, bom=bom, tables=tables)
    return write(PackRows(pack))
