"""The answers that one parse uses: stored ones first, and new ones for what is missing."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass

from agendaparse.model_reader.asking import Asker, Unanswered, Usage
from agendaparse.model_reader.requests import Request
from agendaparse.model_reader.settings import ModelSettings, Selection
from agendaparse.model_reader.store import AnswerStore, LocalFiles, StoredAnswer

Ask = Callable[[Sequence[Request]], Mapping[str, Unanswered]]
"""Gets answers into the store, and returns the reason for each key that has none."""


@dataclass(frozen=True, slots=True)
class ModelReader:
    """The source of answers.

    Attributes:
        selection: Which papers are asked about.
        store: The stored answers.
        ask: Asks the model; None if only stored answers are used.
        usage: What has been asked from this process.
    """

    selection: Selection
    store: AnswerStore
    ask: Ask | None = None
    usage: Usage | None = None

    def __reduce__(self) -> tuple[type[ModelReader], tuple[Selection, AnswerStore]]:
        """Pickle without the connection: the copy uses only stored answers."""
        return ModelReader, (self.selection, self.store)

    def answers(self, requests: Sequence[Request], wanted: Sequence[Request]) -> dict[str, StoredAnswer | Unanswered]:
        """Return the answer to each request that has one, or the reason why a wanted one has none.

        Args:
            requests: The requests whose stored answers are of use.
            wanted: Those that the model is asked, unless its answer is stored. Another model's answer is replaced.
        """
        stored = {request.key: answer for request in requests if (answer := self.store.get(request))}
        new = [one for one in wanted if one.key not in stored or stored[one.key].model != self.selection.name]
        if self.ask is None or not new:
            return {**stored}
        reasons = self.ask(new)
        stored |= {one.key: answer for one in new if one.key not in reasons and (answer := self.store.get(one))}
        return {**reasons, **stored}


@contextmanager
def open_reader(settings: ModelSettings) -> Iterator[ModelReader]:
    """A reader that asks from this process, and keeps its answers in a local folder."""
    store = AnswerStore([LocalFiles(settings.folder)])
    if settings.model is None:
        yield ModelReader(settings.selection, store)
        return
    with Asker(settings, store) as asker:
        yield ModelReader(settings.selection, store, asker.ask_all, asker.usage)
