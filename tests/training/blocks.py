"""Compare the rules that label blocks with weights fitted on other councils."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

from agendaparse.api import run_stages
from agendaparse.document import DocumentLayout
from agendaparse.document.texts import blocks_in
from agendaparse.split.pages.kinds import ranked
from tests.gate.papers import papers
from tests.training.block_features import Features, block_features
from tests.training.gold_roles import TASKS, Gold
from tests.training.labelled import cached_layout
from tests.training.regression import Weights, fit

PENALTY, STEPS = 0.0002, 500


class Sample(NamedTuple):
    """A block's council and features, and whether the gold and the rules give it a role."""

    council: str
    features: Features
    gold: bool
    by_rules: bool


class Scores(NamedTuple):
    """F1 for the blocks of a council: by the rules, by weights fitted on the others, and by weights fitted on all."""

    rules: float
    left_out: float
    seen: float


def labelled_blocks(cache: Path | None = None) -> dict[str, list[Sample]]:
    """Return, for each role, the blocks of all real papers whose gold covers it. No text is stored."""
    found: dict[str, list[Sample]] = {role: [] for role in TASKS}
    for paper in papers():
        if paper.wide or paper.body == paper.suite or (layout := cached_layout(paper.path, cache)) is None:
            continue
        for role, samples in samples_of(paper.body, layout, paper.gold):
            found[role] += samples
    return found


def samples_of(council: str, layout: DocumentLayout, gold: Gold) -> Iterator[tuple[str, list[Sample]]]:
    """Return the blocks of one file for each role that its gold covers."""
    layout, labelled, pack = run_stages(layout)
    sections, roles = pack.sections, labelled.source_roles()
    for role, task in TASKS.items():
        spans = [(one.first_page, one.last_page) for one in sections if one.kind == task.kind]
        pages = [
            page
            for page in layout.pages
            if any(first <= page.number <= last if first and last else len(sections) == 1 for first, last in spans)
        ]
        blocks = [block for page in pages for block in blocks_in(page.items) if sum(map(str.isalpha, block.text)) > 2]
        if blocks and (labels := task.label(gold, blocks)):
            found = block_features(blocks)
            terms = [one and one.term for one in map(roles.of, blocks)]
            yield (
                role,
                [
                    Sample(council, found[index], is_gold, terms[index] in task.roles)
                    for index, is_gold in labels.items()
                ],
            )


def compare(samples: Sequence[Sample]) -> dict[str, Scores]:
    """Rules against weights, council by council, each left out once."""
    seen = fitted(samples)
    found: dict[str, Scores] = {}
    for council in sorted({sample.council for sample in samples if sample.gold}):
        own = [sample for sample in samples if sample.council == council]
        others = fitted([sample for sample in samples if sample.council != council])
        answers = (
            [one.by_rules for one in own],
            *([predicts(by, one.features) for one in own] for by in (others, seen)),
        )
        found[council] = Scores(*(_f1(own, predictions) for predictions in answers))
    return found


def weights_win(scores: Iterable[Scores]) -> bool:
    """Whether weights beat the rules on held-out councils and lose nothing on the others."""
    mean = mean_of(scores)
    return mean.left_out > mean.rules and mean.seen >= mean.rules


def mean_of(scores: Iterable[Scores]) -> Scores:
    return Scores(*map(fmean, zip(*scores, strict=True)))


def fitted(samples: Sequence[Sample]) -> Weights:
    """Fit the weights for one role. Blocks of a council that has many get less weight each."""
    counts = Counter(sample.council for sample in samples)
    shares = [counts[sample.council] ** -0.5 for sample in samples]
    return fit([(sample.features, "yes" if sample.gold else "no") for sample in samples], shares, PENALTY, STEPS)


def predicts(weights: Weights, features: Features) -> bool:
    return str(ranked(features, weights)[0][0]) == "yes"


def _f1(samples: Sequence[Sample], predictions: Sequence[bool]) -> float:
    correct = sum(sample.gold and answer for sample, answer in zip(samples, predictions, strict=True))
    return 2 * correct / (sum(predictions) + sum(sample.gold for sample in samples))
