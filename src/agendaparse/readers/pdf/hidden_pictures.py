"""Find the pictures of which a page shows only a part. The file still holds the rest."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from agendaparse.document import Box
from agendaparse.readers.pdf.suspects import MAX_COMPARISONS, Paint

MIN_HIDDEN_PT = 5.0  # a thinner strip of a picture holds no word


def is_cropped(picture: Box, is_clipped_away: Callable[[Box], bool]) -> bool:
    """Whether a strip along any edge of a picture is clipped away."""
    x0, top, x1, bottom = picture
    strips = (
        picture._replace(x1=x0 + MIN_HIDDEN_PT),
        picture._replace(x0=x1 - MIN_HIDDEN_PT),
        picture._replace(bottom=top + MIN_HIDDEN_PT),
        picture._replace(top=bottom - MIN_HIDDEN_PT),
    )
    return any(map(is_clipped_away, strips))


def painted_over(paints: Sequence[Paint]) -> Iterator[Box]:
    """The boxes of the pictures that a later paint overlaps. Past the limit of comparisons, any may be."""
    comparisons = 0
    for at, picture in enumerate(paints):
        if picture.kind == "picture":
            comparisons += len(paints) - at
            if comparisons > MAX_COMPARISONS or any(_overlaps(paint.box, picture.box) for paint in paints[at + 1 :]):
                yield picture.box


def _overlaps(box: Box, other: Box) -> bool:
    return box.overlap_y(other) >= MIN_HIDDEN_PT and box.overlap_x(other) >= MIN_HIDDEN_PT
