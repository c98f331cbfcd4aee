"""Collect the quality of results from archives, folders, papers and stored JSON."""

from __future__ import annotations

import os
import shutil
import stat
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING

from pydantic import ValidationError

from agendaparse.archive.inputs.files import opened
from agendaparse.archive.inputs.found import (
    ARCHIVE_DESCRIPTOR,
    ZIP,
    FolderVisits,
    FoundFile,
    is_archive,
    is_hidden,
    unless_working_file,
)
from agendaparse.archive.inputs.zips import find_in_zip
from agendaparse.archive.open import archive_needed
from agendaparse.errors import AgendaParseError, DamagedError, NotAPdfError, SourceError, UsageError, failure_reason
from agendaparse.inspection.check_report import CheckedPaper, CheckReport, with_findings
from agendaparse.inspection.triage.compare import Comparer
from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.models.older_results import json_lacks
from agendaparse.models.pack import load_json
from agendaparse.models.seriousness import warnings_in
from agendaparse.pipeline.checks.profile_entries import UnmatchedEntries, unmatched_in
from agendaparse.pipeline.checks.votes import absent_voters
from agendaparse.pipeline.model_options import ModelLike, reader_of
from agendaparse.profiles import Profile, ProfileLike, as_profile
from agendaparse.readers.source import decode
from agendaparse.runtime.arguments import checks_types, wrong_type
from agendaparse.runtime.interruptions import is_from_signal_handler, reraise_interruption
from agendaparse.utils.advice import warn_caller
from agendaparse.utils.paths import expand_home

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive
    from agendaparse.model_reader.reader import ModelReader

Parser = Callable[..., AgendaPack]

_STORED_RESULTS = (".json", ".jsonl")
_ARCHIVE_FILES = ("packs/??/*.json.zst", "recovery/*.json.zst", "tables/files/*.parquet")
_NOT_A_RESULT = ((), ("source",), ("source", "sha256"))  # the fields at which other JSON fails to validate


@checks_types("profile", "model")
def check(
    *sources: str | os.PathLike[str] | AgendaPack | Archive,
    parser: Parser | None = None,
    password: str | None = None,
    profile: ProfileLike | None = None,
    compare: bool = False,
    model: ModelLike | None = None,
    answers: str | os.PathLike[str] | None = None,
    reviewer: Callable[[str], str] | None = None,
) -> CheckReport:
    """Find out which results need review. The minutes in an archive are also compared with the council's others.

    Args:
        *sources: Archives (open, or a path or URL), parsed packs, `.json` or `.jsonl` files that `parse` wrote, papers
            to parse now, and folders or zip files of these.
        parser: Parses a paper, given its path. The default is `agendaparse.parse`; use `functools.partial` to give
            it options.
        password: The password of encrypted papers, for the default parser and for their review pages.
        profile: The council's own names and wording, as in `parse`, for the default parser.
        compare: Also parse each paper without the profile, and put the differences in the report's `comparison`. Your
            own `parser` is then called with the keyword `profile` too.
        model: A language model as a second reader, as in `parse`, for the default parser.
        answers: The folder of its stored answers, as in `parse`.
        reviewer: Makes the review page of a paper, given its path. The default shows the parser's result. If your
            parser applies corrections, give `partial(agendaparse.review, corrections=...)` to go on from them.

    Returns:
        The report. A file that cannot be parsed, or a stored result that is damaged, is in it as a paper that needs
        review. Files that are not papers, such as spreadsheets or a README, are skipped unless they are named.

    Raises:
        SourceError: A source does not exist.
        UsageError: A JSON file that was named is not the output of `parse`, or an argument is invalid.
    """
    if not sources:
        warn_caller('Nothing was checked. Give papers, a folder or an archive, as in check("minutes").')
    if compare and profile is None:
        raise UsageError("There is no profile to compare with.", remedy="Give one with --profile or `profile=`.")
    if parser is not None and ((profile is not None and not compare) or model is not None or answers is not None):
        raise UsageError("A profile or model applies only to the default parser.", remedy="Give it to your parser.")
    loaded = None if profile is None else as_profile(profile)
    with reader_of(model, answers) as reader:
        default = partial(_parse, password=password, profile=loaded, model=reader)
        if not compare or loaded is None:
            return _check(sources, _FileChecker(parser or default, reviewer, password, loaded))
        comparer = Comparer(loaded)
        files = _FileChecker(partial(parser or default, profile=loaded), reviewer, password, loaded, comparer)
        report = _check(sources, files)
        return replace(report, comparison=comparer.result())


