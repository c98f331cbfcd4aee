"""From the lines of an agenda to its items: title, description, pages, contacts, exemption."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.document import Block
from agendaparse.extractors.contacts import read_contacts
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.contact_labels import is_contact_line, names_contact
from agendaparse.grammar.exempt import (
    closes_meeting,
    find_exemption,
    find_ground,
    group_heading,
    is_always_open,
    is_closed_title,
    resolves_exclusion,
)
from agendaparse.grammar.pages import PageRange as PageText
from agendaparse.grammar.pages import find_page_range, parse_pages_cell
from agendaparse.grammar.references import find_reference
from agendaparse.models.agenda import AgendaItem
from agendaparse.models.common import Contact, PageRange
from agendaparse.roles.agenda import DESCRIPTION, EXCLUSION, ITEM, PART, SUB_ITEM, Agenda
from agendaparse.roles.agenda.entries import CONTACT, PAGES

_WITHDRAWN = regex.compile(
    r"\b(?:WITHDRAWN|withdrawn(?=\s*[)\]])|(?<=(?:has\s+been|was)\s)withdrawn|Withdrawn(?=\s*$|\s*[)\]]))"
)
_NAME = regex.compile(
    r"\p{Lu}[\p{L}'’\-]+(?:\s+(?:\p{Lu}\.?|\p{Lu}[\p{L}'’\-]+)){1,3}?(?=$|\s*[,–-]\s|\s+(?:(?i:tel|e-?mail|ext)\b|\d))"
)
_DANGLING = regex.compile(r"\s+[-–—]$")


@dataclass(frozen=True, slots=True)
class _Closure:
    """What keeps the public out of the items behind it: the ground it names, if any, and where it stands."""

    ground: str | None
    blocks: Sequence[Block]


@dataclass(slots=True)
class _Parts:
    """An item taken apart."""

    title: str
    description: list[str] = field(default_factory=list)
    pages: PageText | None = None
    exempt: bool = False
    ground: str | None = None
    withdrawn: bool = False
    contacts: list[Contact] = field(default_factory=list)


def extract_agenda(agenda: Agenda, ctx: Context) -> tuple[AgendaItem, ...]:
    """Build the items of a labelled agenda in printed order, each sub-item after its item."""
    found: list[AgendaItem] = []
    onwards: list[bool] = []
    group: str | None = None
    part: _Closure | None = None  # the heading of a part under which nothing is public
    excluded: _Closure | None = None  # the resolution that excludes the public
    for lines in _lines_by_item(agenda):
        head, blocks = lines[0], [block for entry in lines for block in (entry, *entry.beside)]
        if head.is_a(PART):
            group, part = _group(head, part)
            continue
        if head.is_a(EXCLUSION):
            excluded = excluded or _closure(head.text, [head])
            continue
        parts = ctx.guarded(_take_apart, lines, ctx, about=blocks)
        if parts is None:
            continue
        closures = [part, None if is_always_open(parts.title) else excluded]
        item = _item(head, parts, group, [one for one in closures if one is not None], blocks, ctx)
        found.append(item)
        onwards.append(parts.pages is not None and parts.pages.onwards)
        if item.withdrawn and any(entry.struck for entry in lines):
            ctx.note("struck-text-removed", f"Item {item.number or item.title!r} is struck through.", blocks)
        if closes_meeting(parts.title, " ".join(parts.description)):
            excluded = _closure(" ".join(parts.description), blocks)
    _note_gaps(agenda, ctx)
    return tuple(_up_to_the_next(found, onwards))


def _lines_by_item(agenda: Agenda) -> Iterator[list[Block]]:
    """The lines of an agenda: an item with what stands under it, or one that says something of the items behind it."""
    lines: list[Block] = []
    for entry in agenda.entries:
        if entry.is_a(DESCRIPTION):
            lines.append(entry)
        elif entry.is_a(ITEM, SUB_ITEM, PART, EXCLUSION):
            if lines:
                yield lines
            lines = [entry]
    if lines:
        yield lines


def _closure(text: str, blocks: Sequence[Block]) -> _Closure:
    ground = find_ground(text)
    return _Closure(ground.text if ground else None, blocks)


def _group(entry: Block, before: _Closure | None) -> tuple[str, _Closure | None]:
    """The heading of a part, and whether it closes the part; a ground named just before it holds for it too."""
    text = entry.whole
    title, closed = group_heading(text) or (text.strip(), False)
    if not closed:
        return title, None
    found = find_exemption(text)
    return title, before if found is None and before else _Closure(found.text if found else None, [entry])


def _up_to_the_next(items: Sequence[AgendaItem], onwards: Sequence[bool]) -> Iterator[AgendaItem]:
    """End pages printed as "5 onwards" before those of the next item; where none follows, the page alone is known."""
    firsts = sorted({item.pages.first for item in items if item.pages})
    for item, open_ended in zip(items, onwards, strict=True):
        following = next((first for first in firsts if item.pages and first > item.pages.last), None)
        if open_ended and item.pages and following is not None:
            pages = PageRange(first=item.pages.first, last=following - 1)
            yield item.model_copy(update={"pages": pages})
        else:
            yield item


def full_numbers(agenda: Sequence[AgendaItem]) -> list[str | None]:
    """The number each item is filed by: a lettered sub-item's begins with that of its item ("5b")."""
    found: list[str | None] = []
    parent: str | None = None
    for item in agenda:
        part = item.number is not None and item.level > 0 and not item.number[0].isdecimal()
        if not part:
            parent = item.number if item.level == 0 or item.number else parent
        found.append(f"{parent}{item.number}" if part and parent and parent[-1].isdecimal() else item.number)
    return found


