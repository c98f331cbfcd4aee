"""Recognise the same indicator, action or risk in successive reports, although its number or wording has changed.

The title decides, because references are reused. A row continues an indicator with the same words, else one with the
same reference and most of its words, else the only one whose title has just gained or lost a few words. Two titles
that any table lists together are never a rewording.
"""

import datetime as dt
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from functools import cached_property, lru_cache, partial
from itertools import count

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.period_pieces import DAY_AND_MONTH, PART_OF_YEAR
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import ONES
from agendaparse.utils.grouping import group_by

MIN_SHARED = 3 / 4  # of the longer title's words
MIN_SPELLING_SIMILARITY = 0.9
MIN_STEM_CHARS = 3
MIN_ROOT_CHARS = 4  # of a word that another is derived from; "carers" is not from "cars"

Words = frozenset[str]

_TOKEN = re.compile(r"[^\W\d_]+|\d+|[%£]")
_YEAR = re.compile(r"\b20\d\d(?:[/-](?:20)?\d\d)?\b")
_PERIOD = regex.compile(  # "may" and "mar" are also words, so a month needs a year, brackets or a dash
    rf"""\b(?:{PART_OF_YEAR})(?:\ \d\d/\d\d\b)?
       | (?<=\(|-\ |\b(?:at|to|in|for|of)\ ) {DAY_AND_MONTH} (?:\ ?(?:-|to)\ ?{DAY_AND_MONTH})? (?=\)|$|\ \d)
       | \b{DAY_AND_MONTH}(?=\ 20\d\d)""",
    regex.VERBOSE,
)
_NUMBER_OF = re.compile(r"\bno\.? of\b")
# The ending of "libraries", "recycling" or "visits", but not of "access" or of a short word such as "is".
_SUFFIX = re.compile(rf"(?<=[a-z]{{{MIN_STEM_CHARS}}})(?:ie[sd]|ings?|e[sd]|(?<!s)s|e|ys?)$")
_SMALL_WORDS = frozenset(
    """a all an and are as at be been by for from has have in is of on or our s that the their to total was were which
    who with within""".split()
)
_SYNONYMS = {word: str(number) for number, word in enumerate(ONES)} | {
    "percentage": "%", "percent": "%", "proportion": "%", "avg": "average", "£": "value",
}  # fmt: skip


def ref_key(ref: str | None) -> str:
    """A reference without its case and punctuation: "CS3.1." gives "cs 3 1"."""
    return " ".join(_TOKEN.findall(fold(ref or "")))


def _tokens(title: str) -> list[str]:
    """The words of a title without its period and year, which change with each report."""
    undated = _YEAR.sub(" ", _PERIOD.sub(" ", fold(title)))
    return _TOKEN.findall(_NUMBER_OF.sub("number", undated))


@lru_cache(maxsize=4096)  # each report repeats the titles of the last
def _letters(title: str) -> str:
    """A title without spaces and hyphens, so that "anti-social" is "antisocial"."""
    return "".join(_tokens(title))


@lru_cache(maxsize=4096)
def _words(title: str) -> Words:
    """The stems of the words that say what is measured."""
    tokens = _tokens(title)
    return frozenset(_SUFFIX.sub("", _SYNONYMS.get(token, token)) for token in tokens if token not in _SMALL_WORDS)


_MEASURES = _words("% number average value cost")
_TIME_UNITS = _words("minutes hours days weeks months years")
_TIME_WORDS = _TIME_UNITS | _words("time timescale target working per")
_REPORT_WORDS = _words(
    """appendix table annex report update monitoring review summary performance progress key indicators kpis measures
    scorecard dashboard quarterly annual outturn exceptions corporate council red amber green"""
)
"""Words in the title of a report or table that do not say whose it is."""
_CONTRASTS = _words(
    """major minor other not non without excluding adult children young older male female men women boys girls primary
    secondary urgent emergency routine internal external short long high low north south east west urban rural revenue
    capital domestic commercial first second third off outside"""
)
"""Words that make a different indicator even when they are only added to a title."""
_CONTRASTING_PREFIXES = ("dis", "mis", "non", "pre", "over", "under")  # "un" and "re" are too short to be words
_DERIVING_SUFFIXES = ("or", "er", "ion", "ation", "ment", "al", "anc")  # as stems: "attendance" gives "attendanc"
_CLASS_LETTERS = frozenset("bcd")  # "B roads" only adds a word to "A roads", whose letter is dropped as an article
_INTERCHANGEABLE = (
    _words("repaired fixed mended"),
    _words("decided determined processed handled dealt"),
    _words("answered responded replied"),
    _words("completed finished done undertaken carried out delivered built provided implemented"),
    _words("produce prepare develop create write establish"),
    _words("collected emptied cleared removed"),
    _words("homes houses dwellings properties"),
    _words("staff employees workforce fte"),
    _words("people residents customers clients users"),
    _words("lamps lights"),
    _words("waste refuse rubbish"),
)
"""Words that may replace each other in the title of an indicator that keeps its reference."""


