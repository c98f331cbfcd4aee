"""Compare the documents of each meeting, and give the rows of `links` and `copies`, and the warnings about editions.

Minutes are published on their own and in the next pack, as a draft and as approved. A report is in every edition of its
pack. `matching/` decides what is a copy. Only the files whose records may be copies are loaded.
"""

import datetime as dt
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.copy_rows import EDITIONS, FILE_EDITIONS, MEETING_COLUMNS, copy_row, warning_row
from agendaparse.archive.linking.files import DOUBTFUL_DATE, LINK_WARNINGS, StoredFile
from agendaparse.archive.storage.arrow_tables import to_arrow, with_column
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.matching.copies.editions import Edition, Kind, MeetingFile, in_order
from agendaparse.matching.copies.records import additions, conflicting_agendas, find_copies, is_bound_with, name_of
from agendaparse.matching.items import is_same_entry
from agendaparse.matching.names import ID_HASH_CHARS, normalise_name
from agendaparse.models import AgendaPack
from agendaparse.tabular.collect import Row
from agendaparse.utils.grouping import group_by, group_pairs

UNDATED_KEY_CHARS = 200  # of the longest minute, by which sets of minutes without a date are grouped

_DOCUMENT_COLUMNS: Final = ("id", "pack", *MEETING_COLUMNS, "source", "supplement", "published", "items")
_TITLES: Final[dict[Kind, tuple[str, str]]] = {
    "reports": ("reports", "title"),
    "rag_tables": ("rag_rows", "table_title"),
    "work_plans": ("work_plan_entries", "plan_title"),
    "sections": ("table_cells", "table_title"),
}
"""Kind of record → its table, and the column with its title. Only sections with rows in `table_cells` are compared."""
_FOLLOW_UPS: Final = {"minutes": "It holds minutes of this meeting.", "report": "It was written for this meeting."}
"""Kinds of document without an agenda, and the evidence for linking them to one."""


