"""Find where the title block of a report ends."""

from agendaparse.document import Block, Table
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, is_numbered, run_in_kind, section_kind_of
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.reports.labels import label_field, read_label
from agendaparse.grammar.reports.title_lines import is_status_line, line_kind
from agendaparse.grammar.statements import is_statement
from agendaparse.grammar.tables.cell_numbers import has_only_numbers

MAX_BLOCKS = 70
_MAX_TRAILING_LINES = 4  # after the last label, date or committee
_MAX_NOTICE_PARAGRAPHS = 8  # or bullets, above the label of the title
_MAX_GRID_ROWS = 16
_MAX_HEADED_GRID_ROWS = 4  # if all its labels are in one row
_LABEL_LOOKAHEAD = 5  # blocks
_MARGIN_LOOKAHEAD = 30  # blocks
_PROSE_WORDS = 25
_SENTENCE_WORDS = 12
_MIN_LOWER_CASE_WORDS = 3  # in a short sentence
_PROSE_FIELDS = ("title", "purpose", "other")  # whose values may be sentences
_VALUE_INDENT_PT = 50.0  # from the left margin to a column of values, at least
FIRST_NUMBERS = frozenset(("1", "1.0", "1.00", "1.1", "1.01", "A"))
_OPENING_SECTIONS = frozenset(("summary", "purpose", "recommendations", "reason", "contents"))
_MAIN_FIELDS = frozenset(("title", "committee", "date", "author"))


def find_extent(flow: Flow) -> tuple[int, int]:
    """Count the items at the start of a report that belong to its title block.

    Returns:
        How many certainly do (up to the last label, value, date or committee), and how many may.
    """
    margin = min((item.left for item in flow[:MAX_BLOCKS] if isinstance(item, Block)), default=0.0)
    title_label = _title_label_index(flow, margin)
    certain = end = 0
    for index, item in enumerate(flow[:MAX_BLOCKS]):
        if isinstance(item, Table):
            if not _holds_labels(item):
                break
        elif _is_section_heading(flow, index) or (index >= title_label and _starts_body(flow, index, margin)):
            above = flow[index - 1]
            if end > certain and isinstance(above, Block) and is_heading(above) and not is_heading(item):
                end -= 1  # the heading above the first paragraph belongs to the body
            break
        end = index + 1
        if isinstance(item, Table) or _is_typical(item) or (item.position.follows_in_row and certain == index):
            certain = end
    if 0 < certain < end and _is_text_below_field(flow[certain - 1], flow[certain]):
        return certain, certain
    return certain, min(end, certain + _MAX_TRAILING_LINES)


def _title_label_index(flow: Flow, margin: float) -> int:
    """The index of the title's label, which may be below a notice. 0 if there is none, or it is deep in the body."""
    index = next((i for i, item in enumerate(flow[:MAX_BLOCKS]) if _label_field(item) == "title"), 0)
    paragraphs = sum(isinstance(flow[i], Block) and _starts_body(flow, i, margin) for i in range(index))
    return index if paragraphs <= _MAX_NOTICE_PARAGRAPHS else 0


def _is_text_below_field(field: Block | Table, item: Block | Table) -> bool:
    """Whether a short sentence or a heading follows a field such as "Author: Town Clerk", and is not its end."""
    label = field.field_label if isinstance(field, Block) else None
    if label is None or not label.value or label.field in _PROSE_FIELDS or ends_mid_phrase(label.value):
        return False
    text = item.text
    has_prose_words = sum(word.islower() for word in text.split()) >= _MIN_LOWER_CASE_WORDS
    is_sentence = has_prose_words and (text.endswith(".") or is_statement(text))
    return is_opening_heading(text) or (text[:1].isupper() and is_sentence)


def _is_typical(block: Block) -> bool:
    """Whether a block is something that only a title block holds."""
    if block.field_label is not None or block.value_of is not None:
        return True
    return line_kind(block.text) in ("meeting", "date", "council") or _label_field(block) in _MAIN_FIELDS


