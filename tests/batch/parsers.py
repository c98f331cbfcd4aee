"""Stand-ins for `agendaparse.parse`: a quick one, one that misbehaves on demand, and one that waits."""

import os
import re
import time
from pathlib import Path
from typing import Any, BinaryIO

import agendaparse
from agendaparse import models, url_secrets
from agendaparse.readers.source import open_source


def keeping_logins(source: str | BinaryIO, **options: Any) -> models.AgendaPack:
    """Parse, and leave the logins in URLs from now on, as earlier releases did."""
    url_secrets._LOGIN = re.compile("(?!)")
    return agendaparse.parse(source, **options)


def quick(source: str | BinaryIO, **_: Any) -> models.AgendaPack:
    """A pack with one agenda item, without reading a page."""
    opened = open_source(source)
    text = opened.content().decode(errors="replace")
    pack = models.Source(name=opened.name or None, sha256=opened.sha256, page_count=1)
    meeting = models.Meeting(council="Elmbury Town Council", committee="Elmbury Town Council")
    return models.AgendaPack(source=pack, meeting=meeting, agenda=(models.AgendaItem(title=text[:40] or "-"),))


def misbehaving(source: str | BinaryIO, **options: Any) -> models.AgendaPack:
    """Misbehave as the first word of the file asks: eat (memory), crash, crash once, fail or print noise."""
    text = open_source(source).content().decode(errors="replace")

    if text.startswith("eat"):
        held = []
        while True:
            held.append(os.urandom(1 << 20) * 8)
    elif text.startswith("crash"):
        os.abort()
    elif text.startswith("once"):  # crashes the first time only
        marker = Path(text.split()[1])
        if not marker.exists():
            marker.touch()
            os._exit(9)
    elif text.startswith("fail"):
        raise ZeroDivisionError("a defect")
    elif text.startswith("noise"):
        print("this must not reach the parent")
        os.write(1, b"nor this")
    return quick(source, **options)


def gated(source: str | BinaryIO, **options: Any) -> models.AgendaPack:
    """Before parsing a file that says "wait PATH", leave a marker beside that path and wait until it exists."""
    word, _, gate = open_source(source).content().decode().partition("\n")[0].partition(" ")
    if word == "wait":
        Path(f"{gate}-waiting-{os.getpid()}").touch()
        while not Path(gate).exists():
            time.sleep(0.02)
    return quick(source, **options)


def workers_waiting(gate: Path) -> int:
    """The number of processes that have reached a gate."""
    return len(list(gate.parent.glob(f"{gate.name}-waiting-*")))


def write_gated_papers(folder: Path, gate: Path, *, free: int, waiting: int) -> Path:
    """Write papers for `gated`: first those that are parsed at once, then those that wait for the gate."""
    folder.mkdir()
    for number in range(free + waiting):
        (folder / f"{number:02}.pdf").write_text(f"Item {number}" if number < free else f"wait {gate}\n{number}")
    return folder
