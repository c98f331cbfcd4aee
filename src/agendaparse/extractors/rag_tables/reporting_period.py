"""The period that a RAG table reports on."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import chain, islice, tee

from agendaparse.document import Block
from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.tables import Found, FoundRagTable
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import ColumnRole
from agendaparse.grammar.tables.periods import (
    MARCH,
    Period,
    dated_period_in,
    financial_years_in,
    find_period,
    month_or_year_in,
    periods_in,
    year_of,
)
from agendaparse.grammar.text import fold
from agendaparse.split import Paper
from agendaparse.utils.grouping import group_pairs

_REPORTING: tuple[ColumnRole, ...] = ("commentary", "status", "actual")
"""Columns whose header may name the period reported on."""
_DEADLINE = regex.compile(
    r"""(?ix) \b(?: by | until | before | (?:due|planned|scheduled|expected)\ (?:in|for)   # by the end of Q3
                  | will\ (?!note|see|recall|be\ aware)                                   # not "Members will note"
                    (?:\w+\ ){1,3}(?:in|from|during) )                                    # will open in Q3
              (?<!\bthis\ report\b[^.]{0,120})                # but not "This report shows progress by the end of Q3"
              \ (?:the\ )?(?:end\ of\ )?(?:the\ )? \w+"""
)
_SINCE = regex.compile(r"(?i)\bsince\b[^,;:(–-]*")  # "Changes since Quarter 2" names an earlier period
MAX_TITLE = 120  # characters
OPENING_BLOCKS = 12  # of a paper, which hold its title


class PeriodFinder:
    """Finds the period of each table of one report."""

    def __init__(self, papers: Sequence[Paper], found: Iterable[Found]) -> None:
        """Take the report and its appendices, and their RAG tables."""
        self._papers = papers
        tables = (table for table in found if isinstance(table, FoundRagTable))
        ignored = (column for table in tables for column in table.structure.columns if column.role in ("due", "ref"))
        self._ignored = {id(block) for column in ignored for cell in column.cells for block in cell.blocks}
        texts = _without_deadlines((block for paper in papers for block in paper.blocks), self._ignored)
        self._labels: Iterator[str] = chain.from_iterable(map(periods_in, texts))

    def period(self, found: FoundRagTable, title: str | None, paper: Paper) -> str | None:
        """The period that a table reports on, in the fullest form that the report prints; None if there is none.

        If it has a row for each period, that is the latest with a result, unless a title says the same more fully.
        """
        named = self._named_period(found, title, paper)
        latest = _latest_reported(found)
        if latest is None or (named and _is_same_period(latest, named)):
            return named
        return _with_year(self._fullest([latest]), [title or "", paper.title or ""])

    def _named_period(self, found: FoundRagTable, title: str | None, paper: Paper) -> str | None:
        """The period that is named nearest to a table."""
        columns = [column for role in _REPORTING if (column := found.structure.column(role)) is not None]
        titles = [title, *(block.text for block in found.headings), paper.title, paper.parent and paper.parent.title]
        texts = [_SINCE.sub("", text) for text in titles if text]
        named = [period for text in (*(c.header for c in columns), *texts) for period in periods_in(text)]
        if named:
            return _with_year(self._fullest(named), texts)
        dated = (c.period.label for c in columns if c.period and c.period.year and not c.period.whole_year)
        if period := next(filter(None, (*map(dated_period_in, texts), *dated)), None) or self._stated_period:
            return period
        return _month_or_year(
            columns, filter(None, (title, paper.title)), has_results="actual" in found.structure.fields
        )

    def _fullest(self, named: Sequence[str]) -> str:
        """The first period, or a later mention that extends it: "Quarter 3" becomes "Quarter 3, 2032/33"."""
        best = named[0]
        for other in named[1:]:
            best = other if fold(other).startswith(fold(best)) else best
        period = find_period(best)
        if period is None or period.year:
            return best
        mentions = chain(_with_dates(named), self._mentions())
        return next((label for label, dated in mentions if dated.month == period.month), best)

    def _mentions(self) -> Iterator[tuple[str, Period]]:
        """Every period with a year that the report names. Its text is searched once, and only as far as needed."""
        self._labels, labels = tee(self._labels)
        return _with_dates(labels)

    @cached_property
    def _stated_period(self) -> str | None:
        """The period in the report's opening lines, else the one it mentions more often than all others together."""
        for paper in self._papers:
            opening = list(_without_deadlines(islice(paper.blocks, OPENING_BLOCKS), self._ignored))
            if named := [label for text in opening if len(text) < MAX_TITLE for label in periods_in(text)]:
                return _with_year(self._fullest(named), opening)
        by_period = group_pairs((period.key, label) for label, period in self._mentions()).values()
        total = sum(map(len, by_period))
        return next((labels[0] for labels in by_period if 2 * len(labels) > total), None)


def own_period(found: FoundRagTable, title: str | None) -> str | None:
    """The period that a table and the lines above it name, whatever the tables around it say."""
    above = [found.above] if found.above else []
    paper = Paper("other", None, None, [], [*above, *found.parts])
    return PeriodFinder([paper], [found]).period(found, title, paper)


def _latest_reported(found: FoundRagTable) -> str | None:
    """The latest period with a result, in a table that has a row for each period of a measure."""
    histories = [row.history for row in found.structure.rows if row.history]
    fullest_last = sorted(histories, key=len)  # which decides between periods that have no year
    timed = [(period, history[-1].label) for history in fullest_last if (period := find_period(history[-1].label))]
    if all(period.year for period, _ in timed):
        timed.sort(key=lambda pair: pair[0].key)
    return timed[-1][1] if timed else None


def _is_same_period(label: str, fuller: str) -> bool:
    """Whether two periods end together, as far as the first shows: "September" and "Quarter 2 2031/32"."""
    period = find_period(label)
    other = find_period(fuller)
    if period is None or other is None:
        return False
    return period.key == other.key if period.year else period.month == other.month


def _without_deadlines(blocks: Iterable[Block], ignored: set[int]) -> Iterator[str]:
    """The texts that may name the period reported on, which a deadline never is, nor a reference such as "H1"."""
    for block in blocks:
        if id(block) not in ignored and periods_in(block.text):
            yield _DEADLINE.sub("", block.text)


def _with_dates(labels: Iterable[str]) -> Iterator[tuple[str, Period]]:
    return ((label, period) for label in labels if (period := find_period(label)) and period.year)


def _month_or_year(columns: Sequence[RagColumn], titles: Iterable[str], *, has_results: bool) -> str | None:
    """The most exact month or year in some headers and titles. Without results, a year is only that of a plan."""
    headed = [c.period.label for c in columns if c.period and c.role != "commentary"]
    titled = (month_or_year_in(title, years=has_results) for title in titles)
    return min(filter(None, (*headed, *titled)), key=_vagueness, default=None)


def _with_year(label: str, titles: Sequence[str]) -> str:
    """A period with the year that a title prints apart from it: "Quarter 2 Scorecard 2031/32"."""
    period = find_period(label)
    if period is None or period.year or year_of(label):
        return label
    for title in titles:
        if period.month == MARCH and " and " in title.lower():  # the last quarter comes with the next year's plans
            continue
        months = {other.month for named in periods_in(title) if (other := find_period(named))}
        if months == {period.month} and len(title) < MAX_TITLE and len(years := financial_years_in(title)) == 1:
            return f"{label} {years[0]}"
    return label


def _vagueness(label: str) -> tuple[bool, bool]:
    """Sort key: a month with its year, then one without, then a whole year."""
    period = find_period(label)
    return (period.whole_year, not period.year) if period else (True, True)
