"""Read an archive: its tables, SQL, search, timelines, meetings, people and RAG histories."""

from __future__ import annotations

import datetime as dt
import math
import os
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pyarrow.compute as pc

from agendaparse.archive.displays import archive_view  # the package registers the views of all results
from agendaparse.archive.inputs.sources import fetch
from agendaparse.archive.query.citations import citation, record_citation
from agendaparse.archive.query.connections import Connections
from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.history import RagHistories, find_histories
from agendaparse.archive.query.known_records import known_records
from agendaparse.archive.query.meeting_lists import ArchivedMeetings, list_meetings
from agendaparse.archive.query.meetings import ArchivedMeeting, find_meeting, to_date
from agendaparse.archive.query.people import find_people
from agendaparse.archive.query.persons import ArchivedPerson
from agendaparse.archive.query.search.hit_views import filter_phrases
from agendaparse.archive.query.search.hits import Hit, SearchResults
from agendaparse.archive.query.search.in_archive import Searcher
from agendaparse.archive.query.search.scope import Filters
from agendaparse.archive.query.tables import Tables, all_cited_files
from agendaparse.archive.query.text_chunks import archive_chunks
from agendaparse.archive.query.timeline import (
    Timeline,
    check_linked,
    find_timeline,
    timeline_of_hits,
    warn_of_no_timeline,
)
from agendaparse.archive.query.unknown_names import how_to_name_pack, warn_of_unknown_body
from agendaparse.archive.storage.corrections import stored_corrections
from agendaparse.archive.storage.folder import Store, open_store
from agendaparse.archive.storage.lock import note_reader
from agendaparse.archive.storage.manifest import Catalogue, last_run
from agendaparse.archive.storage.profiles import stored_profiles
from agendaparse.archive.syncing import load_without_repeats
from agendaparse.display.figure_views import FoundFigures
from agendaparse.display.view import DisplayPart
from agendaparse.errors import SourceError, UsageError
from agendaparse.figures.arguments import check_unit, checked_year, phrases_for
from agendaparse.models import AgendaPack, Figure, Record, TextChunk
from agendaparse.models.chunk import MAX_CHARS
from agendaparse.models.citation import Citation
from agendaparse.models.figure import FigureUnit
from agendaparse.models.guesses import CALLS_OF_ARCHIVE, no_attribute
from agendaparse.models.lists import RecordList, Result
from agendaparse.readers.source import Source, open_source
from agendaparse.runtime.arguments import checks_types
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.utils.advice import warn_caller

if TYPE_CHECKING:
    import duckdb

    from agendaparse.inspection.check_report import CheckReport
    from agendaparse.inspection.review.result import ReviewPage
    from agendaparse.profiles import Profile


class SourceFile(Source):
    """The original file of a paper, with its `name` and `content()`. `agendaparse.Source` only describes one."""

    __slots__ = ()


