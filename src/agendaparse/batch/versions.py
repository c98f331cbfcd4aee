"""Compare the versions of the parser that an archive records for its files."""

import re

_ENGINES = ("ocr", "pictures")
_NUMBERS = re.compile(r"\d+")


def is_older(version: str | None, than: str) -> bool:
    """Return whether a stored result is outdated: its version is lower, or it is equal and lacks an engine of `than`.

    Args:
        version: The stored version; None for files that never reached a parser.
        than: The current version, with "+ocr" if it reads scans and "+pictures" if it reads pictures.
    """
    if version is None:
        return False
    before, after = version.split("+"), than.split("+")
    if version_numbers(before[0]) != version_numbers(after[0]):
        return version_numbers(before[0]) < version_numbers(after[0])
    return any(engine in after and engine not in before for engine in _ENGINES)


def has_ocr(version: str | None) -> bool:
    """Return whether a version stands for a run with OCR."""
    return "ocr" in (version or "").split("+")


def version_numbers(version: str) -> tuple[int, ...]:
    """Return a key that sorts parser versions."""
    return tuple(int(number) for number in _NUMBERS.findall(version))
