"""Zstandard with its checksum.

Versions 0.18 to 0.23 stored a CRC-32 after the data, in a *skippable frame*. Earlier ones stored no checksum.
"""

import struct
import zlib
from compression import zstd
from typing import Final

_OPTIONS: Final[dict[int, int]] = {
    zstd.CompressionParameter.compression_level: 1,
    zstd.CompressionParameter.checksum_flag: True,
}
_DESCRIPTOR_AT: Final = 4  # the byte after a frame's magic number
_CHECKSUM_FLAG: Final = 0b100
_CRC_FRAME: Final = struct.Struct("<8sI")
_CRC_HEADER: Final = struct.pack("<II", 0x184D2A50, 4)  # the magic number, and the length of the CRC


def compress(text: str) -> bytes:
    """Compress JSON, with a checksum."""
    return zstd.compress(text.encode(), options=_OPTIONS)


def decompress(data: bytes) -> bytes:
    """Read what `compress` wrote, in any release. Damaged data raises `ValueError`."""
    if _has_crc_frame(data):
        data, frame = data[: -_CRC_FRAME.size], data[-_CRC_FRAME.size :]
        if frame != _CRC_FRAME.pack(_CRC_HEADER, zlib.crc32(data)):
            raise ValueError("the checksum does not match")
    try:
        return zstd.decompress(data)
    except zstd.ZstdError as error:
        raise ValueError(str(error)) from error


def has_checksum(data: bytes) -> bool:
    """Whether `decompress`, which has accepted this data, had a checksum to verify."""
    return bool(data[_DESCRIPTOR_AT] & _CHECKSUM_FLAG) or _has_crc_frame(data)


def _has_crc_frame(data: bytes) -> bool:
    return data[-_CRC_FRAME.size :].startswith(_CRC_HEADER)
