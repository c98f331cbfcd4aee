"""The owners of actions, printed at the right margin without a table."""

from collections.abc import Container, Sequence

from agendaparse.document import Block, Line, RoleName
from agendaparse.extractors.minutes.block_roles import OWNER, RIGHT_MARGIN_START
from agendaparse.grammar.actions.cued_actions import assigns_task, is_instruction
from agendaparse.grammar.actions.owners import is_certain_owner, is_remark, is_whole_entry, split_owners
from agendaparse.grammar.actions.tables import column_kind
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.names.job_titles import names_organisation
from agendaparse.grammar.names.posts import is_name
from agendaparse.grammar.text import words_in
from agendaparse.runtime.deadline import checkpoint


def stray_margin_words(blocks: Sequence[Block], preamble: Sequence[Block]) -> set[str]:
    """Return the words at the right margin that only look like names, such as the last column of an unruled list.

    There are none if the margin has a header such as "Action", or if most of its entries are plainly people: they are
    initials, posts or titled names, or the attendance has them. Two capitalised words are as likely to be a place.
    """
    entries = [block.text for block in blocks if _is_at_margin(block)]
    if not entries or any(entry.lower().startswith("action") or column_kind(entry) == "owner" for entry in entries):
        return set()
    listed = _attendance_words(preamble)
    names = [entry for entry in entries if not is_remark(entry)]
    unknown = [name for name in names if not any(_is_person(part, listed) for part in split_owners(name))]
    return set(unknown) if 2 * len(unknown) > len(names) else set()


def _attendance_words(preamble: Sequence[Block]) -> set[str]:
    """The words from the start of the attendance. Above it, the council's name and the venue name places."""
    lists = (RoleName.ATTENDANCE_LABEL, RoleName.ATTENDANCE)
    start = next((at for at, block in enumerate(preamble) if block.table or block.has_role(*lists)), 0)
    return {word for block in preamble[start:] for word in words_in(block.table.text if block.table else block.text)}


def _is_person(name: str, listed: set[str]) -> bool:
    """Whether an entry is plainly a person or a post, unlike "Mill Lane" or "Primary School"."""
    if is_certain_owner(name):
        return " " not in name or not names_organisation(name) or name.endswith("Council")
    words = words_in(name)
    if len(words) > 1 and len(words[0]) == 1:
        return is_name(name)  # "N Yew"
    return words[-1] in listed and (words[0] in listed or words[0][0] in listed)  # "Ann Ash" is listed as "A Ash"


def attach_owners(body: Sequence[Block], stray_words: Container[str] = ()) -> list[Block]:
    """Attach each name at the right margin to the paragraph beside it, and rejoin that paragraph if it was split.

    A stray word is attached as an empty entry. Like "Noted", it names no owner and is no part of the paragraph.
    """
    found: list[Block] = []
    further: list[tuple[Line, str, Block]] = []  # entries that may be beside a paragraph which is still to come
    interrupted: Block | None = None
    for block in body:
        if interrupted is not None and _continues(interrupted, block):
            interrupted.text = f"{interrupted.text} {block.text}"
            interrupted.sources += block.sources
            continue
        interrupted = None
        match = OWNER.fullmatch(block.text) if _is_at_margin(block) else None
        beside = _paragraph_of(found, block) if match and found else None
        if match is None or beside is None or not _is_text(beside):
            found.append(block)
            continue
        is_stray = block.text in stray_words and not _is_task_for(block.text, beside.text)
        first, *others = [""] if is_stray else _entries(block, match["owner"])
        _attach(beside, first, block)
        if is_stray:  # it may be the site of an application, or the comment on it
            beside.attach(RoleName.VALUE, Block(text=block.text, sources=block.sources))
        further += [(line, text, block) for line, text in zip(block.lines[1:], others, strict=False)]
        interrupted = beside if beside is found[-1] else None
    for line, text, block in further:
        if _is_text(beside := block_beside(found, line)):
            _attach(beside, text, block)
    return found


def _is_task_for(name: str, paragraph: str) -> bool:
    """Whether a paragraph shows that an unknown name beside it is an owner: "Zoe will oil it", "Oil the gate"."""
    if assigns_task(paragraph, name):
        return True
    is_full_name = is_name(name) and " " in name and not is_place(name)
    return is_full_name and (is_instruction(paragraph) or any(assigns_task(paragraph, word) for word in name.split()))


def _is_text(block: Block) -> bool:
    return block.table is None and block.indent <= RIGHT_MARGIN_START


def _attach(paragraph: Block, entry: str, margin: Block) -> None:
    paragraph.attach(RoleName.ACTION, Block(text=entry, sources=margin.sources))
    paragraph.sources += margin.sources


def _entries(block: Block, names: str) -> list[str]:
    """The entries of a block at the margin: one for each line, unless a name wraps."""
    lines = [line.text.strip() for line in block.lines]
    return lines if " ".join(lines) == names and all(map(is_whole_entry, lines[:-1])) else [names]


def _paragraph_of(blocks: Sequence[Block], name: Block) -> Block:
    """The block beside a name. It need not be the last, as the names of a column may follow all its paragraphs."""
    return block_beside(blocks, name.lines[0]) if name.lines and blocks[-1].lines else blocks[-1]


def block_naming(blocks: Sequence[Block], entry: str) -> Block:
    """For an entry whose height says nothing, the last block that gives its owner a task, or else the last."""
    checkpoint()
    return next((block for block in reversed(blocks) if assigns_task(block.text, entry)), blocks[-1])


def block_beside(blocks: Sequence[Block], owner: Line) -> Block:
    """The last block that starts no lower than an owner's name, or else the first."""
    checkpoint()
    for block in reversed(blocks):
        if block.lines and (block.lines[0].page, block.lines[0].box.top) <= (owner.page, owner.box.mid_y):
            return block
    return blocks[0]


def is_owner_above(block: Block, heading: Block) -> bool:
    """Whether a block is a name at the margin that is printed higher than a heading, and so beside an earlier item."""
    if not (_is_at_margin(block) and block.lines and heading.lines):
        return False
    name = block.lines[-1]
    title = heading.lines[0]
    return (name.page, name.box.bottom) < (title.page, title.box.top)


def _is_at_margin(block: Block) -> bool:
    return block.indent > RIGHT_MARGIN_START and block.has_role(RoleName.ACTION)


def _continues(interrupted: Block, block: Block) -> bool:
    """Whether a block continues the sentence that a name at the margin interrupted."""
    plain = block.label is None and block.table is None and not block.bullet and block.indent <= RIGHT_MARGIN_START
    return plain and judge_break(interrupted.text, block.text) >= Break.LOWER_CASE
