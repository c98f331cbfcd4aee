"""The catalogue of diagnostics: every code the library can report, what it means and what to do about it.

Each module of this package lists the codes of one subject. `agendaparse.models.Diagnostic` accepts only these codes.
"""

from collections.abc import Mapping
from difflib import get_close_matches
from types import MappingProxyType

from agendaparse.diagnostics import archives, corrections, files, meetings, model, quality, tables
from agendaparse.diagnostics.entry import CatalogueEntry, Severity
from agendaparse.errors import UsageError
from agendaparse.runtime.arguments import checks_types

__all__ = ["CATALOGUE", "SUBJECTS", "CatalogueEntry", "Severity", "entry_for", "explain"]

SUBJECTS: Mapping[str, tuple[CatalogueEntry, ...]] = {
    "Files and pages": files.ENTRIES,
    "Signs of a bad parse": quality.ENTRIES,
    "Meetings, agendas and minutes": meetings.ENTRIES,
    "Tables, payments and work plans": tables.ENTRIES,
    "The language model": model.ENTRIES,
    "Saved corrections": corrections.ENTRIES,
    "Comparisons within an archive": archives.ENTRIES,
}
"""The entries grouped by subject."""

CATALOGUE: Mapping[str, CatalogueEntry] = MappingProxyType(
    {entry.code: entry for entries in SUBJECTS.values() for entry in entries}
)
"""Every diagnostic code and what it means."""


@checks_types()
def entry_for(code: str) -> CatalogueEntry:
    """Find a code in the catalogue.

    Args:
        code: A diagnostic code, such as "ref-repaired".

    Returns:
        Its entry.

    Raises:
        UsageError: There is no such code; the message suggests similar ones.
    """
    entry = CATALOGUE.get(code)
    if entry is None:
        near = get_close_matches(code, CATALOGUE, n=3)
        raise UsageError(
            f"There is no diagnostic {code!r}.",
            remedy=f"Did you mean {' or '.join(near)}?" if near else f"The codes are: {', '.join(CATALOGUE)}.",
        )
    return entry


def explain(code: str) -> str:
    """Explain a diagnostic code.

    Args:
        code: A diagnostic code, such as "ref-repaired".

    Returns:
        A few lines of text: the code and its severity, its meaning, and what to do.

    Raises:
        UsageError: There is no such code.
    """
    entry = entry_for(code)
    return f"{entry.code} ({entry.severity})\n{entry.meaning}\nWhat to do: {entry.remedy}"
