"""Split the content of a page or form into tokens, only as finely as is needed to count what it draws.

pikepdf's parser makes an object of every number, which takes seconds and hundreds of megabytes for a large map.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache

from pikepdf import Object

_REGULAR = rb"[^\s\0()<>\[\]{}/%]"  # a character of a name or an operator
_MAX_BRACKET_DEPTH = 16  # of round brackets inside a string
_ESCAPE = re.compile(rb"#([0-9A-Fa-f]{2})")


def tokens(content: bytes) -> Iterator[re.Match[bytes]]:
    """Yield the tokens that are no number or part of a path. `lastgroup` is "string", "name", "operator" or None."""
    return _token_pattern().finditer(content)


def name_of(token: bytes) -> str:
    """A name as pikepdf gives it among the keys of a dictionary. PDFium also takes a string for a name."""
    if not token.startswith(b"/"):
        return "/" + bytes(Object.parse(token)).decode("utf-8", "surrogateescape")
    return _ESCAPE.sub(lambda match: bytes([int(match[1], 16)]), token).decode("utf-8", "surrogateescape")


@cache
def _token_pattern() -> re.Pattern[bytes]:
    """It matches at every position and never backtracks, so it takes linear time."""
    string = rb"\( (?: [^\\)]++ | \\. )*+ \)?"
    for _ in range(_MAX_BRACKET_DEPTH):
        string = rb"\( (?: [^\\()]++ | \\. | %s )*+ \)?" % string
    return re.compile(
        rb"""
        (?: [-+.0-9 \t\r\n\f\0\[\]mlvyh]++ | re | c(?!s) )*+                    # 10 20 m 30 20 l
        (?: (?P<string> %(string)s | <[\s\dA-Fa-f]*+> )                         # (Noted), <4E6F>
          | (?P<name> /%(regular)s*+ )                                          # /Fm1
          | ID\s .*? (?: \sEI(?!%(regular)s) | EI(?=\s[\s -~]{4}) | \Z )        # the data of an inline picture
          | (?P<operator> %(regular)s++ )                                       # Do, f*
          | %%[^\r\n]*+ | << | . | \Z
        )"""
        % {b"regular": _REGULAR, b"string": string},
        re.VERBOSE | re.DOTALL,
    )
