"""The signals of a start at the top of a page: what the page looks like, and how it differs from the one before."""

from collections.abc import Callable, Iterator

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.split.pages import continuity
from agendaparse.split.pages.first_pages import (
    FEW_LABELS,
    appendix_names,
    continues_list_of_appendices,
    ends_report,
    has_plan_title,
    has_report_title_block,
    heads_further_minutes,
    is_addressed_report,
    is_appendix,
    is_enclosed_letter,
    is_motion_form,
    looks_like_minutes,
    names_report,
    running_heads,
    title_labels,
)
from agendaparse.split.pages.kinds import page_kind
from agendaparse.split.pages.last_pages import ends_paper
from agendaparse.split.signals import Signal


def page_signals(page: PageLayout, before: PageLayout, read_title: Callable[[], list[Signal]] = list) -> list[Signal]:
    """The signals of a candidate at the top of a page.

    Args:
        page: The page.
        before: The last page before it that is not empty.
        read_title: Returns the signals of its title block, which many pages are judged without.
    """
    if signal := _decisive_signal(page, before):
        return [signal]
    if is_first_page(page, before):
        return [Signal.FIRST_PAGE_OF_ITS_KIND, *_objections(read_title(), page, before)]
    if not before.items or continuity.starts_inside_text(page):
        return []
    title = read_title()
    further = [Signal.SALUTATION] if is_enclosed_letter(page) else []
    if title and Signal.REPORT_LABELS not in title and title_labels(page) >= FEW_LABELS:
        further.append(Signal.REPORT_LABELS)
    title = [*title, *further]
    if not title or ends_report(page) or continuity.repeats_form(before, page):
        return []
    if continuity.has_only_running_text(before, page):
        return [Signal.RUNNING_HEAD_CONTINUES]
    may_share_letterhead = Signal.NAME_OF_A_FORM in title
    breaks = (signal for signal in _breaks(page, before) if signal.weight > 0 or not may_share_letterhead)
    return [] if appendix_names(page) & appendix_names(before) else [*title, *breaks]


def _objections(title: list[Signal], page: PageLayout, before: PageLayout) -> Iterator[Signal]:
    """Reasons why labels at the top of a page may be part of a report's body instead of its title block."""
    if is_appendix([page], None):
        has_list = continuity.starts_inside_text(page) and any(map(_heads_list_of_appendices, opening_texts(page)))
        if has_list or continues_list_of_appendices(page, before):
            yield Signal.END_MATTER_OF_A_REPORT
    elif has_report_title_block(page) and ends_report(page):
        yield Signal.END_MATTER_OF_A_REPORT
    elif has_report_title_block(page) and not names_report(page) and continuity.body_font(page) is not None:
        yield Signal.LABELS_NAME_NO_REPORT
        yield from (signal for signal in title if signal in (Signal.COUNCIL_OR_COMMITTEE, Signal.DATE))
        yield from _breaks(page, before)


def _heads_list_of_appendices(text: str) -> bool:
    """Whether a text is a heading under which "Appendix 1" is only an entry of a list."""
    return "appendices" in text.casefold() and heading_kind(text) == "appendices"


def _decisive_signal(page: PageLayout, before: PageLayout) -> Signal | None:
    if heads_further_minutes(page):  # two meetings of one evening share their page numbers
        return Signal.MINUTES_HEADING_AND_ATTENDANCE
    if continuity.page_number_continues(before, page):
        return Signal.PAGE_NUMBER_CONTINUES
    if continuity.part_number_continues(before, page):
        return Signal.PART_NUMBER_CONTINUES
    if continuity.own_number(page) == 1 and continuity.own_number(before) is not None:
        return Signal.PAGE_NUMBERS_RESTART
    return Signal.HEAD_REPEATED if continuity.repeats_head(before, page) else None


def is_first_page(page: PageLayout, before: PageLayout) -> bool:
    """Whether the page has the heading of minutes, a report, a plan or an appendix, and the classifier agrees."""
    heads = {
        "minutes": looks_like_minutes(page),
        "report": has_report_title_block(page),
        "work_plan": has_plan_title(page),
    }
    if is_motion_form(page):
        return True
    starts_appendix = is_appendix([page], None) and _is_new_appendix(page, before)
    if not (starts_appendix or any(heads.values())):
        return False  # most pages, which are spared the classifier
    kind = page_kind(page)
    if kind == "work_plan" and not heads[kind]:  # without a plan's title, the labels of a report are a report's
        return heads["report"] and not continuity.repeats_form(before, page)
    if heads["report"] and not heads["minutes"] and names_report(page) and _heads_recommendations(page):
        return True  # a report of another body's meeting reads like minutes
    if kind == "other" and heads["report"] and is_addressed_report(page):
        return True  # the text on a report's first page may read like that of any document
    return heads.get(kind, starts_appendix)


def _heads_recommendations(page: PageLayout) -> bool:
    return any(heading_kind(text) == "recommendations" for text in opening_texts(page))


def _is_new_appendix(page: PageLayout, before: PageLayout) -> bool:
    """An appendix's running head may first appear on its second page, where it starts nothing."""
    if not running_heads([page]):
        return True
    return running_heads([page]) != running_heads([before]) and not appendix_names(page) & appendix_names(before)


def _breaks(page: PageLayout, before: PageLayout) -> Iterator[Signal]:
    """Signals that the two pages were produced separately, or together."""
    if continuity.own_number(page) == 1:
        yield Signal.PAGE_ONE
    elif continuity.own_number(page) is None and continuity.own_number(before) is not None:
        yield Signal.PAGE_NUMBERS_END
    running = continuity.running_text(page)
    previous = continuity.running_text(before)
    if running & previous:
        yield Signal.RUNNING_HEAD_CONTINUES
    elif running or previous:
        yield Signal.RUNNING_HEAD_CHANGES
    body = continuity.body_font(page)
    previous_body = continuity.body_font(before)
    if body and previous_body and body != previous_body:
        yield Signal.TYPEFACE_CHANGES if body[0] != previous_body[0] else Signal.TYPE_SIZE_CHANGES
    if continuity.paper_size_changes(before, page):
        yield Signal.PAPER_SHAPE_CHANGES if continuity.paper_shape_changes(before, page) else Signal.PAPER_SIZE_CHANGES
    if page.number > before.number + 1:
        yield Signal.EMPTY_PAGE_BETWEEN
    if ends_paper(before):
        yield Signal.PREVIOUS_PAPER_HAS_ENDED
