"""Nothing that writes deletes or replaces a file of the user's, and "~" is the home folder in every path."""

import io
import json
import shutil
from pathlib import Path

import openpyxl
import pytest

import agendaparse
from agendaparse.archive.export import csv
from agendaparse.archive.export.drafts import draft_folder
from agendaparse.archive.export.ownership import CHECKSUMS, is_exported_file
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import delete_replaced, load_catalogue
from agendaparse.utils.paths import expand_home
from tests.cli.commands import run
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

PDF = FIXTURES / "packs/wickmere-parish/agenda.pdf"
MINUTES = """# Minutes of the Pier Committee held on 7 May 2031

Present: Cllrs Ash and Elm

## 1. Kiosk

RESOLVED that it be let.

| Season | Rent |
| --- | --- |
| Summer | £500 |
| Winter | £200 |
"""
REPORT = "Report: Harbour Plan\nAuthor: Town Clerk\nRecommendation: That the plan be adopted."
TYPED = b"checked by,note\nJo,typed by hand\n"
LIKELY_NAMES = (
    "payments.csv", "actions.csv", "printed/table-of-fees.csv", "printed/table-009.csv", "out.metadata.json",
    "review.html", "index.html", "01-notes.pdf", "minutes.draft-2.docx", "tables/fees.csv", "tables/votes/2031.parquet",
    "cache/page.html", "cache/search-1.csv", "staging/agenda.json", "linked/0.json", "runs/log.txt",
    "manifests/.DS_Store", "answers/notes.md", ".draft-notes",
)  # fmt: skip


@pytest.fixture(scope="module")
def minutes():
    return agendaparse.parse_text(MINUTES)


@pytest.fixture(scope="module")
def report():
    return agendaparse.parse_text(REPORT)


@pytest.fixture
def home(tmp_path, monkeypatch):
    """A home folder with two papers. The current folder is another one, and must stay empty."""
    home, current = tmp_path / "home", tmp_path / "current"
    home.mkdir()
    current.mkdir()
    shutil.copy(PDF, home)
    (home / "minutes.md").write_text(MINUTES, "utf8")
    monkeypatch.setenv("HOME", str(home))
    monkeypatch.setenv("USERPROFILE", str(home))
    monkeypatch.chdir(current)
    yield home
    assert not list(current.iterdir())


def add_files(folder, *names):
    for name in names:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(TYPED)
    return {folder / name: TYPED for name in names}


def contents(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


@pytest.mark.parametrize(
    "command",
    [
        "parse ~/minutes.md --output=~/",
        "sections ~/agenda.pdf --split ~",
        "parse ~/minutes.md --model manual --answers ~/answers",
        "review ~/minutes.md -o ~/",
        "inspect ~/agenda.pdf -o ~/page.png",
        "export ~/minutes.md --to csv -o ~",
        "export ~/minutes.md --to sqlite -o ~/out.sqlite",
    ],
)
def test_a_command_only_adds_files(home, command):
    add_files(home, *LIKELY_NAMES)
    before = contents(home)
    result = run(*command.split())
    assert result.exit_code == 0, result.output
    assert before.items() < contents(home).items()


@pytest.mark.parametrize(
    "write",
    [
        lambda pack: pack.export("~"),
        lambda pack: pack.export(Path("~/out.xlsx")),
        lambda pack: agendaparse.save_pdf("~/agenda.pdf", pack.sections, "~/out.pdf", pack=pack),
        lambda _: agendaparse.review("~/minutes.md").save("~/out.html"),
        lambda _: agendaparse.parse("~/minutes.md", model="manual", answers="~/answers"),
        lambda _: agendaparse.RagTable(rows=(agendaparse.RagRow(status="red"),)).plot().savefig("~/out.png"),
    ],
    ids=["csv", "excel", "pdf", "review", "requests", "plot"],
)
def test_a_function_only_adds_files(home, write):
    add_files(home, *LIKELY_NAMES)
    before = contents(home)
    write(agendaparse.parse("~/agenda.pdf"))
    assert before.items() < contents(home).items()


def test_files_inside_an_archive_survive_all_its_cleaning(home, monkeypatch):
    store = open_store("~/archive", create=True)
    own = add_files(home / "archive", *LIKELY_NAMES)
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(b"~/minutes.md\n")))
    assert agendaparse.run_batch("-", "~/archive", workers=1, ocr=False).parsed == 1
    with agendaparse.open_archive("~/archive") as archive:
        assert archive.search("kiosk")
    assert run("query", "~/archive", "from decisions", "-o", "~/archive/tables/mine.csv").exit_code == 0
    agendaparse.remove_papers("~/archive", "~/minutes.md")
    delete_replaced(store, load_catalogue(store))
    assert own.items() <= contents(home).items()
    assert (home / "archive/tables/mine.csv").exists()
    assert not list(home.glob("archive/cache/*.sqlite"))


