"""The process that `answers.py` measures. It takes a case and an archive, and prints the costs as JSON.

It works with version 0.10 or later on `PYTHONPATH`. Each case prepares its input and returns the work to be timed.
"""

import gc
import json
import runpy
import shutil
import sys
import time
import warnings
from collections.abc import Callable
from pathlib import Path
from statistics import median, mode

import agendaparse
from agendaparse.archive.reader import Archive

MIN_SECONDS = 0.7  # for which a case is repeated
TABLES = ("agenda_items", "attendance", "decisions", "recommendations", "rag_rows")
QUERIES = ("council", "budget", "planning application", '"be noted"', "road OR highway", "wellbeing", "KPIs", "financ*")

Work = Callable[[], object]


def stored_results(archive: Archive) -> Work:
    texts = [pack.to_json() for pack in archive.packs()]
    return lambda: [agendaparse.AgendaPack.from_json(text) for text in texts]


def pack_frames(archive: Archive) -> Work:
    packs = list(archive.packs())
    return lambda: [pack.to_frame(name, brief=True) for pack in packs for name in TABLES]


def list_frames(archive: Archive) -> Work:
    lists = []
    for pack in archive.packs():
        lists += [pack.agenda, pack.rag_tables, *(minutes.decisions() for minutes in pack.minutes)]
    return lambda: [records.to_frame() for records in lists if records]


def printed_frames(archive: Archive) -> Work:
    blocks = [block for pack in archive.packs() for section in pack.sections for block in section.blocks]
    return lambda: [block.table.to_frame() for block in blocks if block.table]


def council_frames(archive: Archive) -> Work:
    council = mode(row["council"] for row in archive.tables.files.rows("council") if row["council"])
    return lambda: [archive.tables[name].where(council=council).to_frame() for name in TABLES]


def brief_frames(archive: Archive) -> Work:
    return lambda: [archive.tables[name].to_frame(brief=True) for name in TABLES]


def all_brief_frames(archive: Archive) -> Work:
    return lambda: [table.to_frame(brief=True) for table in archive.tables.values()]


def search_index(archive: Archive) -> Work:
    shutil.rmtree(archive.store.path("cache"), ignore_errors=True)
    return lambda: archive.search("budget")


def searches(archive: Archive) -> Work:
    archive.search("minutes")
    return lambda: [archive.search(words).to_frame() for words in QUERIES]


def workbook(archive: Archive) -> Work:
    return lambda: archive.export(f"{archive.store.local}.xlsx")


CASES = {
    case.__name__: case
    for case in (
        stored_results,
        pack_frames,
        list_frames,
        printed_frames,
        council_frames,
        brief_frames,
        all_brief_frames,
        search_index,
        searches,
        workbook,
    )
}


def seconds_of(case: str, folder: str) -> float:
    """The processor time of a case. The archive is opened again, so that it has nothing cached."""
    with agendaparse.open_archive(folder) as archive, warnings.catch_warnings(action="ignore"):
        work = CASES[case](archive)
        gc.collect()
        start = time.process_time()
        work()
        return time.process_time() - start


def main(case: str, folder: str) -> None:
    seconds_of(case, folder)  # loads the code
    gc.freeze()  # or a case's time depends on whether a collection of all the modules' objects falls within it
    times: list[float] = []
    while sum(times) < MIN_SECONDS:
        times.append(seconds_of(case, folder))
    peak_mb = runpy.run_path(str(Path(__file__).with_name("measure.py")))["peak_mb"]  # `tools` is not on the path
    print(json.dumps({"seconds": median(times), "mb": peak_mb()}))


if __name__ == "__main__":
    main(*sys.argv[1:])
