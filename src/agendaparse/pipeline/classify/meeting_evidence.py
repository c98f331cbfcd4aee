"""Tell the papers of a meeting from newsletters, posters and forms, which also have a council, a date and a hall."""

from collections.abc import Iterator
from itertools import islice, takewhile

from agendaparse.document import Block
from agendaparse.document.texts import OPENING_BLOCKS, blocks_in
from agendaparse.extractors.agenda.listing import ListedItem
from agendaparse.extractors.meeting.announcement import Announcement
from agendaparse.extractors.meeting.council import name_of
from agendaparse.extractors.meeting.label import FrontSheet
from agendaparse.grammar.attendance.membership import read_list_label
from agendaparse.grammar.dates import find_times
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_standing_title, may_head_agenda
from agendaparse.grammar.meetings.announcements import announces_meeting, is_publication_title, mentions_meeting
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.meetings.names import has_only_meeting_words, is_full_council
from agendaparse.grammar.meetings.paper_words import has_cue
from agendaparse.grammar.reports.contact_labels import is_contact_line
from agendaparse.grammar.text import POSTCODE, folded_words
from agendaparse.split import Paper
from agendaparse.split.pages.first_pages import SALUTATION
from agendaparse.split.pages.minutes_pages import is_minutes_title, states_adoption

PARAGRAPH_WORDS = 12
TOP_PARAGRAPHS = 4  # within which a notice has said that it calls a meeting
OPENING_ITEMS = 5  # in a longer list of any kind, some point is worded like business
MAX_LABEL_CHARS = 20
MAX_OTHER_WORDS = 4  # in a bare heading, besides the body, the date, the venue and the contacts


def has_agenda_heading(paper: Paper) -> bool:
    """Whether "Agenda" is among the first blocks of a paper."""
    return any(is_agenda_heading(block.full_text) for block in _opening(paper))


def is_titled_as_publication(paper: Paper, *, within: int) -> bool:
    """Whether one of the first blocks is a title such as "Newsletter", above any meeting, time or item of business."""
    for block in islice(_opening(paper), within):
        if block.label or announces_meeting(block.text) or is_minutes_title(block.text):
            return False
        if is_publication_title(block.text):
            return True
        if is_standing_title(block.text) or _is_line_with_time(block.text):
            return False
    return False


def calls_meeting(paper: Paper, sheet: FrontSheet) -> bool:
    """Whether a paper that was read as a front sheet calls a meeting, calls one off, or is only the heading of one."""
    found = sheet.announcement
    if found is not None and found.pack_title is not None:
        return True
    heading = _above_items(paper, sheet)
    if is_titled_as_publication(paper, within=len(heading)):
        return False
    texts = [furniture.text for furniture in paper.pages[0].furniture]
    texts += [block.text for block in heading if not states_adoption(block.text)]
    if any(map(announces_meeting, _at_top(texts))) or any(map(may_head_agenda, texts)):
        return True
    if sheet.members or _lists_business(sheet) or any(map(_is_published_item, sheet.agenda.listed)):
        return True
    if found is None:
        return False
    if sheet.agenda.listed:
        if any(map(SALUTATION.match, texts)):  # a letter's points: a summons would have announced its meeting
            return False
        if _names_committee(found):
            return True
    return _is_of_meeting(found) or _is_bare_heading(heading, found) or _opens_without_title(heading, found)


def has_only_members(paper: Paper, sheet: FrontSheet) -> bool:
    """Whether a paper says little more than which body meets, when and where, and who its members are.

    It may also have a short list under "Agenda".
    """
    found = sheet.announcement
    if found is None or found.committee is None or not sheet.members:
        return False
    if any(is_minutes_title(block.text) for block in takewhile(lambda block: not block.label, _opening(paper))):
        return False
    if sheet.agenda.listed:
        return sheet.agenda.heading is not None
    listed = {id(source) for member in sheet.members for source in member.line.sources}
    items = (item for item in paper.items if listed.isdisjoint(map(id, blocks_in([item]))))
    texts = [item.text for item in items if read_list_label(item.text) is None]
    rest = [text for text in texts if not has_cue(text, "arrangements")]
    names = {word for member in sheet.members for word in folded_words(member.person.raw)}
    return len(set(_other_words(rest, found)) - names) <= MAX_OTHER_WORDS


