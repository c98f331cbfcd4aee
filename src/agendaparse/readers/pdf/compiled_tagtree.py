"""Call `tagtree.c`, which walks the structure tree in one pass over the bytes of the file.

Nothing of the tree is fetched through qpdf, which would parse the hundreds of other objects in the same object stream.
"""

from __future__ import annotations

import ctypes
import mmap
import struct
from array import array
from collections.abc import Iterator, Sequence
from ctypes import byref, c_int64, c_void_p
from itertools import chain
from typing import NamedTuple

import pikepdf

from agendaparse.readers.source import Source

LEAF = -1
MAX_NAMES = 512
_NODE = struct.Struct("5i")
_ALT = struct.Struct("2P2q")


class _Text(ctypes.Structure):
    _fields_ = (("at", c_void_p), ("end", c_void_p))


class _Stream(ctypes.Structure):
    _fields_ = (("text", _Text), ("number", c_int64), ("first", c_int64))


class _Buffer(ctypes.Structure):
    _fields_ = (("data", c_void_p), ("size", ctypes.c_size_t))


class _Tree(ctypes.Structure):
    _fields_ = (
        ("nodes", _Buffer),
        ("alts", _Buffer),
        ("node_count", c_int64),
        ("alt_count", c_int64),
        ("name_count", c_int64),
        ("role_map", _Text),
        ("names", _Text * MAX_NAMES),
    )


class Stream(NamedTuple):
    """Bytes that hold objects: the file (number 0), or an object stream and the offset of its first object."""

    data: bytes | ctypes.Array[ctypes.c_char]
    number: int = 0
    first: int = 0


class FlatTree(NamedTuple):
    """A structure tree as a list of nodes in document order.

    Attributes:
        names: The structure types in PDF syntax, such as `b"/TD"`.
        role_map: The role map in PDF syntax; empty if there is none.
        nodes: `(parent, name, rowspan, colspan, alt)` for an element and `(parent, LEAF, page, mcid, -1)` for a leaf.
            `parent` counts elements from 1, `name` is an index in `names`, and `alt` is an index in `alts` or -1.
        alts: The value of each /Alt entry in PDF syntax, with the number and generation of its element.
    """

    names: list[bytes]
    role_map: bytes
    nodes: Iterator[tuple[int, ...]]
    alts: list[tuple[bytes, int, int]]


def read_flat_tree(pdf: pikepdf.Pdf, source: Source, library: ctypes.CDLL, max_elements: int) -> FlatTree | None:
    """Read the structure tree of an open file; None if it is written in a way that needs qpdf."""
    xref = [(*name, entry.obj_stream_number or 0, entry.offset or 0) for name, entry in pdf.get_xref_table().items()]
    streams = [Stream(_content(source))]
    for number in {stream for _, _, stream, _ in xref} - {0}:
        stream = pdf.get_object(number, 0)
        streams.append(Stream(stream.read_bytes(), number, int(stream.First)))
    return walk_tree(library, pdf.Root.unparse(), streams, xref, [page.obj.objgen for page in pdf.pages], max_elements)


def walk_tree(
    library: ctypes.CDLL,
    catalog: bytes,
    streams: Sequence[Stream],
    xref: Sequence[tuple[int, int, int, int]],
    pages: Sequence[tuple[int, int]],
    max_elements: int,
) -> FlatTree | None:
    """Run `read_tree` in C.

    Args:
        library: The C library.
        catalog: The document catalog or a reference to it, in PDF syntax.
        streams: The file and its object streams.
        xref: The number, generation, object stream (or 0) and file offset of each object, in order.
        pages: The number and generation of each page.
        max_elements: More elements than this are left to Python.
    """
    entries = array("q", list(chain.from_iterable(xref)))
    page_numbers = array("q", [number for name in pages for number in name])
    c_streams = (_Stream * len(streams))(*[_Stream(_text(data), number, first) for data, number, first in streams])
    tree = _Tree()
    try:
        if not library.read_tree(
            byref(_text(catalog)),
            *(c_streams, c_int64(len(streams))),
            *(c_void_p(entries.buffer_info()[0]), c_int64(len(xref))),
            *(c_void_p(page_numbers.buffer_info()[0]), c_int64(len(pages))),
            c_int64(max_elements),
            byref(tree),
        ):
            return None
        alts = _ALT.iter_unpack(ctypes.string_at(tree.alts.data, tree.alt_count * _ALT.size))
        return FlatTree(
            [_between(name.at, name.end) for name in tree.names[: tree.name_count]],
            _between(tree.role_map.at, tree.role_map.end),
            _NODE.iter_unpack(ctypes.string_at(tree.nodes.data, tree.node_count * _NODE.size)),
            [(_between(at, end), number, generation) for at, end, number, generation in alts],
        )
    finally:
        library.free_tree(byref(tree))


def _between(at: int | None, end: int) -> bytes:
    return ctypes.string_at(at, end - at) if at else b""


def _text(data: bytes | ctypes.Array[ctypes.c_char]) -> _Text:
    """Point at bytes, which the caller must keep alive."""
    start = ctypes.cast(ctypes.c_char_p(data), c_void_p).value if isinstance(data, bytes) else ctypes.addressof(data)
    return _Text(start, (start or 0) + len(data))


def _content(source: Source) -> bytes | ctypes.Array[ctypes.c_char]:
    """The bytes of the file, mapped into memory if it is on disk."""
    if source.path is None:
        return source.data or b""
    # The map is closed with its last reference. Closing it explicitly would raise BufferError after Ctrl-C, because
    # the traceback still holds a view of it.
    with source.stream() as stream:
        mapped = mmap.mmap(stream.fileno(), 0, access=mmap.ACCESS_COPY)
    return (ctypes.c_char * len(mapped)).from_buffer(mapped)
