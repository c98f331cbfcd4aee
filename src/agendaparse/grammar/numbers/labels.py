"""The type of every printed number, its parser, and the test for a label at the start of a line.

`read_number` is the one parser; `parse_label` and `heading_numbers` are views of it. Not every leading number is a
label. Years, amounts, dates, times, sections of statutes ("137 of the Act") and counts ("12 Members") are left in the
text.
"""

from dataclasses import dataclass, field, replace
from functools import lru_cache
from string import ascii_letters

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import FULL_MONTHS, starts_with_date
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.names.words import MEMBER_TITLES, SECOND_SURNAMES
from agendaparse.grammar.numbers.examples import match_unusual_number
from agendaparse.grammar.numbers.syntax import NUMBER
from agendaparse.grammar.streets import CERTAIN_STREET_WORDS
from agendaparse.grammar.values import look_up, parse_int
from agendaparse.grammar.vocabulary import cached

BULLET = "•"  # stands for every kind of bullet in a record
BULLETS: str = "•●○◦▪▫■□◼◾⬤⚫‣⁃∙·➢➤►▶▸✓✔❖◆◇♦★*¨Ø§ü‡"
"""Characters that are bullets when a space follows. Private-use characters are always bullets.

The last five are the codes of a symbol font's bullets, as they read without that font.
"""

DASH_BULLETS: str = "-–—"
"""Dashes that are bullets when a space and no number follows."""

COUNT_NOUNS: tuple[str, ...] = (
    "Act", "Acts", "Members", "Member", *MEMBER_TITLES.values(), "Officers", "Order", "Regulations", "For",
    "Against", "Abstentions", "Votes", "Ayes", "Noes", *FULL_MONTHS, "FTE", "GMT", "BST", "Hours",
    "AM", "PM", "Noon", "NOON", "Million", "Billion", "MW", "KW", "GB", "MB", "Rhagfyr", "Tachwedd",
    *map(str.capitalize, CERTAIN_STREET_WORDS),
)  # fmt: skip
"""Capitalised words that follow a count, a day or a house number rather than an item number."""

UNITS: tuple[str, ...] = (
    "million", "billion", "m", "bn", "k", "per", "percent", "%", "pence", "miles", "km", "metres", "hectares",
    "acres", "tonnes", "hours", "hrs", "days", "weeks", "months", "years", "fte", "mph", "am", "pm", "a.m.",
    "p.m.", "noon", "midnight", "and", "of", "yh", "yb", "yp", "times", "points",
)  # fmt: skip
"""Words that make the decimal before them a measurement or a time."""

CAPITAL_UNITS: tuple[str, ...] = ("Million", "Billion", "Noon", "Midnight")
"""The units that may be capitalised."""

RANGE_SEPARATOR: str = r"\s?[-–—,&]\s?|\s(?:to|and)\s"
"""A pattern for what is between the numbers of items that are taken together."""

_LETTERED = ("letter", "roman")
_NUMERIC = ("number", "decimal")
MAX_ENCLOSED = 999  # a larger number in brackets is a year
NO_RANK = -10  # of a label that cannot be counted

ROMAN_VALUES: dict[str, int] = {"i": 1, "v": 5, "x": 10, "l": 50, "c": 100}
"""The Roman numerals used in labels."""


@dataclass(frozen=True, slots=True)
class Label:
    """The number, letter or bullet at the beginning of a line or heading.

    Attributes:
        kind: "number", "decimal", "letter", "roman", "bullet" or "reference".
        value: The label without stops and brackets; the character itself for a bullet.
        raw: The label as printed.
        end: Where the text after the label begins.
        depth: 0 for numbers and references, the number of points for decimals, 1 for letters, 2 for Roman numerals,
            3 for bullets.
        style: What encloses it: "(", ")", "." or "".
        count: The integer in it that counts up, if only its series shows which.
        span: How many items it numbers: 3 for "22-24".
        shape: What the numbers of one series share: "PAR#" for "PAR 14"; "#" for "7", "7a" and "7.1"; "(#" for "(7)".
        parts: The integers in it; a final letter counts as one: (6, 3) for "6(c)".
        ordinal: Its place in a series, with a subdivision as a fraction: 6.03 for "6(c)" and 56 for "24/056".
    """

    kind: str
    value: str
    raw: str
    end: int
    depth: int
    style: str = ""
    count: int | None = None
    span: int = 1
    shape: str = field(init=False, compare=False, repr=False)
    parts: tuple[int, ...] = field(init=False, compare=False, repr=False)
    ordinal: float = field(init=False, compare=False, repr=False)

    def __post_init__(self) -> None:
        """Analyse the value once, because the search for a series compares each number with many others."""
        shape, parts, ordinal = _analyse(self.kind, self.value, self.span)
        object.__setattr__(self, "shape", f"({shape}" if self.style == "(" else shape)
        object.__setattr__(self, "parts", parts)
        object.__setattr__(self, "ordinal", ordinal if self.count is None else float(self.count))

    def is_under(self, parent: Label) -> bool:
        """Whether it numbers a subdivision of `parent`, as "6.1" and "6a" do of "6"."""
        own = self.parts
        above = parent.parts
        return len(own) > len(above) and own[: len(above)] == above


