"""Measure what users wait for, and print the tables of docs/performance.md.

    python -m tools.benchmark.bench                       everything, in about five minutes
    python -m tools.benchmark.bench --against HEAD~5      and the same for a commit or another source tree
    python -m tools.benchmark.bench --against HEAD~5 --together     resolve a difference of a few per cent
    python -m tools.benchmark.bench city --instructions   one workload, in instructions counted by valgrind
    python -m tools.benchmark.bench --peers               compare with the converters to Markdown that are installed

Each run is a new process that has not seen the files. It reads each one with PDFium and with `parse` in turn, so load
on the machine affects both alike. The figures are medians of the ratios within a run.
"""

import argparse
import importlib.metadata
import importlib.util
import json
import os
import resource
import shutil
import subprocess
import sys
import tempfile
import warnings
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from statistics import median
from typing import Any

from tools.accuracy.papers import missing_papers_notice, missing_suites
from tools.benchmark import measure
from tools.benchmark.views import measure_views, view_table
from tools.benchmark.workloads import (
    ASSEMBLED,
    CROWDED_PAGE_OBJECTS,
    FIRST_IN_LONG_PACK,
    LONG_PACK_PAGES,
    SHORT_PAPER,
    SPREAD_PAGES,
    WARM_UP,
    Workload,
    crowded_pages,
    find_workloads,
)
from tools.folders import REAL_PAPERS, ROOT

BUILD = ROOT / "build" / "bench"
DOC = ROOT / "docs" / "performance.md"
COMMAND = "commands"  # the word that selects start-up, the folder of short papers, memory and crowded pages
ARCHIVE = "archive"  # the word that selects data frames and a batch with nothing to do
START_UP_RUNS = 3  # for each run of the rest: it is short, and so noisier

Costs = dict[str, float]


@dataclass
class Tree:
    """A version of the package, and its costs in each run by workload."""

    name: str
    source: Path
    instructions: bool
    runs: dict[str, list[Costs]] = field(default_factory=lambda: defaultdict(list))

    def run(self, *arguments: object, job: dict[str, Any] | None = None) -> tuple[str, float]:
        """Run Python with this version. Return its output, and its processor seconds or 10^9 instructions."""
        environment = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
        environment |= {"PYTHONPATH": str(self.source), "PYTHONHASHSEED": "0", "XDG_CACHE_HOME": str(BUILD / "cache")}
        with tempfile.TemporaryDirectory() as folder:
            dumps = f"{folder}/callgrind" if self.instructions else None
            valgrind = ["valgrind", "-q", "--tool=callgrind", f"--callgrind-out-file={dumps}"] if dumps else []
            valgrind += [f"--dump-before={measure.MARKER}"] if dumps and job else []
            before = _children_seconds()
            output = subprocess.check_output(
                [*valgrind, sys.executable, "-P", *map(str, arguments)],
                input=json.dumps((job or {}) | {"dumps": dumps}),
                text=True,
                env=environment,
            )
            return output, measure.instructions_in(Path(dumps)) if dumps else _children_seconds() - before

    def measure(self, **job: object) -> dict[str, Any]:
        output, _ = self.run(measure.__file__, job=job)
        return json.loads(output.splitlines()[-1])

    def median(self, workload: str, figure: Callable[[Costs], float]) -> float:
        return median(map(figure, self.runs[workload]))


def _children_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def source_of(version: str) -> Path:
    """The folder that holds the package: in a source tree as it is built, or installed from a commit."""
    for folder in (Path(version) / "src", Path(version)):
        if (folder / "agendaparse").is_dir():
            return folder.resolve()
    try:
        commit = subprocess.check_output(
            ["git", "rev-parse", "--quiet", "--verify", f"{version}^{{commit}}"], cwd=ROOT, text=True
        )
    except subprocess.CalledProcessError:
        sys.exit(f"{version!r} is neither a source tree nor a commit. In a shallow clone, run `git fetch --unshallow`.")
    target = BUILD / commit.strip()
    if not target.is_dir():
        _install(commit.strip(), target)
    return target


