"""Ground the motions of a minute, and their votes."""

from collections.abc import Iterator, Sequence

from agendaparse import models
from agendaparse.grammar.debates.vote_words import reworded
from agendaparse.grammar.debates.votes import VoteText, outcome_of, parse_vote
from agendaparse.model_reader import answer
from agendaparse.model_reader.ground import values
from agendaparse.model_reader.ground.builder import RecordBuilder
from agendaparse.model_reader.ground.placed import Placed, placed_at
from agendaparse.model_reader.ground.values import Choice, Grounder

SIDES = ("ayes", "noes", "abstentions")


def ground_motions(given: Sequence[answer.Motion], ground: Grounder) -> Iterator[Placed[models.Motion]]:
    """Yield each motion for which a pointer is found."""
    outcomes = [ground.choice(motion.outcome, motion.outcome_words, _read_outcome) for motion in given]
    for motion, outcome in zip(given, outcomes, strict=True):
        fields = RecordBuilder(ground)
        if motion.kind is not None:
            fields.stated["kind"] = motion.kind
        fields.read("text", motion.text, values.text)
        fields.read("proposer", motion.mover, ground.person_or_office)
        fields.read("seconder", motion.seconder, ground.person_or_office)
        fields.choose("outcome", outcome._replace(contradiction=None) if _lost_to_rival(outcome, outcomes) else outcome)
        vote = _vote(motion, ground)
        if vote.stated:
            fields.stated["vote"] = vote.build(models.Vote)
            fields.spans += vote.spans
        if fields.spans:
            yield placed_at(fields.build(models.Motion), fields.spans)


def is_blank(vote: models.Vote) -> bool:
    """Whether a vote has no value, because each was denied or given to another motion."""
    sides = (vote.ayes, vote.noes, vote.abstentions)
    return not vote.unanimous and all(side.count is None and not side.people for side in sides)


def _read_outcome(words: str) -> models.MotionOutcome | None:
    return outcome_of(reworded(words).text)


def _lost_to_rival(outcome: Choice[models.MotionOutcome], outcomes: Sequence[Choice[models.MotionOutcome]]) -> bool:
    """Whether a motion is lost by the words that carry another: "The Motion was carried by 8 votes to 6"."""
    if outcome.chosen != "lost" or outcome.span is None:
        return False
    carrying = (other.span for other in outcomes if other.chosen == "carried" and other.span)
    return any(map(outcome.span.overlaps, carrying))


def _vote(motion: answer.Motion, ground: Grounder) -> RecordBuilder:
    vote = RecordBuilder(ground)
    words = ground.span(motion.unanimous_words)
    if words is not None and (parse_vote(f"carried {words.text}") or VoteText()).unanimous:
        vote.stated["unanimous"] = True
        vote.spans.append(words)
    elif motion.unanimous_words == "":
        vote.stated["unanimous"] = False
    for name in SIDES:
        side = _side(getattr(motion, name) or answer.Side(), ground)
        if side.stated:
            vote.stated[name] = side.build(models.VoteSide)
            vote.spans += side.spans
    return vote


def _side(given: answer.Side, ground: Grounder) -> RecordBuilder:
    side = RecordBuilder(ground)
    side.read("count", given.count, values.count)
    if given.names == []:
        side.stated["people"] = ()
    for pointer in given.names or ():
        person, name = ground.value(pointer, ground.person_or_office)
        if name is not None:
            side.stated.setdefault("people", []).append(person)
            side.spans.append(name)
    return side
