"""A record with its place in the numbered text."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from agendaparse.model_reader.text import NumberedText, Position, Span
from agendaparse.models import Record


class Placed[R: Record](NamedTuple):
    """A record, with the first and last position of the text that it was cut from."""

    record: R
    start: Position
    end: Position

    def overlaps(self, other: Placed[Any]) -> bool:
        """Whether two records share some text."""
        return self.start < other.end and other.start < self.end

    def changed(self, **fields: object) -> Placed[R]:
        """A copy whose record has other values."""
        return Placed(self.record.model_copy(update=fields), self.start, self.end)


def wording_in(text: NumberedText, placed: Placed[Any]) -> range:
    """The offsets of the `text` of a grounded decision or motion. It was cut from there, after any cue or mover."""
    start = text.text.index(placed.record.text, text.offset_of(placed.start))
    return range(start, start + len(placed.record.text))


def placed_at[R: Record](record: R, spans: Sequence[Span]) -> Placed[R]:
    """Place a record from the start of its first span to the end of its last."""
    return Placed(record, min(span.start for span in spans), max(span.end for span in spans))