@dataclass(frozen=True, eq=False)
class ReportedRow:
    """A row of a RAG table.

    Attributes:
        ref: Its reference.
        title: Its title.
        table: The title of its table.
        group: The heading of its group.
        date: The date that it reports on.
        result: Its status and its printed result.
        report: The title of its report.
    """

    ref: str | None
    title: str | None
    table: str | None = None
    group: str | None = None
    date: dt.date | None = None
    result: tuple[str | None, str | None] = (None, None)
    report: str | None = None

    @cached_property
    def key(self) -> str:
        """Its reference, for comparing."""
        return ref_key(self.ref)

    @cached_property
    def words(self) -> Words:
        """Its title, for comparing."""
        return _words(self.title or "")


def identify(reports: Iterable[Sequence[ReportedRow]]) -> list[list[int]]:
    """Number the indicators in the reports to one body, which are given oldest first.

    Returns:
        For each report, the number of each row's indicator. Two rows of one report never share a number.
    """
    reports = list(reports)
    known = _Indicators(reports)
    return [known.add_report(rows) for rows in reports]


class _Indicators:
    """The indicators so far, each with its latest row, and indexed by every title and reference that it has had."""

    def __init__(self, reports: Sequence[Sequence[ReportedRow]]) -> None:
        self._tables_of_title: dict[Words, set[tuple[int, str | None]]] = defaultdict(set)
        self._neighbours: dict[ReportedRow, frozenset[Words]] = {}  # the titles in each row's report
        for index, rows in enumerate(reports):
            for together in group_by(rows, lambda row: row.report).values():
                self._neighbours |= dict.fromkeys(together, frozenset(row.words for row in together))
            for row in rows:
                self._tables_of_title[row.words].add((index, row.table))
        self._latest: dict[int, ReportedRow] = {}
        self._numbers = count()
        self._by_title: dict[Words, set[int]] = defaultdict(set)
        self._by_letters: dict[str, set[int]] = defaultdict(set)
        self._by_ref: dict[str, set[int]] = defaultdict(set)
        self._by_word: dict[str, set[int]] = defaultdict(set)

    def add_report(self, rows: Sequence[ReportedRow]) -> list[int]:
        """Match the rows of the next report, by the strongest evidence first. The rest are new indicators."""
        matched: dict[ReportedRow, int] = {}
        self._match(rows, matched, self._with_same_title)
        renumbered = {row.table for row, number in matched.items() if row.key != self._latest[number].key}
        self._match([row for row in rows if row.key and row.table not in renumbered], matched, self._with_same_ref)
        with_similar_title = partial(self._with_similar_title, renumbered=renumbered)
        self._match(rows, matched, with_similar_title, only_unique=True)
        numbers = [matched[row] if row in matched else next(self._numbers) for row in rows]
        for row, number in zip(rows, numbers, strict=True):
            self._latest[number] = row
            self._by_title[row.words].add(number)
            self._by_letters[_letters(row.title or "")].add(number)
            self._by_ref[row.key].add(number)
            for word in row.words:
                self._by_word[word].add(number)
        return numbers

    def _match(
        self,
        rows: Sequence[ReportedRow],
        matched: dict[ReportedRow, int],
        candidates: Callable[[ReportedRow], Iterable[int]],
        *,
        only_unique: bool = False,
    ) -> None:
        """Add pairs to `matched`, one to one, starting with those whose reference and headings agree best."""
        taken = set(matched.values())
        pairs = [
            (row, number)
            for row in rows
            if row not in matched
            for number in sorted(candidates(row))
            if number not in taken and not self._are_namesakes(row, self._latest[number])
        ]
        if only_unique:
            uses = Counter(member for pair in pairs for member in pair)
            pairs = [(row, number) for row, number in pairs if uses[row] == uses[number] == 1]
        pairs.sort(key=lambda pair: _agreement(pair[0], self._latest[pair[1]]), reverse=True)
        for row, number in pairs:
            if row not in matched and number not in taken:
                matched[row] = number
                taken.add(number)

    def _with_same_title(self, row: ReportedRow) -> set[int]:
        if row.words:
            return self._by_title[row.words] | self._by_letters[_letters(row.title or "")]
        return self._by_title[row.words] & self._by_ref[row.key] if row.key else set()

    def _with_same_ref(self, row: ReportedRow) -> list[int]:
        reworded = (number for number in self._by_ref[row.key] if _is_reworded(row.words, self._latest[number].words))
        return [number for number in reworded if not self._are_listed_together(row, self._latest[number])]

    def _with_similar_title(self, row: ReportedRow, renumbered: Collection[str | None]) -> list[int]:
        """A new reference and a new word together make a new indicator, unless the table was renumbered."""
        # Prefix filtering: a title that lacks only a few of these words has one of the rarest.
        subject = _subject(row.words)
        may_lack = int(len(subject) * (1 - MIN_SHARED))
        rarest = sorted((self._by_word[word] for word in subject), key=len)[: may_lack + 1]
        candidates = {number for numbers in rarest for number in numbers}
        if row.key and row.table not in renumbered:
            candidates = {number for number in candidates if self._latest[number].key in ("", row.key)}
        similar = (number for number in candidates if _is_nearly_same(row.words, self._latest[number].words))
        return [number for number in similar if not self._are_listed_together(row, self._latest[number])]

    def _are_namesakes(self, row: ReportedRow, other: ReportedRow) -> bool:
        """Whether two rows with like titles are about different things, such as the sickness of two services."""
        has_other_owner = _name_others(row.report, other.report) or _name_others(row.table, other.table)
        if (has_other_owner or row.table != other.table) and _have_other_results(row, other):
            return True
        if not has_other_owner or (row.key == other.key and any(map(str.isalpha, row.key))):
            return False
        # A report that was only renamed keeps most of its other rows.
        fewer, more = sorted((self._neighbours[row], self._neighbours[other]), key=len)
        others = fewer - {row.words, other.words}
        return 2 * len(others & more) < len(others)

    def _are_listed_together(self, row: ReportedRow, other: ReportedRow) -> bool:
        """Whether a table of any report, earlier or later, has both titles."""
        return not self._tables_of_title[row.words].isdisjoint(self._tables_of_title[other.words])


