"""Lists of voters with one name in each line or column, read by their printed rows as an attendance list is.

Layout joins the names of a column into paragraphs ("Ash Elm, B Fir"), and the last column is at the right margin,
where a name would own an action. So each list becomes one block before any role is given, with its names attached.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import takewhile

from agendaparse.document import Block, Role, RoleName
from agendaparse.document.rows import printed_blocks, printed_cells
from agendaparse.extractors.minutes.attendance.grid import read_grid
from agendaparse.extractors.minutes.attendance.spans import ListRow, ListSpan, printed_rows
from agendaparse.grammar.debates.motion_lines import LinePart, parts_of
from agendaparse.grammar.debates.roll_calls import find_introduced_side, parse_division_column, parse_side
from agendaparse.grammar.debates.voters import NO_VOTERS, TITLE_ONLY, is_one_voter
from agendaparse.utils.grouping import group_consecutive

VOTER_LIST = Role(RoleName.VOTE, "the names under a side of a vote")
SIDE_HEADING = Role(RoleName.VOTE, "a side of a vote above its names")


def join_voter_lists(blocks: Sequence[Block]) -> list[Block]:
    """Return the blocks with one block for each list of voters. Each name is attached to it with the role `VOTE`."""
    joined: list[Block] = []
    at = 0
    while at < len(blocks):
        block = blocks[at]
        if _starts_with_side(block) and _is_part_of_roll(block):
            roll = _roll_from(blocks, at)
        else:
            joined.append(block)
            at += 1
            roll = _roll_from(blocks, at) if _introduces_voters(block) else []
        joined += _regrouped(roll)
        at += len(roll)
    return joined


def _starts_with_side(block: Block) -> bool:
    first = next((source for source in printed_blocks([block]) if source.lines), None)
    return first is not None and _is_first_heading(first.lines[0].segments[0].text)


def _introduces_voters(block: Block) -> bool:
    return block.table is None and (_is_first_heading(block.text) or find_introduced_side(block.text) is not None)


def _is_first_heading(text: str) -> bool:
    """Whether a heading can start a vote. "No" alone heads the numbers in any table."""
    return _is_heading(text) and text.rstrip(".").lower() != "no"


def _is_heading(text: str) -> bool:
    side = parse_side(text) or parse_division_column(text)
    return side is not None and not side.names


def _is_part_of_roll(block: Block) -> bool:
    """Whether each printed cell of a block is the heading of a side, a title such as "Councillors", or one name."""
    texts = [cell.text for source in printed_blocks([block]) for cell in printed_cells(source)]
    return bool(texts) and all(_is_heading(text) or _is_name_or_title(text) for text in texts)


def _is_name_or_title(text: str) -> bool:
    if text.strip(" .").lower() in NO_VOTERS:
        return False
    is_part_of_motion = parts_of(text) - {LinePart.NAME}  # "Motion Carried" is capitalised like a name
    return TITLE_ONLY.fullmatch(text) is not None or (is_one_voter(text) and not is_part_of_motion)


def _roll_from(blocks: Sequence[Block], start: int) -> list[Block]:
    """The blocks of headings and names from a position. A line set apart below them may be the next item's title."""
    roll = list(takewhile(_is_part_of_roll, map(blocks.__getitem__, range(start, len(blocks)))))
    rows = printed_rows(roll)
    while len(roll) > 1 and rows and _is_set_apart(rows[-1], roll[-1]):
        roll.pop()
        rows.pop()
    return roll


def _is_set_apart(row: ListRow, block: Block) -> bool:
    """Whether a block is alone in a row, and has a gap above it or is emphasised."""
    return row.text == block.text and len(row.spans) == 1 and (row.spaced or block.visibly_emphasised)


def _regrouped(roll: Sequence[Block]) -> Sequence[Block]:
    """Return a block for each heading and each list, or the blocks as they are if there is nothing to separate.

    Headings side by side have a column each, which `debate` reads.
    """
    rows = printed_rows(roll)
    has_heading_beside = any(_is_heading(span.text) for row in rows for span in row.spans[1:])
    is_block_for_each_row = len(rows) == len(roll) and all(len(row.spans) == 1 for row in rows)
    texts = (span.text for row in rows for span in row.spans)
    has_names = any(not (_is_heading(text) or TITLE_ONLY.fullmatch(text)) for text in texts)
    if has_heading_beside or is_block_for_each_row or not has_names:
        return roll
    sides = group_consecutive(rows, lambda _, row: not _is_heading(row.spans[0].text))
    return [block for side in sides for block in _blocks_of_side(side)]


def _blocks_of_side(rows: Sequence[ListRow]) -> Iterator[Block]:
    first, *beside = rows[0].spans
    if _is_heading(first.text):
        yield replace(_block_of(first.text, [first]), role=SIDE_HEADING)
        rows = [ListRow(beside), *rows[1:]]
    titles = [span for row in rows for span in row.spans if TITLE_ONLY.fullmatch(span.text)]
    untitled = [replace(row, spans=[span for span in row.spans if span not in titles]) for row in rows]
    cells = read_grid([row for row in untitled if row.spans]).cells
    if not cells:  # the names run on in a paragraph of their own
        yield from (_block_of(title.text, [title]) for title in titles)
        return
    entries = [" ".join(part.span.text for part in (cell, *cell.posts)).rstrip(",;") for cell in cells]
    text = " ".join([*(title.text for title in titles[:1]), "; ".join(entries)])
    block = replace(_block_of(text, [span for row in rows for span in row.spans]), role=VOTER_LIST)
    block.attach(RoleName.VOTE, *(_block_of(cell.span.text.rstrip(",;"), [cell.span]) for cell in cells))
    yield block


def _block_of(text: str, spans: Sequence[ListSpan]) -> Block:
    sources = tuple({id(source): source for span in spans for source in span.sources}.values())
    pages = tuple(dict.fromkeys(page for source in sources for page in source.pages))
    return Block(text=text, sources=sources, pages=pages, style=sources[0].style, indent=spans[0].left)
