"""Logistic regression over several kinds: the same samples give the same weights, to the last digit kept."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

import numpy as np

Weights = dict[str, dict[str, float]]
"""Kind → feature → weight."""

DECIMALS = 2
STEPS = 3000


def fit(
    samples: Sequence[tuple[Mapping[str, float], str]],
    shares: Sequence[float],
    penalty: float = 0.002,
    steps: int = STEPS,
) -> Weights:
    """Fit weights by which the right kind of each sample has the highest sum.

    Args:
        samples: Features and kind of each paper or block.
        shares: How much each sample counts.
        penalty: What large weights cost; without it papers that were never seen are judged too surely.
        steps: How often the weights are moved at most.
    """
    names = sorted({name for found, _ in samples for name in found})
    kinds = sorted({kind for _, kind in samples})
    x = np.array([[found.get(name, 0.0) for name in names] for found, _ in samples])
    y = np.array([[float(kind == one) for one in kinds] for _, kind in samples])
    share = np.array(shares)[:, None] / sum(shares)
    weights = np.zeros((len(names), len(kinds)))
    ahead = weights
    rate = 1.0 / (0.5 * float(np.linalg.norm(x * np.sqrt(share), 2)) ** 2 + penalty)
    for step in range(steps):  # Nesterov's accelerated descent
        scores = x @ ahead
        likely = np.exp(scores - scores.max(axis=1, keepdims=True))
        likely /= likely.sum(axis=1, keepdims=True)
        moved = ahead - rate * (x.T @ ((likely - y) * share) + penalty * ahead)
        ahead = moved + (step / (step + 3)) * (moved - weights)
        if np.abs(moved - weights).max() < 1e-7:
            break
        weights = moved
    rounded = np.round(weights, DECIMALS) + 0.0
    return {
        kind: {name: float(rounded[row, column]) for row, name in enumerate(names) if rounded[row, column]}
        for column, kind in enumerate(kinds)
    }


def even_shares(groups: Sequence[tuple[str, str]]) -> list[float]:
    """How much each paper counts, given its body and kind: many of one body, or of one kind, count less each."""
    alike, kinds = Counter(groups), Counter(kind for _, kind in groups)
    return [alike[group] ** -0.5 * kinds[group[1]] ** -0.3 for group in groups]
