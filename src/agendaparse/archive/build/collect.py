"""Collecting the rows of one pack. A row takes from its record what bears a column's name; the rest is said apart."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Any, Final

from agendaparse import models
from agendaparse.archive.build.meeting_context import Setting
from agendaparse.archive.definitions.columns import CELLS, CLAUSES, Column
from agendaparse.archive.definitions.content_tables import RECORDS, TABLES
from agendaparse.archive.names import SHORT, person_key
from agendaparse.grammar.tables.money_columns import read_money

Row = dict[str, Any]

_PLACE: Final = ("id", "pack", "council", "committee", "meeting_date", "meeting_key", "page", "label", "bbox")
"""Columns that say where a row belongs, whatever its record has under these names."""

_TEXT_OWNERS: Final = frozenset({"agenda_items", "meetings", "minutes", "reports", "sections"})


@dataclass(frozen=True)
class Entry:
    """A row that was added, for what hangs on it: its words, the people it names, the records under it.

    Attributes:
        rows: Table → all rows of the pack.
        pack: Hash of the pack.
        table: The table it stands in.
        id: Its key: the beginning of the hash, and its place in the pack's JSON.
        setting: The meeting it belongs to.
        where: Its evidence.
        title: Title of the item, report or row, which is searched with its words.
        number: Number printed there.
        agenda_item: Number of the agenda item that it belongs to.
        item_title: Title of that item or, in minutes, of the minute.
        entries: The rows that text can belong to, by `id`; shared by all rows of the pack.
        table_blocks: The tables in the pack's full text, by their last row, each with the text above it.
    """

    rows: dict[str, list[Row]]
    pack: str
    table: str
    id: str
    setting: Setting
    where: Sequence[models.Where] = ()
    title: str | None = None
    number: str | None = None
    agenda_item: str | None = None
    item_title: str | None = None
    entries: dict[str, Entry] = field(default_factory=dict)
    table_blocks: Mapping[tuple[str, ...], tuple[models.SectionBlock, str]] = field(default_factory=dict)

    @classmethod
    def of_pack(cls, pack: models.AgendaPack, setting: Setting) -> Entry:
        """Begin with a pack that has no rows yet."""
        sha = pack.source.sha256
        return cls(
            {name: [] for name in RECORDS}, sha, "", sha[:SHORT], setting,
            agenda_item=setting.agenda_item, item_title=setting.item_title, table_blocks=_table_blocks(pack),
        )  # fmt: skip

    def under_item(self, number: str | None, title: str | None) -> Entry:
        """Return this row, with the item that the rows added under it belong to."""
        return replace(self, agenda_item=number, item_title=title)

    @property
    def record(self) -> str | None:
        """What other rows know it by; a meeting is the same row for all its papers."""
        return self.setting.meeting if self.table == "meetings" else self.id

    def add(
        self,
        table: str,
        step: str,
        record: object = None,
        /,
        *,
        where: Sequence[models.Where] = (),
        setting: Setting | None = None,
        **values: Any,
    ) -> Entry:
        """Add a row under this one.

        Args:
            table: Its table.
            step: Its place under this row in the pack's JSON.
            record: What it is made of.
            where: Its evidence, where that is not the record's; else that of this row.
            setting: The meeting it belongs to; that of this row when None.
            values: Columns that the record has under another name, or not at all.

        Returns:
            The row.
        """
        about, setting = TABLES[table], setting or self.setting
        where = where or getattr(record, "where", ()) or self.where
        title, number = (getattr(record, name, None) or getattr(self, name) for name in ("title", "number"))
        entry = Entry(
            self.rows, self.pack, table, f"{self.id}/{step}", setting, where, title, number,
            self.agenda_item, self.item_title, self.entries, self.table_blocks,
        )  # fmt: skip
        if table in _TEXT_OWNERS:
            self.entries[entry.id] = entry
        place = (where[0].page, where[0].label, where[0].bbox) if where else (None, None, None)
        parents = {
            column: setting.meeting if other == "meetings" else self.id
            for column, (other, _) in about.foreign_keys.items()
        }
        known = (entry.id, self.pack, setting.council, setting.committee, setting.date, setting.key, *place)
        self.rows[table].append(
            {**_printed(record, table), **parents, **values, **dict(zip(_PLACE, known, strict=True))}
        )
        return entry

    def say(
        self,
        kind: str,
        text: str | None,
        step: str = "",
        *,
        where: Sequence[models.Where] = (),
        title: str | None = None,
        number: str | None = None,
    ) -> None:
        """Add a piece of its text for full-text search; its title alone where there is no text."""
        title = title or self.title
        if text or title:
            self.add(
                "paragraphs", f"{step}/text".lstrip("/"), where=where, kind=kind, title=title,
                number=number or self.number, text=text or title, record_table=self.table, record=self.record,
                agenda_item=self.agenda_item, item_title=self.item_title,
            )  # fmt: skip

    def name(
        self,
        person: models.Person | models.Contact | models.Signatory | None,
        part: str,
        step: str = "",
        *,
        where: Sequence[models.Where] = (),
        party: str | None = None,
        position: str | None = None,
    ) -> None:
        """Add the mention of a person."""
        if person is not None and person.name:
            self.add(
                "people", f"{step}/{part}".lstrip("/"), where=person.where or where,
                name=person.name, person_key=person_key(person.name), office=getattr(person, "office", None),
                raw=getattr(person, "raw", None) or person.name, part=part,
                record_table=self.table, record=self.record, party=party, position=position,
            )  # fmt: skip

    def contacts(self, people: Iterable[models.Contact | models.Signatory], part: str, step: str) -> None:
        """Add the mentions of contacts or signatories."""
        for index, one in enumerate(people):
            self.name(one, part, f"{step}/{index}", position=one.role)

    def tables(self, tables: Iterable[models.Table]) -> None:
        """Add the cells of its tables. Their words are indexed with the full text, if the pack has that."""
        for index, table in enumerate(tables):
            step = f"tables/{index}"
            self.cells(table, step)
            if not self.table_blocks:
                self.say("table", table_text([table.columns, *table.rows]), step, where=table.where, title=table.title)

    def cells(self, table: models.Table, step: str) -> None:
        """Add the cells of a table that have text, with their numbers and amounts of money."""
        block, lead_in = self.table_blocks.get(table.rows[-1] if table.rows else (), (None, None))
        pages = block.row_pages if block is not None and len(block.row_pages) == len(table.rows) else ()
        money = read_money(table.columns, table.rows, (table.title, table.notes), (lead_in, self.title))
        for index, (row, cells) in enumerate(zip(table.rows, money, strict=True)):
            where = [place for place in table.where if pages and place.page == pages[index]] or table.where
            row_text = table_text([row])
            for column, (text, (amount, total, payment)) in enumerate(zip(row, cells, strict=True)):
                if not text:
                    continue
                self.add(
                    "table_cells", f"{step}/rows/{index}/{column}", where=where,
                    table_title=table.title or self.title, row=index, column=column,
                    header=(table.columns[column] or None) if column < len(table.columns) else None,
                    text=text, number=amount and amount.number, unit=amount and amount.unit,
                    pounds=amount and amount.pounds, is_total=total, is_payment=payment, row_text=row_text,
                    record_table=self.table, record=self.record,
                )  # fmt: skip


def table_text(rows: Iterable[Sequence[str]]) -> str:
    """One line per row, with " | " between the cells that have text."""
    return "\n".join(" | ".join(filter(None, row)) for row in rows if any(row))


def _table_blocks(pack: models.AgendaPack) -> dict[tuple[str, ...], tuple[models.SectionBlock, str]]:
    found = {}
    for section in pack.sections:
        for above, block in zip((None, *section.blocks), section.blocks, strict=False):
            if block.table is not None and block.table.rows:
                found[block.table.rows[-1]] = block, above.text.rpartition(". ")[2] if above else ""
    return found


@cache  # to ask a record for what it does not have takes longer than all else here
def _shared(kind: type, table: str) -> tuple[Column, ...]:
    """The columns that records of a kind have something for."""
    fields = getattr(kind, "model_fields", ())
    return tuple(column for column in TABLES[table].columns if column.name in fields or hasattr(kind, column.name))


def _printed(record: object, table: str) -> Row:
    """What a record says under the names of the columns."""
    values: Row = {}
    for column in _shared(type(record), table):  # type: ignore[arg-type]
        value = getattr(record, column.name)
        if column.type == CLAUSES and value is not None:
            value = [{"label": clause.label, "text": clause.text} for clause in value]
        elif column.type == CELLS and isinstance(value, Mapping):
            value = [{"column": name, "text": text} for name, text in value.items()]
        elif isinstance(value, dt.time):
            value = value.strftime("%H:%M")
        values[column.name] = value
    if isinstance(pages := getattr(record, "pages", None), models.PageRange):
        values |= {"first_printed_page": pages.first, "last_printed_page": pages.last}
    if person := getattr(record, "person", None):
        values |= {name: getattr(person, name) for name in ("name", "office", "post_nominals")}
        values["person_key"] = person_key(person.name)
    return {name: value for name, value in values.items() if name in TABLES[table].names}
