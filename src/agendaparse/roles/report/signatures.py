"""Find the names and offices of those who signed a report."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.document import Block, Role
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import is_job_title, opens_with_person
from agendaparse.grammar.names.posts import has_job_word, is_name, split_name_and_post
from agendaparse.grammar.reports.contacts import find_emails, find_telephones
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.labels import is_meeting_date_label, label_field, read_label
from agendaparse.grammar.reports.meeting_lines import is_date_line
from agendaparse.roles.report.flow_blocks import Flow, is_heading, rows_of, section_kind_of
from agendaparse.roles.report.structure import Signature

_TO_SIGN_ON = regex.compile(r"(?:signed|signature)?[\s:]*(?:(?:[._]\s*){6,}|(?:…\s*){2,}\.*\s*)", regex.IGNORECASE)
_SIGNED = regex.compile(r"(?:signed(?:\s+by)?|signature)\s*:?\s*(?:\.{3,}|_{3,}|…+)?\s*(?P<who>.*)", regex.IGNORECASE)
_LAST = 16  # pieces at the end among which signatures stand
_BELOW = 3  # lines of an address, or a day, that may stand below a signature
_TITLE_BLOCK = 30  # pieces at the head of a report that may be of its title block


def take_signatures(flow: Flow) -> list[Signature]:
    """Take the names and offices that close a report out of its flow; only its back matter may follow them."""
    lines = [item for item in flow if isinstance(item, Block) and _TO_SIGN_ON.fullmatch(item.sources[0].text)]
    found, used = list(_on_lines(flow, lines)), lines
    if not found:
        found, below = _at_end([item for item in flow if item not in lines])
        used = [*lines, *below]
    used = [*used, *(block for one in found for block in one.blocks)]
    for block in used:
        block.set_role(Role("signature", "names who signs, and their office"))
    flow[:] = [item for item in flow if not any(item is block for block in used)]
    return found


def _on_lines(flow: Flow, lines: Sequence[Block]) -> Iterator[Signature]:
    """Those named below a dotted line to sign on, by name, by office or by both."""
    for line in lines:
        index = next(i for i, item in enumerate(flow) if item is line)
        below = [item for item in flow[index + 1 : index + 3] if isinstance(item, Block)]
        if below and (both := _name_and_role(below[0])) is not None:
            yield Signature(*both, below[:1])
            continue
        name = below.pop(0) if below and _is_name(below[0]) else None
        role = below[0] if below and _is_role(below[0]) and not is_heading(below[0]) else None
        blocks = [block for block in (name, role) if block is not None]
        if blocks:
            yield Signature(name.text if name else None, role.text if role else None, blocks)


def _at_end(flow: Flow) -> tuple[list[Signature], list[Block]]:
    """Those named where the text of a report ends, and the lines around their names."""
    rows = list(rows_of([item for item in flow[-_LAST:] if isinstance(item, Block)]))
    ends = [index for index, row in enumerate(rows) if index and _opens_back_matter(row[0])]
    if flow and isinstance(flow[-1], Block):
        ends.append(len(rows))
    for end in reversed(ends):
        for start in range(end, max(0, end - _BELOW - 1), -1):
            if start < end and not _may_stand_below(rows[start]):
                break
            found, index = _signed(rows[:start])
            before = rows[index - 1][-1] if index else None
            told = before is not None and (heading_kind(before.text) == "contacts" or label_field(before.text))
            if found and before is not None and not told:  # no line says whom the next one names: the contact
                below = [block for row in rows[start:end] for block in row]
                return found, [*below, before] if _SIGNED.fullmatch(before.text) and before.word_count < 4 else below
        last = rows[end - 1]
        above = heading_kind(rows[end - 2][-1].text) if end > 1 else None
        if len(last) == 1 and above != "contacts" and _is_role(last[0]) and _says_author_again(last[0], flow):
            return [Signature(None, last[0].text, last)], []
    return [], []


def _signed(rows: Sequence[Sequence[Block]]) -> tuple[list[Signature], int]:
    """The signatures that rows end in, and where they begin: offices below their names, or both in one paragraph."""
    found: list[Signature] = []
    index = len(rows)
    while index:
        row, above = rows[index - 1], rows[index - 2] if index > 1 else []
        if len(row) == len(above) and all(_is_name(a) and _is_role(b) for a, b in zip(above, row, strict=True)):
            found[:0] = [Signature(a.text, b.text.rstrip("."), (a, b)) for a, b in zip(above, row, strict=True)]
            index -= 2
        elif len(row) == 1 and (both := _name_and_role(row[0])) is not None:
            found.insert(0, Signature(*both, row))
            index -= 1
        else:
            break
    last = rows[-1] if rows else []
    if (
        not found
        and len(last) == 1
        and not last[0].label
        and last[0].word_count <= 5
        and opens_with_person(last[0].text)
    ):
        return [Signature(last[0].text, None, last)], len(rows) - 1  # a member under their report
    return found, index


def _may_stand_below(row: Sequence[Block]) -> bool:
    """Whether a row may be a day, or a line of the address, under a signature: a few capitalised words."""
    if (label := read_label(row[0].text)) is not None and label.marked:
        return label.field == "date" and not is_meeting_date_label(label.label)
    words = row[0].text.split() if len(row) == 1 and row[0].label is None else []
    return is_date_line(row[0].text) or (0 < len(words) <= 4 and all(word[0].isupper() for word in words))


def _says_author_again(block: Block, flow: Flow) -> bool:
    """Whether an office that stands alone is the one that the title block names."""
    head = (item for item in flow[:_TITLE_BLOCK] if isinstance(item, Block) and item is not block)
    return any(item.position.row_index and item.text == block.text for item in head)


def _opens_back_matter(first: Block) -> bool:
    """Whether a piece opens the list of appendices, the background papers or the contacts, or names the wards."""
    read = read_label(first.text)
    if read is not None and read.marked and (read.field == "wards" or is_meeting_date_label(read.label)):
        return True
    kind = section_kind_of(first) or heading_kind(first.lead or first.text.partition(":")[0])
    return kind in ("appendices", "background_papers", "contacts")


def _is_name(block: Block) -> bool:
    return block.label is None and block.position.grid != "labels" and block.word_count <= 6 and is_name(block.text)


def _is_role(block: Block) -> bool:
    text = block.text
    if block.label is not None or block.word_count > 14 or find_emails(text) or find_telephones(text):
        return False
    return is_job_title(text) or has_job_word(text)


def _name_and_role(block: Block) -> tuple[str, str] | None:
    """The name and the office in one paragraph, beside or below each other."""
    signed = _SIGNED.fullmatch(block.text)
    text = signed["who"] if signed is not None else block.text
    if block.label is not None or block.word_count > 18 or text.endswith("."):
        return None
    name, role = split_name_and_post(text)
    lines = [line.text for line in block.lines]
    if (name is None or role is None) and len(lines) > 1 and is_name(lines[0]):
        name, role = lines[0], " ".join(lines[1:] if len(lines) <= 3 else lines[1:2])  # an address may stand under it
    if name is None or role is None or not has_job_word(role) or find_emails(role) or find_telephones(role):
        return None
    return name, role
