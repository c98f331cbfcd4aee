"""What was doubtful, repaired or inconsistent."""

from __future__ import annotations

from typing import Annotated, Any

from pydantic import Field, model_validator

from agendaparse.diagnostics import CATALOGUE, Severity, explain
from agendaparse.models.common import CountMap, Evidence, FrozenMap, Record


def _usual_severity(data: dict[str, Any]) -> Severity:
    return CATALOGUE[data["code"]].severity


DiagnosticCode = Annotated[str, Field(pattern="^[a-z]+(-[a-z]+)+$")]
"""A code of the catalogue in `agendaparse.diagnostics`, or of a later version's."""


class Diagnostic(Record):
    """Something the reader of the result should know about."""

    code: DiagnosticCode = Field(description="Kebab-case code; `agendaparse explain CODE` tells what it means.")
    severity: Severity = Field(
        default_factory=_usual_severity,
        description="`info`, `warning` or `error`; the catalogue's unless its maker says otherwise.",
    )
    message: str = Field(description="What was found here, in a sentence.")
    counts: CountMap = Field(
        default_factory=FrozenMap, description="The numbers that the message mentions, by name; may be empty."
    )
    where: Evidence = ()

    @model_validator(mode="before")
    @classmethod
    def _known(cls, data: Any) -> Any:
        """Refuse a code outside the catalogue, unless it was read: then a later version gave it its severity."""
        if isinstance(data, dict) and "severity" not in data and data.get("code", "") not in CATALOGUE:
            raise ValueError(f"{data.get('code')!r} is not in the catalogue of diagnostics (agendaparse.diagnostics)")
        return data

    def explain(self) -> str:
        """Explain what the code means and what to do.

        Returns:
            A few lines of text from the catalogue.
        """
        if self.code not in CATALOGUE:
            return f"{self.code} ({self.severity})\nA later version of agendaparse reports this.\nWhat to do: Upgrade."
        return explain(self.code)
