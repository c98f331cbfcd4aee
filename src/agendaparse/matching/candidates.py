"""Choose the items to score a paper against. In a very large meeting, an inverted index keeps the work linear."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from agendaparse import limits
from agendaparse.matching.evidence import Dossier, address_key, link_keys
from agendaparse.matching.papers import Paper
from agendaparse.models.typed_queries import number_key

MAX_ITEMS_PER_KEY = 20  # a word that more items have does not point to any of them

Key = tuple[str, str]
"""A kind of evidence and its value, such as ("term", "harbour")."""


class CandidateItems:
    """The items of a meeting, indexed by their words, numbers and links if there are too many to try them all."""

    def __init__(self, dossiers: Iterable[Dossier], papers: Sequence[Paper]) -> None:
        """Prepare to find the candidates for some papers."""
        self._dossiers = list(dossiers)
        self._paper_count = len(papers)
        self._supporting_count = sum(map(_is_supporting, papers))
        self._positions: defaultdict[Key, set[int]] = defaultdict(set)
        self._indexed = 0
        self._intersections: dict[frozenset[Key], set[int]] = {}

    def add(self, dossier: Dossier) -> None:
        """Add an item after the others."""
        self._dossiers.append(dossier)

    def for_paper(self, paper: Paper) -> Sequence[Dossier]:
        """The items that a paper may belong to, in order."""
        if self._can_try_all(paper):
            return self._dossiers
        self._update_index()
        keys = {key for key in _keys_of_paper(paper) if key in self._positions}
        common = frozenset(key for key in keys if len(self._positions[key]) > MAX_ITEMS_PER_KEY)
        positions = {position for key in keys - common for position in self._positions[key]}
        if common:
            positions |= self._few_with_all(common)
        return [self._dossiers[position] for position in sorted(positions)]

    def _can_try_all(self, paper: Paper) -> bool:
        """Whether the meeting is small enough. The index helps a supporting paper less, so its limit is higher."""
        if _is_supporting(paper):
            return self._supporting_count * len(self._dossiers) <= limits.MAX_SUPPORTING_PAIRS
        return self._paper_count * len(self._dossiers) <= limits.MAX_MATCHING_PAIRS

    def _few_with_all(self, keys: frozenset[Key]) -> set[int]:
        """The items that have all of some common keys, if that combination is rare."""
        if keys not in self._intersections:
            shared = set.intersection(*sorted((self._positions[key] for key in keys), key=len))
            self._intersections[keys] = shared if len(shared) <= MAX_ITEMS_PER_KEY else set()
        return self._intersections[keys]

    def _update_index(self) -> None:
        for position in range(self._indexed, len(self._dossiers)):
            for key in _keys_of_item(self._dossiers[position]):
                self._positions[key].add(position)
            self._intersections.clear()
        self._indexed = len(self._dossiers)


def _is_supporting(paper: Paper) -> bool:
    """Whether a paper is minutes or a separate appendix, whose title need not be like that of its item."""
    return paper.minutes is not None or not (paper.is_main_report or paper.is_bound)


def _keys_of_item(dossier: Dossier) -> Iterator[Key]:
    yield from (("term", term) for term in dossier.terms)
    yield from (("number", number) for number in dossier.item.numbers)
    yield from (("reference", reference) for reference in dossier.references | dossier.paper_numbers)
    for entry in dossier.item.entries:
        for link in entry.documents:
            yield from (("link", key) for key in link_keys(link.title, link.url))


def _keys_of_paper(paper: Paper) -> Iterator[Key]:
    numbers = [paper.named_number, paper.printed_number]
    if not _is_supporting(paper):  # its true item could be left out, and a chance likeness would then win
        numbers.append(paper.leading_number)
        yield from (("term", term) for term in paper.title_terms.union(*paper.usual_items))
    yield from (("number", number_key(number)) for number in numbers if number)
    yield from (("reference", reference) for reference in paper.references | paper.numbers)
    yield from (("link", address_key(address)) for address in paper.addresses)
