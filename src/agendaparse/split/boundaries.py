"""The first pass: go through the candidates in order, and score each by its title block and what is around it.

A page break is evidence and no condition, so without one the lines must show more.
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence

from agendaparse.document import DocumentLayout, PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.paper_lines import (
    Feature,
    Labelled,
)
from agendaparse.split.page_signals import is_first_page, page_signals
from agendaparse.split.pages.cases import case_of
from agendaparse.split.pages.continuity import own_number, page_number_continues, repeats_head, running_text
from agendaparse.split.pages.first_pages import (
    ends_report,
    has_report_title_block,
    is_distribution_list,
    looks_like_minutes,
    names_report,
)
from agendaparse.split.pages.last_pages import closes_minutes, ends_paper, is_signature
from agendaparse.split.scan import Boundary, Opening, Scan
from agendaparse.split.signals import THRESHOLD, TITLE_ONLY, Signal, score
from agendaparse.split.starts import Start, Veto
from agendaparse.split.title_signals import title_signals
from agendaparse.split.vetoes import follows_cover_page, veto_of

MIN_TITLE_SCORE = 2.5  # of the lines of a candidate, below which its context is not examined
_NAMES_ISSUER = frozenset(
    {Labelled.COMMITTEE, Labelled.AUTHOR, Feature.BODY, Feature.FORM, Feature.ENCLOSURE, Feature.APPENDIX}
)
_OF_A_MINUTE = TITLE_ONLY | {Signal.AUTHOR_NAMED, Signal.NUMBERING_CONTINUES}  # "Report of the Panel, 4 May 2031"
_NOT_IN_RUNNING_HEAD = frozenset({Signal.ATTENDANCE, Signal.REPORT_LABELS, Signal.AUTHOR_NAMED})


def first_pass(layout: DocumentLayout) -> tuple[Scan, list[Start]]:
    """The scan of a document and its likely starts, including those that are rejected.

    If the papers run on, a page break may fall even inside a title block. The scan is then repeated, to allow for that.
    """
    scan = Scan(layout, runs_on=not layout.source.paged)
    starts = list(_judge(scan))
    if layout.paged and papers_run_on([start for start in starts if not start.veto]):
        scan = Scan(layout, runs_on=True)
        starts = list(_judge(scan))
    return scan, starts


def papers_run_on(starts: Sequence[Start]) -> bool:
    """Whether a third of the papers start in mid-page, as when a text is printed."""
    in_mid_page = [start for start in starts if start.index]
    return 3 * len(in_mid_page) >= len(starts) > 0


def _judge(scan: Scan) -> Iterator[Start]:
    open_paper = Opening(scan, 0)
    open_case = None
    for at in range(1, len(scan.lines.items)):
        if at not in scan.candidates and not scan.is_page_top(at):
            continue
        here = Boundary(scan, at, open_paper, open_case)
        signals = _signals(here)
        veto = veto_of(here) if score(signals) >= THRESHOLD else Veto.LOW_SCORE
        if score(signal for signal in signals if signal.weight > 0) >= MIN_TITLE_SCORE:
            yield Start(here.top.number, "title", index=scan.lines.places[at][1], signals=tuple(signals), veto=veto)
        if veto is None:
            open_paper = here
            open_case = None
        elif here.starts_page:
            open_case = case_of(here.top) or open_case


def _signals(here: Boundary) -> list[Signal]:
    """The signals of a candidate. What would start a paper in mid-page does so at the top of a page too."""
    signals = _at_page_break(here) if here.scan.is_page_top(here.first) else []
    if score(signals) < THRESHOLD and here.first in here.scan.candidates and Signal.HEAD_REPEATED not in signals:
        return _in_text(here) or signals
    return signals


def _in_text(here: Boundary) -> list[Signal]:
    """The signals of a candidate without those of a printed page's top."""
    title = title_signals(here.features)
    may_be_report = here.open_paper.first or Feature.FIRST_SECTION in here.features  # an agenda lists applications too
    if Labelled.REFERENCE in here.features and may_be_report and _is_new_case(here, here.before):
        title.append(Signal.NEW_APPLICATION)
    if score(title) < MIN_TITLE_SCORE or (here.scan.paged and TITLE_ONLY.issuperset(title)):
        return []
    return [*title, *_position(here), *_objections(here, title)]


