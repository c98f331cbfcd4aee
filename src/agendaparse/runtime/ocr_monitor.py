"""Let the code around a parse follow its OCR: a command shows the progress, and a batch also limits the time.

The monitor is a context variable, like the deadline, so it also reaches a parse that a user's own function starts.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Final, Literal, NamedTuple

from agendaparse.utils.plurals import plural

OUT_OF_TIME: Final = "ocr-out-of-time"
"""The code of the diagnostic that names what was left unread when a monitor stopped OCR."""
LONG_WAIT_IMAGES = 10  # about half a minute on one processor

ImageKind = Literal["scanned page", "picture"]


class OcrProgress(NamedTuple):
    """How many of a file's images of one kind are done. Scanned pages are read first, and then pasted pictures."""

    kind: ImageKind
    done: int
    total: int

    @property
    def is_long(self) -> bool:
        """Whether a user should be told why the file takes so long."""
        return self.total >= LONG_WAIT_IMAGES

    @property
    def unit(self) -> str:
        """What is counted, such as "pictures"."""
        return plural(self.kind, self.total)

    def advice(self) -> str:
        """Say what the wait is for, and how to avoid it."""
        return f"OCR is reading {self.total} {self.unit}, which takes a few seconds each. To skip them, use --no-ocr."


class OcrMonitor:
    """The default monitor, which sets no limit, and the base class of the others.

    Attributes:
        max_jobs: The most images to read at once, unless the user has set a number.
    """

    max_jobs: int | None = None

    def on_ocr(self, progress: OcrProgress) -> None:
        """Receive the count before the first image of a kind, and after each one."""

    def is_out_of_time(self) -> bool:
        """Whether OCR must stop. The parse then continues with what has been read."""
        return False


_CURRENT: ContextVar[OcrMonitor | None] = ContextVar("ocr_monitor", default=None)


def current_monitor() -> OcrMonitor:
    """The monitor of this thread."""
    return _CURRENT.get() or OcrMonitor()


@contextmanager
def monitoring_ocr(monitor: OcrMonitor) -> Iterator[None]:
    """Run a block whose OCR reports to a monitor."""
    token = _CURRENT.set(monitor)
    try:
        yield
    finally:
        _CURRENT.reset(token)
