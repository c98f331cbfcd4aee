"""A rough list of the agenda's titles, by which the second pass recognises the headings of papers.

The agenda cannot be labelled until the end of the front sheet is known, and the second pass is what finds that end in
a short pack. So this reads only the main items. `split/contents.py` has the labelled agenda, with its sub-items.
"""

from collections.abc import Sequence, Set
from typing import NamedTuple

from agendaparse.document import Block, Item, Table
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_standing_title
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.numbers.heading_numbers import parse_number, step_between
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.paper_marks import Mark, marks_in, subject_words, without_prefix
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.split.candidates import PAGE_LINES
from agendaparse.split.second_pass.marks import Marks, texts_of
from agendaparse.split.second_pass.numbering import number_of
from agendaparse.utils.grouping import group_pairs

MAX_LINES_ABOVE_AGENDA = 80  # a summons, the membership and notes for the public
MAX_AGENDA_LINES = 250
MAX_TITLE_CHARS = 130
MIN_ITEMS = 2  # a single line is no list

_MARKS_OF_OTHER_PAPERS = frozenset({Mark.MINUTES_HEADING, Mark.DECISION, Mark.RECOMMENDATION})


class AgendaTitle(NamedTuple):
    """An item of the agenda: its line, its number if it has one, and the words of its title."""

    line: int
    number: Label | None
    words: frozenset[str]


