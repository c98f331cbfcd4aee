"""The labels of the ratings on a risk's card, in a project's highlight report or above a dashboard."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import (
    ADDED_HEADERS,
    column_role,
    header_words,
    without_brackets,
)
from agendaparse.grammar.tables.periods import find_period
from agendaparse.grammar.text import words_in
from agendaparse.grammar.vocabulary import cached

MAX_LABEL = 40  # characters

RATING_WORDS = frozenset(
    "status statws rag brag rating score confidence overall current residual net mitigated".split()
)
"""A label of the present rating has one of these."""

_QUALIFIERS = frozenset(
    """action assessment delivery for health latest level month now performance period programme progress project q1 q2
    q3 q4 quarter report reporting risk scheme this total""".split()
)
_ASPECTS = frozenset(
    """benefit benefits budget cost costs expenditure finance finances financial funding issue issues milestones quality
    resource resources resourcing schedule scope spend stakeholder stakeholders time timeline timelines timescale
    timescales timetable timing amser amserlen ansawdd cyllideb""".split()
)
_OF_RISKS = frozenset(
    "gross impact inherent initial last likelihood original previous risks target unmitigated".split()
)
_AROUND_ASPECT = frozenset(  # "On budget", "Benefits realisation"
    "against and engagement last on position previous realisation to track within".split()
)

GENERAL_ASPECTS = frozenset("delivery milestone outcomes performance programme progress risk risks".split())
"""Words that name an aspect beside one such as cost. Elsewhere they may name the status."""

_BOUND = regex.compile(r"(?:floor|lower|upper|minimum|tolerance|threshold|benchmark|national)\b.*", regex.IGNORECASE)
_VALUE_TEXT = regex.compile(r"[^\p{L}]*\d.{0,40}|n/?a|tbc|-|–", regex.IGNORECASE)


def _words(label: str) -> set[str]:
    """The words of a label, without its date: "Status at 30 June" has only "status"."""
    if len(label) > MAX_LABEL:
        return set()
    words = {*words_in(without_brackets(header_words(label)))}
    if words & RATING_WORDS and (period := find_period(label)):
        words -= {"as", "at", *words_in(period.label.lower())}
    return words


@cached(maxsize=2048)
def labels_status(label: str) -> bool:
    """Whether a label names the present rating of a whole record: "Overall RAG", "Residual risk score"."""
    words = _words(label)
    is_usual = bool(words & RATING_WORDS or words == {"risk", "level"}) and words <= RATING_WORDS | _QUALIFIERS
    return is_usual or ADDED_HEADERS.get(label.strip(" :.?")) == "status"


@cached(maxsize=2048)
def labels_rating(label: str) -> bool:
    """Whether a label may name any rating of a record, also one such as "Cost" or "Inherent risk"."""
    words = _words(label) - {"and"}
    return bool(words) and words <= RATING_WORDS | _QUALIFIERS | _ASPECTS | _OF_RISKS


@cached(maxsize=2048)
def aspect_named(label: str) -> str | None:
    """The aspect of delivery in a label: "cost" in "Cost RAG". None for "Air quality" or "Overall progress"."""
    words = _words(label)
    aspects = words & _ASPECTS
    if not aspects and words.isdisjoint(("overall", "total", "confidence", "residual", "net")):
        aspects = words & GENERAL_ASPECTS
    if aspects and words <= aspects | GENERAL_ASPECTS | RATING_WORDS | _QUALIFIERS | _AROUND_ASPECT:
        return min(aspects)
    return None


def labels_number(label: str, value: str) -> bool:
    """Whether two texts are a label and its figure on a scorecard: "Q2 2031/32" and "94%", "Floor" and "n/a"."""
    if _VALUE_TEXT.fullmatch(value) is None or len(label) > MAX_LABEL or not any(map(str.isalpha, label)):
        return False
    return column_role(label) in ("target", "actual", "previous", "period") or _BOUND.fullmatch(label) is not None
