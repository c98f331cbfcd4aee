"""`make train`: fit the weights for the kinds of papers and for the headings of minutes.

Each set of weights is written to the package, and then scored with whole bodies left out of its training.
"""

from __future__ import annotations

import argparse
import gc
import json
from collections import Counter, defaultdict
from collections.abc import Sequence
from pathlib import Path
from statistics import fmean
from unittest.mock import patch

from agendaparse.document import DocumentLayout
from agendaparse.extractors.minutes.headings import choice
from agendaparse.extractors.minutes.headings.weights import Weights
from agendaparse.pipeline.stages import run_stages
from agendaparse.split.pages.features import features
from agendaparse.split.pages.kinds import ranked
from tests.conftest import GC_THRESHOLD, ROOT
from tests.folders import REAL_PAPERS
from tests.gate.papers import Paper, fixture_papers, missing_suites, papers
from tools.scoring import facts
from tools.scoring.figures import figures_from, verdicts_by_kind
from tools.training import headings, regression
from tools.training.bodies import PRINCIPAL_COUNCILS, body_of, is_real
from tools.training.heading_examples import Example, examples_of, sketches
from tools.training.labelled import cached_layout, labelled

KIND_WEIGHTS = ROOT / "src/agendaparse/split/pages/kinds.json"
HEADING_WEIGHTS = ROOT / "src/agendaparse/extractors/minutes/headings/weights.json"
FOLDS = 5  # groups of bodies, each of which is left out once


def main(arguments: Sequence[str] | None = None) -> None:
    """Read the papers, fit and score."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", choices=("kinds", "headings"), help="fit one of the two")
    parser.add_argument("--no-scores", action="store_true", help="only fit, which is several times faster")
    parser.add_argument("--keep", type=Path, help="folder in which to cache the layout of each file between runs")
    args = parser.parse_args(arguments)
    if missing := missing_suites():
        raise SystemExit(
            f"The weights were not changed, because these suites of papers are not in {REAL_PAPERS}: "
            f"{', '.join(missing)}. Weights that are fitted without them would be worse."
        )
    gc.set_threshold(GC_THRESHOLD)
    if args.only != "headings":
        train_kinds(args.keep, score=not args.no_scores)
    if args.only != "kinds":
        train_headings(args.keep, score=not args.no_scores)


def train_kinds(cache: Path | None, *, score: bool) -> None:
    """Fit the weights for the kinds of papers, and print the papers that are misclassified when left out."""
    known = list(labelled(cache))
    samples = [(features(one.pages, first=one.first, title=one.title), one.kind) for one in known]
    shares = regression.even_shares([(one.body, one.kind) for one in known])
    KIND_WEIGHTS.write_text(json.dumps(regression.fit(samples, shares), indent=1, sort_keys=True) + "\n", "utf8")
    bodies = sorted({paper.body for paper in known})
    print(f"Kinds: fitted on {len(known)} papers")
    correct: dict[str, Counter[bool]] = defaultdict(Counter)
    for fold in range(FOLDS if score else 0):
        left_out = set(bodies[fold::FOLDS])
        seen = [index for index, paper in enumerate(known) if paper.body not in left_out]
        weights = regression.fit([samples[index] for index in seen], [shares[index] for index in seen])
        for paper, (found, kind) in zip(known, samples, strict=True):
            if paper.body in left_out:
                predicted = ranked(found, weights)[0][0]
                correct[kind][predicted == kind] += 1
                if predicted != kind:
                    print(f"{paper.name} page {paper.pages[0].number}: {kind}, predicted {predicted}")
    for kind, counts in sorted(correct.items()):
        print(f"{kind:18} {counts[True]:4} of {counts.total():4} correct with the body left out")


def train_headings(cache: Path | None, *, score: bool) -> None:
    """Fit the weights for headings, and print the gate's figures for minute items with each body left out."""
    with_items = [one for one in (*papers(), *fixture_papers()) if _has_items(one)]
    layouts = {paper: layout for paper in with_items if (layout := cached_layout(paper.path, cache)) is not None}
    examples = [one for paper, layout in layouts.items() for one in _examples(paper, layout)]
    invented = list(sketches())
    HEADING_WEIGHTS.write_text(headings.to_text(headings.fit([*examples, *invented])), "utf8")
    print(f"Headings: fitted on {len(layouts)} files and {len(invented)} sketches")
    if not score:
        return
    folds = headings.folds_of(examples, FOLDS)
    verdicts: dict[Paper, Counter[str]] = {}
    for fold in range(FOLDS):
        weights = headings.fit([*(one for one in examples if folds[one.body] != fold), *invented])
        left_out = (paper for paper in layouts if folds.get(body_of(paper), 0) == fold)
        verdicts |= {paper: _verdicts(paper, layouts[paper], weights) for paper in left_out}
    _print_figures(verdicts)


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
        gold, precision, recall, f1 = figures_from(counts)
        print(f"{name:24}{gold:>7}{precision:>11.3f}{recall:>8.3f}{f1:>7.3f}")
    print(f"{f'mean of {len(bodies)} real bodies':50}{fmean(figures_from(one).f1 for one in bodies.values()):>7.3f}")


if __name__ == "__main__":
    main()
