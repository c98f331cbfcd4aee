"""The command `agendaparse inspect`, which shows a page as the library saw it."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Annotated

import typer

from agendaparse.cli.options import (
    EngineOption,
    FileArgument,
    FormOption,
    OcrOption,
    PasswordOption,
    ProfileOption,
)
from agendaparse.cli.output import exit_codes, stem
from agendaparse.display.console import harmless
from agendaparse.errors import UsageError


def inspect(
    file: FileArgument,
    page: Annotated[
        int | None, typer.Option("--page", "-p", metavar="N", help="Physical page, from 1.", show_default="1")
    ] = None,
    output: Annotated[
        Path | None,
        typer.Option("--output", "-o", metavar="PATH", help="The picture; FILE-page-N.png when left out."),
    ] = None,
    text: Annotated[bool, typer.Option("--text", help="Print what was read, in order, and draw nothing.")] = False,
    roles: Annotated[
        bool, typer.Option("--roles", help="Show what each block was taken for; with --text, why, and where it went.")
    ] = False,
    block: Annotated[
        str | None, typer.Option("--block", metavar="N|WORDS|FIELD", help="Tell all that decided about one block.")
    ] = None,
    password: PasswordOption = None,
    engine: EngineOption = "auto",
    ocr: OcrOption = None,
    as_form: FormOption = None,
    profile: ProfileOption = None,
) -> None:
    """Draw a page as the library saw it: every line, block, table cell and stamp in its box.

    Only PDFs can be drawn; --text shows what was read in every form, and the whole of a form without pages, such as
    Markdown or HTML.

    \b
    Examples:
      agendaparse inspect pack.pdf --page 7 -o page-7.png
      agendaparse inspect pack.pdf --page 7 --text
      agendaparse inspect pack.md --text
      agendaparse inspect pack.pdf --page 7 --roles --text
      agendaparse inspect pack.pdf --block "apologies for absence"      why was this read so?
      agendaparse inspect pack.pdf --block "minutes[0].concluded"       what was this read from?
    """  # noqa: D301 (click wants the real character)
    from agendaparse.pipeline.profile import using_profile

    with exit_codes(), using_profile(profile):
        from agendaparse.display.picture import COLOURS, draw_page, page_marks, page_text
        from agendaparse.layout import lay_out
        from agendaparse.readers import FORMS, open_source, read

        source = open_source(sys.stdin.buffer if file == "-" else file)
        document = read(source, password=password, engine=engine, ocr="auto" if ocr is None else ocr, form=as_form)
        text = text or block is not None
        if not text and document.media_type != FORMS["pdf"]:
            raise UsageError(
                f"Only PDFs can be drawn, and this was read as {document.media_type}.",
                remedy="Use --text, which shows what was read.",
            )
        paged = document.paged and document.cited
        number = page or 1
        if paged and not 1 <= number <= document.page_count:
            raise UsageError(
                f"There is no page {number}: the document has {document.page_count}.",
                remedy=f"Give a physical page from 1 to {document.page_count}; printed numbers may differ.",
            )
        laid = lay_out(document)
        if roles or block is not None:
            from agendaparse.display.roles import Roles, role_marks

            taken = Roles(laid)
            if block is not None:
                typer.echo(harmless(taken.explain(page if paged else None, block)))
                return
            if text:
                typer.echo(harmless(taken.text(number if paged else None)))
                return
            marks, colours = role_marks(taken.on(number))
        elif text:
            pages = [number] if paged else [part.number for part in laid.pages]
            typer.echo(harmless("\n".join(page_text(laid, one) for one in pages)))
            return
        else:
            marks, colours = page_marks(laid, number), COLOURS
        target = output or Path(f"{stem(file)}-page-{number}.png")
        draw_page(source, number, marks, target, colours=colours, password=password)
        typer.echo(harmless(str(target)))
