"""Options shared by the commands that parse files."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from agendaparse.utils.pages import select_pages

if TYPE_CHECKING:
    from agendaparse.profiles import Profile

EngineName = Literal["auto", "pdfium", "pdfplumber"]
TablesName = Literal["auto", "camelot"]
FileArgument = Annotated[str, typer.Argument(metavar="FILE", help="A paper, or - for standard input.")]
FilesArgument = Annotated[
    list[str], typer.Argument(metavar="FILE", help="Papers (PDF, Word, HTML ...), or - for standard input.")
]
PagesOption = Annotated[
    str | None,
    typer.Option(
        "--pages", metavar="1-40", help="Read only these PDF pages: 7, 1-40, 10-, -5 or a list such as 1-3,7."
    ),
]
PasswordOption = Annotated[
    str | None,
    typer.Option("--password", envvar="AGENDAPARSE_PASSWORD", help="The password of an encrypted PDF."),
]
EngineOption = Annotated[EngineName, typer.Option("--engine", help="The PDF engine. pdfplumber is slower.")]
OcrOption = Annotated[
    bool | None,
    typer.Option(
        "--ocr/--no-ocr",
        help="Use OCR on scanned pages. [default: if OCR is installed]",
        show_default=False,
    ),
]
TablesOption = Annotated[
    TablesName, typer.Option("--tables", help="The reader for table cells in a PDF. camelot is slower.")
]
CorrectionsOption = Annotated[
    Path | None,
    typer.Option(
        "--corrections",
        metavar="PATH",
        help="Apply corrections saved from a review page: a file, or a folder of them.",
    ),
]
ProfileOption = Annotated[
    Path | None,
    typer.Option("--profile", metavar="FILE.toml", help="A profile with the council's own names and wording."),
]
PartsOption = Annotated[
    str | None,
    typer.Option(
        "--parts",
        metavar="agenda,minutes",
        help="Parse only these parts: meeting, membership, agenda, minutes, reports, rag_tables, work_plans, sections.",
    ),
]
MaxCharsOption = Annotated[
    int | None,
    typer.Option("--max-chars", min=1, metavar="N", help="Maximum length of a chunk. [default: 1500]"),
]
FormatName = Literal["pdf", "docx", "doc", "rtf", "odt", "markdown", "html", "text", "hocr", "alto", "pdf2xml"]
InputFormatOption = Annotated[
    FormatName | None,
    typer.Option("--as", help="The input format. [default: detected from the content]", show_default=False),
]


def load_profile(path: Path | None) -> Profile | None:
    """Load the file given with `--profile`, so that a mistake in it is reported once, before any paper is read."""
    if path is None:
        return None
    from agendaparse.profiles import Profile

    return Profile.load(path)


def checked_pages(text: str | None) -> str | None:
    """Return the value of `--pages` if it is valid, so that a mistake is reported once, before any paper is read."""
    select_pages(text)
    return text
