"""The rules by which a candidate with a high score is still part of the open paper."""

import datetime as dt
from collections.abc import Callable, Iterator

from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.paper_lines import (
    MAIN_LABELS,
    Feature,
    Labelled,
    dates_in,
)
from agendaparse.grammar.reports.appendices import heads_appendix
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.tables.plan_columns import names_plan
from agendaparse.runtime.deadline import checkpoint
from agendaparse.split.candidates import MAX_LINES, PAGE_LINES
from agendaparse.split.pages.first_pages import (
    appendix_names,
    has_report_title_block,
    is_appendix,
    looks_like_minutes,
)
from agendaparse.split.pages.kinds import page_kind
from agendaparse.split.scan import Boundary
from agendaparse.split.starts import Veto

COVER_WORDS = 60  # a first page with no more words than this is a cover
_LATER_PAGE = regex.compile(r"\bpage (?!1\b)\d+", regex.IGNORECASE)
_OWN_TOP = frozenset(
    {
        Labelled.AUTHOR,
        Feature.FIRST_SECTION,
        Feature.FORM,
        Feature.ENCLOSURE,
        Feature.KIND_OF_PAPER,
        Labelled.REFERENCE,
        Feature.CHAIR,
    }
)


def veto_of(here: Boundary) -> Veto | None:
    """The first rule that keeps a candidate in the open paper, or None."""
    checkpoint()
    return next((veto for veto, rule in _rules_for(here) if rule(here)), None)


def _rules_for(here: Boundary) -> Iterator[tuple[Veto, Callable[[Boundary], bool]]]:
    """The rules that apply. The better the evidence of a candidate, the fewer there are."""
    yield Veto.AGENDA_OF_FRONT_SHEET, _is_own_agenda
    if here.scan.paged and here.starts_page and here.open_paper.starts_page:
        yield Veto.INSIDE_MINUTES, _is_page_of_first_minutes
        yield Veto.INSIDE_MINUTES, _is_later_page_of_minutes
        return
    yield Veto.INSIDE_TITLE_BLOCK, _continues_title_block
    if Feature.ATTENDANCE in here.features:
        yield Veto.AFTER_COVER, _follows_cover_lines
    elif Feature.ENCLOSURE in here.features and appendix_names(here.top):
        yield Veto.REPEATED_TITLE, _repeats_appendix
        yield Veto.INSIDE_MINUTES, _is_quoted
    else:
        if not here.scan.starts_with_agenda:
            yield Veto.INSIDE_MINUTES, _is_quoted
            yield Veto.AFTER_COVER, _follows_cover_lines
            yield Veto.CITED_MEETING, _cites_earlier_meeting
            yield Veto.REPEATED_TITLE, _repeats_title
            yield Veto.REPEATED_TITLE, _ends_summary_sheet
        if not here.starts_page:
            yield Veto.ENTRY, _is_entry_of_plan
            yield Veto.ENTRY, _is_under_last_item


def _is_own_agenda(here: Boundary) -> bool:
    """The heading "AGENDA", or a summons, after the first lines of a front sheet."""
    found = here.features
    is_agenda = Feature.AGENDA in found or (Feature.SUMMONS in found and Feature.ATTENDANCE not in found)
    return is_agenda and not (
        here.open_paper.first or found & {Feature.MINUTES, Feature.SUPPLEMENT} or here.open_paper.is_minutes
    )


def _is_page_of_first_minutes(here: Boundary) -> bool:
    """A page between the title "Minutes" at the top of the document and the close of that meeting."""
    return here.top.number <= here.scan.minutes_end


def _is_later_page_of_minutes(here: Boundary) -> bool:
    """A page headed "Minutes, 4 May 2031, page 3", with the date of the open minutes."""
    head = here.scan.lines.items[here.first].text
    if "minutes" not in head.lower() or not _LATER_PAGE.search(head) or not here.open_paper.is_minutes:
        return False
    return Feature.ATTENDANCE not in here.features and bool(dates_in(here.features & here.open_paper.features))


def _is_quoted(here: Boundary) -> bool:
    """A report's labels, with "The meeting closed at 9 pm" further on."""
    return here.is_inside_minutes


def _continues_title_block(here: Boundary) -> bool:
    """Labels under "Appendix 1", with no text between them.

    Whole minutes may be as short. A numbered item or another date tells them from a heading that is printed twice.
    """
    paper = here.open_paper
    if here.first < paper.title_block.end:
        return True
    if here.scan.lines.has_text(paper.first, here.first):
        return False
    if not here.is_second_meeting:
        return True
    above = {feature for at in range(paper.first, here.first) for feature in here.scan.lines.features(at)}
    return Feature.NUMBER not in above and dates_in(here.features) <= above


