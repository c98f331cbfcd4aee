"""Whether a result should be checked by a person."""

from __future__ import annotations

from pydantic import Field

from agendaparse.models.common import Model
from agendaparse.models.diagnostic import DiagnosticCode


class Quality(Model):
    """An assessment of a pack or section, based only on evidence in the document itself."""

    needs_review: bool = Field(description="Whether there is a warning or error, so that a person should check it.")
    reasons: tuple[DiagnosticCode, ...] = Field(
        default=(), description="The codes of those diagnostics, most serious first."
    )
    coverage: float | None = Field(
        default=None,
        ge=0,
        le=1,
        description=(
            "Share of the printed words that typed records hold, over front sheets, minutes, reports and work plans. "
            "Null where there are none of these, or only some parts were parsed."
        ),
    )
