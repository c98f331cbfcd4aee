"""Give a separately published paper the meeting and agenda item that it was matched to."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.storage.arrow_tables import to_arrow, with_column
from agendaparse.archive.writing.writer import LINKED_COLUMNS
from agendaparse.matching.names import key_of_day
from agendaparse.models import AgendaPack
from agendaparse.tabular.collect import Row
from agendaparse.tabular.meeting_context import context_of_file
from agendaparse.tabular.rows import file_columns, meeting_rows

_MEETING_COLUMNS: Final = ("council", "committee", "meeting_date", "meeting_key", "meeting")
_ITEM_COLUMNS: Final = ("agenda_item", "item_title")
_MOVED_COLUMNS: Final = frozenset({*LINKED_COLUMNS, *_MEETING_COLUMNS, "council_from", "printed_council"})
_REVIEW_COLUMNS: Final = frozenset({"needs_review", "review_reasons"})  # to which linking adds its own warnings


@dataclass
class Moves:
    """The files whose council, meeting or agenda item has changed.

    Most have one meeting and had no item, so only some columns of their rows change. `apply` sets these, with the same
    result as building the rows from the JSON again. The other files are `rebuilt`.

    Attributes:
        rebuilt: Id of a file → its new row of `files`, if its records must be built again.
        relabelled: The same for the other files.
        meetings: Pack of such a file → its rows of `meetings`.
    """

    rebuilt: dict[str, Row] = field(default_factory=dict)
    relabelled: dict[str, Row] = field(default_factory=dict)
    meetings: dict[str, list[Row]] = field(default_factory=dict)

    def __contains__(self, file: str) -> bool:
        """Whether the file with an id is moved."""
        return file in self.rebuilt or file in self.relabelled

    def add(self, row: Row, columns: Row, pack: AgendaPack) -> None:
        """Move a file if the columns that it takes from other papers change its row of `files`."""
        context = context_of_file(pack, row | columns)
        new = row | columns | file_columns(pack, context, row["name"])
        changed = {name for name, value in new.items() if value != row[name]} - _REVIEW_COLUMNS
        if context.council and context.key and key_of_day(row["meeting"] or context.key) == context.key:
            changed.discard("meeting")  # the schedule has set it
        if not context.council and (pack.meeting or pack.minutes):
            changed.discard("meeting")  # `UnnamedKeys` sets it. A rebuilt file would lose the items of other meetings
        if not changed:
            return
        # Without a date each report keeps its own meeting, and the date of a RAG table depends on that of the meeting.
        is_uniform = context.date is not None and not (pack.meeting or pack.agenda or pack.minutes or pack.rag_tables)
        if is_uniform and changed <= _MOVED_COLUMNS and not any(row[name] for name in _ITEM_COLUMNS):
            self.relabelled[row["id"]] = new
            self.meetings[row["pack"]] = meeting_rows(pack, context)
        else:
            self.rebuilt[row["id"]] = new

    def apply(self, tables: Mapping[str, pa.Table]) -> dict[str, pa.Table]:
        """Return the tables of a chunk with its relabelled files moved."""
        files = [
            self.relabelled[file_id] for file_id in tables["files"]["id"].to_pylist() if file_id in self.relabelled
        ]
        if not files:
            return dict(tables)
        moved = {name: self.relabel(table) for name, table in tables.items() if name not in ("files", "meetings")}
        moved["files"] = _replaced(tables["files"], self._files, "id", _MOVED_COLUMNS)
        meetings = [to_arrow("meetings", [row for file in files for row in self.meetings[file["pack"]]])]
        if "meetings" in tables:
            meetings.insert(0, tables["meetings"].filter(~pc.field("pack").isin(self._files["pack"])))
        return moved | {"meetings": pa.concat_tables(meetings, promote_options="default")}

    def relabel(self, records: pa.Table) -> pa.Table:
        """Return a table of records with the meeting and item of the relabelled files. A printed item number stays."""
        moved = _replaced(records, self._files, "pack", {*_MEETING_COLUMNS, *_ITEM_COLUMNS})
        if "agenda_item" not in records.column_names:
            return moved
        return with_column(moved, "agenda_item", pc.coalesce(records["agenda_item"], moved["agenda_item"]))

    @cached_property
    def _files(self) -> pa.Table:
        files = to_arrow("files", list(self.relabelled.values()))
        return files.append_column("meeting_key", files["meeting"])


def _replaced(table: pa.Table, source: pa.Table, key: str, columns: Collection[str]) -> pa.Table:
    """Copy some columns, where a table has them, from the rows of `source` that have the same key."""
    found = pc.index_in(table[key], value_set=source[key].combine_chunks())
    is_found = pc.is_valid(found)
    for column in (name for name in table.column_names if name in columns):
        table = with_column(table, column, pc.if_else(is_found, source[column].take(found), table[column]))
    return table
