"""The options of the model reader, and the lines that report its work."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal, TypeVar

import typer

from agendaparse.display.console import print_message
from agendaparse.pipeline.model_options import ModelOptions, reader_of

if TYPE_CHECKING:
    from agendaparse.model_reader.asking import Usage
    from agendaparse.model_reader.reader import ModelReader

Command = TypeVar("Command", bound=Callable[..., None])


def _declare(
    model: Annotated[
        str | None,
        typer.Option(
            metavar="NAME",
            help="A language model as a second reader, or manual to write request files. Without it nothing is sent.",
        ),
    ] = None,
    model_url: Annotated[
        str | None,
        typer.Option(
            metavar="URL",
            help="A server with OpenAI's chat protocol; or set AGENDAPARSE_MODEL_URL. "
            "The key is AGENDAPARSE_MODEL_KEY.",
        ),
    ] = None,
    answers: Annotated[
        Path | None,
        typer.Option(metavar="DIR", help="The model's stored answers. Without --model, no model is called."),
    ] = None,
    model_for: Annotated[
        Literal["all", "flagged"], typer.Option(help="Ask about all papers, or those that need review.")
    ] = "all",
    send_exempt: Annotated[
        bool,
        typer.Option("--send-exempt", help="Also send papers that are marked confidential or not for publication."),
    ] = False,
    max_requests: Annotated[
        int | None, typer.Option(min=0, metavar="N", help="The most requests to send to the model.")
    ] = None,
    concurrent_requests: Annotated[
        int | None, typer.Option(min=1, metavar="N", help="Requests to send at once. [default: 4]")
    ] = None,
) -> None:
    """Declare the keys of `ModelOptions` as Typer expects the parameters of a command."""


def with_model_options(command: Command) -> Command:
    """Give a command the model's options, which it receives as `**model_options`."""
    signature = inspect.signature(command, eval_str=True)
    own = [one for one in signature.parameters.values() if one.kind is not one.VAR_KEYWORD]
    shared = inspect.signature(_declare, eval_str=True).parameters.values()
    command.__signature__ = signature.replace(parameters=[*own, *shared])  # type: ignore[attr-defined]
    return command


@contextmanager
def reporting_reader(options: ModelOptions) -> Iterator[ModelReader | None]:
    """Open the reader that a command's files share, and afterwards say on standard error what it asked."""
    with reader_of(options) as reader:
        yield reader
        for line in usage_lines(reader.usage) if reader and reader.usage else ():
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
