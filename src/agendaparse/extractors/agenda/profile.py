"""Apply the headings that a profile lists or ignores to the labelled entries of an agenda."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.agenda.entries import item_number
from agendaparse.extractors.agenda.listing import ListedItem, list_items
from agendaparse.extractors.common.outlines.listed import IGNORED, LISTED, listed_title_end, mark_listed_headings
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.listed import HEADINGS, IGNORED_HEADINGS, is_ignored_heading
from agendaparse.grammar.numbers.pages import without_page_range
from agendaparse.grammar.numbers.time_slots import TIME_SLOT

_DESCRIPTION = Role(RoleName.DESCRIPTION, "is under one of the profile's headings")


def with_listed_headings(entries: Sequence[Block], heading: int | None) -> Sequence[Block]:
    """Return the entries with the roles that the profile gives them. Items follow the `heading`, or else the date."""
    if not (HEADINGS.added or IGNORED_HEADINGS.added):
        return entries
    positions = [at for at, entry in enumerate(entries) if entry.has_role(RoleName.ITEM, RoleName.SUB_ITEM)]
    items = (item for item in list_items(entries) if isinstance(item, ListedItem))
    titles = {at: item.title for at, item in zip(positions, items, strict=True)}
    start = _date_position(entries[: min(positions, default=len(entries))]) if heading is None else heading
    beside_times = {at + 1 for at in positions if TIME_SLOT.fullmatch(entries[at].text)}  # already their items' titles
    listed = mark_listed_headings(entries, titles, lambda at: at > start and at not in beside_times)
    return _with_descriptions(entries, titles, last=max([*positions, *listed], default=0))


def _date_position(entries: Sequence[Block]) -> int:
    """The position of the first entry with a date, or -1."""
    return next((at for at, entry in enumerate(entries) if find_dates(entry.text)), -1)


def _with_descriptions(entries: Sequence[Block], titles: Mapping[int, str], last: int) -> list[Block]:
    """Make ignored headings, and the text under listed ones, descriptions of the item above.

    Args:
        entries: The entries, with the listed headings marked.
        titles: The titles that were found without the profile, by position.
        last: The position of the last item.
    """
    found: list[Block] = []
    above: Role | None = None  # that of the open item
    for at, entry in enumerate(entries):
        if entry.role is LISTED:
            found += _title_and_text(entry)
            above = LISTED
            continue
        if at in titles and is_ignored_heading(titles[at], entry.label):
            entry.role = above and Role(RoleName.DESCRIPTION, IGNORED)
        elif entry.has_role(RoleName.DESCRIPTION):
            entry.role = above and entry.role
        elif entry.role is not None:
            if at in titles:
                above = entry.role
            elif not entry.has_role(RoleName.COLUMN_HEADING):
                above = None
        elif above is LISTED and (at < last or (at == last + 1 and entry.text.endswith("."))):
            entry.role = _DESCRIPTION
        found.append(entry)
    return found


def _title_and_text(entry: Block) -> Iterator[Block]:
    """A listed heading with its number, and any text that runs on after its title."""
    end = listed_title_end(entry)
    rest = entry.text[end:].lstrip(" :;.…–—-")
    number = entry.number
    if not number and entry.numeral:
        number = item_number(entry.numeral, 0 if entry.numeral.isdecimal() else 1)
    has_text = bool(without_page_range(rest))
    yield replace(entry, number=number, text=entry.text if rest and not has_text else entry.text[:end])
    if has_text:
        yield replace(entry.excerpt(rest), role=_DESCRIPTION, side_blocks=())
