"""Spyder's console cannot redraw a bar, so it gets log lines."""

import sys
from unittest.mock import Mock

import pytest

from agendaparse.batch.progress import Notebook, suitable

pytestmark = pytest.mark.extended


def test_spyder_gets_lines_on_standard_output(monkeypatch, capsys):
    monkeypatch.setitem(sys.modules, "IPython", Mock())
    assert isinstance(suitable(), Notebook)
    monkeypatch.setitem(sys.modules, "spyder_kernels", Mock())
    with suitable():
        pass
    assert "0 files" in capsys.readouterr().out
