"""Remember what OCR has read in a file, because a parse of some pages reads them again with the pages around them."""

from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import contextmanager
from contextvars import ContextVar
from copy import deepcopy

from agendaparse.document import Box, Notice, Page

type Reading = tuple[Page, list[Notice]]
"""What OCR found in a scanned page or a picture, and its warnings."""
type Place = tuple[int, Box | None]
"""The number of a PDF page, with the box of a picture on it."""

_readings: ContextVar[dict[Place, Reading] | None] = ContextVar("readings", default=None)


@contextmanager
def remembering_readings() -> Iterator[None]:
    """Run a block that reads one file, in which OCR reads no image twice."""
    token = _readings.set({})
    try:
        yield
    finally:
        _readings.reset(token)


def remember(place: Place, done: Future[Reading]) -> None:
    """Keep a copy of a reading that succeeded. Later stages change the original."""
    readings = _readings.get()
    if readings is not None and done.exception() is None:
        readings[place] = deepcopy(done.result())


def recall(place: Place) -> Future[Reading] | None:
    """A copy of an earlier reading, as if it had just been done."""
    reading = (_readings.get() or {}).get(place)
    if reading is None:
        return None
    done: Future[Reading] = Future()
    done.set_result(deepcopy(reading))
    return done
