"""The weights for headings are fitted repeatably, from the right blocks, and hold no names."""

import json
from dataclasses import replace
from itertools import islice

import numpy as np
import pytest

from agendaparse.extractors.minutes.headings.choice import score
from agendaparse.extractors.minutes.headings.features import context_features
from agendaparse.extractors.minutes.headings.weights import weights
from agendaparse.utils.trees import Trees
from tests.extractors.minutes.build import paper_of
from tests.support.markers import NEEDS_DEV

pytest.importorskip("lightgbm", reason=NEEDS_DEV)

from tools.training import __main__ as training
from tools.training import drift, headings, labelled
from tools.training.heading_examples import align, examples_of, sketches
from tools.training.trees import stored_trees

pytestmark = pytest.mark.extended

TEXT = """Present: Councillors Ash and Elm
Finance was spoken of before the meeting.
**Apologies**
There were no apologies.
**24/7 Finance**
The finance report was read.
**Elmby**
8. The oak is dying."""
ITEMS = [{"title": "Apologies"}, {"title": "Planning"}, {"number": "24/7", "title": "Finance"}, {"title": "Elmby"}]


def example(body):
    return next(examples_of(body, "real", [paper_of(TEXT).items], [{"items": ITEMS}]))


def test_items_are_found_in_order_by_number_and_title():
    assert align([*ITEMS, {"number": "8"}], paper_of(TEXT).items) == {0: 2, 2: 4, 3: 6, 4: 7}


def test_a_word_is_kept_if_three_bodies_print_it_in_lower_case():
    three = [example(body) for body in ("Ash", "Elm", "Fir")]
    odds = headings.WordVotes(three).odds()
    assert odds["first apologies"] > 0
    assert "first elmby" not in odds
    assert not headings.WordVotes([*three[:2], replace(three[2], body="Ash")]).odds()
    assert not headings.WordVotes(three).odds(without="Ash")


def test_fitting_is_deterministic(monkeypatch):
    monkeypatch.setattr(headings, "FIRST_TREES", 5)
    monkeypatch.setattr(headings, "SECOND_TREES", 5)
    first, second = (headings.to_text(headings.fit(list(islice(sketches(), 20)))) for _ in range(2))
    assert first == second


def test_the_converted_trees_agree_with_lightgbm():
    rows = np.random.default_rng(1).integers(-3, 4, (300, 3)).astype(float)
    names = ["a", "b", "c"]
    booster = headings._boost(rows, rows[:, 0] * rows[:, 1] + rows[:, 2] > 0, None, names, 20)
    trees = Trees(**stored_trees(booster, names))
    found = [trees.probability(dict(zip(names, row, strict=True))) for row in rows]
    assert found == pytest.approx(booster.predict(rows), abs=0.005)


def test_the_weights_are_small_and_fit_the_features():
    candidates = example("Ash").candidates
    score(candidates)
    known = candidates[0].features | context_features(candidates, [0.5] * len(candidates))[candidates[0].heading.index]
    assert {*weights().first_pass.features, *weights().second_pass.features} <= set(known)
    assert training.STORED["headings"].stat().st_size < 1_000_000


def test_the_stored_weights_are_replaced_only_when_asked(monkeypatch, tmp_path, capsys):
    stored, recorded = tmp_path / "kinds.json", tmp_path / "features.json"
    for path in (stored, recorded):
        path.write_text("{}", "utf8")
    monkeypatch.setitem(training.STORED, "kinds", stored)
    monkeypatch.setattr(drift, "RECORDED", recorded)
    monkeypatch.setattr(labelled, "_files", list)  # only the sketches are present
    training.main(["--only", "kinds"])
    assert "with the body left out" in capsys.readouterr().out
    assert stored.read_text("utf8") == recorded.read_text("utf8") == "{}"
    training.main(["--only", "kinds", "--no-scores", "--write"])
    assert "report" in json.loads(stored.read_text("utf8"))
    assert not drift.drifted("kinds")
