"""Give each sum of money in a sentence its own words, and the financial year that they name.

A year belongs to the sum that it follows: "£322m in 2026/27". One that no sum takes so is the year of the next sum, and
of those that are listed with that: "The budget for 2026/27 is £5m for roads and £2m for parks". A remark in
brackets is read apart. Any other sum has no year.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.sums import Sum, find_sums, may_have_sum
from agendaparse.grammar.numbers.years import Period, find_periods
from agendaparse.grammar.sentences import BRACKETS, has_finite_verb, sentences

MAX_CLAUSE_CHARS = 160  # on each side of a sum

_STOP_BEFORE_SUM = regex.compile(r"(?<=(?:\p{L}{5}|[\d)])\.)(?<![Aa]pprox\.)\s+(?=£)")  # unlike "est. £5"
_CLAUSE_END = regex.compile(
    r"""(?x) [;:] | ,(?!\d) | \ [-–]\  | \. \s
    | \b (?: and | but | which | when | while | whilst | whereas | as | because | compared | against | than | rising
           | increasing | reducing | falling | before | after | following | due\ to | with | since | if | so )\b"""
)
_NEW_STATEMENT = regex.compile(r"(?i);|\b(?:but|while|whilst|whereas|however|compared|against|than)\b")
_OTHER_TIME = regex.compile(
    r"""(?ix) \b (?: (?: last | previous | prior | next | following | later | future | earlier | subsequent | current )
                     \ (?: financial\  )? years?
                   | previously | thereafter | cumulative(?:ly)? | a\ year\ (?: ago | earlier )
                   | (?: over | across ) \ (?: the\  )? (?: \w+[\ -] ){0,3} (?: years | period | term | mtf[sp] )
                   | (?: in | by | since | at ) \ (?: \w+\  ){0,2} (?:19|20)\d\d (?! \ ?[/‐‑–-] | \ to\ 20 ) ) \b"""
)
_OLD_VALUE = regex.compile(
    r"(?irx) \b (?: from | on | was\ previously ) (?: \ (?: (?:the|an?) (?:\ \w+)? | about | around ) )? \ "
)
_LISTED = regex.compile(
    r"""(?irx) (?: , | \b(?: and | plus ) ) \ (?: (?: an? | a\ further )\  )?   # "£1m for roads and a further £2m"
             | ^ \) (?: , | \ and ) [^()]* \(                                    # "roads (£1m) and parks (£2m)"
    """
)
_CHANGED_TO = regex.compile(r"(?x) (?: \ \( [^()]* \) )? ,? \ (?: to | from ) \ ")
_CHANGED_BY = regex.compile(
    r"(?irx) \b (?: from (?:\ (?:the|an?)\ \w+)? | by | (?: increase | rise | reduction | decrease ) \ of ) \ "
)
_BASE_OF_CHANGE = regex.compile(r" (?:on|from|over|above|below) ")
_HAS_VALUE = regex.compile(r" (?:of|is|was|will be) ")
_ONLY_MARKS = regex.compile(r"[ :;,=–-]*")


class SumInClause(NamedTuple):
    """A sum, the words that are about it and no other sum, and its financial year."""

    sum: Sum
    words: str
    year: str | None


def sentences_with_sums(text: str) -> Iterator[tuple[int, str]]:
    """Yield the offset and text of each sentence that may have a sum. One may also start with it: "£5m was spent"."""
    for offset, sentence in sentences(text) if may_have_sum(text) else ():
        start = 0
        for stop in _STOP_BEFORE_SUM.finditer(sentence):
            if has_finite_verb(sentence[stop.end() : stop.end() + MAX_CLAUSE_CHARS]):  # unlike "Hall hire. £45.00"
                yield offset + start, sentence[start : stop.start()]
                start = stop.end()
        yield offset + start, sentence[start:]


def sums_with_clauses(sentence: str) -> list[SumInClause]:
    """Return each sum of a sentence, in order."""
    sums = find_sums(sentence)
    if not sums:
        return []
    by_start = {found.start: found for found in sums}
    clauses: list[SumInClause] = []
    outside = list(sentence)
    for brackets in BRACKETS.finditer(sentence):
        start, end = brackets.span()
        inside = [by_start[at] for at in range(start, end) if at in by_start]
        content = brackets[0].strip(" ()")
        if _is_one_value(content, inside):
            continue
        shifted = [found._replace(start=found.start - start, end=found.end - start) for found in inside]
        for found, clause in zip(inside, _read(brackets[0], shifted), strict=True):
            clauses.append(clause._replace(sum=by_start.pop(found.start)))
        if inside or find_periods(content):
            outside[start:end] = " " * (end - start)
    clauses += _read("".join(outside), list(by_start.values()))
    return sorted(clauses, key=lambda clause: clause.sum.start)


def names_other_time(text: str) -> bool:
    """Return whether a text names a time that is not a financial year: "last year", "over the period"."""
    return _OTHER_TIME.search(text) is not None


def _is_one_value(content: str, sums: Sequence[Sum]) -> bool:
    """Whether brackets hold only a sum or a year, which is a part of the words around them: "roads (£5m)"."""
    values: list[Sum | Period] = [*sums, *find_periods(content)]
    return len(values) == 1 and values[0].end - values[0].start == len(content)


def _read(text: str, sums: Sequence[Sum]) -> Iterator[SumInClause]:
    """Read the sums of a text from left to right."""
    in_order = _respective_years(text, len(sums))
    done = 0  # the end of the words of the last sum
    leading: str | None = None  # the year that was named before the sums of this list
    for index, found in enumerate(sums):
        following = sums[index + 1].start if index + 1 < len(sums) else None
        before = text[max(done, found.start - MAX_CLAUSE_CHARS) : found.start]
        after, trailing = _words_after(text[found.end : following], has_next=following is not None)
        if _BASE_OF_CHANGE.match(after) and _CHANGED_BY.match(before):  # "a rise of £1m on the grant for 2025/26"
            trailing = None
        if periods := find_periods(before):
            leading = _leading_year(before, periods)
        elif index and not _continues(text, sums[index - 1], found):
            leading = None
        if trailing:
            year, leading = trailing.year, None
        elif names_other_time(after) or (not periods and names_other_time(before)):
            year = leading = None
        else:
            year = None if _OLD_VALUE.match(before) else leading
        words = " ".join(f"{before}{text[found.start : found.end]}{after}".split())
        yield SumInClause(found, words, in_order[index] if in_order else year)
        done = found.end + len(after)


def _words_after(gap: str, *, has_next: bool) -> tuple[str, Period | None]:
    """The words that a sum has of those before the next sum, and the period that they name."""
    words = gap[:MAX_CLAUSE_CHARS]
    periods = find_periods(words)
    end = clause_end.start() if (clause_end := _CLAUSE_END.search(words)) else len(words)
    if not periods or periods[0].start > end:
        is_shared = has_next and end == len(gap)  # "from £1m to £2m": the words introduce the next sum
        return (words[:end] if not is_shared or names_other_time(words) else ""), None
    period = periods[0]
    if has_next and _introduces_next(gap, period):
        return "", None
    return words[: period.end], None if period.is_baseline else period


def _introduces_next(gap: str, period: Period) -> bool:
    """Whether a year between two sums is the second's: "2025/26 £5m 2026/27 £6m", "the budget for 2026/27 of £6m"."""
    if _HAS_VALUE.fullmatch(gap, period.end):
        return " the " in gap[: period.start]
    return bool(_ONLY_MARKS.fullmatch(gap, period.end)) and gap[: period.start].strip() in ("", "to")


def _leading_year(before: str, periods: Sequence[Period]) -> str | None:
    """The year that the words before a sum give it."""
    last = periods[-1]
    if _ONLY_MARKS.fullmatch(before, last.end) and not last.is_baseline:
        return last.year
    own = [period for period in periods if not period.is_baseline]
    rest = before[own[-1].end :] if own else ""
    if len({period.year for period in own}) != 1 or _NEW_STATEMENT.search(rest) or names_other_time(rest):
        return None
    return None if last.is_baseline and before.endswith(" of ") else own[-1].year  # "on the 2025/26 levy of £5m"


def _continues(text: str, last: Sum, found: Sum) -> bool:
    """Whether a sum is listed with the one before, or is a part of the same change: "by £1m from £4m to £5m"."""
    gap = text[last.end : found.start]
    if _CHANGED_TO.fullmatch(gap):
        return _CHANGED_BY.match(text, 0, last.start) is not None
    return bool(_LISTED.match(gap)) and not _NEW_STATEMENT.search(gap) and not find_periods(gap)


def _respective_years(text: str, count: int) -> tuple[str, ...]:
    """The years of "£1m and £2m in 2026/27 and 2027/28 respectively"; empty for any other text."""
    periods = find_periods(text) if "respectively" in text else ()
    return periods[0].years if len(periods) == 1 and len(periods[0].years) == count > 1 else ()
