"""Build `Report` models from labelled reports."""

from agendaparse.extractors.reports.records.extract import extract_report, report_title

__all__ = ["extract_report", "report_title"]
