"""`check`: which papers need review, in what order and groups, from every kind of source."""

import csv
import io
import json
import pickle

import pytest
from typer.testing import CliRunner

import agendaparse
from agendaparse.cli import app
from agendaparse.corrections import Corrections
from tests.corrections.changes import change
from tests.pipeline.checks.sample_minutes import MINUTES, UNDATED
from tests.readers.word.build import packed
from tests.support.systems import symlink
from tools.folders import ROOT

pytestmark = pytest.mark.extended


def run(*arguments):
    return CliRunner().invoke(app, list(map(str, arguments)))


@pytest.fixture(scope="module")
def papers(tmp_path_factory):
    folder = tmp_path_factory.mktemp("papers")
    (folder / "good.md").write_text(MINUTES)
    (folder / "a-stranger.md").write_text(MINUTES.replace("by Councillor Cole", "by Councillor Zeller"))
    for tree in ("ash", "elm"):
        (folder / f"undated-{tree}.md").write_text(UNDATED.replace("a lime", f"an {tree}"))
    (folder / "undated-worse.md").write_text(UNDATED.replace("by Councillor Cole", "by Councillor Zeller"))
    (folder / "other-council.md").write_text(UNDATED.replace("Alderwick", "Birchmoor"))
    (folder / "broken.pdf").write_bytes(b"%PDF-1.7\nnothing more")
    (folder / "logo.png").write_bytes(b"\x89PNG\r\n\x1a\n" + bytes(40))
    return folder


@pytest.fixture(scope="module")
def batch(papers, tmp_path_factory):
    pytest.importorskip("pyarrow")
    archive = tmp_path_factory.mktemp("out") / "archive"
    return archive, run("batch", papers, "--out", archive, "--workers", 1, "--no-ocr").stdout


def groups(report):
    return [(group.reason, group.council, len(group.papers)) for group in report.groups]


EXPECTED = [
    ("damaged", None, 1),
    ("field-missing", "Alderwick District Council", 3),
    ("field-missing", "Birchmoor District Council", 1),
    ("mover-not-present", "Alderwick District Council", 1),
]


def test_a_folder_is_grouped_by_council_and_reason_worst_first(papers):
    report = agendaparse.check(papers)
    assert groups(report) == EXPECTED
    assert report.groups[1].papers[0].source.endswith("undated-worse.md")
    assert report.groups[1].other_reasons == {"mover-not-present": 1}
    assert report.headline == "6 of 7 papers need review."


def test_batch_ends_with_the_count_and_the_next_command(batch):
    archive, printed = batch
    assert printed.endswith(f"5 of the 6 papers parsed need review. Run: agendaparse check {archive}\n")


def test_an_archive_gives_the_same_groups_as_its_papers(batch):
    with agendaparse.open_archive(batch[0]) as archive:
        assert groups(agendaparse.check(archive)) == EXPECTED
        (row,) = archive.tables["files"].where(name="good.md").rows()
    assert (row["needs_review"], row["review_reasons"]) == (False, [])
    assert row["coverage"] > 0.9


def test_the_command_gives_an_example_and_leads_to_the_review_page(batch, tmp_path):
    printed = run("check", batch[0]).stdout
    assert "    3  field-missing · Alderwick District Council (also mover-not-present 1)\n" in printed
    assert "undated-worse.md, line 1\n       Not found in the minutes: date.\n" in printed
    assert f"agendaparse check {batch[0]} --review" in printed
    assert run("check", batch[0], "--review", tmp_path / "pages").exit_code == 0
    names = sorted(path.name for path in (tmp_path / "pages").iterdir())
    assert names == ["a-stranger-review.html", "other-council-review.html", "undated-worse-review.html"]


def test_a_review_page_goes_on_from_the_corrections(papers, tmp_path):
    paper = papers / "undated-ash.md"
    pack = agendaparse.parse(paper)
    read = pack.minutes[0].items[0].title
    title = change("correct", "minutes[0].items[0].title", read=read, value="Quay", record={"title": read})
    saved = tmp_path / "saved.json"
    saved.write_text(Corrections(sha256=pack.source.sha256, changes=(title,)).model_dump_json())
    assert run("check", paper, "--corrections", saved, "--review", tmp_path).exit_code == 0
    page = (tmp_path / "undated-ash-review.html").read_text("utf-8")
    assert '"changes":[{"action":"correct","steps":["minutes",0,"items",0,"title"],"value":"Quay"}]' in page


