"""Follow the series of clauses under a decision's cue, across the subheadings and lead-ins between them.

Both the choice of headings and the extent of a decision use it, so that they agree on what is inside a decision.
"""

from collections.abc import Iterator, Sequence

from agendaparse.document import Block
from agendaparse.document.clauses import may_be_subheading
from agendaparse.extractors.common.outlines.styles import style_of
from agendaparse.extractors.minutes.blocks import cues_in
from agendaparse.extractors.minutes.headings.subheadings import labels_decision
from agendaparse.grammar.debates.motions import has_move
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.decisions.clauses import labels_in
from agendaparse.grammar.decisions.defeats import may_reject_clauses
from agendaparse.grammar.decisions.paragraph_kinds import (
    is_afterword,
    is_narrative,
    is_only_verb,
    is_operative,
    is_proceedings,
    is_worded_as_clause,
)
from agendaparse.grammar.decisions.refusals import may_refuse
from agendaparse.grammar.numbers.clause_series import ClauseSeries, is_first_label, is_list_label
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.grammar.reports.recommendations import closing_verb
from agendaparse.grammar.sentences import has_finite_verb, is_finished, is_unfinished

MAX_LINES_ABOVE_CLAUSE = 3  # a lead-in and two levels of subheading
MAX_CLAUSE_BLOCKS = 8  # from one label to the next
MAX_MINUTE_BLOCKS = 40  # from a title to its decision


def series_end(blocks: Sequence[Block], start: int, opening: str) -> int:
    """Return the position after the last clause of a series; `start` if there is none.

    Args:
        blocks: Blocks in reading order.
        start: The position after the block with the cue.
        opening: The words after the cue in that block.
    """
    series = ClauseSeries(label.raw for label in labels_in(opening))
    lines: list[Block] = []  # since the last clause
    is_grouped = False  # whether the first clause has a subheading
    last: Block | None = None
    end = start
    for index in range(start, len(blocks)):
        block = blocks[index]
        if block.number is None:
            if series and (block.bullet or block.table is not None):
                continue
            lines.append(block)
            if len(lines) > (MAX_CLAUSE_BLOCKS if series else MAX_LINES_ABOVE_CLAUSE):
                break
            continue
        if series:
            is_clause = _continues(series, last, lines, block, is_grouped=is_grouped)
        else:
            is_clause = _starts(opening, lines, block)
            is_grouped = bool(lines) and not is_unfinished(lines[-1].text)
        if not is_clause or is_proceedings(block.text) or any(map(_ends_decision, lines)):
            break
        last = block
        series.add(block.label)
        lines = []
        end = index + 1
    return end


def find_decision_series(blocks: Sequence[Block]) -> Iterator[range]:
    """Yield the positions of each series of clauses under a cue, or under a label such as "Reasons:"."""
    end = 0
    for start, block in enumerate(blocks, 1):
        if start <= end or block.table is not None or block.text.endswith("."):
            continue
        if cues := cues_in(block):
            opening = block.text[cues[-1].end :].strip()
        elif may_be_subheading(block) and is_afterword(block.text) and labels_decision(block.text):
            opening = ""
        else:
            continue
        end = series_end(blocks, start, opening)
        yield range(start, end)


def subheadings_of_decisions(blocks: Sequence[Block]) -> set[int]:
    """Return the positions of the lines above and between the clauses of decisions: "Regarding the deck"."""
    found: set[int] = set()
    for series in find_decision_series(blocks):
        if lines := [index for index in series if blocks[index].label is None]:
            found.update(_above_next_title(blocks, series.start - 1, lines))
    return found


def _above_next_title(blocks: Sequence[Block], cue: int, lines: list[int]) -> list[int]:
    """The positions in `lines` above the first that may be the title of the next minute.

    Where minutes have no numbers, that is a line set like the title above the cue: "Finance" under "RESOLVED to note".
    If the first such line is under an unfinished text, such as "RESOLVED:", they are all subheadings.
    """
    title = next(filter(_is_title, reversed(blocks[max(0, cue - MAX_MINUTE_BLOCKS) : cue])), None)
    if title is None or parse_number(title.full_text) is not None:
        return lines
    for at, index in enumerate(lines):
        if _is_title(blocks[index]) and style_of(blocks[index]) == style_of(title):
            return lines if is_unfinished(blocks[index - 1].text) else lines[:at]
    return lines


