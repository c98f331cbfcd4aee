"""Classify the entries around the titles of an agenda: descriptions, parts, unnumbered items, and the end."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import dropwhile

from agendaparse.document import Block, Role
from agendaparse.grammar.attendance.membership import read_list_label
from agendaparse.grammar.dates import LEAP_YEAR, find_dates, starts_with_date
from agendaparse.grammar.meetings.agenda_words import (
    ends_agenda,
    is_agenda_heading,
    is_bracketed,
    is_column_heading,
    is_last_title,
    is_note,
    is_standing_title,
)
from agendaparse.grammar.meetings.bodies import is_committee, is_council_name
from agendaparse.grammar.meetings.exempt import closes_meeting, group_heading, is_always_open, resolves_exclusion
from agendaparse.grammar.names.members import is_certain_member, members_in
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.names.unlabelled import name_in_place
from agendaparse.grammar.reports.contact_labels import names_contact
from agendaparse.grammar.reports.contacts import find_emails, find_telephones
from agendaparse.roles.agenda.entries import (
    CONTACT,
    DESCRIPTION,
    EXCLUSION,
    HEAD,
    ITEM,
    PAGES,
    PART,
    is_paged,
    item_number,
)
from agendaparse.roles.agenda.headings import (
    MAX_TITLE_WORDS,
    is_lettered_part,
    is_short,
    names_part,
)
from agendaparse.roles.agenda.numbers import read_number
from agendaparse.roles.agenda.title_style import TitleStyle
from agendaparse.roles.series import Numbered

MAX_GROUP_WORDS = 10  # of a heading that is recognised by its style alone
MAX_NAME_CHARS = 60
SIGNED = ("signed", "dated", "issued", "published")  # first words of a dated signature


def _list_start(entries: Sequence[Block], first: int, heading: int | None) -> int:
    """Where the list may begin: after its heading, on the page of its first item, below the name of the meeting."""
    start = heading + 1 if heading is not None and heading < first else 0
    for at in range(start, first):
        entry = entries[at]
        membership = entry.label is None and (is_certain_member(entry.text) or _labels_members(entries, at))
        if is_standing_title(entry.text) and entry.pages[0] == entries[first].pages[0] and not membership:
            break
        if membership:
            start = at + 1
        if (entry.pages[-1] != entries[first].pages[0] and not group_heading(entry.full_text)) or _names_meeting(entry):
            start = at + 1
    return start


def _labels_members(entries: Sequence[Block], at: int) -> bool:
    """Whether an entry such as "Substitutes" is a label with names after it, and so no item."""
    return read_list_label(entries[at].text) is not None and bool(members_in(entries[at + 1].text, trusted=True))


def _names_meeting(entry: Block) -> bool:
    """Whether an entry above the items repeats the committee or the date of the meeting."""
    if entry.label is not None or is_paged(entry) or not entry.emphasised:
        return False
    return is_committee(entry.text.removesuffix(" Agenda").removesuffix(" AGENDA")) or starts_with_date(entry.text)


class EntryClassifier:
    """Assigns a role to each entry, once the titles of the items are known."""

    def __init__(self, entries: Sequence[Block], series: Sequence[Numbered], heading: int | None) -> None:
        """Take the entries, the titles among them, and the position of the agenda's heading."""
        self.entries = entries
        self.series = series
        self.numbers = {one.at: one for one in series}
        self.first, self.last = series[0].at, series[-1].at
        self.start = _list_start(entries, self.first, heading)
        self.in_table = any(entries[one.at].position.table is not None for one in series)
        self.titles = TitleStyle(entries, [one.at for one in series])
        self.mastheads = set(self._mastheads())
        self.contacts = any(names_contact(entry.text) for entry in entries[self.first : self.last])
        self.has_ranges = any(map(is_paged, entries))  # a publishing system numbers all items that have no papers
        self.item: Block | None = None  # the current item
        self.in_points = False  # whether the last paragraphs were its lettered points
        self.paged = False  # whether it has its page range
        self.headed = False  # whether a part or column heading has been seen

    def mark(self) -> None:
        """Label the entries from the start of the list to its end."""
        ended = False  # a closing item may still follow a note
        for at in range(self.start, len(self.entries)):
            entry = self.entries[at]
            ended = at > self.last and ((ended and not is_last_title(entry.text)) or self._ends(at))
            if ended or at in self.mastheads:
                self.item = None
            elif number := self.numbers.get(at):
                why = "its number carries on the series" if number.value else "stands in a list of titles"
                entry.set_role(Role(ITEM, why))
                entry.number = item_number(number.value, self._level(number.value)) if number.value else None
            elif why := self._part(at):
                entry.set_role(Role(PART, why, ITEM if entry.label else DESCRIPTION))
            elif self._heads_column(entry):
                entry.set_role(Role(HEAD, "says what a column holds"))
            elif self._is_unnumbered(at):
                entry.set_role(Role(ITEM, "set as the items with numbers", DESCRIPTION))
            elif at < self.last and self._closes(entry):
                entry.set_role(Role(EXCLUSION, "excludes the public from what follows", DESCRIPTION))
            elif self.item is not None and (any(map(str.isalnum, entry.text)) or entry.struck):
                entry.set_role(Role(DESCRIPTION, "stands under an item"))
            self.headed = self.headed or entry.has_role(PART, HEAD)
            self.paged = is_paged(entry) or (self.paged and not entry.has_role(ITEM))
            lettered = entry.has_role(DESCRIPTION) and (entry.label or "").strip("().").isalpha()
            self.in_points = entry.has_role(DESCRIPTION) and (lettered or self.in_points)
            self.item = entry if entry.has_role(ITEM) else None if entry.has_role(PART, EXCLUSION) else self.item

    def _mastheads(self) -> Iterator[int]:
        """The positions of the heading of a second meeting whose agenda follows that of the first."""
        for heading in range(self.first, self.last):
            if self.entries[heading].label is None and is_agenda_heading(self.entries[heading].text):
                above = max(at for at in self.numbers if at < heading)
                yield from dropwhile(lambda at: not self._opens_masthead(at), range(above + 1, heading))

    def _opens_masthead(self, at: int) -> bool:
        entry, above = self.entries[at], self.entries[at - 1]
        return entry.pages[0] != above.pages[-1] or ends_agenda(entry.text) or is_council_name(entry.text)

    def _level(self, number: str) -> int:
        """A number with a part ("5a", "5.1", "5(i)") is a sub-item, unless every number of the agenda has one."""
        if number.isdecimal() or "/" in number or not number[:1].isdecimal():
            return 0
        whole = any(one.value.isdecimal() for one in self.series)
        return int(whole or not all("." in one.value for one in self.series))

    def _closes(self, entry: Block) -> bool:
        """Whether a paragraph that is no item is the motion to exclude the public from the items after it."""
        if entry.label is not None or not closes_meeting("", entry.text):
            return False
        return self.item is None or not resolves_exclusion(self.item.text)

    def _heads_column(self, entry: Block) -> bool:
        if entry.label or entry.attached(CONTACT) or entry.text.endswith(":"):
            return False
        column = is_column_heading(entry.text)
        return column is not None and (column != "other" or entry.position.table is not None)

    def _part(self, at: int) -> str:
        """The reason why an entry is the heading of a part; empty if it is none."""
        entry = self.entries[at]
        if at < self.last and at not in self.numbers and is_lettered_part(self.entries, at):
            return "a letter where items have numbers"
        if at > self.last or (entry.label is not None and read_number(entry.label) is not None):
            return ""
        if names_part(entry):
            return "names a part of the agenda"
        return "set apart from the titles" if self._opens_part(at) else ""

    def _opens_part(self, at: int) -> bool:
        """Whether a heading directly above an item differs in style from the titles."""
        entry = self.entries[at]
        if not self.first < at < self.last or entry.label is not None or not is_short(entry.text, MAX_GROUP_WORDS):
            return False
        worded = any(map(str.isalpha, entry.text.split()))  # and no postcode
        if not worded or is_agenda_heading(entry.text) or entry.text.endswith(".") or self.titles.is_at_right(entry):
            return False
        following = next((i for i in range(at + 1, self.last + 1) if not is_bracketed(self.entries[i].text)), None)
        stands_out = entry.bold or entry.underlined or entry.capitals or entry.position.wide
        return following in self.numbers and stands_out and (not self.titles.like(entry) or self._is_group(at))

    def _is_group(self, at: int) -> bool:
        """Whether a heading in the style of the titles is no item, and so must head the items after it."""
        return self.has_ranges and not self.entries[at].position.follows_in_row and not self._is_unnumbered(at)

    def _is_unnumbered(self, at: int) -> bool:
        """Whether an entry without a number is an item."""
        entry, text = self.entries[at], self.entries[at].text
        if entry.label is not None or entry.position.wide or not is_short(text, MAX_TITLE_WORDS) or is_bracketed(text):
            return False
        if (
            self.in_points
            or text.startswith("To ")
            or text.endswith((".", ":", ";"))
            or not text[0].isupper()
            or is_note(text)
        ):
            return False
        if at < self.first:
            return not (find_emails(text) or find_telephones(text)) and self._opens_list(entry)
        runs_on = any(one.sources is entry.sources for one in self.entries[at + 1 : at + 2])  # "MOTION: that ..."
        dated = find_dates(text, default_year=LEAP_YEAR)  # "Works Committee, 24 November", whose minutes an item takes
        if (runs_on or dated) and not (is_standing_title(text) or is_last_title(text)):
            return False
        alike = self.titles.strong and self.titles.like(entry)
        if self.has_ranges and not (is_paged(entry) or is_standing_title(text) or is_last_title(text)):
            return False
        if at > self.last and entry.position.table is None:  # "Date of next meeting", set as the numbered titles are
            return alike and (is_last_title(text) or is_standing_title(text))
        if entry.position.table is not None and not entry.position.follows_in_row and self.in_table:
            return alike or (
                bool(entry.attached(PAGES)) and (self.item is None or self.paged or not self.titles.strong)
            )
        return entry.position.table is None and alike and self.titles.aligned(entry) is True

    def _opens_list(self, entry: Block) -> bool:
        """Whether an unnumbered paragraph before the first numbered item is an item."""
        first = self.entries[self.first]
        if entry.position.table is not None:
            standing = is_standing_title(entry.text) and first.position.table is not None
            return not entry.position.follows_in_row and (entry.position.table is first.position.table or standing)
        aligned = self.titles.aligned(entry)
        return aligned is not False and (is_standing_title(entry.text) or (self.headed and aligned is True))

    def _ends(self, at: int) -> bool:
        """Whether an entry after the last number is outside the agenda."""
        entry, last = self.entries[at], self.entries[self.last]
        if is_paged(entry) and (entry.label is not None or not ends_agenda(entry.text)):
            return False
        if self._is_unnumbered(at) or (
            entry.position.table is not None and entry.position.table is last.position.table
        ):
            return False
        if entry.position.table is not None:
            described = last.position.table is not None and self.titles.aligned(entry) is not False
            return not (described and not ends_agenda(entry.text) and self.titles.belongs(at))
        if self._dates_item(at):
            return False
        noted = ends_agenda(entry.text) and not (self.contacts and names_contact(entry.text))
        if last.position.table is not None or noted or names_part(entry) or self._is_signature(at):
            return True
        if entry.position.follows_in_row or (entry.label is not None and read_number(entry.label) is None):
            return False
        return self.titles.left_of(entry, self.item or last) or not self.titles.belongs(at)

    def _dates_item(self, at: int) -> bool:
        """Whether a date is directly under the item "Date of next meeting"."""
        text = self.entries[at].text
        titled = at == self.last + 1 and is_always_open(self.entries[self.last].text)
        return (
            titled
            and not text.lower().startswith(SIGNED)
            and bool(find_dates(text))
            and is_short(text, MAX_TITLE_WORDS)
        )

    def _is_signature(self, at: int) -> bool:
        """Whether an entry is a name with a job title under it."""
        entry = self.entries[at]
        name, *below = [line.text for line in entry.lines] or [entry.text]
        below += [one.text for one in self.entries[at + 1 : at + 2]]
        if entry.label is not None or len(name) > MAX_NAME_CHARS or name_in_place(name.partition(",")[0]) is None:
            return False
        return not below or is_job_title(below[0]) or ends_agenda(below[0])
