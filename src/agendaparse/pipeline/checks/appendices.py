"""Evidence that two appendices of a report were returned as one section.

A list that is longer than the appendices found is not enough, because a pack often leaves out a long document. A place
inside an appendix must also look like the start of another.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice, pairwise, takewhile
from typing import NamedTuple

from agendaparse.document import Block, PageLayout
from agendaparse.document.texts import blocks_in
from agendaparse.extractors.common.context import Context
from agendaparse.grammar.reports.appendices import cited_appendices, read_appendix
from agendaparse.grammar.reports.paper_lists import is_published_elsewhere, refers_to_attachment
from agendaparse.matching.appendix_titles import describes
from agendaparse.matching.papers import Listed, label_in, listed_appendix, subject_of
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.split import Paper
from agendaparse.split.pages import continuity
from agendaparse.split.pages.continuity import has_other_typeface
from agendaparse.split.pages.first_pages import TITLE_BLOCKS, is_enclosed_letter
from agendaparse.split.pages.last_pages import is_placeholder
from agendaparse.split.pages.titles import MAX_TITLE_WORDS
from agendaparse.split.report_ends import has_display_title
from agendaparse.split.starts import Place


class _Join(NamedTuple):
    """An appendix, and the line in it at which another may start."""

    appendix: Paper
    first_line: Block


def check_appendices(papers: Sequence[Paper], lists: Iterable[tuple[Paper, Sequence[str]]], ctx: Context) -> None:
    """Add `section-uncertain` for each report that lacks an appendix, if another appendix seems to hold it.

    Args:
        papers: The papers of a pack.
        lists: Each report, with its list of appendices.
        ctx: Collects the diagnostics.
    """
    reported: set[Place] = set()  # an earlier report that is attached to another has the same papers behind it
    for report, entries in lists:
        found = _papers_behind(report, papers)
        if not found or any(paper.bookmarked for paper in found):  # the publisher has marked each file
            continue
        join = next(_joins(report, found, _expected(report, entries), paged=ctx.paged), None)
        if join is None or join.appendix.place in reported:
            continue
        reported.add(join.appendix.place)
        owner = f"the report for item {report.agenda_item}" if report.agenda_item else "a report"
        holder = f"the appendix {quoted(join.appendix.title)}" if join.appendix.title else "the one before it"
        message = (
            f"The appendices of {owner} seem to have run together. "
            f"One may start at {quoted(join.first_line.text)}, which is returned as part of {holder}."
        )
        ctx.add_diagnostic("section-uncertain", message, join.first_line)


def _joins(report: Paper, found: Sequence[Paper], expected: Sequence[Listed], *, paged: bool) -> Iterator[_Join]:
    """The places where an expected appendix may start inside one that was found, with the best evidence first."""
    if len(found) >= len(expected):
        return
    appendices = [paper for paper in found if paper.kind == "appendix"]
    tops = list(map(_top_of, found))
    missing = [entry for entry in expected if not any(_is_named(entry, top) for top in tops)]
    for appendix in appendices:
        yield from (_Join(appendix, line) for line in _named_starts(appendix, missing, paged=paged))
    if not paged or _lacks_unnamed_appendix(report):
        return
    for appendix in appendices:
        yield from (_Join(appendix, line) for line in _first_lines_of_other_files(appendix))


def _papers_behind(report: Paper, papers: Sequence[Paper]) -> list[Paper]:
    """The rest of a report's item. An appendix may have been taken for a report or for minutes."""

    def is_in_item(paper: Paper) -> bool:
        if paper.agenda_item is None:
            return paper.kind != "report"
        return paper.agenda_item == report.agenda_item

    later = (paper for paper in papers if paper.place > report.place)
    printed = (paper for paper in later if paper.kind != "blank" and not is_placeholder(paper.pages[0]))
    return list(takewhile(is_in_item, printed))


def _expected(report: Paper, entries: Sequence[str]) -> list[Listed]:
    """The appendices that a report lists, or else refers to, without those that it says are not in the pack."""
    elsewhere = {label.casefold() for label in cited_appendices(_notes_of_absence(report))}
    listed = [listed_appendix(entry) for entry in entries if not is_published_elsewhere(entry)]
    if not entries:
        cited = cited_appendices(block.text for block in report.blocks)
        listed = [listed_appendix(f"Appendix {label}") for label in sorted(cited)]
    return [entry for entry in listed if entry.label not in elsewhere]


def _notes_of_absence(report: Paper) -> list[str]:
    """The paragraphs which say that something attached is exempt, or is not printed in the pack."""
    texts = (block.text for block in report.blocks)
    return [text for text in texts if refers_to_attachment([text]) and is_published_elsewhere(text)]


def _lacks_unnamed_appendix(report: Paper) -> bool:
    """Whether a report says that an appendix is not in the pack, but not which: "The bids are in an exempt annex"."""
    return any(not cited_appendices([note]) for note in _notes_of_absence(report))


def _top_of(paper: Paper) -> list[str]:
    return [paper.title or "", *(block.text for block in _title_lines(paper.pages[0]))]


def _title_lines(page: PageLayout) -> list[Block]:
    return [block for block in islice(blocks_in(page.items), TITLE_BLOCKS) if block.word_count <= MAX_TITLE_WORDS]


def _is_named(entry: Listed, lines: Sequence[str]) -> bool:
    """Whether one of some lines starts with the label of an entry, or has most of its words."""
    labels = (label_in(line) for line in lines if read_appendix(line))
    if entry.label is not None and entry.label in labels:
        return True
    return any(describes(entry, subject_of(line)) for line in lines)


def _named_starts(appendix: Paper, missing: Sequence[Listed], *, paged: bool) -> Iterator[Block]:
    """The titles in an appendix that name a missing one. In a file with pages, they must be at the top of a page."""
    if paged:
        lines = [block for page, _ in _fresh_pages(appendix) for block in _title_lines(page)]
    else:
        lines = [item for item in appendix.items[TITLE_BLOCKS:] if isinstance(item, Block) and item.emphasised]
    for block in lines:
        if not block.text.endswith(".") and any(_is_named(entry, [block.text]) for entry in missing):
            yield block


def _first_lines_of_other_files(appendix: Paper) -> Iterator[Block]:
    """The first line of each page that is numbered 1, starts a letter, or has a large title in another format."""
    for page, before in _fresh_pages(appendix):
        is_renumbered = continuity.own_number(page) == 1 and continuity.own_number(before) is not None
        is_resized = page.landscape != before.landscape or continuity.paper_size_changes(before, page)
        is_restyled = is_resized or has_other_typeface(page, before)
        if is_renumbered or is_enclosed_letter(page) or (is_restyled and has_display_title(page, before)):
            yield from _title_lines(page)[:1]


def _fresh_pages(appendix: Paper) -> Iterator[tuple[PageLayout, PageLayout]]:
    """Each later page whose numbers and running text do not continue the page before it, with that page."""
    for before, page in pairwise(page for page in appendix.pages if page.items):
        is_numbered_on = continuity.page_number_continues(before, page) or continuity.part_number_continues(
            before, page
        )
        if not (is_numbered_on or continuity.running_text(page) & continuity.running_text(before)):
            yield page, before