class Titles:
    """The titles on the agenda that a document starts with."""

    def __init__(self, marks: Marks) -> None:
        """Find the agenda. Its items are the lines from `first` to `end`, which are 0 if there is none."""
        self._marks = marks
        first = _agenda_start(marks)
        entries = [] if first is None else _unnumbered_entries(marks, first) or _numbered_entries(marks, first)
        self._entries = entries if len(entries) >= MIN_ITEMS else []
        self._with_word = group_pairs((word, at) for at, entry in enumerate(self._entries) for word in entry.words)
        self.first = entries[0].line if self._entries else 0
        self.end = entries[-1].line + 1 if self._entries else 0

    def repeated_by(self, at: int) -> AgendaTitle | None:
        """The item whose title a line repeats: "Harbour Plan 2031" for "To consider the Harbour Plan"."""
        if not 0 < self.end <= at:
            return None
        for text in filter(_has_shape_of_title, texts_of(self._marks.items[at])):
            words = subject_words(text)
            if self._with_word.keys().isdisjoint(words):
                continue
            entries = self._entries_about(words)
            if entries and not self._is_in_any_report(at, text):
                return min(entries, key=lambda entry: len(words ^ entry.words))  # the fewest differing words
        return None

    def _is_in_any_report(self, at: int, text: str) -> bool:
        """Whether a line is one such as "Report of the Clerk", "Summary" or "Audit Committee", as items may be too."""
        names_author = Mark.AUTHOR in self._marks.of[at] and Mark.AUTHOR in marks_in(text)
        return names_author or heading_kind(text) not in (None, "topic") or is_committee(text)

    def _entries_about(self, words: Set[str]) -> list[AgendaTitle]:
        """The items that have the same subject as a line with these words."""
        # Such an item has more than half of the words, so it has one from any half of them. Looking up the rarer half
        # avoids comparing the line with every item of a long agenda.
        by_rarity = sorted(words, key=lambda word: len(self._with_word.get(word, ())))
        rarer = by_rarity[: (len(words) + 1) // 2]
        indexes = {index for word in rarer for index in self._with_word.get(word, ())}
        entries = (self._entries[index] for index in sorted(indexes))
        return [entry for entry in entries if _is_same_subject(words, entry.words)]


def _has_shape_of_title(text: str) -> bool:
    """Whether a line is short, and is neither a sentence nor a note in brackets."""
    return len(text) <= MAX_TITLE_CHARS and not text.endswith(".") and text[:1].isalnum()


def _is_same_subject(words: Set[str], title: Set[str]) -> bool:
    """Whether most words of a line are in a title. One word, such as "Budget", counts only if it is the whole title."""
    shared = len(words & title)
    return 2 * shared > len(words) and (shared > 1 or words == title)


def _agenda_start(marks: Marks) -> int | None:
    """The first line of the list: the one under the heading "Agenda", or else "1. Apologies".

    Minutes may have such lines too, so the search ends at anything that shows the paper to be minutes or a report.
    """
    for at, item in enumerate(marks.items[:MAX_LINES_ABOVE_AGENDA]):
        if isinstance(item, Block) and is_agenda_heading(without_prefix(item.text)):
            return at + 1
        if any(_is_first_business(title) for _, title in _numbered_titles(item)[:MIN_ITEMS]):
            return None if marks.has(Mark.PRESENT, 0, at) else at
        names_minute_taker = item.text.startswith("Minutes: ") and is_person_name(item.text.partition(": ")[2])
        if marks.of[at] & _MARKS_OF_OTHER_PAPERS and not names_minute_taker:
            break
    return None


def _is_first_business(title: str) -> bool:
    """Whether a title is one such as "Apologies". "Introduction" is first in the contents of a report too."""
    if not is_standing_title(title) or heading_kind(title) not in (None, "topic"):
        return False
    words = subject_words(title)
    return "introduction" not in words or not words.isdisjoint({"welcome", "apologies"})


def _numbered_titles(item: Item) -> list[tuple[Label, str]]:
    """The number and the title of a line, or of each row of a table."""
    if isinstance(item, Block):
        number = number_of(item)
        return [(number, item.full_text[number.end :].lstrip(" -–—:"))] if number else []
    rows = (" ".join(cell.text for cell in row[:2]) for row in item.rows)
    return [(number, row[number.end :]) for row in rows if (number := parse_number(row))]


def _numbered_entries(marks: Marks, first: int) -> list[AgendaTitle]:
    """The items of one series, until it starts again or the text turns into minutes."""
    entries: list[AgendaTitle] = []
    for at in range(first, min(first + MAX_AGENDA_LINES, len(marks.items))):
        titles = _numbered_titles(marks.items[at])
        # "Present:" may be above the first item, or be an item itself.
        lists_attendance = entries and not titles and Mark.PRESENT in marks.of[at]
        if lists_attendance or Mark.DECISION in marks.of[at]:
            break
        for number, title in titles:
            last = entries[-1].number if entries else None
            step = step_between(last, number) if last else 1
            if step is not None and step <= 0:  # the numbers of the next paper
                return entries
            if step == 1:  # any other number is that of a sub-item, or starts a note
                entries.append(AgendaTitle(at, number, subject_words(title)))
    return entries


def _unnumbered_entries(marks: Marks, first: int) -> list[AgendaTitle]:
    """The cells of a table, or the lines in one style until the heading of minutes or a report."""
    entries: list[AgendaTitle] = []
    styles = set()
    for at, item in enumerate(marks.items[first : first + PAGE_LINES], first):
        if isinstance(item, Table):
            if not entries and item.width > 1 and not _numbered_titles(item):
                entries = [AgendaTitle(at, None, subject_words(cell.text)) for cell in item.cells if cell.row]
            break
        if number_of(item) or not (entries or _starts_list(item)):
            break
        styles.add((item.bullet, item.emphasised))
        if len(styles) > 1 or _heads_next_paper(marks, at, entries):
            break
        entries.append(AgendaTitle(at, None, subject_words(item.text)))
    return entries if len(entries) >= MIN_ITEMS else []


def _heads_next_paper(marks: Marks, at: int, entries: Sequence[AgendaTitle]) -> bool:
    """Whether a line is at or just above "Present:" or "Author:", or is "Minutes" for the second time."""
    if marks.has(Mark.PRESENT, at, at + 2) or marks.has(Mark.AUTHOR, at, at + 2):
        return True
    words = subject_words(marks.items[at].text)
    return Mark.MINUTES_HEADING in marks.of[at] and any(words <= entry.words for entry in entries)


def _starts_list(block: Block) -> bool:
    """Whether a line has a bullet or a letter, or is "Apologies" or "10:05 Apologies"."""
    return block.bullet or block.label is not None or is_standing_title(block.text.lstrip("0123456789:.-– "))
