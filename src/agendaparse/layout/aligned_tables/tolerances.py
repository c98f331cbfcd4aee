"""Distances used to find aligned tables.

Horizontal positions are measured in characters and vertical ones in lines, so that the same rules serve PDF pages and
plain text. Each name ends with its unit; an em is the font size.
"""

# Converting to characters and lines
CHAR_WIDTH_POINTS = 6.0  # in plain text, as its reader lays it out
LINE_HEIGHT_POINTS = 12.0
CHAR_WIDTH_EMS = 0.45  # on a PDF page
LINE_HEIGHT_EMS = 1.2

# Chunks and rows
WORD_SPACE_EMS = 0.35  # a wider gap beside a number separates two cells
SAME_ROW_LINES = 0.58  # by which text may be lower than the rest of its row
WRAPPED_LINES = 1.25  # to the next line of the same cell
SAME_STEP_LINES = 0.2  # by which the steps between evenly spaced rows may differ
ROW_PADDING_EMS = 0.45  # more space between two lines is the padding of two rows
BLANK_LINE_LINES = 1.5  # a larger step has a blank line in it

# Columns
ALIGNED_CHARS = 2  # by which text may start beside its column
OUTDENT_CHARS = 0.5  # text that starts further left of a table's cells is outside their padding
PUSHED_CHARS = 7  # by which a full cell may push its neighbour to the right
MIN_OVERLAP_CHARS = 0.1  # of text with a column that it is above or below
NARROW_COLUMN_CHARS = 12  # width of a column of references
RAGGED_CHARS = 2  # by which columns of words that were typed with spaces may overlap
HEADER_ALIGNED_CHARS = 1.5  # between a header and its column, at either edge or in the middle
RUN_IN_CHARS = 4  # text that starts further left of a column of numbers and runs into it is not a cell

# The extent of a table
MAX_HOLE_LINES = 9  # left empty by a tall cell, or by a rotated stamp beside the table
MAX_NUMERIC_ROW_STEP_LINES = 6.5  # between two rows of numbers
MAX_RATED_ROW_STEP_LINES = 4.5  # between two lines of a table with statuses or dated columns
MAX_HEADER_STEP_LINES = 4.0  # between two lines of the header of a table of numbers
