"""The marks of every line of a document, and the titles that its agenda lists."""

from __future__ import annotations

from collections.abc import Sequence, Set
from functools import cached_property
from typing import NamedTuple

from agendaparse.document import Block, Item, Table
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_standing_title
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.posts import has_job_word
from agendaparse.grammar.numbers.heading_numbers import parse_number, step_between
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.paper_lines import Labelled
from agendaparse.grammar.paper_marks import Mark, marks_in, subject_words, without_prefix
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.labels import starts_with_report_of
from agendaparse.split.candidates import NEARBY_LINES, PAGE_LINES, TITLE_LINES, Lines
from agendaparse.split.scan import first_from
from agendaparse.split.second_pass.numbering import Numbering, number_of
from agendaparse.utils.grouping import group_pairs

MAX_FORM_ROWS = 16
MAX_LINES_ABOVE_AGENDA = 80
MAX_AGENDA_LINES = 250
MAX_TITLE_CHARS = 130
MIN_ITEMS = 2


class Marks:
    """The lines of a document with their marks, indexed so that a rule can ask about any stretch of it."""

    def __init__(self, lines: Lines) -> None:
        """Read every line once."""
        self.lines = lines
        self.items = lines.items
        self.of = [_marks_of(item) for item in lines.items]
        for at, marks in enumerate(self.of):
            if Mark.AUTHOR in marks and self._is_title_like_author(at):
                self.of[at] = {Mark.REPORT_TOPIC}
        self._lines_with = group_pairs((mark, at) for at, marks in enumerate(self.of) for mark in marks)

    def _is_title_like_author(self, at: int) -> bool:
        """Whether a line such as "Report of the Harbour Panel" is a title, because the author is named below it."""
        text = self.items[at].text
        if ":" in text or not starts_with_report_of(text) or has_job_word(text):
            return False
        below = range(at + 1, min(at + 1 + NEARBY_LINES, len(self.items)))
        return any(Labelled.AUTHOR in self.lines.features(line) for line in below)

    def lines_with(self, mark: Mark) -> Sequence[int]:
        """The lines that have a mark, in order."""
        return self._lines_with.get(mark, ())

    def find(self, mark: Mark, first: int) -> int:
        """The next line with a mark, or the end of the document."""
        return first_from(self.lines_with(mark), first, len(self.items))

    def has(self, mark: Mark, first: int, end: int) -> bool:
        """Whether any of some lines has a mark."""
        return self.find(mark, first) < min(end, len(self.items))

    @cached_property
    def numbering(self) -> Numbering:
        """Its series of numbers."""
        return Numbering(self.items)


def _marks_of(item: Item) -> set[Mark]:
    marks: set[Mark] = set()
    for text in texts_of(item):
        marks |= marks_in(text)
    return marks


def texts_of(item: Item) -> list[str]:
    """The texts that may have a mark: a block and the labels that ran into it, or each row of a form."""
    if isinstance(item, Table):
        rows = item.rows[:MAX_FORM_ROWS] if item.width <= 2 else ()
        return [": ".join(cell.text.rstrip(":") for cell in row) for row in rows]
    text = item.full_text if item.label and "item" in item.label.lower() else item.text
    return [text, *(line.text for line in item.lines[1:TITLE_LINES] if ":" in line.text)] if ":" in text else [text]


class Entry(NamedTuple):
    """An item of the agenda: its line, its number if it has one, and the words of its title."""

    line: int
    number: Label | None
    words: frozenset[str]
    title: str = ""  # of a numbered item, with any page range


