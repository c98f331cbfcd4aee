"""Find the title and notes of each table in a report."""

from __future__ import annotations

from collections import Counter

from agendaparse.document import Block, Role
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.recommendations import read_lead_in
from agendaparse.grammar.tables.columns import names_unit
from agendaparse.roles.report.flow_blocks import Flow, is_heading, section_kind_of
from agendaparse.roles.report.structure import Caption

_CAPTION = regex.compile(r"(?:table|chart|figure|tabl)\s*\d*[a-z]?(?:\.\d+)*\s*[-–—:.|]?\s*.*", regex.IGNORECASE)
_NOTE = regex.compile(
    r"(?:notes?\s*\d*\s*:|source\s*:|key\s*:|\*+|†|\(?\d\)\s+note|(?:all\s+)?figures\s+(?:are|have\s+been)\s+rounded"
    r"|(?:all\s+)?(?:figures|costs|amounts|prices|sums)\s+(?:are|is)\s+(?:given\s+|shown\s+)?(?:with|without|net|gross|in|at|excluding|including)\b)"
    r"\s*\S.*",
    regex.IGNORECASE | regex.DOTALL,
)


def find_captions(flow: Flow) -> dict[int, Caption]:
    """Title and notes of each table in a flow, by the table's identity; the caption stands next to it."""
    found: dict[int, Caption] = {}
    body = _body_size(flow)
    heading: Block | None = None
    for index, item in enumerate(flow):
        if isinstance(item, Block):
            if is_heading(item) and read_lead_in(item.text) is None:
                heading = None if section_kind_of(item) == "recommendations" else item
            continue
        caption = Caption(heading)
        before = index - 1
        while before >= 0 and isinstance(above := flow[before], Block) and names_unit(above.text):
            caption.notes.insert(0, above)
            before -= 1
        if before >= 0 and isinstance(above := flow[before], Block) and _is_caption(above):
            caption.title = above
            caption.explicit = _CAPTION.fullmatch(above.text) is not None or above.tag == "Caption"
            if caption.explicit:
                above.set_role(Role("table caption", "stands over a table, and calls itself its title", "heading"))
        for below in flow[index + 1 : index + 4]:
            if not isinstance(below, Block) or not _is_note(below, body):
                break
            caption.notes.append(below)
        found[id(item)] = caption
    return found


def _body_size(flow: Flow) -> float:
    """The size most of the text is set in; 0 where there is no geometry."""
    sizes = Counter[float]()
    for item in flow:
        if isinstance(item, Block) and item.style is not None:
            sizes[item.style.size] += len(item.text)
    return max(sizes, key=lambda size: sizes[size], default=0.0)


def _is_note(block: Block, body: float) -> bool:
    """Whether a line below a table speaks of the table: by its words, or because it is set smaller than the text."""
    if _NOTE.fullmatch(block.text) or names_unit(block.text):
        return True
    style = block.style
    small = body > 0 and style is not None and style.size <= body - 0.8
    return small and block.label is None and not is_heading(block) and block.word_count <= 60


def _is_caption(block: Block) -> bool:
    if block.word_count > 30:
        return False
    return is_heading(block) or _CAPTION.fullmatch(block.text) is not None or block.tag == "Caption"
