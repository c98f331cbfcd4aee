"""Quotations that run over several blocks. Their text is moved or cited, so nothing in it is a decision."""

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motions import has_move, mentions_move
from agendaparse.grammar.debates.results import find_results

MAX_QUOTATION_BLOCKS = 60

_CLOSING_QUOTE = regex.compile(r"[”\"“’']\s*[.;]?$")


def starts_quotation(block: Block) -> bool:
    """Return whether a block starts with a quotation mark."""
    return block.text.startswith(("“", '"', "‘"))


def is_quotation(block: Block) -> bool:
    """Return whether a block is one complete quotation."""
    return starts_quotation(block) and _CLOSING_QUOTE.search(block.text, 1) is not None


def quotation_end(body: Sequence[Block], start: int) -> int:
    """Return the index of the block that closes a quotation left open by the block at `start`.

    If the closing mark was forgotten, a motion ends where the debate resumes. Otherwise the result is `start` itself.
    """
    opening = body[start].text
    straight = opening.startswith('"') and opening.count('"') % 2 == 1
    if not straight and opening.count("“") <= opening.count("”"):
        return start
    resumes: int | None = None
    for index in range(start + 1, min(len(body), start + MAX_QUOTATION_BLOCKS)):
        text = body[index].text
        if resumes is None and find_results(text):
            resumes = index
        if has_move(text):
            return (resumes or index) - 1
        if _closes_quotation(text) or (straight and text.count('"') % 2 == 1):
            return index
    moved = any(mentions_move(block.text) for block in body[max(0, start - 1) : start + 1])
    return resumes - 1 if resumes is not None and moved else start


def inside_quotations(body: Sequence[Block]) -> set[int]:
    """Return the indexes of the blocks that are inside a quotation that starts above them."""
    found: set[int] = set()
    index = 0
    while index < len(body):
        end = quotation_end(body, index)
        if end > index:
            found.update(range(index + 1, end + 1))
        index = end + 1
    return found


def _closes_quotation(text: str) -> bool:
    opened, closed = text.count("“"), text.count("”")
    return closed > opened or (text.startswith("“") and closed == opened == 1) or (not opened and text.endswith('"'))
