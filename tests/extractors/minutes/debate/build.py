"""Sentences to build debates from, and a short summary of a motion."""

from agendaparse.models import Motion
from tests.extractors.minutes.build import minutes_of

OPENING = "**PRESENT: Councillors Ann Ash (Chair), Ben Elm, Cy Fir, Di Oak and Eve Yew**\n**1. PIER**\n"
MOTION = "Councillor Ash moved, seconded by Councillor Elm, that the pier be let.\n"
AMENDMENT = "Councillor Fir moved as an amendment, seconded by Councillor Oak, that the pier be sold.\n"
SECOND_AMENDMENT = "Councillor Yew moved a further amendment, seconded by Councillor Oak, that it be painted.\n"
CLOSURE = "Councillor Yew moved, seconded by Councillor Elm, that the question be now put.\n"


def motions_of(*texts) -> tuple[Motion, ...]:
    return minutes_of(OPENING, *texts, "**2. ROADS**\nNothing.").items[0].motions


def summary(motion: Motion) -> str:
    """For example "amendment Fir lost 2-3"."""
    sides = (motion.vote.ayes, motion.vote.noes, motion.vote.abstentions) if motion.vote else ()
    counts = "-".join(str(side.count) for side in sides if side.count is not None)
    mover = motion.proposer.name.split()[-1] if motion.proposer else None
    return " ".join(part for part in (motion.kind, mover, motion.outcome, counts) if part)
