"""Compare the cost of frames, search and workbooks with that in another version.

    python -m tools.benchmark.answers VERSION [PAPERS...]

Each version gets its own archive of the papers. The two then run at the same time on one core, where the system allows
it, so that other load affects both alike. The exit status is 1 if a ratio is over its limit.
"""

import argparse
import json
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from tools.benchmark import measure_answers
from tools.benchmark.bench import Tree, source_of, table
from tools.folders import FIXTURES, ROOT

MAX_TIME_RATIO = 1.1
MAX_WORKBOOK_TIME_RATIO = 1.5
MAX_MEMORY_RATIO = 1.2


def measure(tree: Tree, archive: Path, case: str) -> None:
    output, _ = tree.run(measure_answers.__file__, case, archive)
    tree.runs[case].append(json.loads(output))


def compare(ours: Tree, other: Tree) -> tuple[str, bool]:
    """A table of the median ratios, and whether all are within their limits."""
    rows, verdicts = [], []
    for case in ours.runs:
        runs = list(zip(ours.runs[case], other.runs[case], strict=True))
        time, memory = (median(new[key] / old[key] for new, old in runs) for key in ("seconds", "mb"))
        limit = MAX_WORKBOOK_TIME_RATIO if case == "workbook" else MAX_TIME_RATIO
        verdicts.append(time <= limit and memory <= MAX_MEMORY_RATIO)
        seconds = ours.median(case, lambda costs: costs["seconds"])
        rows.append([case, f"{seconds:.3f}", f"{time:.2f} ×", f"{memory:.2f} ×", "yes" if verdicts[-1] else "NO"])
    header = ["case", "seconds", f"time ÷ {other.name}", f"peak memory ÷ {other.name}", "within limits"]
    return table(header, rows), all(verdicts)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", help="a commit or a source tree")
    parser.add_argument("papers", nargs="*", help="files or folders (default: the PDFs in fixtures/packs)")
    parser.add_argument("--case", action="append", choices=measure_answers.CASES, help="only this case")
    parser.add_argument("--runs", type=int, default=1, help="processes for each case and version (default 1)")
    parser.add_argument("--keep", type=Path, help="a folder in which to keep the archives for the next run")
    options = parser.parse_args()
    papers = options.papers or sorted(FIXTURES.glob("packs/*/*.pdf"))
    sources = {"this version": ROOT / "src", options.version: source_of(options.version)}
    trees = [Tree(name, source, instructions=False) for name, source in sources.items()]
    with TemporaryDirectory() as temporary, ThreadPoolExecutor(len(trees)) as pool:
        archives = [Path(options.keep or temporary, name) for name in ("ours", "other")]
        for tree, archive in zip(trees, archives, strict=True):
            if not archive.exists():
                tree.run("-m", "agendaparse", "batch", *papers, "--out", archive, "--no-ocr", "--workers", 1)
        if hasattr(os, "sched_setaffinity"):
            os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})
        for case in list(options.case or measure_answers.CASES) * options.runs:
            list(pool.map(measure, trees, archives, [case] * len(trees)))
    text, is_within_limits = compare(*trees)
    print(text)
    sys.exit(0 if is_within_limits else 1)


if __name__ == "__main__":
    main()
