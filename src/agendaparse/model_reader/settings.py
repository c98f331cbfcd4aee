"""The user's options for the model reader, checked before any paper is read."""

import json
import os
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Literal, get_args
from urllib.parse import urlsplit

from agendaparse.errors import MissingExtraError, UsageError
from agendaparse.model_reader.requests import Request
from agendaparse.model_reader.store import MANUAL
from agendaparse.models import AgendaPack, Section
from agendaparse.utils.extras import how_to_install
from agendaparse.utils.paths import expand_home

URL_VARIABLE = "AGENDAPARSE_MODEL_URL"
CONCURRENT_REQUESTS = 4

ModelFunction = Callable[[Request], str | Mapping[str, Any]]
"""A model in Python. It returns the answer as JSON text or as a mapping."""
ModelFor = Literal["all", "minutes", "flagged"]


@dataclass(frozen=True, slots=True)
class Selection:
    """Which papers are asked about, and whose answers are wanted. Unlike `ModelSettings`, it can be sent to a worker.

    Attributes:
        name: The model's name. None uses any stored answer and asks nothing.
        model_for: All papers, the minutes and those that need review, or only those that need review.
        send_exempt: Whether to ask about papers that are marked confidential.
    """

    name: str | None = None
    model_for: ModelFor = "all"
    send_exempt: bool = False

    def includes(self, result: AgendaPack | Section) -> bool:
        """Whether to ask about a paper or, for a pack, about where its papers start."""
        if self.model_for == "all" or result.quality is None or result.quality.needs_review:
            return True
        return self.model_for == "minutes" and isinstance(result, Section) and result.kind == "minutes"


@dataclass(frozen=True, slots=True)
class ModelSettings:
    """A language model with its options, for the argument `model`.

    Creating it raises `UsageError` if they do not fit together.

    Attributes:
        model: Its name on the server, "manual" for request files, or a function from a request to its answer.
        model_url: A server with OpenAI's chat protocol; by default `AGENDAPARSE_MODEL_URL`.
        model_for: Which papers the model is asked about: "all", those that the rules have "flagged" for review, or
            "minutes", which is all minutes and the other flagged papers.
        send_exempt: Whether to send papers that are marked confidential or not for publication.
        max_requests: The most requests to send. The default is no limit.
        concurrent_requests: The most requests to send at once. The default is 4.
    """

    model: str | ModelFunction | None = None
    model_url: str | None = field(default=None, repr=False)
    model_for: ModelFor = "all"
    send_exempt: bool = False
    max_requests: int | None = None
    concurrent_requests: int | None = None

    def __post_init__(self) -> None:
        """Check the options."""
        if not (self.model is None or callable(self.model) or (isinstance(self.model, str) and self.model.strip())):
            raise UsageError(f"{self.model!r} is not a model.", remedy='Give its name, "manual" or a function.')
        if self.model_for not in get_args(ModelFor):
            raise UsageError(f"`model_for` is {self.model_for!r}.", remedy='Use "all", "minutes" or "flagged".')
        _check_count("max_requests", self.max_requests, least=0)
        _check_count("concurrent_requests", self.concurrent_requests, least=1)
        if self.model is None and self.model_url is not None:
            raise UsageError("A server's URL is given without a model.", remedy="Name the model with --model.")
        if self.is_served:
            _check_url(self.url)

    @property
    def is_served(self) -> bool:
        """Whether the model is on a server."""
        return isinstance(self.model, str) and self.model != MANUAL

    @property
    def url(self) -> str:
        """The server's URL; empty if none is given."""
        return self.model_url or os.environ.get(URL_VARIABLE, "")

    @property
    def selection(self) -> Selection:
        """The options that decide what is asked."""
        model = self.model
        name = getattr(model, "__name__", type(model).__name__) if callable(model) else model
        return Selection(name, self.model_for, bool(self.send_exempt))


def answers_folder(answers: str | os.PathLike[str] | None) -> Path:
    """The folder of answers: the one given, or else one in the user's cache."""
    if answers is not None:
        return Path(expand_home(answers)).absolute()
    try:
        from platformdirs import user_cache_path
    except ImportError as error:
        raise MissingExtraError(
            "A model needs the `model` extra to find the default folder for its answers.",
            remedy=f"Name a folder with --answers or `answers=`. {how_to_install('model')}",
        ) from error
    return user_cache_path("agendaparse") / "answers"


def reply_text(reply: object) -> str:
    """The text of what a function returned."""
    return reply if isinstance(reply, str) else json.dumps(dict(reply) if isinstance(reply, Mapping) else reply)


def _check_count(name: str, value: object, *, least: int) -> None:
    if value is not None and (not isinstance(value, int) or value < least):
        raise UsageError(f"`{name}` is {value!r}.", remedy=f"Give a whole number of at least {least}.")


def _check_url(url: object) -> None:
    remedy = (
        f"Give --model-url or ModelSettings(model_url=...), or set {URL_VARIABLE}, such as http://localhost:11434/v1."
    )
    if not url:
        raise UsageError(
            "The model has no server. There is no default, so that no text is sent unasked.", remedy=remedy
        )
    try:
        parts = urlsplit(url) if isinstance(url, str) and url.isprintable() else None
        is_valid = parts is not None and parts.scheme in ("http", "https") and parts.hostname and parts.port != 0
    except ValueError:
        is_valid = False
    if not is_valid:
        raise UsageError("The model's URL is not an http or https address.", remedy=remedy)


def check_folder(folder: object, *, must_exist: bool) -> None:
    """Raise `UsageError` if a value cannot be the folder of answers."""
    if not isinstance(folder, str | os.PathLike) or "://" in str(folder):
        raise UsageError(f"`answers` is {folder!r}.", remedy="Give the path of a local folder.")
    path = expand_home(folder)
    if not os.path.isdir(path) and (must_exist or os.path.exists(path)):
        raise UsageError(f"{os.fspath(folder)!r} is not a folder.", remedy="Give the folder of the stored answers.")
