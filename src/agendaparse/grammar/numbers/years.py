"""Find financial years, however they are printed, and write each as "2026/27"."""

from collections.abc import Iterator
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import CAPITALISED_MONTH
from agendaparse.grammar.values import parse_int

MIN_SHORT_YEAR = 15  # without its century, a pair outside these is more often a date, a score or a range of numbers
MAX_SHORT_YEAR = 45

_YEAR = regex.compile(
    rf"""(?x) (?=\d) (?<! [\d£] | \d[.,/] | (?<![\d/])\d\d?- )
    (?: (?P<start> (?:19|20)\d\d ) (?: \ ?[/‐‑–-]\ ? | \ to\ (?=\d{{4}}) )
        (?P<end> (?:19|20)\d\d | \d (?: \d | \ \d(?![\d.,]) )? )         # a narrow column breaks it: "2026/2 7"
      | (?P<start> 20\d\d ) (?P<dot> \. ) (?P<end> \d\d )               # "2026.27"
      | (?<! (?i: \b(?: age[ds]? | pages? | para\w* | items? | nos?\.? | minutes? | weeks? | grades? | scp
                       | under | applications? | refs?\.? ) )\  )
        (?P<start> \d\d ) [/‐‑–-] (?P<end> \d\d )                       # "26/27", but not "aged 16-17"
        (?! \ ?(?i: % | (?: years? | yrs? | hours? | days? | weeks? | months? | \w+\ (?:road|street) )\b ) )
        (?! \ {CAPITALISED_MONTH} )                                     # "16-17 June"
    )
    (?! \d | [.,]\d | [/-] (?! (?:20)?\d\d[/-]\d\d ) \d )               # not a part of a date or a reference
    """
)
_YEAR_END = regex.compile(  # "31 March 2027", "31st Mar 27", "31/03/2027"
    r"""(?ix) (?<![\d/.-]) 31 (?: (?:st)? [\ -] (?:of\ )? mar(?:ch)? ,? [\ -] | [/.-] 0?3 [/.-] )
        (?: 20 )? (?P<end> \d\d ) (?! \d | [/.-]\d )"""
)
_BALANCE_AT = regex.compile(  # unlike a deadline or the date of a payment
    r"(?irx) (?: \b (?: at | as\ of | balances? | c/?f(?:wd)? | year\ end(?:ed|ing) ) | @ ) (?: \ the )? \ "
)
_PREPOSITION = regex.compile(r"(?irx) \b (?: to | by | from | since | until | before | after ) \ ")
_ENDS_SPAN = regex.compile(
    r"""(?irx) \b (?: (?: years | period | total | spend | expenditure | up | through ) \ to   # "four years to"
                    | until | to\ (?:the\ )?end\ of ) \ """
)
_RANGE_JOINT = regex.compile(r" ?(?:[-–]|to|through to|until) ?")
_OPEN_END = regex.compile(r"(?i) ?\+(?! ?[£\d])| (?:onwards?|(?:and|&) (?:beyond|(?:later|future|subsequent) years))\b")
_LIST_JOINT = regex.compile(r",? (?:and|&|or) |, ")
_BASELINE = regex.compile(  # `(?r)` makes `match` start at the end
    r"""(?irx) \b since (?: \ \p{L}+ ){1,8} \ in \                       # "since the plan began in"
      | \b (?: introduced | launched | established | began | begins? | (?: start | open | end ) (?:s|ed)?
             | (?: commenc | expir | matur ) e[sd]? | exhausted ) \ in \   # "the lease ends in"
      | \( (?: inc | exc? ) (?: l | luding )? \.? \                      # "Debt costs (incl. 2025/26 loans)"
      | \b (?: from | on | than | since | over | above | below | against | versus | vs?\.? | after | beyond
                    | before | following | pre | post | prior\ to | compar\w+\ (?: to | with ) )
        (?: \ (?: the | that | its | in | of | for | original | approved | revised ) ){0,3} [\ -]"""
)


class Period(NamedTuple):
    """A mention of financial years in a text.

    Attributes:
        start: Its offset.
        end: The offset after it.
        years: One year, or each of a list. It is empty for a span such as "2026-30" or "2026/27 onwards".
        is_baseline: Whether something is only compared with it, or starts or ends in it: "a rise on 2025/26".
    """

    start: int
    end: int
    years: tuple[str, ...]
    is_baseline: bool

    @property
    def year(self) -> str | None:
        """The year, if it is only one."""
        return self.years[0] if len(self.years) == 1 else None


def find_periods(text: str, *, is_header: bool = False) -> list[Period]:
    """Return the mentions of financial years in a text, in order.

    A balance at 31 March is of the year that ends then. In the header of a column, that date alone is enough.
    """
    periods: list[Period] = []
    mentions = [*_printed_years(text), *_year_ends(text, is_header=is_header)]
    for found, years in sorted(mentions, key=lambda mention: mention[0].start()):
        if _OPEN_END.match(text, found.end()) or _ENDS_SPAN.match(text, 0, found.start()):
            years = ()
        last = periods[-1] if periods else None
        if last and _RANGE_JOINT.fullmatch(text, last.end, found.start()):
            periods[-1] = Period(last.start, found.end(), (), is_baseline=False)
        elif last and _LIST_JOINT.fullmatch(text, last.end, found.start()):
            periods[-1] = last._replace(end=found.end(), years=last.years + years if last.years and years else ())
        else:
            periods.append(Period(*found.span(), years, bool(_BASELINE.match(text, 0, found.start()))))
    return periods


def year_of(periods: list[Period]) -> str | None:
    """Return the one year that a header or a label is about. A span before it is that of the whole table."""
    own = [period.year for period in periods if not period.is_baseline]
    return own[-1] if own and len(set(own) - {None}) == 1 else None


def names_year_end(text: str) -> bool:
    """Return whether a text dates a balance or some accounts at 31 March."""
    return any(_year_ends(text, is_header=False))


def year_ending_in(digits: str) -> str:
    """Return the financial year that ends in a calendar year of this century, which has two digits or four."""
    end = parse_int(digits[-2:]) or 0
    return f"{1999 + end}/{end:02}"


def _printed_years(text: str) -> Iterator[tuple[regex.Match[str], tuple[str, ...]]]:
    for found in _YEAR.finditer(text):
        years = _years(found["start"], found["end"].replace(" ", ""))
        if years or (years is not None and not found["dot"]):  # "2026.50" is a number
            yield found, years


def _year_ends(text: str, *, is_header: bool) -> Iterator[tuple[regex.Match[str], tuple[str, ...]]]:
    for found in _YEAR_END.finditer(text) if "31" in text else ():
        is_balance = _BALANCE_AT.match(text, 0, found.start())
        if is_balance or (is_header and not _PREPOSITION.match(text, 0, found.start())):
            yield found, (year_ending_in(found["end"]),)


def _years(start: str, end: str) -> tuple[str, ...] | None:
    """The year that two numbers name; empty if they are a span of years, and None if they are neither."""
    first = int(start)
    is_short = len(start) == len("26")
    if is_short and not MIN_SHORT_YEAR <= first <= MAX_SHORT_YEAR:
        return None
    if is_short:
        first += 2000
    if str(first + 1).endswith(end):
        return (f"{first}/{(first + 1) % 100:02}",)
    return () if not is_short and int(end) % 100 > first % 100 else None
