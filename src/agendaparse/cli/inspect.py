"""The `agendaparse inspect` command, which shows how a page was laid out and labelled."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from agendaparse.cli.options import (
    EngineOption,
    FileArgument,
    InputFormatOption,
    OcrOption,
    PasswordOption,
    ProfileOption,
)
from agendaparse.cli.output import exit_codes, stem
from agendaparse.display.console import escape_controls
from agendaparse.errors import UsageError
from agendaparse.utils.advice import warn_caller

if TYPE_CHECKING:
    from agendaparse.document import Document


def inspect(
    file: FileArgument,
    page: Annotated[
        int | None, typer.Option("--page", "-p", metavar="N", help="The PDF page, from 1.", show_default="1")
    ] = None,
    output: Annotated[
        Path | None,
        typer.Option("--output", "--out", "-o", metavar="PATH", help="The image to write. [default: FILE-page-N.png]"),
    ] = None,
    text: Annotated[bool, typer.Option("--text", help="Print the blocks in reading order; draw nothing.")] = False,
    roles: Annotated[
        bool, typer.Option("--roles", help="Show each block's role. With --text, also its reason and fields.")
    ] = False,
    block: Annotated[
        str | None, typer.Option("--block", metavar="N|WORDS|FIELD", help="Explain how one block was parsed.")
    ] = None,
    table: Annotated[
        str | None, typer.Option("--table", metavar="WORDS", help="Explain how one table was found and headed.")
    ] = None,
    password: PasswordOption = None,
    engine: EngineOption = "auto",
    ocr: OcrOption = None,
    input_format: InputFormatOption = None,
    profile: ProfileOption = None,
) -> None:
    """Show how a page was laid out and parsed.

    By default, draws the lines, blocks, table cells, headers and footers on an image of the page, which needs a PDF.
    --text works for every format, and prints the whole document if the format has no pages, such as Markdown or HTML.

    \b
    Examples:
      agendaparse inspect pack.pdf --page 7 -o page-7.png
      agendaparse inspect pack.pdf --page 7 --text
      agendaparse inspect pack.md --text
      agendaparse inspect pack.pdf --page 7 --roles --text
      agendaparse inspect pack.pdf --block "apologies for absence"      how was this text parsed?
      agendaparse inspect pack.pdf --block "minutes[0].concluded"       where did this value come from?
      agendaparse inspect pack.pdf --table "general fund"               why has this table this header?
    """  # noqa: D301 (click needs the \b character itself)
    from agendaparse.pipeline.profile import using_profile

    with exit_codes(), using_profile(profile):
        from agendaparse.document.reprint import as_printed
        from agendaparse.inspection.blocks.roles import Roles, role_marks
        from agendaparse.inspection.picture import COLOURS, draw_page, page_marks, page_text
        from agendaparse.inspection.tables import explain_table
        from agendaparse.pipeline.layout import lay_out_pack
        from agendaparse.readers import FORMS, read
        from agendaparse.readers.source import open_source

        if block is not None and table is not None:
            raise UsageError("--block and --table cannot be used together.", remedy="Give one of them.")
        source = open_source(sys.stdin.buffer if file == "-" else file)
        document = read(source, password=password, engine=engine, ocr="auto" if ocr is None else ocr, form=input_format)
        as_text = text or block is not None or table is not None
        if not as_text and document.media_type != FORMS["pdf"]:
            raise UsageError(
                f"Only PDFs can be drawn, and this was read as {document.media_type}.",
                remedy="Use --text to print the blocks.",
            )
        if as_text and output is not None:
            warn_caller(f"-o is for the image, so {str(output)!r} is not written. To save the text, use > FILE.")
        number = _page_number(document, page)
        layout = lay_out_pack(document)
        if block is not None:
            typer.echo(escape_controls(Roles(layout).explain(page if number else None, block)))
        elif table is not None:
            typer.echo(escape_controls(explain_table(layout, page and number, table)))
        elif as_text and roles:
            typer.echo(escape_controls(Roles(layout).text(number)))
        elif as_text:
            printed = as_printed(layout)
            numbers = [number] if number else [shown.number for shown in printed.pages]
            typer.echo(escape_controls("\n".join(page_text(printed, each) for each in numbers)))
        else:
            number = number or 1
            marks, colours = (
                role_marks(Roles(layout).on(number)) if roles else (page_marks(as_printed(layout), number), COLOURS)
            )
            target = output or Path(f"{stem(file)}-page-{number}.png")
            draw_page(source, number, marks, target, colours=colours, password=password)
            typer.echo(escape_controls(str(target)))


def _page_number(document: Document, requested: int | None) -> int | None:
    """The PDF page to show, or None for a format without pages."""
    if not (document.paged and document.cited):
        return None
    if requested == 0:
        warn_caller("Pages are counted from 1, so --page 0 shows page 1.")
    number = requested or 1
    if not 1 <= number <= document.page_count:
        raise UsageError(
            f"There is no PDF page {number}: the document has {document.page_count}.",
            remedy=f"Give a PDF page from 1 to {document.page_count}. Printed page numbers may differ.",
        )
    return number
