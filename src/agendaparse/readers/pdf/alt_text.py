"""Attach the alternative texts of the structure tree to images and drawings, and list small images as drawings."""

from collections.abc import Iterable, Sequence

from agendaparse.document import Box, Image, Page, Shape, Tag
from agendaparse.grammar.text import normalise
from agendaparse.readers.pdf.icons import is_icon_sized


def attach_alt_texts(pages: Iterable[Page], tags: Sequence[Tag]) -> None:
    """Give each image the alternative text of its figure.

    A figure that is drawn with paths or text (an arrow, a logo) is added to the page's images, so that all alternative
    texts are in one place.
    """
    by_number = {page.number: page for page in pages}
    for figure in _with_alt_text(tags, []):
        mcids: dict[int, set[int]] = {}
        for number, mcid in figure.leaves():
            mcids.setdefault(number, set()).add(mcid)
        for number, on_page in mcids.items():
            if number in by_number:
                _attach(by_number[number], on_page, normalise(figure.alt or ""))
    for page in by_number.values():
        if page.images:
            page.shapes.extend(_icons(page))


def _with_alt_text(children: Iterable[Tag | tuple[int, int]], found: list[Tag]) -> list[Tag]:
    """Append every element that has an alternative text to `found`. Word also gives them to shapes and formulas."""
    for child in children:
        if type(child) is Tag:
            if child.alt and normalise(child.alt):
                found.append(child)
            _with_alt_text(child.children, found)
    return found


def _attach(page: Page, mcids: set[int], alt: str) -> None:
    images = [image for image in page.images if image.mcid in mcids]
    for image in images:
        image.alt = alt
    if images:
        return
    shapes = [shape for shape in page.shapes if shape.mcid in mcids]
    for shape in shapes:
        shape.alt = alt if shape.kind == "drawing" else None
    if boxes := [shape.box for shape in shapes] + [run.box for run in page.runs if run.mcid in mcids]:
        page.images.append(Image(Box.around(boxes), alt, min(mcids)))


def _icons(page: Page) -> list[Shape]:
    """A drawing for each small image that has an outline or an alternative text, which may show a status."""
    icons: list[Shape] = []
    described = {shape.mcid for shape in page.shapes if shape.alt}
    for image in page.images:
        if (image.outline or image.alt) and image.mcid not in described and is_icon_sized(image.box):
            x0, top, x1, bottom = image.box
            outline = image.outline or ((x0, top), (x1, top), (x1, bottom), (x0, bottom))
            icons.append(Shape("drawing", image.box, image.colour, None, outline, image.mcid, image.alt))
    return icons
