"""Rejoin a paragraph that a page break cuts in two, also if footnotes come between its halves."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block, Item
from agendaparse.document.source_lines import source_lines_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.grammar.sentences import ends_in_abbreviation, is_finished
from agendaparse.grammar.values import has_digits
from agendaparse.layout.block_builder import make_block

MAX_FOOTNOTES = 12  # on one page
FOOTNOTE_SIZE_RATIO = 0.9  # of a footnote's type to that of the text, at most
MARK_SIZE_RATIO = 0.75  # of a footnote's number to its text, at most
FULL_LINE = 0.92  # share of its paragraph's width
MIN_FULL_LINE_CHARS = 70
EDGE_TOLERANCE = 4.0  # points between the indents of the two halves
MAX_INDENT_STEP = 12.0  # points; a nested list is indented further
SIZE_TOLERANCE = 0.6  # points between their font sizes

_SUPERSCRIPT_NUMBER = regex.compile(r"[¹²³⁴-⁹⁰]+\s?\p{Lu}")
_CUT_NAME = regex.compile(r"(?r)\p{Lu}\S+ \p{Lu}\S+(?: \([^()]*\))?[,;] \p{Lu}\p{Ll}+")  # "Ann Ash, Ben"
_REST_OF_NAME = regex.compile(r"\p{Lu}[\p{L}'’-]+(?: \([^()]*\))?(?:[,;]| and| &) \p{Lu}")  # "Elm, Cy Fir"
_VOTE_OR_INITIALS = regex.compile(r"(?i:(?:(?:\w+ )?vot\w+ |those )?for)|\p{Lu}{2}")  # "Voted for", "AS"
_FOOTNOTE_MARK = regex.compile(r"[*†‡⁰¹²³⁴-⁹]|\d{1,2}(?:\s|(?=\p{Lu}\p{Ll}))")


def add_block(items: list[Item], block: Block) -> None:
    """Join a block to the paragraph that it continues from the page before, or else append it."""
    at = len(items) - 1
    while at > max(0, len(items) - MAX_FOOTNOTES) and _is_footnote_above(items[at], block):
        at -= 1
    above = items[at] if at >= 0 else None
    if isinstance(above, Block) and continues_paragraph(above, block) and not _stands_alone(items, at, block):
        items[at] = join_blocks(above, block)
    elif isinstance(above, Block) and _is_rest_of_list_item(above, block):
        items.append(replace(block, kind="paragraph"))
    else:
        items.append(block)


def _is_rest_of_list_item(above: Block, below: Block) -> bool:
    """Whether a tagged item without a marker is the rest of the last page's. Word starts a new list for that text."""
    if below.tag != "LI" or below.label is not None or above.label is None:
        return False
    is_nested = above.text.endswith((":", ":-")) or below.left > above.indent + MAX_INDENT_STEP  # its bullet is drawn
    return on_later_page(above.pages, below.pages) and not is_nested


def _stands_alone(items: Sequence[Item], at: int, below: Block) -> bool:
    """Whether the last words of a page only seem to break off: "For" as a caption, or in the row "Ann Ash   For"."""
    above = items[at]
    if not isinstance(above, Block) or below.text[0].islower() or not _VOTE_OR_INITIALS.fullmatch(above.text):
        return False
    before = items[at - 1] if at else None
    # The first word of a sentence may be set apart at the end of a justified line, but it is not in capitals.
    follows_sentence = isinstance(before, Block) and is_finished(before.text) and before.is_left_of(above)
    return above.text.isupper() or not follows_sentence


def _is_footnote_above(item: Item, block: Block) -> bool:
    return isinstance(item, Block) and on_later_page(item.pages, block.pages) and is_footnote(item, block.size)


def is_footnote(block: Block, text_size: int = 0) -> bool:
    """Whether a block is set as a footnote, or starts with a raised number or a mark in type below `text_size`."""
    if block.in_footnote:
        return True
    printed = f"{block.label} {block.text[:4]}" if block.label else block.text
    if 0 < block.size <= FOOTNOTE_SIZE_RATIO * text_size and _FOOTNOTE_MARK.match(printed):
        return True
    if not block.lines:
        return _SUPERSCRIPT_NUMBER.match(block.text) is not None
    if not has_digits(block.lines[0].text[:1]):
        return False
    runs = [run for run in block.lines[0].runs if run.text.strip()][:2]
    return len(runs) > 1 and (runs[0].superscript or runs[0].style.size <= MARK_SIZE_RATIO * runs[1].style.size)


def continues_paragraph(above: Block, below: Block) -> bool:
    """Whether `below` is on a later page and continues the sentence that `above` leaves unfinished."""
    if not on_later_page(above.pages, below.pages) or not _could_be_one_paragraph(above, below):
        return False
    if below.text[0].islower() and ends_in_abbreviation(above.text):  # "Orle P.C. / decided"
        return True
    verdict = judge_break(above.text, below.text)
    if verdict is not Break.UNKNOWN or above.text.endswith(" which"):
        return verdict is not Break.END
    is_cut_list = len(above.text) >= MIN_FULL_LINE_CHARS and _CUT_NAME.match(above.text) and not below.lead
    is_full = bool(is_cut_list and _REST_OF_NAME.match(below.text)) or _last_line_is_full(above)
    return above.bold == below.bold and abs(above.indent - below.indent) <= EDGE_TOLERANCE and is_full


def _could_be_one_paragraph(above: Block, below: Block) -> bool:
    if not above.text or not below.text or below.label is not None or above.style is None or below.style is None:
        return False
    is_cut_bold_text = below.text[0].islower() and above.bold and below.bold  # its halves may look like headings
    if "heading" in (above.kind, below.kind) and not is_cut_bold_text:
        return False
    return abs(above.style.size - below.style.size) <= SIZE_TOLERANCE


def _last_line_is_full(block: Block) -> bool:
    if len(block.lines) < 2:
        return False
    boxes = [line.box for line in block.lines]
    left, right = min(box.x0 for box in boxes), max(box.x1 for box in boxes)
    return boxes[-1].x1 - left >= FULL_LINE * (right - left)


def join_blocks(above: Block, below: Block) -> Block:
    """One paragraph from two halves."""
    if not above.lines or not below.lines:
        text = f"{above.text} {below.text}".strip()
        source_lines = source_lines_of([above, below])
        return replace(above, text=text, pages=(*above.pages, *below.pages), source_lines=source_lines)
    kind = above.kind
    level = above.level
    if kind == "heading" != below.kind:
        kind = "paragraph" if above.label is None else "list_item"
        level = 0
    joined = make_block([*above.lines, *below.lines], label=above.label, kind=kind, level=level, tag=above.tag)
    return replace(joined, links=tuple(dict.fromkeys((*above.links, *below.links))))


def on_later_page(above: Sequence[int | None], below: Sequence[int | None]) -> bool:
    """Whether the second item starts on a later page than the first ends on."""
    last, first = above[-1], below[0]
    return last is not None and first is not None and first > last
