"""Classify pages and papers.

`kinds` is a logistic regression over the `features` of a run of pages. `boundaries` decides whether a paper starts on
a page, from `first_pages`, `last_pages` and `continuity`. `unpaged_starts` does the same for a source without pages,
and `titles` finds the heading that names a paper.
"""
