"""The notebook and the queries of the docs, on one archive of a real county, borough and parish.

The expected answers were read by a model from the printed pages. Members are given by a hash of their name.
"""

import hashlib
import json
import re
import runpy
import shutil
from collections import Counter

import pytest

import agendaparse
from agendaparse.batch import run_batch
from tools.folders import REAL_PAPERS, ROOT

COLLECTION = REAL_PAPERS / "meetings" / "kent"
COUNTY, BOROUGH, PARISH = "Kent County Council", "Southwark Council", "Steep Parish Council"
QUERY = re.compile(r"^##+ ([^\n]+)\n(?:(?!^#).)*?^```sql\n(.*?)```", re.M | re.S)
QUERIES = dict(QUERY.findall((ROOT / "docs/queries.md").read_text("utf8")))

pytestmark = [pytest.mark.extended, pytest.mark.release, pytest.mark.real_papers]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """A folder with `packs` and `archive`, as the notebook leaves it, so that the papers are parsed once."""
    folder = tmp_path_factory.mktemp("county")
    run_batch([shutil.copytree(COLLECTION / "papers", folder / "packs")], folder / "archive", workers=1)
    return folder


def test_the_notebook_runs_on_separately_published_papers(folder):
    pytest.importorskip("nbclient")
    pytest.importorskip("typst")
    names = {"Wexmere": "Kent", "2031-02-20": "2025-02-13", "item(74)": "item(291)", "Saltings Lido": "Family Hubs"}
    notebook = runpy.run_path(str(ROOT / "docs/notebook.py"))["run"](folder, COLLECTION / "papers", names=names)
    outputs = [output.data for cell in notebook.cells for output in cell.get("outputs", ())]
    assert [list(data) for data in outputs].count(["text/html"]) == 19
    assert sum("image/png" in data for data in outputs) == 2  # the sample pack's plot, and a hit in these papers
    assert "Kent County Council" in outputs[9]["text/html"]
    assert "Substantive motion" in outputs[13]["text/html"]


@pytest.fixture(scope="module")
def archive(folder, tmp_path_factory):
    target = shutil.copytree(folder / "archive", tmp_path_factory.mktemp("councils") / "archive")
    assert run_batch([folder / "packs"], target, council=COUNTY).parsed == 0
    run_batch([REAL_PAPERS / "meetings/southwark/papers"], target, council=BOROUGH, workers=1)
    run_batch([REAL_PAPERS / "archives/steep"], target, workers=1, ocr=False)
    with agendaparse.open_archive(target) as opened:
        yield opened


def ask(archive, question, council=COUNTY, member=""):
    """Run the recipe whose heading starts with some words."""
    (sql,) = (sql for heading, sql in QUERIES.items() if heading.startswith(question))
    values = {
        "Ashcombe Borough Council": council, "Environment Committee": "Cabinet", "2031": "2025",
        "Ivor Dunmore": member, "weir street": "devolution",
    }  # fmt: skip
    return archive.sql(re.sub("|".join(values), lambda found: values[found[0]], sql)).fetchall()


def test_two_members_with_one_surname(archive):
    # They have the same initial too, and roll calls give only "Mr" or "Ms" and the surname.
    people = json.loads((COLLECTION / "gold.json").read_text("utf8"))["people"]
    (she,) = (name for name in people if name.startswith("Ms ") and f"Mr {name[3:]}" in people)
    rates = {name: counts for name, *counts in ask(archive, "Who attended")}
    assert (rates[she], rates[f"Mr {she[3:]}"]) == ([4, 4, 0], [3, 4, 0])
    votes = Counter(row[3] for row in ask(archive, "How did a councillor vote", member=she))
    assert votes == {"aye": 14, "abstention": 7, "no": 1}
    assert sum(name == she for name, *_ in ask(archive, "Who declared")) == 1


def test_attendance(archive):
    rates = {hashlib.sha256(row[0].encode()).hexdigest()[:8]: row for row in ask(archive, "Who attended", PARISH)}
    for member, attended in (("cd670a8e", 25), ("2e464d27", 27)):
        name, *counts = rates[member]
        assert counts == [attended, 30, 0]
        assert str(archive.person(name)[0].attendance) == f"attended {attended} of 30 meetings"
    assert [row[1:3] for row in ask(archive, "Who attended", BOROUGH)[:2]] == [(2, 2), (2, 3)]
    cabinet = archive.tables.attendance_rates.where(committee="Cabinet").rows()  # four officers joined online
    assert Counter((row["attended"], row["expected"]) for row in cabinet) == {(2, 2): 9, (1, 2): 1}


