"""Find the labels of a title block in a grid of cells, and the blocks that are their values."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block
from agendaparse.extractors.reports.flow_blocks import run_in_heading
from agendaparse.extractors.reports.grids import MAX_LABEL_WORDS, MIN_PROSE_WORDS, SIDE_HEADED_SECTIONS
from agendaparse.grammar.applications.labels import field_of as application_field
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee, is_council_name
from agendaparse.grammar.names.parse import is_job_title, names_somebody
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.numbers.pages import item_stamp
from agendaparse.grammar.reports.answers import KEY_TYPES, is_option, read_key_decision_line
from agendaparse.grammar.reports.field_lines import has_answer, has_typical_value
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading, read_heading, split_run_in
from agendaparse.grammar.reports.label_words import RUN_ON_LABELS, Field
from agendaparse.grammar.reports.labels import (
    LabelText,
    field_of_label,
    is_generic_title,
    is_instruction,
    is_release_status,
    is_status,
    label_field,
    read_label,
    read_unknown_label,
    split_labels,
)
from agendaparse.grammar.reports.meeting_lines import title_case
from agendaparse.grammar.reports.recommendations import read_lead_in, reads_as_recommendation
from agendaparse.grammar.reports.title_lines import is_status_line, line_kind, subject_after_form_name
from agendaparse.grammar.text import fold

_FIELD_OF_SECTION: dict[str, Field] = {
    "contacts": "contact", "appendices": "appendices", "background_papers": "background_papers",
}  # fmt: skip
"""Sections that a title block may hold as labelled values."""
_MAX_QUESTION_WORDS = 25
_MAX_LONG_LABEL_WORDS = 40  # of one whose main word names a field
_MIN_LABEL_CELLS = 2  # in the first column, which show that it holds no values
_MAX_VALUE_BELOW_CHARS = 200  # longer text under a lone label is a section
_MIN_BOLD_LABELS = 0.7  # bold type marks the labels of a grid if more than this share of them is bold
_MAX_BOLD_VALUES = 0.5  # and less than this share of the other cells

Cells = list[list[Block]]


def mark_labels(rows: Sequence[Cells]) -> None:
    """Set `field_label` on the labels of a grid and `value_of` on their values.

    A value is after its label, below it in its cell, in the next cell, or in the same column of the next row. Other
    blocks stay unmarked, such as a title across the grid or a section with its heading.
    """
    grid = _LabelGrid(rows)
    above: dict[int, Block] = {}  # by column, the labels of a row that holds nothing else
    for index, cells in enumerate(rows):
        if above:
            for cell in cells:
                columns = [column for column in above if column <= cell[0].position.column]
                _mark_value(cell, above[max(columns, default=min(above))])
            above = {}
        elif not (above := grid.column_labels(index)):
            grid.read_row(cells)


class _LabelGrid:
    """Reads the rows of one grid, knowing how its labels are styled."""

    def __init__(self, rows: Sequence[Cells]) -> None:
        self.rows = rows
        self.in_body = False  # whether the sections of the report have started inside the grid
        blocks = [block for cells in rows for cell in cells for block in cell]
        labels = [block for block in blocks if label_field(block.text) is not None]
        others = [block for block in blocks if label_field(block.text) is None and block.word_count > 1]
        self.bold_labels = _bold_share(labels) > _MIN_BOLD_LABELS and _bold_share(others) < _MAX_BOLD_VALUES
        known = [label for block in blocks if (label := read_label(block.text)) is not None]
        self.has_known_label = bool(known)
        self.has_title_label = any(label.field == "title" for label in known)
        self.omits_colons = sum(map(_lacks_colon, known)) > 1
        firsts = [cells[0][0] for cells in rows if len(cells) > 1]
        count = sum(self._label(block) is not None for block in firsts)
        short = all(block.word_count <= MAX_LABEL_WORDS and block.text[-1:] != "." for block in firsts)
        self.has_label_column = 2 * count >= len(firsts) or (short and count >= 2)
        self.label_cells = sum(self._cell_label(cells[0]) is not None for cells in rows if len(cells) > 1)

    def column_labels(self, index: int) -> dict[int, Block]:
        """Mark a row that holds only labels whose values are in the next row, and return them by column."""
        cells = self.rows[index]
        below = self.rows[index + 1] if index + 1 < len(self.rows) else []
        if not below or len(below) > len(cells):
            return {}
        is_section = self.in_body or len(below[0][0].text) > _MAX_VALUE_BELOW_CHARS
        if len(cells) == 1 and (is_section or read_key_decision_line(cells[0][0].text)):
            return {}
        labels = [label for cell in cells if (label := self._cell_label(cell)) is not None]
        if len(labels) < len(cells) or not self._are_column_labels(cells, labels, below):
            return {}
        for cell, label in zip(cells, labels, strict=True):
            _mark_label(cell, _with_field(label))
        return {cell[0].position.column: cell[0] for cell in cells}

    def _are_column_labels(self, cells: Cells, labels: Sequence[LabelText], below: Cells) -> bool:
        if _are_prompts(cells, below) and self.has_known_label and (len(cells) > 1 or self.bold_labels):
            return True
        if len(cells) > 1 and _is_bold_above_plain(cells, below):
            return any(label.known for label in labels) and len(below) == len(cells)
        if not all(label.known for label in labels):
            return False
        if len(cells) == 1 and _may_be_title(labels[0], cells[0][0], below[0][0]):
            return False
        if len(cells) == 2 and labels[0].marked and not labels[1].marked:
            return False  # a label and its value: "Decision type: | Key"
        if len(cells) == 1 and is_release_status(labels[0].label) and not labels[0].marked:
            return is_option(below[0][0].text)  # "Public report" is complete unless a yes or no follows
        if len(cells) == 1 and labels[0].field == "key_decision" and is_option(below[0][0].text):
            return True  # the answer "Non-key" reads like a label itself
        if len(cells) == 1 and _runs_into_post(labels[0], below[0][0].text):
            return True
        below = [cell for cell in below if len(cells) == 1 or fold(cell[0].text) not in KEY_TYPES]  # "Key" is a value
        return not any(label.known for cell in below if (label := self._cell_label(cell) or self._label(cell[0])))

    def read_row(self, cells: Cells) -> None:
        """Read labels and values from left to right."""
        if len(cells) == 1:
            self._read_full_width(cells[0])
            return
        if _are_markings(cells):
            return
        open_label: Block | None = None
        has_value = False
        for index, cell in enumerate(cells):
            if open_label is not None and not self._starts_field(cell, open_label, has_value, last=cell is cells[-1]):
                _mark_value(cell, open_label)
                has_value = True
                continue
            label = self._cell_label(cell) or (self._row_label(cells) if index == 0 else None)
            if label is not None:
                _mark_label(cell, _with_field(label))
            elif self._is_section(cells):
                return
            open_label = cell[0] if label is not None else self._read_cell(cell)
            has_value = False

    def _is_section(self, cells: Cells) -> bool:
        """Whether a row is a section beside its heading, where a bold line is a subheading and not a label."""
        if heading_kind(" ".join(block.text for block in cells[0])) not in SIDE_HEADED_SECTIONS:
            return False
        labels = (self._label(block) for cell in cells[1:] for block in cell)
        return all(label.field == "other" for label in labels if label)

    def _read_full_width(self, cell: Sequence[Block]) -> None:
        """Read a row of one cell: labels with their values, a title, or a section inside the title block's frame."""
        if len(cell) == 1 and (answered := read_key_decision_line(cell[0].text)) is not None:
            cell[0].field_label = answered
            return
        is_prose = any(block.word_count > MIN_PROSE_WORDS and self._label(block) is None for block in cell)
        self.in_body = self.in_body or is_prose
        if self.in_body:
            for block in cell:
                block.position = block.position._replace(grid="text")
        elif (label := self._cell_label(cell)) is not None and label.field != "other":
            _mark_label(cell, label)
        else:
            self._read_cell(cell)
            if _is_false_label(cell, has_title_label=self.has_title_label):
                for block in cell:
                    block.field_label = block.value_of = None

    def _row_label(self, cells: Cells) -> LabelText | None:
        """The label that the first cell is because of its position, although its words are not only a label."""
        if _has_plain_answer(cells[0]):
            return None
        text = " ".join(block.text for block in cells[0])
        label = read_label(text)
        is_answered = label is not None and is_option(label.value, boxed=True)
        if not is_answered and all(is_option(block.text, boxed=True) for cell in cells[1:] for block in cell):
            return LabelText(text, label.field if label is not None else "other", "", known=False)
        if label is not None and is_instruction(label.value) and self._label(cells[1][0]) is None:
            return replace(label, value="")  # "Contact Officer: (name and telephone)"
        first, *rest = cells[0]
        if rest and (question := self._label(first)) is not None and _is_only_prompt(question, rest, cells[1][0]):
            return question
        if rest and _is_plain_under_bold(first, rest[0]) and _label_by_main_word(first) is not None:
            return None  # the cell has its own value
        is_label = self.has_label_column and (self._label(cells[0][0]) is None or self._is_wrapped_label(cells))
        return _label_by_position(text) if is_label else None

    def _is_wrapped_label(self, cells: Cells) -> bool:
        """Whether the first cell is one label, as those of other rows are, although it starts with a shorter one."""
        first = cells[0]
        beside = self._label(cells[1][0])
        if self.label_cells < _MIN_LABEL_CELLS or (beside is not None and beside.marked):
            return False
        has_value = ":" in " ".join(block.text for block in first).rstrip(" :")
        return not has_value and len({block.bold for block in first}) == 1 and not any(block.lead for block in first)

    def _starts_field(self, cell: Sequence[Block], open_label: Block, has_value: bool, *, last: bool) -> bool:
        """Whether a cell to the right of a label has a label itself, and so is not its value."""
        label = self._cell_label(cell) or self._label(cell[0])
        if label is None or (last and not label.marked and not label.value and len(cell) == 1):
            return False  # "Decision type: | Key"
        assert open_label.field_label is not None
        field = open_label.field_label.field
        if not has_value and label.value and (field == "title" or label.field == "other"):
            return False  # a title may have a colon of its own: "Corporate Plan: Year 2"
        if not has_value and label.field == "key_decision" and _is_type_of_decision(label, field):
            return False
        return has_value or (label.known and (label.marked or (self.bold_labels and _starts_bold(cell[0]))))

    def _read_cell(self, cell: Sequence[Block]) -> Block | None:
        """Mark the labels and values inside one cell, and return a question whose answer is in the next cell."""
        open_label: Block | None = None
        for index, block in enumerate(cell):
            is_above_value = index + 1 < len(cell) and _is_plain_under_bold(block, cell[index + 1])
            label = self._label(block) or (_label_by_main_word(block) if is_above_value else None)
            if label is not None and self._is_label_in_cell(label, cell, index):
                block.field_label = _with_field(label) if is_above_value or label.value else label
                open_label = block
            elif _starts_recommendations(block):
                open_label = None
            elif open_label is not None:
                block.value_of = open_label
        labelled = ((block, block.field_label) for block in cell if block.field_label is not None)
        return next((block for block, label in labelled if f"{label.label}{label.value}".endswith("?")), None)

    def _is_label_in_cell(self, label: LabelText, cell: Sequence[Block], index: int) -> bool:
        """Whether a paragraph that reads like a label is one, and not part of the value above it."""
        block = cell[index]
        is_unknown_without_value = not (label.known or label.value)
        if index == 0:
            return not (is_unknown_without_value and len(cell) == 1) or (self.bold_labels and block.bold)
        above = cell[index - 1].field_label
        if is_unknown_without_value or (
            above is not None and above.field == "title" and not above.value and label.value
        ):
            return False  # a title may start with words that are a label elsewhere
        is_bare_word = not (label.marked or label.value)
        if is_bare_word and cell[0].field_label and (_awaits_value(above) or _is_plain_under_bold(cell[0], block)):
            return False  # "Decision type" above "Key"
        is_plain_line = block.after_line_break and _is_plain_under_bold(cell[0], block)
        return not (is_plain_line or cell[index - 1].text.endswith(","))  # "Ada Brook," / "Director - Place"

    def _cell_label(self, cell: Sequence[Block]) -> LabelText | None:
        """The label that is the whole text of a cell."""
        if _has_plain_answer(cell):
            return None
        label = read_label(" ".join(block.full_text for block in cell))
        if len(cell) == 1 and (label is None or label.value):
            label = self._label(cell[0])
        return label if label is not None and not label.value else None

    def _label(self, block: Block) -> LabelText | None:
        """The label that a block is or starts with, recognised by its words, its colon or its style."""
        text = block.text
        if not text[:1].isalpha() or is_release_status(text):
            return None
        if not self.has_title_label and subject_after_form_name(text):
            return None
        known = read_key_decision_line(text) if _has_plain_answer([block]) else read_label(text)
        if known is not None and not known.value:
            return known
        if not _outranks_heading(known, block):
            heading, rest = run_in_heading(block) or (text, "")
            if (section := read_heading(heading)) is not None:
                return _section_as_label(section.kind, heading, rest)
        if known is None and _is_lead_in(text):
            return None
        return self._leading_label(block, known)

    def _leading_label(self, block: Block, known: LabelText | None) -> LabelText | None:
        """The label of a block that is no section heading. `known` is the known label that it starts with."""
        text = block.text
        unknown = read_unknown_label(text)
        if unknown is not None and not unknown.value:  # it may start with a known one
            return replace(unknown, field=known.field) if known is not None and " " in known.label else unknown
        if known is not None and _is_set_off(known, block):
            return None if _heads_section(known) else known
        if unknown is not None and (inner := _label_after_council(text)) is not None:
            return inner
        if known is not None and (has_typical_value(known) or self._has_lost_emphasis(block, known)):
            return known
        if text.endswith("?") and block.word_count <= _MAX_QUESTION_WORDS:
            return LabelText(text, field_of_label(text), "", known=False)
        if unknown is not None and _with_field(unknown).field != "other":
            return unknown
        return self._label_by_style(block, unknown)

    def _has_lost_emphasis(self, block: Block, label: LabelText) -> bool:
        """Whether a line of converted text is a label and a value: "Directorate Place", but not "Budget Review"."""
        if block.lines or block.kind == "heading" or block.word_count > MAX_LABEL_WORDS:
            return False
        may_start_title = label.field == "other" or " " not in label.label
        return label.value[:1].isupper() and (self.omits_colons or not may_start_title)

    def _label_by_style(self, block: Block, unknown: LabelText | None) -> LabelText | None:
        """A label that the vocabulary lacks, emphasised as the known ones are."""
        text = block.text
        lead = block.lead.rstrip(" :")
        if not self.has_known_label:
            return None
        is_short_lead = lead and text.startswith(lead) and len(lead.split()) <= MAX_LABEL_WORDS
        if is_short_lead and (self.bold_labels or block.lead[-1] in ":?"):
            return LabelText(lead, "other", text[len(lead) :].lstrip(" :.-–"), known=False)
        if not (self.bold_labels and block.bold):
            return None
        short = block.word_count <= MAX_LABEL_WORDS and not _is_always_value(text)
        return unknown or (LabelText(text.rstrip(" :"), "other", "", known=False) if short else None)


