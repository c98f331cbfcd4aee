"""A model behind a server with OpenAI's chat protocol, reached through the `openai` package.

The client retries connection errors, timeouts and the statuses 408, 409, 429 and 5xx with exponential back-off, and
honours `Retry-After`. Its defaults that could send data elsewhere are turned off: redirects, and the keys and headers
in `OPENAI_*` variables.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from agendaparse.errors import ModelError, UsageError
from agendaparse.extras import install_command
from agendaparse.grammar import lazy_regex as regex
from agendaparse.model_reader.requests import Request

KEY_VARIABLE = "AGENDAPARSE_MODEL_KEY"
TIMEOUT_VARIABLE = "AGENDAPARSE_MODEL_TIMEOUT"
MAX_TOKENS_VARIABLE = "AGENDAPARSE_MODEL_MAX_TOKENS"
TIMEOUT_SECONDS = 600.0  # for one attempt
RETRIES = 2
MAX_MESSAGE_CHARS = 200  # of a server's message in a diagnostic

_LOOPBACK = ("localhost", "127.0.0.1", "::1")
_TOO_LONG = regex.compile(
    r"context[ _](?:length|size|window)|(?:prompt|input|request) is too (?:long|large)|too many tokens"
    r"|max.model.len",
    regex.IGNORECASE,
)
_UNKNOWN_MODEL = regex.compile(
    r"model_not_found|(?:invalid|unknown|not a valid) model|model.{0,120}(?:does not exist|not found)|pinned to",
    regex.IGNORECASE,
)
_BAD_KEY = regex.compile(r"(?:invalid|incorrect|valid) api[ _]key|api[ _]key (?:is )?(?:not valid|invalid)", regex.I)
_CONTENT_REFUSED = regex.compile(r"moderation|flagged|content[ _](?:filter|policy)", regex.IGNORECASE)
_LARGER_CONTEXT = "Give the model a context of 32,000 tokens or more, or use a model that has one."


@dataclass(frozen=True, slots=True)
class Reply:
    """What a model returned, with the tokens that the server counted."""

    text: str
    input_tokens: int = 0
    output_tokens: int = 0
    cut_off: bool = False


class NoReplyError(Exception):
    """One request failed. The message says why and what to do."""


class Server:
    """Sends requests to one model. It may be called from several threads."""

    def __init__(self, model: str, url: str) -> None:
        """Create the client. Nothing is sent.

        Raises:
            UsageError: The `openai` package is not installed, or an environment variable is malformed.
        """
        try:
            import openai
        except ImportError as error:
            raise UsageError("A model needs the `model` extra.", remedy=f"Run: {install_command('model')}") from error
        self._model, self._host = model, urlsplit(url).netloc.rpartition("@")[2]
        self._key = os.environ.get(KEY_VARIABLE, "").strip()
        if not (self._key.isascii() and self._key.isprintable()):
            raise UsageError(f"{KEY_VARIABLE} has characters that no key has.", remedy="Copy the key again.")
        ambient = (line.partition(":")[0].strip() for line in os.environ.get("OPENAI_CUSTOM_HEADERS", "").split("\n"))
        self._headers: dict[str, Any] = dict.fromkeys(
            ("OpenAI-Organization", "OpenAI-Project", *filter(None, ambient)), openai.omit
        )
        self._headers["Authorization"] = f"Bearer {self._key or 'none'}"
        self._client = openai.OpenAI(
            base_url=url,
            api_key=self._key or "none",
            timeout=openai.Timeout(_number_in(TIMEOUT_VARIABLE) or TIMEOUT_SECONDS, connect=10.0),
            max_retries=RETRIES,
            http_client=openai.DefaultHttpxClient(
                follow_redirects=False, trust_env=urlsplit(url).hostname not in _LOOPBACK
            ),
        )
        max_tokens = _number_in(MAX_TOKENS_VARIABLE)  # no default: some servers refuse a high limit
        self._limit: dict[str, Any] = {"max_completion_tokens": round(max_tokens)} if max_tokens else {}
        self._accepted = 0  # index of the first set of options that the server is not known to refuse

    def __call__(self, request: Request) -> Reply:
        """Send a request, with structured output and a temperature of 0 if the server accepts them.

        Raises:
            NoReplyError: This request failed.
            ModelError: Every request would fail.
        """
        import openai

        schema = {"name": "answer", "strict": True, "schema": request.schema}
        structured = {"response_format": {"type": "json_schema", "json_schema": schema}}
        choices: list[dict[str, Any]] = [{**structured, "temperature": 0}, structured, {"temperature": 0}, {}]
        index = self._accepted
        while True:
            try:
                reply = self._send(request, choices[index])
            except openai.APIStatusError as error:
                self._raise_unless_options_refused(
                    error.status_code, f"{error.body or error}", last=index == len(choices) - 1
                )
                index += 1
            except openai.APITimeoutError:
                raise NoReplyError(f"{self._host} did not reply in time. Raise {TIMEOUT_VARIABLE}.") from None
            except openai.APIConnectionError:
                raise NoReplyError(f"{self._host} cannot be reached. Check that the server is running.") from None
            except (openai.OpenAIError, ValueError, LookupError, AttributeError, TypeError):
                raise NoReplyError(f"The reply of {self._host} is not a chat completion. Check the URL.") from None
            else:
                self._accepted = index
                return reply

    def close(self) -> None:
        """Close the connections."""
        self._client.close()

    def _send(self, request: Request, options: dict[str, Any]) -> Reply:
        completion = self._client.chat.completions.create(
            model=self._model,
            messages=[{"role": "user", "content": request.prompt}],
            extra_headers=self._headers,
            **options,
            **self._limit,
        )
        choice, usage = completion.choices[0], completion.usage
        tokens = (int(usage.prompt_tokens or 0), int(usage.completion_tokens or 0)) if usage else (0, 0)
        return Reply(self._without_key(choice.message.content or ""), *tokens, choice.finish_reason == "length")

    def _raise_unless_options_refused(self, status: int, text: str, *, last: bool) -> None:
        """Raise the error for a status. Servers refuse an option that they lack with 400 or 422, and some with 500."""
        if status == 401 or (status == 403 and not _CONTENT_REFUSED.search(text)) or _BAD_KEY.search(text):
            raise ModelError(  # without the server's message, which may quote a part of the key
                f"{self._host} refused the key (HTTP {status}).",
                remedy=f"Set {KEY_VARIABLE} to a key that may use {self._model!r}.",
            ) from None
        if status == 404 or _UNKNOWN_MODEL.search(text):
            raise ModelError(
                f"{self._host} has no model {self._model!r} at this URL (HTTP {status}).",
                remedy="Check the model's name, and the URL, which usually ends in /v1.",
            ) from None
        if status == 402 or "insufficient_quota" in text:
            raise ModelError(
                f"The account at {self._host} has no credit left.", remedy="Add credit, and run the command again."
            ) from None
        if status != 429 and (status == 413 or _TOO_LONG.search(text)):
            raise NoReplyError(f"The request is too long for the model. {_LARGER_CONTEXT}") from None
        if status == 429:
            raise NoReplyError(f"{self._host} limits the rate of requests. Lower --concurrent-requests.") from None
        names_option = any(word in text for word in ("response_format", "schema", "grammar"))
        if last or not (status in (400, 422) or names_option):
            message = " ".join(self._without_key(text).split())[:MAX_MESSAGE_CHARS]
            raise NoReplyError(
                f"{self._host} replied with HTTP {status} ({message}). Check the server's log."
            ) from None

    def _without_key(self, text: str) -> str:
        """Remove the key. A very short one is a placeholder, such as "x", which is also part of ordinary words."""
        return text.replace(self._key, "[key]") if len(self._key) >= 8 else text


def _number_in(variable: str) -> float | None:
    """The positive number in an environment variable, if it is set."""
    text = os.environ.get(variable)
    if text and not (regex.fullmatch(r"[0-9]{1,7}(?:\.[0-9]+)?", text) and float(text)):
        raise UsageError(f"{variable} is {text!r}.", remedy="Set it to a positive number.")
    return float(text) if text else None
