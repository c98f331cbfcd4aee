"""Fit the weights that classify papers, or compare fitted weights with the rules, leaving each council out once.

`fit` writes the weights. `compare` prints the papers that they misclassify and, for each role of a block, the F1 of the
rules and of fitted weights.
"""

from __future__ import annotations

import argparse
import json
from collections import Counter, defaultdict
from pathlib import Path

from agendaparse.split.pages.features import features
from agendaparse.split.pages.kinds import ranked
from tests.conftest import ROOT
from tests.training.blocks import compare, labelled_blocks, mean_of, weights_win
from tests.training.labelled import LabelledPaper, labelled
from tests.training.regression import Weights, even_shares, fit

WEIGHTS = ROOT / "src/agendaparse/split/pages/kinds.json"


def main() -> None:
    """Read the papers and fit."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("task", choices=("fit", "compare"))
    parser.add_argument("--only", choices=("kinds", "blocks"), help="compare one of the two")
    parser.add_argument("--keep", type=Path, help="folder in which to cache the layout of each file between runs")
    args = parser.parse_args()
    if args.task == "fit":
        kinds = KindSamples(list(labelled(args.keep)))
        WEIGHTS.write_text(json.dumps(kinds.fitted(), indent=1, sort_keys=True) + "\n", "utf8")
        print(f"{len(kinds.papers)} papers of {len({paper.body for paper in kinds.papers})} bodies")
        return
    if args.only != "blocks":
        KindSamples(list(labelled(args.keep))).compare()
    if args.only != "kinds":
        compare_blocks(args.keep)


class KindSamples:
    """Papers whose kind is known, with their features."""

    def __init__(self, papers: list[LabelledPaper]) -> None:
        self.papers = papers
        self.samples = [(features(one.pages, first=one.first, title=one.title), one.kind) for one in papers]
        self.shares = even_shares([(one.body, one.kind) for one in papers])

    def fitted(self, left_out: str | None = None) -> Weights:
        seen = [index for index, paper in enumerate(self.papers) if paper.body != left_out]
        return fit([self.samples[index] for index in seen], [self.shares[index] for index in seen])

    def compare(self) -> None:
        correct: dict[str, Counter[bool]] = defaultdict(Counter)
        for left_out in sorted({paper.body for paper in self.papers}):
            weights = self.fitted(left_out)
            for paper, (found, kind) in zip(self.papers, self.samples, strict=True):
                if paper.body == left_out:
                    predicted = ranked(found, weights)
                    correct[kind][predicted[0][0] == kind] += 1
                    if predicted[0][0] != kind:
                        best = ", ".join(f"{name} {share:.2f}" for name, share in predicted[:3])
                        print(f"{paper.name} page {paper.pages[0].number}: {kind}, predicted {best}")
        for kind, counts in sorted(correct.items()):
            print(f"{kind:18} {counts[True]:4} of {counts.total():4} correct")


def compare_blocks(cache: Path | None) -> None:
    """Print the F1 for each role and council, and whether rules or weights should decide that role."""
    for role, samples in labelled_blocks(cache).items():
        scores = compare(samples)
        print(f"\n{role}: {sum(sample.gold for sample in samples)} of {len(samples)} blocks")
        print(f"{'':24} {'rules':>9} {'left out':>9} {'seen':>9}")
        for council, row in (*scores.items(), (f"mean of {len(scores)}", mean_of(scores.values()))):
            print(f"{council:24}", *(f"{value:9.2f}" for value in row))
        print("the weights win" if weights_win(scores.values()) else "the rules stay")


if __name__ == "__main__":
    main()