@dataclass
class Comparison:
    """The comparison of the documents of some meetings.

    Attributes:
        files: The parsed file of each pack.
        load: Returns the result of a file, or None if it is damaged.
        successors: Key of a moved meeting → key of the one that took its place. Their documents are compared together.
        hidden: The packs that repeat another whole file. Their records are not compared.
        links: The rows of `links`.
        copies: The rows of `copies`.
        warnings: The rows of `diagnostics` that linking adds.
    """

    files: Mapping[str, StoredFile]
    load: Callable[[StoredFile], AgendaPack | None]
    successors: Mapping[str, str]
    hidden: Collection[str] = ()
    links: list[Row] = field(default_factory=list)
    copies: list[Row] = field(default_factory=list)
    warnings: list[Row] = field(default_factory=list)
    _loaded: dict[str, MeetingFile] = field(default_factory=dict)

    def add_meetings(self, catalogue: Catalogue, keys: Collection[str | None]) -> None:
        """Compare the documents of some meetings. The key None stands for all minutes without a date."""
        documents = self._rows_by_key(catalogue, "meetings", _DOCUMENT_COLUMNS, keys)
        undated = [row for row in documents.pop(None, ()) if row["source"] == "minutes" and row["council"]]
        for sets in _with_same_text(catalogue, undated):
            self._add_records(None, sets)
            self._loaded.clear()
        documents = {key: rows for key, rows in documents.items() if _in_several_packs(rows)}
        shared = {row["meeting_key"] for rows in documents.values() for row in rows}
        records = {
            kind: self._rows_by_key(
                catalogue, table, ("id", "pack", *MEETING_COLUMNS, title, "item_id"), shared, f"/{kind}/"
            )
            for kind, (table, title) in _TITLES.items()
        }
        agendas = {key: self._agendas(rows) for key, rows in documents.items()}
        repeated = {row["meeting_key"] for rows in agendas.values() if len(rows) > 1 for row in rows}
        entries = self._rows_by_key(
            catalogue, "agenda_items", ("id", "pack", "meeting_key", "title", "item_id"), repeated
        )
        members = self._rows_by_key(catalogue, "members", ("id", "pack", "meeting_key", "person_key"), shared)
        sums = _sums_by_record(catalogue, shared)
        for key, rows in documents.items():
            copies, warnings = len(self.copies), len(self.warnings)
            self.links += _links(key, agendas[key], rows)
            self.copies += _repeated_rows(key, agendas[key], self._shown(entries.get(key, ())), "item_id")
            self.copies += _repeated_rows(key, agendas[key], self._shown(members.get(key, ())), "person_key")
            self._add_records(key, [row for row in rows if row["source"] == "minutes"])
            for kind, (_, title) in _TITLES.items():
                self._add_records(key, _with_namesakes(records[kind].get(key, ()), title))
            # Those that were found to be copies, or to conflict, are settled.
            settled = {row["id"].partition(EDITIONS)[0] for row in self.copies[copies:] + self.warnings[warnings:]}
            papers = self._shown([*records["reports"].get(key, ()), *records["sections"].get(key, ())])
            self._add_appendices(key, [row for row in papers if row["id"] not in settled], sums)
            self._loaded.clear()

    def _shown(self, rows: Iterable[Row]) -> list[Row]:
        return [row for row in rows if row["pack"] not in self.hidden]

    def _rows_by_key(
        self, catalogue: Catalogue, table: str, columns: Sequence[str], keys: Collection[str | None], under: str = "/"
    ) -> dict[str | None, list[Row]]:
        """Read a row for each top-level record that a table has for some meetings, if its id has the text `under`."""
        wanted = is_in("meeting_key", keys)
        wanted &= pc.match_substring(pc.field("id"), under)
        records: dict[str, Row] = {}
        if keys:
            for part in read_parts(catalogue, table, columns):
                for row in part.filter(wanted).to_pylist():
                    row["id"] = "/".join(row["id"].split("/")[:3])
                    records.setdefault(row["id"], row)
        rows = (row for _, row in sorted(records.items()))
        return group_by(rows, lambda row: self.successors.get(row["meeting_key"], row["meeting_key"]))

    def _file(self, row: Row) -> MeetingFile | None:
        if row["pack"] not in self._loaded:
            file = self.files.get(row["pack"])
            pack = self.load(file) if file else None
            if file is None or pack is None:
                return None
            self._loaded[row["pack"]] = file.with_result(pack)
        return self._loaded[row["pack"]]

    def _edition(self, row: Row) -> Edition | None:
        file = self._file(row)
        _, kind, index = row["id"].split("/")
        return Edition(file, kind, int(index), row.get("item_id")) if file else None

    def _agendas(self, documents: Sequence[Row]) -> list[Row]:
        """The editions of a meeting's agenda, the current one first, and then its supplements and other notices."""
        rows = [row for row in documents if row["source"] == "agenda"]
        full = [row for row in rows if _is_full_agenda(row)]
        editions = {Edition(file): row for row in full if len(full) > 1 and (file := self._file(row))}
        self._loaded.clear()
        for edition in additions(list(editions)):
            editions.pop(edition)["supplement"] = True
        current_first = in_order(list(editions))
        for copy in conflicting_agendas(current_first):
            own, other = editions[copy.edition], editions[copy.preferred]
            self.warnings += [warning_row(a, b["pack"], copy.warning()) for a, b in ((own, other), (other, own))]
        ordered = [editions[edition] for edition in current_first]
        rows.sort(key=lambda row: (not _is_full_agenda(row), -(row["published"] or dt.date.min).toordinal()))
        return list({row["id"]: row for row in (*ordered, *rows)}.values())

    def _add_records(self, key: str | None, rows: Sequence[Row]) -> None:
        rows = self._shown(rows)
        if not _in_several_packs(rows):
            return
        editions = {edition: row for row in rows if (edition := self._edition(row))}
        for copy in find_copies(list(editions)):
            own, other = editions[copy.edition], editions[copy.preferred]
            if not copy.is_kept:
                self.copies.append(copy_row(key, own, other) | {"differs": list(copy.differs)})
            elif key is not None:
                self.copies += [copy_row(key, _part(own, path), _part(other, same)) for path, same in copy.repeats]
                if copy.conflicts:
                    self.warnings += [
                        warning_row(own, other["pack"], copy.warning(), copy.edition.record.where),
                        warning_row(other, own["pack"], copy.warning(), copy.preferred.record.where),
                    ]

    def _add_appendices(self, key: str | None, papers: Sequence[Row], sums: Mapping[str, Counter[float]]) -> None:
        """Add the appendices whose sums are in a larger file too. There, their tables belong to their report."""

        def scope(row: Row) -> tuple[bool, bool]:
            file = self.files[row["pack"]]
            return file.agenda is not None, not file.is_appendix

        papers = sorted((row for row in papers if row["id"] in sums), key=scope, reverse=True)
        for row in papers:
            for other in papers:
                if scope(other) <= scope(row) or not sums[row["id"]] <= sums[other["id"]]:
                    continue
                alone, bound = self._edition(row), self._edition(other)
                if alone and bound and is_bound_with(alone, bound):
                    self.copies.append(copy_row(key, row, other))
                    break

    def with_warnings(
        self, tables: Mapping[str, pa.Table], keys: Collection[str | None], compared: Collection[str]
    ) -> dict[str, pa.Table]:
        """Return the tables of a chunk with these warnings in place of the earlier ones for some meetings and packs."""
        files = tables["files"].to_pylist()
        packs = {row["pack"] for row in files if row["json"]}
        rows = tables["diagnostics"].to_pylist() if "diagnostics" in tables else []
        rows = [row for row in rows if not _is_outdated(row, keys, compared)]
        rows += [row for row in self.warnings if row["pack"] in packs]
        codes = group_pairs((row["pack"], row["code"]) for row in rows)
        for row in files:
            if row["json"]:
                _set_reasons(row, codes[row["pack"]])
        changed = to_arrow("files", files)
        table = tables["files"]
        for column in ("review_reasons", "needs_review"):
            table = with_column(table, column, changed[column])
        return {**tables, "files": table, "diagnostics": to_arrow("diagnostics", rows)}


