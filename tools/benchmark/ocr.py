"""Compare OCR engines on scans whose text is known from the PDF that they were made from.

    python -m tools.benchmark.ocr [--with ours,tesseract,rapidocr] [--scan SCAN PDF PAGES] [--cells]

The default scans are a degraded fixture and, if it is beside the repository, the district pack. PAGES are the PDF pages
that the scan shows ("1-8,16"). Each installed engine gets the same deskewed images and runs in its own process. Words
are compared with those printed at the same position, so reading order does not matter. The character error rate is
given for text pages, for pages with ruled tables, and for all pages with and without spaces. `--cells` instead counts
the cells of ruled tables that we, img2table and camelot find.
"""

from __future__ import annotations

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
import time
import unicodedata
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import numpy as np
import pypdfium2

from agendaparse.readers import read
from agendaparse.readers.scan.image import deskew, detect_skew, render, to_grey
from agendaparse.readers.scan.page import read_page
from agendaparse.readers.scan.rules import find_rules, ink_in_colour
from agendaparse.readers.scan.tesseract import find_tesseract
from fixtures.render.degrade import scanned
from tools.benchmark.measure import peak_mb
from tools.folders import REAL_PAPERS

ROOT = Path(__file__).resolve().parents[2]
FIXTURE = ROOT / "fixtures/packs/fenmarsh-report/report-untagged.pdf"
DISTRICT = REAL_PAPERS / "packs/sevenoaks-2019-12-10"
DISTRICT_PAGES = "1-8,16,18,24,36"
SAME_LINE, NEAR = (
    3.5,
    7.0,
)  # points between the baselines of one line, and between a recognised word and its printed line
GAP = 9.0  # points between words that are not one line
CELLS = 12  # the fewest on a page with ruled tables
FOLDED = str.maketrans("’‘“”–—−", "''\"\"---")


class Word(NamedTuple):
    """A word with its left edge, right edge and baseline, in points."""

    text: str
    x0: float
    x1: float
    baseline: float


def words_in_run(text: str, x0: float, x1: float, baseline: float) -> Iterator[Word]:
    """Split a run into words, and divide its width among them."""
    text = unicodedata.normalize("NFKC", text).translate(FOLDED).rstrip()
    wide, at = (x1 - x0) / max(len(text), 1), 0
    for word in text.split():
        at = text.index(word, at)
        yield Word(word, x0 + at * wide, x0 + (at + len(word)) * wide, baseline)
        at += len(word)


Pixels = np.ndarray
Engine = Callable[[Pixels, int], list[Word]]


def by_ours(pixels: Pixels, dpi: int) -> list[Word]:
    """Our reader, which detects rules and cells first, retries uncertain words and corrects common errors."""
    engine = find_tesseract()
    assert engine, "Tesseract is not installed"
    runs = [run for run in read_page(1, pixels, dpi, engine)[0].runs if not run.rotation]
    return [word for run in runs for word in words_in_run(run.text, run.box.x0, run.box.x1, run.baseline)]


def by_tesseract(pixels: Pixels, dpi: int) -> list[Word]:
    """Tesseract alone, the whole page at once."""
    engine = find_tesseract()
    assert engine, "Tesseract is not installed"
    unit = 72 / dpi
    words = engine.read([to_grey(pixels)], "page", dpi)[0]
    return [w for word in words for w in words_in_run(word.text, word.x0 * unit, word.x1 * unit, word.baseline * unit)]


def by_rapidocr(pixels: Pixels, dpi: int) -> list[Word]:
    """rapidocr-onnxruntime with the models it comes with."""
    from rapidocr_onnxruntime import RapidOCR

    engine = _LOADED.setdefault("rapidocr", RapidOCR())
    unit = 72 / dpi
    found, _ = engine(pixels)  # type: ignore[operator]
    placed: list[Word] = []
    for corners, text, _ in found or ():
        (left, top), (right, bottom) = np.min(corners, axis=0), np.max(corners, axis=0)
        baseline = (bottom - 0.22 * (bottom - top)) * unit
        placed += words_in_run(text, left * unit, right * unit, baseline)
    return placed


_LOADED: dict[str, object] = {}
ENGINES: dict[str, Engine] = {"ours": by_ours, "tesseract": by_tesseract, "rapidocr": by_rapidocr}


def lines_of(words: Sequence[Word]) -> list[list[Word]]:
    """Group words into lines, and split these at wide gaps."""
    rows: list[list[Word]] = []
    for word in sorted(words, key=lambda word: word.baseline):
        if rows and abs(rows[-1][0].baseline - word.baseline) <= SAME_LINE:
            rows[-1].append(word)
        else:
            rows.append([word])
    found: list[list[Word]] = []
    for row in rows:
        row.sort(key=lambda word: word.x0)
        found.append([row[0]])
        for last, word in pairwise(row):
            if word.x0 - last.x1 > GAP:
                found.append([])
            found[-1].append(word)
    return found


