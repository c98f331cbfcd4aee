"""The blocks of text in the left pane of the review page."""

from collections.abc import Iterator, Sequence
from typing import Any

from agendaparse.document import Block, Box, DocumentLayout, Item, SourceLine, Table
from agendaparse.document.source_lines import line_range, source_lines_of
from agendaparse.document.texts import blocks_in
from agendaparse.document.typed_labels import as_typed, labels_on
from agendaparse.grammar.values import has_digits
from agendaparse.inspection.blocks.fields import Fields
from agendaparse.inspection.blocks.tracing import has_boxes
from agendaparse.models import AgendaPack
from agendaparse.pipeline.checks.coverage import RecordIndex
from agendaparse.readers import FORMS

MAX_LABEL_WORDS = 3
MAX_LEAD_IN_WORDS = 10  # of a line that ends in a colon


def page_blocks(layout: DocumentLayout, pack: AgendaPack) -> list[dict[str, Any]]:
    """List the blocks of each page.

    Args:
        layout: The document after layout.
        pack: Its result.

    Returns:
        For each page, its PDF page number, printed number, size in points and blocks. A format without pages gives one
            page without a number. A block is its box, its text and its state: "claimed" by a field, "unclaimed" or
            "furniture". Without boxes, a page has no size, and a block also has its number, its lines and its look.
    """
    unclaimed = _unclaimed_blocks(layout, pack)
    return _pages_with_boxes(layout, unclaimed) if has_boxes(layout) else _pages_of_text(layout, unclaimed)


def _pages_of_text(layout: DocumentLayout, unclaimed: set[int]) -> list[dict[str, Any]]:
    pages = []
    for page in layout.pages:
        first_line = min(source_lines_of(page.items), default=None)
        blocks: list[tuple[object, ...]] = []
        feet: list[tuple[object, ...]] = []
        for furniture in page.furniture:
            lines = furniture.source_lines
            side = feet if lines and first_line and lines[0] > first_line else blocks
            side.append((None, furniture.text, "furniture", *_number_and_lines(lines, layout), {}))
        for block, look in _with_looks(page.items, page.number):
            state = "unclaimed" if id(block) in unclaimed else "claimed"
            number, cited = _number_and_lines(source_lines_of([block]), layout)
            text = as_typed(_with_label(block), labels_on(layout.source.typed_labels, cited))
            blocks.append((None, text, state, number, cited, look))
        blocks = [block for block in blocks + feet if block[1]]
        pages.append(_page(page.number, page.printed_number, 0, 0) | {"blocks": blocks})
    if layout.paged:
        return pages
    return [_page(None, None, 0, 0) | {"blocks": [block for page in pages for block in page["blocks"]]}]


def _with_looks(items: Sequence[Item], page: int) -> Iterator[tuple[Block, dict[str, object]]]:
    """Each block with its style and, if it is in a table, a key for that table and the CSS grid area of its cell."""
    for index, item in enumerate(items):
        if not isinstance(item, Table):
            yield item, {"heading": item.kind == "heading", "bold": item.bold}
            continue
        for cell in (cell for row in item.rows for cell in row):
            area = f"{cell.row + 1} / {cell.column + 1} / span {cell.rowspan} / span {cell.colspan}"
            for block in cell.blocks:
                yield block, {"bold": block.bold or cell.header, "table": f"{page}.{index}", "area": area}


def _number_and_lines(lines: Sequence[SourceLine], layout: DocumentLayout) -> tuple[int | None, tuple[int, int] | None]:
    if not lines:
        return None, None
    return lines[0].block, line_range(lines) if layout.source.has_source_lines else None


def _with_label(block: Block) -> str:
    return f"{block.label} {block.text}" if block.label else block.text


def _pages_with_boxes(layout: DocumentLayout, unclaimed: set[int]) -> list[dict[str, Any]]:
    pages = {page.number: _page(page.number, page.printed_number, page.width, page.height) for page in layout.pages}
    for page in layout.pages:
        for furniture in page.furniture:
            pages[page.number]["blocks"].append((_edges(furniture.box), furniture.text, "furniture"))
        for block in blocks_in(page.items):
            state = "unclaimed" if id(block) in unclaimed else "claimed"
            text = _with_label(block)
            spans: list[tuple[int, Box | None, str]]
            if layout.source.media_type != FORMS["pdf"]:
                # There is no image, so the page is drawn from its lines.
                spans = [(line.page, line.box, line.text) for line in block.lines]
            else:
                spans = [(number or page.number, box, text) for number, box in block.where]
            for number, box, span_text in spans:
                target = pages.get(number)
                if target is not None and span_text:
                    target["blocks"].append((_edges(box), span_text, state))
    return list(pages.values())


def _unclaimed_blocks(layout: DocumentLayout, pack: AgendaPack) -> set[int]:
    """The ids of blocks that no field holds. A mere label for held text ("Appendices") counts as held."""
    blocks = [block for page in layout.pages for block in blocks_in(page.items) if block.text]
    lacking = RecordIndex(pack).lacks({block.text for block in blocks})
    fields = Fields(pack)
    unclaimed = {id(block) for block in blocks if block.text in lacking and not fields.hold_most_of(block)}
    following = None
    for block in reversed(blocks):  # backwards, so that a run of column headings counts too
        if id(block) in unclaimed and id(following) not in unclaimed and _is_label(block.text):
            unclaimed.remove(id(block))
        following = block
    return unclaimed


def _is_label(text: str) -> bool:
    """Whether a text may be only a label for what follows: "Appendices", "A G E N D A", "Cabinet is asked to:"."""
    words = text.split()
    limit = MAX_LEAD_IN_WORDS if text.endswith(":") else MAX_LABEL_WORDS
    return not has_digits(text) and (len(words) <= limit or all(len(word) == 1 for word in words))


def _page(number: int | None, label: str | None, width: float, height: float) -> dict[str, Any]:
    return {"number": number, "label": label, "width": round(width, 1), "height": round(height, 1), "blocks": []}


def _edges(box: Box | None) -> list[float] | None:
    return None if box is None else [round(edge, 1) for edge in box]
