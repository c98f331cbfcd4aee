"""Attendance and declarations of interest as models."""

from collections.abc import Iterable

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.attendance.roster import Attendee, Roster
from agendaparse.extractors.minutes.declarations import DeclaredInterest
from agendaparse.extractors.minutes.records.people import make_person
from agendaparse.models import Attendance, Declaration


def build_attendance(roster: Roster, ctx: Context) -> tuple[Attendance, ...]:
    """Build one record for each attendee, in printed order. An exception from labelling is raised here."""
    if roster.failure is not None:
        raise roster.failure
    return tuple(_attendance(attendee, ctx) for attendee in roster.entries)


def build_declarations(declared: Iterable[DeclaredInterest], ctx: Context) -> tuple[Declaration, ...]:
    """Build one record for each interest that was declared under an item."""
    return tuple(
        Declaration(
            person=make_person(declaration.person, declaration.sources, ctx) if declaration.person else None,
            who=" ".join(declaration.who.split()) or None,
            interest="; ".join(declaration.interests) or declaration.lead_in,
            kind=declaration.details.kind,
            items=declaration.details.items,
            withdrew=declaration.details.withdrew,
            where=ctx.where(declaration.sources),
        )
        for declaration in declared
    )


def _attendance(attendee: Attendee, ctx: Context) -> Attendance:
    person = attendee.person
    absent = attendee.substituting_for
    where = ctx.where(attendee.sources, text=" ".join(person.raw.split()) or person.name)
    return Attendance(
        person=make_person(person, attendee.sources, ctx, where=where),
        status=attendee.status,
        role=attendee.role if attendee.role in ("chair", "vice_chair") else None,
        position=attendee.position,
        substituting_for=make_person(absent, attendee.absent_sources or attendee.sources, ctx) if absent else None,
        where=where,
    )
