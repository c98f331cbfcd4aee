"""Which rows of an archive are exempt.

The stored flags are those of each file alone, and an earlier release stored fewer. So they are completed as a table is
read: a paper is also exempt if another file closes its item, or calls it exempt, or has the exempt report that it is
attached to.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.storage.arrow_tables import with_column
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import stored_columns
from agendaparse.matching.attachments import as_appendix
from agendaparse.matching.exempt.appendices import ExemptAppendices, combined, exempt_appendices, named_in_exemption
from agendaparse.matching.exempt.packs import with_exempt_sections
from agendaparse.matching.exempt.papers import is_exempt_by_item
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.models import AgendaPack
from agendaparse.tabular.exempt_paths import exempt_paths, is_within
from agendaparse.version import PARSER_VERSION

FLAGGED_TABLES: Final = frozenset({"sections", "minutes", "resolutions", "paragraphs", "decisions", "decision_clauses"})
"""The tables whose column `exempt` is completed."""

_COLUMNS_OF_FILES: Final = ("pack", "json", "version", "exempt_paths", "has_exempt_appendix", "appendix")


def exempt_rows(catalogue: Catalogue) -> ExemptRows:
    """Return what is exempt in a snapshot of an archive."""
    if (key := ("exempt rows",)) not in catalogue.lookup_tables:
        catalogue.lookup_tables[key] = ExemptRows(catalogue)
    found: ExemptRows = catalogue.lookup_tables[key]
    return found


class ExemptRows:
    """Tests rows by their `id`. A stored result is opened only if its own row of `files` does not say enough.

    Packs are keyed by the prefix of their hash, with which each `id` starts.
    """

    def __init__(self, catalogue: Catalogue) -> None:
        """Read the flags of the files, and the sections of the items that may be exempt."""
        self._store = catalogue.store
        files = stored_columns(catalogue, "files", *_COLUMNS_OF_FILES).filter(pc.field("json").is_valid())
        rows = {row["pack"][:ID_HASH_CHARS]: row for row in files.to_pylist()}
        self._json_names = {key: row["json"] for key, row in rows.items()}
        self._older = {key for key, row in rows.items() if None in (row["exempt_paths"], row["has_exempt_appendix"])}
        self._may_name_appendix = {key for key, row in rows.items() if row["has_exempt_appendix"]} | self._older
        self._own_paths = {key: frozenset(row["exempt_paths"]) for key, row in rows.items() if _lists_all_paths(row)}
        self._paths: dict[str, frozenset[str]] = {}
        self._appendices: dict[str, dict[int, ExemptAppendices]] = {}

        agenda = stored_columns(catalogue, "agenda_items", "id", "item_id", "exempt", "exemption")
        self._closings = grouped(
            agenda.filter(pc.field("exempt") & pc.field("item_id").is_valid()).to_pylist(), "item_id"
        )
        sections = stored_columns(catalogue, "sections", "id", "pack", "kind", "item_id", "exempt")
        sections = sections.filter(pc.field("item_id").is_valid())
        sections = _with_kinds_as_filed(sections, files)
        may_close = pc.field("exempt") | is_in("pack", {rows[key]["pack"] for key in self._may_name_appendix})
        reports = sections.filter((pc.field("kind") == "report") & pc.coalesce(may_close, pc.scalar(True)))
        doubtful = sections.filter(is_in("item_id", {*self._closings, *reports["item_id"].to_pylist()}))
        self._by_item = grouped(doubtful.to_pylist(), "item_id")
        self._unflagged: dict[str, list[Row]] = defaultdict(list)  # by pack: the sections that another file may close
        for item, own in self._by_item.items():
            # What follows from one file alone was decided when it was parsed, and is in its flags.
            if len({_key(row["id"]) for row in (*own, *self._closings.get(item, ()))}) > 1:
                for section in own:
                    if not section["exempt"]:
                        self._unflagged[_key(section["id"])].append(section)

    @property
    def is_stored(self) -> bool:
        """Whether the stored columns are complete."""
        return not self._older and not self._unflagged

    def has(self, row_id: str) -> bool:
        """Whether the row with an `id` is exempt."""
        key, _, path = row_id.partition("/")
        paths = self._paths_of(key)
        return bool(paths) and is_within(path, paths)

    def has_part_of(self, row_id: str) -> bool:
        """Whether a record, or a whole pack, is exempt even in part."""
        key, _, path = row_id.partition("/")
        start = f"{path}/" if path else ""
        return self.has(row_id) or any(other.startswith(start) for other in self._paths_of(key))

    def has_any_of(self, packs: Iterable[str]) -> bool:
        """Whether anything in some packs is exempt."""
        return any(self._paths_of(pack[:ID_HASH_CHARS]) for pack in packs)

    def completed(self, rows: pa.Table) -> pa.Table:
        """Fill the column `exempt` of some rows."""
        return with_column(rows, "exempt", pa.chunked_array([list(map(self.has, rows["id"].to_pylist()))], pa.bool_()))

    def load(self, json_name: str) -> AgendaPack:
        """Load a stored result, with the flags that it has from other files."""
        pack = self._store.read_pack(json_name)
        by_item = self._exempt_by_item(pack.source.sha256[:ID_HASH_CHARS])
        return with_exempt_sections(pack, by_item) if by_item else pack

    def load_pack(self, pack: str) -> AgendaPack:
        """Load a stored result by the hash of its file."""
        return self.load(self._json_names[pack[:ID_HASH_CHARS]])

    def _paths_of(self, key: str) -> frozenset[str]:
        if key not in self._paths:
            if self._exempt_by_item(key):
                self._paths[key] = frozenset(exempt_paths(self.load(self._json_names[key])))
            else:
                self._paths[key] = self._paths_alone(key)
        return self._paths[key]

    def _paths_alone(self, key: str) -> frozenset[str]:
        if key in self._json_names and key not in self._own_paths:
            self._read_flags(key)
        return self._own_paths.get(key, frozenset())

    def _exempt_by_item(self, key: str) -> set[int]:
        """The indexes of the sections of a pack that are exempt because of their item."""
        return {
            _index(section["id"])
            for section in self._unflagged.get(key, ())
            if is_exempt_by_item(
                section["kind"],
                is_closed=None in self._named_by_agenda(section),
                has_exempt_report=any(map(self._is_exempt_report, self._by_item[section["item_id"]])),
            )
            or self._is_exempt_appendix(section)
        }

    def _named_by_agenda(self, section: Row) -> list[ExemptAppendices | None]:
        """The appendices that each exempt entry for a paper's item names; None for one that closes all of it.

        An earlier release stored such an exemption even for an item that an exclusion closed too.
        """
        rows = self._closings.get(section["item_id"], ())
        return [None if _key(row["id"]) in self._older else named_in_exemption(row["exemption"]) for row in rows]

    def _is_exempt_appendix(self, section: Row) -> bool:
        """Whether the agenda or a report of its item, in another file, calls a paper exempt."""
        key = _key(section["id"])
        reports = (
            row for row in self._by_item[section["item_id"]] if row["kind"] == "report" and _key(row["id"]) != key
        )
        by_reports = (self._appendices_of(_key(row["id"])).get(_index(row["id"])) for row in reports)
        named = combined(list(filter(None, (*self._named_by_agenda(section), *by_reports))))
        if named == ExemptAppendices():
            return False
        pack = self._store.read_pack(self._json_names[key])
        own = pack.sections[_index(section["id"])]
        return named.closes(pack, as_appendix(own) if section["kind"] == "appendix" else own)

    def _appendices_of(self, key: str) -> dict[int, ExemptAppendices]:
        if key in self._may_name_appendix and key not in self._appendices:
            self._read_flags(key)
        return self._appendices.get(key, {})

    def _read_flags(self, key: str) -> None:
        """Open a stored result once, for all that its row of `files` does not say."""
        pack = self._store.read_pack(self._json_names[key])
        self._own_paths.setdefault(key, frozenset(exempt_paths(pack)))
        self._appendices[key] = exempt_appendices(pack)

    def _is_exempt_report(self, section: Row) -> bool:
        key, _, path = section["id"].partition("/")
        return section["kind"] == "report" and path in self._paths_alone(key)


def _lists_all_paths(file: Row) -> bool:
    """Whether the stored paths of a file are complete. An earlier parser may have missed a copy of what it flagged."""
    if None in (file["exempt_paths"], file["has_exempt_appendix"]):
        return False
    return not file["exempt_paths"] or (file["version"] or "").startswith(PARSER_VERSION)


def _with_kinds_as_filed(sections: pa.Table, files: pa.Table) -> pa.Table:
    """A file that is only an appendix may have been taken for a report, when it was parsed alone."""
    appendices = files.filter(pc.field("appendix").is_valid())["pack"].combine_chunks()
    is_appendix = pc.and_(pc.is_in(sections["pack"], appendices), pc.equal(sections["kind"], "report"))
    return with_column(sections, "kind", pc.if_else(is_appendix, "appendix", sections["kind"]))


def _key(row_id: str) -> str:
    return row_id.partition("/")[0]


def _index(section_id: str) -> int:
    return int(section_id.rpartition("/")[2])