def _install(commit: str, target: Path) -> None:
    """Build a commit with this environment's `regex`. Patterns that another version compiled would not be used."""
    with tempfile.TemporaryDirectory() as folder:
        archive = Path(folder, "source.tar.gz")
        subprocess.run(["git", "archive", "-o", archive, commit], cwd=ROOT, check=True)
        constraints = Path(folder, "constraints.txt")
        constraints.write_text(f"regex=={importlib.metadata.version('regex')}\n")
        environment = os.environ | dict.fromkeys(("PIP_CONSTRAINT", "PIP_BUILD_CONSTRAINT"), str(constraints))
        command = [sys.executable, "-m", "pip", "install", "-q", "--no-deps", "-t", target, archive]
        subprocess.run(command, env=environment, check=True)


def measure_parsing(tree: Tree, workloads: Sequence[Workload], *, pdfplumber: bool) -> None:
    groups = {}
    for workload in workloads:
        tasks = ["pdfium", "agenda", "parse"] if workload.name == ASSEMBLED else ["pdfium", "parse"]
        if pdfplumber:
            tasks.append("pdfplumber")
        groups[workload.name] = {"files": list(map(str, workload.files)), "tasks": tasks}
    results = tree.measure(warm_up=list(map(str, WARM_UP)), groups=groups)
    for name, costs in results.items():
        tree.runs[name].append(costs)
    keys = {key for costs in results.values() for key in costs}
    tree.runs["all"].append({key: sum(costs.get(key, 0) for costs in results.values()) for key in keys})


def compare_together(trees: Sequence[Tree], workloads: Sequence[Workload], runs: int) -> str:
    """Run the versions at the same time on one core, so that a change in the machine's speed affects all alike."""
    os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})
    with ThreadPoolExecutor(len(trees)) as pool:
        for _ in range(runs):
            list(pool.map(lambda tree: measure_parsing(tree, workloads, pdfplumber=False), trees))
    return comparison_table(trees)


def comparison_table(trees: Sequence[Tree]) -> str:
    """The cost of the first version as a multiple of each other's: the median of the runs, and their range."""
    ours, *others = trees

    def ratio(name: str, other: Tree) -> str:
        ratios = [a["parse"] / b["parse"] for a, b in zip(ours.runs[name], other.runs[name], strict=True)]
        return f"{median(ratios):.3f} × ({min(ratios):.3f} to {max(ratios):.3f})"

    rows = ([name, *(ratio(name, other) for other in others)] for name in ours.runs)
    return table(["files", *(f"parse ÷ {other.name}" for other in others)], rows)


def measure_peer(tree: Tree, workloads: Sequence[Workload], peer: str) -> dict[str, Costs]:
    """The costs of our Markdown and of a peer's by workload, in a process that no other peer is loaded into."""
    groups = {one.name: {"files": list(map(str, one.files)), "tasks": ["markdown", peer]} for one in workloads}
    results = tree.measure(warm_up=list(map(str, WARM_UP)), groups=groups)
    return results | {"all": {task: sum(costs[task] for costs in results.values()) for task in ("markdown", peer)}}


def measure_commands(trees: Sequence[Tree], short: Workload, long_pack: Path, folder: Path, runs: int) -> None:
    papers = folder / "short"
    papers.mkdir()
    for number, path in enumerate(short.files):
        shutil.copy(path, papers / f"{number}.pdf")
    for _ in range(runs * (1 if trees[0].instructions else START_UP_RUNS)):
        for tree in trees:
            tree.runs["start-up"].append({"cost": tree.run("-m", "agendaparse", "parse", SHORT_PAPER)[1]})
    for run in range(runs):
        for index, tree in enumerate(trees):
            tree.runs["first"].append(tree.measure(short=str(SHORT_PAPER), long=str(long_pack)))
            if costs := tree.measure(short=str(SHORT_PAPER), explored=str(long_pack)):
                tree.runs["explore"].append(costs)
            _, cost = tree.run(
                "-m", "agendaparse", "parse", *sorted(papers.iterdir()), "-o", f"{folder}/{run}-{index}/"
            )
            tree.runs["folder"].append({"cost": cost})


