"""Collect the rows of one pack, each with its keys and its place among the others."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Final

from agendaparse import models
from agendaparse.exporters.full_text.passages import evidence_of_rows
from agendaparse.grammar.names.keys import person_key
from agendaparse.grammar.tables.cell_labels import caption_of, label_rows
from agendaparse.grammar.tables.money_columns import heading_subject, read_money
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.models.common import line_span
from agendaparse.models.context.walk import NamedPerson, Stop, people_in
from agendaparse.tabular.definitions.schema import RECORD_TABLES, TABLES
from agendaparse.tabular.meeting_context import MeetingContext
from agendaparse.tabular.printed_text import PrintedText
from agendaparse.tabular.record_rows import Row as Row
from agendaparse.tabular.record_rows import row_of

_TEXT_OWNERS: Final = frozenset({"agenda_items", "meetings", "minutes", "reports", "sections"})


@dataclass(frozen=True)
class RowNode:
    """A row that has been added, to which child rows, text and mentions of people can be attached.

    Attributes:
        rows: Table → all rows of the pack.
        pack: Hash of the pack.
        table: Its table.
        id: Its key: the prefix of the hash, and its path in the pack's JSON.
        context: The meeting it belongs to.
        where: Its evidence.
        title: Title of the item, report or row, which is indexed with its text.
        number: Printed number of that item or row.
        agenda_item: Number of the agenda item that it belongs to.
        item_title: Title of that item or, in minutes, of the minute.
        text_owners: The rows that text can belong to, by `id`; shared by all rows of the pack.
        table_blocks: The tables in the pack's full text, by their last row, each with the text above it.
        printed: The full text, in which the rows of `paragraphs` are located.
    """

    rows: dict[str, list[Row]]
    pack: str
    table: str
    id: str
    context: MeetingContext
    where: Sequence[models.Where] = ()
    title: str | None = None
    number: str | None = None
    agenda_item: str | None = None
    item_title: str | None = None
    text_owners: dict[str, RowNode] = field(default_factory=dict)
    table_blocks: Mapping[tuple[str, ...], tuple[models.SectionBlock, str]] = field(default_factory=dict)
    printed: PrintedText = field(default_factory=PrintedText)

    @classmethod
    def of_pack(cls, pack: models.AgendaPack, context: MeetingContext, tables: Iterable[str]) -> RowNode:
        """Return the root node for a pack, which has no rows yet. Only the rows of `tables` will be built."""
        sha = pack.source.sha256
        return cls(
            {name: [] for name in tables}, sha, "", sha[:ID_HASH_CHARS], context,
            agenda_item=context.agenda_item, item_title=context.item_title, table_blocks=_table_blocks(pack),
            printed=PrintedText(pack.sections),
        )  # fmt: skip

    def under_item(self, number: str | None, title: str | None) -> RowNode:
        """Return this row, with the item that the rows added under it belong to."""
        return replace(self, agenda_item=number, item_title=title)

    @property
    def record(self) -> str | None:
        """The id that other rows refer to. All documents of a meeting share the meeting's id."""
        return self.context.meeting if self.table == "meetings" else self.id

    def add(
        self,
        table: str,
        path: str,
        record: object = None,
        /,
        *,
        where: Sequence[models.Where] = (),
        context: MeetingContext | None = None,
        **values: Any,
    ) -> RowNode:
        """Add a child row.

        Args:
            table: Its table.
            path: Its path in the pack's JSON, relative to this row.
            record: The model that supplies its columns.
            where: Its evidence. The default is the record's, or else this row's.
            context: Its meeting. The default is this row's.
            values: Columns that the record lacks or has under another name.

        Returns:
            The node for the new row.
        """
        definition = TABLES[table]
        context = context or self.context
        where = where or getattr(record, "where", ()) or self.where
        title, number = (getattr(record, name, None) or getattr(self, name) for name in ("title", "number"))
        node = RowNode(
            self.rows, self.pack, table, f"{self.id}/{path}", context, where, title, number,
            self.agenda_item, self.item_title, self.text_owners, self.table_blocks, self.printed,
        )  # fmt: skip
        if table in _TEXT_OWNERS:
            self.text_owners[node.id] = node
        if table not in self.rows:
            return node
        parents = {
            column: context.meeting if other == "meetings" else self.id
            for column, (other, _) in definition.foreign_keys.items()
            if other in RECORD_TABLES  # items and persons are known only when the archive is linked
        }
        keys = {"id": node.id, "pack": self.pack}
        self.rows[table].append({**row_of(table, record, context, where), **parents, **values, **keys})
        return node

    def add_text(
        self,
        kind: str,
        text: str | None,
        path: str = "",
        *,
        where: Sequence[models.Where] = (),
        title: str | None = None,
        number: str | None = None,
        row_lines: list[Row] | None = None,
        from_picture: bool = False,
    ) -> None:
        """Add a row to `paragraphs` for full-text search. Without text, the title is used."""
        title = title or self.title
        if text or title:
            self.add(
                "paragraphs", f"{path}/text".lstrip("/"), where=where, kind=kind, title=title,
                number=number or self.number, text=text or title, record_table=self.table, record=self.record,
                agenda_item=self.agenda_item, item_title=self.item_title,
                locations=self.printed.locate(text or title or "", title, where or self.where), row_lines=row_lines,
                from_picture=from_picture,
            )  # fmt: skip

    def add_record(self, stop: Stop, /, **values: Any) -> RowNode:
        """Add the row of a record that the walk has reached, and its people. `values` are as for `add`."""
        path = f"{self.pack[:ID_HASH_CHARS]}/{stop.path}".removeprefix(f"{self.id}/")
        node = self.add(stop.table, path, stop.record, **values)
        for named in people_in(stop):
            node._add_person(named)
        return node

    def _add_person(self, named: NamedPerson) -> None:
        """Add a mention to `people`."""
        person = named.person
        self.add(
            "people",
            f"{named.path}/{named.part}".lstrip("/"),
            where=person.where or named.where,
            name=person.name,
            name_raw=person.name,
            person_key=person_key(person.name or ""),
            part=named.part,
            office=getattr(person, "office", None),
            raw=getattr(person, "raw", None) or person.name,
            record_table=self.table,
            record=self.record,
            party=named.party,
            position=named.position,
        )

    def add_tables(self, tables: Iterable[models.Table]) -> None:
        """Add the cells of its tables. Their words are indexed with the full text, if the pack has that."""
        for index, table in enumerate(tables):
            path = f"tables/{index}"
            self.add_cells(table, path)
            if not self.table_blocks:
                text = table_text([table.columns, *table.rows])
                self.add_text(
                    "table", text, path, where=table.where, title=table.title, from_picture=table.from_picture
                )

    def add_cells(self, table: models.Table, path: str) -> None:
        """Add the cells of a table that have text or a colour, with their numbers and amounts of money."""
        if "table_cells" not in self.rows:
            return
        block, lead_in = self.table_blocks.get(table.rows[-1] if table.rows else (), (None, None))
        row_evidence = _evidence_by_row(table, block) or _pages_by_row(table, block, self.printed)
        headers = dict(enumerate(table.columns))
        money = list(read_money(table.columns, table.rows, (table.title, table.notes), (lead_in, self.title)))
        names = label_rows(table.columns, table.rows, caption_of(table.title, lead_in))
        title = table.title or self.title
        lists_payments = any(cell.payment for cells in money for cell in cells)
        for index, (row, cells) in enumerate(zip(table.rows, money, strict=True)):
            if lists_payments and heading_subject(row):  # "Payments out" below "Payments in"
                title = row[0]
            row_text = table_text([row])
            colours = dict(enumerate(table.colours[index])) if index < len(table.colours) else {}
            for column, (text, (amount, total, payment, _)) in enumerate(zip(row, cells, strict=True)):
                if not text and not colours.get(column):
                    continue
                self.add(
                    "table_cells", f"{path}/rows/{index}/{column}", where=row_evidence[index],
                    table_title=title, row=index, column=column, header=headers.get(column) or None,
                    text=text, number=amount and amount.number, unit=amount and amount.unit,
                    pounds=amount and amount.pounds, is_total=total, is_payment=payment, row_text=row_text,
                    record_table=self.table, record=self.record, colour=colours.get(column),
                    from_picture=table.from_picture,
                    figure_label=amount and names[index].label(column), year=amount and names[index].years[column],
                )  # fmt: skip