def _label_field(item: Block | Table) -> str | None:
    """The field of the label that a block is or starts with."""
    label = read_label(item.text) if isinstance(item, Block) and not item.label else None
    return label.field if label is not None and (label.marked or not label.value) else None


def _holds_labels(table: Table) -> bool:
    """Whether a table that looked like data may be a grid of labels."""
    if len(table.rows) > _MAX_GRID_ROWS or any("£" in c.text and has_only_numbers(c.text) for c in table.cells):
        return False
    rows = [cell.row for cell in table.cells if cell.blocks and label_field(cell.blocks[0].text) not in (None, "other")]
    return len(set(rows)) > 1 or (len(rows) > 1 and len(table.rows) <= _MAX_HEADED_GRID_ROWS)


def starts_margin_headings(flow: Flow, index: int) -> bool:
    """Whether the sections of a report start here, with their headings beside them like the labels above."""
    if not _heads_text_beside(flow, index):
        return False
    later = range(index + 1, min(len(flow), index + _MARGIN_LOOKAHEAD))
    if any(_label_field(flow[i]) in (*_MAIN_FIELDS, "wards", "key_decision") for i in later):
        return False
    return any(_heads_text_beside(flow, i) and heading_kind(flow[i].text) == "implication" for i in later)


def _heads_text_beside(flow: Flow, index: int) -> bool:
    block = flow[index]
    beside = flow[index + 1] if index + 1 < len(flow) else None
    if not (isinstance(block, Block) and isinstance(beside, Block) and block.is_left_of(beside)):
        return False
    return beside.text.endswith(".") and (section_kind_of(block) is not None or is_opening_heading(block.text))


def is_status_banner(flow: Flow, index: int) -> bool:
    """Whether a line such as "Action required" is above the labels of the title block, and so heads no section."""
    following = flow[index + 1 : index + 1 + _LABEL_LOOKAHEAD]
    return is_status_line(flow[index].text) and len(_MAIN_FIELDS.intersection(map(_label_field, following))) > 1


def _is_section_heading(flow: Flow, index: int) -> bool:
    """Whether a block is a heading that a report's text starts with, or its first numbered heading."""
    block = flow[index]
    below = flow[index + 1] if index + 1 < len(flow) else None
    assert isinstance(block, Block)
    if starts_margin_headings(flow, index):
        return True
    if block.position.follows_in_row or block.value_of is not None or block.field_label is not None:
        return False
    if (section_kind_of(block) or run_in_kind(block)) in _OPENING_SECTIONS:
        return not is_status_banner(flow, index)
    if not is_heading(block) or (isinstance(below, Block) and below.position.follows_in_row):
        return False
    return block.numeral in FIRST_NUMBERS or is_opening_heading(block.text) or section_kind_of(block) == "contacts"


def _starts_body(flow: Flow, index: int, margin: float) -> bool:
    """Whether a block is the first numbered paragraph, bullet or sentence of the body."""
    block = flow[index]
    above = flow[index - 1] if index else None
    assert isinstance(block, Block)
    if not block.text or block.position.follows_in_row or block.value_of is not None or block.field_label is not None:
        return False
    at_margin = block.left < margin + _VALUE_INDENT_PT
    if is_numbered(block):  # an address may start with a number
        following = flow[index + 1 : index + 1 + _LABEL_LOOKAHEAD]
        return (block.numeral in FIRST_NUMBERS and at_margin) or _MAIN_FIELDS.isdisjoint(map(_label_field, following))
    if above is not None and _label_field(above) == "title" and label_field(above.text):
        return False
    sentence = block.word_count > _SENTENCE_WORDS and block.text.endswith(".")
    prose = not block.emphasised and (sentence or block.word_count > _PROSE_WORDS)
    return at_margin and (prose or block.bullet)
