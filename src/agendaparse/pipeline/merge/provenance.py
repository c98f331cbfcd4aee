"""Record in all evidence which file it came from."""

from collections.abc import Callable, Sequence
from typing import cast

from pydantic import BaseModel

from agendaparse.models import AgendaPack, Where


def file_names(packs: Sequence[AgendaPack]) -> list[str]:
    """Return a unique name for the file of each pack."""
    return unique_names([pack.source.name for pack in packs])


def unique_names(given: Sequence[str | None]) -> list[str]:
    """Make the names of some files unique; "file 2" for one that was given as bytes."""
    names: list[str] = []
    for number, own in enumerate(given, 1):
        name = own or f"file {number}"
        names.append(name if name not in names else f"{name} (file {number})")
    return names


def from_file[M: BaseModel](model: M, name: str) -> M:
    """Return a copy of the model with `file` set on all its evidence."""
    return map_evidence(model, lambda place: place.model_copy(update={"file": name}))


def map_evidence[M: BaseModel](model: M, transform: Callable[[Where], Where]) -> M:
    """Return a copy of the model with `transform` applied to every `Where` in it."""
    if isinstance(model, Where):
        return cast("M", transform(model))
    changed: dict[str, object] = {}
    for field, value in model.__dict__.items():
        if isinstance(value, BaseModel):
            changed[field] = map_evidence(value, transform)
        elif isinstance(value, tuple) and value and isinstance(value[0], BaseModel):
            changed[field] = tuple(map_evidence(element, transform) for element in value)
    return model.model_copy(update=changed) if changed else model
