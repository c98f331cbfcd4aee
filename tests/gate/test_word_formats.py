"""A Word file gives the same facts as its PDF, also as .doc, .rtf and .odt."""

import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from agendaparse.readers.libreoffice import find_libreoffice
from tools.accuracy.papers import Paper, papers
from tools.accuracy.scoring import scores_of

pytestmark = pytest.mark.extended

TOLERANCE = 0.02
NAMED = {paper.name: paper for paper in papers()}
FORMS = ("docx", *(("doc", "rtf", "odt") if find_libreoffice() else ()))
PAIRS = [
    (one, NAMED[pdf])
    for name, one in NAMED.items()
    if one.path.suffix[1:] in FORMS and (pdf := f"{name.rpartition('.')[0]}.pdf") in NAMED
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
    converted = folder / f"{file.stem}.{form}"
    for _ in range(2):  # the first start may do no more than make the profile
        if not converted.exists():
            subprocess.run(command, capture_output=True, check=False, timeout=120)
    return converted


@pytest.mark.sample(every=3)
@pytest.mark.parametrize(("paper", "pdf"), PAIRS, ids=lambda paper: paper.name)
def test_a_word_file_scores_the_same_as_its_pdf(paper: Paper, pdf: Paper) -> None:
    assert scores_of(paper) == pytest.approx(scores_of(pdf), abs=TOLERANCE)


@pytest.mark.release
@pytest.mark.real_papers
@pytest.mark.parametrize("form", FORMS[1:])
def test_a_converted_word_file_scores_the_same_as_its_pdf(form: str, tmp_path: Path) -> None:
    paper, pdf = next(pair for pair in PAIRS if pair[0].path.suffix == ".docx")
    found = scores_of(replace(paper, path=saved_as(form, paper.path, tmp_path)))
    assert found == pytest.approx(scores_of(pdf), abs=TOLERANCE)
