"""A member's ward reaches the archive, its views and the displays, and can be corrected."""

import csv

import pytest

import agendaparse
from agendaparse.archive.export.formats import export
from agendaparse.archive.export.rowsets import ArchiveRows
from agendaparse.corrections import correct
from tests.archive.papers import ELMBURY, archive_of, minutes
from tests.corrections.changes import change

pytestmark = pytest.mark.extended

VOTE = (
    "Councillor Ann Ash moved that the pier be let. A recorded vote was taken.\n\n"
    "For: Councillors Ann Ash and Bo Elm (2)\n\nAgainst: Councillor Cy Oak (1)\n\nThe motion was carried."
)


def agenda(date, ward):
    table = f"| Name | Ward |\n|-|-|\n| Cllr Ann Ash | {ward} |\n| Cllr Bo Elm | Quay |"
    return f"# {ELMBURY}\n\n# Cabinet\n\nDate: {date}\n\nMembers\n\n{table}\n\nAGENDA\n\n1. Apologies\n\n2. Pier\n"


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    papers = {
        "may.md": agenda("7 May 2030", "Alder Holt"),
        "june.md": minutes(("Pier", VOTE), date="4 June 2030"),
        "later.md": agenda("3 June 2031", "Mill"),
    }
    return archive_of(tmp_path_factory.mktemp("wards"), papers)


@pytest.mark.parametrize("view", ["member_votes", "attendance_rates"])
def test_a_view_has_the_ward_of_the_time(archive, view):
    rows = archive.sql(f"select name, ward from {view} order by name").fetchall()
    assert rows == [("Ann Ash", "Alder Holt"), ("Bo Elm", "Quay"), ("Cy Oak", None)]


def test_frames_and_the_notebook_show_the_ward():
    pack = agendaparse.parse_text(agenda("7 May 2030", "Alder Holt"))
    assert list(pack.to_frame("members", brief=False)["ward"]) == ["Alder Holt", "Quay"]
    assert "Alder Holt" in pack._repr_html_()


def test_a_ward_can_be_corrected():
    pack = agendaparse.parse_text(agenda("7 May 2030", "Alder Holt"))
    saved = change("correct", "membership[1].ward", record={"person": {"name": "Bo Elm"}}, read="Quay", value="Mill")
    assert [member.ward for member in correct(pack, [saved]).membership] == ["Alder Holt", "Mill"]


def test_an_export_has_the_ward(archive, tmp_path):
    export(ArchiveRows(archive), "csv", tmp_path)
    header, *rows = csv.reader((tmp_path / "members.csv").read_text("utf8").splitlines())
    index = header.index("ward")
    assert {row[index] for row in rows} == {"Alder Holt", "Mill", "Quay"}
