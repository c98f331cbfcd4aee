"""Turn a meeting page into the two papers that it stands for: an agenda, then minutes.

A publishing system shows both in one table (`rows`), and attendance in others (`html.attendance`). Later stages get
blocks in the order in which the two papers would be printed.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from agendaparse.document import Block, Item, Notice, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.text import folded_words
from agendaparse.readers.html.attendance import ListedAttendee, attendance_blocks
from agendaparse.readers.meeting_page.rows import ItemRow
from agendaparse.readers.meeting_page.site import holds_business, holds_paper
from agendaparse.readers.meeting_page.tabs import is_document_link, is_heading, split_tabs
from agendaparse.utils.plurals import plural

ITEM_LEVEL = 3  # the heading level of items
MAX_HEADINGS = 3  # that name the meeting
MIN_REPEATED_SHARE = 0.8  # of the words of a decision are in the minutes, if these repeat it

_TAKES_STOP = regex.compile(r"[A-Za-z]?[\d.]*[a-z]?|[ivx]+")  # "7", "7a", "b", but not "77/30" or "CAB 14"
_NOTE_TITLE = regex.compile(
    r"^(?:\S+ )?notes?:?$|^note\b|(?: \S+){5}\.$", regex.IGNORECASE
)  # "Clerk's note", a sentence
_DECISION_CUE = regex.compile(r"\b(?:resolved|agreed|penderfynwyd)\b", regex.IGNORECASE)
_RESOLUTION_START = regex.compile(r"(?i:resolved|penderfynwyd)\b|.*\b(?:RESOLVED|AGREED)\b")
_PROPOSAL = regex.compile(r"^To \p{Ll}|\b(?:recommend|will\b|should\b|(?:is|are) (?:asked|invited))", regex.IGNORECASE)
_SECTION_HEADING = regex.compile(  # of the page itself
    r"""(?:agenda|rhaglen)\b.* | (?:agenda\ )?items | eitemau | media
      | meeting\ (?:details|summary) | documents | attendance""",
    regex.IX,
)
_DRAFT = regex.compile(  # "Agenda and draft minutes", "Agenda a chofnodion drafft"
    r"\b(?:draft|unconfirmed|unapproved) minutes|\bminutes \(draft\)|\bch?ofnodion drafft", regex.IGNORECASE
)
_COMMITTEE_LABEL = regex.compile(r"(?:committee|meeting|body)\s*:?", regex.IGNORECASE)
_MEETING_LABEL = regex.compile(
    r"(?:committee|meeting|body|date(?:\s?(?:/|&|and)\s?time)?|time|venue|location|place)\s*:?", regex.IGNORECASE
)
_VENUE = regex.compile(r"(?:venue|location|lleoliad)\s*:\s*\S", regex.IGNORECASE)


@dataclass
class MeetingPage:
    """What the tables of a meeting page have given so far.

    Attributes:
        rows: Its items.
        attendees: Who attended.
        attendance_at: How many blocks and tables come before its first table of attendees.
        header_length: How many blocks and tables come before its first item; None until one is found.
        row_positions: The positions of the blocks and tables that its items gave.
    """

    rows: list[ItemRow] = field(default_factory=list)
    attendees: list[ListedAttendee] = field(default_factory=list)
    attendance_at: int = 0
    header_length: int | None = None
    row_positions: set[int] = field(default_factory=set)

    def add_items(self, rows: Sequence[ItemRow], position: int) -> list[Item]:
        """Record the rows of an item table that follows `position` blocks and tables, and return their agenda."""
        self.rows.extend(rows)
        if self.header_length is None:
            self.header_length = position
        has_minutes = any(row.minutes for row in rows)
        agenda = [row for row in rows if not (has_minutes and _is_note(row))]
        items = [item for row in agenda for item in _under_title(row, row.description)]
        self.row_positions.update(range(position, position + len(items)))
        return items

    def is_ordinary_paper(self, page: Sequence[Item]) -> bool:
        """Whether its tables of items or names belong to a paper or a pack, and should have stayed where they were.

        Around the items of a meeting page there is only its site. Without items it only says who was present, whereas
        a paper has numbered text or decisions.
        """
        if self.rows:
            site = [item for at, item in enumerate(page) if at not in self.row_positions]
            if any(row.minutes for row in self.rows):  # long notices to the public do not outweigh them
                return holds_business(site)
            return holds_paper(site)
        if not self.attendees:
            return False
        if not any(attendee.status in ("Present", "Apologies") for attendee in self.attendees):
            return True
        title = next((at for at, item in enumerate(page) if is_heading(item)), 0)  # menus may be numbered
        is_agenda_above = any(map(is_document_link, page))  # the items that a site lists with their papers
        start = max(title, self.attendance_at) if is_agenda_above else title
        blocks = [item for item in page[start:] if isinstance(item, Block) and not is_document_link(item)]
        return any(block.numeral or _DECISION_CUE.search(block.text) for block in blocks)

    def papers(self, page: Sequence[Item]) -> list[Item]:
        """The items of the whole page as its agenda, if it has one, and then its minutes, if it has any."""
        if self.rows or not self.attendees:
            return [*page, *self.minutes(page)]
        agenda, declarations = split_tabs(page)
        return [*agenda, *self.minutes(page), *declarations]

    def minutes(self, page: Sequence[Item]) -> list[Item]:
        """The minutes as a paper of their own, given the items of the whole page; empty if there are none."""
        if not self.attendees and not any(row.minutes or row.decision for row in self.rows):
            return []
        header = page[: self.header_length]
        headings = _meeting_headings(header)
        is_draft = any(
            _DRAFT.search(item.text) for item in header if isinstance(item, Block) and item.kind == "heading"
        )
        return [
            Block("heading", "Draft minutes" if is_draft else "Minutes", level=1, bold=True, tag="Document"),
            *(replace(block) for block in headings if not _is_section_heading(block)),
            *_meeting_details(header),
            *attendance_blocks(self.attendees),
            *_minute_items(self.rows),
        ]

    def notices(self) -> list[Notice]:
        """A notice if the page only links to some of its minutes."""
        numbers = [row.number or "(unnumbered)" for row in self.rows if row.shortened]
        if not numbers:
            return []
        noun = plural("item", len(numbers))
        message = f"The page has a link in place of the full minutes of {noun} {', '.join(numbers)}."
        return [Notice("page-text-shortened", message, counts=Counter(f"item {number}" for number in numbers))]


def _meeting_headings(header: Sequence[Item]) -> list[Block]:
    """The headings that name the meeting: the first few, or those that lead up to the first with a date."""
    headings = [
        item for item in header if isinstance(item, Block) and item.kind == "heading" and item.tag != "Artifact"
    ]
    end = next((count for count, block in enumerate(headings, 1) if find_dates(block.text)), 0)
    return headings[: max(end, MAX_HEADINGS)][-MAX_HEADINGS:]


def _is_section_heading(block: Block) -> bool:
    return _SECTION_HEADING.fullmatch(block.text) is not None and not find_dates(block.text)


def _meeting_details(header: Sequence[Item]) -> Iterator[Block]:
    """The committee, date and venue that the page gives under labels, as the lines that minutes would print."""
    for label, value in pairwise(header):
        is_value = isinstance(value, Block) and not value.text.endswith(":")
        if is_value and label.text.endswith(":") and _MEETING_LABEL.fullmatch(label.text):
            yield _detail(label.text, value.text)
    for item in header:
        if isinstance(item, Block) and _VENUE.match(item.text):
            yield replace(item)
        elif isinstance(item, Table) and item.width == 2:
            rows = [row for row in item.rows if len(row) == 2 and row[1].text and _MEETING_LABEL.fullmatch(row[0].text)]
            if len(rows) > 1:
                yield from (_detail(name.text, cell.text) for name, cell in rows)


def _detail(label: str, value: str) -> Block:
    return Block("paragraph", value if _COMMITTEE_LABEL.fullmatch(label) else f"{label} {value}", tag="P")


def _minute_items(rows: Sequence[ItemRow]) -> Iterator[Item]:
    """The items of the minutes. If the page has full minutes, they include items with nothing but a title."""
    numbered = [row for row in rows if row.number]
    is_complete = 2 * sum(bool(row.minutes) or row.shortened for row in numbered) > len(numbered)
    started = False
    for row in rows:
        if row.minutes or row.decision:
            started = True
            yield from _under_title(row, _with_decision(row))
        elif _is_note(row) and any(other.minutes for other in rows):
            yield from _under_title(row, row.description)
        elif is_complete and row.number:
            yield from _under_title(row, [])
        elif is_complete and started and row.description:
            # An unnumbered row has one text for both papers, such as the exclusion of the public.
            is_proposal = any(_PROPOSAL.search(item.text) for item in row.description)
            yield from _under_title(row, [] if is_proposal else [replace(item) for item in row.description])


def _is_note(row: ItemRow) -> bool:
    """Whether an unnumbered row is a remark by the clerk, and not an item or the heading of a part."""
    if row.number or row.title is None or row.minutes or row.decision:
        return False
    return _NOTE_TITLE.search(row.title.text) is not None


def _with_decision(row: ItemRow) -> list[Item]:
    """The minutes of an item, with its decision unless they repeat it."""
    minuted = set(_words_of_items(row.minutes))
    decided = _words_of_items(row.decision)
    is_repeated = sum(word in minuted for word in decided) >= MIN_REPEATED_SHARE * len(decided)
    if not decided or (is_repeated and not row.shortened and _quotes_decision(row.minutes, row.decision)):
        return row.minutes
    if any(_RESOLUTION_START.match(item.text) for item in row.minutes) and not row.shortened:
        return row.minutes if is_repeated else [*row.decision, *row.minutes]
    has_cue = _DECISION_CUE.search(row.decision[0].text) or any(_RESOLUTION_START.match(i.text) for i in row.decision)
    label = [] if has_cue else [Block("paragraph", "Decision:", tag="P")]
    return [*row.minutes, *label, *row.decision]


def _words_of_items(items: Sequence[Item]) -> list[str]:
    return [word for item in items for word in folded_words(item.text)]


def _quotes_decision(minutes: Sequence[Item], decision: Sequence[Item]) -> bool:
    """Whether the minutes have the longest paragraph of a decision word for word."""
    longest = max(decision, key=lambda item: len(item.text))
    return " ".join(_words_of_items([longest])) in " ".join(_words_of_items(minutes))


def _under_title(row: ItemRow, content: Sequence[Item]) -> Iterator[Item]:
    """The title of a row as a numbered heading, then some of its content, in which any headings rank lower."""
    if row.title is not None and _is_note(row):
        note = row.title.text.removesuffix(":")
        yield replace(row.title, text=f"{note}:" if content else note, bold=False)
    elif row.title is not None:
        label = f"{row.number}." if row.number and _TAKES_STOP.fullmatch(row.number) else row.number
        yield replace(row.title, kind="heading", label=label, level=ITEM_LEVEL, bold=True, lead="", tag="Item")
    for item in content:
        if isinstance(item, Block) and item.kind == "heading":
            yield replace(item, kind="paragraph", level=0, bold=True, tag="P")
        else:
            yield item
