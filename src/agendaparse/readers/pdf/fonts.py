"""What a PostScript font name says of weight and slope; PDFium's own weight is 400 for many bold fonts.

Some programs call all fonts "CIDFont+F1", "CIDFont+F2" …; then the font itself is asked.
"""

from __future__ import annotations

import ctypes
import struct

import pypdfium2.raw as c

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.pdf import native

_SUBSET = regex.compile(r"^[A-Z]{6}\+")
_TEX = r"^(?:cm|ec|sf)(?:ss|cs)?"  # faces of TeX have short names: "CMBX12", "SFTI1000"
_BOLD = regex.compile(
    rf"bold|black|heavy|demi|(?<![a-z])(?:bd|blk)(?![a-z])|(?:-|,)b(?:i|d)?$|{_TEX}bx?(?:ti|sl)?\d", regex.IGNORECASE
)
_ITALIC = regex.compile(
    rf"ital|obli|slanted|(?<![a-z])it(?![a-z])|(?:-|,)b?i$|{_TEX}(?:bx)?(?:ti|sl|i)\d", regex.IGNORECASE
)
_NUMBERED = regex.compile(r"(?:CIDFont\+)?\p{Lu}{0,3}\d{0,3}")
_LONGEST_NAME = 200
_LOOK = 44  # where a font's table "head" says whether it is bold and italic


class Widths(dict[str, float]):
    """Advance widths of a font's characters at size 1, asked for once each."""

    _width = ctypes.c_float()
    _width_at = ctypes.addressof(_width)

    def __init__(self, font: int) -> None:
        """Take PDFium's address of the font."""
        self.font = font

    def __missing__(self, character: str) -> float:
        """Fetch a width."""
        self._width.value = 0.0
        native.get_glyph_width(self.font, ord(character), 1.0, self._width_at)
        self[character] = self._width.value
        return self._width.value


def plain_name(name: str) -> str:
    """The PostScript name without its subset prefix: "ABCDEF+Arial-BoldMT" is "Arial-BoldMT"."""
    return _SUBSET.sub("", name)


def is_bold(name: str) -> bool:
    """Whether the name is that of a bold face."""
    return bool(_BOLD.search(name))


def is_italic(name: str) -> bool:
    """Whether the name is that of an italic or oblique face."""
    return bool(_ITALIC.search(name))


def own_name(name: str, address: int) -> str:
    """The name of a font; where it is a number, what the embedded font says of itself: "Arial-Bold".

    Args:
        name: Its plain name.
        address: Where PDFium keeps it.
    """
    if not _NUMBERED.fullmatch(name):
        return name
    font = ctypes.cast(address, c.FPDF_FONT)
    family = ctypes.create_string_buffer(_LONGEST_NAME)
    c.FPDFFont_GetFamilyName(font, family, _LONGEST_NAME)
    size = ctypes.c_size_t()
    c.FPDFFont_GetFontData(font, None, 0, size)
    program = (ctypes.c_uint8 * size.value)()
    c.FPDFFont_GetFontData(font, program, size.value, size)
    look = _look_in(bytes(program))
    return f"{family.value.decode('utf-8', 'replace') or name}{'-Bold' * (look & 1)}{'-Italic' * (look >> 1 & 1)}"


def _look_in(program: bytes) -> int:
    """The bits for bold and italic that a TrueType font holds; 0 where it is none."""
    try:
        (count,) = struct.unpack_from(">H", program, 4)
        for place in range(12, 12 + 16 * min(count, 64), 16):
            if program[place : place + 4] == b"head":
                (start,) = struct.unpack_from(">I", program, place + 8)
                (look,) = struct.unpack_from(">H", program, start + _LOOK)
                return int(look)
    except struct.error:
        pass
    return 0
