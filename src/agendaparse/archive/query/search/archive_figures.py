"""Find the figures that some words describe in an archive, from its search index."""

import datetime as dt
import json
import math
from collections.abc import Collection, Iterator, Sequence
from functools import cache
from itertools import chain
from typing import Any, Final, NamedTuple

from agendaparse.archive.query.citations import citation
from agendaparse.archive.query.exempt_rows import ExemptRows
from agendaparse.archive.query.search.figure_index import EVIDENCE
from agendaparse.archive.query.search.figure_ranking import Candidate, FigureQuery, Wording, best_first
from agendaparse.archive.query.search.hit_fields import reprinted_file
from agendaparse.archive.query.search.index_file import ROW_BITS
from agendaparse.archive.query.search.ranking import Search
from agendaparse.archive.query.search.scope import Filters, Scope, SearchedItem
from agendaparse.archive.query.search.vocabulary import any_of
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.models import Figure
from agendaparse.models.figure import FigureUnit
from agendaparse.runtime.collector import collector_paused
from agendaparse.tabular.definitions.schema import is_copy
from agendaparse.tabular.record_rows import place_columns
from agendaparse.utils.grouping import group_pairs
from agendaparse.version import PARSER_VERSION

_FIGURES: Final = f"""
select place, amount, year, nearby_year, printings, is_change, is_supposed, own_tokens, label_tokens,
    text, figures.label, clause, row_group
from figure_words cross join figures on id = figure_words.rowid
where figure_words match :words and (:year is null or year is null or year = :year)
    and id >> {ROW_BITS} in (select id from figure_sets where unit = :unit and parser = :parser)
    and (select part from figure_places where figure_places.id = place) in (select value from json_each(:parts))
"""
_PLACES: Final = "select * from figure_places where id in (select value from json_each(?))"


class _Place(NamedTuple):
    """A row of `figure_places`."""

    id: int
    part: int
    record: str
    section: int
    evidence: bytes
    is_table: bool
    exempt: bool
    from_picture: bool
    title: str | None
    title_tokens: str
    context_tokens: str


class _Indexed(NamedTuple):
    """What a figure has besides the wording that it is ranked by."""

    place: _Place
    text: str
    label: str
    clause: str | None
    group: str | None