def _position(here: Boundary) -> Iterator[Signal]:
    """How likely a paper is to start at such a place in such a document."""
    yield Signal.MANUAL_PAGE_BREAK if here.follows_manual_break else Signal.NO_PAGE_BREAK
    if here.scan.paged:
        yield Signal.PRINTED_PAGE
    if here.scan.starts_with_agenda:
        yield Signal.AFTER_AN_AGENDA
    if here.scan.paged and here.scan.runs_on:
        yield Signal.PAPERS_RUN_ON
    if here.open_paper.first and here.open_paper.starts_page and not here.follows_manual_break:
        yield Signal.PAPERS_START_ON_NEW_PAGES
    if ends_paper(here.before):
        yield Signal.PREVIOUS_PAPER_HAS_ENDED
    if here.is_second_meeting:
        yield Signal.SECOND_MEETING


def _objections(here: Boundary, title: list[Signal]) -> Iterator[Signal]:
    """The signals that a title block is part of the text around it."""
    if _is_only_heading(here, title):
        yield Signal.ONLY_A_HEADING
    if Signal.ATTENDANCE not in title and _is_on_later_page(here):
        yield Signal.PAGE_NUMBER_CONTINUES
    if _is_under(here, Feature.END_MATTER):
        yield Signal.UNDER_A_HEADING_OF_END_MATTER
    if _is_undated_under_item(here):
        yield Signal.UNDATED_UNDER_A_NUMBERED_HEADING
    if Signal.REPORT_LABELS in title and here.features.isdisjoint(_NAMES_ISSUER):
        yield Signal.NAMES_NO_BODY_OR_AUTHOR
    if _NOT_IN_RUNNING_HEAD.isdisjoint(title) and _repeats_dated_line(here):
        yield Signal.RUNNING_HEAD_CONTINUES
    if here.is_inside_minutes or _interrupts_lone_minutes(here, title):
        yield Signal.MINUTES_HAVE_NOT_CLOSED


def _is_only_heading(here: Boundary, title: list[Signal]) -> bool:
    """A heading such as "Minutes of the Cabinet of 4 May 2031" or, in minutes, "Report of the Cabinet"."""
    further = set(title) - TITLE_ONLY
    if further == {Signal.AUTHOR_NAMED}:
        return not here.scan.starts_with_agenda or here.is_inside_minutes
    return not further


def _is_on_later_page(here: Boundary) -> bool:
    """The page is numbered "3" by the open paper, and not by the pack."""
    return here.scan.paged and (own_number(here.scan.page_of(here.first)) or 0) > 1 and not _has_pack_numbers(here)


def _is_under(here: Boundary, feature: Feature) -> bool:
    return feature in here.scan.lines.features(here.first - 1) and not here.follows_manual_break


def _is_undated_under_item(here: Boundary) -> bool:
    """Labels such as "Report of:" and "Wards:" directly under "5. Fees"."""
    is_under_item = _is_under(here, Feature.NUMBER) and not here.before.items[-1].text.endswith(".")
    return is_under_item and here.features.isdisjoint({Feature.DATE, Feature.ENCLOSURE, Feature.MINUTES})


def _repeats_dated_line(here: Boundary) -> bool:
    """The first line is "Cabinet, 4 May 2031", and so was a line about a page above."""
    is_dated = Feature.DATE in here.scan.lines.features(here.first)
    return is_dated and here.top.items[0].text in (item.text for item in here.before.items[1:])


def _interrupts_lone_minutes(here: Boundary, title: list[Signal]) -> bool:
    """The document has no agenda, and "The meeting closed" is not just above."""
    if here.scan.starts_with_agenda or not here.open_paper.is_minutes or here.is_second_meeting:
        return False
    return (here.scan.paged or Signal.ATTENDANCE not in title) and not closes_minutes(here.before)


