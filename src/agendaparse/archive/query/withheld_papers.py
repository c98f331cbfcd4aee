"""Which papers of a stored file a model is not sent, for a reason in another file of the archive."""

import pyarrow.compute as pc

from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.rows import Row
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import stored_columns
from agendaparse.matching.exempt.withholding import FilePage, may_be_closed, pages_of


def withheld_pages(catalogue: Catalogue, pack: str) -> frozenset[FilePage]:
    """The pages of a file's exempt papers, and of those that may be of an item that an agenda or the minutes close."""
    exempt = exempt_rows(catalogue)
    sections = stored_columns(catalogue, "sections", "id", "pack", "kind", "meeting", "item_id")
    own = sections.filter(pc.field("pack") == pack).to_pylist()
    closed = {meeting: _closed_items(catalogue, meeting) for meeting in {row["meeting"] for row in own} if meeting}
    withheld = [
        int(row["id"].rpartition("/")[2])
        for row in own
        if exempt.has(row["id"]) or _may_be_private(row, closed.get(row["meeting"], set()))
    ]
    return pages_of(exempt.load_pack(pack), withheld) if withheld else frozenset()


def _may_be_private(section: Row, closed: set[str | None]) -> bool:
    item = section["item_id"]
    return bool(closed) and may_be_closed(section["kind"], is_linked=item is not None, is_closed=item in closed)


def _closed_items(catalogue: Catalogue, meeting: str) -> set[str | None]:
    """The items of a meeting that its agenda closes, or whose minutes are private even in part."""
    exempt = exempt_rows(catalogue)
    agenda, minutes = (
        stored_columns(catalogue, table, "id", "meeting", "item_id", "exempt").filter(pc.field("meeting") == meeting)
        for table in ("agenda_items", "minutes")
    )
    closed = {row["item_id"] for row in agenda.to_pylist() if row["exempt"]}
    return closed | {row["item_id"] for row in minutes.to_pylist() if exempt.has_part_of(row["id"])}
