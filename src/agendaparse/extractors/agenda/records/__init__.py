"""Build the agenda's items from a labelled front sheet."""

from agendaparse.extractors.agenda.records.items import build_agenda

__all__ = ["build_agenda"]
