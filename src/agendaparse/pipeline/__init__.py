"""The stages that work on a whole pack. `agendaparse.api.gather` calls them in order."""
