"""Real papers joined into packs in five formats, scored by the scripts that are kept with them."""

import subprocess
import sys

import pytest

from tests.folders import REAL_PAPERS

pytestmark = pytest.mark.real_papers
FOLDER = REAL_PAPERS / "whole-packs"
TARGETS = {  # the shares of papers found, of facts kept and of papers under their item; the number of false papers
    "pdf": (0.96, 0.95, 0.85, 0),
    "markdown": (0.90, 0.85, 0.80, 2),
    "word": (0.90, 0.85, 0.80, 2),
    "text": (0.80, 0.70, 0.65, 3),
    "flowed": (0.80, 0.70, 0.65, 3),
}


def score(script, *arguments):
    return subprocess.run([sys.executable, REAL_PAPERS / "score" / script, *arguments], capture_output=True, text=True)


@pytest.mark.parametrize("form", TARGETS)
def test_a_real_paper_in_a_pack_gives_what_it_gives_alone(form):
    limits = "--min-found {} --min-kept {} --min-attached {} --max-false {}".format(*TARGETS[form]).split()
    files = FOLDER / "real/packs.json", "--root", REAL_PAPERS, "--texts", FOLDER / "real/texts"
    done = score("packs.py", *files, "--forms", form, "--show", *limits)
    assert done.returncode == 0, done.stdout + done.stderr


def test_a_pack_gives_its_parts_after_an_editor_or_a_printer():
    done = score("sample.py", FOLDER / "sample")
    assert done.returncode == 0, done.stdout + done.stderr
