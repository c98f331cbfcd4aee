"""The public names of the classes that `check` returns."""

from __future__ import annotations

from agendaparse.inspection.check_report import CheckedPaper, CheckReport, ReviewGroup

__all__ = ["CheckReport", "CheckedPaper", "ReviewGroup"]
