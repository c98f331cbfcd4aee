"""Find the title and notes of each table in a report."""

from __future__ import annotations

from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, section_kind_of
from agendaparse.extractors.reports.structure import Caption
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.recommendations import read_lead_in
from agendaparse.grammar.tables.columns import names_unit
from agendaparse.grouping import commonest

_MAX_NOTES = 3
_MAX_CAPTION_WORDS, _MAX_NOTE_WORDS = 30, 60
_SMALLER_PT = 0.8  # by which the type of a note is smaller than that of the text, at least

_CAPTION = regex.compile(r"(?:table|chart|figure|tabl)\s*\d*[a-z]?(?:\.\d+)*\s*[-–—:.|]?\s*.*", regex.IGNORECASE)
_NOTE = regex.compile(
    r"""
    (?: notes?\s*\d*\s*: | source\s*: | key\s*: | \*+ | † | \(?\d\)\s+note                # Note 1:
      | (?:all\s+)?figures\s+(?:are|have\s+been)\s+rounded
      | (?:all\s+)?(?:figures|costs|amounts|prices|sums)\s+(?:are|is)\s+(?:given\s+|shown\s+)?   # Costs are net of VAT
        (?:with|without|net|gross|in|at|excluding|including)\b
    ) \s*\S.*
    """,
    regex.IGNORECASE | regex.DOTALL | regex.VERBOSE,
)


def find_captions(flow: Flow) -> dict[int, Caption]:
    """The title and notes of each table in a flow, by the table's identity."""
    if all(isinstance(item, Block) for item in flow):
        return {}
    found: dict[int, Caption] = {}
    body_size = _body_size(flow)
    heading: Block | None = None
    for index, item in enumerate(flow):
        if not isinstance(item, Block):
            found[id(item)] = _caption(flow, index, heading, body_size)
        elif is_heading(item) and read_lead_in(item.text) is None:
            heading = None if section_kind_of(item) == "recommendations" else item
    return found


def _caption(flow: Flow, index: int, heading: Block | None, body_size: float) -> Caption:
    """The caption of one table. Without a title directly above it, the last heading is its title."""
    caption = Caption(heading)
    before = index - 1
    while before >= 0 and isinstance(above := flow[before], Block) and names_unit(above.text):
        caption.notes.insert(0, above)
        before -= 1
    if before >= 0 and isinstance(above := flow[before], Block) and _is_caption(above):
        caption.title = above
        caption.explicit = _CAPTION.fullmatch(above.text) is not None or above.tag == "Caption"
        if caption.explicit:
            above.set_role(
                Role(RoleName.CAPTION, "is above a table and is worded or tagged as a caption", RoleName.HEADING)
            )
    for below in flow[index + 1 : index + 1 + _MAX_NOTES]:
        if not isinstance(below, Block) or not _is_note(below, body_size):
            break
        caption.notes.append(below)
    return caption


def _body_size(flow: Flow) -> float:
    """The type size of most of the text; 0 without geometry."""
    sizes = ((item.style.size, len(item.text)) for item in flow if isinstance(item, Block) and item.style is not None)
    return commonest(sizes, default=0.0)


def _is_note(block: Block, body: float) -> bool:
    """Whether a line below a table is a note on it, by its words or its smaller type."""
    if _NOTE.fullmatch(block.text) or names_unit(block.text):
        return True
    style = block.style
    small = body > 0 and style is not None and style.size <= body - _SMALLER_PT
    return small and block.label is None and not is_heading(block) and block.word_count <= _MAX_NOTE_WORDS


def _is_caption(block: Block) -> bool:
    if block.word_count > _MAX_CAPTION_WORDS:
        return False
    return is_heading(block) or _CAPTION.fullmatch(block.text) is not None or block.tag == "Caption"
