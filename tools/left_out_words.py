"""Check that the words which the PDF reader leaves out cannot be read on their pages.

    python -m tools.left_out_words [--pictures FOLDER] PAPER_OR_FOLDER ...

Poppler draws the place of each word that was left out, and Tesseract reads it, so the check shares no code with the
reader's own test. A word that Tesseract finds is listed, unless the result has it at that place anyway, as it has if a
page prints its text twice. The exit code is 1 if any is listed. Both programs must be installed.
"""

import argparse
import re
import subprocess
import sys
from collections.abc import Iterator, Sequence
from io import BytesIO
from pathlib import Path

from PIL import Image, ImageOps

from agendaparse import AgendaParseError
from agendaparse.document import Box, Page, Run
from agendaparse.readers.pdf import read_pdf
from agendaparse.readers.source import open_source

PIXELS_PER_POINT = 4
MAX_SIDE_PX = 8_000
MARGIN_PT = 2.0  # around a run, for the tips of its letters
GAP_PX = 30  # between two places on the sheet that Tesseract reads
MAX_SHEET_PX = 30_000  # Tesseract refuses a much higher picture

_WORD = re.compile(r"[^\W_]{3,}")  # Tesseract finds shorter words in any pattern


def legible_words(paper: Path, pictures: Path | None = None) -> Iterator[tuple[int, list[str]]]:
    """Yield each PDF page on which words are left out, with those of them that can be read."""
    for page in read_pdf(open_source(paper), ocr=False, engine="pdfium").pages:
        if not any(_words(run.text) for run in page.unseen_runs):
            continue
        missing = [(run, words) for run in page.unseen_runs if (words := _missing_words(run, page))]
        found: set[str] = set()
        if missing:
            sheet = _sheet(_places([run for run, _ in missing], page, paper))
            found = _words(_read(sheet)) & set().union(*(words for _, words in missing))
            if found and pictures:
                sheet.save(pictures / f"{paper.stem}-{page.number}.png")
        yield page.number, sorted(found)


def _words(text: str) -> set[str]:
    return set(_WORD.findall(text.lower()))


def _missing_words(run: Run, page: Page) -> set[str]:
    """The words of a run that the result lacks at its place. A run that is off the page has no place."""
    if not run.box.overlap(Box(0, 0, page.width, page.height)):
        return set()
    kept = "".join(other.text.replace(" ", "") for other in page.shown_runs if other.box.overlap(run.box)).lower()
    return {word for word in _words(run.text) if word not in kept}


def _places(runs: Sequence[Run], page: Page, paper: Path) -> list[Image.Image]:
    """Poppler's picture of the place of each run, upright."""
    scale = min(PIXELS_PER_POINT, MAX_SIDE_PX / max(page.width, page.height))
    options = ["-f", str(page.number), "-l", str(page.number), "-r", str(72 * scale), "-cropbox", "-gray"]
    drawn = subprocess.run(["pdftoppm", *options, paper.resolve()], capture_output=True, check=True).stdout
    picture = Image.open(BytesIO(drawn))
    places = []
    for run in runs:
        x0, top, x1, bottom = run.box
        x0, top = max(x0 - MARGIN_PT, 0), max(top - MARGIN_PT, 0)
        x1, bottom = min(x1 + MARGIN_PT, page.width), min(bottom + MARGIN_PT, page.height)
        place = picture.crop((scale * x0, scale * top, scale * x1, scale * bottom))
        places.append(_dark_on_light(place.rotate(run.rotation, expand=True)))
    return places


def _dark_on_light(place: Image.Image) -> Image.Image:
    """A place with the most contrast, and inverted if most of it is dark."""
    place = ImageOps.autocontrast(place)
    counts = place.histogram()
    return ImageOps.invert(place) if sum(counts[:128]) > sum(counts[128:]) else place


def _sheet(places: Sequence[Image.Image]) -> Image.Image:
    """The places one below the other, in as many columns as they need, so that Tesseract runs once for a page."""
    width = max(place.width for place in places) + GAP_PX
    corners = []
    x = y = GAP_PX
    for place in places:
        if y + place.height > MAX_SHEET_PX:
            x, y = x + width, GAP_PX
        corners.append((x, y))
        y += place.height + GAP_PX
    sheet = Image.new("L", (x + width, y if x == GAP_PX else MAX_SHEET_PX), "white")
    for place, corner in zip(places, corners, strict=True):
        sheet.paste(place, corner)
    return sheet


def _read(sheet: Image.Image) -> str:
    sheet.save(file := BytesIO(), "PNG")
    command = ["tesseract", "stdin", "stdout", "--psm", "6"]
    return subprocess.run(command, input=file.getvalue(), capture_output=True, check=True).stdout.decode()


def main(arguments: Sequence[str] | None = None) -> int:
    """List the pages that lose words which can be read, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("paths", nargs="+", type=Path, metavar="PAPER_OR_FOLDER")
    parser.add_argument("--pictures", type=Path, metavar="FOLDER", help="keep what Tesseract saw of each listed page")
    options = parser.parse_args(arguments)
    if options.pictures:
        options.pictures.mkdir(parents=True, exist_ok=True)
    papers = [paper for path in options.paths for paper in (sorted(path.rglob("*.pdf")) if path.is_dir() else [path])]
    checked = failed = 0
    for paper in papers:
        try:
            for number, words in legible_words(paper, options.pictures):
                checked += 1
                if words:
                    failed += 1
                    print(f"{paper}, PDF page {number}: {' '.join(words)}", flush=True)
        except (AgendaParseError, subprocess.CalledProcessError) as error:
            print(f"{paper} was not checked: {error}", file=sys.stderr)
    print(f"Pages on which words are left out: {checked}. Pages on which some of those can be read: {failed}.")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
