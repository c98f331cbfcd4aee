"""Join the paragraphs under an agenda item, so that what is separate in print stays separate.

Bullets keep a mark, as in minutes. Other entries and the rows of a table are joined with "; ". A line that may have
wrapped is joined with a space. In these comments " / " marks a line break.
"""

from collections.abc import Sequence, Set
from dataclasses import replace
from functools import partial
from itertools import pairwise, zip_longest

from agendaparse.document import Block, Cell
from agendaparse.document.rows import filled_cells, is_next_row
from agendaparse.document.texts import text_of_blocks
from agendaparse.extractors.agenda.paragraphs import MAX_LEADING, MIN_WRAP_CHARS, states_purpose
from agendaparse.extractors.common.wrapped_lines import line_texts
from agendaparse.grammar.line_breaks import Break, Ending, ends_mid_phrase, judge_break
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.sentences import ends_clause, has_finite_verb, has_open_bracket, is_finished
from agendaparse.grammar.tables.payments import has_money
from agendaparse.layout.margins import next_word_fitted
from agendaparse.utils.grouping import group_consecutive

MIN_SENTENCE_WORDS = 5  # in a line that may be the start of a wrapped sentence
MIN_FULL_LINE_CHARS = 55  # a shorter line has wrapped only in a narrow column
MIN_PROSE_WORDS = 12  # in a line of a paragraph that is running text, wherever the margin is
MIN_FULL_SHARE = 0.85  # of the characters of the longest line nearby, in a full line with the next word
MIN_WIDTH_PT = 250.0  # between the margins, where an agenda has only short lines


def right_margin(entries: Sequence[Block]) -> float:
    """Return where the longest line of an agenda ends. Beside another column, only the lines of the list count."""
    if any(entry.side_blocks for entry in entries):
        entries = [entry for entry in entries if entry.role is not None]
    boxes = [line.box for entry in entries for line in entry.lines]
    left = min((box.x0 for box in boxes), default=0.0)
    return max([left + MIN_WIDTH_PT, *(box.x1 for box in boxes)])


def join_description(paragraphs: Sequence[Block], margin: float) -> str:
    """Return the text of an item's paragraphs. `margin` is the agenda's `right_margin`."""
    separated = []
    lists_cases = False
    wrapped = _wrapped_lines(paragraphs)
    for block, below in zip_longest(paragraphs, paragraphs[1:]):
        cell = _cell_of(block)
        right = cell.box.x1 if cell is not None and cell.box is not None else margin
        text = _with_lines_separated(block, right, wrapped)
        lists_cases = lists_cases or _starts_with_reference(block.full_text)
        if below is not None and _ends_entry(block, below, right, wrapped, lists_cases=lists_cases):
            text += ";"
        separated.append(replace(block, text=text))
    return text_of_blocks(separated)


def _wrapped_lines(paragraphs: Sequence[Block]) -> set[str]:
    """The lines of running text that fill its own width, which may be less than that of the agenda.

    Layout may have made each a paragraph, if the text is double-spaced or a typist ended the lines.
    """
    lines = [line for block in paragraphs for line in line_texts(block)]
    if any(_are_scattered_words(*pair) for pair in pairwise(paragraphs)):
        return set(lines)
    is_typed = all(block.source_lines for block in paragraphs)
    wrapped: set[str] = set()
    for passage in group_consecutive(lines, _may_continue):
        width = max(map(len, passage))
        if width < MIN_WRAP_CHARS:
            continue
        for filled in group_consecutive(passage, partial(_ends_in_full_line, width=width)):
            if _is_running_text(filled) or (is_typed and _has_long_line(filled)):
                wrapped.update(filled[:-1])
    return wrapped


def _length_with_next_word(above: str, below: str) -> int:
    return len(above) + len(below.partition(" ")[0])


def _are_scattered_words(left: Block, block: Block) -> bool:
    """Whether two paragraphs are words of a justified line, which a converter has set far apart."""
    are_words = left.text.isalpha() and block.text.isalpha() and (left.text.islower() or block.text.islower())
    return are_words and block.position.table is None


def _may_continue(lines: Sequence[str], below: str) -> bool:
    return not (ends_clause(lines[-1]) or _are_alike(lines[-1], below))


def _ends_in_full_line(lines: Sequence[str], below: str, width: int) -> bool:
    return _length_with_next_word(lines[-1], below) >= MIN_FULL_SHARE * width


def _has_long_line(lines: Sequence[str]) -> bool:
    return any(_length_with_next_word(*pair) >= MIN_FULL_LINE_CHARS for pair in pairwise(lines))


def _is_running_text(lines: Sequence[str]) -> bool:
    text = " ".join(lines)
    is_sentence = is_finished(text) or states_purpose(text) or has_finite_verb(text)
    return is_sentence or any(judge_break(*pair) >= Break.LOWER_CASE for pair in pairwise(lines))


