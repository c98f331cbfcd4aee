"""`make train`: fit the weights for the kinds of papers, the headings of minutes and pasted pictures.

Each set of weights is scored with whole bodies left out of its training. Only `--write` replaces the stored weights.
"""

import argparse
import gc
from collections.abc import Sequence
from pathlib import Path

from tools.accuracy.papers import missing_papers_notice
from tools.folders import ROOT
from tools.training import drift
from tools.training.heading_scores import train_headings
from tools.training.kinds import train_kinds
from tools.training.pictures.fitting import train_pictures

STORED = {
    "kinds": ROOT / "src/agendaparse/split/pages/kinds.json",
    "headings": ROOT / "src/agendaparse/extractors/minutes/headings/weights.json",
    "pictures": ROOT / "src/agendaparse/readers/pictures/appearance.json",
}
TRAINERS = {"kinds": train_kinds, "headings": train_headings, "pictures": train_pictures}


def main(arguments: Sequence[str] | None = None) -> None:
    """Read the papers, fit and score."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", choices=STORED, help="fit one of the three")
    parser.add_argument("--write", action="store_true", help="replace the stored weights")
    parser.add_argument("--no-scores", action="store_true", help="only fit, which is several times faster")
    parser.add_argument("--keep", type=Path, help="folder that caches layouts; empty it if reading or layout changes")
    args = parser.parse_args(arguments)
    if notice := missing_papers_notice():
        print(f"{notice} The stored weights were fitted on real papers too, and are likely to be better.")
    gc.set_threshold(100_000)  # allocations between collections; the default is 700
    for model in [args.only] if args.only else STORED:
        fitted = TRAINERS[model](args.keep, score=not args.no_scores)
        if args.write:
            STORED[model].write_text(fitted, "utf8")
            if model in drift.MODELS:
                drift.record(model)
            print(f"Wrote {STORED[model]}")
        elif fitted == STORED[model].read_text("utf8"):
            print(f"The stored weights for {model} are the same.")
        else:
            print(f"The stored weights for {model} were kept. To replace them, add --write.")


if __name__ == "__main__":
    main()
