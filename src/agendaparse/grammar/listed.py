"""The values that a profile lists or ignores. The rules, the model reader and the checks all look them up here.

An entry is a constraint: it is asked for where candidates are chosen, and outranks weights and tests of shape.
"""

from collections.abc import Iterator
from itertools import accumulate

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import fold
from agendaparse.grammar.vocabulary import ListName, WordList, active, cached

MAX_HEADING_CHARS = 200

_TOKEN = regex.compile(r"(?P<number>\d+(?i:st|nd|rd|th)?)|[\p{L}\p{M}]+")


class Entries(WordList[str]):
    """Entries that are compared by their letters and digits alone, whatever their case, spacing and punctuation."""

    def __init__(self, name: ListName, *, any_number: bool = False) -> None:
        """With `any_number`, each number in an entry matches every other."""
        super().__init__(name, key=lambda text: "".join(map(self._folded, _TOKEN.finditer(text))))
        self._any_number = any_number

    def __contains__(self, text: str | None) -> bool:
        """Whether a whole text is an entry."""
        return bool(self.added) and text is not None and any(not _TOKEN.search(text, end) for end in self.ends(text))

    def starts(self, text: str) -> bool:
        """Whether a text starts with an entry."""
        return any(self.ends(text))

    def is_incomplete(self, text: str) -> bool:
        """Whether a text is no entry, but the start of one."""
        key = self.key(text) if len(text) <= MAX_HEADING_CHARS else None
        return key in self._prefixes() and key not in self.meanings()

    def ends(self, text: str) -> Iterator[int]:
        """Yield the end of each entry that a text starts with. The time does not grow with the number of entries."""
        if not self.added:
            return
        key = ""
        for token in _TOKEN.finditer(text):
            key += self._folded(token)
            if key not in self._prefixes():
                return
            if key in self.meanings():
                yield token.end()

    def _folded(self, token: regex.Match[str]) -> str:
        return "0" if self._any_number and token["number"] else fold(token.group())

    @cached(maxsize=64)
    def _prefixes(self) -> frozenset[str]:
        return frozenset(prefix for key in self.meanings() for prefix in accumulate(str(key)))


COMMITTEES = Entries("committees")
"""The names and aliases of committees, each with the name that it stands for."""
VENUES = Entries("venues")
REPORT_LABELS = Entries("report_labels")
CHAIRS = Entries("chairs")
SURNAMES = Entries("surnames")
HEADINGS = Entries("headings", any_number=True)
EXAMPLE_TITLES = Entries("example_titles")
IGNORED_HEADINGS = Entries("ignore.headings", any_number=True)
IGNORED_PEOPLE = Entries("ignore.people")
IGNORED_DECISIONS = Entries("ignore.decisions")
IGNORED_COLUMNS = Entries("ignore.rag_columns")
_EXACT_HEADINGS = Entries("headings")


def is_ignored_heading(title: str | None, number: str | None = None) -> bool:
    """Whether a heading is ignored, with or without its number. An exact entry in `headings` overrules that."""
    is_ignored = title in IGNORED_HEADINGS or f"{number or ''} {title or ''}" in IGNORED_HEADINGS
    return is_ignored and title not in _EXACT_HEADINGS


def is_unnumbered_example(text: str) -> bool:
    """Whether a text is one of the item examples that have no number."""
    return text in EXAMPLE_TITLES and EXAMPLE_TITLES.get(text) in active().item_examples


def spaced_as_listed(title: str) -> str:
    """A title as the profile lists it, if its words are only split or joined in the paper: "Fin ance"."""
    listed = (title in _EXACT_HEADINGS and _EXACT_HEADINGS.get(title)) or title
    return listed if listed.replace(" ", "") == title.replace(" ", "") else title


def is_listed_value(field: str, text: str | None) -> bool:
    """Whether the profile lists a text as a value of a field of the title block."""
    return text in {"committee": COMMITTEES, "venue": VENUES}.get(field, ())


def is_chairs_post(*posts: str | None) -> bool:
    """Whether one of a person's posts is listed as that of the chair."""
    return any(post in CHAIRS or fold(post).removeprefix("the ") in CHAIRS for post in posts if post)
