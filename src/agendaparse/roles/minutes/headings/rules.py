"""The rules that propose the item headings of minutes.

The headings of one paper share a style that the body text lacks, their numbers count up, and there is text under them.
Each block gets a weight for such evidence, and `series` finds the best chain of blocks. The result then competes with
the outlines proposed from styles (`readings`).
"""

from __future__ import annotations

from collections.abc import Sequence, Set
from dataclasses import replace
from operator import itemgetter

from agendaparse.document import Block, Role, RoleName
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import CONSULTEE, REGULATORY_BODY
from agendaparse.grammar.debates.decisions import opening_cue
from agendaparse.grammar.meetings.minutes_words import STANDING_ITEMS
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.roles.minutes.headings.subheadings import labels_decision, states_decision
from agendaparse.roles.minutes.headings.titles import SENTENCE_WORD, SHORT_TITLE_CHARS, emphasis_of, title_end
from agendaparse.roles.outlines import EDGE_TOLERANCE, BlockStyle, HeadingCandidate
from agendaparse.roles.outlines.series import (
    MIN_CERTAIN_LENGTH,
    find_series,
    letter_and_roman_readings,
    with_gaps_filled,
    with_misprinted,
    without_subdivisions,
)

MIN_TITLE_CHARS, MAX_TITLE_CHARS = 3, 200
MAX_STANDALONE_CHARS = 160  # characters of a title that is a paragraph of its own
USUAL_TITLE_CHARS = 80  # at the start of a title, in which the words of a usual title count
TITLE_BLOCKS = 4  # at the start of minutes, which name the council and the committee
CENTRED_INDENT = 300.0  # points; centred headings are aligned, although their left edges differ
NUMERIC_KINDS = ("number", "decimal", "reference")
LETTER_KINDS = ("letter", "roman")
MAX_FIRST_NUMBER = 2.0  # a series that starts higher may have unnumbered items before it

# The evidence that a block is a heading.
EMPHASISED, NOT_EMPHASISED = 1.5, -1.0
EMPHASISED_UNNUMBERED, SHORT_UNNUMBERED = 0.5, 0.2
USUAL_TITLE = 1.0
NUMBER_IN_MARGIN = 0.5
LISTED = -1.0
BRACKETED = -1.0
HAS_AGENDA_REFERENCE = 3.0
IS_DECISION = -1.0
NOTHING_UNDER, DECISION_UNDER = -1.5, 1.0
_PART = regex.compile(r"part\s+(?:\d|[A-C]|I{1,3}|one|two)\b", regex.IGNORECASE)  # "PART II - MINUTES"
_CLAUSE = regex.compile(r"\p{Ll}{2}")  # "1) the report be noted", but not "2. a) Minutes"
_REPORT_NUMBER = regex.compile(r"\((?:(?i:report)[^()/]{0,12})?\p{Lu}{1,5}(?:/\d{1,3}){1,3}\)$")  # "(CAB/24/45)"
_ENDS_IN_AMOUNT = regex.compile(r"£\s?\d[\d,.]*\s*$")


def mark_headings(blocks: Sequence[Block], first: int, known: Set[int], excluded: Set[int]) -> None:
    """Find the item headings and give them their role.

    In unnumbered minutes, a number at the start of a title becomes part of it ("3 Mills Way").

    Args:
        blocks: The blocks in reading order; those that have a role already are not headings.
        first: The first position at which an unnumbered heading may be, after the title and the attendance label.
        known: The positions of blocks that an agenda reference shows to be headings.
        excluded: The positions of blocks that are not headings.
    """
    free = [index for index, block in enumerate(blocks) if block.role is None and block.text and index not in excluded]
    numbered = [one for index in free if (one := _weigh_numbered(blocks, index, known))]
    unnumbered = [one for index in free if index >= first and (one := _weigh_unnumbered(blocks, index, known))]
    chain = _best_chain(numbered, unnumbered)
    numeric = [one for one in without_subdivisions(numbered) if "#" in one.shape]
    if chain and not chain[0].shape:
        chain = _with_leading_numbers(chain, numeric, blocks)
    elif chain:
        chain = with_misprinted(with_gaps_filled(chain, numeric), numeric)
        others = unnumbered if any(block.has_role(RoleName.ATTENDANCE_LABEL) for block in blocks) else []
        chain = [*_series_above(chain[0], others, blocks), *chain, *_misprinted_after(chain[-1], numeric)]
    for before, title in zip([None, *chain], chain, strict=False):
        block = blocks[title.index]
        block.set_role(Role(RoleName.ITEM, _explanation(title, before), RoleName.PARAGRAPH))
        if title.number is None and block.number is not None and title.index not in known:
            block.text, block.label, block.number = block.full_text, None, None


