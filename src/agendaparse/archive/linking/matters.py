"""Join the items of one council into matters: the same piece of business at several meetings.

Items are joined by a decision or application number, or by titles that say the same within a few months. Titles that
only share words are not enough, because a wrong timeline is worse than a short one. Only its own title makes an item
a standing item, so further meetings do not end a matter.
"""

import datetime as dt
import hashlib
from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import chain, pairwise
from typing import Final

from agendaparse.grammar.dates import MONTHS
from agendaparse.grammar.streets import LIKELY_STREET_WORDS
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.matching.titles import (
    ROUTINE_WORDS,
    STAGE_WORDS,
    Terms,
    diverge,
    is_procedural,
    same_body,
    terms_of,
    words_only,
)
from agendaparse.tabular.collect import Row
from agendaparse.tabular.definitions.link_tables import RECURRING
from agendaparse.utils.grouping import group_by, group_pairs

MAX_GAP: Final = dt.timedelta(days=183)  # between two items that only their titles join
MIN_DICE = 0.75  # of the words of two titles, one of which has all the words of the other
MIN_DICE_OF_LONG_TITLES = 0.85  # each of which has a word that the other lacks
DISTINCTIVE_WORDS = 3  # of a title that two unrelated items are unlikely to share
RARE_WORDS = 2  # of a title, through which similar titles are looked up
MIN_ITEMS_PER_CHANGE = 20  # with fewer, it is quicker to find all matters again

_CASE_KINDS = terms_of("appeal application disposal hearing licence licensing license nomination order permit premises")
_CASE_WORDS = _CASE_KINDS | ROUTINE_WORDS | terms_of(
    "act alcohol asset carriage certificate club community consent diversion driver enforcement event footpath "
    "funding grant granted hackney hire land new objection operator personal preservation private property refused "
    "regulation renewal respect section site street taxi temporary trading traffic transfer tree under value "
    "variation vary vehicle"
)  # fmt: skip
"""A title with a kind of case and only these words is a general heading. It does not say which case an item is."""
_PLACE_WORDS = terms_of(" ".join(LIKELY_STREET_WORDS)) | terms_of("arms close farm hotel house inn land site")
_PERIODIC_WORDS = terms_of("monitoring performance monthly quarterly q scorecard dashboard")
_STANDING_SUBJECTS = [
    terms_of(title) for title in ("work programme", "work plan", "workplan", "forward plan", "minutes")
]
_MONTH_WORDS = terms_of(" ".join(MONTHS))
_DECIDING_BODIES = terms_of("council cabinet executive policy")


@dataclass(frozen=True)
class _Title:
    """The subject of a title, and its numbers and months."""

    words: Terms
    period: Terms

    @classmethod
    def of(cls, text: str | None, council: str | None) -> _Title:
        terms = terms_of(text)
        words = words_only(terms) - _MONTH_WORDS
        return cls(words - STAGE_WORDS - terms_of(council), terms - words)

    def may_be_case_of(self, other: _Title) -> bool:
        """False if either is the title of a case, such as a licence, and they do not name the same one."""
        if _CASE_KINDS.isdisjoint(self.words | other.words):
            return True
        own, others = self.words - _CASE_WORDS, other.words - _CASE_WORDS
        return bool(own and others) and not diverge(own, others)


@dataclass(eq=False)
class _Item:
    row: Row

    @cached_property
    def date(self) -> dt.date:
        return self.row["meeting_date"] or dt.date.min

    @cached_property
    def titles(self) -> list[_Title]:
        printed = (self.row["title"], *(self.row["other_titles"] or ()))
        return list(dict.fromkeys(_Title.of(text, self.row["council"]) for text in printed))

    @cached_property
    def words(self) -> Terms:
        return frozenset().union(*(title.words for title in self.titles))

    @cached_property
    def is_routine(self) -> bool:
        """Whether its title alone makes it a standing item."""
        if self.row["reference"]:
            return False
        if is_procedural(self.row["title"]):
            return True
        title = self.titles[0]
        is_general = title.words <= ROUTINE_WORDS and not (title.period and title.words)
        return is_general or any(subject <= title.words for subject in _STANDING_SUBJECTS)

    def refers_to(self, other: _Item) -> bool:
        return any(same_body(body, other.row["committee"]) for body in self.row["other_bodies"] or ())


