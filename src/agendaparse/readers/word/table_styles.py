"""Which parts of a table's style apply to a cell: its header row, its bands and so on."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.readers.word.markup import ON, W, attribute_of, child_value, children_of, is_on, parse_number

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

_OPTIONS = ("firstRow", "lastRow", "firstColumn", "lastColumn", "noHBand", "noVBand")  # as bits, from 0x0020 up
_USUAL_OPTIONS = frozenset({"firstRow", "firstColumn", "noVBand"})
_CORNERS = {
    "nwCell": ("firstRow", "firstCol"),
    "neCell": ("firstRow", "lastCol"),
    "swCell": ("lastRow", "firstCol"),
    "seCell": ("lastRow", "lastCol"),
}
_BANDS = ("band1Vert", "band2Vert", "band1Horz", "band2Horz")
_PRECEDENCE = (None, "wholeTable", *_BANDS, "firstCol", "lastCol", "firstRow", "lastRow", *_CORNERS)  # the last wins


class _Axis(NamedTuple):
    """The rows of a table or the cells of a row: how many lead and close it, and how many make a band."""

    length: int
    leading: int
    closing: int
    band: int

    def parts(self, index: int, bands: str, ends: str) -> list[str]:
        if index < self.leading:
            return [f"first{ends}"]
        band = [f"band{(index - self.leading) // self.band % 2 + 1}{bands}"] if self.band > 0 else []
        return [*band, f"last{ends}"] if index >= self.length - self.closing else band


def options_of(properties: Element | None) -> frozenset[str] | None:
    """The options of its style that a table has switched on; None if it does not say."""
    look = None if properties is None else properties.find(f"{W}tblLook")
    if look is None:
        return None
    mask = 0
    with suppress(ValueError):
        mask = int(attribute_of(look) or "0", 16)  # older files have only this
    return frozenset(name for bit, name in enumerate(_OPTIONS, 5) if attribute_of(look, name) in ON or mask >> bit & 1)


def style_shadings(table: Element, styles: Sequence[Element]) -> Iterator[tuple[Element, Element]]:
    """Each cell that a table's styles shade, with the `w:shd` element that wins."""
    shadings = {
        attribute_of(part, "type") if part is not style else None: shading
        for style in styles
        for part in (style, *style.iterfind(f"{W}tblStylePr"))
        for shading in part.iterfind(f"*/{W}shd")
    }
    options = options_of(table.find(f"{W}tblPr"))
    options = _USUAL_OPTIONS if options is None else options
    rows = [row for row in children_of(table) if row.tag == f"{W}tr"] if shadings else []
    heads = max(sum(is_on(row.find(f"{W}trPr/{W}tblHeader")) for row in rows), 1) if "firstRow" in options else 0
    down = _Axis(len(rows), heads, "lastRow" in options, 0 if "noHBand" in options else _band_size(styles, "Row"))
    band = 0 if "noVBand" in options else _band_size(styles, "Col")
    for y, row in enumerate(rows):
        cells = [cell for cell in children_of(row) if cell.tag == f"{W}tc"]
        across = _Axis(len(cells), "firstColumn" in options, "lastColumn" in options, band)
        for x, cell in enumerate(cells):
            parts = {None, "wholeTable", *down.parts(y, "Horz", "Row"), *across.parts(x, "Vert", "Col")}
            parts |= {corner for corner, sides in _CORNERS.items() if parts.issuperset(sides)}
            if applied := [shadings[part] for part in _PRECEDENCE if part in parts and part in shadings]:
                yield cell, applied[-1]


def _band_size(styles: Sequence[Element], direction: str) -> int:
    sizes = (
        parse_number(child_value(style.find(f"{W}tblPr"), f"tblStyle{direction}BandSize")) for style in styles[::-1]
    )
    return next(filter(None, sizes), 1)
