"""One function for each of the five parts of a pack. They all use the pipeline of `parse`."""

from __future__ import annotations

import inspect
import os
import warnings
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import nullcontext
from typing import TYPE_CHECKING, Any, TypedDict, Unpack, cast

from agendaparse.api import FileParser, Progress, errors_about_text, parse
from agendaparse.errors import AgendaParseWarning, SourceError, UsageError
from agendaparse.grammar.part_marks import MarkedPart
from agendaparse.models import AgendaItem, AgendaPack, Diagnostic, Member, Minutes, RagTable, Report
from agendaparse.models.common import describe_start
from agendaparse.models.lists import RecordTuple
from agendaparse.pipeline.model_options import ModelLike
from agendaparse.pipeline.profile import using_profile
from agendaparse.pipeline.single_part import warnings_about
from agendaparse.profiles import ProfileLike
from agendaparse.readers import Engine, Form, Ocr, Tables
from agendaparse.readers.grids.cells import Grid
from agendaparse.readers.grids.continuations import join_grids
from agendaparse.readers.grids.html import as_html
from agendaparse.readers.grids.sources import TablesLike, grids_in
from agendaparse.readers.source import SAMPLE, SourceLike, identify_text
from agendaparse.runtime.arguments import check_arguments, checks_types, describe_unknown
from agendaparse.utils.pages import select_pages

if TYPE_CHECKING:
    from agendaparse.corrections import Corrections
    from agendaparse.model_reader.reader import ModelReader

Sources = SourceLike | Sequence[SourceLike]

_CALLER = 5  # the stack level of the user's call: above `_warn`, its caller, the public function and its type check
_MAX_QUOTED_CHARS = 200
_PARSE_DEFAULTS: Mapping[str, Any] = inspect.unwrap(parse).__kwdefaults__


class ExtractOptions(TypedDict, total=False):
    """The options of the `extract_` functions. They are those of `parse`, without `parts`."""

    name: str | Sequence[str] | None
    timeout: float | None
    password: str | None
    engine: Engine
    ocr: Ocr
    pages: int | str | Iterable[int] | None
    progress: Progress | None
    form: Form | None
    tables: Tables
    corrections: str | os.PathLike[str] | Mapping[str, Corrections] | None
    profile: ProfileLike | None
    model: ModelLike | ModelReader | None
    answers: str | os.PathLike[str] | None


@checks_types("source")
def extract_membership(
    source: Sources | None = None, *, text: str | None = None, **options: Unpack[ExtractOptions]
) -> RecordTuple[Member]:
    """Return the members of the committee with their roles, as in `AgendaPack.membership`.

    Of a PDF with more than 50 pages, only the front is read if that has the members. If it has only the agenda, the
    later pages are read without OCR, unless `ocr` is True.

    Args:
        source: A path, bytes, a binary file or a list of them, as for `parse`.
        text: A string in place of `source`. It may be a fragment, such as "Cllr Ash (Chair), Cllr Elm".
        **options: Those of `parse`, such as `pages` and `profile`.

    Warns:
        AgendaParseWarning: A member may be wrong or missing.
    """
    return _parse_for(extract_membership, "membership", source, text, options).membership


@checks_types("source")
def extract_agenda(
    source: Sources | None = None, *, text: str | None = None, **options: Unpack[ExtractOptions]
) -> RecordTuple[AgendaItem]:
    """Return the items of the agenda, as in `AgendaPack.agenda`.

    Of a PDF with more than 50 pages, only the front is read if that has the agenda.

    Args:
        source: A path, bytes, a binary file or a list of them, as for `parse`.
        text: A string in place of `source`. It may be a fragment, such as three numbered lines.
        **options: Those of `parse`, such as `pages` and `profile`.

    Warns:
        AgendaParseWarning: An item may be wrong or missing.
    """
    return _parse_for(extract_agenda, "agenda", source, text, options).agenda


@checks_types("source")
def extract_minutes(
    source: Sources | None = None, *, text: str | None = None, **options: Unpack[ExtractOptions]
) -> RecordTuple[Minutes]:
    """Return each set of minutes with its attendance, items and decisions, as in `AgendaPack.minutes`.

    Args:
        source: A path, bytes, a binary file or a list of them, as for `parse`.
        text: A string in place of `source`. It may be a fragment, such as one item with its resolution.
        **options: Those of `parse`, such as `pages` and `profile`.

    Warns:
        AgendaParseWarning: Part of the minutes may be wrong or missing.
    """
    return _parse_for(extract_minutes, "minutes", source, text, options).minutes


@checks_types("source")
def extract_reports(
    source: Sources | None = None, *, text: str | None = None, **options: Unpack[ExtractOptions]
) -> RecordTuple[Report]:
    """Return each officer report with its title block and recommendations, as in `AgendaPack.reports`.

    Args:
        source: A path, bytes, a binary file or a list of them, as for `parse`.
        text: A string in place of `source`. It may be a fragment, such as a title and a recommendation.
        **options: Those of `parse`, such as `pages` and `profile`.

    Warns:
        AgendaParseWarning: A report or one of its fields may be wrong or missing.
    """
    return _parse_for(extract_reports, "reports", source, text, options).reports


