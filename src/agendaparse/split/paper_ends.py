"""Leave the last lines of a paper with it, where no page break separates them from the next title block.

A signature and contact details are short, emphasised and labelled, so both passes may take them for a letterhead.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, Table
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.posts import has_job_word
from agendaparse.grammar.paper_lines import END_FEATURES, MAIN_LABELS, Feature, Labelled
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.split.candidates import Lines
from agendaparse.split.starts import Start

_CLOSING_LINES = END_FEATURES | {Labelled.WARDS}
_NAMES_PAPER = frozenset({Feature.DATE, Feature.KIND_OF_PAPER, Feature.APPENDIX, Labelled.COMMITTEE})


def below_end_matter(lines: Lines, starts: Sequence[Start]) -> Iterator[Start]:
    """Move each start below the lines that end the paper above. A start that has no other lines is dropped."""
    firsts = [lines.line_at(start.place) for start in starts]
    for start, (first, end) in zip(starts, pairwise([*firsts, len(lines.items)]), strict=True):
        at = after_end_matter(lines, first, end)
        if at < end:
            page, index = lines.places[at]
            yield replace(start, page=page.number, index=index)


def after_end_matter(lines: Lines, first: int, end: int) -> int:
    """The first of some lines that does not end the paper above them, or `end`."""
    for at in range(first, end):
        if lines.starts_page(at) or lines.features(at) & _NAMES_PAPER:
            return at
        # A title block may start with "Contact:", so such a label counts only below other end matter.
        continues = at > first and _may_close_report(lines, at)
        if not (continues or _is_in_signature(lines, at) or _is_in_contact_section(lines, at)):
            return at
    return end


def _is_in_signature(lines: Lines, at: int) -> bool:
    return _is_post_under_name(lines, at) or _is_post_under_name(lines, at + 1)


def _is_post_under_name(lines: Lines, at: int) -> bool:
    """Whether a line is "Chief Executive" under "Ann Ash", just after a report's background papers or contact."""
    if at >= len(lines.items) or lines.features(at) & (_NAMES_PAPER | MAIN_LABELS):
        return False
    post = lines.items[at]
    if not (isinstance(post, Block) and is_person_name(lines.items[at - 1].text)):
        return False
    follows_end_matter = any(lines.features(above) & END_FEATURES for above in (at - 3, at - 2))
    return follows_end_matter and (post.after_line_break or has_job_word(post.text))


def _is_in_contact_section(lines: Lines, at: int) -> bool:
    """Whether a line is the heading "Contact details" above a table, or is that table."""
    heading = at - 1 if isinstance(lines.items[at], Table) else at
    has_table = any(isinstance(item, Table) for item in lines.items[heading + 1 : heading + 2])
    return has_table and heading_kind(lines.items[heading].text) == "contacts"


def _may_close_report(lines: Lines, at: int) -> bool:
    """Whether a line is one such as "Background papers: None", a web address, or the line that introduces one."""
    if lines.features(at) & _CLOSING_LINES:
        return True
    link = at + 1 if lines.items[at].text.endswith(":") else at
    return any(item.text.startswith(("http", "www.")) for item in lines.items[link : link + 1])
