"""The message by which a call in the child process tells its supervisor that OCR is making progress."""

from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass

from agendaparse.runtime.ocr_monitor import OcrProgress


@dataclass(frozen=True, slots=True)
class Heartbeat:
    """The id of the `file` that is being read, its `progress`, and its time limit so far in `seconds`."""

    file: str
    progress: OcrProgress
    seconds: float


SEND_HEARTBEAT: ContextVar[Callable[[Heartbeat], None] | None] = ContextVar("send_heartbeat", default=None)
"""Set by the child process. It is None in a process that has no supervisor."""
