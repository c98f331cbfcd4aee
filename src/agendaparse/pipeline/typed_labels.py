"""Undo `readers/typed_fields.py` in a finished pack, so that every record quotes its lines as they were typed."""

from collections.abc import Sequence
from typing import Any

from agendaparse.document.typed_labels import TypedLabel, as_typed, labels_on
from agendaparse.models import AgendaPack, SectionBlock
from agendaparse.models.common import Model, Record


def with_typed_labels(pack: AgendaPack, labels: Sequence[TypedLabel]) -> AgendaPack:
    """Return a pack in which "Apologies: Cllr Elm" is "Apologies - Cllr Elm" again, if its line was typed so."""
    restored: AgendaPack = _restored(pack, labels, ()) if labels else pack
    return restored


def _restored(value: Any, labels: Sequence[TypedLabel], cited: Sequence[TypedLabel]) -> Any:
    """Copy any part of a pack. `cited` are the labels on the lines of the record that it is in."""
    if isinstance(value, str):
        return as_typed(value, cited) if ":" in value else value
    if isinstance(value, tuple):
        return tuple(_restored(element, labels, cited) for element in value)
    if isinstance(value, dict):
        return type(value)({key: _restored(held, labels, cited) for key, held in value.items()})
    if not isinstance(value, Model):
        return value
    if isinstance(value, Record):
        cited = [label for where in value.where for label in labels_on(labels, where.lines)]
    changes = {name: _restored(held, labels, cited) for name, held in vars(value).items() if held and name != "where"}
    if isinstance(value, SectionBlock) and cited and cited[0].bullet and cited[0].is_at(value.text, 0):
        changes |= {"kind": "list_item", "level": 1, "label": cited[0].bullet}
    return value.model_copy(update=changes)
