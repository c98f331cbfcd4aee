"""The headings that divide an agenda into parts."""

from collections.abc import Sequence

from agendaparse.document import Block, RoleName
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import address_score
from agendaparse.grammar.applications.works import names_building_works
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_last_title, is_other_business
from agendaparse.grammar.meetings.exempt import group_heading
from agendaparse.grammar.privacy.grounds import cited_ground
from agendaparse.grammar.privacy.notes import labels_item, names_several_items, says_how_taken

MAX_TITLE_WORDS = 14  # of a title without a number
MAX_PART_WORDS = 24

_PART_LETTER = regex.compile(r"[A-L][.)]?\s+(?=\p{Lu})")


def names_part(entry: Block) -> bool:
    """Whether an entry is the heading of a part by its words, or by a cell across the whole table."""
    lettered = entry.label is not None and entry.capitals and not any(map(str.isdecimal, entry.label))
    text = entry.full_text
    if (entry.label is not None and not lettered) or not is_short(text, MAX_PART_WORDS) or is_agenda_heading(text):
        return False
    if group_heading(text) is not None:
        return (
            entry.position.table is None
            or entry.position.wide
            or entry.position.table.width == 1
            or not entry.side_blocks
        )
    return (
        entry.position.wide
        and not entry.position.follows_in_row
        and is_short(text, MAX_TITLE_WORDS)
        and not text.endswith(".")
    )


def is_note_on_item(item: Block, entry: Block) -> bool:
    """Whether a line such as "To be taken in private" is about the item above it, and heads no closed part.

    The words may be either, so it must be a sentence, cite a ground, or be set as text under the item's title.
    """
    text = entry.text
    stands_out = entry.bold or entry.kind == "heading"
    if not (says_how_taken(text) or (labels_item(text) and not stands_out)):
        return False
    is_set_as_heading = entry.capitals or entry.position.wide or (stands_out and _outranks_title(entry, item))
    ends_open_business = is_last_title(item.text) or is_other_business(item.text)
    if is_set_as_heading or ends_open_business or text.endswith(":") or names_several_items(text):
        return False
    is_set_as_text = not stands_out and item.visibly_emphasised
    return text.endswith(".") or cited_ground(text) is not None or is_set_as_text


def _outranks_title(entry: Block, item: Block) -> bool:
    """Whether a line is larger than an item's title, or only the line is tagged as a heading."""
    return entry.size > item.size or ((entry.tag or "").startswith("H") and item.kind != "heading")


def describes_application(entry: Block, above: Block) -> bool:
    """Whether an entry has the number of a planning application, or works at a site. It then heads no part."""
    if any(reference.is_planning for reference in find_references(entry.text)):
        return True
    if not names_building_works(entry.text):
        return False
    if entry.capitals and not above.capitals:
        return False  # "WORKS TO TREES" is set apart from the address above it
    awaits_works = address_score(above.text) > 0 and not names_building_works(above.text)
    return awaits_works or address_score(entry.text) > 0


def is_plain_heading(entry: Block) -> bool:
    """Whether an entry is a short, unnumbered heading outside any table."""
    return (
        entry.kind == "heading"
        and entry.label is None
        and entry.position.table is None
        and is_short(entry.text, MAX_TITLE_WORDS)
    )


def is_lettered_part(entries: Sequence[Block], index: int) -> bool:
    """Whether a lettered heading is followed by numbered items: "A. Formal Matters" / "1. Apologies"."""
    entry = entries[index]
    letter = _PART_LETTER.match(entries[index].full_text)
    below = (entries[index + 1].label or "") if index + 1 < len(entries) else ""
    if letter is None or entry.attached(RoleName.PAGES) or not below[:1].isdecimal():
        return False
    starts_list = letter.group()[1] in ".)" and below.rstrip(".)") == "1"
    return starts_list or entry.bold or entry.kind == "heading"


def is_short(text: str, words: int) -> bool:
    """Whether a text has at least one word and at most this many."""
    return 0 < len(text.split()) <= words