class FigureSearch:
    """One query for figures, over the scope of a search with the same filters."""

    def __init__(
        self, scope: Scope, words: str, filters: Filters, year: str | None, unit: FigureUnit, exempt: ExemptRows
    ) -> None:
        """Analyse the words. `exempt` has the flags that papers have from other files."""
        self._scope = scope
        self._filters = filters
        self._exempt = exempt
        self._search = Search(scope, words, filters)
        self._query = FigureQuery(self._search.query, year, unit)
        self._is_listed = cache(self._is_record_listed)

    @collector_paused()
    def results(self, limit: float | None) -> list[Figure]:
        """See `Archive.figures`."""
        by_pack = self._candidates(self._scope.parts, missing=0)
        if self._query.may_lack_term:  # only in the papers that have every term somewhere
            packs = {self._item(match.part).pack for match in self._search.matches()}.difference(by_pack)
            parts = [part for part in self._scope.parts if self._item(part).pack in packs]
            by_pack |= self._candidates(parts, missing=1) if parts else {}
        candidates = best_first(chain.from_iterable(by_pack.values()))
        if self._filters.kind:
            candidates = list(self._of_kind(candidates))
        if limit is not None and not math.isinf(limit):
            candidates = candidates[: max(0, int(limit))]
        shared = cache(self._fields_of_place)
        return [self._figure(candidate, shared(candidate.figure.place)) for candidate in candidates]

    def _item(self, part: int) -> SearchedItem:
        return self._scope.parts[part][0]

    def _candidates(self, parts: Collection[int], missing: int) -> dict[str, list[Candidate[_Indexed]]]:
        """The candidates in some parts, for each pack that has any."""
        by_pack = group_pairs(self._read(parts, missing))
        ranked = {
            pack: self._query.rank(figures, missing, lambda figure: self._is_exempt(figure.place))
            for pack, figures in by_pack.items()
        }
        return {pack: found for pack, found in ranked.items() if found}

    def _read(self, parts: Collection[int], missing: int) -> Iterator[tuple[str, tuple[Wording, _Indexed]]]:
        """The figures that have enough of the terms, each with its pack."""
        db = self._scope.db
        wanted = {"words": self._expression(missing), "year": self._query.year, "unit": self._query.unit}
        rows = db.execute(_FIGURES, wanted | {"parser": PARSER_VERSION, "parts": json.dumps(list(parts))}).fetchall()
        places = map(_Place._make, db.execute(_PLACES, [json.dumps(list({row[0] for row in rows}))]))
        listed = {place.id: place for place in places if self._is_listed(self._item(place.part).pack, place.record)}
        for place_id, *ranked_by, text, label, clause, group in rows:
            if place := listed.get(place_id):
                wording = Wording._make((*ranked_by, place.title_tokens, place.context_tokens))
                yield self._item(place.part).pack, (wording, _Indexed(place, text, label, clause, group))

    def _expression(self, missing: int) -> str:
        """The FTS5 query for all the terms, or all but one. Some term must be nearer than the title of the paper."""
        terms = [any_of(term.phrases) for term in self._query.terms]
        choices = [terms[:at] + terms[at + 1 :] for at in range(len(terms))] if missing else [terms]
        enough = " OR ".join(f"({' AND '.join(choice)})" for choice in choices)
        return f"({enough}) AND (label : ({' OR '.join(terms)}))"

    def _is_record_listed(self, pack: str, record: str) -> bool:
        """Whether a record is new enough, and is not one to which the archive prefers another copy."""
        if is_copy(record, self._scope.known):
            return False
        copy_of_file = self._scope.originals.get(pack)
        if self._filters.all_editions:
            return copy_of_file is None or bool(copy_of_file["differs"])
        return copy_of_file is None and not is_copy(record, self._scope.copies)

    def _of_kind(self, candidates: Sequence[Candidate[_Indexed]]) -> Iterator[Candidate[_Indexed]]:
        """The candidates in the texts of one kind, such as recommendations, that the search finds."""
        if self._filters.kind == "table":
            yield from (candidate for candidate in candidates if candidate.figure.place.is_table)
            return
        matches = self._search.matches()
        row_at = self._scope.read([match.id for match in matches])
        texts = group_pairs((self._item(match.part).pack, row_at(at)["text"]) for at, match in enumerate(matches))
        for candidate in candidates:
            pack = self._item(candidate.figure.place.part).pack
            if any(_is_in(candidate.figure, text) for text in texts.get(pack, ())):
                yield candidate

    def _is_exempt(self, place: _Place) -> bool:
        """Whether a place is exempt. A flag from another file can change, so it is not indexed."""
        section = f"{self._item(place.part).pack[:ID_HASH_CHARS]}/sections/{place.section}"
        return bool(place.exempt) or self._exempt.has(section)

    def _fields_of_place(self, place: _Place) -> dict[str, Any]:
        """The fields that the figures of a place share."""
        item = self._item(place.part)
        where = EVIDENCE.validate_json(place.evidence)
        files = {item.pack: reprinted_file(item.reprint)} if item.reprint else self._scope.files
        return {
            "title": place.title,
            "council": item.council or None,
            "committee": item.committee or None,
            "date": dt.date.fromisoformat(item.date) if item.date else None,
            "exempt": self._is_exempt(place),
            "from_picture": bool(place.from_picture),
            "citation": citation(place_columns(where) | {"pack": item.pack}, files),
            "where": where,
        }

    def _figure(self, candidate: Candidate[_Indexed], shared: dict[str, Any]) -> Figure:
        _, text, label, clause, group = candidate.figure
        amount, year = candidate.wording.amount, candidate.wording.year
        pounds, percent = (amount, None) if self._query.unit == "£" else (None, amount)
        return Figure(
            pounds=pounds, percent=percent, text=text, label=label, clause=clause, row_group=group, year=year, **shared
        )


def _is_in(figure: _Indexed, text: str) -> bool:
    """Whether a figure is printed in a text, which may be only a part of its sentence."""
    own_words = figure.text if figure.place.is_table else figure.clause or figure.label
    return figure.text in text and (own_words in text or text in figure.label)
