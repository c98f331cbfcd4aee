"""The type of a catalogue entry."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

Severity = Literal["info", "warning", "error"]
"""How much a diagnostic matters.

`info`: a choice or a misprint worth knowing about. `warning`: the result may be wrong. `error`: something printed is
missing from the result.
"""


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