def _check(sources: Iterable[str | os.PathLike[str] | AgendaPack | Archive], files: _FileChecker) -> CheckReport:
    papers: list[CheckedPaper] = []
    for source in sources:
        if isinstance(source, AgendaPack):
            papers.append(_from_stored(source))
        elif isinstance(source, str | os.PathLike):
            is_url = "://" in os.fspath(source)
            papers += files.in_archive(source) if is_url else files.in_path(Path(expand_home(source)))
        elif hasattr(source, "tables"):
            papers += files.in_archive(source)
        else:
            raise wrong_type(
                check, "sources", source, "paths, packs or archives. For a list of them, call check(*papers)"
            )
    return CheckReport(
        tuple(papers),
        tuple(files.skipped),
        files.unmatched.entries,
        unmatched_councillors=tuple(files.councillors),
        doubtful_parties=tuple(files.doubtful_parties),
    )


@dataclass
class _FileChecker:
    """Checks local files. Its methods' `named` is false for what was only found in a folder or zip file."""

    parser: Parser
    reviewer: Callable[[str], str] | None
    password: str | None
    profile: Profile | None = None
    comparer: Comparer | None = None
    skipped: list[str] = field(default_factory=list)
    unmatched: UnmatchedEntries = field(default_factory=UnmatchedEntries)
    councillors: list[str] = field(default_factory=list)
    doubtful_parties: list[str] = field(default_factory=list)

    def in_archive(self, source: str | os.PathLike[str] | Archive) -> tuple[CheckedPaper, ...]:
        """Check an archive, and keep what it says of its list of councillors."""
        with archive_needed():
            from agendaparse.archive.reader import Archive
        # `open_archive` would say what the report says too.
        report = (Archive(source) if isinstance(source, str | os.PathLike) else source).check()
        self.councillors += report.unmatched_councillors
        self.doubtful_parties += report.doubtful_parties
        return report.papers

    def in_path(self, path: Path, visits: FolderVisits | None = None) -> Iterator[CheckedPaper]:
        """Check an archive, a folder, a zip file or a file. Only a path that was found in a folder has `visits`."""
        named = visits is None
        visits = visits or FolderVisits(path)
        try:
            if _is_archive(path):
                yield from self.in_archive(path)
            elif path.is_dir():
                for child in sorted(path.iterdir()):
                    if not is_hidden(child.name) and (not child.is_dir() or visits.enter(child)):
                        yield from self.in_path(child, visits)
            elif not stat.S_ISREG(path.stat().st_mode) and not named:  # a pipe or device might never end
                self.skipped.append(str(path))
            elif path.suffix.lower() == ZIP:
                for member in find_in_zip(str(path), None):
                    yield from self._in_file(member, named=False)
            else:
                file = FoundFile(str(path), path.name)
                yield from self._in_file(file if named else unless_working_file(file), named=named)
        except (OSError, SourceError) as cause:
            if is_from_signal_handler(cause):
                raise
            error = cause if isinstance(cause, SourceError) else SourceError.for_path(path, cause)
            if named:
                raise error from error.__cause__
            yield _failed(str(path), error)

    def _in_file(self, file: FoundFile, *, named: bool) -> Iterator[CheckedPaper]:
        if file.kind:
            self.skipped.append(file.source)
        elif file.reason:
            yield CheckedPaper(file.source, needs_review=True, reasons=(file.reason,), error=file.message)
        elif file.name.lower().endswith(_STORED_RESULTS):
            yield from self._in_json(file, named=named)
        else:
            yield from self._in_paper(file, named=named)

    def _in_json(self, file: FoundFile, *, named: bool) -> list[CheckedPaper]:
        try:
            checked = [(source, _from_json(text, source)) for source, text in _json_texts(file)]
        except SourceError as error:
            return [_failed(file.source, error)]
        if any(paper for _, paper in checked):
            return [
                paper or _failed(source, DamagedError("It is not a result of `parse`.")) for source, paper in checked
            ]
        if named:
            raise UsageError(
                f"{file.source!r} is not a result of `agendaparse parse`.",
                remedy="Give an archive, a paper, or JSON written by `agendaparse parse`.",
            )
        self.skipped.append(file.source)
        return []

    def _in_paper(self, file: FoundFile, *, named: bool) -> Iterator[CheckedPaper]:
        load = partial(_on_disk, self.parser, file)  # parsed again on request, so that a folder is not kept in memory
        try:
            pack = load()
            if self.comparer is not None:
                self.comparer.add(file.source, pack, lambda other: _on_disk(partial(self.parser, profile=other), file))
        except UsageError:
            raise
        except Exception as error:  # one bad file, or a bug, must not stop the others
            reraise_interruption(error)
            if not named and isinstance(error, NotAPdfError) and error.kind:
                self.skipped.append(file.source)
            else:
                yield _failed(file.source, error)
        else:
            self.unmatched.add(unmatched_in(pack, self.profile))
            review = partial(_on_disk, self.reviewer or partial(_review_paper, self.parser, self.password), file)
            yield _from_pack(pack, file.source, load, review)