def _are_markings(cells: Cells) -> bool:
    """Whether a row only says who may read the report and what it is for: "Open report | For decision"."""
    texts = [block.text for cell in cells for block in cell]
    return len(texts) == 2 and is_release_status(texts[0]) and is_status_line(texts[1])


def _with_field(label: LabelText) -> LabelText:
    """A label with the field of its main word, if the vocabulary lacks it and any value after it is of that field."""
    if label.field != "other":
        return label
    found = replace(label, field=field_of_label(label.label))
    return found if not label.value or has_answer(found) else label


def _label_by_main_word(block: Block) -> LabelText | None:
    """The label that a bold line is, if its main word names a field."""
    label = _label_by_position(block.text) if block.bold else None
    return label if label is not None and field_of_label(label.label) != "other" else None


def _has_plain_answer(cell: Sequence[Block]) -> bool:
    """Whether a cell has "Key Decision" in bold type and then a plain "No", which together could label a number."""
    text = " ".join(block.text for block in cell)
    return _starts_bold(cell[0]) and not cell[-1].bold and read_key_decision_line(text) is not None


def _is_only_prompt(label: LabelText, below: Sequence[Block], beside: Block) -> bool:
    """Whether a label has only advice under it, such as "If so, say why:", and its answer in the next cell."""
    return not label.value and is_option(beside.text) and all(is_instruction(block.text) for block in below)


