"""Read the entries of a PDF's dictionaries. In a damaged file, any of them may be missing or of the wrong type."""

from collections.abc import Iterator
from typing import Any

from pikepdf import Array, Dictionary, Integer, Object, Stream

_MAX_ANCESTORS = 64


def entry(owner: object, key: str) -> Any:
    """An entry of a dictionary or stream, or None. For a missing one, pikepdf's `get` takes ten times as long."""
    return owner[key] if isinstance(owner, (Dictionary, Stream)) and key in owner else None


def entries(dictionary: object) -> dict[str, Any]:
    """All entries of a dictionary. PDFium takes a stream for its dictionary."""
    return dict(dictionary.items()) if isinstance(dictionary, (Dictionary, Stream)) else {}


def as_list(value: Any) -> list[Any]:
    """The items of an entry that may be one object or an array."""
    if value is None:
        return []
    return list(value) if isinstance(value, Array) else [value]


def as_int(value: Any) -> int | None:
    """A whole number, or None. It is no `int` if the calling program has chosen pikepdf's explicit conversion."""
    return int(value) if isinstance(value, (int, Integer)) else None


def inherited(node: object, key: str) -> Any:
    """An entry of a page or field, or of its nearest ancestor, or None."""
    for _ in range(_MAX_ANCESTORS):
        if (value := entry(node, key)) is not None or (node := entry(node, "/Parent")) is None:
            return value
    return None


def fonts_of(page: Object) -> Iterator[Object]:
    """The fonts of a page and of its form XObjects."""
    seen: set[tuple[int, int]] = set()
    waiting = [inherited(page, "/Resources")]
    while waiting:
        resources = waiting.pop()
        yield from (font for font in entries(entry(resources, "/Font")).values() if isinstance(font, Dictionary))
        for drawn in entries(entry(resources, "/XObject")).values():
            if isinstance(drawn, Stream) and drawn.objgen not in seen:
                seen.add(drawn.objgen)
                waiting.append(entry(drawn, "/Resources"))


def font_streams(font: Object) -> Iterator[Stream]:
    """The maps and the program of a font."""
    for part in (font, *as_list(entry(font, "/DescendantFonts"))[:1]):
        maps = (entry(part, key) for key in ("/ToUnicode", "/Encoding", "/CIDToGIDMap"))
        descriptor = entry(part, "/FontDescriptor")
        programs = (entry(descriptor, key) for key in ("/FontFile", "/FontFile2", "/FontFile3"))
        yield from (stream for stream in (*maps, *programs) if isinstance(stream, Stream))
