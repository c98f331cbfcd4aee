"""Score table finders against ground truth in the format of the ICDAR 2013 table competition.

Each `name.pdf` has a `name-str.xml` that lists the regions of each table (one for each page), with their bounding boxes
and cells. With only `name-reg.xml`, table detection is scored but cell structure is not. Coordinates are points from
the bottom left of the page.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree

from agendaparse.document import Box
from tools.benchmark.icdar_relations import GridCell, Relation, Score, compare, relations
from tools.benchmark.table_finders import Grid, find, page_height

MIN_OVERLAP = 0.5  # share of a region or a table found that must be inside the other for them to match


@dataclass
class Region:
    """The part of a table that is on one page, according to the ground truth.

    Attributes:
        table: The id of its table.
        page: Its PDF page, from 1.
        box: Its bounding box, measured from the bottom left.
        cells: Its cells; None if the ground truth has only regions.
    """

    table: str
    page: int
    box: Box
    cells: list[GridCell] | None = None


@dataclass
class Truth:
    """A document and its regions."""

    pdf: Path
    regions: list[Region]


@dataclass
class DocumentScore:
    """The scores of one finder on one document.

    Attributes:
        structure: Adjacency relations, in all regions and in any tables found outside them.
        located: The numbers of regions found, tables found and regions expected.
        seconds: The time for the pages with tables.
    """

    structure: Score = field(default_factory=Score)
    located: Score = field(default_factory=Score)
    seconds: float = 0.0


def read_folder(folder: Path) -> Iterator[Truth]:
    """Yield every document in a folder and its subfolders that has ground truth."""
    for pdf in sorted(folder.rglob("*.pdf"), key=lambda path: path.with_suffix("")):
        for ending in ("-str.xml", "-reg.xml"):
            truth = pdf.with_name(pdf.stem + ending)
            if truth.is_file():
                yield Truth(pdf, read_regions(truth))
                break


def read_regions(path: Path) -> list[Region]:
    """The regions in a ground truth file, in printed order."""
    regions: list[Region] = []
    for number, table in enumerate(ElementTree.parse(path).getroot().iter("table"), 1):
        name = table.get("id") or str(number)
        for region in table.iter("region"):
            box = region.find("bounding-box")
            cells = [_cell(cell) for cell in region.iter("cell")]
            where = _box(box) if box is not None else Box.around(_boxes(region))
            regions.append(Region(name, int(region.get("page", "1")), where, cells or None))
    return regions


def _boxes(region: ElementTree.Element) -> list[Box]:
    found = [_box(box) for box in region.iter("bounding-box")]
    return found or [Box(0, 0, 0, 0)]


def _box(element: ElementTree.Element) -> Box:
    x1, y1, x2, y2 = (float(element.get(name, "0")) for name in ("x1", "y1", "x2", "y2"))
    return Box(min(x1, x2), min(y1, y2), max(x1, x2), max(y1, y2))


def _cell(element: ElementTree.Element) -> GridCell:
    def number(name: str, default: int) -> int:
        return int(element.get(name) or default)

    row, column = number("start-row", 0), number("start-col", 0)
    content = element.find("content")
    text = "".join(content.itertext()) if content is not None else ""
    # An end before the start is a mistake in the ground truth, and counts as no span.
    rowspan = max(1, number("end-row", row) - row + 1)
    return GridCell(row, column, text, rowspan, max(1, number("end-col", column) - column + 1))


def score_document(truth: Truth, finder: str) -> DocumentScore:
    """Run a finder on every page of a document that has tables, and score it.

    Each table found is assigned to the region that it overlaps most. The relations of the others count as false.
    """
    score = DocumentScore()
    for number in sorted({region.page for region in truth.regions}):
        wanted = [region for region in truth.regions if region.page == number]
        finding = find(finder, truth.pdf, number)
        score.seconds += finding.seconds
        upright = [box_from_top(region, page_height(truth.pdf, number)) for region in wanted]
        owners = [_matching_region(grid, upright) for grid in finding.grids]
        located = {owner for owner in owners if owner is not None}
        score.located += Score(len(located), len(finding.grids), len(wanted))
        if any(region.cells is None for region in wanted):
            continue
        for index, region in enumerate(wanted):
            mine = (grid for grid, owner in zip(finding.grids, owners, strict=True) if owner == index)
            score.structure += compare(_related(mine), relations(region.cells or []))
        stray = (grid for grid, owner in zip(finding.grids, owners, strict=True) if owner is None)
        score.structure += compare(_related(stray), Counter())
    return score


def box_from_top(region: Region, height: float) -> Box:
    """The box of a region, measured from the top left."""
    x0, low, x1, high = region.box
    return Box(x0, height - high, x1, height - low)


def _matching_region(grid: Grid, regions: Sequence[Box]) -> int | None:
    """The index of the region that mostly contains a table, or that the table mostly contains."""
    shared = [grid.box.overlap(box) for box in regions]
    best = max(range(len(regions)), key=shared.__getitem__, default=None)
    if best is None or not shared[best]:
        return None
    areas = (box.width * box.height for box in (grid.box, regions[best]))
    return best if any(area and shared[best] >= MIN_OVERLAP * area for area in areas) else None


def _related(grids: Iterable[Grid]) -> Counter[Relation]:
    found: Counter[Relation] = Counter()
    for grid in grids:
        found += relations(grid.cells)
    return found


def report(folder: Path, finders: Sequence[str]) -> str:
    """A text table of every document and finder, with the micro and macro averages."""
    lines = [f"{'document':<34}{'finder':<12}{'tables':>9}{'precision':>11}{'recall':>9}{'F1':>8}{'s':>8}"]
    sums: dict[str, list[DocumentScore]] = {finder: [] for finder in finders}
    for truth in read_folder(folder):
        for finder in finders:
            score = score_document(truth, finder)
            sums[finder].append(score)
            lines.append(_line(truth.pdf.stem[:33], finder, score.located, score.structure, score.seconds))
    for finder, scores in sums.items():
        if not scores:
            return f"No PDF under {folder} has a file -str.xml or -reg.xml beside it."
        structure = sum((score.structure for score in scores), Score())
        located = sum((score.located for score in scores), Score())
        lines.append(_line("all relations", finder, located, structure, sum(score.seconds for score in scores)))
        means = [sum(getattr(score.structure, name) for score in scores) / len(scores) for name in _MEASURES]
        lines.append(f"{'mean of documents':<34}{finder:<12}{'':>9}{means[0]:>11.3f}{means[1]:>9.3f}{means[2]:>8.3f}")
    return "\n".join(lines)


_MEASURES = ("precision", "recall", "f1")


def _line(name: str, finder: str, located: Score, score: Score, seconds: float) -> str:
    tables = f"{located.right}/{located.wanted}"
    measures = f"{score.precision:>11.3f}{score.recall:>9.3f}{score.f1:>8.3f}"
    return f"{name:<34}{finder:<12}{tables:>9}{measures}{seconds:>8.2f}"
