"""Reuse a model's stored answers after an upgrade has changed how their file is split or laid out.

An answer is stored under a key with its paper's pages or, in a source without pages, the paper's position. If minutes
on pages 3-8 are now found on pages 3-9, the key no longer matches, and asking again would cost time and money.
So the answer is identified by what it quotes: it is reused for a paper that still has most of its quotes in place.

A long paper is sent in several windows, each with its own answer. These are reused together or not at all.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from agendaparse.model_reader.pointers import count_in_place, locate
from agendaparse.model_reader.requests import PAGE_CHARS, Key, Question, Request, starts_pages, window_starts
from agendaparse.model_reader.store import AnswerStore, StoredAnswer

MIN_SHARE_OF_QUOTES = 0.5  # a paper must contain more than this share of an answer's quotes
MIN_SHARE_OF_PAGES = 0.5  # an answer must cover more than this share of a paper's pages
MAX_CHARS_AFTER_QUOTES = 2 * PAGE_CHARS  # more text after the last quote suggests that a window has no answer

Answers = Mapping[str, StoredAnswer]
"""The answers for the windows of one paper by their keys, in order."""


def earlier_answers(store: AnswerStore, keys: Sequence[str], question: Question) -> Answers:
    """Return the complete set of answers that quotes a paper most, or none. `keys` are those stored for its file."""
    fitting = (
        answers
        for answers in _candidate_sets(store, keys, question)
        if is_about(question, answers.values()) and _is_complete(answers, question)
    )
    return max(fitting, key=lambda answers: _count_quotes(question, answers.values()), default={})


def earlier_starts(store: AnswerStore, keys: Sequence[str], question: Question) -> Answers:
    """Return the stored answers on where papers start, if their keys differ from today's.

    A source without pages is cut into artificial ones, and an upgrade can change their number. If two stored windows
    start on the same page, the one that ends nearest to today's last page is used.
    """
    current_keys = [request.key for request in question.requests]
    last_page = starts_pages(current_keys[-1])[-1]
    furthest_first = sorted(filter(starts_pages, keys), key=lambda key: -abs(starts_pages(key)[-1] - last_page))
    by_first_page = {starts_pages(key)[0]: key for key in furthest_first}  # a nearer key replaces a further one
    chosen = [key for _, key in sorted(by_first_page.items())]
    return {} if set(chosen) <= set(current_keys) else _load_all_or_none(store, chosen)


def stray_answers(store: AnswerStore, keys: Sequence[str], used: Mapping[Question, Answers]) -> dict[Question, str]:
    """Find the papers that have lost an answer, each with that answer's key, so that the loss can be reported.

    Such a paper is quoted by a stored answer that is not used for it. This happens when the paper that the model saw
    has since been split in two, or joined to another. `used` has every paper of the file, with the answers used for it.
    """
    owners = {key: question for question, answers in used.items() for key in answers}
    strays: dict[Question, str] = {}
    for key in filter(Key.parse, keys):
        owner = owners.get(key)
        answer = store.get(Request(key, "")) if owner is None else used[owner][key]
        if answer is not None:
            strays |= dict.fromkeys(_papers_that_lost(answer, key, owner, used), key)
    return strays


def _papers_that_lost(
    answer: StoredAnswer, key: str, owner: Question | None, used: Mapping[Question, Answers]
) -> Iterator[Question]:
    """Yield the papers that an answer quotes but is not used for. `owner` is the paper that uses it, if any.

    Words such as "Apologies for absence" occur in many papers. So the papers that have answers claim their quotes
    first, and only the remaining quotes are looked for in the others.
    """
    unclaimed = list(answer.selectors.values())
    answered = [paper for paper, answers in used.items() if answers]
    for paper in answered if owner is None else [owner, *answered]:
        inside = [selector for selector in unclaimed if count_in_place([selector], paper.text, paper.pages)]
        if inside and owner is None and _is_about_other_part(answer, paper, used[paper]):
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
    """Whether an unused answer covers another part of a paper without pages, as when two papers have been joined.

    If its quotes overlap those of the answers in use, it is only an older answer about the same text.
    """
    if question.pages is not None or not is_about(question, [answer]):
        return False
    own = _quoted_entries([answer], question)
    others = _quoted_entries(used.values(), question)
    return bool(own and others) and (max(own) < min(others) or max(others) < min(own))


def _quoted_entries(answers: Iterable[StoredAnswer], question: Question) -> list[int]:
    """The number of the entry in which each quote ends. Quotes that are not in the paper are left out."""
    spans = (span for answer in answers for span in locate(answer.selectors, question.text, None).values())
    return [span.end.entry for span in spans if span]


def is_about(question: Question, answers: Collection[StoredAnswer]) -> bool:
    """Whether most of the quotes of some answers are in a paper, where they were when they were stored."""
    return _count_quotes(question, answers) > MIN_SHARE_OF_QUOTES * sum(len(answer.selectors) for answer in answers)


def _count_quotes(question: Question, answers: Collection[StoredAnswer]) -> int:
    return sum(count_in_place(answer.selectors.values(), question.text, question.pages) for answer in answers)


def _candidate_sets(store: AnswerStore, keys: Sequence[str], question: Question) -> Iterator[Answers]:
    """Yield the answers for each earlier paper that had most of this one's pages. Without pages, any paper may fit."""
    windows: dict[Key, list[Key]] = {}
    for key in filter(None, map(Key.parse, keys)):
        shared_pages = set(key.pages or ()).intersection(question.pages or ())
        if question.pages is None or len(shared_pages) > MIN_SHARE_OF_PAGES * len(question.pages):
            first_window = key._replace(part=1) if key.part else key
            windows.setdefault(first_window, []).append(key)
    for of_paper in windows.values():
        in_order = sorted(of_paper, key=lambda key: key.part)
        if answers := _load_all_or_none(store, [str(key) for key in in_order]):
            yield answers


def _load_all_or_none(store: AnswerStore, keys: Sequence[str]) -> Answers:
    stored = {key: store.get(Request(key, "")) for key in keys}
    usable = {key: found for key, found in stored.items() if found is not None and found.answer is not None}
    return usable if len(usable) == len(keys) else {}


def _is_complete(answers: Answers, question: Question) -> bool:
    """Whether every window has its answer. An interrupted run may have stored only the first few."""
    keys = [key for key in map(Key.parse, answers) if key is not None]
    parts = [key.part for key in keys]
    if parts[0] == 0:  # the paper was sent in one request
        return True
    if parts != list(range(1, len(parts) + 1)):
        return False
    if pages := keys[0].pages:
        return len(parts) == len(window_starts(len(pages)))
    # Without pages, all that is known of the number of windows is that there were several.
    return len(parts) > 1 and _reaches_end(answers[str(keys[-1])], question)


def _reaches_end(answer: StoredAnswer, question: Question) -> bool:
    """Whether an answer quotes text near the end of a paper."""
    last_quoted = max(_quoted_entries([answer], question), default=0)
    return sum(len(entry.text) for entry in question.entries if entry.number > last_quoted) <= MAX_CHARS_AFTER_QUOTES
