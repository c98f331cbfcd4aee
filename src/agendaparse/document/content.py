"""What is drawn on a page: runs of text, shapes, images and links."""

from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from agendaparse.document.geometry import Box

ASCENT = 0.76  # font sizes from the baseline to the top of a run's box, as in Helvetica
DESCENT = 0.22  # and to its bottom


class Style(NamedTuple):
    """The font and colour of a run. Equal styles are one shared object.

    `font` is the PostScript name without its subset prefix, `size` the effective size in points, `colour` 0xRRGGBB.
    `fill` is the shading that a web page or a Word file gives it, or None.
    """

    font: str
    size: float
    bold: bool
    italic: bool
    colour: int
    fill: int | None = None


class SourceLine(NamedTuple):
    """The part of a run or block that is from one line of a text file.

    Attributes:
        number: The number of the line, from 1.
        text: The words from that line.
        block: The number of the block, if `inspection/blocks/tracing.py` gave it one.
        form_feeds: How many the file has before it. A line with a form feed in it is on two pages.
    """

    number: int
    text: str
    block: int = 0
    form_feeds: int = 0


@dataclass(slots=True)
class Run:
    """Consecutive characters in one style and direction.

    Attributes:
        text: Unicode text. A space at either end is kept, because it separates the run from its neighbour.
        box: Bounding box, from ascent to descent.
        baseline: Distance of the baseline from the top of the page (from the left for text rotated by 90 or 270).
        style: Font, size, weight, slope and colour.
        rotation: Reading direction in degrees clockwise: 0, 90, 180 or 270, from the text matrix.
        mcid: The marked-content id that links the run to the structure tree, or None.
        in_xobject: Whether a form XObject draws it, as with the stamps of publishing systems.
        struck: Whether a line is drawn through it.
        underlined: Whether a line is drawn under it.
        superscript: Whether it is a superscript.
        askew: Whether it is set at an angle, like a watermark or the header of a narrow column.
        link: The target of its hyperlink, once layout has matched links to runs.
        hidden: Whether it is drawn in invisible mode or clipped away, like the OCR layer of a scan.
        starts_column: Whether it is known to start a column, however narrow the gap before it.
        source_lines: The lines of a text file that it was read from.
        typed_spaces: How many spaces were typed before it to reach a column, if the PDF reader counted them.
        from_picture: Whether OCR read it in a pasted picture.
    """

    text: str
    box: Box
    baseline: float
    style: Style
    rotation: int = 0
    mcid: int | None = None
    in_xobject: bool = False
    struck: bool = False
    underlined: bool = False
    superscript: bool = False
    askew: bool = False
    hidden: bool = False
    link: str | None = None
    starts_column: bool = False
    source_lines: tuple[SourceLine, ...] = ()
    typed_spaces: int = 0
    from_picture: bool = False


@dataclass(slots=True)
class Shape:
    """A drawn path.

    `kind` is `rule` for a thin straight line or bar, `area` for a filled rectangle, `frame` for an unfilled one and
    `drawing` for anything else (icons, arrows, charts), small raster images among them. `fill` and `stroke` are
    0xRRGGBB or None. `points` are its corners, for drawings small enough to be an icon; `alt` is the alternative text
    the structure tree gives these.
    """

    kind: Literal["rule", "area", "frame", "drawing"]
    box: Box
    fill: int | None = None
    stroke: int | None = None
    points: tuple[tuple[float, float], ...] = ()
    mcid: int | None = None
    alt: str | None = None


@dataclass(slots=True)
class Image:
    """A raster image, with its alternative text if the structure tree has one.

    For an icon-sized image, `colour` is its main colour unless that is black or grey, and `outline` is the outline of
    its foreground, in points on the page.
    """

    box: Box
    alt: str | None = None
    mcid: int | None = None
    colour: int | None = None
    outline: tuple[tuple[float, float], ...] = ()
    source_lines: tuple[SourceLine, ...] = field(default=(), compare=False, repr=False)


@dataclass(slots=True)
class Link:
    """A hyperlink: its clickable area and its target (`uri`, or a PDF page of this document)."""

    box: Box
    uri: str | None = None
    page: int | None = field(default=None)
