"""Draw the pictures of the docs from fixtures: `python -m docs.pictures`. The screenshots need Chromium."""

import json
import os
import subprocess
import tempfile
import textwrap
from pathlib import Path

from PIL import Image, ImageDraw, ImageFont, ImageOps

import agendaparse
from agendaparse.inspection.blocks.roles import Roles, role_marks
from agendaparse.inspection.picture import draw_page, page_marks
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.readers.source import open_source
from fixtures import wexmere

ROOT = Path(__file__).parents[1]
PACK = ROOT / "fixtures/packs/brackenshire-scrutiny/pack.pdf"
PAGE = 12
PAGE_TO_DATA = ROOT / "docs/images/page-to-data.png"
ROLES = ROOT / "docs/images/roles.png"
REVIEW = ROOT / "docs/images/review.png"
VIEW_WIDTH_PX = 700
MARGIN_PX = 14
FACT = "minutes[0].items[3].resolutions[0]"
SHOWN = ("ref", "group", "title", "status", "status_source", "due", "lead", "where")


def draw_page_to_data() -> None:
    """Draw a page beside a record that was parsed from it."""
    pack = agendaparse.parse(PACK)
    row = next(row for row in pack.rag_tables[0].rows if row.where[0].page == PAGE)
    record = {key: value for key, value in json.loads(row.model_dump_json()).items() if key in SHOWN}
    lines = (f'  "{key}": {json.dumps(value, ensure_ascii=False)}' for key, value in record.items())
    text = "{\n" + ",\n".join(lines) + "\n}"
    source = open_source(PACK)
    with tempfile.TemporaryDirectory() as folder:
        drawn = Path(folder) / "page.png"
        draw_page(source, PAGE, page_marks(lay_out_pack(read(source)), PAGE), drawn)
        page = Image.open(drawn).convert("RGB")
    page.thumbnail((900, 640))
    font = ImageFont.load_default(14)
    picture = Image.new("RGB", (page.width + 430, max(page.height, 460)), "white")
    picture.paste(page, (0, 0))
    pen = ImageDraw.Draw(picture)
    pen.rectangle((page.width, 0, picture.width, picture.height), fill="#f6f8fa")
    pen.multiline_text((page.width + 16, 16), _wrapped(text), fill="#1f2328", font=font, spacing=5)
    PAGE_TO_DATA.parent.mkdir(exist_ok=True)
    picture.quantize(200).save(PAGE_TO_DATA, optimize=True)
    print(f"{PAGE_TO_DATA.relative_to(ROOT)} ({PAGE_TO_DATA.stat().st_size // 1024} kB)")


def draw_review() -> None:
    """Take a screenshot of a review page with a resolution selected."""
    with tempfile.TemporaryDirectory() as folder:
        page = Path(folder) / "review.html"
        page.write_text(agendaparse.review(PACK), encoding="utf-8")
        _screenshot(page, "--window-size=1300,760", fragment=FACT).quantize(64).save(REVIEW, optimize=True)
    print(f"{REVIEW.relative_to(ROOT)} ({REVIEW.stat().st_size // 1024} kB)")


def draw_views() -> None:
    """Take a screenshot of the main views, on invented papers."""
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch)
        wexmere.make(folder / "papers")
        agendaparse.run_batch(folder / "papers", folder / "archive", workers=1)
        with agendaparse.open_archive(folder / "archive") as archive:
            meeting = archive.meeting(committee="Full council", date="2031-02-20")
            budget = meeting.item(74)
            views = {
                "briefing": agendaparse.parse(PACK)._repr_html_(),
                "archive": archive._repr_html_(),
                "meeting": meeting._repr_html_(),
                "item": budget._repr_html_().replace('<details class="voters"', '<details open class="voters"', 1),
                "person": archive.person("Quill")._repr_html_(),
                "timeline": archive.timeline("Saltings Lido")._repr_html_(),
            }
        for name, view in views.items():
            _draw_view(view, folder / "view.html", ROOT / f"docs/images/{name}.png")


def _draw_view(view: str, page: Path, target: Path) -> None:
    """Draw a view in JupyterLab's font, and cut off the blank space below it."""
    body = f"margin: {MARGIN_PX}px; font: 14px system-ui, 'Liberation Sans', sans-serif; color: #212121"
    page.write_text(f'<!doctype html><meta charset="utf-8"><body style="{body}">{view}', encoding="utf-8")
    picture = _screenshot(page, f"--window-size={VIEW_WIDTH_PX},2000")
    *_, bottom = ImageOps.invert(picture).getbbox()
    picture = picture.crop((0, 0, picture.width, bottom + MARGIN_PX))
    picture.quantize(128, Image.Quantize.MAXCOVERAGE).save(target, optimize=True)
    print(f"{target.relative_to(ROOT)} ({target.stat().st_size // 1024} kB)")


def _screenshot(page: Path, size: str, fragment: str = "") -> Image.Image:
    """Draw a local page in Chromium, which keeps its files beside the page."""
    drawn = page.with_suffix(".png")
    root = ["--no-sandbox"] if hasattr(os, "geteuid") and os.geteuid() == 0 else []
    flags = ["--headless", "--disable-gpu", "--disable-background-networking", "--hide-scrollbars", *root]
    files = [f"--user-data-dir={page.parent}/profile", f"--screenshot={drawn}"]
    subprocess.run(
        ["chromium", *flags, "--disable-lcd-text", size, *files, f"{page.as_uri()}#{fragment}"],
        check=True, capture_output=True,
    )  # fmt: skip
    return Image.open(drawn).convert("RGB")


def draw_roles() -> None:
    """Draw a page of minutes with the role of each block."""
    source = open_source(PACK)
    marks, colours = role_marks(Roles(lay_out_pack(read(source))).on(3))
    with tempfile.TemporaryDirectory() as folder:
        drawn = Path(folder) / "roles.png"
        draw_page(source, 3, marks, drawn, colours=colours)
        page = Image.open(drawn).convert("RGB")
    page.crop((0, 0, page.width, 960)).resize((page.width * 2 // 3, 640)).quantize(
        256, Image.Quantize.MAXCOVERAGE
    ).save(ROLES, optimize=True)
    print(f"{ROLES.relative_to(ROOT)} ({ROLES.stat().st_size // 1024} kB)")


def _wrapped(text: str, width: int = 52) -> str:
    """Wrap long lines to fit the picture."""
    return "\n".join(textwrap.fill(line, width, subsequent_indent="      ") for line in text.splitlines())


if __name__ == "__main__":
    draw_page_to_data()
    draw_review()
    draw_roles()
    draw_views()
