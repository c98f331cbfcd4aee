"""Rejoin the name or title that wraps at the top of a paper, in the text of a PDF.

It was printed in large type, so its lines are short, and a cover has no prose to show where the margin is.
"""

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.grammar.meetings.bodies import find_council_name, is_committee, may_name_body
from agendaparse.grammar.reports.labels import read_label
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.text import join_lines
from agendaparse.grammar.values import has_digits

MAX_COVER_LINES = 8
MAX_LARGE_LINE_CHARS = 24  # of a title on a cover
MIN_FULL_LINE_CHARS = 32  # of a heading


def with_whole_heading(text: str) -> str:
    """A text with the lines of its opening name or title joined."""
    first_page = text.partition("\f")[0]
    lines = first_page.lstrip("\n").split("\n")
    heading = list(takewhile(bool, map(str.strip, lines)))
    if len(heading) > 1 and _wraps_committee(heading[0], heading[1]):
        count = 2
    elif sum(bool(line.strip()) for line in lines) <= MAX_COVER_LINES:
        count = _count_title_lines(heading)
    else:
        count = 0
    if count < 2:
        return text
    return "\n".join([join_lines(heading[:count]), *lines[count:]]) + text[len(first_page) :]


def _wraps_committee(above: str, below: str) -> bool:
    """Whether a full line names a body only with the next: "PARKS, PIERS AND OPEN SPACES / SCRUTINY BOARD"."""
    if len(above) < MIN_FULL_LINE_CHARS or "  " in above or above.isupper() != below.isupper():
        return False
    return not (find_council_name(above) or is_committee(above)) and is_committee(f"{above} {below}")


def _count_title_lines(heading: Sequence[str]) -> int:
    """Count the short lines in one case that are not a body, a date or a field: "Annual / Pier Review"."""

    def is_title(line: str) -> bool:
        if len(line) > MAX_LARGE_LINE_CHARS or not line[0].isalpha() or line.isupper() != heading[0].isupper():
            return False
        return not (has_digits(line) or ends_clause(line) or may_name_body(line) or read_label(line))

    return len(list(takewhile(is_title, heading)))