def _agreement(row: ReportedRow, earlier: ReportedRow) -> tuple[bool, bool, int, bool]:
    """Sort key for the choice between rows with one title, such as the sickness absence of each service."""
    different_words = _words(f"{row.report} {row.table}") ^ _words(f"{earlier.report} {earlier.table}")
    return row.title == earlier.title, row.group == earlier.group, -len(different_words), row.key == earlier.key


def _name_others(first: str | None, second: str | None) -> bool:
    """Whether each of two headings names something that the other does not: "Housing KPIs" and "Leisure KPIs"."""
    first_subject, second_subject = (_subject(_words(heading or "")) - _REPORT_WORDS for heading in (first, second))
    return bool(first_subject - second_subject and second_subject - first_subject)


def _have_other_results(row: ReportedRow, other: ReportedRow) -> bool:
    """Whether two rows give different results for one date."""
    if row.date is None or row.date != other.date:
        return False
    return any(first and second and first != second for first, second in zip(row.result, other.result, strict=True))


def _is_reworded(first: Words, second: Words) -> bool:
    """Whether two titles with one reference mean the same.

    However long they are, one word in place of another makes a different indicator: "food waste" and "garden waste".
    """
    if not first & second or _contradict(first, second):
        return False
    if first <= second or second <= first:
        return True
    added = _subject(first - second)
    removed = _subject(second - first)
    if not added or not removed:
        return len(_subject(first & second)) > len(added | removed)
    if any(added | removed <= words for words in _INTERCHANGEABLE):
        return bool(_subject(first & second))
    if len(added) == len(removed) == 1:
        return _are_variants(*added, *removed)
    return _shared(first, second) >= MIN_SHARED


def _are_variants(first: str, second: str) -> bool:
    """Whether two words differ only by a typing error, or one is made from the other: "footpath", "visitor"."""
    shorter, longer = sorted((first, second), key=len)
    if len(shorter) >= MIN_ROOT_CHARS and longer in (shorter + suffix for suffix in _DERIVING_SUFFIXES):
        return True
    if longer.endswith(shorter):
        prefix = longer.removesuffix(shorter)
        return len(prefix) >= MIN_STEM_CHARS and prefix not in _CONTRASTING_PREFIXES
    return first[0] == second[0] and SequenceMatcher(None, first, second).ratio() >= MIN_SPELLING_SIMILARITY


def _is_nearly_same(first: Words, second: Words) -> bool:
    """Whether one title is the other with a few more words."""
    is_extended = first <= second or second <= first
    return is_extended and not _contradict(first, second) and _shared(first, second) >= MIN_SHARED


def _contradict(first: Words, second: Words) -> bool:
    """Whether two titles differ in a way that matters: "major" and "minor", stage 1 and 2, a number and a share."""
    differences = (first - second, second - first)
    return (
        not _CONTRASTS.isdisjoint(first ^ second)
        or not _CLASS_LETTERS.isdisjoint(first ^ second)
        or all(words & _MEASURES for words in differences)
        or all(words & _TIME_UNITS for words in differences)
        or all(any(map(str.isdecimal, words)) for words in differences)
    )


def _subject(words: Words) -> Words:
    """The words without those that any indicator may have: "% ... within 5 working days"."""
    return frozenset(word for word in words - _MEASURES - _TIME_WORDS if not word.isdecimal())


def _shared(first: Words, second: Words) -> float:
    """The share of the longer subject that is in both titles."""
    return len(_subject(first & second)) / max(len(_subject(first)), len(_subject(second)), 1)
