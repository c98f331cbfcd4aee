"""The items of a meeting, built by aligning the editions of its agenda and its sets of minutes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import folded_words
from agendaparse.matching.repeated_reports import repeated_reports
from agendaparse.matching.titles import references_in, same_title, similarity, terms_of, words_only
from agendaparse.models import AgendaItem, MinuteItem, Minutes, Report
from agendaparse.models.agenda import full_numbers
from agendaparse.models.typed_queries import number_key

MIN_SCORE = 0.6  # of a pair that is accepted wherever it is in the order
MIN_MARGIN = 0.1  # over the next best pair of the same entry or item
MIN_SIMILARITY_IN_ORDER = 0.3  # of titles between two accepted pairs
STATED_NUMBER_SCORE = 0.6  # less than the same title, because editions are renumbered and minutes misprinted
WORDING_SCORE = 2.0  # of the item whose report a minute repeats: more than a misprinted number with a like title
SAME_NUMBER_SCORE = 0.15  # of a minute's own number, which may be that of its item
MIN_REWORDED_SIMILARITY = 0.85  # of the titles of one item in two editions of an agenda
MAX_KEY_WORDS = 8
MAX_ITEMS_TOGETHER = 30

_RANGE = regex.compile(r"(\d{1,4}) ?(?:-|–|to) ?(\d{1,4})")
_LIST_SEPARATOR = regex.compile(r" ?(?:,|&|\+|\band\b) ?")
_NAMED_ITEMS = regex.compile(
    r"\bitems (?:nos?\.? ?)?(\d{1,3}(?:(?: ?[,&–-] ?| and | to )\d{1,3}){1,9})", regex.IGNORECASE
)


@dataclass(eq=False)
class Item:
    """One item of business.

    Attributes:
        key: Identifies it within the meeting: its agenda number, else its minute's number or its title.
        number: Its number on the agenda, if that is known.
        title: Its title in the first record that lists it.
        entries: Its entries in the editions of the agenda.
        minutes: The minutes that record it, alone or with other items.
        reports: Its reports.
        repeated: The copies of the report whose recommendation its minute repeats.
        taken_with: The first of the items that one minute records together with it.
        other_numbers: Its numbers in the editions of the agenda that are not preferred.
        parent: The item under which it was minuted, if no agenda lists it.
    """

    key: str
    number: str | None
    title: str | None
    entries: list[AgendaItem] = field(default_factory=list)
    minutes: list[MinuteItem] = field(default_factory=list)
    reports: list[Report] = field(default_factory=list)
    repeated: list[Report] = field(default_factory=list)
    taken_with: Item | None = None
    other_numbers: list[str] = field(default_factory=list)
    parent: Item | None = None

    @property
    def titles(self) -> list[str]:
        """Its titles on the agenda and in the minutes."""
        minutes = self.minutes[:1] if self.taken_with is None else []  # later ones may be those of its parts
        printed = (self.title, *(entry.title for entry in self.entries), *(minute.title for minute in minutes))
        return list(dict.fromkeys(filter(None, printed)))

    @property
    def numbers(self) -> set[str]:
        """Its number in each edition of the agenda, as `number_key` gives it."""
        return {number_key(number) for number in (self.number, *self.other_numbers) if number}

    @property
    def description(self) -> str:
        """The text under its title on the agenda."""
        return next((entry.description for entry in self.entries if entry.description), "")


class Match(NamedTuple):
    """The item of a record or a file, with the kinds of evidence for it, the strongest first."""

    item: Item
    evidence: tuple[str, ...]


class _ItemHeading(NamedTuple):
    """An entry of an agenda or a minute. `stated` has the agenda numbers that it gives, `printed` its own numbers.

    `report_title` is the title of the report whose recommendation a minute repeats.
    """

    title: str | None
    stated: tuple[str, ...]
    printed: tuple[str, ...] = ()
    report_title: str | None = None


class ItemList:
    """The items of one meeting, in order."""

    def __init__(self) -> None:
        """Start without items."""
        self.items: list[Item] = []
        self._keys: set[str] = set()

    def add_agenda(self, agenda: Sequence[AgendaItem], *, by_number: bool = False) -> list[Match]:
        """Return the item of each entry of an agenda, and add the items that are new.

        An edition may give a number to other business, so its titles must agree. With `by_number`, as for a supplement
        or a translation, the number is enough. An item whose number a preferred edition has used gets none.
        """
        numbers = full_numbers(agenda)
        entries = [
            _ItemHeading(entry.title, (number,) if number else ())
            for entry, number in zip(agenda, numbers, strict=True)
        ]
        aligned = _align(entries, self.items)
        matches = list[Match]()
        used = {number_key(item.number) for item in self.items if item.number}
        for index, (entry, number) in enumerate(zip(agenda, numbers, strict=True)):
            match = aligned.get(index)
            if match is None or not (by_number or is_same_entry(entry.title, match.item.title)):
                free = None if number_key(number or "") in used else number
                match = Match(self.add(free, entry.title, after=matches[-1].item if matches else None), ("agenda",))
            if match.item.entries[-1:] != [entry]:  # or each copy of a file would make the next slower
                match.item.entries.append(entry)
            if number and number != match.item.number:
                match.item.other_numbers.append(number)
            matches.append(match)
        return matches

    def add_minutes(self, minutes: Minutes, reports: Sequence[Report] = ()) -> list[Match]:
        """Return the item of each minute, and add an item for each minute that has none.

        A minute of several items takes the first, and is added to the `minutes` of all of them.
        A sub-item that no agenda lists is an item of its own if one of the meeting's `reports` is about it.
        """
        repeated = repeated_reports(minutes, reports)
        titles = {index: copies[0].title for index, copies in repeated.items()}
        entries = [
            _ItemHeading(minute.title, _stated_numbers(minute), _numbers_in(minute.number), titles.get(index))
            for index, minute in enumerate(minutes.items)
        ]
        aligned = _align(entries, self.items)
        for index, others in _taken_together(entries, aligned, self.items):
            aligned[index] = Match(others[0], aligned[index].evidence)
            for item in others[1:]:
                item.minutes.append(minutes.items[index])
                item.taken_with = others[0]
        matches: list[Match] = []
        parent: Item | None = None
        for index, minute in enumerate(minutes.items):
            previous = matches[-1].item if matches else None
            match = aligned.get(index) or self._unlisted(minute, parent, previous, reports)
            if not minute.level:
                parent = match.item
            elif match.evidence == ("minute",):
                match.item.parent = parent
            if match.item.minutes[-1:] != [minute]:
                match.item.minutes.append(minute)
                match.item.repeated += repeated.get(index, ())
            matches.append(match)
        return matches

    def _unlisted(
        self, minute: MinuteItem, parent: Item | None, previous: Item | None, reports: Sequence[Report]
    ) -> Match:
        """The item of a minute that matches none: that which it continues or is a part of, else a new one."""
        if minute.agenda_item and (named := self.numbered(minute.agenda_item)) and named is previous:
            return Match(named, ("item number",))
        if minute.level and parent is not None and not references_in([minute.title]):
            if self._has_own_report(minute, reports):
                return Match(self.add(None, minute.title, after=previous), ("minute",))
            return Match(parent, ("sub-item",))
        number = minute.agenda_item if minute.agenda_item and not self.numbered(minute.agenda_item) else None
        key = f"minute {number_key(minute.number)}" if minute.number and not number else None
        return Match(self.add(number, minute.title, key=key, after=previous), ("minute",))

    def _has_own_report(self, minute: MinuteItem, reports: Sequence[Report]) -> bool:
        """Whether a report has the title of a sub-item, and fits no item as well."""
        for report in reports:
            terms = terms_of(report.title)
            score = similarity(terms, terms_of(minute.title))
            if score >= MIN_SCORE and all(similarity(terms, terms_of(item.title)) < score for item in self.items):
                return True
        return False

    def sub_item_for(self, titles: Sequence[str], parent: Item) -> Match | None:
        """Return the sub-item of the minutes that a paper is about, if the paper was published under their parent."""
        candidates = [item for item in self.items if item.parent is parent]
        for title in titles:
            entry = _ItemHeading(title, ())
            best = _clear_pairs(_scores([entry], candidates)).get(0)
            if best is not None:
                return Match(candidates[best], _evidence(entry, candidates[best]))
        return None

    def add(self, number: str | None, title: str | None, *, key: str | None = None, after: Item | None = None) -> Item:
        """Add an item after another one, or at the end."""
        name = key or number_key(number or "") or " ".join(folded_words(title or "")[:MAX_KEY_WORDS]) or "untitled"
        key = name
        count = 1
        while key in self._keys:
            count += 1
            key = f"{name} ({count})"
        self._keys.add(key)
        item = Item(key, number, title)
        self.items.insert(self.items.index(after) + 1 if after else len(self.items), item)
        return item

    def numbered(self, number: str) -> Item | None:
        """Return the only item with an agenda number."""
        wanted = number_key(number)
        found = [item for item in self.items if item.number and number_key(item.number) == wanted]
        return found[0] if len(found) == 1 else None


def is_same_entry(a: str | None, b: str | None) -> bool:
    """Whether the titles of two entries of agendas name the same business."""
    return same_title(a, b) or similarity(terms_of(a), terms_of(b)) >= MIN_REWORDED_SIMILARITY


def _stated_numbers(minute: MinuteItem) -> tuple[str, ...]:
    named = _NAMED_ITEMS.search(minute.title or "")
    return _numbers_in(named[1] if named else minute.agenda_item)


def _numbers_in(printed: str | None) -> tuple[str, ...]:
    """The numbers in "5", "5 and 6" or "5-7"."""
    numbers: list[str] = []
    for part in filter(None, _LIST_SEPARATOR.split(printed or "")):
        ends = _RANGE.fullmatch(part)
        span = range(int(ends[1]), int(ends[2]) + 1) if ends else range(0)
        numbers += map(str, span) if 1 < len(span) <= MAX_ITEMS_TOGETHER else [part]
    return tuple(numbers)


def _align(entries: Sequence[_ItemHeading], items: Sequence[Item]) -> dict[int, Match]:
    """Pair entries with items: first those that clearly match, then the rest by their order between these."""
    if not entries or not items:
        return {}
    scores = _scores(entries, items)
    pairs: dict[int, int] = {}
    while clear := _clear_pairs(scores):
        pairs |= clear
        taken = set(clear.values())
        scores = {(e, i): score for (e, i), score in scores.items() if e not in clear and i not in taken}
    matches = {e: Match(items[i], _evidence(entries[e], items[i])) for e, i in pairs.items()}
    bounds = [(-1, -1), *sorted(pairs.items()), (len(entries), len(items))]
    free = set(range(len(items))) - set(pairs.values())
    for (entry, item), (next_entry, next_item) in pairwise(bounds):
        gap = [index for index in range(item + 1, next_item) if index in free]
        for e, i in _in_order(entries, range(entry + 1, next_entry), items, gap, anchored=bool(pairs)):
            free.discard(i)
            matches[e] = Match(items[i], ("order", *_evidence(entries[e], items[i])))
    return matches


def _scores(entries: Sequence[_ItemHeading], items: Sequence[Item]) -> dict[tuple[int, int], float]:
    """The score of each pair of an entry and an item that have a word, a reference or a number in common."""
    by_term: dict[str, set[int]] = {}
    for index, item in enumerate(items):
        titles = item.titles
        words = (word for title in titles for word in words_only(terms_of(title)))
        for term in (*words, *references_in(titles), *_item_numbers(item)):
            by_term.setdefault(term, set()).add(index)
    scores = {}
    for index, entry in enumerate(entries):
        numbers = map(number_key, (*entry.stated[:1], *entry.printed[:1]))
        terms = terms_of(entry.title) | terms_of(entry.report_title)
        keys = (*words_only(terms), *references_in([entry.title]), *numbers)
        candidates = sorted({found for key in keys for found in by_term.get(key, ())})
        named = [other for other in candidates if _is_part_of(entry, items[other])]
        is_joint = len(named) > 1 and terms_of(entry.title) <= frozenset().union(
            *(terms_of(items[i].title) for i in named)
        )
        for other in named[:1] if is_joint and not entry.stated and not _has_own_item(entry, items) else candidates:
            scores[index, other] = sum(_clues(entry, items[other]).values())
    return scores


def _item_numbers(item: Item) -> list[str]:
    """Its number on the agenda, and those of its minutes in another copy of the minutes."""
    return [number_key(number) for number in (item.number, *(minute.number for minute in item.minutes)) if number]


def _clues(entry: _ItemHeading, item: Item) -> dict[str, float]:
    titles = item.titles
    own, others = references_in([entry.title]), references_in(titles)
    is_repeated = bool(entry.report_title) and _has_title(item, entry.report_title)
    if own and others and not own & others and not is_repeated:
        return {}
    terms = terms_of(entry.title)
    is_stated = (
        bool(entry.stated) and item.number is not None and number_key(entry.stated[0]) == number_key(item.number)
    )
    is_printed = bool(entry.printed) and number_key(entry.printed[0]) in _item_numbers(item)
    clues = {
        "reference": 1.0 if own & others else 0.0,
        "item number": STATED_NUMBER_SCORE if is_stated else 0.0,
        "title": max((similarity(terms, terms_of(title)) for title in titles), default=0.0),
        "minute number": SAME_NUMBER_SCORE if is_printed and not entry.stated else 0.0,
        "wording": WORDING_SCORE if is_repeated else 0.0,
    }
    return {kind: score for kind, score in clues.items() if score}


def _has_title(item: Item, title: str | None) -> bool:
    """Whether an item has the words of a report's title, whatever numbers of papers they quote."""
    return similarity(words_only(terms_of(title)), words_only(terms_of(item.title))) >= MIN_REWORDED_SIMILARITY