def find_matters(rows: Sequence[Row]) -> dict[str, tuple[str, str | None]]:
    """Return the `matter_id` and `matter_evidence` of the rows of `items` of one council, except standing items."""
    items = [item for item in map(_Item, rows) if not item.is_routine]
    items.sort(key=lambda item: (item.date, item.row["id"]))
    order = {item: index for index, item in enumerate(items)}
    first = {item: item for item in items}  # a disjoint-set forest, in which the earliest item is the root
    references = {item: item.row["reference"] for item in items}
    evidence: dict[_Item, str] = {}

    def root(item: _Item) -> _Item:
        while first[item] is not item:
            first[item] = first[first[item]]
            item = first[item]
        return item

    for earlier, later, known in chain(_by_reference(items), _with_similar_titles(items)):
        head, other = sorted((root(earlier), root(later)), key=order.__getitem__)
        if head is other or len({references[head], references[other]} - {None}) > 1:
            continue
        if reason := known or _title_evidence(earlier, later):
            first[other] = head
            references[head] = references[head] or references[other]
            evidence.setdefault(earlier, reason)
            evidence.setdefault(later, reason)
    return {item.row["id"]: (_matter_id(root(item)), evidence.get(item)) for item in items}


def affected_by(changed: Sequence[Row], rows: Sequence[Row]) -> list[Row]:
    """Return the items of a council whose matters may depend on some that were added, changed or removed.

    These are the changed items that it still has, and all that a chain of possible joins leads to.
    """
    ids = {row["id"] for row in changed}
    if len(ids) * MIN_ITEMS_PER_CHANGE > len(rows):
        return list(rows)
    items = sorted(map(_Item, rows), key=lambda item: item.date)
    sharing = group_by((item for item in items if item.row["reference"]), lambda item: item.row["reference"])
    reached = {item for item in items if item.row["id"] in ids}
    pending = [item for item in map(_Item, changed) if not item.is_routine]
    while pending:
        item = pending.pop()
        near = (
            candidate
            for candidate in _around(item, items)
            if candidate not in reached and not item.words.isdisjoint(candidate.words)
        )
        similar = (candidate for candidate in near if not candidate.is_routine and _may_join(item, candidate))
        found = {*sharing.get(item.row["reference"], ()), *similar} - reached
        reached |= found
        pending += found
    return [item.row for item in reached]


def _may_join(item: _Item, other: _Item) -> bool:
    return bool(_title_evidence(item, other) or _title_evidence(other, item))


def _around(item: _Item, items: Sequence[_Item]) -> Sequence[_Item]:
    """Those of some items, in order of date, that are near enough to an item for a title to join them."""
    if not item.row["meeting_date"]:
        return ()
    start = bisect_left(items, item.date - MAX_GAP, key=lambda neighbour: neighbour.date)
    return items[start : bisect_right(items, item.date + MAX_GAP, key=lambda neighbour: neighbour.date)]


def _matter_id(first: _Item) -> str:
    return hashlib.sha256(f"matter {first.row['id']}".encode()).hexdigest()[:ID_HASH_CHARS]


def _by_reference(items: Sequence[_Item]) -> Iterator[tuple[_Item, _Item, str]]:
    groups = group_by((item for item in items if item.row["reference"]), lambda item: item.row["reference"])
    return ((earlier, later, "reference") for same in groups.values() for earlier, later in pairwise(same))


