"""Measure batch: `python -m tools.benchmark.batch FILE... [--times 12] [--workers 1 2 1 2]`.

Every file is copied several times, each copy with a different trailing comment, so that none is a duplicate.
"""

import argparse
import os
import resource
import tempfile
import time
from pathlib import Path

from agendaparse.batch import run_batch


def main() -> None:
    """Run with each number of workers and print the rates."""
    parser = argparse.ArgumentParser(prog="python -m tools.benchmark.batch", description=__doc__)
    parser.add_argument("files", nargs="+", type=Path)
    parser.add_argument("--times", type=int, default=12)
    parser.add_argument("--workers", type=int, nargs="+", default=[1, 2, 1, 2])
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        papers = Path(folder, "papers")
        papers.mkdir()
        for number in range(options.times):
            for file in options.files:
                name = f"{number}-{file.parent.name}-{file.name}"
                (papers / name).write_bytes(file.read_bytes() + b"\n%% %d\n" % number)
        for run_number, workers in enumerate(options.workers):
            before = resource.getrusage(resource.RUSAGE_CHILDREN)
            started = time.perf_counter()
            summary = run_batch([str(papers)], Path(folder, f"out{run_number}"), workers=workers, progress=False)
            seconds = time.perf_counter() - started
            after = resource.getrusage(resource.RUSAGE_CHILDREN)
            spent = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
            size = sum(path.stat().st_size for path in Path(folder, f"out{run_number}").rglob("*") if path.is_file())
            print(
                f"{workers} workers: {summary.parsed} files, {summary.pages} pages, {len(summary.failed)} failed in "
                f"{seconds:.1f} s: {summary.parsed / seconds:.2f} files/s, {summary.pages / seconds:.1f} pages/s; "
                f"children {spent:.1f} s of processor; archive {size / summary.pages / 1000:.1f} kB/page; "
                f"load {os.getloadavg()[0]:.1f}"
            )


if __name__ == "__main__":
    main()