def _follows_cover_lines(here: Boundary) -> bool:
    """The document starts with "Cabinet, 4 May 2031" and a few notes, and this title block has the same date."""
    if here.open_paper.first:
        return False
    cover = {feature for at in range(min(here.first, PAGE_LINES)) for feature in here.scan.lines.features(at)}
    if cover & {Feature.ATTENDANCE, Feature.AGENDA, Feature.SUMMONS}:
        return False
    is_bare = here.first < MAX_LINES // 2 and cover.isdisjoint({Feature.NUMBER, Feature.FIRST_SECTION, *MAIN_LABELS})
    return (is_bare or Feature.ATTENDANCE in here.features) and bool(dates_in(cover & here.features))


def _is_earlier(here: Boundary) -> bool:
    own_date = min(dates_in(here.open_paper.features), default=dt.date.min)
    return any(date < own_date for date in dates_in(here.features))


def _cites_earlier_meeting(here: Boundary) -> bool:
    """The labels "Committee:" and "Date:" of an earlier decision, without an author or a first section."""
    return _is_earlier(here) and here.features.isdisjoint(_OWN_TOP) and not here.starts_page


def _repeats_appendix(here: Boundary) -> bool:
    """The heading "Appendix 1" inside Appendix 1."""
    return appendix_names(here.top) <= appendix_names(here.open_paper.top)


def _repeats_title(here: Boundary) -> bool:
    """A report prints "Subject: Fees" and its other labels again after a summary."""
    lines = here.scan.lines
    own = {item.text for item in lines.items[here.open_paper.first : here.open_paper.title_block.end]}
    new = (lines.features(at) for at in range(here.first, here.title_block.end) if lines.items[at].text not in own)
    return Labelled.TITLE in here.features and all(line - {Feature.EMPHASIS} == {Feature.FIRST_SECTION} for line in new)


def _ends_summary_sheet(here: Boundary) -> bool:
    """A timetable of meetings without a title or an author, and then the report's own title again."""
    items = here.scan.lines.items
    if not here.features.isdisjoint({Labelled.TITLE, Labelled.AUTHOR}) or here.title_block.end >= len(items):
        return False
    below = items[here.title_block.end].text
    own = items[here.open_paper.first : here.open_paper.title_block.end]
    may_be_title = line_kind(below) in ("subject", "person")  # many short titles have the shape of a name
    return may_be_title and any(item.text == below for item in own)


def _is_entry_of_plan(here: Boundary) -> bool:
    """The labels "Title:" and "Decision maker:" in a forward plan."""
    if not here.features.isdisjoint({Feature.ENCLOSURE, Feature.FORM}):
        return False
    is_alone = not (here.open_paper.first or here.scan.starts_with_agenda)
    if is_alone and any(names_plan(item.text) for item in here.scan.lines.items[:2]):
        return Feature.NUMBERING_RESTARTS not in here.features
    return Feature.FIRST_SECTION not in here.features and page_kind(here.open_paper.top) == "work_plan"


def _is_under_last_item(here: Boundary) -> bool:
    """The line "Report of the Director" under the last item of an agenda, as under an item further up."""
    above = map(here.scan.candidates.get, range(max(here.open_paper.first + 1, here.first - PAGE_LINES), here.first))
    listed = (other.features for other in above if other and Feature.NUMBERING_CONTINUES in other.features)
    shape = here.features - dates_in(here.features) - {Feature.NUMBERING_RESTARTS}  # that may be in the next paper
    return bool(here.scan.lines.number(here.first - 1)) and any(shape <= features for features in listed)


def follows_cover_page(here: Boundary) -> bool:
    """Whether a page only repeats its paper's heading, or follows a page with little more than "Appendix 1"."""
    page = here.top
    if has_report_title_block(page) or looks_like_minutes(page) or Feature.ATTENDANCE in here.features:
        return False
    cover = here.open_paper.top
    heading = opening_texts(page)[:1]
    if heading == opening_texts(cover)[:1] and any(map(find_dates, heading)):
        return True  # a running head that layout left in the text
    if appendix_names(page) and appendix_names(cover):
        return _repeats_appendix(here) and is_appendix([cover], None)
    if any(map(heads_appendix, opening_texts(page)[:3])) or Feature.KIND_OF_PAPER in here.features:
        return False
    is_next = here.first == here.open_paper.first + len(cover.items)
    is_short = is_next and sum(block.word_count for block in blocks_in(cover.items)) <= COVER_WORDS
    return is_short and (cover.number == 1 or is_appendix([cover], None))
