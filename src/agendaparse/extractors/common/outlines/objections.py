"""Tell an outline that is not a list of items, however well it scores.

The score only ranks outlines, and one of them always comes first. If the real headings were not recognised, that may be
a list of letters received, the initials in an action column or the fields of a form.
"""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.extractors.common.outlines.candidates import HeadingCandidate
from agendaparse.extractors.common.outlines.series import continuity
from agendaparse.grammar import lazy_regex as regex
from agendaparse.utils.readings import Reading

MIN_JUDGED_HEADINGS = 4  # fewer headings score little even if they are right
MIN_PLAUSIBLE_SCORE = 0.5  # ten plain headings reach it with two usual titles

_WORD = regex.compile(r"\p{L}\.?\p{L}\.?\p{L}|\p{L} ?\d\d|\d/\d{4}/")  # also "A.O.B.", the road "A14" and "31/0012/F"


def objection_to(reading: Reading[Sequence[HeadingCandidate]]) -> str | None:
    """Why an outline of any kind of paper is worse than none; None if it may be right."""
    headings = [heading for heading in reading.value if not heading.level]
    if not headings or (_counts_up(headings) and 2 * len({heading.value for heading in headings}) > len(headings)):
        return None  # one series, whatever its titles; the fields of a form restart in each item
    titles = [heading.title.casefold() for heading in headings if heading.title]
    if titles and 2 * len(set(filter(_WORD.search, titles))) <= len(titles):
        return "its titles repeat or are not words"
    is_weak = len(headings) >= MIN_JUDGED_HEADINGS and reading.score < MIN_PLAUSIBLE_SCORE
    return "nothing marks its lines as headings" if is_weak and not _counts_up(headings) else None


def _counts_up(headings: Sequence[HeadingCandidate]) -> bool:
    """Whether most headings have a number that continues the one before."""
    return 2 * sum(continuity(a.number, b.number) > 0 for a, b in pairwise(headings)) >= len(headings)
