"""A paper to correct, and builders of changes."""

from typing import Any

from agendaparse.corrections import Change, correct
from agendaparse.corrections.find import split_path, steps_of, value_at
from agendaparse.models import AgendaPack, Where

PAPER = b"""Elmbury Parish Council

Meeting of the Council on 3 March 2031 at 7pm in the Village Hall

AGENDA

1. Apologies
2. The pond
"""


def at(top: float) -> tuple[Where, ...]:
    return (Where(page=1, bbox=(70, top, 500, top + 12)),)


def change(action: str, path: str, **values: Any) -> Change:
    return Change.model_validate({"action": action, "path": path, **values})


def codes(corrected: AgendaPack) -> list[str]:
    return [diagnostic.code for diagnostic in corrected.diagnostics]


def corrected(pack, path, value):
    """Correct one field, as the review page would."""
    result = pack.model_dump(mode="json")
    record = value_at(result, split_path(path)[0])
    return _changed(pack, record, "correct", path, value=value, read=value_at(result, steps_of(path)))


def deleted(pack, path):
    """Delete one record, as the review page would."""
    return _changed(pack, value_at(pack.model_dump(mode="json"), steps_of(path)), "strike", path)


def _changed(pack, record, action, path, **values):
    saved = {name: field for name, field in record.items() if isinstance(field, str) or name in ("columns", "person")}
    after = correct(pack, [change(action, path, record=saved, where=record["where"], within=(), **values)])
    assert not [code for code in codes(after) if code.startswith("correction-")]
    return after
