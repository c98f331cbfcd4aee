"""Bullets: round or square spots before a line, which engines take for letters or pass over."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import median

from agendaparse.readers.scan.components import Marks
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.words import Word, by_line

SMALL, LARGE = 0.2, 0.55  # of the type size: a full stop is smaller, a letter larger or not as full
FULL = 0.66  # share of its box a disc fills, less what a scanner takes off
RISE = (0.08, 0.62)  # type sizes its middle stands above the baseline
REACH = 5.0  # type sizes from bullet to text


def find_bullets(words: Sequence[Word], marks: Marks, lines: Pixels) -> list[Word]:
    """The words with a bullet before every line that has one.

    Args:
        words: Words of a page; those an engine made of bullets are changed.
        marks: What is on it.
        lines: The lines drawn on it, as 255.
    """
    if not words:
        return []
    size = median(word.size for word in words)
    _, _, width, height, area = marks.boxes.T
    round_ = (width >= 0.7 * height) & (width <= 1.43 * height) & (area >= FULL * width * height)
    sized = (height >= SMALL * size * 0.7) & (height <= LARGE * size * 2)
    firsts = [line[0] for line in by_line(words)]
    added: list[Word] = []
    for x0, top, wide, high, _ in marks.boxes[round_ & sized].tolist():
        x1, bottom, middle = x0 + wide, top + high, top + high / 2
        line = [
            word
            for word in firsts
            if RISE[0] * word.size <= word.baseline - middle <= RISE[1] * word.size
            and SMALL * word.size <= high <= LARGE * word.size
            and -2 * wide < word.x0 - x1 < REACH * word.size
        ]
        level = [word for word in words if word not in line and word.top <= middle <= word.bottom]
        if not line or any(word.x0 - 1 <= x0 and x1 <= word.x1 + 1 for word in level):
            continue  # it is part of a word
        first = min(line, key=lambda word: word.x0)
        if lines[int(middle), x1 : max(int(first.x0), x1)].any():
            continue  # it stands in another cell
        if first.x0 > x1 and not any(0 <= x0 - word.x1 < 0.8 * first.size for word in level):  # else it ends words
            added.append(Word("•", x0, top, x1, bottom, first.baseline, first.size, 90.0, first.line))
        elif first.x0 <= x1 and first.x1 <= x1 + wide:
            first.text, first.x0, first.top, first.x1, first.bottom = "•", x0, top, x1, bottom
            first.confidence = max(first.confidence, 90.0)
    return [*words, *added]
