"""A meeting page without a table of items, which has a tab each for its documents, attendance and interests.

The titles of the tabs and the numbered links to documents look like items, but are not the meeting's business.
"""

from collections.abc import Sequence

from agendaparse.document import Block, Item, Table
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.grammar.meetings.minutes_words import DECLARATIONS_TITLE
from agendaparse.readers.meeting_page.template import FILE_SIZE
from agendaparse.utils.grouping import group_consecutive

MAX_NOTE_WORDS = 20  # of the site's own remarks: "Visitor information is not yet available"


def is_heading(item: Item) -> bool:
    """Whether an item is a heading."""
    return isinstance(item, Block) and item.kind == "heading"


def is_document_link(item: Item) -> bool:
    """Whether an item is a link to a file with its size: "Agenda pack (90Kb)"."""
    return isinstance(item, Block) and bool(item.links) and FILE_SIZE.search(item.text) is not None


def split_tabs(page: Sequence[Item]) -> tuple[list[Item], list[Item]]:
    """Return the page up to the end of its agenda, or nothing if it has none, and its table of interests."""
    titles = {item.text for item in page if is_heading(item)}
    content = [item for item in page if not (is_document_link(item) or _is_tab(item, titles))]
    declarations: list[Item] = []
    others: list[list[Item]] = []
    for section in group_consecutive(content, lambda _, item: not is_heading(item)):
        if not _is_about_interests(section[0]):
            others.append(section)
        elif any(map(_has_entries, section)):
            declarations += section
    while others and not _holds_business(others[-1]):
        others.pop()
    return [item for section in others for item in section], declarations


def _is_tab(item: Item, titles: set[str]) -> bool:
    return isinstance(item, Block) and item.bullet and item.text in titles


def _is_about_interests(item: Item) -> bool:
    is_title = isinstance(item, Block) and item.kind == "heading" and item.label is None
    return is_title and DECLARATIONS_TITLE.search(item.text) is not None


def _has_entries(item: Item) -> bool:
    """Whether an item is a table with more than its header and a message that it is empty."""
    return isinstance(item, Table) and any(len(row) > 1 for row in item.rows[1:])


def _holds_business(section: Sequence[Item]) -> bool:
    """Whether a heading and what is under it may be an agenda, or any other text that the clerk wrote."""
    blocks = [item for item in section if isinstance(item, Block) and item.tag != "Artifact"]
    if any(map(_has_entries, section)) or (len(blocks) > 1 and is_agenda_heading(blocks[0].text)):
        return True
    return any(block.numeral or block.word_count > MAX_NOTE_WORDS for block in blocks)
