"""The left half of a review: each page as a small picture, and what was read on it."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Callable, Iterator
from io import BytesIO
from typing import TYPE_CHECKING, Any

import pypdfium2

from agendaparse.checks.coverage import Result
from agendaparse.display.fields import Fields
from agendaparse.document import Box, DocumentLayout, Page
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.values import has_digits
from agendaparse.models import AgendaPack
from agendaparse.readers import FORMS, Source
from agendaparse.readers.pdf import opened
from agendaparse.readers.pdf.rendering import render_page

if TYPE_CHECKING:
    from PIL.Image import Image

SHARP = 1.5  # pixels a point: small print can be read, and a page takes some 50 kB
LONGEST = 2000  # pixels of a poster's longer side
COLOURS = 32  # enough for print, rules and ratings; photographs are kept as JPEG
LABEL, LEAD_IN = 3, 10  # words of a line that may only name what follows, and of one that ends in a colon
PHOTOGRAPH = 150_000  # bytes from which a page is taken for one

Passage = tuple[list[float] | None, str, str]
"""Box in points or None, the text, and what became of it: "held", "lost" (no field holds it) or "furniture"."""


def read_pages(laid: DocumentLayout, pack: AgendaPack) -> list[dict[str, Any]]:
    """Tell what was read on each page.

    Args:
        laid: The document after layout.
        pack: What was made of it.

    Returns:
        For each page its number, printed label, size in points and passages. A source without pages is one, without
        number and size.
    """
    lost = _lost(laid, pack)
    pages = {page.number: _page(page.number, page.printed_number, page.width, page.height) for page in laid.pages}
    for page in laid.pages:
        for furniture in page.furniture:
            pages[page.number]["passages"].append((_edges(furniture.box), furniture.text, "furniture"))
        for block in blocks_in(page.items):
            state = "lost" if id(block) in lost else "held"
            text = f"{block.label} {block.text}" if block.label else block.text
            pieces: list[tuple[int, Box | None, str]]
            if laid.source.media_type != FORMS["pdf"] and laid.paged:  # no picture: the page is set from its lines
                pieces = [(line.page, line.box, line.text) for line in block.lines]
            else:
                pieces = [(number or page.number, box, text) for number, box in block.where]
            for number, box, said in pieces:
                home = pages.get(number)
                if home is not None and said:
                    home["passages"].append((_edges(box), said, state))
    if laid.paged:
        return list(pages.values())
    passages = [(None, text, state) for page in pages.values() for _, text, state in page["passages"]]
    return [{**_page(None, None, 0, 0), "passages": passages}]


def _lost(laid: DocumentLayout, pack: AgendaPack) -> set[int]:
    """The ids of blocks that no field holds. What only names the field of what follows ("Appendices") is held."""
    blocks = [block for page in laid.pages for block in blocks_in(page.items) if block.text]
    lacking = Result(pack).lacks({block.text for block in blocks})
    fields = Fields(pack)
    lost = {id(block) for block in blocks if block.text in lacking and not fields.hold(block)}
    following = None
    for block in reversed(blocks):  # heads of columns name one after the other
        if id(block) in lost and id(following) not in lost and _names(block.text):
            lost.remove(id(block))
        following = block
    return lost


def _names(text: str) -> bool:
    """Whether a text may say no more than what follows: "Appendices", "A G E N D A", "Cabinet is asked to:"."""
    words = text.split()
    return not has_digits(text) and (
        len(words) <= LABEL or all(len(word) == 1 for word in words) or (text[-1] == ":" and len(words) <= LEAD_IN)
    )


def _page(number: int | None, label: str | None, width: float, height: float) -> dict[str, Any]:
    return {"number": number, "label": label, "width": round(width, 1), "height": round(height, 1), "passages": []}


def _edges(box: Box | None) -> list[float] | None:
    return None if box is None else [round(edge, 1) for edge in box]


def pictures(
    source: Source, password: str | None, pages: list[Page], progress: Callable[[int, int], None] | None = None
) -> Iterator[tuple[int, str]]:
    """Draw pages of a PDF as they were read.

    Args:
        source: The PDF.
        password: What opens an encrypted document.
        pages: The pages wanted.
        progress: Called after each with the number done and the number of all.

    Yields:
        The number of each page that can be drawn, and its picture as a data address.
    """
    with opened(source, password, None, []) as document:
        for done, page in enumerate(pages, 1):
            scale = min(SHARP, LONGEST / max(page.width, page.height, 1.0))
            try:
                picture = render_page(document, page.number, scale)
            except pypdfium2.PdfiumError:  # said in `page-unreadable`
                continue
            yield (
                page.number,
                _packed(picture.rotate(-page.ocr_rotation, expand=True) if page.ocr_rotation else picture),
            )
            if progress is not None:
                progress(done, len(pages))


def _packed(page: Image) -> str:
    from PIL import Image

    for kind, picture, options in (
        ("png", page.quantize(COLOURS, Image.Quantize.FASTOCTREE, dither=Image.Dither.NONE), {"compress_level": 4}),
        ("jpeg", page, {"quality": 55}),
    ):
        file = BytesIO()
        picture.save(file, kind, **options)
        if file.tell() < PHOTOGRAPH:
            break
    return f"data:image/{kind};base64,{b64encode(file.getvalue()).decode()}"
