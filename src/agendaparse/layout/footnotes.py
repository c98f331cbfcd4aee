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
UNDERLINE_PT = 1.0  # below the box of a text, down to which a rule underlines it

_NUMBER = regex.compile(  # not "4th"
    r"\[?(?P<number>[\d⁰¹²³⁴-⁹]{1,2}+)(?:\]|(?P<stop>\.))?(?:\s|(?=\p{L}{2}(?<!st|nd|rd|th)))"
)
_REFERENCE = regex.compile(
    r"""(?<=.) [⁰¹²³⁴-⁹]+
      | (?<=\p{Ll}{3}[.,;:)]?) \d\d?+ (?![.,]?\w)    # "the lease.1"
      | (?<=.\[) \d\d? (?=\])
    """,
    regex.VERBOSE,
)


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
    """Whether a block starts with a number, and has two of a rule above it, a reference to it and smaller type.

    Type is the weakest of these, because a list or an address may be small too.
    """
    match = _NUMBER.match(block.full_text)
    if match is None or starts_with_date(block.full_text):
        return False
    text = list(blocks_in(above))
    references = {number for other in text for number in _REFERENCE.findall(other.text)}
    is_cited = not references.isdisjoint({match["number"], match["number"].translate(SUPERSCRIPT_DIGITS)})
    last = above[-1]
    has_rule = _has_rule_between(last, block.lines[0].box, page)
    if has_rule and is_cited:
        return True
    text_size = commonest(((_size(other), len(other.text)) for other in text), default=0.0)
    if match["stop"] or _size(block) > text_size - SMALLER_PT:
        return False
    if not isinstance(last, Block):  # without a rule, it is a note of the table
        return has_rule
    is_in_list = last.emphasised or _size(block) > _size(last) - SMALLER_PT  # under its heading or an entry
    return (has_rule or is_cited) and not is_in_list


def _size(block: Block) -> float:
    return block.style.size if block.style else 0.0


def _has_rule_between(above: Item, box: Box, page: Page) -> bool:
    """Whether a short rule is just above a box, and is no underline or border of the item above."""
    text_end = max((place.bottom for number, place in above.where if number == page.number and place), default=0.0)
    rules = (shape.box for shape in page.shapes if shape.kind == "rule" and shape.box.top > text_end + UNDERLINE_PT)
    return any(
        -ALIGNED_PT < box.top - rule.top < MAX_RULE_RISE_PT and abs(rule.x0 - box.x0) < MAX_RULE_RISE_PT
        for rule in rules
        if MAX_RULE_RISE_PT < rule.width < MAX_RULE_SHARE * page.width
    )
