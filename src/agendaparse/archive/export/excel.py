"""Save an Excel workbook. This module can be imported without openpyxl."""

import errno
import tempfile
import traceback
from collections.abc import Sequence
from contextlib import suppress
from io import BytesIO
from pathlib import Path
from typing import Any, Final
from zipfile import ZipFile

from lxml.etree import SerialisationError

from agendaparse.archive.export.ownership import workbook_checksum
from agendaparse.archive.export.rowsets import Rowset
from agendaparse.errors import MissingExtraError, SourceError
from agendaparse.exporters.output_files.writing import writing_output
from agendaparse.utils.extras import how_to_install

MAX_ROWS: Final = 1_048_576
"""Excel's limit for a sheet, including the header row."""


def write_excel(
    rowset: Rowset, target: Path, *, tables: Sequence[str] = (), rows_per_sheet: int = MAX_ROWS
) -> list[Path]:
    """Write a contents sheet, a sheet for each table that has rows, and a sheet for each printed table.

    Args:
        rowset: What to write.
        target: The output file, which is replaced if it exists.
        tables: The only tables to write, in this order, even if they have no rows.
        rows_per_sheet: Number of rows after which a table continues on another sheet.

    Returns:
        The file written.

    Raises:
        UsageError: openpyxl is not installed.
        SourceError: The file, or a temporary file, cannot be written.
    """
    try:
        from openpyxl import Workbook

        from agendaparse.archive.export.sheets import write_sheets
    except ImportError as error:
        raise MissingExtraError("Excel files need openpyxl.", remedy=how_to_install("excel")) from error
    book = Workbook(write_only=True)
    content = BytesIO()
    try:
        write_sheets(book, rowset, tables, rows_per_sheet)
        book.save(content)
    except (OSError, SerialisationError) as error:  # openpyxl writes each sheet to a temporary file
        _abandon(book, error)
        raise _temporary_file_error(error) from error
    with ZipFile(content, "a") as workbook:
        workbook.comment = workbook_checksum(workbook)
    with writing_output(target) as temporary:
        temporary.write_bytes(content.getbuffer())
    return [target]


def _abandon(book: Any, error: Exception) -> None:
    """Close the unfinished files. Left to the garbage collector, each would print a traceback."""
    for sheet in book.worksheets:
        for stream in (sheet._rows, sheet._writer):
            with suppress(Exception):
                stream.close()
    traceback.clear_frames(error.__traceback__)  # closes openpyxl's zip file while its buffer is still open


def _temporary_file_error(error: Exception) -> SourceError:
    if not isinstance(error, OSError):  # lxml gives only the name of the error, such as "IO_ENOSPC"
        error = OSError(getattr(errno, str(error).removeprefix("IO_"), errno.EIO), str(error))
    return SourceError(
        str(SourceError.for_writing(tempfile.tempdir or "the temporary folder", error)),
        remedy="Free some space for temporary files, or set TMPDIR to a folder on another disk.",
    )