def _ends_entry(above: Block, below: Block, right: float, wrapped: Set[str], *, lists_cases: bool) -> bool:
    """Whether two paragraphs are separate entries, with no label or punctuation that shows it."""
    is_labelled = below.bullet or (below.label is not None and not find_reference(below.label))
    if is_labelled or not above.text or ends_clause(above.text) or _is_beside(above, below):
        return False
    if _starts_row(above, below):
        return not above.text.endswith(",")
    if _runs_on(above.full_text, below.full_text):
        return False
    is_next_case = lists_cases and _starts_with_reference(below.full_text)
    if is_next_case or states_purpose(below.text) or _are_alike(above.full_text, below.full_text):
        return True
    return line_texts(above)[-1] not in wrapped and _is_set_apart(above, below, right)


def _is_set_apart(above: Block, below: Block, right: float) -> bool:
    """Whether the layout separates two paragraphs. It takes more evidence if they read as one sentence."""
    may_be_sentence = _may_be_one_sentence(above.text, below.text)
    if not (above.lines and below.lines):
        return not may_be_sentence
    last, first = above.lines[-1], below.lines[0]
    is_spaced = last.page == first.page and not is_next_row(last, first, MAX_LEADING)
    if may_be_sentence:
        return is_spaced and next_word_fitted(last, first, right)
    return is_spaced or len(above.text) < MIN_FULL_LINE_CHARS or next_word_fitted(last, first, right)


def _with_lines_separated(block: Block, right: float, wrapped: Set[str]) -> str:
    """The text of a paragraph, with a semicolon after each line that ends an entry."""
    texts = line_texts(block)
    breaks = list(pairwise(texts))
    if block.lines:
        are_short = [next_word_fitted(above, below, right) for above, below in pairwise(block.lines)]
    else:
        are_short = [_length_with_next_word(above, below) < MIN_FULL_LINE_CHARS for above, below in breaks]
    is_narrow = any(is_short and _runs_on(*pair) for is_short, pair in zip(are_short, breaks, strict=True))
    is_prose = is_finished(block.text) or states_purpose(block.text) or len(texts[0].split()) >= MIN_PROSE_WORDS
    is_list = not (is_narrow or is_prose or block.label)
    text = block.text
    for is_short, (above, below) in zip(are_short, breaks, strict=True):
        if ends_clause(above) or _runs_on(above, below):
            continue
        if (is_list and is_short and above not in wrapped) or _are_alike(above, below):
            text = text.replace(f"{above} {below}", f"{above}; {below}", 1)
    return text


def _runs_on(above: str, below: str) -> bool:
    """Whether the words show that a line continues the one above, or is a remark on it."""
    if below.startswith(("(", "[", "&", "-", "–", "“", "That ")) or has_open_bracket(above):
        return True
    return judge_break(above, below) > Break.UNKNOWN or ends_mid_phrase(above, Ending.VERB, Ending.TITLE)


def _are_alike(above: str, below: str) -> bool:
    """Whether each of two lines starts with a purpose or a reference, or ends in an amount, however long they are."""
    lines = (above, below)
    return (
        all(map(states_purpose, lines))
        or all(map(_starts_with_reference, lines))
        or all(has_money(line.rpartition(" ")[2]) for line in lines)
    )


def _starts_with_reference(text: str) -> bool:
    return find_reference(text.partition(" ")[0]) is not None


def _may_be_one_sentence(above: str, below: str) -> bool:
    """Whether a typist may have broken a sentence before a name: "To hear from the Harbour / Master on dues."."""
    return states_purpose(above) or (len(above.split()) >= MIN_SENTENCE_WORDS and ends_clause(below))


def _is_beside(left: Block, block: Block) -> bool:
    """Whether a paragraph is the next cell of a row, with or without a table."""
    if left.position.shares_row(block.position) and _cell_of(left) is not _cell_of(block):
        return True
    if not (left.lines and block.lines):
        return False
    last, first = left.lines[-1], block.lines[0]
    return last.page == first.page and first.box.mid_y < last.box.bottom


def _starts_row(above: Block, below: Block) -> bool:
    """Whether a paragraph starts a row of several cells. In a table found by alignment, that may be a wrapped line."""
    table = below.position.table
    if table is None or table is not above.position.table or table.method == "aligned":
        return False
    return above.position.row != below.position.row and len(filled_cells(table.rows[below.position.row])) > 1


def _cell_of(block: Block) -> Cell | None:
    table = block.position.table
    row = table.rows[block.position.row] if table is not None else []
    return next((cell for cell in row if any(own is source for own in cell.blocks for source in block.sources)), None)