def _with_similar_titles(items: Sequence[_Item]) -> Iterator[tuple[_Item, _Item, None]]:
    """Pair each item with those of the months around it that have one of its rarest words."""
    with_word = group_pairs((word, item) for item in items if item.row["meeting_date"] for word in item.words)
    counts = Counter({word: len(found) for word, found in with_word.items()})
    pairs: dict[tuple[_Item, _Item], None] = {}
    for item in (item for item in items if item.row["meeting_date"]):
        rare = (sorted(title.words, key=lambda word: (counts[word], word))[:RARE_WORDS] for title in item.titles)
        for found in (with_word[word] for words in rare for word in words):
            for other in _around(item, found):
                pairs[
                    (other, item) if (other.date, other.row["id"]) < (item.date, item.row["id"]) else (item, other)
                ] = None
    for earlier, later in sorted(pairs, key=lambda pair: (pair[1].date, pair[1].row["id"], pair[0].row["id"])):
        if earlier.row["meeting"] != later.row["meeting"]:
            yield earlier, later, None


def _title_evidence(earlier: _Item, later: _Item) -> str | None:
    """Why the titles of two items show that they are one matter; None if they do not."""
    if diverge(earlier.titles[0].period, later.titles[0].period) or _name_different_places(earlier, later):
        return None
    pairs = [(a, b) for a in earlier.titles for b in later.titles if not diverge(a.period, b.period)]
    pairs = [(a, b) for a, b in pairs if a.may_be_case_of(b)]
    is_one_body = (earlier.row["committee"] or "").casefold() == (later.row["committee"] or "").casefold()
    return (_evidence_at_one_body if is_one_body else _evidence_across_bodies)(earlier, later, pairs)


def _is_business(*items: _Item) -> bool:
    """Without a report or a decision, the same title may be no more than the wording of the council's template."""
    return any(item.row["reports"] or item.row["decided"] for item in items)


def _evidence_at_one_body(earlier: _Item, later: _Item, pairs: Sequence[tuple[_Title, _Title]]) -> str | None:
    if earlier.row["deferred"] and any(_say_the_same(a, b) for a, b in pairs):
        return "title, deferred"
    is_discussed = _is_business(earlier, later) or earlier.row["minute"] or later.row["minute"]
    recurs = any(a == b and not a.words <= ROUTINE_WORDS and not a.words & _PERIODIC_WORDS for a, b in pairs)
    return RECURRING if is_discussed and recurs else None


def _evidence_across_bodies(earlier: _Item, later: _Item, pairs: Sequence[tuple[_Title, _Title]]) -> str | None:
    if (earlier.refers_to(later) or later.refers_to(earlier)) and any(_contains(a, b) for a, b in pairs):
        return "title, referral"
    # Two service committees each have their own "Fees and Charges", but what goes to the cabinet is the same business.
    is_decided = any(terms_of(item.row["committee"]) & _DECIDING_BODIES for item in (earlier, later))
    same = (a for a, b in pairs if _say_the_same(a, b) and (len(a.words) > 1 or a.period & b.period))
    return (
        "title"
        if _is_business(earlier, later) and any(is_decided or _is_distinctive(title) for title in same)
        else None
    )


def _name_different_places(item: _Item, other: _Item) -> bool:
    """Whether each has a title with an address or a site that the other lacks, such as those of their reports."""
    return all(
        any(title.words & _PLACE_WORDS and title.words - _PLACE_WORDS - _CASE_WORDS - b.words for title in a.titles)
        for a, b in ((item, other), (other, item))
    ) and not any(a == b and a.words & _PLACE_WORDS for a in item.titles for b in other.titles)


def _is_distinctive(title: _Title) -> bool:
    return len(title.words - ROUTINE_WORDS) >= DISTINCTIVE_WORDS


def _say_the_same(a: _Title, b: _Title) -> bool:
    dice = 2 * len(a.words & b.words) / (len(a.words) + len(b.words) or 1)
    return dice >= (MIN_DICE_OF_LONG_TITLES if diverge(a.words, b.words) else MIN_DICE)


def _contains(a: _Title, b: _Title) -> bool:
    """Whether one title has the whole subject of the other."""
    if _say_the_same(a, b):
        return True
    min_shared_words = 1 if a.period & b.period else 2
    return not diverge(a.words, b.words) and len(a.words & b.words) >= min_shared_words
