"""A run gives an archive its list, which it keeps until another replaces it."""

import pandas as pd
import pytest
from typer.testing import CliRunner

import agendaparse
from agendaparse.batch.progress import Progress
from agendaparse.cli import app
from agendaparse.errors import UsageError
from tests.archive.councillors.samples import held
from tests.archive.papers import ELMBURY

pytestmark = pytest.mark.extended

PRESENT = "A Ash, B Elm and C Oak"
QUILLBY = "Quillby District Council"


@pytest.fixture
def run(tmp_path):
    """Add one paper for each council, with a list that gives Ash a party. Return her parties by council."""

    def run(councils, party=None, month="March", **options):
        paths = [tmp_path / f"{council} {month}.md" for council in councils]
        for council, path in zip(councils, paths, strict=True):
            if not path.exists():
                path.write_text(held(month, PRESENT, council=council), "utf8")
        listed = pd.DataFrame({"name": ["Ann Ash"], "party": party}) if party else None
        summary = agendaparse.run_batch(
            paths, tmp_path / "out", workers=1, progress=Progress(), councillors=listed, **options
        )
        query = "select council, party from attendance where name_raw = 'A Ash' order by all"
        return summary, agendaparse.open_archive(tmp_path / "out").sql(query).fetchall()

    return run


@pytest.mark.release
def test_a_list_is_remembered_and_replaced_and_is_only_for_the_papers_of_its_run(run):
    run([QUILLBY])
    summary, parties = run([ELMBURY], "Tide")
    assert parties == [(ELMBURY, "Tide"), (QUILLBY, None)]
    assert summary.unmatched_councillors[0].endswith(": B Elm; C Oak")
    assert run([ELMBURY], month="June")[1] == [(ELMBURY, "Tide"), (ELMBURY, "Tide"), (QUILLBY, None)]
    run([QUILLBY], "Quay")
    summary, parties = run([ELMBURY], "Green")
    assert (summary.parsed, parties) == (0, [(ELMBURY, "Green"), (ELMBURY, "Green"), (QUILLBY, "Quay")])


@pytest.mark.release
def test_a_list_without_councils_is_not_shared_by_two(run):
    with pytest.raises(UsageError, match=f"papers are of {ELMBURY} and {QUILLBY}"):
        run([ELMBURY, QUILLBY], "Tide")
    assert run([ELMBURY, QUILLBY], "Tide", council=QUILLBY)[1] == [(ELMBURY, None), (QUILLBY, "Tide")]


@pytest.mark.release
def test_a_list_follows_papers_whose_council_is_named_later(run):
    assert run([""], "Tide")[1] == [(None, "Tide")]
    assert run([""], council=QUILLBY)[1] == [(QUILLBY, "Tide")]


def test_papers_without_a_council_share_the_report_of_their_list(tmp_path):
    papers = [held("March", PRESENT), held("June", "Di Fir, Ed Yew and Flo Box", council="", body="Pier Panel")]
    for index, text in enumerate(papers):
        (tmp_path / str(index)).mkdir()
        (tmp_path / str(index) / "minutes.md").write_text(text, "utf8")
    listed = pd.DataFrame({"name": ["Ann Ash", "Di Fir", "Gil Pine"]})
    summary = agendaparse.run_batch(
        [tmp_path / "0", tmp_path / "1"], tmp_path / "out", workers=1, progress=Progress(), councillors=listed
    )
    assert summary.without_council == 1
    assert [line.partition(": ")[2] for line in summary.unmatched_councillors] == [
        "Flo Box; B Elm; C Oak; Ed Yew",
        "Gil Pine",
    ]


def test_the_commands_report_the_unmatched_and_a_bad_list_writes_nothing(tmp_path):
    paper, listed, out = (tmp_path / name for name in ("minutes.md", "list.csv", "out"))
    paper.write_text(held("March", PRESENT), "utf8")
    batch = ["batch", str(paper), "--out", str(out), "--workers", "1", "--councillors", str(listed)]
    listed.write_text("name,from\nAnn Ash,soon\n")
    assert "'soon' in the column 'from' of row 2" in CliRunner().invoke(app, batch).output
    assert not out.exists()
    listed.write_text("name\nAnn Ash\nBo Elm\nKit Oak\n")
    assert "name = 'name'" in CliRunner().invoke(app, batch).output
    for command in (batch, ["check", str(out)]):
        assert "C Oak = Kit Oak?" in CliRunner().invoke(app, command).output


@pytest.mark.release
def test_a_later_meeting_takes_an_undated_list_from_those_who_have_long_gone(run, tmp_path):
    assert run([ELMBURY], "Tide")[1] == [(ELMBURY, "Tide")]
    (tmp_path / f"{ELMBURY} June.md").write_text(held("June", "Di Fir, Ed Yew and Flo Box", year=2040), "utf8")
    assert run([ELMBURY], month="June")[1] == [(ELMBURY, None)]
