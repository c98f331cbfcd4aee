"""Tables without rules or tags, whose columns show only in the alignment of their text.

Lines become rows of chunks (`chunks`). A table is found by its header (`headed`, `rated` if it names a status, `dated`
if it is dates) or by its columns of numbers (`numeric`). Its columns are the valleys of a projection profile
(`columns`), its lines are grouped into rows by dynamic programming (`rows`), and `build` makes its cells.
"""
