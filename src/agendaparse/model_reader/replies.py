"""What a server with OpenAI's chat protocol replied, and what to do about a failure.

Services agree on little beyond the form of a good reply. They report one cause with different statuses, and some report
errors with status 200, so a failure is classified by its status and its wording together.
"""

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import chain
from typing import Any, Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.utils.retry_after import retry_after_seconds

MIN_CONTEXT_TOKENS = 2_048  # the smallest that servers use
CONTEXT_SLACK_TOKENS = 4  # that a server keeps or reserves when it cuts a request
MIN_TOKENS_PER_PIECE = 0.9  # a word, a number or a run of punctuation is nearly always a token or more
NEVER_SECONDS = 86_400  # the delay that Azure states if one request has more tokens than a minute allows

Cause = Literal["key", "model", "account", "filter", "quota", "size", "rate", "loading", "crowded", "context", "other"]

_ENDED = "ended"  # the finish of a reply whose server marks its end, but gives no reason
_PIECE = regex.compile(r"\p{L}+|\p{N}+|[^\s\p{L}\p{N}]+")
_JSON_STRING = regex.compile(r'"(?:[^"\\]++|\\.)*+"?', regex.DOTALL)  # perhaps cut off
_FILTER = regex.compile(r"moderation|flagged|content[ _](?:filter|policy)", regex.I)
_KEY = regex.compile(
    r"""(?:invalid|incorrect|valid|expired)\ api[ _]key | expired[ _]key
      | api[ _]key [ _] (?:is\ |has\ )? (?:been\ )? (?:not\ valid|invalid|expired|revoked)     # "API_KEY_INVALID"
    """,
    regex.IX,
)
_MODEL = regex.compile(
    r"""model_not_found
      | (?:invalid|unknown|not\ a\ valid)\ model            # "small-1 is not a valid model ID"
      | model .{0,120} (?:does\ not\ exist|not\ found)      # "The model small-1 does not exist"
      | pinned\ to                                          # "This server is pinned to small-2"
    """,
    regex.IX,
)
_ACCOUNT = regex.compile(  # waiting does not help
    r"""insufficient [ _] (?:quota|credit|balance|funds) | credit\ balance | credits\ are\ (?:depleted|exhausted)
      | billing_(?:hard_limit|not_active) | enable\ billing | key\ limit\ exceeded | location\ is\ not\ supported
      | (?:reached|exceeded)\ (?:your|its)\ .{0,30} (?: (?:spend(?:ing)?|api\ usage)\ (?:limit|cap) | credits )
      | budget [ _] (?:has\ been\ )? exceeded | exceeded\ ?budget
      | (?:account|organi[sz]ation) [ _] (?:is\ |has\ been\ )? (?:deactivated|disabled|suspended|restricted|not\ active)
    """,
    regex.IX,
)
_NO_QUOTA = regex.compile(r"\blimit: 0(?![.,]?\d)")
_PASSING = regex.compile(r"per (?:second|minute)|(?:try again|retry) (?:in|after) \d", regex.I)
_TOKEN_RATE = regex.compile(r"token rate limit", regex.I)
_DAILY = regex.compile(r"per ?day", regex.I)
_TOO_LARGE = regex.compile(r"request too large", regex.I)
_LOADING = regex.compile(r"\b(?:loading|being loaded|starting|warming up)\b", regex.I)
_CROWDED = regex.compile(r"context size has been exceeded", regex.I)  # llama.cpp's slots fill their shared context
_CONTEXT = regex.compile(
    r"""context [ _] (?:length|size|window)                     # "context_length_exceeded"
      | (?:prompt|input|request)\ is\ too\ (?:long|large)       # "The prompt is too long"
      | too\ many\ tokens
      | max.model.len                                           # "longer than max_model_len"
    """,
    regex.IX,
)
_DELAY = regex.compile(
    r"""(?: retryDelay\W{1,6} | (?:retry|try\ again)\ (?:in|after)\  )      # "retryDelay": "36s", try again in 1m2.5s
        (?: (?P<minutes>\d{1,4})m(?!s) )? (?P<number>\d{1,6}(?:\.\d{1,12})?) \ ? (?P<unit>ms|s)""",
    regex.I | regex.VERBOSE,
)
_NUMBER = regex.compile(r"[0-9]{1,9}(?:\.[0-9]{1,9})?")

MIN_REPEATED_CHARS = 500
MIN_EXTRA_REPEATS = 5  # beyond those that the paper could account for
_SHORT_NUMBER = regex.compile(r"[0-9]{1,6}")
_QUOTE = regex.compile(r'"\[0[^"\]]{0,20}\]([^"]*)"')  # "[12] Ann Ash", after its numbers are replaced
_WORD = regex.compile(r"\p{L}+")


