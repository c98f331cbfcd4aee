"""The log is silent by default. `AGENDAPARSE_DEBUG` prints it, also from the processes of a batch."""

import logging
import subprocess
import sys

import pytest

from agendaparse.batch.supervisor import FileLimits, Supervisor

LOG_AN_ERROR = "import agendaparse, logging; logging.getLogger('agendaparse.api').error('No pier')"


@pytest.mark.parametrize("debug", ["", "1"])
def test_an_error_is_printed_only_when_debugging(monkeypatch, debug):
    monkeypatch.setenv("AGENDAPARSE_DEBUG", debug)
    done = subprocess.run([sys.executable, "-c", LOG_AN_ERROR], capture_output=True, text=True, check=True)
    assert done.stderr.endswith("No pier\n") if debug else not done.stderr
    assert not done.stdout


def test_the_log_of_a_worker_reaches_the_terminal(monkeypatch, capfd):
    monkeypatch.setenv("AGENDAPARSE_DEBUG", "1")
    supervisor = Supervisor()
    try:
        supervisor.call(logging.getLogger("agendaparse.api").debug, "No pier", budget=FileLimits())
    finally:
        supervisor.close()
    assert "No pier" in capfd.readouterr().err
