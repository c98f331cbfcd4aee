"""Time search on archives of repeated papers.

    python -m tools.benchmark.search [PAGES...] [--keep FOLDER]

The collections of the labelled queries are parsed once, and their results repeated with other years. The times are CPU
seconds. To measure another version on the same archives, run this module with its Python and the same `--keep`.
"""

import argparse
import hashlib
import re
import shutil
import statistics
import time
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import count, islice
from pathlib import Path

import agendaparse
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.batch import run_batch
from agendaparse.batch.run import FILES_PER_CHUNK
from agendaparse.models import AgendaPack
from tools.accuracy.common import read_labels
from tools.builders.archive import store_pack
from tools.folders import REAL_PAPERS

QUERIES = REAL_PAPERS / "search/queries.jsonl"
SUMS = ("band d", "net budget", "precept", "savings", "grass cutting")  # queries for figures
YEAR = re.compile(r'(?<=")\d{4}(?=-\d\d-\d\d")')


def repeated(packs: Sequence[AgendaPack], pages: int) -> Iterator[AgendaPack]:
    """The packs again and again, each time with new hashes and 4 years earlier, until they have so many pages."""
    for years in count(0, 4):
        for pack in packs:
            text = YEAR.sub(lambda year, years=years: str(int(year[0]) - years), pack.to_json())
            sha256 = hashlib.sha256(f"{pack.source.sha256}{years}".encode()).hexdigest()
            yield AgendaPack.model_validate_json(text.replace(pack.source.sha256, sha256))
            if (pages := pages - sum(len(section.pages) for section in pack.sections)) <= 0:
                return


def build(folder: Path, collections: Sequence[str], pages: int) -> None:
    packs = []
    for name in collections:
        parsed = folder.parent / name
        if not parsed.exists():
            papers = REAL_PAPERS / name / "papers"
            run_batch([str(papers if papers.is_dir() else papers.parent)], str(parsed))
        with agendaparse.open_archive(parsed) as archive:
            packs += archive.packs()
    store = open_store(folder, create=True)
    rows = (store_pack(store, pack, f"/{pack.source.sha256}.pdf") for pack in repeated(packs, pages))
    while chunk := list(islice(rows, FILES_PER_CHUNK)):
        write_chunk(store, new_chunk(), chunk)


def timed(query: Callable[[str], object], words: str) -> float:
    start = time.process_time()
    query(words)
    return time.process_time() - start


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pages", type=int, nargs="*", default=[5_000, 50_000])
    parser.add_argument("--keep", type=Path, default=Path("build/bench/search"), help="the folder of the archives")
    args = parser.parse_args()
    if not QUERIES.exists():
        parser.error(f"this needs the real papers and their queries, but {QUERIES} is absent (set AGENDAPARSE_PAPERS)")
    cases = read_labels(QUERIES)
    for pages in args.pages:
        folder = args.keep / str(pages)
        if not folder.exists():
            build(folder, sorted({case["papers"] for case in cases}), pages)
        shutil.rmtree(folder / "cache", ignore_errors=True)
        with agendaparse.open_archive(folder) as archive:
            indexing = timed(archive.search, '"qqq"')
            common = statistics.median(timed(archive.search, "council") for _ in range(3))
            times = [timed(archive.search, case["query"]) for case in cases]
            figure_indexing = timed(archive.figures, '"qqq"')
            searches = sum(timed(archive.search, words) for words in SUMS)
            figures = sum(timed(archive.figures, words) for words in SUMS)
            best_figures = sum(timed(partial(archive.figures, limit=20), words) for words in SUMS)
        size = sum(file.stat().st_size for file in (folder / "cache").iterdir())
        print(
            f"{pages:,} pages: index of {size / 1e6:.1f} MB in {indexing:.1f} s; 'council' {common:.2f} s; "
            f"median query {statistics.median(times):.2f} s, slowest {max(times):.2f} s; "
            f"figures are indexed in {figure_indexing:.1f} s, and "
            f"take {figures / searches:.1f} searches, or {best_figures / searches:.1f} with limit=20"
        )


if __name__ == "__main__":
    main()