_BULLET = regex.compile(
    rf"""\s*
    (?: (?P<mark> \p{{Co}}+(?=\s|\p{{L}}|$)          # a symbol font's private-use character, such as U+F0B7
                | [{regex.escape(BULLETS)}](?=\s|$)  # "• Grants", but not "*Ann Ash"
                | o(?=\s+\S) ) \s*                   # "o Grants", but not "open spaces"
      | (?P<mark>[{DASH_BULLETS}])                   # "- Grants"
        (?:\s+(?!\d+\s*[-–—]?\s*$)|$)                # not "-40" or the page number "- 4 -"
    )""",
    regex.VERBOSE,
)
_FIRST_TOKEN = regex.compile(  # the text that may be a label; it ends at a space or where a word starts
    r"""
    \s*(?P<token>
        (?P<item>(?i:(?:agenda\s+)?item|eitem)\s+(?i:(?:no\.?|number|rhif)\s*)?)?
        (?: \(\s*\w{1,7}\s*\) | \d\d\.[A-Z]{1,4}\.\d{1,4}\.? | \w{1,8}+(?:(?:\s?\.|/)\d\w{0,4}+){0,4}+[.):]? )
    ) (?(item)(?:\s*[-–—])?)
    (?: (?P<gap> \s+ | [`¬´]{1,3} (?:\s+|$|(?=\p{Lu})) )  # the key above Tab is often struck with it
      | $ | (?P<joined>(?<=[.)])(?=\p{L})|(?<=:)(?=\p{Lu}\p{Ll})) )""",
    regex.VERBOSE,
)
_LABEL_VALUE = regex.compile(  # the numbers that need no series: 5a, 5.1.2a, F/12/26, 24/056, 31.PC.12
    r"\d{1,4}[a-zA-Z]?|\d{1,4}(?:\.\d{1,3})+[a-z]?|[A-Z]{1,4}(?:/\d{1,4}){1,3}|(?:20)?\d\d/\d{3}|\d\d\.[A-Z]+\.\d+|\p{L}+"
)
_INNER_PUNCTUATION = regex.compile(r" (?=[-.])|[ .)]+(?=\(\p{Ll})")  # "FIN -12", "4 .1", "6. (c)"
_PLAIN = regex.compile(r"\d+(?:\.?\p{L}|\.[ivx]+|\(\p{Ll}+\))?")
_DECIMAL = regex.compile(r"\d{1,4}(?:\.\d{1,3})+\p{Ll}?")
_TITLE_START = regex.compile(r"""[\p{Lu}\d"'“‘(]|$""")
_CAPITALISED = regex.compile(r"\p{Lu}\p{Ll}")
_DIGITS = regex.compile(r"\d+")
_SUBDIVISION = regex.compile(
    r"""(?<=\d) (?: \.? (?P<part> \p{Ll} | [ivx]{2,4} )  # "12a", "12.iv"
                  | \( (?P<part> \p{Ll}+ | \d\d? ) \)    # "12(a)", "12(3)"
                  | (?P<part> [A-H] )                    # "12B"
                ) $""",
    regex.VERBOSE,
)
_TWO_LEVELS = regex.compile(r"\d{1,3}\.\d{1,3}|(?P<letter>[A-Z])[./]?\d{1,2}")  # "5.1"; "B1" is item 1 of part B
_RANGE_SEPARATOR = regex.compile(RANGE_SEPARATOR)
_NOT_SHAPE = regex.compile(r"[^\p{L}#]+")
_AMOUNT = regex.compile(r"\d[\d,.]*\s*$")
_RANGE_END = regex.compile(r"(?:to|[-–—])\s*\d")
_ROMAN = regex.compile(r"(?=[ivxlc])(?:xc|xl|l?x{0,3})(?:ix|iv|v?i{0,3})", regex.IGNORECASE)
_INSERTED_ROMAN = regex.compile(r"([IVX]{1,5})([AB])")
_ADDRESS = regex.compile(r"\d{1,3}\p{L}?\s+\p{Lu}")  # "19 High Street"
_LETTERED_CASE = regex.compile(
    r"\s*\d\d?[a-f] (?:\d{2,4}/\d{3}|\d{1,3} \p{Lu})"
)  # "4a 31/0044/FUL", "4b 19 High Street"
_YEAR = regex.compile(r"(?:19|20)\d\d")
_FIRST_WORD = regex.compile(r"[^\s,;:()]+")
_NAME_REST = regex.compile(  # what follows an initial: "J.", "Ash, ...", "Ash and Mr Elm"
    rf"\p{{Lu}}\.|\p{{Lu}}[\p{{L}}'’\-]+(?:\s+(?:{SECOND_SURNAMES})\b)?(?:\s*[,;(].*|\s+(?:and|&)\s+(?:{ANY_TITLE}\b|\p{{Lu}}\.).*)?$"
)


