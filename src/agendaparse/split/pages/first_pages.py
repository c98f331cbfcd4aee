"""Recognise what starts a page: a title block, a minutes heading, an appendix label, an agenda item."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import islice, takewhile, zip_longest

from agendaparse.document import Block, PageLayout, Table
from agendaparse.document.texts import OPENING_BLOCKS, blocks_in, opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.agenda_words import is_column_heading, is_interests_title
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.meetings.closings import mentions_exclusion
from agendaparse.grammar.meetings.paper_words import has_cue
from agendaparse.grammar.numbers.item_numbers import named_item
from agendaparse.grammar.paper_lines import END_HEADING
from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.grammar.reports.appendices import heads_appendix, lists_appendices, names_appendix, read_appendix
from agendaparse.grammar.reports.headings import heading_kind, read_heading
from agendaparse.grammar.reports.label_features import is_labelled, label_count, opening_label, without_number
from agendaparse.grammar.reports.label_words import AUTHOR_FIELDS, CLOSING_FIELDS, REPORT_OF
from agendaparse.grammar.reports.labels import (
    is_generic_title,
    is_meeting_date_label,
    line_field,
    possible_label,
    starts_with_report_of,
)
from agendaparse.grammar.reports.title_lines import meeting_in_title
from agendaparse.grammar.tables.plan_columns import is_meeting_date, names_plan
from agendaparse.grammar.text import fold
from agendaparse.split.pages.page_cache import cached_on_page

FEW_LABELS = 2  # labels that show a report when something else already suggests one
TITLE_BLOCK_LABELS = 3  # labels that make a title block by themselves
REGISTER_SIZE = 3  # rows and columns from which a table is a list under column headers
OPENING_WORDS = 5  # words of a sentence within which minutes call themselves minutes
TITLE_BLOCKS = 5  # leading blocks that may hold a paper's title, body and date
HEAD_BLOCKS = 10  # leading blocks within which a title block says what the paper is
LABEL_BLOCKS = 16  # leading blocks that may hold a report's labels, after a letterhead
ATTENDANCE_BLOCKS = 25  # leading blocks within which minutes list those present
SHORT_WORDS = 12  # words of a line in a title block
APPENDIX_HEADING_CHARACTERS = 120
MAX_DIVIDER_WORDS = 30
MIN_SLIDES = 3
MAX_SLIDE_WORDS = 90  # on an average page of a presentation
MIN_PROSE_WORDS = 30  # of a paragraph that shows running text

_FURTHER_PAGE = regex.compile(r"\bpage (?!1\b)\d+", regex.IGNORECASE)
_RECOMMEND = regex.compile(r"(?:\d+\W*)?R(?i:ecommend(?:ation|ed)s?)\b")  # in lower case, it continues a sentence
_DISTRIBUTION_LIST = regex.compile(r"\b(?:distribution|circulation) list\b", regex.IGNORECASE)
SALUTATION = regex.compile(r"(?:Dear|Annwyl) \p{Lu}.{1,60}")
_NO_PAPER = regex.compile(r"\(?(?:verbal|oral|late\s+paper|to\s+follow|presentation)\b", regex.IGNORECASE)
_REPORT_NAME = regex.compile(rf"(?:\w+\ )?(?:{REPORT_OF}|report(?:\ (?:to|for|title)\b|$))", regex.IX)  # Annual report
_REPORT_TITLE = regex.compile(r"(?:[^\s:]+ ){0,8}report(?: (?:(?:on|to|for)\b|[-–\d])[^.]*)?$", regex.IGNORECASE)


def heads_minutes(text: str) -> bool:
    """Whether a text is the heading of minutes, or the first sentence."""
    return has_cue(" ".join(text.split()[:OPENING_WORDS]), "minutes title")


@cached_on_page
def heads_further_minutes(page: PageLayout) -> bool:
    """Whether a minutes heading is at the very top of the page, with those present just below it."""
    texts = opening_texts(page)[:HEAD_BLOCKS]
    heading = next((index for index, text in enumerate(texts[:TITLE_BLOCKS]) if has_cue(text, "minutes title")), None)
    return heading is not None and any(map(starts_present_list, texts[heading + 1 :]))


@cached_on_page
def looks_like_minutes(page: PageLayout) -> bool:
    """Whether the page is headed as minutes, or with a body and a date, and lists those present."""
    texts = opening_texts(page)
    if not any(map(starts_present_list, texts[:ATTENDANCE_BLOCKS])):
        return False
    return any(has_cue(text, "minutes title") for text in texts[: TITLE_BLOCKS + 1]) or _names_meeting(texts)


@cached_on_page
def has_report_title_block(page: PageLayout) -> bool:
    """Whether the page starts with the labels of a report, or with a body, a date and a report's first heading."""
    return title_labels(page) >= TITLE_BLOCK_LABELS or _is_headed_as_report(opening_texts(page))


