"""Precision, recall and F1 for each kind of fact, and their means over a set of papers."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from statistics import fmean
from typing import NamedTuple

MIN_FACTS = 10  # a kind with fewer facts is printed but left out of the mean
Fact = tuple[str, str, str]
"""Kind of fact, verdict ("right", "false" or "missed") and description."""


class Figures(NamedTuple):
    """How well one kind of fact, or a set of papers, is parsed."""

    gold: int
    precision: float
    recall: float
    f1: float


def figures_from(verdicts: Counter[str]) -> Figures:
    """Compute the figures from the number of right, false and missed facts."""
    right, gold = verdicts["right"], verdicts["right"] + verdicts["missed"]
    precision, recall = right / max(1, right + verdicts["false"]), right / max(1, gold)
    return Figures(gold, precision, recall, 2 * precision * recall / (precision + recall) if right else 0.0)


def verdicts_by_kind(facts: Iterable[Fact]) -> dict[str, Counter[str]]:
    """Count the verdicts for each kind of fact."""
    kinds: dict[str, Counter[str]] = defaultdict(Counter)
    for kind, verdict, _ in facts:
        kinds[kind][verdict] += 1
    return dict(sorted(kinds.items()))


def mean_over_kinds(facts: Iterable[Fact]) -> Figures:
    """Average over the kinds of fact, so that long attendance lists do not hide lost decisions."""
    kinds = list(verdicts_by_kind(facts).values())
    counted = [verdicts for verdicts in kinds if verdicts.total() >= MIN_FACTS] or kinds
    return Figures(
        gold=sum(figures_from(verdicts).gold for verdicts in kinds),
        precision=_mean([figures_from(kind).precision for kind in counted if kind["right"] + kind["false"]]),
        recall=_mean([figures_from(kind).recall for kind in counted if kind["right"] + kind["missed"]]),
        f1=_mean([figures_from(kind).f1 for kind in counted]),
    )


def paper_f1(facts: list[Fact]) -> float:
    """F1 over all facts of one paper; 1 where there is nothing to find and nothing is returned."""
    return figures_from(Counter(verdict for _, verdict, _ in facts)).f1 if facts else 1.0


def _mean(values: list[float]) -> float:
    return fmean(values) if values else 1.0