@cached(maxsize=4096)  # the same labels recur, and every reading of an outline asks for the same headings
def read_number(text: str) -> Label | None:
    """Parse the number or letter that a text starts with, in any form and whatever follows it."""
    if (example := match_unusual_number(text)) is not None:
        return Label(_kind_of(example["value"]), example["value"], example.group().strip(), example.end(), 0)
    match = NUMBER.match(text)
    if match is None:
        return None
    value = match["value"] if match["value"].isalnum() else _INNER_PUNCTUATION.sub("", match["value"])
    style = "(" if match["open"] else match["stop"] or ""
    if match["letter"]:
        kind = "letter"
    elif match["roman"]:
        kind = "roman"
    else:
        kind = _kind_of(value)
    if kind == "roman" and not roman_value(value.rstrip("AB")):
        if len(set(value)) > 1:
            return None
        kind = "letter"  # "ll)" follows "kk)"
    depth = {"letter": 1, "roman": 2, "decimal": value.count(".")}.get(kind, 0)
    return Label(kind, value, match.group().strip(), match.end(), depth, style)


def _kind_of(value: str) -> str:
    if value.isdecimal() or _PLAIN.fullmatch(value):
        return "number"
    return "decimal" if _DECIMAL.fullmatch(value) else "reference"


@cached(maxsize=4096)  # layout and the extractors read the same lines
def parse_label(line: str, previous: Label | None = None) -> Label | None:
    """Parse the label that a line starts with.

    Args:
        line: One line; leading space is ignored.
        previous: The label before it in the same list, which resolves ambiguity. "(i)" after "(h)" is a letter,
            "2024." after "2023." is not a year, and "B. Smith" after "A." is not a name.

    Returns:
        The label, or None.
    """
    if match_unusual_number(line) is not None:
        return read_number(line)
    if (bullet := _BULLET.match(line)) is not None:
        return Label("bullet", bullet["mark"], bullet["mark"], bullet.end(), 3)
    token = _FIRST_TOKEN.match(line)
    label = _whole_label(token["token"]) if token is not None and not token["token"].isalpha() else None
    if token is None or label is None or not _fits_line(label, token):
        return None
    if _may_be_text(label, token) and (previous is None or not follows(previous, label)):
        return None
    return resolve_ambiguous(Label(label.kind, label.value, label.raw, token.end(), label.depth, label.style), previous)


def resolve_ambiguous(label: Label, previous: Label | None) -> Label:
    """Decide whether "i", "v" or "x" is a letter or a Roman numeral, from the label before it."""
    if previous is None or label.kind not in _LETTERED or not roman_value(label.value):
        return label
    ranks = (_rank(previous.kind, compared.value) for compared in (previous, label))
    is_next = previous.kind in _LETTERED and _is_next_rank(*ranks)
    return replace(label, kind=previous.kind, depth=previous.depth) if is_next else label


