"""Detect the encoding of a text file."""

UNICODE = ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be")
WESTERN = (*UNICODE, "cp1252", "mac-roman")  # among all encodings, "£1,200" would be taken for "Ł1,200"


def detect_encoding(data: bytes, among: tuple[str, ...] = WESTERN) -> str:
    """The likeliest codec for some bytes, which may be truncated; UTF-8 if none fits."""
    import chardet  # slow to import, and a PDF does not need it

    found = chardet.detect(
        data, max_bytes=len(data) + 1, include_encodings=among, no_match_encoding=None, compat_names=False
    )
    return found["encoding"] or "utf-8"
