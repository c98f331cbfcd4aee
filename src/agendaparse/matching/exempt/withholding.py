"""Choose the papers that a model is not sent: those that are exempt, and those that may be."""

from collections.abc import Iterable

from agendaparse.matching.items import ItemList
from agendaparse.matching.titles import same_body
from agendaparse.models import AgendaPack, Minutes, Section
from agendaparse.models.agenda import full_numbers
from agendaparse.models.navigation import file_of, meeting_date, parsed_file
from agendaparse.models.section import FRONT_KINDS
from agendaparse.models.typed_queries import number_key

type FilePage = tuple[str, int | None]
"""The hash of a file and one of its pages; None for all of it."""


def withheld_sections(pack: AgendaPack) -> set[int]:
    """The indexes of the papers that are exempt, whose item the minutes close, or whose item may be closed."""
    minutes = [own for own in pack.minutes if _has_private_business(own) and _is_of_meeting(own, pack)]
    has_closed_items = bool(minutes) or any(item.exempt for item in pack.agenda)
    listed = {number_key(number) for number in full_numbers(pack.agenda) if number}
    closed = _closed_by_minutes(pack, minutes)

    def may_be_private(section: Section) -> bool:
        key = number_key(section.agenda_item or "")
        return has_closed_items and may_be_closed(section.kind, is_linked=key in listed, is_closed=key in closed)

    return {index for index, own in enumerate(pack.sections) if own.exempt or may_be_private(own)}


def may_be_closed(kind: str, *, is_linked: bool, is_closed: bool) -> bool:
    """Whether a paper of a meeting with closed items may belong to one. Minutes say themselves what is private."""
    return kind not in (*FRONT_KINDS, "minutes", "blank") and (is_closed or not is_linked)


def pages_of(pack: AgendaPack, indexes: Iterable[int]) -> frozenset[FilePage]:
    """The pages of some sections. A file without pages is withheld whole."""
    sections = (pack.sections[index] for index in indexes)
    return frozenset(
        (parsed_file(pack, file_of(section)).sha256, page) for section in sections for page in section.pages or [None]
    )


def _has_private_business(minutes: Minutes) -> bool:
    return any(item.has_exempt_text for item in minutes.items)


def _is_of_meeting(minutes: Minutes, pack: AgendaPack) -> bool:
    """Whether minutes may be those of the pack's own meeting, and not of an earlier one."""
    date = meeting_date(pack)
    if date and minutes.date:
        return date == minutes.date and same_body(minutes.committee, pack.meeting.committee if pack.meeting else None)
    return minutes.agenda_item is None


def _closed_by_minutes(pack: AgendaPack, minutes: Iterable[Minutes]) -> set[str]:
    """The keys of the agenda items whose minutes are private, even in part."""
    closed = set()
    for own in minutes:
        items = ItemList()
        items.add_agenda(pack.agenda)
        matches = zip(own.items, items.add_minutes(own, pack.reports), strict=True)
        closed |= {match.item.number for minute, match in matches if minute.has_exempt_text}
    return {number_key(number) for number in closed if number}
