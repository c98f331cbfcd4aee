"""Collect the quality of results from archives, folders, papers and stored JSON."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from pydantic import ValidationError

from agendaparse.archive.inputs.working_files import working_file_kind
from agendaparse.archive.open import open_archive
from agendaparse.checks.quality import warnings_in
from agendaparse.errors import AgendaParseError, NotAPdfError, SourceError, UsageError, failure_reason
from agendaparse.models import AgendaPack
from agendaparse.readers.source import HEAD_SIZE
from agendaparse.triage.report import CheckedPaper, CheckReport

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive

Parser = Callable[[str], AgendaPack]

_STORED_RESULTS = (".json", ".jsonl")
_FILE_COLUMNS = (
    "pack", "source", "status", "reason", "form", "message", "council", "needs_review", "review_reasons", "coverage",
)  # fmt: skip


def check(
    *sources: str | os.PathLike[str] | AgendaPack | Archive, parser: Parser | None = None, password: str | None = None
) -> CheckReport:
    """Find out which results need review.

    Args:
        *sources: Archives (open, or a path or URL), parsed packs, `.json` or `.jsonl` files that `parse` wrote, papers
            to parse now, and folders of any of these.
        parser: Parses a paper, given its path. The default is `agendaparse.parse`; use `functools.partial` to give
            it options.
        password: The password of encrypted papers, for the default parser and for their review pages.

    Returns:
        The report. A file that cannot be parsed is in it as a paper that needs review. Files that are not papers,
        such as spreadsheets or a README, are left out unless they are named.

    Raises:
        SourceError: A source does not exist.
        UsageError: A JSON file that was named is not the output of `parse`.
    """
    papers: list[CheckedPaper] = []
    for source in sources:
        if isinstance(source, AgendaPack):
            papers.append(_from_stored(source))
        elif not isinstance(source, str | os.PathLike):
            papers += _from_archive(source)
        elif "://" in os.fspath(source):
            papers += _from_archive(open_archive(source))
        else:
            papers += _from_path(Path(source), parser or partial(_parse, password=password), password)
    return CheckReport(tuple(papers))


def _parse(path: str, password: str | None) -> AgendaPack:
    from agendaparse.api import parse  # not needed for archives and stored results

    return parse(path, password=password)


def _from_path(path: Path, parser: Parser, password: str | None, *, named: bool = True) -> Iterator[CheckedPaper]:
    """Check a file or folder. `named` is false for what was only found in a folder."""
    try:
        if (path / "archive.json").is_file() and (path / "manifests").is_dir():
            yield from _from_archive(open_archive(path))
        elif path.is_dir():
            for child in sorted(path.iterdir()):
                if not child.name.startswith(".") and (child.is_file() or (child.is_dir() and not child.is_symlink())):
                    yield from _from_path(child, parser, password, named=False)
        elif path.suffix.lower() in _STORED_RESULTS:
            yield from _from_json(path, named=named)
        elif named or working_file_kind(path.name, partial(_head, path)) is None:
            path.stat()  # a mistyped name is an error, not a paper that needs review
            yield from _from_paper(str(path), parser, password, named=named)
    except OSError as error:
        if named:
            raise SourceError.for_path(path, error) from error
        yield _failed(str(path), SourceError.for_path(path, error))


def _head(path: Path) -> bytes:
    with path.open("rb") as file:
        return file.read(HEAD_SIZE)


def _from_archive(archive: Archive) -> Iterator[CheckedPaper]:
    for row in archive.tables["files"].rows(*_FILE_COLUMNS):
        if row["status"] == "parsed":
            yield _from_row(archive, row)
        elif row["status"] == "failed" and not (row["reason"] == "not-a-pdf" and row["form"]):
            yield CheckedPaper(row["source"], needs_review=True, reasons=(row["reason"],), error=row["message"] or "")


def _from_row(archive: Archive, row: dict[str, Any]) -> CheckedPaper:
    return CheckedPaper(
        row["source"],
        row["council"],
        row["needs_review"],
        tuple(row["review_reasons"] or ()),
        row["coverage"],
        load=partial(archive.pack, row["pack"]),
        review=partial(archive.review, row["pack"]),
    )


def _from_json(path: Path, *, named: bool) -> Iterator[CheckedPaper]:
    with path.open("rb") as file:
        try:
            for text in filter(bytes.strip, file if path.suffix.lower() == ".jsonl" else [file.read()]):
                yield _from_stored(AgendaPack.from_json(text))
        except ValidationError as error:
            if named:
                raise UsageError(
                    f"{str(path)!r} is not a result of `agendaparse parse`.",
                    remedy="Give an archive, a paper, or JSON written by `agendaparse parse`.",
                ) from error


def _from_stored(pack: AgendaPack) -> CheckedPaper:
    """Check a result whose file is not at hand, so that its review page has no page images."""
    return _from_pack(pack, pack.source.name or pack.source.sha256, lambda: pack, partial(_review_page, pack))


def _from_paper(path: str, parser: Parser, password: str | None, *, named: bool) -> Iterator[CheckedPaper]:
    try:
        pack = parser(path)
    except UsageError:
        raise
    except Exception as error:  # one bad file, or a bug, must not stop the others
        if named or not (isinstance(error, NotAPdfError) and error.kind):
            yield _failed(path, error)
    else:  # the result is parsed again on request, so that a large folder is not kept in memory
        yield _from_pack(pack, path, partial(parser, path), lambda: _review_page(path, parser(path), password))


def _from_pack(
    pack: AgendaPack, source: str, load: Callable[[], AgendaPack], review: Callable[[], str]
) -> CheckedPaper:
    council = next((one.council for one in (pack.meeting, *pack.minutes) if one and one.council), None)
    quality = pack.quality
    if quality is None:
        return CheckedPaper(source, council, load=load, review=review)
    return CheckedPaper(
        source, council, quality.needs_review, quality.reasons, quality.coverage,
        load=load, review=review, _warnings=tuple(warnings_in(pack.diagnostics)),
    )  # fmt: skip


def _failed(source: str, error: Exception) -> CheckedPaper:
    message = str(error) if isinstance(error, AgendaParseError) else f"{type(error).__name__}: {error}"
    return CheckedPaper(source, needs_review=True, reasons=(failure_reason(error),), error=message)


def _review_page(source: str | AgendaPack, pack: AgendaPack | None = None, password: str | None = None) -> str:
    from agendaparse.display.review import review

    return review(source, pack=pack, password=password)
