"""Add files to an archive at different times, and read its rows."""

import datetime as dt
from itertools import count

from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from tests.archive import small
from tests.archive.linking.linked_archive import parsed

SECONDS = count()


def add(folder, papers):
    store, rows = small.store_at(folder), []
    for source, text in papers.items():
        pack = parsed(text) if isinstance(text, str) else text
        pack = pack.model_copy(update={"source": pack.source.model_copy(update={"name": source.rpartition("/")[2]})})
        recorded = dt.datetime.fromtimestamp(next(SECONDS), dt.UTC)
        form = "pdf" if source.endswith(".pdf") else "markdown"
        version = "0+corrected-0" if pack.corrections else "0"
        rows.append(small.store_pack(store, pack, source) | {"recorded": recorded, "form": form, "version": version})
    write_chunk(store, new_chunk(), rows)
    update_links(store)


def rows_of(folder, sql):
    with small.opened(folder) as archive:
        return [row if len(row) > 1 else row[0] for row in archive.sql(f"{sql} order by all").fetchall()]
