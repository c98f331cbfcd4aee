"""Pair each resolution of a minute with the motion, and so the vote, that it records."""

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence, Set
from itertools import chain
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.questions import aim_of, is_part
from agendaparse.grammar.decisions.kinds import decision_kind
from agendaparse.grammar.synonyms import term_of
from agendaparse.grammar.text import fold, words_in
from agendaparse.utils.grouping import group_by

MIN_REPEATED_SHARE = 0.6  # of the words of the shorter text, if a resolution repeats a motion
MIN_RELATED_SHARE = 0.25  # the same, if it is printed next to the motion and rephrases it
MAX_GAP_PARAGRAPHS = 3  # from a motion to a resolution that does not repeat it
MAX_DEBATE_MOTIONS = 30  # that are read above a substantive motion, so that many take linear time
MAX_PROCEDURAL_CHARS = 300
MIN_SUBJECT_WORDS = 2  # of a text that says what it is about, unlike "to approve"
NEARBY_RESOLUTIONS = 8  # on each side of a motion, with which it is compared
STEM_LETTERS = 5  # "approve", "approved" and "approval" are one word

_BY_REFERENCE = regex.compile(r"\b(?:recommend|report|motion|proposal|application|resolution)", regex.IGNORECASE)
_REFERS_TO_PROPOSAL = regex.compile(r"(?i)\b(?:recommend|motion|propos|resolution|amend|accordingly|above|the report)")
_ADOPTS_MOTION = regex.compile(
    r"""  accordingly\b | as\ (?:moved|proposed|above)\b | in\ terms\ of\ the\ (?:motion|amendment)\b
        | (?: (?!not\b)\w+\ ){0,4} (?:approve|adopt|agree|accept|support)[sd]?\ (?:\w+\ ){1,3} (?:motion|amendment)\b
        | (?:that\ )? (?:\S+\ ){1,4} (?:motion|amendment)\b (?: (?!\ (?:not|be)\ )[^.;] ){0,80}
          \ (?:be|is)\ (?:approved|adopted|agreed|accepted|supported|carried|passed)""",
    regex.IX,
)
# "that the question be now put", "to suspend standing orders", "that the motion be debated", "to adjourn". But not
# putting business off: "that the motion be debated at Cabinet", "to adjourn the application".
_CONDUCT_OF_DEBATE = regex.compile(
    r"""\b(?: (?:question|motion|vote)\ be\ (?:now\ )?put | (?:move|proceed|go)\w*\ (?:straight\ )?to\ (?:the|a)\ vote
            | be\ put\ to\ the\ vote | (?:debate|discuss|take|vote\ on)\ the\ (?:motion|amendment)
            | (?:motion|amendment)\ (?:to\ |\w+ould\ )?be\ (?:debated|discussed|taken|voted\ on)(?!\ (?:at|to|by)\b)
            | (?:recorded|named)\ vote(?=\ be\b|\W*$)
            | suspen\w+\ (?:of\ )?(?:\w+\ ){0,2}(?:standing\ orders?|procedure\ rules?)
            | (?:standing\ orders?|procedure\ rules?)\ (?:\S+\ ){0,3}suspended | next\ business
            | (?:up|down|forward\ on)\ the\ agenda | deferred\ to\ item | dealt\ with\ next
            | resume\ (?:\w+\ ){0,4}meeting
            | (?:open|close)\ the\ public\ (?:participation|hearing) | be\ (?:permitted|allowed)\ to\ speak
            | (?:extend|adjourn|continue)\ (?:the\ )?meeting | meeting\ (?:be\ )?(?:extend|adjourn|continu)\w*
            | (?:to|be)\ adjourn(?:ed)?(?=\W*$|\ at\b) | order\ of\ (?:the\ )?(?:business|agenda) )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
_SMALL_WORDS = frozenset(
    {"that", "the", "and", "for", "with", "this", "are", "was", "were", "from", "should", "would", "council"}
)


class PrintedMotion(NamedTuple):
    """A motion and where it is printed.

    Attributes:
        first, last: The numbers of the paragraphs in which it is first mentioned and in which it is decided.
        kind, outcome, text: As in the `Motion` model.
        has_mover: Whether it is reported as moved. Otherwise it is only a vote, which may follow its resolution.
    """

    first: int
    last: int
    kind: str
    outcome: str | None
    text: str | None
    has_mover: bool


class PrintedResolution(NamedTuple):
    """The text of a resolution, and the numbers of its first and last paragraph."""

    first: int
    last: int
    text: str


class _Pair(NamedTuple):
    """The indexes of a motion and a resolution."""

    motion: int
    resolution: int


def pair_resolutions(
    motions: Sequence[PrintedMotion], resolutions: Sequence[PrintedResolution], *, nearby: int = NEARBY_RESOLUTIONS
) -> list[int | None]:
    """Return the index of the motion that each resolution records, or None where that is not clear.

    The evidence is, from the strongest: the same words, the same paragraph, the next resolution after a mover, and
    the only free resolution next to a vote. No motion is given to two resolutions, and a substantive motion without
    a text to none that has no word of its debate. The vote on a part of a resolution is not the vote on that.

    The resolutions must be in printed order: a motion is compared with `nearby` of them on each side.
    """
    ranks = _rank_pairs(motions, resolutions, nearby)
    paired: dict[int, int] = {}
    while ranks:
        best = min(ranks.values())
        tied = [pair for pair, rank in ranks.items() if rank == best]
        clear = _unambiguous(tied)
        paired.update((pair.resolution, pair.motion) for pair in clear)
        settled = clear or tied  # the records of an unresolved tie stay unpaired
        used = {pair.motion for pair in settled}
        taken = {pair.resolution for pair in settled}
        ranks = {pair: rank for pair, rank in ranks.items() if pair.motion not in used and pair.resolution not in taken}
    return [paired.get(at) for at in range(len(resolutions))]


def _rank_pairs(
    motions: Sequence[PrintedMotion], resolutions: Sequence[PrintedResolution], nearby: int
) -> dict[_Pair, tuple[float, ...]]:
    """Rank each carried motion with each nearby resolution that may record it."""
    deciding = deciding_motions(motions)
    if not deciding:
        return {}
    stems = [_stems(resolution.text) for resolution in resolutions]
    ranks: dict[_Pair, tuple[float, ...]] = {}
    starts = [resolution.first for resolution in resolutions]
    ends = sorted([*(motions[index].last for index in deciding), *starts])
    seen: Counter[int] = Counter()  # motions so far in each paragraph
    parts = set(_votes_on_parts(motions, deciding, resolutions))
    for index in deciding:
        motion = motions[index]
        words = _stems(motion.text or "")
        debated = _debated(motions, index)
        nearest = min(bisect_left(starts, motion.last) + seen[motion.last], bisect_right(starts, motion.last))
        seen[motion.last] += 1
        for at in range(max(0, nearest - nearby), min(len(starts), nearest + nearby)):
            resolution = resolutions[at]
            if debated and are_unrelated(debated, resolution.text):  # "that the meeting continue beyond 10 pm"
                continue
            rank = _rank(motion, resolution, _share(words, stems[at]), ends)
            if rank is not None and _Pair(index, at) not in parts:
                ranks[_Pair(index, at)] = rank
    return ranks


def _debated(motions: Sequence[PrintedMotion], index: int) -> str:
    """The words of the motions above a substantive motion that has none of its own; "" for any other motion."""
    if motions[index].text or motions[index].kind != "substantive":
        return ""
    return " ".join(earlier.text for earlier in motions[max(0, index - MAX_DEBATE_MOTIONS) : index] if earlier.text)


def _votes_on_parts(
    motions: Sequence[PrintedMotion], deciding: Sequence[int], resolutions: Sequence[PrintedResolution]
) -> Iterator[_Pair]:
    """Of several votes that lead to one resolution, yield those that are on only a part of it.

    Such a vote is called a part, as in "part 2 was put", or lacks words that the resolution has from another vote.
    """
    starts = [resolution.first for resolution in resolutions]
    on_business = (index for index in deciding if motions[index].kind != "procedural")
    by_next = group_by(on_business, lambda index: bisect_left(starts, motions[index].last))
    for at, votes in by_next.items():
        if at == len(resolutions) or len(votes) == 1:
            continue
        decided = _stems(resolutions[at].text)
        further = _stems(resolutions[at + 1].text) if at + 1 < len(resolutions) else set()
        words = {index: _stems(motions[index].text or _debated(motions, index)) for index in votes}
        repeated = (own for own in words.values() if _is_repeated_in(own, decided, further))
        voted_on = decided.intersection(chain.from_iterable(repeated))
        for index in votes:
            text = motions[index].text
            whole = decided if is_part(text or "") else voted_on
            if text and len(whole - words[index]) >= MIN_SUBJECT_WORDS:
                yield _Pair(index, at)


def _is_repeated_in(motion: Set[str], resolution: Set[str], further: Set[str]) -> bool:
    """Whether a resolution repeats a motion, and better than the one after it does."""
    share = _share(motion, resolution)
    return share >= MIN_REPEATED_SHARE and share > _share(motion, further)


def _share(words: Set[str], others: Set[str]) -> float:
    """The share of the words of the shorter text that the other has."""
    return len(words & others) / (min(len(words), len(others)) or 1)


def _unambiguous(tied: Sequence[_Pair]) -> list[_Pair]:
    """Return those of equally good pairs that have no rival."""
    choices = Counter(pair.motion for pair in tied)
    sole = [pair for pair in tied if choices[pair.motion] == 1]
    claims = Counter(pair.resolution for pair in tied)
    if clear := [pair for pair in sole if claims[pair.resolution] == 1]:
        return clear
    # In "vote, resolution, vote, resolution" the first vote has one choice, which settles the rest.
    sole_claims = Counter(pair.resolution for pair in sole)
    return [pair for pair in sole if sole_claims[pair.resolution] == 1]


def is_conduct_of_debate(text: str) -> bool:
    """Return whether a text only governs the meeting, and decides no business: "that the question be put"."""
    return len(text) <= MAX_PROCEDURAL_CHARS and _CONDUCT_OF_DEBATE.search(text) is not None


def repeats(text: str, other: str) -> bool:
    """Return whether most of the words of a text are in another."""
    words = _stems(text)
    return len(words & _stems(other)) >= MIN_REPEATED_SHARE * len(words)


def restates(text: str, other: str) -> bool:
    """Return whether one text has all the words of the other, and few more."""
    fewer, more = sorted((_stems(text), _stems(other)), key=len)
    return fewer <= more and len(fewer) >= MIN_REPEATED_SHARE * len(more)


def is_related(text: str, other: str) -> bool:
    """Return whether two texts share some of their words."""
    words, others = _stems(text), _stems(other)
    return len(words & others) >= MIN_RELATED_SHARE * min(len(words), len(others))


def are_unrelated(motion: str, decision: str) -> bool:
    """Return whether two texts have no word in common, although neither is brief or only refers to a proposal."""
    words, others = _stems(motion), _stems(decision)
    if min(len(words), len(others)) < MIN_SUBJECT_WORDS or not words.isdisjoint(others):
        return False
    adopts_proposal = refers_to_proposal(decision) and decision_kind(decision) != "noted"
    return not (refers_to_proposal(motion) or adopts_proposal)


def refers_to_proposal(text: str) -> bool:
    """Return whether a text mentions a recommendation, a motion or the report, and so need not name its subject."""
    return _REFERS_TO_PROPOSAL.search(text) is not None


def adopts_motion(decision: str) -> bool:
    """Return whether a decision only refers to what was moved: "accordingly", "that the motion be agreed"."""
    return _ADOPTS_MOTION.match(decision) is not None


def has_all_words(text: str, other: str) -> bool:
    """Return whether a text has every word of another, apart from figures."""
    return _stems(text).issuperset(stem for stem in _stems(other) if stem.isalpha())


def has_word(text: str, word: str) -> bool:
    """Return whether a text has a word in some form: "painted" for "paint", or "let" for "letting"."""
    return term_of(fold(word)) in map(term_of, words_in(fold(text)))


def deciding_motions(motions: Sequence[PrintedMotion]) -> list[int]:
    """Return the indexes of the carried motions. An amendment counts only if it defeated the motion, in a division."""
    found = []
    main = None
    for index, motion in enumerate(motions):
        main = motion if motion.kind in ("original", "substantive") else main
        won_division = main is not None and main.outcome == "lost" and main.last <= motion.last
        if motion.outcome == "carried" and (motion.kind != "amendment" or won_division):
            found.append(index)
    return found


def _rank(
    motion: PrintedMotion, resolution: PrintedResolution, share: float, ends: Sequence[int]
) -> tuple[float, ...] | None:
    """Return how well two records fit, the lowest being the best, or None if they cannot be one decision."""
    is_adopted = adopts_motion(resolution.text)
    if len({aim_of(motion.text or ""), aim_of(resolution.text)} - {None}) > 1 and not is_adopted:
        return None
    is_after = resolution.first > motion.last
    low, high = (motion.last, resolution.first) if is_after else (resolution.last, motion.last)
    gap = max(high - low, 0)
    is_next = bisect_right(ends, low) >= bisect_left(ends, high)
    if share >= MIN_REPEATED_SHARE and (is_next or is_after):
        return (0, gap > 0, -share, gap, not is_after)
    if motion.kind == "procedural" or not is_next:
        return None
    if gap == 0:
        return (1, -share)
    if motion.text and share < MIN_RELATED_SHARE and not (is_adopted or _BY_REFERENCE.search(motion.text)):
        return None
    if motion.first <= resolution.first <= motion.last:
        return (2,)
    if gap > MAX_GAP_PARAGRAPHS or (motion.has_mover and not is_after):
        return None
    return (3,) if motion.has_mover else (4,)


def _stems(text: str) -> set[str]:
    words = (word for word in words_in(fold(text)) if word not in _SMALL_WORDS)
    return {word[:STEM_LETTERS] for word in words if len(word) > 2 or word.isdecimal()}
