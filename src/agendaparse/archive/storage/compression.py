"""Zstandard with a checksum.

Arrow cannot write the format's own checksum, so a CRC-32 follows the data in a *skippable frame*. Other readers, such
as `zstd -d` and earlier releases, ignore that frame.
"""

import struct
import zlib
from typing import Final

import pyarrow as pa

_CHECKSUM: Final = struct.Struct("<I")
_FRAME_HEADER: Final = struct.pack("<II", 0x184D2A50, _CHECKSUM.size)  # the magic number, and the content's length
_FRAME_BYTES: Final = len(_FRAME_HEADER) + _CHECKSUM.size


def compress(text: str) -> bytes:
    """Compress JSON, and add its checksum."""
    return with_checksum(pa.compress(text.encode(), codec="zstd", asbytes=True))


def decompress(data: bytes) -> bytes:
    """Read what `compress` wrote, in any release. Damaged data raises `ValueError` or `OSError`."""
    if data[-_FRAME_BYTES:].startswith(_FRAME_HEADER) and not has_valid_checksum(data):
        raise ValueError("the checksum does not match")
    with pa.CompressedInputStream(pa.BufferReader(data), "zstd") as stream:
        text: bytes = stream.read()
    return text


def with_checksum(data: bytes) -> bytes:
    """Add a checksum to compressed data."""
    return data + _checksum_frame(data)


def has_valid_checksum(data: bytes) -> bool:
    """Whether compressed data ends with its checksum. Results from before 0.18 have none."""
    return data.endswith(_checksum_frame(data[:-_FRAME_BYTES]))


def _checksum_frame(data: bytes) -> bytes:
    return _FRAME_HEADER + _CHECKSUM.pack(zlib.crc32(data))
