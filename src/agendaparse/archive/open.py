"""What can be imported without the libraries an archive needs: `open_archive`, and what says that one is missing."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from agendaparse.errors import UsageError
from agendaparse.extras import install_command

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive


@contextmanager
def archive_needed() -> Iterator[None]:
    """Say what to install where an import within fails.

    Raises:
        UsageError: A library that archives need is not installed.
    """
    try:
        yield
    except ImportError as error:
        raise UsageError(
            f"Archives and exports need a library that is not installed ({error.name}).",
            remedy=f"Run: {install_command('archive')}",
        ) from error


def open_archive(path: str | os.PathLike[str], **options: Any) -> Archive:
    """Open an archive that `agendaparse batch` made.

    Args:
        path: Its folder, or the URL of it on any filesystem that fsspec knows (`s3://bucket/archive`).
        **options: What fsspec is given to open the filesystem, such as keys.

    Returns:
        The archive, to read from and to ask.

    Raises:
        SourceError: There is no archive, or a later version wrote it.
        UsageError: A library that archives need is not installed.
    """
    with archive_needed():
        from agendaparse.archive.reader import Archive
        from agendaparse.archive.storage.folder import open_store
    return Archive(open_store(path, **options))
