"""What the readers of all formats share about text that nobody can see."""

from collections.abc import Iterable, Sequence
from functools import lru_cache

from agendaparse.document import Box, Document, Notice
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.status import is_status
from agendaparse.utils.plurals import plural

WHITE = 0xFFFFFF
UNKNOWN = -1  # the colour of a pattern or a picture, or one that the file does not settle
MAX_BLACK_CHANNEL = 0x40  # of 255. Web pages print in #333333, and the black ink of CMYK is #231F20
SAME_COLOUR = 8  # of 255: the largest difference in a channel that a reader does not notice
MAX_SPECK_PT = 1.0  # type of this size prints as a faint line
MAX_GRADE_CHARS = 2  # of a score or code in a coloured cell

_DESCRIPTIONS = ("Title", "Subject", "Keywords", "Author")
_TELLING_WORD = regex.compile(r"[^\W_]{3,}+")


def is_black(colour: int) -> bool:
    """Whether a colour is so dark that it cannot be read on black, nor black on it."""
    return max(colour >> 16, colour >> 8 & 0xFF, colour & 0xFF) <= MAX_BLACK_CHANNEL


def has_hue(colour: int) -> bool:
    """Whether a colour is neither black, grey nor white."""
    return colour % 0x010101 != 0 and not is_black(colour)


@lru_cache(maxsize=1024)
def is_same_colour(colour: int, other: int) -> bool:
    """Whether text in one colour cannot be read on the other."""
    steps = (abs((colour >> shift & 0xFF) - (other >> shift & 0xFF)) for shift in (0, 8, 16))
    return UNKNOWN not in (colour, other) and (max(steps) <= SAME_COLOUR or (is_black(colour) and is_black(other)))


def blends_in(text: str, colour: int, fill: int) -> bool:
    """Whether text is left out because it has the colour of its background."""
    return is_same_colour(colour, fill) and not names_its_fill(text, fill)


def names_its_fill(text: str, fill: int) -> bool:
    """Whether text in the colour of its fill only says what that colour shows, as in many a status cell."""
    return has_hue(fill) and (len(text.strip()) <= MAX_GRADE_CHARS or is_status(text.strip()))


def remove_from_titles(document: Document, invisible: Iterable[str], visible: Iterable[str]) -> None:
    """Remove from the properties and bookmarks of a document each word that its text has, but never shows."""
    titles = [*document.properties.values(), *(entry.title for entry in document.outline)]
    if not (secret := _telling_words(invisible) & _telling_words(titles)):
        return
    secret -= _telling_words(visible)

    def without_secrets(title: str) -> str:
        return " ".join(_TELLING_WORD.sub(lambda word: "" if word[0].lower() in secret else word[0], title).split())

    for name in document.properties.keys() & _DESCRIPTIONS:
        document.properties[name] = without_secrets(document.properties[name])
    for entry in document.outline:
        entry.title = without_secrets(entry.title)


def report_invisible(document: Document, invisible: Sequence[str], visible: Iterable[str]) -> None:
    """Note the words that were left out of a file without pages, and remove them from its titles."""
    if count := count_words(" ".join(invisible)):
        document.notes.append(invisible_words(count))
        remove_from_titles(document, invisible, visible)


def _telling_words(texts: Iterable[str]) -> set[str]:
    return set(_TELLING_WORD.findall(" ".join(texts).lower()))


def count_words(text: str) -> int:
    """The number of words that have a letter or digit."""
    return sum(any(map(str.isalnum, word)) for word in text.split())


def invisible_words(count: int, page: int | None = None, box: Box | None = None) -> Notice:
    """The notice for words that were left out. It does not quote them: they may have been redacted."""
    holder = "The file" if page is None else f"PDF page {page}"
    message = f"{holder} has {count} invisible or covered {plural('word', count)}, left out."
    return Notice("invisible-text-removed", message, page, box)
