"""Apply a profile to a parse. Each value that it supplies in place of a printed one is reported by a diagnostic."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import AbstractContextManager
from dataclasses import replace
from typing import TYPE_CHECKING, TypeVar

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.known_bodies import COMMITTEES
from agendaparse.grammar.text import fold
from agendaparse.grammar.vocabulary import BUILT_IN, active, using
from agendaparse.models import AgendaPack, Diagnostic, Meeting, Minutes, Report
from agendaparse.split import Paper, revise_papers

if TYPE_CHECKING:
    from agendaparse.profiles import ProfileLike

Record = TypeVar("Record", Meeting, Minutes, Report)


def using_profile(profile: ProfileLike | None) -> AbstractContextManager[None]:
    """Make a profile active for every stage, in the current thread or task only."""
    if profile is None:
        return using(BUILT_IN)
    from agendaparse.profiles import as_profile, vocabulary_of  # most parses need neither the model nor TOML

    return using(vocabulary_of(as_profile(profile)))


def with_profile_kind(papers: Sequence[Paper], ctx: Context) -> Sequence[Paper]:
    """Give the first paper that is not blank the kind that the profile states."""
    kind = active().kind
    first = next((paper for paper in papers if paper.kind != "blank"), None)
    if kind is None or first is None or first.kind == kind:
        return papers
    message = f"Read as {kind}, as the profile states; the pages suggest {first.kind}.".replace("_", " ")
    ctx.diagnostics.append(Diagnostic(code="kind-from-profile", message=message))
    changed = replace(first, kind=kind, kind_probabilities={kind: 1.0})
    return revise_papers(papers, lambda paper: changed if paper is first else paper)


def with_profile_names(pack: AgendaPack, ctx: Context) -> AgendaPack:
    """Fill in the council where none was found, and replace each alias of a committee with its name."""
    if active().council is None and not COMMITTEES.added:
        return pack
    return pack.model_copy(
        update={
            "meeting": pack.meeting and _with_names(pack.meeting, ctx),
            "minutes": tuple(_with_names(one, ctx) for one in pack.minutes),
            "reports": tuple(_with_names(one, ctx) for one in pack.reports),
        }
    )


def _with_names(record: Record, ctx: Context) -> Record:
    changes: dict[str, str] = {}
    council = active().council
    if council is not None and "council" in type(record).model_fields and getattr(record, "council", None) is None:
        changes["council"] = council
        message = f"No council is printed; {council!r} comes from the profile."
        _add_once(Diagnostic(code="council-from-profile", message=message), ctx)
    printed = record.committee or ""
    name = COMMITTEES.get(printed) or COMMITTEES.get(fold(printed).removeprefix("the "))
    if name is not None and name != printed:
        changes["committee"] = name
        if fold(name) != fold(printed):
            message = f"The committee is printed as {printed!r}; its name {name!r} comes from the profile."
            _add_once(Diagnostic(code="committee-from-profile", message=message), ctx)
    return record.model_copy(update=changes)


def _add_once(diagnostic: Diagnostic, ctx: Context) -> None:
    if diagnostic not in ctx.diagnostics:
        ctx.diagnostics.append(diagnostic)
