"""Separate the lines of a form ("Lead officer: Ann Ash") that layout joined into one paragraph."""

from collections.abc import Callable
from itertools import pairwise

from agendaparse.document import Block


def split_at_labels(block: Block, is_label: Callable[[str], object]) -> list[Block]:
    """A block in parts, with a new one at each printed line or tab stop that starts with a label and a colon."""
    starts = [0]
    segments = [segment for line in block.lines for segment in line.segments] if ":" in block.text else []
    for segment in segments[1:]:
        label, colon, _ = segment.text.partition(":")
        is_start = colon and label[:1].isupper() and is_label(label)
        if is_start and (at := block.text.find(label + colon, starts[-1] + 1)) > 0:
            starts.append(at)
    if len(starts) == 1:
        return [block]
    return [block.excerpt(block.text[start:end].strip()) for start, end in pairwise([*starts, len(block.text)])]
