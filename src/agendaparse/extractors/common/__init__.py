"""What several extractors share.

Start at `context`, which turns blocks into citations. `outlines` finds numbered headings, and `repair` joins a number
to its text.
"""
