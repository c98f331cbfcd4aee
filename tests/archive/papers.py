"""Invented papers as Markdown, and an archive of them that is built without worker processes."""

from functools import cache

import agendaparse
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from tests.archive.small import ELMBURY, opened, store_at, store_pack


def minutes(*items, date="4 June 2030", council=ELMBURY, body="Cabinet", present="Ann Ash, Bo Elm and Cy Oak"):
    """Each item is a title and its text. They are numbered from 2."""
    numbered = enumerate([("Apologies", "None."), *items, ("Urgent Business", "None.")], 1)
    heading = f"# {council}\n\n# Minutes of the {body} held on {date}\n\nPresent: Councillors {present}\n\n"
    return heading + "".join(f"## {number}. {title}\n\n{text}\n\n" for number, (title, text) in numbered)


def report(title, text="", *, date="4 June 2030", to="Cabinet", above=""):
    return (
        f"{above}\n\n# {ELMBURY}\n\nReport to: {to}\n\nDate: {date}\n\nTitle: {title}\n\nReport of: Head of Works\n\n"
        f"## 1. Recommendation\n\nThat the {to} support the scheme.\n\n{text}\n"
    )


def saved_page(*items, date="Tuesday, 4th June, 2030"):
    """Each item is a title and the HTML below it."""
    rows = "".join(
        f'<tr><td class="mgItemNumberCell"><p class="mgAiTitleTxt">{number}.</p></td>'
        f'<td><p class="mgAiTitleTxt">{title}</p>{below}</td></tr>'
        for number, (title, below) in enumerate(items, 1)
    )
    return (
        f"<!DOCTYPE html><html><head><title>Agenda for Cabinet on {date}, 6.00 pm - {ELMBURY}</title></head><body>"
        f'<div id="modgov"><h2 class="mgSubTitleTxt">Cabinet - {date} 6.00 pm</h2>'
        f'<table class="mgItemTable" id="mgItemTable">{rows}</table></div></body></html>'
    )


@cache
def parsed(text, form=None):
    """Many cases share some of their papers, so each is parsed once."""
    return agendaparse.parse(text.encode(), form=form)


def archive_of(folder, papers, council=None):
    """Add some papers, given as path → text, to the archive in a folder or a `MemoryStore`."""
    store = store_at(folder)
    rows = [
        store_pack(store, parsed(text), f"/srv/{path}") | {"name": path.rpartition("/")[2], "council": council}
        for path, text in papers.items()
    ]
    write_chunk(store, new_chunk(), rows)
    update_links(store, council=council)
    return opened(folder)
