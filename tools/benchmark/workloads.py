"""The files that the benchmark reads: real papers if they are present, and otherwise the fixtures."""

from contextlib import ExitStack, closing
from dataclasses import dataclass
from itertools import cycle
from pathlib import Path

import pikepdf
import pypdfium2

from tools.accuracy.papers import papers
from tools.builders.pdf import pdf_of, small_objects
from tools.folders import FIXTURES, REAL_PAPERS

LONG_PACK_PAGES = 300
CROWDED_PAGE_OBJECTS, SPREAD_PAGES = 30_000, 30
MAX_SHORT_PAGES, SHORT_PAPERS = 5, 30
ROUNDS = {"borough papers": "round 7", "borough reports": "round 9"}
REAL_PACKS = {
    "district pack, landscape tables": "sevenoaks-2019-12-10/",
    "county supplement, wide tables": "kent-budget-amendments-2025-02-13/",
    "county performance report, charts": "kent-qpr-full/",
    "city minutes": "bristol-tcpc-minutes-2024-09-12/",
}
WHOLE_REPORTS = "London budget reports"
ASSEMBLED = "pack assembled from many papers"

_PACKS = FIXTURES / "packs"
SHORT_PAPER = _PACKS / "thornbeck-town-minutes" / "minutes.pdf"
FIRST_IN_LONG_PACK = _PACKS / "brackenshire-scrutiny" / "pack.pdf"  # it starts with a front sheet
WARM_UP = [
    _PACKS / name
    for name in ("marlbeck-committee/pack.pdf", "bexcombe-monitoring/pack-untagged.pdf", "eastvale-minutes/minutes.pdf")
]


@dataclass(frozen=True)
class Workload:
    """Files that are measured together."""

    name: str
    files: list[Path]

    @property
    def pages(self) -> int:
        return sum(map(page_count, self.files))


def page_count(path: Path) -> int:
    """The number of pages; 0 for a file that is damaged or starts with scans."""
    try:
        document = pypdfium2.PdfDocument(path)
    except pypdfium2.PdfiumError:
        return 0
    with closing(document):
        has_text = any(document[index].get_textpage().count_chars() for index in range(min(len(document), 2)))
        return len(document) if has_text else 0


def find_workloads(folder: Path) -> tuple[list[Workload], Workload]:
    """Return the long packs and rounds, which share no file, and the short papers. The long pack is put in `folder`."""
    pdfs = [paper for paper in papers() if paper.path.suffix == ".pdf" and not paper.wide]
    groups = {name: [one.path for one in pdfs if one.name.startswith(case)] for name, case in REAL_PACKS.items()}
    groups |= {name: [one.path for one in pdfs if one.suite == suite] for name, suite in ROUNDS.items()}
    groups[WHOLE_REPORTS] = sorted(REAL_PAPERS.glob("london/papers/*.pdf"))
    workloads = [Workload(name, list(filter(page_count, files))) for name, files in groups.items() if files]

    used = {FIRST_IN_LONG_PACK, *WARM_UP, *(file for files in groups.values() for file in files)}
    real = [one.path for one in pdfs if one.suite in ("packs", "councils", "round 1", "round 2")]
    others = [path for path in real or sorted(_PACKS.glob("*/*.pdf")) if path not in used and page_count(path)]
    long_pack = assemble([FIRST_IN_LONG_PACK, *others], folder / "long-pack.pdf")
    short = [path for path in others if page_count(path) <= MAX_SHORT_PAGES][:SHORT_PAPERS]
    return [Workload(ASSEMBLED, [long_pack]), *(one for one in workloads if one.files)], Workload("short papers", short)


def assemble(paths: list[Path], target: Path) -> Path:
    """Join files into one untagged pack of `LONG_PACK_PAGES` pages. They are repeated if there are too few."""
    with ExitStack() as stack, pikepdf.Pdf.new() as pack:
        for path in cycle(paths):
            pack.pages.extend(stack.enter_context(pikepdf.open(path)).pages[: LONG_PACK_PAGES - len(pack.pages)])
            if len(pack.pages) == LONG_PACK_PAGES:
                break
        pack.save(target)
    return target


def crowded_pages(folder: Path, kind: str, pages: int) -> list[str]:
    """Divide many small "words" or "strokes" among one-page files. Their cost should not depend on the division."""
    objects = small_objects(CROWDED_PAGE_OBJECTS, words=kind == "words")
    size = len(objects) // pages
    paths = [folder / f"{kind}-{page}-of-{pages}.pdf" for page in range(pages)]
    for page, path in enumerate(paths):
        path.write_bytes(pdf_of("".join(objects[page * size : (page + 1) * size])))
    return list(map(str, paths))
