"""Find the pages of a front sheet by its list of items.

A cover, a membership list and pages of guidance often come before the list. Judged one by one they look like reports
or like nothing, so the list decides: everything up to it is one front sheet.
"""

from collections.abc import Iterator, Sequence
from itertools import islice, takewhile

from agendaparse.document import Block, PageLayout
from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.agenda_words import (
    is_agenda_heading,
    is_column_heading,
    is_standing_title,
    is_supplement_heading,
    may_head_agenda,
)
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.meetings.paper_words import has_cue
from agendaparse.grammar.numbers.examples import match_unusual_number
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.numbers.pages import find_page_range
from agendaparse.grammar.tables.plan_columns import is_plan_title
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.vocabulary import BUILT_IN, using
from agendaparse.split.pages.first_pages import (
    SHORT_WORDS,
    TITLE_BLOCKS,
    has_report_title_block,
    heads_minutes,
    looks_like_minutes,
)
from agendaparse.split.pages.minutes_pages import is_narrative
from agendaparse.split.pages.page_cache import cached_on_page

MAX_PAGES_BEFORE_LIST = 8
MIN_STANDING_TITLES = 2  # that show a list without page ranges
SUMMONS_PAGES = 3  # within which the agenda follows its summons
OPENING_ITEM_BLOCKS = 4  # after a title, in which minutes would say what happened
MAX_BLOCKS_ABOVE = 40  # the heading of an agenda, if that alone shows a front sheet
LIST_BLOCKS = 10  # under that heading, among which are any column headings and the first two items
COVER_HEAD = 12  # blocks in which a cover says what it is
DATE_CHARS = 30  # in which a date that a line starts with has ended

_AGENDA_TITLE = regex.compile(rf"(?:\p{{L}}[^.:]{{0,80}}\s)?(?:meeting|{MEETING_NOUN}|open)\s+agenda", regex.IGNORECASE)
_NUMBER = regex.compile(r"\d{1,3}(?:\s?\.\d{1,2})?[a-z]?[.)]?(?:\s+|$)")


def last_agenda_page(pages: Sequence[PageLayout]) -> int | None:
    """The last page known to hold the list of items, if the document starts with a front sheet."""
    printed = (page for page in pages if page.items)
    cover = next((page for page in pages if page.items), None)
    if cover is None or not _is_cover(cover):
        return None
    announced = False
    for page in islice(printed, MAX_PAGES_BEFORE_LIST):
        if page.stamped_item or looks_like_minutes(page) or (page is not cover and _lists_those_present(page)):
            return None
        announced = announced or _announces_agenda(page)
        if _starts_list(page, announced=announced, supplement=_is_supplement(cover)):
            return _end_of_list(page, printed)
        if page is not cover and has_report_title_block(page):
            return None
    return None


def is_agenda(pages: Sequence[PageLayout]) -> bool:
    """Whether the first pages list business, usually under "Agenda", whatever the wording of the items.

    The list must follow a summons. Otherwise it must be directly under the heading or have the usual items of an
    agenda, without any record of what was said.
    """
    blocks = [block for page in pages[:SUMMONS_PAGES] for block in blocks_in(page.items)]
    heading = None
    if any(map(_has_agenda_heading, pages[:SUMMONS_PAGES])):
        heading = next(index for index, block in enumerate(blocks) if is_agenda_heading(block.full_text))
    if heading is not None and _follows_summons(blocks, heading):
        return True
    return _has_headed_list(blocks) or _has_standing_items(blocks, heading) or _has_bare_list(blocks)


@cached_on_page
def _has_agenda_heading(page: PageLayout) -> bool:
    return any(is_agenda_heading(block.full_text) for block in blocks_in(page.items))


def _has_bare_list(blocks: Sequence[Block]) -> bool:
    """Whether a short sheet ends with numbered titles such as "1. Apologies", with no heading and no text between."""
    if len(blocks) > MAX_BLOCKS_ABOVE:
        return False
    items = list(takewhile(lambda block: block.numeral is not None, reversed(blocks)))
    if len([item for item in items if _is_standing_item(item)]) < MIN_STANDING_TITLES:
        return False
    if any(is_narrative(item.text) or contains_any(item.text, (":", ".", " - ", " – ")) for item in items):
        return False
    return not any(map(_is_of_other_paper, blocks[: -len(items)]))


