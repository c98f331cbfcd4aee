"""Find items by their place in a list where numbers mislead: an inner list counts on, or a number repeats."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block
from agendaparse.extractors.agenda.paragraphs import ALIGNED_PT
from agendaparse.extractors.common.outlines.candidates import HeadingCandidate
from agendaparse.grammar.applications.subjects import is_address
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.sentences import ends_clause, has_finite_verb

MIN_INDENT_PT = 10.0  # two typed spaces; one may only align "9." with "10."
MAX_SLIP = 2  # by which a mistyped number differs from the one above


def is_indented(entry: Block, above: Block) -> bool:
    """Whether an entry is nested deeper than another, by its margin or by the markup of its list."""
    if entry.left or above.left:
        return (entry.number_left or entry.left) - (above.number_left or above.left) >= MIN_INDENT_PT
    return entry.kind == above.kind == "list_item" and entry.level > above.level > 0


def without_inner_lists(entries: Sequence[Block], candidates: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """Leave out each list that counts from 1 under an item, and whose numbers could pass for those of items."""
    outer: list[HeadingCandidate] = []
    position = 0
    while position < len(candidates):
        item = candidates[position]
        position += 1
        end = _end_of_indented_list(entries, candidates, position)
        if end > position:
            is_resumed = end < len(candidates) and _is_next(item, candidates[end])
            is_directly_below = candidates[position].index == item.index + 1
            if is_resumed or (is_directly_below and outer and _is_next(outer[-1], item)):
                position = end
        else:
            end = _end_of_unindented_list(entries, candidates, position)
            if end == position and outer and item.ordinal > outer[-1].ordinal:
                end = _end_of_notes(entries, candidates, position)
            position = end
        outer.append(item)
    return outer


def _end_of_indented_list(entries: Sequence[Block], candidates: Sequence[HeadingCandidate], start: int) -> int:
    """Where the list ends that is indented under the candidate before `start`."""
    item = candidates[start - 1]
    expected = {1.0}  # any other number is an item, on a page with another margin
    for position in range(start, len(candidates)):
        candidate = candidates[position]
        if candidate.ordinal not in expected or not is_indented(entries[candidate.index], entries[item.index]):
            return position
        expected.add(candidate.ordinal + 1)
    return len(candidates)


def _end_of_unindented_list(entries: Sequence[Block], candidates: Sequence[HeadingCandidate], start: int) -> int:
    """Where a list ends that counts past the item above it, if the next item then follows: "1, (1, 2, 3), 2".

    Without such a list, the result is `start`.
    """
    item = candidates[start - 1]
    if item.ordinal == 0:  # the list after it is the agenda itself
        return start
    end = start
    while end < len(candidates) and candidates[end].ordinal == end - start + 1:
        end += 1
    if end - start <= item.ordinal or end == len(candidates):
        return start
    following = candidates[end]
    if following.ordinal != item.ordinal + 1 or not _is_same_list(entries, item, following):
        return start
    twin = candidates[start + int(item.ordinal)]  # the entry of the list that has the same number
    return start if _repeats_item(entries[following.index], entries[twin.index]) else end


def _end_of_notes(entries: Sequence[Block], candidates: Sequence[HeadingCandidate], start: int) -> int:
    """Where the lists of sentences end that lie between an item and the next: "4, (1, 2), (1, 2, 3), 5".

    After the last item, a heading may start another part of the agenda, so there the list must be directly below the
    title. It must not count past the item, as the next items would. Without such lists, the result is `start`.
    """
    item = candidates[start - 1]
    count = 0.0
    sentences = 0
    end = start
    while end < len(candidates) and candidates[end].ordinal in (1, count + 1):
        count = candidates[end].ordinal
        if _is_sentence(entries[candidates[end].index]):
            sentences += 1
        elif count == item.ordinal + 1 and not _is_in_headed_list(entries, candidates[end], candidates[start], item):
            break  # the next item, which only seems to continue the list
        end += 1
    if 2 * sentences <= end - start:
        return start
    if end < len(candidates):
        return end if candidates[end].ordinal == item.ordinal + 1 else start
    is_directly_below = candidates[start].index == item.index + 1 and candidates[-1].part == item.part
    may_hold_items = count > item.ordinal
    return end if is_directly_below and not (may_hold_items or _is_sentence(entries[item.index])) else start


def _is_in_headed_list(
    entries: Sequence[Block], entry: HeadingCandidate, first: HeadingCandidate, item: HeadingCandidate
) -> bool:
    """Whether a list has a heading ("Correspondence"), and an entry is set like its `first` and unlike `item`."""
    if _is_sentence(entries[first.index - 1]) or first.index == item.index + 1:
        return False
    block = entries[entry.index]
    return _is_set_alike(block, entries[first.index]) and not _is_set_alike(block, entries[item.index])


def _is_set_alike(entry: Block, other: Block) -> bool:
    offset = (entry.number_left or 0.0) - (other.number_left or 0.0)
    return abs(offset) <= ALIGNED_PT and (entry.emphasis, entry.capitals) == (other.emphasis, other.capitals)


def _is_sentence(entry: Block) -> bool:
    return ends_clause(entry.text) or has_finite_verb(entry.text)


def _is_next(above: HeadingCandidate, below: HeadingCandidate) -> bool:
    return below.ordinal - above.ordinal in (0, 1)


def with_misnumbered(
    entries: Sequence[Block], series: Sequence[HeadingCandidate], candidates: Sequence[HeadingCandidate]
) -> list[HeadingCandidate]:
    """Add the items that a series passes over because their numbers repeat or go back: "3, 3, 4", "1, 1, 1"."""
    items = {title.index for title in series}
    possible = (
        candidate
        for candidate in candidates
        if candidate.index in items or not _has_house_number(entries[candidate.index], candidate)
    )
    pairs = list(pairwise(possible))
    for above, below in reversed(pairs):
        is_twin = above.value == below.value and above.index < series[0].index
        if is_twin and below.index in items and _is_same_list(entries, above, below):
            items.add(above.index)
    item_of_number = {title.value: entries[title.index] for title in series}
    for above, below in pairs:
        is_passed_over = above.index in items and below.index not in items
        if is_passed_over and _is_same_list(entries, above, below):
            item = item_of_number.get(below.value)
            if item is None or not _repeats_item(entries[below.index], item):
                items.add(below.index)
    found = [candidate for candidate in candidates if candidate.index in items]
    if all(title.value == "1" for title in found):  # Markdown counts such a list itself
        return [
            replace(title, number=title.number and replace(title.number, count=n)) for n, title in enumerate(found, 1)
        ]
    return found


def _repeats_item(entry: Block, item: Block) -> bool:
    """Whether an entry has the title or the application of an item, as the heading of that item's paper does."""
    text = entry.text.casefold()
    title = item.text.casefold()
    reference = find_reference(entry.text)
    return text.startswith(title) or title.startswith(text) or (reference is not None and reference in item.text)


