"""Join the statements about one vote: "The amendment was put", "For (6) ...", "Amendment lost" are one ballot."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import groupby, pairwise

from agendaparse.extractors.minutes.debate.events import Announced, Ballot, Division, Elected, Event, Moved, Resolved
from agendaparse.grammar.debates.questions import QuestionReference, may_be_whole
from agendaparse.grammar.names.attendees import surname


def join_ballots(events: Iterable[Event]) -> list[Event]:
    """Return the events with each run of ballots that describe the same vote joined, and linked to what follows."""
    joined: list[Event] = []
    for event in events:
        if joined and (vote := _as_one_vote(joined[-1], event)) is not None:
            joined[-1] = vote
        elif _repeats_division(joined[-2:], event):
            joined[-2] = _as_one_vote(joined[-2], event) or joined[-2]
        else:
            joined.append(event)
    for event, following in pairwise(event for event in joined if not isinstance(event, Announced)):
        if isinstance(event, Ballot):
            _note_what_follows(event, following)
        elif isinstance(event, Division) and isinstance(following, Ballot):
            _take_counts(event, following)
    _drop_lone_parts(joined)
    return joined


def _drop_lone_parts(events: Sequence[Event]) -> None:
    """Take "Recommendation 2" for the whole motion, unless there is another vote before the next motion or decision."""
    for _, run in groupby(events, lambda event: isinstance(event, Moved | Resolved)):
        ballots = [event for event in run if isinstance(event, Ballot)]
        if sum(ballot.result is not None and ballot.reference.kind != "amendment" for ballot in ballots) > 1:
            continue
        for ballot in ballots:
            if ballot.reference.part is not None and may_be_whole(ballot.reference.part):
                ballot.reference = replace(ballot.reference, part=None)


def _as_one_vote(first: Event, second: Event) -> Event | None:
    """Return the vote that two consecutive events both describe, which may be the first, completed; otherwise None."""
    match first, second:
        case Ballot(), Ballot() if _are_sides_of_division(first, second):  # "For the motion 9", "For the amendment 4"
            supporters = [(side.reference, side.tally.sides["ayes"]) for side in (first, second)]
            return Division(supporters, second.tally.sides.get("abstentions"), first.sources + second.sources)
        case Ballot(), Ballot() if _is_same_vote(first, second):  # "The motion was put", "Carried"
            _merge_into(first, second)
            return first
        case Ballot(), Division() if not (first.tally or first.outcome):
            return second  # "On a division there voted:" only announces it
        case Division(), Ballot() if first.is_election and _is_only_abstentions(second):
            return replace(first, abstentions=first.abstentions or second.tally.sides["abstentions"])
        case Division(), Division() if _is_same_division(first, second):
            return _with_counts(second, first) if _has_names(second) else _with_counts(first, second)
    return None


def _repeats_division(last_two: Sequence[Event], event: Event) -> bool:
    """Return whether the words of a decision give the counts of the division above it."""
    match last_two, event:
        case [Division() as division, Resolved()], Division() as counted:
            return _is_same_division(division, counted)
    return False


def _note_what_follows(ballot: Ballot, following: Event) -> None:
    """Record the resolution or the further vote after a ballot, which helps to show what the ballot was on."""
    if isinstance(following, Resolved):
        ballot.resolution = following.text
    elif isinstance(following, Elected):
        ballot.elected = following
    elif isinstance(following, Ballot) and following.result is not None:
        ballot.next_question = following.reference


def _take_counts(division: Division, result: Ballot) -> None:
    """Give both lists of names their counts, if the result below them is like "carried by 4 votes to 3"."""
    sides = [side for _, side in division.supporters]
    printed = {side.count for name, side in result.tally.sides.items() if name != "abstentions"}
    if len(sides) == 2 and printed == {side.size for side in sides}:
        for side in sides:
            side.count = side.size


def _are_sides_of_division(first: Ballot, second: Ballot) -> bool:
    """Return whether two ballots give only the supporters of an amendment and only those of the motion."""
    only_supporters = set(first.tally.sides) == set(second.tally.sides) - {"abstentions"} == {"ayes"}
    kinds = {first.reference.kind, second.reference.kind}
    return only_supporters and first.outcome is None and kinds == {"amendment", "motion"}


def _is_only_abstentions(ballot: Ballot) -> bool:
    return ballot.tally.sides.keys() == {"abstentions"} and ballot.outcome is None


def _has_names(division: Division) -> bool:
    return any(side.voters for _, side in division.supporters)


def _is_same_division(first: Division, second: Division) -> bool:
    """Return whether one division gives the names and the other the counts of the same vote, in either order."""
    sizes = [
        {reference.kind or _candidate(reference): side.size for reference, side in division.supporters}
        for division in (first, second)
    ]
    return _has_names(first) != _has_names(second) and sizes[0] == sizes[1]


def _with_counts(named: Division, counted: Division) -> Division:
    for _, side in named.supporters:
        side.count = side.size
    return Division(named.supporters, named.abstentions or counted.abstentions, counted.sources + named.sources)


def _is_same_vote(first: Ballot, second: Ballot) -> bool:
    """Return whether the second ballot can continue the first.

    A tally and an outcome that contradict each other stay separate, so that the machine can try another question.
    """
    if first.tally.contradicts(second.outcome) or second.tally.contradicts(first.outcome):
        return False
    if first.outcome and second.outcome and first.outcome != second.outcome:
        return False
    if first.outcome and second.unmoved and second.unmoved.is_new:
        return False
    if second.with_movers or (second.put and first.outcome) or not first.tally.is_completed_by(second.tally):
        return False
    return not _is_another_count(first, second) and _is_same_question(first, second)


def _is_another_count(first: Ballot, second: Ballot) -> bool:
    """Return whether the second ballot starts a new vote after one that was counted, even with the same numbers."""
    if not first.tally.is_counted:
        return False
    if second.put:
        return second.tally.is_counted or second.outcome is None
    return second.tally.is_counted and first.outcome is not None and second.outcome is not None


def _is_same_question(first: Ballot, second: Ballot) -> bool:
    a, b = first.reference, second.reference
    details = (
        (a.paragraph, b.paragraph),
        (a.mover, b.mover),
        (a.ordinal, b.ordinal),
        (a.part, b.part),
        (a.group, b.group),
        (a.aim, b.aim),
        (_candidate(a), _candidate(b)),
    )
    if any(x is not None and y is not None and x != y for x, y in details):
        return False
    if a.part is not None and b.part is None and second.put:
        return False
    if b.kind is None or a.kind == b.kind:
        return True
    if first.outcome is not None and not (second.tally or second.outcome):  # it announces the next vote
        return False
    if a.kind is None:
        return first.outcome is None or b.kind == "motion"
    if a.kind == "motion":  # "The motion was put" may refer to any question
        return not first.tally or b.kind != "amendment"
    if b.kind == "motion" and a.kind in ("amendment", "procedural"):
        return first.outcome is None and not second.put
    return b.kind == "motion"


def _candidate(reference: QuestionReference) -> str | None:
    return surname(reference.nominee) if reference.nominee else None


def _merge_into(first: Ballot, second: Ballot) -> None:
    first.reference = _most_specific(first.reference, second.reference)
    first.put = first.put or second.put
    first.has_term_of_voting = first.has_term_of_voting or second.has_term_of_voting
    first.is_first_mention = first.is_first_mention or second.is_first_mention
    first.follows_narrative = first.follows_narrative or second.follows_narrative
    first.tally.update(second.tally)
    first.rejects_request = first.rejects_request or (second.rejects_request and first.outcome is None)
    first.outcome = first.outcome or second.outcome
    first.unmoved = first.unmoved or second.unmoved
    first.decided = first.decided or second.decided
    first.description = first.description or second.description
    first.sources += second.sources


def _most_specific(a: QuestionReference, b: QuestionReference) -> QuestionReference:
    return replace(
        a,
        kind=b.kind or a.kind if a.kind in (None, "motion") else a.kind,
        paragraph=a.paragraph or b.paragraph,
        mover=a.mover or b.mover,
        is_movers_amendment=a.is_movers_amendment or b.is_movers_amendment,
        ordinal=a.ordinal or b.ordinal,
        part=a.part or b.part,
        group=a.group or b.group,
        aim=a.aim or b.aim,
        nominee=a.nominee or b.nominee,
    )
