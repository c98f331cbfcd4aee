"""The one score of a candidate, in every format: each signal has a weight, and the weights add up.

The signals come from the lines of the title block, from the page break above it if there is one, and from the paper
that is open (`boundaries`). A page break is evidence and no condition, so without one the lines must show more.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.paper_lines import END_LABELS, MAIN_LABELS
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

THRESHOLD = 4.0
DECISIVE = 100.0
WEIGHTS = {
    # The lines of the title block
    "kind of paper named": 1.0,
    "display title": 1.0,
    "date": 1.0,
    "council or committee": 0.5,
    "attendance": 3.0,
    "chair named": 1.5,
    "author named": 1.0,
    "report labels": 1.5,
    "full set of labels": 2.0,
    "heading of an enclosure": 4.0,
    "name of a form": 2.0,
    "new application": 4.0,
    "end matter of a report": -4.0,
    # The text around it
    "first section of a report": 1.5,
    "under a heading of end matter": -3.0,
    "undated, under a numbered heading": -6.0,
    "names no body or author": -2.0,
    "numbering restarts": 0.5,
    "numbering continues": -2.0,
    "previous paper has ended": 1.0,
    # Its position
    "no page break": -1.0,
    "manual page break": 0.5,
    "papers start on new pages": -1.0,
    "printed page": -1.5,
    "after an agenda": 1.5,
    "papers run on": 1.0,
    "only a heading": -2.5,
    # The page that it starts
    "minutes heading and attendance": DECISIVE,
    "first page of its kind": 4.0,
    "labels name no report": -1.5,
    "salutation": 3.0,
    "distribution list": DECISIVE,
    # The break between the pages
    "page numbers restart": DECISIVE,
    "page numbers and running head end": DECISIVE,
    "page one": 2.5,
    "page numbers end": 0.5,
    "running head changes": 0.5,
    "typeface changes": 1.5,
    "type size changes": 0.5,
    "paper size changes": 1.0,
    "paper shape changes": 3.0,
    "empty page between": 1.5,
    "page number continues": -DECISIVE,
    "part number continues": -DECISIVE,
    "head repeated": -DECISIVE,
    "running head continues": -2.0,
    # The paper that is open
    "minutes have not closed": -2.0,
}
TITLE_ONLY = frozenset({"kind of paper named", "display title", "date", "council or committee", "numbering restarts"})
"""The signals that a heading inside a paper may have too: "Minutes of the Cabinet of 4 May 2031"."""


def score(signals: Iterable[str]) -> float:
    """The sum of the weights of some signals. A paper starts where it reaches `THRESHOLD`."""
    return sum(WEIGHTS[signal] for signal in signals)


def title_signals(found: frozenset[str]) -> list[str]:
    """The signals in the features of a candidate."""
    main = len(found & MAIN_LABELS)
    labels = main + sum(one.endswith(":") for one in found - END_LABELS)  # the main ones count twice
    names_meeting = {"body", "date"} <= found
    has_attendance = "attendance" in found and not found.isdisjoint({"date", "minutes"})
    is_addressed = found & {"committee:", "body", "appendix"} or {"title:", "author:"} <= found
    is_titled = names_meeting or main > 1 or "author:" in found
    tests = {
        "kind of paper named": "kind of paper" in found,
        "display title": "emphasis" in found,
        "date": "date" in found,
        "council or committee": "issuer" in found or names_meeting,
        "attendance": has_attendance,
        "chair named": "chair" in found and names_meeting and not has_attendance,
        "author named": "author:" in found and names_meeting and labels <= 3,
        "report labels": main > ("date:" in found) and labels > 3 and not has_attendance,
        "full set of labels": main > 1 and labels > 4 and is_addressed and not has_attendance,
        "heading of an enclosure": "enclosure" in found,
        "name of a form": {"emphasis", "decision record"} <= found
        or (names_meeting and "issuer" in found and found & {"agenda", "supplement"}),
        "end matter of a report": "end matter" in found,
        "first section of a report": "first section" in found and is_titled and (main or "minutes" not in found),
        "numbering restarts": "numbering restarts" in found and is_titled and (main or "first section" in found),
        "numbering continues": "numbering continues" in found and not has_attendance and "enclosure" not in found,
    }
    return [signal for signal, holds in tests.items() if holds]


def page_signals(title: list[str], page: PageLayout, before: PageLayout) -> list[str]:
    """The signals of a candidate at the top of a page.

    Args:
        title: The signals of its title block.
        page: The page.
        before: The last page before it that is not empty.
    """
    if signal := _decisive_signal(page, before):
        return [signal]
    if is_first_page(page, before):
        return ["first page of its kind", *_objections(title, page, before)]
    if not before.items or continuity.starts_inside_text(page):
        return []
    further = {"salutation": is_enclosed_letter(page), "report labels": title and title_labels(page) >= FEW_LABELS}
    title = [*title, *(signal for signal, holds in further.items() if holds and signal not in title)]
    if not title or ends_report(page) or continuity.repeats_form(before, page):
        return []
    breaks = (one for one in _breaks(page, before) if WEIGHTS[one] > 0 or "name of a form" not in title)  # a letterhead
    return [] if appendix_names(page) & appendix_names(before) else [*title, *breaks]


def _objections(title: list[str], page: PageLayout, before: PageLayout) -> Iterator[str]:
    """Reasons why labels at the top of a page may be part of a report's body instead of its title block."""
    if is_appendix([page], None):
        has_list = continuity.starts_inside_text(page) and any(map(_heads_list_of_appendices, opening_texts(page)))
        if has_list or continues_list_of_appendices(page, before):
            yield "end matter of a report"
    elif has_report_title_block(page) and ends_report(page):
        yield "end matter of a report"
    elif has_report_title_block(page) and not names_report(page) and continuity.body_font(page) is not None:
        yield "labels name no report"
        yield from (signal for signal in title if signal in ("council or committee", "date"))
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


def is_first_page(page: PageLayout, before: PageLayout) -> bool:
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
        return heads["report"] and not continuity.repeats_form(before, page)
    if heads["report"] and not heads["minutes"] and names_report(page) and _heads_recommendations(page):
        return True  # a report of another body's meeting reads like minutes
    if kind == "other" and heads["report"] and is_addressed_report(page):
        return True  # the text on a report's first page may read like that of any document
    return heads[kind] if kind in heads else appended and _is_new_appendix(page, before)


def _heads_recommendations(page: PageLayout) -> bool:
    return any(heading_kind(text) == "recommendations" for text in opening_texts(page))


def _is_new_appendix(page: PageLayout, before: PageLayout) -> bool:
    """An appendix's running head may first appear on its second page, where it starts nothing."""
    if not running_heads([page]):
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
        yield "previous paper has ended"
