"""Split the paragraphs of typed minutes that only a line break separates."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block
from agendaparse.extractors.common.wrapped_lines import wrapped_lines_of
from agendaparse.extractors.minutes.headings.titles import SENTENCE_WORD, SHORT_TITLE_CHARS
from agendaparse.grammar.decisions.cues import opening_cue
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.grammar.text import in_capitals, join_lines
from agendaparse.layout.tolerances import SHORT_LINE_SHARE


def split_merged_paragraphs(block: Block) -> list[Block]:
    """Separate a numbered title from the text under it, or a list of names from the apologies under it."""
    if not block.wrapped_lines:
        return [block]
    lines = wrapped_lines_of(block)
    at = next((at for at in range(1, len(lines)) if _was_wrongly_joined(block, lines, at)), None)
    if at is None:
        return [block]
    above = join_lines(lines[:at])
    below = block.excerpt(join_lines(lines[at:]))
    return [replace(block, text=above, capitals=in_capitals(above)), replace(below, number=None)]


def _was_wrongly_joined(block: Block, lines: Sequence[str], at: int) -> bool:
    if not lines[at][0].isupper() or judge_break(lines[at - 1], lines[at]) is not Break.UNKNOWN:
        return False
    if block.label is None:
        return lines[at].lower().startswith("apologies")
    return at == 1 and block.label[0].isdecimal() and not (block.lead or block.bold) and _starts_with_title(lines)


def _starts_with_title(lines: Sequence[str]) -> bool:
    """Whether a short first line has no verb, and is above a decision or has room for the start of a sentence."""
    title, below = lines[:2]
    if len(title) > SHORT_TITLE_CHARS or SENTENCE_WORD.search(title):
        return False
    has_room = len(title) + len(below.partition(" ")[0]) < SHORT_LINE_SHARE * max(map(len, lines))
    return opening_cue(below) is not None or (has_room and lines[-1].endswith((".", ":")))
