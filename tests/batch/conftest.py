"""Fixtures that the tests of `batch` share: a folder of files, its archive, and running workers."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace

import pytest

from agendaparse.batch import engines, run_batch
from agendaparse.batch.engines import Local
from agendaparse.batch.progress import Progress
from fixtures.archive import make

LIMITS = {"timeout": 300.0, "memory": 300}
"""Limits that only `glutton.pdf` exceeds, however busy the machine is."""


@pytest.fixture(scope="session")
def samples(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder of 59 good and broken files. The file that hangs is beside it, so that only one test waits for it."""
    folder = tmp_path_factory.mktemp("input") / "samples"
    make(folder)
    (folder / "broken/hangs.pdf").rename(folder.with_name("hangs.pdf"))
    return folder


@pytest.fixture(scope="session")
def engine() -> Iterator[Local]:
    """Two workers that all tests reuse, because starting their processes takes longer than most tests."""
    local = Local(2)
    yield local
    local.close()


@pytest.fixture
def shared_workers(engine: Local, monkeypatch: pytest.MonkeyPatch) -> None:
    """Make the command line use `engine` instead of starting its own workers."""
    borrowed = SimpleNamespace(width=engine.width, submit=engine.submit, interrupt=engine.interrupt, close=lambda: None)
    monkeypatch.setattr(engines, "make_engine", lambda *_, **__: borrowed)


@pytest.fixture(scope="session")
def reference_archive(samples: Path, engine: Local, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The archive of `samples`, from a run without interruptions."""
    out = tmp_path_factory.mktemp("reference_archive") / "archive"
    run_batch([str(samples)], out, engine=engine, progress=Progress(), **LIMITS)
    return out
