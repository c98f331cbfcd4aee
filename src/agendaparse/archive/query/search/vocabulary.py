"""The words of an archive, which supply compounds, the completions of a prefix and close spellings."""

import sqlite3
from collections.abc import Iterable, Sequence
from typing import Final

from agendaparse.archive.query.search.tokens import any_form, is_irregular_past, token_of

CHARS_PER_EDIT: Final = 4
LONG_WORD_CHARS: Final = 9  # from this length, a close spelling is seldom another word
SENTENCE_WORDS: Final = 20
MAX_EDITS: Final = 2
MAX_SPELLINGS: Final = 3


def any_of(phrases: Iterable[Sequence[str]]) -> str:
    """Return the FTS5 query for any of some phrases."""
    return f"({' OR '.join(map(_quoted, phrases))})"


def close_together(phrases: Iterable[Sequence[str]]) -> str:
    """Return the FTS5 query for all of some phrases within about a sentence."""
    return f"NEAR({' '.join(map(_quoted, phrases))}, {SENTENCE_WORDS})"


def _quoted(phrase: Sequence[str]) -> str:
    """Tokens have no quotation marks, so nothing that is typed can act as an operator."""
    return " + ".join(f'"{token}"' if token.endswith(("_1", "_2")) else f'"{token}"*' for token in phrase)


class Vocabulary:
    """The words in an index."""

    def __init__(self, db: sqlite3.Connection) -> None:
        """Use an open index."""
        self._db = db

    def __contains__(self, word: str) -> bool:
        """Whether a word occurs as it is spelt."""
        return bool(self._db.execute("select 1 from vocabulary where word = ?", [word]).fetchall())

    def starting(self, prefix: str) -> list[str]:
        """Return the words that start with a prefix."""
        found = self._db.execute("select word from vocabulary where word between ? and ?", [prefix, f"{prefix}\uffff"])
        return [word for (word,) in found]

    def regular_forms(self, verb: str) -> list[str]:
        """Return the tokens of a verb and of those of its forms that only add an ending."""
        others = [] if is_irregular_past(verb) else self.starting(verb[:-1])
        forms = (word for word in others if any_form(word) == any_form(verb) and not is_irregular_past(word))
        return sorted(map(token_of, {verb, *forms}))

    def has_phrase(self, phrase: Sequence[str]) -> bool:
        """Whether a phrase occurs. Its last token is tried alone first, because that is quick if it is no word."""
        sql = "select 1 from words where words match ? limit 1"
        return all(self._db.execute(sql, [any_of([part])]).fetchall() for part in (phrase[-1:], phrase))

    def count(self, phrases: Iterable[Sequence[str]]) -> int:
        """Count the texts that have any of some phrases."""
        return int(self._db.execute("select count(*) from words where words match ?", [any_of(phrases)]).fetchone()[0])

    def spellings(self, word: str) -> list[str]:
        """Return the closest other words, the commonest first.

        If the archive has the word, it may be a misprint too, but only a long one is taken to be.
        """
        edits = MAX_EDITS
        if self.has_phrase([any_form(word)]):
            edits = 1 if len(word) >= LONG_WORD_CHARS else 0
        if not edits or len(word) < CHARS_PER_EDIT or not word.isalpha():
            return []
        from rapidfuzz import distance, process  # most searches have no word that may be misspelt

        sql = "select word from vocabulary where word >= 'a' and abs(length(word) - ?) <= ?"
        words = [candidate for (candidate,) in self._db.execute(sql, [len(word), edits])]
        found = process.extract(word, words, scorer=distance.OSA.distance, score_cutoff=edits, limit=None)
        others = [
            (candidate, apart)
            for candidate, apart, _ in found
            if any_form(candidate) != any_form(word) and apart * CHARS_PER_EDIT <= max(len(candidate), len(word))
        ]
        closest = [candidate for candidate, apart in others if apart == others[0][1]]
        return sorted(closest, key=lambda candidate: -self.count([[any_form(candidate)]]))[:MAX_SPELLINGS]