def test_row_formats_list_each_paper(batch):
    rows = json.loads(run("check", batch[0], "-f", "json").stdout)
    assert [row["reasons"] for row in rows[:2]] == [["damaged"], ["field-missing", "mover-not-present"]]
    assert len(list(csv.DictReader(io.StringIO(run("check", batch[0], "-f", "csv").stdout)))) == len(rows) == 6


def test_stored_results_and_packs_are_not_parsed_again(papers, tmp_path):
    pack = agendaparse.parse(papers / "undated-ash.md")
    (tmp_path / "one.json").write_text(pack.to_json(indent=2), "utf-8")
    (tmp_path / "two.jsonl").write_text(f"{pack.to_json()}\n" * 2, "utf-8")
    (tmp_path / "settings.json").write_text("{}")
    report = agendaparse.check(tmp_path, pack, parser=pytest.fail)
    assert groups(report) == [("field-missing", "Alderwick District Council", 4)]
    assert report.needing_review[0].load() == pack


def test_results_of_earlier_releases_are_listed_as_not_assessed():
    report = agendaparse.check(ROOT / "tests" / "versions" / "pack-1.0.json")
    assert (report.needing_review, len(report.not_assessed)) == ((), 1)
    assert "Not assessed" in str(report)


def test_a_missing_source_and_foreign_json_are_errors(tmp_path):
    (tmp_path / "settings.json").write_text("{}")
    assert run("check", tmp_path / "absent").exit_code == 3
    assert run("check", tmp_path / "settings.json").exit_code == 2


def test_nothing_in_a_folder_is_dropped_without_a_word(tmp_path):
    line = agendaparse.parse(MINUTES.encode()).to_json()
    (tmp_path / "all.jsonl").write_text("\n".join([line, line[:200], "{}", line]), "utf-8")
    (tmp_path / "cut.json").write_text(line[:200], "utf-8")
    (tmp_path / "cut.zip").write_bytes(b"PK\x03\x04 and no more")
    symlink(tmp_path / "gone.pdf", tmp_path / "nowhere")
    (tmp_path / "invalid.json").write_text(line.replace('"present"', '"asleep"'), "utf-8")
    (tmp_path / "papers.zip").write_bytes(packed({"2031/minutes.md": MINUTES, "README": "Notes", "one.json": line}))
    (tmp_path / "settings.json").write_text("{}")
    report = agendaparse.check(tmp_path)
    assert [(paper.source.rpartition("/")[2], *paper.reasons) for paper in report.papers if paper.error] == [
        ("all.jsonl:2", "damaged"), ("all.jsonl:3", "damaged"), ("cut.json", "damaged"), ("cut.zip", "damaged"),
        ("gone.pdf", "unreadable"), ("invalid.json", "damaged"),
    ]  # fmt: skip
    assert [paper.load().source.name for paper in report.papers if not paper.error] == [None, None, "minutes.md", None]
    assert str(report).endswith("Skipped because they are not papers or results: 2.")


def test_a_profile_applies_to_the_papers(tmp_path):
    (tmp_path / "minutes.md").write_text(MINUTES.replace("Alderwick District Council", "Minutes"))
    (paper,) = agendaparse.check(tmp_path, profile={"council": "Quarley Borough Council"}).papers
    assert paper.council == "Quarley Borough Council"


def test_the_report_can_be_pickled(papers, batch):
    pack = agendaparse.parse(papers / "good.md")
    report = agendaparse.check(papers / "good.md", pack, batch[0], profile={"members": ["Ann Ash"]})
    copy = pickle.loads(pickle.dumps(report))
    assert (copy, str(copy)) == (report, str(report))
    assert copy.papers[1].load() == pack
    assert all(paper.review().startswith("<!") for paper in copy.papers[:3])
