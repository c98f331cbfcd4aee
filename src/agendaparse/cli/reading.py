"""Reading the files that a command is given, and writing an answer for each."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from agendaparse.cli.options import EngineName, FormName, TablesName
from agendaparse.cli.output import Outcome, Output
from agendaparse.errors import AgendaParseError, UsageError

if TYPE_CHECKING:
    from agendaparse.models import AgendaPack, PartName
    from agendaparse.profiles import Profile


@dataclass(frozen=True, slots=True)
class Reading:
    """How files are read: the options of `parse`."""

    pages: range | None = None
    password: str | None = None
    engine: EngineName = "auto"
    ocr: bool | None = None
    form: FormName | None = None
    tables: TablesName = "auto"
    corrections: Path | None = None
    parts: tuple[PartName, ...] | None = None
    profile: Profile | None = None

    def parse(self, file: str | list[str]) -> AgendaPack:
        """Parse a file, or several as one pack; "-" is standard input."""
        from agendaparse.api import parse
        from agendaparse.display.console import PageBar

        files = file if isinstance(file, list) else [file]
        sources = [sys.stdin.buffer if name == "-" else name for name in files]
        with PageBar(Path(files[0]).name) as bar:
            return parse(
                sources if isinstance(file, list) else sources[0],
                form=self.form,
                password=self.password,
                engine=self.engine,
                ocr="auto" if self.ocr is None else self.ocr,
                pages=self.pages,
                progress=bar.step,
                tables=self.tables,
                corrections=self.corrections,
                parts=self.parts,
                profile=self.profile,
            )


def write_each(
    files: Sequence[str],
    reading: Reading,
    render: Callable[[AgendaPack], str],
    ending: str,
    target: Output,
    outcome: Outcome,
    *,
    header: str = "",
) -> None:
    """Parse files and write what is wanted of each, into files of their own or one after the other.

    Args:
        files: The files.
        reading: How they are read.
        render: Puts a pack into words; what it gives is safe for a terminal.
        ending: What the names of files in a folder end in.
        target: Where to write.
        outcome: Told of files that cannot be parsed; they do not stop the others.
        header: What stands above the first, and in each file.

    Raises:
        UsageError: Several files do not fit into one JSON value.
    """
    if ending == ".json" and len(files) > 1 and not target.folder:
        raise UsageError(
            "Several packs do not fit into one JSON object.",
            remedy="Use --format jsonl (one object a line), or give a folder with -o DIR/.",
        )
    texts = (_rendered(file, reading, render, outcome) for file in files)
    if target.folder:
        for place, text in zip(target.places(files, ending), texts, strict=True):
            if text is not None:
                with target.stream(place) as stream:
                    stream.write(header + text)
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


def _rendered(file: str, reading: Reading, render: Callable[[AgendaPack], str], outcome: Outcome) -> str | None:
    """What is wanted of a file; None, and a message, when it cannot be parsed."""
    try:
        return render(reading.parse(file))
    except AgendaParseError as error:
        outcome.failed(error)
    except Exception as error:  # a defect of ours must not cost the other files
        if os.environ.get("AGENDAPARSE_DEBUG"):
            raise
        outcome.failed(
            AgendaParseError(
                f"{file!r} could not be parsed: {type(error).__name__}: {error}",
                remedy="This is a defect of agendaparse: report it with the file and the version. "
                "AGENDAPARSE_DEBUG=1 shows where it happened.",
            )
        )
    return None
