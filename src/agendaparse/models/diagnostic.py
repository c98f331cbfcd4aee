"""Reports of anything uncertain, repaired or inconsistent."""

from typing import Annotated, Any

from pydantic import Field, model_validator

from agendaparse.diagnostics import CATALOGUE, Severity, explain
from agendaparse.diagnostics.entry import DEFAULT_PARTS, DiagnosticPart
from agendaparse.models.common import CountMap, Evidence, FrozenMap, Record
from agendaparse.models.context.parents import InMinute


def _default_severity(data: dict[str, Any]) -> Severity:
    return CATALOGUE[data["code"]].severity


DiagnosticCode = Annotated[str, Field(pattern="^[a-z]+(-[a-z]+)+$")]
"""A code of the catalogue in `agendaparse.diagnostics`, or of a later version's."""


class Diagnostic(InMinute, Record):
    """Something that a user of the result should know about."""

    code: DiagnosticCode = Field(description="Kebab-case code; `agendaparse explain CODE` explains it.")
    severity: Severity = Field(
        default_factory=_default_severity,
        description="`info`, `warning` or `error`; by default, that of the code.",
    )
    message: str = Field(description="What was found here, in a sentence.")
    counts: CountMap = Field(
        default_factory=FrozenMap, description="The numbers that the message mentions, by name; may be empty."
    )
    part: DiagnosticPart | None = Field(
        default=None,
        description="The field of the pack that it is about, such as 'reports'; null if it is not tied to one.",
    )
    value: str | None = Field(
        default=None,
        description="The name, ISO date or time that the message quotes, for `council-from-text`, "
        "`meeting-from-properties`, `committee-from-profile` and `date-weekday-mismatch`; else null.",
    )
    minutes_index: int | None = Field(
        default=None,
        ge=0,
        description="Position, from 0, in the pack's `minutes` of the set that has its minute. Null if it is not about "
        "one minute.",
    )
    item_index: int | None = Field(
        default=None, ge=0, description="Position, from 0, of its minute in the `items` of that set, or null."
    )
    where: Evidence = ()

    @model_validator(mode="before")
    @classmethod
    def _require_known_code(cls, data: Any) -> Any:
        """Reject a code that is not in the catalogue, unless it has a severity, as a later version's JSON does."""
        if isinstance(data, dict) and "severity" not in data and data.get("code", "") not in CATALOGUE:
            raise ValueError(f"{data.get('code')!r} is not in the catalogue of diagnostics (agendaparse.diagnostics)")
        return data

    @model_validator(mode="before")
    @classmethod
    def _with_default_part(cls, data: Any) -> Any:
        """Give it the part that its code implies, unless it has its own."""
        return {"part": DEFAULT_PARTS.get(str(data.get("code"))), **data} if isinstance(data, dict) else data

    def explain(self) -> str:
        """Explain what the code means and what to do.

        Returns:
            A few lines of text from the catalogue.
        """
        if self.code not in CATALOGUE:
            return f"{self.code} ({self.severity})\nA later version of agendaparse reports this.\nWhat to do: Upgrade."
        return explain(self.code)
