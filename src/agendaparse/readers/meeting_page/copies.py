"""Recognise a Modern.gov meeting page that was pasted or printed, and read it as the saved page is read.

    (the site's menus)
    Agenda and minutes                                  the title
    Cabinet - Tuesday, 4th June, 2030 7.00 pm           the meeting
    Venue: Guildhall
    Items                                               the caption
    1.  Mooring Fees PDF 120 KB                         the rows
        Minutes:
    (the site's footer)

A selection may start at any of these.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Block, Item, Line, Notice, Segment, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.meetings.web_pages import is_meeting_page_heading
from agendaparse.readers.meeting_page.papers import MeetingPage
from agendaparse.readers.meeting_page.row_starts import (
    PrintedRow,
    find_rows,
    is_item_table,
    is_number_cell,
    loose_items,
    rows_of_table,
)
from agendaparse.readers.meeting_page.rows import split_row
from agendaparse.readers.meeting_page.site import footer_start, holds_paper, site_owner
from agendaparse.readers.meeting_page.template import FILE_SIZE, is_minutes_label, is_template_text

MIN_SIGNS = 2  # of the template: the page's heading, its caption, and each row that has the template's words
MAX_HEADER_BLOCKS = 60  # from the title to the first row

_TITLE = regex.compile(
    r"""agenda (?:(?:,|\ and)\ (?:(?:draft\ )?minutes|decisions)){0,2}    # "Agenda, decisions and draft minutes"
      | (?:agenda|rhaglen) (?:(?:,|\ a)\ (?:ph?enderfyniadau|ch?ofnodion(?:\ drafft)?)){0,2}
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_VENUE = regex.compile(r"(?:Venue|Lleoliad): ")
_CAPTION = regex.compile(r"Items|Eitemau|(?:Items )?No\. Item|(?:Eitemau )?Rhif\.? [Ee]item|No\.|Item")
_HEADER_LINK = regex.compile(r"Attendance details|Agenda (?:reports pack|frontsheet)|Media|Webcast: .*")
_DIRECTIONS = regex.compile(r" ?\bView(?: directions)?$|^directions$")  # the link after the venue, which may wrap


class CopiedPage(NamedTuple):
    """The two papers of a meeting page, the text of the site around them, and any problems."""

    agenda: list[Item]
    minutes: list[Item]
    site: list[Item]
    notes: list[Notice]

    @property
    def owner(self) -> str | None:
        """The council whose site it is."""
        return site_owner(self.site)


class _Parts(NamedTuple):
    """What is above the rows of a page, the rows, and what is below them."""

    header: Sequence[Item]
    rows: list[PrintedRow]
    footer: Sequence[Item]


def read_copied_page(items: Sequence[Item]) -> CopiedPage | None:
    """Read the blocks and tables of a document as a meeting page; None if it is not one."""
    top = _heading_position(items)
    menus = items[: top or 0]
    parts = _parts_around_table(items[top:]) or _parts_by_numbers(items[top:])
    if parts is None:
        return None
    if not (_fits_template(parts, has_heading=top is not None) or _is_one_selected_row(parts, items[0])):
        return None
    site = [*menus, *parts.footer]
    has_attendance = any(starts_present_list(item.text) for item in menus)
    if has_attendance or holds_paper(site) or _has_several_meetings(items):
        return None
    header = list(_as_saved(parts.header))
    page = MeetingPage()
    agenda = [*header, *page.add_items([split_row(*row) for row in parts.rows], len(header))]
    return CopiedPage(agenda, page.minutes(agenda), site, page.notices())


def _heading_position(items: Sequence[Item]) -> int | None:
    """Where the page's own heading is. Some sites leave out the meeting, and a breadcrumb may repeat the title."""
    title = None
    for at, item in enumerate(items):
        if _TITLE.fullmatch(item.text):
            title = at
        elif is_meeting_page_heading(item.text):
            return title if title == at - 1 else at
        elif title is not None and (_VENUE.match(item.text) or _HEADER_LINK.match(item.text)):
            is_usual_agenda = " " not in items[title].text and _VENUE.match(item.text)
            return None if is_usual_agenda and not any(map(_is_caption, items[at:])) else title
    return None


def _has_several_meetings(items: Sequence[Item]) -> bool:
    under_titles = {below.text for above, below in pairwise(items) if _TITLE.fullmatch(above.text)}
    return sum(map(is_meeting_page_heading, under_titles)) > 1


def _is_caption(item: Item) -> bool:
    return _CAPTION.fullmatch(item.text) is not None


