"""The trees for pictures are fitted, stored and scored fairly."""

import json

import pytest

from agendaparse.readers.pictures.appearance import Classifier, content_of
from agendaparse.utils.trees import Trees
from tools.training.pictures import fitting
from tools.training.pictures.examples import RECIPES, invented, small_copy
from tools.training.pictures.fitting import Sample

pytestmark = pytest.mark.extended

UNSEEN_SEEDS = range(10_000, 10_003)


def test_the_stored_trees_suit_the_measures():
    examples = [invented(recipe, seed) for recipe in RECIPES for seed in UNSEEN_SEEDS]
    wrong = [one.name for one in examples if (content_of(small_copy(one)) == "table") != (one.label == "table")]
    assert len(wrong) <= len(examples) / 20, 'Fit them again with `make train ARGS="--only pictures --write"`.'


def test_a_real_source_is_left_out_whole():
    samples = [Sample(str(index), source, "table", None, None) for index, source in enumerate("abacbadefa")]
    folds = set(zip((sample.source for sample in samples), fitting.folds_of(samples), strict=True))
    assert len(folds) == 6
    assert {fold for _, fold in folds} == set(range(fitting.FOLDS))


def test_fitted_trees_can_be_stored_and_used():
    measures = {
        "table": {"lattice": 1.0, "long": 0.0},
        "text": {"lattice": 0.0, "long": 1.0},
        "chart": {"lattice": 0.0, "long": 0.0},
    }
    samples = [Sample("", "a", label, None, own) for label, own in measures.items()] * 20
    trees = {name: Trees(**stored) for name, stored in json.loads(fitting.to_text(fitting.fit(samples))).items()}
    answers = [[round(one.probability(own)) for one in Classifier(**trees)] for own in measures.values()]
    assert answers == [[1, 1, 0], [0, 0, 1], [0, 0, 0]]
