"""The labelled timelines and payments of real archives."""

import pytest

from tools.accuracy import answers
from tools.folders import REAL_PAPERS

pytestmark = [pytest.mark.extended, pytest.mark.release]

TARGETS = {
    "timelines": "--min-precision 0.85 --min-recall 0.8",
    "payments": "--min-precision 0.98 --min-recall 0.95 --max-silent 0.06",
}


@pytest.mark.real_papers
@pytest.mark.parametrize("subject", TARGETS)
def test_answers_reach_their_targets(subject):
    files = [f"{REAL_PAPERS}/answers/{subject}.jsonl", f"--root={REAL_PAPERS}/archives"]
    assert answers.main([*files, "--show", *TARGETS[subject].split()]) == 0
