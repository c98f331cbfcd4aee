"""The weight, slope and widths of fonts.

Weight and slope come from the PostScript name, because PDFium reports a weight of 400 for many bold fonts.
"""

import ctypes
import struct
from functools import lru_cache

import pypdfium2.raw as c

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.pdf import bindings

_SUBSET = regex.compile(r"^[A-Z]{6}\+")
_TEX = r"^(?:cm|ec|sf)(?:ss|cs)?"  # TeX's fonts have short names: "CMBX12", "SFTI1000"
_BOLD = regex.compile(
    rf"""bold|black|heavy|demi          # Arial-BoldMT, FranklinGothic-Demi
    |(?<![a-z])(?:bd|blk)(?![a-z])      # Frutiger-Bd
    |[-,]b[id]?$                        # Verdana,B
    |{_TEX}bx?(?:ti|sl)?\d             # CMBX12""",
    regex.IGNORECASE | regex.VERBOSE,
)
_ITALIC = regex.compile(
    rf"""ital|obli|slanted              # Arial-ItalicMT, Helvetica-Oblique
    |(?<![a-z])it(?![a-z])              # MinionPro-It
    |[-,]b?i$                           # Verdana,BI
    |{_TEX}(?:bx)?(?:ti|sl|i)\d        # SFTI1000""",
    regex.IGNORECASE | regex.VERBOSE,
)
_NUMBERED = regex.compile(r"(?:CIDFont\+)?\p{Lu}{0,3}\d{0,3}")
_MAX_NAME_BYTES = 200
_MAC_STYLE_OFFSET = 44  # in a TrueType "head" table; its lowest bits mean bold and italic


class Widths(dict[str, float]):
    """The advance widths of a font's characters in ems, fetched from PDFium on first use."""

    _width = ctypes.c_float()
    _width_at = ctypes.byref(_width)
    _size = ctypes.c_float(1.0)

    def __init__(self, font: int) -> None:
        """Take PDFium's address of the font."""
        self._font = bindings.pointer(font)

    def __missing__(self, character: str) -> float:
        """Fetch a width."""
        self._width.value = 0.0
        bindings.get_glyph_width(self._font, ord(character), self._size, self._width_at)
        return self.setdefault(character, self._width.value)


@lru_cache(maxsize=256)  # every page asks again
def plain_name(name: str) -> str:
    """The PostScript name without its subset prefix: "ABCDEF+Arial-BoldMT" is "Arial-BoldMT"."""
    return _SUBSET.sub("", name)


def is_bold(name: str) -> bool:
    """Whether the name is that of a bold face."""
    return bool(_BOLD.search(name))


def is_italic(name: str) -> bool:
    """Whether the name is that of an italic or oblique face."""
    return bool(_ITALIC.search(name))


def descriptive_name(name: str, address: int) -> str:
    """Replace a name that is only a number ("CIDFont+F1") by the family and style in the font program ("Arial-Bold").

    `address` is that of the font in PDFium.
    """
    if not _is_numbered(name):
        return name
    font = ctypes.cast(address, c.FPDF_FONT)
    family = ctypes.create_string_buffer(_MAX_NAME_BYTES)
    c.FPDFFont_GetFamilyName(font, family, _MAX_NAME_BYTES)
    size = ctypes.c_size_t()
    c.FPDFFont_GetFontData(font, None, 0, size)
    program = (ctypes.c_uint8 * size.value)()
    c.FPDFFont_GetFontData(font, program, size.value, size)
    style = _mac_style(bytes(program))
    bold = "-Bold" if style & 1 else ""
    italic = "-Italic" if style & 2 else ""
    return f"{family.value.decode('utf-8', 'replace') or name}{bold}{italic}"


@lru_cache(maxsize=256)
def _is_numbered(name: str) -> bool:
    return _NUMBERED.fullmatch(name) is not None


def _mac_style(program: bytes) -> int:
    """The bold and italic bits of a TrueType font program; 0 for any other kind."""
    try:
        (count,) = struct.unpack_from(">H", program, 4)
        for entry in range(12, 12 + 16 * min(count, 64), 16):
            if program[entry : entry + 4] == b"head":
                (start,) = struct.unpack_from(">I", program, entry + 8)
                (style,) = struct.unpack_from(">H", program, start + _MAC_STYLE_OFFSET)
                return int(style)
    except struct.error:
        pass
    return 0
