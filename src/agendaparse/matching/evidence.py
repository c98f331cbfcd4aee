"""Score the evidence that a paper belongs to an item. Each kind of evidence has a weight, and the weights add up."""

import math
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from itertools import chain
from pathlib import PurePosixPath
from typing import Final
from urllib.parse import unquote, urlsplit

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.text import fold, folded_words
from agendaparse.matching.items import Item
from agendaparse.matching.papers import CONTENT_CHARS, Listed, MeetingName, Paper
from agendaparse.matching.titles import (
    KINDS_OF_BODY,
    ROUTINE_WORDS,
    STAGE_WORDS,
    Terms,
    has_acronym,
    has_reference,
    is_procedural,
    paper_numbers,
    references_in,
    same_body,
    share_in,
    similarity,
    term_counts,
    term_list,
    terms_of,
    words_only,
)
from agendaparse.models import ItemDocument, Minutes
from agendaparse.models.typed_queries import number_key

Clues = dict[str, float]

WEIGHTS: Final = {
    "link": 3.0,  # the meeting page links to the file under the item
    "wording": 2.0,  # the item's decision repeats the recommendation of the report
    "item number": 1.5,  # in the name of the file or its folder, or printed on the paper
    "reference": 1.2,  # the number of a decision, an application or a paper
    "minutes": 1.0,  # the item presents the minutes of that body and date
    "title": 1.0,  # times the similarity of the titles
    "listed": 1.0,  # times the similarity to an entry in a report's list of appendices
    "text": 1.0,  # times the cosine similarity to the item's other papers and its minute
    "description": 0.5,  # times the share of the title that is in the text under the item
    "kind": 0.45,  # a work plan or an application, and the item is the usual one for those
    "file name": 0.4,  # it starts like the name of another file of the item, or abbreviates the item's title
    "label": 0.35,  # the item lacks an appendix with this label, which its report or its other appendices imply
    "pages": 0.2,  # for it if only this item's page range has room for it, and against it if this has none
}
MIN_TITLE_SIMILARITY = 0.4  # below this, titles share a word by chance
APPENDIX_TITLE_FACTOR = 0.6  # an appendix has its own subject, which may be that of another item
EXACT_LISTING_FACTOR = 1.5
MIN_SHARED_WORDS = 8  # with fewer, the similarity of two texts is scaled down
MIN_PREFIX_WORDS = 2
MIN_HEADING_SHARE = 0.7  # of the words of an item on minutes, which the heading of those minutes has

# The evidence that an item presents some minutes.
ITEM_ON_MINUTES = 0.2
NAMES_DATE = 0.9
NAMES_BODY = 0.6
PREVIOUS_MEETING = 0.4
NO_OTHER_SUBJECT = 0.2
ONLY_NAMES_BODY = 0.4  # in an item that does not mention minutes

ABOUT_MINUTES = regex.compile(r"\b(?:minutes?|cofnodion|notes)\b", regex.IGNORECASE)
_NOTE = regex.compile(r" [-–] | ?[:(]")
_GENERAL_WORDS = terms_of("annual briefing note presentation programme project proposal scheme service tbc verbal")
_PREVIOUS_WORDS = frozenset(
    "minute note cofnodion meeting previous last held approval approve approved confirm confirmation record".split()
)


