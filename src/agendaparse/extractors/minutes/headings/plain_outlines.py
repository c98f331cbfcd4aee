"""Correct the probabilities of headings where the minutes allow only one outline.

The weights compare each candidate with the rest of its paper, which tells them little in a few lines of one font.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Set

from agendaparse.document import Block, RoleName
from agendaparse.extractors.minutes.headings.business import Business, is_business
from agendaparse.extractors.minutes.headings.features import LIKELY, Candidate
from agendaparse.extractors.minutes.headings.subheadings import is_label_within_item
from agendaparse.grammar.debates.paragraph_kinds import is_narrative, is_operative
from agendaparse.grammar.meetings.agenda_words import is_standing_title
from agendaparse.grammar.names.parse import names_somebody
from agendaparse.grammar.reports.labels import starts_with_report_of


def with_plain_outline(
    blocks: Sequence[Block], candidates: Sequence[Candidate], chance: Mapping[int, float], business: Business
) -> dict[int, float]:
    """The probabilities, with the only possible items made certain and the labels beside them ruled out."""
    likely = {index for index, probability in chance.items() if probability >= LIKELY}
    labels = {index for index in likely if blocks[index].has_role(RoleName.ATTENDANCE_LABEL)}
    items = _only_list(blocks, candidates, likely - labels, business)
    if not items and likely == labels:
        items = _titles_of_decisions(blocks, candidates, business)
    not_items = labels if items else _labels_among_numbers(blocks, candidates, likely)
    return {**chance, **dict.fromkeys(not_items, 0.0), **dict.fromkeys(items, 1.0)}


def _only_list(
    blocks: Sequence[Block], candidates: Sequence[Candidate], likely: Set[int], business: Business
) -> set[int]:
    """The items of minutes that are one numbered list: "1. Moorings. Resolved: that the fees be raised".

    The weights take such lines for the clauses of an item, which they cannot be if nothing else heads one.
    """
    possible = [candidate for candidate in candidates if not _is_attendee(blocks[candidate.heading.index])]
    numbered = [candidate for candidate in possible if "#" in candidate.heading.shape]
    if not numbered:  # letters or Roman numerals
        numbered = [candidate for candidate in possible if candidate.heading.number]
    listed = [candidate for candidate in numbered if candidate.chain == numbered[0].chain]
    positions = {candidate.heading.index for candidate in listed}
    if not likely <= positions:
        return set()
    above = blocks[: min(positions, default=0)]
    has_begun = any(is_business(block) or (block.role is None and is_narrative(block.text)) for block in above)
    if not has_begun and len(listed) > 1 and _repeats_agenda(listed):
        return positions
    if likely:
        is_outline = not business.records.isdisjoint(positions)
    else:
        is_outline = not has_begun and (len(positions) > 1 or bool(business.records))
    return positions if is_outline and all(map(_has_title, listed)) else set()


def _repeats_agenda(listed: Sequence[Candidate]) -> bool:
    """Whether a list has the titles of an agenda, which are worded like decisions: "To receive apologies", "To ..."."""
    titles = [candidate.heading.title for candidate in listed]
    return is_standing_title(titles[0]) and all(map(is_operative, titles))


def _is_attendee(block: Block) -> bool:
    """Whether a block is an entry in a numbered list of those present."""
    return block.number is not None and block.has_role(RoleName.ATTENDANCE) and names_somebody(block.text)


def _titles_of_decisions(blocks: Sequence[Block], candidates: Sequence[Candidate], business: Business) -> set[int]:
    """The titles in minutes where each of several decisions has one before it: "Moorings" / "Resolved: that ..."."""
    titled = {candidate.heading.index for candidate in candidates if _has_title(candidate)}
    titled = {index for index in titled if blocks[index].role is None}
    phrases = {index for index in titled if not blocks[index].text.endswith((".", ":"))}
    found = {index if index in titled else index - 1 for index in business.records}
    are_titles = found <= phrases or found <= titled & business.records
    return found if are_titles and len(found) > 1 else set()


def _has_title(candidate: Candidate) -> bool:
    title = candidate.heading.title
    return bool(title) and not is_label_within_item(title) and not is_operative(title)


def _labels_among_numbers(blocks: Sequence[Block], candidates: Sequence[Candidate], likely: Set[int]) -> Set[int]:
    """The likely headings without a number, if all are only labels beside numbered items.

    They are "Apologies: Cllr Oak" above the first item, and "Report of the Treasurer" directly under a title.
    """
    numbered = {candidate.heading.index for candidate in candidates if candidate.heading.number} & likely
    first = min(numbered, default=0)

    def is_label(index: int) -> bool:
        if index < first:
            return blocks[index].has_role(RoleName.ATTENDANCE_LABEL)
        return index - 1 in numbered and starts_with_report_of(blocks[index].text)

    unnumbered = likely - numbered
    return unnumbered if all(map(is_label, unnumbered)) else set()
