"""Build agenda items from a labelled agenda: description, contacts, group and exemption."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby

from agendaparse.document import Block, ItemLink, RoleName
from agendaparse.extractors.agenda.label import Agenda
from agendaparse.extractors.agenda.listing import ListedItem
from agendaparse.extractors.agenda.records.description import join_description, right_margin
from agendaparse.extractors.common.contacts import read_contacts
from agendaparse.extractors.common.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.exclusions import (
    Business,
    considers_exclusion,
    find_exempt,
    find_possibly_closed,
    is_closed_title,
)
from agendaparse.grammar.meetings.exempt import find_exemption, find_ground, group_heading, without_ground
from agendaparse.grammar.meetings.withdrawals import is_withdrawal_note, is_withdrawn_title
from agendaparse.grammar.names.posts import is_name
from agendaparse.grammar.numbers.pages import without_page_range
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.privacy.appendices import marks_only_appendices
from agendaparse.grammar.privacy.grounds import cited_ground
from agendaparse.grammar.reports.contact_labels import is_contact_line, names_contact
from agendaparse.grammar.reports.contacts import find_details
from agendaparse.grammar.reports.markings import states_exemption
from agendaparse.grammar.text import folded_words
from agendaparse.models.agenda import AgendaItem, ItemDocument
from agendaparse.models.common import Contact, PageRange
from agendaparse.models.typed_queries import same_number

_LATER_LETTER = regex.compile(r"[b-hj-uw]")

MAX_SKIPPED_NUMBERS = 2  # that a council may leave out by mistake

_Causes = Sequence[tuple[ListedItem | Block, Business]]  # the entries that make an item exempt


@dataclass(slots=True)
class _Details:
    """What the text under an item's title says."""

    title: str
    paragraphs: list[Block] = field(default_factory=list)
    description: str | None = None
    marked: bool = False
    ground: str | None = None
    withdrawn: bool = False
    contacts: list[Contact] = field(default_factory=list)


def build_agenda(agenda: Agenda, ctx: Context) -> tuple[AgendaItem, ...]:
    """Build the items of a labelled agenda in printed order, each sub-item after its item."""
    built = {key: item for part in (agenda, *agenda.supplements) for key, item in _items(part, ctx).items()}
    pairs = ((listed, built.get(id(listed.entries))) for listed in agenda.listed)
    return tuple(item.model_copy(update={"number": listed.number}) for listed, item in pairs if item)


def _items(agenda: Agenda, ctx: Context) -> dict[int, AgendaItem]:
    """The items of one list, by the identity of their entries. Its parts and exclusions do not extend to another."""
    outline = agenda.outline
    margin = right_margin(agenda.entries)
    details = [
        None if isinstance(listed, Block) else ctx.guarded(_read_details, listed, margin, ctx, about=listed.blocks)
        for listed in outline
    ]
    business = list(map(_as_business, outline, details, strict=False))
    exempt = find_exempt(business)
    found: dict[int, AgendaItem] = {}
    group: str | None = None
    for index, (listed, own) in enumerate(zip(outline, details, strict=True)):
        if isinstance(listed, Block):
            if heading := business[index].title:
                group, _ = group_heading(heading) or (heading, False)
        elif own is not None:
            causes = [(outline[at], business[at]) for at in exempt.get(index, ())]
            found[id(listed.entries)] = _item(listed, own, group, causes, ctx)
    _note_gaps(agenda, ctx)
    _note_letter_gaps(() if agenda.supplement else agenda.listed, ctx)
    return found


def possibly_closed_items(agenda: Agenda) -> set[tuple[str | None, ...]]:
    """The numbers and titles of the items that the public may not hear, including those that are not clearly exempt."""
    business = [_as_business(listed, None) for listed in agenda.outline]
    own = {(*business[index].numbers, business[index].title) for index in find_possibly_closed(business)}
    return own.union(*map(possibly_closed_items, agenda.supplements))


def _as_business(listed: ListedItem | Block, details: _Details | None) -> Business:
    if isinstance(listed, Block):
        return Business(listed.full_text.strip()) if listed.has_role(RoleName.PART) else Business("", listed.text)
    if details is None:
        return Business(
            listed.title, "\n".join(entry.text for entry in listed.entries[1:]), listed.level, (listed.number,)
        )
    text = "\n".join(paragraph.full_text for paragraph in details.paragraphs)
    return Business(listed.title, text, listed.level, (listed.number,), details.marked)


def _inherited_ground(causes: _Causes) -> tuple[str | None, list[Block]]:
    """The ground in the nearest heading or exclusion that names one, with its blocks."""
    for listed, business in causes:
        for ground in (find_ground(business.text.replace("\n", " ")), find_exemption(business.title)):
            if ground is not None and ground.text:
                return ground.text, [listed] if isinstance(listed, Block) else listed.blocks
    return None, []


def _is_closed_whole(details: _Details, causes: _Causes) -> bool:
    """Whether anything besides its ground makes an item exempt: a heading, an exclusion or a second mark."""
    texts = [paragraph.text for paragraph in details.paragraphs]
    marks = (text for text in texts if find_ground(text) or states_exemption(text))
    return len(causes) > 1 or is_closed_title(details.title) or not all(map(marks_only_appendices, marks))


