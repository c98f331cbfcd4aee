"""The agenda as a pack's table of contents: find the item that a line names by its title or its reference."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from agendaparse.document import Block, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.paper_lines import MAX_TITLE_WORDS, Feature, line_features
from agendaparse.grammar.paper_marks import subject_words
from agendaparse.grammar.text import folded_words
from agendaparse.models.typed_queries import number_key
from agendaparse.split.candidates import MAX_LINES
from agendaparse.utils.grouping import group_pairs

MIN_SIMILARITY = 0.75  # the Dice coefficient of the words of a line and a title: "Pier Repairs" and "Pier Repairs Fund"
MAX_ALIKE_TITLES = 20  # a word that is in more titles than this identifies none of them
MIN_REFERENCE_DIGITS = 5

_CODE = regex.compile(r"\d[A-Z\d]*+(?:[/.-][A-Z\d]++)*+")  # "31/00123/FUL", "31-AP-0412", "310274"
_DATE_OR_YEARS = regex.compile(
    r"""
      \d\d?[/.-]\d\d?[/.-](?:20)?\d\d          # 04.05.31
    | 20\d\d (?:[/-](?:20)?\d\d){1,3}          # 2031/32, 2031-2035, 2031/32-2034/35
    """,
    regex.VERBOSE,
)
_LEADING_NUMBER = regex.compile(
    r"""
    (?P<word> (?:agenda\ )? item\ )?
    (?P<number> \d{1,3} (?:\.\d\d?)? (?: [a-z] | \ ?\([a-z]\) )? )      # 5, 4.1, 5a, 5 (a)
    [.):]? \  (?:[-–—]\ )?
    """,
    regex.IX,
)


class ContentsEntry(NamedTuple):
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

    entry: ContentsEntry
    is_exact: bool
    has_reference: bool
    has_number: bool


class Contents:
    """The items of an agenda, indexed by their titles, words and references."""

    def __init__(self, titles: Iterable[tuple[str | None, str]]) -> None:
        """Take the number and the title of each item."""
        self._words = {ContentsEntry(number, title): subject_words(title) for number, title in titles}
        self._by_title = group_pairs((title_key(entry.title), entry) for entry in self._words)
        self._by_reference = group_pairs((key, entry) for entry in self._words for key in _references(entry.title))
        self._by_word = group_pairs((word, entry) for entry, words in self._words.items() for word in words)

    def named_by(self, block: Block) -> Mention | None:
        """The one item that a line names; None if it names none, or several equally well."""
        if block.word_count > MAX_TITLE_WORDS or block.bullet:
            return None
        numbered = _LEADING_NUMBER.match(block.full_text)
        text = block.full_text[numbered.end() :] if numbered else block.text
        references = _references(block.full_text)  # layout may have taken one for the number of the line
        exact = self._by_title.get(title_key(text))
        entries = exact or (self._with_references(references) if references else self._most_similar(text))
        if len(entries) != 1:
            return None
        if is_committee(text):  # a letterhead, although Council's agenda has an item for each committee
            return None
        entry = entries[0]
        has_number = False
        if numbered and (numbered["word"] or references):
            has_number = number_key(numbered["number"]) == number_key(entry.number or "")
        return Mention(entry, exact is not None, bool(references), has_number)

    def named_at_top(self, items: Sequence[Item]) -> Mention | None:
        """The item that a paper names above its first sentence. An exact title is preferred, then the first line."""
        mentions = filter(None, map(self.named_by, _top_blocks(items)))
        return max(mentions, key=lambda mention: mention.is_exact, default=None)

    def named_in_form(self, table: Table) -> Mention | None:
        """The item whose reference is in a table's first cells. An index has those of several items, and names none."""
        mentions = map(self.named_by, islice(blocks_in([table]), MAX_LINES))
        by_entry = {mention.entry: mention for mention in mentions if mention and mention.has_reference}
        return by_entry.popitem()[1] if len(by_entry) == 1 else None

    def _with_references(self, references: Iterable[str]) -> list[ContentsEntry]:
        return list({entry for key in references for entry in self._by_reference.get(key, ())})

    def _most_similar(self, text: str) -> list[ContentsEntry]:
        words = subject_words(text)
        scores: dict[ContentsEntry, float] = {}
        for word in words:
            entries = self._by_word.get(word, ())
            if len(entries) <= MAX_ALIKE_TITLES:
                scores.update((entry, _dice(words, self._words[entry])) for entry in entries)
        best = max([MIN_SIMILARITY, *scores.values()])
        return [entry for entry, score in scores.items() if score == best]


def title_key(title: str) -> str:
    """A title in the form for comparing, in which "Work Plan" and "WORKPLAN" are the same."""
    return "".join(folded_words(title))


def _references(text: str) -> set[str]:
    """The digits of each code in a text. Its form need not be known, because the agenda and the paper must agree.

    The letters are left out, because one of them may shorten "DC/31/00123/FUL" to "31/00123".
    """
    codes = (code for code in _CODE.findall(text) if not _DATE_OR_YEARS.fullmatch(code))
    digits = ("".join(filter(str.isdecimal, code)) for code in codes)
    return {key for key in digits if len(key) >= MIN_REFERENCE_DIGITS}


def _dice(first: frozenset[str], second: frozenset[str]) -> float:
    return 2 * len(first & second) / (len(first) + len(second))


def _top_blocks(items: Sequence[Item]) -> Iterator[Block]:
    for block in islice(blocks_in(items), MAX_LINES):
        if Feature.PROSE in line_features(block.text):
            return
        yield block
