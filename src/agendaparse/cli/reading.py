"""Parse the files given to a command, and write the output for each."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from agendaparse.cli.options import EngineName, FormatName, TablesName
from agendaparse.cli.output import ExitStatus, Output
from agendaparse.display.console import PageBar, print_message
from agendaparse.errors import AgendaParseError, ModelError, UsageError
from agendaparse.utils.logs import is_debugging

if TYPE_CHECKING:
    from agendaparse.corrections.unused import GivenCorrections
    from agendaparse.model_reader.reader import ModelReader
    from agendaparse.models import AgendaPack, PartName
    from agendaparse.pipeline.checks.profile_entries import UnmatchedEntries
    from agendaparse.profiles import Profile


@dataclass(frozen=True, slots=True)
class ParseOptions:
    """The command-line options that are passed on to `agendaparse.parse`."""

    pages: str | None = None
    password: str | None = None
    engine: EngineName = "auto"
    ocr: bool | None = None
    form: FormatName | None = None
    tables: TablesName = "auto"
    corrections: GivenCorrections | None = None
    parts: tuple[PartName, ...] | None = None
    profile: Profile | None = None
    reader: ModelReader | None = None
    unmatched: UnmatchedEntries | None = None

    def parse(self, file: str | list[str]) -> AgendaPack:
        """Parse a file, or several as one pack; "-" is standard input."""
        from agendaparse.api import parse
        from agendaparse.pipeline.checks.profile_entries import unmatched_in

        files = file if isinstance(file, list) else [file]
        sources = [sys.stdin.buffer if name == "-" else name for name in files]
        with PageBar(Path(files[0]).name, has_model=self.reader is not None) as bar:
            pack = parse(
                sources if isinstance(file, list) else sources[0],
                form=self.form,
                password=self.password,
                engine=self.engine,
                ocr="auto" if self.ocr is None else self.ocr,
                pages=self.pages,
                progress=bar.step,
                tables=self.tables,
                corrections=self.corrections.argument if self.corrections else None,
                parts=self.parts,
                profile=self.profile,
                model=self.reader,
            )
        if self.corrections is not None:
            self.corrections.note_paper(pack)
        if self.unmatched is not None:
            self.unmatched.add(unmatched_in(pack, self.profile))
        return pack


@contextmanager
def reporting_unused(corrections: Path | None) -> Iterator[GivenCorrections | None]:
    """Load a command's corrections, and warn when it ends if they fitted none of its papers."""
    if corrections is None:
        yield None
        return
    from agendaparse.corrections.unused import GivenCorrections

    given = GivenCorrections(corrections)
    yield given
    given.warn_if_unused()


@contextmanager
def reporting_unmatched() -> Iterator[UnmatchedEntries]:
    """Collect the profile entries that match nothing in a command's papers, and print them when it ends."""
    from agendaparse.pipeline.checks.profile_entries import UnmatchedEntries, describe_unmatched

    unmatched = UnmatchedEntries()
    yield unmatched
    if unmatched.entries:
        print_message(describe_unmatched(unmatched.entries))


def write_each(
    files: Sequence[str],
    options: ParseOptions,
    render: Callable[[AgendaPack], str],
    extension: str,
    target: Output,
    status: ExitStatus,
    *,
    header: str = "",
) -> None:
    """Parse files and write the output of each, to separate files or one after another.

    Args:
        files: The inputs.
        options: The options for parsing.
        render: Formats a pack as text that is safe for a terminal.
        extension: The extension of output files in a folder.
        target: The destination.
        status: Records files that cannot be parsed. They do not stop the others.
        header: Written before the first output, or at the start of each separate file.

    Raises:
        UsageError: Several packs would be written as one JSON value.
    """
    if extension == ".json" and len(files) > 1 and not target.folder:
        raise UsageError(
            "The json format holds only one pack.",
            remedy="Use --format jsonl (one object per line), or give a folder with -o DIR/.",
        )
    texts = (_render_file(file, options, render, status) for file in files)
    if target.folder:
        for path, text in zip(target.paths_for(files, extension), texts, strict=True):
            if text is not None:
                target.write(header + text, path)
        return
    if target.to_file:  # which stays as it is when nothing can be parsed
        done = [text for text in texts if text is not None]
        if done:
            target.write(header + "".join(done))
        return
    for text in texts:
        if text is not None:
            target.write(header + text)
            header = ""


def _render_file(
    file: str, options: ParseOptions, render: Callable[[AgendaPack], str], status: ExitStatus
) -> str | None:
    """Parse and format a file. If it cannot be parsed, print the error and return None."""
    try:
        return render(options.parse(file))
    except ModelError:  # every file would fail
        raise
    except AgendaParseError as error:
        status.failed(error)
    except Exception as error:  # a bug must not stop the other files
        if is_debugging():
            raise
        status.failed(
            AgendaParseError(
                f"{file!r} could not be parsed: {type(error).__name__}: {error}",
                remedy="This is a bug in agendaparse: report it with the file and the version. "
                "AGENDAPARSE_DEBUG=1 prints the traceback.",
            )
        )
    return None
