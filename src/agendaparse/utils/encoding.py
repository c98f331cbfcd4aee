"""Decode a text file, with ftfy."""

import re
from codecs import BOM_UTF8, BOM_UTF16_BE, BOM_UTF16_LE

# Any ASCII lines and the next other line, which is cut between two characters if it is very long.
_PIECE = re.compile(rb"[\0-\x7f]*+[^\n]{0,65536}+[\x80-\xbf]{0,3}+\n?")
_BLOCK = re.compile(r".{1,65536}[^\0-\x7f]{0,16}", re.DOTALL)  # ftfy can take quadratic time on a longer text


def as_saved(data: bytes) -> str:
    """The text of a file in UTF-8, Windows-1252, UTF-16 with its mark, or Mac Roman with its own line ends.

    ftfy is given a line at a time, so that a stray byte spoils no other line and a long file takes linear time.

    Raises:
        UnicodeDecodeError: It has the mark of UTF-16, but is something else.
    """
    import ftfy  # slow to import, and a PDF does not need it

    pieces = [data] if data.startswith((BOM_UTF16_LE, BOM_UTF16_BE)) else _PIECE.findall(data.removeprefix(BOM_UTF8))
    return "".join(ftfy.guess_bytes(piece)[0] for piece in pieces)


def without_mojibake(text: str) -> str:
    """Restore the characters that some program has decoded wrongly, such as the pound sign of "Â£250"."""
    import ftfy

    return "".join(map(ftfy.fix_encoding, _BLOCK.findall(text)))
