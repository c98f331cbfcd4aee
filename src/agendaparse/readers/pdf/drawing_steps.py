"""Count the steps that PDFium would take to draw a page, and stop at the limit.

A form, pattern, glyph, mask or appearance is drawn anew for each use, and may use others. So a chain of 26 forms that
each draw the next twice is 2 kB in the file, and 67 million objects in PDFium. Here each is read once, and its steps
are added for each use. A step is a token or a character, and costs PDFium about a microsecond.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from decimal import Decimal
from math import hypot
from typing import Any, NamedTuple

from pikepdf import Dictionary, Integer, Name, Object, Real, Stream, String

from agendaparse import limits
from agendaparse.readers.pdf.entries import as_int, as_list, entries, entry, font_streams, inherited
from agendaparse.readers.pdf.instructions import name_of, tokens
from agendaparse.readers.pdf.streams import check_picture_size, check_size, decode, inflated_size
from agendaparse.readers.pdf.trees import ObjectWalk
from agendaparse.runtime.deadline import checkpoint

BYTES_PER_STEP = 64  # for the numbers and paths between the tokens
CHARACTER_STEPS = 3
OBJECT_STEPS = 10  # for a shape or a piece of text
PICTURE_STEPS = 10
USE_STEPS = 200  # to start on a form, pattern, mask or appearance
MASK_STEPS = 2000  # PDFium draws it and the masked object in bitmaps of their own
CELL_STEPS = 100  # to make and draw one cell of a field
PIXELS_PER_STEP = 1000
TILES_PER_STEP = 100
_PAGE_AREA = 595 * 842
_COMB = 1 << 24  # the flag of a field that has a cell for each character
_SQUIGGLE_PT = 2  # the width of each stroke of a wavy underline
_NUMBERS_PER_QUAD = 8

_NESTED_KEYS = (
    *("/Shading", "/ColorSpace", "/CS", "/Group", "/Alternate", "/Function", "/Functions", "/TR", "/TR2", "/SMask"),
    *("/Mask", "/OC", "/VE", "/Kids"),
)
"""The entries through which PDFium loads colours, functions, rules for layers and fields, again with every repeat."""

TYPED_ANNOTATIONS = ("/Widget", "/FreeText")
"""PDFium may make their appearance from their text."""

_FILLING = frozenset(b"f F f* B B* b b* BI".split())
_STROKING = frozenset(b"S s B B* b b*".split())
_SHOWING = frozenset(b"Tj TJ ' \"".split())
_PAINTING = _FILLING | _STROKING | _SHOWING
_PLAIN_FILL = frozenset(b"g rg k sc scn cs".split())
_PLAIN_STROKE = frozenset(b"G RG K SC SCN CS".split())
_KIND_NAMED_BY = {
    b"Do": "/XObject", b"Tf": "/Font", b"gs": "/ExtGState", b"scn": "/Pattern", b"SCN": "/Pattern", b"sh": "/Shading",
    b"cs": "/ColorSpace", b"CS": "/ColorSpace", b"BDC": "/Properties",
}  # fmt: skip


class TooManyStepsError(Exception):
    """A page passes `MAX_DRAWING_STEPS` or `MAX_DRAWING_DEPTH`."""


class ResourceWalk(ObjectWalk):
    """Follows what PDFium loads with a resource, and checks the size of its streams, such as colour profiles."""

    def __init__(self) -> None:
        """Start with nothing known."""
        super().__init__(*_NESTED_KEYS)

    def _children(self, node: Object) -> list[Object]:
        if isinstance(node, Stream):
            (check_picture_size if is_picture(node) else check_size)(node)
        return super()._children(node)


class _Brush(NamedTuple):
    """The steps that the graphics state adds to each fill, stroke and character, and (the last two) to each object."""

    fill: float = 0
    stroke: float = 0
    glyph: float = 0
    mask: float = 0
    layer: float = 0

    def steps(self, operator: bytes, characters: int) -> float:
        """The steps of the object that an operator paints."""
        steps = OBJECT_STEPS + self.mask + self.layer
        if operator in _SHOWING:
            return steps + characters * (CHARACTER_STEPS + self.glyph + self.fill + self.stroke)
        return steps + self.fill * (operator in _FILLING) + self.stroke * (operator in _STROKING)


@dataclass(eq=False)
class _Resources:
    """A dictionary of resources. A kind that it lacks is taken from `outer`."""

    dictionary: Object | None
    outer: _Resources | None = None
    _kinds: dict[str, dict[str, Any]] = field(default_factory=dict)

    def find(self, kind: str, name: bytes) -> Any:
        if kind not in self._kinds:
            named = entry(self.dictionary, kind)
            if self.outer and not isinstance(named, Dictionary | Stream):
                return self.outer.find(kind, name)
            self._kinds[kind] = entries(named)
        return self._kinds[kind].get(name_of(name))

    def of(self, drawing: Object) -> _Resources:
        """The resources of something that is drawn with these."""
        own = entry(drawing, "/Resources")
        return _Resources(own, self.outer or self) if isinstance(own, Dictionary | Stream) else self


class StepCounter:
    """Counts the pages of one file.

    Attributes:
        steps: Those of the last page.
        has_patterns: Whether that page paints with a pattern.
    """

    def __init__(self) -> None:
        """Start with nothing known."""
        self.steps: float = 0
        self.has_patterns = False
        self._open: list[tuple[int, int]] = []  # the drawings that are being read, from the outermost
        self._lookups = 0
        self._nested = ResourceWalk()
        self._on_any_page: dict[object, float] = {}  # the steps of drawings that use no resources
        self._on_this_page: dict[object, float] = {}
        self._checked_fonts: set[tuple[int, int]] = set()

    def count(self, page: Object, content: bytes, form: Object | None) -> None:
        """Count a page, with its decoded `content` and its annotations. `form` is the /AcroForm of its file.

        Raises:
            TooManyStepsError: It would draw too much.
            StreamTooLargeError: It uses a stream that is too large.
        """
        self.steps, self._open, self.has_patterns, self._on_this_page = 0, [], False, {}
        resources = _Resources(inherited(page, "/Resources"))
        self._read(content, resources, _Brush())
        self._load(entry(page, "/Group"))
        annotations = as_list(entry(page, "/Annots"))
        for annotation in annotations:
            self._load(annotation)
            self._add(stroke_steps(annotation))
            for appearance in appearances_of(annotation):
                self._use(appearance, resources, _Brush())
        if typed := [one for one in annotations if entry(one, "/Subtype") in TYPED_ANNOTATIONS]:
            fonts = entries(entry(entry(form, "/DR"), "/Font")).values()
            brush = _Brush(glyph=max((self._glyph(font, resources) for font in fonts), default=0))
            for annotation in typed:
                texts = inherited(annotation, "/V"), entry(annotation, "/Contents")
                self._add(brush.steps(b"Tj", sum(len(bytes(text)) for text in texts if isinstance(text, String))))

    def _add(self, steps: float) -> None:
        self.steps += steps
        if self.steps > limits.MAX_DRAWING_STEPS:
            raise TooManyStepsError

    def _read(self, content: bytes, resources: _Resources, brush: _Brush) -> None:
        """Add the steps of some instructions."""
        checkpoint()
        saved: list[_Brush] = []
        known: dict[tuple[bytes, bytes, _Brush], tuple[_Brush, float]] = {}
        name = b""
        characters = 0
        for token in tokens(content):
            steps: float = 1
            if token.lastgroup == "string":
                name = token["string"]
                characters += max(len(name) - 2, 0)
            elif token.lastgroup == "name":
                name = token["name"]
            elif token.lastgroup == "picture":  # PDFium inflates it whole to find its end
                steps += brush.steps(b"BI", 0)
                steps += inflated_size(memoryview(content)[token.start("picture") :]) / BYTES_PER_STEP
            elif token.lastgroup == "operator":
                operator = token["operator"]
                if operator in _PAINTING:
                    steps += brush.steps(operator, characters)
                elif (key := (operator, name, brush)) in known:
                    brush, steps = known[key]
                elif name and operator in _KIND_NAMED_BY:
                    before = self.steps
                    brush = self._apply(operator, name, resources, brush)
                    known[key] = brush, 1 + (self.steps - before if operator in (b"Do", b"sh") else 0)
                elif operator == b"q":
                    saved.append(brush)
                elif operator == b"Q" and saved:
                    brush = saved.pop()
                elif operator in _PLAIN_FILL and brush.fill:
                    brush = brush._replace(fill=0)
                elif operator in _PLAIN_STROKE and brush.stroke:
                    brush = brush._replace(stroke=0)
                name, characters = b"", 0
            self._add(steps + (token.end() - token.start()) / BYTES_PER_STEP)

    def _apply(self, operator: bytes, name: bytes, resources: _Resources, brush: _Brush) -> _Brush:
        """Add the steps of an instruction that names a resource, and return the brush after it."""
        self._lookups += 1
        resource = resources.find(_KIND_NAMED_BY[operator], name)
        if operator == b"Tf":
            return brush._replace(glyph=self._glyph(resource, resources))
        loading = self._load(resource)
        if operator == b"BDC":
            return brush._replace(layer=max(brush.layer, loading))  # its rule is applied to each object
        if operator == b"scn":
            return brush._replace(fill=self._pattern(resource, resources))
        if operator == b"SCN":
            return brush._replace(stroke=self._pattern(resource, resources))
        if operator == b"gs":
            return self._with_state(resource, resources, brush)
        if operator in (b"Do", b"sh"):
            self._add(brush.steps(operator, 0))
        if operator == b"Do" and is_picture(resource):
            self._add(picture_steps(resource) + brush.fill)
        elif operator == b"Do":
            self._use(resource, resources, brush._replace(mask=0, layer=0))
        return brush

    def _with_state(self, state: object, resources: _Resources, brush: _Brush) -> _Brush:
        """The brush with the font and the mask of a graphics state. PDFium looks that font up by its name."""
        for font in as_list(entry(state, "/Font"))[:1]:
            if isinstance(font, Name | String):
                brush = self._apply(b"Tf", font.unparse(), resources, brush)
        if (mask := entry(state, "/SMask")) is not None:
            steps = self._use(entry(mask, "/G"), resources, _Brush())
            brush = brush._replace(mask=steps and steps + MASK_STEPS)
        return brush

    def _load(self, resource: object) -> float:
        """Add the steps to load what is nested in a resource, and return them."""
        steps = self._nested.size(resource)
        self._add(steps)
        return steps

    def _use(self, drawing: object, resources: _Resources, brush: _Brush) -> float:
        """Add the steps of a form, a pattern's tile, a mask or an appearance, and return them."""
        if not isinstance(drawing, Stream):
            return 0
        self._add(USE_STEPS)
        return USE_STEPS + self._draw(drawing, resources, brush)

    def _draw(self, drawing: Stream, resources: _Resources, brush: _Brush) -> float:
        """Add the steps of a stream of instructions, and return them. PDFium cuts a loop off, and so does this."""
        anywhere = drawing.objgen, brush, len(self._open)
        here = anywhere, (resources.outer or resources) if "/Resources" in drawing else resources
        if steps := self._on_any_page.get(anywhere) or self._on_this_page.get(here):
            self._add(steps)
            return steps
        if len(self._open) >= limits.MAX_DRAWING_DEPTH:
            if drawing.objgen in self._open:
                return 0
            raise TooManyStepsError
        before, lookups = self.steps, self._lookups
        self._open.append(drawing.objgen)
        self._load(drawing)
        self._read(decode(drawing).data, resources.of(drawing), brush)
        self._open.pop()
        steps = self.steps - before
        if self._lookups == lookups:
            self._on_any_page[anywhere] = steps
        else:
            self._on_this_page[here] = steps
        return steps

    def _pattern(self, pattern: object, resources: _Resources) -> float:
        """The steps that a pattern adds to each use."""
        self.has_patterns |= pattern is not None
        if not isinstance(pattern, Stream):
            return 0
        overlapping, tiles = _tiling(pattern)
        return overlapping * self._use(pattern, resources, _Brush()) + tiles / TILES_PER_STEP

    def _glyph(self, font: object, resources: _Resources) -> float:
        """The steps that a font adds to each character: those of its largest glyph, if it draws them as Type 3 does."""
        if not isinstance(font, Dictionary | Stream):
            return 0
        if not font.is_indirect or font.objgen not in self._checked_fonts:
            for stream in font_streams(font):
                check_size(stream)
            self._checked_fonts.add(font.objgen)
        own = entry(font, "/Resources")
        inner = _Resources(own) if isinstance(own, Dictionary | Stream) else resources
        glyphs = entries(entry(font, "/CharProcs")).values()
        return max((self._draw(glyph, inner, _Brush()) for glyph in glyphs if isinstance(glyph, Stream)), default=0)


