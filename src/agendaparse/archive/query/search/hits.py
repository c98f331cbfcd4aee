"""What a search returns."""

import datetime as dt
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from textwrap import shorten
from typing import TYPE_CHECKING, NamedTuple, Self

from agendaparse.archive.query.search.hit_views import hit_view, hits_view, items_view, results_page, results_view
from agendaparse.archive.query.search.index import item_key
from agendaparse.archive.query.search.scope import Filters, Searched
from agendaparse.archive.query.search.snippets import SNIPPET_CHARS
from agendaparse.archive.query.search.terms import Query
from agendaparse.display.public import all_public, public
from agendaparse.display.view import DisplayPart
from agendaparse.matching.titles import term_counts, terms_of
from agendaparse.models.citation import Citation
from agendaparse.models.lists import RecordList, RecordTuple, Result
from agendaparse.utils.grouping import group_pairs


class _ReadLater(Result):
    """A dataclass whose fields can be left unset until they are first read."""

    __slots__ = ("_fields_with",)

    @classmethod
    def _read_later(cls, fields_with: Callable[[str], Mapping[str, object]]) -> Self:
        """Create one. `fields_with` is called with the name of a field, and returns it with any others."""
        result = object.__new__(cls)
        object.__setattr__(result, "_fields_with", fields_with)
        return result

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> object:
            if name in self.__dataclass_fields__:
                for known, value in self._fields_with(name).items():
                    object.__setattr__(self, known, value)
            return object.__getattribute__(self, name)


@dataclass(frozen=True, slots=True)
class Hit(_ReadLater):
    """A search result.

    Attributes:
        kind: What it is: `minute`, `resolution`, `report`, `rag` and so on.
        title: Title of its item, report or row.
        number: Number of the item or paragraph, as printed. In minutes it is that of the minute ("86" or "86.2").
        text: The paragraph, or the rows of a table on one page. A near match that lacks a word is cut to its page.
        council: Council of the meeting.
        committee: Body that met.
        date: Date of the meeting.
        citation: The page that the words are on.
        record_table: Table of the record it belongs to.
        record: `id` of that record.
        score: Relevance; comparable only within one search.
        words: The words searched for.
        agenda_item: Number of its agenda item. In minutes, the item that the minute names, if any.
        item_title: Title of its agenda item or minute.
        item_id: The item of business that it belongs to, if that is known.
        snippet: The text around the words. If only the title has them, the title and the start of the text.
        highlights: The start and end of each of the words in `snippet`.
        missing: For a near match, the words that it lacks.
        spellings: For a near match, each typed word that it has a close spelling of, with that spelling.
        other_items: The `item_id` at each other meeting that its file was published for.
        exempt: Whether it is exempt, or was taken in private.
        from_picture: Whether OCR read its table from a pasted picture.
    """

    kind: str
    title: str | None
    number: str | None
    text: str
    council: str | None
    committee: str | None
    date: dt.date | None
    citation: Citation
    record_table: str | None
    record: str | None
    score: float
    words: tuple[str, ...]
    agenda_item: str | None = None
    item_title: str | None = None
    item_id: str | None = None
    snippet: str = field(default="", repr=False)
    highlights: tuple[tuple[int, int], ...] = field(default=(), repr=False)
    missing: tuple[str, ...] = ()
    spellings: tuple[tuple[str, str], ...] = ()
    other_items: tuple[str, ...] = ()
    exempt: bool = False
    from_picture: bool = False

    def __post_init__(self) -> None:
        """Without a snippet, use the start of the text."""
        if not self.snippet:
            object.__setattr__(self, "snippet", shorten(self.text, SNIPPET_CHARS, placeholder=" …"))

    @property
    def difference(self) -> str | None:
        """Why it is only a near match, such as 'has "weir" for "wier"; lacks "cost"'. None for a match."""
        reasons = [f'has "{found}" for "{typed}"' for typed, found in self.spellings]
        if self.missing:
            reasons.append("lacks " + ", ".join(f'"{word}"' for word in self.missing))
        return "; ".join(reasons) or None

    @property
    def heading(self) -> str | None:
        """The title, unless the snippet starts with it."""
        return None if self.title == self.text or self.snippet.startswith(f"{self.title}: ") else self.title

    def snippet_parts(self) -> Iterator[tuple[str, bool]]:
        """Yield the snippet in parts, each with whether it is highlighted."""
        done = 0
        for start, end in self.highlights:
            if end > done:
                yield self.snippet[done:start], False
                yield self.snippet[max(start, done) : end], True
                done = end
        yield self.snippet[done:], False

    def _view(self) -> DisplayPart:
        return hit_view(self)

    @classmethod
    def _list_view(cls, records: Sequence[Hit]) -> DisplayPart:
        return hits_view(records)