class NotACompletionError(ValueError):
    """The body of a reply does not follow the chat protocol."""


@dataclass(frozen=True, slots=True)
class Reply:
    """What a model returned.

    Attributes:
        text: Its words.
        input_tokens, output_tokens: The tokens that the server counted; 0 if it did not say.
        finish: Why it ended: "stop" if the model had finished, "length" at a limit, and so on; empty if unknown.
        reasoning: What a server sends apart from the answer, while the model thinks.
    """

    text: str
    input_tokens: int = 0
    output_tokens: int = 0
    finish: str = "stop"
    reasoning: str = ""

    def followed_by(self, part: Reply) -> Reply:
        """Add the next part of a streamed reply."""
        tokens = part.input_tokens or self.input_tokens, part.output_tokens or self.output_tokens
        return Reply(self.text + part.text, *tokens, self._finish_after(part), self.reasoning + part.reasoning)

    def _finish_after(self, part: Reply) -> str:
        """A gateway may mark the end of the reasoning with "stop". That does not hold once the reply continues."""
        has_continued = part.text.strip() or part.reasoning or part.finish == "length"
        if self.finish == "stop" and has_continued:
            return part.finish
        return self.finish or part.finish

    @property
    def is_interrupted(self) -> bool:
        """Whether the server stopped halfway. Some never give a finish reason, so then the JSON has to show it."""
        before, brace, rest = self.text.rpartition("</think>")[2].partition("{")
        syntax = brace + _JSON_STRING.sub("", rest).rstrip("` \r\n")  # a whole sentence may follow the JSON
        is_open = not self.text or "<think>" in before or syntax.count("{") > syntax.count("}")
        return self.finish == _ENDED and is_open if self.finish else (is_open or not syntax.endswith(tuple("}.!?")))

    def missed_part_of(self, prompt: str) -> bool:
        """Whether the server cut the request to fit its context, as Ollama does without saying so.

        It then counts fewer tokens than the text has, and that count is its context or half of it. A low count alone
        proves nothing, because some servers leave out the tokens that they had cached.
        """
        count = self.input_tokens + CONTEXT_SLACK_TOKENS
        slack = 2 * CONTEXT_SLACK_TOKENS
        is_context = count >= MIN_CONTEXT_TOKENS and any(count % step <= slack for step in (1_000, 1_024))
        return is_context and self.input_tokens < MIN_TOKENS_PER_PIECE * len(_PIECE.findall(prompt))


@dataclass(frozen=True, slots=True)
class Failure:
    """An error that a server reported.

    Attributes:
        status: The HTTP status, or the one inside the body of a reply with status 200; 0 if the connection failed.
        text: The whole error.
        message: Its explanation for people.
        delay: The seconds that the server asks to wait; None if it does not say.
    """

    status: int
    text: str
    message: str
    delay: float | None = None

    @classmethod
    def of(cls, status: int, body: object, headers: Mapping[str, str]) -> Failure:
        """Read an error. Gemini wraps it in a list."""
        error = body[0] if isinstance(body, list) and body else body
        error = error.get("error") or error if isinstance(error, dict) else error
        text = error if isinstance(error, str) else json.dumps(error)
        details = error if isinstance(error, dict) else {}
        if status == 200:
            status = details["code"] if isinstance(details.get("code"), int) else 500
        message = str(details.get("message") or text)
        if (context := str(details.get("n_ctx") or "")) not in message:  # llama.cpp
            message = f"the context is {context} tokens; {message}"
        return cls(status, text, message, _delay(text, headers))

    @property
    def cause(self) -> Cause:
        """The likeliest cause."""
        status = self.status
        text = self.text
        if status in (400, 403) and _FILTER.search(text):
            return "filter"
        may_be_account = status != 422 and not _PASSING.search(text)  # 422 quotes the paper, and a rate limit advises
        if status == 402 or _NO_QUOTA.search(text) or (may_be_account and _ACCOUNT.search(text)):
            return "account"
        if status in (401, 403) or _KEY.search(text):
            return "key"
        if status == 404 or _MODEL.search(text):
            return "model"
        exceeds_rate = _TOKEN_RATE.search(text) and (self.delay or 0) >= NEVER_SECONDS
        if status in (413, 429) and (exceeds_rate or _TOO_LARGE.search(text)):
            return "size"
        if status == 429:
            return "quota" if _DAILY.search(text) else "rate"
        if status == 503 and _LOADING.search(text):
            return "loading"
        if _CROWDED.search(text):
            return "crowded"
        return "context" if status == 413 or _CONTEXT.search(text) else "other"


INTERRUPTED = Failure(500, "", "the reply was interrupted")


