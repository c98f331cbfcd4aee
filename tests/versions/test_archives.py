"""The archive of every release opens with all that it stored."""

import json

import pandas as pd
import pyarrow.compute as pc
import pytest

import agendaparse
from agendaparse.archive.councillors.listing import CouncillorList
from agendaparse.archive.councillors.reading import read_councillors
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from tests.archive import small
from tests.versions.archives import STORED, contents
from tests.versions.saved_work import unpack
from tools.releases import RELEASES

pytestmark = [pytest.mark.extended, pytest.mark.filterwarnings("ignore:Results that an earlier version")]

# These are worked out from the stored rows, so a better rule may change their length.
INFERRED = ("decisions", "interests", "items", "persons", "links", "copies")
# Columns of those tables whose values now have another name. The changelog gives the step.
RENAMED = {("decisions", "resolution_kind"): "kind", ("interests", "printed_name"): "name_raw"}


def stored_by(release, folder):
    """Return a copy of a release's archive, and what the release itself read from it."""
    unpack(STORED / f"{release}.tar.xz", folder)
    return folder / "archive", json.loads((folder / "contents.json").read_text("utf8"))


@pytest.mark.sample(every=4)
@pytest.mark.parametrize("release", RELEASES[::-1])
def test_a_released_archive_keeps_its_rows_and_columns(release, tmp_path):
    folder, before = stored_by(release, tmp_path)
    with agendaparse.open_archive(folder) as archive:
        now = contents(archive)
        assert {pack.source.name for pack in archive.packs()} == {"pack.pdf", "minutes.pdf", "paper.txt"}
    assert now["answers"] == before["answers"]
    for table, columns in before["columns"].items():
        assert set(now["columns"][table]) >= {RENAMED.get((table, name), name) for name in columns}, table
        if table not in INFERRED:
            assert now["rows"][table] >= before["rows"][table], table


@pytest.mark.sample(every=6)
@pytest.mark.filterwarnings("error:(?!Results that an earlier version):agendaparse.AgendaParseWarning")
@pytest.mark.parametrize("release", RELEASES)
def test_a_released_archive_has_every_view(release, tmp_path):
    folder, _ = stored_by(release, tmp_path)
    columns = ("council", "committee", "meeting_date", "title")
    with agendaparse.open_archive(folder) as archive:
        minute = archive.tables.minutes.filter(pc.field("meeting_key").is_valid()).rows(*columns)[-1]
        meeting = archive.meeting(minute["council"], minute["committee"], minute["meeting_date"])
        voter = archive.tables.people.where(part="aye").rows("name")[0]["name"]
        assert "Try next" in archive._repr_html_()
        assert minute["title"] in meeting._repr_html_()
        assert "Named votes" in archive.person(voter)[0]._repr_html_()
        for item in archive.tables["items"].where(decided=True).rows("id")[:5]:
            assert "decision" in archive.timeline(item["id"])._repr_html_()


@pytest.mark.sample(every=6)
@pytest.mark.parametrize("release", RELEASES)
def test_a_released_archive_takes_a_list_of_councillors(release, tmp_path):
    folder, _ = stored_by(release, tmp_path)
    with agendaparse.open_archive(folder) as archive:
        voter = archive.tables.member_votes.where(party=None).rows("council", "name")[0]
    store = open_store(folder)
    CouncillorList(read_councillors(pd.DataFrame([voter | {"party": "Tide", "ward": "Quay"}])).councils).save(store)
    update_links(store)
    with agendaparse.open_archive(folder) as archive:
        for table in ("attendance", "member_votes", "attendance_rates", "persons"):
            assert archive.sql(f"select distinct name, ward from {table} where party = 'Tide'").fetchall() == [
                (voter["name"], "Quay")
            ]


@pytest.mark.sample(every=6)
@pytest.mark.parametrize("release", RELEASES)
def test_a_released_archive_takes_new_papers(release, tmp_path):
    folder, before = stored_by(release, tmp_path)
    added = small.packs()[0]
    small.add(open_store(folder), "new", [added])
    with agendaparse.open_archive(folder) as archive:
        assert archive.pack(added.source.sha256) == added
        titles = archive.sql("select title from agenda_items").fetchall()
    assert len(titles) == before["rows"]["agenda_items"] + len(added.agenda)
