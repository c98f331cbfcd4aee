"""Call `tagtree.c`, which walks the structure tree in one pass over the bytes of the file."""

from __future__ import annotations

import ctypes
import mmap
import struct
from array import array
from collections.abc import Iterator, Sequence
from ctypes import byref, c_int64, c_void_p
from itertools import chain
from operator import add
from typing import NamedTuple

import pikepdf

from agendaparse.readers.source import Source

LEAF = -1
MAX_NAMES = 512
_NODE = struct.Struct("5i")


class _Text(ctypes.Structure):
    _fields_ = (("at", c_void_p), ("end", c_void_p))


class _Stream(ctypes.Structure):
    _fields_ = (("text", _Text), ("number", c_int64), ("first", c_int64))


class _Tree(ctypes.Structure):
    _fields_ = (
        ("nodes", c_void_p),
        ("capacity", ctypes.c_size_t),
        ("node_count", c_int64),
        ("name_count", c_int64),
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
        nodes: `(parent, name, rowspan, colspan, with_alt)` for an element and `(parent, LEAF, page, mcid, -1)` for a
            leaf. `parent` counts elements from 1, and `name` is an index in `names`.
        objects: The numbers and generations that `with_alt` indexes. It is -1 if there is no alternative text.
    """

    names: list[bytes]
    nodes: Iterator[tuple[int, ...]]
    objects: list[tuple[int, int]]


def read_flat_tree(pdf: pikepdf.Pdf, source: Source, library: ctypes.CDLL, max_elements: int) -> FlatTree | None:
    """Read the structure tree of an open file; None if it is written in a way that needs qpdf."""
    table = {name: (entry.obj_stream_number or 0, entry.offset or 0) for name, entry in pdf.get_xref_table().items()}
    streams = [Stream(_content(source))]
    for number in {stream for stream, _ in table.values()} - {0}:
        stream = pdf.get_object(number, 0)
        streams.append(Stream(stream.read_bytes(), number, int(stream.First)))
    root = pdf.Root.StructTreeRoot.unparse(resolved=True)
    return walk_tree(library, root, streams, table, [page.obj.objgen for page in pdf.pages], max_elements)


def walk_tree(
    library: ctypes.CDLL,
    root: bytes,
    streams: Sequence[Stream],
    xref: dict[tuple[int, int], tuple[int, int]],
    pages: Sequence[tuple[int, int]],
    max_elements: int,
) -> FlatTree | None:
    """Run `read_tree` in C.

    Args:
        library: The C library.
        root: The dictionary at the root of the tree, in PDF syntax.
        streams: The file and its object streams.
        xref: For the number and generation of each object, in order, its object stream (or 0) and its file offset.
        pages: The number and generation of each page.
        max_elements: More elements than this are left to Python.
    """
    objects = list(xref)
    entries = array("q", list(chain.from_iterable(map(add, xref, xref.values()))))
    page_numbers = array("q", [number for name in pages for number in name])
    c_streams = (_Stream * len(streams))(*[_Stream(_text(data), number, first) for data, number, first in streams])
    tree = _Tree()
    try:
        if not library.read_tree(
            byref(_text(root)),
            *(c_streams, c_int64(len(streams))),
            *(c_void_p(entries.buffer_info()[0]), c_int64(len(objects))),
            *(c_void_p(page_numbers.buffer_info()[0]), c_int64(len(pages))),
            c_int64(max_elements),
            byref(tree),
        ):
            return None
        names = [ctypes.string_at(name.at, name.end - name.at) for name in tree.names[: tree.name_count]]
        nodes = ctypes.string_at(tree.nodes, tree.node_count * _NODE.size) if tree.node_count else b""
        return FlatTree(names, _NODE.iter_unpack(nodes), objects)
    finally:
        library.free_tree(byref(tree))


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
