"""Grounding: from the pointers of an answer to cited records whose values are cut from the document."""

from agendaparse.model_reader.ground.minutes import ItemDraft, minute_at
from agendaparse.model_reader.ground.paper import Field, GroundedPart, Reading, ground_paper
from agendaparse.model_reader.ground.placed import Placed
from agendaparse.model_reader.ground.starts import Start, ground_starts, recut_pages
from agendaparse.model_reader.ground.values import Cite, Conflict

__all__ = [
    "Cite",
    "Conflict",
    "Field",
    "GroundedPart",
    "ItemDraft",
    "Placed",
    "Reading",
    "Start",
    "ground_paper",
    "ground_starts",
    "minute_at",
    "recut_pages",
]