def _at_page_break(here: Boundary) -> list[Signal]:
    """The signals of a candidate at the top of a page."""
    scan = here.scan
    page = here.top
    last = scan.page_of(here.first - 1)  # the last page on which a block starts
    index = bisect_left(scan.pages, page.number, key=lambda other: other.number)
    if scan.runs_on and here.title_block.end > here.first + len(page.items):
        return []  # its title block starts further down
    if case_of(page) is not None:
        return [Signal.NEW_APPLICATION] if _is_new_case(here, last) or own_number(page) == 1 else []
    if is_distribution_list(page):
        return [Signal.DISTRIBUTION_LIST]
    if _lacks_furniture(scan.pages, index) and Feature.EMPHASIS in here.features:
        return [Signal.PAGE_NUMBERS_AND_RUNNING_HEAD_END]
    before = scan.pages[index - 1]
    is_reached = before is last or any(before.number in item.pages for item in last.items)
    is_padded = not (is_reached or page_number_continues(before, page))
    return _after_page(here, last if is_padded else before, is_padded=is_padded)


def _after_page(here: Boundary, before: PageLayout, *, is_padded: bool) -> list[Signal]:
    """The signals from comparing a page with the one before. `is_padded` says whether empty pages are between them."""
    page = here.top
    if page_number_continues(before, page):
        if not (looks_like_minutes(page) or (names_report(page) and has_report_title_block(page))):
            return []
        if is_padded or _has_pack_numbers(here):
            is_start = not (ends_report(page) or repeats_head(before, page)) and is_first_page(page, before)
            return [Signal.FIRST_PAGE_OF_ITS_KIND] if is_start else []
    if _is_second_page(here, before) and (title := title_signals(here.features)) and _OF_A_MINUTE.issuperset(title):
        return [*title, Signal.PAGE_NUMBER_CONTINUES]
    signals = page_signals(page, before, lambda: title_signals(here.features))
    if not here.scan.paged:
        signals = [
            signal for signal in signals if signal not in (Signal.PAPER_SIZE_CHANGES, Signal.PAPER_SHAPE_CHANGES)
        ]
    if score(signals) >= THRESHOLD and follows_cover_page(here):
        signals.append(Signal.FOLLOWS_ITS_COVER)
    if signals == [Signal.FIRST_PAGE_OF_ITS_KIND] and _starts_with_next_item(here):
        signals.append(Signal.NUMBERING_CONTINUES)
    return signals


def _starts_with_next_item(here: Boundary) -> bool:
    """Whether a page starts with the next item of an agenda or of minutes. Its labels are then that item's details."""
    lines = here.scan.lines
    if (number := lines.number(here.first)) is None or Feature.DATE in here.features:
        return False
    above = map(lines.number, range(here.first - 1, here.open_paper.first - 1, -1))
    if next(filter(None, above), None) != number - 1:
        return False
    return (not here.open_paper.first and here.scan.starts_with_agenda) or here.is_inside_minutes


def _is_second_page(here: Boundary, before: PageLayout) -> bool:
    """Whether "Page 2" follows the first page of minutes, which often has no number and no running head."""
    is_page_two = own_number(here.top) == 2 or (here.top.printed_number == "2" and before.printed_number is None)
    if not is_page_two or before.number != here.open_paper.top.number:
        return False
    return here.open_paper.is_minutes and not closes_minutes(before)


def _has_pack_numbers(here: Boundary) -> bool:
    """Whether the page numbers of the open paper are those of the agenda, or continue them."""
    page = here.scan.page_of(here.open_paper.first)
    return (page.number == 1 or (own_number(page) or 0) > 1) and here.scan.starts_with_agenda


def _is_new_case(here: Boundary, before: PageLayout) -> bool:
    """Minutes record many applications, and a report may repeat the facts of its own after its title page."""
    paper = here.open_paper
    case = case_of(here.top)
    open_case = here.open_case or case_of(paper.top)
    if case is None:
        return False
    is_agenda = paper.first == 0 and here.scan.starts_with_agenda  # which lists the application, but is not about it
    if open_case is None and not is_agenda and any(case in text for text in opening_texts(paper.top)):
        return False
    return case != open_case and not (paper.is_minutes and not closes_minutes(before))


def _lacks_furniture(pages: Sequence[PageLayout], index: int) -> bool:
    """Whether a page lacks the page number and running text of the paper before, which never resume."""
    before, page = pages[index - 1 : index + 1]
    if (own_number(before) or 0) < 2 or not running_text(before) or own_number(page) or running_text(page):
        return False
    later_numbers = (own_number(pages[at]) for at in range(index + 1, len(pages)))
    return next(filter(None, later_numbers), 1) == 1 and not is_signature(page)
