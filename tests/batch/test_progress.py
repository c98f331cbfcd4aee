"""Which reporter a run gets, and what it shows. `test_notebook_progress.py` has a real kernel."""

import sys
from unittest.mock import Mock

import pytest

import agendaparse
from agendaparse.batch.progress import Notebook, suitable


def test_spyder_gets_lines_on_standard_output(monkeypatch, capsys):
    """Its console cannot redraw a bar."""
    monkeypatch.setitem(sys.modules, "IPython", Mock())
    assert isinstance(suitable(), Notebook)
    monkeypatch.setitem(sys.modules, "spyder_kernels", Mock())
    with suitable():
        pass
    assert "0 files" in capsys.readouterr().out


def test_a_notebook_shows_one_bar_and_updates_it(monkeypatch):
    handle = Mock()

    def display(bundle, *, raw=False, display_id=None):
        """Like IPython's, it returns a handle only for a display that has an id."""
        assert raw
        assert bundle["text/html"].startswith("<progress></progress> 0 files")
        return handle if display_id else None

    monkeypatch.setitem(sys.modules, "IPython.display", Mock(display=display))
    with Notebook() as bar:
        bar.total = 3
        bar.finished = 2
    (last,), options = handle.update.call_args
    assert ('value="2" max="3"' in last["text/html"], options) == (True, {"raw": True})


@pytest.mark.parametrize(("progress", "is_shown"), [(False, False), (True, True), (None, True)])
def test_progress_can_be_hidden(tmp_path, capfd, progress, is_shown):
    (tmp_path / "papers").mkdir()
    agendaparse.run_batch(tmp_path / "papers", tmp_path / "archive", ocr=False, progress=progress)
    assert any(capfd.readouterr()) == is_shown
