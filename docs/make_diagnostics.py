"""Writes docs/diagnostics.md from the catalogue of diagnostics and exit codes: `python docs/make_diagnostics.py`."""

from pathlib import Path

from agendaparse.diagnostics import SUBJECTS
from agendaparse.errors import EXIT_CODES

PAGE = Path(__file__).with_name("diagnostics.md")


def page() -> str:
    """The page as Markdown."""
    lines = [
        "# Diagnostics and exit codes",
        "",
        "A diagnostic reports something uncertain, repaired or inconsistent in a result. A `warning` or an `error`",
        "sets `needs_review`, which means that [something may be missing](review.md#read-the-warnings).",
        "An `info` does not. A diagnostic's `where` cites its page or lines.",
        "`agendaparse explain CODE` prints one entry of this list,",
        "which is generated from `agendaparse.diagnostics` by `python docs/make_diagnostics.py`.",
    ]
    for subject, entries in SUBJECTS.items():
        lines += ["", f"## {subject}", "", "| code | severity | meaning | what to do |", "| --- | --- | --- | --- |"]
        lines += [f"| `{entry.code}` | {entry.severity} | {entry.meaning} | {entry.remedy} |" for entry in entries]
    lines += ["", "## Exit codes", "", "| exit code | error | meaning | what to do |", "| --- | --- | --- | --- |"]
    lines += [f"| {entry.code} | {entry.name} | {entry.meaning} | {entry.remedy} |" for entry in EXIT_CODES]
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