def follows(before: Label, after: Label) -> bool:
    """Return whether the second label is the next in the list of the first."""
    if before.kind == "bullet" or after.kind == "bullet":
        return before.kind == after.kind and before.value == after.value
    if before.kind in _LETTERED and after.kind in _LETTERED:  # "i" may be either
        readings = ([_rank(kind, label.value) for label in (before, after)] for kind in _LETTERED)
        alike = before.style == after.style and before.value.isupper() == after.value.isupper()
        return alike and any(_is_next_rank(a, b) for a, b in readings)
    if before.kind in _NUMERIC and after.kind in _NUMERIC:
        above, below = before.value.split("."), after.value.split(".")
        if len(below) == len(above) + 1:  # "1", "1.1"
            return below[:-1] == above and below[-1] in ("0", "1", "01")
        level = len(below) - 1  # "1.2", "1.3"; "1.2", "2"
        if len(below) > len(above) or above[:level] != below[:level]:
            return False
        a, b = _number_rank(above[level]), _number_rank(below[level])
        return _is_next_rank(a, b) and (a[0] != b[0] or len(above) == len(below))
    return False


@cached(maxsize=512)  # every list has the same labels
def is_next_label(before: str | None, after: str | None) -> bool:
    """Return whether one printed label follows another and is punctuated alike: "b)" after "a)"."""
    first = parse_label(before or "")
    second = parse_label(after or "", first)
    return first is not None and second is not None and first.style == second.style and follows(first, second)


def _rank(kind: str, value: str) -> tuple[int, int]:
    """The rank of a letter or Roman numeral in its list, and that of an inserted item: "IIA" is (2, 1)."""
    if kind == "letter":  # a 1, z 26, aa 27, bb 28
        return (0, 26 * (len(value) - 1) + letter_rank(value[0]) if len(set(value)) == 1 else NO_RANK)
    match = _INSERTED_ROMAN.fullmatch(value)
    numeral = roman_value(match[1] if match else value)
    return (numeral, letter_rank(match[2]) if match else 0) if numeral else (NO_RANK, NO_RANK)


def letter_rank(letter: str) -> int:
    """Return the position of a letter in the alphabet, from 1."""
    return ord(letter.lower()[0]) - ord("a") + 1


def roman_value(text: str) -> int:
    """Return the value of a Roman numeral up to 99, or 0 if the text is not one."""
    if not text or not _ROMAN.fullmatch(text):
        return 0
    values = [look_up(ROMAN_VALUES, c) or 0 for c in text]
    return sum(-v if v < max(values[i + 1 :], default=0) else v for i, v in enumerate(values))


def integers_in(value: str) -> list[int]:
    """Return the integers in a number."""
    return [parse_int(digits) or 0 for digits in _DIGITS.findall(value)]


@lru_cache(maxsize=4096)
def _analyse(kind: str, value: str, span: int) -> tuple[str, tuple[int, ...], float]:
    """The shape, the parts and the ordinal of a number."""
    if kind in _LETTERED:
        rank, inserted = _rank(kind, value)
        parts: tuple[int, ...]
        if kind == "letter":
            parts = (inserted,)
        elif inserted:
            parts = (rank, inserted)
        else:
            parts = (rank,)
        return "A" if kind == "letter" else "I", parts, parts[0] + sum(parts[1:]) / 100
    value = _RANGE_SEPARATOR.split(value)[0].rstrip(".") if span > 1 else value
    if value.isdecimal():
        count = parse_int(value) or 0
        return "#", (count,), float(count)
    subdivision = _SUBDIVISION.search(value)
    stem = value[: subdivision.start()] if subdivision else value.removesuffix(".0")
    integers = integers_in(stem)
    below = [] if subdivision is None else [_rank_of_part(subdivision["part"])]
    if (levels := _TWO_LEVELS.fullmatch(stem)) is not None:
        main, part = (letter_rank(stem[0]), *integers) if levels["letter"] else integers
        return "A#" if levels["letter"] else "#", (main, part, *below), main + min(part, 99) / 100
    shape = _NOT_SHAPE.sub("", _DIGITS.sub("#", stem))  # punctuation is often misprinted
    return shape, (*integers, *below), sum(integers[-1:]) + sum(below) / 100


def _rank_of_part(part: str) -> int:
    """The rank of what subdivides a number: 2 for "b", "ii" and "2". "l" and "c" are letters."""
    numeral = roman_value(part) if part[0] in "ivx" else 0
    return parse_int(part) or numeral or letter_rank(part)


@lru_cache(maxsize=512)  # every list has the same numbers
def _number_rank(value: str) -> tuple[int, int]:
    """The value of a number, and the rank of a letter after it: "5a" is (5, 1)."""
    digits = value.rstrip(ascii_letters)
    count = parse_int(digits)
    letter = value[len(digits) :]
    return (NO_RANK, NO_RANK) if count is None else (count, letter_rank(letter) if letter else 0)


