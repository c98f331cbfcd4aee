"""Whether something may be missing from a result."""

from pydantic import Field

from agendaparse.models.common import Model
from agendaparse.models.diagnostic import DiagnosticCode


class Quality(Model):
    """An assessment of a pack or section, based only on evidence in the document itself."""

    needs_review: bool = Field(
        description="True if there is a warning or error: something may be missing. The values may still be right."
    )
    reasons: tuple[DiagnosticCode, ...] = Field(
        default=(), description="The codes of those diagnostics, most serious first."
    )
    coverage: float | None = Field(
        default=None,
        ge=0,
        le=1,
        description=(
            "Share of the printed words that typed records hold, over front sheets, minutes, reports and work plans. "
            "Null where there are none of these, or only some parts were parsed. It does not measure accuracy."
        ),
    )
