"""Check a file before pdfplumber opens it. It unfolds some values that PDFium leaves alone, without any limit.

It copies each repeated reference in the properties, the boxes of pages and the measures of fonts. It also lists every
code in the ranges of a font.
"""

import re
from collections.abc import Container, Iterator
from math import inf

from pikepdf import Array, Dictionary, Object, Pdf, Stream

from agendaparse import limits
from agendaparse.errors import TooLargeError
from agendaparse.readers.pdf.entries import as_int, as_list, entries, entry, fonts_of, inherited
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS
from agendaparse.readers.pdf.streams import StreamTooLargeError, decode
from agendaparse.readers.pdf.trees import ObjectWalk
from agendaparse.runtime.deadline import checkpoint
from agendaparse.runtime.interruptions import suppress_failures

_PAGE_KEYS = ("/Rotate", "/MediaBox", "/CropBox", "/TrimBox", "/BleedBox", "/ArtBox")
_RANGES = re.compile(rb"begin(?:bf|cid)range(.*?)(?:end(?:bf|cid)range|\Z)", re.DOTALL)
_RANGE = re.compile(rb"<([0-9a-fA-F]+)>\s*<([0-9a-fA-F]+)>\s*(?:<[^<>]*>|\[[^][]*\]|\d+)")  # <20> <7E> <0020>


class _ValueWalk(ObjectWalk):
    """Follows every entry of a dictionary."""

    def _children(self, node: Object) -> list[Object]:
        held = node if isinstance(node, Array) else entries(node).values()
        return [child for child in held if isinstance(child, Array | Dictionary)]


def check_for_pdfplumber(structure: Pdf, numbers: Container[int], called: str) -> None:
    """Check a file of which pdfplumber is to read some PDF pages (from 1). `called` names it.

    Raises:
        TooLargeError: A value would unfold to more than `MAX_TREE_NODES` entries.
    """
    with suppress_failures(*STRUCTURE_ERRORS):
        if any(size > limits.MAX_TREE_NODES for size in _sizes(structure, numbers)):
            raise TooLargeError(
                f"{called} has a font or property that pdfplumber would unfold to more than "
                f"{limits.MAX_TREE_NODES:,} entries.",
                remedy="Read it with the engine 'pdfium'.",
            )


def _sizes(structure: Pdf, numbers: Container[int]) -> Iterator[float]:
    walk = _ValueWalk()
    checked: set[tuple[int, int]] = set()
    yield walk.size(entry(structure.trailer, "/Info"))
    for number, page in enumerate(structure.pages, 1):
        checkpoint()
        yield from (walk.size(inherited(page.obj, key)) for key in _PAGE_KEYS)
        if number not in numbers:
            continue
        for font in fonts_of(page.obj):
            if not font.is_indirect or font.objgen not in checked:
                checked.add(font.objgen)
                yield from _sizes_of_font(font, walk)


def _sizes_of_font(font: Object, walk: _ValueWalk) -> Iterator[float]:
    for part in (font, *as_list(entry(font, "/DescendantFonts"))[:1]):
        widths = entry(part, "/W")
        yield from map(walk.size, (widths, entry(part, "/Widths"), entry(part, "/FontBBox")))
        yield walk.size(entry(entry(part, "/FontDescriptor"), "/FontBBox"))
        codes = [*as_list(widths), *as_list(entry(part, "/W2"))]
        yield max((abs(as_int(code) or 0) for code in codes), default=0)
        if isinstance(character_map := entry(part, "/ToUnicode"), Stream):
            yield _codes_in_ranges(character_map)


def _codes_in_ranges(character_map: Stream) -> float:
    try:
        blocks = _RANGES.findall(decode(character_map).data)
    except StreamTooLargeError:
        return inf
    return sum(max(int(last, 16) - int(first, 16), 0) for block in blocks for first, last in _RANGE.findall(block))
