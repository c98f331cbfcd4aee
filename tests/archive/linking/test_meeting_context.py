"""Separately published papers get their meeting, and each council and committee has one name."""

import datetime as dt
import hashlib
from pathlib import Path

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.compression import compress
from agendaparse.archive.storage.folder import Store, json_name, open_store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.matching.names import canonical_name, committee_name
from agendaparse.tabular.meeting_context import context_of_pack
from tests.archive import small

DAY = dt.date(2030, 6, 4)


def report(text: str = "", *, committee: str = "Cabinet", email: str | None = None) -> m.AgendaPack:
    """A report published without an agenda."""
    part = m.Part(paragraphs=(m.ReportParagraph(text=text),))
    officers = (m.Contact(name="Ann Clark", email=email),) if email else ()
    one = m.Report(title="Mill Lane", committee=committee, date=DAY, content=(part,), contact_officers=officers)
    return small.pack("report.pdf", committee, DAY).model_copy(
        update={"meeting": None, "agenda": (), "sections": (), "reports": (one,)}
    )


@pytest.mark.parametrize(
    ("text", "email", "given", "source", "known"),
    [
        ("As Elmbury District Council owns it.", "ann@elmbury.example", None, "/srv/a.pdf", (small.ELMBURY, "text")),
        ("As Elmbury District Council owns it.", "ann@elmburyshire.example", None, "/srv/a.pdf", (None, None)),
        ("As Elmbury District Council owns it.", None, None, "/srv/a.pdf", (None, None)),
        ("As Elmbury District Council owns it.", None, "The Ashwick Borough Council", "", (small.ASHWICK, "user")),
        ("", None, None, "/srv/ashwick-borough-council/2030/a.pdf", (small.ASHWICK, "folder")),
        ("", None, None, "/srv/council/packs/a.pdf", (None, None)),
    ],
)
def test_the_council_of_a_paper(
    text: str, email: str | None, given: str | None, source: str, known: tuple[str | None, str | None]
) -> None:
    context = context_of_pack(report(text, email=email), given, source)
    assert (context.council, context.council_from) == known


def test_a_body_has_one_name() -> None:
    assert canonical_name("The Parks & Places  Committee") == canonical_name("Parks and Places Committee")
    assert {
        committee_name(name, small.ELMBURY)
        for name in ("Full Council", "District Council", "The Council", "Cyngor Llawn")
    } == {small.ELMBURY}
    assert committee_name("Cabinet", small.ELMBURY) == "Cabinet"


@pytest.mark.parametrize(
    ("printed", "name"),
    [
        ("THE PARKS & PLACES COMMITTEE", "Parks and Places Committee"),
        ("Joint PLANNING Committee", "Joint Planning Committee"),
        ("LONDON BOROUGH OF ELMBURY", "Elmbury Council"),
        ("The Corporation of the Township of Elmbury", "Township of Elmbury"),
        ("Elmbury-Cum-Ash Parish Council", "Elmbury-cum-Ash Parish Council"),
        ("CYNGOR CYMUNED ELMBURY AC ASH", "Elmbury and Ash Community Council"),
        ("Elm Valley Mayoral Combined Authority", "Elm Valley Combined Authority"),
    ],
)
def test_canonical_name_ignores_printed_variants(printed: str, name: str) -> None:
    assert canonical_name(printed) == canonical_name(name) == name


def write_papers(store: Store, chunk: str, papers: dict[str, m.AgendaPack]) -> None:
    """Write papers at the given paths, as `batch --council` would."""
    rows = []
    for source, one in papers.items():
        sha = hashlib.sha256(source.encode()).hexdigest()
        one = one.model_copy(update={"source": one.source.model_copy(update={"sha256": sha})})
        store.write(json_name(sha, "0"), compress(one.to_json()))
        rows.append({"id": sha, "pack": sha, "name": source.rpartition("/")[2], "source": source, "status": "parsed",
                     "json": json_name(sha, "0"), "council": small.ELMBURY})  # fmt: skip
    write_chunk(store, chunk, rows)


def test_a_paper_published_alone_gets_the_meeting_that_lists_it(tmp_path: Path) -> None:
    store = open_store(tmp_path / "archive", create=True)
    agenda = small.pack("agenda.pdf", "Roads and Paths Committee", DAY)
    agenda = agenda.model_copy(update={"agenda": (m.AgendaItem(number="4", title="Mill Lane"),)})
    nameless = report().model_copy(update={"reports": ()})
    papers = {
        "/srv/a.pdf": report(committee="Roads Committee"),
        "/srv/b.pdf": report(committee="Schools Committee"),  # a title alone proves nothing
        "/srv/2030-06-04/c.pdf": nameless,
        "/srv/d.pdf": nameless,
    }
    write_papers(store, "c1", papers)
    write_papers(store, "c2", {"/srv/agenda.pdf": agenda})
    update_links(store)
    with agendaparse.open_archive(store.url) as opened:
        known = opened.sql("select name, committee, meeting_date, meeting_from from files order by name").fetchall()
        assert {name: rest for name, *rest in known} == {
            "a.pdf": ["Roads and Paths Committee", DAY, "pack"],
            "agenda.pdf": ["Roads and Paths Committee", DAY, "front"],
            "b.pdf": ["Schools Committee", DAY, "text"],
            "c.pdf": ["Roads and Paths Committee", DAY, "folder"],
            "d.pdf": [None, None, None],
        }
        (papers_of,) = opened.sql("select len(papers) from meetings where committee like 'Roads%'").fetchall()
        assert papers_of == (3,)
        meeting = opened.meeting("Elmbury", "Roads", DAY)
        assert meeting is not None
        assert [document.kind for document in meeting.documents] == ["agenda", "report", "report"]
    before = load_catalogue(store).chunks
    update_links(store)
    assert load_catalogue(store).chunks == before


def test_a_report_published_alone_is_found_by_its_meeting(tmp_path: Path) -> None:
    store = open_store(tmp_path / "archive", create=True)
    write_papers(
        store, "c1", {"/srv/report.pdf": report("The wall along Mill Lane is cracked.", committee="Full Council")}
    )
    small.add(store, "c2", [small.pack("agenda.pdf", "Cabinet", DAY)])
    update_links(store)
    with agendaparse.open_archive(store.url) as opened:
        meeting = opened.meeting("Elmbury", "Full Council", DAY)
        assert meeting is not None
        assert [document.kind for document in meeting.documents] == ["report"]
        assert len(meeting.tables.reports) == 1
        assert opened.search("cracked", council="Elmbury", since=DAY)[0].committee == small.ELMBURY
        assert opened.sql("select council_from from files where name = 'report.pdf'").fetchall() == [("user",)]


def test_a_tie_between_the_addresses_of_officers_is_settled_alike_in_every_process() -> None:
    places = ["Thorn", "Quay", "Ambry", "Marl", "Wren", "Fen", "Holt", "Dray"]
    pack = report(" ".join(f"It was sent to {place} Council." for place in places))
    officers = tuple(m.Contact(name="Ann Clark", email=f"clerk@{place.lower()}.gov.uk") for place in places)
    with_officers = pack.reports[0].model_copy(update={"contact_officers": officers})
    assert context_of_pack(pack.model_copy(update={"reports": (with_officers,)})).council == "Ambry Council"
