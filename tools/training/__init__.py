"""Fits the weights for kinds of paper and for item headings: `python -m tools.training --help`."""
