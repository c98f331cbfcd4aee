"""The labelled decisions and declarations."""

import pytest

from tools.accuracy import decisions, items
from tools.folders import REAL_PAPERS

pytestmark = [pytest.mark.extended, pytest.mark.real_papers]


@pytest.fixture
def score(capsys):
    """Run a scorer, which fails below its targets, and return what it printed."""

    def run(scorer, labels, *options):
        exit_code = scorer.main([f"{REAL_PAPERS}/decisions/{labels}", "--show", *options])
        output = capsys.readouterr().out
        assert exit_code == 0, output
        return output

    return run


@pytest.mark.release
def test_the_decisions_of_real_minutes_are_found(score):
    assert "principal councils" in score(decisions, "minutes.jsonl", f"--root={REAL_PAPERS}")


@pytest.mark.release
def test_single_items_are_read_without_an_error_and_never_reversed(score):
    assert "wrong outcomes: 0;" in score(items, "items.jsonl", "--only", "[gpm]", "--min", "0.93")


def test_declarations_and_apologies_reach_their_floors(score):
    floors = dict.fromkeys(("declarations", "apologies"), (0.97, 0.93))
    floors |= dict.fromkeys(("interest kind", "interest items", "interest withdrew"), (0.95, 0.88))
    rows = (line.rsplit(maxsplit=3) for line in score(items, "items.jsonl", "--only", "[da]").splitlines())
    scores = {row[0]: row[2:] for row in rows}
    for kind, (precision, recall) in floors.items():
        assert float(scores[kind][0]) >= precision, kind
        assert float(scores[kind][1]) >= recall, kind