def _parse(path: str, password: str | None, profile: Profile | None, model: ModelReader | None) -> AgendaPack:
    from agendaparse.api import parse  # not needed for archives and stored results

    return parse(path, password=password, profile=profile, model=model)


def _on_disk[T](function: Callable[[str], T], file: FoundFile) -> T:
    """Call a function with a file's path. A member of a zip file is unpacked to a temporary folder for the call."""
    if not file.source.startswith("zip://"):
        return function(file.source)
    with TemporaryDirectory(prefix="agendaparse-") as folder, opened(file.source) as member:
        path = Path(folder, Path(file.name).name or "paper")
        with path.open("wb") as copy:
            shutil.copyfileobj(member, copy)
        return function(str(path))


def _json_texts(file: FoundFile) -> Iterator[tuple[str, bytes]]:
    """The location and text of each JSON value in a file."""
    with opened(file.source) as stream:
        if file.name.lower().endswith(".jsonl"):
            yield from (
                (f"{file.source}:{number}", line.strip()) for number, line in enumerate(stream, 1) if line.strip()
            )
        else:
            yield file.source, stream.read()


def _from_json(text: bytes, source: str) -> CheckedPaper | None:
    """Check a stored result. Return None for valid JSON that is something else."""
    try:
        pack = load_json(decode(text) or text)
    except ValidationError as error:
        problems = error.errors()
    else:
        return _from_stored(pack)
    if problems[0]["type"] != "json_invalid" and any(problem["loc"] in _NOT_A_RESULT for problem in problems):
        return None
    return _failed(source, DamagedError(f"The stored result is damaged: {problems[0]['msg']}."))


def _from_stored(pack: AgendaPack) -> CheckedPaper:
    """Check a result whose file is not at hand, so that its review page has no page images."""
    paper = _from_pack(pack, pack.source.name or pack.source.sha256, pack.model_copy, partial(_review_page, pack))
    return replace(paper, _lacks=json_lacks(pack.schema_version))


def _from_pack(
    pack: AgendaPack, source: str, load: Callable[[], AgendaPack], review: Callable[[], str]
) -> CheckedPaper:
    council = next((record.council for record in (pack.meeting, *pack.minutes) if record and record.council), None)
    quality = pack.quality
    if quality is None:
        return CheckedPaper(source, council, load=load, review=review)
    paper = CheckedPaper(
        source, council, quality.needs_review, quality.reasons, quality.coverage,
        load=load, review=review, _warnings=tuple(warnings_in(pack.diagnostics)),
    )  # fmt: skip
    findings = [
        Diagnostic(code="nobody-present", message="Nobody was read as present.", where=minutes.where)
        for minutes in (pack.minutes if "field-missing" in quality.reasons else ())
        if not any(entry.status in ("present", "virtual") for entry in minutes.attendance)
    ]
    return with_findings(paper, [*findings, *absent_voters(pack.minutes)])


def _failed(source: str, error: Exception) -> CheckedPaper:
    message = str(error) if isinstance(error, AgendaParseError) else f"{type(error).__name__}: {error}"
    return CheckedPaper(source, needs_review=True, reasons=(failure_reason(error),), error=message)


def _review_page(source: str | AgendaPack, pack: AgendaPack | None = None, password: str | None = None) -> str:
    from agendaparse.inspection.review.write import review

    return review(source, pack=pack, password=password)


def _review_paper(parser: Parser, password: str | None, path: str) -> str:
    return _review_page(path, parser(path), password)


def _is_archive(path: Path) -> bool:
    """Whether a folder is an archive, or what is left of one after an incomplete copy."""
    descriptor = path / ARCHIVE_DESCRIPTOR
    if descriptor.is_file() and ((path / "manifests").is_dir() or is_archive(str(descriptor))):
        return True
    return any(any(path.glob(pattern)) for pattern in _ARCHIVE_FILES)
