"""The function of a block in its paper."""

from __future__ import annotations

from typing import NamedTuple


class Role(NamedTuple):
    """The classification of a block, as `agendaparse inspect --roles` shows it.

    `name` is a term such as "item heading", "decision" or "recommendation". `reason` says in a few words what decided
    it. `runner_up` is another role that came close, if any.
    """

    name: str
    reason: str = ""
    runner_up: str | None = None
