"""Find the footnotes of a page by their place, their type and the rule above them. Their numbers need not be raised."""

from collections.abc import Sequence

from agendaparse.document import Block, Box, Item, Page
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.text import SUPERSCRIPT_DIGITS
from agendaparse.layout.tolerances import ALIGNED_PT
from agendaparse.utils.grouping import commonest

FOOT_SHARE = 0.8  # of the page's height, below which its last footnote ends
SMALLER_PT = 0.8  # by which a footnote's type is smaller than that of the text, at least
MAX_RULE_RISE_PT = 20.0  # from the first footnote to the rule above it
MAX_RULE_SHARE = 0.4  # of the page's width; a word processor's rule is two inches long
MIN_GAP_PT = 18.0  # between the text and a footnote that has no rule or reference

_NUMBER = regex.compile(r"\[?(?P<number>[\d⁰¹²³⁴-⁹]{1,2}+)\]?(?:\s|(?=\p{L}{2}(?<!st|nd|rd|th)))")  # not "1." or "4th"
_RAISED = regex.compile(r"[⁰¹²³⁴-⁹]+")


def mark_footnotes(items: Sequence[Item], page: Page) -> None:
    """Set `in_footnote` on the first footnote of a page, and on the blocks below it."""
    last = items[-1] if items else None
    if not isinstance(last, Block) or not last.lines or last.lines[-1].box.bottom < FOOT_SHARE * page.height:
        return
    start = None
    for index in range(len(items) - 1, 0, -1):
        block = items[index]
        if not isinstance(block, Block) or not block.lines or abs(_size(block) - _size(last)) >= SMALLER_PT:
            break
        if _starts_footnotes(block, items[:index], page):
            start = index
    for block in blocks_in(items[start:] if start else ()):
        block.in_footnote = True


def _starts_footnotes(block: Block, above: Sequence[Item], page: Page) -> bool:
    """Whether a block starts with a bare number, and has two of the features of a footnote."""
    match = _NUMBER.match(block.full_text)
    if match is None or starts_with_date(block.full_text):
        return False
    text = list(blocks_in(above))
    text_size = commonest(((_size(other), len(other.text)) for other in text), default=0.0)
    is_smaller = _size(block) <= text_size - SMALLER_PT
    references = {number for other in text for number in _RAISED.findall(other.text, 1)}
    is_cited = match["number"].translate(SUPERSCRIPT_DIGITS) in references
    has_rule = _has_rule_above(block.lines[0].box, page)
    if not has_rule and not isinstance(above[-1], Block):  # it is a note of the table
        return False
    if is_smaller:
        return has_rule or is_cited or _is_set_apart(block, above[-1], page)
    return has_rule and is_cited


def _size(block: Block) -> float:
    return block.style.size if block.style else 0.0


def _has_rule_above(box: Box, page: Page) -> bool:
    rules = (shape.box for shape in page.shapes if shape.kind == "rule")
    return any(
        -ALIGNED_PT < box.top - rule.top < MAX_RULE_RISE_PT and abs(rule.x0 - box.x0) < MAX_RULE_RISE_PT
        for rule in rules
        if MAX_RULE_RISE_PT < rule.width < MAX_RULE_SHARE * page.width
    )


def _is_set_apart(block: Block, above: Item, page: Page) -> bool:
    """Whether a block is at the foot of its page, well below the text. A list is close under its heading."""
    top = block.lines[0].box.top
    boxes = [box for number, box in above.where if number == page.number and box]
    return top >= FOOT_SHARE * page.height and all(top - box.bottom >= MIN_GAP_PT for box in boxes)
