"""Progress reporting for a run: a bar on a terminal or in a notebook, and log lines elsewhere."""

from __future__ import annotations

import sys
import threading
import time
from collections.abc import Callable, Iterable, Mapping
from importlib import import_module
from typing import TYPE_CHECKING, Self, TextIO

from agendaparse.archive.inputs.sources import FoundFile
from agendaparse.batch.jobs import Outcome
from agendaparse.display.console import escape_controls
from agendaparse.runtime.ocr_monitor import OcrProgress

if TYPE_CHECKING:
    from rich.progress import Progress as Bar
    from rich.progress import TaskID

_REDRAW_SECONDS = 0.5  # in a notebook


class Progress:
    """A silent progress reporter that only keeps counts, and the base class of the others. A context manager."""

    _ocr: tuple[OcrProgress, ...] = ()
    _has_explained_ocr = False

    def __init__(self) -> None:
        """Start all counts at zero."""
        self.total: int | None = None
        self.finished = 0
        self.skipped = 0
        self.failed = 0
        self.pages = 0
        self._started = time.monotonic()

    def __enter__(self) -> Self:
        """Start reporting."""
        return self

    def __exit__(self, *_: object) -> None:
        """Stop reporting."""

    def count(self, find: Callable[[], Iterable[FoundFile]]) -> None:
        """Count the input files in the background, to estimate the remaining time."""
        threading.Thread(target=lambda: self._count(find), daemon=True).start()

    def done(self, outcome: Outcome) -> None:
        """Record the final outcome of a file."""
        self.finished += 1
        if outcome.status == "failed" and not outcome.left:
            self.failed += 1
        elif outcome.status == "parsed":
            self.pages += outcome.pages or 0
        self.show()
        if outcome.status == "failed" and not outcome.left:
            self.note(f"failed ({outcome.reason}): {outcome.job.source}: {outcome.message}")
        elif outcome.partial:
            self.note(f"partly read: {outcome.job.source}: {outcome.message}")

    def show_ocr(self, files: Mapping[str, OcrProgress]) -> None:
        """Report how far OCR has got in the files that are being parsed. The first long wait is explained."""
        for source, progress in files.items():
            if progress.is_long and not self._has_explained_ocr:
                self._has_explained_ocr = True
                self.note(f"{source}: {progress.advice()}")
        running = tuple(progress for progress in files.values() if progress.done < progress.total)
        if running != self._ocr:
            self._ocr = running
            self.show()

    def retrying(self, outcome: Outcome) -> None:
        """Report that a file's process was killed and that the file will be retried."""
        self.note(f"killed ({outcome.reason}), will be retried on its own: {outcome.job.source}: {outcome.message}")

    def asking(self, files: int) -> None:
        """Report that some finished files will be parsed again, with a language model."""
        self.finished -= files
        self.note(f"The rules have read the papers. Files to read again with the model: {files}.")

    def note(self, text: str) -> None:
        """Report a message."""

    def show(self) -> None:
        """Update the display."""

    def rates(self) -> str:
        """Format the rates, the progress of OCR and the number of failures."""
        seconds = max(time.monotonic() - self._started, 1e-6)
        words = f"{self.finished / seconds:.1f} files/s, {self.pages / seconds:.0f} pages/s"
        if ocr := self._ocr:
            units = " and ".join(sorted({f"{progress.kind}s" for progress in ocr}))
            done = sum(progress.done for progress in ocr)
            total = sum(progress.total for progress in ocr)
            words += f", OCR: {done} of {total} {units}"
        return f"{words}, {self.failed} failed" if self.failed else words

    def remaining(self) -> float | None:
        """Estimate the remaining seconds, or return None if that is not yet possible."""
        if not self.total or not self.finished:
            return None
        left = max(0, self.total - self.finished - self.skipped)
        return left * (time.monotonic() - self._started) / self.finished

    def _status(self) -> str:
        total = f" of {self.total}" if self.total is not None else ""
        left = self.remaining()
        rest = f", {_duration(left)} left" if left else ""
        return f"{self.finished + self.skipped}{total} files, {self.rates()}{rest}"

    def _count(self, find: Callable[[], Iterable[FoundFile]]) -> None:
        self.total = sum(1 for _ in find())


