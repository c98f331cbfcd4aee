"""The labels that a reader wrote as "Label:", and how they were typed."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Sequence
from operator import attrgetter
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex

_FIRST_WORD = regex.compile(r"(?:<[^<>]*+>|[\W_])*+([^\W_]*)")  # "Ann" of "<b>Ann Ash</b>"
_line_number = attrgetter("line")


class TypedLabel(NamedTuple):
    """The label of a line such as "• apologies - Cllr Elm".

    Attributes:
        line: The number of the line, from 1.
        plain: The label as the extractors see it: "Apologies:".
        typed: The label as it was typed: "apologies -".
        bullet: The bullet that was removed, or "".
        value: The rest of the line.
    """

    line: int
    plain: str
    typed: str
    bullet: str
    value: str

    def is_at(self, text: str, start: int) -> bool:
        """Whether a text has this label at an index, and not an equal one with another value."""
        if not text.startswith(self.plain, start):
            return False
        return _first_word(text, start + len(self.plain)) in ("", _first_word(self.value, 0))


def _first_word(text: str, start: int) -> str:
    found = _FIRST_WORD.match(text, start)
    return found[1] if found else ""


def labels_on(labels: Sequence[TypedLabel], lines: tuple[int, int] | None) -> Sequence[TypedLabel]:
    """Return those of a document's labels that are in a range of lines."""
    if lines is None:
        return ()
    first, last = lines
    return labels[bisect_left(labels, first, key=_line_number) : bisect_right(labels, last, key=_line_number)]


def as_typed(text: str, labels: Iterable[TypedLabel]) -> str:
    """Return a text with the labels of its lines as they were typed. A bullet at its start is left to the caller."""
    parts = []
    done = 0
    for label in labels:
        start = text.find(label.plain, done)
        while start >= 0 and not label.is_at(text, start):
            start = text.find(label.plain, start + 1)
        if start >= 0:
            bullet = f"{label.bullet} " if label.bullet and start > 0 else ""
            parts += [text[done:start], bullet, label.typed]
            done = start + len(label.plain)
    return "".join([*parts, text[done:]])
