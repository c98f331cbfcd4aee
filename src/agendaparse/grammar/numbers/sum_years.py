"""Give a sum or a percentage in a sentence its financial year, if the wording binds one to it.

That is a year straight after it ("£5m in 2026/27"), one before it in its own clause ("the 2026/27 gap of £5m"), its
place in a list with "respectively", or the only year of a sentence that has no other sum. Any other has none.
"""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.sums import Mention
from agendaparse.grammar.numbers.years import Period, find_periods

MAX_CLAUSE_CHARS = 160  # on each side of a sum
MAX_WORDS_BEFORE = 14  # between a year and the sum that follows it
MAX_WORDS_AFTER_RIVAL = 3  # the same, if another year comes before both
MAX_WORDS_AFTER = 6  # between a sum and the year that follows it

CLAUSE_END = regex.compile(
    r"""(?x) [;:] | ,(?!\d) | \ [-–]\  | \. \s
    | \b (?: and | but | which | when | while | whilst | whereas | as | because | compared | against | than | rising
           | increasing | reducing | falling | before | after | following | due\ to | with | since | if | so )\b"""
)
_NEW_STATEMENT = regex.compile(
    r"(?i);|\b(?:but|while|whilst|whereas|however|compared|than|because|since|when)\b|, as\b"
)
_OTHER_TIME = regex.compile(
    r"""(?ix) \b (?: (?: last | previous | prior | next | following | later | future | earlier | subsequent | current )
                     \ (?: financial\  )? years?
                   | previously | thereafter | cumulative(?:ly)? | a\ year\ (?: ago | earlier )
                   | (?: over | across ) \ (?: the\  )? (?: \w+[\ -] ){0,3} (?: years | period | term | mtf[sp] )
                   | (?: [2-9] | \d\d | two | three | four | five | ten | multi ) [\ -] years? ) \b"""
)
_CALENDAR_TIME = regex.compile(  # "in May 2026", but not "in 2026/27" or "at 31 March 2026"
    r"""(?ix) \b (?: in | by | since | at ) \ (?! 31(?:st)?\ mar ) (?: \w+\  ){0,2} (?:19|20)\d\d \b
        (?! \ ?[/‐‑–-] | \.\d | \ to\ 20 )"""
)
_BINDS_YEAR_AFTER = regex.compile(
    r"""(?ix) (?: (?P<words> .*? ) \ (?: in | for | during | (?:as\ )? at | (?P<by> by ) )   # "£3m of grant in"
                  (?: \ the )? (?: \ end\ of )? (?: \ (?:financial\ )? year )? \ +
                | \ *\( )                                                                   # "£3m (2026/27)"
    """
)
_COMPARISON = regex.compile(r"(?i)\b(?:on|from|over|above|below|less|plus|minus|of the)\b")
_REACHES = regex.compile(
    r"(?irx) \b (?: to | be | is | reach\w* | (?: gap | deficit | shortfall ) \ of ) \ (?: \w+\ )?"
)
_LIMIT = regex.compile(r"(?irx) \b (?: to | (?P<by> by ) ) \ ")  # before the last of several years
_OLD_VALUE = regex.compile(r"(?irx) \b (?: from | on ) (?: \ (?: (?:the|an?) (?:\ \w+)? | about | around ) )? \ ")
_STARTS_CHANGE = regex.compile(
    r"(?irx) \b (?: from (?:\ (?:the|an?)\ \w+)? | by | (?: increase | rise | reduction | decrease ) \ of ) \ "
)
_CONTINUES_CHANGE = regex.compile(r"(?x) (?: \ \( [^()]* \) )? ,? \ +(?: to | from ) \ ")
_SETS_TIME = regex.compile(r"(?irx) \b (?: in | for ) \ ")
_NAMES_OTHER_THING = regex.compile(  # "at the 2025/26 level", unlike "in the 2026/27 budget"
    r"(?irx) (?<! \b (?: in | into | within | for | during ) ) \ the \ (?: \w+ \ \(? )?"
)
_OWNS_NEXT = regex.compile(r" (?:of|is|was|will be) ")  # "a tenth of the budget for 2026/27 of £6m"
_ENDS_ENTRY = regex.compile(r"[,;.)]| (?:and|&) |$")
_ARTICLE = regex.compile(r"(?ir)\b(?:the|an?) ")
_LIST_JOINT = regex.compile(r",? and |, ")
_MARKS = " :,=–-()"


def names_other_time(text: str) -> bool:
    """Return whether a text names a time that is not one financial year: "last year", "over the period"."""
    return bool(_OTHER_TIME.search(text) or _CALENDAR_TIME.search(text))


def years_of(text: str, mentions: Sequence[Mention]) -> list[str | None]:
    """Return the year of each sum, or each percentage, of a sentence."""
    periods = find_periods(text)
    if not periods:
        return [None] * len(mentions)
    in_order = _respective_years(text, mentions, periods)
    bound = _bound_years(text, mentions, periods)
    if len(mentions) == len(periods) == 1 and not bound[0]:
        return [_only_year(text, mentions[0], periods[0])]
    return [in_order.get(mention, year) for mention, year in zip(mentions, bound, strict=True)]


