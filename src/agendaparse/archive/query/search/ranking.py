"""Run a search: rank the matches, list each passage once, and add near matches if there is room."""

import json
import math
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, islice, pairwise
from typing import Final

from agendaparse.archive.query.search.hit_fields import HitMaker
from agendaparse.archive.query.search.hits import SearchResults
from agendaparse.archive.query.search.scope import Filters, Match, Scope
from agendaparse.archive.query.search.terms import Query, Term, parse_query
from agendaparse.archive.query.search.tokens import any_form, find_words, is_irregular_verb
from agendaparse.archive.query.search.vocabulary import Vocabulary, any_of, close_together
from agendaparse.errors import UsageError
from agendaparse.runtime.collector import collector_paused
from agendaparse.tabular.definitions.text_tables import TEXT_KINDS
from agendaparse.utils.advice import warn_caller

FEW_MATCHES: Final = 20  # without a limit, near matches fill the list up to this length
MAX_NEAR: Final = 100  # however high the limit
MAX_NEAR_CANDIDATES: Final = 1000
MAX_NEAR_TERMS: Final = 32  # of a query that is given near matches
_REPEAT_PENALTY: Final = 0.25  # added to the divisor of a score for each better hit of its group
_OTHER_STEM_WEIGHT: Final = 0.1  # of a text that has "sent" for "send"; low enough to outweigh its kind
_BM25: Final = "-bm25(words, 1.0, 1.0, 0.5)"  # the weights of the text, its heading and its context


def check_kind(kind: str | None) -> None:
    """Raise `UsageError` if a search is limited to an unknown kind of text."""
    if kind is not None and kind not in TEXT_KINDS:
        raise UsageError(f"Unknown kind of text: {kind[:40]!r}.", remedy=f"Use one of: {', '.join(TEXT_KINDS)}.")


