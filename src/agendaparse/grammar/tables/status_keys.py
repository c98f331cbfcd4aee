"""The wording of a key to a RAG table: "★ Above target", "Amber = within 10% of target", "↑ better than last year"."""

import re
from collections.abc import Iterator

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.status import (
    ARROWS,
    COLOUR_WORDS,
    STATUS_SYMBOLS,
    Direction,
    Status,
    read_direction,
    read_status,
)
from agendaparse.grammar.text import contains_any, fold

_SYMBOL_CHARACTERS = "".join(sorted({*ARROWS, *STATUS_SYMBOLS, *"★☆✶●○⬤◉■□◼◆◇♦⚠"} - {"=", "═"}))
_SYMBOL = rf"{regex.escape(_SYMBOL_CHARACTERS)}\uf021-\uf0ff"
_HAS_SYMBOL = re.compile(rf"[{_SYMBOL}]")  # `regex` would compare each character with each symbol
_SYMBOL_ENTRY = regex.compile(rf"([{_SYMBOL}])\ufe0f?\)?\s*[-–—=:]*\s*(\p{{L}}[^{_SYMBOL};|]*)")
_COLOUR = rf"\b(?:{'|'.join(COLOUR_WORDS)}|purple)\b"
_KEY_COLOURS = frozenset({*COLOUR_WORDS, "purple"})
_PUNCTUATION = str.maketrans(dict.fromkeys("-–—=:;,.|/()[]'\"‘“", " "))
_MEANS = r"(?: (?:circle|star|triangle|square|dot|tick))? ?(?:[-–—=:]|means|indicates|denotes|shows) ?"
_COLOUR_ENTRY = regex.compile(rf"({_COLOUR}){_MEANS}(.+?)(?=[;|]|\.\s|{_COLOUR}{_MEANS}|$)", regex.IGNORECASE)
# One entry of a key, up to the next: "G = on track A = at risk", but not "N/A = not due".
_LETTER_ENTRY = regex.compile(r"(?<![\w/])([A-Z\d]) ?= ?(\p{L}[^=;|]*?)(?=[;|]|\.\s|\b[A-Z\d] ?=|$)")
_LEADING_COLOUR = regex.compile(rf"^\W*({_COLOUR})|\(({_COLOUR})\)")
_AIM = r"(?:the\ |its\ )?(?:\w+\ )?(?:target|track|schedule|plan|profile)"

# The first match wins: amber is usually defined as a qualified red or green.
_STATUS_DEFINITIONS: dict[Status, str] = {
    "missing": r"\bno\ (?:data|update|information)\b | \bdata\ (?:is\ )?(?:missing|not\ (?:yet\ )?available)",
    "not_started": r"\bnot\ (?:yet\ )?(?:been\ )?(?:started|commenced|begun)\b",
    "amber": rf"""
          (?<!\b(?:or|not|than)\ )\bwithin\b.*\b(?:tolerance|threshold|{_AIM})      # within 5% of target
        | \b(?:slightly|just|marginally|narrowly|close\ to|near(?:ly|ing)?)\b       # just below target
        | \b(?:some|minor)\ (?:slippage|concern|issue|delay) | \bat\ risk\b         # minor issues""",
    "red": rf"""
          \b(?:below|behind|off|worse\ than|missed|missing)\ {_AIM}                 # more than 5% below target
        | \bnot\ (?:been\ |be\ |being\ )?(?:met|achiev|meeting|on\ {_AIM})          # target has not been met
        | \b(?:outside|beyond|exceeds?)\b.*\btolerance | \boverdue\b                # outside the agreed tolerance""",
    "green": rf"""
          \b(?:on|at|above|ahead\ of|better\ than|meeting|met|exceed\w*)\ {_AIM}    # on or above target
        | \btarget\b.*\b(?:met|achieved|exceeded)\b | \bon\ or\ within\b            # target has been achieved""",
    "complete": r"\b(?:completed?|delivered|closed)\b",
}
_DIRECTION_DEFINITIONS: dict[Direction, str] = {
    "stable": r"\b(?:no\ (?:\w+\ )?change|unchanged|the\ same|stable|static|steady|maintained)\b",
    "worsening": r"""
          \b(?:worse\w*|declin\w+|deteriorat\w+)\b                                  # worse than last year
        | \brisk\b.*\b(?:increas|ris[ei]n|higher) | \b(?:increas\w+|higher)\ (?:in\ )?risk""",
    "improving": r"""
          \b(?:better|improv\w+)\b                                                  # performance has improved
        | \brisk\b.*\b(?:decreas|reduc|lower) | \b(?:(?:decreas|reduc)\w+|lower)\ (?:in\ )?risk""",
}
_STATUSES = {status: regex.compile(pattern, regex.VERBOSE) for status, pattern in _STATUS_DEFINITIONS.items()}
_DIRECTIONS = {name: regex.compile(pattern, regex.VERBOSE) for name, pattern in _DIRECTION_DEFINITIONS.items()}
MAX_DEFINITION = 200  # characters
KEY_HEADING = regex.compile(
    r"""(?: (?:(?:b?rag|status|colour)\ )? (?:key|legend)       # Key to ratings
          | (?:b?rag|status)\ (?:definitions|descriptors)       # RAG definitions
        ) (?: : | \ to\b | $ )""",
    regex.IX,
)


def symbol_entries(text: str) -> list[tuple[str, str]]:
    """Each symbol in a line with the words after it: "★ Above target ▲ Behind target" gives two pairs."""
    if text.isascii() or not _HAS_SYMBOL.search(text):
        return []
    return [(symbol, words.strip(" ,.")) for symbol, words in _SYMBOL_ENTRY.findall(text)]


def colour_entries(text: str) -> Iterator[tuple[str, str]]:
    """Each colour that a line defines, in lower case, with its definition: "Blue = complete; Amber = delayed"."""
    if _names_colour(text):
        for colour, words in _COLOUR_ENTRY.findall(text):
            yield fold(colour), words.strip(" ,.")


def _names_colour(text: str) -> bool:
    lower = text.lower()
    return contains_any(lower, _KEY_COLOURS) and not _KEY_COLOURS.isdisjoint(lower.translate(_PUNCTUATION).split())


def letter_entries(text: str) -> list[tuple[str, str]]:
    """Each letter or digit that a line defines, with its definition: "G = on target; C = complete"."""
    entries = _LETTER_ENTRY.findall(text) if "=" in text else []
    return [(letter, words.strip(" ,.")) for letter, words in entries]


def defined_status(definition: str) -> Status | None:
    """The status that a key's definition describes, or None."""
    if len(definition) > MAX_DEFINITION:
        return None
    words = fold(definition)
    if (colour := _LEADING_COLOUR.search(words)) is not None:
        return COLOUR_WORDS.get(colour[1] or colour[2])
    if (exact := read_status(definition)) is not None and exact.strength != "letter":
        return exact.status
    return next((status for status, pattern in _STATUSES.items() if pattern.search(words)), None)


def defined_direction(definition: str) -> Direction | None:
    """The direction of travel that a key's definition describes, or None. "Better than target" is a status."""
    words = fold(definition)
    if len(words) > MAX_DEFINITION or "than target" in words or "than the target" in words:
        return None
    return read_direction(definition) or next(
        (name for name, pattern in _DIRECTIONS.items() if pattern.search(words)), None
    )
