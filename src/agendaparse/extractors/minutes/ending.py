"""Tell the text of a minute from the signatures and closing words that are printed under it."""

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Block, RoleName
from agendaparse.extractors.minutes.block_roles import SIGNING, is_closing
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import LEAP_YEAR, find_dates
from agendaparse.grammar.decisions.paragraph_kinds import is_action
from agendaparse.grammar.meetings.closing_words import NEXT_LABEL, end_time, start_time
from agendaparse.grammar.meetings.minutes_words import NEXT_MEETING
from agendaparse.grammar.meetings.signing import has_blank, labels_signature, may_be_in_signature, starts_signature
from agendaparse.grammar.sentences import first_sentence, is_finished
from agendaparse.grammar.tables.payments import has_money

MAX_CLOSING_BLOCKS = 14
MAX_SIGNATURE_BLOCKS = 5
MAX_NEXT_MEETING_CHARS = 240
MAX_SIGNATURE_CHARS = 60  # of other lines among the closing words

_DATES = regex.compile(r"\b(?:dates?|dyddiad)\b", regex.IGNORECASE)
_CLOSE_TITLE = regex.compile(r"(?:meeting )?clos(?:e|ed|ing|ure)(?: of)?(?: the)?(?: meeting)?\W*", regex.IGNORECASE)
_FOR_THE_PUBLIC = regex.compile(r"\b(?:public|questions)\b", regex.IGNORECASE)  # "closed at 7.20 for questions"


def mark_signatures(body: Sequence[Block]) -> None:
    """Give the role `SIGNING` to the lines of each signature, and to a sentence above it that closes the meeting.

    Any minute may have one, because some chairs sign every page. The blocks stay in its body, where they end a decision
    before an annex, but they are in none of its paragraphs.
    """
    for index, block in enumerate(body):
        follows_close = index > 0 and _closes_meeting(body[index - 1])  # there, "Chair" alone is a signature
        if not (follows_close or starts_signature(block.text)):
            continue
        lines = list(takewhile(_may_be_in_signature, body[index : index + MAX_SIGNATURE_BLOCKS]))
        lines = [line for line in lines if line.first_page == block.first_page]
        if not any(labels_signature(line.text) for line in lines):
            continue
        if index == 0 and not any(has_blank(line.text) for line in lines):  # "Signed", of the last minutes
            continue
        if follows_close and index > 1 and not _says_more(body[index - 1].text):  # a minute keeps its only sentence
            lines.append(body[index - 1])
        for line in lines:
            line.role = SIGNING


def _may_be_in_signature(block: Block) -> bool:
    return block.table is None and block.label is None and may_be_in_signature(block.text)


def _closes_meeting(block: Block) -> bool:
    if not block.has_role(RoleName.CLOSING) or _FOR_THE_PUBLIC.search(block.text):
        return False
    return end_time(block.text) is not None


def _says_more(closing: str) -> bool:
    return " and " in closing or first_sentence(closing) != closing or NEXT_MEETING.search(closing) is not None


def closing_start(title: str, body: Sequence[Block]) -> int:
    """Return where the closing time, next meeting and signature start in the body of the last minute."""
    start = len(body)
    earliest = max(_end_of_own_dates(title, body), len(body) - MAX_CLOSING_BLOCKS + 1)
    if _CLOSE_TITLE.fullmatch(title) and body and end_time(body[0].text):
        earliest = max(earliest, 1)
    for index in reversed(range(earliest, len(body))):
        block = body[index]
        is_above_closing = start == index + 1 < len(body) and len(block.text) <= MAX_SIGNATURE_CHARS
        closes = _is_closing_line(block) or (is_above_closing and start_time(block.text) is not None)
        if block.table is not None or (block.bullet and not closes):
            break
        if block.role is SIGNING and _is_more_business(body[index + 1 : start], body[start:]):
            break
        if closes or _gives_next_meeting(block.text):
            start = index
        elif len(block.text) > MAX_SIGNATURE_CHARS or block.label or block.has_role(RoleName.DECISION):
            break
    return start


def _is_more_business(lines: Sequence[Block], closing: Sequence[Block]) -> bool:
    """Whether the short lines between a signature and the rest of the closing words belong to the minute.

    They do if they give a payment or an action, or if the signature is only that of a page.
    """
    if any(has_money(line.text) or is_action(line.text) for line in lines):
        return True
    ends_later = any(block.role is SIGNING or end_time(block.text) for block in closing)
    return ends_later and any(is_finished(line.text) for line in lines)


def _end_of_own_dates(title: str, body: Sequence[Block]) -> int:
    """The index after the blocks in which a minute such as "Date of next meeting" gives its dates; otherwise 0."""
    if not (NEXT_LABEL.match(title) or NEXT_MEETING.match(title) or _DATES.search(title)):
        body = body[:1] if NEXT_MEETING.search(title) else ()  # "Items for the next meeting"
    end = 0
    for index, block in enumerate(takewhile(lambda block: block.role is not SIGNING, body)):
        is_first_date = index == 0 and find_dates(block.text, default_year=LEAP_YEAR)  # even "Date: 4 June"
        if is_first_date or _gives_next_meeting(block.text):
            end = index + 1
    return end


def _gives_next_meeting(text: str) -> bool:
    return len(text) < MAX_NEXT_MEETING_CHARS and NEXT_MEETING.search(text) is not None and bool(find_dates(text))


def _is_closing_line(block: Block) -> bool:
    """Whether a block is among the closing words, even if it was taken for the value of a label beside it."""
    return block.has_role(RoleName.CLOSING) or (block.has_role(RoleName.VALUE) and is_closing(block.text))
