"""`make precommit` runs the tests that mirror the changed files."""

import re
import shutil
import subprocess

import pytest

from tools import nearest_tests
from tools.folders import ROOT


@pytest.mark.parametrize(
    ("changed", "folders"),
    [
        ("src/agendaparse/layout/tables/stitch.py", "layout/tables"),
        ("src/agendaparse/layout/lines.py", "layout"),
        ("src/agendaparse/archive/query/search/words.py", "archive/query"),
        ("src/agendaparse/api.py", "api"),
        ("src/agendaparse/grammar/dates.py", "grammar"),
        ("src/agendaparse/grammar/debates/acts.py", "grammar/debates extractors/minutes/debate"),
        ("src/agendaparse/extractors/reports/grids.py", "extractors/reports"),
        ("src/agendaparse/_pyinstaller/hook.py", "project"),
        ("tests/split/build.py", "split"),
        ("tools/compare/report.py", "tools/compare"),
        ("fixtures/render/manifest.py", "fixtures"),
        ("docs/schema.json", "docs"),
        ("README.md", "docs"),
        ("pyproject.toml", "project"),
    ],
)
def test_a_file_has_the_tests_of_the_nearest_folder_that_mirrors_it(changed, folders):
    found = {file.removeprefix("tests/").rpartition("/")[0] for file in nearest_tests.nearest_tests([changed])}
    assert found == set(folders.split())


def test_a_changed_test_file_is_run_alone_unless_it_was_deleted():
    changed = ["tests/grammar/test_dates.py", "tests/grammar/test_deleted.py"]
    assert nearest_tests.nearest_tests(changed) == changed[:1]


def test_the_subjects_of_the_grammar_and_their_extractors_exist():
    for subject, extractors in nearest_tests.EXTRACTORS_OF_GRAMMAR.items():
        assert (ROOT / nearest_tests.PACKAGE / "grammar" / subject).is_dir()
        assert all((ROOT / "tests/extractors" / name).is_dir() for name in extractors)


@pytest.mark.parametrize("word", nearest_tests.PRIVACY_WORDS)
def test_the_tests_of_privacy_are_found_and_none_waits_for_a_release(word):
    files = [file for file in nearest_tests.privacy_tests() if word in file]
    assert files
    assert [file for file in files if re.search(r"mark\.(release|sample)\b", (ROOT / file).read_text("utf8"))] == []


@pytest.mark.skipif(not shutil.which("git"), reason="needs git")
def test_edited_moved_and_new_files_have_changed(tmp_path, monkeypatch):
    def git(*arguments):
        identity = ["-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *identity, *arguments], cwd=tmp_path, check=True, capture_output=True)

    for name in ("edited", "moved", "same"):
        (tmp_path / name).write_text(name)
    git("init")
    git("add", ".")
    git("commit", "-m", "Start")
    git("mv", "moved", "renamed")
    (tmp_path / "edited").write_text("other")
    (tmp_path / "new file").touch()
    monkeypatch.setattr(nearest_tests, "ROOT", tmp_path)
    assert sorted(nearest_tests.changed_files("HEAD")) == ["edited", "moved", "new file", "renamed"]
