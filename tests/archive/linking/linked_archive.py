"""Build a linked archive from a few records."""

from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from tests.archive import small
from tests.archive.papers import parsed as parsed_once


def parsed(text, form="markdown"):
    return parsed_once(text, form)


def add(store, papers):
    rows = []
    for source, text in papers.items():
        pack = parsed(text, "html" if source.endswith(".html") else "markdown")
        pack = pack.model_copy(update={"source": pack.source.model_copy(update={"name": source.rpartition("/")[2]})})
        rows.append(small.store_pack(store, pack, source))
    write_chunk(store, new_chunk(), rows)
    return store


def linked(folder, papers, **options):
    update_links(add(small.store_at(folder), papers), **options)
    return small.opened(folder)
