"""The methods of a pack that need the optional `archive` dependencies. This module can be imported without them."""

from __future__ import annotations

import os
from pathlib import Path
from typing import TYPE_CHECKING

from agendaparse.archive.open import archive_needed
from agendaparse.models import AgendaPack

if TYPE_CHECKING:
    from agendaparse.archive.query.search import SearchResults


def search(pack: AgendaPack, words: str, kind: str | None, limit: float | None) -> SearchResults:
    """See `AgendaPack.search`."""
    with archive_needed("Searches"):
        from agendaparse.archive.query.search.in_pack import search_pack
    return search_pack(pack, words, kind, limit)


def export(pack: AgendaPack, path: str | os.PathLike[str], to: str | None, *, bom: bool) -> list[Path]:
    """See `AgendaPack.export`."""
    with archive_needed():
        from agendaparse.archive.export.formats import exporter_for
        from agendaparse.archive.export.rowsets import PackRows
    write = exporter_for(path, to, bom=bom)
    return write(PackRows(pack))
