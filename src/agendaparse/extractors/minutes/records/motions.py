"""Build the `Motion` models of a minute from its debate."""

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.body.decisions import Decision
from agendaparse.extractors.minutes.debate.events import Question
from agendaparse.extractors.minutes.debate.tally import Tally, TallySide
from agendaparse.extractors.minutes.records.people import make_person
from agendaparse.models import Motion, Vote, VoteSide


def build_motions(questions: Sequence[Question], decisions: Sequence[Decision], ctx: Context) -> tuple[Motion, ...]:
    """Return a model for each question, and report those whose outcome the minutes contradict."""
    for question in questions:
        if question.unplaced:
            message = "A result names a candidate or an amendment that fits no motion, so it is left out."
            ctx.add_diagnostic("motion-unclaimed", message, question.unplaced)
        if question.in_doubt:
            message = "It is not clear which question a vote was on, or which side won, so a motion has no outcome."
            ctx.add_diagnostic("motion-unclaimed", message, question.in_doubt)
        if question.unrelated and question.outcome is None:
            message = "The decision after a motion has another act, subject or sum, so the motion has no outcome."
            ctx.add_diagnostic("motion-unclaimed", message, question.unrelated)
        if question.conflicts:
            message = f"A motion that was {question.contradicted} is also given another outcome, so it has none."
            if question.contradicted is None:
                message = "The votes in an election disagree with its result, so a nomination has no outcome."
            ctx.add_diagnostic("motion-outcome-conflict", message, question.conflicts)
        elif question.contradicted:
            ayes = question.tally.sides["ayes"].count
            noes = question.tally.sides["noes"].count
            message = (
                f"A motion is called {question.contradicted} by {ayes} for and {noes} against, so it has no outcome."
            )
            ctx.add_diagnostic("vote-outcome-mismatch", message, question.sources)
    decided = {decision.motion_index: decision for decision in reversed(decisions)}
    return tuple(_motion(question, decided.get(index), ctx) for index, question in enumerate(questions))


def _motion(question: Question, decision: Decision | None, ctx: Context) -> Motion:
    return Motion(
        kind=question.kind,
        text=question.text,
        struck=tuple(question.struck),
        proposer=make_person(question.proposer, question.sources, ctx) if question.proposer else None,
        seconder=make_person(question.seconder, question.sources, ctx) if question.seconder else None,
        outcome=question.outcome,
        vote=_vote(question.tally, ctx) if question.tally else None,
        label=question.label,
        where=ctx.where(question.sources, _borrowed_wording(question, decision)),
    )


def _borrowed_wording(question: Question, decision: Decision | None) -> Sequence[Block]:
    """The blocks of the resolution that a motion has its words from: "RESOLVED, on the motion of Ash: (1) that ..."."""
    if decision is None or decision.basis != "cue" or decision.text != question.text:
        return ()
    if decision.text in " ".join(source.text for source in question.sources):
        return ()
    return sources_of([decision.first, *decision.continuation])


def _vote(tally: Tally, ctx: Context) -> Vote:
    sides = {name: _side(side, tally, ctx) for name, side in tally.sides.items()}
    where = ctx.where(tally.sources, *(side.sources for side in tally.sides.values()))
    return Vote(**sides, unanimous=tally.unanimous, where=where)


def _side(side: TallySide, tally: Tally, ctx: Context) -> VoteSide:
    """Build one side; it is cited with the whole vote if it has no source of its own."""
    people = (make_person(voter, [], ctx, where=ctx.where(sources)) for voter, sources in side.voters)
    return VoteSide(count=side.count, people=tuple(people), where=ctx.where(side.sources or tally.sources))
