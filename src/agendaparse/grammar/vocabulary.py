"""Word lists that a profile can add to.

A `WordList` holds the built-in English and Welsh words for one purpose. A `Vocabulary` holds what one profile adds.
`parse` makes it active for the current thread or task, and every list then answers with both:

    VERBS = WordList("decisions", {"resolved": "resolved", "penderfynwyd": "resolved"})
    CUE = regex.compile(rf"It was ({VERBS.pattern}) that")

    with using(Vocabulary(words={"decisions": {"ordained": "resolved"}})):
        VERBS.get("Ordained")  # "resolved"
        VERBS.extend(CUE).match("It was ordained that")

A function whose result depends on a list, however indirectly, must be memoised with `cached`. With `lru_cache` it would
return one profile's results in another parse; `tests/profiles/test_isolation.py` finds such functions.
"""

from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import lru_cache, wraps
from typing import Any, Literal, cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import fold
from agendaparse.runtime.caches import register_cache

ListName = Literal[
    "attendance",
    "decisions",
    "votes",
    "report_labels",
    "statuses",
    "directions",
    "rag_columns",
    "committees",
    "members",
    "posts",
    "chairs",
    "surnames",
    "headings",
    "example_titles",
    "venues",
    "ignore.headings",
    "ignore.people",
    "ignore.decisions",
    "ignore.rag_columns",
]
PaperKind = Literal["front_sheet", "minutes", "report", "work_plan"]


@dataclass(frozen=True, slots=True, eq=False)
class Vocabulary:
    """A profile in the form that the parser uses. It is compared by identity, so it is a cheap cache key.

    Attributes:
        words: For each list, the added words and what they mean.
        council: The council's name, or None.
        kind: The kind of the first paper in a file, or None.
        item_examples: Item numbers or headings as the council prints them.
    """

    words: Mapping[ListName, Mapping[str, str]] = field(default_factory=dict)
    council: str | None = None
    kind: PaperKind | None = None
    item_examples: tuple[str, ...] = ()


BUILT_IN = Vocabulary()
"""The vocabulary without a profile, which adds nothing."""

_ACTIVE: ContextVar[Vocabulary] = ContextVar("vocabulary", default=BUILT_IN)
active = _ACTIVE.get
"""Return the vocabulary of the current thread or task."""


@contextmanager
def using(vocabulary: Vocabulary) -> Iterator[None]:
    """Make a vocabulary active in the current thread or task."""
    token = _ACTIVE.set(vocabulary)
    try:
        yield
    finally:
        _ACTIVE.reset(token)


def cached[T, **P](maxsize: int) -> Callable[[Callable[P, T]], Callable[P, T]]:
    """Like `lru_cache`, with the active vocabulary as part of the key."""

    def decorate(function: Callable[P, T]) -> Callable[P, T]:
        built_in = lru_cache(maxsize=maxsize)(function)

        @lru_cache(maxsize=maxsize)
        def by_vocabulary(_: Vocabulary, *args: Any, **kwargs: Any) -> T:
            return function(*args, **kwargs)

        @wraps(function)
        def look_up(*args: Any, **kwargs: Any) -> T:
            if (vocabulary := active()) is BUILT_IN:
                return built_in(*args, **kwargs) if kwargs else built_in(*args)  # which copies no dictionary
            return by_vocabulary(vocabulary, *args, **kwargs)

        @wraps(function)
        def look_up_one(argument: Any, /) -> T:  # most have one argument, and packing it costs more than the look-up
            vocabulary = active()
            return built_in(argument) if vocabulary is BUILT_IN else by_vocabulary(vocabulary, argument)

        register_cache(built_in.cache_clear)
        register_cache(by_vocabulary.cache_clear)
        code = function.__code__
        return cast("Callable[P, T]", look_up_one) if (code.co_argcount, code.co_kwonlyargcount) == (1, 0) else look_up

    return decorate


def word_or_symbol(text: str) -> str:
    """Fold a word, but not a symbol. A converter writes the arrows of Wingdings as "é" and "ê", which must differ."""
    return text if len(text) == 1 and not text.isascii() else fold(text)


class WordList[T]:
    """Words and phrases with their meanings: the built-in ones, and the active profile's, which take precedence.

    Attributes:
        built_in: The built-in words with their meanings.
    """

    def __init__(
        self, name: ListName, built_in: Mapping[str, T] | None = None, key: Callable[[str], Hashable] = fold
    ) -> None:
        """Store the built-in words. `key` gives the form in which words are compared."""
        self._name = name
        self.key = key
        self.built_in = built_in or {}

    @property
    def pattern(self) -> str:
        """The built-in words as alternatives, for a pattern that `extend` can add a profile's words to."""
        return regex.any_of(self.built_in)

    @property
    def added(self) -> Mapping[str, T]:
        """The active profile's words as it spells them, with their meanings."""
        return active().words.get(self._name, _NO_WORDS)  # type: ignore[return-value]

    def get(self, text: str) -> T | None:
        """Return the meaning of a word or phrase, or None."""
        return self.meanings().get(self.key(text))

    @cached(maxsize=64)
    def meanings(self) -> Mapping[Hashable, T]:
        """Return every word, in the form in which words are compared, with its meaning."""
        return {self.key(word): meaning for words in (self.built_in, self.added) for word, meaning in words.items()}

    def is_added(self, text: str) -> bool:
        """Whether a text is one of the active profile's words and nothing else."""
        return bool(self.added) and self._added_pattern().fullmatch(text) is not None

    def match_added(self, text: str) -> regex.Match[str] | None:
        """Match the longest of the active profile's words at the start of a text."""
        return self._added_pattern().match(text) if self.added else None

    def find_added(self, text: str) -> list[regex.Match[str]]:
        """Find the active profile's words in a text."""
        return list(self._added_pattern().finditer(text)) if self.added else []

    def extend(self, pattern: regex.Pattern[str]) -> regex.Pattern[str]:
        """Return a pattern that contains `self.pattern`, with the active profile's words as further alternatives."""
        return self._extended(pattern) if self.added else pattern

    @cached(maxsize=64)
    def _extended(self, pattern: regex.Pattern[str]) -> regex.Pattern[str]:
        words = f"(?i:{_any_spelling(self.added)})|{self.pattern}"
        return regex.compile(pattern.pattern.replace(self.pattern, words), pattern.flags)

    @cached(maxsize=64)
    def _added_pattern(self) -> regex.Pattern[str]:
        return phrase_pattern(self.added)


_NO_WORDS: Mapping[str, str] = {}


def phrase_pattern(phrases: Iterable[str]) -> regex.Pattern[str]:
    """Return a pattern for any of the phrases as whole words, in any case."""
    return regex.compile(rf"(?<!\w)(?:{_any_spelling(phrases)})(?!\w)", regex.IGNORECASE)


def _any_spelling(phrases: Iterable[str]) -> str:
    """Write a pattern for the phrases with or without their accents, and with any kind of apostrophe or dash."""
    spellings = {spelling.replace("’", "'") for phrase in phrases for spelling in (phrase, fold(phrase))}
    spellings |= {spelling.replace(" & ", "&").replace("&", mark) for spelling in spellings for mark in ("&", " & ")}
    return regex.any_of(spellings).replace("'", "['’]").replace(r"\-", "[-‐–—]")
