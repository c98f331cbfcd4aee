"""The arguments `model` and `answers` of every entry point. The model reader is imported only if one is given."""

import os
from contextlib import AbstractContextManager, nullcontext
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from agendaparse.model_reader.reader import ModelReader
    from agendaparse.model_reader.settings import ModelFunction, ModelSettings

type ModelLike = str | ModelFunction | ModelSettings
"""A model's name, a function from a request to its answer, or settings."""


def settings_of(model: ModelLike | None, answers: str | os.PathLike[str] | None) -> ModelSettings | None:
    """Return the settings for a model, or None if there is no model and no folder of answers.

    Raises:
        UsageError: It is not a model, it has no server, or the folder cannot be used.
    """
    if model is None and answers is None:
        return None
    from agendaparse.model_reader.settings import ModelSettings, check_folder

    settings = model if isinstance(model, ModelSettings) else ModelSettings(model)
    if answers is None:
        return None if settings.model is None else settings
    check_folder(answers, must_exist=settings.model is None)
    return settings


def reader_of(
    model: ModelLike | ModelReader | None, answers: str | os.PathLike[str] | None
) -> AbstractContextManager[ModelReader | None]:
    """Open the second reader, unless it is open already. Files that share it share its budget."""
    if model is None and answers is None:
        return nullcontext()
    from agendaparse.model_reader.reader import ModelReader, open_reader

    if isinstance(model, ModelReader):
        return nullcontext(model)
    settings = settings_of(model, answers)
    return nullcontext() if settings is None else open_reader(settings, answers)
