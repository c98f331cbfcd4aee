"""The agenda item number in the title block of a paper."""

from agendaparse.grammar import lazy_regex as regex

_NAMED = regex.compile(
    r"""(?:agenda\s+)? item (?: \s+ (?:no\.?|number) )? \s* [:.]? \s*               # "Agenda Item No. 5"
        (?P<number> \d{1,3} (?:\.\d{1,2})? \s? (?: [a-z] | \([a-z]{1,4}\) )? ) \.?  # "Item 5.2", "Item 5 (iv)"
    """,
    regex.IX,
)
_LABEL = regex.compile(r"(?:agenda\s+)?item(?:\s+(?:no\.?|number))?\s*:?", regex.IGNORECASE)
_NUMBER = regex.compile(r"\d{1,3}(?:\.\d{1,2})?\s?(?:[a-z]|\([a-z]{1,4}\))?\.?", regex.IGNORECASE)


def named_item(text: str, following: str = "") -> str | None:
    """Return the item that a line of a title block names: "Agenda Item No: 5" → "5".

    Args:
        text: The line.
        following: The next text, which may be the number in a cell of its own.
    """
    if "item" not in text.lower():
        return None
    match = _NAMED.fullmatch(text.strip())
    if match is not None:
        return "".join(match["number"].split())
    if _LABEL.fullmatch(text.strip()) and _NUMBER.fullmatch(following.strip()):
        return "".join(following.split()).rstrip(".")
    return None
