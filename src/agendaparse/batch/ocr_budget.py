"""How OCR uses the limits of a file: it may extend the time limit, and it stops before the process would be killed."""

import time

from agendaparse.batch.heartbeat import SEND_HEARTBEAT, Heartbeat
from agendaparse.batch.jobs import FileLimits
from agendaparse.runtime.ocr_monitor import OcrMonitor, OcrProgress

MAX_SECONDS_PER_IMAGE = 60.0  # on average; a page takes two or three on an idle machine
MB_PER_JOB = 512  # of the memory limit; a page needs about 100 MB, and a large plan several times that
MIN_RESERVE = 0.2  # the least share of the time limit that is kept for the stages after OCR
MAX_RESERVE = 0.5
LATER_STAGES = 3.0  # their usual time, in multiples of the time for reading the typed pages


class OcrBudget(OcrMonitor):
    """The monitor of one parse in a batch.

    The limit grows only when an image is finished, and only by the time that OCR took. So a hang gains nothing.
    """

    def __init__(self, file: str, limits: FileLimits, started: float, *, may_stop: bool, is_retry: bool) -> None:
        """Start to monitor a parse.

        Args:
            file: The id of the file.
            limits: Its limits.
            started: When its time began on the monotonic clock, which was before any download.
            may_stop: Whether a partial result is wanted if time runs out.
            is_retry: Whether an attempt was killed already, perhaps because its reserve was too small.
        """
        self.max_jobs = max(1, limits.memory_mb // MB_PER_JOB)
        self._file = file
        self._limits = limits
        self._started = started
        self._may_stop = may_stop
        self._min_reserve = MAX_RESERVE if is_retry else MIN_RESERVE
        self._may_use_reserve = not is_retry and not limits.ocr_seconds
        self._last_report = time.monotonic()
        self._reading_seconds = 0.0
        self._ocr_seconds = 0.0
        self._images = 0
        self._images_left = 0

    @property
    def seconds(self) -> float:
        """The time limit so far."""
        earned = min(self._ocr_seconds, MAX_SECONDS_PER_IMAGE * self._images)
        return self._limits.seconds + min(earned, self._limits.ocr_seconds)

    def on_ocr(self, progress: OcrProgress) -> None:
        """Account for the time since the last report, and tell the supervisor."""
        now = time.monotonic()
        if progress.done:
            self._images += 1
            self._ocr_seconds += now - self._last_report
        else:
            self._reading_seconds += now - self._last_report
        self._last_report = now
        self._images_left = progress.total - progress.done
        if send := SEND_HEARTBEAT.get():
            send(Heartbeat(self._file, progress, self.seconds))

    def is_out_of_time(self) -> bool:
        """Whether only the reserve for the later stages is left.

        A file that may still fit a fixed limit gets all of it. If it is then killed, the retry keeps the reserve.
        """
        if not self._may_stop:
            return False
        left = self._started + self.seconds - time.monotonic()
        if self._may_use_reserve and self._seconds_needed() <= left:
            return False
        limit = self._limits.seconds
        return left < min(self._min_reserve * limit + LATER_STAGES * self._reading_seconds, MAX_RESERVE * limit)

    def _seconds_needed(self) -> float:
        """A low estimate of the rest of OCR, at its speed so far. The images in progress may be nearly done."""
        if not self._images:
            return 0.0
        unstarted = max(0, self._images_left - (self.max_jobs or 1))
        return unstarted * self._ocr_seconds / self._images