class _ItemHits(NamedTuple):
    hits: RecordTuple[Hit]
    more: int


class ItemHits(Result, _ItemHits):
    """The hits in one item of business, or in one paper that belongs to no item.

    Attributes:
        hits: Those that the search returned, best first.
        more: The number of other texts in it that match.
    """

    __slots__ = ()

    @classmethod
    def _list_view(cls, records: Sequence[ItemHits]) -> DisplayPart:
        return items_view(records)


class SearchResults(RecordList[Hit]):
    """The matches of a search, best first.

    Attributes:
        more: The number of matches beyond the limit.
        suggestion: The search with the archive's spelling of the words that it does not have, or None.
        searched: If there is no match, what was searched; else None.
        query: The analysed search.
    """

    suggestion: str | None = None
    searched: Searched | None = None
    query: Query = Query()
    _words: str | None = None  # as typed, for a saved page
    _filters: Filters = Filters()
    _type_if_empty = Hit

    def __init__(self, hits: Iterable[Hit] = (), items: Sequence[str] = ()) -> None:
        """Collect hits. `items` has the key of the item of each, and then of each match beyond the limit.

        Without it, the keys are read from the hits, which is slower.
        """
        super().__init__(hits)
        self._hits_as_found = tuple(self)
        self._items = items or [item_key(hit.item_id, hit.citation.pack, hit.item_title, hit.date) for hit in self]
        self.more = len(items[len(self) :])

    @cached_property
    def by_item(self) -> RecordTuple[ItemHits]:
        """The same hits grouped by item, in the order of each item's best hit."""
        groups = group_pairs(zip(self._items, self._hits_as_found, strict=False))
        matches = Counter(self._items)
        by_item = (ItemHits(RecordTuple(hits), matches[item] - len(hits)) for item, hits in groups.items())
        return RecordTuple.of(ItemHits, by_item)

    def _view(self) -> DisplayPart:
        return results_view(self)

    def _whole_view(self) -> DisplayPart:
        return results_page(self)

    @cached_property
    def near(self) -> RecordList[Hit]:
        """If there are few matches, the best texts that lack a word or have a close spelling."""
        return RecordList.of(Hit)


@public.register
def _public_hit(hit: Hit) -> Hit | None:
    return None if hit.exempt else hit


@public.register
def _public_item(item: ItemHits) -> ItemHits | None:
    hits = all_public(item.hits)
    if len(hits) == len(item.hits):
        return item
    return ItemHits(RecordTuple(hits), item.more) if hits else None


@public.register
def _public_results(found: SearchResults) -> SearchResults | None:
    """A spelling is suggested only if a public near match has it, because it may be a word of an exempt paper."""
    hits, near = all_public(found), all_public(found.near)
    is_spelling_public = not found.suggestion or any(hit.spellings for hit in near)
    if len(hits) == len(found) and len(near) == len(found.near) and is_spelling_public:
        return found
    is_private = _has_private_word(found)
    if is_private:
        near = ()  # each names the words that it lacks
    if not hits and not near:
        return None
    shown = SearchResults(hits)
    shown.more = found.more
    shown.near = RecordList.of(Hit, near)
    shown._words = None if is_private else found._words
    shown._filters = found._filters
    return shown


def _has_private_word(found: SearchResults) -> bool:
    """Whether a word that was typed is, in any form, in an exempt hit and in no other. Even a name may say too much."""
    typed = terms_of(found._words)
    in_public: set[str] = set()
    in_private: set[str] = set()
    for hit in (*found, *found.near):
        terms = term_counts(f"{hit.title or ''} {hit.text}").keys()
        if hit.exempt:
            forms = " ".join(text for text, is_highlighted in hit.snippet_parts() if is_highlighted)
            in_private |= (terms & typed) | terms_of(forms)
        else:
            in_public |= terms
    return bool(typed - in_public and in_private - in_public)
