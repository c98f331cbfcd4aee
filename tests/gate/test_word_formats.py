"""A Word file gives the same facts as its PDF, also as .doc, .rtf and .odt."""

from __future__ import annotations

import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from agendaparse.readers.libreoffice import find_libreoffice
from tests.gate.papers import Paper, papers
from tests.gate.scoring import reached

SLACK = 0.02
NAMED = {paper.name: paper for paper in papers()}
FORMS = ("docx", *(("doc", "rtf", "odt") if find_libreoffice() else ()))
PAIRS = [
    (one, NAMED[twin])
    for name, one in NAMED.items()
    if one.path.suffix[1:] in FORMS and (twin := f"{name.rpartition('.')[0]}.pdf") in NAMED
]


def saved_as(form: str, file: Path, folder: Path) -> Path:
    """Convert a file to another format with LibreOffice."""
    profile = f"-env:UserInstallation={(folder / 'profile').as_uri()}"
    command = [
        find_libreoffice() or "",
        profile,
        "--headless",
        "--convert-to",
        form,
        "--outdir",
        str(folder),
        str(file),
    ]
    made = folder / f"{file.stem}.{form}"
    for _ in range(2):  # the first start may do no more than make the profile
        if not made.exists():
            subprocess.run(command, capture_output=True, check=False, timeout=120)
    return made


@pytest.mark.parametrize(("paper", "twin"), PAIRS, ids=lambda paper: paper.name)
def test_it_scores_as_its_pdf_does(paper: Paper, twin: Paper) -> None:
    assert reached(paper) == pytest.approx(reached(twin), abs=SLACK)


@pytest.mark.skipif(not PAIRS, reason="the shared papers are not beside the repository")
@pytest.mark.parametrize("form", FORMS[1:])
def test_it_scores_the_same_in_another_form(form: str, tmp_path: Path) -> None:
    paper, twin = next(pair for pair in PAIRS if pair[0].path.suffix == ".docx")
    found = reached(replace(paper, path=saved_as(form, paper.path, tmp_path)))
    assert found == pytest.approx(reached(twin), abs=SLACK)
