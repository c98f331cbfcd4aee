"""Work out the fields of hits. A common word has thousands of hits, and most of them are never read."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from agendaparse.archive.query.citations import citation
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.search.hits import Hit
from agendaparse.archive.query.search.scope import Match, Scope
from agendaparse.archive.query.search.snippets import find_snippet, on_one_page
from agendaparse.archive.query.search.terms import Query
from agendaparse.archive.query.stored_files import PackFile

_STORED_FIELDS: Final = (
    "kind", "title", "text", "council", "committee", "record_table", "record", "agenda_item", "item_title", "item_id",
)  # fmt: skip
_SNIPPET_FIELDS: Final = ("snippet", "highlights", "citation")


class HitMaker:
    """Makes the hits for some matches. It reads their rows at once, so the hits outlive a change to the archive."""

    def __init__(self, scope: Scope, matches: Sequence[Match], query: Query) -> None:
        """Read the rows. `query` has the words to show."""
        self._matches = matches
        self._query = query
        self._parts = scope.parts
        self._files = scope.files
        self._is_exempt = scope.exempt_test()
        self._row_at = scope.read([match.id for match in matches])

    def hits(self) -> list[Hit]:
        """The hits, whose fields are worked out when they are first read."""
        return [Hit._read_later(partial(self._fields_with, index)) for index in range(len(self._matches))]

    def near_hits(self, typed: Query) -> list[Hit]:
        """The hits of near matches, each with how it differs from the query as it was typed."""
        hits = []
        for index, match in enumerate(self._matches):
            row = on_one_page(self._row(index), self._query)
            hit = Hit(**self._plain_fields(row, match), **self._snippet_fields(row, match), exempt=self._is_exempt(row))
            hits.append(_with_differences(hit, typed, self._query))
        return hits

    def _fields_with(self, index: int, name: str) -> Mapping[str, object]:
        """One field of a hit, with the others that need no further work."""
        if name == "exempt":  # which may need a stored result
            return {name: self._is_exempt(self._row_at(index))}
        fields_of = self._snippet_fields if name in _SNIPPET_FIELDS else self._plain_fields
        return fields_of(self._row(index), self._matches[index])

    def _row(self, index: int) -> Row:
        part = self._parts[self._matches[index].part][0]
        return self._row_at(index) | (part.reprint or {})

    def _plain_fields(self, row: Row, match: Match) -> Row:
        reprints = [other for other in self._parts[match.part][1:] if other.reprint and other.reprint["item_id"]]
        return {name: row[name] for name in _STORED_FIELDS} | {
            "number": _number_in_minutes(row) if row["record_table"] == "minutes" else row["number"],
            "date": row["meeting_date"],
            "score": match.score,
            "words": tuple(word for term in self._query.terms for word in term.words),
            "from_picture": bool(row.get("from_picture")),  # an earlier release did not store it
            "missing": (),
            "spellings": (),
            "other_items": tuple(reprint.item for reprint in reprints),
        }

    def _snippet_fields(self, row: Row, match: Match) -> Row:
        part = self._parts[match.part][0]
        files = {part.pack: reprinted_file(row)} if part.reprint else self._files
        snippet, location = find_snippet(row, self._query)
        return {
            "snippet": snippet,
            "highlights": tuple(dict.fromkeys((start, end) for start, end, _ in self._query.find(snippet))),
            "citation": citation(row | location, files),
        }


def _number_in_minutes(row: Row) -> str | None:
    """The number to quote a paragraph by. "86.2" includes that of its minute, but "2" would be taken for minute 2."""
    paragraph: str | None = row["number"]
    minute: str | None = row["minute_number"]
    if paragraph and minute and paragraph.startswith(f"{minute}."):
        return paragraph
    return minute


def reprinted_file(row: Row) -> PackFile:
    """Return the duplicate file that a row with the columns of a reprint is cited from."""
    return PackFile(row["name"], row["url"], cited_name=row["cited_name"])


def _with_differences(hit: Hit, query: Query, loose: Query) -> Hit:
    """Say which terms a near match lacks, and which it has in another spelling."""
    texts = (hit.title or "", hit.text)
    exact = {occurrence.term for text in texts for occurrence in query.find(text)}
    close = {
        occurrence.term: text[occurrence.start : occurrence.end] for text in texts for occurrence in loose.find(text)
    }
    others = [(term.typed, close.get(index)) for index, term in enumerate(query.terms) if index not in exact]
    missing = tuple(typed for typed, found in others if not found)
    return replace(hit, missing=missing, spellings=tuple((typed, found) for typed, found in others if found))
