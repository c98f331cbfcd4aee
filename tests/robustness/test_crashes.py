"""Interrupts and threads must not crash the interpreter. Each scenario runs in a process of its own.

For a longer run: `python -m tests.robustness.test_crashes interrupts 200`, or the same with `threads 500`.
"""

import os
import random
import signal
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from importlib.util import find_spec
from pathlib import Path

import pytest

import agendaparse
from agendaparse.readers import read
from tests.readers.pdf.build import pdf_of, text
from tools.folders import ROOT

pytestmark = pytest.mark.extended

ROWS = [("Ref", "Action", "RAG"), *((f"C{n}", f"Repair groyne {n}", "Green") for n in range(1, 9))]


def paper() -> bytes:
    """Minutes with a ruled table, so that every entry point has something to work on."""
    content = text("Minutes of the meeting of the Harbour Committee held on 9 March 2027", y=740)
    content += text("Present: Councillors Orla Finch (Chair) and Piers Lamb", y=710)
    for row, cells in enumerate(ROWS):
        for column, cell in enumerate(cells):
            x, y = 100 + 120 * column, 600 - 20 * row
            content += f"{x} {y} 120 20 re S " + text(cell, x + 4, y + 6, "/B 10 Tf" * (column % 2))
    return pdf_of(content)


def interrupts(count: int) -> None:
    """Raise KeyboardInterrupt from a signal at random moments of a read; the next read must be unaffected."""
    data, chance, caught = paper(), random.Random(1), 0
    expected = read(data).pages
    signal.signal(signal.SIGALRM, signal.default_int_handler)
    while caught < count:
        try:
            signal.setitimer(signal.ITIMER_REAL, chance.uniform(0.0001, 0.004))
            pages = read(data).pages
            signal.setitimer(signal.ITIMER_REAL, 0)
        except KeyboardInterrupt:
            caught += 1
            pages = read(data).pages
        assert pages == expected


def threads(count: int) -> None:
    """Call the entry points that use PDFium in random order from four threads."""
    from typer.main import get_command

    from agendaparse.cli import app

    commands = get_command(app).commands
    reading_arguments = threading.Lock()  # Typer sets and deletes an environment variable while it does so

    def command(name: str, *arguments: str) -> bool:
        with reading_arguments:
            context = commands[name].make_context(name, list(arguments))
        with context:
            commands[name].invoke(context)
        return Path(arguments[-1]).exists()

    data = paper()
    pack = agendaparse.parse(data)
    evidence = agendaparse.show_evidence(data, pack.minutes[0]).tobytes()
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "paper.pdf")
        path.write_bytes(data)
        jobs = [
            lambda _: agendaparse.parse(data) == pack,
            lambda _: agendaparse.parse(path, engine="pdfplumber").minutes,
            lambda _: agendaparse.show_evidence(data, pack.minutes[0]).tobytes() == evidence,
            lambda n: command("inspect", str(path), "--page", "1", "-o", f"{folder}/{n}.png"),
            lambda n: command("review", str(path), "-o", f"{folder}/{n}.html"),
        ]
        if find_spec("camelot"):
            jobs.append(lambda _: agendaparse.parse(data, tables="camelot").minutes)
        chosen = (jobs * count)[:count]
        random.Random(1).shuffle(chosen)
        sys.setswitchinterval(1e-4)
        with ThreadPoolExecutor(4) as pool:
            assert all(pool.map(lambda n: chosen[n](n), range(count)))


@pytest.mark.sample(every=2)
@pytest.mark.parametrize(("scenario", "count"), [("interrupts", 150), ("threads", 36)])
@pytest.mark.skipif(os.name != "posix", reason="needs interval timers")
def test_the_interpreter_survives(scenario, count):
    command = [sys.executable, "-m", "tests.robustness.test_crashes", scenario, str(count)]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr[-2000:]


if __name__ == "__main__":
    {"interrupts": interrupts, "threads": threads}[sys.argv[1]](int(sys.argv[2]))
