"""Pick out the words in which an amended clause differs from the recommendation, for a reader."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from rapidfuzz.distance import Indel

from agendaparse.matching.verdicts.vocabulary import CONTENT, FIGURES, QUALIFIERS
from agendaparse.matching.verdicts.wording import wording_of

MIN_REPEATED = 0.5  # share of a clause's terms that the decision has, for the rest to be what it changed

_SIGNIFICANT = CONTENT | QUALIFIERS | {"not"}


class _Token(NamedTuple):
    """One or two printed words that say something: their form for comparing, and their place among all the words."""

    key: tuple[str, ...]
    start: int
    end: int
    is_figure: bool


def changed_words(clause: str, decided: str) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the phrases that a decision drops and those that it adds; none unless it repeats the clause."""
    asked = wording_of(clause).terms
    if len(asked & wording_of(decided).terms) < MIN_REPEATED * len(asked):
        return (), ()
    old_words, new_words = clause.split(), decided.split()
    old, new = list(_tokens(old_words)), list(_tokens(new_words))
    dropped, added = _changed(old, new)
    return _phrases(old_words, old, dropped), _phrases(new_words, new, added)


def _tokens(words: Sequence[str]) -> Iterator[_Token]:
    """Two words are one token if they mean something else together: "£2 million", "subject to", "Appendix 1"."""
    start = 0
    while start < len(words):
        pair = words[start : start + 2]
        is_pair = _key(" ".join(pair)) != tuple(term for word in pair for term in _key(word))
        end = start + (2 if is_pair else 1)
        text = " ".join(words[start:end])
        if key := _key(text):
            yield _Token(key, start, end, bool(wording_of(text).having(*FIGURES)))
        start = end


def _key(text: str) -> tuple[str, ...]:
    return tuple(word.text for word in wording_of(text).words if word.role in _SIGNIFICANT)


def _changed(old: Sequence[_Token], new: Sequence[_Token]) -> tuple[set[_Token], set[_Token]]:
    """The tokens outside the longest common subsequence, except those that only moved, as with the passive voice."""
    edits = Indel.editops([token.key for token in old], [token.key for token in new])
    deleted = [old[edit.src_pos] for edit in edits if edit.tag == "delete"]
    inserted = [new[edit.dest_pos] for edit in edits if edit.tag == "insert"]
    moved = {token.key for token in deleted} & {token.key for token in inserted}
    dropped = {token for token in deleted if token.key not in moved}
    added = {token for token in inserted if token.key not in moved}
    if dropped or added:
        return dropped, added
    figures = zip(*([token for token in tokens if token.is_figure] for tokens in (old, new)), strict=False)
    swapped = [(one, other) for one, other in figures if one.key != other.key]
    return {one for one, _ in swapped}, {other for _, other in swapped}


def _phrases(words: Sequence[str], tokens: Sequence[_Token], changed: set[_Token]) -> tuple[str, ...]:
    """Each run of changed tokens in one sentence, with the small words between them."""
    spans: list[tuple[int, int]] = []
    is_open = False
    for token in tokens:
        if token in changed:
            continues = is_open and not any(word.endswith(".") for word in words[spans[-1][1] - 1 : token.start])
            spans.append((spans.pop()[0] if continues else token.start, token.end))
        is_open = token in changed
    phrases = (" ".join(words[start:end]).strip(".,;:") for start, end in spans)
    return tuple(map(_without_outer_brackets, phrases))


def _without_outer_brackets(phrase: str) -> str:
    inner = phrase.strip("()")
    return inner if inner.count("(") == inner.count(")") else phrase
