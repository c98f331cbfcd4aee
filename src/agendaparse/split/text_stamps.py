"""The starts that stamps such as "Agenda Item 5" show in converted text.

A converter drops some stamps, so the first one of an item may be on a later page of its paper. It then starts nothing.
"""

from collections.abc import Container, Iterator, Sequence
from dataclasses import replace

from agendaparse.document import PageLayout, Table
from agendaparse.grammar.furniture.titles import MAX_TITLE_LINES, is_issuer_and_date
from agendaparse.grammar.paper_lines import Feature
from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.split.candidates import Lines
from agendaparse.split.paper_ends import after_end_matter
from agendaparse.split.signals import Signal
from agendaparse.split.starts import Start, stamp_starts


def with_stamps(starts: Sequence[Start], pages: Sequence[PageLayout]) -> Iterator[Start]:
    """Add the stamps to the starts that title blocks show. A stamp and the title block below it are one start."""
    lines = Lines(pages, has_breaks=False)
    stamps = {lines.line_at(start.place): start for start in stamp_starts(pages, needs_heading=True)}
    raised = (_raised_to_stamp(start, lines, stamps) for start in reversed(starts))  # the first at a line is kept
    titled = {lines.line_at(start.place): start for start in raised}
    paper_start = 0
    in_minutes = any(Feature.ATTENDANCE in lines.features(at) for at in range(MAX_TITLE_LINES))
    for at, start in sorted((titled | stamps).items()):
        if at not in titled:
            if _is_between_like_tables(lines, paper_start, at):
                continue
            is_above_signature = after_end_matter(lines, at, at + 1) > at
            if is_above_signature or (in_minutes and _is_stamp_of_minutes(lines, paper_start, at)):
                continue
        if start.kind or Signal.SECOND_MEETING in start.signals or lines.has_text(paper_start, at):
            yield start
            paper_start = at
            in_minutes = start.kind == "minutes" or Signal.ATTENDANCE in start.signals


def _raised_to_stamp(start: Start, lines: Lines, stamps: Container[int]) -> Start:
    """Move a report's start up to the stamp of its item, if only the first lines of its title block are above it."""
    top = lines.line_at((start.page, 0))
    if start.kind != "report" or top not in stamps or lines.has_text(top, top + start.index):
        return start
    return start if after_end_matter(lines, top, top + 1) > top else replace(start, index=0)


def _is_stamp_of_minutes(lines: Lines, first: int, stamp: int) -> bool:
    """Whether the minutes above a stamp have had none yet, and its page has their head, a decision or their close."""
    above = range(first, stamp)
    if any(lines.places[at][0].stamped_item or Mark.CLOSE in marks_in(lines.items[at].text) for at in above):
        return False
    page = lines.places[stamp][0]
    if any(is_issuer_and_date(furniture.text) for furniture in page.furniture):
        return True
    return any(marks_in(item.text) & {Mark.DECISION, Mark.CLOSE} for item in page.items)


def _is_between_like_tables(lines: Lines, first: int, stamp: int) -> bool:
    """Whether a paper's first stamp is above a subheading, between two tables that have the same header."""
    around = lines.items[stamp - 1 : stamp + 2 : 2]
    headers = [[cell.text for cell in item.rows[0]] for item in around if isinstance(item, Table)]
    if len(headers) < 2 or headers[0] != headers[1]:
        return False
    return not any(page.stamped_item for page, _ in lines.places[first:stamp])
