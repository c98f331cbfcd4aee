"""Find the carried motions that a decision repeats, although the parser did not link the two."""

from collections.abc import Mapping, Sequence

from agendaparse.matching.titles import share_in, term_list

MIN_SHARED_WORDS = 0.6  # of the shorter text


def repeated_motions(decisions: Sequence[str], motions: Mapping[str, str | None]) -> set[str]:
    """Return the keys of the motions whose text one of the decisions repeats. Each decision repeats at most one."""
    found: dict[int, str] = {}
    shares = [
        (-_shared(decision, text), index, key)
        for index, decision in enumerate(decisions)
        for key, text in motions.items()
    ]
    for share, index, key in sorted(shares):
        if -share >= MIN_SHARED_WORDS and index not in found and key not in found.values():
            found[index] = key
    return set(found.values())


def _shared(a: str | None, b: str | None) -> float:
    shorter, longer = sorted((frozenset(term_list(text or "")) for text in (a, b)), key=len)
    return share_in(shorter, longer)