def _opening(paper: Paper) -> Iterator[Block]:
    return islice(blocks_in(paper.items), OPENING_BLOCKS)


def _above_items(paper: Paper, sheet: FrontSheet) -> list[Block]:
    listed = {id(source) for item in sheet.agenda.listed for block in item.blocks for source in block.sources}
    return list(takewhile(lambda block: id(block) not in listed, blocks_in(paper.items)))


def _at_top(texts: list[str]) -> Iterator[str]:
    """The texts up to the first few paragraphs. Further down, a meeting is only one of several subjects."""
    paragraphs = 0
    for text in texts:
        yield text
        paragraphs += _is_paragraph(text)
        if paragraphs == TOP_PARAGRAPHS:
            break


def _is_paragraph(text: str) -> bool:
    return text.count(" ") >= PARAGRAPH_WORDS and text.endswith((".", "!", "?"))


def _is_line_with_time(text: str) -> bool:
    return not _is_paragraph(text) and bool(find_times(text))


def _names_committee(found: Announcement) -> bool:
    body = name_of(found.committee) or ""
    return is_committee(body) and not is_full_council(body)


def _lists_business(sheet: FrontSheet) -> bool:
    """Whether one of the first items is worded as on an agenda: "Apologies", "To approve the accounts"."""
    titles = (item.title or "" for item in sheet.agenda.listed[:OPENING_ITEMS])
    return any(is_standing_title(title) or has_cue(title, "agenda verbs") for title in titles)


def _is_published_item(item: ListedItem) -> bool:
    """Whether an item has pages in a pack or a row on a meeting's web page, as no point of a letter has."""
    return item.pages is not None or any(entry.heads_meeting_row for entry in item.entries)


def _is_of_meeting(found: Announcement) -> bool:
    """Whether a committee is named with a time, or the statement with the date is about a meeting."""
    if found.time and _names_committee(found):
        return True
    return found.date is not None and mentions_meeting(found.date.text) and not states_adoption(found.date.text)


def _is_bare_heading(heading: list[Block], found: Announcement) -> bool:
    """Whether some blocks say little more than who meets, when and where."""
    blocks = (block for block in heading if _is_dated_sentence(block, found) or not _is_practical_detail(block.text))
    texts = [block.text for block in blocks]
    return not any(map(_is_paragraph, texts)) and len(_other_words(texts, found)) <= MAX_OTHER_WORDS


def _opens_without_title(heading: list[Block], found: Announcement) -> bool:
    """Whether only the council, a date, a time and a venue are above the prose. A poster also names its event."""
    texts = list(takewhile(lambda text: not _is_paragraph(text), (block.text for block in heading)))
    if not is_full_council(name_of(found.committee) or "") or not any(map(find_times, texts)):
        return False
    return not _other_words([text for text in texts if not _is_practical_detail(text)], found)


def _other_words(texts: list[str], found: Announcement) -> list[str]:
    """The words that do not say who meets, when or where."""
    values = (name_of(found.council), name_of(found.committee), found.venue[0] if found.venue else None)
    known = {word for value in values for word in folded_words(value or "")}
    words = {word for text in texts for word in folded_words(text)}
    return [word for word in words - known if not has_only_meeting_words(word)]


def _is_dated_sentence(block: Block, found: Announcement) -> bool:
    return found.date is not None and found.date.date.raw in block.text and block.text.endswith(".")


def _is_practical_detail(text: str) -> bool:
    """Whether a text is a labelled value, an address, a contact or guidance for the public."""
    if ": " in text[:MAX_LABEL_CHARS] or POSTCODE.search(text):
        return True
    return is_contact_line(text) or has_cue(text, "arrangements")
