"""Find the running heads that a converter left in the text.

Without positions, repetition is not enough: "Recommendations" repeats too. A running head also interrupts a sentence
or list somewhere, or is next to a stamp.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import follows, parse_label
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.text import fold
from agendaparse.layout.conversion.found_furniture import FoundFurniture, Remnant
from agendaparse.layout.furniture.single_heads import is_issuer_and_date
from agendaparse.layout.furniture.title_blocks import has_title_block_at
from agendaparse.layout.wording import Wording

MAX_WORDS = 16
MIN_CHARS = 6
MIN_COPIES = 3  # that must be out of place, unless the line has a number or names its issuer
MIN_SENTENCE_CHARS = 31  # of a block that may be an interrupted sentence

_FINAL_NUMBER = regex.compile(r"(?<!\d)\d++\s*$")
_PRICE = regex.compile(r"£ ?\d|^[\d,]{1,12}\.\d\d$")  # a list may have the same amount twice
_ADDRESS = regex.compile(r"[^\s@]++@[^\s@]+\.[^\s@]+|(?:https?://|www\.)\S+")


class _Neighbour(NamedTuple):
    """The nearest block that is not furniture (None for a table), and whether a repeated item stamp is nearer."""

    block: Block | None
    after_stamp: bool


def take_running_heads(found: FoundFurniture, wording: Wording) -> None:
    """Record the running heads among the blocks that are not yet furniture."""
    by_text: dict[str, dict[int, Block]] = defaultdict(dict)
    for index, block in found.blocks():
        if _may_be_head(block):
            by_text[_FINAL_NUMBER.sub("#", fold(block.text))][index] = block
    for copies in by_text.values():
        for index in _heads_among(copies, found, wording):
            found.take(index, Remnant("running_head", copies[index].text))


def _may_be_head(block: Block) -> bool:
    text = block.text
    if block.label is not None or block.heads_meeting_row or len(text) < MIN_CHARS or _PRICE.search(text):
        return False
    return len(text.split()) <= MAX_WORDS and not ends_clause(text)


def _heads_among(copies: Mapping[int, Block], found: FoundFurniture, wording: Wording) -> list[int]:
    """The indices of the copies of a line that are running heads. The first may be the title of the paper."""
    first, block = next(iter(copies.items()))
    text = block.text
    if len(copies) == 1:
        is_head = is_issuer_and_date(text, wording) and (_interrupts(found, first) or _starts_page(found, first))
        return [first] if is_head else []
    if len(copies) >= MIN_COPIES and _ADDRESS.fullmatch(text):  # a contact address on every page
        return list(copies)
    proven = _out_of_place(copies, found)
    titles = {index for index in copies if proven and has_title_block_at(found.items, index + 1, wording)}
    proven -= titles
    if len(proven) >= MIN_COPIES or (proven and (any(map(str.isdecimal, text)) or wording.mentions_issuer(text))):
        return [index for index in copies if index in proven or (index != first and index not in titles)]
    return []


def _out_of_place(copies: Mapping[int, Block], found: FoundFurniture) -> set[int]:
    """The copies that interrupt the text, and those beside a stamp such as "Page 7" if nearly all are."""
    inside = {index for index in copies if _interrupts(found, index) and not _starts_title(found, index, copies[index])}
    stamped = {index for index in copies if found.is_a(index - 1, "page_stamp") or found.is_a(index + 1, "page_stamp")}
    if len(copies) >= MIN_COPIES and len(stamped) >= len(copies) - 1:
        return inside | stamped
    return inside


def _starts_title(found: FoundFurniture, index: int, block: Block) -> bool:
    """Whether a heading is above another, so that the two are a title: "Appendix 1", then its subject."""
    after = _neighbour(found, index, 1).block
    return block.kind == "heading" and after is not None and (after.kind == "heading" or after.bold)


def _starts_page(found: FoundFurniture, index: int) -> bool:
    """Whether a block directly follows a stamp, and is above a sentence and not a title."""
    after = _neighbour(found, index, 1).block
    is_sentence = after is not None and after.kind == "paragraph" and after.text.endswith(".") and not after.bold
    return is_sentence and found.is_a(index - 1, "page_stamp", "item_stamp")


def _interrupts(found: FoundFurniture, index: int) -> bool:
    """Whether a block is inside a sentence or list, or next to the item stamp of a paper's later page."""
    (before, stamp_before), (after, stamp_after) = _neighbour(found, index, -1), _neighbour(found, index, 1)
    if stamp_before or stamp_after:
        return True
    if before is None or after is None:
        return False
    if before.label is not None and after.label is not None and _are_one_list(before.label, after.label):
        return True
    return after.text[:1].islower() and len(before.text) >= MIN_SENTENCE_CHARS and not ends_clause(before.text)


def _are_one_list(before: str, after: str) -> bool:
    """Whether two labels are the same bullet, or consecutive letters or Roman numerals."""
    if before == after:
        return True
    first, second = parse_label(f"{before} X"), parse_label(f"{after} X")
    return first is not None and second is not None and first.kind in ("letter", "roman") and follows(first, second)


def _neighbour(found: FoundFurniture, index: int, step: int) -> _Neighbour:
    after_stamp = False
    for other in range(index + step, len(found.items) if step > 0 else -1, step):
        if (item := found.rest(other)) is not None:
            return _Neighbour(item if isinstance(item, Block) else None, after_stamp)
        after_stamp = after_stamp or found.is_repeated_stamp(other)
    return _Neighbour(None, after_stamp)
