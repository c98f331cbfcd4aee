"""Build the `Resolution` models of a minute: the kind of each, whom it recommends to, and its clauses."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document.texts import sources_of
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.body.decisions import Decision
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.debates.decision_kinds import DecisionKind, decision_kind, is_noting_clause, recommended_to
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.models import Evidence, Resolution, ResolutionClause

_TRAILING_LABEL = regex.compile(r"(?<!\S)[(\[]?[\p{L}\d]{1,4}(?:\.\d{1,3})*[.)\]]?\s*$")


def resolution_records(decisions: Sequence[Decision], ctx: Context) -> tuple[Resolution, ...]:
    """Return a model for each decision."""
    return tuple(_resolution(decision, ctx) for decision in decisions)


def _resolution(decision: Decision, ctx: Context) -> Resolution:
    text = decision.text
    kind, to = _classify(decision, text)
    where = _where(decision, ctx)
    clauses = _clauses(decision, text, ctx)
    if clauses and clauses[0].label != BULLET and kind != "recommended":  # bullets often only list things
        kinds = {clause.kind for clause in clauses}
        kind = "noted" if kinds == {"noted"} else "resolved"
    return Resolution(
        kind=kind,
        to=to,
        text=decision.subject + text,
        clauses=clauses,
        motion_index=decision.motion_index,
        basis=decision.basis,
        where=where,
    )


def _where(decision: Decision, ctx: Context) -> Evidence:
    """Cite the blocks of a decision, or only the lines of a sentence inside a paragraph."""
    if decision.sources:
        return ctx.where(decision.sources)
    is_sentence = decision.basis == "narrative" and not decision.continuation
    return ctx.where(sources_of([decision.first, *decision.continuation]), text=decision.text if is_sentence else None)


def _clauses(decision: Decision, text: str, ctx: Context) -> tuple[ResolutionClause, ...]:
    """Build the clauses. Each is classified together with the lead-in, which applies to them all."""
    if not decision.clauses:
        return ()
    lead_in = _TRAILING_LABEL.sub("", text[: max(0, text.find(decision.clauses[0].text))]).removesuffix(f"{BULLET} ")
    models = []
    for clause in decision.clauses:
        kind, to = _classify(decision, f"{lead_in} {clause.text}".strip())
        if kind == "resolved" and is_noting_clause(lead_in, clause.text):
            kind = "noted"
        where = ctx.where(decision.sources or sources_of(clause.blocks), text=clause.text if clause.inline else None)
        models.append(ResolutionClause(label=clause.label, text=clause.text, kind=kind, to=to, where=where))
    return tuple(models)


def _classify(decision: Decision, text: str) -> tuple[DecisionKind, str | None]:
    """Return the kind of a text under the decision's cue, and the body that it recommends to."""
    kind = decision_kind(text, decision.cue.verb)
    if decision.basis == "narrative" and decision.cue.verb != "noted" and kind == "noted" and "note" not in text:
        return "resolved", None  # "A quote was received and it was agreed to buy"
    if kind != "recommended":
        return kind, None
    cue = decision.first.text[decision.cue.start : decision.cue.end]
    return kind, name_case(recommended_to(f"{cue} {text}") or "") or None
