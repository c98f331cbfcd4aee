"""Build `Contact` models."""

from collections.abc import Iterator, Sequence

from agendaparse.document import Block
from agendaparse.extractors.common.context import Context
from agendaparse.grammar.reports.contact_lines import ContactFields, ContactLine, read_contact_lines
from agendaparse.models.common import Contact


def read_contacts(blocks: Sequence[Block], ctx: Context, *, is_column: bool = False) -> list[Contact]:
    """Build the contacts in the blocks of a cell or column for contacts, where a name alone is a contact."""
    lines = (ContactLine(text, [block]) for block in blocks for text in _segment_texts(block))
    return [
        build_contact(contact, ctx) for contact in read_contact_lines(lines, only_contacts=True, is_column=is_column)
    ]


def _segment_texts(block: Block) -> Iterator[str]:
    if not block.lines:
        yield from (line.strip() for line in block.full_text.split("\n") if line.strip())
    for line in block.lines:
        yield from (segment.text for segment in line.segments if segment.text)


def build_contact(found: ContactFields[Block], ctx: Context) -> Contact:
    """Build a contact that cites the blocks it was read from."""
    where = ctx.where(found.sources)
    return Contact(name=found.name, role=found.role, telephone=found.telephone, email=found.email, where=where)
