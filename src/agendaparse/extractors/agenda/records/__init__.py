"""Build the agenda's items from a labelled front sheet."""

from agendaparse.extractors.agenda.records.items import extract_agenda

__all__ = ["extract_agenda"]
