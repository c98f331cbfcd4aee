"""Parse papers with the working tree and with an earlier commit, and list what was lost, gained and changed.

    python -m tools.compare papers/                      against the last release
    python -m tools.compare papers/ --base HEAD          what the uncommitted changes do
    python -m tools.compare papers/ --as text markdown   also each PDF as a converter's output
    python -m tools.compare papers/ --sample 30          no comparison: 30 records of each kind, to check by eye

Results are kept, so the base parses each paper only once. Positions and the blocks of the full text are not compared.
"""

import argparse
import importlib.util
import shutil
import sys
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from rich.console import Console
from rich.progress import track

from agendaparse.batch.jobs import FileLimits
from tools.benchmark.bench import source_of
from tools.compare.audit import audit
from tools.compare.differences import Difference, Record, differences
from tools.compare.report import report
from tools.compare.results import CONVERTERS, Parser, convert
from tools.compare.sample import KINDS, Population, council_of
from tools.folders import ROOT
from tools.releases import RELEASES

PAPER_SUFFIXES = (".pdf", ".docx", ".doc", ".rtf", ".odt", ".html", ".htm", ".mht", ".mhtml", ".eml", ".md", ".txt")


def find_papers(paths: Sequence[Path]) -> dict[str, Path]:
    """The files that were named, and the papers in the folders that were named."""
    files = []
    for path in map(Path.expanduser, paths):
        if path.is_dir():
            files += sorted(
                file for file in path.rglob("*") if file.suffix.lower() in PAPER_SUFFIXES and file.is_file()
            )
        elif path.exists():
            files.append(path)
        else:
            sys.exit(f"{path} does not exist. Name a paper or a folder of papers.")
    if not files:
        sys.exit(f"No papers were found. Name a folder with files that end in {', '.join(PAPER_SUFFIXES)}.")
    return {str(file): file for file in files}


def compare(papers: dict[str, Path], base: Parser, tree: Parser) -> tuple[dict[str, list[Difference]], dict[str, str]]:
    """Return the differences of each paper, and the error for each one that neither version parses."""
    found, failures = {}, {}
    with ThreadPoolExecutor(1) as background, closing(base), closing(tree):
        for name, paper in _with_progress(papers):
            pending = background.submit(base.result, paper)
            after, before = tree.result(paper), pending.result()
            if isinstance(before, str) and isinstance(after, str):
                failures[name] = after
            else:
                found[name] = _differences_or_failure(before, after)
    return found, failures


def _differences_or_failure(before: Record | str, after: Record | str) -> list[Difference]:
    if isinstance(after, str):
        return [Difference("lost", "result", "", f"the working tree fails: {after}", is_whole_part=True)]
    if isinstance(before, str):
        return [Difference("gained", "result", "", f"the base fails: {before}", is_whole_part=True)]
    return list(differences(before, after))


def sample(papers: dict[str, Path], parser: Parser, options: argparse.Namespace) -> Iterator[str]:
    """Yield the lines that show a sample of each kind of record, and that name the papers which were left out."""
    populations = [Population(kind) for kind in options.kinds]
    with closing(parser):
        for name, paper in _with_progress(papers):
            result = parser.result(paper)
            if isinstance(result, str):
                yield f"Not sampled: {name}: {result}"
                continue
            council = council_of(paper, result, options.papers)
            for population in populations:
                population.add(council, paper, result)
    for population in populations:
        yield from audit(population, options.sample, options.seed)


def _with_progress(papers: dict[str, Path]) -> Iterable[tuple[str, Path]]:
    console = Console(stderr=True)
    return track(papers.items(), "Parsing", console=console, disable=not console.is_terminal)


def read_options(arguments: Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("papers", nargs="+", type=Path, help="files, or folders that are searched at any depth")
    parser.add_argument("--base", help=f"a commit or source tree (default: {RELEASES[-1]})")
    parser.add_argument("--as", dest="forms", nargs="+", choices=CONVERTERS, default=[], help="also convert each PDF")
    parser.add_argument("--ocr", action="store_true", help="read scanned pages, which is slow")
    parser.add_argument("--limit", type=int, default=5, help="lines for each kind of record in a paper; 0 for all")
    parser.add_argument("--timeout", type=float, default=FileLimits().seconds, help="seconds for one file")
    parser.add_argument("--cache", type=Path, default=ROOT / "build" / "compare", help="where results are kept")
    sampling = parser.add_argument_group("audit", "Sample the records of the working tree, or of --base if given.")
    sampling.add_argument("--sample", type=int, metavar="N", help="show N records of each kind beside their text")
    sampling.add_argument("--seed", type=int, default=1, help="another seed draws other records")
    sampling.add_argument("--kinds", nargs="+", choices=KINDS, default=list(KINDS), metavar="KIND", help="%(choices)s")
    options = parser.parse_args(arguments)
    if options.sample is not None and options.sample < 1:
        parser.error("--sample needs a number of records, such as 30.")
    if options.sample and options.forms:
        parser.error("--sample does not convert papers. Leave out --as, and name a folder of converted texts.")
    if "text" in options.forms and not shutil.which("pdftotext"):
        parser.error("--as text needs pdftotext. Install Poppler (on Debian, poppler-utils).")
    if "markdown" in options.forms and not importlib.util.find_spec("pymupdf4llm"):
        parser.error(f"--as markdown needs a converter. Run: {sys.executable} -m pip install pymupdf4llm")
    return options


def main(arguments: Sequence[str] | None = None) -> None:
    options = read_options(arguments)
    papers = find_papers(options.papers)
    limits = FileLimits(seconds=options.timeout)
    if options.sample:
        source = source_of(options.base) if options.base else ROOT / "src"
        print(*sample(papers, Parser(source, options.cache, limits, ocr=options.ocr), options), sep="\n")
        return

    sources = source_of(options.base or RELEASES[-1]), ROOT / "src"
    pdfs = {name: path for name, path in papers.items() if path.suffix.lower() == ".pdf"}
    not_converted = {}
    for form in options.forms:
        converted, failures = convert(pdfs, form, options.cache, limits)
        papers |= converted
        not_converted |= failures

    base, tree = (Parser(source, options.cache, limits, ocr=options.ocr) for source in sources)
    found, not_parsed = compare(papers, base, tree)
    print(*report(found, not_converted | not_parsed, options.limit), sep="\n")


if __name__ == "__main__":
    main()
