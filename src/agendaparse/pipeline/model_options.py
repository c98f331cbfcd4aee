"""The argument `model`, which every entry point takes. The model reader is imported only if it is given."""

from contextlib import AbstractContextManager, nullcontext
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from agendaparse.model_reader.reader import ModelReader
    from agendaparse.model_reader.settings import ModelFunction, ModelSettings

type ModelLike = str | ModelFunction | ModelSettings
"""A model's name, a function from a request to its answer, or settings."""


def settings_of(model: ModelLike | None) -> ModelSettings | None:
    """Return the settings for a model, or None if there is no model and no folder of answers.

    Raises:
        UsageError: It is not a model, or it has no server.
    """
    if model is None:
        return None
    from agendaparse.model_reader.settings import ModelSettings

    settings = model if isinstance(model, ModelSettings) else ModelSettings(model)
    return None if settings.model is None and settings.answers is None else settings


def reader_of(model: ModelLike | ModelReader | None) -> AbstractContextManager[ModelReader | None]:
    """Open the second reader, unless it is open already. Files that share it share its budget."""
    if model is None:
        return nullcontext()
    from agendaparse.model_reader.reader import ModelReader, open_reader

    if isinstance(model, ModelReader):
        return nullcontext(model)
    settings = settings_of(model)
    return nullcontext() if settings is None else open_reader(settings)
