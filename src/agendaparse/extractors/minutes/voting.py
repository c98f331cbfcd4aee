"""Recorded votes: the names under "For (14)", in lines, in a sentence or in a table."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.minutes.vote_tables import placed_table, read_vote_table
from agendaparse.extractors.minutes.voters import find_voters, is_known, split_count
from agendaparse.extractors.minutes.votes import SideDraft, VoteDraft
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions import sentence_end
from agendaparse.grammar.people import PersonText
from agendaparse.grammar.votes import parse_side

_SIDES = regex.compile(r"(?<=[\p{L}\d).;])\s+(?=(?:Against|For|Abstain(?:ed|ing)?|Abstentions?)\b[^:()]{0,16}[:(])")
LONGEST = 2000  # letters of a paragraph that names those on one side, or all


def read_recorded_vote(
    body: Sequence[Block], start: int, names: Sequence[PersonText] = ()
) -> tuple[VoteDraft, int] | None:
    """Read a recorded vote that begins at a passage.

    Args:
        body: The passages of a minute.
        start: Where "For (14)" or a table of votes stands.
        names: People who attend: a bare surname in a roll call is one of them.

    Returns:
        The vote and the index after its last passage; None where none begins here.
    """
    table, end = body[start].table, start + 1
    if table is None and (placed := placed_table(body, start)) is not None:
        table, end = placed
    if table is not None:
        draft = read_vote_table(table, names)
        return (draft, end) if draft is not None else None
    if len(body[start].text) > LONGEST:
        return None
    draft = VoteDraft()
    parts = _SIDES.split(body[start].text)
    if len(parts) > 1 and parse_side(parts[0]) is not None:  # "For: Cllr Ash (1) Against: Cllr Elm (1)"
        for part in parts:
            stop = sentence_end(part)
            draft.add_headed(part[:stop], body[start].sources, names)
            draft.rest = part[stop:].strip()
    else:
        end = _read_lines(draft, body, start, names)
    if not any(side.voters for side in draft.sides.values()) and len(draft.sides) < 2:
        return None
    return draft, end


def _read_lines(draft: VoteDraft, body: Sequence[Block], start: int, names: Sequence[PersonText]) -> int:
    """Read sides that have a line each, with the names behind or below; gives the index after the last."""
    current: SideDraft | None = None
    for index, passage in enumerate(body[start:], start):
        if passage.table is not None or len(passage.text) > LONGEST:
            return index
        side = parse_side(passage.text)
        if side is not None and side.side in draft.sides and draft.sides[side.side].voters:
            return index  # another vote
        if (headed := draft.add_headed(passage.text, passage.sources, names)) is not None:
            current = headed
            continue
        if current is None or passage.label is not None or not _lacks(current, passage, names):
            return index
        voters = find_voters(passage.text, None if current.voters else current.count, names)
        if not voters:
            return index
        current.count = split_count(passage.text)[1] if current.count is None else current.count
        current.voters += [(voter, passage.sources) for voter in voters]
        current.sources += passage.sources
    return len(body)


def _lacks(side: SideDraft, passage: Block, names: Sequence[PersonText]) -> bool:
    """Whether more names belong to a side: none is told yet, fewer than were counted, or one goes on who attends."""
    return not side.voters or (is_known(passage.text, names) if side.count is None else len(side.voters) < side.count)