def _has_standing_items(blocks: Sequence[Block], heading: int | None) -> bool:
    """Whether items such as "1. Apologies" follow the heading or "Cabinet Agenda", and record nothing."""
    titles = (at for at, block in enumerate(blocks[:COVER_HEAD]) if _AGENDA_TITLE.fullmatch(block.full_text))
    title = next(titles, heading)
    if title is None or any(has_cue(block.text, "report title") for block in blocks[:title]):
        return False
    standing = [index for index in range(title, len(blocks)) if _is_standing_item(blocks[index])]
    if len(standing) < MIN_STANDING_TITLES:
        return False
    is_minuted = any(is_narrative(block.text) for block in blocks[standing[0] : standing[1] + OPENING_ITEM_BLOCKS])
    return not is_minuted and not any(heads_minutes(block.text) and ":" not in block.text for block in blocks[:title])


def _has_headed_list(blocks: Sequence[Block]) -> bool:
    """Whether "Agenda" has a list directly under it, and nothing around it belongs to another kind of paper."""
    heading = next((at for at, block in enumerate(blocks[:MAX_BLOCKS_ABOVE]) if may_head_agenda(block.full_text)), None)
    if heading is None or blocks[heading].pages != blocks[0].pages:  # a deck of slides has its agenda on the second
        return False
    if any(map(_is_of_other_paper, blocks[:heading])) or _is_beside_other_headers(blocks, heading):
        return False
    if _attendance_follows(blocks[heading : heading + MAX_BLOCKS_ABOVE]):
        return False  # the notes of a meeting may start with its agenda
    end = heading + 1 + LIST_BLOCKS
    return _starts_with_items(blocks[heading + 1 : end]) and any(map(_suggests_meeting, blocks[:end]))


def _suggests_meeting(block: Block) -> bool:
    """Whether a block has "Agenda", "Meeting", a date or a usual item. An inventory is headed "Items" too."""
    text = block.full_text
    is_named = is_agenda_heading(text) or contains_any(text.lower(), ("agenda", "business", "meeting", "committee"))
    return is_named or bool(find_dates(text)) or is_standing_title(block.text)


def _attendance_follows(blocks: Sequence[Block]) -> bool:
    """Whether "Present:" comes before any heading of minutes."""
    unnumbered = (block.text for block in blocks if block.label is None)
    above_minutes = takewhile(lambda text: not heads_minutes(text), unnumbered)
    return any(":" in text and starts_present_list(text) for text in above_minutes)


def _starts_with_items(below: Sequence[Block]) -> bool:
    """Whether the blocks below a heading are a list, or start with "Apologies", and do not tell what happened."""
    listed = [at for at, block in enumerate(below) if block.bullet or block.label or parse_number(block.text)]
    if len(listed) > 1:
        return not any(is_narrative(block.text) for block in below[: listed[1] + 2]) or _says_only_noted(below)
    return len(below) > 1 and is_standing_title(below[0].text) and not any(is_narrative(block.text) for block in below)


def _says_only_noted(blocks: Sequence[Block]) -> bool:
    """Whether a lone "Noted" or "Agreed" is the only sign of minutes. It does not outweigh the heading "Agenda"."""
    return all(block.text.rstrip(".").lower() in ("noted", "agreed") for block in blocks if is_narrative(block.text))


def _is_of_other_paper(block: Block) -> bool:
    """Whether a block would not be above an agenda: an earlier list, or part of minutes, a report or a work plan."""
    text = block.text
    if block.numeral == "1" or is_plan_title(text) or has_cue(text, "report title"):
        return True
    return starts_present_list(text) or heads_minutes(text) or is_narrative(text)


def _is_beside_other_headers(blocks: Sequence[Block], heading: int) -> bool:
    """Whether "Agenda items" heads a later column of a table, as it does after "Meeting" in a work plan."""
    return heading > 0 and blocks[heading - 1].is_left_of(blocks[heading])


