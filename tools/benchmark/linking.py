"""Time the linking of generated archives of one council, and of one more meeting.

    python -m tools.benchmark.linking [--unnamed] [FILES...]

Each meeting is a folder of ten files: an agenda, its minutes, the previous minutes, four reports and three appendices.
The times are CPU seconds. The exit code is 1 if a link is wrong, if 10,000 files take a minute, or if the time grows
more than half as fast again as the number of files.

With --unnamed, no paper names the council. The same papers are also linked as if `--council` had named it, and the exit
code is 1 too if the default takes more than 1.5 times as long, or finds other numbers of people or matters.
"""

import argparse
import datetime as dt
import hashlib
import random
import sys
import tempfile
import time
from collections.abc import Iterator
from itertools import islice
from typing import NamedTuple

import agendaparse
from agendaparse import models as m
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import Store, open_store
from agendaparse.archive.storage.manifest import load_catalogue, new_chunk
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.batch.run import FILES_PER_CHUNK
from tools.builders.archive import ELMBURY, store_pack

FILES_PER_MEETING = 10
MAX_SECONDS_PER_FILE = 0.006
MAX_GROWTH = 1.5
MAX_COST_OF_UNNAMED = 1.5
ELECTION = dt.date(1999, 5, 6)
TERM = dt.timedelta(days=4 * 365 + 1)  # after which the members change
VENUE = "Town Hall, Quay Street, EL1 2AB"
COMMITTEES = [f"{name} Committee" for name in "Audit Parks Housing Roads Schools Leisure Markets Harbour".split()]
SYLLABLES = "ba do fe gi ku la mo ne pi ru".split()
WORDS = [f"{a}{b}{c}n".title() for a in SYLLABLES for b in SYLLABLES for c in SYLLABLES]
STANDING = ["Apologies for Absence", "Declarations of Interest", "Minutes"]


def meeting_date(number: int) -> dt.date:
    return dt.date(2000, 1, 3) + dt.timedelta(days=5 * number)


def meeting_name(number: int) -> dict[str, object]:
    return {"council": ELMBURY, "committee": COMMITTEES[number % len(COMMITTEES)], "date": meeting_date(number)}


def titles(number: int) -> list[str]:
    """The business of a meeting. Its first item was the last of the meeting before."""
    own, before = (random.Random(seed).sample(WORDS, 9) for seed in (number, number - 1))
    return [" ".join(words) for words in (before[6:], own[:3], own[3:6], own[6:])]


def minutes(number: int) -> m.Minutes:
    """The minutes of a meeting, without agenda item numbers. Movers are named by surname alone."""
    term = (meeting_date(number) - ELECTION) // TERM
    first = number % len(COMMITTEES) * 6 + term * 20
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
    yield paper("Agenda", "front_sheet", f"Agenda for {name['date']}", meeting=m.Meeting(**name), agenda=agenda)
    for file, own in (("Printed minutes", minutes(number)), ("Previous minutes", minutes(number - len(COMMITTEES)))):
        yield paper(file, "minutes", f"Minutes of {own.date}", minutes=(own,))
    for index, title in enumerate(business):
        subject = f"Survey of {WORDS[(number + index) % len(WORDS)]}"
        report = m.Report(
            title=f"{title}: Update", committee=name["committee"], date=name["date"],
            appendices=(f"Appendix A - {subject}",), recommendations=(m.Recommendation(text="That it be agreed."),),
        )  # fmt: skip
        yield paper(f"Report {index}", "report", f"{title} is due. " * 40, reports=(report,))
        if index:
            yield paper(f"Appendix A {subject}", "appendix", f"{subject} was made. " * 40)


def without_council(pack: m.AgendaPack) -> m.AgendaPack:
    """The same result with an address in place of the council's name."""
    change = {"council": None, "venue": VENUE}
    meeting = pack.meeting and pack.meeting.model_copy(update=change)
    sets = tuple(one.model_copy(update=change) for one in pack.minutes)
    return pack.model_copy(update={"meeting": meeting, "minutes": sets})


def add_meetings(store: Store, numbers: range, *, is_printed: bool = True, council: str | None = ELMBURY) -> None:
    """Store the papers of some meetings. `council` is the name that the user gives."""
    rows = (
        store_pack(store, pack if is_printed else without_council(pack), path) | {"council": council}
        for number in numbers
        for path, pack in papers(number)
    )
    while chunk := list(islice(rows, FILES_PER_CHUNK)):
        write_chunk(store, new_chunk(), chunk)


def timed_linking(store: Store) -> tuple[float, int]:
    """The CPU time of linking, and the number of chunks of files that it replaced."""
    before, start = set(load_catalogue(store).chunks_with("files")), time.process_time()
    update_links(store)
    return time.process_time() - start, len(before - set(load_catalogue(store).chunks))


class Result(NamedTuple):
    """The time to link an archive, and what it then has."""

    seconds: float
    unlinked: int
    people: int
    matters: int


def measure(files: int, *, is_printed: bool, council: str | None) -> Result:
    """Link an archive and then one more meeting, and print the times."""
    meetings = files // FILES_PER_MEETING
    with tempfile.TemporaryDirectory() as folder:
        store = open_store(folder, create=True)
        add_meetings(store, range(meetings), is_printed=is_printed, council=council)
        seconds, chunks = timed_linking(store)
        add_meetings(store, range(meetings, meetings + 1), is_printed=is_printed, council=council)
        more_seconds, more_chunks = timed_linking(store)
        with agendaparse.open_archive(folder) as archive:
            tables = archive.tables
            unlinked = len(tables.files.where(item_id=None)) - 2 * (meetings + 1)  # agendas and minutes
            nobody = len(tables.people.where(person_id=None))
            people, matters = len(tables.persons), len({row["matter_id"] for row in tables["items"].rows("matter_id")})
    print(
        f"{files:,} files of {council or 'no known council'}: {seconds:.1f} s, {chunks} chunks rewritten; "
        f"one more meeting: {more_seconds:.1f} s, {more_chunks} chunks; {unlinked} files without their item, "
        f"{people:,} people, {matters:,} matters"
    )
    return Result(seconds, abs(unlinked) + nobody, people, matters)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", type=int, nargs="*", default=[1_000, 10_000], help="the size of each archive")
    parser.add_argument("--unnamed", action="store_true", help="use papers that name no council")
    options = parser.parse_args()
    per_file, has_failed = [], False
    for files in options.files:
        result = named = measure(files, is_printed=not options.unnamed, council=ELMBURY)
        if options.unnamed:
            result = measure(files, is_printed=False, council=None)
            print(f"  {result.seconds / named.seconds:.2f} times as long as with the council's name")
            has_failed |= result.seconds > MAX_COST_OF_UNNAMED * named.seconds
            has_failed |= (result.people, result.matters) != (named.people, named.matters)
        has_failed |= result.unlinked > 0
        per_file.append(result.seconds / files)
    return 1 if has_failed or per_file[-1] > min(MAX_SECONDS_PER_FILE, MAX_GROWTH * per_file[0]) else 0


if __name__ == "__main__":
    sys.exit(main())
