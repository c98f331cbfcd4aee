"""Build `Report` models from labelled reports."""

from agendaparse.extractors.reports.extract import extract_report

__all__ = ["extract_report"]
