"""Distances used to find ruled and tagged tables and to join their parts.

A name ending in `_EMS` is a multiple of the font size; every other distance is in points.
"""

# Columns found from text
MIN_GAP_BY_LINES = {1: 8.0, 2: 6.0}  # between two columns; a gap through few lines may be chance, so it must be wider
MIN_GAP = 3.5  # between two columns, in three lines or more
MIN_ROW_GAP = 6.0  # that makes the text between two rules a table row
MIN_CROSSING = 4.0  # by which text must extend on both sides of a column edge to span it
GAP_OVERLAP = 1.0  # by which text may extend past a gap or an edge without crossing it

# Cells
CELL_OVERHANG = 2.0  # by which rotated text, or the centre of a grid, may lie outside its cell or table
MAX_PADDING = 8.0  # between a cell's border and a fill that is drawn behind its text only
BASELINE_STEP = 3.0  # to which baselines are rounded when the lines of neighbouring cells are compared
ROTATED_LINE_EMS = 0.3  # between the baselines of rotated runs on one line
MIN_SINGLE_CELL_EMS = 1.7  # height of a table of one cell; anything lower is highlighted text

# Tables with horizontal rules only
MIN_RULE_LENGTH = 150.0  # underlines are shorter
RULE_TO_LINE_EMS = 2.2  # from the first or last rule to the middle of a row outside it
LINE_STEP_EMS = 1.6  # between the lines of such a row

# Joining the grids of one page
MAX_SPACER_WIDTH = 20.0  # of an empty column without borders
MAX_BLANK_ROWS_HEIGHT = 60.0  # of the blank rows and headings between two parts of a table

# Joining across pages
EDGE_TOLERANCE = 4.0  # between the same column's edges on two pages
MAX_GUTTER = 45.0  # by which text is shifted on alternate pages, for binding
