"""Rejoin the sentences of a minute that run from one block into the next.

Some typists end each line by hand, so that the file calls every line a paragraph. This runs after the headings are
found, when a line without a full stop can no longer be a title.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from statistics import median

from agendaparse.document import Block
from agendaparse.extractors.common.repair import merge_blocks
from agendaparse.extractors.minutes.block_roles import SIGNING
from agendaparse.extractors.minutes.blocks import is_standalone_cue, opening_cue_of
from agendaparse.extractors.minutes.body.continuation import is_next_line
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motions import mentions_move
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.grammar.running_text import runs_on
from agendaparse.grammar.sentences import ends_clause, first_sentence, has_subject_heading, is_finished
from agendaparse.grammar.tables.payments import read_entries
from agendaparse.layout.page_breaks import continues_paragraph
from agendaparse.utils.grouping import group_consecutive

MIN_CLAUSE_WORDS = 6
MIN_PROSE_WORDS = 10  # in a line of running text

_SENTENCE_OPENER = regex.compile(
    r"""
      (?:The|This|These|There|They|That|It|An?|He|She|We|All|No|To|In|As|Action) \b  # "There was no report"
    | \P{L}                                                                          # "12 residents spoke"
    """,
    regex.VERBOSE,
)
_UNPARSED_LABEL = regex.compile(r"\w{1,4}[.)]\s|[b-z]\s")


def right_edge_of_prose(blocks: Iterable[Block]) -> float:
    """Return where the lines of running text usually end. Notes in the margin and tables may reach further."""
    lines = (line for block in blocks for line in block.lines[:-1] if line.text.count(" ") >= MIN_PROSE_WORDS)
    return median([line.box.x1 for line in lines] or [float("inf")])


def join_wrapped_lines(body: Sequence[Block], right_edge: float) -> list[Block]:
    """Join each block that breaks off in mid-sentence to the block that continues it."""
    groups = group_consecutive(body, lambda group, block: _wraps(group[-1], block, right_edge))
    return [_joined(group) if len(group) > 1 else group[0] for group in groups]


def _joined(blocks: Sequence[Block]) -> Block:
    joined = merge_blocks(blocks, " ".join(block.text for block in blocks))
    return joined if all(block.lines for block in blocks) else replace(joined, lines=[])


def _wraps(above: Block, below: Block, right_edge: float) -> bool:
    """Whether a block continues the sentence above. The less its first word shows, the more evidence is needed."""
    if below.bullet and above.label is not None:  # the rest of a list item on the next page is tagged as another
        return continues_paragraph(above, below)
    if ends_clause(above.text) or above.word_count < MIN_CLAUSE_WORDS or not _could_be_one_paragraph(above, below):
        return False
    if SIGNING in (above.role, below.role) or _is_break_in_decision(above, below):
        return False
    if above.text.endswith((" of", " on", " the")) and not below.text[0].isupper():  # "a budget of" above "£500"
        return True
    if below.text.startswith("£") and runs_on([above.text], [below.text]):  # "not exceeding" above "£500."
        return True
    if above.word_count < MIN_PROSE_WORDS or "Action:" in above.text:  # an action ends in a name
        return False
    if below.text[0].islower():
        return True
    if read_entries(above.lines[-1].text if above.lines else above.text) or read_entries(below.text):
        return False  # payments have a line each, and no full stops
    rest = first_sentence(below.text)
    if _opens_new_statement(below, rest):
        return False
    if judge_break(above.text, rest) is Break.PHRASE:
        return True
    return is_finished(rest) and _is_full_line_above(above, below, right_edge)


def _is_break_in_decision(above: Block, below: Block) -> bool:
    """Whether the author broke a sentence on purpose: between two clauses, or before or after "RESOLVED"."""
    leads_to_clause = above.text.endswith(("; and", "; or", " that", "-", "–"))
    return leads_to_clause or is_standalone_cue(above) or opening_cue_of(below) is not None


def _opens_new_statement(block: Block, sentence: str) -> bool:
    """Whether a capital starts something new, and not just a name: a sentence, a run-in heading or the movers."""
    has_heading = bool(block.lead) or has_subject_heading(sentence)
    return has_heading or _SENTENCE_OPENER.match(sentence) is not None or mentions_move(sentence)


def _could_be_one_paragraph(above: Block, below: Block) -> bool:
    if above.table is not None or below.table is not None or not below.text or below.position.follows_in_row:
        return False
    is_labelled = below.label is not None or below.bullet or _UNPARSED_LABEL.match(below.text)
    return (
        not is_labelled and above.bold == below.bold and (above.emphasis == below.emphasis or below.text[0].islower())
    )


def _is_full_line_above(above: Block, below: Block, right_edge: float) -> bool:
    """Whether `below` starts on the very next line, with a word that would not have fitted above."""
    if not (above.lines and below.lines):
        return False
    last, first = above.lines[-1], below.lines[0]
    is_next = first.page > last.page or is_next_line(last.box, first.box)
    word_width = first.box.width * (len(below.text.partition(" ")[0]) + 1) / len(first.text)
    return is_next and len(last.segments) == 1 and last.box.x1 + word_width > right_edge
