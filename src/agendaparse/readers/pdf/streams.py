"""Decode the streams of a PDF within a limit on their size.

PDFium inflates streams of up to a gigabyte into memory, and silently stops at the point where a stream is damaged.
"""

import zlib
from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

import pikepdf
from pikepdf import Object

from agendaparse import limits
from agendaparse.readers.pdf.entries import as_int, as_list, entries, entry

MAX_RATIO = 1032  # the best that deflate can do
_CHUNK_BYTES = 1 << 12  # expands to at most 4 MB
_DEFLATE = ("/FlateDecode", "/Fl")
_SHRINKING = ("/ASCII85Decode", "/A85", "/ASCIIHexDecode", "/AHx")


class StreamTooLargeError(Exception):
    """Decoded data would pass `MAX_STREAM_BYTES`."""


class Content(NamedTuple):
    """The instructions of a page or form, as far as they can be decoded."""

    data: bytes
    is_damaged: bool


def page_content(page: Object) -> Content:
    """Decode and join the content streams of a page.

    Raises:
        StreamTooLargeError: Together they are too large. A page may list one stream many times.
    """
    parts: list[Content] = []
    size = 0
    for stream in as_list(entry(page, "/Contents")):
        if isinstance(stream, pikepdf.Stream):
            parts.append(decode(stream))
            size += len(parts[-1].data)
            if size > limits.MAX_STREAM_BYTES:
                raise StreamTooLargeError
    return Content(b" ".join(part.data for part in parts), any(part.is_damaged for part in parts))


def decode(stream: Object, filters: int | None = None) -> Content:
    """Undo the filters of a stream, or the first few. Like PDFium, it keeps the input of one that gives nothing.

    Raises:
        StreamTooLargeError: It is too large.
    """
    data = stream.read_raw_bytes()
    stored_bytes = len(data)
    is_damaged = False
    parameters = as_list(entry(stream, "/DecodeParms"))
    for position, name in enumerate(as_list(entry(stream, "/Filter"))[:filters]):
        own = parameters[position] if position < len(parameters) else None
        decoded = b""
        if name in _DEFLATE:
            decoded, is_cut = _inflate(data)
            is_damaged |= is_cut
        elif name not in _SHRINKING and len(data) > max(stored_bytes, limits.MAX_STREAM_BYTES // MAX_RATIO):
            raise StreamTooLargeError  # qpdf would expand it a second time, without a limit
        if name not in _DEFLATE or isinstance(own, pikepdf.Dictionary):
            decoded = _decode_with_qpdf(data, name, own) or decoded
        data = decoded or data
        if len(data) > limits.MAX_STREAM_BYTES:
            raise StreamTooLargeError
    return Content(data, is_damaged)


def check_size(stream: Object) -> None:
    """Decode no more of a stream than is needed to know that it is within the limit.

    Raises:
        StreamTooLargeError: It is not.
    """
    if entry(stream, "/Filter") != "/FlateDecode":
        decode(stream)
        return
    for size, left in _inflating(memoryview(stream.get_raw_stream_buffer())):
        if size + MAX_RATIO * (left + 1) <= limits.MAX_STREAM_BYTES:
            return


def check_picture_size(picture: Object) -> None:
    """Check all filters of a picture but the last, which PDFium undoes row by row. So a large scan passes.

    Raises:
        StreamTooLargeError: They give too much.
    """
    outer = as_list(entry(picture, "/Filter"))[:-1]
    if any(name not in _SHRINKING for name in outer):
        decode(picture, len(outer))


def inflated_size(data: memoryview) -> int:
    """The size of the deflated data at the start of some bytes; 0 if there is none.

    Raises:
        StreamTooLargeError: It is past the limit.
    """
    return max(size for size, _ in _inflating(data))


def _inflating(data: memoryview) -> Iterator[tuple[int, int]]:
    """Inflate data piece by piece. Yield the size so far and the number of bytes left, or raise at the limit."""
    inflater = zlib.decompressobj()
    size = 0
    with suppress(zlib.error):
        while size <= limits.MAX_STREAM_BYTES:
            yield size, len(data)
            if not data or inflater.eof:
                return
            size += len(inflater.decompress(data[:_CHUNK_BYTES]))
            data = data[_CHUNK_BYTES:]
        raise StreamTooLargeError


def _inflate(raw: bytes) -> Content:
    inflater = zlib.decompressobj()
    try:
        data = inflater.decompress(raw, limits.MAX_STREAM_BYTES + 1)
    except zlib.error:
        return Content(_inflate_until_damage(raw), True)
    if len(data) > limits.MAX_STREAM_BYTES:
        raise StreamTooLargeError
    return Content(data, False)  # a missing checksum is common and harmless


def _inflate_until_damage(raw: bytes) -> bytes:
    """What PDFium gets from damaged data. zlib returns nothing from a call that fails, so the last calls are short."""
    inflater = zlib.decompressobj()
    parts = []
    start = 0
    for step in (_CHUNK_BYTES, 1):
        with suppress(zlib.error):
            while start < len(raw):
                trial = inflater.copy()
                parts.append(trial.decompress(raw[start : start + step]))
                inflater, start = trial, start + step
    return b"".join(parts)


def _decode_with_qpdf(data: bytes, name: Object, parameters: Object | None) -> bytes:
    """Undo one filter. The result is empty if that fails."""
    with pikepdf.new() as scratch, suppress(pikepdf.PdfError, pikepdf.DataDecodingError, RuntimeError, ValueError):
        stream = scratch.make_stream(data, Filter=pikepdf.Name(str(name)))
        if numbers := {key: value for key, value in entries(parameters).items() if as_int(value) is not None}:
            stream.DecodeParms = numbers
        return bytes(stream.read_bytes(pikepdf.StreamDecodeLevel.specialized))
    return b""
