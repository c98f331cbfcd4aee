"""Join the name of a committee that is printed on two widely spaced lines."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, known_heading
from agendaparse.extractors.reports.title_block.unlabelled import is_likely_title
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.meetings.nouns import COMMITTEE
from agendaparse.grammar.reports.headings import is_opening_heading
from agendaparse.grammar.reports.labels import line_field
from agendaparse.grammar.reports.title_lines import line_kind, read_meeting_line

_MAX_TOP_ITEMS = 10
_KIND_OF_BODY = regex.compile(  # without the subject that it deals with: "Scrutiny Panel"
    rf"(?:(?:cabinet|overview|and|&|scrutiny|select|advisory|policy|sub)[ -]){{0,4}}{COMMITTEE}", regex.IGNORECASE
)


def with_committee_joined(flow: Flow) -> Flow:
    """Join "PARKS AND LEISURE" to "SCRUTINY PANEL" below it. It could be the title, so the report must have another."""
    top = _top_lines(flow)
    for index, (above, below) in enumerate(pairwise(top)):
        if _are_one_name(above, below) and _has_title(top[index + 2 :], above):
            joined = replace(
                above,
                text=f"{above.text} {below.text}",
                lines=[*above.lines, *below.lines],
                sources=above.sources + below.sources,
            )
            return [*flow[:index], joined, *flow[index + 2 :]]
    return flow


def _top_lines(flow: Flow) -> list[Block]:
    """The blocks above the first table or section."""
    lines = []
    for item in flow[:_MAX_TOP_ITEMS]:
        if not isinstance(item, Block) or item.label or known_heading(item) or is_opening_heading(item.text):
            break
        lines.append(item)
    return lines


def _are_one_name(above: Block, below: Block) -> bool:
    if not is_heading(above) or above.emphasis != below.emphasis or above.position.grid or line_field(above.text):
        return False
    if not (_KIND_OF_BODY.fullmatch(below.text) or ends_mid_phrase(above.text)):
        return False
    name = f"{above.text} {below.text}"
    return line_kind(above.text) in ("subject", "person", "department") and read_meeting_line(name)[0] == name


def _has_title(lines: Sequence[Block], name: Block) -> bool:
    """Whether some lines have a labelled title, or a subject in capitals if the name is."""
    if any(line_field(line.text) == "title" for line in lines):
        return True
    return any(is_likely_title(line) and (line.capitals or not name.capitals) for line in lines)
