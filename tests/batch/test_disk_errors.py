"""Each kind of file-system call of `batch` and `remove` fails in turn, and a second try completes the archive."""

import builtins
import errno
import os
import shutil
from collections import Counter
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from pathlib import Path
from types import SimpleNamespace

import pytest

import agendaparse
from agendaparse.archive.storage import lock
from agendaparse.batch import work
from agendaparse.batch.progress import Progress
from tests.batch.archives import assert_same
from tests.batch.stand_ins import run_batch
from tests.batch.withdrawn_paper import DRAFT, WITHDRAWN, folders_with_secret
from tests.matching.papers import minutes

pytestmark = pytest.mark.extended

CALLS = ("scandir", "stat", "open", "mkdir", "replace", "remove")
KEPT = "select count(*) from minutes where title = 'Weir'"


def submit(function, *args):
    future = Future()
    try:
        future.set_result(function(*args))
    except Exception as error:
        future.set_exception(error)
    return future


def batch(root, **options):
    engine = SimpleNamespace(width=1, submit=submit, interrupt=lambda: None)
    papers, archive = root / "papers", root / "archive"
    run_batch(papers, archive, engine=engine, ocr=False, progress=Progress(), retry=True, **options)


def upgrade_and_add(root):
    batch(root, version="99")


def remove(root):
    with suppress(agendaparse.UsageError):  # the first try may have finished
        agendaparse.remove_papers(root / "archive", "june.md")


@pytest.fixture
def root(tmp_path, monkeypatch):
    """A folder with an archive, and a paper that it lacks. Workers run in this process, where the calls fail."""
    here = SimpleNamespace(call=lambda function, *args, **_: function(*args))
    monkeypatch.setattr(work, "_supervisor", lambda setup: here)
    monkeypatch.setattr(lock, "_TAKEOVER_SECONDS", 0)
    root = tmp_path / "root"
    (root / "papers").mkdir(parents=True)
    (root / "papers/june.md").write_text(WITHDRAWN, "utf8")
    (root / "papers/july.md").write_text(minutes({"Weir": "the weir be mended"}, day=18), "utf8")
    batch(root)
    (root / "papers/draft.md").write_text(DRAFT, "utf8")
    shutil.copytree(root / "archive", tmp_path / "before")
    return root


@contextmanager
def failing(call, root, fails=None):
    """Count the calls on each folder under `root`. The one that `fails` names by folder and number gets an error."""
    module = builtins if call == "open" else os
    real = getattr(module, call)
    counts = Counter()

    def guarded(path=".", *args, **options):
        if isinstance(path, str | Path) and Path(path).is_relative_to(root):
            folder = Path(path).relative_to(root).parts[:2]
            if folder and not folder[-1].startswith(".draft-"):
                counts[folder] += 1
                if (folder, counts[folder]) == fails:
                    raise OSError(errno.EIO, os.strerror(errno.EIO), os.fspath(path))
        return real(path, *args, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(module, call, guarded)
        yield counts


@pytest.mark.sample(every=7)
@pytest.mark.parametrize("call", CALLS)
@pytest.mark.parametrize("command", [upgrade_and_add, remove])
def test_an_error_loses_nothing(root, command, call):
    archive, expected = root / "archive", root.with_name("expected")
    with failing(call, root) as counts:
        command(root)
    archive.rename(expected)
    assert counts
    for folder, count in counts.items():
        fails = (folder, (count + 1) // 2)
        shutil.copytree(root.with_name("before"), archive)
        with failing(call, root, fails), suppress(agendaparse.SourceError):
            command(root)
        with agendaparse.open_archive(archive) as opened:
            assert opened.sql(KEPT).fetchall() == [(1,)], fails
        command(root)
        assert_same(archive, expected)
        assert command is not remove or not folders_with_secret(archive)
        shutil.rmtree(archive)
