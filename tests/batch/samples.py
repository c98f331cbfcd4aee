"""The sample packs and the workers that parse them, shared because making either takes longer than most tests."""

import atexit
import shutil
import tempfile
from functools import cache
from pathlib import Path
from types import SimpleNamespace

from agendaparse.batch import engines, run_batch
from agendaparse.batch.progress import Progress
from tools import run_cache

LIMITS = {"timeout": 300.0, "memory": 300}
"""Limits that only `glutton.pdf` exceeds, however busy the machine is."""


@cache
def shared_engine():
    """Two workers for all tests of this process. Their children exit with it."""
    engine = engines.Local(2)
    atexit.register(engine.close)
    return engine


def use_shared_engine(monkeypatch):
    """Make the command line and `run_batch` use the shared workers instead of starting their own."""
    engine = shared_engine()
    borrowed = SimpleNamespace(width=engine.width, submit=engine.submit, interrupt=engine.interrupt, close=lambda: None)
    monkeypatch.setattr(engines, "make_engine", lambda *_, **__: borrowed)


def all_samples() -> Path:
    """A folder of 59 good and broken files. The file that hangs is beside it, so that only one test waits for it."""

    def write():
        from fixtures.archive import make  # needs typst

        folder = _new_folder() / "samples"
        make(folder)
        (folder / "broken/hangs.pdf").rename(folder.with_name("hangs.pdf"))
        return folder

    return run_cache.shared("all samples", write)


def few_samples() -> Path:
    """One council's 18 packs, a duplicate in a zip file, and the five broken files that fail at once."""

    def copy():
        others = shutil.ignore_patterns("stanbridge", "wrenfield", "glutton.pdf")
        return shutil.copytree(all_samples(), _new_folder() / "samples", ignore=others)

    return run_cache.shared("few samples", copy)


def archive_of(folder: Path) -> Path:
    """The archive of a folder, from a local run without interruptions. Tests must not change it."""

    def build():
        out = _new_folder() / "archive"
        run_batch([str(folder)], out, engine=shared_engine(), progress=Progress(), **LIMITS)
        return out

    return run_cache.shared(("archive", folder), build)


def _new_folder() -> Path:
    return Path(tempfile.mkdtemp(dir=run_cache.folder()))
