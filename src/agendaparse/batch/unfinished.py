"""The files of an archive that failed, or were read only in part."""

from collections.abc import Container, Mapping
from typing import Any

from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.writing.locations import time_added
from agendaparse.runtime.ocr_monitor import OUT_OF_TIME

_RETRY_COLUMNS = ("id", "source", "status", "form", "review_reasons", "added", "recorded")


def is_partial(row: Mapping[str, Any]) -> bool:
    """Return whether time ran out during the OCR of a row of `files`."""
    return row["status"] == "parsed" and OUT_OF_TIME in (row["review_reasons"] or ())


def count_unfinished(catalogue: Catalogue, failed_now: Container[str]) -> tuple[int, int]:
    """Count the partly read files, and the failures other than those with the ids `failed_now`.

    A file does not count once another has been saved over it, as when a damaged download is repeated.
    """
    sources = {
        row["source"] for row in rows_in(catalogue, "files", *_RETRY_COLUMNS) if is_partial(row) or _is_failure(row)
    }
    if not sources:
        return 0, 0
    versions = [row for row in rows_in(catalogue, "files", *_RETRY_COLUMNS) if row["source"] in sources]
    latest = {row["source"]: row for row in sorted(versions, key=time_added)}.values()
    return sum(map(is_partial, latest)), sum(_is_failure(row) and row["id"] not in failed_now for row in latest)


def _is_failure(row: Mapping[str, Any]) -> bool:
    """A file of a known kind that is not a paper, such as a spreadsheet, is no failure."""
    return row["status"] == "failed" and not row["form"]
