"""Draw the pictures of the docs from a fixture: `python docs/pictures.py`. The review picture needs Chromium."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
import textwrap
from pathlib import Path

from PIL import Image, ImageDraw, ImageFont

import agendaparse
from agendaparse.display.picture import draw_page, page_marks
from agendaparse.display.roles import Roles, role_marks
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import open_source, read

ROOT = Path(__file__).parents[1]
PACK = ROOT / "fixtures/packs/brackenshire-scrutiny/pack.pdf"
PAGE = 12
PAGE_TO_DATA = ROOT / "docs/images/page-to-data.png"
ROLES = ROOT / "docs/images/roles.png"
REVIEW = ROOT / "docs/images/review.png"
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
        page, drawn = Path(folder) / "review.html", Path(folder) / "review.png"
        page.write_text(agendaparse.review(PACK), encoding="utf-8")
        root = ["--no-sandbox"] if hasattr(os, "geteuid") and os.geteuid() == 0 else []
        flags = ["--headless", "--disable-gpu", "--disable-background-networking", "--hide-scrollbars", *root]
        size, address = "--window-size=1300,760", f"{page.as_uri()}#{FACT}"
        subprocess.run(
            ["chromium", *flags, f"--user-data-dir={folder}/profile", size, f"--screenshot={drawn}", address],
            check=True, capture_output=True,
        )  # fmt: skip
        Image.open(drawn).convert("RGB").quantize(64).save(REVIEW, optimize=True)
    print(f"{REVIEW.relative_to(ROOT)} ({REVIEW.stat().st_size // 1024} kB)")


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