@cached_on_page
def has_plan_title(page: PageLayout) -> bool:
    """Whether the page is titled as a work plan and lists business, in a table or under meeting dates."""
    in_table = bool(page.items) and isinstance(page.items[0], Table)  # where a later cell is an entry of a plan
    if not any(map(names_plan, opening_texts(page)[: 1 if in_table else 2])):
        return False
    dated = [item for item in page.items[:HEAD_BLOCKS] if isinstance(item, Block) and is_meeting_date(item.text)]
    return len(dated) > 1 or any(isinstance(item, Table) for item in page.items[:4])


@cached_on_page
def ends_report(page: PageLayout) -> bool:
    """Whether the page's labels belong to a report's end matter, such as an audit trail.

    The heading of that matter then comes before the second label, whereas a title block has its labels first.
    """
    labels = 0
    for text in opening_texts(page)[:LABEL_BLOCKS]:
        if END_HEADING.fullmatch(text):
            return True
        if is_labelled(text):
            labels += 1
        if labels >= FEW_LABELS:
            break
    return False


def is_appendix(pages: Sequence[PageLayout], title: str | None) -> bool:
    """Whether the pages call themselves an appendix or annex, in their bookmark or at their top."""
    if title and names_appendix(title):
        return True
    texts = [text for page in pages[:1] for text in opening_texts(page)]
    heads = [*texts[:3], *running_heads(pages[:1])]
    if not any(len(text) < APPENDIX_HEADING_CHARACTERS and heads_appendix(text) for text in heads):
        return False
    is_list = len(list(filter(read_appendix, texts))) > 1 or any(map(lists_appendices, texts[:2]))
    return not is_list


def is_distribution_list(page: PageLayout, title: str | None = None) -> bool:
    """Whether a page, or its bookmark, is titled as the list of those who are sent the pack."""
    titles = (title or "", *(block.text for block in islice(blocks_in(page.items), 3) if block.emphasised))
    return any(len(text.split()) <= SHORT_WORDS and _DISTRIBUTION_LIST.search(text) for text in titles)


def is_standing_notice(pages: Sequence[PageLayout], title: str | None) -> bool:
    """Whether a paper is part of the pack's routine and reports nothing, although it may be titled as a report.

    Such are a list of recipients, advice on interests, the motion to exclude the public, and a page that only names
    its item ("Chair's report: verbal").
    """
    first, *others = [page for page in pages if page.items] or pages
    texts = opening_texts(first)
    if is_distribution_list(first, title) or (any(map(is_interests_title, texts[:1])) and not names_report(first)):
        return True
    if others or len(first.items) > OPENING_BLOCKS or has_report_title_block(first):
        return False
    is_divider = sum(len(text.split()) for text in texts) <= MAX_DIVIDER_WORDS and any(map(_NO_PAPER.match, texts))
    return is_divider or any(map(mentions_exclusion, texts[:1]))


def is_slide_deck(pages: Sequence[PageLayout]) -> bool:
    """Whether the pages are a presentation: all landscape, with little text and no title block."""
    printed = [page for page in pages if page.items]
    if len(printed) < MIN_SLIDES or not all(page.landscape for page in printed):
        return False
    words = sum(block.word_count for page in printed for block in blocks_in(page.items))
    return words <= MAX_SLIDE_WORDS * len(printed) and not has_report_title_block(printed[0])