def _item(listed: ListedItem, details: _Details, group: str | None, causes: _Causes, ctx: Context) -> AgendaItem:
    title = listed.title
    ground, cited = (details.ground, []) if causes and details.ground else _inherited_ground(causes)
    if ground and marks_only_appendices(ground) and (ground != details.ground or _is_closed_whole(details, causes)):
        ground = cited_ground(ground)  # the rest would say that the report is public
    if details.withdrawn and any(entry.struck for entry in listed.entries):
        ctx.add_diagnostic("struck-text-removed", f"Item {listed.number or title!r} is struck through.", listed.blocks)
    return AgendaItem(
        number=listed.number,
        title=title,
        reference=find_reference(title),
        description=details.description,
        pages=PageRange(first=listed.pages[0], last=listed.pages[1]) if listed.pages else None,
        contacts=tuple(details.contacts),
        group=group,
        exempt=bool(causes),
        exemption=ground,
        withdrawn=details.withdrawn,
        level=listed.level,
        where=tuple(dict.fromkeys((*ctx.where(listed.blocks), *ctx.where(cited)))),
    )


def _read_details(listed: ListedItem, margin: float, ctx: Context) -> _Details:
    heading, *under = listed.entries
    details = _Details(
        listed.title, withdrawn=is_withdrawn_title(heading.text) or bool(heading.struck and not heading.text)
    )
    if listed.ground is not None:
        details.marked = True
        details.ground = listed.ground.text or None
    while under:
        used = _read_loose_contact(under, details, ctx)
        if not used:
            _read_paragraph(under[0], details, ctx)
        under = under[used or 1 :]
    details.description = f"{listed.note} {join_description(details.paragraphs, margin)}".strip() or None
    if contacts := [block for entry in listed.entries for block in entry.attached(RoleName.CONTACT)]:
        details.contacts.extend(read_contacts(contacts, ctx, is_column=True))
    return details


def _read_loose_contact(under: Sequence[Block], details: _Details, ctx: Context) -> int:
    """Read a contact in paragraphs of its own: a name, then a number or an address.

    Returns:
        The number of paragraphs it takes up; 0 if there is none here.
    """
    entry = under[0]
    if entry.label is not None:
        return 0
    text = without_page_range(entry.text)
    blocks = [replace(entry, text=text)]
    if len(under) > 1 and is_name(text) and is_contact_line(under[1].text):
        blocks.append(under[1])
    contacts = read_contacts(blocks, ctx) if find_details(blocks[-1].text) else []
    name = contacts[0].name if len(contacts) == 1 else None
    if name is None or not is_contact_line(blocks[-1].text.removeprefix(name).strip(" ,-–")):
        return 0
    details.contacts.extend(contacts)
    return len(blocks)


def _read_paragraph(entry: Block, details: _Details, ctx: Context) -> None:
    """Add a paragraph under the title to the contacts or the description, without its pages and its exemption."""
    text = entry.full_text
    if names_contact(text) and (contacts := read_contacts([entry], ctx)):
        details.contacts.extend(contacts)
        return
    # Below a list of cases, "Withdrawn" is the outcome of the last one.
    references = (find_reference(paragraph.full_text) for paragraph in details.paragraphs)
    if is_withdrawal_note(text) and ("item" in text.lower() or not any(references)):
        details.withdrawn = True
    text = without_page_range(text)
    ground = None if details.marked else find_ground(text)
    if ground is not None and not (considers_exclusion(details.title) or considers_exclusion(text)):
        details.marked = True
        details.ground = ground.text or None
        text = without_ground(text, ground)
    if text:
        own_text = text if entry.bullet else text.removeprefix(entry.label or "").lstrip()
        details.paragraphs.append(replace(entry, text=own_text))


def _note_gaps(agenda: Agenda, ctx: Context) -> None:
    """Report each gap in the numbers. A small one whose numbers are not printed is the council's own slip."""
    for before, after, missing in agenda.gaps:
        message = f"The agenda has no item {', '.join(missing)} between items {before.value} and {after.value}."
        between = agenda.entries[before.index : after.index]
        words = {word.strip(".:()") for entry in between for word in entry.full_text.split()}
        is_lost = len(missing) > MAX_SKIPPED_NUMBERS or not words.isdisjoint(missing)
        cited = [agenda.entries[neighbour.index] for neighbour in (before, after)]
        ctx.add_diagnostic("agenda-number-gap", message, cited, severity="warning" if is_lost else "info")


def _note_letter_gaps(items: Sequence[ListedItem], ctx: Context) -> None:
    """Report a lettered sub-item if the letter before it gave none. "i", "v" and "x" may be Roman numerals."""
    seen: set[str] = set()
    for item in items:
        letter = (item.number or "").lower()
        seen = seen | {letter[-1:]} if item.level else set()
        if item.level and _LATER_LETTER.fullmatch(letter) and (missing := chr(ord(letter) - 1)) not in seen:
            message = f"The agenda has no sub-item {missing} before {item.title!r}."
            ctx.add_diagnostic("agenda-number-gap", message, item.blocks, severity="warning")


def with_documents(agenda: tuple[AgendaItem, ...], links: Sequence[ItemLink]) -> tuple[AgendaItem, ...]:
    """Return the agenda with each row's links on the item that was read from that row. Both are in printed order."""
    items = list(agenda)
    start = 0
    for _, same in groupby(links, key=lambda link: (link.number, link.item_title)):
        row = list(same)
        index = next((index for index in range(start, len(items)) if _is_row_of(items[index], row[0])), None)
        if index is not None:
            where = items[index].where[:1]
            documents = tuple(ItemDocument(title=link.title, url=link.url, where=where) for link in row)
            items[index] = items[index].model_copy(update={"documents": documents})
            start = index + 1
    return tuple(items)


def _is_row_of(item: AgendaItem, link: ItemLink) -> bool:
    """Whether an item has the number of a link's row, or else its title."""
    if item.number and link.number and same_number(item.number, link.number):
        return True
    return folded_words(item.title) == folded_words(link.item_title)