def _may_be_title(label: LabelText, block: Block, below: Block) -> bool:
    """Whether words such as "Corporate Plan" have no colon, and are above the meeting's line or one as bold as they."""
    if label.marked or label.field != "other" or application_field(label.label):
        return False
    if fold(below.text) in fold(label.label).split("/"):  # "Executive/routine" above its answer
        return False
    return line_kind(below.text) == "meeting" or (block.bold and below.bold)


def _is_type_of_decision(label: LabelText, field: Field) -> bool:
    """Whether a cell such as "Key - affects two wards" answers a label of some field, and is no question itself."""
    return field in ("key_decision", "status", "classification") and bool(label.value) and not is_option(label.value)


def _awaits_value(label: LabelText | None) -> bool:
    return label is not None and label.marked and not label.value


def _is_plain_under_bold(first: Block, block: Block) -> bool:
    return _starts_bold(first) and not _starts_bold(block)


def _is_lead_in(text: str) -> bool:
    """Whether words before a colon start a recommendation: "The Leader recommends that Cabinet:"."""
    is_sentence = " " in text and (" recommends " in text or reads_as_recommendation(text))
    return is_sentence and read_lead_in(text) is not None


def _is_emphasised_lead(label: LabelText, block: Block) -> bool:
    return label.label == block.lead.rstrip(" :")


