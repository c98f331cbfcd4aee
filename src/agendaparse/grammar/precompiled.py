"""Patterns compiled when the package is built, as `.pyc` files are for modules.

Compiling the patterns that a short paper needs takes longer than parsing it. The build (`build_patterns`)
therefore stores the program that `regex` makes of each one in `patterns.bin`. The file holds only strings, numbers and
bytes, and parsing never writes it. If it is missing, damaged or from another version of `regex`, patterns are compiled
on first use, with the same results.
"""

import copyreg
import marshal
import sys
import zlib
from collections.abc import Callable, Iterable
from functools import cache
from hashlib import blake2b
from importlib import metadata
from pathlib import Path
from typing import Any, cast

import regex

from agendaparse.runtime.interruptions import reraise_interruption

PATH = Path(__file__).with_name("patterns.bin")
PatternKey = tuple[str, int]
"""The text of a pattern and its flags."""

_CHECKSUM_BYTES = 4
_DIGEST_BYTES = 16
_FILE_FORMAT = 3
_MARSHAL_FORMAT = 4  # every supported Python reads it, so a wheel that one of them built starts quickly on all


def compile_pattern(key: PatternKey) -> regex.Pattern[str]:
    """Load a pattern's stored program, or compile the pattern if there is none."""
    program = _stored_programs().get(_digest(key))
    if program is None:
        return regex.compile(*key)
    return _constructor()(*marshal.loads(zlib.decompress(program)))


def is_in_use() -> bool:
    """Whether the stored programs exist and suit the installed `regex`."""
    return bool(_stored_programs())


def write(keys: Iterable[PatternKey], path: Path) -> None:
    """Store the programs of these patterns. Only those that are not stored yet are compiled."""
    programs = {_digest(key): _compressed_program(key) for key in sorted(keys)}
    data = marshal.dumps(programs, _MARSHAL_FORMAT)
    path.write_bytes(_checksum(data) + data)


def _compressed_program(key: PatternKey) -> bytes:
    _, arguments = _reduce(compile_pattern(key))
    return zlib.compress(marshal.dumps(arguments, _MARSHAL_FORMAT))


def _digest(key: PatternKey) -> bytes:
    """A short key for a pattern, so that its text is not in memory twice."""
    text, flags = key
    return blake2b(f"{flags} {text}".encode(errors="surrogatepass"), digest_size=_DIGEST_BYTES).digest()


@cache
def _stored_programs() -> dict[bytes, bytes]:
    """The programs, by digest and still compressed, because a paper needs less than half of them."""
    try:
        stored = PATH.read_bytes()
    except OSError as error:
        reraise_interruption(error)
        return {}
    checksum, data = stored[:_CHECKSUM_BYTES], stored[_CHECKSUM_BYTES:]
    programs: dict[bytes, bytes] = marshal.loads(data) if checksum == _checksum(data) else {}
    return programs


def _checksum(data: bytes) -> bytes:
    """Cover the data and the versions it depends on: a program is only valid for the engine that made it."""
    versions = f"{_FILE_FORMAT} {_regex_version()} {sys.byteorder}".encode()
    return zlib.crc32(data, zlib.crc32(versions)).to_bytes(_CHECKSUM_BYTES)


def _regex_version() -> str:
    """The distribution's version. The module's may be out of date: in release 2026.12.25 it is 2026.12.23."""
    try:
        return metadata.version("regex")
    except metadata.PackageNotFoundError:  # a bundled application may have no metadata
        return f"module {regex.__version__}"


@cache
def _constructor() -> Callable[..., regex.Pattern[str]]:
    return _reduce(regex.compile(""))[0]


def _reduce(pattern: regex.Pattern[str]) -> tuple[Callable[..., regex.Pattern[str]], tuple[Any, ...]]:
    """The constructor and arguments that `regex` registers for copying a pattern."""
    return cast("Any", copyreg.dispatch_table[type(pattern)](pattern))  # type: ignore[no-any-return]
