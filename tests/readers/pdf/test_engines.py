"""PDFium and pdfplumber find the same words on every page of every fixture and shared pack."""

import io
import re
import unicodedata
from collections import Counter
from pathlib import Path

import pytest
from pikepdf import Pdf

from agendaparse.document import Page, Run
from agendaparse.errors import AgendaParseError
from agendaparse.readers import read
from tests.conftest import SHARED
from tools.folders import ROOT

# An untagged twin has the same text in the same places, so one of them is enough.
TWINS = sorted(ROOT.glob("fixtures/packs/*/*-untagged.pdf"))[1:]
FILES = sorted({*ROOT.glob("fixtures/packs/*/*.pdf")} - {*TWINS}) + sorted(SHARED.glob("*/*.pdf"))

# Pages on which the engines may differ, and why.
EXCEPTIONS: dict[tuple[str, int], str] = {
    ("sutton-coldfield-minutes-2018-03-13/minutes", 1): "pdfplumber does not read annotations",
}

MIN_AGREEMENT = 0.99


def normalised_words(text: str) -> list[str]:
    """Split text into words, after NFKC normalisation and without soft hyphens or dot leaders.

    Digits are split from letters, because pdfplumber does not detect footnote marks that are raised only within the
    glyph.
    """
    plain = re.sub(r"\.{3,}|\xad", " ", unicodedata.normalize("NFKC", text)).lower()
    return re.sub(r"(?<=[^\W\d_])([.,;:]?)(?=\d)|(?<=\d)(?=[^\W\d_])", r"\1 ", plain).split()


def word_counts(page: Page) -> Counter[str]:
    return Counter(word for run in page.runs if not run.hidden for word in normalised_words(run.text))


def is_covered(run: Run, others: list[Run]) -> bool:
    """Whether the other engine's runs on the same baseline cover this run, within two points.

    PDFium measures ink and pdfplumber advance widths, so large type needs more slack: a fifth of an em beside a "1".
    """
    tolerance = max(2.0, 0.22 * run.style.size)
    line = [o for o in others if o.rotation == run.rotation and abs(o.baseline - run.baseline) <= 1]
    if run.rotation in (90, 270):
        starts = any(o.box.top - tolerance <= run.box.top <= o.box.bottom for o in line)
        return starts and any(o.box.top <= run.box.bottom <= o.box.bottom + tolerance for o in line)
    starts = any(o.box.x0 - tolerance <= run.box.x0 <= o.box.x1 for o in line)
    return starts and any(o.box.x0 <= run.box.x1 <= o.box.x1 + tolerance for o in line)


@pytest.mark.sample(every=5)
@pytest.mark.extended
@pytest.mark.parametrize("path", FILES, ids=lambda p: f"{p.parent.name}/{p.stem}")
def test_engines_agree(path: Path) -> None:
    try:
        fast = read(path, engine="pdfium", ocr=False)
    except AgendaParseError as error:
        with pytest.raises(type(error)):
            read(path, engine="pdfplumber", ocr=False)
        return
    slow = read(path, engine="pdfplumber", ocr=False)
    assert (fast.page_count, fast.outline, fast.tags) == (slow.page_count, slow.outline, slow.tags)
    for one, two in zip(fast.pages, slow.pages, strict=True):
        if (f"{path.parent.name}/{path.stem}", one.number) in EXCEPTIONS:
            continue
        assert (one.width, one.height) == pytest.approx((two.width, two.height), abs=0.1)
        assert one.label == two.label
        mine, theirs = word_counts(one), word_counts(two)
        shared, total = (mine & theirs).total(), max(mine.total(), theirs.total())
        assert shared >= MIN_AGREEMENT * total, f"page {one.number}: {mine - theirs} {theirs - mine}"
        for ours, others in ((one.runs, two.runs), (two.runs, one.runs)):
            visible = [run for run in ours if not run.hidden]
            uncovered = [run for run in visible if not is_covered(run, others)]
            assert len(uncovered) <= (1 - MIN_AGREEMENT) * len(visible), f"page {one.number}: {uncovered[:5]}"
        assert len(one.images) == pytest.approx(len(two.images), abs=1)
        assert len(one.links) == len(two.links)


def test_marked_content_ids_and_styles_agree() -> None:
    path = next(path for path in FILES if read(path, pages=range(1, 2)).tags)
    one, two = (read(path, engine=engine, pages=range(1, 2)).pages[0] for engine in ("pdfium", "pdfplumber"))

    def styled_words(page: Page) -> set[tuple[object, ...]]:
        return {
            (word, run.mcid, run.style.font, round(run.style.size), run.style.bold, run.style.colour)
            for run in page.runs
            for word in normalised_words(run.text)
        }

    mine, theirs = styled_words(one), styled_words(two)
    assert len(mine & theirs) >= 0.98 * len(mine | theirs)


@pytest.mark.parametrize("rotate", [0, 90, 180, 270])
def test_engines_agree_on_rotated_and_cropped_pages(rotate: int) -> None:
    path = next(path for path in FILES if path.stem == "pack")
    out = io.BytesIO()
    with Pdf.open(path) as pdf:
        del pdf.pages[1:]
        page = pdf.pages[0]
        x0, y0, x1, y1 = (float(v) for v in page.mediabox)
        page.cropbox = [x0 + 20, y0 + 30, x1 - 10, y1 - 40]
        page.Rotate = rotate
        pdf.save(out)
    one, two = (read(out.getvalue(), engine=engine).pages[0] for engine in ("pdfium", "pdfplumber"))
    assert (one.width, one.height) == pytest.approx((two.width, two.height), abs=0.1)
    assert [run for run in one.runs if not is_covered(run, two.runs)] == []
