"""Put corrected words and cells into the running text, from which Markdown, chunks, search and figures are made.

A decision that reads "£412" is also in a paragraph of its minute, and in a block of its section. If the user corrects
it to "£472", those copies follow. Other facts do not, because the review page shows each for the user to correct.

1. `places` finds the blocks and paragraphs at the record's place.
2. `tables` finds the corrected cells among them, and `misreadings` the corrected words. `header` has a report's
   own copy of its title block.
3. All are found in the text as parsed, and then written together.
4. `notes` puts a note on a block if the corrected value is still not there, or its record is deleted.
5. `blocks` keeps the parsed text of each changed block, and moves its page breaks.

The colours of a block stay as parsed, because an archive knows a second download of a file by them too.
"""

from collections.abc import Sequence
from typing import Any, Final

from agendaparse.corrections.cells import changed_cells
from agendaparse.corrections.comparison import Comparison
from agendaparse.corrections.find import Found, Json, Steps, is_as_printed, value_at
from agendaparse.corrections.full_text.header import corrected_entries, plain_answer
from agendaparse.corrections.full_text.misreadings import Replacement, is_printed, repeats, replaced, replacements_in
from agendaparse.corrections.full_text.notes import (
    Claim,
    add_note,
    claim_of_deletion,
    claims_of_addition,
    claims_of_field,
    claims_of_minute,
)
from agendaparse.corrections.full_text.places import Places, cites_own_words, texts_in, texts_of
from agendaparse.corrections.full_text.tables import find_row, table_values
from agendaparse.models import AgendaPack
from agendaparse.utils.grouping import group_by

_TITLES: Final = ("title", "heading")
_HEADINGS: Final = (*_TITLES, "number", "label", "ref", "reference")  # which are printed first in their record
_TABLE_FIELDS: Final = ("columns", "rows")
_MAPS: Final = ("cells", "header", "ratings", "summary")
_LISTS_OF_FRONT: Final = ("agenda", "membership")


def correct_full_text(pack: AgendaPack, result: Json, comparisons: Sequence[Comparison]) -> None:
    """Correct the running text in place.

    Args:
        pack: The pack as parsed.
        result: The same as JSON, with no correction applied yet.
        comparisons: The corrections that apply. The fields that they correct are left to them.
    """
    changes = _TextChanges(pack, result)
    for comparison in comparisons:
        found = comparison.found
        if found is None or not (found.steps or comparison.change.path in _LISTS_OF_FRONT):
            continue  # a whole meeting or paper is added, which has no blocks of its own
        if comparison.change.action == "correct":
            changes.follow(found, comparison.field, comparison.value)
        elif comparison.change.action == "add":
            changes.note_addition(found, str(comparison.field[0]), comparison.value)
        else:
            changes.note_deletion(found)
    targets = {comparison.target for comparison in comparisons}
    for steps, value in changes.values().items():
        if targets.isdisjoint(steps[: end + 1] for end in range(len(steps))):
            value_at(result, steps[:-1])[steps[-1]] = value
    for claim in changes.claims:
        add_note(claim)


