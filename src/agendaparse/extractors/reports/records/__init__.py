"""Build `Report` models from labelled reports."""

from agendaparse.extractors.reports.records.build import build_report

__all__ = ["build_report"]
