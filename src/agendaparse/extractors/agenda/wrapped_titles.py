"""Decide whether the paragraph under a title is the rest of it, which layout or a converter separated."""

from collections.abc import Sequence

from agendaparse.document import Block, RoleName
from agendaparse.extractors.agenda.paragraphs import MIN_WRAP_CHARS, is_next_line, starts_description
from agendaparse.extractors.common.wrapped_lines import line_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import needs_next_word, starts_field, starts_with_year
from agendaparse.grammar.meetings.agenda_words import ends_agenda, is_standing_title
from agendaparse.grammar.meetings.bodies import is_council_name, is_title_case
from agendaparse.grammar.meetings.exempt import group_heading
from agendaparse.grammar.names.parse import parse_standalone_name
from agendaparse.grammar.names.person import TITLED_NAME, is_job_title, parse_role
from agendaparse.grammar.numbers.pages import find_page_range, parse_pages_cell, without_page_range
from agendaparse.grammar.sentences import ends_clause, without_brackets

COLUMN_GAP_PT = 18.0  # the space, at most, that text leaves before the next column

_TITLE_END = regex.compile(
    r"""(?! (?i: .* \b(?: verbal | oral | attached | enclosed | appendix | items? | part | to | for )\b ) )
        \p{Lu}\p{L}+ (?: \ (?: \p{Lu}\p{L}+ | and | of | \d{4} (?:[/-]\d+)? ) ){0,4}      # Action Plan 2031/32
    """,
    regex.VERBOSE,
)
_BETWEEN_NAMES = regex.compile(r", | (?:and|&) ")  # "Ann Ash & Bo Elm"
_IF_ANY = "(if any)"


def longest_title(entries: Sequence[Block]) -> int:
    """The length of the longest first line of a title, which shows where a typed agenda wraps."""
    return max((len(_lines_of(entry)[0]) for entry in entries if entry.label and entry.is_plain_text), default=0)


def is_wrapped_title(item: Block, block: Block, below: Block | None, longest: int) -> bool:
    """Whether a paragraph ends a title whose line was full: "2. Harbour Safety and Public Access" / "Plan".

    Args:
        item: The title so far.
        block: The paragraph under it.
        below: The next entry, if any.
        longest: The result of `longest_title`.
    """
    if item.numeral is None or block.label is not None or not _has_same_style(item, block):
        return False
    title = without_page_range(item.text)
    text = without_page_range(block.text)
    if not title or not text or ends_clause(title) or title.endswith(")"):
        return False
    if text == _IF_ANY and block.is_plain_text:
        return True
    if needs_next_word(title) and item.attached(RoleName.CONTACT):
        return not starts_description(text)
    if not (_fills_typed_line(item, text, longest) if block.is_plain_text else _fills_cell(item, block)):
        return False
    if needs_next_word(title) or text.endswith(_IF_ANY):
        return not starts_description(text)
    if _is_in_column(item, block) or is_before_pages(block, below):
        return _has_title_words(text) and (bool(item.attached(RoleName.CONTACT)) or not _is_presenter(text))
    if item.attached(RoleName.PAGES) or title != item.text or not title[-1].isalpha():  # the range ended the title
        return False
    if item.bold != block.bold:  # it is set apart, as a heading is
        return False
    ends_item = below is None or below.label is not None or ends_agenda(below.text)
    return ends_item and _TITLE_END.fullmatch(text) is not None and not (_is_heading(text) or _is_presenter(text))


def wraps_in_column(item: Block, block: Block, between: Sequence[Block]) -> bool:
    """Whether a paragraph is the next line of a title, although the cells to the right were read between them."""
    if block.label is not None or not (between and item.lines and block.lines):
        return False
    last = item.lines[-1].box
    line = block.lines[0]
    if not is_next_line(item, block.excerpt(line.text, [line])):
        return False
    column_end = min(cell.left for cell in between)
    if column_end < max(last.x1, line.box.x1) or not _has_title_words(block.text):
        return False
    word_width = line.box.width * (len(line.text.partition(" ")[0]) + 1) / max(len(line.text), 1)
    return needs_next_word(item.text) or last.x1 + word_width > column_end - COLUMN_GAP_PT


def is_before_pages(block: Block, below: Block | None) -> bool:
    """Whether the item's page range is in a paragraph, beside it or directly after it."""
    pages = find_page_range(block.text)
    if block.attached(RoleName.PAGES) or (pages is not None and pages.first is not None):
        return True
    return below is not None and bool(below.text) and not without_page_range(below.text)


def _has_same_style(item: Block, block: Block) -> bool:
    """Whether two paragraphs are set alike. Plain text shows only capitals, and "2031/32" cannot show those."""
    if not block.is_plain_text and (item.bold, item.italic) != (block.bold, block.italic):
        return False
    return item.capitals == block.capitals or not any(map(str.isalpha, block.text))


def _lines_of(item: Block) -> list[str]:
    """The lines of a title without its pages. Each starts with the number, which stands for the indent."""
    lines = (line.removeprefix(item.label or "").lstrip() for line in line_texts(item))
    return [f"{item.label} {without_page_range(line)}" for line in lines]


def _fills_typed_line(item: Block, text: str, longest: int) -> bool:
    return len(f"{_lines_of(item)[-1]} {text.partition(' ')[0]}") > max(longest, MIN_WRAP_CHARS)


def _fills_cell(item: Block, block: Block) -> bool:
    """Whether the first word of a paragraph had no room after the title above it in a ruled cell."""
    table = block.position.table
    if table is None or table.method != "ruled" or not (item.lines and block.lines and block.position.follows_in_row):
        return False
    last = item.lines[-1].box
    line = block.lines[0]
    boxes = (cell.box for cell in table.rows[block.position.row] if cell.box is not None)
    cell = next((box for box in boxes if box.overlap_x(line.box) > 0 and box.overlap_x(last) > 0), None)
    if cell is None:
        return False
    word_width = line.box.width * (len(line.text.partition(" ")[0]) + 1) / max(len(line.text), 1)
    padding = line.box.x0 - cell.x0
    return last.x1 + word_width > cell.x1 - padding


def _is_in_column(item: Block, block: Block) -> bool:
    """Whether a paragraph is in a column of titles, with other columns to its right."""
    if not block.is_plain_text or len(item.attached(RoleName.CONTACT)) > 1:
        return True
    is_indented = block.left > item.left or (block.left == item.left and len(line_texts(item)) > 1)
    return is_indented and bool(item.attached(RoleName.PAGES))


def _has_title_words(text: str) -> bool:
    """Whether a text is worded as the end of a title, and not as a sentence, a field or a note such as "Attached"."""
    if starts_description(text) or text.endswith(".") or starts_field(text):
        return False
    if parse_pages_cell(text) and not starts_with_year(text[:4]):
        return False
    words = without_brackets(text).strip()
    return bool(words) and (words[0].islower() or (is_title_case(words) and not _is_heading(text)))


def _is_heading(text: str) -> bool:
    is_note = ends_agenda(text) and (" " in text or not is_job_title(text))  # "the Monitoring" / "Officer"
    return group_heading(text) is not None or is_standing_title(text) or is_note or is_council_name(text)


def _is_presenter(text: str) -> bool:
    are_names = all(map(parse_standalone_name, _BETWEEN_NAMES.split(text))) or parse_standalone_name(text)
    return bool(are_names or TITLED_NAME.match(text) or parse_role(text) or is_job_title(text))