class Search:
    """One query over a scope."""

    def __init__(self, scope: Scope, words: str, filters: Filters) -> None:
        """Analyse the words. The scope has applied the filters, other than `kind`."""
        self._scope = scope
        self._words = words
        self._filters = filters
        self._kind = filters.kind
        self._vocabulary = Vocabulary(scope.db)
        self.query = parse_query(words, self._vocabulary)

    @collector_paused()
    def results(self, limit: float | None, *, near: bool) -> SearchResults:
        """Return the best matches and, with `near`, near matches."""
        room = FEW_MATCHES if limit is None else limit
        if limit is None:
            limit = math.inf
        elif limit < 1:
            warn_caller(f"limit={limit} gives no hits. For all of them, give limit=None.")
        query = self.query
        found = self.matches()
        matches = _spread(self._without_repeats(found), self._item)
        best = matches[: int(max(0, min(limit, len(matches))))]
        results = SearchResults(HitMaker(self._scope, best, query).hits(), list(map(self._item, matches)))
        results.query = query
        results._words = self._words
        results._filters = self._filters
        results.searched = None if matches else self._scope.summary
        if near and len(matches) < room and len(query.terms) <= MAX_NEAR_TERMS:
            words = (word for term in query.terms if not term.is_required for word in term.words)
            spellings = {word: self._vocabulary.spellings(word) for word in words}
            loose = replace(query, terms=tuple(_respelt(term, spellings) for term in query.terms))
            others = islice(self._without_repeats(chain(found, self._near(loose))), len(matches), None)
            nearest = list(islice(others, int(min(MAX_NEAR, room - len(matches)))))
            results.near += HitMaker(self._scope, nearest, loose).near_hits(query)
            results.suggestion = self._suggestion(spellings)
        return results

    def matches(self) -> list[Match]:
        """Return every text that has all the terms, best first, with its repeats."""
        return self._select(self._expression(self.query.terms, self.query.terms), *self._weight())

    def _weight(self) -> tuple[str, list[str]]:
        """The SQL for the weight of a match, and its values. What looks like a verb may be a name: "Met Office"."""
        verbs = [term.words[0] for term in self.query.terms if is_irregular_verb(" ".join(term.words))]
        if not verbs:
            return "weight", []
        regular = " AND ".join(any_of(zip(self._vocabulary.regular_forms(verb))) for verb in verbs)
        return f"weight * max({_OTHER_STEM_WEIGHT}, id in (select rowid from words where words match ?))", [regular]

    def _expression(self, required: Sequence[Term], wanted: Sequence[Term]) -> str:
        """The FTS5 query for the texts that have all of some terms, and any of others outside their context.

        With a filter by kind the context is enough, since the text under the heading may be of another kind.
        Terms that are adjacent or close together are named again, so that they score more.
        """
        usual = [next(filter(self._vocabulary.has_phrase, term.phrases), term.phrases[0]) for term in wanted]
        adjacent = [first + second for first, second in pairwise(usual)]
        own = any_of([*(phrase for term in wanted for phrase in term.phrases), *adjacent])
        if len(wanted) > 1:
            own = f"({own} OR {close_together(usual)})"
        columns = "" if self._kind else "{text heading}: "
        expression = " AND ".join([*(any_of(term.phrases) for term in required), f"({columns}{own})"])
        groups = [*zip(self.query.excluded), *self.query.excluded_groups]
        excluded = " OR ".join(" AND ".join(any_of(term.phrases) for term in group) for group in groups)
        return f"({expression}) NOT ({excluded})" if excluded else expression

    def _select(self, expression: str, weight: str, values: Sequence[object] = (), limit: int = -1) -> list[Match]:
        """The rows in scope that meet an expression, best first. On a tie, a record comes before its copies."""
        rows = self._scope.db.execute(
            f"select id, {weight}, ({weight}) * {_BM25} as score, part, record, item_checksum, meeting_checksum, "
            "overlaps from words cross join paragraphs on id = words.rowid where words match ? "
            "and kind = coalesce(?, kind) and part in (select value from json_each(?)) order by score desc limit ?",
            [*values, *values, expression, self._kind, json.dumps(list(self._scope.parts)), limit],
        )
        matches = [match for match in map(Match._make, rows) if match.record not in self._scope.known]
        if self._scope.originals:
            matches = list(self._without_copies(matches))
        return sorted(matches, key=lambda match: (-match.score, match.record in self._scope.copies, match.id))

    def _without_copies(self, matches: Sequence[Match]) -> Iterator[Match]:
        """Drop the matches in a copy of a file that matches too. An earlier edition keeps those in which it differs."""
        packs = [self._scope.parts[match.part][0].pack for match in matches]
        texts: dict[str, set[int]] = {}
        for pack, match in zip(packs, matches, strict=True):
            texts.setdefault(pack, set()).add(match.meeting_checksum)
        for pack, match in zip(packs, matches, strict=True):
            copy = self._scope.originals.get(pack, {})
            current = texts.get(copy.get("to_pack", ""))
            if current is None or (copy["differs"] and match.meeting_checksum not in current):
                yield match

    def _near(self, loose: Query) -> Iterator[Match]:
        """The texts that have every term in some spelling, and then those that lack some.

        The score of these is multiplied by the rarity (inverse document frequency) of the terms that they have.
        """
        matching = " AND ".join(any_of(term.phrases) for term in self.query.terms)
        if loose != self.query:
            expression = f"({self._expression(loose.terms, loose.terms)}) NOT ({matching})"
            yield from self._select(expression, "1", limit=MAX_NEAR_CANDIDATES)
        terms = [any_of(term.phrases) for term in loose.terms]
        total = self._scope.size
        rarities = (math.log1p(total / (1 + self._vocabulary.count(term.phrases))) for term in loose.terms)
        found = " + ".join(f"{rarity} * (id in (select rowid from words where words match ?))" for rarity in rarities)
        expression = self._expression([term for term in loose.terms if term.is_required], loose.terms)
        partial = self._select(f"({expression}) NOT ({matching})", found, terms, MAX_NEAR_CANDIDATES)
        # Spread them by weight, so that they lack different words.
        yield from _spread(self._without_repeats(partial), lambda match: match.weight)

    def _suggestion(self, spellings: Mapping[str, Sequence[str]]) -> str | None:
        text = self._words
        unknown = {word for term in self.query.terms if not self._vocabulary.count(term.phrases) for word in term.words}
        for word, start, end in reversed(list(find_words(text))):
            if word in unknown and word not in self._vocabulary and spellings.get(word):
                text = f"{text[:start]}{spellings[word][0].lower()}{text[end:]}"
        return text if text != self._words else None

    def _item(self, match: Match) -> str:
        return self._scope.parts[match.part][0].item

    def _without_repeats(self, matches: Iterable[Match]) -> Iterator[Match]:
        """Drop the matches that repeat a better one: in its record, in its item, or in another paper of its meeting."""
        overlapped: set[int] = set()
        in_items: set[tuple[object, ...]] = set()
        first_pack: dict[tuple[object, ...], str] = {}
        for match in matches:
            part = self._scope.parts[match.part][0]
            pack = first_pack.setdefault((part.meeting, match.meeting_checksum), part.pack)
            if match.id in overlapped:
                continue
            overlapped.update(map(int, match.overlaps.split()))
            in_item = (match.part, match.item_checksum)
            if in_item not in in_items and (pack == part.pack or not part.date):
                in_items.add(in_item)
                yield match


def _spread(matches: Iterable[Match], group_of: Callable[[Match], object]) -> list[Match]:
    """Lower the score of each further match of a group, so that one long paper, say, does not fill the results."""
    better: Counter[object] = Counter()
    spread = []
    for match in matches:
        group = group_of(match)
        spread.append(match._replace(score=match.score / (1 + _REPEAT_PENALTY * better[group])))
        better[group] += 1
    return sorted(spread, key=lambda match: -match.score)


def _respelt(term: Term, spellings: Mapping[str, Sequence[str]]) -> Term:
    """A term that close spellings of its words meet too."""
    forms = [(any_form(word), any_form(other)) for word in term.words for other in spellings.get(word, ())]
    phrases = (
        tuple(new if token == old else token for token in phrase) for phrase in term.phrases for old, new in forms
    )
    return term if term.is_required else replace(term, phrases=tuple(dict.fromkeys((*term.phrases, *phrases))))
