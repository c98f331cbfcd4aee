"""The labelled decisions and declarations, scored by the scripts that are kept with their labels."""

import subprocess
import sys

import pytest

from tests.folders import REAL_PAPERS

pytestmark = pytest.mark.real_papers


def score(script, labels, *options):
    """Run a scorer, which fails below its targets, and return what it printed."""
    command = [sys.executable, REAL_PAPERS / "score" / script, REAL_PAPERS / "decisions" / labels, "--show", *options]
    done = subprocess.run(command, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_the_decisions_of_real_minutes_are_found():
    assert "principal councils" in score("decisions.py", "minutes.jsonl")


def test_single_items_are_read_without_an_error_and_never_reversed():
    assert "wrong outcomes: 0;" in score("items.py", "items.jsonl", "--only", "[gpm]", "--min", "0.93")


def test_declarations_and_apologies_reach_their_floors():
    floors = dict.fromkeys(("declarations", "apologies"), (0.97, 0.93))
    floors |= dict.fromkeys(("interest kind", "interest items", "interest withdrew"), (0.95, 0.88))
    rows = (line.rsplit(maxsplit=3) for line in score("items.py", "items.jsonl", "--only", "[da]").splitlines())
    scores = {row[0]: row[2:] for row in rows}
    for kind, (precision, recall) in floors.items():
        assert float(scores[kind][0]) >= precision, kind
        assert float(scores[kind][1]) >= recall, kind
