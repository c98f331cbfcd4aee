"""A model behind a server with OpenAI's chat protocol, reached through the `openai` package.

The client's defaults that could send data elsewhere are turned off: redirects, and the keys and headers in `OPENAI_*`
variables. So are its retries, which do not wait for the end of a limit that is stated in the body of an error.
"""

import os
import threading
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import nullcontext
from dataclasses import replace
from functools import partial
from itertools import count, product
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from agendaparse.errors import MissingExtraError, ModelError, UsageError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.model_reader.replies import INTERRUPTED, Failure, NotACompletionError, Reply, is_repeating, read_parts
from agendaparse.model_reader.requests import Request
from agendaparse.utils.extras import how_to_install

KEY_VARIABLE = "AGENDAPARSE_MODEL_KEY"
TIMEOUT_VARIABLE = "AGENDAPARSE_MODEL_TIMEOUT"
MAX_TOKENS_VARIABLE = "AGENDAPARSE_MODEL_MAX_TOKENS"
TEMPERATURE_VARIABLE = "AGENDAPARSE_MODEL_TEMPERATURE"
UNSET = "none"  # as the value of the last two, leaves the choice to the server
TIMEOUT_SECONDS = 600.0  # for one attempt, and for the server to load its model
MAX_TOKENS = 16_000  # of a reply, with any reasoning
RETRIES = 2
KEY_CHECK_SECONDS = 10.0
RETRY_SECONDS = 0.5  # before the first retry; it doubles for each
LOADING_RETRY_SECONDS = 2.0
RATE_RETRIES = 5
RATE_RETRY_SECONDS = 4.0  # the same, after a rate limit that states no delay: the retries outlast a minute
MAX_DELAY_SECONDS = 120.0  # a longer limit is not waited for
MAX_BODY_BYTES = 50_000_000  # a streamed token takes about 300
PARTS_PER_CHECK = 20  # of a streamed reply, between checks for repetition
MAX_MESSAGE_CHARS = 200  # of a server's message in a diagnostic

Options = tuple[str, ...]
"""The names of the optional fields that a request has."""

