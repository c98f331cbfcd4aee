"""The fitted weights that score headings: gradient-boosted trees for each of two passes, and the log-odds of words."""

import json
from collections.abc import Mapping, Sequence
from functools import cache
from importlib.resources import files
from math import exp
from operator import itemgetter
from typing import Any, NamedTuple

DECIMALS = 3  # of a probability, so that the last bits of `exp` cannot change a result


class Trees:
    """Decision trees whose leaves add up to log-odds."""

    def __init__(self, features: Sequence[str], roots: Sequence[Any]) -> None:
        """Take the trees as they are stored.

        Args:
            features: The names of the features that they use.
            roots: The trees. A node is a leaf's value, or a list of the position of a feature in `features`, a
                threshold, the node for values up to the threshold, and the node for greater ones.
        """
        self.features = features
        self._values = itemgetter(*features)
        self._nodes = list(map(_as_node, roots))

    def probability(self, features: Mapping[str, float]) -> float:
        """The probability that a candidate with these features is a heading."""
        row = list(map(float, self._values(features)))  # floats are the fastest to compare
        total = 0.0
        for feature, value, lower, upper in self._nodes:
            while feature is not None:
                feature, value, lower, upper = lower if row[feature] <= value else upper
            total += value
        return round(1 / (1 + exp(-total)), DECIMALS)


def _as_node(stored: Any) -> tuple[int | None, float, Any, Any]:
    """A stored node in a form that is quick to walk. A leaf has no feature, and its value in place of a threshold."""
    if not isinstance(stored, list):
        return None, stored, None, None
    feature, threshold, lower, upper = stored
    return feature, threshold, _as_node(lower), _as_node(upper)


class Weights(NamedTuple):
    """Everything that `make train` fits for headings."""

    words: Mapping[str, float]
    first_pass: Trees
    second_pass: Trees

    @classmethod
    def from_stored(cls, stored: Mapping[str, Any]) -> Weights:
        """Build them from the contents of `weights.json`."""
        return cls(stored["words"], Trees(**stored["first_pass"]), Trees(**stored["second_pass"]))


@cache
def weights() -> Weights:
    """The weights in the package."""
    return Weights.from_stored(json.loads(files(__package__).joinpath("weights.json").read_text("utf8")))
