"""Find the title of an agenda or of minutes: the line at the top that names the paper, the meeting or its body."""

from collections.abc import Sequence
from itertools import chain, islice, pairwise

from agendaparse.document import Block, PageLayout
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.line_breaks import Ending, ends_mid_phrase
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.grammar.meetings.bodies import find_council_name, is_committee, is_council_name
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.numbers.pages import counted_page, split_at_page_count
from agendaparse.grammar.reports.contacts import find_details
from agendaparse.grammar.reports.labels import line_field
from agendaparse.grammar.reports.title_lines import is_department_name, line_kind
from agendaparse.grammar.sentences import sentence_end
from agendaparse.split.pages.first_pages import running_heads

NO_LEVEL = 9  # ranks below every heading level
TOP_BLOCKS = 8  # that usually hold the title
MAX_BLOCKS = 30  # that may hold it, after a long letterhead
MAX_WORDS = 45  # "Minutes of ..." may go on to the date, the time and the venue
MAX_LINES = 4  # of one heading

_NAMES_PAPER = regex.compile(
    r"""\W*+ (?:\S++\ ){0,8}?
    (?: minutes? | notes | proceedings | decisions? | agenda | summons | meeting | assembly(?!\ room|\ hall)
      | a\.?g\.?m | cofnodion | cyfarfod | rhaglen )\b""",
    regex.IX,
)
_NOT_A_TITLE = regex.compile(
    r"""
      ^(?:to|that|this|these|there|please|dear|if|for|date|apologies|matters)\b   # To approve the minutes
    | \b(?:is|are|had|will|may\ be|you|next\ meeting|subject\ to)\b         # The public are welcome at the meeting
    | \b(?:agenda\ item|meeting\ (?:id|room|date|time)|minutes?\ (?:taker|taken|secretary))\b
    """,
    regex.IX,
)
_LACKS_NOUN = regex.compile(  # "Minutes of the Parks and Leisure", "Agenda for an Extraordinary"
    rf"\b(?:of|for)\ (?:the|an?)(?:\ (?!meeting|{MEETING_NOUN})[\p{{L}}&,]+){{1,6}}$", regex.IX
)
_AFTER_TITLE = regex.compile(r"\s(?:(?:Present|PRESENT|Apologies) ?:|PRESENT\b)")


def meeting_title(page: PageLayout, *, is_minutes: bool, ranked: bool) -> str | None:
    """The best line above the business, or else a running head. `ranked` says whether heading levels are reliable."""
    blocks = _above_business(page, is_minutes=is_minutes)
    top = range(min(len(blocks), TOP_BLOCKS))
    council = None
    for index in sorted(top, key=lambda index: _prominence(blocks[index], ranked=ranked)):
        title = _title_at(blocks, index)
        if _names_meeting(title):
            return title
        if _names_council(title):
            if blocks[index].kind == "heading" and not is_minutes:  # as on the cover of a front sheet
                return title
            council = council or title
    return council or _title_elsewhere(page, blocks)


def _prominence(block: Block, *, ranked: bool) -> tuple[bool, bool, int]:
    """A key that sorts headings before plain lines, and higher levels first. A running head is last."""
    is_running_head = counted_page(block.text) is not None
    return is_running_head, block.kind != "heading", (block.level or NO_LEVEL) if ranked else 0


def _title_at(blocks: Sequence[Block], index: int) -> str:
    if index and _are_council_name(blocks[index - 1], blocks[index]):
        index -= 1
    before, after = map(_first_sentence, split_at_page_count(whole_heading(blocks[index:])))
    return after if after and _names_meeting(after) else before or after


def _title_elsewhere(page: PageLayout, blocks: Sequence[Block]) -> str | None:
    """A title below a long letterhead or in a running head, or a name such as "Parks and Leisure" above the date."""
    later = (_title_at(blocks, index) for index in range(TOP_BLOCKS, len(blocks)))
    for text in chain(later, running_heads([page])):
        if _names_meeting(text) or _names_council(text):
            return text
    for block, below in pairwise(blocks[:TOP_BLOCKS]):
        if is_department_name(block.text) and line_kind(below.full_text) == "date":
            return block.text
    return None


def whole_heading(blocks: Sequence[Block]) -> str:
    """The text of the first block, with the lines that complete it: "MINUTES OF THE" and "ANNUAL MEETING"."""
    text = blocks[0].text
    for above, below in pairwise(blocks[:MAX_LINES]):
        if not _continues(above, below):
            break
        text = f"{text} {below.full_text}"
    return text


def _continues(above: Block, below: Block) -> bool:
    if below.word_count > MAX_WORDS or _is_item(below) or (":" in below.text and line_field(below.text)):
        return False
    if ends_mid_phrase(above.text, Ending.MEETING) or below.text.lower().startswith("of "):
        return True
    if above.emphasis != below.emphasis:
        return False
    if _are_council_name(above, below) or above.text.count("(") > above.text.count(")"):
        return True
    is_rest_of_name = is_committee(below.text) or below.text.lower().startswith(("meeting", "committee"))
    return is_rest_of_name and _LACKS_NOUN.search(above.text) is not None


def _are_council_name(above: Block, below: Block) -> bool:
    """Whether two lines are "AMBRY" and "TOWN COUNCIL"."""
    if above.emphasis != below.emphasis or not below.text.lower().endswith(" council") or is_council_name(below.text):
        return False
    return is_council_name(f"{above.text} {below.text}")


def _above_business(page: PageLayout, *, is_minutes: bool) -> list[Block]:
    """The blocks above the first item and, in minutes, above those present."""
    blocks: list[Block] = []
    for block in islice(blocks_in(page.items), MAX_BLOCKS):
        if (blocks and block.numeral == "1" and _is_item(block)) or (is_minutes and starts_present_list(block.text)):
            break
        if is_minutes and block.text.lower() == "agenda":  # notes that were typed into the agenda
            continue
        if block.text and not (blocks and _is_item(block)):
            blocks.append(block)
    return blocks


def _is_item(block: Block) -> bool:
    """Whether a block has a number that is not the day of a date."""
    return block.label is not None and not any(date.start == 0 for date in find_dates(block.full_text))


def _first_sentence(text: str) -> str:
    """A title without the text that ran into it."""
    text = _AFTER_TITLE.split(text, maxsplit=1)[0]
    if ". " in text:
        text = text[: sentence_end(text.replace(" ST. ", " St. "), 0)]  # "HELD AT ST. ANNE'S HALL"
    return text.rstrip(" ,:-–(|")


def _names_meeting(text: str) -> bool:
    """Whether a line is one such as "AGENDA", "Audit Committee" or "Minutes of the meeting held on 4 May"."""
    is_named = _NAMES_PAPER.match(text) or is_agenda_heading(text) or line_kind(text) == "meeting"
    return bool(is_named) and not _is_notice(text)


def _names_council(text: str) -> bool:
    council = find_council_name(text)
    is_named = line_kind(text) == "council" or (council is not None and text.startswith(council))
    return is_named and not _is_notice(text)


def _is_notice(text: str) -> bool:
    """Whether a line only mentions the meeting or the council: it is a sentence, a label or a contact."""
    if text.count(" ") >= MAX_WORDS or text[:1].islower() or text.lower() == "meeting" or find_details(text):
        return True
    opening = text if text.startswith("The ") else text.partition(" held ")[0]  # a note may follow the venue
    return _NOT_A_TITLE.search(opening) is not None
