"""Find a paper's answers among those that were stored when the file was split or laid out differently.

A key names pages or, without pages, the paper's position, and an upgrade can change both. The quotes then identify the
paper: an answer is used only for one that has most of them, on their pages or with their context.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence

from agendaparse.model_reader.pointers import count_in_place, locate
from agendaparse.model_reader.requests import PAGE_CHARS, Key, Question, Request, window_starts
from agendaparse.model_reader.store import AnswerStore, StoredAnswer

MIN_SHARE_OF_QUOTES = 0.5  # of an answer's, which its paper exceeds
MIN_SHARE_OF_PAGES = 0.5  # of a paper's, which its answer exceeds
MAX_CHARS_AFTER_QUOTES = 2 * PAGE_CHARS  # at the end of a paper without pages whose last answer is stored

Answers = Mapping[str, StoredAnswer]
"""The answers for the windows of one paper by their keys, in order."""


def earlier_answers(store: AnswerStore, keys: Sequence[str], question: Question) -> Answers:
    """The complete set of answers, among those with some keys, that fits a paper best. It is empty if none fits."""
    about = (one for one in _sets(store, keys, question) if is_about(question, one.values()))
    complete = (one for one in about if _is_complete(one, question))
    return max(complete, key=lambda one: _quotes_in(question, one.values()), default={})


def is_about(question: Question, answers: Collection[StoredAnswer]) -> bool:
    """Whether most of the quotes of some answers are in a paper, where they were when they were stored."""
    return _quotes_in(question, answers) > MIN_SHARE_OF_QUOTES * sum(len(one.selectors) for one in answers)


def _quotes_in(question: Question, answers: Collection[StoredAnswer]) -> int:
    return sum(count_in_place(one.selectors.values(), question.text, question.pages) for one in answers)


def _sets(store: AnswerStore, keys: Sequence[str], question: Question) -> Iterator[Answers]:
    """Group the answers that were given for one paper, if that paper had most of the pages of this one."""
    sets: dict[Key, list[Key]] = {}
    for key in filter(None, map(Key.parse, keys)):
        shared = set(key.pages or ()).intersection(question.pages or ())
        if question.pages is None or len(shared) > MIN_SHARE_OF_PAGES * len(question.pages):
            sets.setdefault(key._replace(part=min(key.part, 1)), []).append(key)
    for found in sets.values():
        answers = {str(key): store.get(Request(str(key), "")) for key in sorted(found, key=lambda key: key.part)}
        usable = {key: one for key, one in answers.items() if one is not None and one.answer is not None}
        if len(usable) == len(answers):
            yield usable


def _is_complete(answers: Answers, question: Question) -> bool:
    """Whether no window lacks its answer. Without pages their number is unknown, so the quotes must reach the end."""
    keys = [key for key in map(Key.parse, answers) if key is not None]
    if not keys[0].part:
        return True
    count = len(window_starts(len(keys[0].pages))) if keys[0].pages else max(2, len(keys))
    if [key.part for key in keys] != list(range(1, count + 1)):
        return False
    if keys[0].pages:
        return True
    spans = filter(None, locate(answers[str(keys[-1])].selectors, question.text, None).values())
    furthest = max((span.end.entry for span in spans), default=0)
    return sum(len(one.text) for one in question.entries if one.number > furthest) <= MAX_CHARS_AFTER_QUOTES
