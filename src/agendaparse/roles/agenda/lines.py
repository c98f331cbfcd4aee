"""What each line of an agenda is: the heading of an item or of a part, a description, or none of the agenda's."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import dropwhile, pairwise, takewhile

from agendaparse.document import Block, Item, Role
from agendaparse.document.texts import sources_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.agenda_words import (
    ends_agenda,
    is_agenda_heading,
    is_bracketed,
    is_column_heading,
    is_last_title,
    is_note,
    is_standing_title,
    is_supplement_heading,
)
from agendaparse.grammar.bodies import is_committee, is_council_name
from agendaparse.grammar.contact_labels import names_contact
from agendaparse.grammar.contacts import find_emails, find_telephones
from agendaparse.grammar.dates import LEAP_YEAR, find_dates, starts_with_date
from agendaparse.grammar.exempt import closes_meeting, group_heading, is_always_open, resolves_exclusion
from agendaparse.grammar.member_names import is_certain_member, members_in
from agendaparse.grammar.membership_words import read_list_label
from agendaparse.grammar.person import is_job_title
from agendaparse.grammar.placed import name_in_place
from agendaparse.grammar.text import fold, welsh_words
from agendaparse.roles.agenda.entries import (
    CONTACT,
    DESCRIPTION,
    EXCLUSION,
    HEAD,
    ITEM,
    PAGES,
    PART,
    SUB_ITEM,
    entries_of,
    is_paged,
    item_number,
)
from agendaparse.roles.agenda.listing import ListedItem, list_items
from agendaparse.roles.agenda.looks import Looks
from agendaparse.roles.agenda.numbers import label_bare_numbers, read_number, with_running_numbers
from agendaparse.roles.agenda.readings import choose_items
from agendaparse.roles.agenda.subitems import mark_sub_items
from agendaparse.roles.outlines import Choice
from agendaparse.roles.series import Numbered, missing_between

MASTHEAD = 15  # entries among which a supplement says that it is one
LISTED = 2  # standing titles with numbers that are an agenda of their own
TITLE_WORDS = 14  # an unnumbered title is no longer than this
SIGNED = ("signed", "dated", "issued", "published")  # how the line under the last item begins that is a signature

_PART_LETTER = regex.compile(r"[A-L][.)]?\s+(?=\p{Lu})")


@dataclass(frozen=True, slots=True)
class Agenda:
    """An agenda whose lines know what they are.

    Attributes:
        entries: Its lines; those that do not belong to it have no role.
        series: The numbers of its items.
        supplement: Whether it is a supplement, which holds some of the items only.
        printed: The blocks and tables it was read from.
        outline: Its items, with the headings of parts and the motions to exclude the public between them.
        choice: The chosen outline, its runner-up and the margin between them.
    """

    entries: Sequence[Block] = ()
    series: Sequence[Numbered] = ()
    supplement: bool = False
    printed: Sequence[Item] = ()
    outline: Sequence[ListedItem | Block] = ()
    choice: Choice | None = None

    @property
    def listed(self) -> list[ListedItem]:
        """Its items and sub-items in printed order."""
        return [one for one in self.outline if isinstance(one, ListedItem)]

    def is_read_from(self, items: Sequence[Item]) -> bool:
        """Whether it was read from exactly these blocks and tables."""
        return [*map(id, items)] == [*map(id, self.printed)]

    @property
    def gaps(self) -> list[tuple[Numbered, Numbered, list[str]]]:
        """Neighbouring items with the numbers missing between them. A supplement may skip any number."""
        pairs = pairwise(() if self.supplement else self.series)
        return [(before, after, missing) for before, after in pairs if (missing := missing_between(before, after))]

    @property
    def used(self) -> set[int]:
        """Identities of the blocks it is made of."""
        return {id(block) for entry in self.entries if entry.role for block in entry.sources}

    @property
    def item_blocks(self) -> list[Block]:
        """The blocks of its items, in printed order."""
        items = (entry for entry in self.entries if entry.is_a(ITEM, SUB_ITEM, DESCRIPTION))
        return [block for entry in items for block in entry.sources]


def read_agenda(items: Sequence[Item], *, supplement: bool = False) -> Agenda:
    """Say what each line of an agenda is.

    Args:
        items: Everything on the agenda's own pages, in reading order.
        supplement: Whether it is a supplement to an agenda, which may begin with any number.
    """
    entries = _in_one_language(_listed_once(with_running_numbers(entries_of(items))))
    heading = _heading_in(entries)
    for block in entries[heading].sources if heading is not None else ():
        block.role = Role("heading of the agenda", "says so")
    masthead = takewhile(lambda entry: entry.label is None, entries[:MASTHEAD])  # "2. Late items" is an item
    supplement = supplement or any(is_supplement_heading(entry.text) for entry in masthead)
    breaks = {at for at, entry in enumerate(entries) if names_part(entry) or _set_as_heading(entry)}
    breaks |= {at for at in range(len(entries)) if _letters_part(entries, at)}
    series, choice = choose_items(entries, heading, breaks, names_part, supplement=supplement)
    label_bare_numbers(entries, series)
    supplement = supplement or _lists_only_some(entries, series)
    if series:
        _Judge(entries, series, heading).mark()
        mark_sub_items(entries, some=supplement)
    _note_roles(entries)
    return Agenda(entries, series, supplement, items, list_items(entries), choice)


def _lists_only_some(entries: Sequence[Block], series: Sequence[Numbered]) -> bool:
    """Whether a list is a supplement by its form: it does not start at 1, and every item has papers."""
    return bool(series) and series[0].count >= 2 and all(is_paged(entries[one.at]) for one in series)


def _note_roles(entries: Sequence[Block]) -> None:
    """Let a block that holds a title and its description be the title, and one beside it what its column holds."""
    for entry in entries:
        if entry.role is not None and entry.is_a(ITEM, SUB_ITEM):
            entry.take(entry.role)
    for column in (PAGES, CONTACT):
        for block in sources_of(one for entry in entries if entry.role for one in entry.hung(column)):
            block.role = Role(column, "stands in that column beside an item")


def _listed_once(entries: Sequence[Block]) -> Sequence[Block]:
    """The entries up to where a list of contents is gone through again: nearly all behind has stood there before."""
    printed = [(at, fold(one.whole)) for at, one in enumerate(entries) if (one.label or "")[:1].isdecimal()]
    before: set[str] = set()
    for place, (at, text) in enumerate(printed):
        if text in before:
            again = [one in before for _, one in printed[place:]]
            return entries[:at] if len(again) > LISTED and 4 * sum(again) >= 3 * len(again) else entries
        before.add(text)
    return entries


def _in_one_language(entries: Sequence[Block]) -> Sequence[Block]:
    """The English half of the entries where an agenda is printed in Welsh and in English, one behind the other."""
    printed = [at for at, one in enumerate(entries) if (one.label or "")[:1].isdecimal()]
    halves = printed[: len(printed) // 2], printed[len(printed) // 2 :]
    if len(printed) <= 2 * LISTED or [entries[at].label for at in halves[0]] != [entries[at].label for at in halves[1]]:
        return entries
    first, second = (welsh_words(" ".join(entries[at].text for at in half)) for half in halves)
    if (first > 0) == (second > 0):
        return entries
    between = range(halves[0][-1] + 1, halves[1][0])
    over = (at for at in between if entries[at].pages[0] != entries[at - 1].pages[-1])
    begins = next(over, halves[1][0])  # the heading of the second one stands over it
    return entries[begins:] if first > 0 else entries[:begins]


def _heading_in(entries: Sequence[Block]) -> int | None:
    """Where the agenda is headed: nearest over its items, and not behind them, where a second one is headed."""
    heading: int | None = None
    listed = 0
    for at, entry in enumerate(entries):
        if entry.label is None and is_agenda_heading(entry.text):
            heading, listed = at, 0
        elif entry.label is not None:  # members may have numbers, which are no items
            listed += is_standing_title(entry.text) or (heading is not None and name_in_place(entry.text) is None)
        if listed >= LISTED:
            break
    return heading


def names_part(entry: Block) -> bool:
    """Whether an entry is the heading of a part by its words, or by a cell across the whole table."""
    lettered = entry.label is not None and entry.capitals and not any(map(str.isdecimal, entry.label))
    text = entry.whole
    if (entry.label is not None and not lettered) or not _short(text, 24) or is_agenda_heading(text):
        return False
    if group_heading(text) is not None:
        return entry.seat.table is None or entry.seat.wide or entry.seat.table.width == 1 or not entry.beside
    return entry.seat.wide and not entry.seat.aside and _short(text, TITLE_WORDS) and not text.endswith(".")


def _set_as_heading(entry: Block) -> bool:
    return (
        entry.kind == "heading" and entry.label is None and entry.seat.table is None and _short(entry.text, TITLE_WORDS)
    )


def _letters_part(entries: Sequence[Block], at: int) -> bool:
    """Whether a heading with a letter stands over items with numbers: "A. Formal Matters" / "1. Apologies"."""
    entry, letter = entries[at], _PART_LETTER.match(entries[at].whole)
    below = (entries[at + 1].label or "") if at + 1 < len(entries) else ""
    if letter is None or entry.hung(PAGES) or not below[:1].isdecimal():
        return False
    opens = letter.group()[1] in ".)" and below.rstrip(".)") == "1"
    return opens or entry.bold or entry.kind == "heading"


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
        if (entry.pages[-1] != entries[first].pages[0] and not group_heading(entry.whole)) or _names_meeting(entry):
            start = at + 1
    return start


def _labels_members(entries: Sequence[Block], at: int) -> bool:
    """Whether an entry such as "Substitutes" is a label with names after it, and so no item."""
    return read_list_label(entries[at].text) is not None and bool(members_in(entries[at + 1].text, trusted=True))


def _names_meeting(entry: Block) -> bool:
    """Whether an entry above the items repeats the committee or the date of the meeting."""
    if entry.label is not None or is_paged(entry) or not entry.set_apart:
        return False
    return is_committee(entry.text.removesuffix(" Agenda").removesuffix(" AGENDA")) or starts_with_date(entry.text)


class _Judge:
    """One pass over the entries of an agenda whose titles are known, by their numbers or by what every agenda has."""

    def __init__(self, entries: Sequence[Block], series: Sequence[Numbered], heading: int | None) -> None:
        self.entries = entries
        self.series = series
        self.numbers = {one.at: one for one in series}
        self.first, self.last = series[0].at, series[-1].at
        self.start = _list_start(entries, self.first, heading)
        self.tabled = any(entries[one.at].seat.table is not None for one in series)
        self.looks = Looks(entries, [one.at for one in series])
        self.mastheads = set(self._mastheads())
        self.contacts = any(names_contact(entry.text) for entry in entries[self.first : self.last])  # stand under items
        self.has_ranges = any(map(is_paged, entries))  # a publishing system numbers all items that have no papers
        self.item: Block | None = None  # the one that what follows belongs to
        self.pointed = False  # whether it has points with letters, which what follows belongs to
        self.paged = False  # whether it has its page range
        self.headed = False  # whether a heading of a part or a column was met: front matter is over then

    def mark(self) -> None:
        """Say what each entry is, from the agenda's heading to its end."""
        ended = False  # a last title may stand behind a note
        for at in range(self.start, len(self.entries)):
            entry = self.entries[at]
            ended = at > self.last and ((ended and not is_last_title(entry.text)) or self._ends(at))
            if ended or at in self.mastheads:
                self.item = None
            elif number := self.numbers.get(at):
                why = "its number carries on the series" if number.value else "stands in a list of titles"
                entry.take(Role(ITEM, why))
                entry.number = item_number(number.value, self._level(number.value)) if number.value else None
            elif why := self._part(at):
                entry.take(Role(PART, why, ITEM if entry.label else DESCRIPTION))
            elif self._heads_column(entry):
                entry.take(Role(HEAD, "says what a column holds"))
            elif self._is_unnumbered(at):
                entry.take(Role(ITEM, "set as the items with numbers", DESCRIPTION))
            elif at < self.last and self._closes(entry):
                entry.take(Role(EXCLUSION, "excludes the public from what follows", DESCRIPTION))
            elif self.item is not None and (any(map(str.isalnum, entry.text)) or entry.struck):
                entry.take(Role(DESCRIPTION, "stands under an item"))
            self.headed = self.headed or entry.is_a(PART, HEAD)
            self.paged = is_paged(entry) or (self.paged and not entry.is_a(ITEM))
            lettered = entry.is_a(DESCRIPTION) and (entry.label or "").strip("().").isalpha()
            self.pointed = entry.is_a(DESCRIPTION) and (lettered or self.pointed)
            self.item = entry if entry.is_a(ITEM) else None if entry.is_a(PART, EXCLUSION) else self.item

    def _mastheads(self) -> Iterator[int]:
        """What stands over the agenda of another meeting, which begins behind the items of the first."""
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
        """Whether a paragraph is the motion to exclude the public from the items behind it, and itself none."""
        if entry.label is not None or not closes_meeting("", entry.text):
            return False
        return self.item is None or not resolves_exclusion(self.item.text)

    def _heads_column(self, entry: Block) -> bool:
        if entry.label or entry.hung(CONTACT) or entry.text.endswith(":"):
            return False
        column = is_column_heading(entry.text)
        return column is not None and (column != "other" or entry.seat.table is not None)

    def _part(self, at: int) -> str:
        """Why an entry is the heading of a part; empty where it is none."""
        entry = self.entries[at]
        if at < self.last and at not in self.numbers and _letters_part(self.entries, at):
            return "a letter where items have numbers"
        if at > self.last or (entry.label is not None and read_number(entry.label) is not None):
            return ""
        if names_part(entry):
            return "names a part of the agenda"
        return "set apart from the titles" if self._opens_part(at) else ""

    def _opens_part(self, at: int) -> bool:
        """Whether a heading between two items is set apart from their titles, and opens the second."""
        entry = self.entries[at]
        if not self.first < at < self.last or entry.label is not None or not _short(entry.text, 10):
            return False
        worded = any(map(str.isalpha, entry.text.split()))  # and no postcode
        if not worded or is_agenda_heading(entry.text) or entry.text.endswith(".") or self.looks.stand_left_of(entry):
            return False
        following = next((i for i in range(at + 1, self.last + 1) if not is_bracketed(self.entries[i].text)), None)
        stands_out = entry.bold or entry.underlined or entry.capitals or entry.seat.wide
        return following in self.numbers and stands_out and (not self.looks.like(entry) or self._is_group(at))

    def _is_group(self, at: int) -> bool:
        """Whether a heading in the style of the titles is no item, and so must head the items after it."""
        return self.has_ranges and not self.entries[at].seat.aside and not self._is_unnumbered(at)

    def _is_unnumbered(self, at: int) -> bool:
        """Whether an entry without number heads an item of its own."""
        entry, text = self.entries[at], self.entries[at].text
        if entry.label is not None or entry.seat.wide or not _short(text, TITLE_WORDS) or is_bracketed(text):
            return False
        if (
            self.pointed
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
        alike = self.looks.strong and self.looks.like(entry)
        if self.has_ranges and not (is_paged(entry) or is_standing_title(text) or is_last_title(text)):
            return False
        if at > self.last and entry.seat.table is None:  # "Date of next meeting", set as the numbered titles are
            return alike and (is_last_title(text) or is_standing_title(text))
        if entry.seat.table is not None and not entry.seat.aside and self.tabled:
            return alike or (bool(entry.hung(PAGES)) and (self.item is None or self.paged or not self.looks.strong))
        return entry.seat.table is None and alike and self.looks.aligned(entry) is True

    def _opens_list(self, entry: Block) -> bool:
        """Whether an unnumbered paragraph before the first numbered item is an item."""
        first = self.entries[self.first]
        if entry.seat.table is not None:
            standing = is_standing_title(entry.text) and first.seat.table is not None
            return not entry.seat.aside and (entry.seat.table is first.seat.table or standing)
        aligned = self.looks.aligned(entry)
        return aligned is not False and (is_standing_title(entry.text) or (self.headed and aligned is True))

    def _ends(self, at: int) -> bool:
        """Whether an entry behind the last number belongs to the agenda no more."""
        entry, last = self.entries[at], self.entries[self.last]
        if is_paged(entry) and (entry.label is not None or not ends_agenda(entry.text)):
            return False
        if self._is_unnumbered(at) or (entry.seat.table is not None and entry.seat.table is last.seat.table):
            return False
        if entry.seat.table is not None:
            described = last.seat.table is not None and self.looks.aligned(entry) is not False
            return not (described and not ends_agenda(entry.text) and self.looks.belongs(at))
        if self._dates_item(at):
            return False
        noted = ends_agenda(entry.text) and not (self.contacts and names_contact(entry.text))
        if last.seat.table is not None or noted or names_part(entry) or self._is_signature(at):
            return True
        if entry.seat.aside or (entry.label is not None and read_number(entry.label) is None):
            return False
        return self.looks.left_of(entry, self.item or last) or not self.looks.belongs(at)

    def _dates_item(self, at: int) -> bool:
        """Whether a day stands right under the item "Date of next meeting"."""
        text = self.entries[at].text
        titled = at == self.last + 1 and is_always_open(self.entries[self.last].text)
        return titled and not text.lower().startswith(SIGNED) and bool(find_dates(text)) and _short(text, TITLE_WORDS)

    def _is_signature(self, at: int) -> bool:
        """Whether a name with a job title under it stands here."""
        entry = self.entries[at]
        name, *below = [line.text for line in entry.lines] or [entry.text]
        below += [one.text for one in self.entries[at + 1 : at + 2]]
        if entry.label is not None or len(name) > 60 or name_in_place(name.partition(",")[0]) is None:
            return False
        return not below or is_job_title(below[0]) or ends_agenda(below[0])


def _short(text: str, words: int) -> bool:
    return 0 < len(text.split()) <= words
