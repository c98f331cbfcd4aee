"""Labels at the beginning of a line: numbers, letters, roman figures, bullets and minute references.

A figure at a line start is a label only when nothing speaks against it: years, sums, dates, times, statutes
("137 of the Act") and counted things ("12 Members") are not labels.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from string import ascii_letters

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.names.words import SECOND_SURNAMES
from agendaparse.grammar.numbers.examples import match_unusual_number
from agendaparse.grammar.values import look_up, parse_int

BULLETS: str = "•●○◦▪▫■□◼◾⬤⚫‣⁃∙·➢➤►▶▸✓✔❖◆◇♦★*¨Ø§ü"
"""Marks that are bullets when a space follows; characters of the private use area are bullets always."""

DASH_BULLETS: str = "-–—"
"""Dashes that are bullets when a space and no figure follows."""

COUNTED: tuple[str, ...] = (
    "Act", "Acts", "Members", "Member", "Councillors", "Cllrs", "Officers", "Order", "Regulations", "For",
    "Against", "Abstentions", "Votes", "Ayes", "Noes", "January", "February", "March", "April", "May", "June",
    "July", "August", "September", "October", "November", "December", "FTE", "GMT", "BST", "Hours",
    "AM", "PM", "Noon", "NOON", "Million", "Billion", "MW", "KW", "GB", "MB", "Rhagfyr", "Tachwedd",
    "Street", "Road", "Lane", "Avenue",
)  # fmt: skip
"""Capitalised words that follow a count, a day or a house number and not an item number."""

UNITS: tuple[str, ...] = (
    "million", "billion", "m", "bn", "k", "per", "percent", "%", "pence", "miles", "km", "metres", "hectares",
    "acres", "tonnes", "hours", "hrs", "days", "weeks", "months", "years", "fte", "mph", "am", "pm", "a.m.",
    "p.m.", "noon", "midnight", "and", "of", "yh", "yb", "yp", "times", "points",
)  # fmt: skip
"""Words that make the decimal figure before them a measure or a time."""

CAPITAL_UNITS: tuple[str, ...] = ("Million", "Billion", "Noon", "Midnight")
"""Those that do so with a capital too."""

_LETTERED = ("letter", "roman")
_FIGURED = ("number", "decimal")
NOWHERE = -10  # the place of what does not count

ROMAN_VALUES: dict[str, int] = {"i": 1, "v": 5, "x": 10, "l": 50, "c": 100}
"""Roman figures used in labels."""


@dataclass(frozen=True, slots=True)
class Label:
    """A label at the beginning of a line.

    Attributes:
        kind: "number", "decimal", "letter", "roman", "bullet" or "reference".
        value: The label without stop and brackets; the mark itself for a bullet.
        raw: The label as printed.
        end: Where the text after the label begins.
        depth: 0 for numbers and references, the count of points for decimals, 1 letters, 2 roman, 3 bullets.
        style: What encloses it: "(", ")", "." or "".
        count: The figure in it that counts up, where only its series has shown which.
    """

    kind: str
    value: str
    raw: str
    end: int
    depth: int
    style: str = ""
    count: int | None = None


_BULLET = regex.compile(rf"\s*(?P<mark>\p{{Co}}+(?=\s|\p{{L}}|$)|[{regex.escape(BULLETS)}](?=\s|$)|o(?=\s+\S))\s*")
_DASH_BULLET = regex.compile(rf"\s*(?P<mark>[{DASH_BULLETS}])(?:\s+(?!\d+\s*[-–—]?\s*$)|$)")
_ENCLOSED = regex.compile(
    r"\s*\(\s*(?P<value>\d{1,3}[a-z]?|[a-z]|([a-z])\2|[A-Z]|[ivxl]{1,7}|[IVX]{1,6})\s*\)(?:\s+|$|(?=\p{L}))"
)
_REFERENCE = regex.compile(
    r"\s*(?P<value>[A-Z]{1,4}(?:/\d{1,4}){1,3}|(?:20)?\d\d/\d{3})\.?(?:(?<=\.)\s*|\s+|$)(?![-–—]\s)"
)
_DECIMAL = regex.compile(
    r"\s*(?P<value>\d{1,4}(?:\s?\.\d{1,3}){1,4}[a-z]?)(?P<style>[.):]?)(?:\s+|$|(?<=[.):])(?=\p{Lu}\p{Ll}))"
)
_NUMBER = regex.compile(
    r"\s*(?P<value>\d{1,4}[a-zA-Z]?)(?:(?P<style>[.)])(?:\s+|$|(?=\p{L}))|(?P<style>:)(?:\s+|$)|(?P<gap>\s+)|$)"
)
_ITEM = regex.compile(  # "Item 5 Trees", "AGENDA ITEM NO. 5: Trees", "Eitem 5 – Coed"
    r"\s*(?P<raw>(?i:(?:agenda\s+)?item|eitem)\s+(?i:(?:no\.?|number|rhif)\s*)?(?P<value>\d{1,3}[a-z]?)(?P<style>[.:)]?))"
    r"(?:\s*[-–—])?(?:\s+(?=[\p{Lu}\d\"'“‘(])|$)"
)
_LETTER = regex.compile(r"\s*(?P<value>\p{L}|[ivxl]{2,7}|[IVX]{2,6}[AB]?|([a-z])\2)(?P<style>[.)])(?:(?P<gap>\s+)|$)")
_RANGE_GOES_ON = regex.compile(r"(?:to|[-–—])\s*\d")
_ROMAN = regex.compile(r"(?=[ivxlc])(?:xc|xl|l?x{0,3})(?:ix|iv|v?i{0,3})", regex.IGNORECASE)
_INSERTED = regex.compile(r"([IVX]{1,5})([AB])")
_ADDRESS = regex.compile(r"\d{1,3}\p{L}?\s+\p{Lu}")  # "19 High Street"
_YEAR = regex.compile(r"(?:19|20)\d\d")
_FIRST_WORD = regex.compile(r"[^\s,;:()]+")
_NAME_REST = regex.compile(
    rf"\p{{Lu}}\.|\p{{Lu}}[\p{{L}}'’\-]+(?:\s+(?:{SECOND_SURNAMES})\b)?(?:\s*[,;(].*|\s+(?:and|&)\s+(?:{ANY_TITLE}\b|\p{{Lu}}\.).*)?$"
)


def parse_label(line: str, previous: Label | None = None) -> Label | None:
    """Read the label a line begins with.

    Args:
        line: One line; leading space is passed over.
        previous: The label before it in the same series. It settles what is ambiguous: "(i)" after "(h)" is a
            letter, "2024." after "2023." is a number and no year, "B. Smith" after "A." is a label.

    Returns:
        The label, or None.
    """
    stripped = line.lstrip()
    if not stripped:
        return None
    if (example := match_unusual_number(line)) is not None:
        kind = "number" if example["value"].isdecimal() else "reference"
        return Label(kind, example["value"], example.group().strip(), example.end(), 0)
    first = stripped[0]
    label: Label | None = None
    if first.isdecimal():
        label = _figures(line, stripped, previous)
    elif first == "(":
        label = _enclosed(line)
    elif first in DASH_BULLETS:
        match = _DASH_BULLET.match(line)
        return Label("bullet", match["mark"], match["mark"], match.end(), 3) if match else None
    else:
        match = _BULLET.match(line)
        if match is not None:
            return Label("bullet", match["mark"], match["mark"], match.end(), 3)
        label = _item(line) or _reference(line) or _letter(line, previous)
    return resolve_ambiguous(label, previous) if label is not None else None


def resolve_ambiguous(label: Label, previous: Label | None) -> Label:
    """Settle whether "i", "v" or "x" is a letter or a roman figure, by the label before it."""
    if previous is None or label.kind not in _LETTERED or not roman_value(label.value):
        return label
    settled = replace(label, kind=previous.kind, depth=previous.depth)
    return settled if previous.kind in _LETTERED and _next(place_of(previous), place_of(settled)) else label


def follows(before: Label, after: Label) -> bool:
    """Say whether a label is the next one in the series of the other."""
    if before.kind == "bullet" or after.kind == "bullet":
        return before.kind == after.kind and before.value == after.value
    if before.kind in _LETTERED and after.kind in _LETTERED:  # "i" may be either
        ways = ([place_of(replace(label, kind=kind)) for label in (before, after)] for kind in _LETTERED)
        alike = before.style == after.style and before.value.isupper() == after.value.isupper()
        return alike and any(_next(a, b) for a, b in ways)
    if before.kind in _FIGURED and after.kind in _FIGURED:
        above, below = before.value.split("."), after.value.split(".")
        if len(below) == len(above) + 1:  # "1", "1.1"
            return below[:-1] == above and below[-1] in ("0", "1", "01")
        level = len(below) - 1  # "1.2", "1.3"; "1.2", "2"
        if len(below) > len(above) or above[:level] != below[:level]:
            return False
        a, b = _figure_place(above[level]), _figure_place(below[level])
        return _next(a, b) and (a[0] != b[0] or len(above) == len(below))
    return False


def is_next_label(before: str | None, after: str | None) -> bool:
    """Say whether one printed label is the next behind another, and is written as that is: "b)" behind "a)"."""
    first = parse_label(before or "")
    second = parse_label(after or "", first)
    return first is not None and second is not None and first.style == second.style and follows(first, second)


def place_of(label: Label) -> tuple[int, int]:
    """Which place a letter or a roman figure has in its series, and the letter of an item put in: "IIA" is (2, 1)."""
    if label.kind == "letter":  # a 1, z 26, aa 27, bb 28
        value = label.value.lower()
        return (0, 26 * (len(value) - 1) + ord(value[0]) - 96 if len(set(value)) == 1 else NOWHERE)
    match = _INSERTED.fullmatch(label.value)
    figure = roman_value(match[1] if match else label.value)
    return (figure, ord(match[2]) - 64 if match else 0) if figure else (NOWHERE, NOWHERE)


def roman_value(text: str) -> int:
    """Give the value of a roman figure up to 99, or 0 for what is none."""
    if not text or not _ROMAN.fullmatch(text):
        return 0
    values = [look_up(ROMAN_VALUES, c) or 0 for c in text]
    return sum(-v if v < max(values[i + 1 :], default=0) else v for i, v in enumerate(values))


def _figure_place(value: str) -> tuple[int, int]:
    """The figure of a number, and the letter of an item put in behind it: "5a" is (5, 1)."""
    figures = value.rstrip(ascii_letters)
    letter = value[len(figures) :].lower()
    return (
        (count, ord(letter[0]) - 96 if letter else 0)
        if (count := parse_int(figures)) is not None
        else (NOWHERE, NOWHERE)
    )


def _next(a: tuple[int, int], b: tuple[int, int]) -> bool:
    """Whether one place comes next after another: "5, 5a, 5b, 6", "II, IIA, III", "a, b"."""
    return NOWHERE not in a and (b == (a[0], a[1] + 1) or (b[0] == a[0] + 1 and b[1] <= 1))


def _figures(line: str, stripped: str, previous: Label | None) -> Label | None:
    """Read a label that begins with a figure."""
    match = _DECIMAL.match(line)
    if match is not None:
        word = _FIRST_WORD.match(line, match.end())
        if starts_with_date(stripped) or (word is not None and _is_unit(word.group())):
            return None
        if _RANGE_GOES_ON.match(line, match.end()):
            return None
        value = "".join(match["value"].split())  # "5 .1"
        return Label("decimal", value, match.group().strip(), match.end(), value.count("."), match["style"])
    if reference := _reference(line):
        return reference
    match = _NUMBER.match(line)
    if match is None:
        return None
    value, style = match["value"], match["style"] or ""
    label = Label("number", value, value + style, match.end(), 0, style)
    if _YEAR.fullmatch(value):
        return label if previous is not None and follows(previous, label) else None
    if style in (".", ")"):
        return label
    if starts_with_date(stripped):
        return None
    rest = line[match.end() :]
    if not rest:
        return label if len(value) < 4 else None
    word = _FIRST_WORD.match(rest)
    if word is None:
        return label if rest[0] == "(" and not rest[1:2].isdecimal() else None
    if word.group() in COUNTED or not (word.group()[0].isupper() or word.group()[0] in "\"'“‘"):
        wide = match["gap"] is not None and len(match["gap"]) > 2
        plain = word.group()[0].isdecimal() and wide
        return label if plain and not regex.match(r"\d[\d,.]*\s*$", rest) else None
    return label


def _is_unit(word: str) -> bool:
    """Whether a word makes the figure before it a measure; one with a capital ("Of 212 answers") begins a sentence."""
    return word.lower() in UNITS and (word.islower() or word.isupper() or word in CAPITAL_UNITS)


def _item(line: str) -> Label | None:
    """Read a number that is called one: "Item 5"."""
    match = _ITEM.match(line) if "tem" in line[:12].lower() else None
    return Label("number", match["value"], match["raw"], match.end(), 0, match["style"]) if match else None


def _enclosed(line: str) -> Label | None:
    """Read a label in brackets."""
    match = _ENCLOSED.match(line)
    if match is None:
        return None
    return _typed(match["value"], match.group().strip(), match.end(), "(")


def _typed(value: str, raw: str, end: int, style: str) -> Label | None:
    """Give a label its kind: one letter other than "i" is a letter until its series says otherwise."""
    if value[0].isdecimal():
        return Label("number", value, raw, end, 0, style)
    roman = Label("roman", value, raw, end, 2, style)
    if value in ("i", "I") or (len(value) > 1 and place_of(roman)[0] > 0):
        return roman
    if len(value) > 1 and len(set(value)) > 1:
        return None
    return Label("letter", value, raw, end, 1, style)


def _reference(line: str) -> Label | None:
    """Read a minute reference such as "F/12/26" or "24/056"."""
    match = _REFERENCE.match(line)
    if match is None:
        return None
    return Label("reference", match["value"], match.group().strip(), match.end(), 0)


def _letter(line: str, previous: Label | None) -> Label | None:
    """Read "a.", "a)", "iv." or "A."; a capital and a stop before a surname is an initial."""
    match = _LETTER.match(line)
    if match is None:
        return None
    value, style = match["value"], match["style"]
    label = _typed(value, value + style, match.end(), style)
    if label is None or style == ")":
        return label
    rest = line[match.end() :]
    page = value.islower() and rest[:1].isdecimal() and not _ADDRESS.match(rest)  # "p. 12", "c. 1900"
    initial = value.isupper() and len(match["gap"] or "") < 2 and _NAME_REST.match(rest)
    if len(value) == 1 and (page or initial):
        return label if previous is not None and follows(previous, label) else None
    return label