_LOOPBACK = ("localhost", "127.0.0.1", "::1")
_LIMITS = ("max_tokens", "max_completion_tokens")  # Ollama ignores the second; OpenAI's newer models refuse the first
_STREAM = ("stream", "stream_options")
_OTHER_NAMES = {
    "response_format": ("schema", "grammar"),
    **dict.fromkeys(_LIMITS, ("tokens",)),  # "max_new_tokens", "maxOutputTokens", "at most 8192 output tokens"
}
_LARGER_CONTEXT = (
    "Give each request a context of 32,000 tokens or more: set OLLAMA_CONTEXT_LENGTH for Ollama, or -c for llama.cpp, "
    "whose --parallel slots share it. If that is already set, use a model with a longer context."
)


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
            raise MissingExtraError("A model needs the `model` extra.", remedy=how_to_install("model")) from error
        address = urlsplit(url)
        self._model = model
        self._host = address.netloc.rpartition("@")[2]
        self._key = os.environ.get(KEY_VARIABLE, "").strip()
        if not (self._key.isascii() and self._key.isprintable()):
            raise UsageError(f"{KEY_VARIABLE} has characters that no key has.", remedy="Copy the key again.")
        ambient = (line.partition(":")[0].strip() for line in os.environ.get("OPENAI_CUSTOM_HEADERS", "").split("\n"))
        self._headers: dict[str, Any] = dict.fromkeys(
            ("OpenAI-Organization", "OpenAI-Project", *filter(None, ambient)), openai.omit
        )
        self._headers["Authorization"] = f"Bearer {self._key or 'none'}"
        self._timeout = _number_in(TIMEOUT_VARIABLE, TIMEOUT_SECONDS)
        self._client = openai.OpenAI(
            base_url=address._replace(query="", fragment="").geturl(),
            default_query=dict(parse_qsl(address.query, keep_blank_values=True)),
            api_key=self._key or "none",
            timeout=openai.Timeout(self._timeout, connect=10.0),
            max_retries=0,
            http_client=_http_client(url),
        )
        self._values: dict[str, Any] = {}
        if not _is_unset(MAX_TOKENS_VARIABLE):
            self._values |= dict.fromkeys(_LIMITS, max(1, round(_number_in(MAX_TOKENS_VARIABLE, MAX_TOKENS))))
        if not _is_unset(TEMPERATURE_VARIABLE):
            self._values["temperature"] = _number_in(TEMPERATURE_VARIABLE, 0)
        choices = product((*_LIMITS, ""), ("response_format", ""), ("temperature", ""))
        usable = (tuple(name for name in choice if name in ("response_format", *self._values)) for choice in choices)
        self._choices: Sequence[Options] = sorted(set(usable), key=_preference)  # none is known to be refused
        if address.scheme == "http":  # a local model may be too slow for a repeating reply to reach its limit
            self._values |= {"stream": True, "stream_options": {"include_usage": True}}
            self._choices = [(*choice, *stream) for choice in self._choices for stream in (_STREAM, ())]
        self._loading_until = 0.0
        self._is_loading = False
        self._received_chars = 0
        self._closed = threading.Event()
        self._turn = threading.Lock()
        self._is_crowded = False
        self._paused_until = 0.0

    def __call__(self, request: Request) -> Reply:
        """Send a request, with structured output, a temperature and a limit on the reply if the server accepts them.

        Raises:
            NoReplyError: This request failed.
            ModelError: Every request would fail.
        """
        choices = self._choices
        is_about_options = True
        while isinstance(result := self._send_with_retries(request, choices[0]), Failure):
            if not (choices := _left_after(result, choices)):
                raise self._error(result)
            is_about_options &= result.cause == "other"
        if is_about_options:  # and not about the length of this request
            self._choices = choices
        if result.missed_part_of(request.prompt):
            raise NoReplyError(
                f"{self._host} read only {result.input_tokens:,} tokens of the request. {_LARGER_CONTEXT}"
            )
        return replace(result, text=self._without_key(result.text))

    def check_key(self) -> None:
        """Raise a `ModelError` if the server refuses the key. The request has no message, so it costs nothing."""
        import openai

        try:
            self._client.chat.completions.with_raw_response.create(
                model=self._model, messages=[], extra_headers=self._headers, timeout=KEY_CHECK_SECONDS
            )
        except openai.APIStatusError as error:
            failure = Failure.of(error.status_code, error.body or error.message, error.response.headers)
            if failure.cause == "key":
                raise self._error(failure) from None
        except openai.APIError:
            pass  # the real requests will say what is wrong

    def status(self) -> str:
        """Describe what is awaited."""
        if self._is_loading:
            return f"Waiting for {self._host} to load {self._model}"
        return f"Waiting for {self._model} at {self._host}; {self._received_chars:,} characters received in all"

    def close(self) -> None:
        """End any wait, and close the connections."""
        self._closed.set()
        self._client.close()

    def _send_with_retries(self, request: Request, options: Options) -> Reply | Failure:
        """Send a request again after a passing error. A rate limit pauses all threads."""
        for attempt in count():
            if self._closed.wait(max(0.0, self._paused_until - time.monotonic())):
                break
            with self._turn if self._is_crowded else nullcontext():
                result = self._send_when_loaded(request, options)
            if isinstance(result, Reply) or (delay := _delay_after(result, attempt)) is None:
                return result
            self._is_crowded |= result.cause == "crowded"
            if result.cause == "rate":
                self._paused_until = max(self._paused_until, time.monotonic() + delay)
            else:
                self._closed.wait(delay)
        raise NoReplyError("The run has ended.")

    def _send_when_loaded(self, request: Request, options: Options) -> Reply | Failure:
        """Send a request until the server has loaded its model. All requests share one deadline for that."""
        while isinstance(result := self._send(request, options), Failure) and result.cause == "loading":
            self._is_loading = True
            self._loading_until = self._loading_until or time.monotonic() + self._timeout
            if time.monotonic() >= self._loading_until or self._closed.wait(LOADING_RETRY_SECONDS):
                return result
        self._loading_until = 0.0
        return result

    def _send(self, request: Request, options: Options) -> Reply | Failure:
        import openai

        schema = {"name": "answer", "strict": True, "schema": request.schema}
        values: dict[str, Any] = self._values | {"response_format": {"type": "json_schema", "json_schema": schema}}
        self._is_loading = False
        deadline = time.monotonic() + self._timeout
        try:
            with self._client.chat.completions.with_streaming_response.create(
                model=self._model,
                messages=[{"role": "user", "content": request.prompt}],
                extra_headers=self._headers,
                **{name: values[name] for name in options},
            ) as response:
                return self._receive(read_parts(_limited(response.iter_bytes(), deadline), response.headers), request)
        except NotACompletionError:
            raise NoReplyError(f"The reply of {self._host} is not a chat completion. Check the URL.") from None
        except openai.APIStatusError as error:
            return Failure.of(error.status_code, error.body or error.message, error.response.headers)
        except Exception as error:  # while the body is read, the errors are those of the client's HTTP library
            if time.monotonic() >= deadline:
                return Failure(0, "", f"{self._host} did not reply in time. Raise {TIMEOUT_VARIABLE}.")
            problem = "cannot be reached" if isinstance(error, openai.APIConnectionError) else "broke off its reply"
            return Failure(0, "", f"{self._host} {problem}. Check that the server is running.")

    def _receive(self, parts: Iterable[Reply | Failure], request: Request) -> Reply | Failure:
        """Join the parts of a reply, and stop early if it repeats itself."""
        reply = Reply("", finish="")
        for number, part in enumerate(parts, 1):
            if isinstance(part, Failure):
                return part
            reply = reply.followed_by(part)
            self._received_chars += len(part.text) + len(part.reasoning)
            if number % PARTS_PER_CHECK == 0 and is_repeating(reply.reasoning + reply.text, request.text):
                return replace(reply, finish="length")
        return INTERRUPTED if reply.is_interrupted else reply

    def _error(self, failure: Failure) -> ModelError | NoReplyError:
        """The error for a failure: `ModelError` if every request would get it."""
        host = self._host
        status = failure.status
        words = " ".join(self._without_key(failure.message).split())[:MAX_MESSAGE_CHARS]
        detail = f"HTTP {status}: {words}"
        match failure.cause:
            case "key":  # without the server's message, which may quote a part of the key
                remedy = f"Set {KEY_VARIABLE} to a key that may use {self._model!r}."
                why = " because it has expired" if "expired" in failure.text.lower() else ""
                return ModelError(f"{host} refused the key{why} (HTTP {status}).", remedy=remedy)
            case "model":
                remedy = "Follow that message, or check the model's name and the URL, which usually ends in /v1."
                return ModelError(f"{host} has no model {self._model!r} for this request ({detail}).", remedy=remedy)
            case "account":
                remedy = "Add credit or raise the account's limit, as that message says, or use another model."
                return ModelError(f"The account at {host} has no credit, quota or access ({detail}).", remedy=remedy)
            case "filter":
                message = f"{host} declined to answer ({words}). Use another model for this paper."
            case "quota":
                message = f"The daily quota at {host} is spent. Run the command again when it is renewed."
            case "size":
                remedy = f"Raise the account's limit, or lower {MAX_TOKENS_VARIABLE}."
                message = f"The request is too large for the account at {host} ({detail}). {remedy}"
            case "rate":
                message = f"{host} limits the rate of requests ({detail}). Lower --concurrent-requests, or try later."
            case "loading":
                message = f"{host} is still loading the model. Try later, or raise {TIMEOUT_VARIABLE}."
            case "crowded":
                message = f"The context of {host} is full, even without concurrent requests. {_LARGER_CONTEXT}"
            case "context":
                message = f"The request is too long for the model ({words}). {_LARGER_CONTEXT}"
            case "other":
                message = f"{host} reported an error ({detail}). Check the server's log." if status else words
        return NoReplyError(message)

    def _without_key(self, text: str) -> str:
        """Remove the key. A very short one is a placeholder, such as "x", which is also part of ordinary words."""
        return text.replace(self._key, "[key]") if len(self._key) >= 8 else text


