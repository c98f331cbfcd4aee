"""Parse amounts in table cells: pounds with their scale, percentages, and negatives (a sign, brackets, "CR")."""

from functools import lru_cache
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.units import SCALE, SCALE_WORD, SCALE_WORDS, Unit
from agendaparse.grammar.values import parse_float, parse_int

_AMOUNT = regex.compile(
    rf"""
    (?: (?: (?P<credit>CR) | DR ) (?: (?<=(?-i:r)) \.? \s++                            # Cr 12, CR 1,250,
                                    | \s++ (?= £ | \d++ [,.] \d\d ) ) )?               # but not the risk CR 1
    (?P<pound> £ \s*+ (?=\() )? (?P<open>\()? \s*+                                     # £( or (
    (?P<sign>[-‐‑–−+])? \s*+ (?P<pound>£)? \s*+ (?P<sign2>[-‐‑–−+])? \s*+              # -£ or £-
    (?P<number> \d{{1,3}}(?:,\d{{3}})+(?:\.\d+)? | \d+(?:\.\d+)? | \.\d+ ) \s*+        # 1,250.50
    (?P<close>\))? (?P<scale>{SCALE_WORD})? \s*+ (?P<percent>%)? \s*+ (?P<close>\))?    # (1.2)m or (1.2m)
    \s*+ (?: (?P<after>[-–−]|CR\.?) | DR\.? )?                                         # 1,250 Cr
    \s*+ (?: [*†‡\#]{{1,3}} | \[\d\d?\]                                                 # a footnote: 505*, 505[2]
           | (?<!(?<!£[\d,.]+)m) [⁰¹²³⁴-⁹]{{1,2}} (?: ,\ ?[⁰¹²³⁴-⁹]{{1,2}} )* )?        # 505², but not 40m²
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_MISTYPED = regex.compile(  # or wrapped in a narrow cell: "£9.5 0", "£1, 200.00", "£36,00", "£45-20", "£ 1 20.00"
    r"£ *(?P<pounds>\d{1,3}(?:(?:, ?|[. ])\d{3}){1,3}|\d ?[\d,]{0,12})(?P<mark> ?\. ?|[,:-])(?P<pence>\d ?\d)"
)
_SPACED = regex.compile(r"£ +\d (?:\d{0,2}, ?\d{3}|\d\d?)(?:\.\d\d)?")  # as text from a sheet has it: "£ 1 ,250"
_POSITIVE = frozenset({None, "+"})
_DECIMALS = regex.compile(r"\.(\d{1,9})")
_OWN_SCALE = regex.compile(rf"(?i){SCALE_WORD}")


class Amount(NamedTuple):
    """A signed number as printed, and its unit; `unit` is None if neither cell nor column gives one."""

    number: float
    unit: Unit | None = None

    @property
    def pounds(self) -> float | None:
        """The amount in pounds, or None if it is not money."""
        return round(self.number * SCALE[self.unit], 2) if self.unit in SCALE else None


class _Printed(NamedTuple):
    """What a cell itself says of an amount."""

    number: float
    is_percent: bool
    scale: str
    has_pound_sign: bool


@lru_cache(maxsize=4096)  # each reading of a list of payments tests the same cells
def read_amount(text: str, unit: Unit | None = None) -> Amount | None:
    """Parse a cell that holds only an amount; None for any other cell.

    Args:
        text: The cell.
        unit: The unit of the column. A unit in the cell takes precedence, but "1.2m" is money only in a column of it.
    """
    if (printed := _read_printed(text)) is None:
        return None
    if printed.is_percent:
        unit = "%"
    elif printed.scale:
        unit = SCALE_WORDS.get(printed.scale) if printed.has_pound_sign or unit in SCALE else None
    elif printed.has_pound_sign and unit not in SCALE:
        unit = "£"
    return Amount(printed.number, unit)


@lru_cache(maxsize=4096)  # a cell is read without a unit, and then with that of its column
def _read_printed(text: str) -> _Printed | None:
    if not any(map(str.isdecimal, text)):
        return None
    match = _AMOUNT.fullmatch(text.strip())
    if not match and (retyped := _retyped(text)) != text.strip():
        match = _AMOUNT.fullmatch(retyped)
    if not match or bool(match["open"]) != bool(match["close"]):
        return None
    number = parse_float(match["number"].replace(",", ""))
    if number is None:
        return None
    if match["open"] or not _POSITIVE.issuperset(match.group("credit", "sign", "sign2", "after")):
        number = -number
    return _Printed(number, bool(match["percent"]), (match["scale"] or "").casefold(), bool(match["pound"]))


def decimal_places(text: str) -> int:
    """How many decimals a printed amount has."""
    match = _DECIMALS.search(text)
    return len(match[1]) if match else 0


def has_own_scale(text: str) -> bool:
    """Whether a printed amount ends with a scale, or what looks like one: "£12k", "1.2m"."""
    return _OWN_SCALE.search(text) is not None


def _retyped(text: str) -> str:
    """Pounds and pence with the usual punctuation; empty for any other text, such as the range "£20-45"."""
    if _SPACED.fullmatch(text):
        return text.replace(" ", "")
    if (match := _MISTYPED.fullmatch(text)) is None:
        return ""
    pounds, pence = (parse_int("".join(filter(str.isdecimal, match[part]))) or 0 for part in ("pounds", "pence"))
    return "" if match["mark"] == "-" and pounds < pence else f"£{pounds}.{pence:02}"
