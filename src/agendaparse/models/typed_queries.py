"""Compare a number or a heading that somebody types with the printed ones."""

from functools import lru_cache


@lru_cache(maxsize=4096)
def number_key(number: str) -> str:
    """Normalise a printed number for comparison: "5(b)", "5 b" and "05B." → "5b".

    Brackets, spaces, final full stops, leading zeros and case are ignored. A separator between digits is kept ("1/12").
    """
    text = number.casefold()
    key = ""
    for index, char in enumerate(text):
        before, after = key[-1:], text[index + 1 : index + 2]
        if char.isdecimal() and before == "0" and not (key[-2:-1].isdecimal() or key[-2:-1] == "."):
            key = key[:-1]  # a leading zero
        separates = char == "." and before.isalnum() and after.isalnum()
        separates = separates or (char in "/-" and before.isdecimal() and after.isdecimal())
        if char.isalnum() or separates:
            key += char
    return key


def same_number(number: str | None, query: str | int) -> bool:
    """Return whether a printed number equals the given one, as `number_key` compares them.

    Args:
        number: A number as the models hold it ("5a"), or None.
        query: A number as somebody may type it ("5A.", "(a)", 5).

    Returns:
        True when they are the same.
    """
    return number is not None and number_key(number) == number_key(str(query))


def best_match(names: list[str | None], query: str) -> int | None:
    """Find the heading that equals a text, else one that starts with it, else one that contains it.

    Args:
        names: Headings in printed order; None never matches.
        query: The text to look for, in any case ("financial").

    Returns:
        The index of the first best match, or None.
    """
    wanted = query.casefold().strip()
    folded = [None if name is None else name.casefold() for name in names]
    for matches in (str.__eq__, str.startswith, str.__contains__):
        for index, name in enumerate(folded):
            if name is not None and matches(name, wanted):
                return index
    return None
