"""Collect labels and their values, in the title block and at the end of a report."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import takewhile

from agendaparse.document import Block, Table
from agendaparse.grammar.names.parse import opens_with_person
from agendaparse.grammar.reports.contact_labels import names_other_people
from agendaparse.grammar.reports.label_words import BACK_FIELDS, Field
from agendaparse.grammar.reports.labels import (
    LabelText,
    is_meeting_date_label,
    is_release_status,
    label_field,
    read_answered,
    read_label,
    read_unknown_label,
    split_labels,
)
from agendaparse.roles.report.pieces import Flow, is_heading, is_numbered, known_heading, same_text
from agendaparse.roles.report.sections import FRONT, Entry, Section, Segments
from agendaparse.roles.report.title_block.extent import find_extent

_SHORT = 5  # letters of a label that says too little behind the title block: "Name:", "Tel:"
_AT_END: dict[Field, int] = {"wards": 30, "portfolio_holder": 30, "classification": 30, "key_decision": 6, "date": 6}
"""Labels that may head their value at the end of a report, and how many words it has at most."""
_MOST = 60  # words of a label with its value


class LabelReader:
    """Takes labels and their values out of the flow; `head` holds until the body of the report begins."""

    def __init__(self, flow: Flow) -> None:
        """Start at the head of a report."""
        self.flow = flow
        self.found = Segments()
        self.head = True
        self.section: Section | None = None
        self.told: dict[int, Entry] = {}
        self.block_end = find_extent(flow)[0]

    def _marked_label(self, index: int, piece: Block) -> bool:
        """Take what was told before: a label of the title block, or what answers one."""
        if piece.value_of is not None:
            entry = self.told.get(id(piece.value_of))
            if entry is not None:
                entry.add(piece, piece.full_text)
            return entry is not None
        if piece.field_label is None:
            return False
        section = None if self.head else self.section
        if section is not None and (section.kind == "contacts" or names_other_people(section.words or "")):
            return piece.field_label.field == "key_decision" and self._enter(piece, piece.field_label)
        return self._enter(piece, piece.field_label)

    def _labels(self, index: int, piece: Block) -> bool:
        """Take a label behind the title block: with its value behind it, beside it, or below in a few words."""
        if piece.bullet or piece.position.grid == "labels" or piece.word_count > _MOST:
            return False
        following = self.flow[index + 1 :]
        place = piece.position.row_index
        beside = [
            *takewhile(
                lambda one: isinstance(one, Block) and (one.position.row_index > place or one.after_line_break),
                following,
            )
        ]
        read = read_answered(piece.text) or read_label(piece.text)
        if read is None and self.head and beside and known_heading(piece) is None:
            read = read_unknown_label(piece.text)
        if read is None or read.field == "purpose":
            return False
        if is_heading(piece) and not self.head and not read.value and not beside and read.field != "date":
            return self._over_value(piece, read, following)
        set_apart = read.marked or (piece.lead and label_field(piece.lead)) or not read.value
        if is_numbered(piece) or not set_apart or not (read.value or beside):
            return False
        asked = self.section is not None and self.section.kind == "contacts"
        if read.field in ("appendices", "background_papers"):
            if beside and not read.value and not asked:
                self._open(Section(read.field, piece, None, read.label))
                return True
            return False
        if not self.head and not asked and read.field in BACK_FIELDS.difference(_AT_END) and len(read.label) > _SHORT:
            values = [same_text(piece, read.value)] if read.value else []
            self._open(Section("contacts", piece, words=read.label, run_in=True), *values)
            return True
        if self.head and not asked:
            return self._enter(piece, read, beside)
        told = [one for item in self.flow if isinstance(item, Block) and (one := read_label(item.text)) is not None]
        once = (
            sum(
                one.field == read.field and one.marked and (one.field != "date" or one.label == read.label)
                for one in told
            )
            == 1
        )  # several tell of sites, or of members
        said = read.value.count(" ") + 1 + sum(one.word_count for one in beside if isinstance(one, Block))
        local = read.field != "wards" or not opens_with_person(read.value)
        local = local and (read.field != "date" or is_meeting_date_label(read.label))
        return local and once and said <= _AT_END.get(read.field, 0) and self._enter(piece, read, beside)

    def _over_value(self, piece: Block, read: LabelText, following: Sequence[Block | Table]) -> bool:
        """Take a label that heads a few words of its own at the end: "Wards Affected", "Quay"."""
        below = takewhile(lambda one: isinstance(one, Block) and not is_heading(one), following)
        values = [one for one in below if isinstance(one, Block)]
        again = sum(isinstance(one, Block) and one.text == piece.text for one in self.flow) > 1
        if again or not 0 < sum(value.word_count for value in values) <= _AT_END.get(read.field, 0):
            return False
        if not is_numbered(values[0]):
            return self._enter(piece, read, values)
        self._enter(piece, read)  # "2. Key Decision" over "2.1 No." is a part of the report too
        for value in values:
            self.told[id(piece)].add(value, value.text)
        return False

    def _enter(self, piece: Block, read: LabelText, values: Iterable[Block | Table] = ()) -> bool:
        """Enter a label with what answers it, and those that stand in its value with their own."""
        if self.head:
            self.section = None
        elif self.section is not None and not self.section.items:
            self.section.labelled = True
        for label, value in split_labels(read.value, piece.bold_spans):
            field = read.field if label is None else label_field(label) or "other"
            self.told[id(piece)] = Entry(label or read.label, field, piece, back=not self.head)
            self.told[id(piece)].add(piece, value)
            self.found.labels.append(self.told[id(piece)])
        for one in values:
            one.value_of = piece  # type: ignore[union-attr]
        return True

    def _release(self, index: int, piece: Block) -> bool:
        if not self.head or piece.label is not None or self.found.release is not None:
            return False
        self.found.release = piece if is_release_status(piece.text) else None
        return self.found.release is not None

    def _take(self, item: Block | Table) -> bool:
        """Put what was read into the open part."""
        assert self.section is not None
        self.section.items.append(item)
        return True

    def _open(self, section: Section, *items: Block | Table) -> None:
        section.items.extend(items)
        self.section = section
        self.found.sections.append(section)
        if section.kind not in FRONT:
            self.head = False
