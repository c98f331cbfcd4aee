"""The view `figures`. It is read from the stored results, one at a time."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import TYPE_CHECKING, Final

import pyarrow as pa

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.rows import Row
from agendaparse.figures.blocks import figures_by_block
from agendaparse.figures.printed import BlockFigures, PrintedFigure
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.models import AgendaPack
from agendaparse.tabular.definitions.schema import is_copy
from agendaparse.tabular.record_rows import place_columns

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import Tables

_OWNER_TABLES: Final = ("meetings", "agenda_items", "minutes", "reports", "sections")
_OWNER_COLUMNS: Final = ("id", "pack", "council", "committee", "meeting_date", "meeting_key", "item_id")


def figures(tables: Tables) -> Iterator[Row]:
    """Yield each sum of each paper, without those in copies and in editions that were saved over."""
    hidden = tables.withdrawn | {row["pack"] for row in tables["copies"].where(whole_file=True).rows("pack")}
    packs = [pack for pack in tables.json_names if pack not in hidden]
    papers = StoredPapers(tables, packs)
    for sha256 in packs:
        for number, block in enumerate(figures_by_block(papers.load(sha256))):
            owner = papers.owner(sha256, block)
            for index, printed in enumerate(() if papers.is_copy(owner) else block.figures):
                yield owner | _figure_row(block, printed) | {"id": f"{owner['id']}/figures/{number}/{index}"}


def _figure_row(block: BlockFigures, printed: PrintedFigure) -> Row:
    """The columns that a sum has of its own."""
    place = place_columns(printed.where)
    return place | {
        "pounds": printed.amount, "text": printed.text, "label": printed.label, "year": printed.year,
        "clause": printed.clause, "row_group": printed.group,
        "title": block.title, "exempt": block.exempt, "from_picture": block.from_picture, "page_label": place["label"],
    }  # fmt: skip


class StoredPapers:
    """Some packs of an archive, with the meeting and the item that the archive gives each part of their text."""

    def __init__(self, tables: Tables, packs: Collection[str]) -> None:
        """Read the rows that their text belongs to."""
        self._tables = tables
        self._copies = set(tables["copies"].to_arrow("id")["id"].to_pylist())
        self._owners = _all_owners(tables).filter(is_in("pack", packs))
        self._indexes = {row_id: index for index, row_id in enumerate(self._owners["id"].to_pylist())}

    def load(self, sha256: str) -> AgendaPack:
        """Load a pack, with the flags that it has from other files."""
        return exempt_rows(self._tables.catalogue).load(self._tables.json_names[sha256])

    def load_alone(self, sha256: str) -> AgendaPack:
        """Load a pack as it is stored."""
        return self._tables.catalogue.store.read_pack(self._tables.json_names[sha256])

    def owner(self, sha256: str, block: BlockFigures) -> Row:
        """Return the row of the minute, report, agenda item or section that a block is in."""
        prefix = sha256[:ID_HASH_CHARS]
        section = f"{prefix}/sections/{block.passage.section_index}"
        index = self._indexes.get(f"{prefix}/{block.passage.record}", self._indexes.get(section))
        if index is None:
            return dict.fromkeys(_OWNER_COLUMNS) | {"id": section, "pack": sha256}
        owner: Row = self._owners.slice(index, 1).to_pylist()[0]
        return owner

    def is_copy(self, owner: Row) -> bool:
        """Return whether the archive prefers another copy of such a row."""
        return is_copy(owner["id"], self._copies)


def _all_owners(tables: Tables) -> pa.Table:
    """The rows that text can belong to. They are read once for each snapshot of an archive."""
    if (key := ("owners of text",)) not in tables.catalogue.lookup_tables:
        readers = (tables.whole[f"all_{name}"] for name in _OWNER_TABLES)
        parts = [reader.to_arrow(*(name for name in _OWNER_COLUMNS if name in reader.columns)) for reader in readers]
        tables.catalogue.lookup_tables[key] = pa.concat_tables(parts, promote_options="permissive")
    return tables.catalogue.lookup_tables[key]
