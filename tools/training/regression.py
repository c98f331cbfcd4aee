"""Deterministic multinomial logistic regression."""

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
    """Fit weights that give the true kind of each sample the highest score.

    Args:
        samples: The features and kind of each paper or block.
        shares: The weight of each sample.
        penalty: The regularisation strength. Without it the model is overconfident on unseen papers.
        steps: The greatest number of iterations.
    """
    names = sorted({name for found, _ in samples for name in found})
    kinds = sorted({kind for _, kind in samples})
    x = np.array([[found.get(name, 0.0) for name in names] for found, _ in samples])
    y = np.array([[1.0 if kind == one else 0.0 for one in kinds] for _, kind in samples])
    share = np.array(shares)[:, None] / sum(shares)
    weights = np.zeros((len(names), len(kinds)))
    ahead = weights
    rate = 1.0 / (0.5 * float(np.linalg.norm(x * np.sqrt(share), 2)) ** 2 + penalty)
    for step in range(steps):  # Nesterov's accelerated descent
        scores = x @ ahead
        probabilities = np.exp(scores - scores.max(axis=1, keepdims=True))
        probabilities /= probabilities.sum(axis=1, keepdims=True)
        moved = ahead - rate * (x.T @ ((probabilities - y) * share) + penalty * ahead)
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
    """Return sample weights that reduce the influence of common councils and kinds."""
    alike, kinds = Counter(groups), Counter(kind for _, kind in groups)
    return [alike[group] ** -0.5 * kinds[group[1]] ** -0.3 for group in groups]
