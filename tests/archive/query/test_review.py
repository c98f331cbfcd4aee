"""The review page for a search hit."""

from pathlib import Path

import pytest

import agendaparse
from agendaparse.batch import run_batch
from agendaparse.batch.progress import Progress
from agendaparse.errors import SourceError
from tests.batch.samples import shared_engine
from tests.cli.commands import run

PAPER = """Elmbury Parish Council

Meeting of the Council on 3 March 2031 at 7pm in the Village Hall

AGENDA

1. Apologies
2. The mill pond
"""


def test_a_hit_is_shown_on_its_page_until_the_file_changes(tmp_path: Path) -> None:
    paper, out, shown = tmp_path / "paper.txt", tmp_path / "archive", tmp_path / "proof.html"
    paper.write_text(PAPER)
    run_batch([str(paper)], out, engine=shared_engine(), ocr=False, progress=Progress())
    found = run("search", str(out), "pond", "--review", str(shown))
    assert "The mill pond" in found.stdout
    assert '"source":{"name":"paper.txt"' in shown.read_text("utf-8")
    paper.write_text(PAPER + "3. Close\n")
    with agendaparse.open_archive(out) as archive, pytest.raises(SourceError, match="changed"):
        archive.review(archive.search("pond")[0].citation)
