"""Label an agenda: find its heading, choose its items, and assign a role to every entry."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import reduce
from itertools import pairwise, takewhile

from agendaparse.document import Block, Item, RoleName
from agendaparse.extractors.agenda.classify import EntryClassifier
from agendaparse.extractors.agenda.entries import entries_of, has_page_range
from agendaparse.extractors.agenda.headings import (
    is_lettered_part,
    is_plain_heading,
    names_part,
)
from agendaparse.extractors.agenda.listing import ListedItem, list_items, with_late_items
from agendaparse.extractors.agenda.numbers import label_unpunctuated_numbers, with_running_numbers
from agendaparse.extractors.agenda.profile import with_listed_headings
from agendaparse.extractors.agenda.readings import choose_items
from agendaparse.extractors.agenda.sheets import front_sheets, is_supplement, items_of
from agendaparse.extractors.agenda.subitems import mark_sub_items
from agendaparse.extractors.common.outlines.candidates import HeadingCandidate
from agendaparse.extractors.common.outlines.series import missing_between
from agendaparse.extractors.common.repair import regroup_listed_titles
from agendaparse.grammar.meetings.agenda_words import (
    encloses_late_papers,
    is_agenda_heading,
    is_standing_title,
    is_supplement_heading,
)
from agendaparse.grammar.meetings.exclusions import excludes_named_items
from agendaparse.grammar.names.parse import parse_standalone_name
from agendaparse.grammar.text import fold, welsh_words
from agendaparse.split import Paper
from agendaparse.utils.readings import Choice

MASTHEAD_ENTRIES = 15  # in which a supplement says that it is one
MIN_TITLES = 2  # numbered standing titles that make an agenda
MIN_REPEATED_SHARE = 0.75  # of the items in a second pass through the agenda


@dataclass(frozen=True, slots=True)
class Agenda:
    """A labelled agenda.

    Attributes:
        entries: The paragraphs of its pages; those outside the agenda have no role.
        series: The numbers of its items.
        supplement: Whether it is a supplement, which holds some of the items only.
        printed: The blocks and tables it was read from.
        outline: Its items, with the headings of parts and the motions to exclude the public between them.
        choice: The chosen outline, its runner-up and the margin between them.
        heading: The entry that heads it, or None.
        supplements: The agendas of the supplements that are bound into its pack.
    """

    entries: Sequence[Block] = ()
    series: Sequence[HeadingCandidate] = ()
    supplement: bool = False
    printed: Sequence[Item] = ()
    outline: Sequence[ListedItem | Block] = ()
    choice: Choice[Sequence[HeadingCandidate]] | None = None
    heading: Block | None = None
    supplements: Sequence[Agenda] = ()

    @property
    def listed(self) -> list[ListedItem]:
        """Its items and sub-items in printed order, with those that its supplements add."""
        own = [item for item in self.outline if isinstance(item, ListedItem)]
        return reduce(with_late_items, (supplement.listed for supplement in self.supplements), own)

    def is_read_from(self, items: Sequence[Item]) -> bool:
        """Whether it was read from exactly these blocks and tables."""
        return [*map(id, items)] == [*map(id, self.printed)]

    @property
    def gaps(self) -> list[tuple[HeadingCandidate, HeadingCandidate, list[str]]]:
        """Neighbouring items with the numbers missing between them. A supplement may skip any number."""
        pairs = pairwise(() if self.supplement else self.series)
        return [(before, after, missing) for before, after in pairs if (missing := missing_between(before, after))]

    @property
    def used(self) -> set[int]:
        """The identities of the blocks that belong to it."""
        return {id(block) for entry in self.entries if entry.role for block in entry.sources}

    @property
    def item_blocks(self) -> list[Block]:
        """The blocks of its items, in printed order."""
        items = (
            entry for entry in self.entries if entry.has_role(RoleName.ITEM, RoleName.SUB_ITEM, RoleName.DESCRIPTION)
        )
        return [block for entry in items for block in entry.sources]


def label_agenda(papers: Sequence[Paper]) -> Agenda:
    """Label the list of items on the first front sheet. The split needs its page ranges before it knows the rest."""
    sheets = next(front_sheets(papers), [])
    return read_agenda(items_of(sheets), supplement=is_supplement(sheets)) if sheets else Agenda()


def read_agenda(items: Sequence[Item], *, supplement: bool = False) -> Agenda:
    """Label each entry of an agenda.

    Args:
        items: Everything on the agenda's own pages, in reading order.
        supplement: Whether it is a supplement to an agenda, which may begin with any number.
    """
    entries = _in_one_language(_without_repeat(with_running_numbers(regroup_listed_titles(entries_of(items)))))
    heading = _find_heading(entries)
    masthead = takewhile(lambda entry: entry.label is None, entries[:MASTHEAD_ENTRIES])  # "2. Late items" is an item
    supplement = supplement or any(
        is_supplement_heading(entry.text) or encloses_late_papers(entry.text) for entry in masthead
    )
    breaks = {index for index, entry in enumerate(entries) if names_part(entry) or is_plain_heading(entry)}
    breaks |= {index for index in range(len(entries)) if is_lettered_part(entries, index)}
    choice = choose_items(entries, heading, breaks, names_part, supplement=supplement)
    series = () if choice.best.objection else choice.best.value
    label_unpunctuated_numbers(entries, series)
    supplement = supplement or _lists_only_some(entries, series)
    if series:
        EntryClassifier(entries, series, heading).mark()
        mark_sub_items(entries, partial=supplement)
    outline = list_items(with_listed_headings(entries, heading))
    if series:  # a note at the foot may close items above it
        notes = (entry for entry in entries[series[-1].index :] if entry.role is None)
        outline.extend(note for note in notes if excludes_named_items(note.text))
    return Agenda(entries, series, supplement, items, outline, choice, None if heading is None else entries[heading])


def _lists_only_some(entries: Sequence[Block], series: Sequence[HeadingCandidate]) -> bool:
    """Whether a list is a supplement by its form: it does not start at 1, and every item has papers."""
    return bool(series) and series[0].ordinal >= 2 and all(has_page_range(entries[title.index]) for title in series)


def _without_repeat(entries: Sequence[Block]) -> Sequence[Block]:
    """Drop a second pass through the same items, such as the notes that follow a list of contents."""
    printed = [
        (index, fold(entry.full_text)) for index, entry in enumerate(entries) if (entry.label or "")[:1].isdecimal()
    ]
    before: set[str] = set()
    for position, (index, text) in enumerate(printed):
        if text in before:
            again = [later_text in before for _, later_text in printed[position:]]
            is_repeat = len(again) > MIN_TITLES and sum(again) >= MIN_REPEATED_SHARE * len(again)
            return entries[:index] if is_repeat else entries
        before.add(text)
    return entries


def _in_one_language(entries: Sequence[Block]) -> Sequence[Block]:
    """Keep the English half of an agenda that is printed once in Welsh and once in English."""
    numbered = [index for index, entry in enumerate(entries) if (entry.label or "")[:1].isdecimal()]
    halves = numbered[: len(numbered) // 2], numbered[len(numbered) // 2 :]
    first_labels, second_labels = ([entries[index].label for index in half] for half in halves)
    if len(numbered) <= 2 * MIN_TITLES or first_labels != second_labels:
        return entries
    first_is_welsh, second_is_welsh = (welsh_words(" ".join(entries[i].text for i in half)) > 0 for half in halves)
    if first_is_welsh == second_is_welsh:
        return entries
    between = range(halves[0][-1] + 1, halves[1][0])
    on_new_page = (index for index in between if entries[index].pages[0] != entries[index - 1].pages[-1])
    second_start = next(on_new_page, halves[1][0])  # the second agenda's heading is on its page
    return entries[second_start:] if first_is_welsh else entries[:second_start]


def _find_heading(entries: Sequence[Block]) -> int | None:
    """The position of the nearest agenda heading above the items; a later one belongs to another agenda."""
    heading: int | None = None
    listed = 0
    for index, entry in enumerate(entries):
        if entry.label is None and is_agenda_heading(entry.text):
            heading = index
            listed = 0
        elif entry.label is not None and _may_be_title(entry.text, is_under_heading=heading is not None):
            listed += 1
        if listed >= MIN_TITLES:
            break
    return heading


def _may_be_title(text: str, *, is_under_heading: bool) -> bool:
    """Whether numbered text may be an item. Members may have numbers too: "1. Ann Ash"."""
    return is_standing_title(text) or (is_under_heading and parse_standalone_name(text) is None)
