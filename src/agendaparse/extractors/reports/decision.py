"""Find what was decided in the record of a decision that one member or officer took alone."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from agendaparse.document import Block, RoleName
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, run_in_kind, with_text
from agendaparse.extractors.reports.paragraphs import running_text_of
from agendaparse.extractors.reports.structure import RecommendationText
from agendaparse.grammar.reports.decision_records import after_decision_label, follows_decision, names_decision_record
from agendaparse.grammar.reports.labels import read_label
from agendaparse.grammar.reports.meeting_lines import is_date_line
from agendaparse.grammar.reports.recommendations import read_lead_in, reads_as_recommendation
from agendaparse.grammar.text import fold

_HEADING_ITEMS = 8  # at the top of a paper, among which it calls itself a record
_MIN_DECISION_WORDS = 4  # a shorter value is a status or a type: "Decision: Approved"


def find_decision(flow: Flow) -> str | None:
    """The text under the first label such as "Decision"; None if the paper does not call itself a record of one."""
    if not any(isinstance(item, Block) and names_decision_record(item.text) for item in flow[:_HEADING_ITEMS]):
        return None
    for index, item in enumerate(flow):
        if isinstance(item, Block) and (inline := after_decision_label(item.text)) is not None:
            following = takewhile(lambda block: not block.has_role(RoleName.TITLE), _decision_blocks(flow[index + 1 :]))
            blocks = [with_text(item, inline), *following]
            text = running_text_of([block for block in blocks if not is_date_line(block.text)])
            if len(text.split()) >= _MIN_DECISION_WORDS:
                return text
    return None


def without_decision(recommendations: Sequence[RecommendationText], decision: str | None) -> list[RecommendationText]:
    """Drop the recommendations that are the decision itself. In a report, the heading "Decision" asks for one."""
    return [advice for advice in recommendations if decision is None or fold(advice.text) not in fold(decision)]


def _decision_blocks(following: Flow) -> Iterator[Block]:
    """The blocks up to the next table, label or heading. A second label for the decision is skipped."""
    for item in following:
        if not isinstance(item, Block):
            return
        if (inline := after_decision_label(item.text)) is not None:
            yield with_text(item, inline)
        elif _starts_next_part(item):
            return
        else:
            yield item


def _starts_next_part(block: Block) -> bool:
    """Whether a block is a label or a heading. The decision itself may be in bold type."""
    if follows_decision(block.text) or (block.field_label is not None and block.field_label.known):
        return True
    if reads_as_recommendation(block.text) or read_lead_in(block.text) is not None:
        return False
    label = read_label(block.text)
    if block.field_label is not None or (label is not None and label.marked) or run_in_kind(block) is not None:
        return True
    is_sentence = block.text.endswith((".", ";")) and block.word_count >= _MIN_DECISION_WORDS
    return is_heading(block) and not is_sentence
