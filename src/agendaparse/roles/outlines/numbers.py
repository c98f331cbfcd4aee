"""Heading numbers in any form, and whether one follows another.

The pattern is generous, because it is only applied to text that is styled as a heading, and a number only counts once
other numbers of the same shape continue its sequence.
"""

from __future__ import annotations

from functools import lru_cache
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.numbers.examples import match_unusual_number
from agendaparse.grammar.numbers.labels import letter_rank, roman_value
from agendaparse.grammar.values import parse_int

MAX_NUMBER_CHARS = 48  # how much of a text is searched for its number

_NUMBER = regex.compile(
    r"""
    [*†\#]?\s?
    (?P<word>(?i:(?:agenda\s+)?(?:item|eitem)|minute|min|cofnod|no|rhif)\b\.?\s*(?i:(?:no|number|rhif)\b\.?\s*)?)?
    (?P<open>[(\[])?
    (?P<value>
        (?:
            (?!(?:PART|NOTE|TABLE|PAGE|STAGE|PHASE|AREA|RULE|PLOT|UNIT|ANNEX)\b)
            \p{Lu}[\p{Lu}&]{0,5}\.?(?:[ ]-?)?       # PAR 14, C.12, O&S7
          | \p{Lu}\p{L}{0,5}[./\-]                  # Cab/12
        )?
        (?:\p{Lu}{1,5}[./\-])?                      # BC/PL/12
        \d{1,5}
        (?:
            [./\-]\d{1,5}                           # 71.2.1, 24/25-118
          | [./\-]?\p{Lu}{1,5}[./\-]?\d{1,5}        # 23/CAB/12, 24PL7
          | [ ]?\(\d{1,4}(?:[/\-]\d{2,4})?\)        # 45(2023/24)
        ){0,4}
        (?:
            /\p{Lu}\p{L}{0,7}                       # 23/89/Plan
          | \.?\p{Ll} | \p{Lu}{1,3}                 # 5a, 12C
          | [ ]?\(\p{Ll}\)                          # 6(c)
        )??
      | (?P<roman>[IVXL]{1,7})                      # XIV
      | (?P<letter>\p{Lu})(?=[.)])                  # B.
    )
    (?(open)[)\]])\*?
    (?:
        \s?[.:)]{1,2}(?:\s*[-–—])?(?:\s+|$|(?=\p{Lu}\p{L}))   # 21 : Title, 21.Title
      | \s*[-–—](?:\s+|$)                                     # 21 - Title
      | \s+(?!\(\p{Ll}\)) | $
    )
    """,
    regex.VERBOSE,
)
_DIGITS = regex.compile(r"\d+")
_SUBDIVISION = regex.compile(r"(?<=\d)(?:\.?(?P<letter>\p{Ll})|[ ]?\((?P<letter>\p{Ll})\)|(?P<letter>[AB]))$")
_SECTION_LETTER = regex.compile(r"[A-E](?=\.?\d{1,2}$)")  # "B1" is item 1 of part B
_DOTTED = regex.compile(r"#(?:\.#)+")
_NOT_SHAPE = regex.compile(r"[ .]")


class HeadingNumber(NamedTuple):
    """The number that a heading starts with.

    Attributes:
        value: The number as printed, without a word before it, enclosing brackets or a final stop.
        shape: What the numbers of one sequence share: "PAR#" for "PAR 14", "#" for "7", "7a" and "7.1".
        parts: The integers in it; a final letter counts as one: (6, 3) for "6(c)".
        end: The offset at which the title starts.
    """

    value: str
    shape: str
    parts: tuple[int, ...]
    end: int

    def is_under(self, parent: HeadingNumber) -> bool:
        """Whether it numbers a subdivision of `parent`, as "6.1" and "6a" do of "6"."""
        return len(self.parts) > len(parent.parts) and self.parts[: len(parent.parts)] == parent.parts


def parse_heading_number(text: str) -> HeadingNumber | None:
    """Parse the number at the start of a heading.

    Examples: "21 : Apologies", "(112) Minutes", "No. 1 Minutes", "B1 Budget", "23/89/Plan Minutes", "XIV. Budget".
    A date in words is not a number.
    """
    if (example := match_unusual_number(text)) is not None:
        return HeadingNumber(example["value"], *_shape_and_parts(example["value"]), example.end())
    return _parse(text[:MAX_NUMBER_CHARS])


@lru_cache(maxsize=2048)
def _parse(text: str) -> HeadingNumber | None:
    match = _NUMBER.match(text)
    if match is None:
        return None
    value = match["value"].replace(" -", "-")
    bracket = "(" if match["open"] else ""
    if match["roman"]:
        count = roman_value(value)
        return HeadingNumber(value, f"{bracket}I", (count,), match.end()) if count else None
    if match["letter"]:
        return HeadingNumber(value, f"{bracket}A", (letter_rank(value),), match.end())
    if match.group().strip() == value and value.isdecimal() and starts_with_date(text):
        return None
    shape, parts = _shape_and_parts(value)
    return HeadingNumber(value, bracket + shape, parts, match.end())


def _shape_and_parts(value: str) -> tuple[str, tuple[int, ...]]:
    parts = [parse_int(digits) or 0 for digits in _DIGITS.findall(value)]
    if (subdivision := _SUBDIVISION.search(value)) is not None:
        parts.append(letter_rank(subdivision["letter"]))
        value = value[: subdivision.start()]
    if _SECTION_LETTER.match(value):
        return "A#", (letter_rank(value[0]), *parts)
    return _NOT_SHAPE.sub("", _DOTTED.sub("#", _DIGITS.sub("#", value))), tuple(parts)


def step_between(before: HeadingNumber, after: HeadingNumber) -> int | None:
    """How far a sequence advances from one number to another.

    Returns:
        1 for the next number ("6" to "7", "6" to "6.1", "6.2" to "7", "12/24" to "13/24", "A3" to "B1"), more if
        numbers are skipped, 0 for the same number, less if it goes back, and None if they are not of one sequence.
    """
    if before.shape != after.shape:
        return None
    if after.is_under(before):
        return max(1, after.parts[len(before.parts)])
    for position, (old, new) in enumerate(zip(before.parts, after.parts, strict=False), 1):
        if old != new:
            rest = after.parts[position:]
            unchanged = rest == before.parts[position:]
            restarted = all(part <= 1 for part in rest)
            carried_on = new == old + 1 and rest[-1:] == (before.parts[-1] + 1,)  # "24/118" to "25/119"
            return new - old if unchanged or restarted or carried_on else None
    return 0
