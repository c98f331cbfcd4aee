"""Find the front sheets of other meetings after the first agenda. Each is attached, or starts another pack."""

import datetime as dt
from collections.abc import Iterator

from agendaparse.document import Block
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.agenda_words import is_standing_title, may_head_agenda
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.paper_lines import END_FEATURES, Feature
from agendaparse.grammar.paper_marks import Mark, without_prefix
from agendaparse.split.candidates import MAX_LINES, NUMBER_LINES, PAGE_LINES, TITLE_LINES
from agendaparse.split.second_pass.agenda_titles import Titles
from agendaparse.split.second_pass.marks import Marks

MAX_HEADING_CHARS = 30

_USUAL_BUSINESS = regex.compile(r"\bapologies\b|\bminutes of\b", regex.I)
_OF_OTHER_PAPER = frozenset({Mark.DECISION, Mark.RECOMMENDATION, Mark.CLOSE})
_NAMES_MEETING = frozenset({Feature.ISSUER, Feature.SUMMONS, Feature.AGENDA, Feature.APPENDIX})


def later_notices(marks: Marks, titles: Titles) -> Iterator[range]:
    """The lines of each later front sheet, from its top to its heading "Agenda"."""
    if not titles.end:
        return
    floor = titles.end
    for at in range(titles.end, len(marks.items)):
        if not _heads_business(marks, at):
            continue
        notice = range(_top_of_notice(marks, at, floor), at + 1)
        if _announces_other_meeting(marks, notice, titles):
            yield notice
        floor = at + 1


def _heads_business(marks: Marks, at: int) -> bool:
    """Whether a line or the first cell of a table is "Agenda", above an item such as "Apologies"."""
    item = marks.items[at]
    text = item.text if isinstance(item, Block) else "".join(cell.text for cell in item.cells[:1])
    if len(text) > MAX_HEADING_CHARS or not may_head_agenda(without_prefix(text)):
        return False
    below = blocks_in(marks.items[at : at + NUMBER_LINES])
    return any(is_standing_title(without_prefix(block.text)) or _USUAL_BUSINESS.search(block.text) for block in below)


def _top_of_notice(marks: Marks, heading: int, floor: int) -> int:
    """The highest line that names or dates the meeting, as far as the end of the paper before."""
    top = heading
    is_dated = False
    is_named = False
    for at in range(heading - 1, max(floor, heading - PAGE_LINES) - 1, -1):
        found = marks.lines.features(at)
        item = marks.items[at]
        has_date = isinstance(item, Block) and bool(find_dates(item.full_text))
        is_paragraph = marks.lines.number(at) and not starts_with_person(item.text)  # members may be numbered
        if marks.of[at] & _OF_OTHER_PAPER or is_paragraph:
            break
        is_summons = has_date and at + 1 == top and Feature.ISSUER in marks.lines.features(at - 1)
        if is_dated and is_named and not is_summons and _is_above_notice(marks, at, top):
            break
        if has_date or found & _NAMES_MEETING or Feature.BODY in found or marks.lines.starts_page(at):
            top = at
        is_dated = is_dated or has_date
        is_named = is_named or Feature.BODY in found or Feature.ISSUER in found
    page_top = top - marks.lines.places[top][1]
    has_letterhead = page_top >= floor and marks.lines.starts_page(page_top) and not marks.lines.has_text(page_top, top)
    return page_top if has_letterhead else top


def _is_above_notice(marks: Marks, at: int, top: int) -> bool:
    """Whether a line is on an earlier page than a notice, is far above it, or is the text of another paper."""
    if marks.lines.starts_page(at + 1) or top - at > TITLE_LINES // 2:
        return True
    found = marks.lines.features(at)
    return bool(found & END_FEATURES or found & {Feature.PROSE, Feature.TABLE, Feature.CLOSING, Feature.END_MATTER})


def _announces_other_meeting(marks: Marks, notice: range, titles: Titles) -> bool:
    """Whether some lines name a body, and a date that the first front sheet lacks. Minutes may repeat their agenda."""
    found = {feature for at in notice for feature in marks.lines.features(at)}
    if found.isdisjoint({Feature.BODY, Feature.ISSUER}) or Feature.MINUTES in found:
        return False
    if marks.has(Mark.PRESENT, notice.start, notice.stop):
        return False
    return not _dates_in(marks, notice) <= _dates_in(marks, range(min(titles.first, MAX_LINES)))


def _dates_in(marks: Marks, lines: range) -> set[dt.date]:
    blocks = blocks_in(marks.items[lines.start : lines.stop])
    return {found.date for block in blocks for found in find_dates(block.full_text)}
