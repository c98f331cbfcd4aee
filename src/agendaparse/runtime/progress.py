"""Turn the pages that the readers count into the progress of a whole parse."""

from collections.abc import Callable

from agendaparse.runtime.deadline import checkpoint
from agendaparse.runtime.forks import allowing_forks

Progress = Callable[[int, int], None]


class ParseProgress:
    """Reports a count that only rises, and that equals the total only when the parse has finished.

    A file counts as one page until its reader says otherwise, so the total can grow.
    """

    def __init__(self, callback: Progress | None, files: int) -> None:
        """Prepare to report on a number of files. The attachments of an e-mail may add to them."""
        self._callback = callback
        self._later_files = files
        self._earlier_pages = 0
        self._file_pages = 0
        self._reported = 0

    def start_file(self) -> None:
        """Count the previous file as done."""
        self._earlier_pages += self._file_pages
        self._later_files = max(self._later_files - 1, 0)
        self.count_pages(0, 1)

    def count_pages(self, done: int, total: int) -> None:
        """Take a reader's count for the current file. The last page stands for the stages after reading."""
        self._file_pages = total
        if done < total:
            self._report(self._earlier_pages + done, self._earlier_pages + total + self._later_files)
        checkpoint()

    def finish(self) -> None:
        """Report the end."""
        total = self._earlier_pages + self._file_pages
        self._report(total, total)

    def _report(self, done: int, total: int) -> None:
        if self._callback is not None and done > self._reported:
            self._reported = done
            with allowing_forks():
                self._callback(done, total)
