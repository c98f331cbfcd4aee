"""Fits the weights of `agendaparse.extractors.common` on real papers: `python -m tools.training --help`."""
