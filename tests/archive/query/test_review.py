"""The review page for a search hit."""

from hashlib import sha256
from pathlib import Path

import pytest

import agendaparse
from agendaparse.batch import run_batch
from agendaparse.batch.progress import Progress
from agendaparse.corrections import Corrections
from agendaparse.errors import SourceError
from tests.batch.samples import shared_engine
from tests.cli.commands import run
from tests.corrections.changes import change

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


@pytest.mark.extended
def test_a_corrected_paper_is_found_by_its_new_words_and_reviewed_with_its_corrections(tmp_path: Path) -> None:
    paper, out, saved = tmp_path / "paper.txt", tmp_path / "archive", tmp_path / "saved"
    paper.write_bytes(PAPER.replace("pond", "pnod").removeprefix("Elmbury Parish Council").encode())
    saved.mkdir()
    options = {"engine": shared_engine(), "ocr": False, "progress": Progress(), "corrections": saved}
    options["profile"] = {"council": "Elmbury Town Council"}
    with pytest.warns(agendaparse.AgendaParseWarning, match="No corrections are applied"):
        run_batch([str(paper)], out, **options)
    read = "The mill pnod"
    title = change("correct", "agenda[1].title", read=read, value="The mill pond", record={"title": read})
    corrections = Corrections(sha256=sha256(paper.read_bytes()).hexdigest(), changes=(title,))
    (saved / "paper.json").write_text(corrections.model_dump_json())
    run_batch([str(paper)], out, **options)
    with agendaparse.open_archive(out) as archive:
        assert "pnod" not in archive.pack(corrections.sha256).to_markdown()
        pages = [archive.review(archive.search("pond")[0].citation), archive.review(archive.meetings()[0])]
    for page in pages:
        assert '"changes":[{"action":"correct","steps":["agenda",1,"title"]' in page  # so that its next file has it
    assert '"council":"Elmbury Town Council"' in pages[0]