@dataclass(eq=False)
class Dossier:
    """An item with the papers that have been matched to it so far."""

    item: Item
    papers: list[Paper] = field(default_factory=list)
    _counted: int = 0

    @cached_property
    def titles(self) -> list[Terms]:
        """The terms of the item's titles."""
        return list(dict.fromkeys(map(terms_of, self.item.titles)))

    @cached_property
    def description(self) -> Terms:
        """The terms of the text under the item, unless it is procedure."""
        return frozenset() if is_procedural(self.item.title) else terms_of(self.item.description)

    @cached_property
    def terms(self) -> Terms:
        """The terms of its titles and its description."""
        return self.description.union(*self.titles)

    @cached_property
    def references(self) -> frozenset[str]:
        """The decision and application numbers in the item's titles."""
        return references_in(self.item.titles)

    @cached_property
    def paper_numbers(self) -> frozenset[str]:
        """The numbers of papers in the item's titles, or else in the text under it."""
        return paper_numbers(self.item.titles) or paper_numbers([self.item.description])

    @cached_property
    def page_count(self) -> int | None:
        """The length of its page range on the agenda, if it has one."""
        pages = next((entry.pages for entry in self.item.entries if entry.pages), None)
        return pages.last - pages.first + 1 if pages else None

    def words(self) -> Counter[str]:
        """Return the terms of its titles, its description, its minute and its papers so far."""
        for paper in self.papers[self._counted :]:
            if paper.minutes is None:
                self._words.update(paper.words)
        self._counted = len(self.papers)
        return self._words

    @cached_property
    def _words(self) -> Counter[str]:
        minuted = (paragraph.text for minute in self.item.minutes[:1] for paragraph in minute.paragraphs)
        return term_counts(" ".join((*self.item.titles, self.item.description, *minuted))[:CONTENT_CHARS])

    def free_pages(self) -> int:
        """Return how many pages of its range its papers leave free. Each paper starts on an odd page."""
        return (self.page_count or 0) - sum(paper.pages + paper.pages % 2 for paper in self.papers)

    @property
    def main_papers(self) -> list[Paper]:
        """Its papers that are not appendices."""
        return [paper for paper in self.papers if paper.heading is None and paper.minutes is None]


