"""Messages and the progress bar, which go to standard error, and escaping of text for terminals."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from typing import TYPE_CHECKING, Any, Self

from agendaparse.runtime.ocr_monitor import OcrMonitor, OcrProgress, monitoring_ocr

if TYPE_CHECKING:
    from rich.console import Console
    from rich.progress import Progress

MIN_PAGES_FOR_BAR = 30  # shorter files are read before a bar would be noticed


def print_message(message: str) -> None:
    """Write a message to standard error."""
    print(escape_controls(f"agendaparse: {message}"), file=sys.stderr)


_CONTROL_ESCAPES = {
    code: f"\\u{code:04x}"
    for code in (*range(0x20), *range(0x7F, 0xA0), 0x200E, 0x200F, *range(0x202A, 0x202F), *range(0x2066, 0x206A))
    if code not in (0x09, 0x0A)
}


def escape_controls(text: str) -> str:
    """Escape terminal control characters as JSON does, so that JSON output keeps its meaning."""
    return text.translate(_CONTROL_ESCAPES)


def render_text(show: Callable[[Console], None], *, terminal: bool, width: int = 120) -> str:
    """Capture console output as text that is safe for a terminal.

    Args:
        show: Prints on the console it is given.
        terminal: Whether to use the terminal's width and colours.
        width: The width otherwise.
    """
    from io import StringIO

    from rich.console import Console
    from rich.segment import Segment

    class EscapingConsole(Console):
        def render(self, *arguments: Any, **options: Any) -> Iterator[Segment]:
            for text, style, control in super().render(*arguments, **options):
                yield Segment(text if control else escape_controls(text), style, control)

    console = EscapingConsole() if terminal else EscapingConsole(file=StringIO(), width=width)
    with console.capture() as capture:
        show(console)
    return capture.get()


@contextmanager
def status_line(describe: Callable[[], str]) -> Iterator[None]:
    """Show a changing description and the elapsed time while a block, or a decorated function, runs."""
    from rich.console import Console
    from rich.live import Live

    def line() -> str:
        return f"{escape_controls(describe())} ({time.monotonic() - start:.0f} s)"

    start = time.monotonic()
    console = Console(stderr=True, markup=False, emoji=False, highlight=False)
    with Live(get_renderable=line, console=console, transient=True, refresh_per_second=1):
        yield


class PageBar(OcrMonitor):
    """A progress bar for one file, shown on a terminal if the file is long or needs OCR.

    Use it as a context manager, and pass `step` to `parse` as `progress`.
    """

    def __init__(self, name: str, *, has_model: bool = False) -> None:
        """Prepare a bar labelled `name`. With a model, it ends after reading, to make way for the model's status."""
        self._name = escape_controls(name)
        self._has_model = has_model
        self._bar: Progress | None = None
        self._is_ocr_running = False
        self._has_explained_ocr = False
        self._stack = ExitStack()

    def __enter__(self) -> Self:
        """Start to follow OCR."""
        self._stack.enter_context(monitoring_ocr(self))
        return self

    def __exit__(self, *_: object) -> None:
        """Remove the bar from the screen."""
        self._stack.close()
        self._remove()

    def step(self, done: int, total: int) -> None:
        """Show that `done` of `total` pages are read."""
        if self._is_ocr_running or (total < MIN_PAGES_FOR_BAR and self._bar is None):
            return
        if done >= total - 1:  # the last page stands for the later stages
            self._show_later_stages()
        else:
            self._show(f"{done}/{total} pages", done, total)

    def on_ocr(self, progress: OcrProgress) -> None:
        """Count the images in place of the pages. A long wait is explained once, even if there is no terminal."""
        if progress.is_long and not self._has_explained_ocr:
            self._has_explained_ocr = True
            print_message(f"{self._name}: {progress.advice()}")
        self._is_ocr_running = progress.done < progress.total
        if self._is_ocr_running:
            self._show(f"OCR: {progress.done}/{progress.total} {progress.unit}", progress.done, progress.total)
        else:
            self._show_later_stages()

    def _show_later_stages(self) -> None:
        if self._has_model:
            self._remove()
        else:
            self._show("processing", 0, None)

    def _show(self, status: str, done: int, total: int | None) -> None:
        """Move the bar. Without a total, it pulses."""
        if self._bar is None:
            if not sys.stderr.isatty():
                return
            from rich.console import Console
            from rich.progress import BarColumn, Progress, TextColumn

            columns = (TextColumn("{task.description}", markup=False), BarColumn(), TextColumn("{task.fields[status]}"))
            self._bar = Progress(*columns, console=Console(stderr=True), transient=True)
            self._bar.add_task(self._name, status=status)
            self._bar.start()
        (task,) = self._bar.tasks
        is_new_stage = task.total != total
        task.total = total  # `update` would take None to mean no change
        self._bar.update(task.id, completed=done, status=status, refresh=is_new_stage)

    def _remove(self) -> None:
        if self._bar is not None:
            self._bar.stop()
            self._bar = None
