"""Analyse what a user typed. The resulting `Query` serves the index, snippets and timelines."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import accumulate, pairwise
from typing import Final, Literal, NamedTuple

from agendaparse.archive.query.search.tokens import any_form, find_words, same_form, token_of
from agendaparse.archive.query.search.vocabulary import Vocabulary
from agendaparse.errors import UsageError
from agendaparse.grammar import lazy_regex as regex

MAX_QUERY_CHARS: Final = 1000
MAX_COMPOUND_PARTS: Final = 4
MAX_COMPOUND_CHARS: Final = 30
MAX_COMPOUND_PHRASE: Final = 12  # words; a longer phrase was copied from a paper, and is matched as it is
MAX_SHORT_TOKENS: Final = 40  # of a query that is run whatever its words
MAX_POSTINGS: Final = 1_000_000  # that a longer one may read, which takes about two seconds
MAX_PREFIXES: Final = 8  # in one query
MAX_COMPLETIONS: Final = 30  # of a prefix; with more, one prefix of tokens stands for those whose stem starts with it
MIN_INFLECTED_CHARS: Final = 3  # of the stem of a compound's last part

Phrase = tuple[str, ...]
"""The starts of consecutive tokens."""

_PARTICLES: Final = frozenset("by in on out over under up".split())  # stop words that start or end compounds: "lay by"
_STOP_WORDS: Final = _PARTICLES | frozenset(
    """a about am an and any anyone anything are as at be because been being but can could did do does for from get got
    had has have he her his how i if into is it its me must my of or our shall she should so some than that the their
    them there these they this those to until us was we were what whats when where which who whom whos whose why will
    with would you your arent didnt doesnt dont hasnt havent hows isnt wasnt werent whens wheres""".split()
)
_AFTER_HOW: Final = frozenset("big far long many much often soon".split())
_TYPED = regex.compile(
    r"""(?x)
    (?P<not> (?<![^\s(]) (?: - | NOT\ + ) )?                        # -leisure
    (?: ["“”] (?P<quoted>[^"“”]*) ["“”]?                            # "leisure centre"
      | (?P<plain> (?:£\ ?)? \w+ (?: (?: [-‐‑–/.'’‘`&@] | (?<=\d)[,:](?=\d) ) \w+ )*    # fly-tipping, 30/0412/FUL
                   (?: (?<=\d)\ (?i:[mb]illion) )? )                # £5 million
        (?P<prefix>\*)?                                             # leis*
    )"""
)
_QUOTED = regex.compile(r'["“”][^"“”]*["“”]?')
_UNSUPPORTED_GROUP = regex.compile(
    r"""(?x) (?<![^\s(]) (?: - | NOT\ * ) \( [^()]{1,200}+ [()]     # -(levy OR permits)
    | \bOR [\ (]{0,9} (?&several) | (?&several) [\ )]{0,9} OR\b     # bench OR (bus shelter)
    (?(DEFINE) (?<several> \( [^()]{0,200}? (?<! \bOR | [(\ ] ) \ ++ (?! OR\b | \) ) [^)]{0,200}+ \) ) )"""
)
_YEARS = regex.compile(r"(?:20)?(\d\d)[-–/](?:20)?(\d\d)")  # 2030/31 is also printed as 2030/2031
_SUM_OR_REFERENCE = regex.compile(r"£|\d[^\w'’]|[^\w'’]\d|\p{L}\d|^(?!(?:19|20)\d\d$)\d{3}")  # but not a year


@dataclass(frozen=True)
class Term:
    """A condition of a query, which any of its phrases meets.

    Attributes:
        typed: What the user typed.
        words: The words of that, in their normal form.
        phrases: Its inflections, compounds and alternatives.
        is_required: Whether a near match must have it too, as it is spelt.
    """

    typed: str
    words: tuple[str, ...]
    phrases: tuple[Phrase, ...]
    is_required: bool = False


class Occurrence(NamedTuple):
    """The characters of a text that meet the term with an index."""

    start: int
    end: int
    term: int


@dataclass(frozen=True)
class Query:
    """The terms that a match has all of, and those that it has none of."""

    terms: tuple[Term, ...] = ()
    excluded: tuple[Term, ...] = ()

    def find(self, text: str) -> list[Occurrence]:
        """Return the occurrences of the terms in a text, in order."""
        words = list(find_words(text))
        tokens = [token_of(word) for word, _, _ in words]
        phrases = [(index, phrase) for index, term in enumerate(self.terms) for phrase in term.phrases]
        starts = tuple(phrase[0] for _, phrase in phrases)
        return [
            Occurrence(words[at][1], words[end - 1][2], index)
            for at, token in enumerate(tokens)
            if token.startswith(starts)
            for index, phrase in phrases
            if (end := at + len(phrase)) <= len(tokens) and all(map(str.startswith, tokens[at:end], phrase))
        ]

    def is_in(self, text: str | None) -> bool:
        """Whether a text has every term."""
        return len({found.term for found in self.find(text or "")}) == len(self.terms)


class _Typed(NamedTuple):
    text: str
    words: tuple[str, ...]
    kind: Literal["plain", "quoted", "prefix", "reference"]
    is_excluded: bool


def parse_query(text: str, vocabulary: Vocabulary) -> Query:
    """Analyse words, "phrases", prefixes*, -exclusions and alternatives with OR.

    Raises:
        UsageError: The search has no words, is too long, or has brackets that would change its meaning.
    """
    _check(text)
    typed = list(_split(text))
    wanted = [one for one in typed if not one.is_excluded]
    if not wanted:
        raise UsageError("There is nothing to search for.", remedy='Give words, such as: flood wall "leisure centre"')
    kept = [at for at in range(len(wanted)) if not _is_stop_word(wanted, at, has_case=not text.isupper())]
    kept = kept or [at for at, one in enumerate(wanted) if one.text != "OR"] or [0]
    terms: list[Term] = []
    for before, at in zip((0, *kept), kept, strict=False):
        term = _term(wanted[at], vocabulary)
        term = replace(term, phrases=(*term.phrases, *_joined_with_neighbours(wanted, at, vocabulary)))
        is_alternative = terms and any(one.text == "OR" for one in wanted[before:at])
        terms.append(_either(terms.pop(), term) if is_alternative else term)
    excluded = (_term(one, vocabulary) for one in dict.fromkeys(typed) if one.is_excluded)
    query = Query(tuple(dict.fromkeys(terms)), tuple(excluded))
    _check_cost(query, vocabulary)
    return query


def _check_cost(query: Query, vocabulary: Vocabulary) -> None:
    tokens = [token for term in (*query.terms, *query.excluded) for phrase in term.phrases for token in phrase]
    postings = accumulate(vocabulary.count([[token]]) for token in tokens)
    if len(tokens) > MAX_SHORT_TOKENS and any(total > MAX_POSTINGS for total in postings):
        raise UsageError("The search has too many common words.", remedy="Use fewer words, or longer prefixes.")


def _check(text: str) -> None:
    if len(text) > MAX_QUERY_CHARS:
        raise UsageError(
            f"The search has {len(text):,} characters; the limit is {MAX_QUERY_CHARS:,}.", remedy="Use fewer words."
        )
    if sum(bool(found["prefix"]) for found in _TYPED.finditer(text)) > MAX_PREFIXES:
        raise UsageError(f"A search can have at most {MAX_PREFIXES} prefixes.", remedy="Use whole words.")
    if _UNSUPPORTED_GROUP.search(_QUOTED.sub("phrase", text)):
        raise UsageError(
            "Brackets can only enclose alternatives, as in: parking (levy OR permits)",
            remedy='Exclude each word (-levy -permits), and quote a longer alternative (bench OR "bus shelter").',
        )


def _split(text: str) -> Iterator[_Typed]:
    for found in _TYPED.finditer(text):
        typed, is_excluded = found["plain"] or found["quoted"], bool(found["not"])
        words = tuple(word if typed[start] == "£" else word.lstrip("£") for word, start, _ in find_words(typed))
        if not words:
            continue
        if found["quoted"] or found["prefix"]:
            yield _Typed(typed, words, "quoted" if found["quoted"] else "prefix", is_excluded)
        elif _SUM_OR_REFERENCE.search(typed):  # the number before "million" already has its scale
            yield _Typed(typed, words[:-1] if words[-1] in ("million", "billion") else words, "reference", is_excluded)
        else:
            yield _Typed(typed, words, "plain", is_excluded)


def _is_stop_word(typed: Sequence[_Typed], at: int, *, has_case: bool) -> bool:
    """Whether a word only makes a sentence of the query. "IT" and the letter of "Appendix A" do more."""
    text, (word, *others), kind, _ = typed[at]
    is_name = has_case and text.isupper() and text not in ("AND", "OR", "I") and (at > 0 or len(text) > 1)
    is_alternative = text != "OR" and typed[at + 1 if at + 1 < len(typed) else at - 1].text == "OR"
    if kind != "plain" or others or is_name or is_alternative:
        return False
    return word in _STOP_WORDS or (word in _AFTER_HOW and at > 0 and typed[at - 1].words == ("how",))


def _either(first: Term, second: Term) -> Term:
    typed, is_required = f"{first.typed} OR {second.typed}", first.is_required or second.is_required
    return Term(typed, first.words + second.words, tuple(dict.fromkeys(first.phrases + second.phrases)), is_required)


def _term(typed: _Typed, vocabulary: Vocabulary) -> Term:
    if typed.kind == "prefix":
        *before, last = typed.words
        words = vocabulary.starting(last := last.lstrip("£"))
        tokens = [token_of(word) if word[0].isalpha() else any_form(word) for word in words or [last]]
        if len(tokens) > MAX_COMPLETIONS:
            tokens = [last, *(token for token in tokens if not token.startswith(last))]
        phrases = [(*map(same_form, before), token) for token in tokens]
    else:
        form = any_form if typed.kind == "plain" and not typed.is_excluded else same_form
        phrases = [tuple(map(form, typed.words)), *_compounds(typed.words, form, vocabulary)]
        if (years := _YEARS.fullmatch(typed.text)) and int(years[2]) == int(years[1]) + 1:
            phrases += [(form(f"20{years[1]}"), form(end)) for end in (years[2], f"20{years[2]}")]
    return Term(typed.text, typed.words, tuple(dict.fromkeys(phrases)), typed.kind in ("quoted", "reference"))


def _compounds(words: tuple[str, ...], form: Callable[[str], str], vocabulary: Vocabulary) -> Iterator[Phrase]:
    """The same letters with some words joined, or with one of them split."""
    for start in range(len(words) if len(words) <= MAX_COMPOUND_PHRASE else 0):
        for end in range(start + 1, min(len(words), start + MAX_COMPOUND_PARTS) + 1):
            if end > start + 1 and not _may_join(words[start:end]):
                continue
            for *heads, last in _divisions("".join(words[start:end]), MAX_COMPOUND_PARTS, vocabulary):
                is_inflected = len(any_form(last)) > MIN_INFLECTED_CHARS and _STOP_WORDS.isdisjoint([*heads, last])
                middle = (*map(same_form, heads), form(last) if is_inflected else same_form(last))
                is_new = (*heads, last) != words[start:end] and (not heads or _is_compound([*heads, last]))
                if is_new and vocabulary.has_phrase(middle):
                    yield *map(form, words[:start]), *middle, *map(form, words[end:])


def _divisions(word: str, parts: int, vocabulary: Vocabulary) -> Iterator[tuple[str, ...]]:
    """A word, and each way to write it as several, of which all but the last are words of the archive."""
    yield (word,)
    for at in range(1, len(word) if parts > 1 and len(word) <= MAX_COMPOUND_CHARS else 0):
        if word[:at] in vocabulary:
            yield from ((word[:at], *rest) for rest in _divisions(word[at:], parts - 1, vocabulary))


def _joined_with_neighbours(typed: Sequence[_Typed], at: int, vocabulary: Vocabulary) -> Iterator[Phrase]:
    """The compounds that a word makes with those beside it: "footbridge" meets both "foot" and "bridge"."""
    for start in range(max(0, at + 1 - MAX_COMPOUND_PARTS), at + 1):
        for end in range(max(at + 1, start + 2), min(len(typed), start + MAX_COMPOUND_PARTS) + 1):
            words = [word for one in typed[start:end] for word in one.words]
            is_open = all(one.kind in ("plain", "reference") and one.text != "OR" for one in typed[start:end])
            if is_open and _is_compound(words) and vocabulary.has_phrase(joined := (any_form("".join(words)),)):
                yield joined


def _may_join(words: Sequence[str]) -> bool:
    """Whether joining words would leave their numbers as they are."""
    return all(first[-1].isalpha() or second[0].isalpha() for first, second in pairwise(words))


def _is_compound(words: Sequence[str]) -> bool:
    """Whether words can be the parts of one. "Is land" is no island, and "are a" no area."""
    if not "".join(words).isalpha():
        return _may_join(words)  # "A 419"
    has_stray_letter = any(len(word) == 1 for word in words if word not in "aeoux")  # "e-mail", "dial-a-ride"
    return not has_stray_letter and not {words[0], words[-1]} & (_STOP_WORDS - _PARTICLES)
