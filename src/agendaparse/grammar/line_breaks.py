"""Decide from the wording whether a line break is inside a sentence.

Whatever joins lines or blocks asks `judge_break`, and weighs the answer against what it knows of the layout. In these
comments " / " marks a line break.
"""

from __future__ import annotations

from enum import IntEnum

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import is_date_split
from agendaparse.grammar.names.titles import ANY_TITLE, SHORT_TITLE
from agendaparse.grammar.sentences import ends_clause, ends_mid_phrase

OPEN_END_CHARS = 32  # at the end of a line, in which its last words are looked for

_NEEDS_NEXT_WORD = regex.compile(  # searched from the end
    rf"""(?r)(?: \b(?:and|or|of|the|an?|to|in|for|by|with|from|at|on) | &    # "the report of"
               | (?<=\S\ )(?:{ANY_TITLE}|{SHORT_TITLE}\.)(?:\ \p{{Lu}}\.?)*   # "moved by Cllr J."
        )$""",
    regex.VERBOSE,
)
_BEFORE_ADDRESS = regex.compile(r"(?:\b(?:outside|opposite|behind|beside|adjoining|near|between|known as)|\p{L},)$")
_ENDS_LIST_ITEM = regex.compile(r"[,;] (?:and|or)$")
_HOUSE_NUMBER = regex.compile(r"\d{1,3}\p{L}?")
_YEAR = regex.compile(r"(?:19|20)\d\d(?:[.,;)]|\s\p{Ll}|$)")


class Break(IntEnum):
    """What the words on each side of a line break show, in order of the evidence that the sentence continues."""

    END = 0  # "It was noted. / The"
    UNKNOWN = 1  # "Harbour fees / Members"
    PAUSE = 2  # "Mill Lane, / Marlbeck", "REPORT OF / THE CLERK", "the budget / 2031."
    LOWER_CASE = 3  # "The report / was noted"
    PHRASE = 4  # "the report of / Ann Ash", "held on 4 / May 2031"


def judge_break(above: str, below: str) -> Break:
    """Classify the break between two lines. The caller has checked that `below` does not start with a label."""
    if needs_next_word(above):
        return Break.PHRASE
    if ends_clause(above):
        return Break.END
    if below[:1].islower():
        return Break.LOWER_CASE
    if _may_split_date(above, below) and is_date_split(above, below):
        return Break.PHRASE
    is_paused = ends_mid_phrase(above) or (above[-1:].isalpha() and starts_with_year(below))
    return Break.PAUSE if is_paused else Break.UNKNOWN


def needs_next_word(text: str) -> bool:
    """Return whether a line ends in a word that cannot end a sentence, or in a name without its surname."""
    return _NEEDS_NEXT_WORD.search(text, max(len(text) - OPEN_END_CHARS, 0)) is not None


def is_house_number(above: str, number: str) -> bool:
    """Return whether a bare number continues the line above, as in "the hedge at / 14 Orchard Way"."""
    end = above[-OPEN_END_CHARS:]
    if not _HOUSE_NUMBER.fullmatch(number) or _ENDS_LIST_ITEM.search(end):
        return False
    return needs_next_word(end) or _BEFORE_ADDRESS.search(end) is not None


def starts_with_year(text: str) -> bool:
    """Return whether a line starts with a year that a sentence ends in or continues after."""
    return _YEAR.match(text) is not None


def _may_split_date(above: str, below: str) -> bool:
    """A cheap test: the break is after a day or before a year."""
    day = above[above.rfind(" ") + 1 :]
    return below[:4].isdecimal() or (day[:1].isdecimal() and len(day) <= len("31st") and below[:1].isupper())