def test_settings_are_read_from_the_home_folder(home):
    (home / "town.toml").write_text('council = "Harnwell Town Council"')
    (home / "saved").mkdir()
    pack = agendaparse.parse("~/minutes.md", profile="~/town.toml", corrections="~/saved", answers="~/saved")
    assert pack.minutes[0].council == "Harnwell Town Council"
    assert "correction-unplaced" not in {diagnostic.code for diagnostic in pack.diagnostics}


@pytest.mark.parametrize("path", ["~$minutes.docx", "~WRL0001", "papers/~/a.pdf", "s3://bucket/~", "", "~\0"])
def test_any_other_tilde_is_part_of_a_name(path):
    assert expand_home(path) == path


@pytest.mark.parametrize("has_checksums", [True, False], ids=["this version", "before 0.11"])
def test_a_csv_export_replaces_an_earlier_one(minutes, report, tmp_path, has_checksums):
    earlier = minutes.export(tmp_path, bom=True)
    assert tmp_path / "printed/table-001.csv" in earlier
    backups = [] if has_checksums else [path.with_suffix(".csv.bak") for path in earlier]
    if not has_checksums:
        (tmp_path / CHECKSUMS).unlink()
    own = add_files(tmp_path, *LIKELY_NAMES)
    written = report.export(tmp_path)
    assert contents(tmp_path).keys() == {*own, *written, *backups, tmp_path / CHECKSUMS}


@pytest.fixture
def old_export(minutes, tmp_path):
    """An export without checksums, whose line endings Git has changed."""
    for path in minutes.export(tmp_path):
        path.write_bytes(path.read_bytes().replace(b"\r\n", b"\n"))
    (tmp_path / CHECKSUMS).unlink()
    return tmp_path


def edit(path, old, new):
    path.write_bytes(path.read_bytes().replace(old, new, 1))
    return path.read_bytes()


def test_without_checksums_each_file_that_changes_is_backed_up(minutes, old_export):
    expected = add_files(old_export, "attendance.csv.bak") | {
        old_export / "attendance.csv.bak1": edit(old_export / "attendance.csv", b'"Elm"', b'"Bo Elm"'),
        old_export / "printed/table-001.csv.bak": edit(old_export / "printed/table-001.csv", b"500", b"550"),
        old_export / "resolutions.csv.bak": edit(old_export / "resolutions.csv", b',"warning_codes"', b""),
    }
    minutes.export(old_export)
    assert {path: path.read_bytes() for path in old_export.rglob("*.bak*")} == expected


def test_without_checksums_a_file_with_an_added_column_is_the_users(minutes, old_export):
    edit(old_export / "attendance.csv", b"\n", b',"checked by"\n')
    with pytest.raises(agendaparse.UsageError, match=r"since: attendance\.csv\."):
        minutes.export(old_export)


def test_without_checksums_a_saved_query_on_other_papers_stays(minutes, old_export):
    (old_export / "applications.csv").write_text(f'"id","pack"\n"1","{"a" * 64}"\n')
    minutes.export(old_export)
    assert (old_export / "applications.csv").exists()


def test_an_export_deletes_the_drafts_of_a_killed_one_but_not_of_a_running_one(report, tmp_path):
    with draft_folder(tmp_path) as running:
        kept = add_files(running, "files.csv") | add_files(tmp_path, ".draft-notes/files.csv", ".draft-11111111/lock")
        add_files(tmp_path, ".draft-0a1b2c3d/files.csv")
        report.export(tmp_path)
        assert set(tmp_path.glob(".draft-*")) == {path.parent for path in kept}


def test_a_database_is_recognised_whatever_its_name(report, tmp_path):
    path, _ = report.export(tmp_path / "50% of #1.sqlite")
    assert is_exported_file(path, "sqlite")


