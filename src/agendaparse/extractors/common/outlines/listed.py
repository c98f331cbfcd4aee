"""Apply the headings that a profile lists or ignores to the items that were chosen, in an agenda or in minutes."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.common.outlines.styles import style_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.listed import HEADINGS, Entries, is_ignored_heading
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number
from agendaparse.grammar.numbers.labels import Label

LISTED = Role(RoleName.ITEM, "is among the profile's headings")
IGNORED = "is a heading that the profile ignores"

_ANY_NUMBER = regex.compile(  # "7-A.", "Topic 2:". The title after it confirms it, so it needs no series
    r"""(?x) (?P<words> (?:\p{L}{1,20}\ ){1,2} )? \(?
    (?P<value> [\p{L}./-]{0,12} \d (?:[\w./-]{0,20}\w)? (?:[./]\ \d{1,3})? ) [.:)]? (?:\ [-–—])? \ """
)
# What may follow a whole title: ": To note", " - To note", " (Pages 3-8)", but not the rest of a number or a word, as
# in ".5" or "-up".
_TITLE_END = regex.compile(r"\s*(?:$|[:;…–—]|\.(?!\d)|-(?!\w)|\s-|\((?i:pages?|(?:agenda )?item) \d)")
_CLOSING_MARKS = ")]’”'\"?!"


def listed_title_end(block: Block, titles: Entries = HEADINGS) -> int:
    """The end of the longest listed title that starts a block and is set off from what follows; 0 if there is none."""
    ends = (len(block.text) - len(block.text[end:].lstrip(_CLOSING_MARKS)) for end in titles.ends(block.text))
    return max((end for end in ends if _is_set_off(block, end)), default=0)


def _is_set_off(block: Block, end: int) -> bool:
    """Whether the title that ends at an offset is separated from the rest of its block, as in "Grants: To note".

    Punctuation, a change of style or a line break separates it. A break in emphasised text may only be a wrap.
    """
    title = block.text[:end]
    if _TITLE_END.match(block.text, end) or title == block.lead.rstrip():
        return True
    lines = (block.lines if len(block.lines) > 1 else block.sources)[:2]
    is_sentence = block.label is None and block.text[end:].lstrip()[:1].islower()
    return (
        len(lines) > 1
        and lines[0].text.rstrip().endswith(title)
        and not (is_sentence or block.emphasised or block.lead)
    )


def set_heading_number(block: Block, number: Label | None) -> None:
    """Make the number that a heading starts with its label, and the rest its text. Without one, all of it is text."""
    if number is block.number:
        return
    printed = block.full_text
    start = number.end if number else 0
    lead_end = len(printed) - len(block.text) + len(block.lead)
    block.text = printed[start:]
    block.lead = printed[start:lead_end] if block.lead else ""
    block.label = printed[:start].strip() or None
    block.number = number


def mark_listed_headings(
    blocks: Sequence[Block], titles: Mapping[int, str], can_head: Callable[[int], bool]
) -> list[int]:
    """Make an item of each block that starts with a listed heading, and return their positions.

    Args:
        blocks: The blocks in reading order.
        titles: The titles of the items so far, by position.
        can_head: Whether an item can start at a position.
    """
    by_title: dict[object, dict[int, Block]] = defaultdict(dict)
    for at, block in enumerate(blocks if HEADINGS.added else ()):
        if (at in titles or can_head(at)) and (heading := _as_listed(block, is_item=at in titles)):
            title = titles[at] if titles.get(at) in HEADINGS else heading.text[: listed_title_end(heading)]
            by_title[HEADINGS.key(title)][at] = heading
    usual = {_style(blocks[at]) for at in titles}
    numbers = {at: printed[at].number for printed in by_title.values() for at in _to_mark(printed, titles, usual)}
    _set_numbers(blocks, numbers, titles)
    for at in numbers:
        blocks[at].role = LISTED
    return list(numbers)


def _to_mark(printed: Mapping[int, Block], titles: Mapping[int, str], usual: set[tuple[object, ...]]) -> Iterator[int]:
    """Of the blocks with one listed title, the items that had another title, and the new items.

    If some are items, or have the `usual` styles of items, those in other styles are references or subheadings.
    """
    items = [block for at, block in printed.items() if at in titles]
    styles = set(map(_style, items)) or usual.intersection(map(_style, printed.values()))
    taken = {item.numeral for item in items} - {None}
    for at, block in printed.items():
        is_new = at not in titles and block.numeral not in taken and (not styles or _style(block) in styles)
        if is_new or (at in titles and titles[at] not in HEADINGS):
            yield at


def _as_listed(block: Block, *, is_item: bool) -> Block | None:
    """A block that starts with a listed heading, with all that is before the title as its number; otherwise None."""
    if block.table is not None or (block.text[:1].islower() and not (block.label or block.emphasised or is_item)):
        return None
    if not listed_title_end(block):
        number = _any_number(block, after_words=is_item or block.emphasised or bool(block.lead))
        if number is None:
            return None
        set_heading_number(block := block.copy(), number)
    end = listed_title_end(block)
    return block if end and not is_ignored_heading(block.text[:end]) else None


def _any_number(block: Block, *, after_words: bool) -> Label | None:
    match = _ANY_NUMBER.match(block.full_text)
    if match is None or (match["words"] and not after_words and ":" not in match.group()):
        return None
    value = match["value"].replace(" ", "")
    return replace(parse_lone_number(value) or Label("reference", value, value, 0, 0), end=match.end())


def _set_numbers(blocks: Sequence[Block], numbers: Mapping[int, Label | None], items: Iterable[int]) -> None:
    """Number the listed headings, and the other items whose numbers have the same form but were not recognised."""
    forms = {_form(number.value) for number in numbers.values() if number and not number.value.isdecimal()}
    others = {at: _any_number(blocks[at], after_words=False) for at in items if forms and blocks[at].number is None}
    alike = {at: number for at, number in others.items() if number and _form(number.value) in forms}
    for at, number in {**alike, **numbers}.items():
        set_heading_number(blocks[at], number)


def _form(number: str) -> str:
    return regex.sub(r"\d+", "0", regex.sub(r"\p{L}+", "A", number))


def _style(block: Block) -> tuple[object, ...]:
    return style_of(block), block.bullet, _form(block.numeral or "")