def aligned_with_print(read_words: list[Word], printed: Sequence[Word]) -> list[Word]:
    """Align the recognised words with the printed page, by an affine fit on words that occur once in both."""
    counts = [Counter(word.text for word in words) for words in (read_words, printed)]
    mine = {w.text: w for w in read_words if counts[0][w.text] == 1 == counts[1].get(w.text) and len(w.text) > 3}
    theirs = {w.text: w for w in printed if w.text in mine}
    if len(mine) < 6:
        return read_words
    order = sorted(mine)
    here = np.array([[(mine[t].x0 + mine[t].x1) / 2, mine[t].baseline, 1] for t in order])
    there = np.array([[(theirs[t].x0 + theirs[t].x1) / 2, theirs[t].baseline] for t in order])
    for _ in range(3):
        move = np.linalg.lstsq(here, there, rcond=None)[0]
        off = np.abs(here @ move - there).max(axis=1)
        keep = off <= max(4 * float(np.median(off)), 1.5)
        here, there = here[keep], there[keep]
    moved: list[Word] = []
    for word in read_words:
        (x0, baseline), (x1, _) = np.array([[word.x0, word.baseline, 1], [word.x1, word.baseline, 1]]) @ move
        moved.append(Word(word.text, float(x0), float(x1), float(baseline)))
    return moved


def errors(read_words: list[Word], printed: Sequence[Word]) -> tuple[int, int, int, int]:
    """The number of character errors and of characters: first with spaces, then without."""
    lines = lines_of(printed)
    given: list[list[Word]] = [[] for _ in lines]
    wrong = unspaced = 0
    for word in aligned_with_print(read_words, printed):
        middle = (word.x0 + word.x1) / 2
        near = [
            (abs(line[0].baseline - word.baseline), i)
            for i, line in enumerate(lines)
            if line[0].x0 - 6 <= middle <= line[-1].x1 + 6 and abs(line[0].baseline - word.baseline) <= NEAR
        ]
        if near:
            given[min(near)[1]].append(word)
        else:  # nothing is printed there
            wrong, unspaced = wrong + len(word.text) + 1, unspaced + len(word.text)
    length = unspaced_length = 0
    for line, found in zip(lines, given, strict=True):
        found.sort(key=lambda word: word.x0)
        one, other = " ".join(w.text for w in line), " ".join(w.text for w in found)
        wrong, length = wrong + distance(one, other), length + len(one)
        one, other = one.replace(" ", ""), other.replace(" ", "")
        unspaced, unspaced_length = unspaced + distance(one, other), unspaced_length + len(one)
    return wrong, length, unspaced, unspaced_length


def distance(one: str, other: str) -> int:
    """The Levenshtein distance."""
    if one == other:
        return 0
    last = list(range(len(other) + 1))
    for i, a in enumerate(one, 1):
        here = [i]
        for j, b in enumerate(other, 1):
            here.append(min(last[j] + 1, here[-1] + 1, last[j - 1] + (0 if a == b else 1)))
        last = here
    return last[-1]


def deskewed_pages(scan: Path) -> Iterator[tuple[Pixels, int]]:
    """Yield each page of a scan as a deskewed image, with its dots per inch."""
    document = pypdfium2.PdfDocument(scan)
    try:
        for index in range(len(document)):
            pixels, dpi = render(document, index)
            yield deskew(pixels, detect_skew(to_grey(pixels), dpi)[1]), dpi
    finally:
        document.close()


def printed_words(pdf: Path, pages: Sequence[int]) -> list[list[Word]]:
    """The words of the pages that were scanned."""
    by_number = {page.number: page for page in read(pdf, ocr=False).pages}
    return [
        [
            word
            for run in by_number[number].runs
            if not run.rotation
            for word in words_in_run(run.text, run.box.x0, run.box.x1, run.baseline)
        ]
        for number in pages
    ]


def measure_here(engine: str, scan: Path, pdf: Path, pages: Sequence[int]) -> dict[str, float]:
    """Run one engine on one scan in this process."""
    wrong: Counter[str] = Counter()
    length: Counter[str] = Counter()
    seconds = 0.0
    for (pixels, dpi), printed in zip(deskewed_pages(scan), printed_words(pdf, pages), strict=True):
        start = time.perf_counter()
        found = ENGINES[engine](pixels, dpi)
        seconds += time.perf_counter() - start
        off, count, unspaced, unspaced_count = errors(found, printed)
        kind = "tables" if len(find_rules(ink_in_colour(pixels, dpi), dpi).cells) >= CELLS else "text"
        for name, add, of in ((kind, off, count), ("all", off, count), ("unspaced", unspaced, unspaced_count)):
            wrong[name] += add
            length[name] += of
    shares = {name: 100 * wrong[name] / length[name] for name in length}
    return {**shares, "letters": length["all"], "seconds": seconds / len(pages), "mb": peak_mb()}


