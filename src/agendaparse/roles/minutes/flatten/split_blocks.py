"""Join blocks that layout split, such as a number and its text, and remove running heads that layout left in."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence, Set
from dataclasses import replace
from itertools import groupby, takewhile
from operator import attrgetter

from agendaparse.consecutive import join_consecutive
from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.debates.narrative import is_narrative
from agendaparse.grammar.line_breaks import Break, judge_break, starts_with_year
from agendaparse.grammar.meetings.minutes_words import BODY_ALONE
from agendaparse.grammar.names.titles import ANY_CLLR, SHORT_TITLE
from agendaparse.roles.minutes.blocks import is_standalone_cue
from agendaparse.roles.minutes.headings.subheadings import is_label_within_item
from agendaparse.roles.repair import join_numbers

MAX_HEAD_BLOCKS = 5  # blocks at the top of a page that may be its running head
TITLE_BLOCKS = 8  # at the start of minutes, which give the date of the meeting
TITLE_WINDOW = 32  # characters at the end of a block in which ", Councillor" is looked for
MAX_HEAD_CHARS = 90  # characters of a running head
_ENDS_IN_TITLE = regex.compile(rf"(?:(?:,|\band|&)\s(?:Sir|Dame|Lord|Lady|{ANY_CLLR})|\s(?:{SHORT_TITLE}|Miss)\.?)$")
_BEFORE_NUMBER = (" agenda item", " for item", " paragraph", " minute number", " item no.", "Agenda Item")
_NUMERIC_DATE = regex.compile(r"\b\d{1,2}([./-])\d{1,2}\1(?:\d{2}){1,2}\b")


def join_split_blocks(blocks: Sequence[Block]) -> list[Block]:
    """Attach standalone numbers to their text, and join sentences that were split."""
    printed = [block for block in blocks if block.text or block.label or block.struck or block.table is not None]
    numbered = join_numbers(join_consecutive(printed, _completes_reference, _joined), _is_label, by_titles=True)
    found = join_consecutive(numbered, _was_split, _joined)
    last = found[-1] if len(found) > 1 else None
    ends_in_page_number = last is not None and not last.text and last.number and last.number.value.isdecimal()
    return found[:-1] if ends_in_page_number else found


def _is_label(block: Block) -> bool:
    return block.label is not None and not block.text


def _joined(before: Block, block: Block) -> Block:
    return replace(
        before, text=f"{before.text} {block.full_text}".lstrip(), lead="", sources=before.sources + block.sources
    )


def _completes_reference(before: Block, block: Block) -> bool:
    """Whether a number on a line of its own is the end of a sentence: "... attended for agenda item" above "6.1"."""
    is_number = block.table is None and block.full_text.strip(".").replace(".", "").isdecimal()
    return is_number and not block.emphasised and before.table is None and before.text.endswith(_BEFORE_NUMBER)


def _was_split(before: Block, block: Block) -> bool:
    """Whether a sentence was split before a year, or after a person's title: "Mrs J Ash, Mr / Elm, Mr Oak"."""
    if block.table is not None or before.table is not None or before.emphasised or not block.text:
        return False
    if block.label is None and starts_with_year(block.text):  # "held on 3rd July / 2023 in the Mill Hall"
        return before.text[-1:].isalpha()
    counted = before.number is not None and before.number.count is not None
    if counted and block.label is None and block.text[:1].islower():  # hangs beside its number
        return judge_break(before.text, block.text) is not Break.END and not is_standalone_cue(before)
    initial = block.label is None or (block.number is not None and block.number.kind == "letter")
    ends_in_title = _ENDS_IN_TITLE.search(before.text, max(0, len(before.text) - TITLE_WINDOW)) is not None
    return initial and ends_in_title and block.full_text[:1].isupper()


def without_running_heads(blocks: Sequence[Block]) -> list[Block]:
    """Remove running heads that layout cannot distinguish from text, as in minutes of only two pages."""
    found: list[Block] = []
    openings: set[str] = set()
    dates: set[dt.date] = set()
    for _, group in groupby(blocks, key=attrgetter("first_page")):
        page = list(group)
        if found and page[0].first_page is not None:
            del page[: _running_head_length(page, openings, dates)]
        elif not found and page[0].lines:
            dates = {one.date for block in page[:TITLE_BLOCKS] for one in find_dates(block.text)}
        openings.update(block.text for block in page[:MAX_HEAD_BLOCKS])
        found += page
    return found


def _running_head_length(page: Sequence[Block], openings: Set[str], dates: Set[dt.date]) -> int:
    """The number of blocks at the top of a page that are its running head.

    That is a row of short blocks with the date of the meeting, a text that an earlier page had at its top, or only a
    committee and a date ("CABINET - 22.4.32").
    """
    row = [page[0], *takewhile(page[0].is_left_of, page[1:MAX_HEAD_BLOCKS])]
    row = list(takewhile(_may_be_running_head, row)) if len(row) > 1 else []
    if len(row) > 1 and any(one.date in dates for block in row for one in find_dates(block.text)):
        return len(row)

    def recurs(block: Block) -> bool:
        is_known = block.text in openings or (len(block.text) < MAX_HEAD_CHARS and _is_dated_body(block.text))
        return is_known and _may_be_running_head(block)

    return len(list(takewhile(recurs, page[:MAX_HEAD_BLOCKS])))


def _may_be_running_head(block: Block) -> bool:
    """Whether a block is short and is not business that merely recurs, such as "RESOLVED:" or "There were none."."""
    if len(block.text) >= MAX_HEAD_CHARS or block.label is not None or block.table is not None or block.role:
        return False
    return not (is_label_within_item(block.text) or is_narrative(block.text) or block.text.endswith((":", ":-")))


def _is_dated_body(text: str) -> bool:
    """Whether a text is only the name of a committee and a date."""
    numeric = _NUMERIC_DATE.search(text)
    span = numeric.span() if numeric else next(((d.start, d.end) for d in find_dates(text)), None)
    if span is None:
        return False
    return BODY_ALONE.fullmatch(f"{text[: span[0]]} {text[span[1] :]}".strip(" ,.:;|-–—")) is not None
