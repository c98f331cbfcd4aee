"""Output handling shared by the commands: the destination, the format and the exit code."""

import os
import sys
import warnings
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from decimal import Decimal
from io import TextIOBase
from itertools import chain, count
from pathlib import Path
from typing import IO, Annotated, Any, Literal, cast

import typer

from agendaparse.display.console import escape_controls, print_message
from agendaparse.errors import AgendaParseError, AgendaParseWarning, SourceError, UsageError
from agendaparse.exporters.output_files.paths import check_output
from agendaparse.exporters.output_files.writing import writing_output

TableFormat = Literal["table", "csv", "json", "jsonl"]
TableFormatOption = Annotated[
    TableFormat | None,
    typer.Option("--format", "-f", help="Output format. [default: from the extension of -o, else table]"),
]
TextFormatOption = Annotated[
    Literal["text", "csv", "json", "jsonl"] | None,
    typer.Option("--format", "-f", help="Output format. [default: from the extension of -o, else text]"),
]
OutputOption = Annotated[
    str | None,
    typer.Option(
        "--output",
        "--out",
        "-o",
        metavar="PATH",
        help="A file, a folder (DIR/) for one file per input, or - for standard output.",
    ),
]
BomOption = Annotated[
    bool, typer.Option("--bom", help="Start CSV with a byte order mark, so that Excel reads it as UTF-8.")
]


class ExitStatus:
    """The highest exit code so far."""

    def __init__(self) -> None:
        """Start with success."""
        self.code = 0

    def failed(self, error: AgendaParseError) -> None:
        """Print an error and record its exit code."""
        print_message(f"{error}\n  What to do: {error.remedy}")
        self.code = max(self.code, error.exit_code)


@contextmanager
def exit_codes() -> Iterator[ExitStatus]:
    """Turn warnings into messages, and exceptions into messages and exit codes."""
    status = ExitStatus()
    try:
        with _printing_warnings():
            yield status
        sys.stdout.flush()
    except AgendaParseError as error:
        status.failed(error)
    except BrokenPipeError:  # the reader closed the pipe, as `head` does
        raise
    except OSError as error:
        if error.filename is None:
            sys.stdout = open(os.devnull, "w")  # noqa: SIM115 (buffered output would fail again at exit)
        status.failed(SourceError.for_writing(error.filename or "standard output", error))
    if status.code:
        raise typer.Exit(status.code)


@contextmanager
def _printing_warnings() -> Iterator[None]:
    """Print each of the library's warnings once, without a line of its source code."""
    show_other = warnings.showwarning
    printed: set[str] = set()

    def show(message: Warning | str, *details: Any, **options: Any) -> None:
        if not isinstance(message, AgendaParseWarning):
            show_other(message, *details, **options)
        elif str(message) not in printed:
            printed.add(str(message))
            print_message(f"Warning: {message}")

    with warnings.catch_warnings(action="always", category=AgendaParseWarning):
        warnings.showwarning = show
        yield


def is_folder(path: str | None) -> bool:
    """Whether `--output` names a folder: one that exists, or a path that ends in "/"."""
    return path is not None and path != "-" and (path.endswith(("/", os.sep)) or os.path.isdir(path))


