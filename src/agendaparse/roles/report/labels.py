"""Find the labels of a title block in a grid of cells, and the blocks that are their values."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee, is_council_name
from agendaparse.grammar.numbers.pages import item_stamp
from agendaparse.grammar.reports.headings import read_heading
from agendaparse.grammar.reports.label_words import SPOKEN, Field
from agendaparse.grammar.reports.labels import (
    LabelText,
    is_release_status,
    is_status,
    label_field,
    read_answered,
    read_label,
    read_unknown_label,
    split_labels,
)
from agendaparse.grammar.reports.recommendations import read_lead_in, reads_as_recommendation
from agendaparse.grammar.text import fold
from agendaparse.roles.report.grids import BOX, LONG_LINE
from agendaparse.roles.report.pieces import run_in_heading

_BACK: dict[str, Field] = {
    "contacts": "contact", "appendices": "appendices", "background_papers": "background_papers",
}  # fmt: skip
"""Parts of a report that may be told in its title block, behind a label."""
_LONGEST_QUESTION = 25
_LONGEST = 9  # words of a label that the vocabulary does not have

Cells = list[list[Block]]


def mark_labels(rows: Sequence[Cells]) -> None:
    """Mark in the pieces of a grid, cell by cell, the labels and what answers them.

    A value stands behind its label, below it in its cell, in the next cell, or in the same column of the row below.
    What is neither stays unmarked: a title laid across, a part of the report with its heading.
    """
    reader = _Grid(rows)
    over: dict[int, Block] = {}  # the labels of a row that holds nothing else, by column
    for index, cells in enumerate(rows):
        if over:
            for cell in cells:
                left = [column for column in over if column <= cell[0].position.column]
                _answer(cell, over[max(left, default=min(over))])
            over = {}
            continue
        over = reader.heads(index)
        if not over:
            reader.read_row(cells)


class _Grid:
    """Knows how the labels of one grid are set."""

    def __init__(self, rows: Sequence[Cells]) -> None:
        self.rows = rows
        self.text = False  # whether the parts of the report have begun
        pieces = [piece for cells in rows for cell in cells for piece in cell]
        labels = [piece for piece in pieces if label_field(piece.text) is not None]
        others = [piece for piece in pieces if piece not in labels and piece.word_count > 1]
        self.bold = bool(labels) and _share(labels) > 0.7 and (not others or _share(others) < 0.5)
        reads = [read for piece in pieces if (read := read_label(piece.text)) is not None]
        self.known = bool(reads)
        self.titled = any(read.field == "title" for read in reads)
        firsts = [cells[0][0] for cells in rows if len(cells) > 1]
        told = sum(self._label(piece) is not None for piece in firsts)
        short = all(piece.word_count <= _LONGEST and piece.text[-1:] != "." for piece in firsts)
        self.column = 2 * told >= len(firsts) or (short and told >= 2)

    def heads(self, index: int) -> dict[int, Block]:
        """The labels of a row by column, where it holds nothing else and the row below has their values."""
        cells = self.rows[index]
        if len(cells) == 1 and (self.text or read_answered(cells[0][0].text)):
            return {}
        below = self.rows[index + 1] if index + 1 < len(self.rows) else []
        if len(below) > len(cells) or not below or (len(cells) == 1 and len(below[0][0].text) > 200):
            return {}
        told = [label for cell in cells if (label := self._whole(cell)) is not None]
        if len(told) < len(cells) or not self._are_column_labels(cells, told, below):
            return {}
        for cell, label in zip(cells, told, strict=True):
            _mark(cell, label)
        return {cell[0].position.column: cell[0] for cell in cells}

    def _are_column_labels(self, cells: Cells, labels: Sequence[LabelText], below: Cells) -> bool:
        """Whether a row of labels is answered by the row below it."""
        if len(cells) > 1 and all(cell[0].bold for cell in cells) and not any(_strong(cell[0]) for cell in below):
            return any(label.known for label in labels) and len(below) == len(cells)
        if not all(label.known for label in labels) or (len(cells) == 2 and labels[0].marked > labels[1].marked):
            return False
        return not any(label.known for cell in below if (label := self._whole(cell) or self._label(cell[0])))

    def read_row(self, cells: Cells) -> None:
        """Read labels and values from left to right."""
        if len(cells) == 1 and len(cells[0]) == 1 and (answered := read_answered(cells[0][0].text)) is not None:
            cells[0][0].field_label = answered
            return
        self.text = self.text or (
            len(cells) == 1 and any(piece.word_count > LONG_LINE and self._label(piece) is None for piece in cells[0])
        )
        if len(cells) == 1 and self.text:
            for piece in cells[0]:
                piece.position = piece.position._replace(
                    grid="text"
                )  # a part of the report in the frame of its title block
            return
        open_label: Block | None = None
        filled = False
        for place, cell in enumerate(cells):
            if open_label is not None and not self._opens(cell, open_label, filled, last=cell is cells[-1]):
                _answer(cell, open_label)
                filled = True
                continue
            whole = self._whole(cell)
            if whole is None and place == 0 and _is_answered_by_boxes(cells):
                text = " ".join(piece.text for piece in cell)
                asked = read_label(text)
                whole = LabelText(text, asked.field if asked is not None else "other", "", known=False)
            if whole is None and place == 0 and len(cells) > 1 and self.column and self._label(cell[0]) is None:
                whole = _by_place(cell)
            if whole is not None and (whole.field != "other" or len(cells) > 1):
                _mark(cell, whole)
                open_label, filled = cell[0], False
                continue
            open_label, filled = self._read_cell(cell), False
            if len(cells) == 1 and _is_no_label(cell, titled=self.titled):
                for piece in cell:
                    piece.field_label = piece.value_of = None

    def _opens(self, cell: Sequence[Block], before: Block, answered: bool, *, last: bool) -> bool:
        """Whether a cell right of a label has a label itself and is not its value."""
        label = self._whole(cell) or self._label(cell[0])
        if label is None or (last and not label.marked and not label.value and len(cell) == 1):
            return False  # "Decision type: | Key"
        assert before.field_label is not None
        if not answered and label.value and (before.field_label.field == "title" or label.field == "other"):
            return False  # a title may have a colon of its own: "Corporate Plan: Year 2"
        return answered or (label.known and (label.marked or (self.bold and _strong(cell[0]))))

    def _read_cell(self, cell: Sequence[Block]) -> Block | None:
        """Labels with their values below or behind them in one cell; the question whose answer stands in the next."""
        open_label: Block | None = None
        for index, piece in enumerate(cell):
            label = self._label(piece)
            bare = label is not None and not label.known and not label.value and index + 1 == len(cell)
            if bare and not (self.bold and piece.bold):
                label = None
            plain = piece.after_line_break and _strong(cell[0]) and not _strong(piece)
            above = cell[index - 1].field_label if index else None
            if above is not None and above.field == "title" and not above.value and label is not None and label.value:
                label = None  # a title may start with words that are a label elsewhere
            if index and (cell[index - 1].text.endswith(",") or plain):
                label = None  # "Ada Brook," / "Executive Director - Place"
            if label is not None and (index == 0 or label.value or label.known):
                piece.field_label = label
                open_label = piece
            elif open_label is not None:
                piece.value_of = open_label
        labelled = ((piece, piece.field_label) for piece in cell if piece.field_label is not None)
        return next((piece for piece, found in labelled if f"{found.label}{found.value}".endswith("?")), None)

    def _whole(self, cell: Sequence[Block]) -> LabelText | None:
        """The label that all words of a cell are."""
        label = read_label(" ".join(piece.full_text for piece in cell))
        if len(cell) == 1 and (label is None or label.value):
            label = self._label(cell[0])
        return label if label is not None and not label.value else None

    def _label(self, piece: Block) -> LabelText | None:
        """The label a piece is or opens with: by its words, its colon, or because it is set as the labels are."""
        text, lead = piece.text, piece.lead.rstrip(" :")
        if not text[:1].isalpha() or is_release_status(text):
            return None
        read = read_label(text)
        if read is not None and not read.value:
            return read
        apart = read is not None and read.label == lead
        head, rest = (lead, read.value) if read is not None and apart else run_in_heading(piece) or (text, "")
        of_author = read is not None and read.field == "author" and read.marked  # "Responsible Director: ..."
        says = None if apart or of_author else read_heading(head)
        if says is not None:  # why the report was written is told in a part of its own, what it is for in a word
            meant = says.kind == "purpose" and rest and is_status(rest)
            field = "purpose" if meant else _BACK.get(says.kind)
            return LabelText(head.rstrip(" :"), field, rest) if field else None
        if read is None and " " in text and reads_as_recommendation(text) and read_lead_in(text) is not None:
            return None
        unknown = read_unknown_label(text)
        if unknown is not None and not unknown.value:  # it may open with a known one
            return replace(unknown, field=read.field) if read is not None and " " in read.label else unknown
        if read is not None and (apart or read.marked or fold(read.label) in SPOKEN):
            return None if read.field == "purpose" and not is_status(read.value) else read
        inner = next((label for label, _ in split_labels(text)[1:] if label), "") if unknown is not None else ""
        if inner and is_council_name(text.partition(inner)[0]):
            return LabelText(inner, label_field(inner) or "other", text.partition(":")[2].strip())
        if (
            read is not None
            and not piece.lines
            and piece.kind != "heading"
            and read.value[:1].isupper()
            and piece.word_count <= _LONGEST
        ):
            return read
        if text.endswith("?") and piece.word_count <= _LONGEST_QUESTION:
            return LabelText(text, "other", "", known=False)
        return self._by_look(piece, unknown) if self.known else None

    def _by_look(self, piece: Block, unknown: LabelText | None) -> LabelText | None:
        """A label that no vocabulary has, set apart from its value or from those of others."""
        text, lead = piece.text, piece.lead.rstrip(" :")
        if lead and text.startswith(lead) and len(lead.split()) <= _LONGEST and (self.bold or piece.lead[-1] in ":?"):
            return LabelText(lead, "other", text[len(lead) :].lstrip(" :.-–"), known=False)
        if not (self.bold and piece.bold):
            return None
        short = piece.word_count <= _LONGEST and not _is_value(text)
        return unknown or (LabelText(text.rstrip(" :"), "other", "", known=False) if short else None)


def _by_place(cell: Sequence[Block]) -> LabelText | None:
    """A label by its place alone: a few words left of others, in a column of labels."""
    text = " ".join(piece.text for piece in cell)
    if not text[:1].isupper() or len(text.split()) > _LONGEST or text.endswith(".") or _is_value(text):
        return None
    if read_heading(text) is not None:
        return None
    return LabelText(text.rstrip(" :"), "other", "", known=False)


def _is_value(text: str) -> bool:
    """Whether words say a value whatever stands beside them: a body, a day, the agenda's item."""
    name = text.title() if text.isupper() else text
    return bool(find_dates(text)) or is_committee(name) or is_council_name(text) or item_stamp(text) is not None


