"""The check that a decision or recommendation has the next clause of its series."""

from collections import Counter
from collections.abc import Iterator, Sequence

from agendaparse.grammar.decisions.defeats import find_defeat, may_reject_clauses
from agendaparse.grammar.decisions.paragraph_kinds import is_afterword, is_narrative, is_worded_as_clause
from agendaparse.grammar.numbers.clause_series import ClauseSeries, is_list_label
from agendaparse.grammar.reports.recommendations import heads_other_actions
from agendaparse.grammar.sentences import first_sentence
from agendaparse.models import Diagnostic, MinuteItem, Recommendation, Resolution, SectionBlock
from agendaparse.models.minute_links import in_item
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.completeness.printed import Blocks, key_of
from agendaparse.pipeline.checks.minute_finder import MinuteFinder

COMPARED_CHARS = 60  # at the start of a clause
MAX_GAP = 12  # unnumbered blocks between two clauses


def check_series(
    records: Sequence[Resolution | Recommendation],
    blocks: Blocks,
    other_texts: Sequence[str],
    items: Sequence[MinuteItem] = (),
) -> Iterator[Diagnostic]:
    """Report each paragraph that has the next label after the clauses of a record, but is in no record.

    Args:
        records: The decisions or the recommendations of a paper.
        blocks: Its printed text.
        other_texts: The texts of its other records that may have such a label, such as the titles of minutes.
        items: The paper's items, if it is a set of minutes.
    """
    finder = MinuteFinder(items, blocks)
    in_series = " ".join(key_of(record.text) for record in records if record.clauses)
    if not in_series:
        return
    numbered = [(index, block) for index, block in enumerate(blocks) if key_of(block.label) and block.text]
    starts = {index: key_of(block.full_text[:COMPARED_CHARS]) for index, block in numbered}
    printed = Counter(starts.values())
    series = ClauseSeries()
    last = 0
    for index, block in numbered:
        if starts[index] in in_series:
            series.add(block.label)
            last = index
            continue
        if not series:
            continue
        is_restated = printed[starts[last]] > 1  # so this may be the list of a motion or an appendix
        if series.is_next(block.label) and not is_restated and _is_clause(blocks, last, index):
            texts = [*(record.text for record in records), *other_texts]
            if not any(_holds(text, block) for text in texts):
                yield from in_item(finder.index_of(block.text, block), [lost_clause(block)])
        series = ClauseSeries()


def lost_clause(block: SectionBlock) -> Diagnostic:
    """The diagnostic for a clause that is in no decision or recommendation."""
    message = f"{quoted(block.full_text)} is in a series of clauses, but in no decision or recommendation."
    return Diagnostic(code="decision-unclaimed", message=message, where=block.where)


def _holds(text: str, block: SectionBlock) -> bool:
    """Whether a text has the start or the end of a block, or is its title."""
    held = key_of(text)
    words = key_of(block.text)
    opening = key_of(first_sentence(block.text))[:COMPARED_CHARS]  # an outcome may run on: "b) The fees. Carried."
    return bool(held) and (opening in held or words.startswith(held) or words.endswith(held))


def _is_clause(blocks: Blocks, last: int, index: int) -> bool:
    """Whether the block with the next label seems to be a clause that passed, and not the paper's next paragraph."""
    block = blocks[index]
    between = [line.text for line in blocks[last + 1 : index]]
    if len(between) > MAX_GAP or any(map(_starts_other_list, between)):
        return False
    if any(find_defeat(line.full_text) for line in blocks[last : index + MAX_GAP]):
        return False
    if is_worded_as_clause(block.text):
        return True
    return is_list_label(block.label) and block.kind != "heading" and not is_narrative(block.text)


def _starts_other_list(line: str) -> bool:
    is_heading = not line.endswith(".")
    return may_reject_clauses(line) or (is_heading and (is_afterword(line) or heads_other_actions(line)))
