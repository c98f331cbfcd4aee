"""The options of the model reader, and the lines that report its work."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated

import typer

from agendaparse.display.console import print_message, status_line
from agendaparse.pipeline.model_options import Flag, ModelOptions, reader_of

if TYPE_CHECKING:
    from agendaparse.model_reader.asking import Usage
    from agendaparse.model_reader.reader import ModelReader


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
    with reader_of(options) as reader:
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
