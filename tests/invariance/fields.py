"""Remove the fields that a comparison of two results ignores."""

import json
from typing import Any

from agendaparse.models import AgendaPack


def plain_values(pack: AgendaPack, not_compared: frozenset[str]) -> Any:
    """Return a pack as JSON values, without the named fields."""
    return without_fields(json.loads(pack.to_json()), not_compared)


def without_fields(value: Any, names: frozenset[str]) -> Any:
    """Return a JSON value without the named fields, at any depth."""
    if isinstance(value, dict):
        return {name: without_fields(child, names) for name, child in value.items() if name not in names}
    return [without_fields(child, names) for child in value] if isinstance(value, list) else value
