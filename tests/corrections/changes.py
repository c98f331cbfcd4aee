"""A paper to correct, and builders of changes."""

from typing import Any

from agendaparse.corrections import Change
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
