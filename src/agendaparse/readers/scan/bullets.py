"""Find the round or square bullets before lines, which OCR engines skip or read as letters."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import median

from agendaparse.readers.scan.components import Components
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.words import Word, by_line

MIN_SIZE, MAX_SIZE = 0.2, 0.55  # in font sizes: a full stop is smaller, and a letter is larger or less solid
MIN_FILL = 0.66  # the share of its box that a disc fills, allowing for scanning loss
RISE = (0.08, 0.62)  # in font sizes: the height of a bullet's centre above the baseline
MAX_GAP = 5.0  # in font sizes: the widest gap between a bullet and its text


def find_bullets(words: Sequence[Word], components: Components, lines: Pixels) -> list[Word]:
    """Return the words with a "•" before every line that has a bullet.

    Args:
        words: The words of a page. Those that are misread bullets are changed in place.
        components: The page's connected components.
        lines: A mask of the page's rules, as 255.
    """
    if not words:
        return []
    size = median(word.size for word in words)
    _, _, width, height, area = components.boxes.T
    round_ = (width >= 0.7 * height) & (width <= 1.43 * height) & (area >= MIN_FILL * width * height)
    sized = (height >= MIN_SIZE * size * 0.7) & (height <= MAX_SIZE * size * 2)
    firsts = [line[0] for line in by_line(words)]
    added: list[Word] = []
    for x0, top, wide, high, _ in components.boxes[round_ & sized].tolist():
        x1 = x0 + wide
        bottom = top + high
        middle = top + high / 2
        line = [
            word
            for word in firsts
            if RISE[0] * word.size <= word.baseline - middle <= RISE[1] * word.size
            and MIN_SIZE * word.size <= high <= MAX_SIZE * word.size
            and -2 * wide < word.x0 - x1 < MAX_GAP * word.size
        ]
        same_height = [word for word in words if word not in line and word.top <= middle <= word.bottom]
        if not line or any(word.x0 - 1 <= x0 and x1 <= word.x1 + 1 for word in same_height):
            continue  # it is part of a word
        first = min(line, key=lambda word: word.x0)
        if lines[int(middle), x1 : max(int(first.x0), x1)].any():
            continue  # it is in another cell
        if first.x0 > x1 and not any(0 <= x0 - word.x1 < 0.8 * first.size for word in same_height):  # not a full stop
            added.append(Word("•", x0, top, x1, bottom, first.baseline, first.size, 90.0, first.line))
        elif first.x0 <= x1 and first.x1 <= x1 + wide:
            first.text = "•"
            first.x0 = x0
            first.top = top
            first.x1 = x1
            first.bottom = bottom
            first.confidence = max(first.confidence, 90.0)
    return [*words, *added]
