"""Pick out the words in which an amended clause differs from the recommendation, for a reader."""

from collections.abc import Sequence

from agendaparse.matching.verdicts.vocabulary import FIGURES
from agendaparse.matching.verdicts.wording import wording_of

MIN_REPEATED = 0.5  # share of a clause's terms that the decision has, for the rest to be what it changed
MAX_GAP = 4  # printed words between two changed ones of one phrase


def changed_words(clause: str, decided: str) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the phrases that a decision drops and those that it adds; none unless it repeats the clause."""
    asked = wording_of(clause).terms
    if len(asked & wording_of(decided).terms) < MIN_REPEATED * len(asked):
        return (), ()
    return _phrases_not_in(clause, decided), _phrases_not_in(decided, clause)


def _phrases_not_in(text: str, other: str) -> tuple[str, ...]:
    changed = wording_of(text).terms - wording_of(other).terms
    printed = text.split()
    spans: list[tuple[int, int]] = []
    for index, word in enumerate(printed):
        pair = printed[index : index + 2]
        is_one_figure = _is_one_figure(pair)
        if not changed.isdisjoint(wording_of(" ".join(pair) if is_one_figure else word).terms):
            start = spans.pop()[0] if spans and index - spans[-1][1] <= MAX_GAP else index
            spans.append((start, index + 1 + is_one_figure))
    return tuple(" ".join(printed[start:end]).strip(".,;:") for start, end in spans)


def _is_one_figure(pair: Sequence[str]) -> bool:
    """Whether the second of two printed words changes the figure in the first: "£2 million", "5 %" or "28 days"."""
    return not wording_of(pair[0]).having(*FIGURES) <= wording_of(" ".join(pair)).terms