def _is_title(block: Block) -> bool:
    stands_out = block.kind == "heading" or block.emphasised or block.is_plain_text
    return stands_out and may_be_subheading(block) and not (block.bullet or is_unfinished(block.text))


def _ends_decision(line: Block) -> bool:
    """Whether an unnumbered block returns to the proceedings, starts another decision, or rejects what is below."""
    text = line.text
    if is_operative(text):
        return False
    if may_reject_clauses(text) or may_refuse(text) or any(cue.capitals for cue in cues_in(line)):
        return True
    return is_proceedings(text) or has_move(text) or bool(find_results(text))


def _introduces(line: Block) -> bool:
    """Whether an unnumbered block may be a subheading or a lead-in."""
    if line.table is not None or line.bullet:
        return False
    if is_finished(line.text):
        announces = line.text.endswith((" below.", " as follows.", " the following.")) and "reason" not in line.text
        return announces and is_worded_as_clause(line.text)
    return may_be_subheading(line) or is_unfinished(line.text) or is_worded_as_clause(line.text)


def _starts(opening: str, lines: Sequence[Block], block: Block) -> bool:
    """Whether a numbered block is the first clause under the `opening` of a decision and some unnumbered `lines`."""
    if not is_first_label(block.label) or is_finished(opening):
        return False
    if not all(map(_introduces, lines)) or any(map(_heads_other_list, lines)):
        return False
    if not opening or is_unfinished(opening):
        return not lines or _may_be_clause(block)  # the opening has not yet said what is decided
    if is_only_verb(opening) or closing_verb(f"{opening}:"):
        # "RESOLVED to approve" may be complete, so a title and bare entries below it may be the next minute.
        is_sentence = is_finished(block.text) or is_unfinished(block.text) or is_worded_as_clause(block.text)
        return not lines or (is_sentence and _may_be_clause(block))
    return not lines and block.number is not None and block.number.kind != "decimal" and _may_be_clause(block)


def _continues(
    series: ClauseSeries, last: Block | None, lines: Sequence[Block], block: Block, *, is_grouped: bool
) -> bool:
    """Whether a numbered block is a clause after the `last` one and some unnumbered `lines`.

    Under a heading, the next plain number may instead be that of the next minute, so its words or form must fit too.
    """
    if not series.is_next(block.label):
        return is_first_label(block.label) and _starts_inner_list(last, lines, block, is_grouped=is_grouped)
    if not lines:
        return True
    if any(labels_decision(line.text) for line in lines):
        return False
    if last is not None and last.emphasis == block.emphasis:
        are_titles = may_be_subheading(last) and may_be_subheading(block)
        if are_titles or is_worded_as_clause(block.text):
            return True
    if not all(map(_introduces, lines)):
        return False
    return is_unfinished(lines[-1].text) or ((is_list_label(block.label) or is_grouped) and _may_be_clause(block))


def _starts_inner_list(last: Block | None, lines: Sequence[Block], block: Block, *, is_grouped: bool) -> bool:
    """Whether a new list has the parts of the `last` clause, or the next group of clauses under its subheading."""
    if not lines:
        return last is not None and (not is_finished(last.text) or is_list_label(block.label))
    are_subheadings = all(may_be_subheading(line) and not _heads_other_list(line) for line in lines)
    is_like_clause = is_worded_as_clause(block.text) or (is_list_label(block.label) and not has_finite_verb(block.text))
    return is_grouped and are_subheadings and is_like_clause


def _may_be_clause(block: Block) -> bool:
    return is_worded_as_clause(block.text) or not is_narrative(block.text)


def _heads_other_list(line: Block) -> bool:
    return is_afterword(line.text) or labels_decision(line.text)
