"""The text of a whole archive as chunks for search and retrieval."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from agendaparse.archive.build.meeting_context import Setting, setting_of_file
from agendaparse.archive.definitions.content_tables import RECORD
from agendaparse.archive.names import SHORT
from agendaparse.archive.query.tables import Tables
from agendaparse.archive.storage.migrations import read_pack
from agendaparse.models import TextChunk
from agendaparse.text.chunks import chunks_of
from agendaparse.text.passages import Passage, passages_of


def archive_chunks(tables: Tables, max_chars: int) -> Iterator[TextChunk]:
    """Yield the chunks of every pack; see `Archive.chunks`."""
    copies = set(tables["copies"].to_arrow("id")["id"].to_pylist())
    files = {row["pack"]: row for row in tables["files"].rows() if row["json"]}
    for sha256, row in files.items():
        pack = read_pack(tables.catalogue.store, row["json"])
        setting = setting_of_file(pack, row)
        passages = (one for one in passages_of(pack) if _record_id(sha256, one) not in copies)
        yield from chunks_of(pack, max_chars, (_filed(passage, setting) for passage in passages))


def _record_id(sha256: str, passage: Passage) -> str | None:
    """The id under which `copies` would list the record that a passage belongs to."""
    return re.sub(RECORD, r"\1", f"{sha256[:SHORT]}/{passage.record}") if passage.record else None


def _filed(passage: Passage, setting: Setting) -> Passage:
    """The passage with the archive's names for its meeting, and with the item that its file was matched to."""
    if setting.date is None or (passage.record or "").startswith("minutes/"):
        setting = setting.of(passage.council, passage.committee, passage.date)
    return replace(
        passage, council=setting.council, committee=setting.committee, date=setting.date,
        item_number=passage.item_number or setting.agenda_item, item_title=passage.item_title or setting.item_title,
    )  # fmt: skip
