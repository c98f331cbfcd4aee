"""Lettered business under one minute, as a full Council records it.

    34. Recommendations of the Cabinet
    a) Harbour Dues                             a sub-item
    Cllr Ash moved and Cllr Elm seconded.
    Resolved: That
    a) the dues be raised; and                  clauses
    b) the owners be told.
    b) Pier Repairs                             a sub-item

One lettered line says little by itself, so the letters of a minute are judged together: all are sub-items, or none.
"""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.minutes.blocks import cues_in
from agendaparse.extractors.minutes.headings.business import Business
from agendaparse.extractors.minutes.headings.subheadings import is_label_within_item, labels_decision
from agendaparse.extractors.minutes.headings.titles import (
    MAX_PURPOSE_CHARS,
    SENTENCE_WORD,
    SHORT_TITLE_CHARS,
    title_case_words,
    title_end,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motions import mentions_move
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.numbers.labels import Label, follows
from agendaparse.grammar.sentences import is_finished

FIRST_LETTERS = ("a", "A", "i", "I")
LETTERED_ITEM = Role(RoleName.ITEM, "a lettered title with its own business", RoleName.PARAGRAPH)

_FIRST_CLAUSE = regex.compile(r"\W*(?:that\W+)?[ai]\)\s", regex.IGNORECASE)  # not "that option (a) be chosen"
_BARE_RESULT = regex.compile(r"(?:\p{L}+ed|None)\.")  # "a) Noted."
_RECEIVED = regex.compile(r"\breceived(?= from\b|$)")  # no verb in "Motion received from Cllr Ash"

Series = dict[int, bool]
"""The position of each lettered title of a minute, and whether a motion or decision is recorded under it."""


def lettered_business(blocks: Sequence[Block], headings: Sequence[int], business: Business) -> set[int]:
    """The positions of the lettered titles that head sub-items.

    A series with a motion or decision under every letter always does. Any other does if that is the paper's habit.
    Parish minutes letter their topics and decide on a few, and would otherwise have sub-items only here and there.

    Args:
        blocks: The blocks in reading order.
        headings: The positions of the headings that their scores chose, in order. These have their levels.
        business: Where the motions and decisions are.
    """
    # The scores may have chosen some letters of a series, which must not divide their minute.
    starts = [index for index in headings if blocks[index].level == 0 or _letter_of(blocks[index]) is None]
    minutes = [range(start, end) for start, end in pairwise([*starts, len(blocks)]) if blocks[start].level == 0]
    all_series = [_series_in(blocks, minute, business) for minute in minutes]
    decided = [is_decided for series in all_series for is_decided in series.values()]
    is_habit = 2 * sum(decided) >= len(decided)
    return {index for series in all_series if is_habit or all(series.values()) for index in series}


def is_whole_title(block: Block) -> bool:
    """Whether a block heads a lettered sub-item and has no text after its title: "a) Minute 74: pier repairs".

    The series has shown it to be a heading, so a short one may have a verb: "b) Trees to be felled".
    """
    if block.role is not LETTERED_ITEM or block.lead or block.text.endswith("."):
        return False
    return _is_title(block) or (len(block.text) <= SHORT_TITLE_CHARS and not title_end(block))


def _series_in(blocks: Sequence[Block], minute: range, business: Business) -> Series:
    """The lettered titles of a minute; none if its letters are those of paragraphs, clauses or a list."""
    letters = _outer_letters(blocks, minute[1:], business)
    if len(letters) == 1 and not _is_lone_sub_item(blocks, minute, letters[0]):
        return {}
    spans = list(pairwise([*letters, minute.stop]))
    titles_with_text = sum(_is_title(blocks[start]) and end > start + 1 for start, end in spans)
    if 2 * titles_with_text <= len(letters) or _is_business_open(blocks, range(minute.start, letters[0]), business):
        return {}
    series = {start: business.is_between(start, end) for start, end in spans}
    # A decision under only the last of several letters is that of the whole minute: "a) Do nothing", "b) Sell".
    has_own_business = any(series[index] for index in letters[:-1] or letters)
    return series if has_own_business else {}


def _is_lone_sub_item(blocks: Sequence[Block], minute: range, letter: int) -> bool:
    """Whether an "a)" without a "b)" heads a formal decision. In a narrative, it would take in later topics."""
    if letter != minute[1]:  # further down, it is a point that somebody made
        return False
    cues = (cue for block in blocks[letter : minute.stop] for cue in cues_in(block))
    return any(cue.capitals or cue.punctuated for cue in cues)  # "RESOLVED" or "Resolved:", but not "it was agreed"


def _is_business_open(blocks: Sequence[Block], above: range, business: Business) -> bool:
    """Whether the blocks above the first letter leave a motion undecided, or lead into the clauses of a decision."""
    records = [blocks[index] for index in above if index in business.records]
    if not records:
        return False
    is_decided = cues_in(records[-1]) or find_results(records[-1].text)
    return not (is_decided and is_finished(blocks[above[-1]].text))


def _outer_letters(blocks: Sequence[Block], body: range, business: Business) -> list[int]:
    """The positions of the first series of letters, without the clauses and lists that start again inside it."""
    letters = {index: letter for index in body if (letter := _letter_of(blocks[index]))}
    positions: list[int] = []
    inner: Label | None = None
    for index, end in pairwise([*letters, body.stop]):
        letter = letters[index]
        outer = letters[positions[-1]] if positions else None
        if outer is None:
            is_outer = letter.value in FIRST_LETTERS
        elif (inner is not None and follows(inner, letter)) or _starts_clauses(blocks[index - 1]):
            is_repeated = letters.get(end) == letter  # the clause "b)", and then the title "b)"
            is_outer = follows(outer, letter) and not is_repeated and _ends_inner_list(blocks, range(index, end))
        elif follows(outer, letter):
            if labels_decision(blocks[index].text):  # "a) Motion" and "b) Amendment" are stages of one debate
                return []
            is_outer = True
        elif not business.is_between(positions[-1], index) and letter.value in FIRST_LETTERS:
            is_outer = False  # a list inside a sub-item that is still open
        else:  # a letter is skipped if its business was withdrawn, and may be repeated by mistake
            is_outer = _is_same_form(outer, letter) and _heads_new_business(blocks, range(index, end), business)
        if is_outer and not _is_part_of_decision(blocks[index]):
            positions.append(index)
            inner = None
        else:
            inner = letter
    return positions


def _is_same_form(first: Label, second: Label) -> bool:
    return (first.kind, first.style, first.value.islower()) == (second.kind, second.style, second.value.islower())


def _heads_new_business(blocks: Sequence[Block], span: range, business: Business) -> bool:
    """Whether some blocks follow a complete sentence, and are a title with a motion or decision."""
    above, title = blocks[span.start - 1 : span.start + 1]
    return is_finished(above.text) and _is_title(title) and business.is_between(span.start, span.stop)


def _starts_clauses(block: Block) -> bool:
    """Whether a decision has its first clause on the line of its cue: "RESOLVED (a) That the fees be raised"."""
    return any(_FIRST_CLAUSE.match(block.text[cue.end :]) for cue in cues_in(block))


def _ends_inner_list(blocks: Sequence[Block], span: range) -> bool:
    """Whether "c)" is the third title, and not the third clause after the "a)" and "b)" of the second.

    Args:
        blocks: The blocks in reading order.
        span: The positions of the lettered block, and of those before the next letter or the end of the minute.
    """
    above, block, *below = blocks[span.start - 1 : span.stop]
    if not _is_title(block):
        return False
    if block.emphasis > above.emphasis:
        return True
    if not below or block.text.endswith("."):
        return False
    # The last clause of a motion is followed by the vote on it.
    return mentions_move(below[0].text) or (is_finished(above.text) and not find_results(below[0].text))


def _letter_of(block: Block) -> Label | None:
    return block.number if block.number is not None and block.number.kind in ("letter", "roman") else None


def _is_part_of_decision(block: Block) -> bool:
    """Whether a lettered block is like "b) the owners be told", "b) That it be let" or "b) Reasons:-"."""
    return block.text[:1].islower() or is_label_within_item(block.text.rstrip("-"))


def _is_title(block: Block) -> bool:
    """Whether a block is only a title. Without emphasis or title case, it must not end like a sentence or a clause."""
    if len(block.text) > MAX_PURPOSE_CHARS or SENTENCE_WORD.search(_RECEIVED.sub("", block.text)):
        return False
    if _BARE_RESULT.fullmatch(block.text):
        return False
    if block.emphasised or title_case_words(block.text.removesuffix(".")):
        return True
    return not block.text.endswith((".", ";", ",", "?", " and"))
