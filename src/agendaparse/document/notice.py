"""Diagnostics raised before there is a pack to hold them."""

from __future__ import annotations

from dataclasses import dataclass

from agendaparse.document.geometry import Box


@dataclass
class Notice:
    """A problem found while reading, laying out or splitting. It becomes a `Diagnostic`."""

    code: str
    message: str
    page: int | None = None
    box: Box | None = None
    counts: dict[str, int] | None = None