def _http_client(url: str) -> Any:
    """A client that uses the environment's proxy, unless the server is on this machine, and its certificates."""
    import ssl

    import openai

    from agendaparse.utils.proxies import proxy_for

    proxy = None if urlsplit(url).hostname in _LOOPBACK else proxy_for(url, use_all_proxy=True)
    has_certificates = os.environ.get("SSL_CERT_FILE") or os.environ.get("SSL_CERT_DIR")
    verify = ssl.create_default_context() if has_certificates else True
    create = partial(openai.DefaultHttpxClient, follow_redirects=False, trust_env=False, verify=verify)
    if proxy is None:
        return create()
    try:
        return create(proxy=proxy.url_with_login)
    except Exception:  # the errors are those of the client's HTTP library, and may quote the login
        remedy = "Name an HTTP proxy, or add the model's host to NO_PROXY. For socks5://, run: pip install socksio"
        raise UsageError(f"The proxy in {proxy.variable} ({proxy.url}) cannot be used.", remedy=remedy) from None


def _limited(chunks: Iterable[bytes], deadline: float) -> Iterator[bytes]:
    """Limit a body's time and size. A server may send spaces to keep the connection open."""
    size = 0
    for chunk in chunks:
        if time.monotonic() > deadline:
            raise TimeoutError
        if (size := size + len(chunk)) > MAX_BODY_BYTES:
            raise NotACompletionError
        yield chunk


