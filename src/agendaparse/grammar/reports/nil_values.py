"""The words that say that a field or list is empty, in English and Welsh."""

from agendaparse.grammar import lazy_regex as regex

NOTHING = r"(?:none|nil|n/?a|not\s+applicable|dim)"
"""A pattern for them."""

_NIL_VALUE = regex.compile(rf"[\s.]*(?:{NOTHING}|[-–—]+)[\s.]*", regex.IGNORECASE)
_NOBODY = regex.compile(r"(?:there\s+(?:was|were)\s+)?(?:no|nobody|none|nil|dim)\b(?!\.\s?\d)", regex.IGNORECASE)


def is_nil_value(text: str) -> bool:
    """Whether a text is such a word, or a dash, and no more."""
    return _NIL_VALUE.fullmatch(text) is not None


def names_nobody(text: str) -> bool:
    """Whether a text starts by saying that there is nobody to name: "None received"; "No. 4" is a number."""
    return _NOBODY.match(text) is not None
