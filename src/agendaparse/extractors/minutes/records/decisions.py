"""Build the `Resolution` models of a minute: the kind of each, whom it recommends to, and its clauses."""

from collections.abc import Sequence

from agendaparse.document.texts import sources_of
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.body.decisions import Decision
from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.decisions.kinds import (
    DecisionKind,
    clause_kind,
    decides,
    recommended_to,
    without_advice_of_others,
    without_report_wording,
)
from agendaparse.grammar.decisions.lead_ins import lead_ins_of
from agendaparse.grammar.decisions.sentences import ItemContext
from agendaparse.models import Evidence, Resolution, ResolutionClause


def resolution_records(decisions: Sequence[Decision], meeting: ItemContext, ctx: Context) -> tuple[Resolution, ...]:
    """Return a model for each decision."""
    return tuple(_resolution(decision, meeting, ctx) for decision in decisions)


def _resolution(decision: Decision, meeting: ItemContext, ctx: Context) -> Resolution:
    text = decision.text
    where = _where(decision, ctx)
    clauses = _clauses(decision, text, meeting, ctx)
    kind, to = _kind_of_whole(decision, clauses, meeting)
    return Resolution(
        kind=kind,
        to=to,
        text=decision.subject + text,
        clauses=clauses,
        motion_index=decision.motion_index,
        basis=decision.basis,
        where=where,
    )


def _kind_of_whole(
    decision: Decision, clauses: Sequence[ResolutionClause], meeting: ItemContext
) -> tuple[DecisionKind, str | None]:
    """Return the kind of a decision, which agrees with its clauses, and the body that it recommends to."""
    acts = [clause for clause in clauses if clause.kind != "noted"]
    advice = [clause for clause in acts if clause.kind == "recommended"]
    if acts and not advice:
        return "resolved", None
    kind, to = _classify(decision, "", decision.text, meeting)
    if advice and (kind == "recommended" or len(advice) == len(acts)):
        return "recommended", advice[0].to or to
    if acts:
        return "resolved", None
    if clauses and not decides(decision.text.partition(clauses[0].text)[0]):  # "To buy a boat, and to note:"
        return "noted", None
    return kind, to


def _where(decision: Decision, ctx: Context) -> Evidence:
    """Cite the blocks of a decision, or only the lines of a sentence inside a paragraph."""
    if decision.sources:
        return ctx.where(decision.sources)
    is_sentence = decision.basis == "narrative" and not decision.continuation
    return ctx.where(sources_of([decision.first, *decision.continuation]), text=decision.text if is_sentence else None)


def _clauses(decision: Decision, text: str, meeting: ItemContext, ctx: Context) -> tuple[ResolutionClause, ...]:
    """Build the clauses, each with the kind that it has under its own lead-in."""
    models: list[ResolutionClause] = []
    lead_ins = lead_ins_of(text, (clause.text for clause in decision.clauses))
    for clause, lead_in in zip(decision.clauses, lead_ins, strict=True):
        kind, to = _classify(decision, lead_in, clause.text, meeting)
        where = ctx.where(decision.sources or sources_of(clause.blocks), text=clause.text if clause.inline else None)
        models.append(ResolutionClause(label=clause.label, text=clause.text, kind=kind, to=to, where=where))
    return tuple(models)


def _classify(decision: Decision, lead_in: str, wording: str, meeting: ItemContext) -> tuple[DecisionKind, str | None]:
    """Return the kind of a wording under a lead-in and the decision's cue, and the body that it recommends to."""
    lead_in = without_report_wording(lead_in, meeting.is_called)
    wording = without_report_wording(wording, meeting.is_called)
    wording = without_advice_of_others(lead_in, wording, meeting.is_own_body)
    kind = clause_kind(lead_in, wording, decision.cue.verb)
    text = f"{lead_in} {wording}".strip()
    if (
        decision.basis == "narrative"
        and decision.cue.verb != "noted"
        and kind == "noted"
        and "note" not in text.lower()
    ):
        return "resolved", None  # "A quote was received and it was agreed to buy"
    if kind != "recommended":
        return kind, None
    cue = decision.first.text[decision.cue.start : decision.cue.end]
    return kind, name_case(recommended_to(f"{cue} {text}") or "") or None
