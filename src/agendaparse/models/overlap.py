"""Compare the places that records cite."""

from collections.abc import Sequence

from agendaparse.models.common import Where

type Position = tuple[int, float]
"""A PDF page and the distance from its top, or 0 and a line."""


def may_overlap(evidence: Sequence[Where], others: Sequence[Where]) -> bool:
    """Whether two records may cite the same line. They may if the source has neither boxes nor lines."""
    return not (evidence and others) or any(may_share_line(where, other) for where in evidence for other in others)


def may_share_line(where: Where, other: Where) -> bool:
    """Whether two places may have a line in common. Without boxes or lines, it is enough that they share a page."""
    if where.lines and other.lines:
        return where.lines[0] <= other.lines[1] and other.lines[0] <= where.lines[1]
    if where.page != other.page:
        return False
    if where.bbox and other.bbox:
        return where.bbox[1] < other.bbox[3] and other.bbox[1] < where.bbox[3]
    return True


def reading_position(where: Where) -> Position:
    """A key that sorts the places of one file in reading order."""
    if where.lines:
        return 0, where.lines[0]
    return where.page or 0, where.bbox[1] if where.bbox else 0


def start_of(evidence: Sequence[Where]) -> Position | None:
    """The position at which some evidence starts; None if it has neither a box nor lines."""
    return reading_position(evidence[0]) if evidence and (evidence[0].bbox or evidence[0].lines) else None
