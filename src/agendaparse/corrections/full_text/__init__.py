"""Put corrected words and cells into the running text, from which Markdown, chunks, search and figures are made.

A decision that reads "£412" is also in a paragraph of its minute, and in a block of its section. If the user corrects
it to "£472", those copies follow. Other facts do not, because the review page shows each for the user to correct.

1. `places` finds the blocks and paragraphs at the record's place.
2. `tables` finds the corrected cells among them, and `misreadings` the corrected words.
3. All are found in the text as parsed, and then written together.
4. `blocks` keeps the parsed text of each changed block, and moves its page breaks.

The colours of a block stay as parsed, because an archive knows a second download of a file by them too.
"""

from collections.abc import Iterable, Sequence
from typing import Any, Final

from agendaparse.corrections.cells import changed_cells
from agendaparse.corrections.comparison import Comparison
from agendaparse.corrections.find import Found, Json, Steps, is_as_printed, value_at
from agendaparse.corrections.full_text.misreadings import Replacement, is_printed, replaced, replacements_in
from agendaparse.corrections.full_text.places import Places, texts_in, texts_of
from agendaparse.corrections.full_text.tables import find_row, table_values
from agendaparse.models import AgendaPack
from agendaparse.utils.grouping import group_by

_TITLES: Final = ("title", "heading")
_HEADINGS: Final = (*_TITLES, "number", "label", "ref", "reference")  # which are printed first in their record
_TABLE_FIELDS: Final = ("columns", "rows")


def correct_full_text(pack: AgendaPack, result: Json, comparisons: Sequence[Comparison]) -> None:
    """Correct the running text in place.

    Args:
        pack: The pack as parsed.
        result: The same as JSON, with no correction applied yet.
        comparisons: The corrections that apply. The fields that they correct are left to them.
    """
    changes = _TextChanges(pack, result)
    for comparison in comparisons:
        if comparison.change.action == "correct" and comparison.found:
            changes.follow(comparison.found, comparison.field, comparison.value)
    targets = {comparison.target for comparison in comparisons}
    for steps, value in changes.values().items():
        if targets.isdisjoint(steps[: end + 1] for end in range(len(steps))):
            value_at(result, steps[:-1])[steps[-1]] = value


class _TextChanges:
    """Collects what corrections change in the running text of a result."""

    def __init__(self, pack: AgendaPack, result: Json) -> None:
        self._result = result
        self._places = Places(pack, result)
        self._replacements: list[Replacement] = []
        self._cells: dict[Steps, Any] = {}

    def values(self) -> dict[Steps, Any]:
        """The new value of each text or cell, by its path."""
        by_text = group_by(self._replacements, lambda replacement: replacement.steps)
        return {steps: replaced(value_at(self._result, steps), own) for steps, own in by_text.items()} | self._cells

    def follow(self, found: Found, field: Steps, value: Any) -> None:
        """Note the changes that follow from the correction of one field."""
        name = str(field[-1])
        read = value_at(found.record, field)
        if name in _TABLE_FIELDS and "colours" in found.record:
            self._follow_table(found, name, value)
        elif name == "cells":
            for (column,), text in (changed_cells(field, read, value) or {}).items():
                self._follow_row(found, [value[own] for own in read], name, read[column], _text_of(text))
        elif is_as_printed(name) and not self._is_other_passage(found, name, _text_of(value)):
            self._follow_field(found, name, _text_of(read), _text_of(value))

    def _follow_table(self, found: Found, name: str, value: Any) -> None:
        """The text of a minute or report may have the rows too, and a table without rules may be only text."""
        blocks = self._places.blocks_of(found)
        cells = table_values(blocks, found.record, name, value)
        self._cells |= cells
        read = found.record[name]
        if not changed_cells((name,), read, value):
            return
        copies = [*self._places.copies_of(found), texts_of([] if cells else blocks)]
        for old, new in zip(read, value, strict=True) if name == "rows" else [(read, value)]:
            if old != new:
                self._replace(copies, name, _text_of(old), _text_of(new))

    def _follow_row(self, found: Found, row: list[str], name: str, read: str, value: str) -> None:
        """Follow the new `cells` of a record such as a RAG row. If no table has them, follow the words of its field."""
        blocks = self._places.blocks_of(found)
        parsed_row = list(found.record["cells"].values())
        if printed := find_row(blocks, [parsed_row], 0):
            table, index = printed
            cells = changed_cells(("cells",), parsed_row, row) or {}
            self._cells |= {(*table.steps, "rows", index, *column): text for column, text in cells.items()}
        else:
            self._replace([texts_of(blocks)], name, read, value)

    def _follow_field(self, found: Found, name: str, read: str, value: str) -> None:
        cells = dict(texts_in(found.record.get("cells"), (*found.steps, "cells")))
        if in_cells := self._replace([cells], name, read, value):
            by_cell = group_by(in_cells, lambda replacement: replacement.steps)
            row = [replaced(text, by_cell.get(steps, ())) for steps, text in cells.items()]
            self._follow_row(found, row, name, read, value)
        else:
            self._replace([texts_of(self._places.blocks_of(found)), *self._places.copies_of(found)], name, read, value)

    def _replace(self, copies: Iterable[dict[Steps, str]], name: str, read: str, value: str) -> list[Replacement]:
        """Correct the words in each copy, unless it has the new value already: the parser then chose the wrong words.

        That says nothing of a title, whose words recur in the text below it.
        """
        replacements = [
            replacement
            for texts in copies
            if name in _TITLES or not is_printed(value, texts.values())
            for replacement in replacements_in(texts, read, value, is_heading=name in _HEADINGS)
        ]
        self._replacements += replacements
        return replacements

    def _is_other_passage(self, found: Found, name: str, value: str) -> bool:
        """Whether a motion or decision gets words that its minute prints elsewhere, such as an amendment's."""
        if name != "text" or found.steps[4:5] not in (("motions",), ("resolutions",)):
            return False
        paragraphs = value_at(self._result, (*found.steps[:4], "paragraphs"))
        return is_printed(value, (paragraph["text"] for paragraph in paragraphs))


def _text_of(value: Any) -> str:
    """The words of a text, a person, or a list or map of texts."""
    if isinstance(value, dict) and "name" in value:
        value = value["name"]
    return " ".join(text for _, text in texts_in(value))