def _best_chain(numbered: Sequence[HeadingCandidate], unnumbered: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """The best series among numbered, unnumbered or lettered candidates, with emphasis or without."""
    top_level = without_subdivisions(numbered)
    numeric = [one for one in top_level if "#" in one.shape]
    readings = [
        [one for one in candidates if bool(one.emphasis) == emphasised]
        for candidates in (numeric, unnumbered)
        for emphasised in (True, False)
    ]
    if not any(one.emphasis for one in numeric):  # otherwise lettered business belongs to a numbered item
        readings += letter_and_roman_readings([one for one in top_level if "#" not in one.shape])
    return max(map(find_series, readings), key=itemgetter(1))[0]


def _explanation(title: HeadingCandidate, before: HeadingCandidate | None) -> str:
    """Explain why a block is a heading, for `inspect`."""
    reasons = [f"emphasised ({', '.join(sorted(title.emphasis))})"] if title.emphasis else []
    if title.shape:
        follows = f" after {before.value}" if before is not None and before.shape else ""
        reasons.append(f"numbered {title.value}{follows}")
    return "; ".join(reasons) or "a short line over running text"


def _weigh_numbered(blocks: Sequence[Block], index: int, known: Set[int]) -> HeadingCandidate | None:
    """Weigh a numbered block as a heading; None if it cannot be one."""
    block, label = blocks[index], blocks[index].number
    if label is None:
        return None
    emphasis = emphasis_of(block)
    if not (label.kind in NUMERIC_KINDS or (emphasis and label.kind in LETTER_KINDS)):
        return None
    if label.style == "(" and not (emphasis and block.text[:1].isupper()):
        return None  # "(49) APOLOGIES" may head an item, but not "(1) to pay the bill"
    title = block.text[: title_end(block)].strip() or block.text
    if (emphasis and states_decision(title)) or (label.style == "(" and opening_cue(title)):
        return None
    weight = _numbered_weight(block, label, title, blocks[index + 1 : index + 2], is_emphasised=bool(emphasis))
    weight += HAS_AGENDA_REFERENCE if index in known else 0.0
    set_off = block.position.hanging or len(block.lead) > 2
    return HeadingCandidate(index, label, title, _style(block, emphasis), block.indent, weight=weight, set_off=set_off)


def _numbered_weight(block: Block, label: Label, title: str, below: Sequence[Block], *, is_emphasised: bool) -> float:
    """Sum the evidence that a numbered block is a heading; `below` holds the next block, if there is one."""
    runs_in = len(title) < len(block.text) - 1
    is_sentence = len(title) > MAX_STANDALONE_CHARS or (not runs_in and _ends_as_sentence(block.text, title))
    weight = EMPHASISED if is_emphasised and not is_sentence else NOT_EMPHASISED
    weight += USUAL_TITLE if not _CLAUSE.match(title) and STANDING_ITEMS.search(title[:USUAL_TITLE_CHARS]) else 0.0
    weight += NUMBER_IN_MARGIN if block.position.hanging else 0.0
    weight += BRACKETED if label.style == "(" else 0.0
    if below and not (runs_in or is_sentence or block.position.hanging):
        weight += _weight_from_below(label, below[0], is_emphasised=is_emphasised)
    return weight + (IS_DECISION if opening_cue(title) or labels_decision(title) else 0.0)


def _ends_as_sentence(text: str, title: str) -> bool:
    return text[-1] == ";" or (
        text[-1] == "." and (len(title) > SHORT_TITLE_CHARS or SENTENCE_WORD.search(title) is not None)
    )


def _weight_from_below(label: Label, below: Block, *, is_emphasised: bool) -> float:
    """A decision under a line suggests a heading. Another number suggests a list, unless it starts the sub-items."""
    if below.number is None:
        return DECISION_UNDER if opening_cue(below.text) else 0.0
    is_subdivision = below.number.value.startswith(f"{label.value}.") or (
        below.emphasised and below.number.value == "1"
    )
    return NOTHING_UNDER if not is_subdivision and (is_emphasised or below.number.kind == label.kind) else 0.0


def _weigh_unnumbered(blocks: Sequence[Block], index: int, known: Set[int]) -> HeadingCandidate | None:
    """Weigh a block as an unnumbered heading; None if it cannot be one."""
    block = blocks[index]
    if block.number is not None and index not in known:
        return None
    emphasis, length = emphasis_of(block), len(block.text.rstrip(" :"))
    if not emphasis and (length > SHORT_TITLE_CHARS or block.bullet):
        return None
    title = block.text[: title_end(block)].strip()
    fills_block = len(title) >= length
    is_short = fills_block and len(title) <= SHORT_TITLE_CHARS and not SENTENCE_WORD.search(title)
    if not (is_short or (emphasis and not block.bullet)) or not _can_be_unnumbered_title(title, block.text):
        return None
    if index not in known and _heads_something_else(title, blocks):
        return None
    weight = _unnumbered_weight(emphasis, blocks[index + 1 : index + 2], fills_block=fills_block)
    weight += (USUAL_TITLE if STANDING_ITEMS.search(title) else 0.0) + (HAS_AGENDA_REFERENCE if index in known else 0.0)
    indent = CENTRED_INDENT if block.centred else block.indent
    return HeadingCandidate(index, None, title, _style(block, emphasis), indent, weight=weight)


def _style(block: Block, emphasis: frozenset[str]) -> BlockStyle:
    bold, underlined, capitals, marked = (kind in emphasis for kind in ("bold", "underlined", "capitals", "marked"))
    return BlockStyle(block.size, bold=bold, underlined=underlined, capitals=capitals, marked=marked)


def _can_be_unnumbered_title(title: str, text: str) -> bool:
    """Whether the title at the start of a text is neither a sentence, nor a line of accounts, nor a decision."""
    if not MIN_TITLE_CHARS <= len(title) <= MAX_TITLE_CHARS:
        return False
    if title[-1] in ".;" or not (title[0].isupper() or title[0].isdecimal()):
        return False
    is_payment = _ENDS_IN_AMOUNT.search(text) is not None and not SENTENCE_WORD.search(text)
    return not is_payment and opening_cue(title, emphasised=True) is None


def _heads_something_else(title: str, blocks: Sequence[Block]) -> bool:
    """Whether a title heads a part of the meeting, a field of a decision, or an application that a parish lists."""
    is_listed_case = find_reference(_REPORT_NUMBER.sub("", title)) is not None and not _decides_applications(blocks)
    return is_listed_case or _PART.match(title) is not None or labels_decision(title)


def _unnumbered_weight(emphasis: frozenset[str], below: Sequence[Block], *, fills_block: bool) -> float:
    """Weigh the style of an unnumbered title against that of the next block, if there is one."""
    if not emphasis:
        is_over_text = any(len(block.text) > SHORT_TITLE_CHARS or block.text.endswith(".") for block in below)
        return SHORT_UNNUMBERED if is_over_text else -SHORT_UNNUMBERED
    is_listed = fills_block and any(emphasis == emphasis_of(block) for block in below)  # such as letters received
    return EMPHASISED_UNNUMBERED + (LISTED if is_listed else 0.0)


def _decides_applications(blocks: Sequence[Block]) -> bool:
    """Whether these are the minutes of a planning authority's committee, in which each application is an item."""
    opening = " ".join(block.text for block in blocks[:TITLE_BLOCKS])
    return REGULATORY_BODY.search(opening) is not None and CONSULTEE.search(opening) is None


def _series_above(
    first: HeadingCandidate, unnumbered: Sequence[HeadingCandidate], blocks: Sequence[Block]
) -> list[HeadingCandidate]:
    """The unnumbered headings above numbers that start late: the first ones are lost, or only later items have any."""
    if first.ordinal <= MAX_FIRST_NUMBER:
        return []
    above, _ = find_series([one for one in unnumbered if one.index < first.index and one.emphasis])
    under = blocks[above[0].index : first.index] if len(above) >= MIN_CERTAIN_LENGTH else ()
    return above if any(SENTENCE_WORD.search(block.text) for block in under) else []  # wards above names have no text


def _misprinted_after(last: HeadingCandidate, numbered: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """The headings after the last of a series whose numbers do not continue it."""
    return [
        one
        for one in numbered
        if one.index > last.index and one.emphasis & last.emphasis and one.weight > EMPHASISED
        if one.shape in ("#", last.shape)  # "SR/080/15" is the reference of a site
    ]


def _with_leading_numbers(
    chain: list[HeadingCandidate], numbered: Sequence[HeadingCandidate], blocks: Sequence[Block]
) -> list[HeadingCandidate]:
    """Add blocks that start with a number but are styled like the unnumbered headings: "3 Mills Way" is not item 3."""
    styles = {(one.emphasis, round(one.left / EDGE_TOLERANCE)) for one in chain}
    found = {one.index: one for one in chain}
    for one in numbered:
        if (one.emphasis, round(one.left / EDGE_TOLERANCE)) in styles and one.weight > 0 and one.index > chain[0].index:
            block = blocks[one.index]
            is_part_of_title = block.number is not None and not block.number.style and not block.position.hanging
            found.setdefault(one.index, replace(one, number=None) if is_part_of_title else one)
    return [found[index] for index in sorted(found)]
