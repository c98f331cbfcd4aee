"""Put a result into an archive without parsing a file."""

from agendaparse import models as m
from agendaparse.archive.storage.compression import compress
from agendaparse.archive.storage.folder import Store, json_name
from agendaparse.archive.storage.memory import MemoryStore
from agendaparse.tabular.rows import Row

ELMBURY = "Elmbury District Council"


def store_pack(store: Store, result: m.AgendaPack, source: str) -> Row:
    """Store a pack, as JSON unless the archive is in memory, and return its row for `files`."""
    sha = result.source.sha256
    if isinstance(store, MemoryStore):
        store.packs[json_name(sha, "0")] = result
    else:
        store.write(json_name(sha, "0"), compress(result.to_json()))
    return {
        "id": sha[:12],
        "pack": sha,
        "name": result.source.name,
        "source": source,
        "status": "parsed",
        "json": json_name(sha, "0"),
        "version": "0",
    }