def _preference(options: Options) -> list[bool]:
    return [name not in options for name in (*_LIMITS, "response_format", "temperature")]


def _delay_after(failure: Failure, attempt: int) -> float | None:
    """The seconds to wait before a request is sent again; None if that would not help."""
    if failure.cause == "rate":
        retries = RATE_RETRIES
        first_delay = RATE_RETRY_SECONDS
    elif failure.cause == "crowded" or (failure.cause == "other" and failure.status in (0, 408, 409, *range(500, 600))):
        retries = RETRIES
        first_delay = RETRY_SECONDS
    else:
        return None
    # A stated delay may have been rounded down.
    delay: float = first_delay * 2**attempt if failure.delay is None else failure.delay + min(failure.delay, 1.0)
    return delay if attempt < retries and delay <= MAX_DELAY_SECONDS else None


def _left_after(failure: Failure, choices: Sequence[Options]) -> list[Options]:
    """The sets of options that are still worth trying after the first one failed.

    Servers refuse an option with 400 or 422, and some with 500. Some count the limit on the reply against the context.
    """
    sent, others = choices[0], choices[1:]
    text = failure.text.lower().replace("upstream", "")
    named = {name for name in sent if any(word in text for word in (name, *_OTHER_NAMES.get(name, ())))}
    if failure.cause in ("context", "size"):
        if set(sent).isdisjoint(_LIMITS):
            return []
        return [choice for choice in others if set(choice) <= set(sent).difference(_LIMITS)]
    if failure.cause != "other" or not (named or failure.status in (400, 422)):
        return []
    if "stream" in (named or sent):  # costs the least to give up
        return [choice for choice in others if "stream" not in choice]
    if named:
        return [choice for choice in others if named.isdisjoint(choice)]
    limit = set(sent).intersection(_LIMITS)  # is the least likely to be refused, so it goes last
    return [choice for choice in others if limit.issuperset(set(choice).intersection(_LIMITS))]


def _is_unset(variable: str) -> bool:
    return os.environ.get(variable, "").lower() == UNSET


def _number_in(variable: str, default: float) -> float:
    """The number in an environment variable. It may be 0 only if the default is."""
    text = os.environ.get(variable)
    if text and not (regex.fullmatch(r"[0-9]{1,7}(?:\.[0-9]+)?", text) and (float(text) or not default)):
        alternative = "" if variable == TIMEOUT_VARIABLE else f", or to {UNSET}"
        raise UsageError(f"{variable} is {text!r}.", remedy=f"Set it to a positive number{alternative}.")
    return float(text) if text else default
