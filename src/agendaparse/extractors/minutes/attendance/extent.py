"""Which blocks at the top of minutes belong to an attendance list, so that no name is taken for a heading."""

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.document.rows import printed_cells
from agendaparse.extractors.minutes.attendance.list_lines import is_list
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import attendance_label, is_label, label_before_names
from agendaparse.grammar.names.cells import is_prose
from agendaparse.grammar.names.job_titles import separate_post
from agendaparse.grammar.names.parse import is_job_title, names_somebody
from agendaparse.grammar.reports.nil_values import names_nobody

MAX_ENTRY_LENGTH = 70  # characters in one line of a list
LABEL_DISTANCE = 5  # blocks from one attendance label to the next
_INITIALS = regex.compile(r"\p{Lu}\p{L}{1,3}")  # "AA" beside Ann Ash


def attendance_list_indexes(blocks: Sequence[Block]) -> set[int]:
    """Find the blocks that are names under an attendance label.

    Args:
        blocks: The first blocks of the minutes.

    Returns:
        Their indexes. A list continues while names follow in the style of its first one.
    """
    found: set[int] = set()
    first: Block | None = None
    in_list = False
    for at, block in enumerate(blocks):
        if is_label(block.text):
            in_list = True
            first = None
        elif block.label is None and (_is_label_with_name(block.text) or _is_list_between_labels(blocks, at)):
            in_list = True
            first = block
            found.add(at)
        elif in_list and first is None and _heads_department(blocks[at : at + 2]):
            found.add(at)
        elif in_list and (block.position.follows_in_row or all(map(_is_entry, _lines_of(block)))):
            first = first or block
            in_list = block.position.follows_in_row or (block.emphasised, not block.label) == (
                first.emphasised,
                not first.label,
            )
            if in_list:
                found.add(at)
        else:
            in_list = False
    return found


def _heads_department(blocks: Sequence[Block]) -> bool:
    """Whether a heading directly under a label has officers below it: "Finance Resources", "A Ash, Director; ..."."""
    heading = blocks[0]
    below = blocks[-1]
    is_heading = heading.emphasised and heading.label is None and not names_somebody(heading.text)
    return is_heading and not below.emphasised and _is_name_with_post(below.text.partition(";")[0])


def _lines_of(block: Block) -> list[str]:
    """The printed lines of a block that is a column of names; otherwise its whole text."""
    source = block.sources[0] if len(block.sources) == 1 else None
    if source is None or source.label or source.text != block.text:
        return [block.text]
    lines = [cell.text for cell in printed_cells(source) if not cell.text.startswith("(")]
    is_column = bool(lines) and all(len(line) <= MAX_ENTRY_LENGTH for line in lines) and not is_prose(lines[0])
    return lines if is_column else [block.text]


def _is_label_with_name(text: str) -> bool:
    """Whether a text is a label without a colon and a name: "Present Ann Ash"."""
    label = label_before_names(text)
    return label is not None and text[label[1] :][:1] == " " and names_somebody(text[label[1] :])


def _is_list_between_labels(blocks: Sequence[Block], at: int) -> bool:
    """Whether a block is an unknown label with its names, and has attendance labels close above and below it."""
    words, colon, names = blocks[at].text.partition(": ")
    if not colon or len(words) > MAX_ENTRY_LENGTH or "," not in names or attendance_label(blocks[at].text):
        return False
    above = blocks[max(0, at - LABEL_DISTANCE) : at]
    below = blocks[at + 1 : at + 1 + LABEL_DISTANCE]
    return all(any(attendance_label(block.text) for block in side) for side in (above, below)) and is_list(names)


def _is_entry(text: str) -> bool:
    """Whether a line is one person, with or without a post, or a person's initials, or says that there is nobody."""
    if _INITIALS.fullmatch(text) or names_nobody(text):
        return True
    return _is_name_with_post(text) or "\t" in separate_post(text) or names_somebody(text)


def _is_name_with_post(text: str) -> bool:
    """Whether a line is like "Ann Ash, CPO", "Director: Ann Ash" or "Ann Ash, Director, Ash Trust"."""
    title, _, holder = text.partition(": ")
    name, _, post = (holder, "", title) if holder else text.partition(", ")
    return (post.isupper() or is_job_title(post) or is_job_title(post.partition(",")[0])) and names_somebody(name)
