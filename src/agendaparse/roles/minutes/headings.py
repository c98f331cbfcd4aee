"""The rules that propose the item headings of minutes.

The headings of one paper are set alike and unlike the body text, their numbers count up, and there is text under them.
Each block gets a weight for such evidence, and `series` finds the best chain of blocks. The result then competes with
the outlines proposed from styles (`choice`).
"""

from __future__ import annotations

from collections.abc import Sequence, Set
from dataclasses import replace
from itertools import pairwise
from operator import itemgetter

from agendaparse.document import Block, Role
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import CONSULTEE, REGULATORY_BODY
from agendaparse.grammar.debates.decisions import opening_cue
from agendaparse.grammar.meetings.minutes_words import NEXT_MEETING, STANDING_ITEMS
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.roles.minutes.blocks import LABEL
from agendaparse.roles.minutes.subheadings import blocks_within_items, labels_decision, states_decision
from agendaparse.roles.minutes.titles import SENTENCE_WORD, SHORT, emphasis_of, title_end
from agendaparse.roles.series import (
    INDENT_TOLERANCE,
    MIN_CERTAIN_LENGTH,
    Numbered,
    find_series,
    letter_and_roman_readings,
    pattern_and_count,
    with_gaps_filled,
    with_misprinted,
    without_subdivisions,
)

MAX_TITLE_CHARS = 200
MAX_STANDALONE_CHARS = 160  # characters of a title that is a paragraph of its own
USUAL_TITLE_CHARS = 80  # at the start of a title, in which the words of a usual title count
TITLE_BLOCKS = 4  # at the start of minutes, which name the council and the committee
CENTRED_INDENT = 300.0  # points; centred headings are aligned, although their left edges differ
COUNTING = ("number", "decimal", "reference")
LETTERS = ("letter", "roman")
SECOND = 2.0  # a series that starts higher may have unnumbered items before it

# The evidence that a block is a heading.
EMPHASISED, NOT_EMPHASISED = 1.5, -1.0
EMPHASISED_UNNUMBERED, SHORT_UNNUMBERED = 0.5, 0.2
USUAL_TITLE = 1.0
NUMBER_IN_MARGIN = 0.5
LISTED = -1.0
BRACKETED = -1.0
KNOWN = 3.0
DECIDED = -1.0
NOTHING_UNDER, DECISION_UNDER = -1.5, 1.0
_PART = regex.compile(
    r"part\s+(?:\d|[A-C]|I{1,3}|one|two)\b", regex.IGNORECASE
)  # "PART II - MINUTES" is a group heading
_CLAUSE = regex.compile(r"\p{Ll}{2}")  # "1) the report be noted", but not "2. a) Minutes"
_CLOSING_BUSINESS = regex.compile(
    r"other\s+business|urgent|exclusion|correspondence|\bA\.?O\.?C?\.?B\b", regex.IGNORECASE
)
_ENDS_IN_AMOUNT = regex.compile(r"£\s?\d[\d,.]*\s*$")


def mark_headings(lines: Sequence[Block], first: int, known: Set[int]) -> None:
    """Find the item headings and give them their role.

    In unnumbered minutes, a number at the start of a title becomes part of it ("3 Mills Way").

    Args:
        lines: The blocks in reading order; those that have a role already are not headings.
        first: The first position at which an unnumbered heading may be, after the title and the attendance label.
        known: The positions of blocks that an agenda reference shows to be headings.
    """
    free = [i for i, line in enumerate(lines) if line.role is None and line.text]
    within_items = blocks_within_items(lines)
    printed = [t for i in free if i not in within_items and (t := _numbered(lines, i, known)) is not None]
    numbered = without_subdivisions(printed)
    unnumbered = [t for i in free if i >= first and (t := _unnumbered(lines, i, known)) is not None]
    lettered = [title for title in numbered if title.pattern in LETTERS]
    numbered = [title for title in numbered if title.pattern not in LETTERS]
    ways = [
        [t for t in titles if bool(t.emphasis) == emphasised]
        for titles in (numbered, unnumbered)
        for emphasised in (True, False)
    ]
    if not any(title.emphasis for title in numbered):  # else lettered business belongs to a numbered item
        ways += letter_and_roman_readings(lettered)
    chain, _ = max(map(find_series, ways), key=itemgetter(1))
    if chain and not chain[0].pattern:
        chain = _with_leading_numbers(chain, numbered, lines)
    else:
        chain = _with_unnumbered(
            with_misprinted(with_gaps_filled(chain, numbered), numbered), numbered, unnumbered if first else [], lines
        )
        chain = _with_parts(chain, printed, lines)
    for before, title in pairwise([None, *chain]):
        if title is not None:
            lines[title.index].set_role(Role("item heading", _why(title, before), "paragraph"))
            if not title.value and lines[title.index].number is not None:
                line = lines[title.index]
                line.text, line.label, line.number = line.full_text, None, None


