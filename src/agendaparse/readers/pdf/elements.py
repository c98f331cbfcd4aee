"""The elements of the structure tree all at once, by `elements.c`."""

from __future__ import annotations

import ctypes
import mmap
from array import array
from collections.abc import Iterable
from typing import Any

import pikepdf
from pydantic_core import from_json

from agendaparse.readers.source import Source

Node = dict[str, Any]
"""A dictionary as qpdf writes it in JSON: "/P" is a name, "12 0 R" a reference, "u:text" a string."""

Place = tuple[int, int, int]
"""An object: its number, its generation, and where its text begins."""


def elements_of(pdf: pikepdf.Pdf, source: Source, library: ctypes.CDLL) -> dict[str, Node]:
    """Elements and their attributes by reference; those that are written in an unusual way are missing.

    Args:
        pdf: The open file.
        source: The same file.
        library: What `library.library` gives.
    """
    table = pdf.get_xref_table()
    alone = ((*name, entry.offset or 0) for name, entry in table.items() if entry.type == 1)
    if source.path is None:
        found = _elements_in(source.data, alone, True, library)
    else:
        # The map is closed with its last reference. Closing it here would raise BufferError after Ctrl-C,
        # because the traceback still holds a view of it.
        with source.stream() as stream:
            mapped = mmap.mmap(stream.fileno(), 0, access=mmap.ACCESS_COPY)
        found = _elements_in((ctypes.c_char * len(mapped)).from_buffer(mapped), alone, True, library)
    for number in {entry.obj_stream_number or 0 for entry in table.values() if entry.type == 2}:
        kept = pdf.get_object(number, 0)
        text, first = kept.read_bytes(), int(kept.First)
        numbers = [int(word) for word in text[:first].split()]
        places = (
            (name, 0, first + start)
            for name, start in zip(numbers[::2], numbers[1::2], strict=True)
            if table[name, 0].obj_stream_number == number  # else there is a newer one elsewhere
        )
        found |= _elements_in(text, places, False, library)
    return found


def _elements_in(text: Any, places: Iterable[Place], headed: bool, library: ctypes.CDLL) -> dict[str, Node]:
    """Those that begin at some places of a text; `headed` says whether "12 0 obj" stands before each."""
    flat = array("q", [number for place in places for number in place])
    at, length = ctypes.c_void_p(flat.buffer_info()[0]), ctypes.c_size_t()
    library.write_elements.restype = ctypes.c_void_p
    start = library.write_elements(text, ctypes.c_size_t(len(text)), at, len(flat) // 3, headed, ctypes.byref(length))
    found: dict[str, Node] = from_json(ctypes.string_at(start, length.value)) if start else {}
    return found