def _parts_around_table(items: Sequence[Item]) -> _Parts | None:
    """The parts of a page whose tags keep its table of items whole."""
    tables = [(at, item) for at, item in enumerate(items) if isinstance(item, Table) and is_item_table(item)]
    if len(tables) != 1:
        return None
    at, table = tables[0]
    if table.method != "tagged" or any(is_template_text(item.text) for item in items[at + 1 :]):
        return None
    rows = [row for row in rows_of_table(table) if not _is_caption(row.content[0])]
    return _Parts(items[:at], rows, items[at + 1 :]) if any(row.number for row in rows) else None


def _parts_by_numbers(items: Sequence[Item]) -> _Parts | None:
    """The parts of a page whose table of items is lost, or is in pieces."""
    loose = loose_items(items)
    first, rows = find_rows(loose)
    if not rows:
        return None
    last = rows.pop()
    end = footer_start(last.content)
    header_end = max((at + 1 for at in range(first) if _is_caption(loose[at])), default=first)
    unnumbered = [PrintedRow(None, loose[header_end:first])] if header_end < first else []
    rows = [*unnumbered, *rows, PrintedRow(last.number, last.content[:end])]
    return _Parts(loose[:header_end], rows, last.content[end:])


def _fits_template(parts: _Parts, *, has_heading: bool) -> bool:
    """Whether the parts are those of a meeting page. Ordinary minutes may have its labels, but not its header."""
    if len(parts.header) > MAX_HEADER_BLOCKS:
        return False
    if any(starts_present_list(item.text) for item in _as_saved(parts.header)):
        return False
    has_caption = any(map(_is_caption, parts.header[-1:]))
    texts = [item.text for row in parts.rows for item in row.content]
    has_files_and_minutes = any(map(FILE_SIZE.search, texts)) and any(map(is_minutes_label, texts))
    if parts.header and not (has_heading or has_caption or has_files_and_minutes):
        return False
    marked_rows = [row for row in parts.rows if any(is_template_text(item.text) for item in row.content)]
    if not marked_rows and not any(map(_is_template_header, parts.header)):
        return False  # anybody may type "Agenda", "Venue:" and "Items"
    return sum((has_heading, has_caption, len(marked_rows))) >= MIN_SIGNS


def _is_one_selected_row(parts: _Parts, first: Item) -> bool:
    """Whether there is only a row, with the size of a file after its title, or with "Minutes:" under a lone "7."."""
    if parts.header or sum(row.number is not None for row in parts.rows) > 1:
        return False
    title, *rest = parts.rows[0].content
    has_minutes = is_number_cell(first) and any(is_minutes_label(item.text) for item in rest)
    return has_minutes or FILE_SIZE.search(title.text) is not None


def _is_template_header(item: Item) -> bool:
    """Whether an item above the rows is one of the system's links, or the header of its table."""
    if _is_caption(item):
        return item.text not in ("Items", "Item", "Eitemau")
    return bool(_HEADER_LINK.match(item.text) or _DIRECTIONS.search(item.text))


def _as_saved(header: Sequence[Item]) -> Iterator[Item]:
    """The header with the headings that the saved page has, and without its links."""
    for item in header:
        if isinstance(item, Table):
            yield item
        elif _TITLE.fullmatch(item.text):
            yield _heading(item, 1)
        elif is_meeting_page_heading(item.text):
            yield from _meeting_heading(item)
        elif not (_is_caption(item) or _HEADER_LINK.fullmatch(item.text) or FILE_SIZE.search(item.text)):
            yield replace(_without_directions(item), tag="P")


def _meeting_heading(block: Block) -> Iterator[Block]:
    """The heading with the meeting, and then any remark that was before it: "Moved from 4 June, Cabinet - ..."."""
    name = block.text.rpartition(" - ")[0]
    remark, _, committee = name.partition(", ")
    if committee and not is_committee(name) and is_committee(committee):
        yield _heading(replace(block, text=block.text.removeprefix(f"{remark}, ")), 2)
        yield block.excerpt(remark)
    else:
        yield _heading(block, 2)


def _without_directions(block: Block) -> Block:
    """The venue without the link to a map, in its text and in its printed lines."""
    if not block.text.endswith(" View directions"):
        return block
    lines = [
        Line(line.page, [Segment(text, line.box, list(line.runs))])
        for line in block.lines
        if (text := _DIRECTIONS.sub("", line.text))
    ]
    return replace(block, text=_DIRECTIONS.sub("", block.text), lines=lines)


def _heading(block: Block, level: int) -> Block:
    return replace(block, kind="heading", level=level, bold=True, tag="H")
