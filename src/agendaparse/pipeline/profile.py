"""Apply a profile to a parse. Each value that it supplies in place of a printed one is reported by a diagnostic."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import AbstractContextManager
from typing import TYPE_CHECKING, Any

from pydantic import BaseModel

from agendaparse.extractors.common.context import Context
from agendaparse.grammar.listed import COMMITTEES, IGNORED_PEOPLE
from agendaparse.grammar.text import fold
from agendaparse.grammar.vocabulary import BUILT_IN, active, using
from agendaparse.models import AgendaPack, Contact, Diagnostic, Meeting, Minutes, Person, Report, Signatory
from agendaparse.split import Paper
from agendaparse.split.paper import revise_papers

if TYPE_CHECKING:
    from agendaparse.profiles import ProfileLike


_ONLY_TEXT = frozenset(("where", "sections", "paragraphs", "tables", "rag_tables", "resolutions", "diagnostics"))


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
    changed = first.as_kind(kind, "the profile says so")
    return revise_papers(papers, lambda paper: changed if paper is first else paper)


def with_profile_names(pack: AgendaPack, ctx: Context) -> AgendaPack:
    """Drop ignored people, fill in a missing council, and replace each alias of a committee with its name."""
    pack = _without_ignored_people(pack) if IGNORED_PEOPLE.added else pack
    if active().council is None and not COMMITTEES.added:
        return pack
    is_standalone = pack.meeting is None and not pack.minutes  # a report in a pack need not repeat the council
    return pack.model_copy(
        update={
            "meeting": pack.meeting and _with_names(pack.meeting, ctx),
            "minutes": tuple(_with_names(minutes, ctx) for minutes in pack.minutes),
            "reports": tuple(_with_names(report, ctx, needs_council=is_standalone) for report in pack.reports),
        }
    )


def _without_ignored_people(value: Any) -> Any:
    """A copy without the ignored people, in any role and from either reader. None if the value is about one of them.

    They are dropped only now, because a list or a motion is read best with all its names in place.
    """
    if isinstance(value, tuple):
        return tuple(
            kept for element in value if (kept := _without_ignored_people(element)) is not None or element is None
        )
    person = getattr(value, "person", value)
    if isinstance(person, Person | Contact | Signatory) and any(
        getattr(person, name, None) in IGNORED_PEOPLE for name in ("name", "raw")
    ):
        return None
    fields = vars(value).items() if isinstance(value, BaseModel) else ()
    changes = {name: _without_ignored_people(held) for name, held in fields if held and name not in _ONLY_TEXT}
    return value.model_copy(update=changes) if changes else value


def _with_names[Record: (Meeting, Minutes, Report)](
    record: Record, ctx: Context, *, needs_council: bool = True
) -> Record:
    changes: dict[str, str] = {}
    council = active().council
    if council is not None and needs_council and record.council is None:
        changes["council"] = council
        message = f"No council is printed; {council!r} comes from the profile."
        _add_once(Diagnostic(code="council-from-profile", message=message), ctx)
    printed = record.committee or ""
    name = COMMITTEES.get(printed) or COMMITTEES.get(fold(printed).removeprefix("the "))
    if name is not None and name != printed:
        changes["committee"] = name
        if fold(name) != fold(printed):
            message = f"The committee is printed as {printed!r}; its name {name!r} comes from the profile."
            _add_once(Diagnostic(code="committee-from-profile", message=message, value=printed), ctx)
    return record.model_copy(update=changes)


def _add_once(diagnostic: Diagnostic, ctx: Context) -> None:
    if diagnostic not in ctx.diagnostics:
        ctx.diagnostics.append(diagnostic)
