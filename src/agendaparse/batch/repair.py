"""Rebuild the chunks that have a missing or damaged part, from the stored results.

Their papers are first written to new chunks, and an empty chunk then replaces the broken ones. So a repair that was
killed continues with the papers that no intact chunk has yet.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from typing import Final

from agendaparse.archive.inputs.sources import FoundFile
from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.linking.state import LinkState, mark_unlinked
from agendaparse.archive.storage.corrections import update_corrections
from agendaparse.archive.storage.folder import (
    DamagedArchiveError,
    StaleArchiveError,
    Store,
    json_name,
    part_name,
    stored_results,
)
from agendaparse.archive.storage.manifest import Catalogue, changed_since_last_run, new_chunk
from agendaparse.archive.storage.migrations import read_part
from agendaparse.archive.storage.recovery import read_record
from agendaparse.archive.writing.writer import LOST_RESULT, commit_tables, write_chunk
from agendaparse.batch.jobs import Job, Setup, file_id, mark_in, profile_digest
from agendaparse.batch.lost_results import RESTORE_RESULT, is_intact, name_results
from agendaparse.batch.plan import job_for, job_of_row
from agendaparse.batch.removal import unfinished_removals
from agendaparse.batch.versions import version_numbers
from agendaparse.batch.work import hash_files, parsed_outcome, read_staged
from agendaparse.errors import SourceError
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.tabular.collect import Row
from agendaparse.utils.grouping import group_pairs
from agendaparse.version import CORRECTED

UNKNOWN_FOLDER: Final = "(unknown)"
"""Starts the `source` of a paper whose location was lost."""

_HISTORY: Final = ("id", "pack", "source", "name", "size", "modified", "version", "recorded", "added")


def broken_parts(catalogue: Catalogue) -> dict[str, list[str]]:
    """Return the names of the missing and damaged parts, by chunk."""
    store = catalogue.store
    present = set(store.names("tables"))
    has_changed = changed_since_last_run(store)

    def is_broken(name: str) -> bool:
        return name not in present or (has_changed(name) and _is_damaged(store, name))

    parts = ((chunk, part_name(table, chunk)) for chunk, found in catalogue.chunks.items() for table in found.tables)
    return dict(group_pairs((chunk, name) for chunk, name in parts if is_broken(name)))


def _is_damaged(store: Store, name: str) -> bool:
    try:
        store.read_table(name)
    except DamagedArchiveError:
        return True
    return False


def _as_failure(row: Row) -> Row:
    """The row of a paper whose result is lost. Any run that finds an `unreadable` file parses it again."""
    council = ("council", "council_from") if row.get("council_from") == "user" else ()
    failure = {"status": "failed", "reason": "unreadable", "message": LOST_RESULT, "remedy": "Run batch on it again."}
    return {column: row[column] for column in (*_HISTORY, *council)} | failure


class Repair:
    """The repair of some chunks. The caller holds the archive's lock, and links the archive afterwards."""

    def __init__(self, setup: Setup, catalogue: Catalogue, broken: Collection[str], found: Sequence[FoundFile]) -> None:
        """Note the files that need no repair. `found` are the run's input files."""
        self._found = found
        self._setup = setup
        self._store = setup.store
        self._broken = {chunk: catalogue.chunks[chunk] for chunk in sorted(broken)}
        intact = {chunk: manifest for chunk, manifest in catalogue.chunks.items() if chunk not in broken}
        self._intact = replace(catalogue, chunks=intact)
        self._stored = list(rows_in(self._intact, "files", "id", "pack", "json"))
        self._removed = {file.content for file in unfinished_removals(self._store)}
        self._has_lost_councils = False

    def carry_out(self, files_per_chunk: int, *, may_drop: bool) -> list[str]:
        """Replace the broken chunks, and return warnings about what could not be restored.

        Args:
            files_per_chunk: The size of the new chunks.
            may_drop: Go on without the papers that have neither a result nor an input file. A sync may yet bring them.

        Raises:
            SourceError: There is such a paper, and `may_drop` is false.
        """
        store = self._store
        rows, lacks_results = self._files()
        mark_unlinked(store)
        lost: list[Row] = []
        for start in range(0, len(rows), files_per_chunk):
            lost += self._write(rows[start : start + files_per_chunk])
        gone = [row for row in lost if row["pack"] not in self._input_contents]
        loss = name_results(gone) or ("a paper whose name is lost too" if lacks_results else "")
        if loss and not may_drop:
            raise SourceError(
                f"The tables of {store.url!r} cannot be rebuilt, because a stored result is missing or damaged: "
                f"{loss}.",
                remedy=f"{RESTORE_RESULT} Only if no copy of either is left, add --redo to rebuild the other papers.",
            )
        self._write([_as_failure(row) for row in lost])
        commit_tables(store, new_chunk(), {}, self._broken, self._setup.run)
        return list(self._warnings(rows, loss))

    def _write(self, rows: Sequence[Row]) -> list[Row]:
        """Write some files as a chunk, and return those that were left out because their results are lost."""
        lost = {row["id"] for row in rows if row.get("json") and not is_intact(self._store, row["json"])}
        intact = [row for row in rows if row["id"] not in lost]
        lost.update(write_chunk(self._store, new_chunk(), intact, run=self._setup.run))
        return [row for row in rows if row["id"] in lost]

    def _warnings(self, rows: Sequence[Row], loss: str) -> Iterator[str]:
        for row in rows:
            if row["source"].startswith(UNKNOWN_FOLDER):
                yield f"Warning: {row['name']} was restored, but its folder is no longer known."
        if self._has_lost_councils:
            yield "Warning: it is no longer known which papers had their council from --council. Give it again."
        if loss:
            yield f"Warning: left out, for lack of both a result and a source file: {loss}."

    def _files(self) -> tuple[list[Row], bool]:
        """The rows of `files` that only the broken chunks had, and whether a paper has none as its result is lost."""
        parts = {chunk: self._files_of(chunk) for chunk in self._broken if self._has_files(chunk)}
        rows = [row for part in parts.values() for row in part]
        lacks_results = False
        if unlisted := [chunk for chunk, part in parts.items() if not part]:
            recovered, lacks_results = self._recovered(unlisted, [*self._stored, *rows])
            rows += recovered
        stored = {row["id"] for row in self._stored}
        missing = (row for row in rows if row["id"] not in stored and (row["pack"] or row["id"]) not in self._removed)
        # After a sync, two chunks may have one paper.
        distinct = {row["pack"] if row["json"] else row["id"]: row for row in missing}
        return list(distinct.values()), lacks_results

    def _has_files(self, chunk: str) -> bool:
        """Whether a chunk has rows of `files`. Without a recovery record, its manifest may be wrong about that."""
        return "files" in self._broken[chunk].tables or self._store.exists(part_name("files", chunk))

    def _files_of(self, chunk: str) -> list[Row]:
        """The rows of `files` in a chunk; none if both its recovery record and its part are lost."""
        record = read_record(self._store, chunk)
        return record.files if record else self._read("files", chunk)

    def _recovered(self, chunks: Sequence[str], known: Sequence[Row]) -> tuple[list[Row], bool]:
        """Make the rows for chunks that have lost them. The run finds duplicates and failures again."""
        settled = self._removed | {row["pack"] for row in known if row["json"]}
        versions = self._current_versions()
        sections = [self._read("sections", chunk, ("pack", "council")) for chunk in chunks]
        councils = {row["pack"]: row["council"] for part in sections for row in part}
        packs = set(councils)
        if not all(sections):  # nothing says which papers they had, so take each result that has no row
            packs |= versions.keys() - {outcome.job.pack for outcome in read_staged(self._store).values()}
        locations = self._locations(chunks, taken={row["id"] for row in known})
        named = LinkState.load(self._store).councils
        self._has_lost_councils = bool(named) and not all(sections)
        rows = []
        lacks_results = False
        restored_sections = 0
        for pack in sorted(packs - settled):
            try:
                result = self._store.read_pack(json_name(pack, versions[pack]))
            except KeyError, DamagedArchiveError:
                lacks_results = True
                continue
            name = result.source.name or pack
            source = result.source.url or f"{UNKNOWN_FOLDER}/{pack[:ID_HASH_CHARS]}/{name}"
            job, added = locations.get(pack) or (Job(file_id(source, pack), source, name, pack), None)
            row = parsed_outcome(job, self._setup, versions[pack], result).row()
            council = councils[pack] if councils.get(pack) in named else None
            rows.append(row | {"json": json_name(pack, versions[pack]), "council": council, "added": added})
            restored_sections += len(result.sections)
        if not all(sections) and restored_sections < self._sections_needed(chunks):
            lacks_results = True
        return sorted(rows, key=lambda row: row["source"]), lacks_results

    def _sections_needed(self, chunks: Sequence[str]) -> int:
        """The fewest sections that the results of some chunks have. A later chunk may have their papers already."""
        listed = sum(self._broken[chunk].tables.get("sections", 0) for chunk in chunks)
        later = (manifest for chunk, manifest in self._intact.chunks.items() if chunk > chunks[0])
        return listed - sum(manifest.tables.get("sections", 0) for manifest in later)

    def _locations(self, chunks: Iterable[str], taken: Collection[str]) -> dict[str, tuple[Job, object]]:
        """Where each content is and when it was added, from the chunks that these replaced, or else from the inputs."""
        locations: dict[str, tuple[Job, object]] = {}
        for job, added in (*self._earlier_jobs(chunks), *((job, None) for job in self._input_jobs)):
            if job.pack and job.id not in taken:
                locations.setdefault(job.pack, (job, added))
        return locations

    def _earlier_jobs(self, chunks: Iterable[str]) -> Iterator[tuple[Job, object]]:
        for old in sorted({old for chunk in chunks for old in self._broken[chunk].replaces}, reverse=True):
            for row in self._files_of(old):
                if row["json"]:
                    yield job_of_row(row), row["added"]

    @cached_property
    def _input_contents(self) -> set[str | None]:
        return {job.pack for job in self._input_jobs}

    @cached_property
    def _input_jobs(self) -> list[Job]:
        readable = [file for file in self._found if not file.reason]
        hashes = hash_files(readable, self._setup.budget.seconds)
        return [job_for(file, sha) for file, sha in zip(readable, hashes, strict=True) if isinstance(sha, str)]

    def _current_versions(self) -> dict[str, str]:
        """Choose a stored result for each paper: the latest that has its present corrections."""
        marks = {pack: saved.mark for pack, saved in update_corrections(self._store, {}).items() if saved.changes}

        def preference(result: tuple[str, str]) -> tuple[bool, tuple[int, ...], bool, int]:
            pack, version = result
            parser, *options = version.split("+")
            has_profile = profile_digest(self._setup.version) in ("", profile_digest(version))
            return (
                mark_in(version, CORRECTED) == marks.get(pack, ""),
                version_numbers(parser),
                has_profile,
                len(options),
            )

        return dict(sorted(stored_results(self._store), key=preference))

    def _read(self, table: str, chunk: str, columns: Collection[str] | None = None) -> list[Row]:
        """The rows of a part; none if it is missing or damaged."""
        with suppress(DamagedArchiveError, StaleArchiveError):
            return list(read_part(self._store, table, chunk, columns).to_pylist())
        return []