def _item(
    head: Block, parts: _Parts, group: str | None, closures: Sequence[_Closure], blocks: Sequence[Block], ctx: Context
) -> AgendaItem:
    exempt = bool(parts.exempt or closures or is_closed_title(parts.title)) and not resolves_exclusion(parts.title)
    named = next((one for one in closures if one.ground), None) if exempt and not parts.ground else None
    return AgendaItem(
        number=head.number.value if head.number is not None else None,
        title=parts.title,
        reference=find_reference(parts.title),
        description=" ".join(parts.description) or None,
        pages=_page_range(parts.pages),
        contacts=tuple(parts.contacts),
        group=group,
        exempt=exempt,
        exemption=named.ground if named else parts.ground if exempt else None,
        withdrawn=parts.withdrawn,
        level=head.number.depth if head.number is not None else 0,
        where=(*ctx.where(blocks), *(ctx.where(named.blocks) if named else ())),
    )


def _page_range(found: PageText | None) -> PageRange | None:
    if found is None or found.first is None or found.last is None:
        return None
    return PageRange(first=found.first, last=found.last)


def _take_apart(lines: Sequence[Block], ctx: Context) -> _Parts:
    first, *under = lines
    title = first.text.lstrip("-–— ") or " ".join(first.struck)
    parts = _Parts(title, withdrawn=bool(_WITHDRAWN.search(title) or (first.struck and not first.text)))
    parts.title = _without_pages(title, parts)
    texts = [block.whole for entry in lines for block in entry.hung(PAGES)]  # a table under the title may have its own
    parts.pages = parts.pages or next(filter(None, map(parse_pages_cell, [" ".join(texts), *texts])), None)
    parts.title = _without_ground(parts.title, parts) or parts.title
    parts.title = _DANGLING.sub("", parts.title) or parts.title
    while under:
        used = _loose_contact(under, parts, ctx)
        if not used:
            _describe(under[0], parts, ctx)
        under = under[used or 1 :]
    for entry in lines:
        if contacts := entry.hung(CONTACT):
            parts.contacts.extend(read_contacts(contacts, ctx))
    return parts


def _without_pages(text: str, parts: _Parts) -> str:
    """Take a printed page range out of a text; words in place of one ("oral report") stay."""
    found = find_page_range(text)
    if found is None or found.first is None:
        return text
    if parts.pages is None or parts.pages.first is None:
        parts.pages = found
    return " ".join((text[: found.start] + " " + text[found.end :]).split())


def _without_ground(text: str, parts: _Parts) -> str:
    """Take the first ground of an exemption out of a text, or its mark; the resolution on one is not exempt itself."""
    ground = None if parts.exempt or resolves_exclusion(parts.title) else find_ground(text)
    if ground is None:
        return text
    parts.exempt, parts.ground = True, ground.text or None
    return " ".join(text.replace(ground.printed, " ").split()).strip(" -–—:")


def _loose_contact(under: Sequence[Block], parts: _Parts, ctx: Context) -> int:
    """Take a contact that a converter left in paragraphs of its own: a name, and how to reach it behind or under it.

    Returns:
        How many paragraphs it takes up; 0 where none stands here.
    """
    entry = under[0]
    if entry.lines or entry.label is not None:
        return 0
    found = find_page_range(entry.text)
    text = entry.text if found is None else f"{entry.text[: found.start]} {entry.text[found.end :]}".strip()
    name = _NAME.match(text)
    if name is None:
        return 0
    blocks = [replace(entry, text=text)]
    if name.end() == len(text) and len(under) > 1 and not under[1].lines and is_contact_line(under[1].text):
        blocks.append(under[1])
    elif not is_contact_line(text[name.end() :].strip(" ,-–")):
        return 0
    contacts = read_contacts(blocks, ctx)
    if len(contacts) != 1 or not (contacts[0].telephone or contacts[0].email):
        return 0
    _without_pages(entry.text, parts)
    parts.contacts.extend(contacts)
    return len(blocks)


def _describe(entry: Block, parts: _Parts, ctx: Context) -> None:
    """Put a paragraph under the title where it belongs."""
    text = entry.text
    if entry.label is not None and any(c.isalnum() for c in entry.label):
        text = f"{entry.label} {text}".strip()
    if names_contact(text) and (contacts := read_contacts([entry], ctx)):
        parts.contacts.extend(contacts)
        return
    parts.withdrawn = parts.withdrawn or (len(text) < 90 and _WITHDRAWN.search(text) is not None)
    if text := _without_ground(_without_pages(text, parts), parts):
        parts.description.append(text)


def _note_gaps(agenda: Agenda, ctx: Context) -> None:
    for before, after, missing in agenda.gaps:
        message = f"Between item {before.value} and item {after.value} there is no {', '.join(missing)}."
        ctx.note("agenda-number-gap", message, [agenda.entries[one.at] for one in (before, after)])