def _bound_years(text: str, mentions: Sequence[Mention], periods: Sequence[Period]) -> list[str | None]:
    """Read the sums from left to right. Each can have only a year between itself and the sums beside it."""
    years: list[str | None] = []
    waiting = list(reversed(periods))
    of_change: Period | None = None  # the year of "In 2026/27 it rises by £1 from £4 to £5"
    year_starts = {period.start for period in periods}
    ends_with_year = bool(mentions) and mentions[-1].end + 1 in year_starts  # as in "£1m 26/27 £2m 27/28"
    starts = [0, *(mention.end for mention in mentions)]
    ends = [*(mention.start for mention in mentions[1:]), len(text)]
    for mention, start, end in zip(mentions, starts, ends, strict=False):
        earlier = []
        while waiting and waiting[-1].start < mention.start:
            earlier.append(waiting.pop())
        before = earlier[-1] if earlier and _binds_next_sum(text, earlier, mention) else None
        if of_change and _CONTINUES_CHANGE.fullmatch(text, start, mention.start):
            before = of_change
        elif before and _SETS_TIME.match(text, 0, before.start) and _STARTS_CHANGE.match(text, 0, mention.start):
            of_change = before
        else:
            of_change = None
        if _OLD_VALUE.match(text, 0, mention.start):
            before = None
        is_bound = bool(waiting) and (
            _binds_last_sum(text, mention, waiting[-1], end)
            or _is_straight_after(text, mention, waiting[-1], end if ends_with_year else None)
        )
        after = waiting.pop() if is_bound else None
        period = after or before
        years.append(period.year if period and not _OTHER_TIME.search(_clause(text, mention, start, end)) else None)
    return years


def _binds_next_sum(text: str, earlier: Sequence[Period], mention: Mention) -> bool:
    """Whether the last of some years is that of the next sum: "the 2026/27 gap of £5m", "tax for 2026/27 is £310"."""
    period = earlier[-1]
    between = text[period.end : mention.start].strip(_MARKS)
    if period.is_baseline or CLAUSE_END.search(between):
        return False
    if (limit := _LIMIT.match(text, 0, period.start)) and not (limit["by"] and _REACHES.match(text, 0, mention.start)):
        return False
    has_rival = any(other.year != period.year and not other.is_baseline for other in earlier)
    return len(between.split()) <= (MAX_WORDS_AFTER_RIVAL if has_rival else MAX_WORDS_BEFORE)


def _binds_last_sum(text: str, mention: Mention, period: Period, next_start: int) -> bool:
    """Whether a year is that of the sum before it: "£5m in 2026/27", "£3m of grant for 2026/27"."""
    link = _BINDS_YEAR_AFTER.fullmatch(text, mention.end, period.start) if period.start < next_start else None
    if link is None or period.is_baseline:
        return False
    if link["words"] is None:
        return text.startswith(")", period.end)
    if link["by"] and not _REACHES.match(text, 0, mention.start):  # "to invest £9m by 2030/31" is a total
        return False
    words = link["words"]
    if CLAUSE_END.search(words) or _COMPARISON.search(words) or len(words.split()) > MAX_WORDS_AFTER:
        return False
    return not (words.strip() and _OWNS_NEXT.fullmatch(text, period.end, next_start))


def _is_straight_after(text: str, mention: Mention, period: Period, next_start: int | None) -> bool:
    """Whether a year with no preposition is that of the sum before it: "the £1m 26/27 grant", "£1m 26/27, £2m 27/28".

    `next_start` is that of the next sum, if a list has its years last.
    """
    if text[mention.end : period.start] != " ":
        return False
    ends_entry = period.end + 1 == next_start or _ENDS_ENTRY.match(text, period.end)
    return bool(ends_entry or _ARTICLE.match(text, 0, mention.start))


def _clause(text: str, mention: Mention, start: int, end: int) -> str:
    """The words around a sum, up to the nearest ends of clauses, within some offsets."""
    before = CLAUSE_END.split(text[max(start, mention.start - MAX_CLAUSE_CHARS) : mention.start])[-1]
    after = CLAUSE_END.split(text[mention.end : min(end, mention.end + MAX_CLAUSE_CHARS)])[0]
    return f"{before} {after}"


def _only_year(text: str, mention: Mention, period: Period) -> str | None:
    """The year of a sentence's only sum, unless the sum is compared with it, or is about another time."""
    between = text[min(mention.end, period.end) : max(mention.start, period.start)]
    if period.is_baseline or names_other_time(text) or _NEW_STATEMENT.search(between):
        return None
    if _LIMIT.match(text, 0, period.start) or _OLD_VALUE.match(text, 0, mention.start):
        return None
    if period.start < mention.start:
        return period.year
    if _STARTS_CHANGE.match(text, 0, mention.start) and _COMPARISON.search(between):
        return None  # "up by £1m on the sum for 2025/26"
    return None if _NAMES_OTHER_THING.match(text, 0, period.start) else period.year


def _respective_years(text: str, mentions: Sequence[Mention], periods: Sequence[Period]) -> dict[Mention, str | None]:
    """The years of "£1m and £2m in 2026/27 and 2027/28 respectively". Other lists in such a sentence have none."""
    if "respectively" not in text:
        return {}
    runs = [[mention] for mention in mentions[:1]]
    for last, mention in pairwise(mentions):
        if _LIST_JOINT.fullmatch(text, last.end, mention.start):
            runs[-1].append(mention)
        else:
            runs.append([mention])
    lists = [period.years for period in periods if len(period.years) > 1]
    years: dict[Mention, str | None] = {}
    for run in runs:
        if len(lists) == 1 and len(run) == len(lists[0]):
            years.update(zip(run, lists[0], strict=True))
        elif len(run) > 1 and len(periods) > 1:
            years.update(dict.fromkeys(run))
    return years
