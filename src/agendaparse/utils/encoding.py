"""Detect the encoding of a text file, which Windows programs may save as UTF-16 or with a byte order mark."""

BYTE_ORDER_MARKS = {b"\xef\xbb\xbf": "utf-8-sig", b"\xff\xfe": "utf-16", b"\xfe\xff": "utf-16"}
SAMPLE_BYTES = 2048


def detect_encoding(data: bytes) -> str:
    """The codec for some bytes. Without a byte order mark, UTF-16 is known by a 0 in every other byte of ASCII."""
    head = data[:SAMPLE_BYTES]
    if name := BYTE_ORDER_MARKS.get(head[:3]) or BYTE_ORDER_MARKS.get(head[:2]):
        return name
    for name, high in (("utf-16-le", head[1::2]), ("utf-16-be", head[::2])):
        if high and high.count(0) > 0.7 * len(high) and head.count(0) < 1.1 * high.count(0):
            return name
    return "utf-8"
