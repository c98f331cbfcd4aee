"""Fit the trees, and score them with whole sources left out."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain
from pathlib import Path
from typing import Any, NamedTuple

import lightgbm
import numpy as np
from PIL.Image import Image

from agendaparse.readers.pictures.appearance import Classifier, Content
from agendaparse.readers.pictures.measures import measures_of
from agendaparse.utils.trees import Trees
from tools.training.bodies import FOLDS
from tools.training.pictures.examples import INVENTED, Example, invented_examples, real_examples, small_copy
from tools.training.trees import stored_trees, trees_text

SETTINGS = {
    "objective": "binary", "learning_rate": 0.06, "num_leaves": 8, "min_data_in_leaf": 8, "lambda_l2": 1.0,
    "feature_fraction": 0.25, "bagging_fraction": 0.7, "bagging_freq": 1,
    "max_bin": 63, "seed": 1, "deterministic": True, "force_col_wise": True,
    "num_threads": 1, "verbosity": -1,
}  # fmt: skip
TREES = 300
QUESTIONS = {"is_table": {"table"}, "has_table": {"table", "table-and-chart"}, "is_text": {"text"}}
"""The labels for which the answer is yes."""
INVENTED_WEIGHT = 0.5
_DRAWN = dict.fromkeys(("grid lines", "short levels", "curves", "patches"), -1)
_IN_COLUMNS = ("lattice", "lattice height", "lattice rows", "flush right", "flush cells")
DIRECTIONS = {
    "is_table": _DRAWN | dict.fromkeys((*_IN_COLUMNS, "labels", "two columns", "three columns"), 1),
    "has_table": dict.fromkeys((*_IN_COLUMNS, "ruled length"), 1),
    "is_text": _DRAWN | {"long": 1, "cover": 1},
}
"""Whether a higher measure may only raise the chance of a yes (1), or only lower it (-1)."""


class Sample(NamedTuple):
    """An example with its small copy and the measures of that. A photograph has none."""

    name: str
    source: str
    label: str
    picture: Image
    measures: Mapping[str, float] | None


def train_pictures(_: Path | None, *, score: bool) -> str:
    """Return the fitted trees as JSON. With `score`, print what each label is taken for when its source is left out."""
    samples = [measured(example) for example in chain(real_examples(), invented_examples())]
    print(f"Pictures: fitted on {len(samples)}, of which {sum(one.source != INVENTED for one in samples)} are real")
    if score:
        print_scores(cross_validated(samples))
    return to_text(fit(samples))


def measured(example: Example) -> Sample:
    small = small_copy(example)
    return Sample(example.name, example.source, example.label, small, measures_of(small))


def fit(samples: Sequence[Sample]) -> dict[str, dict[str, Any]]:
    """The trees that answer each question, as they are stored."""
    used = [(sample, sample.measures) for sample in samples if sample.measures]
    names = list(used[0][1])
    rows = np.array([list(measures.values()) for _, measures in used], dtype=np.float64)
    weights = [INVENTED_WEIGHT if sample.source == INVENTED else 1.0 for sample, _ in used]
    fitted = {}
    for question, labels in QUESTIONS.items():
        data = lightgbm.Dataset(rows, np.array([sample.label in labels for sample, _ in used]), weight=weights)
        directions = [DIRECTIONS[question].get(name, 0) for name in names]
        fitted[question] = stored_trees(
            lightgbm.train(SETTINGS | {"monotone_constraints": directions}, data, TREES), names
        )
    return fitted


def to_text(fitted: Mapping[str, Mapping[str, Any]]) -> str:
    return "{\n" + ",\n".join(trees_text(question, trees) for question, trees in fitted.items()) + "\n}\n"


def folds_of(samples: Sequence[Sample]) -> list[int]:
    """The fold of each sample. A real source is in only one, and invented pictures are dealt out to all."""
    sources = Counter(sample.source for sample in samples if sample.source != INVENTED)
    folds = {source: rank % FOLDS for rank, (source, _) in enumerate(sources.most_common())}
    return [folds.get(sample.source, index % FOLDS) for index, sample in enumerate(samples)]


def cross_validated(samples: Sequence[Sample]) -> Iterator[tuple[Sample, Content | None]]:
    """Each sample with what it is taken for by trees that were fitted without its fold."""
    dealt = list(zip(samples, folds_of(samples), strict=True))
    for left_out in range(FOLDS):
        fitted = fit([sample for sample, fold in dealt if fold != left_out])
        classifier = Classifier(**{question: Trees(**stored) for question, stored in fitted.items()})
        for sample, fold in dealt:
            if fold == left_out:
                yield sample, classifier.content_of(sample.picture)


def print_scores(results: Iterable[tuple[Sample, Content | None]]) -> None:
    counts: dict[str, Counter[str]] = {}
    for sample, content in results:
        group = f"{'invented' if sample.source == INVENTED else 'real'} {sample.label}"
        counts.setdefault(group, Counter())[content or "neither"] += 1
    for group, contents in sorted(counts.items()):
        listed = ", ".join(f"{count} {content}" for content, count in contents.most_common())
        print(f"{group:26} {contents.total():4}: {listed}")
