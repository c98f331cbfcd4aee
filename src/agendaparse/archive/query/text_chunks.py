"""The text of a whole archive as chunks for search and retrieval."""

from collections.abc import Iterator
from dataclasses import replace

from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.tables import Tables
from agendaparse.exporters.full_text.chunks import chunks_of
from agendaparse.exporters.full_text.passages import Passage, passages_of
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.models import TextChunk
from agendaparse.tabular.definitions.schema import is_copy
from agendaparse.tabular.meeting_context import MeetingContext, context_of_file


def archive_chunks(tables: Tables, max_chars: float) -> Iterator[TextChunk]:
    """Yield the chunks of every pack; see `Archive.chunks`."""
    copies = set(tables["copies"].to_arrow("id")["id"].to_pylist())
    hidden = tables.withdrawn | {row["pack"] for row in tables["copies"].where(whole_file=True).rows("pack")}
    files = {row["pack"]: row for row in tables["files"].rows() if row["json"] and row["pack"] not in hidden}
    for sha256, row in files.items():
        pack = exempt_rows(tables.catalogue).load(row["json"])
        context = context_of_file(pack, row)
        passages = (
            passage
            for passage in passages_of(pack)
            if not is_copy(f"{sha256[:ID_HASH_CHARS]}/{passage.record}", copies)
        )
        yield from chunks_of(pack, max_chars, (_with_context(passage, context) for passage in passages))


def _with_context(passage: Passage, context: MeetingContext) -> Passage:
    """The passage with the archive's names for its meeting, and with the item that its file was matched to."""
    if context.date is None or (passage.record or "").startswith("minutes/"):
        context = context.for_meeting(passage.council, passage.committee, passage.date)
    return replace(
        passage, council=context.council, committee=context.committee, date=context.date,
        item_number=passage.item_number or context.agenda_item, item_title=passage.item_title or context.item_title,
    )  # fmt: skip