class Lines(Progress):
    """Reports progress as periodic log lines."""

    def __init__(self, stream: TextIO | None = None, *, every: float = 30.0) -> None:
        """Set up the log.

        Args:
            stream: The output; standard error by default.
            every: Seconds between progress lines.
        """
        super().__init__()
        self._stream = stream or sys.stderr
        self._every = every
        self._last = time.monotonic()

    def __exit__(self, *_: object) -> None:
        """Write a final line."""
        self._line()

    def note(self, text: str) -> None:
        """Write a line."""
        print(f"{time.strftime('%H:%M:%S')} {escape_controls(text)}", file=self._stream, flush=True)

    def show(self) -> None:
        """Write a progress line if one is due."""
        if time.monotonic() - self._last >= self._every:
            self._line()

    def _line(self) -> None:
        self._last = time.monotonic()
        self.note(self._status())


class Terminal(Progress):
    """Reports progress as a bar, with failures printed above it."""

    def __init__(self) -> None:
        """Create the bar."""
        super().__init__()
        from rich.console import Console
        from rich.progress import BarColumn, MofNCompleteColumn, TextColumn
        from rich.progress import Progress as Bar

        self._console = Console(stderr=True, highlight=False)
        columns = (BarColumn(), MofNCompleteColumn(), TextColumn("{task.description}"))
        self._bar: Bar = Bar(*columns, console=self._console)
        self._task: TaskID = self._bar.add_task("", total=None)

    def __enter__(self) -> Self:
        """Show the bar."""
        self._bar.start()
        return self

    def __exit__(self, *_: object) -> None:
        """Leave the last state on the screen."""
        self.show()
        self._bar.stop()

    def note(self, text: str) -> None:
        """Print a line above the bar."""
        self._console.print(escape_controls(text), markup=False, soft_wrap=True)

    def show(self) -> None:
        """Move the bar."""
        left = self.remaining()
        words = f"{self.rates()}, {_duration(left)} left" if left is not None else self.rates()
        self._bar.update(self._task, completed=self.finished + self.skipped, total=self.total, description=words)


class Notebook(Progress):
    """Reports progress as a bar in a Jupyter notebook, with failures printed below it. It needs no widgets."""

    def __enter__(self) -> Self:
        """Show the bar, and redraw it regularly, so that its clock runs while a long file is parsed."""
        self._ended = threading.Event()
        self._display = import_module("IPython.display").display(self._bar(), raw=True, display_id=True)
        self._thread = threading.Thread(target=self._keep_drawing, daemon=True)
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        """Leave the last state in the notebook."""
        self._ended.set()
        self._thread.join()
        self._display.update(self._bar(), raw=True)

    def note(self, text: str) -> None:
        """Print a line. A notebook would show standard error in red."""
        print(escape_controls(text), flush=True)

    def _keep_drawing(self) -> None:
        while not self._ended.wait(_REDRAW_SECONDS):
            self._display.update(self._bar(), raw=True)

    def _bar(self) -> dict[str, str]:
        """The bar, by media type. Without a value, a browser animates it."""
        done = self.finished + self.skipped
        value = f' value="{done}" max="{self.total or done or 1}"' if self.total or self._ended.is_set() else ""
        text = f"{self._status()} · {_duration(time.monotonic() - self._started)} elapsed"
        return {"text/html": f"<progress{value}></progress> {text}", "text/plain": text}


def reporter_for(progress: bool | Progress | None) -> Progress:
    """Return the reporter that the argument `progress` of `run_batch` asks for."""
    if progress is False:
        return Progress()
    return suitable() if progress is None or progress is True else progress


def suitable() -> Progress:
    """Return a `Notebook` in a Jupyter kernel, a `Terminal` if standard error is a terminal, and `Lines` otherwise."""
    ipython = sys.modules.get("IPython")
    if ipython is not None and hasattr(ipython.get_ipython(), "kernel"):
        is_spyder = "spyder_kernels" in sys.modules  # its console, qtconsole, ignores updates to a display
        return Lines(sys.stdout) if is_spyder else Notebook()
    return Terminal() if sys.stderr.isatty() else Lines()


def _duration(seconds: float) -> str:
    minutes = int(seconds // 60) % 60
    hours = int(seconds // 3600)
    if hours:
        return f"{hours} h {minutes:02} min"
    return f"{minutes} min" if minutes else f"{int(seconds)} s"
