"""Format the numbers of list items. Formats have the names that Word gives them."""

from collections.abc import Callable

from agendaparse.grammar.values import ONES, TENS

BULLET = "•"

_ROMAN = (
    (1000, "m"), (900, "cm"), (500, "d"), (400, "cd"), (100, "c"), (90, "xc"), (50, "l"), (40, "xl"), (10, "x"),
    (9, "ix"), (5, "v"), (4, "iv"), (1, "i"),
)  # fmt: skip
_IRREGULAR = {
    "one": "first",
    "two": "second",
    "three": "third",
    "ve": "fth",
    "ght": "ghth",
    "nine": "ninth",
    "y": "ieth",
}


def format_number(count: int, number_format: str) -> str:
    """Format a number as "3", "c", "iii" or "Third"; in digits if the format is unknown."""
    make = _FORMATS.get(number_format)
    return make(count) if make is not None and (count > 0 or number_format == "decimalZero") else str(count)


def _letters(count: int) -> str:
    repeats, index = divmod(count - 1, 26)
    return chr(ord("a") + index) * min(repeats + 1, 10)


def _roman(count: int) -> str:
    text = ""
    if count < 4000:
        for value, letters in _ROMAN:
            repeats, count = divmod(count, value)
            text += letters * repeats
    return text


def ordinal(count: int) -> str:
    """A number as "1st", "2nd" or "11th"."""
    last = "th" if count % 100 in (11, 12, 13) else {1: "st", 2: "nd", 3: "rd"}.get(count % 10, "th")
    return f"{count}{last}"


def _cardinal_words(count: int) -> str:
    if count < len(ONES):
        return ONES[count]
    if count < 100:
        return TENS[count // 10 - 2] + (f"-{ONES[count % 10]}" if count % 10 else "")
    size, name = (100, "hundred") if count < 1000 else (1000, "thousand")
    rest = f" {_cardinal_words(count % size)}" if count % size else ""
    return f"{_cardinal_words(count // size)} {name}{rest}"


def _ordinal_words(count: int) -> str:
    words = _cardinal_words(count)
    ending = next((ending for ending in _IRREGULAR if words.endswith(ending)), "")
    return words.removesuffix(ending) + _IRREGULAR.get(ending, "th")


_FORMATS: dict[str, Callable[[int], str]] = {
    "lowerLetter": _letters,
    "upperLetter": lambda count: _letters(count).upper(),
    "lowerRoman": _roman,
    "upperRoman": lambda count: _roman(count).upper(),
    "decimalZero": lambda count: f"{count:02}",
    "ordinal": ordinal,
    "cardinalText": lambda count: _cardinal_words(count).capitalize(),
    "ordinalText": lambda count: _ordinal_words(count).capitalize(),
}