def test_an_export_of_long_chunks_is_recognised(tmp_path):
    path = tmp_path / "pack.chunks.jsonl"
    path.write_text(json.dumps({"text": "word " * 20_000, "metadata": {"heading_path": []}}))
    assert is_exported_file(path, "chunks")


def test_an_exported_file_that_was_edited_is_kept(minutes, report, tmp_path):
    minutes.export(tmp_path)
    edited, checked_out = tmp_path / "attendance.csv", tmp_path / "resolutions.csv"
    edited.write_bytes(edited.read_bytes() + TYPED)
    checked_out.write_bytes(checked_out.read_bytes().replace(b"\r\n", b"\n"))
    report.export(tmp_path)
    assert edited.read_bytes().endswith(TYPED)
    assert not checked_out.exists()


def test_a_saved_query_is_no_earlier_export(report, tmp_path):
    (tmp_path / "payments.csv").write_text('"id","pack","council"\n')
    report.export(tmp_path)
    assert (tmp_path / "payments.csv").exists()


@pytest.mark.parametrize("name", ["attendance.csv", "files.csv", "printed/table-001.csv"])
def test_a_csv_export_is_refused_if_it_needs_the_name_of_a_users_file(minutes, tmp_path, name):
    own = add_files(tmp_path, name)
    with pytest.raises(agendaparse.UsageError, match=name):
        minutes.export(tmp_path)
    assert contents(tmp_path) == own


def test_a_failed_csv_export_leaves_no_folder(minutes, tmp_path, monkeypatch):
    monkeypatch.setattr(csv, "printed_tables", lambda _: (tmp_path / "missing").read_bytes())
    with pytest.raises(agendaparse.SourceError):
        minutes.export(tmp_path / "tables")
    with pytest.raises(agendaparse.SourceError):
        minutes.export(tmp_path)
    assert not list(tmp_path.iterdir())


def test_a_csv_export_that_fails_at_its_last_file_restores_the_earlier_one(minutes, report, tmp_path):
    report.export(tmp_path)
    add_files(tmp_path, "printed")
    before = contents(tmp_path)
    with pytest.raises(agendaparse.SourceError, match="table-001"):
        minutes.export(tmp_path)
    assert contents(tmp_path) == before


@pytest.mark.parametrize("level", [(), ("databases", "out"), ("databases", "out", "tables", "packs")])
def test_settings_that_were_added_for_datasette_are_kept(report, tmp_path, level):
    database, metadata = report.export(tmp_path / "out.sqlite")
    part = settings = json.loads(metadata.read_bytes())
    for key in level:
        part = part[key]
    part["license"] = "OGL"
    metadata.write_text(json.dumps(settings))
    assert report.export(database) == [database]
    assert json.loads(metadata.read_bytes()) == settings


@pytest.mark.parametrize(
    ("form", "suffix"), [("excel", ".xlsx"), ("sqlite", ".sqlite"), ("jsonl", ".jsonl"), ("chunks", ".chunks.jsonl")]
)
def test_under_a_name_that_the_command_chose_only_an_export_is_replaced(home, monkeypatch, form, suffix):
    monkeypatch.chdir(home)
    own = add_files(home, f"minutes{suffix}")
    command = ("export", "minutes.md", "--to", form)
    assert "not an earlier export" in run(*command).output
    assert "not an earlier export" in run(*command, "-o", "./").output
    assert own.items() <= contents(home).items()
    named, again = run(*command, "-o", f"minutes{suffix}"), run(*command)
    assert (again.exit_code, again.output) == (0, named.output)


def test_a_picture_does_not_replace_its_paper(home):
    assert "is an input file" in run("inspect", "~/agenda.pdf", "-o", "~/agenda.pdf").output
    assert (home / "agenda.pdf").read_bytes() == PDF.read_bytes()


@pytest.mark.parametrize(
    "edit",
    [lambda book: book.create_sheet("My notes"), lambda book: book["minutes"].cell(2, 1, "Checked")],
    ids=["sheet", "value"],
)
def test_an_edited_workbook_is_the_users(minutes, home, edit):
    (path,) = minutes.export("~/minutes.xlsx")
    workbook = openpyxl.load_workbook(path)
    edit(workbook)
    workbook.save(path)
    assert "not an earlier export" in run("export", "~/minutes.md", "--to", "excel", "-o", "~/").output
