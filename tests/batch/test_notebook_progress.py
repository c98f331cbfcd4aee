"""The progress of `run_batch` in a real Jupyter kernel."""

import pytest

pytestmark = [pytest.mark.extended, pytest.mark.release]

CELL = """
import agendaparse
for _ in range(2):
    agendaparse.run_batch("papers", "archive", workers=1, ocr=False)
"""


def test_a_notebook_gets_a_bar_at_once_and_nothing_in_red(tmp_path):
    kernels = pytest.importorskip("jupyter_client.manager")
    (tmp_path / "papers").mkdir()
    (tmp_path / "papers" / "agenda.md").write_text("# Agenda\n\n1. Apologies\n2. Minutes\n")
    (tmp_path / "papers" / "broken.pdf").write_bytes(b"%PDF-1.4")
    messages = []
    with kernels.run_kernel(cwd=str(tmp_path)) as kernel:
        kernel.execute_interactive(CELL, output_hook=messages.append, timeout=300)
    contents = [message["content"] for message in messages]

    bars = [(one["transient"]["display_id"], one["data"]["text/html"]) for one in contents if "data" in one]
    assert bars[0][1].startswith("<progress></progress> 0 files")
    parsed, unchanged = dict(bars).values()  # the last state of each bar
    assert 'value="2" max="2"' in parsed
    assert 'value="2" max="2"' in unchanged

    printed = [one for one in contents if "text" in one]
    assert {one["name"] for one in printed} == {"stdout"}
    assert "broken.pdf" in printed[0]["text"]