class _TextChanges:
    """Collects what corrections change in the running text of a result."""

    def __init__(self, pack: AgendaPack, result: Json) -> None:
        self._result = result
        self._places = Places(pack, result)
        self._replacements: list[Replacement] = []
        self._cells: dict[Steps, Any] = {}
        self.claims: list[Claim] = []

    def values(self) -> dict[Steps, Any]:
        """The new value of each text or cell, by its path."""
        by_text = group_by(self._replacements, lambda replacement: replacement.steps)
        return {steps: replaced(value_at(self._result, steps), own) for steps, own in by_text.items()} | self._cells

    def follow(self, found: Found, field: Steps, value: Any) -> None:
        """Note the changes that follow from the correction of one field."""
        name = str(field[-1])
        read = value_at(found.record, field)
        blocks = self._places.blocks_of_field(found, name)
        if name in _TABLE_FIELDS and "colours" in found.record:
            self._follow_table(found, blocks, name, value)
        elif name in _MAPS:
            for (key,), new in (changed_cells(field, read, value) or {}).items():
                if name == "cells":
                    self._follow_row(found, blocks, [value[own] for own in read], name, read[key], _text_of(new))
                elif name == "header":
                    self._replace(found, blocks, name, read[key], _text_of(new))
                if new or name != "cells":  # an emptied cell is emptied in its table
                    self._claim(found, blocks, (key,), read[key], new)
        else:
            is_replaced = self._follow_field(found, blocks, name, read, value)
            if isinstance(value, str | list) or not is_replaced:  # only a part of a text may have been found
                self._claim(found, blocks, field, read, value)

    def note_addition(self, parent: Found, name: str, record: Json) -> None:
        """Note a record that is added to a list of another. It may be private if any text at its place is."""
        if parent.steps[:1] == ("minutes",) and name == "items":
            heading = self._places.blocks_of_field(parent, name)
            self.claims += claims_of_minute(heading, self._places.blocks_of_minutes(parent), record)
            return
        added = Found(parent.steps, record)
        if added.is_positioned:
            blocks = self._places.blocks_of(added)
        elif name == "attendance":
            blocks = self._places.blocks_of_field(parent, name)
        else:
            blocks = self._places.blocks_of(parent)
        private = [block for block in blocks if block.record["exempt"]]
        self.claims += claims_of_addition(private or self._as_private_as(parent, blocks), name, record)

    def note_deletion(self, found: Found) -> None:
        """Note a deleted record where it is printed or, for a paper or a minute, at its title."""
        blocks = self._places.blocks_of_field(found, "title")
        self.claims.append(claim_of_deletion(self._as_private_as(found, blocks), found))

    def _claim(self, found: Found, blocks: list[Found], field: Steps, read: Any, value: Any) -> None:
        self.claims += claims_of_field(self._as_private_as(found, blocks), found, field, read, value)

    def _as_private_as(self, found: Found, blocks: list[Found]) -> list[Found]:
        """The blocks that may have a note about a record. Private words do not go on a public block."""
        flags = [(*found.steps[:2], "in_exempt_section")]
        if found.steps[:1] == ("minutes",):
            flags += [(*found.steps[:4], "exempt"), (*found.steps, "exempt")]
        is_private = any(value_at(self._result, flag) for flag in flags)
        return [block for block in blocks if block.record["exempt"] or not is_private]

    def _follow_table(self, found: Found, blocks: list[Found], name: str, value: Any) -> None:
        """The text of a minute or report may have the rows too, and a table without rules may be only text."""
        cells = table_values(blocks, found.record, name, value)
        self._cells |= cells
        read = found.record[name]
        changed = changed_cells((name,), read, value)
        if not changed:
            return
        copies = [*self._places.copies_of(found), texts_of([] if cells else blocks)]
        for old, new in zip(read, value, strict=True) if name == "rows" else [(read, value)]:
            if old != new:
                for texts in copies:
                    self._replace_in(texts, found, name, _text_of(old), _text_of(new))
                if len(cells) < len(changed):
                    self._claim(found, blocks, ("row",), old, new)

    def _follow_row(self, found: Found, blocks: list[Found], row: list[str], name: str, read: str, value: str) -> None:
        """Follow the new `cells` of a record such as a RAG row. If no table has them, follow the words of its field."""
        parsed_row = list(found.record["cells"].values())
        if printed := find_row(blocks, [parsed_row], 0):
            table, index = printed
            cells = changed_cells(("cells",), parsed_row, row) or {}
            self._cells |= {(*table.steps, "rows", index, *column): text for column, text in cells.items()}
        else:
            self._replace_in(texts_of(blocks), found, name, read, value)

    def _follow_field(self, found: Found, blocks: list[Found], name: str, read: Any, value: Any) -> bool:
        """Follow a field that is no table or map, and return whether the text gets its value."""
        header = found.record.get("header") or {}
        entries = corrected_entries(header, name, read, value)
        self._cells |= {(*found.steps, "header", label): text for label, text in entries.items()}
        if name == "key_decision":
            return any(self._follow_answer(found, blocks, label, header[label], entries[label]) for label in entries)
        old = _text_of(read)
        new = _text_of(value)
        if not is_as_printed(name) or self._is_other_passage(found, name, new):
            return False
        if name == "title":
            self._replace_in(self._places.title_of_section(found), found, name, old, new)
        cells = dict(texts_in(found.record.get("cells"), (*found.steps, "cells")))
        if in_cells := self._replace_in(cells, found, name, old, new):
            by_cell = group_by(in_cells, lambda replacement: replacement.steps)
            row = [replaced(text, by_cell.get(steps, ())) for steps, text in cells.items()]
            self._follow_row(found, blocks, row, name, old, new)
            return True
        return self._replace(found, blocks, name, old, new)

    def _follow_answer(self, found: Found, blocks: list[Found], label: str, read: str, value: str) -> bool:
        """Replace the "Yes" or "No" that is printed after a label."""
        old = plain_answer(read)
        new = plain_answer(value)
        questions = (f"{label}:", label) if old else ()
        return any(self._replace(found, blocks, "answer", f"{asked} {old}", f"{asked} {new}") for asked in questions)

    def _replace(self, found: Found, blocks: list[Found], name: str, read: str, value: str) -> bool:
        """Correct the words in a record's blocks, and in paragraphs that repeat them. Return whether any changed."""
        texts = texts_of(blocks)
        changed = [texts[replacement.steps] for replacement in self._replace_in(texts, found, name, read, value)]
        for copy in self._places.copies_of(found):
            if cites_own_words(found):
                self._replace_in(copy, found, name, read, value)
            else:
                same = {steps: text for steps, text in copy.items() if any(repeats(text, own) for own in changed)}
                self._replace_in(same, found, name, read, value)
        return bool(changed)

    def _replace_in(self, texts: dict[Steps, str], found: Found, name: str, read: str, value: str) -> list[Replacement]:
        """Correct the words in some texts, unless they have the new value: the parser then chose the wrong ones.

        That says nothing of a title, whose words recur in the text below it.
        """
        if name not in _TITLES and is_printed(value, texts.values()):
            return []
        is_cited = cites_own_words(found)
        replacements = list(replacements_in(texts, read, value, is_heading=name in _HEADINGS, is_cited=is_cited))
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