def _has_house_number(entry: Block, candidate: HeadingCandidate) -> bool:
    """Whether a number without punctuation starts an address: "3 Mill Lane"."""
    return entry.label in (None, candidate.value) and is_address(f"{candidate.value} {entry.text}")


def _is_same_list(entries: Sequence[Block], above: HeadingCandidate, below: HeadingCandidate) -> bool:
    """Whether two neighbouring numbers are close, and their entries are set and worded alike."""
    first, second = entries[above.index], entries[below.index]
    restarts = below.ordinal < 2 <= above.ordinal
    if restarts or abs(below.ordinal - above.ordinal) > MAX_SLIP:
        return False
    if is_indented(first, second) or is_indented(second, first):
        return False
    is_reprinted = second.text.casefold().startswith(first.text.casefold())  # "3. Budget (continued)"
    return not is_reprinted and _form(first, above) == _form(second, below)


def _form(entry: Block, candidate: HeadingCandidate) -> tuple[object, ...]:
    punctuation = (entry.label or "").replace(candidate.value, "#")
    is_typed = entry.is_plain_text  # its bold type is only a guess
    style = entry.capitals if is_typed else (entry.kind, entry.bold, entry.size)
    return style, punctuation, candidate.shape, candidate.part, ends_clause(entry.text)
