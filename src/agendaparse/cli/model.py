"""The options of the model reader, and the lines that report its work."""

import inspect
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal, NamedTuple, TypedDict

import typer

from agendaparse.display.console import print_message, status_line
from agendaparse.pipeline.model_options import reader_of

if TYPE_CHECKING:
    from agendaparse.model_reader.asking import Usage
    from agendaparse.model_reader.reader import ModelReader
    from agendaparse.model_reader.settings import ModelSettings

ModelFor = Literal["all", "minutes", "flagged"]


class Flag(NamedTuple):
    """An option as the commands offer it: its type there, its help, and its lowest value if it is a number."""

    kind: object
    help: str
    metavar: str | None = None
    default: object = None
    least: int | None = None


class ModelOptions(TypedDict, total=False):
    """The options of the commands, which are `answers` and the fields of `ModelSettings`."""

    model: Annotated[
        str | None,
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
        Path | None,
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


def settings_from(options: ModelOptions) -> ModelSettings | None:
    """Check the options. Return None, without importing the model reader, if they name no model and no answers."""
    if all(options.get(name) is None for name in ("model", "model_url", "answers")):
        return None
    from agendaparse.model_reader.settings import ModelSettings

    settings: dict[str, Any] = {name: value for name, value in options.items() if name != "answers"}
    return ModelSettings(**settings)


def with_model_options[Command: Callable[..., None]](command: Command) -> Command:
    """Give a command the model's options, which it receives as `**model_options`."""
    signature = inspect.signature(command, eval_str=True)
    own = [parameter for parameter in signature.parameters.values() if parameter.kind is not parameter.VAR_KEYWORD]
    shared = (_parameter(name, hint.__metadata__[0]) for name, hint in ModelOptions.__annotations__.items())
    command.__signature__ = signature.replace(parameters=[*own, *shared])  # type: ignore[attr-defined]
    return command


def _parameter(name: str, flag: Flag) -> inspect.Parameter:
    option = typer.Option(f"--{name.replace('_', '-')}", metavar=flag.metavar, min=flag.least, help=flag.help)
    annotation = Annotated[flag.kind, option]  # type: ignore[name-defined]
    return inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY, default=flag.default, annotation=annotation)


@contextmanager
def reporting_reader(options: ModelOptions) -> Iterator[ModelReader | None]:
    """Open the reader that a command's files share. Show what it waits for, and afterwards what it asked."""
    with reader_of(settings_from(options), options.get("answers")) as reader:
        if reader and reader.ask and reader.status and sys.stderr.isatty():
            reader = replace(reader, ask=status_line(reader.status)(reader.ask))
        yield reader
        if reader and reader.usage:
            for line in usage_lines(reader.usage):
                print_message(line)


def usage_lines(usage: Usage) -> Iterator[str]:
    """Describe what a run asked of the model, and what is left to do."""
    if usage.written:
        yield (
            f"Requests without an answer: {usage.written}. Give each KEY.request.md in {usage.folder} to a model, "
            "save its reply as KEY.answer.json beside it, and run this command again."
        )
    if usage.requests:
        yield f"Model requests: {usage.requests}; {usage.input_tokens:,} tokens in, {usage.output_tokens:,} out."
    if usage.failed:
        yield f"Requests that failed: {usage.failed}. Their papers have the rules' result; `model-failed` says why."
    if usage.not_sent:
        yield f"Requests not sent: {usage.not_sent}. Run this command again to continue."