def engine_mb(scan: Path) -> float:
    """The peak memory of the `tesseract` command on the first page."""
    command = shutil.which("tesseract")
    if command is None:
        return 0.0
    pixels, dpi = next(deskewed_pages(scan))
    grey = to_grey(pixels)
    with tempfile.NamedTemporaryFile(suffix=".pgm") as file:
        file.write(b"P5 %d %d 255\n" % (grey.shape[1], grey.shape[0]) + grey.tobytes())
        file.flush()
        # A child's peak includes its parent's memory, so the command is started from a small process.
        small = (
            "import resource, subprocess, sys; subprocess.run(sys.argv[1:], capture_output=True);"
            "print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)"
        )
        arguments = [sys.executable, "-S", "-c", small, command, file.name, "-", "--dpi", str(dpi), "hocr"]
        report = subprocess.run(arguments, capture_output=True, text=True, check=True).stdout
    return int(report) / (1 << 20 if sys.platform == "darwin" else 1 << 10)


def count_cells(scan: Path) -> Iterator[str]:
    """Yield the number of ruled cells that each finder detects on each page, and its time."""
    for number, (pixels, dpi) in enumerate(deskewed_pages(scan), 1):
        start = time.perf_counter()
        ours = len(find_rules(ink_in_colour(pixels, dpi), dpi).cells)
        report = [f"ours {ours} in {time.perf_counter() - start:.2f} s"]
        try:
            import cv2
            from img2table.document import Image
        except ImportError:
            report.append("img2table is not installed")
        else:
            data = cv2.imencode(".png", pixels)[1].tobytes()
            start = time.perf_counter()
            tables = Image(src=data, detect_rotation=False).extract_tables(implicit_rows=False)
            spans = [
                {
                    (cell.bbox.x1, cell.bbox.y1, cell.bbox.x2, cell.bbox.y2)
                    for row in table.content.values()
                    for cell in row
                }
                for table in tables
            ]
            took = time.perf_counter() - start
            report.append(f"img2table {sum(map(len, spans))} in {took:.2f} s")
        yield f"{scan.name} page {number}: {', '.join(report)}"
    try:
        import camelot
    except ImportError:
        yield "camelot is not installed"
    else:
        found = camelot.read_pdf(str(scan), pages="all", flavor="lattice", suppress_stdout=True)
        yield f"{scan.name}: camelot's lattice finds {len(found)} tables"


def main() -> None:
    """Compare and print."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--with", dest="engines", default=",".join(ENGINES), help="engines to compare")
    parser.add_argument("--scan", nargs=3, metavar=("SCAN", "PDF", "PAGES"), help="a scan and what it was made of")
    parser.add_argument("--cells", action="store_true", help="count cells of ruled tables")
    parser.add_argument("--one", metavar="WAY", help=argparse.SUPPRESS)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        scans: list[tuple[Path, Path, str]] = []
        if options.scan:
            scans.append((Path(options.scan[0]), Path(options.scan[1]), options.scan[2]))
        else:
            scans.append((Path(folder) / "fixture-scan.pdf", FIXTURE, "1-3"))
            scans[0][0].write_bytes(scanned(FIXTURE.read_bytes()))
            if DISTRICT.is_dir():
                scans.append((DISTRICT / "scan.pdf", DISTRICT / "pack.pdf", DISTRICT_PAGES))
        for scan, pdf, listed in scans:
            if options.one:
                print(json.dumps(measure_here(options.one, scan, pdf, numbers(listed))))
            elif options.cells:
                print(*count_cells(scan), sep="\n", flush=True)
            else:
                print(f"{scan.name}: errors % in text, tables, all, all without spaces; s a page; MB")
                for engine in options.engines.split(","):
                    print(row(engine, scan, pdf, listed), flush=True)
                print(f"{'':12} the command tesseract takes {engine_mb(scan):.0f} MB")


def numbers(listed: str) -> list[int]:
    """Expand a list of pages such as "1-8,16"."""
    found: list[int] = []
    for part in listed.split(","):
        first, _, last = part.partition("-")
        found.extend(range(int(first), int(last or first) + 1))
    return found


def row(engine: str, scan: Path, pdf: Path, listed: str) -> str:
    """The results of one engine, measured in a new process."""
    command = [sys.executable, "-m", "tools.benchmark.ocr", "--one", engine, "--scan", str(scan), str(pdf), listed]
    done = subprocess.run(command, capture_output=True, text=True, cwd=ROOT, check=False)
    if done.returncode:
        return f"{engine:12} {done.stderr.strip().splitlines()[-1]}"
    found = json.loads(done.stdout)
    shares = "".join(
        f"{found[name]:8.2f}" if name in found else f"{'-':>8}" for name in ("text", "tables", "all", "unspaced")
    )
    return f"{engine:12}{shares}{found['seconds']:8.2f}{found['mb']:8.0f}   ({found['letters']:.0f} characters)"


if __name__ == "__main__":
    main()
