"""The answers that one parse uses: stored ones first, and new ones for what is missing."""

import os
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import NamedTuple

from agendaparse.model_reader.asking import Asker, Unanswered, Usage
from agendaparse.model_reader.earlier import Answers, earlier_answers, earlier_starts, is_about
from agendaparse.model_reader.requests import HASH_CHARS, Key, Question, Request, starts_pages
from agendaparse.model_reader.settings import ModelSettings, Selection, answers_folder
from agendaparse.model_reader.store import AnswerStore, LocalFiles, StoredAnswer
from agendaparse.models import Diagnostic

Ask = Callable[[Sequence[Request]], Mapping[str, Unanswered]]
"""Gets answers into the store, and returns the reason for each key that has none."""


class Outcome(NamedTuple):
    """What there is for one question.

    Attributes:
        answers: The answer for every window; none if any is lacking.
        diagnostics: Why answers are lacking, without a location.
        is_excerpt: Whether the model saw only some pages.
        keys: The key of each answer.
    """

    answers: Sequence[StoredAnswer]
    diagnostics: Sequence[Diagnostic]
    is_excerpt: bool = False
    keys: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class ModelReader:
    """The source of answers.

    Attributes:
        selection: Which papers are asked about.
        store: The stored answers.
        ask: Asks the model; None if only stored answers are used.
        usage: What has been asked from this process.
        status: Describes what `ask` is waiting for.
        withheld: What is not sent for a reason elsewhere: the hash of a file, with a page or None for all of it.
    """

    selection: Selection
    store: AnswerStore
    ask: Ask | None = None
    usage: Usage | None = None
    status: Callable[[], str] | None = None
    withheld: frozenset[tuple[str, int | None]] = frozenset()

    def __reduce__(self) -> tuple[type[ModelReader], tuple[Selection, AnswerStore]]:
        """Pickle without the connection: the copy uses only stored answers."""
        return ModelReader, (self.selection, self.store)

    @property
    def guards_private_text(self) -> bool:
        """Whether a model may be asked, and must not be sent what is private."""
        return self.ask is not None and not self.selection.send_exempt

    def answers(self, questions: Sequence[Question], wanted: Collection[Question]) -> list[Outcome]:
        """Return the outcome of each question.

        Args:
            questions: The questions, all about one file, whose stored answers are of use.
            wanted: Those that the model is asked, unless its answer is stored. Another model's answer is replaced.
        """
        stored = {key: answer for question in questions for key, answer in self._stored(question)}
        requests = (request for question in wanted for request in question.requests if request.text.strip())
        new = [
            request
            for request in requests
            if request.key not in stored or stored[request.key].model != self.selection.name
        ]
        reasons = self.ask(new) if self.ask is not None and new else None
        if reasons is not None:
            stored |= {
                request.key: answer
                for request in new
                if request.key not in reasons and (answer := self.store.get(request))
            }
        return [self._outcome(question, stored, reasons or {}) for question in questions]

    def _stored(self, question: Question) -> Iterator[tuple[str, StoredAnswer]]:
        """The answers under a question's own keys. Without pages, a key may have been that of another paper."""
        for request in question.requests:
            answer = self.store.get(request)
            is_own = question.pages is not None or starts_pages(request.key)
            if answer and (is_own or not answer.selectors or is_about(question, [answer])):
                yield request.key, answer

    def _outcome(self, question: Question, stored: Answers, reasons: Mapping[str, Unanswered]) -> Outcome:
        keys = [request.key for request in question.requests if request.key in stored or request.text.strip()]
        answers: Answers = {key: stored[key] for key in keys if key in stored and stored[key].answer is not None}
        lacking = [key for key in keys if key not in answers]
        diagnostics = [
            diagnostic for key in lacking if (diagnostic := _why_lacking(key, stored.get(key), reasons.get(key)))
        ]
        answers = self._or_earlier(question, {} if lacking else answers) if keys else {}
        key = Key.parse(next(iter(answers), ""))
        if key is not None and key.pages and (unseen := set(question.pages or ()).difference(key.pages)):
            message = (
                f"The stored answer {key.paper} did not see PDF page {', '.join(map(str, sorted(unseen)))} of this "
                "paper, whose records may be missing. Name a model to ask again."
            )
            diagnostics.append(Diagnostic(code="model-outdated", message=message))
        return Outcome(list(answers.values()), diagnostics, key is not None and key.excerpt, list(answers))

    def _or_earlier(self, question: Question, answers: Answers) -> Answers:
        """The answers under a question's own keys, or else those from when the file was split differently."""
        key = question.requests[0].key
        if starts_pages(key):
            if answers or question.pages is not None:
                return answers
            return earlier_starts(self.store, self.store.keys(key[:HASH_CHARS]), question)
        may_have_had_more_parts = question.pages is None and len(question.requests) > 1
        if answers and not may_have_had_more_parts:
            return answers
        earlier = earlier_answers(self.store, self.store.keys(key[:HASH_CHARS]), question)
        return earlier if earlier.keys() >= answers.keys() else answers


def _why_lacking(key: str, stored: StoredAnswer | None, reason: Unanswered | None) -> Diagnostic | None:
    if reason is not None:
        return Diagnostic(code=reason.code, message=reason.message)
    if stored is None:
        return None
    remedy = f"To ask again, name another model or delete {key}.* from the answers."
    return Diagnostic(code="model-failed", message=f"The model's reply was not used: {stored.problem}. {remedy}")


@contextmanager
def open_reader(settings: ModelSettings, answers: str | os.PathLike[str] | None) -> Iterator[ModelReader]:
    """A reader that asks from this process, and keeps its answers in a local folder."""
    store = AnswerStore([LocalFiles(answers_folder(answers))])
    if settings.model is None:
        yield ModelReader(settings.selection, store)
        return
    with Asker(settings, store) as asker:
        yield ModelReader(settings.selection, store, asker.ask_all, asker.usage, asker.status)
