"""Find the minute of a diagnostic whose check reads the printed text, and not the items."""

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import accumulate

from agendaparse.grammar.text import lower_case_words
from agendaparse.models import Diagnostic, MinuteItem, Minutes, SectionBlock, Table, Where
from agendaparse.models.minute_links import linked, position_of

COMPARED_CHARS = 80  # at the start of a text, without spaces and punctuation
BOX_TOLERANCE_PT = 2.0

# These cite the very text that they are about. Others, such as `minute-items-empty`, cite an example or a first page.
_ABOUT_CITED_TEXT = frozenset(
    """action-unclaimed application-unclaimed decision-unclaimed heading-unclaimed payments-total-mismatch
    payments-unclaimed picture-not-read table-scale-unclear table-uncertain text-undecodable""".split()
)


class MinuteFinder:
    """Finds the item of some minutes that has a printed text. It compares words, because Word and HTML have no places.

    Nothing is computed until it is asked, so minutes without a diagnostic cost nothing.
    """

    def __init__(self, items: Sequence[MinuteItem], blocks: Sequence[SectionBlock]) -> None:
        """Take the items of a set of minutes, and the printed text of their paper."""
        self._items = items
        self._blocks = blocks

    def index_of(self, text: str, block: SectionBlock | None = None) -> int | None:
        """The index of the item that has a text, or None if that is uncertain.

        If several items have it, as with "(b) that the report be noted", the order of its `block` chooses among them.
        """
        key = _key(text)[:COMPARED_CHARS]
        holders = list(self._read.holders(key)) if key else []
        if len(set(holders)) == 1:
            return holders[0]
        if not holders or block is None:
            return None
        printed = [self._blocks[index] for index in self._printed.holders(key)]
        if len(printed) != len(holders):
            return None
        return next((holder for holder, other in zip(holders, printed, strict=True) if other is block), None)

    def index_of_table(self, table: Table) -> int | None:
        """The index of the item that has a table."""
        return next((index for index, item in enumerate(self._items) if any(own is table for own in item.tables)), None)

    @cached_property
    def _read(self) -> _JoinedTexts:
        return _JoinedTexts(map(_text_of, self._items))

    @cached_property
    def _printed(self) -> _JoinedTexts:
        return _JoinedTexts(block.full_text for block in self._blocks)


class _JoinedTexts:
    """Several texts that are searched as one, because a printed line may have a heading and what follows it."""

    def __init__(self, texts: Iterable[str]) -> None:
        keys = list(map(_key, texts))
        self._joined = "".join(keys)
        self._ends = list(accumulate(map(len, keys)))

    def holders(self, key: str) -> Iterator[int]:
        """For each occurrence of a key, the index of the text in which it starts."""
        start = self._joined.find(key)
        while start >= 0:
            yield bisect_right(self._ends, start)
            start = self._joined.find(key, start + len(key))


def _key(text: str) -> str:
    return "".join(lower_case_words(text))


def _text_of(item: MinuteItem) -> str:
    cells = (cell for table in item.tables for row in (table.columns, *table.rows) for cell in row)
    return " ".join((item.number or "", item.title or "", item.text, *cells))


def linked_by_place(diagnostics: Iterable[Diagnostic], minutes: Sequence[Minutes]) -> Iterator[Diagnostic]:
    """Link each remaining diagnostic whose boxes or lines are all in one minute, such as one about a picture there."""
    for diagnostic in diagnostics:
        if diagnostic.code not in _ABOUT_CITED_TEXT or position_of(diagnostic) or not diagnostic.where:
            yield diagnostic
            continue
        positions = [
            (minutes_index, item_index)
            for minutes_index, own in enumerate(minutes)
            for item_index, item in enumerate(own.items)
            if all(any(_is_within(place, extent) for extent in item.where) for place in diagnostic.where)
        ]
        yield linked(diagnostic, positions[0]) if len(positions) == 1 else diagnostic


def _is_within(place: Where, extent: Where) -> bool:
    """Whether a place is between the first and last lines of another. A minute's box is only as wide as its text."""
    if place.lines and extent.lines:
        return extent.lines[0] <= place.lines[0] and place.lines[1] <= extent.lines[1]
    if place.page != extent.page or place.bbox is None or extent.bbox is None:
        return False
    return extent.bbox[1] - BOX_TOLERANCE_PT <= place.bbox[1] and place.bbox[3] <= extent.bbox[3] + BOX_TOLERANCE_PT
