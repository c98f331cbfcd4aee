"""Compare the citations of the two readers."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.models import Where


def may_overlap(evidence: Sequence[Where], others: Sequence[Where]) -> bool:
    """Whether two records may cite the same line. They may if the source has neither boxes nor lines."""
    return not (evidence and others) or any(_may_share_line(where, other) for where in evidence for other in others)


def _may_share_line(where: Where, other: Where) -> bool:
    if where.lines and other.lines:
        return where.lines[0] <= other.lines[1] and other.lines[0] <= where.lines[1]
    if where.page != other.page:
        return False
    if where.bbox and other.bbox:
        return where.bbox[1] < other.bbox[3] and other.bbox[1] < where.bbox[3]
    return True


def last_line(evidence: Sequence[Where]) -> tuple[Where, ...]:
    """A citation of only the end of some evidence."""
    if not evidence:
        return ()
    last = evidence[-1]
    lines = last.lines and (last.lines[1], last.lines[1])
    bbox = last.bbox and (last.bbox[0], last.bbox[3] - 1, last.bbox[2], last.bbox[3])
    return (last.model_copy(update={"lines": lines, "bbox": bbox}),)