def measure_archives(trees: Sequence[Tree], short: Workload, folder: Path, runs: int) -> None:
    """Measure the data frames of some packs, and a `batch` whose archive already has every paper."""
    commands = [
        ["-m", "agendaparse", "batch", *short.files, "--out", folder / f"archive-{index}", "--no-ocr", "--workers", 1]
        for index in range(len(trees))
    ]
    for tree, command in zip(trees, commands, strict=True):
        tree.run(*command)
    for _ in range(runs):
        for tree, command in zip(trees, commands, strict=True):
            tree.runs["frames"].append(tree.measure(frames_of=list(map(str, [*WARM_UP, FIRST_IN_LONG_PACK]))))
            tree.runs["idle batch"].append({"cost": tree.run(*command)[1]})


def measure_crowded_pages(trees: Sequence[Tree], folder: Path, runs: int) -> None:
    for kind in ("words", "strokes"):
        groups = {
            name: {"files": crowded_pages(folder, kind, pages), "tasks": ["reader"]}
            for name, pages in (("spread", SPREAD_PAGES), ("crowded", 1))
        }
        for tree in [*trees] * runs:
            results = tree.measure(warm_up=[str(SHORT_PAPER)], groups=groups)
            tree.runs[kind].append({"cost": results["crowded"]["reader"] / results["spread"]["reader"]})