def _outranks_heading(label: LabelText | None, block: Block) -> bool:
    """Whether words are a label although they may also head a section: "Author: Ada Brook"."""
    if label is None:
        return False
    return _is_emphasised_lead(label, block) or (label.field in ("author", "report_author") and label.marked)


def _is_set_off(label: LabelText, block: Block) -> bool:
    """Whether emphasis or a colon separates a label from its value, or it needs neither: "Report of the Clerk"."""
    return _is_emphasised_lead(label, block) or label.marked or fold(label.label) in RUN_ON_LABELS


def _is_bold_above_plain(cells: Cells, below: Cells) -> bool:
    return all(cell[0].bold for cell in cells) and not any(_starts_bold(cell[0]) for cell in below)


def _runs_into_post(label: LabelText, below: str) -> bool:
    """Whether "Report of" has no colon and is above a post, which may read like a label itself: "Director"."""
    if label.marked or fold(label.label) != "report of":
        return False
    post, colon, remit = below.partition(":")
    if colon and (not remit or names_somebody(remit.strip())):  # "Director: Ann Ash" is the next field
        return False
    return is_job_title(post)


def _are_prompts(cells: Cells, below: Cells) -> bool:
    """Whether every cell of a row ends with a colon and has a plain value under it, whatever its words are."""
    if len(cells) != len(below) or not all(cell[-1].text.endswith(":") for cell in cells):
        return False
    is_section = len(cells) == 1 and (is_opening_heading(cells[0][0].text) or below[0][-1].text.endswith("."))
    return not is_section and not any(":" in cell[0].text or _starts_bold(cell[0]) for cell in below)