def _is_answered_by_boxes(cells: Cells) -> bool:
    """Whether all that stands right of the first cell is boxes to tick with their words."""
    return len(cells) > 1 and all(BOX.search(piece.text) for cell in cells[1:] for piece in cell)


def _answer(cell: Sequence[Block], label: Block) -> None:
    """Give a cell to its label."""
    for piece in cell:
        piece.value_of = label


def _mark(cell: Sequence[Block], label: LabelText | None) -> None:
    """Mark a cell that is one label; further paragraphs of it hang on the first."""
    first, *rest = cell
    first.field_label = label
    first.sources = (*first.sources, *(block for piece in rest for block in piece.sources))
    for piece in rest:
        piece.text, piece.label, piece.value_of = "", None, first


def _is_no_label(cell: Sequence[Block], *, titled: bool) -> bool:
    """Whether what was taken for a label stands alone, or is a title laid across, as bold as the labels.

    `titled` says that the title has a label, and is no line without.
    """
    told = cell[0].field_label
    if told is None or told.field != "other":
        return False
    if len(cell) == 1 and not told.value:
        return True
    return not told.known and (len(cell) > 1 or not titled) and all(piece.bold for piece in cell)


def _strong(piece: Block) -> bool:
    return piece.bold or bool(piece.lead)


def _share(pieces: Sequence[Block]) -> float:
    """How many of some pieces are bold."""
    return sum(piece.bold for piece in pieces) / len(pieces)
