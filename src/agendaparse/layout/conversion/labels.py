"""Separate the printed number or bullet from the text of each block in a conversion."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from agendaparse.document import Block, BlockKind, Item, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import DASH_BULLETS
from agendaparse.grammar.values import parse_int
from agendaparse.layout.labels import is_label, split_label
from agendaparse.layout.number_series import numbered_in_series

_PLAIN_BULLETS = tuple("•●◦▪■‣·➢➤")
_PLAIN_NUMBER = regex.compile(r"\d{1,3}")


def with_labels(items: Iterable[Item]) -> Iterator[Item]:
    """The items, with the label of each block taken from the start of its text."""
    last = 0  # the last plain number
    items = list(items)
    numbered = numbered_in_series(items)
    for at, item in enumerate(items):
        if isinstance(item, Table):
            for cell in item.cells:
                cell.set_blocks(list(map(_label_in_cell, cell.blocks)))
            yield item
            continue
        block = _with_label(item, last, in_series=at in numbered and item.numeral is None)
        if block.label is not None and _PLAIN_NUMBER.fullmatch(block.label):
            last = parse_int(block.label) or last
        yield block


def _label_in_cell(block: Block) -> Block:
    """In a cell a lone symbol is a label too, except the dash that means "none"."""
    if block.label is None and len(block.text) == 1 and block.text not in DASH_BULLETS and _is_bullet(block.text):
        return replace(block, label=block.text, text="")
    return _with_label(block, None)


def _with_label(block: Block, last: int | None, *, in_series: bool = False) -> Block:
    """A block with the label that its text starts with, in place of any bullet that the converter put before it.

    A plain number after a bullet ("- 3 A presentation ...") is a label only if it is 1, follows `last` or is known
    to be `in_series`.
    """
    label, text = split_label(block.text)
    if label is None and block.bullet and block.text.startswith(_PLAIN_BULLETS):  # typed without a space
        label, text = block.text[0], block.text[1:]
    is_next_heading = last and block.kind == "heading" and block.text.startswith(f"{last + 1} ")
    if label is None and (in_series or is_next_heading):
        label, _, text = block.text.partition(" ")  # only the series shows it in "20 2031/32 Budget"
    if label is None or not (text or block.struck) or block.tag in ("Artifact", "Figure"):
        return block
    if block.label is not None:
        if _is_bullet(label):  # two bullets, one of them printed
            return replace(block, text=text)
        is_next = last is not None and parse_int(label) in (1, last + 1)
        if not _is_bullet(block.label) or (_PLAIN_NUMBER.fullmatch(label) and not (is_next or in_series)):
            return block
    kind: BlockKind = "list_item" if block.kind == "paragraph" else block.kind
    return replace(block, label=label, text=text, lead=block.lead.removeprefix(label).lstrip(), kind=kind)


def _is_bullet(label: str) -> bool:
    return not any(map(str.isalnum, label)) and is_label(label)
