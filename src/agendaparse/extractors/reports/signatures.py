"""Find the names and job titles of those who signed a report."""

from collections.abc import Iterator, Sequence

from agendaparse.document import Block, Role, RoleName
from agendaparse.document.blocks import Table
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, rows_of, section_kind_of
from agendaparse.extractors.reports.structure import ReportSignature
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.members import members_in
from agendaparse.grammar.names.parse import is_job_title, starts_with_person
from agendaparse.grammar.names.posts import has_job_word, is_name, split_name_and_post
from agendaparse.grammar.reports.contact_names import name_with_role
from agendaparse.grammar.reports.contacts import find_details
from agendaparse.grammar.reports.field_lines import has_typical_value
from agendaparse.grammar.reports.headings import CLOSING_SECTIONS, heading_kind
from agendaparse.grammar.reports.labels import is_meeting_date_label, label_field, read_label
from agendaparse.grammar.reports.meeting_lines import is_date_line
from agendaparse.grammar.reports.title_lines import line_kind

_DOTTED_LINE = regex.compile(r"(?:signed|signature)?[\s:]*(?:(?:[._]\s*){6,}|(?:…\s*){2,}\.*\s*)", regex.IGNORECASE)
_SIGNED = regex.compile(r"(?:signed(?:\s+by)?|signature)\s*:?\s*(?:\.{3,}|_{3,}|…+)?\s*(?P<who>.*)", regex.IGNORECASE)
_LINK = regex.compile(r"Links? to |https?://|www\.")  # "Link to application details:"
_CLOSING_ITEMS = 16  # among which signatures are printed
_MAX_LINES_BELOW = 3  # of an address or a date under a signature
_TITLE_BLOCK_ITEMS = 30
_MAX_NAME_WORDS = 6
_MAX_ROLE_WORDS = 14
_MAX_NAME_AND_ROLE_WORDS = 18
_MAX_ADDRESS_LINE_WORDS = 4


def take_signatures(flow: Flow) -> list[ReportSignature]:
    """Remove the signatures from the flow of a report and return them. Only its end matter may follow them."""
    lines = [item for item in flow if isinstance(item, Block) and _DOTTED_LINE.fullmatch(item.sources[0].text)]
    found = list(_under_dotted_lines(flow, lines))
    used = lines
    if not found:
        found, below = _at_end([item for item in flow if item not in lines])
        used = [*lines, *below]
    used = [*used, *(block for signature in found for block in signature.blocks)]
    for block in used:
        block.role = Role(RoleName.SIGNATURE, "names a signatory or their job title")
    flow[:] = [item for item in flow if not any(item is block for block in used)]
    return found


def starts_signature(block: Block, below: Block | Table | None) -> bool:
    """Whether a block is a name with a senior officer's job title on its next line or in the block below."""
    lines = [line.text for line in block.lines] or [block.text]
    if isinstance(below, Block):
        lines.append(below.text)
    name, *posts = lines
    return block.label is None and bool(posts) and is_name(name) and line_kind(posts[0]) == "post"


def _under_dotted_lines(flow: Flow, lines: Sequence[Block]) -> Iterator[ReportSignature]:
    """The name, the job title or both under each dotted line."""
    for line in lines:
        index = next(i for i, item in enumerate(flow) if item is line)
        below = [item for item in flow[index + 1 : index + 3] if isinstance(item, Block)]
        if below and (both := _name_and_role(below[0])) is not None:
            yield ReportSignature(*both, below[:1])
            continue
        name = below.pop(0) if below and _is_signatory_name(below[0]) else None
        role = below[0] if below and _is_signatory_role(below[0]) and not is_heading(below[0]) else None
        blocks = [block for block in (name, role) if block is not None]
        if blocks:
            yield ReportSignature(name.text if name else None, role.text if role else None, blocks)


def _at_end(flow: Flow) -> tuple[list[ReportSignature], list[Block]]:
    """The signatures where the text of a report ends, and the lines around them, such as "Signed" or a date."""
    rows = list(rows_of([item for item in flow[-_CLOSING_ITEMS:] if isinstance(item, Block)]))
    ends = [index for index, row in enumerate(rows) if index and _starts_end_matter(row[0])]
    if flow and isinstance(flow[-1], Block):
        ends.append(len(rows))
    for end in reversed(ends):
        if (signed := _signatures_before(rows[:end])) is not None:
            return signed
        last = rows[end - 1]
        is_contact = end > 1 and heading_kind(rows[end - 2][-1].text) == "contacts"
        if len(last) == 1 and not is_contact and _is_signatory_role(last[0]) and _repeats_author(last[0], flow):
            return [ReportSignature(None, last[0].text, last)], []
    return [], []