def _is_outdated(diagnostic: Row, keys: Collection[str | None], packs: Collection[str]) -> bool:
    """Whether it is a warning of linking, about one of the meetings or packs that were compared again."""
    if FILE_EDITIONS in diagnostic["id"]:
        return diagnostic["pack"] in packs
    is_from_linking = EDITIONS in diagnostic["id"] or diagnostic["code"] == DOUBTFUL_DATE
    return is_from_linking and diagnostic["meeting_key"] in keys


def _sums_by_record(catalogue: Catalogue, keys: Collection[str | None]) -> dict[str, Counter[float]]:
    """The sums of money in the tables of each record of some meetings."""
    sums: dict[str, Counter[float]] = defaultdict(Counter)
    if keys:
        wanted = is_in("meeting_key", keys) & pc.field("pounds").is_valid()
        for part in read_parts(catalogue, "table_cells", ("record", "meeting_key", "pounds")):
            for row in part.filter(wanted).to_pylist():
                sums[row["record"]][row["pounds"]] += 1
    return sums


def _set_reasons(file: Row, codes: Collection[str]) -> None:
    """Update the warnings of linking among the reasons to review a file, given the codes of its diagnostics."""
    before = file["review_reasons"] or []
    reasons = [code for code in LINK_WARNINGS if code in codes]
    reasons += [code for code in before if code not in LINK_WARNINGS]
    if reasons != before:
        file["review_reasons"] = reasons
        file["needs_review"] = bool(reasons)


def _in_several_packs(rows: Iterable[Row]) -> bool:
    return len({row["pack"] for row in rows}) > 1


def _is_full_agenda(row: Row) -> bool:
    return bool(row["items"]) and not row["supplement"]


def _with_namesakes(rows: Sequence[Row], title: str) -> list[Row]:
    """The records whose title is in another file too. One without a title may repeat any of its item."""
    groups = list(group_by(rows, lambda row: name_of(row[title])).values())
    untitled = {row["item_id"] for row in rows if not name_of(row[title])}
    groups += group_by((row for row in rows if row["item_id"] in untitled), lambda row: row["item_id"]).values()
    return list({row["id"]: row for same in groups if _in_several_packs(same) for row in same}.values())


def _with_same_text(catalogue: Catalogue, sets: Sequence[Row]) -> list[list[Row]]:
    """Group sets of minutes by their committee and the start of their longest minute."""
    longest = {row["id"]: "" for row in sets}
    wanted = is_in("pack", [row["pack"] for row in sets])
    if len(sets) > 1:
        for part in read_parts(catalogue, "minutes", ("id", "pack", "text")):
            for row in part.filter(wanted).to_pylist():
                if (record := "/".join(row["id"].split("/")[:3])) in longest:
                    longest[record] = max(longest[record], row["text"] or "", key=len)
    starts = {record: normalise_name(text)[:UNDATED_KEY_CHARS] for record, text in longest.items()}
    return list(group_by(sets, lambda row: (row["council"], row["committee"], starts[row["id"]])).values())


def _repeated_rows(key: str | None, agendas: Sequence[Row], rows: Iterable[Row], column: str) -> Iterator[Row]:
    """The entries or members of later agendas that an earlier one has too. `column` identifies them."""
    order = {agenda["pack"]: index for index, agenda in enumerate(agendas)}
    rows = sorted((row for row in rows if row[column]), key=lambda row: order.get(row["pack"], len(order)))
    for first, *others in group_by(rows, lambda row: row[column]).values():
        for row in others:
            if row["pack"] != first["pack"] and is_same_entry(row.get("title"), first.get("title")):
                yield copy_row(key, row, first)


def _part(record: Row, path: str) -> Row:
    return {"id": f"{record['pack'][:ID_HASH_CHARS]}/{path}", "pack": record["pack"]}


def _links(key: str | None, agendas: Sequence[Row], documents: Sequence[Row]) -> Iterator[Row]:
    """The rows of `links` for one meeting. Its other documents are linked to the first edition of its agenda."""
    editions = [row for row in agendas if _is_full_agenda(row)]
    for later, earlier in pairwise(editions):
        dates = " and ".join(str(row["published"] or "without date") for row in (earlier, later))
        yield _link("republished", key, later, earlier, f"Both are agendas of this meeting, published {dates}.")
    if not editions:
        return
    for row in agendas:
        if row["supplement"]:
            yield _link("supplement", key, row, editions[-1], "It adds to the agenda of this meeting.")
    linked = {row["pack"] for row in agendas}
    for kind, evidence in _FOLLOW_UPS.items():
        for row in documents:
            if row["source"] == kind and row["pack"] not in linked:
                linked.add(row["pack"])
                yield _link(kind, key, row, editions[-1], evidence)


def _link(kind: str, key: str | None, later: Row, earlier: Row, evidence: str) -> Row:
    return {
        "id": f"{later['pack'][:ID_HASH_CHARS]}-{kind}-{earlier['pack'][:ID_HASH_CHARS]}",
        "pack": later["pack"],
        "to_pack": earlier["pack"],
        "kind": kind,
        "meeting_key": key,
        "evidence": evidence,
    }
