"""Fit the weights for headings on the papers of the gate, and score the minute items that they find."""

import json
from collections import Counter, defaultdict
from pathlib import Path
from statistics import fmean
from unittest.mock import patch

from agendaparse.document import DocumentLayout
from agendaparse.extractors.minutes.headings import choice
from agendaparse.extractors.minutes.headings.weights import Weights
from agendaparse.pipeline.stages import run_stages
from tools.accuracy import facts
from tools.accuracy.figures import figures_from, verdicts_by_kind
from tools.accuracy.papers import Paper, fixture_papers, papers
from tools.training import headings
from tools.training.bodies import FOLDS, PRINCIPAL_COUNCILS, body_of, is_real
from tools.training.heading_examples import Example, examples_of, sketches
from tools.training.labelled import cached_layout


def train_headings(cache: Path | None, *, score: bool) -> str:
    """Return the fitted weights as JSON. With `score`, print the figures for minute items with each body left out."""
    with_items = [one for one in (*papers(), *fixture_papers()) if _has_items(one)]
    layouts = {paper: layout for paper in with_items if (layout := cached_layout(paper.path, cache)) is not None}
    examples = [one for paper, layout in layouts.items() for one in _examples(paper, layout)]
    invented = list(sketches())
    fitted = headings.to_text(headings.fit([*examples, *invented]))
    print(f"Headings: fitted on {len(layouts)} files and {len(invented)} sketches")
    if not score:
        return fitted
    folds = headings.folds_of(examples, FOLDS)
    verdicts: dict[Paper, Counter[str]] = {}
    for fold in range(FOLDS):
        seen = [one for one in examples if folds[one.body] != fold]
        weights = Weights.from_stored(headings.fit([*seen, *invented]))
        left_out = (paper for paper in layouts if folds.get(body_of(paper), 0) == fold)
        verdicts |= {paper: _verdicts(paper, layouts[paper], weights) for paper in left_out}
    _print_figures(verdicts)
    return fitted


def _has_items(paper: Paper) -> bool:
    return any(one.get("items") for one in facts.records(paper.gold.get("minutes")))


def _examples(paper: Paper, layout: DocumentLayout) -> list[Example]:
    """The examples in a file. Its minutes are split off without the weights, whose features may be out of date."""
    with patch.object(choice, "score", lambda candidates: {one.heading.index: 0.0 for one in candidates}):
        minutes = [one.items for one in run_stages(layout, ("minutes",)).labelled.papers if one.kind == "minutes"]
    kind = "real" if is_real(paper) else "fixture" if paper.suite == "fixtures" else "invented"
    return list(examples_of(body_of(paper), kind, minutes, paper.gold["minutes"]))


def _verdicts(paper: Paper, layout: DocumentLayout, weights: Weights) -> Counter[str]:
    """Parse a file with some weights, and count its right, false and missed minute items."""
    with patch.object(choice, "weights", lambda: weights):
        found = json.loads(run_stages(layout, ("minutes",)).pack.to_json())
    return verdicts_by_kind(facts.count({"minutes": paper.gold["minutes"]}, found)).get("minute item", Counter())


def _print_figures(verdicts: dict[Paper, Counter[str]]) -> None:
    suites: dict[str, Counter[str]] = defaultdict(Counter)
    bodies: dict[str, Counter[str]] = defaultdict(Counter)
    for paper, counts in verdicts.items():
        suites[paper.suite] += counts
        if is_real(paper):
            bodies[body_of(paper)] += counts
    totals = {
        "all real bodies": sum(bodies.values(), Counter()),
        "UK principal councils": sum((bodies[name] for name in PRINCIPAL_COUNCILS if name in bodies), Counter()),
    }
    print(f"\n{'minute items, left out':24}{'gold':>7}{'precision':>11}{'recall':>8}{'F1':>7}")
    for name, counts in (*sorted(suites.items()), *totals.items()):
        if not counts:
            continue
        gold, precision, recall, f1 = figures_from(counts)
        print(f"{name:24}{gold:>7}{precision:>11.3f}{recall:>8.3f}{f1:>7.3f}")
    if bodies:
        mean = fmean(figures_from(counts).f1 for counts in bodies.values())
        print(f"{f'mean of {len(bodies)} real bodies':50}{mean:>7.3f}")
