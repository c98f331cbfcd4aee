"""The options of the model reader, which every entry point takes. The reader is imported only if one is set."""

from __future__ import annotations

import os
from contextlib import AbstractContextManager, nullcontext
from typing import TYPE_CHECKING, Any, Literal, TypedDict, cast

from agendaparse.errors import UsageError

if TYPE_CHECKING:
    from agendaparse.model_reader.reader import ModelReader
    from agendaparse.model_reader.settings import ModelFunction, ModelSettings


class ModelOptions(TypedDict, total=False):
    """The keyword arguments that `agendaparse.parse` documents. `model` may also be a reader that is already open."""

    model: str | ModelFunction | ModelReader | None
    model_url: str | None
    answers: str | os.PathLike[str] | None
    model_for: Literal["all", "flagged"]
    send_exempt: bool
    max_requests: int | None
    concurrent_requests: int | None


def settings_of(options: ModelOptions) -> ModelSettings | None:
    """Check the options. Return None if they name no model and no answers.

    Raises:
        UsageError: An option is unknown or invalid.
    """
    if unknown := sorted(set(options).difference(ModelOptions.__annotations__)):
        raise UsageError(f"There is no argument {unknown[0]!r}.", remedy="Check its spelling.")
    if all(options.get(name) is None for name in ("model", "model_url", "answers")):
        return None
    from agendaparse.model_reader.settings import ModelSettings

    return ModelSettings(**cast("dict[str, Any]", options))


def reader_of(options: ModelOptions) -> AbstractContextManager[ModelReader | None]:
    """Open the second reader, if the options ask for one. Files that share it share its budget."""
    if (model := options.get("model")) is not None:
        from agendaparse.model_reader.reader import ModelReader

        if isinstance(model, ModelReader):
            return nullcontext(model)
    if (settings := settings_of(options)) is None:
        return nullcontext()
    from agendaparse.model_reader.reader import open_reader

    return open_reader(settings)