def read_parts(chunks: Iterable[bytes], headers: Mapping[str, str]) -> Iterator[Reply | Failure]:
    """Read the body of a reply with status 200: a part for each server-sent event, or else the whole as one part.

    Raises:
        NotACompletionError: It is neither a chat completion nor an error.
    """
    if "text/event-stream" not in headers.get("content-type", ""):
        yield _read_part(_json_or_text(b"".join(chunks)), headers, is_event=False)
        return
    rest = bytearray()
    for chunk in chain(chunks, [b"\n"]):
        rest += chunk
        *lines, rest = rest.split(b"\n") if b"\n" in chunk else [rest]
        for name, _, data in (bytes(line).strip().partition(b":") for line in lines):
            if data.strip() == b"[DONE]":
                yield Reply("", finish=_ENDED)
            elif name in (b"data", b"error") and data:  # llama.cpp sends the second
                body = _json_or_text(data)
                yield _read_part({"error": body} if name == b"error" else body, headers, is_event=True)


def is_repeating(reply: str, paper: str) -> bool:
    """Whether a reply ends in copies of one passage, apart from their numbers, as a weak model's may.

    A right answer can do that too ("Question 1", "Question 2"), but not more often than the paper has the words.
    """
    text = _SHORT_NUMBER.sub("0", reply).lower()
    paper = paper.lower()
    previous = text.rfind(text[-MIN_REPEATED_CHARS:], 0, -1)
    if previous < 0 or not text:
        return False
    passage = text[previous + MIN_REPEATED_CHARS :]
    quotes = [_WORD.findall(quote) for quote in _QUOTE.findall(passage * 2)]  # the passage may start inside a quote
    printed = (min(map(paper.count, words)) for words in quotes if words)
    copies = max(printed, default=paper.count("\n")) + MIN_EXTRA_REPEATS
    return len(passage) * copies <= len(text) and text.endswith(passage * copies)


def _json_or_text(data: bytes) -> object:
    try:
        return json.loads(data)
    except ValueError, RecursionError:
        return data.decode(errors="replace")


def _read_part(body: Any, headers: Mapping[str, str], *, is_event: bool) -> Reply | Failure:
    if isinstance(body, str) and body.lstrip()[:1] in ("", "{"):  # JSON that stops halfway
        return INTERRUPTED
    try:
        if _is_error(body, is_event=is_event):
            return Failure.of(200, body, headers)
        return _read_completion(body, headers, is_event=is_event)
    except (ValueError, LookupError, AttributeError, TypeError, OverflowError, RecursionError) as error:
        raise NotACompletionError from error


def _is_error(body: Any, *, is_event: bool) -> bool:
    """Whether a body is `{"error": …}`, or has a `message` in place of `choices`."""
    first = body[0] if isinstance(body, list) else body
    if first.get("error"):
        return True
    if is_event and "code" not in first and "error" not in first.values():  # it reports progress
        return False
    return "choices" not in first and isinstance(first.get("message"), str)


def _read_completion(body: Any, headers: Mapping[str, str], *, is_event: bool) -> Reply | Failure:
    """Read the first choice of a completion, which may itself report an error or a refusal."""
    choice = {} if is_event and not body.get("choices") else body["choices"][0]  # the usage comes without one
    finish = choice.get("finish_reason") or ("" if is_event else _ENDED)
    if choice.get("error") or finish in ("error", "abort"):
        return Failure.of(200, choice.get("error") or INTERRUPTED.message, headers)
    message = choice.get("message") or choice.get("delta") or {}
    if finish.startswith("content_filter") or message.get("refusal"):
        return Failure(400, "content_filter", str(message.get("refusal") or "content filter"))
    usage = body.get("usage") or {}
    prompt_tokens = int(usage.get("prompt_tokens") or 0)
    completion_tokens = int(usage.get("completion_tokens") or 0)
    reasoning = message.get("reasoning") or message.get("reasoning_content") or ""
    return Reply(_text_of(message.get("content")), prompt_tokens, completion_tokens, finish, str(reasoning))


def _text_of(content: Any) -> str:
    """The text of a message. Of a list of parts, those with reasoning are left out."""
    if content is None or isinstance(content, str):
        return content or ""
    return "".join(part if isinstance(part, str) else part["text"] for part in content if _is_text(part))


def _is_text(part: Any) -> bool:
    return isinstance(part, str) or part.get("type", "text") in ("text", "output_text")


def _delay(text: str, headers: Mapping[str, str]) -> float | None:
    if _NUMBER.fullmatch(headers.get("retry-after-ms", "")):
        return float(headers["retry-after-ms"]) / 1000
    if (seconds := retry_after_seconds(headers.get("retry-after", ""))) is not None:
        return seconds
    if (match := _DELAY.search(text)) is None:
        return None
    return 60 * int(match["minutes"] or 0) + float(match["number"]) * (0.001 if match["unit"] == "ms" else 1.0)