class Titles:
    """The titles on the agenda that a document starts with. The agenda is not labelled yet, so this is a rough list."""

    def __init__(self, marks: Marks) -> None:
        """Find the agenda. Its items are the lines from `first` to `end`, which are 0 if there is none."""
        self._marks = marks
        first = _agenda_start(marks)
        entries = [] if first is None else _unnumbered_entries(marks, first) or _numbered_entries(marks, first)
        self._entries = entries if len(entries) >= MIN_ITEMS else []
        self._with_word = group_pairs((word, at) for at, entry in enumerate(self._entries) for word in entry.words)
        self.first = entries[0].line if self._entries else 0
        self.end = entries[-1].line + 1 if self._entries else 0

    def repeated_by(self, at: int) -> Entry | None:
        """The item whose title a line repeats: "Harbour Plan 2031" for "To consider the Harbour Plan"."""
        if not 0 < self.end <= at:
            return None
        item = self._marks.items[at]
        for text in texts_of(item):
            if len(text) > MAX_TITLE_CHARS or text.endswith(".") or not text[:1].isalnum():
                continue
            words = subject_words(text)
            if self._with_word.keys().isdisjoint(words):
                continue
            alike = self._entries_about(words)
            is_field = Mark.AUTHOR in self._marks.of[at] and Mark.AUTHOR in marks_in(text)
            if alike and not is_field and heading_kind(text) in (None, "topic") and not is_committee(text):
                return min(alike, key=lambda entry: len(words ^ entry.words))
        return None

    def _entries_about(self, words: Set[str]) -> list[Entry]:
        # An entry needs more than half of the words, so it has one of the rarer half.
        by_rarity = sorted(words, key=lambda word: len(self._with_word.get(word, ())))
        rarer = by_rarity[: (len(words) + 1) // 2]
        indexes = {index for word in rarer for index in self._with_word.get(word, ())}
        entries = (self._entries[index] for index in sorted(indexes))
        return [entry for entry in entries if _is_same_subject(words, entry.words)]


def _is_same_subject(words: Set[str], title: Set[str]) -> bool:
    shared = len(words & title)
    return 2 * shared > len(words) and (shared > 1 or words == title)


def _agenda_start(marks: Marks) -> int | None:
    """The line under the heading "Agenda", or else that of "1. Apologies". Minutes may have both, under their title."""
    for at, item in enumerate(marks.items[:MAX_LINES_ABOVE_AGENDA]):
        if isinstance(item, Block) and is_agenda_heading(without_prefix(item.text)):
            return at + 1
        if any(_is_first_business(title) for _, title in _numbered_titles(item)[:MIN_ITEMS]):
            return None if marks.has(Mark.PRESENT, 0, at) else at
        names_minute_taker = item.text.startswith("Minutes: ") and is_person_name(item.text.partition(": ")[2])
        if marks.of[at] & {Mark.MINUTES_HEADING, Mark.DECISION, Mark.RECOMMENDATION} and not names_minute_taker:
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
        return [(number, item.full_text[number.end :].lstrip(" -–—:")) for number in filter(None, [number_of(item)])]
    rows = (" ".join(cell.text for cell in row[:2]) for row in item.rows)
    return [(number, row[number.end :]) for row in rows if (number := parse_number(row))]


def _numbered_entries(marks: Marks, first: int) -> list[Entry]:
    """The items of one series, until it starts again or the text turns into minutes."""
    entries: list[Entry] = []
    for at in range(first, min(first + MAX_AGENDA_LINES, len(marks.items))):
        titles = _numbered_titles(marks.items[at])
        if Mark.DECISION in marks.of[at] or (entries and not titles and Mark.PRESENT in marks.of[at]):
            break
        for number, title in titles:
            last = entries[-1].number if entries else None
            step = step_between(last, number) if last else 1
            if step is not None and step <= 0:
                return entries
            if step == 1:
                entries.append(Entry(at, number, subject_words(title), title))
    return entries


def _unnumbered_entries(marks: Marks, first: int) -> list[Entry]:
    """The cells of a table, or the lines in one style until the heading of minutes or a report."""
    entries: list[Entry] = []
    styles = set()
    for at, item in enumerate(marks.items[first : first + PAGE_LINES], first):
        if isinstance(item, Table):
            if not entries and item.width > 1 and not _numbered_titles(item):
                entries = [Entry(at, None, subject_words(cell.text)) for cell in item.cells if cell.row]
            break
        if number_of(item) or not (entries or _starts_list(item)):
            break
        styles.add((item.bullet, item.emphasised))
        heads_paper = marks.has(Mark.PRESENT, at, at + 2) or marks.has(Mark.AUTHOR, at, at + 2)
        words = subject_words(item.text)
        repeats_minutes = Mark.MINUTES_HEADING in marks.of[at] and any(words <= entry.words for entry in entries)
        if len(styles) > 1 or heads_paper or repeats_minutes:
            break
        entries.append(Entry(at, None, words))
    return entries if len(entries) >= MIN_ITEMS else []


def _starts_list(block: Block) -> bool:
    """Whether a line has a bullet or a letter, or is "Apologies" or "10:05 Apologies"."""
    return block.bullet or block.label is not None or is_standing_title(block.text.lstrip("0123456789:.-– "))
