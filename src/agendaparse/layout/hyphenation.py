"""Rejoin a word that was hyphenated at a line end, if the document also prints it whole and never with the hyphen.

The hyphen becomes a soft one in its line, so later stages that join the same lines get the same word.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Block, PageLayout
from agendaparse.grammar.text import join_lines

MAX_SEARCHES = 40  # of the text for a word; for more, it is faster to list all its words

_SOFT_HYPHEN = "\u00ad"
_PUNCTUATION = ".,;:!?()[]'\"‘’“”"
# Without its hyphen, each of these is another word.
_NEEDS_HYPHEN = re.compile(r"co-ops?|re-(?:cover|form|lay|mark|sent|sign)(?:s|ed|ing)?", re.IGNORECASE)


class _LineEndHyphen(NamedTuple):
    """A hyphen at the end of a block's line, with the letters before and after it."""

    block: Block
    line: int
    head: str
    tail: str


def dehyphenate(pages: Sequence[PageLayout]) -> None:
    """Correct the blocks of these pages in place."""
    blocks = list(_blocks(pages))
    hyphens = list(_find_hyphens(blocks))
    if not hyphens or not _may_be_printed_whole(hyphens, blocks):
        return
    known_words = _printed_words(blocks)
    for hyphen in hyphens:
        if "-" not in join_lines([f"{hyphen.head}-", hyphen.tail], known_words=known_words):
            _remove(hyphen)


def _blocks(pages: Sequence[PageLayout]) -> Iterator[Block]:
    for page in pages:
        for item in page.items:
            if isinstance(item, Block):
                yield item
            else:
                for cell in item.cells:
                    yield from cell.blocks


def _stored_lines(block: Block) -> list[str]:
    """The text of each line as the block stores it, with any label, so that a hyphen's index leads back to its line."""
    return [line.text for line in block.lines] or list(block.wrapped_lines) or [block.text]


def _find_hyphens(blocks: Sequence[Block]) -> Iterator[_LineEndHyphen]:
    """Each hyphen that may break a plain word. One in an address or in "day-to-day" was typed."""
    for block, following in pairwise([*blocks, Block()]):
        if "-" not in block.text:
            continue
        texts = _stored_lines(block)
        if block.lines and following.first_page != block.first_page:  # the paragraph may continue overleaf
            texts.append(following.text)
        for index, (above, below) in enumerate(pairwise(texts)):
            if above.endswith("-"):
                head = above[:-1].rpartition(" ")[2].lstrip(_PUNCTUATION)
                tail = _bare(below.partition(" ")[0])
                if head.isalpha() and tail.isalpha() and not _NEEDS_HYPHEN.fullmatch(f"{head}-{tail}"):
                    yield _LineEndHyphen(block, index, head, tail)


def _may_be_printed_whole(hyphens: Sequence[_LineEndHyphen], blocks: Sequence[Block]) -> bool:
    """A cheap test. Most documents break lines only at typed hyphens, and print none of those words without one."""
    words = {(hyphen.head + hyphen.tail).lower() for hyphen in hyphens}
    if len(words) > MAX_SEARCHES:
        return True
    text = " ".join([block.text.lower() for block in blocks])
    return any(word in text for word in words)


def _printed_words(blocks: Sequence[Block]) -> set[str]:
    """The words in lower case. A compound counts only where it is printed within one line."""
    texts = [" ".join(_stored_lines(block)) if "-" in block.text else block.text for block in blocks]
    return {_bare(word.lower()) for word in set(" ".join(texts).split())}


def _bare(word: str) -> str:
    return word.strip(_PUNCTUATION).removesuffix("’s").removesuffix("'s")


def _remove(hyphen: _LineEndHyphen) -> None:
    block, line, head, tail = hyphen
    if block.lines:
        segment = next(segment for segment in reversed(block.lines[line].segments) if segment.text)
        segment.text = segment.text[:-1] + _SOFT_HYPHEN
    else:
        texts = list(block.wrapped_lines)
        texts[line] = texts[line][:-1] + _SOFT_HYPHEN
        block.wrapped_lines = tuple(texts)
    broken = f"{head}-{tail}"
    block.text = block.text.replace(broken, head + tail)
    block.lead = block.lead.replace(broken, head + tail)
    block.bold_spans = tuple(span.replace(broken, head + tail) for span in block.bold_spans)
