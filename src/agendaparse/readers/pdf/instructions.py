"""Split the content of a page or form into tokens, only as finely as is needed to count what it draws.

pikepdf's parser makes an object of every number, which takes seconds and hundreds of megabytes for a large map.
"""

import re
from collections.abc import Iterator

from pikepdf import Object

_SPACE = rb"\0\t\n\f\r\ \x80\xff"  # as PDFium has them
_REGULAR = rb"[^%s()<>\[\]{}/%%]" % _SPACE  # a character of a name or an operator
_PARTS = {b"space": _SPACE, b"regular": _REGULAR, b"text": rb"(?: [^\\()]++ | \\. )*+"}

# It matches at every position and never backtracks, so it takes linear time.
_TOKEN = re.compile(
    rb"""
    (?: [-+.0-9%(space)s\[\]mlvyh]++ | re | c(?!s) )*+                  # 10 20 m 30 20 l
    (?: <<
      | (?P<string> \( %(text)s \) | < [^>]*+ >? )                      # (Noted), <4E6F>
      | (?P<bracket> \( )                                               # of a string with more brackets
      | (?P<name> /%(regular)s*+ )                                      # /Fm1
      | (?P<operator> %(regular)s++ )                                   # Do, f*
        (?: (?<=BI) (?<!%(regular)sBI)                                  # an inline picture: its entries and data
            (?: << | <[\s\dA-Fa-f]*+> | [%(space)s\[\]>]++ | /%(regular)s*+
              | (?: [-+.0-9]++ | true | false ) (?!%(regular)s) )*+
            ID\s (?P<picture> .*? ) (?: \sEI(?!%(regular)s) | EI(?=\s[\s -~]{4}) | \Z )
        )?
      | %%[^\r\n]*+ | . | \Z
    )"""
    % _PARTS,
    re.VERBOSE | re.DOTALL,
)
_UP_TO_BRACKET = re.compile(rb"%(text)s (?: [()\\] | \Z )" % _PARTS, re.VERBOSE | re.DOTALL)
_WHOLE_STRING = re.compile(rb"(?P<string>.*)", re.DOTALL)
_PICTURE_END = re.compile(rb"EI(?!%s)" % _REGULAR)
_ASCII85_FILTER = re.compile(rb"/F(?:ilter)?[\s\[]*+/A(?:SCII)?85")
_ASCII85_DATA = re.compile(rb"[\s!-uz]++")
_ESCAPE = re.compile(rb"#([0-9A-Fa-f]{2})")
_NOT_HEXADECIMAL = re.compile(rb"[^0-9A-Fa-f]")


def tokens(content: bytes) -> Iterator[re.Match[bytes]]:
    """Yield the tokens that are no number or part of a path.

    `lastgroup` is "string", "name", "operator", "picture" (for a whole inline picture) or None.

    The data of an inline picture may contain `EI`, and only a decoder could tell which one ends it. So the content is
    also read from each of the others, until that reading meets an earlier one.
    """
    is_reached = bytearray(len(content) + 1)
    yield from _reading(content, 0, is_reached)
    if (first_picture := content.find(b"BI")) >= 0:
        for end in _PICTURE_END.finditer(content, first_picture):
            yield from _reading(content, end.end(), is_reached)


def name_of(token: bytes) -> str:
    """A name as pikepdf gives it among the keys of a dictionary. PDFium also takes a string for a name."""
    if token.startswith(b"<"):
        token = b"<%s>" % _NOT_HEXADECIMAL.sub(b"", token)
    if not token.startswith(b"/"):
        return "/" + bytes(Object.parse(token)).decode("utf-8", "surrogateescape")
    return _ESCAPE.sub(lambda match: bytes([int(match[1], 16)]), token).decode("utf-8", "surrogateescape")


def _reading(content: bytes, position: int, is_reached: bytearray) -> Iterator[re.Match[bytes]]:
    """Yield the tokens from a position, and mark the end of each instruction. Stop at one that is marked."""
    while not is_reached[position]:
        for token in _TOKEN.finditer(content, position):
            kind = token.lastgroup
            if kind == "bracket":
                break
            yield token
            if kind == "picture":
                _mark_ascii85(token, is_reached)
            if kind in ("operator", "picture"):
                if is_reached[token.end()]:
                    return
                is_reached[token.end()] = True
        else:
            return
        for part in _parts_of_string(content, token.end()):
            yield part
            position = part.end()
        yield next(_WHOLE_STRING.finditer(content, token.start("bracket"), position))


def _mark_ascii85(picture: re.Match[bytes], is_reached: bytearray) -> None:
    """Keep every reading out of a picture's data if that is in ASCII85. It has many an `EI`, but its end is certain."""
    content, start = picture.string, picture.start("picture")
    if _ASCII85_FILTER.search(content, picture.end("operator"), start) and (
        data := _ASCII85_DATA.match(content, start)
    ):
        is_reached[start : data.end()] = b"\1" * len(data[0])


def _parts_of_string(content: bytes, position: int) -> Iterator[re.Match[bytes]]:
    """Yield the text up to each bracket of a string that is open at a position. Each is a token, so that it counts."""
    depth = 1
    for part in _UP_TO_BRACKET.finditer(content, position):
        yield part
        depth += 1 if part[0].endswith(b"(") else -1
        if not depth:
            return