def table_text(rows: Iterable[Sequence[str]]) -> str:
    """One line per row, with " | " between the cells that have text."""
    return "\n".join(" | ".join(filter(None, row)) for row in rows if any(row))


def _pages_by_row(
    table: models.Table, block: models.SectionBlock | None, printed: PrintedText
) -> list[Sequence[models.Where]]:
    """For each row, the part of its table that is on its page; the whole table if that page is unknown."""
    if block is None or len(block.row_pages) != len(table.rows):
        return printed.locate_rows(table.rows, table.where)
    return [[where for where in table.where if where.page == page] or table.where for page in block.row_pages]


def _evidence_by_row(table: models.Table, block: models.SectionBlock | None) -> list[Sequence[models.Where]]:
    """The lines of each row of a table in a text file, if a block of the full text is that same table."""
    lines = line_span(table.where)
    if block is None or lines is None or len(block.row_lines) != len(table.rows):
        return []
    if not all(lines[0] <= first and last <= lines[1] for first, last in block.row_lines):
        return []
    return [evidence_of_rows(block, index, index + 1) for index in range(len(table.rows))]


def _table_blocks(pack: models.AgendaPack) -> dict[tuple[str, ...], tuple[models.SectionBlock, str]]:
    found = {}
    for section in pack.sections:
        for above, block in zip((None, *section.blocks), section.blocks, strict=False):
            if block.table is not None and block.table.rows:
                found[block.table.rows[-1]] = block, above.text.rpartition(". ")[2] if above else ""
    return found
