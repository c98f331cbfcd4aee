"""Score an outline as a whole."""

import math
from collections import Counter
from collections.abc import Callable, Sequence
from itertools import accumulate, pairwise

from agendaparse.document import Block
from agendaparse.extractors.common.outlines.candidates import EDGE_TOLERANCE, HeadingCandidate
from agendaparse.extractors.common.outlines.proposals import CENTRE_TOLERANCE
from agendaparse.extractors.common.outlines.series import continuity
from agendaparse.extractors.common.outlines.styles import BlockStyle, body_style
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import Label

# The evidence that one heading adds to its outline.
IN_SEQUENCE = 1.5  # times the continuity of its number
EMPHASISED = 0.75
USUAL_TITLE = 0.75
SENTENCE = -1.0
REPEATED_TITLE = -1.0  # a label such as "Reasons" recurs, a title does not
NOTHING_UNDER = -1.0  # an unnumbered heading directly above the next is an entry in a list
ODD_ONE_OUT = -0.5  # for each of style, left edge and numbering in which it differs from most headings

MIN_RUN_IN_CHARS = 20  # of the text that follows a title in the same block
MAX_PHRASE_CHARS = 80  # a longer title that ends with a full stop is a sentence

_FINITE_VERB = regex.compile(
    r"""\b (?: was | were | had | has | have | would | been        # "The hall was closed"
             | said | asked | reported | noted | agreed | advised  # "The Clerk reported a leak"
           ) \b
    """,
    regex.VERBOSE,
)

TitleTest = Callable[[str], object]


def score_outline(blocks: Sequence[Block], headings: Sequence[HeadingCandidate], *, is_usual_title: TitleTest) -> float:
    """Score one outline; 0 means no evidence, and ten numbered bold headings of a whole paper score about 7."""
    return _Scorer(blocks, is_usual_title).score(headings)


class _Scorer:
    """Scores the outlines of one paper."""

    def __init__(self, blocks: Sequence[Block], is_usual_title: TitleTest) -> None:
        self._body = body_style(blocks)
        self._offsets = [0, *accumulate(len(block.text) for block in blocks)]
        self._is_usual_title = is_usual_title

    def score(self, headings: Sequence[HeadingCandidate]) -> float:
        """The summed evidence over the square root of the number of headings, scaled by how much they span.

        The square root lets a further good heading raise the score, while many weak ones cannot outweigh a few strong.
        """
        if not headings:
            return 0.0
        evidence = _sequence_evidence(headings) + self._title_evidence(headings) + self._style_evidence(headings)
        evidence += NOTHING_UNDER * sum(not a.number and self._is_empty(a, b) for a, b in pairwise(headings))
        return evidence / math.sqrt(len(headings)) * (1 + self._span(headings)) / 2

    def _is_empty(self, heading: HeadingCandidate, following: HeadingCandidate) -> bool:
        """Whether a heading has no text before the next, in a block of its own or after its title."""
        length = self._offsets[heading.index + 1] - self._offsets[heading.index]
        return following.index == heading.index + 1 and length < len(heading.title) + MIN_RUN_IN_CHARS

    def _title_evidence(self, headings: Sequence[HeadingCandidate]) -> float:
        counts = Counter(heading.title for heading in headings if heading.title)
        evidence = REPEATED_TITLE * (counts.total() - len(counts))
        for title in counts:
            if _title_reads_as_prose(title):
                evidence += SENTENCE
            elif self._is_usual_title(title[:MAX_PHRASE_CHARS]):
                evidence += USUAL_TITLE
        return evidence

    def _style_evidence(self, headings: Sequence[HeadingCandidate]) -> float:
        emphasised = sum(heading.style.stands_out_from(self._body) for heading in headings)
        styles: Counter[BlockStyle] = Counter(heading.style.ignoring_case() for heading in headings)
        misaligned = min(
            _count_outliers([heading.left for heading in headings], EDGE_TOLERANCE),
            _count_outliers([heading.centre for heading in headings], CENTRE_TOLERANCE)
            if headings[0].centre
            else math.inf,
        )
        return EMPHASISED * emphasised + ODD_ONE_OUT * (len(headings) - max(styles.values()) + misaligned)

    def _span(self, headings: Sequence[HeadingCandidate]) -> float:
        """The share of the text that lies under the headings, taking the last section to be of average length."""
        between = self._offsets[headings[-1].index] - self._offsets[headings[0].index]
        return min(1.0, between * len(headings) / max(1, len(headings) - 1) / max(1, self._offsets[-1]))


def _count_outliers(positions: Sequence[float], tolerance: float) -> int:
    median = sorted(positions)[len(positions) // 2]
    return sum(abs(position - median) > tolerance for position in positions)


def _sequence_evidence(headings: Sequence[HeadingCandidate]) -> float:
    numbers = [heading.number for heading in headings if heading.number is not None]
    unnumbered = len(headings) - len(numbers)
    in_sequence = sum(continuity(before, after) for before, after in pairwise(_without_misprints(numbers)))
    return IN_SEQUENCE * in_sequence + ODD_ONE_OUT * min(unnumbered, len(numbers))


def _without_misprints(numbers: Sequence[Label]) -> list[Label]:
    """Leave out each single number that its neighbours count past, as in "55, 6, 57"."""
    kept = list(numbers[:1])
    for number, following in pairwise(numbers[1:]):
        fits = continuity(kept[-1], number) > 0 and continuity(number, following) > 0
        if fits or continuity(kept[-1], following) <= 0:
            kept.append(number)
    return [*kept, *numbers[1:][-1:]]


def _title_reads_as_prose(title: str) -> bool:
    if title.startswith("To "):  # "To approve the minutes of the last meeting."
        return False
    stopped = title[-1] in ";," or (title[-1] == "." and len(title) > MAX_PHRASE_CHARS and not title.isupper())
    return stopped or _FINITE_VERB.search(title) is not None
