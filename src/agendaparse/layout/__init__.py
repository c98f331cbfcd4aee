"""Turn what is drawn on pages into furniture, blocks and tables in reading order. Start at `stages.lay_out`.

This package knows how documents are typeset, and nothing about meetings. Its tolerances are in `tolerances`.
"""
