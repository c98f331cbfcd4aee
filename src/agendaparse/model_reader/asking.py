"""Ask a model within a budget and a limit of concurrent requests, and store its answers."""

import queue
import threading
from collections.abc import Sequence
from concurrent.futures import Future
from contextlib import AbstractContextManager
from dataclasses import dataclass
from typing import NamedTuple

from agendaparse.errors import AgendaParseError
from agendaparse.model_reader.replies import Reply, is_repeating
from agendaparse.model_reader.requests import Request
from agendaparse.model_reader.server import MAX_TOKENS_VARIABLE, NoReplyError, Server
from agendaparse.model_reader.settings import CONCURRENT_REQUESTS, ModelSettings, reply_text
from agendaparse.model_reader.store import MANUAL, AnswerStore, StoredAnswer
from agendaparse.models.displayed import Displayed
from agendaparse.runtime.workers import result_of

MAX_FAILURES_IN_A_ROW = 10  # after which the server is taken to be down


class Unanswered(NamedTuple):
    """Why a request has no answer: the code and the message of a diagnostic."""

    code: str
    message: str


@dataclass(slots=True)
class Usage(Displayed):
    """What a run asked.

    Attributes:
        requests: Requests sent, without the client's retries.
        input_tokens: Tokens in them, as the server counted.
        output_tokens: Tokens in the replies.
        failed: Requests that got no answer, or one that is not JSON of the right form.
        not_sent: Requests that were not sent, because the budget was spent or the server was down.
        written: Request files that wait for an answer.
        folder: Where they are.
    """

    requests: int = 0
    input_tokens: int = 0
    output_tokens: int = 0
    failed: int = 0
    not_sent: int = 0
    written: int = 0
    folder: str = ""


class Asker(AbstractContextManager["Asker"]):
    """Sends requests from threads of its own. They are daemons, so that Ctrl-C does not wait for a slow model.

    Attributes:
        concurrency: The most requests that are sent at once.
        usage: The counts so far.
        status: Describes what the server is doing; None without a server.
    """

    def __init__(self, settings: ModelSettings, store: AnswerStore) -> None:
        """Prepare to ask the model of the settings. Nothing is sent yet."""
        self.concurrency = settings.concurrent_requests or CONCURRENT_REQUESTS
        self.usage = Usage(folder=store.folders[0].path(""))
        self._settings = settings
        self._store = store
        self._name = settings.selection.name or ""
        self._server = Server(self._name, settings.url) if settings.is_served else None
        self.status = self._server.status if self._server else None
        self._queue: queue.SimpleQueue[tuple[Request, Future[Unanswered | None]] | None] = queue.SimpleQueue()
        self._lock = threading.Lock()
        self._threads = self._failures_in_a_row = 0
        self._fatal: AgendaParseError | None = None
        self._closed = False

    def __exit__(self, *exception: object) -> None:
        """Drop the requests that are still queued, and end the threads."""
        self._closed = True
        for _ in range(self._threads):
            self._queue.put(None)
        if self._server is not None:
            self._server.close()

    def submit(self, request: Request) -> Future[Unanswered | None]:
        """Queue a request. The future gives None once its answer is stored, and raises if no request can succeed."""
        future: Future[Unanswered | None] = Future()
        self._queue.put((request, future))
        if self._threads < self.concurrency:
            self._threads += 1
            threading.Thread(target=self._serve, daemon=True).start()
        return future

    def ask_all(self, requests: Sequence[Request]) -> dict[str, Unanswered]:
        """Ask and wait. Return the reason for each key that has no new answer."""
        if self._closed:  # a result is parsed again, for its review page
            return {request.key: Unanswered("model-unanswered", "The run has ended.") for request in requests}
        futures = {request.key: self.submit(request) for request in requests}
        return {key: reason for key, future in futures.items() if (reason := result_of(future)) is not None}

    def check_key(self) -> None:
        """Raise a `ModelError` if requests may be sent, and the server refuses the key."""
        if self._server is not None and self._settings.max_requests != 0:
            self._server.check_key()

    def _serve(self) -> None:
        while (task := self._queue.get()) is not None and not self._closed:
            request, future = task
            try:
                future.set_result(self._ask(request))
            except BaseException as error:
                self._fatal = error if isinstance(error, AgendaParseError) else None
                future.set_exception(error)

    def _ask(self, request: Request) -> Unanswered | None:
        if self._fatal is not None:
            raise self._fatal
        if self._name == MANUAL and not callable(self._settings.model):
            return self._write(request)
        if (refusal := self._spend()) is not None:
            return refusal
        try:
            reply = self._reply(request)
        except NoReplyError as error:
            self._count(None, failed=True)
            return Unanswered("model-failed", str(error))
        answer = StoredAnswer.of(reply.text, request, self._name)
        failed = answer.answer is None or reply.finish == "length"  # JSON in a cut reply may be a draft
        self._count(reply, failed=failed)
        if failed and (reason := _why_unfinished(reply, request)):  # not stored: settings can fix it
            return Unanswered("model-failed", reason)
        earlier = self._store.get(request) if answer.answer is None else None
        is_whole = reply.finish == "stop" and reply.text.strip()
        if answer.answer is None and (not is_whole or (earlier and earlier.answer is not None)):
            return Unanswered("model-failed", f"The model's reply was not used: {answer.problem}. Try another model.")
        self._store.put(request, answer)
        return None

    def _write(self, request: Request) -> Unanswered:
        self._store.write_request(request)
        with self._lock:
            self.usage.written += 1
        path = self._store.folders[0].path(f"{request.key}.request.md")
        return Unanswered("model-unanswered", f"Save the answer to {path} beside it, as {request.key}.answer.json.")

    def _spend(self) -> Unanswered | None:
        """Count a request against the budget, or say why it is not sent."""
        budget = self._settings.max_requests
        with self._lock:
            if self._failures_in_a_row >= MAX_FAILURES_IN_A_ROW:
                self.usage.not_sent += 1
                return Unanswered("model-failed", "The model was not asked, because too many requests in a row failed.")
            if budget is not None and self.usage.requests >= budget:
                self.usage.not_sent += 1
                return Unanswered("model-unanswered", "The budget of requests is spent. Run the command again.")
            self.usage.requests += 1
        return None

    def _reply(self, request: Request) -> Reply:
        if self._server is not None:
            return self._server(request)
        assert callable(self._settings.model)
        try:
            return Reply(reply_text(self._settings.model(request)))
        except AgendaParseError:
            raise
        except Exception as error:  # its message is left out, because it may hold a key
            raise NoReplyError(f"{self._name} raised {type(error).__name__}. Call it yourself to see why.") from None

    def _count(self, reply: Reply | None, *, failed: bool) -> None:
        with self._lock:
            self.usage.failed += failed
            self._failures_in_a_row = 0 if reply else self._failures_in_a_row + 1
            if reply is not None:
                self.usage.input_tokens += reply.input_tokens
                self.usage.output_tokens += reply.output_tokens


def _why_unfinished(reply: Reply, request: Request) -> str | None:
    if is_repeating(reply.reasoning + reply.text, request.text):
        return "The model repeated itself, so it is too weak for this paper. Use a larger model."
    if reply.finish != "length":
        return None
    counts = f" at {reply.output_tokens:,} tokens, or {reply.input_tokens + reply.output_tokens:,} with the request"
    return f"The reply was cut off{counts if reply.output_tokens else ''}. Raise {MAX_TOKENS_VARIABLE} or the context."
