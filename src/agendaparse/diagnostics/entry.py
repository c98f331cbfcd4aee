"""The type of a catalogue entry, and the part of a pack that a diagnostic is about."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal

Severity = Literal["info", "warning", "error"]
"""How much a diagnostic matters.

`info`: a choice or a misprint worth knowing about. `warning`: the result may be wrong. `error`: something printed is
missing from the result.
"""
DiagnosticPart = Literal["meeting", "membership", "agenda", "minutes", "reports", "rag_tables", "work_plans"]
"""The name of a field of `AgendaPack` that holds records."""

_CODES: dict[DiagnosticPart, str] = {
    "meeting": "meeting-conflict meeting-from-properties",
    "agenda": "agenda-number-gap page-range-mismatch titles-missing",
    "minutes": """attendance-conflict attendance-unaccounted attendance-uncertain declaration-unclaimed
        application-outcome-conflict application-unclaimed minute-items-empty minute-number-gap motion-outcome-conflict
        motion-unclaimed mover-not-present vote-count-mismatch vote-outcome-mismatch vote-unclaimed
        voter-on-two-sides action-unclaimed""",
    "reports": "title-block-uncertain",
    "rag_tables": """direction-conflict rag-column-uncertain rag-no-overall-status rag-summary-mismatch ref-repaired
        status-column-conflict status-conflict status-from-wrong-column status-missing table-not-rated
        table-unclaimed""",
    "work_plans": "plan-year-inferred",
}

DEFAULT_PARTS: Mapping[str, DiagnosticPart] = {code: part for part, codes in _CODES.items() for code in codes.split()}
"""The part that a code implies. For a code such as `field-missing`, the check that reports it gives the part."""


@dataclass(frozen=True, slots=True)
class CatalogueEntry:
    """What a diagnostic code means.

    Attributes:
        code: The kebab-case code.
        severity: Its default severity.
        meaning: What was found, in a sentence or two.
        remedy: What the user should do about it.
        parts: The parts of a paper that it may concern, as `ModelUse.parts` names them. If a model's part is taken,
            the rules' doubt about their own is dropped. If the rules' part has a warning, a disagreement is `info`.
    """

    code: str
    severity: Severity
    meaning: str
    remedy: str
    parts: tuple[str, ...] = ()
