"""`vacuum`, in a module that can be imported without the optional `archive` dependencies."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING

from agendaparse.archive.open import archive_needed
from agendaparse.runtime.arguments import wrong_type

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive


def vacuum(archive: Archive | str | os.PathLike[str]) -> int:
    """Free the space of the files that later runs have replaced. Call it when nothing else has the archive open.

    Args:
        archive: An open archive, or its folder or URL.

    Returns:
        The number of files deleted.

    Raises:
        SourceError: There is no archive at the path, or a file cannot be deleted.
    """
    with archive_needed():
        from agendaparse.archive.reader import Archive
        from agendaparse.archive.storage.folder import open_store
        from agendaparse.archive.storage.manifest import delete_replaced, load_catalogue
    if isinstance(archive, Archive):
        return delete_replaced(archive.store, archive.catalogue)
    if not isinstance(archive, str | os.PathLike):
        raise wrong_type(vacuum, "archive", archive, "an archive or its path")
    store = open_store(archive)
    return delete_replaced(store, load_catalogue(store))
