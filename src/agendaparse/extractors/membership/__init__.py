"""The membership of a committee.

The lines around the items of a front sheet go in, and `Member` models come out of `records`. Start at `label`.
"""
