"""Explain a parse block by block, for `agendaparse inspect` and the review page."""
