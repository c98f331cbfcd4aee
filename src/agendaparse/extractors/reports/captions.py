"""Find the title and notes of each table in a report."""

from dataclasses import replace

from agendaparse.document import Block, Role, RoleName, Table
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, section_kind_of
from agendaparse.extractors.reports.structure import Caption
from agendaparse.grammar.numbers.units import names_unit
from agendaparse.grammar.reports.headings import is_sentence
from agendaparse.grammar.reports.recommendations import read_lead_in
from agendaparse.grammar.tables.captions import TextLine, find_caption_lines, is_numbered_caption
from agendaparse.utils.grouping import commonest

_SMALLER_PT = 0.8  # by which the type of a note is smaller than that of the text, at least


def join_split_captions(flow: Flow) -> None:
    """Make one caption of a line "Table 1" and the title under it, which would otherwise be a heading or text."""
    for at in reversed(range(len(flow) - 2)):
        number, title, table = flow[at : at + 3]
        if not (isinstance(table, Table) and isinstance(number, Block) and isinstance(title, Block)):
            continue
        is_only_number = number.word_count == 2 and is_numbered_caption(number.text)
        may_be_under_table = at > 0 and isinstance(flow[at - 1], Table)
        is_plain_title = not title.text.endswith((".", ":")) and not names_unit(title.text)
        is_title = (is_heading(title) or is_plain_title) and title.label is None and not is_numbered_caption(title.text)
        if is_only_number and is_title and not may_be_under_table:
            text = f"{number.text} {title.text}"
            lines = [*number.lines, *title.lines]
            flow[at : at + 2] = [replace(number, text=text, lines=lines, sources=number.sources + title.sources)]


def find_captions(flow: Flow) -> dict[int, Caption]:
    """The title and notes of each table in a flow, by the table's identity."""
    if all(isinstance(item, Block) for item in flow):
        return {}
    body_size = _body_size(flow)
    blocks = {index: item for index, item in enumerate(flow) if isinstance(item, Block)}
    lines = [_text_line(item, body_size) if isinstance(item, Block) else None for item in flow]
    captions = find_caption_lines(lines)
    explicit = {caption.title for caption in captions.values() if caption.is_explicit}
    found: dict[int, Caption] = {}
    heading: Block | None = None  # the title of a table that has none beside it
    for index, line in enumerate(lines):
        if line is None:
            title_index, is_explicit, notes = captions[index]
            title = heading if title_index is None else blocks[title_index]
            if title is not None and is_explicit:
                reason = "is beside a table and is worded or tagged as a caption"
                title.role = Role(RoleName.CAPTION, reason, RoleName.HEADING)
            is_beside = title_index is not None or title is blocks.get(min([index, *notes]) - 1)
            if title is not None and not is_beside:
                title = replace(title, sources=())  # citing it would take in the text between it and the table
            found[id(flow[index])] = Caption(
                title, is_explicit, [blocks[at] for at in notes if blocks[at] is not title]
            )
        elif _heads_section(line) and index not in explicit:
            heading = None if section_kind_of(blocks[index]) in ("recommendations", "contacts") else blocks[index]
    return found


def _heads_section(line: TextLine) -> bool:
    """Whether a line heads all that follows it, unlike a bold sentence or the caption of a picture."""
    if not line.is_heading or read_lead_in(line.text) is not None:
        return False
    return not (is_sentence(line.text) or is_numbered_caption(line.text))


def _text_line(block: Block, body_size: float) -> TextLine:
    is_small = block.label is None and block.style is not None and block.style.size <= body_size - _SMALLER_PT
    return TextLine(block.text, is_heading(block), block.tag == "Caption", is_small)


def _body_size(flow: Flow) -> float:
    """The type size of most of the text; 0 without geometry."""
    sizes = ((item.style.size, len(item.text)) for item in flow if isinstance(item, Block) and item.style is not None)
    return commonest(sizes, default=0.0)
