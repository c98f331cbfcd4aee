"""Recorded votes and divisions: the sides, with their names in the same line, in the lines below or in columns."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.document import Block, RoleName, Table
from agendaparse.document.texts import sources_of
from agendaparse.extractors.minutes.debate.events import Ballot, Division
from agendaparse.extractors.minutes.debate.tally import MAX_VOTES, Tally, TallySide, VoteSource
from agendaparse.extractors.minutes.headings.subheadings import is_label_within_item
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.counts import parse_count
from agendaparse.grammar.debates.motion_lines import LinePart, parts_of
from agendaparse.grammar.debates.nominations import is_same_candidate
from agendaparse.grammar.debates.questions import QuestionReference
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.debates.roll_calls import (
    SideText,
    find_introduced_side,
    find_roll,
    parse_described_side,
    parse_division_column,
    parse_side,
)
from agendaparse.grammar.debates.voters import (
    NO_VOTERS,
    TITLE_ONLY,
    find_listed_voters,
    find_voters,
    is_known,
    is_name_list,
    split_count,
    starts_with_voter,
)
from agendaparse.grammar.names.job_titles import ATTENDING
from agendaparse.grammar.names.members import is_vacancy
from agendaparse.grammar.names.parse import PersonText, is_person_name, starts_with_person
from agendaparse.grammar.text import contains_any, folded_words
from agendaparse.grammar.values import parse_int

LEAD_IN_BLOCKS = 3  # above the counts, which may be the only ones to mention the vote
MIN_VOTERS_CALLED = 3  # one by one, for the roll to be complete without any vote against
MAX_SIDES = 30  # of one vote, in which each candidate has a side
MAX_ENTRY_CHARS = 80  # of one voter with a remark
ROW_TOLERANCE = 4.0  # points between the tops of two headings that are side by side
COLUMN_TOLERANCE = 40.0  # points by which a name may start to the left of its heading

_TOTAL = regex.compile(r"(?:total(?:\s+votes)?[\s:=–-]*\(?|\()(?P<count>\d{1,3})\)?\.?", regex.IGNORECASE)  # "Total: 4"
_VOTE_WORDS = ("vot", "ballot", "show of hands")

Headings = tuple[str, Sequence[SideText], str]
"""The text before the headings of sides in a block, the headings, and the text after their names."""


@dataclass(slots=True)
class RollSide:
    """The heading of one side and the voters found for it so far."""

    heading: SideText
    votes: TallySide = field(default_factory=TallySide)
    block: Block | None = None  # of the heading
    voters_before: int = 0  # on all sides, when it was headed
    mentions: int = 0  # of the side: one for each voter in "Ash aye, Elm aye"

    def is_beside(self, other: RollSide) -> bool:
        """Whether a later heading is in the same row. In plain text it is a column further right, before any voter."""
        if self is other or self.block is None or other.block is None:
            return self is other
        if (own := self.block.first_line_box) and (theirs := other.block.first_line_box):
            return abs(own.top - theirs.top) <= ROW_TOLERANCE
        is_waiting = self.heading.count != 0 and self.voters_before == other.voters_before  # unlike "Against: None"
        return is_waiting and other.block.left - self.block.left > COLUMN_TOLERANCE


@dataclass(slots=True)
class Roll:
    """The sides of a recorded vote, before it is known whether they make a ballot or a division."""

    sides: list[RollSide] = field(default_factory=list)

    def side(self, heading: SideText) -> RollSide:
        """Return the side with this heading, and add it if it is new."""
        found = self.find(heading)
        if found is None:
            self.sides.append(found := RollSide(heading))
        return found

    def find(self, heading: SideText) -> RollSide | None:
        """Return the side that has the same heading, if any."""
        same = (side for side in self.sides if side.heading.side == heading.side)
        if heading.side == "ayes" and not any(side.heading.side == "noes" for side in self.sides):
            same = (side for side in same if not _are_rivals(side.heading.reference, heading.reference))
        return next(same, None)

    @property
    def is_public_election(self) -> bool:
        """Whether it has more candidates, or more votes for them, than a vote of a council can have."""
        votes = [side.votes.size for side in self.sides if side.heading.reference.nominee is not None]
        return len(votes) > MAX_SIDES or (len(votes) > 1 and sum(votes) > MAX_VOTES)

    def to_event(self, blocks: Sequence[Block]) -> Ballot | Division | None:
        """Return the roll as an event; None if it has too little to be a vote."""
        sources = list(sources_of(blocks))
        known = [side for side in self.sides if side.votes.voters or side.votes.count is not None]
        votes = {side.heading.side: side.votes for side in known if side.heading.side is not None}
        if any(side.heading.is_on_rejection for side in known):  # the rejection may itself be what was moved
            return Ballot(QuestionReference(), sources=sources)
        supporters = [(side.heading.reference, side.votes) for side in known if side.heading.side == "ayes"]
        if len(supporters) > 1:
            return Division(supporters, votes.get("abstentions"), sources)
        if len(votes) < 2 and not any(side.voters for side in votes.values()):
            return None
        if self._has_lost_columns(known):
            return Ballot(QuestionReference(), sources=sources)
        last = self.sides[-1]
        if last.heading.side is not None and self._last_side_names_everyone():
            votes[last.heading.side] = replace(last.votes, voters=[])
        return _ballot(known, Tally(votes, sources=list(sources)), sources)

    def _has_lost_columns(self, known: Sequence[RollSide]) -> bool:
        """Whether headings without counts come first, and all the names follow the last of them."""
        *others, last = self.sides
        has_bare_headings = last.votes.count is None and not any(side.heading.names for side in others)
        return bool(others) and has_bare_headings and known == [last] and last.block is not None

    def _last_side_names_everyone(self) -> bool:
        """Whether the counts show that the last names are those of every side: "For 2, Against 1: Ash, Elm, Oak"."""
        *others, last = self.sides
        unnamed = sum(side.votes.count or 0 for side in others if not side.votes.voters)
        if not unnamed or not last.votes.count:
            return False
        return len(last.votes.voters) == unnamed + last.votes.count


def _ballot(sides: Sequence[RollSide], tally: Tally, sources: list[Block]) -> Ballot:
    kind = next((side.heading.reference.kind for side in sides if side.heading.reference.kind), None)
    all_said_aye = tally.sides.keys() == {"ayes"} and sides[0].mentions >= MIN_VOTERS_CALLED
    return Ballot(
        QuestionReference(kind, aim=sides[0].heading.reference.aim, nominee=sides[0].heading.reference.nominee),
        tally=tally,
        outcome="carried" if all_said_aye else None,
        sources=sources,
        description=next((side.heading.description for side in sides if side.heading.side == "ayes"), ""),
        may_be_survey=any(side.heading.may_be_survey for side in sides) and "abstentions" not in tally.sides,
    )


@dataclass(frozen=True, slots=True)
class RollCall:
    """A recorded vote in the body of a minute.

    Attributes:
        event: The vote.
        end: The index after its last block.
        before: The text of its first block before the first side.
        after: The text of its last block after the last side.
    """

    event: Ballot | Division
    end: int
    before: str = ""
    after: str = ""


def read_roll_call(body: Sequence[Block], start: int, attending: Sequence[PersonText]) -> RollCall | None:
    """Read a recorded vote that starts in the block at `start`."""
    if (in_rows := _read_rows(body, start, attending)) is not None:
        return in_rows
    if _heads_division(body[start : start + 2]):
        return read_sides(body, start, attending, _column_headings_in)
    return (
        _read_described(body, start, attending)
        or read_sides(body, start, attending, headings_in)
        or _read_introduced(body, start, attending)
    )


def mentions_vote(blocks: Sequence[Block]) -> bool:
    """Return whether some blocks speak of voting, without which a number beside a name may be anything."""
    return any(contains_any(block.text.lower(), _VOTE_WORDS) for block in blocks)


def follows_vote(body: Sequence[Block], start: int) -> bool:
    """Return whether a block, or one just above it, speaks of voting."""
    return mentions_vote(body[max(0, start - LEAD_IN_BLOCKS) : start + 1])


def _heads_division(blocks: Sequence[Block]) -> bool:
    """Return whether two blocks are "Motion" and "Amendment" side by side. One above the other, they are captions."""
    if len(blocks) < 2 or blocks[1].left <= blocks[0].left + COLUMN_TOLERANCE:
        return False
    return all(parse_division_column(block.text) is not None for block in blocks)


def _column_headings_in(block: Block, attending: Sequence[PersonText]) -> Headings:
    column = parse_division_column(block.text)
    return headings_in(block, attending) if column is None else ("", [column], "")


def _read_described(body: Sequence[Block], start: int, attending: Sequence[PersonText]) -> RollCall | None:
    """Read a vote that starts with a heading such as "For letting the pier", if it is counted on both sides."""
    first = parse_described_side(body[start].text)
    if first is None or find_roll(body[start].text) is not None or not follows_vote(body, start):
        return None
    above = parse_described_side(body[start - 1].text) if start else None
    if above is not None and above.side == "ayes" and above.count is not None:
        return None  # a choice between options, of which any may be the motion
    roll = read_sides(body, start, attending, _any_headings_in)
    if roll is None or not isinstance(roll.event, Ballot) or not {"ayes", "noes"} <= roll.event.tally.sides.keys():
        return None
    may_be_speakers = first.may_be_survey and roll.event.tally.sides["ayes"].count is None
    return None if may_be_speakers else roll


def _read_introduced(body: Sequence[Block], start: int, attending: Sequence[PersonText]) -> RollCall | None:
    """Read a vote whose first names follow a sentence. The sentence may also say what was put, so it is read too."""
    sentence = body[start]
    side = find_introduced_side(sentence.text) if sentence.table is None else None
    if side is None:
        return None

    def find_headings(block: Block, attending: Sequence[PersonText]) -> Headings:
        return (block.text, [side], "") if block is sentence else headings_in(block, attending)

    roll = read_sides(body, start, attending, find_headings)
    if roll is None or not isinstance(roll.event, Ballot):
        return None
    introduced = next(iter(roll.event.tally.sides.items()), None)
    return roll if introduced is not None and introduced[0] == side.side and introduced[1].voters else None


def _any_headings_in(block: Block, attending: Sequence[PersonText]) -> Headings:
    usual = headings_in(block, attending)
    described = None if usual[1] else parse_described_side(block.text)
    return usual if described is None else ("", [described], "")


def read_sides(
    body: Sequence[Block],
    start: int,
    attending: Sequence[PersonText],
    find_headings: Callable[[Block, Sequence[PersonText]], Headings],
) -> RollCall | None:
    """Read consecutive sides with their voters, from the block at `start`."""
    roll = Roll()
    before = ""
    after = ""
    end = start
    current: RollSide | None = None
    for index in range(start, len(body)):
        block = body[index]
        if current is not None:
            block = _take_total(block, current, roll)
            if _is_filler(block):
                continue
        lead, headings, tail = find_headings(block, attending)
        if headings and (current is None or (not lead and _are_new(roll, headings))):
            before, after = before or lead, tail
            for heading in headings:
                current = _add_side(roll, heading, block, attending)
        elif current is None or headings:
            break
        elif not _add_names(side := _side_above(roll, current, block), block, attending):
            if not _is_within_list(roll, side, body[index - 1 : index + 2], attending):
                break
            add_voters(side.votes, block.text, block.sources, attending)
        if roll.is_public_election:
            return None
        end = index + 1
        if after:
            break
    if end == start or (end == start + 1 and _is_left_to_results(roll, body[start])):
        return None
    event = roll.to_event(body[start:end])
    return RollCall(event, end, before, after) if event is not None else None


def _is_filler(block: Block) -> bool:
    is_page_number = not block.text and not _TOTAL.fullmatch(block.full_text)
    return is_page_number or TITLE_ONLY.fullmatch(block.text) is not None


def _take_total(block: Block, side: RollSide, roll: Roll) -> Block:
    """Give a side the count that labels the block below its names, if any, and return the block without it."""
    if not _starts_with_total(block, side, roll):
        return block
    side.votes.add(block.sources, len(side.votes.voters))
    return replace(block, label=None) if block.text else block


def _starts_with_total(block: Block, side: RollSide, roll: Roll) -> bool:
    """Return whether the label of a block is the count of the names above it, which had a line of its own."""
    total = len(side.votes.voters)
    if block.label == str(total) and total and side.votes.count is None:  # or else the number of a paragraph
        following = parse_side(block.text)
        return roll.sides[0].votes.count is not None if following is None else ":" in block.text
    return block.label == f"({total})"


def _read_rows(body: Sequence[Block], start: int, attending: Sequence[PersonText]) -> RollCall | None:
    """Read rows of a name and, to its right, the vote, which must not be taken for the heading of the next name."""
    roll = Roll()
    end = start
    at = start
    while at + 1 < len(body):
        name = body[at]
        is_beside = body[at + 1].left > body[at].left + COLUMN_TOLERANCE
        side = parse_side(body[at + 1].text) if is_beside else None
        is_row = not side.names and side.count is None if side else at > start  # an absent member has no vote
        if not (is_row and (_is_voter(name.text, attending) or is_person_name(name.text))):
            break
        at += 2 if is_beside else 1
        if side is not None:
            _add_side(roll, replace(side, names=name.text), name, attending)
            end = at
    if end == start:
        return None
    is_list = sum(len(roll_side.votes.voters) for roll_side in roll.sides) >= MIN_VOTERS_CALLED
    event = roll.to_event(body[start:end]) if is_list else None
    return RollCall(event, end) if event is not None else None


def _is_left_to_results(roll: Roll, block: Block) -> bool:
    """Return whether a roll of one block has no names, and `find_results` reads its counts with their outcome."""
    is_contest = sum(side.heading.reference.nominee is not None for side in roll.sides) > 1
    if is_contest or any(side.votes.voters for side in roll.sides):
        return False
    counted = any(result.vote is not None and len(result.vote.counts) > 1 for result in find_results(block.text))
    return counted or not {"ayes", "noes"} <= {side.heading.side for side in roll.sides}


def add_voters(side: TallySide, text: str, sources: Sequence[VoteSource], attending: Sequence[PersonText]) -> bool:
    """Add the names in a text to a side, and return whether there were any."""
    voters = find_voters(text, None if side.voters else side.count, attending) if text else []
    if voters:
        side.add(sources, split_count(text)[1], voters)
    return bool(voters)


def headings_in(block: Block, attending: Sequence[PersonText]) -> Headings:
    """Return the headings of sides in a block, with the text around them."""
    if block.table is not None:
        return "", _side_in_table(block.table, attending), ""
    label_is_count = block.label is not None and block.label.isdecimal()  # "1 Member abstained"
    text = block.full_text if label_is_count else block.text
    if (found := find_roll(text)) is not None:
        return text[: found.start].strip(), found.sides, text[found.end :].strip()
    column = parse_division_column(text)
    return "", (column,) if column is not None and column.count is not None else (), ""


def _side_in_table(table: Table, attending: Sequence[PersonText]) -> list[SideText]:
    """Return the side that has a table to itself: its heading in the first cell, and members in all the others."""
    first, *rest = [cell.text for cell in table.cells if cell.text] or [""]
    side = parse_side(first)
    if side is None or side.names or not rest or not all(is_known(text, attending) for text in rest):
        return []
    return [replace(side, names="; ".join(rest))]


def _are_rivals(a: QuestionReference, b: QuestionReference) -> bool:
    if a.nominee and b.nominee:
        return not is_same_candidate(a.nominee, b.nominee)
    return a != b and a.kind is not None and b.kind is not None and "amendment" in (a.kind, b.kind)


def _are_new(roll: Roll, headings: Sequence[SideText]) -> bool:
    """Return whether headings continue a roll. A side may be headed twice: first with its count, then its names."""
    earlier = ((roll.find(heading), heading) for heading in headings if heading.side is not None)
    return all(
        side is None or (not side.votes.voters and heading.count in (None, side.votes.count))
        for side, heading in earlier
    )


def _add_side(roll: Roll, heading: SideText, block: Block, attending: Sequence[PersonText]) -> RollSide:
    side = roll.side(heading)
    side.block = block
    side.mentions = side.mentions + 1
    side.voters_before = sum(len(roll_side.votes.voters) for roll_side in roll.sides)
    side.votes.add(block.sources, heading.count)
    add_voters(side.votes, heading.names, block.sources, attending)
    return side


def _side_above(roll: Roll, current: RollSide, block: Block) -> RollSide:
    """Return the side that a block of names belongs to: the last one headed, or of several in a row the one above."""
    row = [(side.block.left, side) for side in roll.sides if side.block is not None and side.is_beside(current)]
    if len({left for left, _ in row}) < 2 or block.table is not None:
        return current
    return min(row, key=lambda entry: (entry[0] > block.left + COLUMN_TOLERANCE, abs(entry[0] - block.left)))[1]


def _add_names(side: RollSide, block: Block, attending: Sequence[PersonText]) -> bool:
    """Add a block or a table of names to a side that still lacks some, and return whether that was possible."""
    votes = side.votes
    if block.attached(RoleName.VOTE):
        return _add_listed_names(votes, block, attending)
    text = _names_in(block.table) if block.table is not None else block.text
    if not votes.voters and text.strip(" .").lower() in NO_VOTERS:
        votes.add(block.sources, 0)
        return True
    if votes.voters and (total := _TOTAL.fullmatch(block.full_text)) is not None:
        votes.add(block.sources, parse_int(total["count"]))
        return True
    if votes.voters and parse_count(block.full_text) == len(votes.voters):  # another number may be the page's
        votes.add(block.sources, len(votes.voters))
        return True
    if votes.count is not None:
        lacks_names = len(votes.voters) < votes.count
    else:
        lacks_names = not votes.voters or starts_with_voter(text, attending)
    if block.number is not None and block.number.kind == "letter" and block.number.value.isupper():
        text = block.full_text  # an initial
    return lacks_names and not _is_part_of_motion(text) and add_voters(votes, text, block.sources, attending)


def _add_listed_names(votes: TallySide, block: Block, attending: Sequence[PersonText]) -> bool:
    """Add the names that `join_voter_lists` attached to a block, and return whether they are voters."""
    entries = block.attached(RoleName.VOTE)
    is_titled = TITLE_ONLY.fullmatch(block.text.partition(" ")[0]) is not None
    found = find_listed_voters([entry.text for entry in entries], votes.count, attending, is_titled=is_titled)
    for entry, voters in zip(entries, found, strict=True):
        if voters:
            votes.add(entry.sources, voters=voters)
    return any(found)


def _is_within_list(roll: Roll, side: RollSide, lines: Sequence[Block], attending: Sequence[PersonText]) -> bool:
    """Return whether the second of three lines, which is not a plain name, is an entry of a side's list.

    It is if it may be one, and is followed by a voter, or is between a voter and the next side.
    """
    if len(lines) < 3 or (side.votes.count is not None and len(side.votes.voters) >= side.votes.count):
        return False
    above, line, below = lines
    if line.table is not None or not _may_be_entry(line.text, attending):
        return False
    lead, headings, _ = headings_in(below, attending)
    if headings:
        return not lead and _are_new(roll, headings) and _is_voter(above.text, attending)
    return _is_voter(below.text, attending) and (not side.votes.voters or _is_voter(above.text, attending))


def _may_be_entry(text: str, attending: Sequence[PersonText]) -> bool:
    """Return whether a short line may be an entry. Any other may head people who did not vote: "Out of the room"."""
    if len(text) > MAX_ENTRY_CHARS or text.endswith(":") or _is_part_of_motion(text):
        return False
    words = folded_words(text)
    names_attendee = any(is_known(word, attending) for word in words)
    is_name = starts_with_person(text) or (is_person_name(text) and not ATTENDING.match(text))  # not "Arrived Late"
    return names_attendee or is_name or is_vacancy(text) or not words


def _is_voter(text: str, attending: Sequence[PersonText]) -> bool:
    return starts_with_voter(text, attending) and is_name_list(text) and parse_side(text) is None


def _is_part_of_motion(text: str) -> bool:
    """Return whether a line is the outcome or another part of a motion. "Motion Carried" is capitalised like a name."""
    return bool(parts_of(text) - {LinePart.NAME, LinePart.SERIAL}) or is_label_within_item(text)


def _names_in(table: Table) -> str:
    return "; ".join(block.full_text for cell in table.cells for block in cell.blocks if block.text)
