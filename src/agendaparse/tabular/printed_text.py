"""Find the text of a record in the blocks of its pack, for the column `paragraphs.locations`."""

import math
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate, groupby, pairwise
from typing import Any, NamedTuple

from agendaparse.models import Section, SectionBlock, Where
from agendaparse.tabular.definitions.text_tables import TITLE_SEPARATOR

MAX_SEARCHES = 2000  # for the parts of one text, which keeps the time linear if it is not printed as it is stored


class _Span(NamedTuple):
    """The part of a block that is on one page."""

    order: int
    text: str
    where: Where


class PrintedText:
    """The text of a pack by page."""

    def __init__(self, sections: Iterable[Section] = ()) -> None:
        """Split the blocks at their page breaks. One that an earlier version stored without them is left out."""
        self._spans: dict[int | None, list[_Span]] = defaultdict(list)
        blocks = (block for section in sections for block in section.blocks)
        known = (block for block in blocks if block.where and (block.page_breaks or len(block.where) == 1))
        for order, (text, where) in enumerate(span for block in known for span in _split(block)):
            self._spans[where.page].append(_Span(order, text.replace("\n", " "), where))

    def locate(self, text: str, title: str | None, evidence: Sequence[Where]) -> list[dict[str, Any]] | None:
        """Return the locations of a text whose evidence has several pages, and that of its heading if it is near."""
        if not evidence or evidence[0].page is None:
            return None
        found: list[tuple[int | None, Where]] = [*self._parts(text, evidence)] if len(evidence) > 1 else []
        if title and title != text and (heading := self._heading(title, evidence[0].page)):
            found.append((None, heading))
        return [
            {"offset": at, "page": where.page, "label": where.label, "bbox": where.bbox} for at, where in found
        ] or None

    def locate_rows(self, rows: Sequence[Sequence[str]], evidence: Sequence[Where]) -> list[Sequence[Where]]:
        """Return the evidence of each row of a table that was read from lines: that on the first page with its cells.

        A row that is on no one page has all of the table's.
        """
        pages = sorted({where.page for where in evidence if where.page is not None})
        if len(pages) < 2:
            return [evidence] * len(rows)
        texts = {page: " ".join(span.text for span in self._spans[page]) for page in pages}
        found: list[Sequence[Where]] = []
        for row in rows:
            page = next((page for page in pages if all(cell in texts[page] for cell in row)), None)
            found.append([where for where in evidence if where.page == page] or evidence)
            if page is not None:
                pages = pages[pages.index(page) :]  # a payment may be repeated further down
        return found

    def is_wrapped(self, word: str, evidence: Sequence[Where]) -> bool:
        """Whether the cited pages print a word only in pieces, as a narrow column does."""
        texts = [span.text for page in {where.page for where in evidence} for span in self._spans[page]]
        if any(word in text for text in texts):
            return False
        return any(word in text.replace(" ", "") for text in texts)

    def _heading(self, title: str, page: int) -> Where | None:
        """The shortest block with the last part of a title, on a page or else on the one before."""
        heading = title.rpartition(TITLE_SEPARATOR)[2]
        for spans in self._spans[page], self._spans[page - 1]:
            if found := [span for span in spans if heading in span.text]:
                return min(found, key=lambda span: len(span.text)).where
        return None

    def _parts(self, text: str, evidence: Sequence[Where]) -> Iterator[tuple[int, Where]]:
        """Each offset at which a text goes to another block or page, with the block's box or its own if smaller."""
        own = {where.page: where for where in evidence}
        spans = sorted(span for page in own for span in self._spans[page])
        starts = [0, *accumulate(len(span.text) + 1 for span in spans)]
        parts = []
        for offset, at, length in _align(text.replace("\n", " "), " ".join(span.text for span in spans)):
            for index in range(bisect_right(starts, at) - 1, bisect_right(starts, at + length - 1)):
                where = spans[index].where
                parts.append((offset + max(0, starts[index] - at), min(where, own[where.page], key=_height)))
        return (next(same) for _, same in groupby(parts, key=lambda part: part[1]))


def _split(block: SectionBlock) -> Iterator[tuple[str, Where]]:
    text = block.full_text
    evidence = {where.page: where for where in block.where}
    for (start, page), (end, _) in pairwise([(0, block.where[0].page), *block.page_breaks, (len(text), None)]):
        yield text[start:end].strip(), evidence.get(page) or Where(page=page)


def _align(text: str, printed: str) -> Iterator[tuple[int, int, int]]:
    """Yield the offset in each text, and the length, of what they share. A part that is not found is halved."""
    pending = [(0, len(text))]
    cursor = 0
    for _ in range(MAX_SEARCHES):
        if not pending:
            return
        start, end = pending.pop()
        part = text[start:end]
        middle = (start + end) // 2
        if not any(map(str.isalnum, part)):
            continue
        if (at := printed.find(part, cursor)) >= 0 or (at := printed.rfind(part)) >= 0:
            yield start, at, len(part)
            cursor = at + len(part)
        elif (space := max(text.find(" ", middle, end), text.rfind(" ", start, middle))) >= 0:
            pending += [(space + 1, end), (start, space)]


def _height(where: Where) -> float:
    return where.bbox[3] - where.bbox[1] if where.bbox else math.inf
