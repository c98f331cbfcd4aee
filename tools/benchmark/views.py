"""Time each view on a generated archive of one council.

    python -m tools.benchmark.views [PAPERS] [--keep FOLDER]

The papers are those of `linking.py`, and each item of business also has a debate with recorded votes, so that a member
has hundreds of them. The times are CPU seconds, on an archive that has just been opened and whose search index exists.
`make bench` includes the table. The exit code is 1 if a view takes more than a second to find and to display, or if a
meeting with ten times the items takes over fifteen times as long to display.
"""

import argparse
import sys
import tempfile
import time
import timeit
from collections.abc import Callable, Iterator
from itertools import islice
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

import agendaparse
from agendaparse import models as m
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.reader import Archive
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.batch.run import FILES_PER_CHUNK
from tools.benchmark import linking
from tools.builders.archive import ELMBURY, store_pack

PAPERS = 1_000
MAX_SECONDS = 1.0
RUNS = 3
MEETING = 7  # whose views are timed
UNMINUTED = 6  # whose minutes are left out, so that its view is a briefing
SUBJECT = "harbour dues"  # which the first debate of every fourth meeting decides
ITEMS = (20, 200)
MAX_GROWTH = 15
ITEM = """## {0}. Berth {0}

The Harbour Master described the state of berth {0}, and answered questions about it.

Councillor Elm moved, seconded by Councillor Oak, that berth {0} be let. Carried by 2 votes to 1.

RESOLVED that berth {0} be let for a year.

"""


class Timing(NamedTuple):
    view: str
    query_seconds: float
    display_seconds: float
    kilobytes: float


def with_debate(item: m.MinuteItem, members: list[m.Person], subject: str) -> m.MinuteItem:
    """An item with a motion, a lost amendment, two recorded votes and a decision in two clauses."""
    clauses = (
        m.ResolutionClause(label="a", text=f"the plan for {subject} be adopted; and"),
        m.ResolutionClause(label="b", text="its cost be met from reserves."),
    )
    text = "that: " + " ".join(f"({clause.label}) {clause.text}" for clause in clauses)
    most, few = (m.VoteSide(count=len(side), people=side) for side in (members[:6], members[6:]))
    motions = (
        m.Motion(text=text, proposer=members[0], seconder=members[1]),
        m.Motion(
            kind="amendment", text="that the cost be borrowed.", proposer=members[-1], outcome="lost",
            vote=m.Vote(ayes=few, noes=most),
        ),
        m.Motion(kind="substantive", text=text, outcome="carried", vote=m.Vote(ayes=most, noes=few)),
    )  # fmt: skip
    decision = m.Resolution(text=text, clauses=clauses, motion_index=2)
    return m.MinuteItem(**dict(item) | {"motions": motions, "resolutions": (decision,)})


def with_debates(minutes: m.Minutes) -> m.Minutes:
    members = [entry.person for entry in minutes.attendance]
    standing = len(linking.STANDING)
    subjects = [item.title.lower() for item in minutes.items[standing:]]
    if minutes.date.toordinal() % 4 == 0:
        subjects[0] = SUBJECT
    debates = (
        with_debate(item, members, subject) for item, subject in zip(minutes.items[standing:], subjects, strict=True)
    )
    return m.Minutes(**dict(minutes) | {"items": (*minutes.items[:standing], *debates)})


def papers(count: int) -> Iterator[tuple[str, m.AgendaPack]]:
    for number in range(count // linking.FILES_PER_MEETING):
        for path, pack in linking.papers(number):
            if any(minutes.date == linking.meeting_date(UNMINUTED) for minutes in pack.minutes):
                continue
            yield path, m.AgendaPack(**dict(pack) | {"minutes": tuple(map(with_debates, pack.minutes))})


def build(folder: Path, count: int) -> None:
    store = open_store(folder, create=True)
    rows = (store_pack(store, pack, path) | {"council": ELMBURY} for path, pack in papers(count))
    while chunk := list(islice(rows, FILES_PER_CHUNK)):
        write_chunk(store, new_chunk(), chunk)
    update_links(store)


def _pack(archive: Archive, name: str) -> m.AgendaPack:
    return archive.pack(archive.tables.files.where(source=f"/papers/{MEETING}/{name}.pdf").rows("pack")[0]["pack"])


QUERIES: dict[str, Callable[[Archive], Any]] = {
    "archive": lambda archive: archive,
    "meeting": lambda archive: archive.meeting(**linking.meeting_name(MEETING)),
    "briefing": lambda archive: archive.meeting(**linking.meeting_name(UNMINUTED)),
    "person": lambda archive: archive.person(linking.minutes(MEETING).attendance[0].person.name)[0],
    "timeline": lambda archive: archive.timeline(SUBJECT),
    "search hits": lambda archive: archive.search(SUBJECT),
    "pack": lambda archive: _pack(archive, "Printed minutes"),
    "item": lambda archive: _pack(archive, "Printed minutes").minutes[0].items[-1],
    "report": lambda archive: _pack(archive, "Report 1").reports[0],
}


def timed(folder: Path, view: str) -> Timing:
    """Time one query and its display, which gives a notebook both HTML and text."""
    start = time.process_time()
    with agendaparse.open_archive(folder) as archive:
        result = QUERIES[view](archive)
        found = time.process_time()
        stored = "".join(result._repr_mimebundle_().values())
        return Timing(view, found - start, time.process_time() - found, len(stored.encode()) / 1000)


def measure_views(folder: Path, count: int = PAPERS) -> list[Timing]:
    """The median times of each view. The archive is built unless the folder exists."""
    if not folder.exists():
        build(folder, count)
    timings = []
    for view in QUERIES:
        timed(folder, view)  # loads the code, and builds the search index
        _, *columns = zip(*(timed(folder, view) for _ in range(RUNS)), strict=True)
        timings.append(Timing(view, *map(median, columns)))
    return timings


def growth() -> dict[str, float]:
    """How many times as long the larger of two meetings takes to display, as text and as HTML."""

    def seconds(show: Callable[[], object]) -> float:
        return min(timeit.repeat(show, timer=time.process_time, number=1, repeat=2 * RUNS))

    title = "# Minutes of the Harbour Committee held on 4 June 2030\n\n"
    texts = (title + "".join(map(ITEM.format, range(1, count + 1))) for count in ITEMS)
    small, large = (agendaparse.parse_text(text).minutes[0] for text in texts)
    return {
        "text": seconds(large.__str__) / seconds(small.__str__),
        "HTML": seconds(large._repr_html_) / seconds(small._repr_html_),
    }


def view_table(timings: list[Timing]) -> str:
    rows = (f"| {view} | {query:.2f} | {display:.2f} | {size:.0f} |\n" for view, query, display, size in timings)
    return "| view | to find (s) | to display (s) | stored (kB) |\n| --- | --- | --- | --- |\n" + "".join(rows)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("papers", type=int, nargs="?", default=PAPERS, help="the size of the archive")
    parser.add_argument("--keep", type=Path, help="a folder in which to keep the archive for the next run")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        timings = measure_views(options.keep or Path(folder, "archive"), options.papers)
    print(view_table(timings))
    ratios = growth()
    for form, ratio in ratios.items():
        print(f"Ten times the items take {ratio:.1f} times as long as {form}.")
    is_slow = any(timing.query_seconds + timing.display_seconds > MAX_SECONDS for timing in timings)
    return int(is_slow or max(ratios.values()) > MAX_GROWTH)


if __name__ == "__main__":
    sys.exit(main())
