"""Find where the pack of a second meeting starts in a file. Its papers take nothing from the first front sheet."""

import datetime as dt
from collections.abc import Collection, Sequence
from itertools import islice

from agendaparse.document.texts import opening_texts
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.label import label_front_sheet
from agendaparse.extractors.meeting.records import build_meeting
from agendaparse.extractors.resolve import resolve_meeting
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.names import is_welsh
from agendaparse.grammar.reports.appendices import heads_appendix, read_appendix
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import parse_int
from agendaparse.models import Meeting
from agendaparse.models.common import line_span
from agendaparse.models.section import FRONT_KINDS
from agendaparse.split import Paper
from agendaparse.split.assignment import Listing
from agendaparse.split.candidates import TITLE_LINES
from agendaparse.split.pages.first_pages import is_appendix
from agendaparse.split.paging import read_paging
from agendaparse.split.starts import Place
from agendaparse.utils.grouping import group_consecutive

MAX_COVER_BLOCKS = 2  # "Appendix A" and its title

_AGENDA = regex.compile(r"\bagenda\b(?! item)", regex.I)
_SAYS_ATTACHED = regex.compile(r"\b(?:attached|appended|enclosed)\b", regex.I)
_ABOUT_AN_AGENDA = regex.compile(r"\b(?:draft agenda|agenda (?:for|of) (?!this\b))", regex.I)


def find_second_pack(papers: Sequence[Paper], agenda: Listing, ctx: Context) -> Place | None:
    """The start of the first front sheet that is for another meeting and is not attached, which is also reported."""
    printed = [paper for paper in papers if paper.kind != "blank"]
    sheets = [index for index, paper in enumerate(printed) if paper.kind in FRONT_KINDS]
    if len(sheets) < 2 or (first := announced_meeting(printed[sheets[0]], ctx)) is None:
        return None
    for index in sheets[1:]:
        sheet = printed[index]
        if _is_marked_as_attached(sheet, printed[:index], agenda) or _is_introduced(printed[index - 1], agenda):
            continue
        if _precedes_listed_report(sheet, printed[index + 1 :], agenda):
            continue
        other = announced_meeting(sheet, ctx)
        if other and _are_different(first, other) and not _resumes(printed[index + 1 :], first, other):
            ctx.add_diagnostic("second-pack", _message(sheet, other, papers[-1], ctx), islice(sheet.blocks, 1))
            return sheet.place
    return None


def announced_meeting(sheet: Paper, ctx: Context) -> Meeting | None:
    """The meeting that a front sheet names by itself. The file's properties may be those of another pack."""
    return resolve_meeting(build_meeting(label_front_sheet([sheet], {}), ctx.fresh()))


def later_meetings(places: Collection[Place], papers: Sequence[Paper], ctx: Context) -> dict[Place, Meeting | None]:
    """The meeting of the papers at some places in later packs, which is that of the last front sheet before each."""
    later = [paper for paper in papers if paper.in_later_pack]
    meetings: dict[Place, Meeting | None] = {}
    for pack in group_consecutive(later, lambda _, paper: paper.kind not in FRONT_KINDS):
        wanted = [paper.place for paper in pack if paper.place in places]
        if wanted and pack[0].kind in FRONT_KINDS:
            meetings |= dict.fromkeys(wanted, ctx.guarded(announced_meeting, pack[0], ctx))
    return meetings


def _is_marked_as_attached(sheet: Paper, before: Sequence[Paper], agenda: Listing) -> bool:
    """Whether a front sheet is headed as an appendix, or has the stamp, bookmark or pages of an item."""
    if sheet.pages[0].stamped_item or any(start.item for start in sheet.starts if start.source == "outline"):
        return True
    paging = read_paging(sheet.pages[:1])
    earlier_paging = read_paging([page for paper in before for page in paper.pages])
    if paging.shift is not None and paging.shift == earlier_paging.shift and _is_in_ranges(sheet, agenda):
        return True
    return is_appendix(sheet.pages, sheet.title)


def _is_in_ranges(sheet: Paper, agenda: Listing) -> bool:
    number = parse_int(sheet.pages[0].printed_number or "")
    return number is not None and any(first <= number <= last for first, last in agenda.ranges.values())


def _is_introduced(previous: Paper, agenda: Listing) -> bool:
    """Whether an item is about another agenda, or the paper before a front sheet is its cover or attaches one."""
    if any(map(_ABOUT_AN_AGENDA.search, agenda.titles.values())):
        return True
    texts = [block.full_text for block in previous.blocks]
    if previous.kind not in ("report", "appendix"):
        return any(map(heads_appendix, texts[-1:]))
    if len(texts) <= MAX_COVER_BLOCKS:
        return previous.kind == "appendix"
    return any(read_appendix(text) or _SAYS_ATTACHED.search(text) for text in texts if _AGENDA.search(text))


def _precedes_listed_report(sheet: Paper, later: Sequence[Paper], agenda: Listing) -> bool:
    """Whether the next paper is an undated report whose title is on the first agenda, and not on this sheet."""
    if not later or later[0].kind != "report" or _opening_dates(later[0]):
        return False
    title = fold(later[0].title or "")
    numbered = [block for block in islice(later[0].blocks, 1) if block.label]  # may be the sheet's last item
    own_text = fold(" ".join(block.text for block in (*sheet.blocks, *numbered)))
    return title in map(fold, agenda.titles.values()) and title not in own_text


def _opening_dates(paper: Paper) -> set[dt.date]:
    return {found.date for text in opening_texts(paper.pages[0])[:TITLE_LINES] for found in find_dates(text)}


def _are_different(first: Meeting, other: Meeting) -> bool:
    """Whether two front sheets are for different days or bodies. One may be the other's translation."""
    from agendaparse.matching.titles import same_body  # a single agenda starts faster without it

    if not (first.date and other.date and (other.council or other.committee)):
        return False
    earlier = first if first.date < other.date else other
    if first.date != other.date and not earlier.supplement:  # a supplement may print only the day it was sent
        return True
    names = ((first.council, other.council), (first.committee, other.committee))
    return any(a and b and is_welsh(a) == is_welsh(b) and not same_body(a, b) for a, b in names)


def _resumes(later: Sequence[Paper], first: Meeting, other: Meeting) -> bool:
    """Whether the next report that names either date is for the first meeting, whose pack then goes on."""
    for paper in later:
        dates = _opening_dates(paper) if paper.kind == "report" else set()
        if dates & {first.date, other.date}:
            return other.date not in dates
    return False


def _message(sheet: Paper, meeting: Meeting, last: Paper, ctx: Context) -> str:
    name = ", ".join(dict.fromkeys(filter(None, (meeting.council, meeting.committee, str(meeting.date)))))
    top = next(sheet.blocks)
    if lines := line_span(ctx.cite_lines(top)):
        place = f"line {lines[0]}"
    else:
        place = f"PDF page {sheet.first_page}" if ctx.paged else repr(top.full_text)
    if ctx.paged and not lines and not sheet.index:
        page = sheet.first_page
        remedy = f"Parse it separately with `pages=range({page}, {last.last_page + 1})` or `--pages {page}-`."
    else:
        remedy = "Split the file there, and parse each part."
    return (
        f"The pack of another meeting ({name}) starts at {place}. "
        f"Its agenda and members were not read, and its papers have no agenda item. {remedy}"
    )