def test_votes_and_interests(archive):
    budget = "select vote, count(*) from member_votes where meeting_date = '2025-02-13' and motion_kind = 'substantive'"
    assert dict(archive.sql(f"{budget} group by vote").fetchall()) == {"aye": 41, "no": 10, "abstention": 7}
    assert ask(archive, "Which motions were lost") == []
    assert len(ask(archive, "Who declared")) == 10
    # One item has four motions. Two members kept out of the third, and one voted against the second.
    rows = [row for row in ask(archive, "Who had an interest") if (row[4] or "").startswith("Motions")]
    found = [(row[2], "farm" in row[6], row[7]) for row in rows]
    assert found == [("pecuniary", True, None), ("pecuniary", True, None), (None, False, "no")]


def test_decisions(archive):
    decided = Counter(str(date) for date, _ in ask(archive, "What did a committee decide"))
    assert decided == {"2025-01-09": 6, "2025-01-30": 6}  # one is a deferral in narrative
    assert [str(row[0]) for row in ask(archive, "Which key decisions")] == ["2025-01-17", *["2025-01-30"] * 3]
    large = [row[3:6] for row in ask(archive, "Decisions over")]  # three other clauses are only noted
    assert large == [(1_530_900_000, 41, 10), (1_419_000_000, 41, 10), (994_287_655, 41, 10), (405_000_000, 35, 0)]
    (record,) = archive.tables.decisions.where(basis="record").rows()  # four others are only proposed
    assert "Cabinet Member" in record["decided_by"]
    first = next(one for one in archive.timeline(record["title"]).events if one.kind == "decision")
    assert (str(first.date), first.text) == ("2025-01-17", record["text"])
    budget = archive.timeline(archive.search("capital programme", kind="resolution", since="2025-02-13")[0])
    decisions = [(str(event.date), event.committee) for event in budget.events if event.kind == "decision"]
    assert decisions == [("2025-01-30", "Cabinet"), ("2025-02-13", COUNTY)]


def test_outcomes(archive):
    assert [(row[1], row[3]) for row in ask(archive, "What became of")] == [("adopted", "decided")] * 6
    assert [(str(row[0]), row[2]) for row in ask(archive, "Which reports")] == [("2025-03-04", "minutes_missing")] * 4
    assert [row[2] for row in ask(archive, "Which reports", BOROUGH)] == ["no_decision_found"] * 3
    assert ask(archive, "Which indicators", BOROUGH) == []
    planned = ask(archive, "What came of", BOROUGH)
    assert Counter(str(row[2]) for row in planned if row[2]) == {"2025-12-01": 4, "2026-01-07": 4, "2026-01-27": 3}
    assert {row[3] for row in planned if not row[2]} == {"minutes_missing"}
    assert [str(row[1]) for row in planned if row[3] == "deferred"] == ["2026-01-07"]


def test_payments(archive):
    assert [row[2] for row in ask(archive, "Payments over")[:6]] == [5022, 3612, 2442, 1884, 1780, 1692]
    years = {(council, year): rest for council, year, *rest in ask(archive, "A year's payments") if rest[0]}
    assert {council for council, _ in years} == {PARISH}
    assert years[PARISH, 2017] == [18_155.69, 0, 0]  # the sum of the twelve printed totals
    assert years[PARISH, 2016][2] == 1  # December had none
    assert years[PARISH, 2018][1] == 1  # the list of March is read only as far as a page break


def test_the_story_of_a_parish_and_its_gaps(archive):
    # Every meeting from October 2016 to December 2017 mentions it, eight of them under this heading.
    story = archive.timeline('"map board"')
    items = [event for event in story.events if event.kind == "item"]
    months = [f"{event.date:%y-%m}" for event in items]
    assert months == sorted(months)
    assert set(months) == {"16-10", "16-11", "16-12", *(f"17-{month:02}" for month in range(1, 13))} - {"17-08"}
    headed = [event.matter_id for event in items if event.text == "MAP BOARD"]
    assert headed == [headed[0]] * 8
    assert headed[0] in story.matter_numbers

    # The annual meetings of 2016 and 2018 are not in the folder.
    findings = [one for paper in agendaparse.check(archive).papers if paper.council == PARISH for one in paper.findings]
    missing = [one.message.split()[3] for one in findings if one.code == "minutes-missing"]
    assert sorted(missing) == ["2016-05-24", "2018-05-21"]
