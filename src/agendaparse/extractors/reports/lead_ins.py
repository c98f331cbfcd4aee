"""Find the lead-ins of recommendations that their numbers and their place show, whatever their wording is."""

from collections.abc import Iterator, Sequence
from itertools import pairwise, takewhile

from agendaparse.document import Block
from agendaparse.document.clauses import may_be_subheading
from agendaparse.extractors.reports.flow_blocks import is_numbered, number_stem
from agendaparse.grammar.numbers.clause_series import ClauseSeries, is_first_label
from agendaparse.grammar.reports.recommendations import (
    addresses_body,
    is_open_request,
    is_request,
    reads_as_recommendation,
    starts_with_lead_in,
)
from agendaparse.grammar.sentences import is_finished, refers_below

_INDENT_PT = 8.0  # of a paragraph that belongs to the clause above it, from that clause's label


def numbered_lead_ins(blocks: Sequence[Block]) -> set[int]:
    """The identities of the paragraphs such as 2.1 that address a body, and introduce the clauses 2.1.1 and 2.1.2.

    One that asks for something itself is rather a clause with sub-clauses if an ordinary clause follows it. If it is
    the only one, it stays in the text: "That Cabinet grants the lease on these terms:".
    """
    numbered = list(filter(is_numbered, blocks))
    outer = [block for block in numbered if _depth(block) == _depth(numbered[0])]
    heads = {id(block) for block in _with_own_numbers(numbered) if addresses_body(block.text)}
    last_heads = takewhile(lambda block: id(block) in heads, reversed(outer)) if len(outer) > 1 else ()
    open_first = (block for block in outer[:1] if id(block) in heads and is_open_request(block.text))
    return set(map(id, (*last_heads, *open_first)))


def numbered_subheadings(blocks: Sequence[Block]) -> set[int]:
    """The identities of the lines such as "2.1 Revenue" that only group the clauses 2.1.1 and 2.1.2."""
    heads = _with_own_numbers(list(filter(is_numbered, blocks)))
    titles = (block for block in heads if _depth(block) and may_be_subheading(block))
    return {id(block) for block in titles if not (reads_as_recommendation(block.text) or is_request(block.text))}


def starts_new_list(block: Block, above: Sequence[Block], below: Sequence[Block]) -> bool:
    """Whether an unnumbered paragraph is between the last clause of one recommendation and the first of another.

    It addresses a body, or it is at the margin and a request follows. Otherwise the list is a part of the last clause.
    """
    first = next((clause for clause in above if clause.label or clause.bullet), None)
    if first is None or block.label or block.bullet or not below:
        return False
    if not _starts_list(below[0]) or is_inner_list(above, below):
        return False
    if is_finished(block.text) and not refers_below(block.text):
        return False
    if starts_with_lead_in(block.text) or is_open_request(block.text):
        return True
    is_at_margin = block.left <= first.left + _INDENT_PT
    is_separate = is_at_margin and is_finished(above[-1].text) and not refers_below(above[-1].text)
    return is_separate and not are_listed_alike(first, below[0]) and is_request(below[0].text)


def is_inner_list(above: Sequence[Block], below: Sequence[Block]) -> bool:
    """Whether some blocks start with a list, after which the series of the clauses above them goes on."""
    if not below or not _starts_list(below[0]):
        return False
    return ClauseSeries(clause.label for clause in above).resumes_in(later.label for later in below)


def _starts_list(block: Block) -> bool:
    return block.bullet or is_first_label(block.label)


def are_listed_alike(first: Block, other: Block) -> bool:
    """Whether the first entries of two lists have the same number or letter, or are both bullets."""
    return first.numeral == other.numeral


def _depth(block: Block) -> int:
    return number_stem(block.numeral).count(".")


def _with_own_numbers(numbered: Sequence[Block]) -> Iterator[Block]:
    """The paragraphs that lead into the first number under their own, as 2.1 may into 2.1.1."""
    for block, below in pairwise(numbered):
        is_open = not is_finished(block.text) or refers_below(block.text)
        if is_open and below.numeral == f"{number_stem(block.numeral)}.1":
            yield block