def starts_with_appendix_heading(page: PageLayout, before: PageLayout) -> bool:
    """Whether a page starts with "Appendix 2: Fees", and that is not the end of a list of appendices or a sentence."""
    first = next(blocks_in(page.items), None)
    if first is None or first.label is not None or read_appendix(first.text) is None or not is_appendix([page], None):
        return False
    if first.emphasised:
        return not continues_list_of_appendices(page, before)
    last = [block.text for block in blocks_in(before.items[-1:])]
    in_list = ends_report(page) or any(read_appendix(text) or lists_appendices(text) for text in last)
    return first.word_count <= SHORT_WORDS and not first.text.endswith(".") and not in_list


def continues_list_of_appendices(page: PageLayout, before: PageLayout) -> bool:
    """Whether a page break cuts the heading "Appendices" from its entries: only a few short lines follow it."""
    if len(before.items) < 2 or not lists_appendices(before.items[-1].text) or page.images:
        return False
    return (
        len(page.items) <= LABEL_BLOCKS and all(isinstance(item, Block) for item in page.items) and not has_prose(page)
    )


def names_report(page: PageLayout) -> bool:
    """Whether the top of a page says whose report it is or which body it is for, as most title blocks do."""
    return any(map(_identifies_report, opening_texts(page)[:LABEL_BLOCKS]))


def is_report_title(text: str) -> bool:
    """Whether a line calls its paper a report: "Report on Fees", "Report of the Clerk", "Harbour Annual Report"."""
    return _REPORT_TITLE.match(text) is not None or starts_with_report_of(text)


def _identifies_report(text: str) -> bool:
    if opening_label(text) in ("author", "committee", "agenda_item"):
        return True
    return is_meeting_date_label(possible_label(text)) or _REPORT_NAME.match(text) is not None


def is_addressed_report(page: PageLayout) -> bool:
    """Whether the labels at the top of a page give a report's subject, and whose it is or which body it is for."""
    return names_report(page) and "title" in map(line_field, _texts_for_labels(page)[:HEAD_BLOCKS])


def is_motion_form(page: PageLayout) -> bool:
    """Whether a page is titled as the form for a motion or an amendment. "Motion" alone heads items too."""
    return any(text.lower().endswith(" form") and has_cue(text, "motion form") for text in opening_texts(page)[:1])


@cached_on_page
def appendix_names(page: PageLayout) -> set[str]:
    """The appendices that the top of a page or its running head names, folded: "appendix a"."""
    texts = [*opening_texts(page)[:3], *running_heads([page])]
    return {fold(found.name) for text in texts if (found := read_appendix(text)) is not None}


def running_heads(pages: Sequence[PageLayout]) -> list[str]:
    """The running heads of the pages, without page numbers."""
    return [f.text for page in pages for f in page.furniture if f.kind == "running_head"]


def has_report_wording(pages: Sequence[PageLayout]) -> bool:
    """Whether a paper assigned to an agenda item is a report: it names its author or makes a recommendation."""
    first = next((page for page in pages if page.items), None)
    texts = _texts_for_labels(first) if first else []
    if label_count(texts) < FEW_LABELS:
        return False
    return any(starts_with_report_of(text) or _RECOMMEND.match(text) or _recommends(text) for text in texts)


def is_short_report(page: PageLayout) -> bool:
    """Whether a page has the label of an author at its top, and a recommendation under a heading or label."""
    texts = opening_texts(page)
    has_author = any(line_field(text) in AUTHOR_FIELDS for text in texts[:TITLE_BLOCKS])
    headings = (heading_kind(possible_label(without_number(text))) for text in texts if _recommends(text))
    return has_author and "recommendations" in headings and not is_enclosed_letter(page)


def _recommends(text: str) -> bool:
    return Mark.RECOMMENDATION in marks_in(without_number(text))


def is_briefing(pages: Sequence[PageLayout]) -> bool:
    """Whether a paper without the council's form is addressed to a meeting, in its title or in lines above its text."""
    first = next((page for page in pages if page.items), None)
    if first is None or looks_like_minutes(first):
        return False
    texts = opening_texts(first)
    in_title = meeting_in_title(texts[0]) if texts else None
    return (in_title is not None and in_title[0] is not None) or (_names_meeting(texts) and has_prose(first))


def has_prose(page: PageLayout) -> bool:
    """Whether a page has a long paragraph outside its tables."""
    return any(isinstance(item, Block) and item.word_count >= MIN_PROSE_WORDS for item in page.items)


