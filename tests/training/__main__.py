"""Fit the weights that tell what a paper is, or compare them with the rules they are held against.

`fit` writes the weights; `compare` leaves each body out once and prints what is then told wrong.
"""

from __future__ import annotations

import argparse
import json
from collections import Counter, defaultdict
from pathlib import Path

from agendaparse.roles.papers.features import features
from agendaparse.roles.papers.kinds import ranked
from tests.conftest import ROOT
from tests.training.labelled import labelled
from tests.training.regression import even_shares, fit

WEIGHTS = ROOT / "src/agendaparse/roles/papers/kinds.json"


def main() -> None:
    """Read the papers and fit."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("task", choices=("fit", "compare"))
    parser.add_argument("--keep", type=Path, help="folder for laid-out files: the next run is then quick")
    args = parser.parse_args()
    found = list(labelled(args.keep))
    samples = [(features(paper.pages, first=paper.first, title=paper.title), paper.kind) for paper in found]
    groups = [(paper.body, paper.kind) for paper in found]
    shares = even_shares(groups)
    if args.task == "fit":
        WEIGHTS.write_text(json.dumps(fit(samples, shares), indent=1, sort_keys=True) + "\n", "utf8")
        print(f"{len(samples)} papers of {len({body for body, _ in groups})} bodies")
        return
    right: dict[str, Counter[bool]] = defaultdict(Counter)
    for left_out in sorted({body for body, _ in groups}):
        seen = [at for at, (body, _) in enumerate(groups) if body != left_out]
        weights = fit([samples[at] for at in seen], [shares[at] for at in seen])
        for at, (body, kind) in enumerate(groups):
            if body == left_out:
                told = ranked(samples[at][0], weights)
                right[kind][told[0][0] == kind] += 1
                if told[0][0] != kind:
                    best = ", ".join(f"{name} {share:.2f}" for name, share in told[:3])
                    print(f"{found[at].name} page {found[at].pages[0].number}: {kind}, told {best}")
    for kind, counts in sorted(right.items()):
        print(f"{kind:18} {counts[True]:4} of {counts.total():4} right")


if __name__ == "__main__":
    main()
