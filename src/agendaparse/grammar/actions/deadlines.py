"""The deadline of an action, as printed: a date, or the name of a time such as "June" or "the next meeting"."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import CAPITALISED_MONTH, LEAP_YEAR, WEEKDAYS, find_dates

MAX_DEADLINE_CHARS = 50

_SEASONS = ("christmas", "easter", "spring", "summer", "autumn", "winter")
_CUE = r"(?i:due\sby|by|before|prior\sto|no\slater\sthan|in\stime\sfor|due:?|deadline:?)\s"
_ARTICLE = r"(?P<article>(?:the\s)?(?:end\s(?:of\s)?)?)"
_HOUR = r"(?:(?:noon|\d\d?(?:[.:]\d\d)?\s?[ap]m)\s(?:on\s)?)?"
_AFTER_CUE = regex.compile(rf"\b{_CUE}{_HOUR}{_ARTICLE}")
_PERIOD = regex.compile(r"\bwithin\s(?:the\snext\s)?\w+\s(?:working\s)?(?:day|week|fortnight|month)s?\b(?!\sof)")
_AT_ANY_WORD = regex.compile(rf"(?<![\w.])(?:{_CUE})?{_ARTICLE}\w")
_NAMED_TIME = regex.compile(
    rf"""(?: {CAPITALISED_MONTH} | {regex.any_title_case((*WEEKDAYS, *_SEASONS))} | [Nn]ext\s[Mm]eeting
      | (?: next | this | the ) \s (?: week | month ) | (?: next | this ) \s {regex.any_title_case(WEEKDAYS)} ) \b
    (?: ,?\s\d{{1,4}}\b | \smeeting )?+ (?!\s\p{{Lu}}\p{{Ll}})     # not "by June Ash"
    """,
    regex.VERBOSE,
)


def deadline_in(task: str) -> str | None:
    """Return the first deadline that a word such as "by" introduces, or else a period: "within 14 days"."""
    deadlines = (_deadline_at(task, start) for start in _AFTER_CUE.finditer(task))
    period = _PERIOD.search(task)
    return next(filter(None, deadlines), period.group() if period else None)


def split_deadline(entry: str) -> tuple[str, str | None]:
    """Split a text from the deadline that ends it, if any: "Clerk, 4 June"."""
    text = entry.removesuffix(".")
    for start in _AT_ANY_WORD.finditer(text, max(0, len(text) - MAX_DEADLINE_CHARS)):
        if (due := _deadline_at(text, start)) == text[start.start("article") :]:
            return text[: start.start()].strip(" ,;/–-"), due
    return entry, None


def _deadline_at(text: str, start: regex.Match[str]) -> str | None:
    article = start["article"]
    offset = start.end("article")
    words = text[offset : offset + MAX_DEADLINE_CHARS]
    dates = find_dates(words, default_year=LEAP_YEAR)
    if dates and dates[0].start == 0:
        return f"{article}{dates[0].raw.removesuffix('.')}"
    named = _NAMED_TIME.match(words)
    return f"{article}{named.group()}" if named else None
