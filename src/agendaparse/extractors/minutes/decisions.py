"""Resolutions of a minute: what each does, to whom it is addressed, and its clauses."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.extractors.minutes.passages import cite
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.clauses import split_clauses
from agendaparse.grammar.decision_kinds import decision_kind, recommended_to
from agendaparse.grammar.naming import name_case
from agendaparse.models import Clause, Resolution, ResolutionClause
from agendaparse.roles.minutes.continuation import starts_list
from agendaparse.roles.minutes.decisions import Decision
from agendaparse.roles.minutes.passages import texts

_LABEL_LAST = regex.compile(r"(?<!\S)[(\[]?[\p{L}\d]{1,4}[.)\]]?\s*$")


def resolution_records(decisions: Sequence[Decision], ctx: Context) -> tuple[Resolution, ...]:
    """The decisions as records."""
    records = []
    for decision in decisions:
        text = decision.text
        clauses = _clauses(decision, ctx)
        kind = decision_kind(text, decision.formula.verb)
        records.append(
            Resolution(
                kind=kind,
                to=_addressed(decision, text) if kind == "recommended" else None,
                text=text,
                clauses=clauses,
                where=cite([decision.first, *decision.members], ctx),
            )
        )
    return tuple(records)


def _addressed(decision: Decision, text: str) -> str | None:
    """The body that words of a decision recommend to."""
    opening = decision.first.text[decision.formula.start : decision.formula.end]
    return name_case(recommended_to(f"{opening} {text}") or "") or None


def _clauses(decision: Decision, ctx: Context) -> tuple[ResolutionClause, ...]:
    """The clauses, each with what it does: the words that lead to them hold for all, else each speaks for itself."""
    found = _clause_texts(decision, ctx)
    if not found:
        return ()
    text = decision.text
    lead = _LABEL_LAST.sub("", text[: max(0, text.find(found[0].text))])
    made: list[ResolutionClause] = []
    for clause in found:
        whole = f"{lead} {clause.text}".strip()
        kind = decision_kind(whole, decision.formula.verb)
        to = _addressed(decision, whole) if kind == "recommended" else None
        made.append(ResolutionClause(label=clause.label, text=clause.text, kind=kind, to=to, where=clause.where))
    return tuple(made)


def _clause_texts(decision: Decision, ctx: Context) -> tuple[Clause, ...]:
    labelled = [p for p in decision.members if p.number is not None and p.label is not None]
    inline = split_clauses(decision.text) if not labelled or not starts_list(labelled[0]) else []
    if inline or not labelled:  # in one paragraph, or "(a) ...; and / (b) ..."
        sources = sources_of([decision.first, *decision.members])
        return tuple(Clause(label=c.label, text=c.text, where=ctx.where(sources, text=c.text)) for c in inline)
    kind = labelled[0].number.kind if labelled[0].number else ""
    groups: list[list[Block]] = []
    for passage in decision.members:
        own = passage.number is not None and passage.label is not None and _same_rank(passage, labelled[0], kind)
        if own:
            groups.append([passage])
        elif groups:
            groups[-1].append(passage)
    if len(groups) < 2 and not starts_list(labelled[0]):
        return ()
    return tuple(
        Clause(
            label=group[0].number.value if group[0].number else "",
            text=" ".join(part for part in (group[0].text, texts(group[1:])) if part),
            where=cite(group, ctx),
        )
        for group in groups
    )


def _same_rank(passage: Block, first: Block, kind: str) -> bool:
    """Whether a label counts in the same series as the first clause's: "(b)" after "(a)", not "i." below it."""
    a, b = first.number, passage.number
    if a is None or b is None or a.style != b.style:
        return False
    if a.kind == b.kind:
        return True
    return {a.kind, b.kind} == {"letter", "roman"} and a.style == b.style and kind == "letter" and len(b.value) == 1