def heads_item(page: PageLayout, known: Mapping[str, str]) -> str | None:
    """The agenda item whose number or title heads a page. `known` has the item numbers by folded title."""
    if (item := _numbered_item(page)) is not None or not known:
        return item
    texts = opening_texts(page)
    for text in map(fold, texts[:3]):
        if text in known:
            return known[text]
    headings = (fold(block.text) for block in islice(blocks_in(page.items), 2) if block.kind == "heading")
    return next((known[title] for text in headings for title in known if text.startswith(f"{title} ")), None)


@cached_on_page
def _numbered_item(page: PageLayout) -> str | None:
    """The number in a line such as "Agenda Item 5" at the top of a page."""
    texts = opening_texts(page)[:HEAD_BLOCKS]
    for text, following in zip_longest(texts, texts[1:], fillvalue=""):
        if (item := named_item(text, following)) is not None:
            return item
    return None


def is_enclosed_letter(page: PageLayout) -> bool:
    """Whether the top of a page is that of a letter. A summons is part of its front sheet."""
    texts = opening_texts(page)[:ATTENDANCE_BLOCKS]
    return any(map(SALUTATION.fullmatch, texts)) and not any(has_cue(text, "summons") for text in texts)


@cached_on_page
def title_labels(page: PageLayout) -> int:
    """Count the labels at the top of a page, except those that are as common at the end of a report."""
    return label_count(_without_agenda_header(_texts_for_labels(page)[:LABEL_BLOCKS]), besides=CLOSING_FIELDS)


def _without_agenda_header(texts: list[str]) -> list[str]:
    """Drop "Item No. | Title | Page No." from the top of an agenda's page, where it reads like a report's labels."""
    columns = list(takewhile(bool, map(is_column_heading, texts)))
    return texts[len(columns) :] if "pages" in columns else texts


def _texts_for_labels(page: PageLayout) -> list[str]:
    """The first blocks of a page, without tables whose column headers read like the labels of a title block."""
    headers = [header_row(item) for item in page.items if isinstance(item, Table) and is_register(item)]
    items = [item for item in page.items if not (isinstance(item, Table) and header_row(item) in headers)]
    return opening_texts(replace(page, items=items)) if len(items) < len(page.items) else opening_texts(page)


def header_row(table: Table) -> list[str]:
    """The texts of a table's first row."""
    return [cell.text for cell in table.rows[0]] if table.rows else []


def is_register(table: Table) -> bool:
    """Whether a table is a list: every column has a header, there are several rows, and none starts with a label."""
    header = header_row(table)
    if min(len(table.rows), len(header)) < REGISTER_SIZE or not all(header):
        return False
    return not any(row and is_labelled(row[0].text) for row in table.rows[1:])


def _names_meeting(texts: Sequence[str]) -> bool:
    """Whether a page is headed with a committee and a date."""
    return any(map(is_committee, texts[:4])) and _date_line(texts) is not None


def _date_line(texts: Sequence[str]) -> int | None:
    """The index of the first short line with a date in the page's title."""
    short = ((index, text) for index, text in enumerate(texts[:TITLE_BLOCKS]) if len(text.split()) <= SHORT_WORDS)
    return next((index for index, text in short if find_dates(text)), None)


def _is_headed_as_report(texts: Sequence[str]) -> bool:
    """Whether a page has "REPORT TO COUNCIL" and labels, or a body, a date and a heading that reports start with."""
    title = next(
        (index for index, text in enumerate(texts[: 2 * HEAD_BLOCKS]) if text.isupper() and is_generic_title(text)),
        None,
    )
    if title is not None and label_count(texts[title + 1 :][:HEAD_BLOCKS], besides=CLOSING_FIELDS) >= FEW_LABELS:
        return True
    date = _date_line(texts)
    if date is None or any(map(_FURTHER_PAGE.search, texts[:2])):
        return False
    below = texts[date + 1 :][: 2 * HEAD_BLOCKS]
    short = [without_number(text) for text in below if len(text.split()) <= SHORT_WORDS]
    headings = filter(None, (read_heading(text.partition(":")[0]) for text in short))
    has_opening = any(heading.kind in ("purpose", "recommendations", "summary") for heading in headings)
    return has_opening and (_names_meeting(texts) or any(map(starts_with_report_of, below)))
