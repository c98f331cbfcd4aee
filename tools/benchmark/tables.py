"""Compare our table finder with pdfplumber's and camelot's on model-labelled pages.

    python -m tools.benchmark.tables            every page at hand, against tests/layout/tables/judged.json
    python -m tools.benchmark.tables --record   the same, and update tests/layout/tables/record.json
    python -m tools.benchmark.tables --cost     the extra time for a page with tables

`judged.json` has the kind of each table and the rows and columns that a model counted on an image of the page. A finder
is right on a page if it finds those tables and no others; empty outer rows and columns are ignored. `record.json` lists
the finders that are right on each page.
"""

import argparse
import json
import sys
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pypdfium2

from agendaparse.readers import read
from tools.benchmark.table_finders import OTHER_FINDERS, Finding, find
from tools.benchmark.table_relations import Score, compare, relations
from tools.folders import REAL_PAPERS, ROOT

FOLDERS = (
    ROOT / "fixtures" / "packs",
    REAL_PAPERS / "packs",
    REAL_PAPERS / "tables",
)
JUDGED_PAGES = ROOT / "tests" / "layout" / "tables" / "judged.json"
RECORD = ROOT / "tests" / "layout" / "tables" / "record.json"
JUDGED = ("ours", *OTHER_FINDERS)
RUNS = 3  # of each file for --cost; the fastest counts

Shapes = list[list[int]]


@dataclass
class Kind:
    """The results on the pages with one kind of table.

    Attributes:
        pages: The number of pages.
        right: The number of pages on which each finder is right.
        agreement: The adjacency relations that each finder shares with ours, on pages where ours is right.
    """

    pages: int = 0
    right: dict[str, int] = field(default_factory=lambda: defaultdict(int))
    agreement: dict[str, Score] = field(default_factory=lambda: defaultdict(Score))


@dataclass
class Comparison:
    """The results of all finders.

    Attributes:
        kinds: The results by kind of table.
        right: The finders that are right, by document and page.
        plain: The number of pages without a table.
        invented: For each finder, on how many of those pages it finds a table, and how many tables.
        seconds: The total time of each finder.
        failed: The number of pages on which each finder raised an error.
    """

    kinds: dict[str, Kind] = field(default_factory=lambda: defaultdict(Kind))
    right: dict[str, dict[str, list[str]]] = field(default_factory=lambda: defaultdict(dict))
    plain: int = 0
    invented: dict[str, list[int]] = field(default_factory=lambda: defaultdict(lambda: [0, 0]))
    seconds: dict[str, float] = field(default_factory=lambda: defaultdict(float))
    failed: dict[str, int] = field(default_factory=lambda: defaultdict(int))
    pages: int = 0


def load_judged() -> dict[str, dict[str, dict[str, Any]]]:
    """The model-labelled kind and shapes of the tables, by document and page. Pages without tables are left out."""
    labels: dict[str, dict[str, dict[str, Any]]] = json.loads(JUDGED_PAGES.read_text("utf-8"))
    return labels


def located(name: str) -> Path | None:
    """The path of "pack/file.pdf"; None if the real papers are absent."""
    return next((folder / name for folder in FOLDERS if (folder / name).is_file()), None)


def documents() -> Iterator[tuple[str, Path]]:
    """Yield every labelled document that is at hand."""
    for name in load_judged():
        path = located(name)
        if path is not None:
            yield name, path


def is_right(finding: Finding, tables: Shapes) -> bool:
    """Whether a finder found tables of exactly these shapes, from top to bottom."""
    seen = [grid for grid in finding.grids if grid.trimmed != (0, 0)]
    wanted = [(rows, columns) for rows, columns in tables]
    return len(seen) == len(wanted) and all(
        shape in (grid.shape, grid.trimmed) for grid, shape in zip(seen, wanted, strict=True)
    )


def compare_all(finders: Sequence[str] = JUDGED) -> Comparison:
    """Run every finder on every page."""
    labels, result = load_judged(), Comparison()
    for name, path in documents():
        count = len(pypdfium2.PdfDocument(path))
        for number in range(1, count + 1):
            judged = labels.get(name, {}).get(str(number))
            findings = {finder: find(finder, path, number) for finder in finders}
            result.pages += 1
            _add_page(result, name, number, judged, findings)
        if sys.stderr.isatty():
            print(f"\r{name[:70]:<72}", end="", file=sys.stderr, flush=True)
    return result


def _add_page(
    result: Comparison, name: str, number: int, judged: dict[str, Any] | None, findings: dict[str, Finding]
) -> None:
    tables = judged["tables"] if judged else []
    right = [finder for finder, finding in findings.items() if is_right(finding, tables)]
    for finder, finding in findings.items():
        result.seconds[finder] += finding.seconds
        result.failed[finder] += 1 if finding.problem else 0
    if judged is None:
        result.plain += 1
        for finder, finding in findings.items():
            seen = sum(grid.trimmed != (0, 0) for grid in finding.grids)
            result.invented[finder][0] += 1 if seen else 0
            result.invented[finder][1] += seen
        return
    kind = result.kinds[judged["kind"]]
    kind.pages += 1
    result.right[name][str(number)] = right
    for finder in right:
        kind.right[finder] += 1
    if "ours" in right:
        wanted = sum((relations(grid.cells) for grid in findings["ours"].grids), relations([]))
        for finder, finding in findings.items():
            found = sum((relations(grid.cells) for grid in finding.grids), relations([]))
            kind.agreement[finder] += compare(found, wanted)


