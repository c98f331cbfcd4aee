"""Motions under construction, which of them a result is about, and the records made of them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.extractors.minutes.people import make_person
from agendaparse.extractors.minutes.votes import VoteDraft
from agendaparse.grammar.motions import MotionKind, strip_quotes
from agendaparse.grammar.people import PersonText
from agendaparse.grammar.results import Result
from agendaparse.grammar.votes import Outcome
from agendaparse.models import Motion
from agendaparse.roles.minutes.passages import texts


@dataclass(slots=True)
class MotionDraft:
    """A motion under construction."""

    kind: MotionKind
    proposer: PersonText | None = None
    seconder: PersonText | None = None
    text: str | None = None
    struck: list[str] = field(default_factory=list)
    outcome: Outcome | None = None
    vote: VoteDraft | None = None
    label: str | None = None
    formal: bool = True
    sources: list[Block] = field(default_factory=list)

    def say(self, words: Sequence[Block], *, above: bool = False) -> None:
        """Take in words that stand in passages of their own, below its movers or above them."""
        if words:
            self.text = strip_quotes(f"{self.text or ''} {texts(words)}") or None
            self.struck += [text for passage in words for text in passage.struck]
            told = sources_of(words)
            self.sources = [*told, *self.sources] if above else [*self.sources, *told]


def motion_records(drafts: Sequence[MotionDraft], ctx: Context) -> tuple[Motion, ...]:
    """The motions as records."""
    return tuple(
        Motion(
            kind=draft.kind,
            text=draft.text,
            struck=tuple(draft.struck),
            proposer=make_person(draft.proposer, draft.sources, ctx) if draft.proposer else None,
            seconder=make_person(draft.seconder, draft.sources, ctx) if draft.seconder else None,
            outcome=draft.outcome,
            vote=draft.vote.record(ctx) if draft.vote else None,
            label=draft.label,
            where=ctx.where(draft.sources),
        )
        for draft in drafts
    )


def motion_of(
    result: Result, motions: list[MotionDraft], put: MotionDraft | None, *, moved: bool
) -> MotionDraft | None:
    """Find the motion that a result is about.

    Args:
        result: What came of it, or that it was put.
        motions: Those of the minute so far; one that amendments have made is added.
        put: The one that was put to the vote last.
        moved: Whether the same paragraph tells who moved.
    """
    last = motions[-1] if motions else None
    if result.subject == "amendment":
        amendments = [m for m in motions if m.kind == "amendment"]
        named = [m for m in amendments if m.label == result.paragraph] if result.paragraph else []
        undecided = [m for m in amendments if m.outcome is None]
        if put is not None and put in undecided and not named:
            return put
        return next(iter([*named[-1:], *undecided[-1:], *(m for m in amendments[-1:] if m is put)]), None)
    if result.subject == "substantive" or result.amended:
        if last is None or (last.kind == "substantive" and (last.outcome is None or last is put)):
            return last
        return _substantive(motions)
    if moved and result.vote is not None and last is not None and last.outcome is None:
        return last
    believed = [m for m in motions if m.formal] or motions
    mains = [m for m in believed if m.kind != "amendment"] if result.subject is not None else []
    undecided = [m for m in mains or believed if m.outcome is None]
    if undecided:
        return _substantive(motions) if amended_since(motions, undecided[-1]) else undecided[-1]
    if result.subject is not None:
        return put if put is not None and put.kind != "amendment" else None
    return last if last is not None and last.vote is None and result.outcome in (None, last.outcome) else None


def _substantive(motions: list[MotionDraft]) -> MotionDraft:
    """The motion that carried amendments have made."""
    motions.append(MotionDraft("substantive"))
    return motions[-1]


def amended_since(motions: Sequence[MotionDraft], motion: MotionDraft) -> bool:
    """Say whether an amendment carried since has made another motion of it."""
    at = next(i for i, m in enumerate(motions) if m is motion)
    later = motions[at + 1 :]
    return motion.kind == "original" and any(m.kind == "amendment" and m.outcome == "carried" for m in later)
