"""The order in which diagnostics deserve attention."""

from collections.abc import Iterable

from agendaparse.diagnostics import CATALOGUE, Severity
from agendaparse.models.diagnostic import Diagnostic

# The warnings that most often mean wrong facts, in that order; `tools/accuracy/review_flag.py` gives the rate of each.
# Errors come before them and other warnings after.
_MOST_SERIOUS = (
    "spaces-missing", "titles-missing",  # damaged text, which causes other warnings
    "nothing-recognised", "items-unreadable", "second-pack", "editions-conflict", "part-unclaimed",
    "text-undecodable", "section-uncertain", "paper-missing", "decision-unclaimed", "heading-unclaimed",
    "outline-uncertain", "attendance-conflict", "motion-unclaimed", "vote-unclaimed", "vote-count-mismatch",
    "attendance-unaccounted", "unclaimed-text", "table-unclaimed", "value-implausible", "agenda-number-gap",
    "minute-number-gap", "field-missing", "application-unclaimed", "declaration-unclaimed",
    "action-unclaimed", "rag-summary-mismatch",
)  # fmt: skip


def warnings_in(diagnostics: Iterable[Diagnostic]) -> list[Diagnostic]:
    """The errors and warnings, most serious first."""
    serious = (diagnostic for diagnostic in diagnostics if diagnostic.severity != "info")
    return sorted(serious, key=lambda diagnostic: seriousness(diagnostic.code, diagnostic.severity))


def seriousness(code: str, severity: Severity | None = None) -> int:
    """A sort key that puts errors first, then the warnings that most often mean wrong facts.

    Args:
        code: A diagnostic code.
        severity: Its severity, if that may differ from the catalogue's.
    """
    if (severity or (code in CATALOGUE and CATALOGUE[code].severity)) == "error":
        return -1
    return _MOST_SERIOUS.index(code) if code in _MOST_SERIOUS else len(_MOST_SERIOUS)