def _follows_summons(blocks: Sequence[Block], heading: int) -> bool:
    """Whether a meeting is called above a heading, and the list below it starts with 1."""
    above = [block.text for block in blocks[:heading]]
    calls_meeting = any(has_cue(text, "summons") or " will be held " in text for text in above)
    first_number = next(filter(None, (block.numeral for block in blocks[heading:])), None)
    return calls_meeting and first_number == "1" and not any(map(starts_present_list, above))


def _is_standing_item(block: Block) -> bool:
    if match_unusual_number(block.full_text):  # a profile's example does not say which kind of paper it numbers
        with using(BUILT_IN):
            if parse_label(block.full_text) is None:
                return False
    return block.numeral is not None and block.word_count <= SHORT_WORDS and is_standing_title(block.text)


@cached_on_page
def _announces_agenda(page: PageLayout) -> bool:
    return any(is_agenda_heading(text) or has_cue(text, "summons") for text in opening_texts(page))


@cached_on_page
def _is_cover(page: PageLayout) -> bool:
    """Whether a first page can be that of a front sheet: it has a date and does not call itself minutes."""
    texts = opening_texts(page)
    head = takewhile(lambda text: not _NUMBER.match(text) or find_dates(text), texts[:COVER_HEAD])
    if any(has_cue(text, "minutes title") or has_cue(text, "decisions title") for text in head):
        return False
    return any(map(find_dates, texts))


@cached_on_page
def _lists_those_present(page: PageLayout) -> bool:
    """Whether a dated page lists attendance before any numbered item. An agenda may have an item on attendance."""
    unnumbered = takewhile(lambda text: not _NUMBER.match(text) or find_dates(text), opening_texts(page))
    return any(map(starts_present_list, unnumbered)) and any(map(find_dates, opening_texts(page)[:TITLE_BLOCKS]))


@cached_on_page
def _is_supplement(cover: PageLayout) -> bool:
    return any(map(is_supplement_heading, opening_texts(cover)[:COVER_HEAD]))


def _starts_list(page: PageLayout, *, announced: bool, supplement: bool) -> bool:
    if not (announced or supplement or _gives_pages(page)):
        return False
    titles = _listed_titles(page)
    if not titles or ((supplement or _has_page_range(page)) and not has_report_title_block(page)):
        return bool(titles)
    standing = _count_standing_titles(page)
    if not standing:
        return False
    return _gives_pages(page) or (announced and standing >= MIN_STANDING_TITLES)


@cached_on_page
def _gives_pages(page: PageLayout) -> bool:
    """Whether a page has "(Pages 5 - 8)", or a column for page numbers."""
    return _has_page_range(page) or any(is_column_heading(text) == "pages" for text in opening_texts(page))


def _end_of_list(page: PageLayout, following: Iterator[PageLayout]) -> int:
    for other in following:
        if other.stamped_item or not _has_page_range(other) or looks_like_minutes(other):
            break
        page = other
    return page.number


@cached_on_page
def _listed_titles(page: PageLayout) -> list[str]:
    return list(_numbered_titles(page))


@cached_on_page
def _count_standing_titles(page: PageLayout) -> int:
    return sum(map(is_standing_title, _listed_titles(page)))


def _numbered_titles(page: PageLayout) -> Iterator[str]:
    """The text after each number, in the same block or in the next."""
    after_number = False
    for text in (block.full_text for block in blocks_in(page.items)):
        number = _NUMBER.match(text)
        if number:
            title = text[number.end() :]
        elif after_number:
            title = text
        else:
            title = ""
        after_number = number is not None and not title
        if title and not (number and find_dates(text[:DATE_CHARS]) and not find_dates(title[:DATE_CHARS])):
            yield title


@cached_on_page
def _has_page_range(page: PageLayout) -> bool:
    ranges = (find_page_range(block.text) for block in blocks_in(page.items) if "(" in block.text)
    return any(found is not None and found.first is not None and found.raw.startswith("(") for found in ranges)