@checks_types("source")
def extract_rag_tables(
    source: Sources | TablesLike | None = None, *, text: str | None = None, **options: Unpack[ExtractOptions]
) -> RecordTuple[RagTable]:
    """Return each red/amber/green table with its rows, as in `AgendaPack.rag_tables`.

    Args:
        source: A path, bytes, a binary file or a list of them, as for `parse`. Or a table that another library has
            read: a pandas or polars frame, camelot's or pdfplumber's table, or a list of rows. Or a list of such
            tables, or a dictionary of them by title. Their statuses must be in words, and their rows cite no page.
        text: A string in place of `source`. It may be a fragment, such as a table typed with bars or tabs.
        **options: Those of `parse`, such as `pages` and `profile`.

    Warns:
        AgendaParseWarning: A table, row or status may be wrong or missing.
    """
    grids = grids_in(source) if text is None else None
    if grids is None:
        return _parse_for(extract_rag_tables, "rag_tables", cast("Sources | None", source), text, options).rag_tables
    return _rag_tables_in(grids, options)


def _rag_tables_in(grids: Sequence[Grid], options: ExtractOptions) -> RecordTuple[RagTable]:
    """Read the tables of another library, and issue the warnings about them."""
    from agendaparse.pipeline.given_tables import warnings_about_tables, with_given_names  # slow to import

    _check_options(extract_rag_tables, options)
    if not any(grid.rows for grid in grids):
        message = "No RAG table was found, because the tables that were given have no rows."
        _warn([Diagnostic(code="nothing-recognised", message=message, part="rag_tables")], None)
        return RecordTuple.of(RagTable)
    with using_profile(options.get("profile")):
        tables = join_grids(grids)
        pack = _parse(extract_rag_tables, "rag_tables", None, as_html(tables), {**options, "form": "html"})
        _warn(warnings_about_tables(pack, tables, is_only=len(grids) == 1), pack.source.name)
    return with_given_names(pack.rag_tables, tables)


def _parse_for(
    function: Callable[..., object], part: MarkedPart, source: Sources | None, text: str | None, options: ExtractOptions
) -> AgendaPack:
    """Parse a document in which the caller expects a part, and issue the warnings about that part."""
    pack = _parse(function, part, source, text, options)
    _warn(warnings_about(pack, part), pack.source.name)
    return pack


def _parse(
    function: Callable[..., object], part: MarkedPart, source: Sources | None, text: str | None, options: ExtractOptions
) -> AgendaPack:
    _check_options(function, options)
    file_options: dict[str, Any] = {**_PARSE_DEFAULTS, **options, "pages": select_pages(options.get("pages"))}
    if text is not None and options.get("form") is None and identify_text(text[:SAMPLE]) == "text/csv":
        file_options["form"] = "text"  # a CSV file is no paper, but a fragment may be a table typed with commas
    profile = file_options.pop("profile")
    model = file_options.pop("model")
    answers = file_options.pop("answers")
    parser = FileParser(**file_options, expected=part)
    sources = _source_of(function.__name__, source, text)
    with nullcontext() if text is None else errors_about_text(text):
        return parser.parse_all(sources, profile, model, answers)


def _check_options(function: Callable[..., object], options: ExtractOptions) -> None:
    if message := describe_unknown(function, options):
        raise TypeError(message)
    check_arguments(function, options.items(), unchecked=("model", "pages"), like=parse)


def _warn(diagnostics: Iterable[Diagnostic], source_name: str | None) -> None:
    for diagnostic in diagnostics:
        warnings.warn(AgendaParseWarning(_describe(diagnostic, source_name), diagnostic), stacklevel=_CALLER)


def _source_of(function: str, source: Sources | None, text: str | None) -> Sources:
    """The file or the text that the caller gave."""
    if source is None and text is not None:
        return text.encode(errors="replace")
    if source is None or text is not None:
        raise UsageError(
            f"{function}() takes either a file or text=.",
            remedy=f'Call {function}("pack.pdf") or {function}(text=string).',
        )
    for file in source if isinstance(source, list | tuple) else [source]:
        _reject_text_as_path(function, file)
    return source


def _reject_text_as_path(function: str, file: object) -> None:
    if isinstance(file, str) and not os.path.lexists(file):
        if len(file.split()) == 1 and ("*" in file or "://" in file):  # a pattern or a URL has its own error
            return
        shown = file if len(file) <= _MAX_QUOTED_CHARS else f"{file[:_MAX_QUOTED_CHARS]}…"
        raise SourceError(
            f"There is no file {shown!r}. For text, use text=.",
            remedy=f"Call {function}(text=string), or check the path.",
        )


def _describe(diagnostic: Diagnostic, source_name: str | None) -> str:
    """A diagnostic in one line. It names the file, because Python shows the same text only once."""
    where = next(iter(diagnostic.where), None)
    file = where.file if where and where.file else source_name
    start = describe_start(diagnostic.where)
    return f"{diagnostic.message} ({', '.join(filter(None, (diagnostic.code, file, start)))})"
