"""Give each agenda item the planning and licensing applications that it lists."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from agendaparse.document import Block, Table
from agendaparse.extractors.agenda.entries import is_attachment
from agendaparse.extractors.agenda.label import Agenda
from agendaparse.extractors.agenda.listing import ListedItem
from agendaparse.extractors.common.context import Context
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import address_score
from agendaparse.grammar.applications.works import names_building_works
from agendaparse.grammar.numbers.pages import without_page_range
from agendaparse.grammar.reports.contact_labels import names_contact
from agendaparse.grammar.text import contains_any
from agendaparse.models import AgendaItem, Application, Meeting

_TOPIC_STEMS = (  # one of these is in the name of each body that decides applications (`REGULATORY_BODY`)
    "planning", "plans", "applica", "licen", "development", "regulatory", "review body", "public protection",
    "cynllunio", "trwyddedu",
)  # fmt: skip


def with_applications(
    items: tuple[AgendaItem, ...], agenda: Agenda, meeting: Meeting | None, ctx: Context
) -> tuple[AgendaItem, ...]:
    """Add the applications to the items that were built from an agenda."""
    found: dict[int, tuple[Application, ...] | None] = {}
    meeting = meeting or Meeting()
    main_title = ""
    for listed in agenda.listed:
        if not listed.level:
            main_title = listed.title
        parent_title = main_title if listed.level else ""
        if _may_list_applications(listed, f"{meeting.committee or ''} {parent_title}"):
            found[id(listed)] = ctx.guarded(_read_item, listed, parent_title, meeting, ctx, about=listed.blocks)
    if not any(found.values()):
        return items
    completed = []
    remaining = iter(agenda.listed)
    for item in items:  # an item that could not be built is missing here
        source = next(listed for listed in remaining if (listed.number, listed.title) == (item.number, item.title))
        applications = found.get(id(source))
        completed.append(item.model_copy(update={"applications": applications}) if applications else item)
    return tuple(completed)


def _may_list_applications(item: ListedItem, headings: str) -> bool:
    """A cheap test for a reference, or for a site or works in an item on planning."""
    text = " ".join([item.title, *(entry.full_text for entry in item.entries[1:])])
    if find_references(text):
        return True
    if not contains_any(f"{headings} {text}".lower(), _TOPIC_STEMS):
        return False
    return address_score(text) > 0 or names_building_works(text)


def _read_item(item: ListedItem, parent_title: str, meeting: Meeting, ctx: Context) -> tuple[Application, ...]:
    # These are slow to import, and most agendas list no application.
    from agendaparse.extractors.applications.agendas import label_listed_applications
    from agendaparse.extractors.applications.lines import schedule_columns
    from agendaparse.extractors.applications.records import build_applications

    heading: Block | None = item.entries[0]
    blocks: list[Block] = []
    for table, group in groupby(item.entries, key=lambda entry: entry.position.table):
        entries = list(group)
        has_title = entries[0] is heading
        columns = schedule_columns(table) if table else {}
        if table is None or (has_title and "site" not in columns.values()):  # such a table only lays out the agenda
            blocks += _paragraphs(entries[1:] if has_title else entries)
            continue
        blocks.append(_rows_of(table, entries, has_header=bool(columns)))
        if has_title:
            heading = None
    found = label_listed_applications(heading, item.title, blocks, parent_title, meeting.council, meeting.committee)
    return build_applications(found, ctx)


def _paragraphs(entries: Sequence[Block]) -> Iterator[Block]:
    """The paragraphs under a title, without their page ranges, contacts and attached files."""
    for entry in entries:
        if not (is_attachment(entry) or names_contact(entry.full_text)):
            yield replace(entry, text=without_page_range(entry.text), side_blocks=())


def _rows_of(table: Table, entries: Sequence[Block], *, has_header: bool) -> Block:
    """Rebuild the rows of a table that were flattened into some entries. Its other rows may be other items."""
    indexes = {entry.position.row for entry in entries}
    if has_header:
        indexes.add(0)
    cells = [replace(cell, row=row) for row, index in enumerate(sorted(indexes)) for cell in table.rows[index]]
    part = replace(table, cells=cells)
    return Block(text=part.text, pages=part.pages, table=part)