def _evidence(entry: _ItemHeading, item: Item) -> tuple[str, ...]:
    return tuple(_clues(entry, item))


def _clear_pairs(scores: dict[tuple[int, int], float]) -> dict[int, int]:
    """The pairs that score well, and clearly better than any other pair of their entry or their item."""
    by_entry: dict[int, list[float]] = {}
    by_item: dict[int, list[float]] = {}
    for (entry, item), score in sorted(scores.items(), key=lambda pair: -pair[1]):
        by_entry.setdefault(entry, []).append(score)
        by_item.setdefault(item, []).append(score)
    return {
        entry: item
        for (entry, item), score in scores.items()
        if score >= max(MIN_SCORE, *(second + MIN_MARGIN for second in (0, *by_entry[entry][1:2], *by_item[item][1:2])))
    }


def _in_order(
    entries: Sequence[_ItemHeading], unmatched: range, items: Sequence[Item], gap: Sequence[int], *, anchored: bool
) -> Iterator[tuple[int, int]]:
    """Pair the entries and the items between two accepted pairs.

    If there are as many of each, they are paired in order where their titles or numbers give any support. Otherwise
    an entry needs the only similar title that is left.
    """
    if len(unmatched) == len(gap):
        for entry, item in zip(unmatched, gap, strict=True):
            clues = _clues(entries[entry], items[item])
            is_numbered = "minute number" in clues and (anchored or bool(items[item].minutes))
            if is_numbered or "item number" in clues or clues.get("title", 0) >= MIN_SIMILARITY_IN_ORDER:
                yield entry, item
        return
    similar = [
        (entry, item)
        for entry in unmatched
        for item in gap
        if sum(_clues(entries[entry], items[item]).values()) >= MIN_SIMILARITY_IN_ORDER + SAME_NUMBER_SCORE
    ]
    for entry, item in similar:
        if sum(entry == other or item == rival for other, rival in similar) == 1:
            yield entry, item


