"""The applications on an agenda reach every output, and change no other table."""

import re
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from openpyxl import load_workbook

import agendaparse
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.corrections import Change, correct
from agendaparse.errors import AgendaParseWarning
from tests.archive import small

PORCH = "31/0412/FUL - 4 Mill Lane - Erection of a porch"
GARAGE = "31/0500/FUL - 9 Ash Road - Detached garage"
BODY = "Harnwell District Council\n\nPlanning Committee\n\n"
MINUTES = f"""{BODY}Minutes of the meeting held on 9 July 2031

Present: Councillors Ann Ash (Chair) and Bo Elm

1. Apologies

None.

2. {PORCH}

RESOLVED that planning permission be granted.
"""


def agenda(*entries, heading="AGENDA"):
    summons = "You are summoned to a meeting on 9 July 2031 at 7pm in the Town Hall."
    return "\n\n".join([BODY + summons, heading, "1. Apologies", "2. Planning applications", *entries, "3. Budget"])


def write(folder, **texts):
    for name, text in texts.items():
        (folder / f"{name}.txt").write_text(text, "utf8")
    return [folder / f"{name}.txt" for name in texts]


def sites(pack):
    return [case.site for item in pack.agenda for case in item.applications]


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse_text(agenda(PORCH, GARAGE))


def test_frames_and_displays(pack):
    frame = pack.to_frame("agenda_applications", brief=False)
    assert frame[["site", "item_number"]].to_numpy().tolist() == [["4 Mill Lane", "2"], ["9 Ash Road", "2"]]
    assert pack.agenda[1].applications.to_frame().site.tolist() == ["4 Mill Lane", "9 Ash Road"]
    assert "9 Ash Road" in str(pack).partition("\nAgenda\n")[2].partition("\n\n")[0]  # under its item
    assert sites(agendaparse.AgendaPack.model_validate_json(pack.to_json())) == sites(pack)


@pytest.mark.parametrize("brief", [False, True])
def test_an_empty_frame_says_where_they_are(pack, brief):
    with pytest.warns(AgendaParseWarning, match="agenda_applications") as caught:
        assert pack.to_frame("applications", brief=brief).empty
    assert [warning.filename for warning in caught] == [__file__]


def test_an_exempt_item_marks_its_applications():
    pack = agendaparse.parse_text(f"{agenda(PORCH)}\n\nEXEMPT ITEMS\n\n4. {GARAGE}")
    assert pack.to_frame("agenda_applications", brief=False).exempt.tolist() == [False, True]


def test_exports(pack, tmp_path):
    for name in ("tables", "tables.xlsx", "tables.sqlite"):
        pack.export(tmp_path / name)
    assert "9 Ash Road" in (tmp_path / "tables/agenda_applications.csv").read_text("utf8")
    assert load_workbook(tmp_path / "tables.xlsx")["agenda_applications"].max_row == 3
    with closing(sqlite3.connect(tmp_path / "tables.sqlite")) as database:
        query = "select title from agenda_applications join agenda_items on agenda_items.id = agenda_item"
        assert database.execute(query).fetchall() == [("Planning applications",)] * 2


def test_corrections(pack):
    porch, garage = pack.agenda[1].applications
    changes = [
        Change(
            action="strike",
            path="agenda[1].applications[0]",
            record={"reference": porch.reference, "site": porch.site},
            where=porch.where,
        ),
        Change(
            action="correct",
            path="agenda[1].applications[1].site",
            record={"reference": garage.reference},
            read=garage.site,
            value="Fernlea",
            where=garage.where,
        ),
    ]
    assert sites(correct(pack, changes)) == ["Fernlea"]


@pytest.mark.parametrize(
    ("later", "expected"),
    [
        (agenda(PORCH, GARAGE, heading="SUPPLEMENTARY AGENDA"), ["4 Mill Lane", "9 Ash Road"]),
        (agenda(GARAGE, heading="REVISED AGENDA"), ["9 Ash Road"]),
        (agenda("None.", heading="REVISED AGENDA"), []),
    ],
    ids=["supplement", "replaced", "taken off"],
)
def test_two_agendas_of_one_meeting(tmp_path, later, expected):
    papers = write(tmp_path, one=agenda(PORCH), other=later)
    assert sites(agendaparse.parse(papers)) == expected
    with archive_of(tmp_path, papers) as archive:
        assert sorted(row["site"] for row in archive.tables.agenda_applications.rows()) == expected


def archive_of(folder, papers):
    store = open_store(folder / "archive", create=True)
    small.add(store, "all", list(map(agendaparse.parse, papers)))
    update_links(store)
    return agendaparse.open_archive(folder / "archive")


def test_from_agenda_to_decision_and_out_of_the_archive(tmp_path):
    manual = (Path(__file__).parents[2] / "docs/applications.md").read_text("utf8")
    [query] = re.findall(r"```sql\n(.*?)```", manual, re.DOTALL)
    with archive_of(tmp_path, write(tmp_path, agenda=agenda(PORCH, GARAGE), minutes=MINUTES)) as archive:
        assert archive.sql(query).select("site, outcome").fetchall() == [
            ("4 Mill Lane", "granted"),
            ("9 Ash Road", None),
        ]
        assert len(archive.tables.applications) == len(archive.search("garage")) == 1
        assert all(row["item_id"] for row in archive.tables.agenda_applications.rows())
    agendaparse.remove_papers(tmp_path / "archive", "agenda.txt")
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        assert len(archive.tables.all_agenda_applications) == 0
