"""Read a series of images in parallel, for as long as the parse's `OcrMonitor` allows.

The engine runs in its own processes, so threads are enough to keep all processors busy.
"""

import os
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import Future, wait
from itertools import islice

from agendaparse.document import Notice, Page
from agendaparse.runtime.deadline import WAIT_SECONDS, checkpoint
from agendaparse.runtime.ocr_monitor import ImageKind, OcrMonitor, OcrProgress, current_monitor
from agendaparse.runtime.workers import WorkerPool

type Reading = tuple[Page, list[Notice]]
"""What OCR found in a scanned page or a picture, and its warnings."""


def read_in_parallel[T](
    images: Sequence[T],
    kind: ImageKind,
    start: Callable[[T, WorkerPool], Future[Reading] | None],
    finish: Callable[[T, Future[Reading]], None],
) -> Sequence[T]:
    """Read images in order, with only a few in memory at a time, and return those for which there was no time.

    Args:
        images: The pages or pictures.
        kind: Which of the two they are.
        start: Renders an image and submits it to the pool, or returns None to skip it. It is called in this thread,
            because PDFium is not thread-safe.
        finish: Takes the completed reading of an image, also in this thread.
    """
    monitor = current_monitor()
    monitor.on_ocr(OcrProgress(kind, 0, len(images)))
    jobs = _jobs(monitor)
    unstarted = iter(images)
    started: deque[Future[Reading] | None] = deque()
    with WorkerPool(jobs, "agendaparse-ocr") as pool:
        for index, image in enumerate(images):
            for following in islice(unstarted, jobs + 1 - len(started)):  # one more, so that no thread waits
                checkpoint()
                if monitor.is_out_of_time():
                    return images[index:]
                started.append(start(following, pool))
            if future := started.popleft():
                if not _completes_in_time(future, monitor):
                    return images[index:]
                finish(image, future)
            monitor.on_ocr(OcrProgress(kind, index + 1, len(images)))
    return ()


def _completes_in_time(future: Future[Reading], monitor: OcrMonitor) -> bool:
    while not wait([future], WAIT_SECONDS).done:
        checkpoint()
        if monitor.is_out_of_time():
            return False
    return True


def _jobs(monitor: OcrMonitor) -> int:
    wanted = os.environ.get("AGENDAPARSE_OCR_JOBS", "")
    if wanted.isdecimal() and int(wanted):
        return int(wanted)
    processors = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    return min(processors, monitor.max_jobs or processors)