def table(header: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    return "".join(f"| {' | '.join(map(str, row))} |\n" for row in (header, ["---"] * len(header), *rows))


def parsing_tables(trees: Sequence[Tree], workloads: Sequence[Workload]) -> Iterator[str]:
    ours, *others = trees
    pages = {one.name: one.pages for one in workloads}
    pages["all"] = sum(pages.values())

    def times_pdfium(tree: Tree, name: str, key: str) -> float:
        return tree.median(name, lambda costs: costs.get(key, 0) / costs["pdfium"])

    def summary(name: str) -> list[object]:
        per_page = [
            ours.median(name, lambda costs, key=key: 1000 * costs[key] / pages[name]) for key in ("pdfium", "parse")
        ]
        first = ours.runs[name][0]
        faster = f"{first['pdfplumber'] / first['parse']:.1f} ×" if "pdfplumber" in first else ""
        ratio = times_pdfium(ours, name, "parse")
        against = (f"{ratio / times_pdfium(tree, name, 'parse'):.2f} ×" for tree in others)
        return [name, pages[name], *(f"{cost:.1f}" for cost in per_page), f"{ratio:.1f} ×", faster, *against]

    def stages(name: str) -> list[str]:
        ratios = [times_pdfium(ours, name, stage) for stage in measure.STAGES]
        # The rest is taken within each run, because medians of different runs do not add up.
        rest = ours.median(
            name, lambda costs: (costs["parse"] - sum(costs.get(one, 0) for one in measure.STAGES)) / costs["pdfium"]
        )
        return [name, *(f"{ratio:.2f}" for ratio in (*ratios, rest))]

    unit = "million instructions" if ours.instructions else "ms"
    header = [
        "files",
        "pages",
        f"PDFium, {unit} a page",
        f"parse, {unit} a page",
        "parse ÷ PDFium",
        "pdfplumber ÷ parse",
    ]
    yield table([*header, *(f"parse ÷ {tree.name}" for tree in others)], map(summary, pages))
    yield table(["stage ÷ PDFium", *measure.STAGES, "other"], map(stages, pages))


def peer_table(results: dict[str, dict[str, Costs]], workloads: Sequence[Workload]) -> str:
    """The cost of each peer as a multiple of ours, from the results of `measure_peer` by peer."""
    pages = {one.name: one.pages for one in workloads}
    pages["all"] = sum(pages.values())
    rows = (
        [name, count, *(f"{costs[name][peer] / costs[name]['markdown']:.2f} ×" for peer, costs in results.items())]
        for name, count in pages.items()
    )
    return table(["files", "pages", *(f"{peer} {importlib.metadata.version(peer)} ÷ ours" for peer in results)], rows)


def _two_decimals(figure: float) -> str:
    """Format a figure. It is about 0 for a feature that a version does not have."""
    return f"{figure:.2f}" if figure > 0.001 else "-"


FigureRow = tuple[str, str, Callable[[Costs], float]]  # its title, the name of its runs, and the figure of one run


def command_table(trees: Sequence[Tree], short: Workload) -> str:
    unit = "billion instructions" if trees[0].instructions else "s"
    rows: list[FigureRow] = [
        (f"`agendaparse parse` on one short paper, with start-up ({unit})", "start-up", lambda c: c["cost"]),
        (
            f"the same on a folder of {len(short.files)} papers, {short.pages} pages ({unit})",
            "folder",
            lambda c: c["cost"],
        ),
        (f"first parse of a {LONG_PACK_PAGES}-page pack ({unit})", "first", lambda c: c["parse"]),
        ("peak memory for each page of that pack (MB)", "first", lambda c: c["mb"] / LONG_PACK_PAGES),
        (f'only its agenda, with `parts=["agenda"]` ({unit})', ASSEMBLED, lambda c: c["agenda"]),
        (f"its first search, with imports and display ({unit})", "explore", lambda c: c["first search"]),
        (f"a later search ({unit})", "explore", lambda c: c["next search"]),
        (f"{len(measure.FRAMES)} data frames of a pack ({unit})", "frames", lambda c: c["cost"]),
        (f"`batch` with nothing new among {len(short.files)} papers ({unit})", "idle batch", lambda c: c["cost"]),
    ]
    return _figure_table(trees, rows)


def ratio_table(trees: Sequence[Tree]) -> str:
    """Ratios that show a contributor whether a cost has grown out of proportion."""
    title = f"display of a {LONG_PACK_PAGES}-page pack ÷ its parse (should be under 0.25)"
    rows: list[FigureRow] = [(title, "explore", lambda c: c["display"] / c["parse"])]
    for kind in ("words", "strokes"):
        title = f"reading {CROWDED_PAGE_OBJECTS:,} {kind} on one page ÷ on {SPREAD_PAGES} pages (should be under 4)"
        rows.append((title, kind, lambda c: c["cost"]))
    return _figure_table(trees, rows)


def _figure_table(trees: Sequence[Tree], rows: Sequence[FigureRow]) -> str:
    figures = (
        [title, *(_two_decimals(tree.median(name, figure)) for tree in trees)]
        for title, name, figure in rows
        if trees[0].runs[name]
    )
    return table(["", *(tree.name for tree in trees)], figures)


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument(
        "words", nargs="*", help=f"only workloads with one of these in their name, {COMMAND!r} or {ARCHIVE!r}"
    )
    parser.add_argument("--runs", type=int, default=3, help="processes that read each file (default 3)")
    parser.add_argument("--against", metavar="VERSION", action="append", default=[], help="a commit or a source tree")
    parser.add_argument("--together", action="store_true", help="only compare the versions, run at once on one core")
    parser.add_argument("--instructions", action="store_true", help="count instructions, once; 50 times slower")
    parser.add_argument("--no-pdfplumber", action="store_true", help="skip pdfplumber, which takes half of the time")
    parser.add_argument("--peers", action="store_true", help=f"only compare with {', '.join(measure.PEERS)}")
    parser.add_argument("--write", action="store_true", help="replace the tables in the manual")
    options = parser.parse_args()
    if options.together and not (options.against and hasattr(os, "sched_setaffinity")):
        parser.error("--together needs --against, and Linux")
    if options.write and missing_suites():
        parser.error(
            f"--write needs all the real papers in {REAL_PAPERS} (set AGENDAPARSE_PAPERS), because the published "
            "figures come from them. Leave it out to measure the papers that are present."
        )
    if options.write and options.words:
        parser.error("--write replaces the figures of all workloads, so do not choose some")
    if options.instructions and not shutil.which("valgrind"):
        parser.error("--instructions needs valgrind")
    return options


def report(text: str, page: Path, marker: str, *, write: bool) -> None:
    """Print tables, and optionally put them between `<!-- marker -->` and `<!-- /marker -->` in a page."""
    print(text)
    if write:
        start = f"<!-- {marker} -->\n"
        end = f"<!-- /{marker} -->\n"
        doc = page.read_text("utf-8")
        page.write_text(f"{doc.partition(start)[0]}{start}\n{text}\n{end}{doc.partition(end)[2]}", "utf-8")


def compare_with_peers(tree: Tree, workloads: Sequence[Workload]) -> str:
    installed = [peer for peer in measure.PEERS if importlib.util.find_spec(peer)]
    if not installed:
        sys.exit('No peer is installed. Run: pip install "markitdown[pdf]" pymupdf4llm pdf_oxide')
    return peer_table({peer: measure_peer(tree, workloads, peer) for peer in installed}, workloads)


def main() -> None:
    options = arguments()
    if notice := missing_papers_notice():
        print(notice, file=sys.stderr)
    runs = 1 if options.instructions else options.runs
    sources = {"this version": ROOT / "src"} | {version: source_of(version) for version in options.against}
    trees = [Tree(name, source, options.instructions) for name, source in sources.items()]
    for name, source in sources.items():  # writes the bytecode and any caches that an installed package would have
        tree = Tree(name, source, instructions=False)
        if (source / "agendaparse/grammar/build_patterns.py").exists():  # its build may have had another `regex`
            tree.run("-m", "agendaparse.grammar.build_patterns")
        tree.run("-m", "agendaparse", "parse", SHORT_PAPER, *WARM_UP)

    with tempfile.TemporaryDirectory() as folder, warnings.catch_warnings(action="ignore"):
        everything, short = find_workloads(Path(folder))
        workloads = [one for one in everything if not options.words or any(word in one.name for word in options.words)]
        needs_workloads = options.peers or options.together or {COMMAND, ARCHIVE}.isdisjoint(options.words)
        if needs_workloads and not workloads:
            sys.exit(f"No workload has one of these words. There are: {'; '.join(one.name for one in everything)}.")
        if options.peers:
            report(compare_with_peers(trees[0], workloads), DOC, "peers", write=options.write)
            return
        if options.together:
            print(compare_together(trees, workloads, runs))
            return
        for run in range(runs if workloads else 0):
            for tree in trees:
                measure_parsing(tree, workloads, pdfplumber=run == 0 and tree is trees[0] and not options.no_pdfplumber)
        if not options.words or COMMAND in options.words:
            measure_commands(trees, short, everything[0].files[0], Path(folder), runs)
            measure_crowded_pages(trees, Path(folder), runs)
        if not options.words or ARCHIVE in options.words:
            measure_archives(trees, short, Path(folder), runs)
        commands = command_table(trees, short)
        if not workloads:
            print(commands, ratio_table(trees), sep="\n")
            return
        summary, stages = parsing_tables(trees, workloads)
    report(f"{summary}\n{commands}", DOC, "bench", write=options.write)
    if not options.words:
        with tempfile.TemporaryDirectory() as folder:
            print(view_table(measure_views(Path(folder, "archive"))))
    print(stages, ratio_table(trees), sep="\n")


if __name__ == "__main__":
    main()
