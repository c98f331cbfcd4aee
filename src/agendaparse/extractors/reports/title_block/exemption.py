"""Find whether a report marks itself exempt or public."""

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Block, RoleName
from agendaparse.extractors.reports.flow_blocks import is_numbered, known_heading
from agendaparse.extractors.reports.sections import LabelledValue
from agendaparse.extractors.reports.structure import TitleBlock
from agendaparse.grammar.reports.labels import is_release_status
from agendaparse.grammar.reports.markings import (
    TITLE_BLOCKS,
    is_access_to_place,
    marks_title,
    read_access,
    read_marked_field,
    read_markings,
    states_exemption,
    withholds_appendix,
)


def find_exempt(
    fields: TitleBlock, labels: Sequence[LabelledValue], blocks: Sequence[Block], running_heads: Sequence[str]
) -> bool | None:
    """Read every marking in the title block and the margins. One that says "exempt" outweighs the others."""
    if marks_title(fields.title or "") or any(states_exemption(block.text) for block in blocks):
        return True
    answers = [(entry, read_marked_field(entry.label, _with_other_options(entry, blocks))) for entry in labels]
    answered = {id(entry.label_block) for entry, exempt in answers if exempt is not None}
    head = takewhile(_is_before_body, blocks[:TITLE_BLOCKS])
    lines = [block.text for block in head if block.value_of is None and id(block) not in answered]
    if any(map(withholds_appendix, lines)):
        return True
    by_line = dict(zip(lines, read_markings(lines), strict=True))
    of_places = {entry.value for entry in labels if is_access_to_place(entry.label, entry.value)}
    if fields.classification and fields.classification not in of_places and by_line.get(fields.classification) is None:
        by_line[fields.classification] = read_access(fields.classification)
    for entry in labels:
        if entry.kind == "status" and is_release_status(entry.value):  # "Status: Public report"
            by_line.setdefault(entry.value, read_access(entry.value))
    in_margins = (exempt for text in running_heads for exempt in read_markings([text]))
    found = (*(exempt for _, exempt in answers), *by_line.values(), *in_margins)
    return max((exempt for exempt in found if exempt is not None), default=None)


def _with_other_options(entry: LabelledValue, blocks: Sequence[Block]) -> str:
    """A value with the rest of its row, where "Yes" is only the first option of "Yes  No  X"."""
    row = (block for block in blocks if block.position.row == entry.label_block.position.row)
    rest = (block.text for block in row if block.has_role(RoleName.TITLE_BLOCK))
    return " ".join([entry.value, *rest]) if entry.value.casefold() == "yes" else entry.value


def _is_before_body(block: Block) -> bool:
    return not (block.has_role(RoleName.SECTION_HEADING) and (is_numbered(block) or known_heading(block)))
