"""Build the `Motion` models of a minute from its debate."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.debate import Question, Tally, TallySide
from agendaparse.extractors.minutes.records.people import make_person
from agendaparse.models import Motion, Vote, VoteSide


def extract_motions(questions: Sequence[Question], ctx: Context) -> tuple[Motion, ...]:
    """Return a model for each question, and report those whose outcome the minutes contradict."""
    for question in questions:
        if question.conflicts:
            message = f"A motion that was {question.contradicted} is later given another outcome, so it has none."
            ctx.add_diagnostic("motion-outcome-conflict", message, question.conflicts)
        elif question.contradicted:
            ayes, noes = question.tally.sides["ayes"].count, question.tally.sides["noes"].count
            message = (
                f"A motion is called {question.contradicted} by {ayes} for and {noes} against, so it has no outcome."
            )
            ctx.add_diagnostic("vote-outcome-mismatch", message, question.sources)
    return tuple(_motion(question, ctx) for question in questions)


def _motion(question: Question, ctx: Context) -> Motion:
    return Motion(
        kind=question.kind,
        text=question.text,
        struck=tuple(question.struck),
        proposer=make_person(question.proposer, question.sources, ctx) if question.proposer else None,
        seconder=make_person(question.seconder, question.sources, ctx) if question.seconder else None,
        outcome=question.outcome,
        vote=_vote(question.tally, ctx) if question.tally else None,
        label=question.label,
        where=ctx.where(question.sources),
    )


def _vote(tally: Tally, ctx: Context) -> Vote:
    sides = {name: _side(side, tally, ctx) for name, side in tally.sides.items()}
    where = ctx.where(tally.sources, *(side.sources for side in tally.sides.values()))
    return Vote(**sides, unanimous=tally.unanimous, where=where)


def _side(side: TallySide, tally: Tally, ctx: Context) -> VoteSide:
    """Build one side; it is cited with the whole vote if it has no source of its own."""
    people = (make_person(voter, [], ctx, where=ctx.where(sources)) for voter, sources in side.voters)
    return VoteSide(count=side.count, people=tuple(people), where=ctx.where(side.sources or tally.sources))