class Scorer:
    """Scores papers against the items of one meeting."""

    def __init__(self, meeting: MeetingName, dossiers: Sequence[Dossier], papers: Sequence[Paper] = ()) -> None:
        """Prepare to score. The names of the council and committee are in many titles, so they count for nothing."""
        self._meeting = meeting
        self._dossiers = dossiers
        self._papers = papers
        self._common = terms_of(meeting.council) | terms_of(meeting.committee)
        self._has_ranges = sum(dossier.page_count is not None for dossier in dossiers) > 1
        self._content: _Content | None = None
        self._with_room: dict[int, set[Dossier]] = {}  # by the number of pages
        self._items_with_reports = 0
        self._fits: dict[Listed, dict[Paper, float]] = {}

    def start_round(self) -> None:
        """Forget what was computed from the papers of the items, because more have been matched."""
        self._content = None
        self._with_room = {}
        self._items_with_reports = sum(bool(dossier.main_papers) for dossier in self._dossiers)

    def own_clues(self, paper: Paper, dossier: Dossier) -> Clues:
        """Return the evidence from the paper and the agenda alone."""
        item = dossier.item
        is_repeated = (
            bool(item.repeated) and paper.is_main_report and any(paper.reports[0] is own for own in item.repeated)
        )
        if paper.has_only_titles and paper.title_terms.isdisjoint(dossier.terms) and not is_repeated:
            return {}  # most pairs in a long pack
        clues: Clues = {
            "link": self._is_linked(paper, item),
            "wording": is_repeated,
            "item number": self._has_number(paper, item),
        }
        if paper.minutes is not None and paper.heading is None:
            clues["minutes"] = self._presents(item, paper.minutes, paper.subjects if paper.is_bound else ())
        else:
            clues |= self._subject_clues(paper, dossier)
        return _weighted(clues)

    def _is_linked(self, paper: Paper, item: Item) -> bool:
        """Whether an item links to a paper. The minutes of a later meeting only have the name of the linked file."""
        date = paper.minutes.date if paper.minutes is not None and paper.heading is None else None
        if date and self._meeting.date and date > self._meeting.date:
            return False
        return any(is_link_to(link, paper) for entry in item.entries for link in entry.documents)

    def _has_number(self, paper: Paper, item: Item) -> bool:
        """Whether an item's number is in a paper's file name, or else is printed on it for this meeting."""
        printed = paper.printed_number
        number = paper.named_number or (printed if printed and not self.is_reprint(paper) else None)
        return number is not None and number_key(number) in item.numbers

    def _subject_clues(self, paper: Paper, dossier: Dossier) -> Clues:
        """The unweighted evidence that a paper and an item are about the same thing."""
        factor = APPENDIX_TITLE_FACTOR if paper.heading else 1.0
        title = self._best(paper.subjects, dossier.titles)
        if title and not self._share_two_words(paper.subjects, dossier.titles):
            if title < 1 and self.is_reprint(paper):
                title = 0.0  # it has a subject of its own
            elif not paper.is_main_report:
                factor = APPENDIX_TITLE_FACTOR  # its first lines may be an address or a greeting
        description = dossier.description
        described = max((self._share(terms, description) for terms in paper.subjects if description), default=0.0)
        return {
            "reference": bool(paper.numbers & dossier.paper_numbers) or _has_reference(paper, dossier.references),
            "title": factor * title,
            "kind": any(usual <= terms for usual in paper.usual_items for terms in dossier.titles),
            "description": factor * described if described >= MIN_TITLE_SIMILARITY else 0.0,
            "file name": not title and has_acronym(paper.name, dossier.item.title or ""),
        }

    def shared_clues(self, paper: Paper, dossier: Dossier) -> Clues:
        """Return the evidence from the other papers of the item."""
        main = dossier.main_papers
        is_procedure = is_procedural(dossier.item.title)
        if is_procedure and not dossier.papers and not dossier.page_count:
            return {}
        listed = max(
            (self._listed(paper, entry, dossier) for main_paper in main for entry in main_paper.listed), default=0.0
        )
        references = frozenset(reference for main_paper in main for reference in main_paper.references)
        clues = {
            "listed": listed,
            "reference": _has_reference(paper, references - dossier.references),
            "file name": any(_same_prefix(paper.name, other.name, self._common) for other in dossier.papers),
            "pages": self._room(paper, dossier),
        }
        # A report to the meeting says what it is about, and minutes are about everything.
        is_summary = (paper.is_main_report and main) or (paper.minutes is not None and not paper.heading)
        if not is_summary and not (is_procedure and not dossier.page_count):
            self._content = self._content or _Content(self._dossiers)
            clues |= {"label": self._label(paper, dossier), "text": self._content.cosine(paper, dossier)}
        return _weighted(clues)

    def is_reprint(self, paper: Paper) -> bool:
        """Whether a paper was written for another meeting, whose item number it may still print."""
        if paper.heading and (paper.minutes or self._names_other_body(paper.name)):
            return True
        date = None if paper.for_old_date else self._meeting.date
        return any(
            (report.date and date and report.date != date) or not same_body(report.committee, self._meeting.committee)
            for report in paper.reports[:1]
        )

    def _names_other_body(self, name: str) -> bool:
        """Whether a file is named as another body's report: "Appendix A Cabinet Report"."""
        return "report" in folded_words(name) and not KINDS_OF_BODY.isdisjoint(terms_of(name) - self._common)

    def _best(self, titles: Sequence[Terms], others: Iterable[Terms]) -> float:
        """The highest similarity of two titles; 0 if it could be chance."""
        pairs = ((title, other) for other in others for title in titles if not title.isdisjoint(other))
        best = max((similarity(title - self._common, other - self._common) for title, other in pairs), default=0.0)
        return best if best >= MIN_TITLE_SIMILARITY else 0.0

    def _share_two_words(self, titles: Sequence[Terms], others: Sequence[Terms]) -> bool:
        return any(len(words_only(title & other) - self._common) > 1 for title in titles for other in others)

    def _share(self, title: Terms, text: Terms) -> float:
        terms = title - self._common
        return share_in(terms, text) if len(words_only(terms)) > 1 else 0.0

    def _listed(self, paper: Paper, entry: Listed, dossier: Dossier) -> float:
        """An entry stands for one paper. Several on the same form share its evidence, until the item has one."""
        if entry not in self._fits:
            self._fits[entry] = {candidate: fit for candidate in self._papers if (fit := self._fit(candidate, entry))}
        if not (own := self._fits[entry].get(paper)):
            return 0.0
        rivals = [candidate for candidate, fit in self._fits[entry].items() if fit == own]
        return 0.0 if any(rival in dossier.papers for rival in rivals) else own / len(rivals)

    def _fit(self, paper: Paper, entry: Listed) -> float:
        other_label = paper.label and entry.label and paper.label != entry.label
        best = self._best(paper.subjects, [entry.terms])
        if other_label:
            return best * APPENDIX_TITLE_FACTOR
        return EXACT_LISTING_FACTOR if best == 1 else best

    def _label(self, paper: Paper, dossier: Dossier) -> float:
        """About 1 if the item lacks an appendix with the paper's label, and up to 2 if a mention describes it."""
        if paper.heading is None:
            return 0.0
        reports = dossier.main_papers
        labels = {other.label for other in dossier.papers if other.label}
        if not reports or paper.label in labels:
            return 0.0
        listed = [entry for report in reports for entry in report.listed]
        if score := _label_in_list(paper, listed):
            return score
        if self._room(paper, dossier) < 0 and dossier.page_count:
            return 0.0  # its report refers to the appendices of another item
        if score := self._label_in_text(paper, reports):
            return score
        if not listed and self._items_with_reports == 1:
            return 1.0  # no other item has a report
        return 1.0 if any(_comes_before(paper.label or "", label) for label in labels) else 0.0

    def _label_in_text(self, paper: Paper, reports: Sequence[Paper]) -> float:
        """From 1 to 2 if a report mentions an appendix's label ("the map at Appendix B"), or else 0."""
        mentions = [entry for report in reports for entry in report.mentioned if entry.label == paper.label]
        if not mentions:
            return 0.0
        described = (self._share(terms, entry.terms) for entry in mentions for terms in paper.subjects)
        return 1 + max(described, default=0.0)

    def _room(self, paper: Paper, dossier: Dossier) -> float:
        """-1 if the item's page range cannot hold the paper, 1 if no other item's can, else 0."""
        if not self._has_ranges:
            return 0.0
        pages = max(paper.pages, 1)
        if pages not in self._with_room:
            self._with_room[pages] = {other for other in self._dossiers if other.free_pages() >= pages}
        fitting = self._with_room[pages]
        if dossier not in fitting:
            return -1.0
        return 1.0 if len(fitting) == 1 else 0.0

    def _presents(self, item: Item, minutes: Minutes, headings: Sequence[Terms]) -> float:
        """How well an item fits some earlier minutes: it is about minutes, and names their body or their date."""
        text = f"{item.title or ''} {item.description}"
        terms = terms_of(text)
        body = terms_of(minutes.committee) - self._common - {"committee"}
        is_own = same_body(minutes.committee, self._meeting.committee)
        names_body = not is_own and bool(body) and body <= terms
        if not (ABOUT_MINUTES.search(item.title or "") or (names_body and ABOUT_MINUTES.search(text))):
            return ONLY_NAMES_BODY if names_body else 0.0
        dates = {found.date for found in find_dates(text, default_year=minutes.date.year if minutes.date else None)}
        is_dated = minutes.date in dates
        other_words = words_only(terms_of(item.title)) - _PREVIOUS_WORDS - self._common
        shares = (share_in(other_words, frozenset().union(*headings)), self._best(headings, [other_words]))
        is_usual = is_own and (is_procedural(item.title) or not other_words)
        score = ITEM_ON_MINUTES
        if is_dated:
            score += NAMES_DATE
        if names_body or max(shares) >= MIN_HEADING_SHARE:
            score += NAMES_BODY
        if is_usual and (is_dated or not dates):
            score += PREVIOUS_MEETING
        if is_own and not other_words:
            score += NO_OTHER_SUBJECT
        return score


