"""Messages, and the bar that shows a long file is being read; both on standard error, never in the way of output."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from types import TracebackType
from typing import TYPE_CHECKING, Any, Self

from agendaparse.errors import AgendaParseError

if TYPE_CHECKING:
    from rich.console import Console
    from rich.progress import Progress, TaskID

MIN_PAGES_FOR_BAR = 30  # pages; shorter files are read before a bar would be noticed


def print_error(error: AgendaParseError) -> None:
    """Say on standard error what happened and what to do next."""
    print_message(f"{error}\n  What to do: {error.remedy}")


def print_message(message: str) -> None:
    """Write a message to standard error."""
    print(harmless(f"agendaparse: {message}"), file=sys.stderr)


_STEERING = {
    code: f"\\u{code:04x}"
    for code in (*range(0x20), *range(0x7F, 0xA0), 0x200E, 0x200F, *range(0x202A, 0x202F), *range(0x2066, 0x206A))
    if code not in (0x09, 0x0A)
}


def harmless(text: str) -> str:
    """A text in which characters that would steer a terminal are written as in JSON, so that JSON stays the same."""
    return text.translate(_STEERING)


def render_text(show: Callable[[Console], None], *, terminal: bool, width: int = 120) -> str:
    """What is shown on a console, as text that is safe for a terminal.

    Args:
        show: Prints on a console.
        terminal: Whether it is for the terminal, with its width and colours.
        width: Width elsewhere.

    Returns:
        The text.
    """
    from io import StringIO

    from rich.console import Console
    from rich.segment import Segment

    class Screen(Console):
        def render(self, *arguments: Any, **options: Any) -> Iterator[Segment]:
            for text, style, control in super().render(*arguments, **options):
                yield Segment(text if control else harmless(text), style, control)

    console = Screen() if terminal else Screen(file=StringIO(), width=width)
    with console.capture() as capture:
        show(console)
    return capture.get()


class PageBar:
    """A progress bar for one file, shown on a terminal when the file is long.

    A context manager; `step` is what `parse` takes as `progress`.
    """

    def __init__(self, name: str) -> None:
        """Prepare a bar labelled `name`; nothing is shown yet."""
        self._name = harmless(name)
        self._bar: Progress | None = None
        self._task: TaskID | None = None

    def __enter__(self) -> Self:
        """The bar itself."""
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Take the bar off the screen."""
        if self._bar is not None:
            self._bar.stop()

    def step(self, done: int, total: int) -> None:
        """Show that `done` of `total` pages are read."""
        if total < MIN_PAGES_FOR_BAR or not sys.stderr.isatty():
            return
        if self._bar is None:
            from rich.console import Console
            from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn

            columns = (TextColumn("{task.description}"), BarColumn(), MofNCompleteColumn(), TextColumn("pages"))
            self._bar = Progress(*columns, console=Console(stderr=True), transient=True)
            self._task = self._bar.add_task(self._name, total=total)
            self._bar.start()
        if self._task is not None:
            self._bar.update(self._task, completed=done)
