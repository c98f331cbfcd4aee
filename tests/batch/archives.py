"""Helpers for reading and comparing archives."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from agendaparse.archive.storage.folder import Store, open_store
from agendaparse.archive.storage.manifest import Catalogue, load_catalogue
from agendaparse.archive.storage.migrations import read_part
from agendaparse.tabular.definitions.schema import TABLES

MEASURED = {"recorded", "added", "seconds", "peak_mb"}
"""Columns of `files` that differ from run to run."""


def table(store: Store, name: str) -> list[dict[str, Any]]:
    """All rows of a table, in the order of their ids."""
    return _rows(load_catalogue(store), name)


def _rows(catalogue: Catalogue, name: str) -> list[dict[str, Any]]:
    chunks = [chunk for chunk, manifest in catalogue.chunks.items() if name in manifest.tables]
    rows = [row for chunk in chunks for row in read_part(catalogue.store, name, chunk).to_pylist()]
    return sorted(rows, key=lambda row: row["id"])


def content(path: Store | Path | str) -> dict[str, list[dict[str, Any]]]:
    """All rows of all tables, without the times and memory figures that vary between runs."""
    catalogue = load_catalogue(path if isinstance(path, Store) else open_store(path))
    tables = {name: _rows(catalogue, name) for name in TABLES}
    for row in tables["files"]:
        for column in MEASURED:
            del row[column]
        if row["reason"] in ("memory", "timeout"):
            del row["message"]
    return tables


def assert_same(one: Store | Path | str, other: Store | Path | str) -> None:
    """Assert that two archives have the same rows, without duplicates."""
    left, right = content(one), content(other)
    for name in TABLES:
        ids = [row["id"] for row in left[name]]
        assert len(set(ids)) == len(ids), f"{name} has duplicate rows"
        assert ids == [row["id"] for row in right[name]], name
        for mine, theirs in zip(left[name], right[name], strict=True):
            differs = {column: (mine[column], theirs[column]) for column in mine if mine[column] != theirs[column]}
            assert not differs, f"{name} {mine['id']} {mine.get('name')}"


def wait_for_packs(archive: Path, count: int, is_running: Callable[[], bool]) -> None:
    """Wait until a running batch has stored a number of packs."""
    while len(list(archive.glob("packs/*/[!.]*"))) < count:
        assert is_running(), "the run ended early"
        time.sleep(0.01)


def start_script(script: str, *arguments: object, prefix: Sequence[str] = ()) -> subprocess.Popen[str]:
    """Run Python code in a new process that can import the tests' helpers. `prefix` is a command that starts it."""
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(path for path in sys.path if path)}
    command = [*prefix, sys.executable, "-c", script, *map(str, arguments)]
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=environment)


def press_ctrl_c(process: subprocess.Popen[str]) -> None:
    """Interrupt a running batch, and wait until it says that it is stopping."""
    process.send_signal(signal.SIGINT)
    assert any("Stopping" in line for line in process.stderr)


def files(path: Path | str) -> dict[str, dict[str, Any]]:
    """The rows of the table `files`, by source."""
    return {row["source"]: row for row in table(open_store(path), "files")}
