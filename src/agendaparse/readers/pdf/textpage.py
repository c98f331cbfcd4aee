"""The characters of a page, grouped by text object in one pass.

PDFium's own function for the text of an object walks all characters of the page, which is quadratic on dense pages.
"""

import ctypes
import re
from bisect import bisect_left
from collections.abc import Sequence
from functools import cached_property
from itertools import compress, pairwise, repeat
from operator import ne
from typing import NamedTuple, Self

import pypdfium2.raw as c

from agendaparse.grammar.text import join_surrogates
from agendaparse.readers.pdf import bindings

REMOVED = "\0"
"""Takes the place of a character that is not part of the text, so that the others keep their indices."""

BLANK = f" {REMOVED}"

Rect = tuple[float, float, float, float]
"""Left, bottom, right and top in user space."""

TextObject = tuple[int, str, int]
"""A text object's address, its characters as PDFium lists them, and the index of the first."""

_SPACE = re.compile(" ")
_SAMPLE = 2000  # characters that show how a page is written
_MAX_SPACES = 8  # between two neighbouring characters; a longer stretch is other text

# PDFium writes its results here. The lock around it protects them.
_DOUBLES, (_LEFT, _BOTTOM, _RIGHT, _TOP) = bindings.out_buffer("d", 4)
_FLOATS, (_FIRST_FLOAT, *_) = bindings.out_buffer("f", 4)


class Copy(NamedTuple):
    """A text object that repeats a recent one at nearly its place, as on its shadow. PDFium omits its characters.

    Attributes:
        handle: The page object.
        right: How far it is from the original, in points, as is `down`.
    """

    handle: int
    right: float
    down: float


class TextPage:
    """The characters of one open page; a context manager that closes what it opened.

    Attributes:
        address: PDFium's handle of the text page, as a `bindings.pointer`.
        chars: All characters, each at its PDFium index.
        after_space: Indices of the text objects that were drawn after one without characters. PDFium drops an object
            that is only a space, and generates a space in its place.
        copies: The copies of each text object that has any.
    """

    def __init__(self, page: c.FPDF_PAGE) -> None:
        """Load the characters of `page`."""
        self._handle = c.FPDFText_LoadPage(page)
        self.address = bindings.pointer(bindings.address_of(self._handle))
        self.after_space: set[int] = set()
        self.copies: dict[int, list[Copy]] = {}
        count = c.FPDFText_CountChars(self._handle) if self._handle else 0
        self.chars = self._characters(count) if count > 0 else ""
        self._phrases: list[Sequence[TextObject]] = [()] * len(self.chars)

    def __enter__(self) -> Self:
        """Return the text page."""
        return self

    def __exit__(self, *_: object) -> None:
        """Close the text page."""
        c.FPDFText_ClosePage(self._handle)

    @property
    def objects(self) -> set[int]:
        """The addresses of the text objects that have characters, and of their copies."""
        return {*self.texts, *(copy.handle for copies in self.copies.values() for copy in copies)}

    def box(self, index: int) -> Rect | None:
        """The box around the ink of a character."""
        if not bindings.get_char_box(self.address, index, _LEFT, _RIGHT, _BOTTOM, _TOP):
            return None
        return _DOUBLES[0], _DOUBLES[1], _DOUBLES[2], _DOUBLES[3]

    def advance_box(self, index: int) -> Rect | None:
        """The box that its font gives a character: that of "1" is far wider than its ink."""
        if not bindings.get_advance_box(self.address, index, _FIRST_FLOAT):
            return None
        return _FLOATS[0], _FLOATS[3], _FLOATS[2], _FLOATS[1]  # PDFium gives the top before the bottom

    def origin(self, index: int) -> tuple[float, float] | None:
        """The point on the baseline at which a character starts."""
        if not bindings.get_char_origin(self.address, index, _LEFT, _BOTTOM):
            return None
        return _DOUBLES[0], _DOUBLES[1]

    def add_phrase(self, letters: Sequence[TextObject]) -> None:
        """Note that some letters, each of which is drawn on its own, are read as one run."""
        (_, _, first), (_, _, last) = letters[0], letters[-1]
        self._phrases[first : last + 1] = [letters] * (last + 1 - first)

    def is_in_phrase(self, index: int) -> bool:
        """Whether a character is drawn on its own, and is read as one run with its neighbours."""
        return bool(self._phrases[index])

    def objects_at(self, index: int) -> list[int]:
        """The text object that draws a character, or all those of its phrase."""
        return [handle for handle, _, _ in self._phrases[index]] or [bindings.character_owner(self.address, index)]

    def is_generated(self, index: int) -> bool:
        """Whether PDFium inserted the character for a gap."""
        return bool(bindings.is_generated(self.address, index))

    @cached_property
    def spaces_are_written(self) -> bool:
        """Whether the producer wrote most of the page's spaces as characters, as word processors do."""
        return 2 * bisect_left(self._generated_spaces, _SAMPLE) < self.chars.count(" ", 0, _SAMPLE)

    def has_generated_space(self, start: int, end: int) -> bool:
        """Whether PDFium inserted a space at these indices."""
        return bisect_left(self._generated_spaces, start) < bisect_left(self._generated_spaces, end)

    @cached_property
    def _generated_spaces(self) -> list[int]:
        spaces = list(map(re.Match.start, _SPACE.finditer(self.chars)))
        return list(compress(spaces, map(bindings.is_generated, repeat(self.address), spaces)))

    def has_written_space(self, start: int, end: int) -> bool:
        """Whether the producer wrote a space at these indices, which lie between two characters of a line."""
        if not 0 <= end - start <= _MAX_SPACES or end in self.after_space:
            return True
        for index in range(start, end):  # `any` takes twice as long
            if self.chars[index] != REMOVED and not bindings.is_generated(self.address, index):
                return True
        return False

    @cached_property
    def texts(self) -> dict[int, TextObject]:
        """The text objects that have characters, by address. Each has the space after it, if there is one."""
        chars = self.chars
        owners = list(map(bindings.character_owner, repeat(self.address), range(len(chars)), strict=False))
        changes = compress(range(1, len(owners)), map(ne, owners, owners[1:], strict=False))
        texts: dict[int, TextObject] = {}
        for start, end in pairwise([0, *changes, len(owners)] if owners else ()):
            if owner := owners[start]:  # generated characters between objects have none
                raw = chars[start : end + 1] if chars.startswith(" ", end) else chars[start:end]
                text = owner, raw, start
                if (earlier := texts.setdefault(owner, text)) is not text:  # right-to-left text can divide an object
                    texts[owner] = owner, earlier[1] + raw, earlier[2]
        return texts

    def _characters(self, count: int) -> str:
        # ctypes makes a type for each array size, so use few sizes.
        buffer = (ctypes.c_ushort * (1 << count.bit_length()))()
        written = c.FPDFText_GetText(self._handle, 0, count, buffer)
        if written == count + 1:
            text = ctypes.string_at(buffer, 2 * count).decode("utf-16-le", "replace")
            if len(text) == count:
                return text
        # Some characters are missing from PDFium's text, or take two code units: fetch them one by one.
        return "".join(chr(min(bindings.character(self.address, i), 0x10FFFF)) for i in range(count))


_CONTROLS = {0x02: "-", 0xFFFE: "-", 0x0D: None, 0x0A: " ", ord(REMOVED): None}


def clean(text: str) -> str:
    """Turn PDFium's characters into text: it gives U+0002 or U+FFFE for a line-end hyphen, and emoji as surrogates."""
    if text.isprintable():
        return text
    return join_surrogates(text).translate(_CONTROLS)