@lru_cache(maxsize=65_536)
def planned_title_score(planned: str, titles: tuple[str | None, ...], common: Terms) -> float:
    """Compare a title in a work plan with those of an item, from 0 to 1, ignoring some common words.

    The plan may add a note after its title. Since the item may never have come, the best match is not enough:
    titles score nothing if they have different references or periods, or if each has a subject that the other lacks.
    """
    own, others = references_in([planned]), references_in(titles)
    if own and others:
        return 1.0 if own & others else 0.0
    whole = terms_of(planned) - common
    head = terms_of(_NOTE.split(planned)[0]) - common
    scores = [0.0]
    for title in (terms_of(item_title) - common for item_title in titles):
        extra = whole - title
        missing = title - whole
        if extra - words_only(extra) and missing - words_only(missing):
            return 0.0
        is_specific = bool(words_only(whole & title) - STAGE_WORDS - ROUTINE_WORDS)
        lacking = [words_only(terms) - STAGE_WORDS - _GENERAL_WORDS for terms in (extra, missing)]
        if not any(lacking) or (not all(lacking) and (is_specific or len(words_only(whole & title)) > 1)):
            scores += (similarity(whole, title), similarity(head, title))
    return max(scores)


def is_link_to(link: ItemDocument, paper: Paper) -> bool:
    """Whether a link of a meeting page leads to a paper."""
    return not link_keys(link.title, link.url).isdisjoint(map(address_key, paper.addresses))