class Archive(Result):
    """A snapshot of an archive. Call `refresh` to see what was committed after it was opened.

    Its methods give an `AgendaParseWarning` for a council or committee that it lacks. A datetime stands for its day.

    Attributes:
        store: Its location.
        tables: Its tables by name.
    """

    store: Store
    tables: Tables

    def __init__(self, store: Store | str | os.PathLike[str]) -> None:
        """Read the manifests; `agendaparse.open_archive` does this for you."""
        if isinstance(store, str | os.PathLike):
            store = open_store(store)
        self.store = store
        self.refresh()

    def __reduce__(self) -> tuple[type[Archive], tuple[Store]]:
        """Pickle only the location. Unpickling opens the archive again."""
        return Archive, (self.store,)

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> object:
            """For a name that users expect, raise an error that names the call to use."""
            if name in TABLES:
                raise no_attribute(self, name, f"archive.tables.{name}")
            if name in CALLS_OF_ARCHIVE:
                raise no_attribute(self, name, CALLS_OF_ARCHIVE[name])
            return object.__getattribute__(self, name)

    def __enter__(self) -> Archive:
        """Return the archive."""
        return self

    def __exit__(self, *_: object) -> None:
        """Close the archive."""
        self.close()

    def _view(self) -> DisplayPart:
        return archive_view(self.tables)

    def _page_view(self, *, with_exempt: bool) -> DisplayPart:
        """A page has only counts, bodies and dates. The calls to try, which quote titles, are not for its readers."""
        return self._view()

    def __repr__(self) -> str:
        """Return the location and the main row counts."""
        counts = ", ".join(
            f"{len(self.tables[name]):,} {name}" for name in ("files", "meetings", "minutes", "rag_rows")
        )
        return f"<Archive {self.store.url}: {counts}>"

    @property
    def catalogue(self) -> Catalogue:
        """The chunks it is made of."""
        return self._catalogue

    def refresh(self) -> Archive:
        """Load what was committed since the archive was opened.

        Returns:
            The archive itself.
        """
        self.close()
        note_reader(self.store)
        self._catalogue = load_without_repeats(self.store)
        self.tables = Tables(self._catalogue)
        return self

    def close(self) -> None:
        """Close the connections to DuckDB and to the search index."""
        connections: Connections | None = self.__dict__.pop("_connections", None)
        if connections is not None:
            connections.close()

    @checks_types()
    def sql(
        self, query: str, params: Mapping[str, object] | None = None, *, since_run: bool = False
    ) -> duckdb.DuckDBPyRelation:
        """Run a read-only SQL query with DuckDB.

        Nothing can be changed, no other file can be read, and nothing is fetched from the network.

        Args:
            query: One statement that reads: `select`, `from`, `with`, `describe`, `show tables`, `pivot`, `explain`.
            params: Values for `$name` in the statement.
            since_run: Query only the papers that the last run of `batch` added.

        Returns:
            A lazy DuckDB relation: print it, or call `.df()`, `.pl()`, `.to_arrow_table()`
            or `.fetchall()`.

        Raises:
            UsageError: The statement is invalid or is not read-only, or DuckDB is not installed.
        """
        from agendaparse.archive.query.sql import SqlConnection  # DuckDB takes a moment to import

        self._catalogue.check_present()  # the result is lazy, and DuckDB would report a missing file in its own words
        tables = self._last_run_tables if since_run else self.tables
        return self._connections.for_thread(f"sql {since_run}", lambda: SqlConnection(tables)).run(query, params)

    @checks_types()
    def meeting(
        self,
        council: str | None = None,
        committee: str | None = None,
        date: dt.date | str | None = None,
        *,
        id: str | None = None,
    ) -> ArchivedMeeting | None:
        """Find one meeting and all its papers.

        Args:
            council: Council, or enough words of its name.
            committee: Body that met, or enough words of its name.
            date: The date, or ISO text. It can be omitted if only one meeting matches the names.
            id: Its `id` in the table `meetings`, for a meeting that the names and the date do not identify.

        Returns:
            The meeting, or None when the archive has none.

        Raises:
            UsageError: Several meetings match. The message lists them.
        """
        return find_meeting(self.tables, council, committee, date, id)

    @checks_types()
    def meetings(
        self,
        council: str | None = None,
        committee: str | None = None,
        *,
        since: dt.date | str | None = None,
        until: dt.date | str | None = None,
    ) -> ArchivedMeetings:
        """List the meetings, without those that were cancelled or moved. Each loads its papers when it is used.

        Args:
            council: Council, or enough words of its name.
            committee: Body that met, or enough words of its name. An exact name wins: "Cabinet" is not "Cabinet Panel".
            since: Earliest date.
            until: Latest date.

        Returns:
            The meetings in order of date. Undated ones come last, or are left out if a date is given.
        """
        return list_meetings(self.tables, council, committee, *_period(since, until))

    @checks_types()
    def person(self, name: str, *, council: str | None = None) -> RecordList[ArchivedPerson]:
        """Find people by name, across meetings and spellings.

        A shared surname alone never merges two people. Spellings are merged only within one council, and each
        result gives the evidence.

        Args:
            name: A surname or a whole name ("Teal", "Cllr. J. Teal").
            council: Look only in councils whose name has these words.

        Returns:
            Everyone who matches, the most mentioned first.
        """
        people = find_people(self.tables, name, council)
        if not people:
            self._check_names("all_people", council)
        return people

    @checks_types()
    def search(
        self,
        words: str,
        *,
        council: str | None = None,
        committee: str | None = None,
        since: dt.date | str | None = None,
        until: dt.date | str | None = None,
        kind: str | None = None,
        limit: float | None = None,
        since_run: bool = False,
        all_editions: bool = False,
        progress: Callable[[int, int], None] | None = None,
    ) -> SearchResults:
        """Search all the text of the archive.

        The first search makes an index beside the archive (in the user's cache folder when it is on another
        machine or cannot be written to); later ones add what is new.

        Args:
            words: Words that must all occur, in any form ("centre" finds "centres"). Adjacent words rank
                higher. Use quotation marks for a phrase, `leis*` for a prefix, `-word` to exclude a word and `OR`
                between alternatives.
            council: Only councils whose name has these words.
            committee: Only committees whose name has these words.
            since: Earliest meeting date.
            until: Latest meeting date.
            kind: Only this kind of text; see the table `paragraphs`.
            limit: Maximum number of hits; None for all of them.
            since_run: Only the papers that the last run of `batch` added.
            all_editions: Also search the editions that a later file was saved over.
            progress: Called while the index is built, with the number of chunks done and the total.

        Returns:
            A list of hits, each with its agenda item and page. Decisions and titles come first. Its `by_item` groups
            the hits, and `more` counts those beyond the limit. Near matches are apart, in `near`.

        Raises:
            UsageError: There is nothing to search for, the kind is unknown, or an argument is too long.
        """
        filters = Filters(council, committee, *_period(since, until), kind, self._added(since_run), all_editions)
        hits = self._searcher().search(words, filters, limit, progress)
        if not hits and not hits.more:
            self._check_names("paragraphs", council, committee)
        return hits

    @checks_types()
    def figures(
        self,
        words: str,
        *,
        year: str | None = None,
        unit: FigureUnit = "£",
        council: str | None = None,
        committee: str | None = None,
        since: dt.date | str | None = None,
        until: dt.date | str | None = None,
        kind: str | None = None,
        limit: float | None = None,
        since_run: bool = False,
        all_editions: bool = False,
        progress: Callable[[int, int], None] | None = None,
    ) -> RecordList[Figure]:
        """Find the sums of money that some words describe, as `AgendaPack.figures` does. The table `figures` has all.

        Args:
            words: Words that a sum has in its label or in a title above it, as for `search`.
            year: Leave out the sums that name another financial year than this, such as "2026/27".
            unit: "%" finds percentages instead.
            council: Only councils whose name has these words.
            committee: Only committees whose name has these words.
            since: Earliest meeting date.
            until: Latest meeting date.
            kind: Only sums in this kind of text, such as "recommendation" or "table".
            limit: Maximum number of figures.
            since_run: Only the papers that the last run of `batch` added.
            all_editions: Also search the editions that a later file was saved over.
            progress: Called while the index is built, with the number of chunks done and the total.

        Returns:
            The candidates, best first, each with its council, meeting and citation.

        Raises:
            UsageError: `year` is not a financial year, or the search is invalid.
        """
        year = checked_year(year)
        check_unit(unit)
        filters = Filters(council, committee, *_period(since, until), kind, self._added(since_run), all_editions)
        found = self._searcher().figures(words, year, unit, filters, limit, progress)
        if not found:
            self._check_names("paragraphs", council, committee)
        return FoundFigures(found, words, [*phrases_for(year, unit), *filter_phrases(filters)])

    def _check_names(self, table: str, council: str | None, committee: str | None = None) -> bool:
        """Warn, and return True, if no meeting and no row of a table has a name. A paper may have no meeting."""
        return warn_of_unknown_body([self.tables["all_meetings"], self.tables[table]], council, committee)

    def _added(self, since_run: bool) -> dt.datetime | None:
        """The earliest time at which a paper that is searched may have been added."""
        return last_run(self.store) if since_run else None

    def _searcher(self) -> Searcher:
        return self._connections.for_thread("words", lambda: Searcher(self.tables))

    @checks_types()
    def timeline(self, subject: Hit | str, *, council: str | None = None) -> Timeline | None:
        """Follow a story from meeting to meeting: its reports, recommendations, interests, votes and decisions.

        Args:
            subject: Words to search for, which give every item that matches. Or a hit from `search`, an `item_id` or
                a `matter_id`, which give one matter.
            council: Search only councils whose name has these words.

        Returns:
            The timeline, or None if no item matches. If words match none, a warning says so.

        Raises:
            UsageError: The archive is not linked yet, or the search is invalid.
        """
        found = find_timeline(self.tables, subject if isinstance(subject, str) else subject.item_id)
        if found is None:
            check_linked(self.tables)
        if found or not subject or not isinstance(subject, str) or "|" in subject:  # an `item_id` has bars
            self._check_names("paragraphs", council)
            return found
        hits = self._searcher().search(subject, Filters(council), math.inf, near=False)
        if not hits and self._check_names("paragraphs", council):
            return None
        found = timeline_of_hits(self.tables, subject, hits)
        if found is None:
            warn_of_no_timeline(subject, has_hits=bool(hits))
        return found

    @checks_types()
    def rag_history(
        self,
        ref: str | None = None,
        *,
        title: str | None = None,
        council: str | None = None,
        committee: str | None = None,
    ) -> RagHistories:
        """Follow an action, measure or indicator from period to period.

        Args:
            ref: Its reference ("CS 3.1"), in which spaces and full stops are ignored. If no row has that reference,
                it is taken as words of the title ("street lamps").
            title: Only rows whose title has these words.
            council: Only councils whose name has these words.
            committee: Only committees whose name has these words.

        Returns:
            A history for each matching council, committee and action, the longest first.

        Raises:
            UsageError: Neither a reference nor a title was given.
        """
        histories = find_histories(self.tables, ref, title=title, council=council, committee=committee)
        if not histories:
            self._check_names("rag_rows", council, committee)
        return histories

    def check(self) -> CheckReport:
        """List the papers that need review and the records that appear to be lost, as `agendaparse.check` does."""
        from agendaparse.archive.councillors.unmatched import unmatched_councillors
        from agendaparse.archive.councillors.voting import doubtful_parties
        from agendaparse.inspection.check_report import CheckReport
        from agendaparse.inspection.checks.papers import check_papers  # the checks are slow to import

        return CheckReport(
            tuple(check_papers(self)),
            unmatched_councillors=unmatched_councillors(self.tables.catalogue),
            doubtful_parties=doubtful_parties(self.tables),
        )

    @checks_types()
    def pack(self, sha256: str) -> AgendaPack:
        """Load a pack as `parse` returned it.

        Args:
            sha256: The column `pack` of any table.

        Returns:
            The pack.

        Raises:
            KeyError: The archive holds no such pack.
        """
        if sha256 not in self.tables.json_names:
            raise KeyError(f"The archive has no pack {sha256!r}. {how_to_name_pack(self.tables['files'], sha256)}")
        return exempt_rows(self.tables.catalogue).load(self.tables.json_names[sha256])

    def packs(self) -> Iterator[AgendaPack]:
        """Load every pack, one at a time."""
        for name in dict.fromkeys(row["json"] for row in self.tables["files"].rows("json") if row["json"]):
            yield exempt_rows(self.tables.catalogue).load(name)

    @checks_types()
    def chunks(self, max_chars: float = MAX_CHARS) -> Iterator[TextChunk]:
        """Cut the text of every pack into chunks for search and retrieval, as `AgendaPack.chunks` does.

        Minutes, reports and agenda items that were published more than once are included once. The metadata has the
        archive's names for councils and committees, and the meeting and item that a separate file was matched to.

        Args:
            max_chars: Length of the longest chunk, in characters; `math.inf` for no limit.
        """
        return archive_chunks(self.tables, max_chars)

    @checks_types()
    def export(
        self,
        path: str | os.PathLike[str],
        to: str | None = None,
        *,
        tables: str | Sequence[str] | None = None,
        bom: bool = False,
    ) -> list[Path]:
        """Write its tables as an Excel workbook, CSV files or a database, as the command `export` does.

        Args:
            path: The file, which is replaced if it exists, or the folder for CSV files. A database with tables or
                changes of your own is kept as `NAME.bak`, with a warning.
            to: "excel", "csv", "sqlite", "jsonl" or "chunks". By default the suffix of `path` chooses the format, and a
                path without a suffix is a folder of CSV files.
            tables: Write only these, in this order, and no printed tables.
            bom: Start each CSV file with a byte order mark, without which Excel misreads "£".

        Returns:
            The files written.

        Raises:
            UsageError: The format or a table is unknown, or a library that it needs is not installed.
            SourceError: A file cannot be written.
        """
        from agendaparse.archive.export.formats import exporter_for  # slow to import for a query
        from agendaparse.archive.export.rowsets import ArchiveRows

        write = exporter_for(path, to, bom=bom, tables=tables)
        return write(ArchiveRows(self))

    @checks_types()
    def review(self, cited: Citation | ArchivedMeeting | str) -> ReviewPage:
        """Show a document beside its result, as `agendaparse.review` does.

        Args:
            cited: A citation, whose page or lines are shown first; a value of the column `pack`; or a meeting, whose
                papers are shown as one pack.

        Returns:
            A self-contained HTML page.

        Raises:
            SourceError: The archive has no such pack, or the original file has been moved or changed.
        """
        from agendaparse.inspection.review.write import review  # it imports the whole parser

        if isinstance(cited, ArchivedMeeting):  # its minutes are usually in a later meeting's pack
            papers = [paper for paper in cited.documents if paper.kind != "minutes"] or cited.documents
            packs = dict.fromkeys(paper.citation.pack for paper in papers)
            return review([self.source(pack) for pack in packs], corrections=stored_corrections(self.store, packs))
        sha256, page, lines = (cited, None, None) if isinstance(cited, str) else (cited.pack, cited.page, cited.lines)
        saved = stored_corrections(self.store, [sha256])  # the page's next file replaces them, so it must have them
        return review(
            self.source(sha256), pack=self.pack(sha256), corrections=saved, page=page, lines=lines,
            profile=self._profile_of(sha256) if saved else None,
        )  # fmt: skip

    def _profile_of(self, sha256: str) -> Profile | None:
        """The stored profile that a pack was parsed with."""
        versions = " ".join(row["version"] or "" for row in self.tables["files"].where(pack=sha256).rows("version"))
        return next((profile for digest, profile in stored_profiles(self.store).items() if digest in versions), None)

    @checks_types()
    def source(self, sha256: str) -> SourceFile:
        """Find the file that a pack was read from.

        Args:
            sha256: The column `pack` of any table.

        Raises:
            SourceError: The archive has no such pack, or the file is no longer where it was read, or has changed.
        """
        files = self.tables["files"].where(pack=sha256).rows("source", "name")
        if not files:
            remedy = how_to_name_pack(self.tables["files"], sha256)
            raise SourceError(f"The archive has no pack {sha256!r}.", remedy=remedy)
        for row in files:
            try:
                file = open_source(fetch(row["source"], row["name"])[0])
            except SourceError:
                continue
            if file.sha256 == sha256:
                return SourceFile(file.name, file.sha256, file.head, file.path, file.data)
        name = next((row["name"] for row in files if row["name"]), sha256[:12])
        raise SourceError(
            f"The original of {name} has been moved, deleted or changed.",
            remedy="If you have a copy, run: agendaparse.review(path, pack=archive.pack(sha256)).",
        )

    @checks_types()
    def cite(self, row: Mapping[str, Any] | Record) -> Citation:
        """Return the file and page that a row of any table, or a record of a meeting, was read from.

        Raises:
            UsageError: The record is not from a paper of this archive.
        """
        files = all_cited_files(self._catalogue)
        if isinstance(row, Record):
            if found := record_citation(row, files):
                return found
            raise UsageError(
                f"This {type(row).__name__} is not known to be from a paper of the archive.",
                remedy="Give a record of archive.meeting() or archive.meetings().",
            )
        if "pack" not in row:
            raise KeyError("The row has no column 'pack'. Give a whole row, as from archive.tables.decisions.rows().")
        return citation(row, files)

    @cached_property
    def _connections(self) -> Connections:
        return Connections()

    @property
    def _last_run_tables(self) -> Tables:
        """The tables, restricted to what the last run added."""
        began = last_run(self.store)
        added = self.tables["files"].where(status="parsed").filter(pc.field("added") >= began)
        fresh = added.to_arrow("pack")["pack"].drop_null().combine_chunks()
        only = {"added": pc.field("added") >= began, "pack": pc.field("pack").isin(fresh)}
        return Tables(self._catalogue, only, known_records(self.tables, set(fresh.to_pylist())))


def _period(since: dt.date | str | None, until: dt.date | str | None) -> tuple[dt.date | None, dt.date | None]:
    """The first and the last day. It warns if they are the wrong way round."""
    first, last = to_date(since), to_date(until)
    if first and last and first > last:
        warn_caller(f"Nothing can match: since ({first}) is after until ({last}). Swap the dates.")
    return first, last
