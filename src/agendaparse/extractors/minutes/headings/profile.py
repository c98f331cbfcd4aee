"""What a profile says about the headings of minutes. Examples are evidence, and listed headings are constraints."""

from collections.abc import Iterator, Mapping, Sequence, Set
from dataclasses import replace
from itertools import count, takewhile

from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.common.outlines.candidates import HeadingCandidate, describe_heading
from agendaparse.extractors.common.outlines.examples import propose_by_example
from agendaparse.extractors.common.outlines.listed import IGNORED, mark_listed_headings
from agendaparse.extractors.minutes.block_roles import starts_attendance
from agendaparse.extractors.minutes.headings.business import Business
from agendaparse.extractors.minutes.headings.features import LIKELY, Candidate
from agendaparse.extractors.minutes.headings.subheadings import is_label_within_item
from agendaparse.extractors.minutes.headings.titles import split_heading
from agendaparse.grammar.attendance.labels import attendance_label
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative
from agendaparse.grammar.label_ends import ends_with_colon
from agendaparse.grammar.listed import (
    EXAMPLE_TITLES,
    HEADINGS,
    IGNORED_HEADINGS,
    is_ignored_heading,
    is_unnumbered_example,
)
from agendaparse.grammar.numbers.examples import match_example_number, match_unusual_number
from agendaparse.grammar.numbers.labels import integers_in
from agendaparse.grammar.vocabulary import active

EXAMPLE_ODDS = 2.0  # the factor by which looking like an example raises the odds of a heading


def with_examples(
    blocks: Sequence[Block], candidates: Sequence[Candidate], chance: dict[int, float]
) -> dict[int, float]:
    """Raise the probabilities of the headings that are like an example, to 1 if the weights have missed their style."""
    if not active().item_examples:
        return chance
    likely = [candidate.heading for candidate in candidates if chance[candidate.heading.index] >= LIKELY]
    start = _title_block_end(blocks, likely[0].index if likely else len(blocks))
    possible = {
        candidate.heading.index: candidate.heading
        for candidate in candidates
        if candidate.heading.index >= start and _is_title(candidate)
    }
    proposals = propose_by_example(blocks, lambda heading: heading.index not in possible)
    outlines = ([heading for heading in proposal.headings if heading.index in possible] for proposal in proposals)
    like = max(outlines, key=lambda found: sum(chance[heading.index] for heading in found), default=[])
    raised = {heading.index: _with_odds(chance[heading.index], EXAMPLE_ODDS) for heading in like}
    if _is_missed_style(blocks, like, likely, chance):
        subheadings = [heading.index for heading in likely if heading.number is None]
        is_outline = len(like) >= len(likely) and all(like[0].index <= heading.index for heading in likely)
        raised = dict.fromkeys(subheadings if is_outline else (), 0.0) | dict.fromkeys(raised, 1.0)
    found = {EXAMPLE_TITLES.get(heading.title) for heading in likely}
    missed = (heading for heading in possible.values() if EXAMPLE_TITLES.get(heading.title) not in found)
    printed = (heading.index for heading in missed if _is_example(blocks[heading.index], heading))
    return chance | raised | dict.fromkeys(printed, 1.0)


def _with_odds(probability: float, factor: float) -> float:
    return factor * probability / (factor * probability + 1 - probability)


def _is_title(candidate: Candidate) -> bool:
    return bool(candidate.heading.title) and not (
        candidate.features["quoted in a motion"] or is_label_within_item(candidate.heading.title)
    )


def _is_example(block: Block, heading: HeadingCandidate) -> bool:
    """Whether a block has the title of an example, after such a number or, if that has none, alone."""
    if heading.number is not None:
        return heading.title in EXAMPLE_TITLES and match_example_number(block.full_text) is not None
    return is_unnumbered_example(block.text)


def _is_missed_style(
    blocks: Sequence[Block],
    like: Sequence[HeadingCandidate],
    likely: Sequence[HeadingCandidate],
    chance: Mapping[int, float],
) -> bool:
    """Whether most lines like an example are unlikely, although they cannot be a list or subheadings within an item."""
    printed = [heading for heading in like if heading.title in EXAMPLE_TITLES] or like
    if 2 * sum(chance[heading.index] >= LIKELY for heading in printed) >= len(printed):
        return False
    is_distinct = printed is not like and (like[0].emphasis or like[0].number) and len(like) > len(likely)
    comes_first = not likely or like[0].index <= likely[0].index
    return bool(comes_first or is_distinct or match_unusual_number(blocks[like[0].index].full_text))


def _title_block_end(blocks: Sequence[Block], first_item: int) -> int:
    """The position after the date of the meeting or, if no narrative is between them, of the attendance."""
    date = next((at + 1 for at in range(first_item) if find_dates(blocks[at].text)), 0)
    attendance = next((at for at in range(first_item) if starts_attendance(blocks, at)), date)
    return date if any(is_narrative(block.text) for block in blocks[date:attendance]) else attendance


def _clauses(blocks: Sequence[Block], records: Set[int]) -> Iterator[int]:
    """The positions of the plain lettered or bulleted points that a motion or decision introduces with a colon."""
    points = {
        at for at, block in enumerate(blocks) if block.label and not (block.emphasised or integers_in(block.label))
    }
    for lead_in in (at for at in records if ends_with_colon(blocks[at].text)):
        yield from takewhile(points.__contains__, count(lead_in + 1))


def apply_listed_headings(
    blocks: Sequence[Block], chosen: Set[int], candidates: Set[int], business: Business
) -> tuple[dict[int, HeadingCandidate], set[int]]:
    """Give the listed and the ignored headings their roles. Return the first by position, and the others' positions."""
    if not (HEADINGS.added or IGNORED_HEADINGS.added):
        return {}, set()
    first = min(chosen, default=len(blocks))
    start = _title_block_end(blocks, first)
    titles = {at: split_heading(blocks[at])[0] for at in chosen}
    in_lists = {*business.contents, *_clauses(blocks, business.records)}
    if chosen and blocks[first].number:  # "Apologies:" without a number then labels a list of people
        in_lists |= {at for at in range(start, first) if not blocks[at].label and attendance_label(blocks[at].text)}
    listed = mark_listed_headings(blocks, titles, lambda at: at >= start and at not in in_lists)
    titles = {at: blocks[at].text for at in candidates} | titles | {at: split_heading(blocks[at])[0] for at in listed}
    ignored = {at for at, title in titles.items() if is_ignored_heading(title, blocks[at].label)}
    for at in ignored & {*chosen, *listed}:
        blocks[at].role = Role(RoleName.PARAGRAPH, IGNORED)
    return {at: replace(describe_heading(blocks, at), number=blocks[at].number) for at in listed}, ignored