def _heads_section(label: LabelText) -> bool:
    """Whether a known label starts a section: "Purpose: To set fees", "Decision required: 1. To buy salt"."""
    if label.field == "status":
        return heading_kind(label.label) == "recommendations" and parse_label(label.value) is not None
    return label.field == "purpose" and not is_status(label.value)


def _section_as_label(kind: str, heading: str, rest: str) -> LabelText | None:
    """The label that a section heading is in a title block. "Purpose" is one only before a word such as "Decision"."""
    field = "purpose" if kind == "purpose" and rest and is_status(rest) else _FIELD_OF_SECTION.get(kind)
    return LabelText(heading.rstrip(" :"), field, rest) if field else None


def _label_after_council(text: str) -> LabelText | None:
    """The label in a line such as "Ambry Council Agenda Item: 4"."""
    inner = next((label for label, _ in split_labels(text)[1:] if label), "")
    if inner and is_council_name(text.partition(inner)[0]):
        return LabelText(inner, label_field(inner) or "other", text.partition(":")[2].strip())
    return None


def _lacks_colon(label: LabelText) -> bool:
    """Whether only a space separates a label from its value, although the two do not form a phrase."""
    if label.marked or not label.value or label.field in ("author", "agenda_item", "appendices"):
        return False
    return not (fold(label.label).endswith((" by", " to")) or is_generic_title(f"{label.label} {label.value}"))