def url_of(name: str, links: Iterable[ItemDocument]) -> str | None:
    """Return the target of the only link that leads to a file of some name."""
    urls = {link.url for link in links if address_key(name) in link_keys(link.title, link.url)}
    return urls.pop() if len(urls) == 1 else None


def link_keys(title: str, url: str) -> set[str]:
    """Return the values of `address_key` that a link leads to: a download is named after the URL or the link's text."""
    name = PurePosixPath(unquote(urlsplit(url).path)).name
    keys = {url, " ".join(folded_words(title))}
    if not name.casefold().endswith((".aspx", ".ashx", ".asp", ".php")):
        keys.add(address_key(name))
    return keys - {""}


def address_key(address: str) -> str:
    """Return a URL as it is, and a file name without its extension, case and punctuation."""
    return address if "://" in address else " ".join(folded_words(PurePosixPath(unquote(address)).stem))


def _weighted(clues: Mapping[str, float]) -> Clues:
    """Weigh the evidence. A test that is passed has the full weight of its kind, and a score has a multiple of it."""
    return {kind: WEIGHTS[kind] if value is True else WEIGHTS[kind] * value for kind, value in clues.items() if value}


def _has_reference(paper: Paper, references: frozenset[str]) -> bool:
    return any(reference in paper.references or has_reference(paper.name, reference) for reference in references)


def _same_prefix(name: str, other: str, common: Terms) -> bool:
    """Whether two file names start with the same distinctive words."""
    prefix = _prefix(name, common)
    return len(prefix) == MIN_PREFIX_WORDS and prefix == _prefix(other, common)


@lru_cache(maxsize=1024)
def _prefix(name: str, common: Terms) -> list[str]:
    is_labelled = fold(name).startswith(("app", "annex"))
    return [] if is_labelled else [term for term in term_list(name) if term not in common][:MIN_PREFIX_WORDS]


def _label_in_list(paper: Paper, listed: Sequence[Listed]) -> float:
    """1 if a list of appendices has a paper's label, 0.5 if it gives that label another subject, or else 0."""
    subjects = [entry.terms for entry in listed if entry.label == paper.label]
    if not subjects:
        return 0.0
    is_described = any(not words_only(terms) or share_in(terms, frozenset(paper.words)) > 0.5 for terms in subjects)
    return 1.0 if is_described or paper.has_bare_label else 0.5


def _comes_before(label: str, other: str) -> bool:
    """Whether a label is earlier in the same series, of numbers or of letters."""
    if label.isdecimal() and other.isdecimal():
        return int(label) < int(other)
    return len(label) == len(other) == 1 and label.isalpha() and other.isalpha() and label < other


class _Content:
    """The text of each item as a TF-IDF vector, in which words that most items have count for little."""

    def __init__(self, dossiers: Sequence[Dossier]) -> None:
        counts = {dossier: dossier.words() for dossier in dossiers}
        items_with = Counter(chain.from_iterable(counts.values()))
        rarity = [math.log((1 + len(dossiers)) / max(items, 1)) for items in range(len(dossiers) + 1)]
        self._rarity = {word: rarity[items] for word, items in items_with.items() if not word.isdecimal()}
        self._vectors: dict[Dossier | Paper, dict[str, float]] = {
            dossier: self._vector(counts[dossier]) for dossier in dossiers
        }

    def cosine(self, paper: Paper, dossier: Dossier) -> float:
        """Return the cosine similarity of a paper and an item."""
        if paper not in self._vectors:
            self._vectors[paper] = self._vector(paper.words)
        own, other = self._vectors[paper], self._vectors[dossier]
        shared = own.keys() & other.keys()
        return math.fsum(own[word] * other[word] for word in shared) * min(len(shared) / MIN_SHARED_WORDS, 1.0)

    def _vector(self, words: Counter[str]) -> dict[str, float]:
        rarity = self._rarity
        weights = {
            word: rarity[word] if count == 1 else rarity[word] * (1 + math.log(count))
            for word, count in words.items()
            if word in rarity
        }
        length = math.hypot(*weights.values()) or 1.0
        return {word: weight / length for word, weight in weights.items()}
