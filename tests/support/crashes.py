"""Fail a test in which an extractor crashes.

`Context.guarded` turns a crash into a diagnostic, so a test that expects no records would pass with it.
A test that causes a crash on purpose needs `@pytest.mark.crashes`. Crashes in other processes are not seen.
"""

import logging

import pytest

LOGGER = logging.getLogger("agendaparse.extractors.common.context")


class CrashLog(logging.Handler):
    """The tracebacks that `Context.guarded` has logged since the last test."""

    def __init__(self):
        super().__init__()
        self._tracebacks = []

    def emit(self, record):
        if record.exc_info:
            self._tracebacks.append(self.format(record))

    def check(self, test):
        """Fail if the test, or a fixture that was set up for it, had a crash that it does not expect."""
        tracebacks, self._tracebacks = self._tracebacks, []
        if tracebacks and not test.get_closest_marker("crashes"):
            pytest.fail(f"An extractor crashed ({len(tracebacks)} in all):\n{tracebacks[0]}", pytrace=False)
