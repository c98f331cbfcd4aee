"""Build the models of planning and licensing applications."""

from collections.abc import Iterator, Sequence
from itertools import groupby, repeat

from agendaparse.extractors.applications.drafts import ApplicationText
from agendaparse.extractors.common.context import Context
from agendaparse.models import Application, Evidence


def build_applications(printed: Sequence[ApplicationText], ctx: Context) -> tuple[Application, ...]:
    """Build the applications of an agenda item, a minute or a report, and report the fields that were left empty."""
    for application in printed:
        name = application.reference or application.site or "without a reference"
        if application.unclear:
            fields = " or ".join(application.unclear)
            message = f"Application {name} has no {fields}, because it is unclear where its entry in the list starts."
            ctx.add_diagnostic("field-missing", message, application.sources)
        if application.conflicts:
            message = f"Application {name} is both granted and refused, so it has no outcome."
            ctx.add_diagnostic("application-outcome-conflict", message, application.sources)
    return tuple(
        Application(
            reference=application.reference,
            site=application.site,
            proposal=application.proposal,
            outcome=application.outcome,
            outcome_raw=application.outcome_raw,
            applicant=application.applicant,
            where=where,
        )
        for application, where in zip(printed, _evidence(printed, ctx), strict=True)
    )


def _evidence(printed: Sequence[ApplicationText], ctx: Context) -> Iterator[Evidence]:
    """Cite each application. A list without gaps is one paragraph, which is located only once."""
    for _, group in groupby(printed, key=lambda application: set(map(id, application.sources))):
        sharing = list(group)
        yield from repeat(ctx.where(sharing[0].sources), len(sharing))
