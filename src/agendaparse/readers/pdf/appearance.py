"""Find the style, direction and origin of text objects. A page has thousands of objects, but few appearances."""

import ctypes
from dataclasses import dataclass
from math import sqrt

import pypdfium2.raw as c

from agendaparse.document import Style
from agendaparse.readers.invisible import WHITE
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.bindings import Pointer
from agendaparse.readers.pdf.fonts import Widths, descriptive_name, is_bold, is_italic, plain_name
from agendaparse.readers.pdf.geometry import is_askew, is_slanted, rotation_of
from agendaparse.readers.pdf.matrix import Matrix, apply
from agendaparse.readers.pdf.objects import ObjectReader, Point

MAX_FONT_NAME_BYTES = 256

Settings = tuple[bytes, int, int, int]
"""All that decides how a text object looks in its container: numbers to compare, and its font, mode and fill."""

# PDFium writes a font size, a colour and a matrix here. The matrix ends with the origin.
_NUMBERS, (_SIZE, _RED, _GREEN, _BLUE, _ALPHA, _MATRIX, *_) = bindings.out_buffer("f", 11)
_X, _Y = 9, 10
_WITHOUT_ORIGIN = _NUMBERS[:_X]


def settings_of(text: Pointer) -> tuple[Settings, float, float]:
    """The settings of a text object, and the x and y at which it starts."""
    bindings.get_font_size(text, _SIZE)
    bindings.get_matrix(text, _MATRIX)
    has_fill = bindings.get_fill(text, _RED, _GREEN, _BLUE, _ALPHA)
    settings = _WITHOUT_ORIGIN.tobytes(), bindings.font_of(text), bindings.render_mode(text), has_fill
    return settings, _NUMBERS[_X], _NUMBERS[_Y]


@dataclass(slots=True)
class Appearance:
    """How text looks on the page.

    Attributes:
        style: Its font, size and colour.
        rotation: Its reading direction, as in a `Run`.
        askew: Whether it is set at an angle.
        is_unpainted: Whether it is drawn in invisible mode.
        em: Its size in points, not rounded.
        widths: Those of its font.
        stretch: Its horizontal scale divided by its vertical scale.
    """

    style: Style
    rotation: int
    askew: bool
    is_unpainted: bool
    em: float
    widths: Widths
    stretch: float


@dataclass(eq=False, slots=True)
class Font:
    """The name, weight and slope of a font."""

    name: str
    bold: bool
    italic: bool


class Styles:
    """The fonts and styles of a document. Equal ones are one object, so that they can be compared with `is`."""

    def __init__(self) -> None:
        """Start without any."""
        self._font_name = ctypes.create_string_buffer(MAX_FONT_NAME_BYTES)
        self._fonts: dict[str, Font] = {}
        self._styles: dict[Style, Style] = {}

    def intern(self, style: Style) -> Style:
        """Return the one object for equal styles."""
        return self._styles.setdefault(style, style)

    def font_at(self, address: int) -> Font:
        """The font at an address of PDFium."""
        size = bindings.get_font_name(address, ctypes.addressof(self._font_name), MAX_FONT_NAME_BYTES)
        raw = self._font_name.raw[: max(0, min(size, MAX_FONT_NAME_BYTES) - 1)]
        name = descriptive_name(plain_name(raw.decode("utf-8", "replace")), address)
        if name not in self._fonts:
            self._fonts[name] = Font(name, is_bold(name), is_italic(name))
        return self._fonts[name]


class Appearances:
    """The appearances of one page. `container` is the matrix of the page or form that holds an object."""

    def __init__(self, objects: ObjectReader, styles: Styles) -> None:
        """Start without any, because the address of a font may belong to another on the next page."""
        self._objects = objects
        self._styles = styles
        self._fonts: dict[int, tuple[Font, Widths]] = {}
        self._known: dict[tuple[Settings, Matrix], Appearance] = {}

    @property
    def widths(self) -> dict[str, Widths]:
        """The widths of each font that was used, by its name."""
        return {font.name: widths for font, widths in self._fonts.values()}

    def of(self, text: Pointer, container: Matrix) -> tuple[Appearance, Point]:
        """The appearance of a text object, and the point on the page at which it starts."""
        settings, x, y = settings_of(text)
        appearance = self._known.get((settings, container)) or self._add(text, settings, container)
        return appearance, apply(container, x, y)

    def in_bold(self, style: Style) -> Style:
        """The same style, but bold."""
        return self._styles.intern(style._replace(bold=True))

    def _add(self, text: Pointer, settings: Settings, container: Matrix) -> Appearance:
        _, address, mode, _ = settings
        if address not in self._fonts:
            self._fonts[address] = self._styles.font_at(address), Widths(address)
        font, widths = self._fonts[address]
        along_x, along_y, up_x, up_y, _, _ = self._objects.matrix(text, container)
        colour = self._objects.colour(bindings.get_fill, text)
        em = self._objects.font_size(text) * sqrt(up_x * up_x + up_y * up_y)
        rotation = rotation_of(along_x, along_y)
        style = Style(
            font.name,
            round(em, 2),
            font.bold or mode == c.FPDF_TEXTRENDERMODE_FILL_STROKE,
            font.italic or (rotation == 0 and is_slanted(up_x, up_y)),
            WHITE if colour is None or mode == c.FPDF_TEXTRENDERMODE_CLIP else colour,  # transparent counts as white
        )
        appearance = self._known[settings, container] = Appearance(
            self._styles.intern(style),
            rotation,
            is_askew(along_x, along_y),
            mode == c.FPDF_TEXTRENDERMODE_INVISIBLE,
            em,
            widths,
            abs(along_x / up_y) if up_y else 1.0,
        )
        return appearance