def table(result: Comparison) -> str:
    """The comparison as a Markdown table: correct pages and agreement by kind, false tables and time."""
    lines = ["| kind of table | pages | " + " | ".join(JUDGED) + " |", "| --- |" + " --- |" * (len(JUDGED) + 1)]
    for name, kind in sorted(result.kinds.items(), key=lambda pair: -pair[1].pages):
        cells = [f"{kind.right[finder]} ({kind.agreement[finder].f1:.2f})" for finder in JUDGED]
        lines.append(f"| {name} | {kind.pages} | " + " | ".join(cells) + " |")
    every = Kind(sum(kind.pages for kind in result.kinds.values()))
    cells = []
    for finder in JUDGED:
        right = sum(kind.right[finder] for kind in result.kinds.values())
        agreement = sum((kind.agreement[finder] for kind in result.kinds.values()), Score())
        cells.append(f"{right} ({agreement.f1:.2f})")
    lines.append(f"| all | {every.pages} | " + " | ".join(cells) + " |")
    invented = [f"{result.invented[finder][0]} ({result.invented[finder][1]})" for finder in JUDGED]
    lines.append(f"| pages without a table on which it sees some (tables) | {result.plain} | " + " | ".join(invented))
    lines[-1] += " |"
    lines.append(
        f"| pages it fails on | {result.pages} | " + " | ".join(str(result.failed[finder]) for finder in JUDGED) + " |"
    )
    spent = [f"{1000 * result.seconds[finder] / result.pages:.0f}" for finder in JUDGED]
    lines.append(f"| ms a page, opening the file included | {result.pages} | " + " | ".join(spent) + " |")
    return "\n".join(lines)


def write_record(result: Comparison) -> None:
    """Store which finders are right on each page, for the regression test. Absent documents keep their record."""
    record = json.loads(RECORD.read_text("utf-8")) | result.right
    lines = []
    for name, pages in sorted(record.items()):
        entries = ",\n".join(f'    "{number}": {json.dumps(right)}' for number, right in pages.items())
        lines.append(f'  "{name}": {{\n{entries}\n  }}')
    RECORD.write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")


def cost() -> str:
    """Estimate the extra time for a page with tables, by a least-squares fit over the parse times of all files."""
    import numpy as np

    import agendaparse

    labels = load_judged()
    rows: list[tuple[float, ...]] = []
    times: list[float] = []
    lines = [f"{'file':<60}{'tags':>6}{'pages':>7}{'tables':>8}{'ms':>8}"]
    for name, path in documents():
        count = len(pypdfium2.PdfDocument(path))
        with_tables, tagged = len(labels[name]), bool(read(path, pages=range(1, 2), ocr=False).tags)
        best = min(_timed(agendaparse.parse, path) for _ in range(RUNS))
        rows.append((count - with_tables, 0.0 if tagged else with_tables, with_tables if tagged else 0.0))
        times.append(1000 * best)
        lines.append(f"{name[:58]:<60}{'yes' if tagged else 'no':>6}{count:>7}{with_tables:>8}{1000 * best:>8.0f}")
    spent, kinds = np.array(times), np.array(rows)
    for counted, weights in (
        ("file", 1 / spent),
        ("page", np.ones(len(spent))),
    ):  # weighting by page favours long files
        fit, *_ = np.linalg.lstsq(kinds * weights[:, None], spent * weights, rcond=None)
        without, drawn, tagged_ms = fit
        lines.append(
            f"processor time of a page, each {counted} counting alike: {without:.1f} ms without tables; with them"
            f" {drawn - without:+.1f} ms where they are read from what is drawn,"
            f" {tagged_ms - without:+.1f} ms from tags"
        )
    return "\n".join(lines)


def _timed(parse: Any, path: Path) -> float:
    started = time.process_time()
    parse(path)
    return time.process_time() - started


def main() -> None:
    """Run the comparison."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--record", action="store_true", help="update the tests' record of the documents at hand")
    parser.add_argument("--cost", action="store_true", help="measure what pages with tables cost in a whole parse")
    options = parser.parse_args()
    if options.cost:
        print(cost())
    else:
        result = compare_all()
        if options.record:
            write_record(result)
        print(table(result))
        if absent := [name for name in load_judged() if located(name) is None]:
            print(f"\nThis leaves out {len(absent)} documents that are not in {REAL_PAPERS} (set AGENDAPARSE_PAPERS).")


if __name__ == "__main__":
    main()
