"""Find the results that need review among many, and group those that fail in the same way."""

from __future__ import annotations

from agendaparse.inspection.changes import FactChange, ProfileComparison
from agendaparse.inspection.check_report import CheckedPaper, CheckReport, ReviewGroup
from agendaparse.inspection.triage.collect import check

__all__ = ["CheckReport", "CheckedPaper", "FactChange", "ProfileComparison", "ReviewGroup", "check"]