def _with_parts(chain: Sequence[Numbered], printed: Sequence[Numbered], lines: Sequence[Block]) -> list[Numbered]:
    """Add "6.1" under "6" as an item of its own if it is emphasised like the items."""
    items = {title.value: title for title in chain}
    parts = (
        part
        for part in printed
        if part.weight >= EMPHASISED and part.value not in items and lines[part.index].emphasised
        if (item := items.get(part.value.partition(".")[0])) is not None
        and item.emphasis - part.emphasis <= {"capitals"}
    )
    return sorted([*chain, *parts], key=lambda title: title.index)


def _why(title: Numbered, before: Numbered | None) -> str:
    """Explain why a block is a heading, for `inspect`."""
    reasons = [f"set apart ({', '.join(sorted(title.emphasis))})"] if title.emphasis else []
    if title.pattern:
        follows = f" after {before.value}" if before is not None and before.pattern else ""
        reasons.append(f"numbered {title.value}{follows}")
    return "; ".join(reasons) or "a short line over running text"


def _numbered(lines: Sequence[Block], at: int, known: Set[int]) -> Numbered | None:
    """Weigh a numbered block as a heading; None if it cannot be one."""
    line, label = lines[at], lines[at].number
    if label is None:
        return None
    marks = emphasis_of(line)
    if not (label.kind in COUNTING or (marks and label.kind in LETTERS)):
        return None
    if label.style == "(" and not (marks and line.text[:1].isupper()):
        return None  # "(49) APOLOGIES" may head an item, but not "(1) to pay the bill"
    title = line.text[: title_end(line)].strip() or line.text
    if (marks and states_decision(title)) or (label.style == "(" and opening_cue(title)):
        return None
    weight = _numbered_weight(line, label, title, lines[at + 1 : at + 2], is_emphasised=bool(marks))
    weight += KNOWN if at in known else 0.0
    form, count = pattern_and_count(label)
    beside = line.position.hanging or len(line.lead) > 2
    return Numbered(at, label.value, form, count, marks, line.indent, line.size, weight, beside)


def _numbered_weight(line: Block, label: Label, title: str, below: Sequence[Block], *, is_emphasised: bool) -> float:
    """Sum the evidence that a numbered block is a heading; `below` holds the next block, if there is one."""
    runs_in = len(title) < len(line.text) - 1
    is_sentence = len(title) > MAX_STANDALONE_CHARS or (not runs_in and _ends_as_sentence(line.text, title))
    weight = EMPHASISED if is_emphasised and not is_sentence else NOT_EMPHASISED
    weight += USUAL_TITLE if not _CLAUSE.match(title) and STANDING_ITEMS.search(title[:USUAL_TITLE_CHARS]) else 0.0
    weight += NUMBER_IN_MARGIN if line.position.hanging else 0.0
    weight += BRACKETED if label.style == "(" else 0.0
    if below and not (runs_in or is_sentence or line.position.hanging):
        weight += _weight_from_below(label, below[0], is_emphasised=is_emphasised)
    return weight + (DECIDED if opening_cue(title) or labels_decision(title) else 0.0)


def _ends_as_sentence(text: str, title: str) -> bool:
    return text[-1] == ";" or (text[-1] == "." and (len(title) > SHORT or SENTENCE_WORD.search(title) is not None))


def _weight_from_below(label: Label, below: Block, *, is_emphasised: bool) -> float:
    """A decision under a line suggests a heading. Another number suggests a list, unless it is "2.1" under "2"."""
    if below.number is None:
        return DECISION_UNDER if opening_cue(below.text) else 0.0
    is_subdivision = below.number.value.startswith(f"{label.value}.")
    return NOTHING_UNDER if not is_subdivision and (is_emphasised or below.number.kind == label.kind) else 0.0


def _unnumbered(lines: Sequence[Block], at: int, known: Set[int]) -> Numbered | None:
    """Weigh a block as an unnumbered heading; None if it cannot be one."""
    line = lines[at]
    if line.number is not None and at not in known:
        return None
    marks, length = emphasis_of(line), len(line.text.rstrip(" :"))
    if not marks and (length > SHORT or line.bullet):
        return None
    title = line.text[: title_end(line)].strip()
    is_whole_block = len(title) >= length
    is_short = is_whole_block and len(title) <= SHORT and not SENTENCE_WORD.search(title)
    if not (is_short or (marks and not line.bullet)) or not _can_be_unnumbered_title(title, line.text):
        return None
    if at not in known and _heads_something_else(title, lines):
        return None
    weight = _unnumbered_weight(marks, lines[at + 1 : at + 2], is_whole_block=is_whole_block)
    weight += (USUAL_TITLE if STANDING_ITEMS.search(title) else 0.0) + (KNOWN if at in known else 0.0)
    indent = CENTRED_INDENT if line.centred else line.indent
    return Numbered(at, line.number.value if line.number else "", "", 0.0, marks, indent, line.size, weight)


def _can_be_unnumbered_title(title: str, text: str) -> bool:
    """Whether the title at the start of a text is neither a sentence, nor a line of accounts, nor a decision."""
    if not 3 <= len(title) <= MAX_TITLE_CHARS or title[-1] in ".;" or not (title[0].isupper() or title[0].isdecimal()):
        return False
    is_payment = _ENDS_IN_AMOUNT.search(text) is not None and not SENTENCE_WORD.search(text)
    return not is_payment and opening_cue(title, set_apart=True) is None


