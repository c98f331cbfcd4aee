"""Read the cells of tables with camelot, in the areas where layout found them."""

import logging
import warnings
from collections.abc import Callable, Iterator, Sequence

from agendaparse.document import PageLayout, Table
from agendaparse.errors import MissingExtraError
from agendaparse.readers.source import Source
from agendaparse.runtime.deadline import checkpoint
from agendaparse.runtime.interruptions import reraise_interruption
from agendaparse.utils.extras import how_to_install

logger = logging.getLogger(__name__)

MARGIN = 2.0  # points around an area: camelot omits text on its edge


def camelot_reader(
    source: Source, password: str | None = None
) -> Callable[[Sequence[tuple[PageLayout, Table]]], Iterator[list[list[str]]]]:
    """A function that yields camelot's rows for each table; no rows if camelot finds none or fails.

    Args:
        source: The PDF.
        password: Its password.

    Raises:
        UsageError: camelot is not installed.
    """
    try:
        from camelot.io import read_pdf
    except ImportError as error:
        raise MissingExtraError("camelot is not installed.", remedy=how_to_install("camelot")) from error
    from agendaparse.readers.pdf.lock import pdfium_lock  # camelot renders pages with PDFium

    content = source.content()
    password = password or source.password

    def rows(page: PageLayout, table: Table) -> list[list[str]]:
        if table.box is None:
            return []
        checkpoint()
        x0, top, x1, bottom = table.box
        corners = (x0 - MARGIN, page.height - top + MARGIN, x1 + MARGIN, page.height - bottom - MARGIN)
        with pdfium_lock(), warnings.catch_warnings():
            warnings.simplefilter("ignore")
            try:
                found = read_pdf(
                    content, str(page.number), password, "lattice" if table.ruled else "stream",
                    table_areas=[",".join(f"{edge:.1f}" for edge in corners)], suppress_stdout=True,
                )  # fmt: skip
                read = [
                    [" ".join(text.split()) for text in row]
                    for camelot_table in found
                    for row in camelot_table.df.values.tolist()
                ]
            except Exception as error:  # camelot raises many types; a table that it cannot read is left as it was
                reraise_interruption(error)
                logger.debug("camelot could not read a table", exc_info=True)
                return []
        return [row for row in read if any(row)]

    return lambda tables: (rows(page, table) for page, table in tables)
