"""Whether a page is the first of a paper, by what stands at its head: the witness of title blocks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import islice, zip_longest

from agendaparse.document import Block, LaidPage, Table
from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.appendices import heads_appendix, lists_appendices, names_appendix, read_appendix
from agendaparse.grammar.attendance_words import tells_present
from agendaparse.grammar.bodies import is_committee
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.item_numbers import named_item
from agendaparse.grammar.label_signs import ANY_REPORT_LABEL, END_LABELS, REPORT_OF, label_count
from agendaparse.grammar.labels import is_generic_title
from agendaparse.grammar.paper_words import says
from agendaparse.grammar.plan_columns import is_meeting_date, names_plan
from agendaparse.grammar.report_headings import read_heading
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import whole
from agendaparse.models.section import SectionKind
from agendaparse.roles.papers.kinds import kind_of

FEW_LABELS = 2  # labels that show a report where it is known to be a paper of an item
REGISTER = 3  # rows and columns from which a table is a list under headings
OPENING_WORDS = 5  # of a sentence, in which minutes say that they are some
HEAD = 10  # blocks among which a title block says what it is
SHORT = 12  # words of a line in the head of a report
TITLE_BLOCK = 16  # blocks among which the labels of a report stand, a letterhead above them
SAME_HEAD = 5  # blocks at the head of two pages that are the same where a title block is printed again


_FURTHER_PAGE = regex.compile(r"\bpage (?!1\b)\d+", regex.IGNORECASE)
_ASKS = regex.either(r"^(?:\d+\W*)?(?:officer )?recommend(?:ation|ed)s?\b", REPORT_OF.pattern)
_PART = regex.compile(r"\(?\d{1,2}(?:\.\d{1,2})+[.):]?")
_NUMBER = regex.compile(r"^\d{1,2}(?:\.\d{0,2})?[.)]?\s+")


def heads_minutes(text: str) -> bool:
    """Whether a text is the heading of minutes, or the sentence that opens them."""
    return says(" ".join(text.split()[:OPENING_WORDS]), "minutes title")


def _texts_for_labels(page: LaidPage) -> list[str]:
    """The first blocks of a page without the tables whose column headings sound like the labels of a title block."""
    heads = [_headings(item) for item in page.items if isinstance(item, Table) and _is_register(item)]
    items = [item for item in page.items if not (isinstance(item, Table) and _headings(item) in heads)]
    return opening_texts(replace(page, items=items)) if len(items) < len(page.items) else opening_texts(page)


def _headings(table: Table) -> list[str]:
    return [cell.text for cell in table.rows[0]] if table.rows else []


def _is_register(table: Table) -> bool:
    """Whether a table lists things under headings: every column headed, rows enough below, and no label opens one."""
    heads = _headings(table)
    if min(len(table.rows), len(heads)) < REGISTER or not all(heads):
        return False
    return not any(row and ANY_REPORT_LABEL.match(row[0].text) for row in table.rows[1:])


def is_appendix(pages: Sequence[LaidPage], title: str | None) -> bool:
    """Whether the pages call themselves an appendix or annex, in the outline or at their head."""
    if title and names_appendix(title):
        return True
    texts = [text for page in pages[:1] for text in opening_texts(page)]
    if sum(map(bool, map(read_appendix, texts))) > 1 or any(
        map(lists_appendices, texts[:2])
    ):  # a list of appendices is none
        return False
    return any(heads_appendix(text) and len(text) < 120 for text in [*texts[:3], *running_heads(pages[:1])])


def running_heads(pages: Sequence[LaidPage]) -> list[str]:
    """What stands over the pages, page numbers aside."""
    return [f.text for page in pages for f in page.furniture if f.kind == "running_head"]


def asks_as_report(pages: Sequence[LaidPage]) -> bool:
    """Whether a paper known to be filed under an item is a report: it says whose it is, or what it recommends."""
    read = [page for page in pages if page.items]
    texts = _texts_for_labels(read[0]) if read else []
    return any(map(_ASKS.search, texts)) and label_count(texts) >= FEW_LABELS


def heads_item(page: LaidPage, known: Mapping[str, str]) -> str | None:
    """The agenda item a page is headed with, by its number or its title.

    Args:
        page: The page.
        known: Items by folded title.
    """
    texts = opening_texts(page)[:HEAD]
    for text, following in zip_longest(texts, texts[1:], fillvalue=""):
        if (item := named_item(text, following)) is not None:
            return item
    for text in map(fold, texts[:3]):
        if text in known:
            return known[text]
    headings = (fold(block.text) for block in islice(blocks_in(page.items), 2) if block.kind == "heading")
    return next((known[title] for text in headings for title in known if text.startswith(f"{title} ")), None)


def opens_document(page: LaidPage, before: LaidPage | None) -> bool:
    """Whether a document begins on this page by the look of it: the witness of title blocks.

    Args:
        page: The page.
        before: The page before it. A page whose own number carries on from it opens nothing.
    """
    if before is not None and _reports_another_meeting(page):
        return True
    if before is not None and (carries_on(before, page) or _counts_on(before, page)):
        return False
    if before is not None and own_number(page) == 1 and own_number(before) is not None:
        return True  # its pages are counted anew
    texts = opening_texts(page)
    if before is not None and len(texts) > SAME_HEAD and texts[:SAME_HEAD] == opening_texts(before)[:SAME_HEAD]:
        return False  # the title block of a summary, printed again over the report itself
    signs: dict[SectionKind, bool] = {
        "minutes": (any(says(text, "minutes title") for text in texts[:6]) or _names_meeting(texts))
        and any(map(tells_present, texts[:25])),
        # The signs must stand at the head: the last page of a report has labels too.
        "report": label_count(_texts_for_labels(page)[:TITLE_BLOCK], besides=END_LABELS) >= 3
        or _is_headed_as_report(texts),
        "work_plan": any(map(names_plan, texts[:2])) and _plans(page),
    }
    appended = is_appendix([page], None)
    if not (appended or any(signs.values())):
        return False  # most pages: what they are need not be asked
    kind = kind_of([page], first=False)
    if kind in signs:  # a plan is known by its title: without one, the labels of a report are a report's
        return signs[kind] or (kind == "work_plan" and signs["report"] and not _repeats_form(before, page))
    if not appended:
        return False
    if before is None or not running_heads([page]):
        return True
    # A title page, or a first page, may be without the running head that the next has.
    return running_heads([page]) != running_heads([before]) and not (_appendix_names(page) & _appendix_names(before))


def _repeats_form(before: LaidPage | None, page: LaidPage) -> bool:
    """Whether a page goes on with the form that the page before it holds: a plan prints one for each decision."""
    forms = [
        {tuple(row[0].text for row in item.rows if row) for item in one.items if isinstance(item, Table)}
        for one in (before, page)
        if one is not None
    ]
    return len(forms) == 2 and any(len(labels) > 1 for labels in forms[0] & forms[1])


def _reports_another_meeting(page: LaidPage) -> bool:
    """Whether minutes are headed at the top of a page, with those present below: of two meetings in one evening."""
    texts = opening_texts(page)[:HEAD]
    headed = next((at for at, text in enumerate(texts[: HEAD // 2]) if says(text, "minutes title")), None)
    return headed is not None and any(map(tells_present, texts[headed + 1 :]))


def _counts_on(before: LaidPage, page: LaidPage) -> bool:
    """Whether the first numbered part of a page is the next after the last of the page before: "8.0" after "7.2"."""
    last, first = (
        [
            label.strip("().:").split(".")
            for block in blocks_in(one.items)
            if _PART.fullmatch(label := block.label or "")
        ]
        for one in (before, page)
    )
    if not last or not first:
        return False
    a, b = whole(last[-1][0]) or 0, whole(first[0][0]) or 0
    return (b == a and len(first[0]) == len(last[-1]) and first[0] != last[-1]) or (b == a + 1 and first[0][1] in "01")


def _names_meeting(texts: Sequence[str]) -> bool:
    """Whether a page is headed with a body and the day it meets."""
    return any(map(is_committee, texts[:4])) and bool(_days_over(texts))


def _days_over(texts: Sequence[str]) -> list[int]:
    return [i for i, text in enumerate(texts[:5]) if len(text.split()) <= SHORT and find_dates(text)]


def _is_headed_as_report(texts: Sequence[str]) -> bool:
    """Whether a page is headed with a body and the day it meets, and below them with what only a report begins with."""
    days = _days_over(texts)
    names = [i for i, text in enumerate(texts[: 2 * HEAD]) if text.isupper() and is_generic_title(text)]
    if names and label_count(texts[names[0] + 1 : names[0] + 1 + HEAD], besides=END_LABELS) >= FEW_LABELS:
        return True  # "REPORT TO COUNCIL" under a letterhead
    if not days or any(map(_FURTHER_PAGE.search, texts[:2])):
        return False
    below = texts[days[0] + 1 : days[0] + 1 + 2 * HEAD]
    short = [_NUMBER.sub("", text) for text in below if len(text.split()) <= SHORT]
    headings = [read_heading(text.partition(":")[0]) for text in short]
    asks = any(says is not None and says.kind in ("purpose", "recommendations", "summary") for says in headings)
    return asks and (_names_meeting(texts) or any(map(REPORT_OF.match, below)))


def _plans(page: LaidPage) -> bool:
    """Whether a page lists what is planned: in a table, or under the days of meetings."""
    dated = [item for item in page.items[:HEAD] if isinstance(item, Block) and is_meeting_date(item.text)]
    return len(dated) > 1 or any(isinstance(item, Table) for item in page.items[:4])


def _appendix_names(page: LaidPage) -> set[str]:
    """The appendices that the head of a page, or what runs over it, names: "appendix a"."""
    texts = [*opening_texts(page)[:3], *running_heads([page])]
    return {fold(found.name) for text in texts if (found := read_appendix(text)) is not None}


def carries_on(before: LaidPage, page: LaidPage) -> bool:
    """Whether a page's own number is the next after that of the page before it."""
    a, b = own_number(before), own_number(page)
    return a is not None and b is not None and b == a + 1


def own_number(page: LaidPage) -> int | None:
    """The number that a paper itself gives a page."""
    return next((whole(f.value) for f in page.furniture if f.kind == "page_number" and f.value != page.printed), None)
