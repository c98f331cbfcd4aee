"""Officer reports: what is asked, by whom, and on what grounds."""

from __future__ import annotations

from agendaparse.extractors.rag import holds_status
from agendaparse.extractors.reports.extract import extract_report
from agendaparse.extractors.reports.tables import is_plain, table_of
from agendaparse.roles.report.grids import grid_kind

__all__ = ["extract_report", "grid_kind", "holds_status", "is_plain", "table_of"]
