"""The options of the model reader, which every entry point takes. The reader is imported only if one is set."""

import os
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal, NamedTuple, TypedDict, cast

if TYPE_CHECKING:
    from agendaparse.model_reader.reader import ModelReader
    from agendaparse.model_reader.settings import ModelFunction, ModelSettings


ModelFor = Literal["all", "minutes", "flagged"]


class Flag(NamedTuple):
    """An option as the commands offer it: its type there, its help, and its lowest value if it is a number."""

    kind: object
    help: str
    metavar: str | None = None
    default: object = None
    least: int | None = None


class ModelOptions(TypedDict, total=False):
    """The options of the functions and of the commands. In Python, `model` may also be a reader that is open."""

    model: Annotated[
        "str | ModelFunction | ModelReader | None",  # noqa: UP037 (the commands evaluate this class's annotations)
        Flag(
            str | None,
            "A language model as a second reader, or manual to write request files. Without it nothing is sent.",
            "NAME",
        ),
    ]
    model_url: Annotated[
        str | None,
        Flag(
            str | None,
            "A server with OpenAI's chat protocol; or set AGENDAPARSE_MODEL_URL. The key is AGENDAPARSE_MODEL_KEY.",
            "URL",
        ),
    ]
    answers: Annotated[
        str | os.PathLike[str] | None,
        Flag(Path | None, "The model's stored answers. Without --model, no model is called.", "DIR"),
    ]
    model_for: Annotated[
        ModelFor,
        Flag(ModelFor, "Ask about all papers, minutes and flagged papers, or only flagged papers.", default="all"),
    ]
    send_exempt: Annotated[
        bool, Flag(bool, "Also send papers that are marked confidential or not for publication.", default=False)
    ]
    max_requests: Annotated[int | None, Flag(int | None, "The most requests to send to the model.", "N", least=0)]
    concurrent_requests: Annotated[int | None, Flag(int | None, "Requests to send at once. [default: 4]", "N", least=1)]


def settings_of(options: ModelOptions) -> ModelSettings | None:
    """Check the options. Return None if they name no model and no answers.

    Raises:
        UsageError: An option is unknown or invalid.
    """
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
