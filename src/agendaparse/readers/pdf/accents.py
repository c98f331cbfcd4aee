"""Join accents that are drawn as separate glyphs to their letters.

TeX and some report generators print "â" as a circumflex placed over an "a". Read in drawing order that is "Siˆan".
"""

import re
import unicodedata
from collections.abc import Iterable

from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.textpage import REMOVED, TextPage

_COMBINING = {
    "`": "\u0300", "ˋ": "\u0300", "´": "\u0301", "ˊ": "\u0301", "ˆ": "\u0302", "^": "\u0302", "˜": "\u0303",
    "~": "\u0303", "¯": "\u0304", "ˉ": "\u0304", "˘": "\u0306", "˙": "\u0307", "¨": "\u0308", "˚": "\u030a",
    "˝": "\u030b", "ˇ": "\u030c", "¸": "\u0327", "˛": "\u0328",
}  # fmt: skip
_ACCENT = re.compile(f"[{re.escape(''.join(_COMBINING))}\u0300-\u030c\u0327\u0328]")
_DOTLESS = {"ı": "i", "ȷ": "j"}

NEARBY = 4  # characters on either side of an accent among which its letter usually is
MAX_PAGE_SEARCHES = 20  # accents on a page whose letter is looked for among all characters


def join_accents(characters: TextPage, to_page: Matrix) -> None:
    """Replace each letter under a separate accent by the accented letter, in `characters.chars`."""
    text = characters.chars
    accents = [match.start() for match in _ACCENT.finditer(text)]
    if not accents:
        return
    chars = list(text)
    searches = 0  # PDFium may list an accent far from its letter; "^" and "~" far from one are symbols
    for accent in accents:
        nearby = range(max(accent - NEARBY, 0), min(accent + NEARBY + 1, len(text)))
        base = _letter_under(accent, nearby, characters, to_page)
        if base is None and not text[accent].isascii() and (searches := searches + 1) <= MAX_PAGE_SEARCHES:
            base = _letter_under(accent, range(len(text)), characters, to_page)
        if base is None:
            continue
        mark = _COMBINING.get(text[accent], text[accent])
        composed = unicodedata.normalize("NFC", _DOTLESS.get(chars[base], chars[base]) + mark)
        if len(composed) == 1:
            chars[base] = composed
            chars[accent] = REMOVED
    characters.chars = "".join(chars)


def _letter_under(accent: int, candidates: Iterable[int], characters: TextPage, to_page: Matrix) -> int | None:
    """The index of the letter that an accent is centred on."""
    ink = characters.box(accent)
    if ink is None:
        return None
    mark = box_of(to_page, ink)
    for index in candidates:
        letter = characters.chars[index]
        if letter.isalpha() and letter not in _COMBINING and (found := characters.box(index)):
            box = box_of(to_page, found)
            centred = abs(box.mid_x - mark.mid_x) < max(box.width, mark.width) / 2
            if centred and box.overlap_y(mark) > -box.height / 2:
                return index
    return None