class Output:
    """The destination of a command's output.

    Attributes:
        folder: The folder in which each input gets its own file, or None.
        to_file: Whether the destination is a single file.
        on_terminal: Whether it is a terminal, for which control characters must be escaped.
    """

    def __init__(
        self,
        path: str | None,
        form: str,
        sources: Sequence[str | Path | None] = (),
        *,
        bom: bool = False,
        advice: str = "",
    ) -> None:
        """Interpret `--output`.

        Args:
            path: A file, a folder (created if it ends in "/"), "-" or None.
            form: The format, as for `check_output`.
            sources: The input files, which are never overwritten.
            bom: Whether each file, or redirected output, starts with a byte order mark.
            advice: How to get another format, if the suffix of the file asks for one.

        Raises:
            UsageError: The path is one of the inputs, or a paper.
            SourceError: The folder cannot be created.
        """
        self._sources = {os.path.realpath(source) for source in sources if source}
        self._form = form
        self._file = None if path in (None, "-") else Path(path or "")
        self.folder: Path | None = None
        if self._file is not None and is_folder(path):
            self.folder, self._file = self._file, None
            try:
                self.folder.mkdir(parents=True, exist_ok=True)
            except OSError as error:
                raise SourceError.for_writing(self.folder, error) from error
        if self._file is not None:
            check_output(self._file, form, inputs=sources, advice=advice)
        self._first_input = Path(sources[0]) if self._file and sources and sources[0] else None
        self.to_file = self._file is not None
        self.on_terminal = not self.to_file and self.folder is None and sys.stdout.isatty()
        self._start = "\ufeff" if bom and not self.on_terminal else ""

    def write(self, text: str, path: Path | None = None) -> None:
        """Write the whole output at once, or the whole of one file in the folder."""
        with self.stream(path) as stream:
            stream.write(text)

    @contextmanager
    def stream(self, path: Path | None = None) -> Iterator[IO[str]]:
        """Open the output for writing. A file is written atomically.

        Args:
            path: A path from `paths_for`. The default is the destination itself.
        """
        target = path or self._file
        if target is None:
            sys.stdout.write(self._start)
            self._start = ""  # later output continues this
            yield sys.stdout
            return
        if path is not None:
            check_output(path, self._form)
        with (
            writing_output(target, first_input=self._first_input) as draft,
            draft.open("w", encoding="utf-8", newline="") as file,
        ):
            file.write(self._start)
            yield file

    @contextmanager
    def open_single(self, name: str, *, styled: bool = False) -> Iterator[IO[str]]:
        """Open the output of a command that has only one.

        Args:
            name: Its file name if the destination is a folder.
            styled: Whether the text is already safe for a terminal.
        """
        with self.stream(self.folder / name if self.folder else None) as stream:
            yield _EscapingStream(stream) if self.on_terminal and not styled else stream

    def paths_for(self, files: Sequence[str], extension: str) -> list[Path]:
        """Choose a path in the folder for each input, named after it and numbered if the name is taken.

        Args:
            files: The inputs.
            extension: The extension of the output files.

        Returns:
            A distinct path for each input. None of them is an input.
        """
        assert self.folder is not None
        plain = {f"{stem(file)}{extension}".casefold() for file in files}
        found: dict[str, Path] = {}
        for file in files:
            numbered = (f"{stem(file)}-{number}{extension}" for number in count(2))
            names = chain([f"{stem(file)}{extension}"], (name for name in numbered if name.casefold() not in plain))
            name = next(name for name in names if name.casefold() not in found and not self._is_source(name))
            found[name.casefold()] = self.folder / name
            if name != f"{stem(file)}{extension}":
                print_message(f"The output for {file!r} is written to {str(self.folder / name)!r}.")
        return list(found.values())

    def _is_source(self, name: str) -> bool:
        return self.folder is not None and os.path.realpath(self.folder / name) in self._sources


class _EscapingStream(TextIOBase, IO[str]):
    """A stream that escapes terminal control characters."""

    def __init__(self, stream: IO[str]) -> None:
        self._stream = stream

    def write(self, text: str) -> int:
        return self._stream.write(escape_controls(text))


def write_rows(stream: IO[str], columns: Sequence[str], rows: Iterable[Iterable[Any]], output_format: str) -> None:
    """Stream rows as "csv", "json" or "jsonl"."""
    rows = ([_plain_number(value) for value in row] for row in rows)
    if output_format == "csv":
        from agendaparse.tabular import cells

        cells.write_rows(stream, chain([columns], rows))
        return
    from pydantic_core import to_json

    objects = (to_json(dict(zip(columns, row, strict=True))).decode() for row in rows)
    if output_format == "jsonl":
        stream.writelines(f"{line}\n" for line in objects)
        return
    start = "["
    for line in objects:
        stream.write(f"{start}\n  {line}")
        start = ","
    stream.write("[]\n" if start == "[" else "\n]\n")


def choose_output[F: str](
    output: str | None, format: F | None, default: F, *, bom: bool, sources: Sequence[str | Path | None] = ()
) -> tuple[Output, F]:
    """The destination of rows, and their format: the requested one, else that of the extension, else the default."""
    extension = Path(output or "").suffix.removeprefix(".").lower()
    chosen = format or (cast("F", extension) if extension in ("csv", "json", "jsonl") else default)
    check_bom(bom, chosen)
    advice = f"The formats are {default}, csv (which Excel opens), json and jsonl."
    return Output(output, chosen, sources, bom=bom, advice=advice), chosen


def check_bom(bom: bool, output_format: str) -> None:
    """Refuse `--bom` with any format but CSV."""
    if bom and output_format != "csv":
        raise UsageError("--bom applies only to CSV.", remedy="Use --format csv, or leave out --bom.")


def stem(file: str) -> str:
    """A file's name without its folder and extension."""
    return "stdin" if file == "-" else Path(file).stem


def _plain_number(value: object) -> object:
    """DuckDB gives a sum of integers as a decimal, which would be written as text."""
    if not isinstance(value, Decimal):
        return value
    return int(value) if value == value.to_integral_value() else float(value)
