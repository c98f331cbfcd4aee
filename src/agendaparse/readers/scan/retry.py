"""A second look at a page: what the engine passed over, was not sure of, or read without anything beside it.

An engine that reads a whole line knows how large letters are and what may follow what. A lone "7.2" in a cell or
"17." in a margin has nothing of that and is often misread, so such pieces are read once more in company: set
beside words of the same page that were read with confidence.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from statistics import median

import numpy as np

from agendaparse.readers.scan.components import Marks, Rect, closed
from agendaparse.readers.scan.engine import OcrEngine, Pixels
from agendaparse.readers.scan.words import Word, by_line, confidence_of

UNSURE = 60.0  # confidence below which a line is looked at again
SURE = 70.0  # what the second look must reach to be believed
FAIR = 40.0  # the same within a line that was read
BETTER = 5.0  # confidence by which it must beat the first look at words that had company
GOOD_COMPANY = 88.0  # confidence of words a piece is set beside
FEW, LOW = 2, 0.6  # words alone on a line, and type sizes that capitals reach over the baseline
SHORT = 5  # characters; longer words are company enough for themselves
MOST = 80  # pieces a page
MARGIN = 10
GAP = 0.45  # type sizes between a piece and its company
WIDE = 0.9  # type sizes between words that are not read as one piece
ABOVE, BELOW = 1.0, 0.4  # type sizes over and under the baseline that are shown
_BULLET = "•"


@dataclass(slots=True)
class _Piece:
    """A stretch of a line to be read again: its words so far (none if it was passed over), and its company."""

    rect: Rect
    words: list[Word]
    baseline: int
    alone: bool
    company: Word | None = None
    corner: tuple[int, int] = (0, 0)  # where the picture of it begins on the page

    @property
    def confidence(self) -> float:
        return confidence_of(self.words)


def look_again(words: Sequence[Word], plain: Pixels, marks: Marks, engine: OcrEngine, dpi: int) -> list[Word]:
    """The words of a page after a second look.

    Args:
        words: What the first look gave.
        plain: The page in grey, its lines, shades and turned words taken out.
        marks: What is on it.
        engine: Reads the words.
        dpi: Dots per inch.
    """
    if not words:
        return []
    size = median(word.size for word in words)
    pieces = [*_doubtful(words, size), *_lost(words, marks, size)]
    pieces = sorted(pieces, key=lambda piece: piece.confidence)[:MOST]
    for piece in pieces:
        piece.company = _company(piece, words, size) if piece.alone else None
    read = engine.read([_picture(piece, plain, size) for piece in pieces], "line", dpi)
    kept = list(words)
    last = max(word.line for word in words)
    for piece, found in zip(pieces, read, strict=True):
        again = [word.moved(*piece.corner) for word in _without_company(piece, found, size)]
        if piece.words:
            if again and _is_better(again, piece):
                gone = set(map(id, piece.words))
                kept = [word for word in kept if id(word) not in gone]
                kept.extend(_beside(word, piece.words[0]) for word in again)
            continue
        last += 1
        near = _nearest(piece.rect, kept, size)
        for word in again:
            if word.confidence >= (FAIR if near else SURE) and word.letters:
                kept.append(_beside(word, near) if near else replace(word, line=last))
    return kept


def _beside(word: Word, other: Word) -> Word:
    """A word on the line of another: a lone figure does not tell its size."""
    return replace(word, line=other.line, baseline=other.baseline, size=other.size)


def _is_better(again: Sequence[Word], piece: _Piece) -> bool:
    if piece.alone:
        return piece.company is not None and confidence_of(again) >= SURE and _letters(again) >= 1
    fewer = _letters(again) < _letters(piece.words) - 2
    return confidence_of(again) > piece.confidence + BETTER and not fewer


def _doubtful(words: Sequence[Word], size: float) -> list[_Piece]:
    """Lines the engine was not sure of, and short words that stand alone."""
    found: list[_Piece] = []
    for line in _segments(by_line(word for word in words if word.text != _BULLET)):
        if _letters(line) == 0:
            continue
        alone = sum(len(word.text) for word in line) <= SHORT and not all(
            word.text.isalpha() and word.confidence >= GOOD_COMPANY for word in line
        )
        alone |= len(line) <= FEW and _looks_small(line, size)
        weak = [i for i, word in enumerate(line) if word.confidence < UNSURE]
        if weak and not alone:
            line = line[max(weak[0] - 2, 0) : weak[-1] + 3]  # with two neighbours at either side
        if alone or weak:
            found.append(_Piece(_around(line, size), line, round(line[0].baseline), alone))
    return found


def _looks_small(line: Sequence[Word], size: float) -> bool:
    """Whether words read as capitals are as low as small letters: "success" alone on a line has no tall letter."""
    tall = max(word.baseline - word.top for word in line)
    return all(word.text.isupper() for word in line) and tall < LOW * size


def _segments(lines: Iterable[list[Word]]) -> Iterator[list[Word]]:
    """Lines cut at wide gaps: a number and its title across a tab."""
    for line in lines:
        start = 0
        for i, (last, word) in enumerate(pairwise(line), 1):
            if word.x0 - last.x1 > WIDE * word.size:
                yield line[start:i]
                start = i
        yield line[start:]


def _around(words: Sequence[Word], size: float) -> Rect:
    base = max(word.baseline for word in words)
    tall = max(max(word.size for word in words), size * 0.8)
    slack = max(3, round(0.12 * size))
    top = min(min(word.top for word in words) - slack, base - ABOVE * tall)
    return Rect(
        int(min(word.x0 for word in words)) - slack,
        int(max(top, base - 1.3 * tall)),
        int(max(word.x1 for word in words)) + slack,
        int(base + BELOW * tall),
    )


def _lost(words: Sequence[Word], marks: Marks, size: float) -> list[_Piece]:
    """Pieces of lines that look like letters and stand in no word."""
    known = np.zeros(marks.ink.shape, bool)
    for word in words:
        if len(marks.within(word)) < len(word.text) <= 2:  # engines put very short ones beside their ink
            word = replace(word, x0=word.x0 - size, x1=word.x1 + size)
        known[max(int(word.top) - 2, 0) : int(word.bottom) + 3, max(int(word.x0) - 2, 0) : int(word.x1) + 3] = True
    x0, top, width, height, area = marks.boxes.T
    like = (height > 0.35 * size) & (height < 2.5 * size) & (width < 3 * size) & (area > 0.02 * size * size)
    like &= (area < 0.85 * width * height) | (width < 0.35 * height)
    like &= ~known[top + height // 2, x0 + width // 2]
    if not like.any():
        return []
    joined = closed(marks.drawn(like), 0.7 * size)
    slack = max(2, round(0.12 * size))
    found: list[_Piece] = []
    for x, y, wide, tall, _ in Marks(joined).boxes.tolist():
        if tall <= 2.5 * size:
            rect = Rect(x - slack, y - slack, x + wide + slack, y + tall + slack)
            found.append(_Piece(rect, [], y + tall, True))
    return found


def _company(piece: _Piece, words: Sequence[Word], size: float) -> Word | None:
    """The word to set a lone piece beside: the nearest that was read well, best that which follows on its line."""
    own = set(map(id, piece.words))
    usual = (word for word in words if 3 <= word.letters <= 14 and 0.7 * size <= word.size <= 1.4 * size)
    good = [word for word in usual if word.confidence >= GOOD_COMPANY and id(word) not in own]

    def distance(word: Word) -> float:
        return abs(word.baseline - piece.baseline) + 2 * max(word.x0 - piece.rect.x1, piece.rect.x0 - word.x1, 0.0)

    return min(good, key=distance, default=None)


def _picture(piece: _Piece, plain: Pixels, size: float) -> Pixels:
    """The piece as a line of its own, with its company to the right of it, both on one baseline."""
    height, width = plain.shape
    shown = [(piece.rect, piece.baseline)]
    if piece.company:
        shown.append((_around([piece.company], size), round(piece.company.baseline)))
    shown = [(Rect(max(r.x0, 0), max(r.top, 0), min(r.x1, width), min(r.bottom, height)), base) for r, base in shown]
    above, below = max(base - r.top for r, base in shown), max(r.bottom - base for r, base in shown)
    parts: list[Pixels] = []
    for rect, base in shown:
        rims = (above - base + rect.top, below - rect.bottom + base), (0, round(GAP * size) if piece.company else 0)
        parts.append(np.pad(plain[rect.top : rect.bottom, rect.x0 : rect.x1], rims, constant_values=255))
    piece.rect = shown[0][0]
    piece.corner = piece.rect.x0 - MARGIN, piece.baseline - above - MARGIN
    return np.pad(np.hstack(parts), MARGIN, constant_values=255)


def _without_company(piece: _Piece, found: Sequence[Word], size: float) -> Sequence[Word]:
    """What was read of the piece itself; nothing where its company was not read as before."""
    if not piece.company:
        return found
    end = MARGIN + piece.rect.width + 0.2 * size
    others = "".join(word.text for word in found if word.x1 > end)
    return [word for word in found if word.x1 <= end] if others == piece.company.text else []


def _nearest(place: Rect, words: Sequence[Word], size: float) -> Word | None:
    """The nearest word on the line a piece belongs to."""
    middle = (place.top + place.bottom) / 2
    near = [
        word
        for word in words
        if word.baseline - 0.8 * word.size < middle < word.baseline + 0.1 * word.size
        and max(word.x0 - place.x1, place.x0 - word.x1) < 1.0 * size
    ]
    return min(near, key=lambda word: max(word.x0 - place.x1, place.x0 - word.x1), default=None)


def _letters(words: Sequence[Word]) -> int:
    return sum(word.letters for word in words)
