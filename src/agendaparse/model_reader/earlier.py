"""Find a paper's answers among those that were stored when the file was split or laid out differently.

A key names pages or, without pages, the paper's position, and an upgrade can change both. The quotes then identify the
paper: an answer is used only for one that has most of them, on their pages or with their context.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from agendaparse.model_reader.pointers import count_in_place, locate
from agendaparse.model_reader.requests import PAGE_CHARS, Key, Question, Request, starts_pages, window_starts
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


def earlier_starts(store: AnswerStore, keys: Sequence[str], question: Question) -> Answers:
    """The answers on where papers start, from when a source without pages was cut into another number of them."""
    own = [request.key for request in question.requests]
    last = starts_pages(own[-1])[-1]
    nearest_last = sorted(filter(starts_pages, keys), key=lambda key: -abs(starts_pages(key)[-1] - last))
    by_first_page = {starts_pages(key)[0]: key for key in nearest_last}
    chosen = [key for _, key in sorted(by_first_page.items())]
    return {} if set(chosen) <= set(own) else _if_all_usable(store, chosen)


def stray_answers(store: AnswerStore, keys: Sequence[str], used: Mapping[Question, Answers]) -> dict[Question, str]:
    """Find the papers that a stored answer quotes although it is not used for them, each with that answer's key.

    The paper that it was given for has then been split, or joined to another. `used` has all papers of the file.
    """
    users = {key: question for question, answers in used.items() for key in answers}
    strays: dict[Question, str] = {}
    for key in filter(Key.parse, keys):
        user = users.get(key)
        answer = store.get(Request(key, "")) if user is None else used[user][key]
        if answer is not None:
            strays |= dict.fromkeys(_papers_that_lost(answer, key, user, used), key)
    return strays


def _papers_that_lost(
    answer: StoredAnswer, key: str, user: Question | None, used: Mapping[Question, Answers]
) -> Iterator[Question]:
    """Yield the papers that have quotes of an answer, which is used for `user` or for none.

    The papers that have an answer claim their quotes first, and only the rest are sought in the others.
    """
    unclaimed = list(answer.selectors.values())
    answered = [paper for paper, answers in used.items() if answers]
    for paper in answered if user is None else [user, *answered]:
        inside = [selector for selector in unclaimed if count_in_place([selector], paper.text, paper.pages)]
        if inside and user is None and _is_about_other_part(answer, paper, used[paper]):
            yield paper
        unclaimed = [selector for selector in unclaimed if selector not in inside]
    if not unclaimed:
        return
    for paper, answers in used.items():
        if not answers and not _is_window_of(key, paper) and count_in_place(unclaimed, paper.text, paper.pages):
            yield paper


def _is_window_of(key: str, question: Question) -> bool:
    """Whether an answer is unused only because those for the paper's other windows are lacking."""
    return len(question.requests) > 1 and any(request.key == key for request in question.requests)


def _is_about_other_part(answer: StoredAnswer, question: Question, used: Answers) -> bool:
    """Whether, in a paper without pages, all that an answer quotes is before or after all that the used ones do."""
    if question.pages is not None or not is_about(question, [answer]):
        return False
    own = _quoted_entries([answer], question)
    others = _quoted_entries(used.values(), question)
    return bool(own and others) and (max(own) < min(others) or max(others) < min(own))


def _quoted_entries(answers: Iterable[StoredAnswer], question: Question) -> list[int]:
    spans = (span for answer in answers for span in locate(answer.selectors, question.text, None).values())
    return [span.end.entry for span in spans if span]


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
        if answers := _if_all_usable(store, [str(key) for key in sorted(found, key=lambda key: key.part)]):
            yield answers


def _if_all_usable(store: AnswerStore, keys: Sequence[str]) -> Answers:
    stored = {key: store.get(Request(key, "")) for key in keys}
    usable = {key: found for key, found in stored.items() if found is not None and found.answer is not None}
    return usable if len(usable) == len(keys) else {}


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
    furthest = max(_quoted_entries([answers[str(keys[-1])]], question), default=0)
    return sum(len(one.text) for one in question.entries if one.number > furthest) <= MAX_CHARS_AFTER_QUOTES
