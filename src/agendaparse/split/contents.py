"""The agenda as a pack's table of contents: find the item that a line names by its title or its reference."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from agendaparse.document import Block, Item
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.paper_lines import MAX_TITLE_WORDS, Feature, line_features
from agendaparse.grammar.paper_marks import subject_words
from agendaparse.grammar.text import folded_words
from agendaparse.models.common import number_key
from agendaparse.split.candidates import MAX_LINES
from agendaparse.utils.grouping import group_pairs

MIN_SIMILARITY = 0.75  # the Dice coefficient of the words of a line and a title: "Pier Repairs" and "Pier Repairs Fund"
MAX_ALIKE_TITLES = 20  # a word that is in more titles than this identifies none of them

_LEADING_NUMBER = regex.compile(
    r"""
    (?P<word> (?:agenda\ )? item\ )?
    (?P<number> \d{1,3} (?:\.\d\d?)? (?: [a-z] | \ ?\([a-z]\) )? )      # 5, 4.1, 5a, 5 (a)
    [.):]? \  (?:[-–—]\ )?
    """,
    regex.IX,
)


class Entry(NamedTuple):
    """An item of the agenda: its full number, if it has one, and its title."""

    number: str | None
    title: str


class Mention(NamedTuple):
    """How a line names an item.

    Attributes:
        entry: The item.
        is_exact: Whether the line is the item's title, apart from case, spaces and punctuation.
        has_reference: Whether it has the number of the item's application or decision.
        has_number: Whether it starts with the item's number, as "Item 5 - Fees" and "4.1 31/00123/FUL" do. "5. Fees"
            does not count, because a section or a minute may have that number by chance.
    """

    entry: Entry
    is_exact: bool
    has_reference: bool
    has_number: bool


class Contents:
    """The items of an agenda, indexed by their titles, words and references."""

    def __init__(self, titles: Iterable[tuple[str | None, str]]) -> None:
        """Take the number and the title of each item."""
        self._words = {Entry(number, title): subject_words(title) for number, title in titles}
        self._by_title = group_pairs((title_key(entry.title), entry) for entry in self._words)
        self._by_reference = group_pairs((find_reference(entry.title), entry) for entry in self._words)
        self._by_word = group_pairs((word, entry) for entry, words in self._words.items() for word in words)

    def named_by(self, block: Block) -> Mention | None:
        """The one item that a line names; None if it names none, or several equally well."""
        if block.word_count > MAX_TITLE_WORDS or block.bullet:
            return None
        numbered = _LEADING_NUMBER.match(block.full_text)
        text = block.full_text[numbered.end() :] if numbered else block.text
        reference = find_reference(text)
        exact = self._by_title.get(title_key(text))
        entries = exact or (self._by_reference.get(reference, ()) if reference else self._most_similar(text))
        if len(entries) != 1:
            return None
        if is_committee(text):  # a letterhead, although Council's agenda has an item for each committee
            return None
        entry = entries[0]
        has_number = False
        if numbered and (numbered["word"] or reference):
            has_number = number_key(numbered["number"]) == number_key(entry.number or "")
        return Mention(entry, exact is not None, reference is not None, has_number)

    def named_at_top(self, items: Sequence[Item]) -> Mention | None:
        """The item that a paper names above its first sentence. An exact title is preferred, then the first line."""
        mentions = filter(None, map(self.named_by, _top_blocks(items)))
        return max(mentions, key=lambda mention: mention.is_exact, default=None)

    def _most_similar(self, text: str) -> list[Entry]:
        words = subject_words(text)
        scores: dict[Entry, float] = {}
        for word in words:
            entries = self._by_word.get(word, ())
            if len(entries) <= MAX_ALIKE_TITLES:
                scores.update((entry, _dice(words, self._words[entry])) for entry in entries)
        best = max([MIN_SIMILARITY, *scores.values()])
        return [entry for entry, score in scores.items() if score == best]


def title_key(title: str) -> str:
    """A title in the form for comparing, in which "Work Plan" and "WORKPLAN" are the same."""
    return "".join(folded_words(title))


def _dice(first: frozenset[str], second: frozenset[str]) -> float:
    return 2 * len(first & second) / (len(first) + len(second))


def _top_blocks(items: Sequence[Item]) -> Iterator[Block]:
    for block in islice(blocks_in(items), MAX_LINES):
        if Feature.PROSE in line_features(block.text):
            return
        yield block
