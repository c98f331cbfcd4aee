"""Items without a number: those among numbered items, and those of minutes that number few items or none."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile

from agendaparse.document import Block, RoleName
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import attendance_label
from agendaparse.grammar.debates.decisions import opening_cue
from agendaparse.grammar.debates.narrative import is_afterword, is_narrative
from agendaparse.grammar.meetings.minutes_words import GROUP_HEADING, ITEM_REFERENCE, NEXT_MEETING, STANDING_ITEMS
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.numbers.heading_numbers import parse_number, step_between
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.roles.minutes.block_roles import ACTION_LINE, is_closing
from agendaparse.roles.minutes.headings.business import Business, is_business
from agendaparse.roles.minutes.headings.subheadings import labels_decision
from agendaparse.roles.minutes.headings.titles import SENTENCE_WORD, SHORT_TITLE_CHARS, emphasis_of, title_end
from agendaparse.roles.outlines import EDGE_TOLERANCE, HeadingCandidate, describe_heading, style_of
from agendaparse.roles.outlines.proposals import MAX_UNNUMBERED_CHARS

MIN_DECIDED_SHARE = 0.3  # of the items that have a motion or decision, in minutes that record every item
MIN_OPENING_ITEMS = 3  # plain lines with the titles of opening business, which show each other to be headings

_NOT_TITLES = (
    RoleName.ITEM, RoleName.TITLE, RoleName.ATTENDANCE_LABEL, RoleName.ATTENDANCE, RoleName.VALUE, RoleName.ACTION,
    RoleName.CLOSING, RoleName.TABLE,
)  # fmt: skip
_CLOSING_BUSINESS = regex.compile(
    r"other\s+business|urgent|exclusion|re-?admi|correspondence|\bA\.?O\.?C?\.?B\b", regex.IGNORECASE
)
_DOTTED_LINE = regex.compile(r"[_.…]{8}")
_OPENING_TITLE = regex.compile(
    r"""
      welcome | call\s+to\s+order | apologies | (?:conflicts?|declarations?|disclosures?)\s+of\s | announcements
    | public\s+(?:forum|questions?|participation) | questions\s+from | (?:confirmation|approval|adoption)\s+of\s
    | minutes\s+of\s+(?:the\s+)?(?:last|previous) | matters\s+arising
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_PROCEDURAL_TITLE = regex.compile(
    r"""
      (?P<exclusion>
        (?:(?:motion|resolution)\s+(?:to|for)\s+(?:the\s+)?)?
        exclu(?:sion\s+of|de)\s+(?:the\s+)?(?:members\s+of\s+the\s+)?(?:press|public)     # Exclusion of the public
      | public\s+excluded\b )                                                            # Public excluded items
    | (?P<readmission>re-?admi(?:ttance|ssion)\s+of\s+(?:the\s+)?(?:press|public))       # Readmission of the public
    | (?P<interests>(?:declarations?|disclosures?)\s+of\s+(?:[\w'’]+\s+){0,3}interests?) # Declarations of interest
    | (?P<announcements>(?:[\w'’]+\s+){0,3}announcements$)                               # Mayor's announcements
    | (?P<other>(?:general|(?:any\s+)?other)\s+business$)                                # Any other business
    | (?P<urgent>(?:any\s+other\s+)?urgent\s+(?:items?|business)$)                       # Urgent items
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def with_unnumbered_items(
    blocks: Sequence[Block], labelled: Sequence[Block], headings: Sequence[HeadingCandidate], business: Business
) -> list[HeadingCandidate]:
    """Add the unnumbered items that an outline lacks, and remove the unnumbered headings that have nothing under them.

    Args:
        blocks: The blocks of the minutes.
        labelled: The same blocks with roles, which show where the attendance is.
        headings: The item headings found so far.
        business: Where the motions and decisions are.
    """
    if not headings:
        return []
    labels = [index for index in range(headings[0].index) if labelled[index].has_role(RoleName.ATTENDANCE_LABEL)]
    start = labels[-1] + 1 if labels else 0
    numbered = [one for one in headings if one.number is not None]
    if 2 * len(numbered) > len(headings):
        opening = _standing_items(blocks, labels[0] + 1, numbered[0].index) if labels else []
        added = [*opening, *_among_numbered(blocks, headings, start)]
        if opening or business.is_between(start, numbered[0].index):
            outside = [*range(start, numbered[0].index), *range(business.first_after(numbered[-1].index), len(blocks))]
            added += _over_business(blocks, headings, outside, business)
    else:
        added = list(_over_business(blocks, headings, range(start or headings[0].index, len(blocks)), business))
        if len(business.under([*added, *(one.index for one in headings)])) >= MIN_DECIDED_SHARE * len(headings):
            headings = [one for one in headings if not _has_nothing_under(blocks, one.index, headings, added)]
    found = {index: describe_heading(blocks, index, numbered=False) for index in added}
    found |= {one.index: one for one in headings}
    signed = _signature_index(blocks, business)
    return _with_codes(blocks, [found[index] for index in sorted(found) if index < signed or found[index].number])


def _signature_index(blocks: Sequence[Block], business: Business) -> int:
    """The position of the line to sign on after the last business; headings after it are those of an attachment."""
    lines = (index for index in range(business.end, len(blocks)) if _DOTTED_LINE.search(blocks[index].text))
    return next((index for index in lines if is_closing(blocks[index].text)), len(blocks))


def needs_number(title: str) -> bool:
    """Whether emphasised text is something other than an item's title, unless it has an item's number."""
    return (
        (title[-1] in ".;," and not title.lower().startswith("to "))  # "To approve the minutes."
        or opening_cue(title, emphasised=True) is not None
        or labels_decision(title)
        or is_closing(title)
        or ACTION_LINE.match(title) is not None
        or starts_with_person(title)
        or GROUP_HEADING.match(title) is not None
        or ITEM_REFERENCE.fullmatch(title) is not None
        or (attendance_label(title) is not None and not STANDING_ITEMS.match(title))
    )


def _standing_items(blocks: Sequence[Block], start: int, end: int) -> list[int]:
    """The lines before the first number that are the titles of opening business, if there are several."""
    found = [
        index
        for index, block in enumerate(blocks[start : end - 1], start)
        if block.label is None and block.role is None and block.table is None and len(block.text) <= SHORT_TITLE_CHARS
        if _OPENING_TITLE.match(block.text) and block.text[-1].isalpha() and not SENTENCE_WORD.search(block.text)
    ]
    found = [index for index in found if index + 1 not in found]
    return found if len({blocks[index].text[:5] for index in found}) >= MIN_OPENING_ITEMS else []


def with_usual_ends(
    blocks: Sequence[Block], labelled: Sequence[Block], headings: Sequence[HeadingCandidate], business: Business
) -> list[HeadingCandidate]:
    """Add the usual titles before the first number and after the last that are emphasised like the items.

    Where subheadings are styled like titles too, only closing business follows the last item.
    """
    labels = [index for index, block in enumerate(labelled) if block.has_role(RoleName.ATTENDANCE_LABEL)]
    if not labels or not headings or headings[-1].number is None:
        return list(headings)
    first, last = headings[0].index, headings[-1].index
    start = max((index + 1 for index in labels if index < first), default=0) if headings[0].number else first

    def usual(indices: Iterable[int], item: Block) -> list[int]:
        free = (at for at in indices if at not in business.not_headings and not labelled[at].has_role(*_NOT_TITLES))
        return [at for at in free if _is_usual_title(blocks, at) and emphasis_of(blocks[at]) >= emphasis_of(item)]

    end = first if first and blocks[first - 1].lead else first - 1  # "MINUTES" directly above item 1 is not an item
    later = takewhile(lambda at: not _heads_next_meeting(blocks[at]), range(last + 2, len(blocks)))
    after = [at for at in usual(later, blocks[last]) if _is_as_prominent(blocks[at], blocks[last])]
    subheadings = (at for at in range(first, len(blocks)) if _is_subheading(blocks[at], labelled[at], blocks[last]))
    subheading = next((at for at in subheadings if at < last or at not in after), len(blocks)) if after else 0
    before = usual(range(start, end), blocks[first])
    before = [at for at in before if blocks[at].text.lower().rstrip(":") != "apologies"]  # part of the attendance
    after = [at for at in after if at <= subheading or _CLOSING_BUSINESS.search(blocks[at].text)]
    added = (describe_heading(blocks, index, numbered=False) for index in (*before, *after))
    return sorted([*headings, *added], key=lambda one: one.index)


def _is_usual_title(blocks: Sequence[Block], index: int) -> bool:
    """Whether an unnumbered block starts with an emphasised usual title, and is neither in a list nor a caption."""
    block, emphasis = blocks[index], emphasis_of(blocks[index])
    title = block.text[: title_end(block)].strip() if emphasis and block.label is None and block.role is None else ""
    if not STANDING_ITEMS.search(title) or len(title) > MAX_UNNUMBERED_CHARS or needs_number(title):
        return False
    below = blocks[index + 1 : index + 2] if len(title) >= len(block.text.rstrip(" :")) else ()
    return not any(one.table is not None or emphasis_of(one) == emphasis for one in below)


def _heads_next_meeting(block: Block) -> bool:
    return bool(emphasis_of(block)) and NEXT_MEETING.search(block.text) is not None


def _is_as_prominent(block: Block, item: Block) -> bool:
    return block.indent <= item.indent + EDGE_TOLERANCE and block.size >= item.size - 1


def _is_subheading(block: Block, labelled: Block, item: Block) -> bool:
    is_plain_heading = block.emphasised and block.label is None and not labelled.has_role(*_NOT_TITLES)
    return is_plain_heading and emphasis_of(block) == emphasis_of(item)


def _over_business(
    blocks: Sequence[Block], headings: Sequence[HeadingCandidate], indices: Iterable[int], business: Business
) -> Iterator[int]:
    """The headings that are set like the items and have a motion or decision under them, or a usual title and text."""
    taken = {one.index for one in headings}
    titles = [
        index
        for index in indices
        if index not in taken and index not in business.not_headings
        if _is_title(blocks[index]) and _is_set_like(blocks[index], [blocks[one.index] for one in headings])
    ]
    decided = business.under([*taken, *titles])
    for index in titles:
        has_narrative = any(
            is_narrative(below.text) and not below.emphasised for below in blocks[index + 1 : index + 2]
        )
        if index in decided or (has_narrative and STANDING_ITEMS.match(blocks[index].text)):
            yield index


def _is_title(block: Block) -> bool:
    if not block.text or block.role is not None or block.table is not None or block.position.follows_in_row:
        return False
    if block.label is not None and (block.number is None or block.number.kind != "reference"):
        return False
    is_heading = bool(emphasis_of(block)) and title_end(block) == len(block.text) <= MAX_UNNUMBERED_CHARS
    if not is_heading or block.text[-1] == ":" or is_business(block):
        return False
    return _kind_of(block.text) is not None or not needs_number(block.text)


def _is_set_like(block: Block, items: Sequence[Block]) -> bool:
    """Whether a heading has the size and left edge of an item's heading, and one of its kinds of emphasis."""
    return any(
        block.size == item.size and emphasis_of(block) & emphasis_of(item)
        for item in items
        if abs((block.number_left or 0) - (item.number_left or 0)) <= EDGE_TOLERANCE
    )


def _has_nothing_under(
    blocks: Sequence[Block], index: int, headings: Sequence[HeadingCandidate], added: Sequence[int]
) -> bool:
    """Whether an unnumbered heading is directly above another, so that it groups items or is an entry in a list."""
    block = blocks[index]
    if block.role is not None or title_end(block) < len(block.text) or index + 1 == len(blocks):
        return False
    if block.number is not None and block.number.kind != "reference":
        return False
    return index + 1 in added or any(one.index == index + 1 for one in headings) or _is_coded(blocks[index + 1])


def _is_coded(block: Block) -> bool:
    return block.emphasised and _code_of(block) is not None


def _code_of(block: Block) -> Label | None:
    """The code that a block starts with, such as "FIN-2031.8"; not the reference of a planning application."""
    number = parse_number(block.full_text)
    is_code = number is not None and number.value[0].isalpha() and len(number.parts) > 1
    return number if number is not None and is_code and find_reference(number.value) is None else None


def _with_codes(blocks: Sequence[Block], headings: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """Make the code before an unnumbered title its number, if the paper has other codes of the same series."""
    codes = {one.index: code for one in headings if one.number is None and (code := _code_of(blocks[one.index]))}
    printed = [code for block in blocks if (code := _code_of(block))] if codes else []
    in_series = {index for index, code in codes.items() if any(step_between(code, other) for other in printed)}
    return [describe_heading(blocks, one.index) if one.index in in_series else one for one in headings]


def _among_numbered(blocks: Sequence[Block], headings: Sequence[HeadingCandidate], start: int) -> list[int]:
    """The unnumbered headings that are styled like the numbered ones and head items too.

    Between numbered items a procedural title is needed, because subheadings are often styled like titles.
    """
    found: list[HeadingCandidate] = []
    for index in _in_heading_style(blocks, [one for one in headings if one.number is not None], start):
        if any(one.index in (index, index + 1) for one in headings):
            continue
        if index < headings[0].index:
            is_item = start > 0 and _is_opening_business(blocks[index], blocks[index + 1])
        else:
            is_item = _is_new_business(blocks[index].text, [*headings, *found])
        if is_item:
            found.append(describe_heading(blocks, index, numbered=False))
    return [one.index for one in found]


def _in_heading_style(blocks: Sequence[Block], numbered: Sequence[HeadingCandidate], start: int) -> Iterator[int]:
    """The indexes of the unnumbered blocks before the last heading that have the style and indent of the headings."""
    style = Counter(one.style for one in numbered).most_common(1)[0][0]
    indent = max(blocks[one.index].indent for one in numbered)
    for index in range(start, numbered[-1].index):
        block = blocks[index]
        is_plain_heading = block.emphasised and block.text and not (block.label or block.role or block.table)
        if is_plain_heading and block.indent <= indent + EDGE_TOLERANCE:
            own = style_of(block)
            if own.size >= style.size and own._replace(size=style.size, colour=style.colour) == style:
                yield index


def _is_opening_business(title: Block, below: Block) -> bool:
    """Whether a heading before the first number has narrative under it: "WEBCASTING", "The Chair said ..."."""
    is_preamble = attendance_label(title.text) or GROUP_HEADING.match(title.text) or starts_with_person(title.text)
    is_preamble = is_preamble or is_afterword(title.text)  # a standing note such as "Call-in"
    is_title = title.text[-1] not in ".:" and not SENTENCE_WORD.search(title.text) and not is_preamble
    return is_title and not below.emphasised and is_narrative(below.text)


def _is_new_business(title: str, headings: Sequence[HeadingCandidate]) -> bool:
    """Whether a title is procedural, and no item deals with that business already."""
    kind = _kind_of(title)
    if kind == "interests" and not title.isupper():  # Scottish minutes have this subheading in any item
        return False
    return kind is not None and all(_kind_of(one.title) != kind for one in headings)


def _kind_of(title: str) -> str | None:
    match = _PROCEDURAL_TITLE.match(title)
    return match.lastgroup if match else None