def is_picture(drawn: object) -> bool:
    """Whether an XObject is a picture, and not a form."""
    return bool(entry(drawn, "/Subtype") == "/Image")


def picture_steps(picture: Object) -> float:
    """The steps to draw a picture."""
    width, height = (as_int(entry(picture, key)) or 0 for key in ("/Width", "/Height"))
    pixels = abs(width * height)
    return PICTURE_STEPS + pixels // PIXELS_PER_STEP


def appearances_of(annotation: object) -> Iterator[Stream]:
    """The streams that may be drawn for an annotation: its appearance in each state, and the icon of a button."""
    normal = entry(entry(annotation, "/AP"), "/N")
    states = [normal] if isinstance(normal, Stream) else entries(normal).values()
    return (one for one in (*states, entry(entry(annotation, "/MK"), "/I")) if isinstance(one, Stream))


def stroke_steps(annotation: object) -> float:
    """The steps of the strokes that PDFium makes from an annotation's numbers: a field's cells, or a wavy underline.

    A wavy line is measured from the corner of the page, because PDFium never reaches the end of one that is far away.
    """
    subtype = entry(annotation, "/Subtype")
    if subtype == "/Widget" and any(int(flags) & _COMB for flags in _sizes(inherited(annotation, "/Ff"))):
        return CELL_STEPS * sum(_sizes(inherited(annotation, "/MaxLen")))
    if subtype == "/Squiggly":
        distances = _sizes(entry(annotation, "/QuadPoints"))
        lines = len(distances) // _NUMBERS_PER_QUAD
        return OBJECT_STEPS * lines * max(distances, default=0) / _SQUIGGLE_PT
    return 0


def _sizes(value: object) -> list[float]:
    """The numbers in an entry, without their signs."""
    return [abs(float(number)) for number in as_list(value) if isinstance(number, (int, Decimal, Integer, Real))]


def _tiling(pattern: Stream) -> tuple[float, float]:
    """How many tiles of a pattern overlap at one point, and how many PDFium places one by one to cover a page."""
    with suppress(TypeError, ValueError, ZeroDivisionError):
        left, bottom, right, top = map(float, as_list(entry(pattern, "/BBox")))
        width, height = abs(right - left), abs(top - bottom)
        x_step = abs(float(entry(pattern, "/XStep") or 0)) or width
        y_step = abs(float(entry(pattern, "/YStep") or 0)) or height
        if (left, bottom, right, top) != (0, 0, x_step, y_step):  # otherwise each tile has at least a pixel
            a, b, c, d, *_ = map(float, as_list(entry(pattern, "/Matrix")) or (1, 0, 0, 1))
            tile_area = x_step * hypot(a, b) * y_step * hypot(c, d)
            return max(width / x_step, 1) * max(height / y_step, 1), _PAGE_AREA / tile_area
    return 1, 0
