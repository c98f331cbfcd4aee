"""Find a report's list of contents, whose lines are worded and often set like its headings."""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, rows_of, section_kind_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.headings import CLOSING_SECTIONS, heading_kind
from agendaparse.grammar.reports.recommendations import reads_as_recommendation, starts_with_lead_in
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import parse_int

_MIN_ENTRIES = 3
_MAX_ENTRY_CHARS = 140
_ENTRY = regex.compile(
    r"""(?: (?:section|part|chapter) \s \w{1,2} \b \W* | [\d.]+ \s \W* )?          # "Section 2 -"
        (?P<title> \p{L} .*? ) [\s.:…]*
        (?: \b (?:(?:pages?|paragraphs?|paras?|sections?) \s)?
            (?P<page> \d{1,3} ) (?: \.\d{1,2} )? (?: \s?-\s? [\d.]{1,6} )? )?    # "page 12", "4.1 - 4.9"
    """,
    regex.VERBOSE,
)


class _Line(NamedTuple):
    """A row of the report. Its `title` has no numbers, and is empty if the row is a sentence or too long."""

    blocks: list[Block]
    title: str
    page: int | None


def contents_blocks(flow: Flow) -> set[int]:
    """Return the identities of the blocks in lists of contents, with or without a heading."""
    lines = list(_lines(flow))
    last_heading = {line.title: at for at, line in enumerate(lines) if line.title and any(map(is_heading, line.blocks))}
    neighbours = Counter(pairwise(line.title for line in lines))
    found: set[int] = set()
    for run in _runs_of_titles(lines):
        recurring = [at for at in run if last_heading.get(lines[at].title, 0) > run[-1]]
        pairs = pairwise(lines[at].title for at in run)
        if 2 * sum(neighbours[pair] > 1 for pair in pairs) >= len(run) - 1:  # a form that is filled in several times
            recurring = []
        for entries in (recurring, _with_rising_pages(run, lines)):
            if _are_contents(entries, lines):
                found.update(id(block) for line in _listed(entries, lines) for block in line.blocks)
    return found


def _lines(flow: Flow) -> Iterator[_Line]:
    for is_text, items in groupby(flow, lambda item: isinstance(item, Block)):
        if is_text:
            yield from map(_read_line, rows_of([item for item in items if isinstance(item, Block)]))
        else:
            yield _Line([], "", None)


def _read_line(row: list[Block]) -> _Line:
    printed = " ".join([row[0].text, *(block.full_text for block in row[1:])])
    if len(printed) > _MAX_ENTRY_CHARS or printed.endswith((".", ";", ",")):
        return _Line(row, "", None)
    match = _ENTRY.fullmatch(fold(printed).strip())
    if match is None:
        return _Line(row, "", None)
    return _Line(row, match["title"], parse_int(match["page"]))


def _runs_of_titles(lines: Sequence[_Line]) -> Iterator[list[int]]:
    """The indices of each run of short lines. One that repeats a line of its run is where the body starts."""
    run: dict[str, int] = {}
    for at, line in enumerate([*lines, _Line([], "", None)]):
        if not line.title or line.title in run:
            if len(run) >= _MIN_ENTRIES:
                yield list(run.values())
            run = {}
        if line.title:
            run[line.title] = at


def _with_rising_pages(run: Sequence[int], lines: Sequence[_Line]) -> list[int]:
    """The lines that end with a number, if these can be pages."""
    pages = {at: page for at in run if (page := lines[at].page) is not None}
    return list(pages) if list(pages.values()) == sorted(pages.values()) and len(set(pages.values())) > 1 else []


def _are_contents(entries: Sequence[int], lines: Sequence[_Line]) -> bool:
    """Whether some lines are most of a list that names a usual part. Clauses and appendices may name chapters too."""
    if len(entries) < _MIN_ENTRIES or 2 * len(entries) <= entries[-1] - entries[0]:
        return False
    above = lines[entries[0] - 1].blocks[:1] if entries[0] else []
    if any(map(_introduces_other_list, above)):
        return False
    return any(heading_kind(lines[at].title) not in (None, "topic") for at in entries)


def _introduces_other_list(block: Block) -> bool:
    if section_kind_of(block) in CLOSING_SECTIONS:
        return True
    return starts_with_lead_in(block.text) or reads_as_recommendation(block.text)


def _listed(entries: Sequence[int], lines: Sequence[_Line]) -> Sequence[_Line]:
    """The lines from the first entry to the last, unless that is set unlike the others and so heads the body."""
    *earlier, last = lines[entries[0] : entries[-1] + 1]
    is_alike = last.blocks[0].emphasis in {line.blocks[0].emphasis for line in earlier}
    return [*earlier, last] if is_alike else earlier