def _is_next_rank(a: tuple[int, int], b: tuple[int, int]) -> bool:
    """Whether one rank directly follows another: "5, 5a, 5b, 6", "II, IIA, III", "a, b"."""
    return NO_RANK not in a and (b == (a[0], a[1] + 1) or (b[0] == a[0] + 1 and b[1] <= 1))


@cached(maxsize=1024)
def _whole_label(token: str) -> Label | None:
    """Parse a token that is a label and nothing else. "V" or "X" is a letter unless its list shows otherwise."""
    label = read_number(token)
    if label is None or label.end < len(token) or not _LABEL_VALUE.fullmatch(label.value):
        return None
    return replace(label, kind="letter", depth=1) if label.value in ("V", "X", "L") else label


def _fits_line(label: Label, token: regex.Match[str]) -> bool:
    """Whether the punctuation of a number and the text after it allow it to be a label."""
    line = token.string
    end = token.end()
    is_joined = token["joined"] is not None
    if token["item"]:  # "Item 4 Trees", but not "Item 4 was deferred"
        return label.kind == "number" and not is_joined and _TITLE_START.match(line, end) is not None
    if label.style == "(":  # "(a)" and "(12)", but not "(2031)"
        return label.kind in _LETTERED or (label.kind == "number" and _number_rank(label.value)[0] <= MAX_ENCLOSED)
    if label.kind == "decimal":
        has_suffix = is_joined and _CAPITALISED.match(line, end) is None  # "2.5MW", unlike "2.5Trees"
        return not (has_suffix or _is_date_or_quantity(line, end))
    if label.kind == "reference":  # before a dash, it is part of a title
        return label.style == "." or (not label.style and line[end : end + 2] not in ("- ", "– ", "— "))
    if label.style in (".", ")"):  # "4.Trees", but not the initial in "A.Elm"
        return label.kind == "number" or not is_joined
    return label.kind == "number" and not is_joined and (_is_year(label) or _is_unpunctuated_label(token))


def _is_date_or_quantity(line: str, end: int) -> bool:
    """Whether the decimal number that starts a line is a value: "4.5.2031", "2.5 million", "7.30 to 9.00"."""
    if starts_with_date(line.lstrip()) or _RANGE_END.match(line, end):
        return True
    word = _FIRST_WORD.match(line, end)
    return word is not None and _is_unit(word[0])


def _may_be_text(label: Label, token: regex.Match[str]) -> bool:
    """Whether a label may also be a year, an initial ("J. Ash"), an abbreviation ("p. 12") or a height ("12.15m")."""
    if label.kind in ("decimal", "number") and label.value.endswith("m"):
        return True
    if label.kind not in _LETTERED or label.style != "." or len(label.value) > 1:
        return _is_year(label)
    rest = token.string[token.end() :]
    if label.value.islower():
        return rest[:1].isdecimal() and not _ADDRESS.match(rest)
    return label.value.isupper() and len(token["gap"] or "") < 2 and _NAME_REST.match(rest) is not None


def _is_year(label: Label) -> bool:
    return len(label.value) == len("2000") and _YEAR.fullmatch(label.value) is not None


def _is_unpunctuated_label(match: regex.Match[str]) -> bool:
    """Whether a number without a stop is a label, judging by the text after it: "12 Trees", but not "12 Members"."""
    rest = match.string[match.end() :]
    if starts_with_date(match.string.lstrip()):
        return False
    if not rest:
        return len(match["token"].rstrip(":")) < 4
    word = _FIRST_WORD.match(rest)
    if word is None:
        return rest[0] == "(" and not rest[1:2].isdecimal()
    if word.group() not in COUNT_NOUNS and (rest[0].isupper() or rest[0] in "\"'“‘"):
        return True
    if _LETTERED_CASE.match(match.string):
        return True
    after_wide_gap = len(match["gap"] or "") > 2  # "4    2031 Budget"
    return after_wide_gap and rest[0].isdecimal() and not _AMOUNT.match(rest)


def _is_unit(word: str) -> bool:
    """Whether a word is a unit. A capitalised one starts a sentence instead: "2.1 Of 212 answers"."""
    return word.lower() in UNITS and (word.islower() or word.isupper() or word in CAPITAL_UNITS)
