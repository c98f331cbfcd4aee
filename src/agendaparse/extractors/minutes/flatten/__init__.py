"""Turn the blocks and tables of minutes into one list of blocks. `paper.flatten_minutes` is the entry point.

Tables that hold the minutes themselves are read cell by cell (`layout_tables`, `decision_notices`). Then what layout
split is joined again (`split_blocks`).
"""
