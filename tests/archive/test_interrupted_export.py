"""Whatever stops an export to CSV files, the folder has the earlier export or the new one."""

import itertools
import shutil
from pathlib import Path

import pytest

from agendaparse import SourceError, parse_text
from agendaparse.archive.export import drafts

MINUTES = """Harnwell Town Council
Minutes of the Harbour Committee held on 7 May 2030
Present: Cllrs Ash, Elm and Oak
11. Pier
Resolved: That the pier be let.

| Site | Rent |
| --- | --- |
| Quay | £40 |"""
REPORT = "Report: Harbour Plan\nAuthor: Town Clerk\nRecommendation: That the plan be adopted."


@pytest.fixture(scope="module")
def minutes():
    return parse_text(MINUTES)


@pytest.fixture(scope="module")
def report():
    return parse_text(REPORT)


def tables_in(folder):
    paths = [*folder.glob("*.csv"), *folder.glob("printed/*.csv")]
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in paths if path.exists()}


def refuse(*_, **__):
    raise PermissionError(13, "Permission denied")


def test_a_kill_before_any_rename_leaves_one_export_whole(minutes, report, tmp_path, monkeypatch):
    folder, numbers, killed = tmp_path / "tables", itertools.count(), []
    minutes.export(folder)
    earlier = tables_in(folder)
    replace = Path.replace

    def keep_the_state(path, target):
        killed.append(shutil.copytree(folder, tmp_path / str(next(numbers)), symlinks=True))
        return replace(path, target)

    with monkeypatch.context() as patch:
        patch.setattr(Path, "replace", keep_the_state)
        report.export(folder)
    new = tables_in(folder)
    states = [tables_in(copy) for copy in killed]
    assert states == [earlier] * states.count(earlier) + [new] * states.count(new)
    for copy in (killed[states.index(new) - 1], killed[states.index(new)], killed[-1]):
        state = tables_in(copy)
        report.export(copy, tables="members")
        assert tables_in(copy).items() > state.items()
        assert not [path for path in copy.rglob("*") if path.is_symlink() or path.name.startswith(".draft-")]


def test_an_export_follows_a_killed_one_whose_drafts_were_deleted(minutes, tmp_path, monkeypatch):
    folder, killed = tmp_path / "tables", tmp_path / "killed"
    take_place = drafts._take_place

    def keep_the_state(file, place):
        if not killed.exists():
            shutil.copytree(folder, killed, symlinks=True, ignore=shutil.ignore_patterns(".draft-*"))
        take_place(file, place)

    monkeypatch.setattr(drafts, "_take_place", keep_the_state)
    minutes.export(folder)
    (killed / "own.csv").symlink_to("unmounted/own.csv")
    minutes.export(killed)
    assert tables_in(killed) == tables_in(folder)
    assert [path.name for path in killed.rglob("*") if path.is_symlink()] == ["own.csv"]


def test_a_disk_without_links_gets_the_same_export(minutes, report, tmp_path, monkeypatch):
    monkeypatch.setattr(Path, "symlink_to", refuse)
    minutes.export(tmp_path)
    written = report.export(tmp_path)
    assert tables_in(tmp_path).keys() == {path.name for path in written}


def test_a_file_that_a_program_has_open_undoes_the_export(minutes, report, tmp_path, monkeypatch):
    minutes.export(tmp_path)
    (tmp_path / ".agendaparse-export").unlink()  # so that backups are made
    before = sorted(tmp_path.rglob("*")), tables_in(tmp_path)
    replace = Path.replace
    monkeypatch.setattr(Path, "replace", lambda path, to: refuse() if to.name == "reports.csv" else replace(path, to))
    with pytest.raises(SourceError, match=r"reports\.csv"):
        report.export(tmp_path)
    assert (sorted(tmp_path.rglob("*")), tables_in(tmp_path)) == before


@pytest.mark.parametrize("has_checksums", [True, False])
def test_an_export_of_some_tables_leaves_the_others(minutes, report, tmp_path, has_checksums):
    minutes.export(tmp_path)
    if not has_checksums:
        (tmp_path / ".agendaparse-export").unlink()
    earlier = tables_in(tmp_path)
    (path,) = report.export(tmp_path, tables="resolutions")
    assert tables_in(tmp_path) == earlier | {"resolutions.csv": path.read_bytes()} != earlier
    assert [path.name for path in tmp_path.rglob("*.bak")] == ([] if has_checksums else ["resolutions.csv.bak"])


@pytest.mark.parametrize("has_checksums", [True, False])  # a copy of `*.csv` has none
def test_the_tables_that_stayed_are_still_known_as_exported(minutes, report, tmp_path, has_checksums):
    minutes.export(tmp_path)
    if not has_checksums:
        (tmp_path / ".agendaparse-export").unlink()
    report.export(tmp_path, tables="resolutions")
    written = report.export(tmp_path)
    assert tables_in(tmp_path).keys() == {path.name for path in written}
