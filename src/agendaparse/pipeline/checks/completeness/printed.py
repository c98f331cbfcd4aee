"""The printed text of a record's paper, in the forms that the checks compare."""

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.listed import IGNORED_HEADINGS
from agendaparse.grammar.meetings.nouns import COMMITTEE_OR_CABINET
from agendaparse.grammar.text import contains_any, lower_case_words
from agendaparse.models import Minutes, Report, Section, SectionBlock, Where
from agendaparse.models.navigation import section_at
from agendaparse.utils.grouping import group_pairs

Blocks = Sequence[SectionBlock]


TITLE_BLOCKS = 6  # at the start of a paper
_OPEN_MEETING = regex.compile(r"\b(?:(?:parish|town|general|public)\s+(?:meeting|assembly)|AGM)\b", regex.IGNORECASE)
_NAMES_MEETING = regex.compile(
    rf"""
      \b{COMMITTEE_OR_CABINET}\b                                # Audit Committee
    | \bmeeting\ of\b | \w\ meeting$                            # Meeting of the Council, Trustees Meeting
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def committee_line(blocks: Blocks) -> str | None:
    """The line of a paper's title that appears to name who meets. A meeting of electors has no committee."""
    lines = list(lines_of(blocks[:TITLE_BLOCKS]))
    title = " ".join(lines)
    if _OPEN_MEETING.search(title) and "committee" not in title.lower():
        return None
    return first_line_with(_NAMES_MEETING, lines)


def first_line_with(pattern: regex.Pattern[str], lines: Iterable[str]) -> str | None:
    """The first line in which a pattern is found."""
    return next(filter(pattern.search, lines), None)


def with_blocks[Record: (Minutes, Report)](
    records: Sequence[Record], sections: Iterable[Section], kind: str
) -> Iterator[tuple[Record, Blocks]]:
    """Pair each record with the blocks of its paper, or with none if the paper cannot be identified."""
    papers = [section for section in sections if section.kind == kind]
    if len(papers) == len(records):
        yield from zip(records, (paper.blocks for paper in papers), strict=True)
        return
    by_page = group_pairs((block.where[0].page, block) for paper in papers for block in paper.blocks if block.where)
    for record in records:
        if positions := _item_positions(record):
            yield record, _blocks_of_papers_at(positions, papers)
        else:
            pages = sorted({citation.page for citation in record.where if citation.page is not None})
            yield record, [block for page in pages for block in by_page.get(page, ())]


def _item_positions(record: Minutes | Report) -> list[Where]:
    """Where each item of some minutes starts; empty for a report, or if the source has no boxes.

    Pages are not enough, because minutes that resume may share a page with those that are bound into them.
    """
    if not isinstance(record, Minutes):
        return []
    starts = [item.where[0] for item in record.items if item.where]
    return starts if starts and starts[0].bbox else []


def _blocks_of_papers_at(positions: Sequence[Where], papers: Sequence[Section]) -> Blocks:
    cited = {id(section_at(papers, where)) for where in positions}
    return [block for paper in papers if id(paper) in cited for block in paper.blocks]


def without_ignored(blocks: Blocks) -> Blocks:
    """The blocks that do not start with a heading that the profile ignores."""
    if not IGNORED_HEADINGS.added:
        return blocks
    return [
        block for block in blocks if not any(map(IGNORED_HEADINGS.starts, (block.text, f"{block.label} {block.text}")))
    ]


def lines_of(blocks: Blocks) -> Iterator[str]:
    """Yield the text of each block. A table gives one line for each row, with tabs between its cells."""
    for block in blocks:
        if block.table is None:
            yield block.text
        else:
            yield from ("\t".join(filter(None, row)) for row in (block.table.columns, *block.table.rows) if row)


@lru_cache(maxsize=2048)  # several checks compare the same titles and labels
def key_of(text: str | None) -> str:
    """A text without case, spaces and punctuation, for comparing a value with what is printed."""
    return "".join(lower_case_words(text)) if text else ""


def count_cues(pattern: regex.Pattern[str], texts: Sequence[str], words: Sequence[str]) -> int:
    """The number of texts that match. For speed, only texts with one of the lower-case words are tried."""
    return sum(1 for text in texts if contains_any(text.lower(), words) and pattern.search(text))
