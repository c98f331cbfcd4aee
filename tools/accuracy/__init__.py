"""Scorers that compare results with model-labelled answers. Run one as `python -m tools.accuracy.NAME --help`."""
