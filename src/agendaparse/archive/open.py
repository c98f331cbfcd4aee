"""`open_archive`, in a module that can be imported without the optional `archive` dependencies."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from agendaparse.errors import MissingExtraError
from agendaparse.runtime.arguments import checks_types
from agendaparse.utils.extras import how_to_install

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive


@contextmanager
def archive_needed(features: str = "Archives and exports") -> Iterator[None]:
    """Turn an `ImportError` inside the block into a `MissingExtraError` that says what to install."""
    try:
        yield
    except MissingExtraError:  # it names its own extra
        raise
    except ImportError as error:
        if (error.name or "").partition(".")[0] in sys.stdlib_module_names:
            raise MissingExtraError(
                f"{features} need a standard module that this Python was built without ({error.name}).",
                remedy="Use a complete Python, such as one from python.org or uv. To build one with Zstandard (_zstd), "
                "first install the headers of libzstd.",
            ) from error
        raise MissingExtraError(
            f"{features} need a library that is not installed ({error.name}).",
            remedy=how_to_install("archive"),
        ) from error


@checks_types()
def open_archive(path: str | os.PathLike[str], **options: Any) -> Archive:
    """Open an archive that `agendaparse batch` made.

    Args:
        path: Its folder, or its URL on any filesystem that fsspec supports (`s3://bucket/archive`).
        **options: Storage options for fsspec, such as credentials.

    Returns:
        The archive.

    Raises:
        SourceError: There is no archive at the path, or a later version wrote it.
        UsageError: A library that archives need is not installed.

    Warns:
        AgendaParseWarning: An earlier version stored some results, so they lack what a new `batch` would give.
    """
    with archive_needed():
        from agendaparse.archive.old_rows import warn_of_older_results
        from agendaparse.archive.reader import Archive
        from agendaparse.archive.storage.folder import open_store
    archive = Archive(open_store(path, **options))
    warn_of_older_results(archive.catalogue)
    return archive
