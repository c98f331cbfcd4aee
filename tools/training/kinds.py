"""Fit the weights for the kinds of papers, and judge them by the papers that they lose."""

import json
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path
from unittest.mock import patch

from agendaparse.pipeline.split import split_pack
from agendaparse.split.pages import kinds as classifier
from agendaparse.split.pages.features import features
from agendaparse.utils.grouping import group_by
from tools.training import regression
from tools.training.bodies import FOLDS
from tools.training.labelled import TRAINED_AS, LabelledPaper, cached_layout, labelled

CERTAIN = 1 - classifier.MIN_RUNNER_UP  # the probability from which no other kind is considered


def train_kinds(cache: Path | None, *, score: bool) -> str:
    """Return the fitted weights as JSON. With `score`, print how each paper does when its body is left out."""
    known = list(labelled(cache))
    samples = [(features(one.pages, first=one.first, title=one.title), one.kind) for one in known]
    shares = regression.even_shares([(one.body, one.kind) for one in known])
    fitted = regression.fit(samples, shares)
    print(f"Kinds: fitted on {len(known)} papers")
    bodies = sorted({paper.body for paper in known})
    correct: dict[str, Counter[bool]] = defaultdict(Counter)
    changes: list[str] = []
    for fold in range(FOLDS if score else 0):
        left_out = set(bodies[fold::FOLDS])
        seen = [index for index, paper in enumerate(known) if paper.body not in left_out]
        weights = regression.fit([samples[index] for index in seen], [shares[index] for index in seen])
        doubtful = []
        for paper, (found, kind) in zip(known, samples, strict=True):
            if paper.body in left_out:
                new, stored = classifier.ranked(found, weights), classifier.ranked(found, classifier.weights())
                correct[kind][new[0][0] == kind] += 1
                if min(dict(new).get(kind, 0), dict(stored).get(kind, 0)) < CERTAIN:
                    doubtful.append(paper)
        changes += changed_papers(doubtful, weights, cache)
    if score:
        _print_scores(correct, changes)
    return json.dumps(fitted, indent=1, sort_keys=True) + "\n"


def changed_papers(papers: Sequence[LabelledPaper], weights: regression.Weights, cache: Path | None) -> Iterator[str]:
    """A line for each paper whose final kind is right with only one of some weights and the stored ones."""
    for path, own in group_by(papers, lambda paper: paper.path).items():
        if path is None:
            continue
        before, after = _final_kinds(path, classifier.weights(), cache), _final_kinds(path, weights, cache)
        for paper in own:
            page = paper.pages[0].number
            old, new = before.get(page, "no paper"), after.get(page, "no paper")
            if old == paper.kind != new:
                yield f"lost {paper.kind}: {paper.name} page {page} becomes {new}"
            elif new == paper.kind != old:
                yield f"gained {paper.kind}: {paper.name} page {page} was {old}"


def _final_kinds(path: Path, weights: regression.Weights, cache: Path | None) -> dict[int, str]:
    """The kind of the first paper to start on each page. The layout is loaded anew, because pages cache their kind."""
    layout = cached_layout(path, cache)
    with patch.object(classifier, "weights", lambda: weights):
        papers = split_pack(layout).papers if layout else []
    return {paper.first_page: TRAINED_AS.get(paper.kind, paper.kind) for paper in reversed(papers)}


def _print_scores(correct: dict[str, Counter[bool]], changes: Sequence[str]) -> None:
    for kind, counts in sorted(correct.items()):
        print(f"{kind:18} {counts[True]:4} of {counts.total():4} classified correctly with the body left out")
    print(f"Final kinds that differ from those of the stored weights, which may have seen the body: {len(changes)}")
    for line in sorted(changes, reverse=True):
        print(f"  {line}")
