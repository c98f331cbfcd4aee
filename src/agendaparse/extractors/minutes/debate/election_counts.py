"""Read a vote between candidates as a division, in which each candidate has a side."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block
from agendaparse.extractors.minutes.debate.events import Division
from agendaparse.extractors.minutes.debate.roll_calls import Headings, RollCall, follows_vote, headings_in, read_sides
from agendaparse.grammar.debates.counts import with_plain_counts
from agendaparse.grammar.debates.nominations import (
    CandidateCount,
    candidate_counts,
    fills_several_seats,
    is_same_candidate,
    nominee_in,
)
from agendaparse.grammar.debates.questions import QuestionReference
from agendaparse.grammar.debates.roll_calls import MAX_ROLL_CHARS, SideText, parse_described_side, parse_side
from agendaparse.grammar.debates.voters import is_name_list
from agendaparse.grammar.debates.votes import parse_vote
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.sentences import sentence_end
from agendaparse.grammar.text import contains_any

_PUBLIC_ELECTION = ("the by-election", "turnout", "polling")


def read_election(
    body: Sequence[Block], start: int, attending: Sequence[PersonText], nominees: Sequence[str]
) -> RollCall | None:
    """Read one round of an election that starts in a block, if it includes one of the minute's `nominees`."""
    if not nominees or not follows_vote(body, start) or contains_any(body[start].text.lower(), _PUBLIC_ELECTION):
        return None
    roll = read_sides(body, start, attending, _candidates_in)
    if roll is None:
        return None
    if isinstance(roll.event, Division):
        names = [reference.nominee for reference, _ in roll.event.supporters]
    else:
        names = [roll.event.reference.nominee]
    is_nominated = any(name and is_same_candidate(name, nominee) for name in names for nominee in nominees)
    if not is_nominated or any(fills_several_seats(block.text) for block in body):
        return None  # with several seats, the second candidate has not lost
    return roll


def _candidates_in(block: Block, attending: Sequence[PersonText]) -> Headings:
    """Return the sides in a block, of which those in favour are each for a candidate."""
    text = block.full_text if (block.label or "").isdecimal() else block.text
    if block.table is not None:
        text = "; ".join(" ".join(cell.text for cell in row) for row in block.table.rows)
    if len(text) > MAX_ROLL_CHARS:
        return "", (), ""
    described = parse_described_side(text)
    if described is not None and (nominee := nominee_in(described.description)):  # "For Cllr Ash (5): ..."
        return "", [replace(described, reference=QuestionReference(nominee=nominee))], ""
    if (side := parse_side(text)) is not None and side.side != "ayes":
        return headings_in(block, attending)
    return _counted_candidates(with_plain_counts(text))


def _counted_candidates(text: str) -> Headings:
    """Read "Cllr Ash received 5 votes and Cllr Elm 3, with 1 abstention", or "Cllr Ash (2): Cllrs Fir and Oak"."""
    counts = _first_round(text)
    if not counts:
        return "", (), ""
    before = text[: counts[0].start].strip(" (")
    after = text[counts[-1].end :].strip(" ,;:)–-").lstrip(". ")
    vote = parse_vote(text[counts[0].start : sentence_end(text, counts[-1].end)])
    others = vote.counts if vote is not None else {}
    if len(counts) == 1 and ("noes" in others or is_name_list(before)):
        return "", (), ""  # a vote for and against one candidate, or the last of some voters with their total
    sides = [SideText("ayes", count.votes, reference=QuestionReference(nominee=count.name)) for count in counts]
    if len(counts) == 1 and is_name_list(after):
        return before, [replace(sides[0], names=after)], ""
    if "abstentions" in others:
        sides.append(SideText("abstentions", others["abstentions"]))
    return before, sides, after


def _first_round(text: str) -> list[CandidateCount]:
    """Return the counts up to the first candidate who is counted again."""
    counts: list[CandidateCount] = []
    for count in candidate_counts(text):
        if any(is_same_candidate(count.name, earlier.name) for earlier in counts):
            break
        counts.append(count)
    return counts
