"""Parse papers with the working tree and with an earlier commit, and list what was lost, gained and changed.

    python -m tools.compare papers/                      against the last release
    python -m tools.compare papers/ --base HEAD          what the uncommitted changes do
    python -m tools.compare papers/ --as text markdown   also each PDF as a converter's output

Results are kept, so the base parses each paper only once. Positions and the blocks of the full text are not compared.
"""

import argparse
import importlib.util
import shutil
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from rich.console import Console
from rich.progress import track

from agendaparse.batch.jobs import FileLimits
from tests.conftest import ROOT
from tests.versions.releases import RELEASES
from tools.benchmark.bench import source_of
from tools.compare.differences import Difference, Record, differences
from tools.compare.report import report
from tools.compare.results import CONVERTERS, Parser, convert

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
    console = Console(stderr=True)
    with ThreadPoolExecutor(1) as background, closing(base), closing(tree):
        for name, paper in track(papers.items(), "Parsing", console=console, disable=not console.is_terminal):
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


def read_options(arguments: Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("papers", nargs="+", type=Path, help="files, or folders that are searched at any depth")
    parser.add_argument("--base", default=RELEASES[-1], help="a commit or source tree (default: %(default)s)")
    parser.add_argument("--as", dest="forms", nargs="+", choices=CONVERTERS, default=[], help="also convert each PDF")
    parser.add_argument("--ocr", action="store_true", help="read scanned pages, which is slow")
    parser.add_argument("--limit", type=int, default=5, help="lines for each kind of record in a paper; 0 for all")
    parser.add_argument("--timeout", type=float, default=FileLimits().seconds, help="seconds for one file")
    parser.add_argument("--cache", type=Path, default=ROOT / "build" / "compare", help="where results are kept")
    options = parser.parse_args(arguments)
    if "text" in options.forms and not shutil.which("pdftotext"):
        parser.error("--as text needs pdftotext. Install Poppler (on Debian, poppler-utils).")
    if "markdown" in options.forms and not importlib.util.find_spec("pymupdf4llm"):
        parser.error(f"--as markdown needs a converter. Run: {sys.executable} -m pip install pymupdf4llm")
    return options


def main(arguments: Sequence[str] | None = None) -> None:
    options = read_options(arguments)
    papers = find_papers(options.papers)
    sources = source_of(options.base), ROOT / "src"
    limits = FileLimits(seconds=options.timeout)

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