def _signatures_before(rows: Sequence[Sequence[Block]]) -> tuple[list[ReportSignature], list[Block]] | None:
    """The signatures that rows end with, allowing for a few lines below them; None if there are none."""
    for end in range(len(rows), max(0, len(rows) - _MAX_LINES_BELOW - 1), -1):
        if end < len(rows) and not _may_follow_signature(rows[end]):
            break
        found, start = _closing_signatures(rows[:end])
        above = rows[start - 1][-1] if found and start else None
        if above is not None and not (_introduces_names(above) or _heads_columns(rows[start - 1])):
            around = [block for row in rows[end:] for block in row]
            is_prompt = _SIGNED.fullmatch(above.text) and above.word_count < _MAX_ADDRESS_LINE_WORDS
            return found, [*around, above] if is_prompt else around
    return None


def _heads_columns(row: Sequence[Block]) -> bool:
    """Whether a row has a label for each column of names below it: "Author:" beside "Chief officer responsible:"."""
    return row[-1].text.endswith(":") and _introduces_names(row[0])


def _introduces_names(block: Block) -> bool:
    """Whether the names below a line are its value: it heads contacts, is a bare label, or names a portfolio holder."""
    label = read_label(block.text)
    if label is not None and label.field == "portfolio_holder" and has_typical_value(label):
        return True
    return heading_kind(block.text) == "contacts" or label_field(block.text) is not None


def _closing_signatures(rows: Sequence[Sequence[Block]]) -> tuple[list[ReportSignature], int]:
    """The signatures that rows end with, and the index of the first. A job title is below its name or after it."""
    found: list[ReportSignature] = []
    index = len(rows)
    while index:
        row = rows[index - 1]
        above = rows[index - 2] if index > 1 else []
        if len(row) == len(above) and all(
            _is_signatory_name(a) and _is_signatory_role(b) for a, b in zip(above, row, strict=True)
        ):
            found[:0] = [ReportSignature(a.text, b.text.rstrip("."), (a, b)) for a, b in zip(above, row, strict=True)]
            index -= 2
        elif len(row) == 1 and (both := _name_and_role(row[0])) is not None:
            found.insert(0, ReportSignature(*both, row))
            index -= 1
        else:
            break
    last = rows[-1] if rows else []
    if (
        not found
        and len(last) == 1
        and not last[0].label
        and last[0].word_count < _MAX_NAME_WORDS
        and starts_with_person(last[0].text)
        and len(members_in(last[0].text, trusted=True)) < 2  # "Cllrs. Ash, Elm and Oak" ends a list of memberships
    ):
        return [ReportSignature(last[0].text, None, last)], len(rows) - 1  # a member under their report
    return found, index


def _may_follow_signature(row: Sequence[Block]) -> bool:
    """Whether a row may be a date, or a line of the address, under a signature."""
    if (label := read_label(row[0].text)) is not None and label.marked:
        return label.field == "date" and not is_meeting_date_label(label.label)
    words = row[0].text.split() if len(row) == 1 and row[0].label is None else []
    return is_date_line(row[0].text) or (
        0 < len(words) <= _MAX_ADDRESS_LINE_WORDS and all(word[0].isupper() for word in words)
    )


def _repeats_author(block: Block, flow: Flow) -> bool:
    """Whether a job title without a name is the one in the title block."""
    head = (item for item in flow[:_TITLE_BLOCK_ITEMS] if isinstance(item, Block) and item is not block)
    return any(item.position.row_index and item.text == block.text for item in head)


def _starts_end_matter(first: Block) -> bool:
    """Whether a block starts the appendices, the background papers or the contacts, or gives wards or links."""
    if _LINK.match(first.text):
        return True
    label = read_label(first.text)
    if label is not None and label.marked and (label.field == "wards" or is_meeting_date_label(label.label)):
        return True
    kind = section_kind_of(first) or heading_kind(first.lead or first.text.partition(":")[0])
    return kind in CLOSING_SECTIONS


def _is_signatory_name(block: Block) -> bool:
    return block.label is None and block.position.grid != "labels" and is_name(block.text)


def _is_signatory_role(block: Block) -> bool:
    text = block.text
    if block.label is not None or block.word_count > _MAX_ROLE_WORDS or find_details(text):
        return False
    return is_job_title(text) or has_job_word(text)


def _name_and_role(block: Block) -> tuple[str, str] | None:
    """The name and the job title in one paragraph, on one line or two."""
    signed = _SIGNED.fullmatch(block.text)
    text = signed["who"] if signed is not None else block.text
    if block.label is not None or block.word_count > _MAX_NAME_AND_ROLE_WORDS or text.endswith("."):
        return None
    name, role = split_name_and_post(text)
    lines = [line.text for line in block.lines]
    if (name is None or role is None) and len(lines) > 1 and is_name(lines[0]):
        name = lines[0]
        role = " ".join(lines[1:] if len(lines) <= 3 else lines[1:2])  # an address may follow
    if name is None and (block.lead or block.bold):  # Markdown joins a bold name to the post on its next line
        name, role = name_with_role(text)
    if name is None or role is None or not has_job_word(role) or find_details(role):
        return None
    return name, role
