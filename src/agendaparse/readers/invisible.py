"""What the readers of all formats share about text that nobody can see."""

from __future__ import annotations

from agendaparse.document import Box, Notice
from agendaparse.utils.plurals import plural

WHITE = 0xFFFFFF
MAX_BLACK_CHANNEL = 0x40  # of 255. Web pages print in #333333, and the black ink of CMYK is #231F20


def is_black(colour: int | None) -> bool:
    """Whether a colour is so dark that it cannot be read on black, nor black on it."""
    return colour is not None and max(colour >> 16, colour >> 8 & 0xFF, colour & 0xFF) <= MAX_BLACK_CHANNEL


def count_words(text: str) -> int:
    """The number of words that have a letter or digit."""
    return sum(any(map(str.isalnum, word)) for word in text.split())


def invisible_words(count: int, page: int | None = None, box: Box | None = None) -> Notice:
    """The notice for words that were left out. It does not quote them: they may have been redacted."""
    holder = "The file" if page is None else f"PDF page {page}"
    message = f"{holder} has {count} invisible or covered {plural('word', count)}, left out."
    return Notice("invisible-text-removed", message, page, box)
