"""Build the models of planning and licensing applications."""

from __future__ import annotations

from collections.abc import Iterable

from agendaparse.extractors.applications import ApplicationText
from agendaparse.extractors.common.context import Context
from agendaparse.models import Application


def extract_applications(printed: Iterable[ApplicationText], ctx: Context) -> tuple[Application, ...]:
    """Build the applications of a minute or a report."""
    return tuple(
        Application(
            reference=one.reference,
            site=one.site,
            proposal=one.proposal,
            outcome=one.outcome,
            outcome_raw=one.outcome_raw,
            where=ctx.where(one.sources),
        )
        for one in printed
    )
