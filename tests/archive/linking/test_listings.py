"""A file joins the meeting whose saved page links to it, unless it shows that it is another file of that name."""

import pytest

from agendaparse import AgendaPack
from tests.archive.query.text_archive import archive_of
from tests.archive.small import ASHWICK, ELMBURY

SITE = "https://elmbury.example"
JUNE = {"council": ELMBURY, "committee": "Cabinet", "date": "2030-06-04"}
MAY = JUNE | {"date": "2030-05-07"}


def is_linked(folder, name, path, records, namesake=None):
    """Whether a file with some records joins the only item of a page, which links to a name."""
    link = {"title": name, "url": f"{SITE}/documents/{name}.pdf"}
    agenda = [{"number": "1", "title": "Updates", "documents": [link]}]
    papers = {"/site/june/page.html": {"meeting": JUNE, "agenda": agenda}, path: records}
    papers |= {namesake: {}} if namesake else {}
    packs = {at: AgendaPack(source={"sha256": str(n) * 64}, **own) for n, (at, own) in enumerate(papers.items())}
    tables = archive_of(folder, packs).tables
    (file,) = tables.files.where(source=path).rows("item_id")
    (item,) = tables["items"].where(title="Updates").rows("id")
    return file["item_id"] == item["id"]


def minutes(heading):
    return {"minutes": [heading | {"items": [{"number": "1", "title": "Lido"}]}]}


def report(heading):
    return {"reports": [heading | {"title": "Lido"}]}


@pytest.mark.parametrize(
    ("records", "expected"),
    [(minutes(MAY | {"council": ASHWICK}), True), (minutes(MAY) | report(MAY), True), (report(MAY), False)],
    ids=["minutes of another council", "minutes with their report", "a report to another meeting"],
)
def test_only_minutes_may_name_another_meeting_than_the_one_that_links_to_them(tmp_path, records, expected):
    assert is_linked(tmp_path, "Paper", f"{SITE}/documents/Paper.pdf", records) is expected


@pytest.mark.parametrize(
    ("name", "folder", "records", "namesake", "expected"),
    [
        ("Ferry tolls", "/files", {}, None, True),
        ("Ferry tolls", "/files", {}, "/other", False),
        ("Ferry tolls", "/files", {}, "/site/june", False),
        ("Ferry tolls", "/files/2030-06-04", {}, "/other", True),
        ("Map", "/files", {}, None, False),
        ("Map", "/site/june/files/maps", {}, None, True),
        ("Minutes", "/files", minutes(MAY), None, True),
        ("Minutes", "/files", minutes(MAY | {"date": "2030-07-02"}), None, False),
        ("Ferry tolls", "/files", minutes(MAY | {"council": ASHWICK}), None, False),
    ],
    ids=[
        "a distinctive name",
        "two of that name",
        "another beside the page",
        "the meeting's date",
        "a usual name",
        "below the page",
        "earlier minutes",
        "later minutes",
        "another council",
    ],
)
def test_a_name_alone_links_only_a_file_that_fits(tmp_path, name, folder, records, namesake, expected):
    assert is_linked(tmp_path, name, f"{folder}/{name}.pdf", records, namesake and f"{namesake}/{name}.pdf") is expected
