"""What `batch` says about editions at the end of a run."""

from agendaparse.batch.run import Summary
from agendaparse.cli.batch import _lines_on_editions


def test_a_hidden_correction_is_not_said_to_keep_both_editions():
    summary = Summary(conflicts=("a.md", "b.md"), corrections_hidden=("a.md",))
    kept, hidden = _lines_on_editions(summary, "archive")
    assert "differ in 2 files (a.md, b.md)" in kept
    assert "replaced by 1 file (a.md)" in hidden