def _taken_together(
    entries: Sequence[_ItemHeading], aligned: dict[int, Match], items: Sequence[Item]
) -> Iterator[tuple[int, list[Item]]]:
    """Yield each minute that covers several items, with those items in the order of the agenda."""
    matched = {match.item for match in aligned.values()}
    free = [item for item in items if item not in matched and item.entries]
    if not free:
        return
    for index, match in list(aligned.items()):
        entry = entries[index]
        start = items.index(match.item)
        following = items[start + 1 : start + len(entry.printed)]  # minutes "22-24" are three items
        stated = set(map(number_key, entry.stated))
        rest = terms_of(entry.title) - terms_of(match.item.title)
        others = [
            item
            for item in free
            if item in following
            or number_key(item.number or "") in stated
            or (_is_part_of(entry, item) and bool(rest & terms_of(item.title)))
        ]
        if others:
            free = [item for item in free if item not in others]
            yield index, sorted([match.item, *others], key=items.index)


def _is_part_of(entry: _ItemHeading, item: Item) -> bool:
    """Whether the title of a minute has the whole title of an item, and more."""
    terms = terms_of(item.title)
    return len(words_only(terms)) > 1 and terms < terms_of(entry.title)


def _has_own_item(entry: _ItemHeading, items: Sequence[Item]) -> bool:
    return any(terms_of(item.title) == terms_of(entry.title) for item in items)