def _heads_something_else(title: str, lines: Sequence[Block]) -> bool:
    """Whether a title heads a part of the meeting, a field of a decision, or an application that a parish lists."""
    is_listed_case = find_reference(title) is not None and not _decides_applications(lines)
    return is_listed_case or _PART.match(title) is not None or labels_decision(title)


def _unnumbered_weight(marks: frozenset[str], below: Sequence[Block], *, is_whole_block: bool) -> float:
    """Weigh the style of an unnumbered title against that of the next block, if there is one."""
    if not marks:
        is_over_text = any(len(block.text) > SHORT or block.text.endswith(".") for block in below)
        return SHORT_UNNUMBERED if is_over_text else -SHORT_UNNUMBERED
    is_listed = is_whole_block and any(marks == emphasis_of(block) for block in below)  # such as letters received
    return EMPHASISED_UNNUMBERED + (LISTED if is_listed else 0.0)


def _decides_applications(lines: Sequence[Block]) -> bool:
    """Whether these are the minutes of a planning authority's committee, in which each application is an item."""
    opening = " ".join(line.text for line in lines[:TITLE_BLOCKS])
    return REGULATORY_BODY.search(opening) is not None and CONSULTEE.search(opening) is None


def _with_unnumbered(
    chain: list[Numbered], numbered: Sequence[Numbered], unnumbered: Sequence[Numbered], lines: Sequence[Block]
) -> list[Numbered]:
    """Add unnumbered headings before the first number and after the last, and misprinted numbers at the end.

    The date of the next meeting and the caption of a table are not headings.
    """
    if not chain:
        return chain
    first, last = chain[0], chain[-1]
    known = [t for t in unnumbered if t.emphasis and t.weight > USUAL_TITLE]
    labelled = max((at for at in range(first.index) if lines[at].has_role(LABEL)), default=-1)
    # "MINUTES" right over item 1 heads them all.
    over = first.index if first.index and lines[first.index - 1].lead else first.index - 1
    ahead = [t for t in known if labelled < t.index < over and t.emphasis >= first.emphasis]
    ahead = [t for t in ahead if lines[t.index].text.lower().rstrip(":") != "apologies"]  # still the attendance
    if first.count > SECOND:  # "Staff reports" over "2031-77", or the first numbers are lost
        above, _ = find_series([t for t in unnumbered if t.index < first.index and t.emphasis])
        ahead = above if len(above) >= MIN_CERTAIN_LENGTH else ahead
    misprinted = [t for t in numbered if t.index > last.index and t.emphasis & last.emphasis and t.weight > EMPHASISED]
    misprinted = [t for t in misprinted if t.pattern in ("#", last.pattern)]  # "SR/080/15" is a site
    if misprinted:
        return [*ahead, *chain, *misprinted]
    subheading = _first_subheading_like(last, first.index, lines)
    known = [t for t in known if t.index <= subheading or _CLOSING_BUSINESS.search(lines[t.index].text)]
    end = next(
        (t.index for t in unnumbered if t.index > last.index and NEXT_MEETING.search(lines[t.index].text)), len(lines)
    )
    tables = {at - 1 for at in range(last.index, len(lines)) if lines[at].table is not None}
    after = (
        t for t in known if last.index + 1 < t.index < end and t.emphasis >= last.emphasis and t.index not in tables
    )
    return [
        *ahead,
        *chain,
        *(t for t in after if t.indent <= last.indent + INDENT_TOLERANCE and t.size >= last.size - 1),
    ]


def _first_subheading_like(item: Numbered, start: int, lines: Sequence[Block]) -> int:
    """The index of the first unnumbered block within the items that is set like an item's title; the end if none is."""
    alike = (
        at
        for at, line in enumerate(lines[start:], start)
        if line.emphasised and line.label is None and line.role is None and emphasis_of(line) == item.emphasis
        if at < item.index or not STANDING_ITEMS.search(line.text)
    )
    return next(alike, len(lines))


def _with_leading_numbers(
    chain: list[Numbered], numbered: Sequence[Numbered], lines: Sequence[Block]
) -> list[Numbered]:
    """Add blocks that start with a number but are set like the unnumbered headings: "3 Mills Way" is not item 3."""
    looks = {(title.emphasis, round(title.indent / INDENT_TOLERANCE)) for title in chain}
    alike = [
        t
        for t in numbered
        if (t.emphasis, round(t.indent / INDENT_TOLERANCE)) in looks and t.weight > 0 and t.index > chain[0].index
    ]
    worded = [
        t.index
        for t in alike
        if (label := lines[t.index].number) and not label.style and not lines[t.index].position.hanging
    ]
    found = [replace(title, value="") if title.index in worded else title for title in alike]
    return sorted({title.index: title for title in [*found, *chain]}.values(), key=lambda title: title.index)
