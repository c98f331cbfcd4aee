"""Whether a paper starts on a page, judged from the top of the page and from how it follows the page before.

Each signal has a weight, and a paper starts where the weights add up to `THRESHOLD`. A full title block is enough
by itself. A heading that only resembles one (a title, a date, the name of a body) also needs a break in page numbering
or typography. Signals that the text continues count against both.
"""

from __future__ import annotations

from collections.abc import Iterator

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.models.section import SectionKind
from agendaparse.split.pages import continuity
from agendaparse.split.pages.first_pages import (
    appendix_names,
    continues_list_of_appendices,
    ends_report,
    has_plan_title,
    has_report_title_block,
    head_features,
    heads_further_minutes,
    is_addressed_report,
    is_appendix,
    is_motion_form,
    looks_like_minutes,
    names_report,
    running_heads,
)
from agendaparse.split.pages.kinds import kind_of
from agendaparse.split.pages.last_pages import ends_paper
from agendaparse.split.pages.page_cache import cached_on_page

THRESHOLD = 4.0
DECISIVE = 100.0
WEIGHTS = {
    # The top of the page
    "minutes heading and attendance": DECISIVE,
    "title block": 4.0,
    "kind of paper named": 1.0,
    "display title": 1.0,
    "date": 1.0,
    "council or committee": 0.5,
    "attendance": 1.5,
    "report labels": 1.5,
    "salutation": 3.0,
    # A break between the pages
    "page numbers restart": DECISIVE,
    "page one": 2.5,
    "page numbers end": 0.5,
    "running head changes": 0.5,
    "typeface changes": 1.5,
    "type size changes": 0.5,
    "paper size changes": 1.0,
    "paper shape changes": 3.0,
    "empty page between": 1.5,
    "previous page ends a paper": 1.0,
    # Text that continues
    "page number continues": -DECISIVE,
    "part number continues": -DECISIVE,
    "head repeated": -DECISIVE,
    "end matter of a report": -4.0,
    "labels name no report": -1.5,
    "running head continues": -2.0,
}


def starts_paper(page: PageLayout, before: PageLayout | None) -> bool:
    """Whether a paper starts on a page.

    Args:
        page: A page with text.
        before: The last page before it that is not empty; None for the first.
    """
    return sum(WEIGHTS[signal] for signal in start_signals(page, before)) >= THRESHOLD


def starts_paper_in_sequence(page: PageLayout, before: PageLayout) -> bool:
    """Whether a paper starts on a page of a pack that numbers its pages straight through. Only a title block does."""
    is_titled = looks_like_minutes(page) or (has_report_title_block(page) and names_report(page))
    if not is_titled or ends_report(page) or continuity.repeats_head(before, page):
        return False
    return _has_title_block(page, before)


def start_signals(page: PageLayout, before: PageLayout | None) -> list[str]:
    """The signals for and against a paper starting on a page, as keys of `WEIGHTS`."""
    if before is not None and (signal := _decisive_signal(page, before)):
        return [signal]
    if _has_title_block(page, before):
        return ["title block", *_objections(page, before)]
    if before is None or not before.items or continuity.starts_inside_text(page):
        return []
    head = list(head_features(page))
    if not head or ends_report(page) or appendix_names(page) & appendix_names(before):
        return []
    return [*head, *_breaks(page, before)]


def _objections(page: PageLayout, before: PageLayout | None) -> Iterator[str]:
    """Reasons why labels at the top of a page may be part of a report's body instead of its title block."""
    if before is not None and is_appendix([page], None):
        has_list = continuity.starts_inside_text(page) and any(map(_heads_list_of_appendices, opening_texts(page)))
        if has_list or continues_list_of_appendices(page, before):
            yield "end matter of a report"
        return
    if before is None or not has_report_title_block(page):
        return
    if ends_report(page):
        yield "end matter of a report"
    elif not names_report(page) and continuity.body_font(page) is not None:
        yield "labels name no report"
        yield from {"council or committee", "date"}.intersection(head_features(page))
        yield from _breaks(page, before)


def _heads_list_of_appendices(text: str) -> bool:
    """Whether a text is a heading under which "Appendix 1" is only an entry of a list."""
    return "appendices" in text.casefold() and heading_kind(text) == "appendices"


def _decisive_signal(page: PageLayout, before: PageLayout) -> str | None:
    if heads_further_minutes(page):  # two meetings of one evening share their page numbers
        return "minutes heading and attendance"
    if continuity.page_number_continues(before, page):
        return "page number continues"
    if continuity.part_number_continues(before, page):
        return "part number continues"
    if continuity.own_number(page) == 1 and continuity.own_number(before) is not None:
        return "page numbers restart"
    return "head repeated" if continuity.repeats_head(before, page) else None


def _has_title_block(page: PageLayout, before: PageLayout | None) -> bool:
    """Whether the page has the heading of minutes, a report, a plan or an appendix, and the classifier agrees."""
    heads = {
        "minutes": looks_like_minutes(page),
        "report": has_report_title_block(page),
        "work_plan": has_plan_title(page),
    }
    if is_motion_form(page):
        return True
    appended = is_appendix([page], None)
    if not (appended or any(heads.values())):
        return False  # most pages, which are spared the classifier
    kind = page_kind(page)
    if kind == "work_plan" and not heads[kind]:  # without a plan's title, the labels of a report are a report's
        return heads["report"] and not (before is not None and continuity.repeats_form(before, page))
    if heads["report"] and not heads["minutes"] and names_report(page) and _heads_recommendations(page):
        return True  # a report of another body's meeting reads like minutes
    if kind == "other" and heads["report"] and is_addressed_report(page):
        return True  # the text on a report's first page may read like that of any document
    return heads[kind] if kind in heads else appended and _is_new_appendix(page, before)


def _heads_recommendations(page: PageLayout) -> bool:
    return any(heading_kind(text) == "recommendations" for text in opening_texts(page))


@cached_on_page
def page_kind(page: PageLayout) -> SectionKind:
    """The likeliest kind of a paper that starts on a page inside a pack, judged by that page alone."""
    return kind_of([page], first=False)


def _is_new_appendix(page: PageLayout, before: PageLayout | None) -> bool:
    """An appendix's running head may first appear on its second page, where it starts nothing."""
    if before is None or not running_heads([page]):
        return True
    return running_heads([page]) != running_heads([before]) and not appendix_names(page) & appendix_names(before)


def _breaks(page: PageLayout, before: PageLayout) -> Iterator[str]:
    """Signals that the two pages were produced separately, or together."""
    if continuity.own_number(page) == 1:
        yield "page one"
    elif continuity.own_number(page) is None and continuity.own_number(before) is not None:
        yield "page numbers end"
    running, previous = continuity.running_text(page), continuity.running_text(before)
    if running & previous:
        yield "running head continues"
    elif running or previous:
        yield "running head changes"
    body, previous_body = continuity.body_font(page), continuity.body_font(before)
    if body and previous_body and body != previous_body:
        yield "typeface changes" if body[0] != previous_body[0] else "type size changes"
    if continuity.paper_size_changes(before, page):
        yield "paper shape changes" if continuity.paper_shape_changes(before, page) else "paper size changes"
    if page.number > before.number + 1:
        yield "empty page between"
    if ends_paper(before):
        yield "previous page ends a paper"
