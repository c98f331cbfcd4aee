"""Choose the date of a body's own next meeting, among the other dates at the end of its minutes."""

import datetime as dt
from collections.abc import Iterator, Sequence
from enum import IntEnum, auto

from agendaparse.document import Block
from agendaparse.extractors.meeting.council import name_of
from agendaparse.extractors.minutes.outline import Outline, OutlineItem
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.closing_words import NEXT_LABEL, next_meeting_date
from agendaparse.grammar.meetings.minutes_words import NEXT_MEETING
from agendaparse.grammar.meetings.next_meeting import LEAD_CHARS, Mention, find_mentions
from agendaparse.grammar.sentences import is_finished, last_sentence

BLOCKS_BELOW_LABEL = 2  # which may hold the date

_DATE_FOLLOWS = regex.compile(
    r"""
    (?: \s of \s (?:\S+\s){1,6}? )? \W*                          # "of the Council"
    (?: (?:which|is|will|to|be|held|scheduled|for|on|the) \s )*  # "which will be held on"
    (?: (?:in|at) \s (?:\S+\s){1,4}? on \s )?                    # "in the hall on"
    (?: \w+day ,? \s )? (?: \w+ \s )? \d                         # "Tuesday 4 June", "June 4"
    """,
    regex.IX,
)
_WILL_MEET = regex.compile(r"(?i)(?:it|the meeting) will be held\b|the (?:council|committee) will (?:next )?meet\b")
_DIARY_ENTRY = regex.compile(r"[-–:] \p{Lu}")  # "20 May: Fair"
_ENDS_LABEL = regex.compile(r"(?: was (?:agreed|confirmed))?\.?")  # the date is before these words or below them


class _Source(IntEnum):
    """Where a date is printed, from the most reliable to the least."""

    OWN_STATEMENT = auto()  # "The next meeting is on 4 June", under the heading "Date of next meeting"
    OWN_ITEM = auto()  # any other words under that heading, which may be about another event
    LABEL = auto()  # "Next meeting: 4 June"
    SENTENCE = auto()  # "The Chair said that the next meeting would be on 4 June."
    UNKNOWN_NAME = auto()  # "The next F&GP meeting is on 4 June", under the heading "Date of next meeting"
    ASIDE = auto()  # "This was deferred to the next meeting on 4 June."
    DIARY = auto()  # under the heading "Forthcoming meetings"


def find_next_meeting(outline: Outline, blocks: Sequence[Block], ending: Sequence[Block]) -> dt.date | None:
    """The date of the next meeting of the body that met, or None.

    Args:
        outline: The minutes.
        blocks: The blocks of the last items and below them, in which a label counts.
        ending: The last of those, in which any sentence counts.
    """
    candidates = [candidate for item in outline.items for candidate in _in_item(item, outline)]
    for index, block in enumerate(blocks):
        if NEXT_LABEL.match(block.text) or block in ending:
            candidates += _in_block(block, blocks[index + 1 : index + 1 + BLOCKS_BELOW_LABEL], outline)
    candidates.sort(key=lambda candidate: candidate[0])
    dates = (next_meeting_date(text, outline.meeting.date) for _, text in candidates)
    return next(filter(None, dates), None)


def _in_item(item: OutlineItem, outline: Outline) -> Iterator[tuple[_Source, str]]:
    """The texts of an item whose title is about the next meeting or future ones."""
    title = item.title or ""
    if not NEXT_MEETING.search(title):
        return
    mentions = list(find_mentions(title))
    own = [mention for mention in mentions if _is_own(mention, outline)]
    has_date_in_title = "date" in title.lower()
    if mentions and not own and not (has_date_in_title and _may_be_own(title, outline)):
        return
    is_about_date = has_date_in_title or not own or not all(mention.is_passing for mention in own)
    blocks = [*item.sources, *item.body, *(outline.closing if item is outline.items[-1] else ())]
    for block in blocks:
        if is_about_date:
            yield _rank_under_heading(block, item) if own else _Source.DIARY, _without_other_bodies(block.text, outline)
            if mentions and _may_be_own(block.text, outline):
                yield _Source.UNKNOWN_NAME, block.text
        elif _DATE_FOLLOWS.match(block.text) or _WILL_MEET.match(block.text):
            yield _Source.DIARY, block.text  # the rest of "Items for the next meeting" may list other events
        for source, text in _in_block(block, (), outline):
            is_statement = source is _Source.LABEL or (source is _Source.SENTENCE and own and is_about_date)
            yield _Source.OWN_STATEMENT if is_statement else source, text


def _rank_under_heading(block: Block, item: OutlineItem) -> _Source:
    """Rank a block of "Date of next meeting". A date straight below the heading completes it."""
    is_opening_date = block in item.body[:1] and _DATE_FOLLOWS.match(block.text) and not _DIARY_ENTRY.search(block.text)
    return _Source.OWN_STATEMENT if is_opening_date or _WILL_MEET.match(block.text) else _Source.OWN_ITEM


def _in_block(block: Block, below: Sequence[Block], outline: Outline) -> Iterator[tuple[_Source, str]]:
    """The text after each mention of the body's next meeting. After a label it continues in the blocks below."""
    text = block.text
    mentions = list(find_mentions(text))
    if not mentions and NEXT_MEETING.match(text):  # "Future meetings:"
        yield from ((_Source.DIARY, _without_other_bodies(line.text, outline)) for line in (block, *below))
    for mention in mentions:
        if not _is_own(mention, outline):
            continue
        if mention.is_passing:
            if _DATE_FOLLOWS.match(mention.rest):
                yield _Source.ASIDE, mention.rest
            continue
        source = _Source.LABEL if NEXT_LABEL.match(text) else _Source.SENTENCE
        yield source, mention.rest
        ends_label = _ENDS_LABEL.fullmatch(mention.rest)
        if ends_label and _DATE_FOLLOWS.match(lead := last_sentence(text[: mention.start][-LEAD_CHARS:])):
            yield _Source.ASIDE, lead  # "4 June was chosen as the date of the next meeting."
        if ends_label or not is_finished(mention.rest):
            following = (text[mention.end :], *(line.text for line in below))
            yield from ((source, _without_other_bodies(line, outline)) for line in following)
        elif below and below[0].text.lower().startswith("date:"):
            yield source, below[0].text


def _is_own(mention: Mention, outline: Outline) -> bool:
    return mention.is_of(name_of(outline.meeting.council), name_of(outline.meeting.committee))


def _may_be_own(text: str, outline: Outline) -> bool:
    council = name_of(outline.meeting.council)
    committee = name_of(outline.meeting.committee)
    return all(mention.may_be_of(council, committee) for mention in find_mentions(text))


def _without_other_bodies(text: str, outline: Outline) -> str:
    """A text without what it says of another body's next meeting."""
    for mention in reversed(list(find_mentions(text))):
        if not _is_own(mention, outline):
            text = text[: mention.start] + text[mention.end :]
    return text
