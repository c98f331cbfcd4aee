"""Find the titles of an agenda without numbers, by standing titles, page ranges and a shared style."""

from collections.abc import Callable, Sequence
from itertools import takewhile

from agendaparse.document import Block
from agendaparse.extractors.agenda.entries import has_page_range
from agendaparse.grammar.meetings.agenda_words import is_bracketed, is_last_title, is_note, is_standing_title
from agendaparse.grammar.names.members import is_certain_member
from agendaparse.grammar.names.parse import parse_standalone_name

MIN_TITLES = 3  # titles that show an agenda
MAX_TITLE_WORDS = 24  # words of a title
MAX_UNCERTAIN_WORDS = 12  # words of one that is recognised only by its position
SAME_EDGE_PT = 2.0


def unnumbered_titles(entries: Sequence[Block], start: int, names_part: Callable[[Block], bool]) -> Sequence[int]:
    """The positions of the titles. If too few are certain, they must be a list directly under the agenda's heading.

    Args:
        entries: The entries of the agenda pages.
        start: The first entry under the agenda's heading; 0 if it has none.
        names_part: Whether an entry is the heading of a part.
    """
    certain = [index for index, entry in enumerate(entries[start:], start) if _is_certain(entry)]
    if len(certain) < MIN_TITLES or not any(is_standing_title(entries[index].text) for index in certain):
        return _list_under_heading(entries, start) if start else ()
    return sorted({*certain, *_listed(entries, certain, names_part)})


def _list_under_heading(entries: Sequence[Block], start: int) -> Sequence[int]:
    """The lines in one style from `start` on, if they have bullets or start with a standing title.

    Other short lines under "Agenda" may be the committee, the date and the venue.
    """
    if start == len(entries):
        return ()
    first = entries[start]

    def is_title(index: int) -> bool:
        entry = entries[index]
        if first.bullet:
            return entry.bullet
        return _has_style_of(entry, first) and not is_note(entry.text) and not is_certain_member(entry.text)

    if not (first.bullet or is_standing_title(first.text)):
        return ()
    below = range(start, len(entries))
    listed = filter(is_title, below) if first.bold else takewhile(is_title, below)  # a bold title may have text
    titles = [index for index in listed if entries[index].left <= first.left + SAME_EDGE_PT]
    return titles if len(titles) > 1 else ()


def _listed(entries: Sequence[Block], certain: Sequence[int], names_part: Callable[[Block], bool]) -> list[int]:
    """All entries in the style of the certain titles.

    Titles set as plain text are a list only if they are consecutive.
    """
    first = entries[certain[0]]
    alike = [index for index in range(certain[0], len(entries)) if _has_style_of(entries[index], first)]
    alike = [index for index in alike if index <= certain[-1] or not is_note(entries[index].text)]
    if alike and alike[-1] > certain[-1] and _is_signatory(entries[alike[-1]].text):
        alike.pop()  # the signatory; between titles "PLAYGROUND REPAIRS" is one, and no name
    if not first.emphasised:
        alike = [index for position, index in enumerate(alike, certain[0]) if index == position]
        return alike if alike and alike[-1] >= certain[-1] else []
    return (
        [index for index in alike if not names_part(entries[index])]
        if 2 * len(set(alike) & set(certain)) > len(certain)
        else []
    )


def _is_signatory(text: str) -> bool:
    named = parse_standalone_name(text.partition(",")[0]) is not None
    return named and not (is_standing_title(text) or is_last_title(text))


def _has_style_of(entry: Block, first: Block) -> bool:
    """Whether an entry is short, no sentence, and in the style of the first title."""
    text = entry.text
    if (
        not _may_be_title(entry)
        or len(text.split()) > MAX_UNCERTAIN_WORDS
        or text.endswith((".", ":", ";"))
        or text.startswith("To ")
    ):
        return False
    if (
        entry.position.table is not None
        or abs(entry.left - first.left) > SAME_EDGE_PT
        or bool(entry.label) != bool(first.label)
    ):
        return False
    return (entry.bold, entry.capitals) == (first.bold, first.capitals)


def _is_certain(entry: Block) -> bool:
    return _may_be_title(entry) and (is_standing_title(entry.text) or has_page_range(entry))


def _may_be_title(entry: Block) -> bool:
    text = entry.text
    if (
        not text
        or not text[0].isalnum()
        or len(text.split()) > MAX_TITLE_WORDS
        or is_bracketed(text)
        or entry.position.follows_in_row
    ):
        return False
    return entry.label is None or not any(map(str.isalnum, entry.label))
