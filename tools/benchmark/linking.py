"""Time the linking of generated archives of one council, and of one more meeting.

    python -m tools.benchmark.linking [FILES...]

Each meeting is a folder of ten files: an agenda, its minutes, the previous minutes, four reports and three appendices.
The times are CPU seconds. The exit code is 1 if a link is wrong, if 10,000 files take a minute, or if the time grows
more than half as fast again as the number of files.
"""

from __future__ import annotations

import argparse
import datetime as dt
import hashlib
import random
import sys
import tempfile
import time
from collections.abc import Iterator
from itertools import islice

import agendaparse
from agendaparse import models as m
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import Store, open_store
from agendaparse.archive.storage.manifest import load_catalogue, new_chunk
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.batch.run import FILES_PER_CHUNK
from tests.archive.small import ELMBURY, store_pack

FILES_PER_MEETING = 10
MAX_SECONDS_PER_FILE = 0.006
MAX_GROWTH = 1.5
COMMITTEES = [f"{name} Committee" for name in "Audit Parks Housing Roads Schools Leisure Markets Harbour".split()]
SYLLABLES = "ba do fe gi ku la mo ne pi ru".split()
WORDS = [f"{a}{b}{c}n".title() for a in SYLLABLES for b in SYLLABLES for c in SYLLABLES]
STANDING = ["Apologies for Absence", "Declarations of Interest", "Minutes"]


def meeting_name(number: int) -> dict[str, object]:
    date = dt.date(2000, 1, 3) + dt.timedelta(days=5 * number)
    return {"council": ELMBURY, "committee": COMMITTEES[number % len(COMMITTEES)], "date": date}


def titles(number: int) -> list[str]:
    """The business of a meeting. Its first item was the last of the meeting before."""
    own, before = (random.Random(seed).sample(WORDS, 9) for seed in (number, number - 1))
    return [" ".join(words) for words in (before[6:], own[:3], own[3:6], own[6:])]


def minutes(number: int) -> m.Minutes:
    """The minutes of a meeting, without agenda item numbers. Movers are named by surname alone."""
    first = number % len(COMMITTEES) * 6 + number // 300 * 20  # members change every four years
    surnames = [WORDS[(first + seat) % len(WORDS)] for seat in range(9)]
    mover = m.Person(name=surnames[0], office="Cllr", raw=surnames[0])
    items = [
        m.MinuteItem(
            number=str(100 + index), title=title.upper(), paragraphs=(m.MinuteParagraph(text=f"{title} was heard."),),
            motions=(m.Motion(kind="original", proposer=mover, outcome="carried"),) if index >= len(STANDING) else (),
        )
        for index, title in enumerate([*STANDING, *titles(number)])
    ]  # fmt: skip
    people = (m.Person(name=f"A {surname}", office="Cllr", raw=surname) for surname in surnames)
    attendance = tuple(m.Attendance(person=person, status="present") for person in people)
    return m.Minutes(**meeting_name(number), items=tuple(items), attendance=attendance)


def papers(number: int) -> Iterator[tuple[str, m.AgendaPack]]:
    """The path and the parsed result of each file of a meeting."""

    def paper(name: str, kind: str, text: str, **parts: object) -> tuple[str, m.AgendaPack]:
        path = f"/papers/{number}/{name}.pdf"
        source = m.Source(name=f"{name}.pdf", sha256=hashlib.sha256(path.encode()).hexdigest())
        section = m.Section(kind=kind, blocks=(m.SectionBlock(kind="paragraph", text=text),))
        return path, m.AgendaPack(source=source, sections=(section,), **parts)

    name, business = meeting_name(number), titles(number)
    agenda = tuple(m.AgendaItem(number=str(n), title=title) for n, title in enumerate([*STANDING, *business], 1))
    yield paper("Agenda", "front_sheet", "Agenda", meeting=m.Meeting(**name), agenda=agenda)
    yield paper("Printed minutes", "minutes", "Minutes", minutes=(minutes(number),))
    yield paper("Previous minutes", "minutes", "Minutes", minutes=(minutes(number - len(COMMITTEES)),))
    for index, title in enumerate(business):
        subject = f"Survey of {WORDS[(number + index) % len(WORDS)]}"
        report = m.Report(
            title=f"{title}: Update", committee=name["committee"], date=name["date"],
            appendices=(f"Appendix A - {subject}",), recommendations=(m.Recommendation(text="That it be agreed."),),
        )  # fmt: skip
        yield paper(f"Report {index}", "report", f"{title} is due. " * 40, reports=(report,))
        if index:
            yield paper(f"Appendix A {subject}", "appendix", f"{subject} was made. " * 40)


def add_meetings(store: Store, numbers: range) -> None:
    rows = (store_pack(store, pack, path) | {"council": ELMBURY} for n in numbers for path, pack in papers(n))
    while chunk := list(islice(rows, FILES_PER_CHUNK)):
        write_chunk(store, new_chunk(), chunk)


def timed_linking(store: Store) -> tuple[float, int]:
    """The CPU time of linking, and the number of chunks of files that it replaced."""
    before, start = set(load_catalogue(store).chunks_with("files")), time.process_time()
    update_links(store)
    return time.process_time() - start, len(before - set(load_catalogue(store).chunks))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", type=int, nargs="*", default=[1_000, 10_000], help="the size of each archive")
    per_file, wrong = [], 0
    for files in parser.parse_args().files:
        meetings = files // FILES_PER_MEETING
        with tempfile.TemporaryDirectory() as folder:
            store = open_store(folder, create=True)
            add_meetings(store, range(meetings))
            seconds, chunks = timed_linking(store)
            add_meetings(store, range(meetings, meetings + 1))
            more_seconds, more_chunks = timed_linking(store)
            with agendaparse.open_archive(folder) as archive:
                unlinked = len(archive.tables.files.where(item_id=None)) - 2 * (meetings + 1)  # agendas and minutes
                wrong += abs(unlinked) + len(archive.tables.people.where(person_id=None))
        per_file.append(seconds / files)
        print(
            f"{files:,} files: {seconds:.1f} s, {chunks} chunks rewritten; "
            f"one more meeting: {more_seconds:.1f} s, {more_chunks} chunks; {unlinked} files without their item"
        )
    return 1 if wrong or per_file[-1] > min(MAX_SECONDS_PER_FILE, MAX_GROWTH * per_file[0]) else 0


if __name__ == "__main__":
    sys.exit(main())
