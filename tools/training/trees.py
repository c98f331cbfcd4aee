"""Store LightGBM's trees as `agendaparse.utils.trees` reads them."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

import lightgbm


def stored_trees(booster: lightgbm.Booster, names: Sequence[str]) -> dict[str, Any]:
    """Convert LightGBM's trees, keeping only the features that they use."""
    used: dict[str, int] = {}

    def converted(node: Mapping[str, Any]) -> Any:
        if "leaf_value" in node:
            return round(node["leaf_value"], 3) + 0.0
        feature = used.setdefault(names[node["split_feature"]], len(used))
        threshold = -1e-4 if -1e-9 < node["threshold"] < 0 else round(node["threshold"], 4) + 0.0
        return [feature, threshold, converted(node["left_child"]), converted(node["right_child"])]

    roots = [converted(tree["tree_structure"]) for tree in booster.dump_model()["tree_info"]]
    return {"features": list(used), "roots": roots}


def trees_text(name: str, trees: Mapping[str, Any]) -> str:
    """A named member of a JSON object, with one tree on each line."""
    roots = ",\n".join(json.dumps(root, separators=(",", ":")) for root in trees["roots"])
    return f'"{name}": {{"features": {json.dumps(trees["features"], indent=0)},\n"roots": [\n{roots}\n]}}'