def _label_by_position(text: str) -> LabelText | None:
    """The label that a few words are because they are in a column of labels."""
    if not text[:1].isupper() or not text[:2].isalpha() or text.endswith("."):
        return None
    if len(text.split()) > (MAX_LABEL_WORDS if field_of_label(text) == "other" else _MAX_LONG_LABEL_WORDS):
        return None
    if _is_always_value(text) or read_heading(text) is not None:
        return None
    return LabelText(text.rstrip(" :"), "other", "", known=False)


def _starts_recommendations(block: Block) -> bool:
    """Whether a paragraph starts with their heading, and so is no further line of the value above it."""
    run_in = split_run_in(block.text)
    return run_in is not None and heading_kind(run_in[0]) == "recommendations"


def _is_always_value(text: str) -> bool:
    """Whether a text is a value wherever it is printed: a body, a date or an agenda item."""
    return (
        bool(find_dates(text) or is_committee(title_case(text)) or is_council_name(text))
        or item_stamp(text) is not None
    )


def _mark_value(cell: Sequence[Block], label: Block) -> None:
    for block in cell:
        block.value_of = label


def _mark_label(cell: Sequence[Block], label: LabelText) -> None:
    """Mark a cell that is one label. Its first block takes over the sources of the others."""
    first, *rest = cell
    first.field_label = label
    first.sources = (*first.sources, *(source for block in rest for source in block.sources))
    for block in rest:
        block.text = ""
        block.label = None
        block.value_of = first


def _is_false_label(cell: Sequence[Block], *, has_title_label: bool) -> bool:
    """Whether what was taken for a label has no value, or is a title across the grid that is as bold as the labels."""
    label = cell[0].field_label
    if label is None or label.field != "other":
        return False
    if len(cell) == 1 and not label.value:
        return True
    return not label.known and (len(cell) > 1 or not has_title_label) and all(block.bold for block in cell)


def _starts_bold(block: Block) -> bool:
    return block.bold or bool(block.lead)


def _bold_share(blocks: Sequence[Block]) -> float:
    return sum(block.bold for block in blocks) / max(len(blocks), 1)
