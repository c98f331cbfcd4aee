"""Application numbers. Every planning authority has its own format, so they are recognised by shape and position."""

from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.utils.grouping import group_consecutive

_TOKEN = regex.compile(
    r"""\m(?=[A-Z\d])(?<![/.£$-]|\b[A-Z]&)(?:
          (?:[A-Z]{1,3}\.)?[A-Z\d]{1,10}                                         # 31/00412/FUL, 31/0412a/Ful
          (?:[/_\\](?:[A-Z]?[a-z]{1,4}\b|\d{2,9}[a-f]\b|[A-Z\d]{1,10})|\.\d{1,5}(?=/)){1,6}
          (?:(?<=/\d{4})\ /\d{4}\b)?                                                # P/2031 /0412
        | [A-Z]{0,4}\d{2,4}(?:-[A-Z\d]{1,6}){1,3}                                   # 31-AP-0412
        | [A-Z]{1,3}\d{4}\.\d\d                                                     # P0412.31
        | [A-Z]{0,4}\d{1,2}[A-Z]{1,2}\d{2,5}[A-Z]{0,2}                              # 31C412B
        | (?:[A-Z]{1,4}-?|[A-Z]\.)?\d{5,9}[A-Z]{0,4}                                # 310412, P310412F, P-310412
    )(?![\d/]|[.,]\d|\p{Lu}\p{Ll})""",
    regex.VERBOSE,
)
_NOT_A_REFERENCE = regex.compile(
    r"""  \d{1,2}[/-](?:\d{1,2}|[A-Z]{3})[/-](?:19|20)?\d\d     # a date
        | (?:19|20)\d\d-[01]\d-[0-3]\d                          # a date in ISO form
        | (?:19|20)\d\d[/-](?:20[0-4]\d|\d\d)                   # a financial year
        | \d{1,3}[A-Z]?[/-]\d{1,3}[A-Z]?                        # house numbers
        | \d+-\d+ | \d+(?:M|SQM|KV|KW|MW)\d? | 0\d{4}           # a range, a measurement, a dialling code""",
    regex.VERBOSE,
)
DISTINCT_TYPES = "FUL|HOU|COU|LBC|TPO|TCA|ADV"
"""The codes for types of application that are clear even apart from a number, as alternatives for a pattern."""
_TYPED = regex.compile(
    rf"""(?:^|[/\d-])(?: {DISTINCT_TYPES}|FUL[LM]|[HM]FUL|F|OUT[LM]?|O|HOU(?:SE?|E)|HH|HSE|LBA?|REM|RES|RM|VAR|VOC|PPP?
                       | AP|FLL|LDC|CLE|CLP|NMA|DISC|PIP|REG3|S73|MAJ|DC|DM|LL )(?:$|[/\d-])""",
    regex.VERBOSE,
)
_CODE = regex.compile(r"(?:(?:[A-Z]{1,5}+(?![A-Z])|\d++)[ ./-]{0,3}+){1,6}")
_DIGITS = regex.compile(r"\d+")
_THREE_DIGITS = regex.compile(r"\d[^\s\d]{0,40}+\d[^\s\d]{0,40}+\d")  # in one word: a cheap test before `_TOKEN`
# A word that may be an application's reference.
_WORD_WITH_DIGIT = regex.compile(
    r"(?<![A-Z/])[A-Z/]*+\d"  # up to the first digit: "DC/2"
    r"(?:[A-Z\d/_-]"  # "DC/24/0123/FUL"
    r"|\.(?=\d)"  # "24.0123", but not the full stop of "24/0123."
    r"|(?<=/) | (?=/))*+"  # a stray space beside a slash: "24/ 0123", "24 /0123"
)
_OTHER_CASE = regex.compile(r"APP/[A-Z]\d{4}/|(?:^|/)ENF\w?(?:$|/)")
_LISTED_BUILDING = regex.compile(r"(?:^|/)(?:LBC?|LBA|LIS|L)(?:$|/)")
LEAD_IN = r"""(?:
    (?:(?:planning|licensing|listed\ building|full|outline|major|the)\ )*
    (?:applications?|app(?:l|ln|lic)?\b\.?|case|cais|ref(?:erence)?s?\b\.?)
    (?:(?:\ |(?<=\.))(?:ref(?:erence)?s?|numbers?|nos?|rhif)\b\.?){0,2}
)"""
"""The words that introduce a reference, for a verbose pattern: "Planning Application No."."""
_INTRODUCED = regex.compile(rf"\b{LEAD_IN}[\s:.–—(-]*$", regex.IGNORECASE | regex.VERBOSE)
_OTHER_NUMBER = regex.compile(
    r"""
    \b (?: reports? | minutes? | item (?=\ n) | drawings? | dwg | polic(?:y|ies)  # "Minute ", "Item no. "
         | appeal | cheque | invoice | plans? | grid )
    (?: \ (?:nos?|numbers?|ref) )? [\s.:]* $                                      # "Grid ref: "
    """,
    regex.IX,
)
_LINK = regex.compile(r"(?:\s*\(\w+\))?\s*(?:,|&|\+|;|/|and|, and)?\s*", regex.IGNORECASE)
MIN_DIGITS = 3  # of a number that has a label
SERIAL_DIGITS = 4  # of the running part of a usual application number
CONTEXT_CHARS = 50  # characters before a reference in which its label is looked for


