"""Build the models of planning and licensing applications."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.extractors.applications import ApplicationText
from agendaparse.extractors.common.context import Context
from agendaparse.models import Application


def extract_applications(printed: Sequence[ApplicationText], ctx: Context) -> tuple[Application, ...]:
    """Build the applications of a minute or a report, and report the fields that were left empty."""
    for one in printed:
        name = one.reference or one.site or "without a reference"
        if one.unclear:
            fields = " or ".join(one.unclear)
            message = f"Application {name} has no {fields}, because it is unclear where its entry in the list starts."
            ctx.add_diagnostic("field-missing", message, one.sources)
        if one.conflicts:
            message = f"Application {name} is both granted and refused, so it has no outcome."
            ctx.add_diagnostic("application-outcome-conflict", message, one.sources)
    return tuple(
        Application(
            reference=one.reference,
            site=one.site,
            proposal=one.proposal,
            outcome=one.outcome,
            outcome_raw=one.outcome_raw,
            applicant=one.applicant,
            where=ctx.where(one.sources),
        )
        for one in printed
    )
