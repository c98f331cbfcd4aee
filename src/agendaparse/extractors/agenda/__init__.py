"""Build the agenda's items from a labelled front sheet."""

from agendaparse.extractors.agenda.items import extract_agenda
from agendaparse.models.agenda import full_numbers

__all__ = ["extract_agenda", "full_numbers"]
