"""The labelled timelines and payments of real archives, scored by the script that is kept with their labels."""

import subprocess
import sys

import pytest

from tests.folders import REAL_PAPERS

TARGETS = {
    "timelines": "--min-precision 0.85 --min-recall 0.8",
    "payments": "--min-precision 0.98 --min-recall 0.95 --max-silent 0.06",
}


@pytest.mark.real_papers
@pytest.mark.parametrize("answers", TARGETS)
def test_answers_reach_their_targets(answers):
    script, labels = REAL_PAPERS / "score/answers.py", REAL_PAPERS / f"answers/{answers}.jsonl"
    command = [sys.executable, script, labels, "--root", REAL_PAPERS / "archives", "--show", *TARGETS[answers].split()]
    done = subprocess.run(command, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