class ApplicationNumber(NamedTuple):
    """An application number in a text.

    Attributes:
        text: The number as printed.
        start: Where it starts, including the words that introduce it.
        end: Where it ends.
        certain: Whether its label or its shape shows it to be an application number wherever it occurs.
    """

    text: str
    start: int
    end: int
    certain: bool

    @property
    def is_planning(self) -> bool:
        """Whether it has the code of a type of planning application, such as FUL or LBC."""
        return self.certain and _TYPED.search(self.text) is not None

    @property
    def leading_digits(self) -> int:
        """The length of its first run of digits, usually the year. It is the same for all of an authority's."""
        return len(_DIGITS.findall(self.text)[0])

    @property
    def is_other_case(self) -> bool:
        """Whether it is the number of an appeal or an enforcement case."""
        return _OTHER_CASE.search(self.text) is not None

    @property
    def is_listed_building(self) -> bool:
        """Whether it has the code for listed building consent."""
        return _LISTED_BUILDING.search(self.text) is not None


def find_references(text: str) -> list[ApplicationNumber]:
    """Every possible application number in a text; dates, financial years, report and minute numbers are left out."""
    found: list[ApplicationNumber] = []
    if not _THREE_DIGITS.search(text):
        return found
    for match in _TOKEN.finditer(text):
        token = match.group()
        numbers = _DIGITS.findall(token)
        if (digits := sum(map(len, numbers))) < MIN_DIGITS or _NOT_A_REFERENCE.fullmatch(token):
            continue
        start = max(match.start() - CONTEXT_CHARS, 0)
        label = _INTRODUCED.search(text, start, match.start())
        if digits < SERIAL_DIGITS and label is None:
            continue
        if _OTHER_NUMBER.search(text, start, label.start() if label else match.start()):
            continue
        serial = max(map(len, numbers)) >= SERIAL_DIGITS and (len(numbers) > 1 or _TYPED.search(token) is not None)
        certain = label is not None or (serial and ("/" in token or "\\" in token or _TYPED.search(token) is not None))
        found.append(ApplicationNumber(token, label.start() if label else match.start(), match.end(), certain))
    return found


def read_whole_number(value: str) -> ApplicationNumber | None:
    """The value of a label such as "Application No", if it is a code of any shape: "W 31 / 0412", "31.0412.FUL"."""
    if not _CODE.fullmatch(value) or _NOT_A_REFERENCE.fullmatch(value):
        return None
    if all(sum(map(str.isdecimal, word)) < MIN_DIGITS for word in value.split()):
        return None  # the number of an item or a paragraph: "1.2 C"
    return ApplicationNumber(value, 0, len(value), certain=True)


def has_type_code(text: str) -> bool:
    """Whether a text may hold the number of a planning application: a cheap test before `find_references`."""
    return any(_TYPED.search(word) for word in _WORD_WITH_DIGIT.findall(text))


def linked_references(text: str, references: list[ApplicationNumber]) -> list[ApplicationNumber]:
    """The first reference with those that directly follow it: "31/0412/FUL and 31/0413/LBC"."""
    groups = group_consecutive(
        references, lambda linked, reference: _LINK.fullmatch(text, linked[-1].end, reference.start)
    )
    return groups[0] if groups else []
