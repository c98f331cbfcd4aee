"""`make floors`: raise the accuracy floors to the current scores. `--lower NAME` lowers one deliberately.

Each paper with gold facts has a floor for each of its parts. The papers with only a known kind and date share one floor
for each round.
"""

from __future__ import annotations

import argparse
import json
import math
from collections.abc import Iterable, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from tests.gate.papers import Paper, papers
from tests.gate.scoring import gold_hash, scores_of

FLOORS = Path(__file__).with_name("floors.json")


@dataclass(frozen=True)
class Floors:
    """The lowest scores that the gate accepts.

    Attributes:
        parts: Part of the result → least score.
        gold: Short hash of the gold facts these were reached on; None for the share of a round.
    """

    parts: Mapping[str, float]
    gold: str | None = None


def read_floors() -> dict[str, Floors]:
    """Recorded floors by paper or round."""
    recorded = json.loads(FLOORS.read_text("utf8"))
    return {name: Floors(parts, parts.pop("gold", None)) for name, parts in recorded.items()}


def names_with_floors(found: Iterable[Paper]) -> list[str]:
    """The names that have floors: each paper with gold facts, and each round with wide ones."""
    return list(dict.fromkeys(paper.suite if paper.wide else paper.name for paper in found))


def shares(scores: Sequence[Mapping[str, float]]) -> dict[str, float]:
    """Share of papers whose kind, and whose date, is right."""
    return {part: sum(score[part] for score in scores) / len(scores) for part in ("kind", "date")}


def main() -> None:
    """Rewrite floors.json: each part's floor is the higher of the old one and the score reached now."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--lower", action="append", default=[], metavar="NAME", help="also lower these floors")
    lowered = parser.parse_args().lower
    old, found = read_floors(), papers()
    new: dict[str, dict[str, object]] = {}
    with ProcessPoolExecutor() as pool:
        scores = dict(zip(found, pool.map(scores_of, found), strict=True))
    for name in names_with_floors(found):
        members = [paper for paper in found if name == (paper.suite if paper.wide else paper.name)]
        wide = members[0].wide
        gold = None if wide else gold_hash(members[0])
        before = old.get(name, Floors({}))
        keep = before.parts if before.gold == gold and name not in lowered else {}
        new[name] = {} if gold is None else {"gold": gold}
        for part, score in sorted(
            (shares([scores[paper] for paper in members]) if wide else scores[members[0]]).items()
        ):
            floor = max(math.floor(score * 1000) / 1000, keep.get(part, 0.0))
            new[name][part] = floor
            if floor != before.parts.get(part):
                print(f"{name} {part}: {before.parts.get(part, 0.0):.3f} -> {floor:.3f}")
    FLOORS.write_text(json.dumps(new, indent=1, sort_keys=True) + "\n", "utf8")


if __name__ == "__main__":
    main()
