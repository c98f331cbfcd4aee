"""What a page would cost to read, looked at before PDFium reads it.

PDFium inflates streams of up to a gigabyte into memory without asking, and reads damaged ones as far as they
go without a word. So content is inflated here first, piece by piece, counted and thrown away; all else that
PDFium inflates with a page (form XObjects, fonts) only where it is long enough to be a bomb at all.
"""

from __future__ import annotations

import zlib
from collections.abc import Iterable, Iterator
from collections.abc import Set as AbstractSet
from itertools import chain

import pikepdf

from agendaparse.limits import MAX_STREAM_BYTES

_MAX_RATIO = 1032  # deflate cannot do better, so a shorter stream needs no look
_SUSPECT = MAX_STREAM_BYTES // _MAX_RATIO
_CHUNK = 1 << 20
_MAX_STREAMS = 5_000  # of one page's resources
_MAX_DEPTH = 12

STRUCTURE_ERRORS = (
    pikepdf.PdfError,
    pikepdf.DataDecodingError,
    pikepdf.DeletedObjectError,
    pikepdf.ForeignObjectError,
    ArithmeticError,
    AttributeError,
    LookupError,
    OSError,
    RuntimeError,
    TypeError,
    ValueError,
)
"""What pikepdf raises on files that are not as the standard wants them."""


Name = tuple[int, int]
"""Number and generation of an object, (0, 0) for one that stands in another."""


class Guard:
    """Checks the pages of one file; remembers streams that pages share."""

    def __init__(self, pdf: pikepdf.Pdf) -> None:
        """Keep the open file; the caller closes it."""
        self._pages = pdf.pages
        self._known: dict[tuple[int, int], str | None] = {}
        self._harmless: set[Name] = set()  # fonts and forms that pages share

    def __call__(self, index: int) -> tuple[str | None, bool]:
        """Look at the page at `index` (from 0).

        Returns:
            What is wrong with it in a sentence, or None; and whether it must not be opened for that.
        """
        try:
            page = self._pages[index].obj
            damage: str | None = None
            for stream in _contents(page):
                problem = self._inflate(stream)
                if problem is BOMB:
                    return BOMB, True
                damage = damage or problem
            fresh: set[Name] = set()
            for forms, fonts in _resources(page, self._harmless, fresh):
                for held in (*forms, *chain.from_iterable(map(_parts, fonts))):
                    if self._length(held) >= _SUSPECT and self._inflate(held) is BOMB:
                        return BOMB, True
            self._harmless |= fresh - {(0, 0)}  # what all objects without a number have
            return damage, False
        except STRUCTURE_ERRORS:
            return None, False  # qpdf does not understand the page; PDFium may

    @staticmethod
    def _length(stream: pikepdf.Object) -> int:
        length = stream.get("/Length")
        return length if isinstance(length, int) else _SUSPECT

    def _inflate(self, stream: pikepdf.Object) -> str | None:
        """Inflate a stream and say what is wrong with it."""
        key = stream.objgen
        if key not in self._known:
            filters = stream.get("/Filter")
            names = [str(name) for name in filters] if isinstance(filters, pikepdf.Array) else [str(filters)]
            flat = names[0] in ("/FlateDecode", "/Fl")
            self._known[key] = _trouble(stream.get_raw_stream_buffer(), len(names)) if flat else None
        return self._known[key]


BOMB = f"A stream of the page holds more than {MAX_STREAM_BYTES >> 20} MB; the page was not opened."
_DAMAGED = "The content of the page is damaged; part of it is missing."


def _trouble(raw: pikepdf.Buffer, layers: int) -> str | None:
    """What is wrong with deflated bytes; `layers` is the number of filters, deflate the first of them."""
    inflater = zlib.decompressobj()
    data: bytes = memoryview(raw).tobytes()
    size = 0
    # Filters may be chained: what comes out of the first may be blown up again.
    limit = MAX_STREAM_BYTES if layers == 1 else MAX_STREAM_BYTES // 16
    try:
        while data and not inflater.eof:
            size += len(inflater.decompress(data, _CHUNK))
            if size > limit:
                return BOMB
            data = inflater.unconsumed_tail
    except zlib.error:
        return _DAMAGED
    # A missing checksum alone is common and harmless: only a stream that breaks off early has lost something.
    return None if inflater.eof or inflater.flush() == b"" else _DAMAGED


def _contents(page: pikepdf.Object) -> Iterator[pikepdf.Stream]:
    contents = page.get("/Contents")
    for stream in contents if isinstance(contents, pikepdf.Array) else [contents]:
        if isinstance(stream, pikepdf.Stream):
            yield stream


def _resources(
    page: pikepdf.Object, known: AbstractSet[Name], seen: set[Name]
) -> Iterator[tuple[list[pikepdf.Object], list[pikepdf.Object]]]:
    """The forms and the fonts that a page refers to, then those that each form does.

    Args:
        page: The page.
        known: Fonts and forms that need no look.
        seen: Those that were looked at; added to.
    """

    def fresh(things: Iterable[pikepdf.Object]) -> Iterator[pikepdf.Object]:
        for thing in things:
            if thing.objgen not in known and (thing.objgen not in seen or not thing.is_indirect):
                seen.add(thing.objgen)
                yield thing

    stack: list[tuple[pikepdf.Object | None, int]] = [(_inherited(page, "/Resources"), 0)]
    while stack and len(seen) < _MAX_STREAMS:
        resources, depth = stack.pop()
        if isinstance(resources, pikepdf.Dictionary) and depth <= _MAX_DEPTH:
            drawn = (thing for thing in _values(resources.get("/XObject")) if isinstance(thing, pikepdf.Stream))
            forms = list(fresh(thing for thing in drawn if thing.get("/Subtype") == "/Form"))
            fonts = _values(resources.get("/Font"))
            yield forms, list(fresh(font for font in fonts if isinstance(font, pikepdf.Dictionary)))
            stack += ((form.get("/Resources"), depth + 1) for form in forms)


def _parts(font: pikepdf.Object) -> Iterator[pikepdf.Stream]:
    """The character map and the letters of a font."""
    descendants = font.get("/DescendantFonts")
    inner = descendants[0] if isinstance(descendants, pikepdf.Array) and len(descendants) else font
    descriptor = inner.get("/FontDescriptor", pikepdf.Dictionary())
    for part in (font.get("/ToUnicode"), *(descriptor.get(f"/FontFile{n}") for n in ("", "2", "3"))):
        if isinstance(part, pikepdf.Stream):
            yield part


def fonts_of(page: pikepdf.Object) -> Iterator[pikepdf.Object]:
    """The fonts a page and its forms refer to."""
    return chain.from_iterable(fonts for _, fonts in _resources(page, frozenset(), set()))


def _values(dictionary: pikepdf.Object | None) -> list[pikepdf.Object]:
    return [value for _, value in dictionary.items()] if isinstance(dictionary, pikepdf.Dictionary) else []


def _inherited(page: pikepdf.Object, key: str) -> pikepdf.Object | None:
    node: pikepdf.Object | None = page
    for _ in range(_MAX_DEPTH):
        if not isinstance(node, pikepdf.Dictionary):
            return None
        if key in node:
            return node.get(key)
        node = node.get("/Parent")
    return None
