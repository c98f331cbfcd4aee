"""Tables as camelot reads them, for those who ask for it: the areas are ours, the cells are its."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Iterator, Sequence

from agendaparse.document import PageLayout, Table
from agendaparse.errors import UsageError
from agendaparse.extras import install_command
from agendaparse.readers.source import Source

MARGIN = 2.0  # points around an area: camelot leaves out what lies on its edge


def camelot_reader(
    source: Source, password: str | None = None
) -> Callable[[Sequence[tuple[PageLayout, Table]]], Iterator[list[list[str]]]]:
    """What gives the rows that camelot reads where tables stand; none where it finds no table or fails.

    Args:
        source: The PDF.
        password: What opens it.

    Raises:
        UsageError: camelot is not installed.
    """
    try:
        from camelot.io import read_pdf
    except ImportError as error:
        raise UsageError("camelot is not installed.", remedy=f"Run: {install_command('camelot')}") from error
    from agendaparse.readers.pdf.lock import using_pdfium  # camelot renders pages with PDFium

    content = source.content()

    def rows(page: PageLayout, table: Table) -> list[list[str]]:
        if table.box is None:
            return []
        x0, top, x1, bottom = table.box
        corners = (x0 - MARGIN, page.height - top + MARGIN, x1 + MARGIN, page.height - bottom - MARGIN)
        with using_pdfium(), warnings.catch_warnings():
            warnings.simplefilter("ignore")
            try:
                found = read_pdf(
                    content, str(page.number), password, "lattice" if table.ruled else "stream",
                    table_areas=[",".join(f"{edge:.1f}" for edge in corners)], suppress_stdout=True,
                )  # fmt: skip
                read = [[" ".join(text.split()) for text in row] for one in found for row in one.df.values.tolist()]
            except Exception:  # it raises whatever its parsers raise; a table it cannot read stays ours
                return []
        return [row for row in read if any(row)]

    return lambda tables: (rows(page, table) for page, table in tables)
