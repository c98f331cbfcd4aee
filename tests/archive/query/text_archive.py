"""Build an archive that has the full text of its papers."""

import agendaparse
from agendaparse import models as m
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.compression import compress
from agendaparse.archive.storage.folder import json_name, open_store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.matching.exempt import with_exempt_flags
from tests.archive.papers import parsed


def archive_of(folder, papers, council=None):
    """An archive of papers (Markdown or packs) by the path that they were found at."""
    store = open_store(folder / "archive", create=True)
    rows = []
    for source, paper in papers.items():
        pack = paper if isinstance(paper, m.AgendaPack) else parsed(paper, "markdown")
        name, sha = source.rpartition("/")[2], pack.source.sha256
        pack = pack.model_copy(update={"source": pack.source.model_copy(update={"name": name})})
        pack = with_exempt_flags(pack)  # as if it had been parsed under that name
        store.write(json_name(sha, "0"), compress(pack.to_json()))
        rows.append({"id": sha, "pack": sha, "name": name, "source": source, "status": "parsed",
                     "json": json_name(sha, "0"), "council": council})  # fmt: skip
    write_chunk(store, "c1", rows)
    update_links(store)
    linked = load_catalogue(store).chunks
    update_links(store)
    assert load_catalogue(store).chunks == linked
    return agendaparse.open_archive(store.url)
